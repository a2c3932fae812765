//! Simple state changes of a commitment: `cupo hold release`, and `booking confirm`, `cancel`,
//! `arrive`, `discharge`, `fulfil`, `no-show`, `correct` and `dispute`.

use super::get::BookingArg;
use crate::commands::place::take;
use crate::commands::place::take::FencedHold;
use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::{
    CancelBookingRequest, CancelSeriesRequest, CommitmentStatus, ConfirmHoldRequest,
    CorrectBookingRequest, DisputeBookingRequest, ExchangeBookingsRequest, GetBookingRequest,
    RecordArrivalRequest, RecordDischargeRequest, RecordFulfilmentRequest, RecordNoShowRequest,
    ReleaseHoldRequest,
};
use calendar::Zone;
use clap::{Subcommand, ValueEnum};
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::values;
use input::values::time::TimeInput;
use output::tables;

/// Subcommands that change a booking and print only an acknowledgement.
#[derive(Clone, Debug, Subcommand)]
pub enum BookingChange {
    #[command(about = localize(t!("help-booking-confirm")))]
    Confirm(FencedHold),
    #[command(about = localize(t!("help-booking-cancel")))]
    Cancel {
        /// The booking to cancel.
        #[command(flatten)]
        booking: BookingArg,
        #[arg(long, help = localize(t!("help-booking-cancel-following")))]
        following: bool,
        #[arg(long, conflicts_with = "following",
            help = localize(t!("help-booking-cancel-visit-only")))]
        visit_only: bool,
    },
    #[command(about = localize(t!("help-booking-exchange")))]
    Exchange {
        /// The first booking.
        #[command(flatten)]
        booking: BookingArg,
        #[arg(value_parser = values::parse_commitment_id, value_name = "OTHER",
            help = localize(t!("help-booking-exchange-with")))]
        with: u64,
    },
    #[command(about = localize(t!("help-booking-arrive")))]
    Arrive {
        /// The booking.
        #[command(flatten)]
        booking: BookingArg,
        #[arg(long, value_parser = values::time::parse_past_time, value_name = "TIME",
            help = localize(t!("help-booking-arrive-at")))]
        at: Option<TimeInput>,
    },
    #[command(about = localize(t!("help-booking-discharge")))]
    Discharge {
        /// The booking.
        #[command(flatten)]
        booking: BookingArg,
        #[arg(long, value_parser = values::time::parse_past_time, value_name = "TIME",
            help = localize(t!("help-booking-discharge-at")))]
        at: Option<TimeInput>,
    },
    #[command(about = localize(t!("help-booking-fulfil")))]
    Fulfil(BookingArg),
    #[command(about = localize(t!("help-booking-no-show")))]
    NoShow(BookingArg),
    #[command(about = localize(t!("help-booking-correct")))]
    Correct {
        /// The booking to correct.
        #[command(flatten)]
        booking: BookingArg,
        #[arg(value_enum, value_name = "arrival|discharge|fulfilment|no-show|cancellation",
            hide_possible_values = true,
            help = localize(t!("help-booking-correct-recorded")))]
        recorded: CorrectableEvent,
        #[arg(long, value_name = "TEXT",
            help = localize(t!("help-booking-correct-reason")))]
        reason: String,
    },
    #[command(about = localize(t!("help-booking-dispute")))]
    Dispute {
        /// The booking to dispute.
        #[command(flatten)]
        booking: BookingArg,
        #[arg(long, value_name = "TEXT", required_unless_present = "withdraw",
            help = localize(t!("help-booking-dispute-reason")))]
        reason: Option<String>,
        #[arg(long, conflicts_with = "reason",
            help = localize(t!("help-booking-dispute-withdraw")))]
        withdraw: bool,
    },
}

/// A booking event that can be undone if it was recorded by mistake.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum CorrectableEvent {
    /// Undoes an arrival: the patient has not arrived.
    Arrival,
    /// Undoes a discharge: the patient is still in the bed.
    Discharge,
    /// Undoes a fulfilment: the visit has not taken place.
    Fulfilment,
    /// Undoes a no-show: the patient did arrive, or still may.
    NoShow,
    /// Undoes a cancellation: the booking is still wanted.
    Cancellation,
}

/// Calls an RPC that changes a hold or booking, then prints the name of that hold or booking and
/// the revision.
macro_rules! change {
    ($context:ident, $call:ident, $message:ident {
        $name:expr $(, $field:ident: $value:expr)*
    }) => {{
        let (author, request_id) = $context.author_and_request_id();
        let name = $name;
        let policy_version = None;
        let request = $message { name, author, request_id, policy_version, $($field: $value),* };
        let answer = request!($context, send, BookingServiceClient::$call, request)?;
        $context.print_changed(&request.name, answer.revision)
    }};
}

/// Releases a hold.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn release(context: &Context, hold: &FencedHold) -> Result<Exit, CommandError> {
    change!(context, release_hold, ReleaseHoldRequest { hold_name(hold), fencing: hold.fencing })
}

/// Changes a booking.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, change: &BookingChange) -> Result<Exit, CommandError> {
    let name = |args: &BookingArg| Name::Booking(args.booking).to_string();
    match change {
        BookingChange::Confirm(hold) => {
            let (author, request_id) = context.author_and_request_id();
            let name = hold_name(hold);
            let fencing = hold.fencing;
            let policy_version = None;
            let request = ConfirmHoldRequest { name, fencing, policy_version, author, request_id };
            let response = request!(context, send, BookingServiceClient::confirm_hold, request)?;
            let row = tables::confirmed(&request.name, &response);
            context.print_record(&tables::CONFIRMED, &row)?;
            take::print_conflicts(context, &response.in_the_way).await;
            let commitment = context.get_commitment(&request.name, Some(response.revision)).await;
            if let Some(old) =
                commitment.as_ref().ok().map(|commitment| &commitment.transferred_from)
                && !old.is_empty()
            {
                context.print_notice(t!("cli-booking-replaces-released", old));
            }
            if let Some(id) = commitment
                .ok()
                .filter(|commitment| commitment.stranded)
                .map(|commitment| commitment.id)
            {
                context.print_notice(t!("cli-slot-closed", id));
            }
            Ok(Exit::Success)
        }
        BookingChange::Cancel { booking: args, following: true, .. } => {
            cancel_series(context, name(args)).await
        }
        BookingChange::Cancel { booking: args, visit_only, .. } => {
            change!(context, cancel_booking, CancelBookingRequest {
                name(args), visit_only: *visit_only
            })
        }
        BookingChange::Exchange { booking: args, with } => {
            exchange(context, name(args), *with).await
        }
        BookingChange::Arrive { booking: args, at } => {
            let time = hospital_time(context, name(args), *at).await?;
            change!(context, record_arrival, RecordArrivalRequest { name(args), arrive_time: time })
        }
        BookingChange::Discharge { booking: args, at } => {
            let time = hospital_time(context, name(args), *at).await?;
            change!(context, record_discharge, RecordDischargeRequest {
                name(args), discharge_time: time
            })
        }
        BookingChange::Fulfil(args) => {
            change!(context, record_fulfilment, RecordFulfilmentRequest { name(args) })
        }
        BookingChange::NoShow(args) => {
            change!(context, record_no_show, RecordNoShowRequest { name(args) })
        }
        BookingChange::Correct { booking: args, recorded, reason } => {
            correct(context, name(args), *recorded, reason.clone()).await
        }
        BookingChange::Dispute { booking: args, reason, withdraw } => {
            let reason = reason.clone().unwrap_or_default();
            change!(context, dispute_booking, DisputeBookingRequest {
                name(args), reason: reason, withdraw: *withdraw
            })
        }
    }
}

/// Resolves a typed time in the zone of the booking's hospital.
async fn hospital_time(
    context: &Context,
    name: String,
    typed: Option<TimeInput>,
) -> Result<Option<prost_types::Timestamp>, CommandError> {
    let Some(typed) = typed else { return Ok(None) };
    let request = GetBookingRequest { name, consistency: client::LATEST };
    let found = request!(context, read, BookingServiceClient::get_booking, request)?;
    let zone = found.commitment.and_then(|booking| Zone::parse(&booking.time_zone).ok());

    let time = zone.map_or_else(|| typed.resolve_near(None), |zone| typed.resolve_in(zone));
    Ok(api::time::timestamp(time.map_err(|error| LocalError::impossible(error.texts()))?))
}

async fn correct(
    context: &Context,
    name: String,
    recorded: CorrectableEvent,
    reason: String,
) -> Result<Exit, CommandError> {
    let recorded = i32::from(match recorded {
        CorrectableEvent::Arrival => CommitmentStatus::Arrived,
        CorrectableEvent::Discharge | CorrectableEvent::Fulfilment => CommitmentStatus::Fulfilled,
        CorrectableEvent::NoShow => CommitmentStatus::NoShow,
        CorrectableEvent::Cancellation => CommitmentStatus::Cancelled,
    });
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    let request =
        CorrectBookingRequest { name, recorded, reason, policy_version, author, request_id };
    let response = request!(context, send, BookingServiceClient::correct_booking, request)?;
    if !response.still_cancelled.is_empty() {
        let names = response.still_cancelled.join(", ");
        context.print_notice(t!("cli-series-stays-cancelled", names));
    }
    context.print_changed(&request.name, response.revision)
}

async fn cancel_series(context: &Context, name: String) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    let request = CancelSeriesRequest { name, policy_version, author, request_id };
    let response = request!(context, send, BookingServiceClient::cancel_series, request)?;
    context.print_all(&tables::COMMITMENT, &response.bookings, tables::commitment)?;
    Ok(Exit::Success)
}

async fn exchange(context: &Context, name: String, with: u64) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    let other = Name::Booking(with).to_string();
    let request = ExchangeBookingsRequest { name, other, policy_version, author, request_id };
    let response = request!(context, send, BookingServiceClient::exchange_bookings, request)?;
    if response.exchanged.is_empty() {
        return context.print_changed(&request.name, response.revision);
    }
    let rows: Vec<_> = response.exchanged.iter().map(tables::schedules::exchanged).collect();
    context.print_table(&tables::schedules::EXCHANGED, &rows)?;
    take::print_flagged_studies(context, &response.exchanged);
    take::print_conflicts(context, &response.in_the_way).await;
    Ok(Exit::Success)
}

fn hold_name(hold: &FencedHold) -> String {
    Name::Hold(hold.hold).to_string()
}
