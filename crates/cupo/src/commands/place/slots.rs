//! `cupo place slots`: a service's days with free slots, and the slots of one day.

use crate::commands::context::Page;
use crate::commands::schedule::holidays;
use crate::commands::{Context, Failure};
use calendar::{LocalDate, Zone};
use clap::Args;
use errors::Exit;
use errors::PeopleError;
use i18n::say;
use i18n::t;
use input::values;
use input::values::hours::{self, Part};
use input::values::time::Time;
use ledger::model::Clues;
use output::tables;
use wire::v1::capacity_service_client::CapacityServiceClient;
use wire::v1::{self, ListSlotsRequest};

/// A filter on weekdays and hours.
#[derive(Clone, Debug, Default, Args)]
pub struct Suiting {
    #[arg(long, value_parser = hours::weekday, value_delimiter = ',', value_name = "thursday,…",
        help = say(t!("help-place-suiting-weekday")))]
    pub weekday: Vec<i32>,
    #[arg(long, value_parser = hours::part, value_name = "8:00-12:00|morning|…",
        help = say(t!("help-place-suiting-hours")))]
    pub hours: Option<Part>,
}

impl Suiting {
    /// Converts to the API message. Returns `None` if no filter is set.
    #[must_use]
    pub fn message(&self) -> Option<v1::Hours> {
        let any = self.weekday.is_empty() && self.hours.is_none();
        let Part { from_minute, until_minute } = self.hours.unwrap_or_default();
        (!any).then(|| v1::Hours { weekdays: self.weekday.clone(), from_minute, until_minute })
    }
}

/// Arguments of `cupo place slots`.
#[derive(Clone, Debug, Args)]
pub struct PlaceSlots {
    #[arg(value_name = "PLACE", value_parser = facility, help = say(t!("help-place-slots-place")))]
    pub place: (Clues, String),
    #[arg(long, value_parser = values::near_day, value_name = "YYYY-MM-DD",
        help = say(t!("help-place-slots-day")))]
    pub day: Option<LocalDate>,
    /// The acceptable days and hours.
    #[command(flatten)]
    pub suiting: Suiting,
    /// Pagination options.
    #[command(flatten)]
    pub page: Page,
}

/// Parses a place name, returning it with its facility's CLUES.
fn facility(text: &str) -> Result<(Clues, String), values::ValueError> {
    let code = text.strip_prefix("facilities/").and_then(|rest| rest.split('/').next());
    let clues = values::clues(code.unwrap_or(text))?;
    Ok((clues, text.to_owned()))
}

/// Lists the days with free slots, or the free slots of one day.
///
/// # Errors
/// Fails if a call fails.
pub async fn run(context: &Context, wanted: &PlaceSlots) -> Result<Exit, Failure> {
    let (clues, parent) = wanted.place.clone();
    let mut request = ListSlotsRequest {
        parent,
        page_size: wanted.page.page_size,
        page_token: wanted.page.page_token.clone(),
        hours: wanted.suiting.message(),
        by_day: wanted.day.is_none(),
        ..Default::default()
    };
    if let Some(day) = wanted.day {
        let zone = Zone::parse(&context.facility(clues).await?.time_zone).unwrap_or(Zone::CAPITAL);
        let midnight = |day: Option<LocalDate>| {
            day.map(|day| Time::Day(day).at(zone))
                .transpose()
                .map_err(|error| Failure::from(PeopleError::impossible(error.texts())))
        };
        // For today, let the server decide which slots can still be booked.
        let ahead = midnight(Some(day))?.filter(|begins| *begins > tables::now());
        request.earliest_time = ahead.and_then(stamp);
        request.latest_time = midnight(day.plus_days(1))?.and_then(stamp);
    }
    let page = asked!(context, read, CapacityServiceClient::list_slots, request)?;
    let days: Vec<_> = page.days.iter().map(tables::free_day).collect();
    let slots: Vec<_> = page.slots.iter().map(tables::slot).collect();
    // First-release servers return only slots, not days.
    match wanted.day.is_none() && slots.is_empty() {
        true => context.records(&tables::FREE_DAY, &days)?,
        false => context.records(&tables::SLOT, &slots)?,
    }
    context.ends(days.len() + slots.len(), page.next_page_token);
    if let Some(day) =
        wanted.day.filter(|_| slots.is_empty() && request.parent.contains("/services/"))
    {
        holidays::tell_of_day(context, clues, wire::names::code(&request.parent), day).await;
    }
    if wanted.day.is_some() && slots.is_empty() && request.page_token.is_empty() {
        tell_next_day(context, &request).await?;
    }
    Ok(if days.is_empty() && slots.is_empty() { Exit::NoCapacity } else { Exit::Done })
}

/// Prints the next date with a free slot after the empty day of `request`. If there is none, prints
/// the first free date from now on.
async fn tell_next_day(context: &Context, request: &ListSlotsRequest) -> Result<(), Failure> {
    let end = request.latest_time.and_then(|end| wire::time::moment("day", &end).ok());
    let from = end.filter(|end| *end > tables::now()).and_then(stamp);
    let texts = if let Some(date) = first_free_date(context, request, from).await? {
        t!("cli-next-date-free-slot", date)
    } else if let Some(date) = first_free_date(context, request, None).await? {
        t!("cli-no-later-date-free", date)
    } else {
        t!("cli-no-date-free-slot").into()
    };
    context.tell(texts);
    Ok(())
}

/// The first date with a free slot that matches the service and hours of `like`.
async fn first_free_date(
    context: &Context,
    like: &ListSlotsRequest,
    earliest_time: Option<prost_types::Timestamp>,
) -> Result<Option<String>, Failure> {
    let mut request = ListSlotsRequest {
        by_day: true,
        page_size: 1,
        earliest_time,
        latest_time: None,
        ..like.clone()
    };
    loop {
        let page = asked!(context, read, CapacityServiceClient::list_slots, request)?;
        // A page can be empty when the server stops scanning at its limit.
        if !page.days.is_empty() || page.next_page_token.is_empty() {
            return Ok(page.days.into_iter().next().map(|day| day.date));
        }
        request.page_token = page.next_page_token;
    }
}

fn stamp(moment: ledger::model::Moment) -> Option<prost_types::Timestamp> {
    wire::time::timestamp(moment)
}
