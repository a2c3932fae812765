//! Reads the legacy outbox format of releases 1e63d4c and 01c256d.

use super::OutboxData;
use super::appointment::Appointment;
use notifications::visit::{AttendanceMode, VisitDetails, VisitStatus};
use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LegacyOutbox {
    facility: String,
    next: u64,
    appointments: BTreeMap<u64, LegacyEntry>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct LegacyEntry {
    start: u64,
    zone: String,
    booked: bool,
    sent: Option<u16>,
    slot: String,
    news: bool,
    facility: String,
    /// The start time that the patient was last told.
    known: String,
    /// The start before a move that was not announced yet.
    moved_from: Option<String>,
    /// The facility before the move recorded in `moved_from`.
    left: Option<String>,
    ended: bool,
    /// Whether the patient was notified of a closure.
    closed: bool,
}

/// Converts a legacy outbox, preserving which messages were sent and which are pending.
pub fn parse(bytes: &[u8]) -> Option<OutboxData> {
    let LegacyOutbox { facility, next, appointments } = serde_json::from_slice(bytes).ok()?;
    let appointments =
        appointments.into_iter().map(|(id, entry)| (id, convert(id, entry))).collect();
    Some(OutboxData { facility, next, appointments, lacks_patients: true, ..OutboxData::default() })
}

fn convert(id: u64, entry: LegacyEntry) -> Appointment {
    let is_held = !entry.booked && !entry.ended;
    let state = match (is_held, entry.closed) {
        (true, true) => VisitStatus::Lapsed,
        (true, false) if entry.news => VisitStatus::Held,
        (true, false) => VisitStatus::Offered,
        (false, true) => VisitStatus::Closed,
        (false, false) => VisitStatus::Booked,
    };
    let mut new = Appointment {
        start: entry.start,
        number: id,
        facility: entry.facility.clone(),
        zone: entry.zone,
        slot: entry.slot,
        booked: entry.booked,
        ended: entry.ended,
        offered: is_held,
        dirty: entry.news,
        news: entry.news,
        notified: entry.sent.is_some() || entry.closed,
        sent: entry.sent,
        ..Appointment::default()
    };
    let known = if entry.known.is_empty() { new.local_start() } else { entry.known };
    new.known = VisitDetails {
        state,
        number: if entry.moved_from.is_some() { 0 } else { id },
        start: entry.moved_from.unwrap_or(known),
        facility: entry.left.unwrap_or(entry.facility),
        mode: AttendanceMode::Unread,
    };
    new
}
