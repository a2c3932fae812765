//! Simple state changes of a commitment: `cupo hold release`, and `booking confirm`, `cancel`,
//! `arrive`, `discharge`, `fulfil`, `no-show`, `correct` and `dispute`.

use super::get::Booked;
use crate::commands::place::take;
use crate::commands::place::take::Fenced;
use crate::commands::{Context, Failure};
use clap::{Subcommand, ValueEnum};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use output::tables;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::{
    CancelBookingRequest, CancelSeriesRequest, CommitmentStatus, ConfirmHoldRequest,
    CorrectBookingRequest, DisputeBookingRequest, ExchangeBookingsRequest, RecordArrivalRequest,
    RecordDischargeRequest, RecordFulfilmentRequest, RecordNoShowRequest, ReleaseHoldRequest,
};

/// Subcommands that change a booking and print only an acknowledgement.
#[derive(Clone, Debug, Subcommand)]
pub enum BookingChange {
    #[command(about = say(t!("help-booking-confirm")))]
    Confirm(Fenced),
    #[command(about = say(t!("help-booking-cancel")))]
    Cancel {
        /// The booking to cancel.
        #[command(flatten)]
        booking: Booked,
        #[arg(long, help = say(t!("help-booking-cancel-following")))]
        following: bool,
    },
    #[command(about = say(t!("help-booking-exchange")))]
    Exchange {
        /// The first booking.
        #[command(flatten)]
        booking: Booked,
        #[arg(value_parser = values::commitment, value_name = "OTHER",
            help = say(t!("help-booking-exchange-with")))]
        with: u64,
    },
    #[command(about = say(t!("help-booking-arrive")))]
    Arrive(Booked),
    #[command(about = say(t!("help-booking-discharge")))]
    Discharge(Booked),
    #[command(about = say(t!("help-booking-fulfil")))]
    Fulfil(Booked),
    #[command(about = say(t!("help-booking-no-show")))]
    NoShow(Booked),
    #[command(about = say(t!("help-booking-correct")))]
    Correct {
        /// The booking to correct.
        #[command(flatten)]
        booking: Booked,
        #[arg(value_enum, value_name = "arrival|discharge|fulfilment|no-show|cancellation",
            hide_possible_values = true,
            help = say(t!("help-booking-correct-recorded")))]
        recorded: Recorded,
        #[arg(long, value_name = "TEXT",
            help = say(t!("help-booking-correct-reason")))]
        reason: String,
    },
    #[command(about = say(t!("help-booking-dispute")))]
    Dispute {
        /// The booking to dispute.
        #[command(flatten)]
        booking: Booked,
        #[arg(long, value_name = "TEXT", help = say(t!("help-booking-dispute-reason")))]
        reason: String,
    },
}

/// A booking event that can be undone if it was recorded by mistake.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Recorded {
    /// The patient had not arrived.
    Arrival,
    /// The patient is still in the bed.
    Discharge,
    /// The visit has not taken place.
    Fulfilment,
    /// The patient did arrive, or still may.
    NoShow,
    /// The booking is still wanted.
    Cancellation,
}

/// Calls an RPC that changes a hold or booking, and prints its name and the revision.
macro_rules! change {
    ($context:ident, $call:ident, $message:ident {
        $name:expr $(, $field:ident: $value:expr)*
    }) => {{
        let (author, request_id) = $context.said();
        let (name, policy_version) = ($name, None);
        let request = $message { name, author, request_id, policy_version, $($field: $value),* };
        let answer = asked!($context, ask, BookingServiceClient::$call, request)?;
        $context.changed(&request.name, answer.revision)
    }};
}

/// Releases a hold.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn release(context: &Context, hold: &Fenced) -> Result<Exit, Failure> {
    change!(context, release_hold, ReleaseHoldRequest { held(hold), fencing: hold.fencing })
}

/// Changes a booking.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, change: &BookingChange) -> Result<Exit, Failure> {
    let name = |of: &Booked| format!("bookings/{}", of.booking);
    match change {
        BookingChange::Confirm(hold) => {
            let (author, request_id) = context.said();
            let (name, fencing, policy_version) = (held(hold), hold.fencing, None);
            let request = ConfirmHoldRequest { name, fencing, policy_version, author, request_id };
            let answer = asked!(context, ask, BookingServiceClient::confirm_hold, request)?;
            let row = tables::confirmed(&request.name, &answer);
            context.thing(&tables::CONFIRMED, &row)?;
            take::tell_in_the_way(context, &answer.in_the_way).await;
            let found = context.commitment(&request.name, Some(answer.revision)).await;
            if let Some(old) = found.as_ref().ok().map(|it| &it.transferred_from)
                && !old.is_empty()
            {
                context.tell(t!("cli-replaces-free-now", old));
            }
            if let Some(id) = found.ok().filter(|it| it.stranded).map(|it| it.id) {
                context.tell(t!("cli-hour-closed", id));
            }
            Ok(Exit::Done)
        }
        BookingChange::Cancel { booking: of, following: true } => {
            cancel_series(context, name(of)).await
        }
        BookingChange::Cancel { booking: of, .. } => {
            change!(context, cancel_booking, CancelBookingRequest { name(of) })
        }
        BookingChange::Exchange { booking: of, with } => {
            exchange(context, [of.booking, *with]).await
        }
        BookingChange::Arrive(of) => {
            change!(context, record_arrival, RecordArrivalRequest { name(of) })
        }
        BookingChange::Discharge(of) => {
            change!(context, record_discharge, RecordDischargeRequest { name(of) })
        }
        BookingChange::Fulfil(of) => {
            change!(context, record_fulfilment, RecordFulfilmentRequest { name(of) })
        }
        BookingChange::NoShow(of) => {
            change!(context, record_no_show, RecordNoShowRequest { name(of) })
        }
        BookingChange::Correct { booking: of, recorded, reason } => {
            correct(context, name(of), *recorded, reason.clone()).await
        }
        BookingChange::Dispute { booking: of, reason } => {
            let reason = reason.clone();
            change!(context, dispute_booking, DisputeBookingRequest { name(of), reason: reason })
        }
    }
}

async fn correct(
    context: &Context,
    name: String,
    recorded: Recorded,
    reason: String,
) -> Result<Exit, Failure> {
    let recorded = i32::from(match recorded {
        Recorded::Arrival => CommitmentStatus::Arrived,
        Recorded::Discharge | Recorded::Fulfilment => CommitmentStatus::Fulfilled,
        Recorded::NoShow => CommitmentStatus::NoShow,
        Recorded::Cancellation => CommitmentStatus::Cancelled,
    });
    let ((author, request_id), policy_version) = (context.said(), None);
    let request =
        CorrectBookingRequest { name, recorded, reason, policy_version, author, request_id };
    let answer = asked!(context, ask, BookingServiceClient::correct_booking, request)?;
    if !answer.still_cancelled.is_empty() {
        let names = answer.still_cancelled.join(", ");
        context.tell(t!("cli-warning-visits-series", names));
    }
    context.changed(&request.name, answer.revision)
}

async fn cancel_series(context: &Context, name: String) -> Result<Exit, Failure> {
    let ((author, request_id), policy_version) = (context.said(), None);
    let request = CancelSeriesRequest { name, policy_version, author, request_id };
    let answer = asked!(context, ask, BookingServiceClient::cancel_series, request)?;
    let rows: Vec<_> = answer.bookings.iter().map(tables::commitment).collect();
    context.records(&tables::COMMITMENT, &rows)?;
    Ok(Exit::Done)
}

async fn exchange(context: &Context, both: [u64; 2]) -> Result<Exit, Failure> {
    let ((author, request_id), policy_version) = (context.said(), None);
    let [name, other] = both.map(|number| format!("bookings/{number}"));
    let request = ExchangeBookingsRequest { name, other, policy_version, author, request_id };
    let answer = asked!(context, ask, BookingServiceClient::exchange_bookings, request)?;
    if answer.exchanged.is_empty() {
        return context.changed(&request.name, answer.revision);
    }
    let rows: Vec<_> = answer.exchanged.iter().map(tables::schedules::exchanged).collect();
    context.records(&tables::schedules::EXCHANGED, &rows)?;
    take::tell_in_the_way(context, &answer.in_the_way).await;
    Ok(Exit::Done)
}

fn held(hold: &Fenced) -> String {
    format!("holds/{}", hold.hold)
}
