//! Entering and correcting a patient's details at the counter.

use super::contacts::format_booking_number;
use crate::components::booking::{self, BookingView};
use crate::components::patients::PatientsByCase;
use crate::components::{forms, layout};
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::details_form;
use crate::request::error::{PageError, PageResult, none_if_forbidden};
use crate::request::fields::{Fields, with};
use i18n::{Language, Message, t};
use maud::{Markup, html};
use wire::v1::{self, Sex};

/// The form's inputs: their field of `PersonDetails`, label and HTML type.
const DETAIL_INPUTS: [(&str, Message, &str); 7] = [
    ("full_name", t!("web-clinic-details-name"), "text"),
    ("birth_date", t!("web-clinic-details-birth-date"), "date"),
    ("sex", t!("web-clinic-details-sex"), "select"),
    ("phone", t!("web-clinic-details-phone"), "tel"),
    ("email", t!("web-clinic-details-email"), "email"),
    ("language", t!("web-clinic-details-language"), "select"),
    ("postcode", t!("web-clinic-details-postcode"), "text"),
];

/// Returns whether a booking has a patient whose details the counter can enter.
pub fn is_editable(booking: &v1::Commitment) -> bool {
    !booking.person.is_empty() && booking.end_time.is_none()
}

/// Renders a patient's contact details, so that the clerk can confirm them with the patient.
pub fn summary(
    context: &RequestContext<'_>,
    patients: &PatientsByCase,
    booking: &v1::Commitment,
) -> Markup {
    if !context.caller.details_enabled {
        return html! {};
    }
    let details = patients.details(&booking.name).cloned().unwrap_or_default();
    html! { div.card.row.screen {
        div {
            strong { (context.patient_name(patients, &booking.name)) } br;
            @if details.phone.is_empty() { (t!(context, "web-clinic-no-phone")) }
            @else { (forms::telephone_link(&details.phone)) }
            @if !details.email.is_empty() { " · " (details.email) }
        }
        a.button.end href=(with("id", booking.id).to_url("details")) {
            (t!(context, "web-clinic-details-edit"))
        }
    } }
}

/// Renders the form for the patient of the booking `id`.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let booking = fetch_booking(context).await?;
    let response = context.fetch_details(&booking.person, linearizable()).await;
    // Staff who may not read a patient's details may still add those that are missing.
    let stored = none_if_forbidden(response)?.and_then(|one| one.details).unwrap_or_default();
    let values = details_form::initial_values(&stored);
    render(context, booking.id, &values, None)
}

/// Saves only the fields that the clerk changed, so that concurrent edits to the other fields are
/// kept.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let booking = fetch_booking(context).await?;
    let changes = details_form::changes(&context.fields).map_err(|it| context.input_error(it))?;
    let Some((details, clear)) = changes else {
        return layout::redirect(&booking::url(booking.id));
    };
    let person = reference_by_id(&booking.person);
    let details = Some(details);
    let result = rpc_write!(
        context,
        Details.put_person_details(PutPersonDetailsRequest { person, details, clear })
    );
    match result {
        Ok(response) => {
            let fields = with("id", booking.id).with("at", response.revision).with("saved", 1);
            layout::redirect(&fields.to_url("booking"))
        }
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => render(context, booking.id, &context.fields, Some(&failure)),
    }
}

async fn fetch_booking(context: &RequestContext<'_>) -> Result<v1::Commitment, PageError> {
    Some(BookingView::from_id_field(context).await?.commitment)
        .filter(is_editable)
        .ok_or_else(|| context.input_error(t!("web-clinic-details-no-patient")))
}

fn render(
    context: &RequestContext<'_>,
    id: u64,
    values: &Fields,
    failure: Option<&PageError>,
) -> PageResult {
    let field = failure.and_then(PageError::rejected_field).unwrap_or_default();
    let rejected = DETAIL_INPUTS.iter().find(|(name, ..)| field.rsplit('.').next() == Some(name));
    let error = failure.map(|failure| match rejected {
        Some((_, label, _)) => failure.message_with_label(context, context.translate(*label)),
        None => failure.message(context),
    });
    let hidden = details_form::with_originals(with("id", id), values);
    let content = html! {
        div.details { @for (name, label, kind) in DETAIL_INPUTS { label {
            (context.translate(label))
            @if kind == "select" { (select(context, name, values.text(name))) } @else {
                @let is_rejected = rejected.is_some_and(|(other, ..)| *other == name);
                input type=(kind) name=(name) value=(values.text(name)) autocomplete="off"
                    autofocus[is_rejected] aria-invalid=[is_rejected.then_some("true")];
            }
        } } }
        div.actions {
            button.main { (t!(context, "web-ward-save")) }
            a.button href=(booking::url(id)) { (t!(context, "web-ward-change-nothing")) }
        }
    };
    let body = html! {
        @if let Some(error) = &error { (forms::alert(error)) }
        p.hint { (format_booking_number(context, id)) " · "
            (t!(context, "web-clinic-details-hint")) }
        (forms::form("details", hidden, content))
    };
    context.page(t!(context, "web-clinic-details"), body)
}

fn select(context: &RequestContext<'_>, name: &str, current: &str) -> Markup {
    let options = match name {
        "sex" => [
            (i32::from(Sex::Female).to_string(), t!(context, "web-patient-female")),
            (i32::from(Sex::Male).to_string(), t!(context, "web-patient-male")),
        ],
        _ => [Language::Es, Language::En].map(|one| (one.tag().to_owned(), t!(one, "web-english"))),
    };
    html! { select name=(name) {
        option value="" { (t!(context, "web-clinic-details-unknown")) }
        @for (value, text) in options { option value=(value) selected[value == current] { (text) } }
    } }
}
