//! Incoming, admitted and discharged patients.

use super::beds;
use super::count::is_counted;
use crate::components::booking::{self, BookingView};
use crate::components::{forms, layout, places};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::request::portal::HOME;
use i18n::{Message, t};
use maud::{Markup, html};
use wire::v1::{self, CommitmentStatus as Status};

/// Renders a booking's number and service.
pub fn booking_label(
    context: &RequestContext<'_>,
    commitment: &v1::Commitment,
    facility: &v1::Facility,
) -> Markup {
    html! {
        strong { (t!(context, "web-booking-number")) " " (commitment.id) }
        " · " (context.kind_label(places::service_kind(facility, &commitment.service)))
    }
}

fn button(
    context: &RequestContext<'_>,
    commitment: &v1::Commitment,
    outcome: &str,
    label: Message,
) -> Markup {
    let fields = with("id", commitment.id).with("what", outcome).with("page", &context.page);
    forms::button("record", fields, context.translate(label))
}

/// Renders an incoming patient, with the urgency and origin if they were referred.
pub fn incoming_patient(
    context: &RequestContext<'_>,
    commitment: &v1::Commitment,
    facility: &v1::Facility,
    referral: Option<(i32, &v1::Facility)>,
) -> Markup {
    let is_held = commitment.status() == Status::Held;
    html! {
        p {
            @if let Some((urgency, _)) = referral { (context.triage_label(urgency)) " " }
            @else if commitment.basis.unwrap_or_default().kind() == v1::BasisKind::Emergency {
                span.late { (t!(context, "web-ward-emergency")) } " "
            }
            (booking_label(context, commitment, facility)) br;
            (context.render_elapsed(
                |age| t!(context, "web-ward-booked-ago", age), commitment.grant_time
            ))
            " · "
            @if is_held { (t!(context, "web-ward-not-confirmed-yet")) }
            @else if commitment.overdue { span.late { (t!(context, "web-ward-overdue")) } }
            @else {
                (t!(context, "web-ward-expected-time",
                    time = context.short_time(commitment.deadline_time, &commitment.time_zone)))
            }
            @if let Some((_, origin)) = referral {
                (super::referring_facility_line(context, origin))
            }
        }
        @if commitment.overdue { (button(context, commitment, "absent", t!("web-ward-no-show"))) }
        @if !is_held { (button(context, commitment, "arrived", t!("web-ward-arrived"))) }
    }
}

/// Lists the admitted patients who have a booking.
pub async fn admitted(context: &RequestContext<'_>) -> PageResult {
    let facility = context.facility(&context.caller.facility).await?;
    let mut all = super::fetch_active_bookings(context, context.read_consistency()).await?;
    all.retain(|commitment| commitment.number > 0 && commitment.status() == Status::Arrived);
    let rows = all.iter().map(|commitment| {
        html! {
            p { (booking_label(context, commitment, &facility)) }
            details { summary { (t!(context, "web-ward-discharge-correction")) } div.actions {
                (button(context, commitment, "discharged", t!("web-ward-discharged-bed-needs")))
                (button(context, commitment, "mistake", t!("web-ward-arrival-recorded-mistake")))
            } }
        }
    });
    context.page(
        &facility.display_name,
        forms::counted_list(t!(context, "web-ward-patients-booking-2"), rows),
    )
}

/// Records the outcome in the `what` field for the booking `id`.
pub async fn record(context: &RequestContext<'_>) -> PageResult {
    let name = booking::requested_booking_name(context)?;
    let response = match context.fields.text("what") {
        "arrived" => rpc_write!(context, Bookings.record_arrival(RecordArrivalRequest { name })),
        "absent" => rpc_write!(context, Bookings.record_no_show(RecordNoShowRequest { name })),
        "seen" => rpc_write!(context, Bookings.record_fulfilment(RecordFulfilmentRequest { name })),
        "discharged" => Box::pin(discharge(context)).await,
        "mistake" => return Box::pin(undo_arrival(context)).await,
        _ => Err(PageError::NotFound),
    };
    layout::redirect(
        &with("at", response?.revision).to_url(&format!("{HOME}{}", context.fields.text("page"))),
    )
}

/// Undoes an arrival that was recorded by mistake. If the ward's last bed count already includes
/// the patient, redirects to the recount form, since staff must look at the bed to know whether it
/// is empty.
async fn undo_arrival(context: &RequestContext<'_>) -> PageResult {
    let commitment = BookingView::from_id_field(context).await?.commitment;
    let (name, recorded) = (commitment.name.clone(), Status::Arrived.into());
    let reason = t!(context, "web-ward-arrival-recorded-mistake").to_owned();
    let response = rpc_write!(
        context,
        Bookings.correct_booking(CorrectBookingRequest { name, recorded, reason })
    )?;
    match is_counted(&beds::current_counts(context, &commitment.service).await?.0, &commitment) {
        true => layout::redirect(&with("ward", commitment.service).to_url("count")),
        false => layout::redirect(&with("at", response.revision).to_url(HOME)),
    }
}

/// Discharges a patient. Before the discharge, the bed is reported as occupied, so that it is never
/// briefly free. It is reported as dirty only after the discharge, so that resubmitting the form
/// does not vacate a second bed.
async fn discharge(context: &RequestContext<'_>) -> Result<v1::ChangeResponse, PageError> {
    let commitment = BookingView::from_id_field(context).await?.commitment;
    let (ward, count) = beds::current_counts(context, &commitment.service).await?;
    // If the ward has stopped reporting (`Silent`), send no bed count, because that would make its
    // old numbers look up to date.
    let should_report =
        commitment.status() == Status::Arrived && ward.freshness() != v1::Freshness::Silent;
    let after = count.after_discharge().filter(|_| should_report);
    if after.is_some() {
        beds::report(context, &commitment.service, Some(count)).await?;
    }
    let mut response = rpc_write!(
        context,
        Bookings.record_discharge(RecordDischargeRequest { name: commitment.name })
    )?;
    if after.is_some() {
        response.revision = beds::report(context, &commitment.service, after).await?;
    }
    Ok(response)
}
