//! What rests on a right, and what becomes of it when the right is gone.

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
    /// The live commitments that rest on a right, oldest first.
    #[must_use]
    pub fn resting_on(&self, kind: BasisKind, reference: u64) -> Vec<CommitmentId> {
        let same = |basis: Basis| basis.kind == kind && basis.reference == reference;
        let live = self.commitments.iter().filter(|(_, c)| c.status.is_live());
        live.filter(|(_, c)| c.rare.basis.is_some_and(same)).map(|(id, _)| *id).collect()
    }

    /// The live bookings that wait for a person's word.
    #[must_use]
    pub fn undecided_of(&self, person: PersonId) -> BTreeSet<CommitmentId> {
        let waiting = self.commitments.iter().filter(|(_, c)| {
            let theirs = c.person.is_some_and(|id| self.who(id) == Ok(person));
            theirs && c.status.is_live() && c.rare.undecided.is_some()
        });
        waiting.map(|(id, _)| *id).collect()
    }

    /// A commitment rests on this from now on, and waits for nobody's word. What stays the same
    /// keeps the policy that was cited.
    pub(crate) fn rest(&mut self, id: CommitmentId, basis: Option<Basis>) {
        self.change(id, |commitment| {
            commitment.rare.undecided = None;
            let right = |basis: Option<Basis>| basis.map(|basis| (basis.kind, basis.reference));
            if right(commitment.rare.basis) != right(basis) {
                commitment.rare.basis = basis;
            }
        });
    }

    /// The person's word is what a booking stands by from now on.
    pub(crate) fn keep(&mut self, id: CommitmentId) {
        let policy = self.policy().map(|(version, _)| version);
        let reference = self.commitments[&id].rare.basis.map_or(0, |lost| lost.reference);
        self.rest(id, Some(Basis { kind: BasisKind::Kept, reference, policy }));
    }

    /// Gives up what was granted together, but for who is there; how many that were.
    pub(crate) fn give_up(&mut self, id: CommitmentId) -> u32 {
        let mut together = self.commitments[&id].together(id);
        together.retain(|one| {
            let status = self.commitments.get(one).map(|commitment| commitment.status);
            status == Some(Status::Held) || status == Some(Status::Booked)
        });
        together.iter().for_each(|one| self.end(*one, Ending::Withdrawn));
        together.len() as u32
    }

    /// A right is gone.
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
                // Who is there stays, and takes nothing along from an emergency that was none.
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

    /// A booking waits for its person's word, as long as policy says.
    fn ask_what_becomes(&mut self, id: CommitmentId) {
        let seconds = self.policies.last().map_or(0, |policy| policy.decide_seconds);
        let until = self.moment.plus_seconds(u64::from(seconds));
        self.change(id, |booking| booking.rare.undecided = Some(until));
    }

    /// What will open the door when an appointment begins, as the law is now and with what was said
    /// until now: nothing is needed, or this, or there is nothing that would.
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

    /// Whether somebody's word may come this way.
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

    /// Nobody said what becomes of a booking: policy does, unless something permits it by now.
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
