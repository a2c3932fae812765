//! `cupo booking history`, which prints a booking's events, and `cupo booking list` by person or by
//! day, which prints the resulting bookings.

use super::get::Booked;
use crate::commands::context::Page;
use crate::commands::{Context, Failure};
use bytes::Bytes;
use calendar::{LocalDate, Zone};
use client::ClientError;
use client::limits;
use errors::Exit;
use ledger::model::Clues;
use output::Row;
use output::tables;
use uuid::Uuid;
use wire::time::timestamp;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::commitment_change::Kind;
use wire::v1::event::Happening;
use wire::v1::list_booking_history_request::By;
use wire::v1::{
    BookingHistory, Commitment, FacilityTimes, ListBookingHistoryRequest,
    ListBookingHistoryResponse,
};

/// Prints the history of one booking.
///
/// # Errors
/// Fails if a call fails.
pub async fn of_one(context: &Context, booked: &Booked) -> Result<Exit, Failure> {
    let by = By::Name(format!("bookings/{}", booked.booking));
    let page = Page { page_size: limits::HISTORY_PAGE_MAX, page_token: String::new() };
    let found = ask(context, by, &page).await?;
    let mut events = found.histories.iter().flat_map(|history| &history.events);
    let facility = events.find_map(|event| event.facility.strip_prefix("facilities/"));
    let clues = facility.and_then(|code| Clues::parse(code).ok());
    let zone = match clues {
        Some(clues) => context.facility(clues).await?.time_zone,
        None => String::new(),
    };
    show(context, found, &zone)
}

/// Lists a person's bookings at all facilities.
///
/// # Errors
/// Fails if the call fails.
pub async fn of_person(context: &Context, person: Uuid, page: &Page) -> Result<Exit, Failure> {
    let by = By::Person(Bytes::copy_from_slice(person.as_bytes()));
    let found = ask(context, by, page).await?;
    list(context, &found, tables::commitment_among)
}

/// Lists a facility's bookings that had an event on a day, from local midnight to midnight.
///
/// # Errors
/// Fails if a call fails.
pub async fn of_day(
    context: &Context,
    clues: Clues,
    day: LocalDate,
    page: &Page,
) -> Result<Exit, Failure> {
    let facility = context.facility(clues).await?;
    let midnight = |day| Zone::parse(&facility.time_zone).ok()?.midnight(day);
    let by = By::FacilityTimes(FacilityTimes {
        facility: facility.name.clone(),
        start_time: midnight(day).and_then(timestamp),
        end_time: day.plus_days(1).and_then(midnight).and_then(timestamp),
    });
    let found = ask(context, by, page).await?;
    list(context, &found, tables::commitment)
}

/// Rebuilds an evicted booking from its history. Returns an empty one if there is no history
/// either.
///
/// # Errors
/// Fails if the call fails.
pub async fn ended(context: &Context, id: u64) -> Result<Commitment, ClientError> {
    let page = Page { page_size: limits::HISTORY_PAGE_MAX, page_token: String::new() };
    let found = ask(context, By::Name(format!("bookings/{id}")), &page).await?;
    Ok(found.histories.first().map(as_told).unwrap_or_default())
}

async fn ask(
    context: &Context,
    by: By,
    page: &Page,
) -> Result<ListBookingHistoryResponse, ClientError> {
    let request = ListBookingHistoryRequest {
        by: Some(by),
        page_size: page.page_size.min(limits::HISTORY_PAGE_MAX),
        page_token: page.page_token.clone(),
        author: context.session.author(),
        institution_code: context.session.institution(),
    };
    Ok(asked!(context, read, BookingServiceClient::list_booking_history, request)?)
}

fn show(context: &Context, found: ListBookingHistoryResponse, zone: &str) -> Result<Exit, Failure> {
    let events = found.histories.iter().flat_map(|history| &history.events);
    let rows: Vec<_> = events.map(|event| tables::event(event, zone)).collect();
    context.records(&tables::EVENT, &rows)?;
    context.ends(rows.len(), found.next_page_token);
    Ok(Exit::Done)
}

/// Prints one row per booking, in the same format as live bookings.
fn list(
    context: &Context,
    found: &ListBookingHistoryResponse,
    row: fn(&Commitment) -> Row<tables::COMMITMENT>,
) -> Result<Exit, Failure> {
    let rows: Vec<_> = found.histories.iter().map(|history| row(&as_told(history))).collect();
    context.records(&tables::COMMITMENT, &rows)?;
    context.ends(rows.len(), found.next_page_token.clone());
    Ok(Exit::Done)
}

/// Replays a history into a booking. Fields that events do not carry, such as the fencing token,
/// stay unset.
fn as_told(history: &BookingHistory) -> Commitment {
    let (name, id, stranded) = (history.name.clone(), history.id, history.stranded);
    let mut told = Commitment { name, id, stranded, ..Commitment::default() };
    for event in &history.events {
        let Some(Happening::Commitment(change)) = &event.happening else { continue };
        told.name.clone_from(&change.name);
        told.time_zone.clone_from(&event.time_zone);
        told.status = change.status;
        told.deadline_time = change.deadline_time;
        told.overdue = change.kind() == Kind::Overdue;
        // Some events omit the fields that did not change.
        if !change.place.is_empty() {
            told.place.clone_from(&change.place);
        }
        if !change.person.is_empty() {
            told.person = change.person.clone();
        }
        told.slot_start_time = change.slot_start_time.or(told.slot_start_time);
        match change.kind() {
            Kind::Granted => {
                told.grant_time = event.time;
                told.overcapacity_reason.clone_from(&change.reason);
            }
            Kind::Disputed => told.dispute_reason.clone_from(&change.reason),
            Kind::Ended => told.end_time = event.time,
            Kind::Replaced => told.transferred_to.clone_from(&change.transferred_to),
            Kind::Corrected => told.end_time = None,
            _ => {}
        }
    }
    told
}

#[cfg(test)]
mod tests {
    use super::*;
    use wire::v1::{CommitmentChange, CommitmentStatus, Event};

    #[test]
    fn history_replays_into_a_booking() {
        let at = |seconds| Some(prost_types::Timestamp { seconds, nanos: 0 });
        let event =
            |seconds, kind: Kind, status: CommitmentStatus, name: &str, place: &str| Event {
                time: at(seconds),
                happening: Some(Happening::Commitment(CommitmentChange {
                    kind: kind.into(),
                    status: status.into(),
                    name: name.to_owned(),
                    place: place.to_owned(),
                    ..CommitmentChange::default()
                })),
                ..Event::default()
            };
        let held = CommitmentStatus::Held;
        let mut history = BookingHistory {
            name: "bookings/7".to_owned(),
            id: 7,
            stranded: false,
            events: vec![
                event(1, Kind::Granted, held, "holds/7", "a bed"),
                event(2, Kind::Booked, CommitmentStatus::Booked, "bookings/7", ""),
                event(3, Kind::Overdue, CommitmentStatus::Booked, "bookings/7", ""),
            ],
        };
        let told = as_told(&history);
        assert_eq!((told.name.as_str(), told.place.as_str()), ("bookings/7", "a bed"));
        assert_eq!((told.grant_time, told.end_time, told.overdue), (at(1), None, true));
        let ended = CommitmentStatus::Cancelled;
        history.events.push(event(4, Kind::Ended, ended, "bookings/7", "a bed"));
        let told = as_told(&history);
        assert_eq!((told.status(), told.end_time, told.overdue), (ended, at(4), false));
    }
}
