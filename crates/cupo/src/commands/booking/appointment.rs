//! Appointment subcommands: `cupo booking attend`, `wait`, `waiting`, `series`, `connect` and
//! `modality`.

use super::get::BookingArg;
use crate::commands::options::fields::{date_text, person_bytes};
use crate::commands::place::slots::HoursFilter;
use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use calendar::LocalDate;
use clap::{Args, Subcommand, ValueEnum};
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use input::{shifts, values};
use output::print_stderr;
use output::tables::schedules;
use uuid::Uuid;

/// Subcommands for managing appointments.
#[derive(Debug, Subcommand)]
pub enum AppointmentCommand {
    #[command(about = localize(t!("help-booking-keeping-attend")))]
    Attend {
        /// The appointment.
        #[command(flatten)]
        of: BookingArg,
        #[arg(long,
            help = localize(t!("help-booking-attend-no")))]
        no: bool,
    },
    #[command(about = localize(t!("help-booking-keeping-wait")))]
    Wait {
        /// The service and the patient.
        #[command(flatten)]
        on: WaitingListArgs,
        #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
            help = localize(t!("help-booking-wait-first-date")))]
        first_date: Option<LocalDate>,
        #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
            help = localize(t!("help-booking-wait-last-date")))]
        last_date: Option<LocalDate>,
        /// The days and hours that suit the patient.
        #[command(flatten)]
        suiting: HoursFilter,
        #[arg(long, conflicts_with_all = ["first_date", "last_date", "weekday", "hours"],
            help = localize(t!("help-booking-wait-leave")))]
        leave: bool,
    },
    #[command(about = localize(t!("help-booking-keeping-waiting")))]
    Waiting(WaitingListArgs),
    #[command(about = localize(t!("help-booking-keeping-series")))]
    Series(SeriesArgs),
    #[command(about = localize(t!("help-booking-keeping-connect")))]
    Connect(BookingArg),
    #[command(about = localize(t!("help-booking-keeping-modality")))]
    Modality {
        /// The teleconsultation.
        #[command(flatten)]
        of: BookingArg,
        #[arg(value_enum, value_name = "video|telephone|in-person", hide_possible_values = true,
            help = localize(t!("help-booking-modality-modality")))]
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
pub struct WaitingListArgs {
    #[arg(value_name = "SERVICE",
        help = localize(t!("help-booking-list-service")))]
    service: String,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-patient-number")))]
    person: Option<Uuid>,
}

/// Arguments of `cupo booking series`.
#[derive(Debug, Args)]
pub struct SeriesArgs {
    #[arg(value_name = "PLACE",
        help = localize(t!("help-booking-series-place")))]
    place: String,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-patient-number")))]
    person: Option<Uuid>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-booking-series-count")))]
    count: u32,
    #[arg(long, value_parser = shifts::parse_days, value_name = "DAYS",
        help = localize(t!("help-booking-series-days")))]
    days: Option<shifts::Days>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-booking-series-every-weeks")))]
    every_weeks: Option<u32>,
    #[arg(long,
        help = localize(t!("help-booking-series-best-effort")))]
    best_effort: bool,
    #[arg(long, requires = "person", help = localize(t!("clinic-help-book-later")))]
    book_later: bool,
}

/// Runs an appointment subcommand.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, command: AppointmentCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    match command {
        AppointmentCommand::Attend { of, no } => {
            let name = Name::Booking(of.booking).to_string();
            let attending = Some(!no);
            let request = v1::ConfirmAttendanceRequest {
                name,
                attending,
                visit_only: true,
                policy_version,
                author,
                request_id,
            };
            let response =
                request!(context, send, BookingServiceClient::confirm_attendance, request)?;
            context.print_changed(&request.name, response.revision)
        }
        AppointmentCommand::Wait { on, leave: true, .. } => {
            let service = on.service;
            let person = person_bytes(on.person);
            let request =
                v1::LeaveWaitingListRequest { service, person, policy_version, author, request_id };
            let response =
                request!(context, send, BookingServiceClient::leave_waiting_list, request)?;
            context.print_changed(&request.service, response.revision)
        }
        AppointmentCommand::Wait { on, first_date, last_date, suiting, .. } => {
            let request = v1::JoinWaitingListRequest {
                service: on.service,
                person: person_bytes(on.person),
                first_date: date_text(first_date),
                last_date: date_text(last_date),
                hours: suiting.to_message(),
                policy_version,
                author,
                request_id,
            };
            let response =
                request!(context, send, BookingServiceClient::join_waiting_list, request)?;
            context.print_changed(&request.service, response.revision)
        }
        AppointmentCommand::Waiting(WaitingListArgs { service, person }) => {
            let request = v1::GetWaitingListRequest {
                service,
                person: person_bytes(person),
                consistency: None,
            };
            let response =
                request!(context, read, BookingServiceClient::get_waiting_list, request)?;
            let rows = response.waiters.iter().map(schedules::waiting_entry);
            context.print_page(&schedules::WAITING_ENTRY, rows, String::new())
        }
        AppointmentCommand::Series(args) => book_series(context, args).await,
        AppointmentCommand::Connect(of) => print_connection(context, &of).await,
        AppointmentCommand::Modality { of, modality } => {
            let name = Name::Booking(of.booking).to_string();
            let modality = modality as i32;
            let request =
                v1::SetModalityRequest { name, modality, policy_version, author, request_id };
            let response = request!(context, send, BookingServiceClient::set_modality, request)?;
            context.print_changed(&request.name, response.revision)
        }
    }
}

async fn print_connection(context: &Context, args: &BookingArg) -> Result<Exit, CommandError> {
    let request = v1::GetBookingRequest {
        name: Name::Booking(args.booking).to_string(),
        consistency: LATEST,
    };
    let response = request!(context, read, BookingServiceClient::get_booking, request)?;
    let Some((booking, teleconsultation)) = response.commitment.zip(response.teleconsultation)
    else {
        let row = api::reason::catalogue_entry(v1::ErrorReason::NotRemote);
        print_stderr(&row.message(&Default::default(), context.language));
        return Ok(Exit::Conflict);
    };
    context.print_record(
        &schedules::CONNECTION,
        &schedules::connection(&booking, &teleconsultation),
    )?;
    Ok(Exit::Success)
}

async fn book_series(context: &Context, args: SeriesArgs) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = v1::BookSeriesRequest {
        place: args.place,
        person: person_bytes(args.person),
        count: args.count,
        weekdays: args.days.unwrap_or_default(),
        every_weeks: args.every_weeks.unwrap_or_default(),
        best_effort: args.best_effort,
        book_later: args.book_later,
        silent: false,
        reject_second_visit: false,
        policy_version: None,
        author,
        request_id,
    };
    let response = request!(context, send, BookingServiceClient::book_series, request)?;
    let rows = response.visits.iter().map(|visit| schedules::visit(visit, &response.time_zone));
    context.print_table(&schedules::VISIT, &rows.collect::<Vec<_>>())?;
    Ok(Exit::Success)
}
