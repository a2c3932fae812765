//! The commitments that depend on a legal basis, and what happens to them when it ends.

use crate::model::Model;
use crate::model::bookings::commitments::known;
use ledger::model::{
    Basis, BasisKind, Channel, CommitmentId, Deed, Disposal, Ending, Moment, PersonId, Place, Role,
    Status,
};
use ledger::operations::{DecideBooking, ReviewBooking, RevokeConsent};
use ledger::{Done, Refusal};
use std::collections::BTreeSet;

impl Model {
    /// Returns the live commitments that depend on a legal basis, oldest first.
    #[must_use]
    pub fn resting_on(&self, kind: BasisKind, reference: u64) -> Vec<CommitmentId> {
        let same = |basis: Basis| basis.kind == kind && basis.reference == reference;
        let live = self.commitments.iter().filter(|(_, c)| c.status.is_live());
        live.filter(|(_, c)| c.rare.basis.is_some_and(same)).map(|(id, _)| *id).collect()
    }

    /// Returns the live bookings that await a person's decision.
    #[must_use]
    pub fn undecided_of(&self, person: PersonId) -> BTreeSet<CommitmentId> {
        let waiting = self.commitments.iter().filter(|(_, c)| {
            let theirs = c.person.is_some_and(|id| self.who(id) == Ok(person));
            theirs && c.status.is_live() && c.rare.undecided.is_some()
        });
        waiting.map(|(id, _)| *id).collect()
    }

    /// Sets a commitment's legal basis and clears any pending decision. An unchanged basis keeps
    /// its policy version.
    pub(crate) fn rest(&mut self, id: CommitmentId, basis: Option<Basis>) {
        self.change(id, |commitment| {
            commitment.rare.undecided = None;
            let right = |basis: Option<Basis>| basis.map(|basis| (basis.kind, basis.reference));
            if right(commitment.rare.basis) != right(basis) {
                commitment.rare.basis = basis;
            }
        });
    }

    /// Keeps a booking on the basis of the patient's decision.
    pub(crate) fn keep(&mut self, id: CommitmentId) {
        let policy = self.policy().map(|(version, _)| version);
        let reference = self.commitments[&id].rare.basis.map_or(0, |lost| lost.reference);
        self.rest(id, Some(Basis { kind: BasisKind::Kept, reference, policy }));
    }

    /// Withdraws a commitment's group, except members whose patient has arrived. Returns the number
    /// withdrawn.
    pub(crate) fn give_up(&mut self, id: CommitmentId) -> u32 {
        let mut together = self.commitments[&id].together(id);
        together.retain(|one| {
            let status = self.commitments.get(one).map(|commitment| commitment.status);
            status == Some(Status::Held) || status == Some(Status::Booked)
        });
        together.iter().for_each(|one| self.end(*one, Ending::Withdrawn));
        together.len() as u32
    }

    /// Handles the end of a legal basis for all commitments that depend on it.
    pub(crate) fn lose(
        &mut self,
        kind: BasisKind,
        reference: u64,
        disposal: Option<Disposal>,
    ) -> Done {
        let resting = self.resting_on(kind, reference);
        let mut released = 0;
        for id in &resting {
            let booked = match self.commitments[id].status {
                Status::Booked => true,
                Status::Held => false,
                // A patient who has arrived stays, but the retracted emergency cannot carry over to
                // a transfer.
                Status::Arrived if kind == BasisKind::Emergency => {
                    self.keep(*id);
                    continue;
                }
                Status::Arrived | Status::Ended(_) => continue,
            };
            let deed = if booked { Deed::Book } else { Deed::Hold };
            match (self.goes_on_from(*id, deed, None), disposal) {
                (Ok(other), _) => self.rest(*id, other),
                (Err(_), Some(Disposal::Keep)) if booked => self.keep(*id),
                (Err(_), None) if booked => self.ask_what_becomes(*id),
                (Err(_), _) => released += self.give_up(*id),
            }
        }
        let live = resting.iter().map(|id| &self.commitments[id]).filter(|c| c.status.is_live());
        let (waiting, standing): (Vec<_>, Vec<_>) =
            live.partition(|commitment| commitment.rare.undecided.is_some());
        let (kept, undecided) = (standing.len() as u32, waiting.len() as u32);
        Done::Withdrawn { kept, released, undecided }
    }

    /// Makes a booking await the patient's decision for as long as the policy allows.
    fn ask_what_becomes(&mut self, id: CommitmentId) {
        let seconds = self.policies.last().map_or(0, |policy| policy.decide_seconds);
        let until = self.moment.plus_seconds(u64::from(seconds));
        self.change(id, |booking| booking.rare.undecided = Some(until));
    }

    /// Returns the legal basis that an appointment will have when it starts, by the current policy
    /// and records. `None` means that it needs none.
    fn day_decides(&self, id: CommitmentId) -> Result<Option<Basis>, Refusal> {
        let booking = &self.commitments[&id];
        let then = Self { moment: self.begins(booking.place), ..self.clone() };
        let Ok(Some(person)) = then.patient(booking.person) else { return Ok(None) };
        match then.permit(person, &then.wish_of(id, Deed::Receive))? {
            Some(right) => self.room_on(&right, 1).map(|()| Some(right)),
            None => Ok(None),
        }
    }

    pub(crate) fn begins(&self, place: Place) -> Moment {
        match place {
            Place::Bed(_) => Moment::ZERO,
            Place::Slot(slot) => self.agendas[&slot.agenda].begins(slot.index),
        }
    }

    pub(crate) fn review_booking(&mut self, act: &ReviewBooking) -> Result<Done, Refusal> {
        if self.author.is_some_and(|one| !matches!(one.role, Role::Desk | Role::Operator)) {
            return Err(Refusal::RoleMissing);
        }
        let booking = known(self, act.commitment)?;
        let comes = matches!(booking.place, Place::Slot(_)) && booking.status == Status::Booked;
        let own = booking.rare.basis.is_none() && booking.rare.undecided.is_none();
        if !comes || !own || self.begins(booking.place) <= self.moment {
            return Err(Refusal::NothingToDecide);
        }
        match self.day_decides(act.commitment) {
            Ok(None) => return Err(Refusal::NothingToDecide),
            Ok(right) => self.rest(act.commitment, right),
            Err(_) => self.ask_what_becomes(act.commitment),
        }
        Ok(Done::Plain)
    }

    /// Checks that the caller may record a patient's decision through this channel.
    pub(crate) fn heard(&self, channel: Channel, witness: Option<u64>) -> Result<(), Refusal> {
        let own = channel == Channel::App || channel == Channel::Kiosk;
        match self.author.map(|author| author.role) {
            None | Some(Role::Auditor) => Err(Refusal::RoleMissing),
            Some(role) if own && role != Role::Citizen => Err(Refusal::RoleMissing),
            Some(_) if !own && witness.is_none() => Err(Refusal::WitnessMissing),
            Some(_) => Ok(()),
        }
    }

    pub(crate) fn revoke_consent(&mut self, act: &RevokeConsent) -> Result<Done, Refusal> {
        self.heard(act.channel, act.witness)?;
        let now = self.moment;
        let person = self.consents.get(&act.consent).map(|consent| consent.person);
        let resting = self.resting_on(BasisKind::Consent, act.consent.0);
        self.word_of(Some(person.ok_or(Refusal::UnknownConsent)?), &resting)?;
        let consent = self.consents.get_mut(&act.consent).ok_or(Refusal::UnknownConsent)?;
        if consent.revoked != Moment::ZERO {
            return Err(Refusal::ConsentOver);
        }

        consent.revoked = now;
        Ok(self.lose(BasisKind::Consent, act.consent.0, act.bookings))
    }

    pub(crate) fn decide_booking(&mut self, act: &DecideBooking) -> Result<Done, Refusal> {
        self.heard(act.channel, act.witness)?;
        let booking = known(self, act.commitment)?;
        self.word_of(booking.person, &[act.commitment])?;
        if booking.rare.undecided.is_none() {
            return Err(Refusal::NothingToDecide);
        }

        if act.disposal == Disposal::Release {
            let released = self.give_up(act.commitment);
            return Ok(Done::Withdrawn { kept: 0, released, undecided: 0 });
        }
        self.keep(act.commitment);
        Ok(Done::Withdrawn { kept: 1, released: 0, undecided: 0 })
    }

    /// Handles a decision that timed out: the policy's default applies, unless there is a legal
    /// basis by now.
    pub(crate) fn undecided_due(&mut self, id: CommitmentId) {
        if self.commitments[&id].rare.basis.is_none() {
            let right = self.day_decides(id).ok().flatten();
            return self.rest(id, right);
        }
        if let Ok(other) = self.goes_on(id, Deed::Book) {
            return self.rest(id, other);
        }
        let says = self.policies.last().map(|policy| policy.undecided);
        if says == Some(Disposal::Keep) {
            self.keep(id);
        } else {
            self.give_up(id);
        }
    }
}
