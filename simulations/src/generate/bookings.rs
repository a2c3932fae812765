//! Generates holds, bookings and the operations on them.

use super::draft::{CommandDraft, has_arrived, is_booked, is_held};
use super::referrals::routing_decision;
use crate::model::Commitment;
use ledger::Operation;
use ledger::limits::{
    ARRIVAL_SECONDS_MAX, CANDIDATES_MAX, HOLD_ITEMS_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN,
};
use ledger::model::{
    CommitmentId, Ending, Feature, Moment, PersonId, Place, RankedCandidate, Revision, Status,
    Triage,
};
use ledger::operations::{
    Arrive, Cancel, Confirm, Correct, Discharge, Dispute, Exchange, Extend, Fulfil, Hold, HoldItem,
    HoldOrBook, NoShow, RaiseLevel, RecordDeath, Release, Routes, Transfer,
};

impl CommandDraft<'_> {
    pub fn hold(&mut self) -> Operation {
        let items = match self.rng.below(50) {
            0 => 0,
            1 => HOLD_ITEMS_MAX + 1,
            2..8 => 2,
            8 => 3,
            _ => 1,
        };
        let mut items: Vec<_> = (0..items).map(|_| HoldItem::new(self.candidates())).collect();
        if items.len() > 1 && self.rng.once_in(3) {
            items[1] = items[0].clone();
        }
        let over_capacity = self.rng.once_in(25);
        Operation::Hold(Hold {
            items: items.into(),
            terms: self.terms(),
            arrival_seconds: self.arrival_seconds(),
            person: self.optional_person(),
            overcapacity: over_capacity.then(|| self.reason()),
            triage: self.triage(),
            request_consent: self.rng.once_in(4),
            allow_conflict: (self.model.level.0 > 3 && self.rng.once_in(2)).then_some(true),
            agreed: (self.model.level.supports(Feature::DirectTransfers) && self.rng.once_in(6))
                .then_some(self.model.moment),
            summary: self.initial_summary(),
            visit: None,
        })
    }

    /// Generates an optional triage level. It has no effect unless the policy has an emergency
    /// rule.
    fn triage(&mut self) -> Option<Triage> {
        let level = self.rng.below(12);
        u8::try_from(level).ok().and_then(Triage::from_number)
    }

    /// Generates candidate places, usually one or two.
    fn candidates(&mut self) -> Vec<Place> {
        let count = match self.rng.below(60) {
            0 => 0,
            1 => return vec![self.pick_place(); CANDIDATES_MAX + 1],
            2..20 => 2,
            20..24 => 4,
            _ => 1,
        };
        (0..count).map(|_| self.pick_place()).collect()
    }

    fn terms(&mut self) -> HoldOrBook {
        if self.rng.once_in(3) {
            return HoldOrBook::Book;
        }
        let usual = self.rng.once_in(6);
        HoldOrBook::Hold { seconds: if usual { 0 } else { self.hold_seconds() } }
    }

    fn hold_seconds(&mut self) -> u32 {
        match self.rng.below(40) {
            0 => HOLD_SECONDS_MIN - 1,
            1 => HOLD_SECONDS_MAX + 1,
            2 => HOLD_SECONDS_MAX,
            3..8 => HOLD_SECONDS_MIN,
            _ => self.rng.one_of([10, 60, 300]),
        }
    }

    fn arrival_seconds(&mut self) -> u32 {
        self.rng.one_of([0, 0, 1, 60, 600, 3_600, 3_600, ARRIVAL_SECONDS_MAX])
            + u32::from(self.rng.once_in(30)) * (ARRIVAL_SECONDS_MAX + 1)
    }

    pub fn optional_person(&mut self) -> Option<PersonId> {
        (!self.rng.once_in(5)).then(|| self.random_person())
    }

    /// Returns a commitment's fencing token, or occasionally a wrong one.
    fn fencing_token(&mut self, commitment: CommitmentId) -> Revision {
        let current = self.model.commitments.get(&commitment).map_or(0, |c| c.fencing.0);
        Revision(if self.rng.once_in(10) { current + 1 } else { current })
    }

    pub fn confirm(&mut self) -> Operation {
        let commitment = self.pick_commitment(is_held);
        Operation::Confirm(Confirm { commitment, fencing: self.fencing_token(commitment) })
    }

    pub fn release(&mut self) -> Operation {
        let commitment = self.pick_commitment(is_held);
        Operation::Release(Release { commitment, fencing: self.fencing_token(commitment) })
    }

    pub fn extend(&mut self) -> Operation {
        let commitment = self.pick_commitment(is_held);
        let fencing = self.fencing_token(commitment);
        let seconds = self.hold_seconds();
        Operation::Extend(Extend { commitment, fencing, seconds })
    }

    pub fn cancel(&mut self) -> Operation {
        Operation::Cancel(Cancel { commitment: self.pick_commitment(is_booked) })
    }

    pub fn arrive(&mut self) -> Operation {
        let mut arrive = Arrive::now(self.pick_commitment(is_booked));
        if self.model.level.0 >= 11 && self.rng.once_in(6) {
            let ago = self.rng.one_of([1, 200, 4_000]);
            arrive.time = Some(Moment::from_seconds(self.now.seconds().saturating_sub(ago)));
        }
        Operation::Arrive(arrive)
    }

    pub fn discharge(&mut self) -> Operation {
        let in_bed = |place| matches!(place, Place::Bed(_));
        let commitment = self.pick_commitment(|c| has_arrived(c) && in_bed(c.place));
        let mut discharge = Discharge::now(commitment);
        if self.model.level.0 >= 12 && self.rng.once_in(4) {
            let ago = self.rng.one_of([1, 200, 4_000, 400_000]);
            discharge.time = Some(Moment::from_seconds(self.now.seconds().saturating_sub(ago)));
        }
        Operation::Discharge(discharge)
    }

    pub fn fulfil(&mut self) -> Operation {
        let in_slot = |place| matches!(place, Place::Slot(_));
        let commitment = self.pick_commitment(|c| has_arrived(c) && in_slot(c.place));
        Operation::Fulfil(Fulfil { commitment })
    }

    pub fn no_show(&mut self) -> Operation {
        Operation::NoShow(NoShow { commitment: self.pick_commitment(is_booked) })
    }

    pub fn transfer(&mut self) -> Operation {
        let commitment = self.pick_commitment(|c| is_booked(c) || has_arrived(c));
        let mut candidates = self.candidates();
        let from = self.model.commitments.get(&commitment).map(|c| c.place);
        if let (Some(from), true) = (from, self.rng.once_in(4)) {
            candidates = vec![from];
        }
        let arrival_seconds = self.arrival_seconds();

        let row = routing_decision(1).rows[0];
        let rows = candidates.iter().filter_map(|place| match *place {
            Place::Bed(service) => Some(RankedCandidate { service, ..row }),
            Place::Slot(_) => None,
        });
        let is_supported = self.model.level.supports(Feature::TransferTravel);
        let routes = is_supported.then(|| Routes { rows: rows.collect() });
        Operation::Transfer(Transfer {
            commitment,
            candidates,
            arrival_seconds,
            routes,
            options: None,
        })
    }

    /// Generates a `Correct` operation, which undoes an arrival or ending that was recorded by
    /// mistake. It usually targets a booking that has arrived or ended. If the feature level does
    /// not support corrections yet, sometimes returns an operation that raises the level instead.
    pub fn correct_booking(&mut self) -> Operation {
        if !self.model.level.supports(Feature::Corrections) && self.rng.once_in(4) {
            return Operation::RaiseLevel(RaiseLevel { to: Feature::Corrections.level() });
        }
        let endings = [None, Some(Ending::Fulfilled), Some(Ending::NoShow)];
        let can_undo = self.model.level.supports(Feature::CancellationUndo);
        let undoes = self.rng.once_in(if can_undo { 3 } else { 40 });
        let ended = if undoes { Some(Ending::Cancelled) } else { self.rng.one_of(endings) };
        let status = ended.map_or(Status::Arrived, Status::Ended);
        let commitment = self.pick_commitment(|c| c.status == status);
        Operation::Correct(Correct { commitment, ended, reason: self.reason() })
    }

    /// Generates an operation that swaps two patients' places, usually their beds.
    pub fn exchange_places(&mut self) -> Operation {
        let is_in_bed = |c: &Commitment| has_arrived(c) && matches!(c.place, Place::Bed(_));
        Operation::Exchange(Exchange {
            one: self.pick_commitment(is_in_bed),
            other: self.pick_commitment(is_in_bed),
        })
    }

    /// Generates a `RecordDeath` operation. Most of these retract an earlier death as a mistake, so
    /// that the scenario does not run out of living people.
    pub fn record_death(&mut self) -> Operation {
        let dead: Vec<PersonId> =
            self.model.people.iter().filter(|(_, person)| person.dead).map(|(id, _)| *id).collect();
        let person = self.rng.pick(&dead).filter(|_| !self.rng.once_in(8));
        let mistake = person.is_some() || self.rng.once_in(3);
        let person = person.unwrap_or_else(|| self.random_person());
        Operation::RecordDeath(RecordDeath { person, mistake: mistake.then(|| self.reason()) })
    }

    pub fn dispute(&mut self) -> Operation {
        let commitment = self.pick_commitment(|c| is_booked(c) || has_arrived(c));
        Operation::Dispute(Dispute { commitment, reason: self.reason() })
    }
}
