//! The facility's live commitments and ward numbers, as its stream reports them.

use crate::event::{Micros, now};
use api::names::last_segment;
use api::v1::commitment_change::Kind;
use api::v1::event::Happening;
use api::v1::{AgendaChange, Commitment, CommitmentStatus, Event, StreamOpened, agenda_change};
use prost_types::Timestamp;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::time::Instant;

#[derive(Debug, Default)]
pub struct Mirror {
    pub incarnation: u64,
    pub revision: u64,
    /// The live holds and bookings, by ID. One that came from an event has only the event's fields.
    pub live: BTreeMap<u64, Commitment>,
    /// The IDs of those that changed since the hospital's notices were last queued.
    pub touched: BTreeSet<u64>,
    /// The IDs of the bookings that the hospital knows and a restore lost. They have not ended.
    pub lost: BTreeSet<u64>,
    /// The numbers of each bed service, by its code.
    pub wards: BTreeMap<String, WardNumbers>,
    /// The codes of the services whose slots may have opened since their last review.
    pub changed_services: BTreeSet<String>,
    /// When each live booking's arrival was recorded or, if that was before the stream opened, when
    /// the stream opened.
    pub arrival_times: BTreeMap<u64, Micros>,
    /// The numbers of slots that were blocked, with the revision.
    pub blocks: Vec<(u64, Range<u64>)>,
    /// The revisions at which a schedule changed, which can also block slots.
    schedule_revisions: BTreeSet<u64>,
    /// Whether the blocks from before the stream opened have been read.
    pub has_all_blocks: bool,
    /// When the blocks were last reviewed.
    pub review_time: Option<Instant>,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct WardNumbers {
    /// The sequence number of the last report.
    pub sequence: u64,
    /// The number of the newest commitment.
    pub last_number: u64,
}

/// The events lack data that the mirror needs, so the stream must be opened again.
#[derive(Debug)]
pub struct Outdated;

impl Mirror {
    pub fn new(opened: &StreamOpened) -> Self {
        let wards = opened.capacities.iter().map(|ward| {
            let numbers = WardNumbers { sequence: ward.sequence, last_number: ward.last_number };
            (last_segment(&ward.name).to_owned(), numbers)
        });
        Self { incarnation: opened.incarnation, wards: wards.collect(), ..Self::default() }
    }

    pub fn add(&mut self, commitment: Commitment) {
        if commitment.number > 0 {
            let ward = self.wards.entry(last_segment(&commitment.service).to_owned()).or_default();
            ward.last_number = ward.last_number.max(commitment.number);
        }
        if commitment.status() == CommitmentStatus::Arrived {
            self.arrival_times.insert(commitment.id, now());
        }
        self.lost.remove(&commitment.id);
        self.touched.insert(commitment.id);
        self.live.insert(commitment.id, commitment);
    }

    pub fn apply(&mut self, event: Event) -> Result<(), Outdated> {
        let change = match event.happening {
            Some(Happening::Commitment(change)) => change,
            Some(Happening::Agenda(change)) => {
                self.apply_agenda_change(&change, event.revision);
                return Ok(());
            }
            _ => return Ok(()),
        };
        self.touched.insert(change.id);
        match change.kind() {
            Kind::Granted => self.add(Commitment {
                id: change.id,
                service: change.service,
                number: change.number,
                status: change.status,
                grant_time: event.time,
                slot_start_time: change.slot_start_time,
                ..Commitment::default()
            }),
            Kind::Booked | Kind::Arrived => {
                self.live.entry(change.id).and_modify(|known| known.status = change.status);
                if change.kind() == Kind::Arrived {
                    self.arrival_times.insert(change.id, micros(event.time));
                }
            }
            Kind::Ended => {
                self.lost.remove(&change.id);
                self.live.remove(&change.id);
                self.arrival_times.remove(&change.id);
            }
            Kind::Corrected | Kind::Exchanged => return Err(Outdated),
            _ => {}
        }
        Ok(())
    }

    pub fn apply_agenda_change(&mut self, change: &AgendaChange, revision: u64) {
        use agenda_change::Kind;
        match change.kind() {
            Kind::Blocked => {
                let number = |index| slot_number(change.agenda, index);
                self.blocks
                    .push((revision, number(change.first)..number(change.first + change.count)));
                return;
            }
            Kind::SchedulePut | Kind::ScheduleRolled => {
                self.schedule_revisions.insert(revision);
            }
            Kind::Published | Kind::Unblocked => {}
            _ => return,
        }
        self.changed_services.insert(last_segment(&change.service).to_owned());
    }

    /// Returns the blocks since the last call that no change of a schedule has caused.
    pub fn take_blocks(&mut self) -> Vec<(u64, Range<u64>)> {
        let scheduled = std::mem::take(&mut self.schedule_revisions);
        self.blocks.drain(..).filter(|(revision, _)| !scheduled.contains(revision)).collect()
    }
}

/// Returns a slot's number, as `Place.number` defines it.
fn slot_number(agenda: u32, index: u32) -> u64 {
    2 * ((u64::from(agenda) << 16) + u64::from(index)) + 1
}

/// Returns the agenda and the index of the slot with this number.
pub const fn slot_position(number: u64) -> (u32, u32) {
    ((number >> 17) as u32, (number >> 1 & 0xFFFF) as u32)
}

/// Converts a timestamp from the cluster. An absent one is 0.
pub fn micros(time: Option<Timestamp>) -> Micros {
    time.and_then(|time| api::time::moment("", &time).ok()).map_or(0, |time| time.micros())
}

pub fn timestamp(time: Micros) -> Option<Timestamp> {
    api::time::timestamp(ledger::model::Moment::from_micros(time))
}
