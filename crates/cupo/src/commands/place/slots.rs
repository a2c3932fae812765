//! `cupo place slots`: a service's days with free slots, and the slots of one day.

use crate::commands::context::PageArgs;
use crate::commands::schedule::holidays;
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::time::timestamp;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::{self, ListSlotsRequest};
use calendar::{LocalDate, Zone};
use clap::Args;
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::values::hours::{self, DayPart};
use input::values::time::TimeInput;
use input::{shifts, values};
use ledger::model::Clues;
use output::tables;

/// A filter on weekdays and hours.
#[derive(Clone, Debug, Default, Args)]
pub struct HoursFilter {
    #[arg(long, value_parser = shifts::parse_days, value_name = "thursday,…",
        help = localize(t!("help-place-suiting-weekday")))]
    pub weekday: Vec<shifts::Days>,
    #[arg(long, value_parser = hours::parse_day_part, value_name = "8:00-12:00|morning|…",
        help = localize(t!("help-place-suiting-hours")))]
    pub hours: Option<DayPart>,
}

impl HoursFilter {
    /// Converts to the API message. Returns `None` if no filter is set.
    #[must_use]
    pub fn to_message(&self) -> Option<v1::Hours> {
        let is_unfiltered = self.weekday.is_empty() && self.hours.is_none();
        let DayPart { from_minute, until_minute } = self.hours.unwrap_or_default();
        (!is_unfiltered).then(|| v1::Hours {
            weekdays: self.weekday.concat(),
            from_minute,
            until_minute,
        })
    }
}

/// Arguments of `cupo place slots`.
#[derive(Clone, Debug, Args)]
pub struct SlotsArgs {
    #[arg(value_name = "PLACE", value_parser = parse_place,
        help = localize(t!("help-place-slots-place")))]
    pub place: (Clues, String),
    #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
        help = localize(t!("help-place-slots-day")))]
    pub day: Option<LocalDate>,
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..),
        help = localize(t!("help-place-slots-practitioner")))]
    pub practitioner: Option<u32>,
    /// The acceptable days and hours.
    #[command(flatten)]
    pub suiting: HoursFilter,
    /// Pagination options.
    #[command(flatten)]
    pub page: PageArgs,
}

/// Parses a place name, returning it with its facility's CLUES.
fn parse_place(text: &str) -> Result<(Clues, String), values::ValueError> {
    let code = text.resource().and_then(Name::clues);
    let clues = values::parse_clues(code.unwrap_or(text))?;
    Ok((clues, text.to_owned()))
}

/// Lists the days with free slots, or the free slots of one day.
///
/// # Errors
/// Fails if a call fails.
pub async fn run(context: &Context, args: &SlotsArgs) -> Result<Exit, CommandError> {
    let (clues, parent) = args.place.clone();
    let mut request = ListSlotsRequest {
        parent,
        page_size: args.page.page_size,
        page_token: args.page.page_token.clone(),
        hours: args.suiting.to_message(),
        by_day: args.day.is_none(),
        practitioner: args.practitioner.unwrap_or_default(),
        ..Default::default()
    };
    if let Some(day) = args.day {
        let zone =
            Zone::parse(&context.get_facility(clues).await?.time_zone).unwrap_or(Zone::MEXICO_CITY);
        let midnight = |day: Option<LocalDate>| {
            day.map(|day| TimeInput::Day(day).resolve_in(zone))
                .transpose()
                .map_err(|error| CommandError::from(LocalError::impossible(error.texts())))
        };
        // For today, send no start time, so that the server decides which slots can still be
        // booked.
        let future_start = midnight(Some(day))?.filter(|start| *start > tables::now());
        request.earliest_time = future_start.and_then(timestamp);
        request.latest_time = midnight(day.plus_days(1))?.and_then(timestamp);
    }
    let page = request!(context, read, CapacityServiceClient::list_slots, request)?;
    let days: Vec<_> = page.days.iter().map(tables::free_day).collect();
    let slots: Vec<_> = page.slots.iter().map(tables::slot).collect();
    if args.day.is_none() {
        context.print_table(&tables::FREE_DAY, &days)?
    } else {
        context.print_table(&tables::SLOT, &slots)?
    }
    context.print_list_footer(days.len() + slots.len(), page.next_page_token);
    if let Some(day) = args.day
        && slots.is_empty()
        && let Some(Name::Service { code, .. }) = request.parent.resource()
    {
        holidays::explain_empty_day(context, clues, code, day).await;
    }
    if args.day.is_some() && slots.is_empty() && request.page_token.is_empty() {
        print_next_day(context, &request).await?;
    }
    Ok(if days.is_empty() && slots.is_empty() { Exit::NoCapacity } else { Exit::Success })
}

/// Prints the next date with a free slot after the fully booked day in `request`. If no later date
/// has one, prints the earliest date from today that does.
async fn print_next_day(context: &Context, request: &ListSlotsRequest) -> Result<(), CommandError> {
    let end = request.latest_time.and_then(|end| api::time::moment("day", &end).ok());
    let from = end.filter(|end| *end > tables::now()).and_then(timestamp);
    let texts = if let Some(date) = first_free_date(context, request, from).await? {
        t!("cli-next-free-date", date)
    } else if let Some(date) = first_free_date(context, request, None).await? {
        t!("cli-no-later-date-free", date)
    } else {
        t!("cli-no-free-date").into()
    };
    context.print_notice(texts);
    Ok(())
}

/// The first date with a free slot that matches the service and hours of `template`.
async fn first_free_date(
    context: &Context,
    template: &ListSlotsRequest,
    earliest_time: Option<prost_types::Timestamp>,
) -> Result<Option<String>, CommandError> {
    let request = ListSlotsRequest {
        by_day: true,
        page_size: 1,
        earliest_time,
        latest_time: None,
        ..template.clone()
    };

    // The server returns an empty page when it reaches its scan limit.
    let mut pages = client::pages!(CapacityServiceClient::list_slots, request);
    while let Some(page) = pages.next(&context.session).await? {
        if let Some(day) = page.days.into_iter().next() {
            return Ok(Some(day.date));
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::{Command, FromArgMatches};

    #[test]
    fn weekday_filter_takes_lists_ranges_and_repeated_flags() {
        let weekdays = |flags: &[&str]| {
            let command = HoursFilter::augment_args(Command::new("find").no_binary_name(true));
            let filter = HoursFilter::from_arg_matches(&command.try_get_matches_from(flags).ok()?);
            Some(filter.ok()?.to_message()?.weekdays)
        };
        assert_eq!(weekdays(&["--weekday=jueves,sábados"]), Some(vec![4, 6]));
        assert_eq!(weekdays(&["--weekday=mon-wed", "--weekday=friday"]), Some(vec![1, 2, 3, 5]));
        assert_eq!(weekdays(&["--weekday=lun-vie excepto mar,jue"]), Some(vec![1, 3, 5]));
        assert_eq!(weekdays(&["--weekday=mañana"]), None);
    }
}
