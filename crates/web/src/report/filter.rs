//! The choice of facilities and days.

use crate::components::places::institution_label;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Field};
use api::names::{Name, NameField};
use api::v1;
use geography::STATES;
use http::StatusCode;
use i18n::{Message, t};
use maud::{Html, html};

/// The `place` of the whole country. Other places are a state's two letters or a CLUES.
pub const COUNTRY: &str = "MX";

/// The choices in the URL. An empty one has its default.
#[derive(Default, serde::Deserialize)]
#[serde(default)]
pub struct Query {
    pub place: String,
    clues: String,
    institution: String,
    pub from: String,
    until: String,
    pub trend: String,
}

/// A report's query, with the user's workplace as the default.
pub struct Filter {
    pub query: Query,
    own_facility: Option<v1::Facility>,
    /// The institutions that the user may choose.
    institutions: Vec<v1::Institution>,
    /// The query, for links.
    pub fields: Fields,
}

/// Returns the institutions that a user of the institution `own` may choose.
pub async fn readable_institutions(
    context: &RequestContext<'_>,
    own: &str,
) -> Result<Vec<v1::Institution>, PageError> {
    let is_national =
        own.is_empty() && matches!(context.portal, Some(Portal::Operations | Portal::Auditor));
    let mut institutions: Vec<v1::Institution> =
        rpc_list!(context, Catalogue.list_institutions(ListInstitutionsRequest {}).institutions);
    institutions.retain(|it| is_national || it.name.code() == own);
    Ok(institutions)
}

impl Filter {
    pub async fn read(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let own_facility = match context.caller.facility.as_str() {
            "" => None,
            _ => Some(context.own_facility().await?),
        };
        let (own_place, own_institution) = match &own_facility {
            Some(own) => (own.name.clues(), own.institution.code()),
            None => (COUNTRY, context.caller.institution_code.as_str()),
        };
        let institutions = readable_institutions(context, own_institution).await?;

        let mut query: Query = context.form()?;
        if query.place.is_empty() {
            query.place = own_place.to_owned();
            query.institution = own_institution.to_owned();
        }
        let clues = query.clues.trim();
        query.place = if clues.is_empty() { &query.place } else { clues }.to_ascii_uppercase();
        let dates = context.fields.only(&["from", "until"]);
        let fields = dates.with("place", &query.place).with("institution", &query.institution);
        Ok(Self { query, own_facility, institutions, fields })
    }

    fn is_facility(&self) -> bool {
        self.query.place.len() > COUNTRY.len()
    }

    fn institution(&self) -> Option<&str> {
        Some(self.query.institution.as_str()).filter(|it| !it.is_empty() && !self.is_facility())
    }

    /// Names the chosen facilities in a file name.
    pub fn code(&self) -> String {
        let place = &self.query.place;
        self.institution().map_or(place.clone(), |code| format!("{place}-{code}"))
    }

    /// Names the chosen facilities in a heading.
    pub fn label(&self, context: &RequestContext<'_>, report: &v1::GetReportResponse) -> String {
        let place = match self.query.place.as_str() {
            COUNTRY => t!(context, "web-report-country"),
            _ => report.display_name.as_str(),
        };
        self.institution().map_or(place.into(), |it| format!("{place} · {}", institution_label(it)))
    }

    /// Describes a rejection that the user can correct in the form.
    pub fn problem(&self, error: &PageError) -> Option<Message> {
        if error.rejected_field().is_some_and(|field| field.ends_with("_date")) {
            return Some(t!("web-report-invalid-period"));
        }
        let statuses = [StatusCode::BAD_REQUEST, StatusCode::NOT_FOUND, StatusCode::FORBIDDEN];
        let is_invalid = self.is_facility() && statuses.contains(&error.status());
        is_invalid.then_some(t!("web-report-invalid-facility"))
    }

    pub async fn fetch(
        &self,
        context: &RequestContext<'_>,
        first_date: &str,
    ) -> Result<v1::GetReportResponse, PageError> {
        let region = match self.query.place.as_str() {
            COUNTRY => String::new(),
            clues if self.is_facility() => Name::Facility(clues).to_string(),
            state => state.to_owned(),
        };
        let institution =
            self.institution().map_or("".into(), |it| Name::Institution(it).to_string());
        rpc!(
            context,
            Reports.get_report(GetReportRequest {
                region,
                institution,
                first_date: first_date.to_owned(),
                last_date: self.query.until.clone(),
                consistency: context.read_consistency(),
            })
        )
    }

    pub fn form(&self, context: &RequestContext<'_>, place_name: &str) -> Html {
        let Query { place, institution, from, until, .. } = &self.query;
        let own = self.own_facility.iter();
        let mut places = Vec::from_iter(own.map(|it| (it.name.clues(), &*it.display_name)));
        if self.is_facility() && places.iter().all(|(code, _)| code != place) {
            places.push((place, place_name));
        }
        places.push((COUNTRY, t!(context, "web-report-country")));
        places.extend(STATES.iter().map(|state| (state.clues_prefix, state.name)));
        let mut codes = vec![("", t!(context, "web-report-all-institutions"))];
        codes.extend(self.institutions.iter().map(|it| (it.name.code(), &*it.display_name)));

        html! { form.stack action="report" {
            (Field::select("place", t!(context, "web-report-place"), places).value(place))
            (Field::text("clues", t!(context, "web-report-other-facility")).max_length(11))
            (Field::select("institution", t!(context, "web-report-institution"), codes)
                .value(institution))
            (ui::field_grid(html! {
                (Field::input("date", "from", t!(context, "web-report-from")).value(from))
                (Field::input("date", "until", t!(context, "web-report-until")).value(until))
            }))
            (Button::submit(t!(context, "web-report-show")).main())
        } }
    }
}
