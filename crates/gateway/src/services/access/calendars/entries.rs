//! Selects the appointments of a calendar and builds their entries.

use super::index::{Booking, CalendarHistory};
use crate::limits::{
    CALENDAR_AHEAD_SECONDS, CALENDAR_ENTRIES_MAX, CALENDAR_PERSON_PAST_SECONDS,
    CALENDAR_SERVICE_PAST_SECONDS,
};
use api::Order as _;
use api::convert::commitment;
use api::{time, v1};
use ledger::model::{CalendarOwner, CommitmentId, Ending, Modality, Moment, Place, Status};
use replica::history::{HistoryError, HistorySubject};
use std::collections::{BTreeMap, BTreeSet};
use workers::messages::visit;

/// Returns a calendar's entries, earliest first.
pub(super) fn calendar_entries(
    index: &mut CalendarHistory,
    owner: CalendarOwner,
    now: Moment,
) -> Result<Vec<v1::CalendarEntry>, HistoryError> {
    let mut candidates = Vec::from_iter(candidate_bookings(index, owner, now)?);
    // Upcoming appointments come first, and then the most recent past ones.
    candidates
        .order_by_key(|(start, id)| (*start < now, start.micros().abs_diff(now.micros()), *id));
    let mut entries = BTreeMap::new();
    for (_, id) in candidates {
        let entry = match owner {
            CalendarOwner::OfPerson { .. } => patient_entry(index, id)?,
            CalendarOwner::AtService { .. } => service_entry(index, id)?,
        };
        entries
            .extend(entry.map(|item| ((item.start_time.map(|time| time.seconds), item.id), item)));
        if entries.len() == CALENDAR_ENTRIES_MAX {
            break;
        }
    }
    Ok(entries.into_values().collect())
}

/// Returns the start time and ID of each live booking and recent past visit of the calendar's owner
/// (a person or a service).
fn candidate_bookings(
    index: &CalendarHistory,
    owner: CalendarOwner,
    now: Moment,
) -> Result<BTreeSet<(Moment, CommitmentId)>, HistoryError> {
    let view = &index.view;
    let ago = |seconds| Moment::from_seconds(now.seconds().saturating_sub(seconds));
    let (live, by, from, until, only): (Vec<_>, _, _, _, _) = match owner {
        CalendarOwner::OfPerson { person } => {
            let from = ago(CALENDAR_PERSON_PAST_SECONDS);
            (
                view.live_commitments_of_person(person).collect(),
                HistorySubject::Person(person),
                from,
                Moment::MAX,
                None,
            )
        }
        CalendarOwner::AtService { service } => {
            let Some(record) = view.service(service) else { return Ok(BTreeSet::new()) };
            let from = ago(CALENDAR_SERVICE_PAST_SECONDS);
            // Query slightly past `now`, because a visit can be recorded as fulfilled shortly
            // before its slot starts.
            let until = now.plus_seconds(ledger::limits::ARRIVAL_EARLY_SECONDS_MAX);
            let by = HistorySubject::Facility { facility: record.facility, from, until };
            let until = now.plus_seconds(CALENDAR_AHEAD_SECONDS);
            (view.live_commitments_of(record).collect(), by, from, until, Some(service))
        }
    };
    let live = live.into_iter().filter_map(|id| {
        let booking = view.commitment(id)?;
        matches!(booking.place, Place::Slot(_)).then(|| (view.visit_start(booking), id))
    });
    let history = index.query(by)?;
    let recent = history
        .iter()
        .filter_map(|entry| Booking::replay(&entry.events))
        .filter(|item| item.start >= from && only.is_none_or(|only| only == item.service));
    let all = live.chain(recent.map(|item| (item.start, item.id)));
    Ok(all.filter(|(start, _)| *start < until).collect())
}

/// Returns a booking's entry in the patient's calendar. A teleconsultation has one booking per
/// participating service; these form a single entry, with the ID of the first booking and the time
/// of the specialist's slot.
pub(super) fn patient_entry(
    index: &mut CalendarHistory,
    id: CommitmentId,
) -> Result<Option<v1::CalendarEntry>, HistoryError> {
    let Some(booking) = visible_booking(index, id)? else { return Ok(None) };
    let participants = index.participants(&booking)?;
    let first =
        participants.iter().find(|participant| is_visible(participant.status)).unwrap_or(&booking);
    let time_source =
        participants.iter().find(|participant| index.is_remote(participant)).unwrap_or(first);
    build_entry(index, first, time_source, &participants).map(Some)
}

/// Returns the entry in a service's calendar, with the time of the service's own slot.
fn service_entry(
    index: &mut CalendarHistory,
    id: CommitmentId,
) -> Result<Option<v1::CalendarEntry>, HistoryError> {
    let Some(booking) = visible_booking(index, id)? else { return Ok(None) };
    let participants = index.participants(&booking)?;
    build_entry(index, &booking, &booking, &participants).map(Some)
}

fn visible_booking(
    index: &mut CalendarHistory,
    id: CommitmentId,
) -> Result<Option<Booking>, HistoryError> {
    Ok(index.booking(id)?.filter(|booking| is_visible(booking.status)))
}

/// Whether an appointment is booked, or was still booked at its start time. Only such appointments
/// appear in a calendar.
const fn is_visible(status: Status) -> bool {
    matches!(
        status,
        Status::Booked
            | Status::Arrived
            | Status::Ended(Ending::Fulfilled | Ending::NoShow | Ending::Unreported)
    )
}

fn build_entry(
    index: &mut CalendarHistory,
    booking: &Booking,
    time_source: &Booking,
    participants: &[Booking],
) -> Result<v1::CalendarEntry, HistoryError> {
    let (uid, sequence) = index.ical_uid_and_sequence(booking)?;
    let specialist = participants.iter().find(|participant| index.is_remote(participant));
    let modality = specialist
        .and_then(|participant| {
            commitment::modality_and_contact_at(
                &index.view,
                participant.service,
                participant.modality,
            )
        })
        .map(|(modality, _)| modality);
    Ok(v1::CalendarEntry {
        id: booking.id.0,
        grant_time: time::timestamp(booking.granted),
        start_time: time::timestamp(time_source.start),
        end_time: index.slot_end(time_source)?.and_then(time::timestamp),
        stranded: visit::is_stranded(&index.view, booking.id),
        uid,
        sequence,
        modality: modality.map_or(0, |modality| modality as i32),
        from_home: modality == Some(Modality::Telephone)
            || (modality == Some(Modality::Video) && participants.len() < 2),
    })
}
