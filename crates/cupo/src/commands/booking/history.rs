//! `cupo booking history`, which prints a booking's events, and `cupo booking list` for a person or
//! a day, which rebuilds each booking from its events.

use super::get::BookingArg;
use crate::commands::context::PageArgs;
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::time::timestamp;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::commitment_change::Kind;
use api::v1::event::Happening;
use api::v1::list_booking_history_request::By;
use api::v1::{
    BookingHistory, Commitment, FacilityTimes, ListBookingHistoryRequest,
    ListBookingHistoryResponse,
};
use bytes::Bytes;
use calendar::{LocalDate, Zone};
use client::{ClientError, limits};
use errors::Exit;
use ledger::model::Clues;
use output::{Row, tables};
use uuid::Uuid;

/// Prints the history of one booking.
///
/// # Errors
/// Fails if a call fails.
pub async fn run(context: &Context, args: &BookingArg) -> Result<Exit, CommandError> {
    let response = fetch_booking_history(context, args.booking).await?;
    let mut events = response.histories.iter().flat_map(|history| &history.events);
    let clues = events.find_map(|event| Clues::parse(event.facility.clues()).ok());
    let zone = match clues {
        Some(clues) => context.get_facility(clues).await?.time_zone,
        None => String::new(),
    };
    let events = response.histories.iter().flat_map(|history| &history.events);
    let rows = events.map(|event| tables::event(event, &zone));
    context.print_page(&tables::EVENT, rows, response.next_page_token)
}

/// Lists a person's bookings at all facilities.
///
/// # Errors
/// Fails if the call fails.
pub async fn list_by_person(
    context: &Context,
    person: Uuid,
    page: &PageArgs,
) -> Result<Exit, CommandError> {
    let by = By::Person(Bytes::copy_from_slice(person.as_bytes()));
    let response = fetch_history(context, by, page).await?;
    list(context, &response, tables::commitment_across_facilities)
}

/// Lists a facility's bookings that had an event on a day, from local midnight to midnight.
///
/// # Errors
/// Fails if a call fails.
pub async fn list_by_day(
    context: &Context,
    clues: Clues,
    day: LocalDate,
    page: &PageArgs,
) -> Result<Exit, CommandError> {
    let facility = context.get_facility(clues).await?;
    let midnight = |day| Zone::parse(&facility.time_zone).ok()?.midnight(day);
    let by = By::FacilityTimes(FacilityTimes {
        facility: facility.name.clone(),
        start_time: midnight(day).and_then(timestamp),
        end_time: day.plus_days(1).and_then(midnight).and_then(timestamp),
    });
    let response = fetch_history(context, by, page).await?;
    list(context, &response, tables::commitment)
}

/// Rebuilds, from its event history, an ended booking that the ledger no longer stores. Returns an
/// empty booking if there is no history either.
///
/// # Errors
/// Fails if the call fails.
pub async fn fetch_evicted_booking(context: &Context, id: u64) -> Result<Commitment, ClientError> {
    let response = fetch_booking_history(context, id).await?;
    Ok(response.histories.first().map(replay).unwrap_or_default())
}

/// Fetches the events of one booking.
pub async fn fetch_booking_history(
    context: &Context,
    id: u64,
) -> Result<ListBookingHistoryResponse, ClientError> {
    let page = PageArgs { page_size: limits::HISTORY_PAGE_MAX, page_token: String::new() };
    fetch_history(context, By::Name(Name::Booking(id).to_string()), &page).await
}

async fn fetch_history(
    context: &Context,
    by: By,
    page: &PageArgs,
) -> Result<ListBookingHistoryResponse, ClientError> {
    let request = ListBookingHistoryRequest {
        by: Some(by),
        page_size: page.page_size.min(limits::HISTORY_PAGE_MAX),
        page_token: page.page_token.clone(),
        include_appointments: false,
        author: context.session.author(),
        institution_code: context.session.institution(),
    };
    Ok(request!(context, read, BookingServiceClient::list_booking_history, request)?)
}

/// Rebuilds each booking in `response` from its history, and prints it in the same table as active
/// bookings.
fn list(
    context: &Context,
    response: &ListBookingHistoryResponse,
    row: fn(&Commitment) -> Row<tables::COMMITMENT>,
) -> Result<Exit, CommandError> {
    let rows = response.histories.iter().map(|history| row(&replay(history)));
    context.print_page(&tables::COMMITMENT, rows, response.next_page_token.clone())
}

/// Reconstructs a booking by replaying the events of its history. Fields that events do not carry,
/// such as the fencing token, stay unset.
fn replay(history: &BookingHistory) -> Commitment {
    let name = history.name.clone();
    let id = history.id;
    let stranded = history.stranded;
    let mut booking = Commitment { name, id, stranded, ..Commitment::default() };
    for event in &history.events {
        let Some(Happening::Commitment(change)) = &event.happening else { continue };
        booking.name.clone_from(&change.name);
        booking.time_zone.clone_from(&event.time_zone);
        booking.status = change.status;
        booking.deadline_time = change.deadline_time;
        booking.overdue = change.kind() == Kind::Overdue;
        // Some events omit the fields that did not change.
        if !change.place.is_empty() {
            booking.place.clone_from(&change.place);
        }
        if !change.person.is_empty() {
            booking.person = change.person.clone();
        }
        booking.slot_start_time = change.slot_start_time.or(booking.slot_start_time);
        match change.kind() {
            Kind::Granted => {
                booking.grant_time = event.time;
                booking.overcapacity_reason.clone_from(&change.reason);
            }
            Kind::Disputed | Kind::DisputeWithdrawn => {
                booking.dispute_reason.clone_from(&change.reason)
            }
            Kind::Ended => booking.end_time = event.time,
            Kind::Replaced => booking.transferred_to.clone_from(&change.transferred_to),
            Kind::Corrected => booking.end_time = None,
            _ => {}
        }
    }
    booking
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::v1::{CommitmentChange, CommitmentStatus, Event};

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
            appointment: None,
            events: vec![
                event(1, Kind::Granted, held, "holds/7", "a bed"),
                event(2, Kind::Booked, CommitmentStatus::Booked, "bookings/7", ""),
                event(3, Kind::Overdue, CommitmentStatus::Booked, "bookings/7", ""),
            ],
        };
        let booking = replay(&history);
        assert_eq!((booking.name.as_str(), booking.place.as_str()), ("bookings/7", "a bed"));
        assert_eq!((booking.grant_time, booking.end_time, booking.overdue), (at(1), None, true));
        let cancelled = CommitmentStatus::Cancelled;
        history.events.push(event(4, Kind::Ended, cancelled, "bookings/7", "a bed"));
        let booking = replay(&history);
        assert_eq!(
            (booking.status(), booking.end_time, booking.overdue),
            (cancelled, at(4), false)
        );
    }
}
