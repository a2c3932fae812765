//! Entering and correcting a patient's details at the counter.

use super::registration::consent_choices;
use super::{open_case, require_case};
use crate::components::booking::BookingView;
use crate::components::layout;
use crate::components::page::Page;
use crate::components::places;
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::details_form;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::ui::{self, Button, Field, Notice};
use api::convert::details::NUMBER_FIELDS;
use api::v1::{self, ErrorReason, Sex};
use i18n::{Language, Message, t};
use maud::{Html, html};
use prost::bytes::Bytes;

/// The inputs: their field in the API, label and HTML type.
const INPUTS: [(&str, Message, &str); 10] = [
    ("curp", t!("web-patient-curp"), "text"),
    ("full_name", t!("web-clinic-details-name"), "text"),
    ("birth_date", t!("web-clinic-details-birth-date"), "date"),
    ("sex", t!("web-clinic-details-sex"), "select"),
    ("phone", t!("web-clinic-details-phone"), "tel"),
    ("chart_numbers", t!("web-patient-chart"), "text"),
    ("nss", t!("web-patient-nss"), "text"),
    ("email", t!("web-clinic-details-email"), "email"),
    ("language", t!("web-clinic-details-language"), "select"),
    ("postcode", t!("web-clinic-details-postcode"), "text"),
];

/// The details that only the shared record has, and a facility's own copy lacks.
const SHARED_ONLY: [&str; 3] = ["email", "language", "postcode"];

/// The patient of the request's booking or case.
struct Subject {
    person: Bytes,
    /// Absent if the user may not read the details. They may still add those that are missing.
    patient: Option<v1::PatientMatch>,
    /// The page that opened the form.
    origin: &'static str,
    query: Fields,
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let subject = Subject::fetch(context).await?;
    let stored = subject.patient.as_ref().and_then(|it| it.details.as_ref());
    subject.render(
        context,
        &stored.map_or_else(Fields::default, details_form::initial_values),
        None,
    )
}

/// Saves only the fields that the clerk changed, so that concurrent edits to the others are kept.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let subject = Subject::fetch(context).await?;
    if context.fields.has("remove") {
        let person = subject.person;
        rpc_write!(context, Details.update_patient(UpdatePatientRequest { person, remove: true }))?;
        return layout::redirect("find?removed=1");
    }

    match subject.save(context).await {
        Ok(()) => layout::redirect(&subject.query.with("saved", 1).to_url(subject.origin)),
        Err(failure) if failure.reason() == Some(ErrorReason::ColleagueNeeded) => {
            let case = open_case(context, &subject.person, t!(context, "web-patient-no-name"));
            layout::redirect(&case.query().to_url("patient"))
        }
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => subject.render(context, &context.fields, Some(&failure)),
    }
}

impl Subject {
    async fn fetch(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let has_booking = context.fields.has("id");
        let person = if has_booking {
            BookingView::from_id_field(context).await?.commitment.person
        } else {
            require_case(context)?.person()
        };
        if person.is_empty() {
            return Err(context.input_error(t!("web-clinic-details-no-patient")));
        }

        Ok(Self {
            patient: context.fetch_patient(&person).await?,
            person,
            origin: if has_booking { "booking" } else { "patient" },
            query: context.fields.only(&["id", "case"]),
        })
    }

    /// Whether the form edits the facility's own copy, because its institution does not cover the
    /// patient.
    fn has_own_copy(&self) -> bool {
        self.patient.as_ref().is_some_and(|it| !it.covered)
    }

    async fn save(&self, context: &RequestContext<'_>) -> Result<(), PageError> {
        let changes =
            details_form::changes(&context.fields).map_err(|it| context.input_error(it))?;
        if let Some((details, clear)) = changes {
            self.save_details(context, details, clear).await?;
        }

        let curp = compact_curp(context.fields.text("curp"));
        let has_curp = self.patient.as_ref().is_some_and(|it| it.has_curp);
        let replace_curp = context.fields.has("remove_curp") || has_curp && !curp.is_empty();
        if !curp.is_empty() || replace_curp {
            rpc!(
                context,
                Details.update_patient(UpdatePatientRequest {
                    person: self.person.clone(),
                    curp,
                    replace_curp,
                    confirm_curp: is_curp_confirmed(context),
                    consent: context.form::<Consent>()?.consent,
                    request_id: context.request_id(1)?,
                })
            )?;
        }
        Ok(())
    }

    async fn save_details(
        &self,
        context: &RequestContext<'_>,
        mut details: v1::PersonDetails,
        mut clear: Vec<String>,
    ) -> Result<(), PageError> {
        // A registration needs a name, and has none of the shared record's other fields.
        let changes_shared =
            SHARED_ONLY.iter().any(|it| details_form::is_changed(&context.fields, it));
        if context.fields.has("full_name") && !changes_shared {
            return rpc_write!(
                context,
                Details.update_patient(UpdatePatientRequest {
                    person: self.person.clone(),
                    details: Some(details),
                    clear,
                })
            )
            .map(drop);
        }

        // Only the registration has these.
        let numbers = v1::PersonDetails {
            chart_numbers: std::mem::take(&mut details.chart_numbers),
            nss: std::mem::take(&mut details.nss),
            ..Default::default()
        };
        if NUMBER_FIELDS.iter().any(|it| details_form::is_changed(&context.fields, it)) {
            rpc!(
                context,
                Details.update_patient(UpdatePatientRequest {
                    person: self.person.clone(),
                    details: Some(numbers),
                    clear: clear
                        .extract_if(.., |it| NUMBER_FIELDS.contains(&it.as_str()))
                        .collect(),
                    request_id: context.request_id(2)?,
                })
            )?;
        }

        let person = reference_by_id(&self.person);
        let details = Some(details);
        rpc_write!(
            context,
            Details.put_person_details(PutPersonDetailsRequest { person, details, clear })
        )
        .map(drop)
    }

    fn render(
        &self,
        context: &RequestContext<'_>,
        values: &Fields,
        failure: Option<&PageError>,
    ) -> PageResult {
        let mut hidden = details_form::with_originals(self.query.clone(), values);
        let mut names = vec!["birth_date", "sex", "phone", "chart_numbers", "nss"];
        if self.has_own_copy() {
            hidden = SHARED_ONLY.into_iter().fold(hidden, details_form::without_original);
        } else {
            names.extend(SHARED_ONLY);
        }

        let field = |name| input(context, name, values, failure);
        let content = ui::panel(html! {
            (other_error(context, failure.filter(|it| !lacks_consent(it, values))))
            @if self.patient.is_some() { p.soft { (t!(context, "web-clinic-details-hint")) } }
            @else { (Notice::warning(t!(context, "web-clinic-details-withheld"))) }
            (field("full_name"))
            div.tiles { @for name in names { (field(name)) } }
            @if self.has_own_copy() { small { (t!(context, "web-patient-copy-phone-hint")) } }
            @if let Some(patient) = &self.patient {
                (curp_fields(context, patient, values, failure))
            }
            (ui::action_bar(Button::submit(t!(context, "web-ward-save")).main()))
        });

        let remove = html! {
            p { (t!(context, "web-patient-remove-effect")) }
            (Button::submit(t!(context, "web-patient-remove-confirm")).danger()
                .post("details", self.query.clone().with("remove", 1)))
        };
        let body = html! {
            (ui::form("details", hidden, content))
            @if self.patient.as_ref().is_some_and(|it| it.names.is_empty()) {
                (ui::disclosure("remove", t!(context, "web-patient-remove"), false, remove))
            }
        };
        let page = Page::new(t!(context, "web-clinic-details"));
        page.back(self.query.to_url(self.origin)).render(context, body)
    }
}

#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct Consent {
    consent: i32,
}

/// Renders the fields that add a CURP, or correct a wrong one.
fn curp_fields(
    context: &RequestContext<'_>,
    patient: &v1::PatientMatch,
    values: &Fields,
    failure: Option<&PageError>,
) -> Html {
    let institution = places::institution_label(&context.caller.institution_code);
    let question = t!(context, "web-patient-consent-question", institution);
    let needs_consent = failure.is_some_and(|it| lacks_consent(it, values));
    let questions = html! {
        @if needs_consent { (Notice::error(t!(context, "web-patient-curp-needs-consent"))) }
        (curp_confirmation(context, values, failure))
        @if needs_consent || values.has("consent") { (consent_choices(context, &question, values)) }
    };

    let curp = input(context, "curp", values, failure);
    if !patient.has_curp {
        return html! { (curp.hint(t!(context, "web-patient-add-curp-hint"))) (questions) };
    }
    let is_removed = values.has("remove_curp");
    let content = html! {
        (curp.hint(t!(context, "web-patient-replace-curp-hint")))
        (ui::checkbox("remove_curp", t!(context, "web-patient-curp-is-wrong"), is_removed))
        (questions)
    };
    let is_open = is_removed || values.has("curp");
    ui::disclosure("wrong-curp", t!(context, "web-patient-correct-curp"), is_open, content)
}

/// Whether a typed CURP was rejected because its holder is another institution's patient.
fn lacks_consent(failure: &PageError, values: &Fields) -> bool {
    values.has("curp") && failure.reason() == Some(ErrorReason::NeedsPermission)
}

/// Asks whether a CURP that does not fit the name is the patient's own, once the service has.
pub fn curp_confirmation(
    context: &RequestContext<'_>,
    values: &Fields,
    failure: Option<&PageError>,
) -> Html {
    let is_asked = failure.and_then(PageError::reason) == Some(ErrorReason::CurpUnconfirmed);
    let is_confirmed = values.has("confirm_curp");
    html! { @if is_asked || is_confirmed {
        (ui::checkbox("confirm_curp", t!(context, "web-patient-confirm-curp"), is_confirmed))
    } }
}

pub fn is_curp_confirmed(context: &RequestContext<'_>) -> bool {
    context.fields.has("confirm_curp")
}

/// Removes the spaces and lower case with which a CURP may be typed.
pub fn compact_curp(text: &str) -> String {
    text.split_whitespace().collect::<String>().to_uppercase()
}

fn rejects(failure: &PageError, name: &str) -> bool {
    failure.rejected_field().is_some_and(|field| field.ends_with(name))
}

/// Returns one of the [`INPUTS`], with its error if the service rejected it.
pub fn input(
    context: &RequestContext<'_>,
    name: &str,
    values: &Fields,
    failure: Option<&PageError>,
) -> Field {
    let (_, label, kind) = INPUTS.into_iter().find(|it| it.0 == name).expect("a listed input");
    let label = context.translate(label);
    let error = failure.filter(|it| rejects(it, name));

    let field = match kind {
        "select" => Field::select(name, label, options(context, name)),
        _ => Field::input(kind, name, label).autofocus(error.is_some()),
    };
    field.value(values.text(name)).error(error.map(|it| it.message_with_label(context, label)))
}

/// Renders a failure that no input shows.
pub fn other_error(context: &RequestContext<'_>, failure: Option<&PageError>) -> Html {
    let failure = failure.filter(|it| !INPUTS.iter().any(|(name, ..)| rejects(it, name)));
    ui::optional(failure.map(|it| Notice::error(it.message(context))))
}

fn options(context: &RequestContext<'_>, name: &str) -> [(String, &'static str); 3] {
    let [first, second] = match name {
        "sex" => [(Sex::Female, t!("web-patient-female")), (Sex::Male, t!("web-patient-male"))]
            .map(|(sex, label)| (i32::from(sex).to_string(), context.translate(label))),
        _ => [Language::Es, Language::En].map(|one| (one.tag().to_owned(), t!(one, "web-english"))),
    };
    [(String::new(), t!(context, "web-clinic-details-unknown")), first, second]
}
