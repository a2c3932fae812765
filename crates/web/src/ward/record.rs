//! Recording what happened to a booking, and undoing it.

use super::count::{BedCounts, BedState, is_counted};
use super::{beds, cases, notice, patients};
use crate::components::{booking, forms, layout};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use http::StatusCode;
use i18n::{Message, t};
use maud::{Markup, html};
use wire::names::last_segment;
use wire::v1::{self, CommitmentStatus as Status};

/// Something that staff record about a booking.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Step {
    Arrival,
    NoShow,
    Seen,
    Discharge,
    Withdrawal,
}

/// The value of the `what` field that undoes an arrival, like `arrived` with `undo`.
const MISTAKEN_ARRIVAL: &str = "mistake";

impl Step {
    fn from_code(code: &str) -> Option<Self> {
        let all = [Self::Arrival, Self::NoShow, Self::Seen, Self::Discharge, Self::Withdrawal];
        all.into_iter().find(|step| step.code() == code)
    }

    const fn code(self) -> &'static str {
        match self {
            Self::Arrival => "arrived",
            Self::NoShow => "absent",
            Self::Seen => "seen",
            Self::Discharge => "discharged",
            Self::Withdrawal => "withdrawn",
        }
    }

    /// Returns a booking's status before and after this step.
    const fn statuses(self) -> (Status, Status) {
        match self {
            Self::Arrival => (Status::Booked, Status::Arrived),
            Self::NoShow => (Status::Booked, Status::NoShow),
            Self::Seen | Self::Discharge => (Status::Arrived, Status::Fulfilled),
            Self::Withdrawal => (Status::Booked, Status::Cancelled),
        }
    }

    /// Returns the label of the step's button, and its name in a sentence.
    const fn texts(self) -> (Message, Message) {
        match self {
            Self::Arrival => (t!("web-ward-arrived"), t!("web-ward-step-arrival")),
            Self::NoShow => (t!("web-ward-no-show"), t!("web-ward-step-no-show")),
            Self::Seen => (t!("web-ward-seen"), t!("web-ward-step-seen")),
            Self::Discharge => (t!("web-ward-discharged-bed-needs"), t!("web-ward-step-discharge")),
            Self::Withdrawal => (t!("web-ward-yes-withdraw"), t!("web-ward-step-withdrawal")),
        }
    }
}

/// Renders the button that records a step and returns to the current page.
pub fn button(context: &RequestContext<'_>, booking: &v1::Commitment, step: Step) -> Markup {
    let fields = with("id", booking.id).with("what", step.code()).with("page", &context.page);
    forms::button("record", fields, context.translate(step.texts().0))
}

/// Renders the button that undoes an admitted patient's arrival.
pub fn mistaken_arrival_button(context: &RequestContext<'_>, bed: &v1::Commitment) -> Markup {
    let fields = with("id", bed.id).with("what", MISTAKEN_ARRIVAL);
    forms::button("record", fields, t!(context, "web-ward-arrival-recorded-mistake"))
}

/// Describes the step that the user has just recorded or undone.
pub fn render_notice(context: &RequestContext<'_>) -> Markup {
    let fields = &context.fields;
    let (Some(step), Some(id)) = (Step::from_code(fields.text("done")), fields.parsed("id")) else {
        return html! {};
    };
    let referral = fields.parsed::<u64>("referral").map(|id| id.to_string()).unwrap_or_default();
    let (case, what) = (cases::number(context, &referral, id), context.translate(step.texts().1));
    if fields.has("undo") {
        let remedy = html! {
            @if context.page == "count" { span { (t!(context, "web-ward-recount-after-undo")) } }
        };
        return notice::render(context, &t!(context, "web-ward-done-undone", case, what), remedy);
    }
    let undo = fields.only(&["id", "left"]).with("what", step.code()).with("undo", 1);
    let undo =
        forms::button("record", undo.with("page", &context.page), t!(context, "web-ward-undo"));
    notice::render(context, &t!(context, "web-ward-done-recorded", case, what), undo)
}

/// Fetches the booking in the `id` field with a linearizable read, and the revision that was read.
async fn fetch_booking(context: &RequestContext<'_>) -> Result<(v1::Commitment, u64), PageError> {
    let (name, consistency) = (booking::requested_booking_name(context)?, linearizable());
    let response = rpc!(context, Bookings.get_booking(GetBookingRequest { name, consistency }))?;
    Ok((response.commitment.unwrap_or_default(), response.revision))
}

/// Asks for confirmation before the facility cancels a place that it had granted.
pub async fn confirm_withdrawal(context: &RequestContext<'_>) -> PageResult {
    let (booking, _) = fetch_booking(context).await?;
    let facility = context.facility(&booking.service).await?;
    let names = context.fetch_patients(vec![&booking.name]).await;
    let fields = with("id", booking.id).with("what", Step::Withdrawal.code());
    let body = html! {
        p.card {
            @if let Some(name) = names.name(&booking.name) { strong.patient { (name) } br; }
            (patients::booking_label(context, &booking, &facility))
            (cases::summary_line(context, &names, &booking.name))
        }
        p {
            @if booking.referral.is_empty() { (t!(context, "web-ward-withdraw-booking")) }
            @else { (t!(context, "web-ward-withdraw-referral")) }
        }
        div.actions {
            (forms::main_button("record", fields, context.translate(Step::Withdrawal.texts().0)))
            a.button href=(HOME) { (t!(context, "web-ward-change-nothing")) }
        }
    };
    context.page(t!(context, "web-ward-withdraw-question"), body)
}

/// Records the step in the `what` field for the booking `id`, or undoes it if `undo` is set.
///
/// A form can arrive twice: from a double tap, or from a page that the Back button brought back. If
/// the booking already has the requested status, the notice says so. If it has changed again since
/// the form first took effect, the user is asked whether to repeat the step.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let (step, is_undo) = match context.fields.text("what") {
        MISTAKEN_ARRIVAL => (Step::Arrival, true),
        code => (Step::from_code(code).ok_or(PageError::NotFound)?, context.fields.has("undo")),
    };
    let (booking, read_at) = fetch_booking(context).await?;
    let notice = with("done", step.code())
        .with("id", booking.id)
        .with("referral", last_segment(&booking.referral))
        .with("undo", if is_undo { "1" } else { "" });
    let (before, after) = step.statuses();
    if booking.status() == if is_undo { before } else { after } {
        return go_back(context, &notice.with("again", 1).with("at", read_at));
    }
    let vacated = match (step, is_undo) {
        (Step::Discharge, false) => Box::pin(prepare_discharge(context, &booking)).await?,
        _ => None,
    };
    let revision = write(context, &booking, step, is_undo).await?;
    // The services answer a repeated request ID with its first response, which precedes the read.
    if revision <= read_at {
        return confirm_repetition(context, &booking, step, is_undo);
    }
    let notice = notice.with("at", revision);
    if let Some(count) = vacated {
        let revision = beds::report(context, &booking.service, Some(count)).await?;
        return go_back(context, &notice.with("at", revision).with("left", count.version_token()));
    }
    if is_undo && booking.number > 0 && matches!(step, Step::Arrival | Step::Discharge) {
        return Box::pin(correct_bed(context, &booking, notice)).await;
    }
    go_back(context, &notice)
}

/// Redirects to the page that the form came from.
fn go_back(context: &RequestContext<'_>, notice: &Fields) -> PageResult {
    let page = context.fields.text("page");
    let separator = if page.contains('?') { '&' } else { '?' };
    layout::redirect(&format!("{HOME}{page}{separator}{notice}"))
}

/// Records or undoes a step, and returns the revision at which that took effect.
async fn write(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    step: Step,
    is_undo: bool,
) -> Result<u64, PageError> {
    let name = format!("bookings/{}", booking.id);
    let response = match step {
        _ if is_undo => {
            let recorded = step.statuses().1.into();
            let reason = t!(context, "web-ward-recorded-by-mistake").to_owned();
            rpc_write!(
                context,
                Bookings.correct_booking(CorrectBookingRequest { name, recorded, reason })
            )
        }
        Step::Arrival => {
            rpc_write!(context, Bookings.record_arrival(RecordArrivalRequest { name }))
        }
        Step::NoShow => rpc_write!(context, Bookings.record_no_show(RecordNoShowRequest { name })),
        Step::Seen => {
            rpc_write!(context, Bookings.record_fulfilment(RecordFulfilmentRequest { name }))
        }
        Step::Discharge => {
            rpc_write!(context, Bookings.record_discharge(RecordDischargeRequest { name }))
        }
        Step::Withdrawal => {
            rpc_write!(context, Bookings.cancel_booking(CancelBookingRequest { name }))
        }
    };
    Ok(response?.revision)
}

/// Says that a form had already been used, and offers it again with a new request ID.
fn confirm_repetition(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    step: Step,
    is_undo: bool,
) -> PageResult {
    let what = context.translate(step.texts().1);
    let label = match is_undo {
        true => t!(context, "web-ward-undo-again", what),
        false => t!(context, "web-ward-record-again", what),
    };
    let body = html! {
        (forms::alert(t!(context, "web-ward-form-already-used")))
        div.actions {
            (forms::main_button("record", context.fields.clone(), &label))
            a.button href={ (HOME) (context.fields.text("page")) } {
                (t!(context, "web-ward-change-nothing"))
            }
        }
    };
    let mut response =
        context.page(&cases::number(context, &booking.referral, booking.id), body)?;
    *response.status_mut() = StatusCode::CONFLICT;
    Ok(response)
}

/// Reports a patient's bed as occupied before their discharge, so that it is never briefly free.
/// Returns the counts to report after the discharge, in which the bed is dirty.
async fn prepare_discharge(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
) -> Result<Option<BedCounts>, PageError> {
    let ward = beds::fetch_ward(context, &booking.service).await?;
    // If the ward has stopped reporting, send no bed count, because that would make its old numbers
    // look up to date.
    let should_report = booking.status() == Status::Arrived && ward.is_reporting();
    let after = ward.count.after_discharge().filter(|_| should_report);
    if after.is_some() {
        beds::report(context, &booking.service, Some(ward.count)).await?;
    }
    Ok(after)
}

/// Corrects the ward's counts after an arrival or discharge was undone. If they are still those
/// that the discharge left (the `left` field), the dirty bed is occupied again. If any other count
/// includes the mistake, staff must look at the bed, so this redirects to the count form.
async fn correct_bed(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    notice: Fields,
) -> PageResult {
    let ward = beds::fetch_ward(context, &booking.service).await?;
    if !is_counted(&ward.capacity, booking) {
        return go_back(context, &notice);
    }
    let is_unchanged = ward.count.version_token() == context.fields.text("left");
    match ward.count.with_bed_moved(BedState::Dirty, BedState::Occupied).filter(|_| is_unchanged) {
        None => layout::redirect(&notice.with("ward", &booking.service).to_url("count")),
        count => {
            let revision = beds::report(context, &booking.service, count).await?;
            go_back(context, &notice.with("at", revision))
        }
    }
}
