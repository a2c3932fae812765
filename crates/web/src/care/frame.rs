//! The patient that a page is about, and the parts that all these pages share.

use crate::components::patients::PatientsByCase;
use crate::components::{card, forms, layout, places, tabs};
use crate::request::calls::linearizable;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::request::portal::Portal;
use i18n::{Message, t};
use maud::{Markup, html};
use prost::bytes::Bytes;
use uuid::Uuid;
use wire::names::last_segment;
use wire::v1::{self, ErrorReason};

const SECTIONS: [(&str, Message); 3] = [
    ("medicines", t!("web-care-medicines")),
    ("studies", t!("web-care-studies")),
    ("documents", t!("web-care-documents")),
];

pub(super) fn is_citizen(context: &RequestContext<'_>) -> bool {
    context.portal == Some(Portal::Citizen)
}

/// Returns the citizen, or the patient whom a staff member has chosen. Marks the latter as present
/// for the later calls of this request.
pub(super) fn patient(context: &RequestContext<'_>) -> Result<Option<Bytes>, PageError> {
    if is_citizen(context) {
        return Ok(Some(context.caller.person.clone()));
    } else if !context.fields.has("case") {
        return Ok(None);
    }
    let closed = || context.input_error(t!("web-desk-patient-record-no-longer"));
    let person = Case::from_request(context).ok_or_else(closed)?.person();
    context.mark_present(&person);
    Ok(Some(person))
}

/// Like [`patient`], for a page that needs one.
pub(super) fn require_patient(context: &RequestContext<'_>) -> Result<Bytes, PageError> {
    patient(context)?.ok_or(PageError::NotFound)
}

/// Returns the fields that keep a link or a form on the same patient.
pub(super) fn query(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["case"])
}

/// Returns [`query`] with the number of a resource as `id`.
pub(super) fn query_for(context: &RequestContext<'_>, name: &str) -> Fields {
    query(context).with("id", last_segment(name))
}

/// Returns the name of the resource in the `id` field, given its collection.
pub(super) fn requested_name(
    context: &RequestContext<'_>,
    collection: &str,
) -> Result<String, PageError> {
    Ok(format!("{collection}/{}", context.required_field::<u64>("id")?))
}

/// Whether the user works at this facility.
pub(super) fn is_own(context: &RequestContext<'_>, facility: Option<&v1::FacilitySummary>) -> bool {
    facility.is_some_and(|facility| facility.name == context.caller.facility)
}

/// Renders a facility with its institution and telephone number.
pub(super) fn facility(facility: Option<&v1::FacilitySummary>) -> Markup {
    html! { @if let Some(it) = facility {
        (it.display_name) " · " (places::institution_label(&it.institution))
        @if !it.telephone.is_empty() { " · " (forms::telephone_link(&it.telephone)) }
    } }
}

/// Formats a time in a facility's time zone.
pub(super) fn time_at(
    context: &RequestContext<'_>,
    time: Option<prost_types::Timestamp>,
    facility: Option<&v1::FacilitySummary>,
) -> String {
    context.date_time(time, facility.map_or("", |it| &it.time_zone))
}

/// Splits a rejection for lack of a legal basis, as its message, from other results.
pub(super) fn or_denial<T>(
    context: &RequestContext<'_>,
    result: Result<T, PageError>,
) -> Result<Result<T, String>, PageError> {
    use ErrorReason::{NeedsPermission, NotCountersigned, NotYetLawful};
    match result {
        Err(error)
            if matches!(
                error.reason(),
                Some(NeedsPermission | NotCountersigned | NotYetLawful)
            ) =>
        {
            Ok(Err(error.message(context)))
        }
        result => result.map(Ok),
    }
}

/// Renders the box in which staff choose a patient, on the way to `page`.
pub(super) fn patient_box(context: &RequestContext<'_>, page: &str) -> Markup {
    let line = html! {
        label for="patient" { (t!(context, "web-care-patient-box")) }
        div.line {
            input id="patient" name="card" required autocomplete="off" spellcheck="false";
            button { (t!(context, "web-care-open-patient")) }
        }
    };
    html! { div.card { (forms::form("care-patient", with("to", page), line)) } }
}

/// Opens a case for the typed or scanned patient, and goes to one of their lists.
pub(super) async fn choose_patient(context: &RequestContext<'_>) -> PageResult {
    if is_citizen(context) {
        return Err(PageError::NotFound);
    }
    let page = SECTIONS.iter().find(|(page, _)| *page == context.fields.text("to"));
    let (page, _) = page.ok_or(PageError::NotFound)?;
    let (number, mark) = card::register(context).await?;
    let case = Case::find_by_person(context, &number);
    let case = case.unwrap_or_else(|| Case::new(context, &number).with("mark", &mark));
    case.save(context);
    layout::redirect(&case.query().to_url(page))
}

/// Renders a button that opens the list `page` of a worklist entry's patient.
pub(super) fn patient_button(context: &RequestContext<'_>, person: &[u8], page: &str) -> Markup {
    let person = Uuid::from_slice(person).unwrap_or_default();
    html! { @if !is_citizen(context) && !context.fields.has("case") {
        (forms::button("care-patient", with("to", page).with("card", person),
            t!(context, "web-care-open-patient")))
    } }
}

/// Returns the name of a patient who is present, if the user may see it.
pub(super) async fn full_name(context: &RequestContext<'_>, person: &Bytes) -> Option<String> {
    context.mark_present(person);
    let found = context.fetch_details(person, linearizable()).await;
    found.ok()?.details.map(|it| it.full_name).filter(|it| !it.is_empty())
}

/// Fetches the patients of these records for staff, unless the page is about one patient.
pub(super) async fn fetch_patients(
    context: &RequestContext<'_>,
    records: Vec<&String>,
) -> PatientsByCase {
    if is_citizen(context) || context.fields.has("case") {
        return PatientsByCase::default();
    }
    context.fetch_patients(records).await
}

/// Renders the name of a record's patient, if it was fetched.
pub(super) fn patient_name(patients: &PatientsByCase, record: &str) -> Markup {
    html! { @if let Some(name) = patients.name(record) { p { strong { (name) } } } }
}

/// Renders a warning if the staff member's building, and so its pharmacy, is closed.
async fn pharmacy_closure(context: &RequestContext<'_>) -> Result<Markup, PageError> {
    let suspensions = context.own_facility().await?.suspensions;
    Ok(html! { @if let Some(closure) = suspensions.iter().find(|it| it.closes_building) {
        @let until = context.date_time(closure.end_time, &closure.time_zone);
        (forms::alert(&t!(context, "web-care-pharmacy-closed", until)))
    } })
}

/// Renders a page under the links to the three lists and, for staff, the chosen patient.
pub(super) async fn page(
    context: &RequestContext<'_>,
    section: &str,
    title: &str,
    body: Markup,
) -> PageResult {
    let mut header = html! {};
    if !is_citizen(context)
        && let Some(case) = Case::from_request(context)
    {
        let name = full_name(context, &case.person()).await;
        header = html! { div.card.row {
            h2 { (name.as_deref().unwrap_or(case.0.text("mark"))) }
            a.button.end href=(section) { (t!(context, "web-care-other-patient")) }
        } };
    }
    // A job has tabs for its own lists, but only these links keep the chosen patient.
    let has_tabs =
        context.portal == Some(Portal::Ward) && tabs::current_job(context) != v1::Job::Unspecified;
    let has_links = !is_citizen(context) && (!has_tabs || Case::from_request(context).is_some());
    let is_pharmacy = section == "medicines" && !context.caller.facility.is_empty();
    let closure = if is_pharmacy {
        pharmacy_closure(context).await?
    } else {
        html! {}
    };
    let page = html! { div.care {
        @if has_links { nav.row aria-label=(t!(context, "web-care-all")) {
            @for (page, label) in SECTIONS {
                a.button.main[page == section] href=(query(context).to_url(page))
                    aria-current=[(page == section).then_some("true")]
                { (context.translate(label)) }
            }
        } }
        (closure)
        (header)
        (body)
    } };
    context.page(title, page)
}
