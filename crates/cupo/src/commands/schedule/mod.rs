//! `cupo schedule`. This file implements the subcommands `close` and `open`, which block and
//! unblock slots in the facility's local time.

pub(crate) mod absences;
pub(crate) mod file;
pub(crate) mod holidays;
pub(crate) mod quotas;
pub(crate) mod recurring;
pub(crate) mod subscription;

use super::schedule::recurring::RecurringCommand;
use super::{CommandError, Context};
use api::names::Name;
use api::time::timestamp;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::{BlockSlotsRequest, ErrorReason, SlotWindow};
use calendar::{LocalDate, LocalTime, Zone};
use clap::{Args, Subcommand};
use client::ClientError;
use errors::Exit;
use holidays::CalendarCommand;
use i18n::{localize, t};
use input::values::{self, time};
use ledger::model::{Clues, Moment};
use output::tables;

/// Subcommands for the schedule of an appointment service.
#[derive(Debug, Subcommand)]
pub enum ScheduleCommand {
    /// Subcommands for the recurring schedule that generates slots.
    #[command(flatten)]
    Standing(RecurringCommand),
    #[command(about = localize(t!("help-schedule-absences")))]
    Absences(absences::AbsencesArgs),
    /// Subcommands for time zones and public holidays.
    #[command(flatten)]
    Calendar(CalendarCommand),
    #[command(about = localize(t!("help-schedule-close")))]
    Close {
        /// The service and the time window.
        #[command(flatten)]
        hours: WindowArgs,
        #[arg(long = "dry-run", alias = "preview",
            help = localize(t!("help-schedule-close-preview")))]
        preview: bool,
    },
    #[command(about = localize(t!("help-schedule-open")))]
    Open(WindowArgs),
}

/// A time window of a service, in its facility's local time.
#[derive(Clone, Debug, Args)]
pub struct WindowArgs {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    pub clues: Clues,
    #[arg(value_name = "CODE", help = localize(t!("help-service-code")))]
    pub service: String,
    #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
        help = localize(t!("help-schedule-hours-day")))]
    pub day: LocalDate,
    #[arg(long, value_parser = time::parse_time_of_day, value_name = "9:00",
        help = localize(t!("help-schedule-hours-from")))]
    pub from: Option<LocalTime>,
    #[arg(long = "until", alias = "to",
        value_parser = parse_end_time, value_name = "12:00",
        help = localize(t!("help-schedule-hours-to")))]
    pub to: Option<EndTime>,
}

/// Runs `cupo schedule`.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub async fn run(context: &Context, command: &ScheduleCommand) -> Result<Exit, CommandError> {
    let (hours, blocked, preview) = match command {
        ScheduleCommand::Standing(command) => return recurring::run(context, command).await,
        ScheduleCommand::Absences(args) => return absences::run(context, args).await,
        ScheduleCommand::Calendar(command) => {
            return holidays::run(context, command).await;
        }
        ScheduleCommand::Close { hours, preview } => (hours, true, *preview),
        ScheduleCommand::Open(hours) => (hours, false, false),
    };
    let facility = context.get_facility(hours.clues).await?;
    let (start, end) = hours.start_and_end(&facility.time_zone).unwrap_or_default();
    let service =
        Name::Service { clues: hours.clues.as_str(), code: hours.service.as_str() }.to_string();
    let start_time = timestamp(start);
    let end_time = timestamp(end);
    let window = SlotWindow { service, start_time, end_time, blocked };
    let (author, request_id) = context.author_and_request_id();
    let request = BlockSlotsRequest {
        window: Some(window),
        preview,
        author,
        request_id,
        ..Default::default()
    };
    let response = request!(context, send, CapacityServiceClient::block_slots, request);
    let is_empty = |error: &ClientError| error.reason() == Some(ErrorReason::UnknownSlot);
    if response.as_ref().map_or_else(is_empty, |_| !blocked) {
        holidays::explain_empty_day(context, hours.clues, &hours.service, hours.day).await;
    }
    let response = response?;
    let rows: Vec<_> = response.stranded.iter().map(tables::commitment).collect();
    if !blocked || rows.is_empty() && !preview {
        return context
            .print_changed(&request.window.unwrap_or_default().service, response.revision);
    }
    context.print_table(&tables::COMMITMENT, &rows)?;
    if preview {
        context.print_list_footer(rows.len(), String::new());
    } else {
        let count = response.stranded.iter().filter(|booking| booking.stranded).count();
        context.print_notice(t!("notice-stranded-bookings", clues = hours.clues, count));
    }
    Ok(Exit::Success)
}

impl WindowArgs {
    /// Returns the start and end of the window, or `None` if the zone or date is invalid.
    fn start_and_end(&self, zone: &str) -> Option<(Moment, Moment)> {
        let zone = Zone::parse(zone).ok()?;
        let midnight = LocalTime::new(0, 0, 0).ok()?;
        let start = zone.to_moment_lenient(self.day, self.from.unwrap_or(midnight)).ok()?;
        let end = match self.to.and_then(|EndTime(to)| to) {
            Some(to) => zone.to_moment_lenient(self.day, to),
            None => zone.to_moment_lenient(self.day.plus_days(1)?, midnight),
        };
        Some((start, end.ok()?))
    }
}

/// An end time of day. `None` stands for 24:00.
#[derive(Clone, Copy, Debug)]
pub struct EndTime(Option<LocalTime>);

fn parse_end_time(text: &str) -> Result<EndTime, values::ValueError> {
    (text.trim() != "24:00").then(|| time::parse_time_of_day(text)).transpose().map(EndTime)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn window_is_in_the_facilitys_local_time() {
        let hours = |from: Option<&str>, to: Option<&str>| WindowArgs {
            clues: values::parse_clues("BCSSA000015").expect("a code"),
            service: "consulta".to_owned(),
            day: values::parse_day("2027-03-14").expect("a day"),
            from: from.map(|text| time::parse_time_of_day(text).expect("an hour")),
            to: to.map(|text| parse_end_time(text).expect("an hour")),
        };
        let length = |hours: WindowArgs| {
            let (start, end) =
                hours.start_and_end("America/Tijuana").expect("a valid zone and date");
            end.seconds_since(start) / 3_600
        };
        assert_eq!(length(hours(None, None)), 23, "daylight saving starts on that day");
        assert_eq!(length(hours(Some("9:00"), Some("1:00 pm"))), 4);
        assert_eq!(length(hours(Some("20:00"), None)), 4);
        assert_eq!(length(hours(Some("20:00"), Some("24:00"))), 4);
        assert_eq!(length(hours(None, Some("0:00"))), 0, "the window is empty");
    }
}
