//! Turns the care that institutions provided for each other into the lines of their statements.
//! Lines use only what the journal says, never the catalogue, so every node derives the same ones.

mod archive;
mod gaps;
mod line;

pub use archive::STATEMENT_DELAY_SECONDS;
pub use line::{CareKind, CareTotal, Line, LineKey, Parties};

use crate::visits::Visits;
use archive::Archive;
use gaps::Gaps;
use ledger::model::{CommitmentId, Day, Ending, Moment, Place};
use ledger::{Event, EventKind, ProvidedCare};
use prost::Message;
use std::collections::BTreeMap;

/// Returns the date of a moment in the time zone with an IANA name, or `None` if that is unknown.
/// The caller supplies it, because this crate has no time zone database.
pub type LocalDay = fn(&str, Moment) -> Option<Day>;

/// What preceded a moved patient's current bed. Times are Unix seconds.
#[derive(Clone, Copy, PartialEq, Message)]
struct Move {
    #[prost(uint64, tag = "1")]
    time: u64,
    /// The facility and the parties of the former bed's line; 0 if it had none.
    #[prost(uint32, tag = "2")]
    facility: u32,
    #[prost(uint64, tag = "3")]
    parties: u64,
    /// When the current booking ended.
    #[prost(uint64, optional, tag = "4")]
    ended: Option<u64>,
    /// Whether that ending added a line.
    #[prost(bool, tag = "5")]
    has_line: bool,
}

impl Move {
    fn new(event: &Event, former: Option<&ProvidedCare>) -> Self {
        Self {
            time: event.moment.seconds(),
            facility: former.map_or(0, |care| care.facility.0),
            parties: former.map_or(0, parties_of),
            ended: None,
            has_line: false,
        }
    }
}

#[derive(Message)]
pub struct Statements {
    #[prost(message, required, tag = "1")]
    pub archive: Archive,
    #[prost(message, required, tag = "2")]
    pub gaps: Gaps,
    /// The patients who changed beds, by their current booking.
    #[prost(btree_map = "uint64, message", tag = "3")]
    moves: BTreeMap<u64, Move>,
}

impl Statements {
    /// Applies one event of a command.
    pub fn apply(
        &mut self,
        day: Day,
        command: &[Event],
        event: &Event,
        visits: &mut Visits,
        local_day: LocalDay,
    ) {
        self.gaps.apply(day, event);

        match &event.kind {
            EventKind::Ended { commitment, place: Place::Slot(_), provided, .. } => {
                if let Some(care) = &provided
                    && let Some(folio) = visits.set_provided(commitment.0, true)
                {
                    self.archive.add(new_line(
                        folio,
                        CareKind::Visit,
                        care.start,
                        event,
                        care,
                        local_day,
                    ));
                }
            }
            EventKind::Ended { commitment, provided, .. } => {
                self.end_bed(*commitment, command, event, provided.as_ref(), local_day);
            }
            EventKind::Exchanged { commitment, provided, .. } => {
                self.add_stay(*commitment, event, provided.as_ref(), local_day);
                self.moves.insert(commitment.0, Move::new(event, provided.as_ref()));
            }
            EventKind::Corrected { commitment, ended: Some(ending), .. } => {
                let mut may_have_line = *ending == Ending::Fulfilled;
                if let Some(earlier) = self.moves.get_mut(&commitment.0) {
                    earlier.ended = None;
                    may_have_line = earlier.has_line;
                }
                if may_have_line && let Some(folio) = visits.set_provided(commitment.0, false) {
                    self.archive.remove(folio);
                }
            }
            _ => {}
        }
    }

    fn end_bed(
        &mut self,
        bed: CommitmentId,
        command: &[Event],
        event: &Event,
        care: Option<&ProvidedCare>,
        local_day: LocalDay,
    ) {
        self.add_stay(bed, event, care, local_day);

        // A patient who is moved again before they arrive continues from the bed before this one.
        let next = match care {
            Some(_) => Some(Move::new(event, care)),
            None => self.moves.get(&bed.0).copied(),
        };
        if let Some(next) = next
            && let Some(successor) = successor_in_facility(command, bed, next.facility)
        {
            self.moves.insert(successor.0, next);
        }

        if let Some(earlier) = self.moves.get_mut(&bed.0) {
            earlier.ended = Some(event.moment.seconds());
            earlier.has_line = care.is_some();
        }
    }

    fn add_stay(
        &mut self,
        bed: CommitmentId,
        event: &Event,
        care: Option<&ProvidedCare>,
        local_day: LocalDay,
    ) {
        let Some(care) = care else { return };
        let earlier = self.moves.get(&bed.0);
        let start = earlier.map_or(care.start, |it| Moment::from_seconds(it.time));
        let continues = earlier
            .is_some_and(|it| (it.facility, it.parties) == (care.facility.0, parties_of(care)));

        let kind = if continues { CareKind::ContinuedStay } else { CareKind::Stay };
        self.archive.add(new_line(bed.0, kind, start, event, care, local_day));
    }

    /// Forgets the moves whose bookings can no longer be corrected.
    pub fn evict(&mut self, now: u64) {
        self.moves.retain(|_, it| it.ended.is_none_or(|end| now <= end + STATEMENT_DELAY_SECONDS));
    }
}

fn parties_of(care: &ProvidedCare) -> u64 {
    Parties { provider: care.provider, insurer: care.insurer }.pack()
}

fn new_line(
    booking: u64,
    kind: CareKind,
    start: Moment,
    event: &Event,
    care: &ProvidedCare,
    local_day: LocalDay,
) -> Line {
    let end = match event.kind {
        EventKind::Ended { time: Some(stated), .. } => stated,
        _ => event.moment,
    };
    // Below feature level 12, the journal has no zone, and the dates are Mexico City's.
    let date = |time| {
        let local = care.zone.as_ref().and_then(|zone| local_day(zone, time));
        Some(local.unwrap_or(Day::from_moment(time)).0.into())
    };

    Line {
        booking,
        kind: kind.into(),
        parties: parties_of(care),
        start: start.seconds(),
        end: event.moment.seconds(),
        revision: event.revision.0,
        local_start: date(start),
        local_end: date(end),
    }
}

/// Returns the bed of a facility with which a command replaces another bed.
fn successor_in_facility(
    command: &[Event],
    bed: CommitmentId,
    facility: u32,
) -> Option<CommitmentId> {
    let mut events = command.iter().filter(|it| it.facility.is_some_and(|id| id.0 == facility));
    events.find_map(|event| match event.kind {
        EventKind::Granted { commitment, place: Place::Bed(_), transferred_from, .. } => {
            (transferred_from == Some(bed)).then_some(commitment)
        }
        _ => None,
    })
}

#[cfg(test)]
mod tests;
