//! Appointment subcommands: `cupo booking attend`, `wait`, `waiting`, `series`, `connect` and
//! `modality`.

use super::get::Booked;
use crate::commands::schedule::hours::date;
use crate::commands::{Context, Failure};
use bytes::Bytes;
use calendar::LocalDate;
use clap::{Args, Subcommand, ValueEnum};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::{shifts, values};
use output::tables::schedules;
use output::tell;
use uuid::Uuid;
use wire::v1;
use wire::v1::booking_service_client::BookingServiceClient;

/// Subcommands for managing appointments.
#[derive(Debug, Subcommand)]
pub enum Keeping {
    #[command(about = say(t!("help-booking-keeping-attend")))]
    Attend {
        /// The appointment.
        #[command(flatten)]
        of: Booked,
        #[arg(long,
            help = say(t!("help-booking-attend-no")))]
        no: bool,
    },
    #[command(about = say(t!("help-booking-keeping-wait")))]
    Wait {
        /// The service and the patient.
        #[command(flatten)]
        on: List,
        #[arg(long, value_parser = values::near_day, value_name = "YYYY-MM-DD",
            help = say(t!("help-booking-wait-first-date")))]
        first_date: Option<LocalDate>,
        #[arg(long, value_parser = values::near_day, value_name = "YYYY-MM-DD",
            help = say(t!("help-booking-wait-last-date")))]
        last_date: Option<LocalDate>,
        #[arg(long, conflicts_with_all = ["first_date", "last_date"],
            help = say(t!("help-booking-wait-leave")))]
        leave: bool,
    },
    #[command(about = say(t!("help-booking-keeping-waiting")))]
    Waiting(List),
    #[command(about = say(t!("help-booking-keeping-series")))]
    Series(Series),
    #[command(about = say(t!("help-booking-keeping-connect")))]
    Connect(Booked),
    #[command(about = say(t!("help-booking-keeping-modality")))]
    Modality {
        /// The teleconsultation.
        #[command(flatten)]
        of: Booked,
        #[arg(value_enum, value_name = "video|telephone|in-person", hide_possible_values = true,
            help = say(t!("help-booking-modality-modality")))]
        modality: Modality,
    },
}

/// The modality of a teleconsultation.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Modality {
    /// By a video call.
    Video = v1::Modality::Video as isize,
    /// By telephone.
    #[value(aliases = ["teléfono", "telefono"])]
    Telephone = v1::Modality::Telephone as isize,
    /// At the specialist's facility.
    #[value(alias = "presencial")]
    InPerson = v1::Modality::InPerson as isize,
}

/// Arguments that identify a waiting list and, optionally, a patient.
#[derive(Debug, Args)]
pub struct List {
    #[arg(value_name = "SERVICE",
        help = say(t!("help-booking-list-service")))]
    service: String,
    #[arg(long, value_parser = values::person, value_name = "UUID",
        help = say(t!("help-whom-number-uuid")))]
    person: Option<Uuid>,
}

/// Arguments of `cupo booking series`.
#[derive(Debug, Args)]
pub struct Series {
    #[arg(value_name = "PLACE",
        help = say(t!("help-booking-series-place")))]
    place: String,
    #[arg(long, value_parser = values::person, value_name = "UUID",
        help = say(t!("help-whom-number-uuid")))]
    person: Option<Uuid>,
    #[arg(long, value_name = "N",
        help = say(t!("help-booking-series-count")))]
    count: u32,
    #[arg(long, value_parser = shifts::days, value_name = "DAYS",
        help = say(t!("help-booking-series-days")))]
    days: Option<shifts::Days>,
    #[arg(long, value_name = "N",
        help = say(t!("help-booking-series-every-weeks")))]
    every_weeks: Option<u32>,
    #[arg(long,
        help = say(t!("help-booking-series-best-effort")))]
    best_effort: bool,
}

/// Runs an appointment subcommand.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, about: Keeping) -> Result<Exit, Failure> {
    let ((author, request_id), policy_version) = (context.said(), None);
    match about {
        Keeping::Attend { of, no } => {
            let (name, attending) = (format!("bookings/{}", of.booking), Some(!no));
            let request = v1::ConfirmAttendanceRequest {
                name,
                attending,
                policy_version,
                author,
                request_id,
            };
            let answer = asked!(context, ask, BookingServiceClient::confirm_attendance, request)?;
            context.changed(&request.name, answer.revision)
        }
        Keeping::Wait { on, leave: true, .. } => {
            let (service, person) = (on.service, bytes(on.person));
            let request =
                v1::LeaveWaitingListRequest { service, person, policy_version, author, request_id };
            let answer = asked!(context, ask, BookingServiceClient::leave_waiting_list, request)?;
            context.changed(&request.service, answer.revision)
        }
        Keeping::Wait { on, first_date, last_date, .. } => {
            let request = v1::JoinWaitingListRequest {
                service: on.service,
                person: bytes(on.person),
                first_date: date(first_date),
                last_date: date(last_date),
                policy_version,
                author,
                request_id,
            };
            let answer = asked!(context, ask, BookingServiceClient::join_waiting_list, request)?;
            context.changed(&request.service, answer.revision)
        }
        Keeping::Waiting(List { service, person }) => {
            let request =
                v1::GetWaitingListRequest { service, person: bytes(person), consistency: None };
            let answer = asked!(context, read, BookingServiceClient::get_waiting_list, request)?;
            let rows: Vec<_> = answer.waiters.iter().map(schedules::waiter).collect();
            context.records(&schedules::WAITER, &rows)?;
            context.ends(rows.len(), String::new());
            Ok(Exit::Done)
        }
        Keeping::Series(wanted) => series(context, wanted).await,
        Keeping::Connect(of) => connect(context, &of).await,
        Keeping::Modality { of, modality } => {
            let (name, modality) = (format!("bookings/{}", of.booking), modality as i32);
            let request =
                v1::SetModalityRequest { name, modality, policy_version, author, request_id };
            let answer = asked!(context, ask, BookingServiceClient::set_modality, request)?;
            context.changed(&request.name, answer.revision)
        }
    }
}

async fn connect(context: &Context, of: &Booked) -> Result<Exit, Failure> {
    let consistency =
        Some(v1::Consistency { want: Some(v1::consistency::Want::Linearizable(true)) });
    let request = v1::GetBookingRequest { name: format!("bookings/{}", of.booking), consistency };
    let answer = asked!(context, read, BookingServiceClient::get_booking, request)?;
    let Some((booking, remote)) = answer.commitment.zip(answer.teleconsultation) else {
        let row = wire::reason::row(v1::ErrorReason::NotRemote);
        tell(&row.told(&Default::default(), context.language));
        return Ok(Exit::Conflict);
    };
    context.thing(&schedules::CONNECTION, &schedules::connection(&booking, &remote))?;
    Ok(Exit::Done)
}

async fn series(context: &Context, wanted: Series) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let request = v1::BookSeriesRequest {
        place: wanted.place,
        person: bytes(wanted.person),
        count: wanted.count,
        weekdays: wanted.days.unwrap_or_default(),
        every_weeks: wanted.every_weeks.unwrap_or_default(),
        best_effort: wanted.best_effort,
        policy_version: None,
        author,
        request_id,
    };
    let answer = asked!(context, ask, BookingServiceClient::book_series, request)?;
    let rows = answer.visits.iter().map(|one| schedules::visit(one, &answer.time_zone));
    context.records(&schedules::VISIT, &rows.collect::<Vec<_>>())?;
    Ok(Exit::Done)
}

pub(crate) fn bytes(person: Option<Uuid>) -> Bytes {
    person.map(|number| Bytes::copy_from_slice(number.as_bytes())).unwrap_or_default()
}
