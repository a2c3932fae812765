//! The one form that registers a patient, with their consent and a warning about duplicates.

use super::details;
use super::picker::{match_list, step_button};
use crate::components::{card, places};
use crate::request::context::RequestContext;
use crate::request::details_form;
use crate::request::error::PageError;
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Choices, Notice};
use api::v1::{self, Channel, ErrorReason};
use i18n::t;
use maud::{Html, html};
use prost::bytes::Bytes;
use uuid::Uuid;

const FIELDS: [&str; 8] =
    ["curp", "full_name", "phone", "birth_date", "chart_numbers", "nss", "consent", "confirm_curp"];

/// The form as it was typed, and why it did not register the patient.
#[derive(Default)]
pub struct Registration {
    values: Fields,
    pub error: Option<PageError>,
    pub duplicates: Vec<v1::PatientMatch>,
}

#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct Identification {
    curp: String,
    consent: i32,
}

/// Registers the patient in the submitted form.
pub async fn submit(
    context: &RequestContext<'_>,
    allow_duplicate: bool,
) -> Result<v1::RegisterPatientResponse, PageError> {
    let Identification { curp, consent } = context.form()?;
    let details = details_form::from_fields(&context.fields.only(&FIELDS));
    let details = Some(details.map_err(|it| context.input_error(it))?);
    let curp = details::compact_curp(&curp);
    let confirm_curp = details::is_curp_confirmed(context);
    let shown = context.fields.text("shown").split(' ').filter(|_| allow_duplicate);
    let different_from = shown
        .filter_map(|id| Uuid::parse_str(id).ok())
        .map(|id| Bytes::copy_from_slice(id.as_bytes()))
        .collect();

    rpc_write!(
        context,
        Details.register_patient(RegisterPatientRequest {
            curp,
            details,
            consent,
            allow_duplicate,
            confirm_curp,
            different_from
        })
    )
}

/// Gives a known patient the form's phone, date of birth and numbers, where they have none. Returns
/// whether their record now has all that was typed.
pub async fn add_missing_details(
    context: &RequestContext<'_>,
    person: &Bytes,
) -> Result<bool, PageError> {
    let patient = context.fetch_patient(person).await?;
    let Some(stored) = patient.and_then(|it| it.details) else { return Ok(false) };

    let digits = |text: &str| text.replace(|it: char| !it.is_ascii_digit(), "");
    let mut is_complete = true;
    let mut missing = Fields::default();
    let charts = stored.chart_numbers.join(", ");
    for (name, value) in [
        ("phone", &stored.phone),
        ("birth_date", &stored.birth_date),
        ("chart_numbers", &charts),
        ("nss", &stored.nss),
    ] {
        let typed = context.fields.text(name);
        if value.is_empty() {
            missing = missing.with(name, typed);
        } else {
            is_complete &= digits(value).ends_with(digits(typed).as_str());
        }
    }

    let details = details_form::from_fields(&missing).map_err(|it| context.input_error(it))?;
    if details == v1::PersonDetails::default() {
        return Ok(is_complete);
    }

    let person = person.clone();
    let details = Some(details);
    match rpc_write!(context, Details.update_patient(UpdatePatientRequest { person, details })) {
        Err(error) if error.is_retryable() => Err(error),
        saved => Ok(is_complete && saved.is_ok()),
    }
}

/// Requests that a known patient get the form's CURP, if it has one. Returns whether they have it,
/// or will once a second person confirms it.
pub async fn request_curp(context: &RequestContext<'_>, person: &Bytes) -> Result<bool, PageError> {
    let Identification { curp, consent } = context.form()?;
    let curp = details::compact_curp(&curp);
    if curp.is_empty() {
        return Ok(true);
    }

    match rpc!(
        context,
        Details.update_patient(UpdatePatientRequest {
            person: person.clone(),
            curp,
            consent,
            request_id: context.request_id(1)?,
        })
    ) {
        Ok(_) => Ok(true),
        Err(error) if error.is_retryable() => Err(error),
        Err(error) => Ok(error.reason() == Some(ErrorReason::ColleagueNeeded)),
    }
}

/// Asks how the patient consents. The field `consent` is a [`Channel`].
pub fn consent_choices(context: &RequestContext<'_>, question: &str, values: &Fields) -> Choices {
    let answers = [
        (Channel::Counter as i32, t!(context, "web-patient-consent-counter")),
        (Channel::Telephone as i32, t!(context, "web-patient-consent-telephone")),
        (Channel::Unspecified as i32, t!(context, "web-patient-consent-none")),
    ];
    Choices::new("consent", question, answers).value(values.text("consent"))
}

impl Registration {
    /// Starts with the CURP or the name that the user searched for.
    pub fn from_query(query: &str) -> Self {
        let values = if card::resembles_identifier(query) {
            with("curp", query)
        } else if query.contains(char::is_numeric) {
            Fields::default()
        } else {
            with("full_name", query)
        };
        Self { values, ..Self::default() }
    }

    pub fn from_form(context: &RequestContext<'_>) -> Self {
        Self { values: context.fields.only(&FIELDS), ..Self::default() }
    }

    pub fn render(&self, context: &RequestContext<'_>) -> Html {
        if !self.duplicates.is_empty() {
            return self.render_duplicates(context);
        }

        let error = self.error.as_ref();
        let input = |name| details::input(context, name, &self.values, error);
        let mut curp = input("curp").hint(t!(context, "web-patient-curp-hint"));
        let mut name = input("full_name").required();
        if error.is_none() {
            curp = curp.autofocus(!self.values.has("curp"));
            name = name.autofocus(self.values.has("curp"));
        }

        let institution = places::institution_label(&context.caller.institution_code);
        let question = t!(context, "web-patient-consent-question", institution);
        let register =
            Button::submit(t!(context, "web-patient-register")).value("pick", "register");
        let cancel = step_button(t!(context, "web-patient-search-again"), "cancel");
        html! {
            p.b { (t!(context, "web-patient-new")) }
            @if error.and_then(PageError::reason) == Some(ErrorReason::NeedsPermission) {
                (Notice::error(t!(context, "web-patient-consent-needed")))
            } @else { (details::other_error(context, error)) }
            (curp) (details::curp_confirmation(context, &self.values, error)) (name)
            (ui::field_grid(html! { (input("phone")) (input("birth_date")) }))
            (ui::field_grid(html! { (input("chart_numbers")) (input("nss")) }))
            (consent_choices(context, &question, &self.values))
            (ui::action_bar(html! { (register.main()) (cancel) }))
        }
    }

    fn render_duplicates(&self, context: &RequestContext<'_>) -> Html {
        let warning = t!(context, "web-patient-duplicate", name = self.values.text("full_name"));
        let ids = self.duplicates.iter().filter_map(|it| Uuid::from_slice(&it.person).ok());
        let shown = ids.map(|id| id.to_string()).collect::<Vec<_>>().join(" ");

        html! {
            (ui::hidden_inputs(&self.values.clone().with("shown", shown)))
            (Notice::warning(warning).advice(t!(context, "web-patient-duplicate-advice")))
            (match_list(context, &self.duplicates, t!(context, "web-patient-same-person")))
            (ui::action_bar(html! {
                (step_button(t!(context, "web-patient-other-person"), "duplicate"))
                (step_button(t!(context, "web-go-back"), "edit"))
            }))
        }
    }
}
