//! Entering and correcting a patient's details at the counter.

use super::contacts::format_number;
use crate::components::booking::{self, BookingView};
use crate::components::layout;
use crate::components::page::Page;
use crate::components::patients::PatientsByCase;
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::details_form;
use crate::request::error::{PageError, PageResult, none_if_forbidden};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice};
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

/// Renders a patient's contact details for the clerk to confirm, or says why they are withheld.
pub fn card(
    context: &RequestContext<'_>,
    patients: &PatientsByCase,
    booking: &v1::Commitment,
) -> Option<Markup> {
    let item = Item::new(context.patient_name(patients, &booking.name));
    let item = match patients.details(&booking.name) {
        _ if !context.caller.details_enabled || !is_editable(booking) => return None,
        Some(it) if !it.phone.is_empty() => item.meta(&[&ui::telephone(&it.phone), &it.email]),
        Some(it) => item.meta(&[&t!(context, "web-clinic-no-phone"), &it.email]),
        None if !patients.is_withheld(&booking.name) => item,
        None => item.meta(&[&t!(context, "web-clinic-details-withheld")]),
    };

    let item = item.lead(ui::disc(Icon::User)).end(edit_link(context, booking).icon(Icon::Pen));
    Some(html! { div.screen { (Card::default().list([item])) } })
}

/// Returns the link to the form for a booking's patient.
pub fn edit_link(context: &RequestContext<'_>, booking: &v1::Commitment) -> Button {
    Button::link(t!(context, "web-clinic-details-edit"), with("id", booking.id).to_url("details"))
}

/// Renders the form for the patient of the booking `id`.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let booking = fetch_booking(context).await?;
    let response = context.fetch_details(&booking.person, linearizable()).await;

    // Staff who may not read a patient's details may still add those that are missing.
    let values = match none_if_forbidden(response)?.map(|response| response.details) {
        Some(Some(stored)) => details_form::initial_values(&stored),
        Some(None) => Fields::default(),
        None => with("withheld", 1),
    };
    render(context, &booking, &values, None)
}

/// Saves only the fields that the clerk changed, so that concurrent edits to the others are kept.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let booking = fetch_booking(context).await?;
    let changes = details_form::changes(&context.fields).map_err(|it| context.input_error(it))?;
    let Some((details, clear)) = changes else { return booking::redirect_to_booking(context) };

    let person = reference_by_id(&booking.person);
    let details = Some(details);
    let saved = with("id", booking.id).with("saved", 1);
    match rpc_write!(
        context,
        Details.put_person_details(PutPersonDetailsRequest { person, details, clear })
    ) {
        Ok(response) => layout::redirect(&saved.with("at", response.revision).to_url("booking")),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => render(context, &booking, &context.fields, Some(&failure)),
    }
}

async fn fetch_booking(context: &RequestContext<'_>) -> Result<v1::Commitment, PageError> {
    Some(BookingView::from_id_field(context).await?.commitment)
        .filter(is_editable)
        .ok_or_else(|| context.input_error(t!("web-clinic-details-no-patient")))
}

fn render(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    values: &Fields,
    failure: Option<&PageError>,
) -> PageResult {
    let rejected = failure.and_then(PageError::rejected_field);
    let is_rejected = |name: &str| rejected.as_ref().is_some_and(|field| field.ends_with(name));
    let other = failure.filter(|_| !DETAIL_INPUTS.iter().any(|(name, ..)| is_rejected(name)));
    let [name, others @ ..] = DETAIL_INPUTS.map(|(name, label, kind)| {
        let label = context.translate(label);
        let error = failure.filter(|_| is_rejected(name));
        let field = match kind {
            "select" => Field::select(name, label, options(context, name)),
            _ => Field::input(kind, name, label).autofocus(error.is_some()),
        };
        field.value(values.text(name)).error(error.map(|it| it.message_with_label(context, label)))
    });

    let content = ui::panel(html! {
        @if let Some(failure) = other { (Notice::error(failure.message(context))) }
        @if values.has("withheld") { (Notice::warning(t!(context, "web-clinic-details-withheld"))) }
        @else { p.soft { (t!(context, "web-clinic-details-hint")) } }
        (name) div.tiles { @for field in others { (field) } }
        (ui::action_bar(Button::submit(t!(context, "web-ward-save")).main()))
    });
    let hidden = values.only(&["withheld"]).with("id", booking.id);
    Page::new(t!(context, "web-clinic-details"))
        .subtitle(format_number(context, &booking.name))
        .back(booking::url(booking.id))
        .render(context, ui::form("details", details_form::with_originals(hidden, values), content))
}

fn options(context: &RequestContext<'_>, name: &str) -> [(String, &'static str); 3] {
    let [first, second] = match name {
        "sex" => [(Sex::Female, t!("web-patient-female")), (Sex::Male, t!("web-patient-male"))]
            .map(|(sex, label)| (i32::from(sex).to_string(), context.translate(label))),
        _ => [Language::Es, Language::En].map(|one| (one.tag().to_owned(), t!(one, "web-english"))),
    };
    [(String::new(), t!(context, "web-clinic-details-unknown")), first, second]
}
