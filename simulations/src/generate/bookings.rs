//! Generates holds, bookings and the operations on them.

use super::draft::{Draft, has_arrived, is_booked, is_held};
use crate::model::Commitment;
use ledger::Act;
use ledger::limits::{
    ARRIVAL_SECONDS_MAX, CANDIDATES_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, LEGS_MAX,
};
use ledger::model::{
    Added, CommitmentId, Ending, Feature, PersonId, Place, Revision, Status, Triage,
};
use ledger::operations::{
    Arrive, Cancel, Confirm, Correct, Discharge, Dispute, Exchange, Extend, Fulfil, Hold, Leg,
    NoShow, RaiseLevel, RecordDeath, Release, Terms, Transfer,
};

impl Draft<'_> {
    pub fn hold(&mut self) -> Act {
        let legs = match self.chance.below(50) {
            0 => 0,
            1 => LEGS_MAX + 1,
            2..8 => 2,
            8 => 3,
            _ => 1,
        };
        let mut legs: Vec<_> = (0..legs).map(|_| Leg { candidates: self.candidates() }).collect();
        if legs.len() > 1 && self.chance.once_in(3) {
            legs[1] = legs[0].clone();
        }
        let beyond = self.chance.once_in(25);
        Act::Hold(Hold {
            legs,
            terms: self.terms(),
            arrival_seconds: self.arrival_seconds(),
            person: self.person(),
            overcapacity: beyond.then(|| self.reason()),
            triage: self.triage(),
            asks: self.chance.once_in(4),
            another: Added((self.model.level.0 > 3 && self.chance.once_in(2)).then_some(true)),
        })
    }

    /// Generates an optional triage level. It has no effect unless the policy has an emergency
    /// rule.
    fn triage(&mut self) -> Option<Triage> {
        let level = self.chance.below(12);
        u8::try_from(level).ok().and_then(Triage::from_number)
    }

    /// Generates candidate places, usually one or two.
    fn candidates(&mut self) -> Vec<Place> {
        let count = match self.chance.below(60) {
            0 => 0,
            1 => return vec![self.place(); CANDIDATES_MAX + 1],
            2..20 => 2,
            20..24 => 4,
            _ => 1,
        };
        (0..count).map(|_| self.place()).collect()
    }

    fn terms(&mut self) -> Terms {
        if self.chance.once_in(3) {
            return Terms::Book;
        }
        let usual = self.chance.once_in(6);
        Terms::Hold { seconds: if usual { 0 } else { self.hold_seconds() } }
    }

    fn hold_seconds(&mut self) -> u32 {
        match self.chance.below(40) {
            0 => HOLD_SECONDS_MIN - 1,
            1 => HOLD_SECONDS_MAX + 1,
            2 => HOLD_SECONDS_MAX,
            3..8 => HOLD_SECONDS_MIN,
            _ => self.chance.one_of([10, 60, 300]),
        }
    }

    fn arrival_seconds(&mut self) -> u32 {
        self.chance.one_of([0, 0, 1, 60, 600, 3_600, 3_600, ARRIVAL_SECONDS_MAX])
            + u32::from(self.chance.once_in(30)) * (ARRIVAL_SECONDS_MAX + 1)
    }

    pub fn person(&mut self) -> Option<PersonId> {
        (!self.chance.once_in(5)).then(|| self.somebody())
    }

    /// Returns a commitment's fencing token, or occasionally a wrong one.
    fn fencing(&mut self, commitment: CommitmentId) -> Revision {
        let known = self.model.commitments.get(&commitment).map_or(0, |c| c.fencing.0);
        Revision(if self.chance.once_in(10) { known + 1 } else { known })
    }

    pub fn confirm(&mut self) -> Act {
        let commitment = self.commitment(is_held);
        Act::Confirm(Confirm { commitment, fencing: self.fencing(commitment) })
    }

    pub fn release(&mut self) -> Act {
        let commitment = self.commitment(is_held);
        Act::Release(Release { commitment, fencing: self.fencing(commitment) })
    }

    pub fn extend(&mut self) -> Act {
        let commitment = self.commitment(is_held);
        let (fencing, seconds) = (self.fencing(commitment), self.hold_seconds());
        Act::Extend(Extend { commitment, fencing, seconds })
    }

    pub fn cancel(&mut self) -> Act {
        Act::Cancel(Cancel { commitment: self.commitment(is_booked) })
    }

    pub fn arrive(&mut self) -> Act {
        Act::Arrive(Arrive { commitment: self.commitment(is_booked) })
    }

    pub fn discharge(&mut self) -> Act {
        let in_bed = |place| matches!(place, Place::Bed(_));
        let commitment = self.commitment(|c| has_arrived(c) && in_bed(c.place));
        Act::Discharge(Discharge { commitment })
    }

    pub fn fulfil(&mut self) -> Act {
        let in_slot = |place| matches!(place, Place::Slot(_));
        let commitment = self.commitment(|c| has_arrived(c) && in_slot(c.place));
        Act::Fulfil(Fulfil { commitment })
    }

    pub fn no_show(&mut self) -> Act {
        Act::NoShow(NoShow { commitment: self.commitment(is_booked) })
    }

    pub fn transfer(&mut self) -> Act {
        let commitment = self.commitment(|c| is_booked(c) || has_arrived(c));
        let mut candidates = self.candidates();
        let from = self.model.commitments.get(&commitment).map(|c| c.place);
        if let (Some(from), true) = (from, self.chance.once_in(4)) {
            candidates = vec![from];
        }
        let arrival_seconds = self.arrival_seconds();
        Act::Transfer(Transfer { commitment, candidates, arrival_seconds })
    }

    /// Generates a correction that usually matches the booking's status. May raise the feature
    /// level first.
    pub fn correct(&mut self) -> Act {
        if !self.model.level.supports(Feature::Corrections) && self.chance.once_in(4) {
            return Act::RaiseLevel(RaiseLevel { to: Feature::Corrections.level() });
        }
        let endings = [None, Some(Ending::Fulfilled), Some(Ending::NoShow)];
        let can_undo = self.model.level.supports(Feature::CancellationUndo);
        let undoes = self.chance.once_in(if can_undo { 3 } else { 40 });
        let ended = if undoes { Some(Ending::Cancelled) } else { self.chance.one_of(endings) };
        let stands = ended.map_or(Status::Arrived, Status::Ended);
        let commitment = self.commitment(|c| c.status == stands);
        Act::Correct(Correct { commitment, ended, reason: self.reason() })
    }

    /// Generates an exchange, usually of two patients in beds.
    pub fn exchange(&mut self) -> Act {
        let lies = |c: &Commitment| has_arrived(c) && matches!(c.place, Place::Bed(_));
        Act::Exchange(Exchange { one: self.commitment(lies), other: self.commitment(lies) })
    }

    /// Generates a death record. Most retract a death as a mistake, so that the scenario keeps its
    /// people.
    pub fn record_death(&mut self) -> Act {
        let dead = self.model.people.iter().filter(|(_, person)| person.dead);
        let dead: Vec<PersonId> = dead.map(|(id, _)| *id).collect();
        let person = self.chance.pick(&dead).filter(|_| !self.chance.once_in(8));
        let mistake = person.is_some() || self.chance.once_in(3);
        let person = person.unwrap_or_else(|| self.somebody());
        Act::RecordDeath(RecordDeath { person, mistake: mistake.then(|| self.reason()) })
    }

    pub fn dispute(&mut self) -> Act {
        let commitment = self.commitment(|c| is_booked(c) || has_arrived(c));
        Act::Dispute(Dispute { commitment, reason: self.reason() })
    }
}
