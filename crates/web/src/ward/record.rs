//! Recording what happened to a booking, and undoing it.

use super::count::{BedCounts, BedState, is_in_last_report};
use super::{beds, cases, notice};
use crate::components::patients::PatientsByCase;
use crate::components::{booking, datetime, layout};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Field, Item, Notice};
use api::names::{Name, NameField};
use api::v1::{self, CommitmentStatus as Status};
use http::StatusCode;
use i18n::{Message, t};
use input::values::time::parse_time;
use maud::{Html, ToHtml, html};
use prost_types::Timestamp;
use std::fmt::Display;

/// Something that staff record about a booking.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BookingAction {
    Arrival,
    NoShow,
    Seen,
    Discharge,
    Withdrawal,
}

/// A value of the `what` form field that undoes an arrival. It is equivalent to `what=arrived` with
/// the `undo` field set.
const MISTAKEN_ARRIVAL: &str = "mistake";

impl BookingAction {
    fn from_code(code: &str) -> Option<Self> {
        let all = [Self::Arrival, Self::NoShow, Self::Seen, Self::Discharge, Self::Withdrawal];
        all.into_iter().find(|step| step.code() == code)
    }

    /// Returns the action that gave a bed booking its final status.
    fn that_ended(bed: &v1::Commitment) -> Option<Self> {
        let endings = [Self::NoShow, Self::Discharge, Self::Withdrawal];
        endings.into_iter().find(|action| action.status_transition().1 == bed.status())
    }

    /// Returns the fields of the notice that confirms this action.
    fn notice(self, booking: &v1::Commitment) -> Fields {
        with("done", self.code()).with("id", booking.id).with("referral", booking.referral.id())
    }

    /// Returns the fields of a form that records this action and returns to the page `back`.
    pub fn fields(self, booking: impl Display, back: &str) -> Fields {
        with("id", booking).with("what", self.code()).with("page", back)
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

    /// Returns a booking's status before and after this action.
    const fn status_transition(self) -> (Status, Status) {
        match self {
            Self::Arrival => (Status::Booked, Status::Arrived),
            Self::NoShow => (Status::Booked, Status::NoShow),
            Self::Seen | Self::Discharge => (Status::Arrived, Status::Fulfilled),
            Self::Withdrawal => (Status::Booked, Status::Cancelled),
        }
    }

    /// Returns the label of the action's button, and the action's name for use inside a sentence.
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

/// Renders the button that records an action on a booking and returns to the current page.
pub fn button(context: &RequestContext<'_>, bed: &v1::Commitment, step: BookingAction) -> Html {
    let label = context.translate(step.texts().0);
    Button::submit(label).post("record", step.fields(bed.id, &context.page))
}

/// Like [`button`], for a page's next step. It returns to the page `back`. A discharge first asks
/// how the stay ends.
pub fn main_button(
    context: &RequestContext<'_>,
    booking: &str,
    step: BookingAction,
    back: &str,
) -> Html {
    if step == BookingAction::Discharge {
        let url = with("id", booking).with("page", back).to_url("discharge");
        return Button::link(t!(context, "web-ward-record-discharge"), url).main().to_html();
    }
    let label = context.translate(step.texts().0);
    Button::submit(label).main().post("record", step.fields(booking, back))
}

/// The field in which staff state when an action took place.
struct TimeField {
    action: BookingAction,
    name: &'static str,
    label: Message,
    /// The text that opens the field's form.
    summary: Message,
}

const ARRIVAL_TIME: TimeField = TimeField {
    action: BookingAction::Arrival,
    name: "arrived",
    label: t!("web-ward-arrival-time"),
    summary: t!("web-ward-earlier-arrival"),
};

const DISCHARGE_TIME: TimeField = TimeField {
    action: BookingAction::Discharge,
    name: "discharged",
    label: t!("web-ward-discharge-time"),
    summary: t!("web-ward-earlier-discharge"),
};

impl TimeField {
    fn form(&self, context: &RequestContext<'_>, booking: impl Display, back: &str) -> Html {
        let field = Field::input("datetime-local", self.name, context.translate(self.label))
            .required()
            .button(Button::submit(t!(context, "web-ward-record-with-time")));
        let form = ui::form("record", self.action.fields(booking, back), field);
        ui::disclosure("earlier", context.translate(self.summary), false, form)
    }

    /// Returns the submitted time, or `None` if the form lacks this field.
    fn parse(
        &self,
        context: &RequestContext<'_>,
        booking: &v1::Commitment,
    ) -> Result<Option<Timestamp>, PageError> {
        if !context.fields.has(self.name) {
            return Ok(None);
        }

        let time = parse_time(context.fields.text(self.name))
            .and_then(|time| time.resolve_in(datetime::zone(&booking.time_zone)))
            .map_err(|error| context.invalid_field(context.translate(self.label), &error))?;
        Ok(api::time::timestamp(time))
    }
}

/// Renders the form that records an earlier arrival at a bed, and returns to the page `back`.
pub fn earlier_arrival_form(context: &RequestContext<'_>, booking: &str, back: &str) -> Html {
    ARRIVAL_TIME.form(context, booking, back)
}

/// Renders the form that records an earlier discharge, and returns to the page `back`.
pub fn earlier_discharge_form(context: &RequestContext<'_>, booking: u64, back: &str) -> Html {
    DISCHARGE_TIME.form(context, booking, back)
}

/// Renders the button that undoes an admitted patient's arrival.
pub fn mistaken_arrival_button(context: &RequestContext<'_>, bed: &v1::Commitment) -> Html {
    let fields = with("id", bed.id).with("what", MISTAKEN_ARRIVAL);
    Button::submit(t!(context, "web-ward-arrival-recorded-mistake")).post("record", fields)
}

/// Returns the confirmation text for the action that `fields` describes, and the button that undoes
/// the action.
fn describe(context: &RequestContext<'_>, fields: &Fields) -> Option<(String, Html)> {
    let step = BookingAction::from_code(fields.text("done"))?;
    let id = fields.parsed("id")?;
    let case = match fields.parsed::<u64>("referral") {
        Some(id) => t!(context, "web-ward-referral-id", id),
        None => cases::case_number(context, "", id),
    };
    let what = context.translate(step.texts().1);
    if fields.has("undo") {
        let remedy = html! {
            @if context.page == "count" { span { (t!(context, "web-ward-recount-after-undo")) } }
        };
        return Some((t!(context, "web-ward-done-undone", case, what), remedy));
    }
    let undo = step.fields(id, &context.page).with("left", fields.text("left")).with("undo", 1);
    let undo = notice::undo_button(context, "record", undo);
    Some((t!(context, "web-ward-done-recorded", case, what), undo))
}

/// Renders a confirmation of the action that the user has just recorded or undone.
pub fn render_notice(context: &RequestContext<'_>) -> Html {
    html! { @if let Some((text, remedy)) = describe(context, &context.fields) {
        (notice::render(context, &text, remedy))
    } }
}

/// Returns whether a booking is for a bed, and ended in a way that the ward can undo.
pub fn is_undoable_ending(booking: &v1::Commitment) -> bool {
    booking.number > 0 && BookingAction::that_ended(booking).is_some()
}

/// Lists discharges, no-shows and cancellations, each with the button that undoes it.
pub fn render_recently_ended(
    context: &RequestContext<'_>,
    ended: &[v1::Commitment],
    names: &PatientsByCase,
) -> Html {
    let row = |booking: &v1::Commitment| {
        let (text, undo) = describe(context, &BookingAction::that_ended(booking)?.notice(booking))?;
        let time = datetime::format_hour(booking.end_time?, &booking.time_zone);
        Some(Item::new(context.patient_name(names, &booking.name)).meta(&[&time, &text]).end(undo))
    };
    let rows: Vec<_> = ended.iter().filter_map(row).collect();
    html! { @if !rows.is_empty() {
        (Card::new(t!(context, "web-ward-recent-endings")).counted_list(rows.iter()))
    } }
}

/// Fetches the booking in the `id` field with a linearizable read, and the revision that was read.
pub async fn fetch_booking(
    context: &RequestContext<'_>,
) -> Result<(v1::Commitment, u64), PageError> {
    let name = booking::requested_booking_name(context)?;
    let response = context.fetch_booking(&name, linearizable()).await?;
    Ok((response.commitment.required("commitment")?, response.revision))
}

/// Records the action in the `what` field for the booking `id`, or undoes it if `undo` is set.
///
/// A form can arrive twice: from a double tap, or from a page that the Back button brought back. If
/// the booking already has the requested status, the notice says so. If it has changed again since
/// the form first took effect, the user is asked whether to repeat the action.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let (step, is_undo) = match context.fields.text("what") {
        MISTAKEN_ARRIVAL => (BookingAction::Arrival, true),
        code => {
            (BookingAction::from_code(code).ok_or(PageError::NotFound)?, context.fields.has("undo"))
        }
    };
    let (booking, read_at) = fetch_booking(context).await?;
    let notice = step.notice(&booking).with("undo", if is_undo { "1" } else { "" });
    let (before, after) = step.status_transition();
    if booking.status() == if is_undo { before } else { after } {
        return redirect_back(context, &notice.with("again", 1).with("at", read_at));
    }
    let count = match (step, is_undo) {
        (BookingAction::Discharge, false) => Box::pin(prepare_discharge(context, &booking)).await?,
        (BookingAction::Discharge, true) => {
            Box::pin(prepare_readmission(context, &booking)).await?
        }
        _ => None,
    };
    let revision = write(context, &booking, step, is_undo).await.map_err(|error| {
        // Undoing a discharge needs a free bed, and the patient's former bed counts as dirty, so
        // the undo can fail although nobody else took that bed.
        match (step, error.reason()) {
            (BookingAction::Discharge, Some(v1::ErrorReason::GivenAway)) => {
                context.input_error(t!("web-ward-no-bed-to-return-to"))
            }
            _ => error,
        }
    })?;
    // A revision no newer than the read above means that the form was resubmitted: the services
    // returned the original response for its request ID and changed nothing.
    if revision <= read_at {
        return confirm_resubmit(context, &booking, step, is_undo);
    }
    let mut notice = notice.with("at", revision);
    if let Some(count) = count {
        let revision = beds::report(context, &booking.service, Some(count)).await?;
        notice = notice.with("at", revision).with("left", count.version_token());
    }
    if is_undo && count.is_none() && Box::pin(needs_recount(context, &booking, step)).await? {
        return layout::redirect(&notice.with("ward", &booking.service).to_url("count"));
    }
    redirect_back(context, &notice)
}

/// Redirects to the page that the form came from.
fn redirect_back(context: &RequestContext<'_>, notice: &Fields) -> PageResult {
    let page = context.fields.text("page");
    let separator = if page.contains('?') { '&' } else { '?' };
    layout::redirect(&format!("{HOME}{page}{separator}{notice}"))
}

/// Records or undoes an action on a booking, and returns the revision at which that took effect.
async fn write(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    step: BookingAction,
    is_undo: bool,
) -> Result<u64, PageError> {
    let name = Name::Booking(booking.id).to_string();
    let response = match step {
        _ if is_undo => {
            let recorded = step.status_transition().1.into();
            let reason = t!(context, "web-ward-recorded-by-mistake").to_owned();
            rpc_write!(
                context,
                Bookings.correct_booking(CorrectBookingRequest { name, recorded, reason })
            )
        }
        BookingAction::Arrival => {
            let arrive_time = ARRIVAL_TIME.parse(context, booking)?;
            rpc_write!(context, Bookings.record_arrival(RecordArrivalRequest { name, arrive_time }))
        }
        BookingAction::NoShow => {
            rpc_write!(context, Bookings.record_no_show(RecordNoShowRequest { name }))
        }
        BookingAction::Seen => {
            rpc_write!(context, Bookings.record_fulfilment(RecordFulfilmentRequest { name }))
        }
        BookingAction::Discharge => {
            let discharge_time = DISCHARGE_TIME.parse(context, booking)?;
            rpc_write!(
                context,
                Bookings.record_discharge(RecordDischargeRequest { name, discharge_time })
            )
        }
        BookingAction::Withdrawal => {
            rpc_write!(
                context,
                Bookings.cancel_booking(CancelBookingRequest { name, visit_only: true })
            )
        }
    };
    Ok(response?.revision)
}

/// Tells the user that this form was already submitted, and offers to repeat the action with a new
/// request ID.
fn confirm_resubmit(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    step: BookingAction,
    is_undo: bool,
) -> PageResult {
    let what = context.translate(step.texts().1);
    let label = if is_undo {
        t!(context, "web-ward-undo-again", what)
    } else {
        t!(context, "web-ward-record-again", what)
    };
    let back = format!("{HOME}{}", context.fields.text("page"));

    let body = html! {
        (Notice::error(t!(context, "web-ward-form-already-used")))
        (ui::action_bar(html! {
            (Button::submit(label).main().post("record", context.fields.clone()))
            (Button::link(t!(context, "web-ward-change-nothing"), back))
        }))
    };
    let mut response =
        context.page(&cases::case_number(context, &booking.referral, booking.id), body)?;
    *response.status_mut() = StatusCode::CONFLICT;
    Ok(response)
}

/// Reports a patient's bed as occupied before their discharge, so that it is never briefly free.
/// Returns the counts to report after the discharge, in which the bed is dirty.
async fn prepare_discharge(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
) -> Result<Option<BedCounts>, PageError> {
    let left = DISCHARGE_TIME.parse(context, booking)?;
    let ward = beds::fetch_ward(context, &booking.service).await?;
    // A count that was taken after the patient left already has the true state of their bed. The
    // form gives the time to the minute.
    let times = left.zip(ward.capacity.counted_time);
    if times.is_some_and(|(left, counted)| left.seconds + 60 <= counted.seconds) {
        return Ok(None);
    }

    // If the ward has stopped reporting, send no bed count, because that would make its old numbers
    // look up to date.
    let should_report = booking.status() == Status::Arrived && ward.is_reporting();
    let after = if should_report { ward.count.after_discharge() } else { None };
    if after.is_some() {
        beds::report(context, &booking.service, Some(ward.count)).await?;
    }
    Ok(after)
}

/// Returns the counts to report after undoing a discharge, with the dirty bed occupied again.
/// Returns them only if the ward's counts still match the `left` field, which holds the counts from
/// just after the discharge.
async fn prepare_readmission(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
) -> Result<Option<BedCounts>, PageError> {
    let count = beds::fetch_ward(context, &booking.service).await?.count;
    let is_unchanged = count.version_token() == context.fields.text("left");
    Ok(if is_unchanged { count.with_bed_moved(BedState::Dirty, BedState::Occupied) } else { None })
}

/// Returns whether the ward's last bed count may reflect the action that was just undone. Staff
/// must then look at the bed to know its state.
async fn needs_recount(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    step: BookingAction,
) -> Result<bool, PageError> {
    Ok(match step {
        BookingAction::Discharge => true,
        BookingAction::Arrival if booking.number > 0 => {
            is_in_last_report(&beds::fetch_ward(context, &booking.service).await?.capacity, booking)
        }
        _ => false,
    })
}
