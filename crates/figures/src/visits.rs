//! Joins the slots that were booked together into visits, and counts each visit's outcome once.
//! Times are Unix seconds.

use crate::catalogue::Catalogue;
use crate::counts::{Counts, Key, Measure, NO_FACILITY};
use ledger::limits::CORRECTION_WINDOW_SECONDS;
use ledger::model::{BookedSlot, CommitmentId, Ending, Moment, Place, ServiceId};
use ledger::{Event, EventKind};
use prost::Message;
use std::collections::BTreeMap;

/// The length of a slot whose event has none, as below feature level 11. Few slots are longer, so a
/// long visit still counts once.
const ASSUMED_LENGTH_SECONDS: u32 = 3_600;

/// One slot of a group.
#[derive(Clone, Copy, PartialEq, Message)]
struct Part {
    #[prost(uint64, tag = "1")]
    booking: u64,
    /// The booking that stands for its visit.
    #[prost(uint64, tag = "2")]
    visit: u64,
    #[prost(uint32, tag = "3")]
    facility: u32,
    #[prost(uint32, tag = "4")]
    service: u32,
    #[prost(bool, tag = "5")]
    is_remote: bool,
    #[prost(uint64, tag = "6")]
    start: u64,
    #[prost(uint32, optional, tag = "7")]
    ending: Option<u32>,
    #[prost(uint32, tag = "8")]
    length_seconds: u32,
    /// Whether it ended as care for another institution.
    #[prost(bool, tag = "9")]
    is_provided: bool,
}

impl Part {
    const fn slot(&self) -> BookedSlot {
        BookedSlot {
            booking: CommitmentId(self.booking),
            service: ServiceId(self.service),
            start: Moment::from_seconds(self.start),
            length_seconds: self.length_seconds,
        }
    }
}

/// The slots that one command granted together.
#[derive(Clone, PartialEq, Message)]
struct Group {
    #[prost(message, repeated, tag = "1")]
    parts: Vec<Part>,
    /// The last start or ending of a part.
    #[prost(uint64, tag = "2")]
    latest: u64,
}

impl Group {
    /// Adds a part, and joins the visits that it connects. The specialist's first slot, or else the
    /// first of all, stands for the visit.
    fn add(&mut self, new: Part) {
        self.parts.push(new);
        self.latest = self.latest.max(new.start);

        let slots: Vec<_> = self.parts.iter().map(Part::slot).collect();
        let visit = new.slot().visit_in(&slots);
        self.parts.sort_by_key(|part| (!part.is_remote, part.start, part.booking));
        let mut first = None;
        for part in self.parts.iter_mut().filter(|part| visit.contains(&part.slot())) {
            part.visit = *first.get_or_insert(part.booking);
        }
    }

    fn part(&self, booking: u64) -> Option<&Part> {
        self.parts.iter().find(|part| part.booking == booking)
    }

    /// Returns the outcome of a booking's visit. The patient attended if they attended any part.
    fn outcome(&self, booking: u64) -> Option<Key> {
        let visit = self.part(booking)?.visit;
        let ending = [Ending::Fulfilled, Ending::NoShow].into_iter().find(|ending| {
            self.parts.iter().any(|it| it.visit == visit && it.ending == Some(*ending as u32))
        });
        outcome_key(self.part(visit)?.facility, ending?)
    }
}

/// The groups of several slots, by their first booking. A single slot needs no record.
#[derive(Message)]
pub struct Visits {
    #[prost(btree_map = "uint64, message", tag = "1")]
    groups: BTreeMap<u64, Group>,
}

impl Visits {
    /// Applies an event, and counts the difference that it makes to a visit's outcome.
    pub fn apply(&mut self, catalogue: &dyn Catalogue, event: &Event, counts: &mut Counts) {
        let facility = event.facility.map_or(NO_FACILITY, |id| id.0);
        let (booking, ending, is_undone) = match event.kind {
            EventKind::Granted {
                commitment,
                place: Place::Slot(_),
                service,
                start,
                group,
                length_seconds,
                ..
            } if group.count > 1 => {
                let first = commitment.0.saturating_sub(group.index.into());
                self.groups.entry(first).or_default().add(Part {
                    booking: commitment.0,
                    visit: commitment.0,
                    facility,
                    service: service.0,
                    is_remote: catalogue.is_remote(service),
                    start: start.seconds(),
                    ending: None,
                    length_seconds: length_seconds.unwrap_or(ASSUMED_LENGTH_SECONDS),
                    is_provided: false,
                });
                return;
            }
            EventKind::Ended { commitment, place: Place::Slot(_), ending, .. } => {
                (commitment.0, ending, false)
            }
            // Only beds have a number.
            EventKind::Corrected { commitment, ended: Some(ending), number: 0, .. } => {
                (commitment.0, ending, true)
            }
            _ => return,
        };

        let (before, after) = match self.groups.range_mut(..=booking).next_back() {
            Some((_, group)) if group.part(booking).is_some() => {
                let before = group.outcome(booking);
                for part in group.parts.iter_mut().filter(|part| part.booking == booking) {
                    part.ending = (!is_undone).then_some(ending as u32);
                }
                group.latest = group.latest.max(event.moment.seconds());
                (before, group.outcome(booking))
            }
            _ if is_undone => (outcome_key(facility, ending), None),
            _ => (None, outcome_key(facility, ending)),
        };

        if let Some(key) = before {
            counts.add(key, -1);
        }
        if let Some(key) = after {
            counts.add(key, 1);
        }
    }

    /// Returns the booking that stands for a booking's visit.
    pub fn visit_of(&self, booking: u64) -> u64 {
        let group = self.groups.range(..=booking).next_back();
        group.and_then(|(_, group)| group.part(booking)).map_or(booking, |part| part.visit)
    }

    /// Notes whether a booking ended as care for another institution. The slots of one visit at one
    /// facility share a line, so this returns that line's folio unless another of them supports it.
    pub fn set_provided(&mut self, booking: u64, is_provided: bool) -> Option<u64> {
        let Some((_, group)) = self.groups.range_mut(..=booking).next_back() else {
            return Some(booking);
        };
        let Some(part) = group.parts.iter_mut().find(|part| part.booking == booking) else {
            return Some(booking);
        };
        part.is_provided = is_provided;

        let own = *part;
        let shared =
            || group.parts.iter().filter(|it| it.visit == own.visit && it.facility == own.facility);
        if shared().any(|it| it.is_provided && it.booking != booking) {
            return None;
        }
        shared().map(|it| it.booking).min()
    }

    /// Forgets the groups whose outcomes can no longer be corrected.
    pub fn evict(&mut self, now: u64) {
        self.groups.retain(|_, group| {
            now <= group.latest + CORRECTION_WINDOW_SECONDS
                || group.parts.iter().any(|part| part.ending.is_none())
        });
    }
}

const fn outcome_key(facility: u32, ending: Ending) -> Option<Key> {
    match ending {
        Ending::Fulfilled => Some(Key::new(facility, Measure::Attended, 0)),
        Ending::NoShow => Some(Key::new(facility, Measure::NoShow, 0)),
        _ => None,
    }
}
