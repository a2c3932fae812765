//! `cupo schedule close` and `open`: blocks and unblocks slots, in the facility's local time.

pub(crate) mod file;
pub(crate) mod holidays;
pub(crate) mod hours;
pub(crate) mod quotas;
pub(crate) mod subscription;

use super::schedule::hours::Standing;
use super::{Context, Failure};
use crate::messages::Notice;
use calendar::{LocalDate, LocalTime, Zone};
use clap::{Args, Subcommand};
use client::ClientError;
use errors::Exit;
use holidays::Calendar;
use i18n::say;
use i18n::t;
use input::values::{self, time};
use ledger::model::{Clues, Moment};
use output::tables;
use wire::time::timestamp;
use wire::v1::capacity_service_client::CapacityServiceClient;
use wire::v1::{BlockSlotsRequest, ErrorReason, SlotWindow};

/// Subcommands for the schedule of an appointment service.
#[derive(Debug, Subcommand)]
pub enum Schedule {
    /// Subcommands for the recurring schedule that generates slots.
    #[command(flatten)]
    Standing(Standing),
    /// Subcommands for time zones and public holidays.
    #[command(flatten)]
    Calendar(Calendar),
    #[command(about = say(t!("help-schedule-close")))]
    Close {
        /// The service and the time window.
        #[command(flatten)]
        hours: Hours,
        #[arg(long, help = say(t!("help-schedule-close-preview")))]
        preview: bool,
    },
    #[command(about = say(t!("help-schedule-open")))]
    Open(Hours),
}

/// A time window of a service, in its facility's local time.
#[derive(Clone, Debug, Args)]
pub struct Hours {
    #[arg(value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-facility-clues-present")))]
    pub clues: Clues,
    #[arg(value_name = "CODE", help = say(t!("help-service-code")))]
    pub service: String,
    #[arg(long, value_parser = values::near_day, value_name = "YYYY-MM-DD",
        help = say(t!("help-schedule-hours-day")))]
    pub day: LocalDate,
    #[arg(long, value_parser = time::clock, value_name = "9:00",
        help = say(t!("help-schedule-hours-from")))]
    pub from: Option<LocalTime>,
    #[arg(long, value_parser = until, value_name = "12:00",
        help = say(t!("help-schedule-hours-to")))]
    pub to: Option<Until>,
}

/// Runs `cupo schedule`.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub async fn run(context: &Context, about: &Schedule) -> Result<Exit, Failure> {
    let (hours, blocked, preview) = match about {
        Schedule::Standing(about) => return hours::run(context, about).await,
        Schedule::Calendar(about) => {
            return holidays::run(context, about).await;
        }
        Schedule::Close { hours, preview } => (hours, true, *preview),
        Schedule::Open(hours) => (hours, false, false),
    };
    let facility = context.facility(hours.clues).await?;
    let (start, end) = hours.moments(&facility.time_zone).unwrap_or_default();
    let service = format!("facilities/{}/services/{}", hours.clues, hours.service);
    let (start_time, end_time) = (timestamp(start), timestamp(end));
    let window = SlotWindow { service, start_time, end_time, blocked };
    let (author, request_id) = context.said();
    let request = BlockSlotsRequest {
        window: Some(window),
        preview,
        author,
        request_id,
        ..Default::default()
    };
    let answer = asked!(context, ask, CapacityServiceClient::block_slots, request);
    let is_empty = |error: &ClientError| error.reason() == Some(ErrorReason::UnknownSlot);
    if answer.as_ref().map_or_else(is_empty, |_| !blocked) {
        holidays::tell_of_day(context, hours.clues, &hours.service, hours.day).await;
    }
    let answer = answer?;
    let rows: Vec<_> = answer.stranded.iter().map(tables::commitment).collect();
    if !blocked || rows.is_empty() && !preview {
        return context.changed(&request.window.unwrap_or_default().service, answer.revision);
    }
    context.records(&tables::COMMITMENT, &rows)?;
    if preview {
        context.ends(rows.len(), String::new());
    } else {
        let count = answer.stranded.iter().filter(|one| one.stranded).count();
        Notice::Stranded { clues: hours.clues, count }.tell(context.language);
    }
    Ok(Exit::Done)
}

impl Hours {
    /// Returns the start and end of the window, or `None` if the zone or date is invalid.
    fn moments(&self, zone: &str) -> Option<(Moment, Moment)> {
        let zone = Zone::parse(zone).ok()?;
        let midnight = LocalTime::new(0, 0, 0).ok()?;
        let start = zone.moment_or_next(self.day, self.from.unwrap_or(midnight)).ok()?;
        let end = match self.to.and_then(|Until(to)| to) {
            Some(to) => zone.moment_or_next(self.day, to),
            None => zone.moment_or_next(self.day.plus_days(1)?, midnight),
        };
        Some((start, end.ok()?))
    }
}

/// An end time of day. `None` stands for 24:00.
#[derive(Clone, Copy, Debug)]
pub struct Until(Option<LocalTime>);

fn until(text: &str) -> Result<Until, values::ValueError> {
    (text.trim() != "24:00").then(|| time::clock(text)).transpose().map(Until)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn window_is_in_the_facilitys_local_time() {
        let hours = |from: Option<&str>, to: Option<&str>| Hours {
            clues: values::clues("BCSSA000015").expect("a code"),
            service: "consulta".to_owned(),
            day: values::day("2027-03-14").expect("a day"),
            from: from.map(|text| time::clock(text).expect("an hour")),
            to: to.map(|text| until(text).expect("an hour")),
        };
        let length = |hours: Hours| {
            let (start, end) = hours.moments("America/Tijuana").expect("a valid zone and date");
            end.seconds_since(start) / 3_600
        };
        assert_eq!(length(hours(None, None)), 23, "daylight saving starts on that day");
        assert_eq!(length(hours(Some("9:00"), Some("1:00 pm"))), 4);
        assert_eq!(length(hours(Some("20:00"), None)), 4);
        assert_eq!(length(hours(Some("20:00"), Some("24:00"))), 4);
        assert_eq!(length(hours(None, Some("0:00"))), 0, "the window is empty");
    }
}
