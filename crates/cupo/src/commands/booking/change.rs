//! `cupo hold release`, `booking confirm`, `cancel`, `arrive`, `discharge`, `fulfil`, `no-show`
//! `correct` and `dispute`: what changes a commitment and has nothing more to say.

use super::get::Booked;
use crate::commands::place::take;
use crate::commands::place::take::Fenced;
use crate::commands::{Context, Failure};
use clap::{Subcommand, ValueEnum};
use client::records;
use terminal::{Exit, say};
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::{
    CancelBookingRequest, CancelSeriesRequest, CommitmentStatus, ConfirmHoldRequest,
    CorrectBookingRequest, DisputeBookingRequest, ExchangeBookingsRequest, RecordArrivalRequest,
    RecordDischargeRequest, RecordFulfilmentRequest, RecordNoShowRequest, ReleaseHoldRequest,
};
use written::values;

/// What becomes of a booking; none of it has more to say than that it was done.
#[derive(Clone, Debug, Subcommand)]
pub enum BookingChange {
    #[command(about = say(["Convierte un apartado en reserva", "Turn a hold into a booking"]))]
    Confirm(Fenced),
    #[command(about = say(["Cancela una reserva", "Cancel a booking"]))]
    Cancel {
        /// Which.
        #[command(flatten)]
        booking: Booked,
        #[arg(long, help = say([
            "También las citas siguientes de su serie",
            "Also the following visits of its series",
        ]))]
        following: bool,
    },
    #[command(about = say([
        "Intercambia las camas o las citas de dos pacientes, aunque todo esté lleno",
        "Let two patients exchange beds or appointments, even where all is full",
    ]))]
    Exchange {
        /// The one.
        #[command(flatten)]
        booking: Booked,
        #[arg(value_parser = values::commitment, value_name = "OTHER",
            help = say(["Número de la reserva del otro", "The number of the other's booking"]))]
        with: u64,
    },
    #[command(about = say(["Registra el ingreso del paciente", "Record the patient's arrival"]))]
    Arrive(Booked),
    #[command(about = say(["Registra el egreso del paciente", "Record the patient's discharge"]))]
    Discharge(Booked),
    #[command(about = say([
        "Registra que la consulta se dio",
        "Record that the appointment took place",
    ]))]
    Fulfil(Booked),
    #[command(about = say([
        "Registra que el paciente no se presentó",
        "Record that the patient did not come",
    ]))]
    NoShow(Booked),
    #[command(about = say([
        "Corrige lo que se registró por error: la reserva vuelve a quedar como estaba",
        "Correct what was recorded by mistake: the booking stands again as it did",
    ]))]
    Correct {
        /// Which.
        #[command(flatten)]
        booking: Booked,
        #[arg(value_enum, value_name = "arrival|discharge|fulfilment|no-show|cancellation",
            hide_possible_values = true,
            help = say(["Lo que se registró por error", "What was recorded by mistake"]))]
        recorded: Recorded,
        #[arg(long, value_name = "TEXT",
            help = say(["Por qué, sin nombres", "Why, without names"]))]
        reason: String,
    },
    #[command(about = say([
        "Impugna una reserva, con la razón",
        "Dispute a booking, with a reason",
    ]))]
    Dispute {
        /// Which.
        #[command(flatten)]
        booking: Booked,
        #[arg(long, value_name = "TEXT", help = say(["Por qué", "Why"]))]
        reason: String,
    },
}

/// What can be recorded of a booking by mistake, and taken back.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Recorded {
    /// The patient had not come.
    Arrival,
    /// The patient is still in the bed.
    Discharge,
    /// The visit has not taken place.
    Fulfilment,
    /// The patient did come, or may yet.
    NoShow,
    /// The booking is still wanted.
    Cancellation,
}

/// Asks for one change of a hold or booking, and prints what was changed.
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

/// Gives a hold back.
///
/// # Errors
/// Why it was not taken back.
pub async fn release(context: &Context, hold: &Fenced) -> Result<Exit, Failure> {
    change!(context, release_hold, ReleaseHoldRequest { held(hold), fencing: hold.fencing })
}

/// Changes a booking.
///
/// # Errors
/// Why it was not changed.
pub async fn run(context: &Context, change: &BookingChange) -> Result<Exit, Failure> {
    let name = |of: &Booked| format!("bookings/{}", of.booking);
    match change {
        BookingChange::Confirm(hold) => {
            let (author, request_id) = context.said();
            let (name, fencing, policy_version) = (held(hold), hold.fencing, None);
            let request = ConfirmHoldRequest { name, fencing, policy_version, author, request_id };
            let answer = asked!(context, ask, BookingServiceClient::confirm_hold, request)?;
            let row = records::confirmed(&request.name, &answer);
            context.thing(&records::CONFIRMED, &row)?;
            take::tell_in_the_way(context, &answer.in_the_way).await;
            let found = context.commitment(&request.name, Some(answer.revision)).await;
            if let Some(old) = found.as_ref().ok().map(|it| &it.transferred_from)
                && !old.is_empty()
            {
                context.tell([
                    format!("sustituye a {old}, que ya quedó libre"),
                    format!("it replaces {old}, which is free now"),
                ]);
            }
            if let Some(id) = found.ok().filter(|it| it.stranded).map(|it| it.id) {
                context.tell([
                    format!(
                        "su horario está cerrado; hay que cambiarla: cupo booking transfer {id}"
                    ),
                    format!("its hour is closed; it has to be moved: cupo booking transfer {id}"),
                ]);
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
        context.tell([
            format!("aviso: estas citas de la serie siguen canceladas: {names}"),
            format!("warning: these visits of the series remain cancelled: {names}"),
        ]);
    }
    context.changed(&request.name, answer.revision)
}

async fn cancel_series(context: &Context, name: String) -> Result<Exit, Failure> {
    let ((author, request_id), policy_version) = (context.said(), None);
    let request = CancelSeriesRequest { name, policy_version, author, request_id };
    let answer = asked!(context, ask, BookingServiceClient::cancel_series, request)?;
    let rows: Vec<_> = answer.bookings.iter().map(records::commitment).collect();
    context.records(&records::COMMITMENT, &rows)?;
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
    let rows: Vec<_> = answer.exchanged.iter().map(records::schedules::exchanged).collect();
    context.records(&records::schedules::EXCHANGED, &rows)?;
    take::tell_in_the_way(context, &answer.in_the_way).await;
    Ok(Exit::Done)
}

fn held(hold: &Fenced) -> String {
    format!("holds/{}", hold.hold)
}
