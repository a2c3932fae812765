//! Choosing a patient: the search, its results and the registration, as the fields of one form.

use super::duplicates;
use super::registration::{self, Registration};
use crate::components::{card, patients};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui::{self, Button, Card, Choices, Field, Icon, Item, Notice, Tag};
use api::v1::PatientMatch;
use api::v1::person_reference::Person;
use i18n::t;
use maud::{Html, html};
use prost::bytes::Bytes;
use uuid::Uuid;

/// The state of the choice. Its buttons submit the field `pick`: a step, or a person's ID.
#[derive(Default)]
pub struct PatientPicker {
    query: String,
    matches: Vec<PatientMatch>,
    is_truncated: bool,
    /// The index of the preselected match.
    selected: Option<usize>,
    error: Option<PageError>,
    registration: Option<Registration>,
    /// Whether the user has identified the selected patient, rather than only searched.
    pub(super) is_settled: bool,
    /// Whether the patient was already registered, with other details than those just typed.
    pub(super) kept_details: bool,
}

impl PatientPicker {
    /// Returns whether one of the picker's own buttons submitted the form.
    pub fn is_step(context: &RequestContext<'_>) -> bool {
        context.is_post() && context.fields.has("pick")
    }

    /// Returns the submitted patient, and marks them as present.
    pub fn chosen(context: &RequestContext<'_>) -> Result<Bytes, PageError> {
        let person = person_in(context, "person")
            .ok_or_else(|| context.input_error(t!("web-patient-choose")))?;
        context.mark_present(&person);
        Ok(person)
    }

    /// Takes the submitted step. Without one, it shows the earlier choice, or the request's case.
    pub async fn load(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let query = context.fields.text("query").trim();
        let step = if Self::is_step(context) { context.fields.text("pick") } else { "" };
        let case = || Case::from_request(context).map(|case| case.person());

        match step {
            "search" => Box::pin(Self::search(context, query)).await,
            "cancel" => Ok(Self::default()),
            "new" => Ok(Self::registering(Registration::from_query(query))),
            "edit" => Ok(Self::registering(Registration::from_form(context))),
            "register" | "duplicate" => {
                Box::pin(Self::register(context, step == "duplicate")).await
            }
            _ => match person_in(context, "pick").or_else(|| person_in(context, "person")) {
                None if context.is_post() && !query.is_empty() => {
                    Box::pin(Self::search(context, query)).await
                }
                Some(person) if !step.is_empty() && context.fields.has("full_name") => {
                    Box::pin(Self::with_duplicate(context, person)).await
                }
                person => Self::with_person(context, person.or_else(case)).await,
            },
        }
    }

    /// Searches the facility's patients. A CURP that none of them has opens the registration.
    pub(super) async fn search(
        context: &RequestContext<'_>,
        text: &str,
    ) -> Result<Self, PageError> {
        let identifier = card::identify(context, text).map(|(person, _)| person);
        let query = match &identifier {
            Ok(Person::Number(person)) => {
                return Self::with_person(context, Some(person.clone())).await;
            }
            Ok(Person::Curp(curp)) => curp.clone(),
            _ => text.to_owned(),
        };
        let is_curp = identifier.is_ok();
        let mut picker = Self { query: query.clone(), ..Self::default() };
        if !is_curp && card::resembles_identifier(text) {
            return Ok(Self { error: identifier.err(), ..picker });
        }

        let facility_only = true;
        match rpc!(context, Details.search_patients(SearchPatientsRequest { query, facility_only }))
        {
            Err(error) if error.is_retryable() => return Err(error),
            Err(error) => picker.error = Some(error),
            Ok(found) if is_curp && found.matches.is_empty() => {
                picker.registration = Some(Registration::from_query(&picker.query));
            }
            Ok(found) => {
                picker.selected = (found.matches.len() == 1).then_some(0);
                picker.is_settled = is_curp;
                picker.is_truncated = found.truncated;
                picker.matches = found.matches;
            }
        }
        Ok(picker)
    }

    async fn register(
        context: &RequestContext<'_>,
        allow_duplicate: bool,
    ) -> Result<Self, PageError> {
        let mut form = Registration::from_form(context);
        match registration::submit(context, allow_duplicate).await {
            Err(error) if error.is_retryable() => return Err(error),
            Err(error) => form.error = Some(error),
            Ok(response) => {
                if let Some(patient) = response.patient {
                    let kept_details = !response.kept_fields.is_empty();
                    return Ok(Self { kept_details, ..Self::settled(patient) });
                }
                form.duplicates = response.duplicates;
            }
        }
        Ok(Self::registering(form))
    }

    /// Selects the patient whom a registration would have duplicated.
    async fn with_duplicate(
        context: &RequestContext<'_>,
        person: Bytes,
    ) -> Result<Self, PageError> {
        let is_complete = registration::add_missing_details(context, &person).await?;
        let has_curp = registration::request_curp(context, &person).await?;
        let picker = Self::with_person(context, Some(person)).await?;
        Ok(Self { kept_details: !(is_complete && has_curp), ..picker })
    }

    /// Selects an identified person, even one whose details the user may not read.
    async fn with_person(
        context: &RequestContext<'_>,
        person: Option<Bytes>,
    ) -> Result<Self, PageError> {
        let Some(person) = person else { return Ok(Self::default()) };
        let patient = context.fetch_patient(&person).await?;
        Ok(Self::settled(patient.unwrap_or_else(|| PatientMatch { person, ..Default::default() })))
    }

    fn settled(patient: PatientMatch) -> Self {
        Self { matches: vec![patient], selected: Some(0), is_settled: true, ..Self::default() }
    }

    fn registering(form: Registration) -> Self {
        Self { registration: Some(form), ..Self::default() }
    }

    /// Returns whether the registration is open. It has its own main button.
    pub const fn is_registering(&self) -> bool {
        self.registration.is_some()
    }

    /// Returns the preselected patient.
    pub fn selected(&self) -> Option<&PatientMatch> {
        self.matches.get(self.selected?)
    }

    /// Renders the fields, with a radio button for each match. They must come first in their form,
    /// so that Enter and a scanner search.
    pub fn render(&self, context: &RequestContext<'_>) -> Html {
        let options = self.matches.iter().filter_map(|it| {
            let label = html! { b { (patients::name(context, it)) } (identity(context, it)) };
            Some((Uuid::from_slice(&it.person).ok()?, label))
        });
        let legend = html! { span.sr { (t!(context, "web-patient-matches")) } };
        let mut choices = Choices::new("person", legend, options).rows().required();
        if let Some(Ok(id)) = self.selected().map(|it| Uuid::from_slice(&it.person)) {
            choices = choices.value(id);
        }

        self.render_with(context, &html! { (choices) }, false)
    }

    /// Renders the fields for a form that has no other task, with a button for each match.
    pub(super) fn render_alone(&self, context: &RequestContext<'_>) -> Html {
        let list = match_list(context, &self.matches, t!(context, "web-open"));
        self.render_with(context, &html! { (list) }, true)
    }

    fn render_with(&self, context: &RequestContext<'_>, matches: &Html, is_main: bool) -> Html {
        if let Some(form) = &self.registration {
            return form.render(context);
        }

        let label = t!(context, "web-booking-patient");
        let search = step_button(t!(context, "web-care-find"), "search").icon(Icon::Find);
        let query = Field::input("search", "query", label)
            .hint(t!(context, "web-patient-search-hint"))
            .value(&self.query)
            .autofocus(true)
            .error(self.error.as_ref().map(|it| it.message_with_label(context, label)))
            .button(search.main_if(is_main));
        let register = step_button(t!(context, "web-patient-register-new"), "new");

        html! {
            (query)
            @if !self.matches.is_empty() { (matches) }
            @else if !self.query.is_empty() && self.error.is_none() {
                p.soft role="status" { (t!(context, "web-patient-no-matches")) }
            }
            @if self.is_truncated { small { (t!(context, "web-patient-more-matches")) } }
            @if self.kept_details { (Notice::warning(t!(context, "web-patient-details-kept"))) }
            @if self.selected().is_some_and(|it| it.has_identity_request) {
                (duplicates::requests::sent_notice(context))
            }
            p { (register.icon(Icon::Plus).quiet()) }
        }
    }
}

/// Reads a person's ID from a form. A URL never identifies a person.
fn person_in(context: &RequestContext<'_>, field: &str) -> Option<Bytes> {
    let id: Uuid = context.fields.parsed(field).filter(|_| context.is_post())?;
    Some(Bytes::copy_from_slice(id.as_bytes()))
}

pub(super) fn step_button(label: &str, step: impl std::fmt::Display) -> Button {
    Button::submit(label).value("pick", step).skip_validation()
}

/// Lists patients, each with a button that selects them.
pub(super) fn match_list(context: &RequestContext<'_>, all: &[PatientMatch], label: &str) -> Card {
    Card::default().list(all.iter().filter_map(|it| {
        let button = step_button(label, Uuid::from_slice(&it.person).ok()?);
        Some(Item::new(patients::name(context, it)).detail(identity(context, it)).status(button))
    }))
}

/// Renders what tells apart patients with similar names.
fn identity(context: &RequestContext<'_>, patient: &PatientMatch) -> Html {
    let Some(details) = &patient.details else { return html! {} };
    let born =
        patients::birth_date(context, details).map(|date| t!(context, "web-patient-born", date));
    let phone = patients::phone(context, patient);
    let chart = ui::optional(patients::chart(context, details));
    let reason = patient.comparison.and_then(|it| duplicates::reason_label(context, it.reason()));
    let reason = ui::optional(reason.map(Tag::plain));

    ui::meta(&[
        &ui::optional(born),
        &phone,
        &chart,
        &reason,
        &patients::death_tag(context, patient),
    ])
}
