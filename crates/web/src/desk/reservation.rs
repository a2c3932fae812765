//! The desk's pages for a hold or booking, and for justifying an emergency.

use super::{codes, patient, referral, summary, worklists};
use crate::components::booking::{self, BookingView};
use crate::components::layout::Layout;
use crate::components::{consent, datetime, forms, layout, teleconsultation};
use crate::request::calls::facility_prefix;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, none_if_forbidden};
use crate::request::fields::with;
use crate::request::portal::HOME;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::names::last_segment;
use wire::v1::{self, CommitmentStatus as Status, JustificationReason as Reason};

/// Renders the booking in the `id` field. The page updates live when the patient answers on their
/// phone.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let booking = BookingView::from_id_field(context).await?;
    let commitment = &booking.commitment;
    let patients = context.fetch_patients(vec![&commitment.name]).await;
    let number = case_number(context, &commitment.referral, commitment.id);
    let header = patient::PatientHeader::from_item(
        context,
        &patients,
        &commitment.name,
        &commitment.person,
        &number,
    );
    let remote = teleconsultation::details(context, &booking).await?;
    let links = html! { @if !commitment.referral.is_empty() {
        a.button href=(referral::url(last_segment(&commitment.referral))) {
            (t!(context, "web-desk-back-referral"))
        }
    } @else if let Some(case) = Case::find_by_person(context, &commitment.person) {
        a.button href=(case.url()) { (t!(context, "web-desk-find-another-place-patient")) }
    } };
    let body = html! {
        div.card { (header.render(&links)) }
        (summary::send_failure_alert(context))
        @if let Some(other) = context.fields.parsed::<u64>("other") {
            p.alarm {
                a href=(booking::url(other)) {
                    (t!(context, "web-desk-patient-also-booking", other))
                }
            }
        }
        h2 id="status" data-live { (title(context, &booking)) }
        div.columns { div id="booking" data-live {
            @if commitment.undecided_time.is_some() {
                @let deadline = context.date_time(commitment.undecided_time, booking.zone());
                (forms::alert(&t!(context, "web-desk-consent-booking-ended", deadline)))
            }
            (slip(context, &booking))
            (consent::request_card(context, &booking))
            (actions(context, &booking))
        } (codes::request_form(context, &booking)) }
        (remote)
        (teleconsultation::modality_buttons(context, &booking))
        @if commitment.referral.is_empty() && commitment.end_time.is_none() {
            (summary::form(context, &patients, &commitment.name))
        }
    };
    let stream = with("of", "booking").with("id", commitment.id).to_url("live");
    // Refresh the page live only while a consent request is pending, because each refresh is a read
    // that goes into the patient's access log.
    let stream = booking.pending_consent_request().map(|_| stream);
    let layout = Layout { stream: stream.as_deref(), ..Layout::default() };
    worklists::page_with_counts(context, &number, layout, body).await
}

/// Returns the number that staff use for a case: the referral's ID or, without a referral, the
/// booking's ID.
pub fn case_number(context: &RequestContext<'_>, referral: &str, booking: u64) -> String {
    match last_segment(referral) {
        "" => t!(context, "web-desk-booking-id", id = booking),
        id => t!(context, "web-desk-referral-id", id),
    }
}

/// Returns a booking's status as a title. The booking's number is omitted if the page shows its
/// referral's number instead.
fn title(context: &RequestContext<'_>, booking: &BookingView) -> String {
    let commitment = &booking.commitment;
    match commitment.status() {
        Status::Held | Status::Booked | Status::Cancelled => booking.title(context),
        _ => context.cell_title(labels::commitment_status(commitment.status)),
    }
}

/// Renders a booking's slip, below a warning if its facility disputes it.
fn slip(context: &RequestContext<'_>, booking: &BookingView) -> Markup {
    let commitment = &booking.commitment;
    html! {
        @if commitment.status() == Status::Booked && !commitment.dispute_reason.is_empty() {
            (forms::alert(t!(context, "web-desk-booking-disputed")))
        }
        (numbered_slip(context, booking))
    }
}

/// Renders a booking's slip, with its referral's number if it has one.
fn numbered_slip(context: &RequestContext<'_>, booking: &BookingView) -> Markup {
    let commitment = &booking.commitment;
    if commitment.referral.is_empty() {
        return booking.slip(context);
    }
    html! {
        (booking.alerts(context))
        dl.slip {
            dt { (t!(context, "web-desk-referral")) }
            dd.large { (last_segment(&commitment.referral)) }
            (booking::slip_lines(
                context, &booking.facility, &commitment.service, commitment.slot_start_time
            ))
            @if commitment.status() == Status::Held {
                dt { (t!(context, "web-booking-hold-expires")) }
                dd { (context.date_time(commitment.deadline_time, booking.zone())) }
            }
            @if commitment.end_time.is_none() { (booking::basis_lines(context, commitment.basis)) }
        }
    }
}

fn actions(context: &RequestContext<'_>, booking: &BookingView) -> Markup {
    let commitment = &booking.commitment;
    let is_booked = commitment.status() == Status::Booked;
    html! {
        @if commitment.status() == Status::Held { (booking.hold_buttons(context)) }
        @else { div.actions {
            a.button.main href=(HOME) autofocus { (t!(context, "web-desk-next-patient")) }
            @if is_booked && commitment.slot_start_time.is_some() {
                @let query = with("service", &commitment.service).with("move", commitment.id);
                a.button href=(query.to_url("hours")) { (t!(context, "web-desk-change-day-time")) }
            }
            @if is_booked { (booking.common_buttons(context)) }
        } }
        @if is_booked && !commitment.referral.is_empty() {
            p.hint.screen { (t!(context, "web-desk-cancelling-searches-again")) }
        }
    }
}

/// Lists the bookings of the patient who is at the desk. The clerk can open these bookings while
/// the patient is present.
pub async fn patient_bookings(context: &RequestContext<'_>) -> PageResult {
    let case = Case::from_request(context).ok_or(PageError::NotFound)?;
    let response = context.fetch_permissions(&case.person()).await;
    let Some(response) = none_if_forbidden(response)? else {
        let reason = Some(t!(context, "web-desk-see-bookings-need-consent"));
        return Box::pin(super::consents::form(context, &case, reason)).await;
    };
    let mut all = response.commitments;
    all.sort_by_key(|entry| datetime::moment(entry.slot_start_time));
    let rows = BookingView::group_into_visits(context, all).await?.into_iter().map(|entry| {
        html! { div {
            @let to = format!("for-{}/{}", case.0.text("case"), booking::url(entry.commitment.id));
            @let is_here = facility_prefix(&entry.commitment.service) == context.caller.facility;
            @if case.0.has("covered") || is_here
                || entry.commitment.author == context.caller.author
            {
                a href=(to) { (title(context, &entry)) }
            } @else { strong { (title(context, &entry)) } }
            (slip(context, &entry))
        } }
    });
    let mut recorded = response.consents;
    recorded.retain(|entry| case.0.has("covered") && consent::is_staff_recorded(entry));
    let links = recorded.iter().rev().map(|entry| super::consents::link(context, entry.id));
    let body = html! {
        (patient::case_card(context, &case).await)
        (forms::list_with_count(t!(context, "web-desk-bookings"), rows))
        @if !recorded.is_empty() {
            (forms::list_with_count(t!(context, "web-desk-consents-staff-recorded"), links))
        }
    };
    worklists::page_with_counts(context, t!(context, "web-desk-bookings"), Layout::default(), body)
        .await
}

/// Renders a pending justification as a row. `referral` is empty if its booking has none.
pub fn justification_row(
    context: &RequestContext<'_>,
    entry: &v1::Justification,
    referral: &str,
    zone: &str,
) -> Markup {
    let to = with("id", entry.id).with("booking", entry.commitment_id);
    let to = to.with("referral", last_segment(referral)).to_url("justify");
    html! {
        a href=(to) {
            (t!(context, "web-desk-case-justify",
                number = case_number(context, referral, entry.commitment_id),
                deadline = context.date_time(entry.due_time, zone)))
        }
        @if entry.overdue { span.late { (t!(context, "web-desk-overdue")) } }
    }
}

/// Renders the choice of justification reasons.
pub async fn justification_form(context: &RequestContext<'_>) -> PageResult {
    let reasons = [
        (Reason::LifeInDanger, t!("web-desk-patient-life-danger")),
        (Reason::UnableToConsent, t!("web-desk-patient-unable-consent")),
        (Reason::NoneNearer, t!("web-desk-no-nearer-place")),
        (Reason::OwnInstitutionFull, t!("web-desk-own-institution-full")),
        (Reason::DeclaredInError, t!("web-desk-declared-emergency-error")),
    ];
    let reasons = reasons.map(|(reason, text)| (reason.into(), context.translate(text).to_owned()));
    let body = forms::button_per_value("justify", context.fields.only(&["id"]), "reason", reasons);
    let referral = context.fields.parsed::<u64>("referral").map(|id| id.to_string());
    let number =
        case_number(context, &referral.unwrap_or_default(), context.required_field("booking")?);
    context.page(&t!(context, "web-desk-case-why-consent", number), body)
}

/// Records the justification.
pub async fn justify(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    let reason = context.required_field("reason")?;
    rpc_write!(context, Policies.justify(JustifyRequest { id, reason }))?;
    layout::redirect(HOME)
}
