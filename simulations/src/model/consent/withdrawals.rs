//! The commitments that depend on a legal basis, and what happens to them when it ends.

use crate::model::Model;
use crate::model::bookings::commitments::find_commitment;
use ledger::model::{
    Action, Basis, BasisKind, Channel, CommitmentId, Disposition, Ending, Moment, PersonId, Place,
    Role, Status,
};
use ledger::operations::{DecideBooking, ReviewBooking, RevokeConsent};
use ledger::{Done, Rejection};
use std::collections::BTreeSet;

impl Model {
    /// Returns the live commitments that depend on a legal basis, oldest first.
    #[must_use]
    pub fn commitments_on_basis(&self, kind: BasisKind, reference: u64) -> Vec<CommitmentId> {
        let same = |basis: Basis| basis.kind == kind && basis.reference == reference;
        let live = self.commitments.iter().filter(|(_, c)| c.status.is_live());
        live.filter(|(_, c)| c.extras.basis.is_some_and(same)).map(|(id, _)| *id).collect()
    }

    /// Returns a person's live bookings that lack a legal basis and wait for that person to keep or
    /// release them.
    #[must_use]
    pub fn undecided_bookings(&self, person: PersonId) -> BTreeSet<CommitmentId> {
        let waiting = self.commitments.iter().filter(|(_, c)| {
            let is_own = c.person.is_some_and(|id| self.resolve_person(id) == Ok(person));
            is_own && c.status.is_live() && c.extras.decision_deadline.is_some()
        });
        waiting.map(|(id, _)| *id).collect()
    }

    /// Sets a commitment's legal basis, so that it no longer waits for the patient's decision to
    /// keep or release it. If the basis is unchanged, its recorded policy version stays the same.
    pub(crate) fn set_basis(&mut self, id: CommitmentId, basis: Option<Basis>) {
        self.change_commitment(id, |commitment| {
            commitment.extras.decision_deadline = None;
            let basis_key = |basis: Option<Basis>| basis.map(|basis| (basis.kind, basis.reference));
            if basis_key(commitment.extras.basis) != basis_key(basis) {
                commitment.extras.basis = basis;
            }
        });
    }

    /// Sets a booking's legal basis to `Kept`, so that it stays valid although its earlier basis
    /// has ended.
    pub(crate) fn keep_booking(&mut self, id: CommitmentId) {
        let policy = self.policy().map(|(version, _)| version);
        let reference = self.commitments[&id].extras.basis.map_or(0, |lost| lost.reference);
        self.set_basis(id, Some(Basis { kind: BasisKind::Kept, reference, policy }));
    }

    /// Withdraws commitment `id` and those that were granted together with it, except any whose
    /// patient has arrived. Returns the number withdrawn.
    pub(crate) fn withdraw_group(&mut self, id: CommitmentId) -> u32 {
        let mut together = self.commitments[&id].group(id);
        together.retain(|member| {
            let status = self.commitments.get(member).map(|commitment| commitment.status);
            status == Some(Status::Held) || status == Some(Status::Booked)
        });
        together.iter().for_each(|member| self.end_commitment(*member, Ending::Withdrawn));
        together.len() as u32
    }

    /// Handles the end of a legal basis for all commitments that depend on it.
    pub(crate) fn on_basis_ended(
        &mut self,
        kind: BasisKind,
        reference: u64,
        disposition: Option<Disposition>,
    ) -> Done {
        let person = match kind {
            BasisKind::Consent => {
                self.consents.get(&ledger::model::ConsentId(reference)).map(|it| it.person)
            }
            BasisKind::JudicialOrder => {
                self.orders.get(&ledger::model::OrderId(reference)).map(|it| it.person)
            }
            _ => None,
        };
        let reservations =
            person.map_or(0, |person| self.recheck_reservations(person, |it| it.basis.is_some()));
        let dependants = self.commitments_on_basis(kind, reference);
        let mut released = if self.level.0 >= 10 { reservations } else { 0 };
        for id in &dependants {
            let booked = match self.commitments[id].status {
                Status::Booked => true,
                Status::Held => false,
                // The emergency was retracted, but a patient who has arrived keeps the place.
                // Change the legal basis to `Kept`, so that the emergency cannot be the basis of a
                // later transfer.
                Status::Arrived if kind == BasisKind::Emergency => {
                    self.keep_booking(*id);
                    continue;
                }
                Status::Arrived | Status::Ended(_) => continue,
            };
            let action = if booked { Action::Book } else { Action::Hold };
            match (self.recheck_basis_from(*id, action, None), disposition) {
                (Ok(other), _) => self.set_basis(*id, other),
                (Err(_), Some(Disposition::Keep)) if booked => self.keep_booking(*id),
                (Err(_), None) if booked => self.await_patient_decision(*id),
                (Err(_), _) => released += self.withdraw_group(*id),
            }
        }
        let live = dependants.iter().map(|id| &self.commitments[id]).filter(|c| c.status.is_live());
        let (waiting, remaining): (Vec<_>, Vec<_>) =
            live.partition(|commitment| commitment.extras.decision_deadline.is_some());
        let kept = remaining.len() as u32;
        let undecided = waiting.len() as u32;
        Done::Withdrawn { kept, released, undecided }
    }

    /// Marks a booking that lacks a legal basis as awaiting the patient's decision to keep or
    /// release it, until the policy's deadline.
    fn await_patient_decision(&mut self, id: CommitmentId) {
        let seconds = self.policies.last().map_or(0, |policy| policy.decide_seconds);
        let until = self.moment.plus_seconds(u64::from(seconds));
        self.change_commitment(id, |booking| booking.extras.decision_deadline = Some(until));
    }

    /// Returns the legal basis that an appointment will have when it starts, by the current policy
    /// and records. `None` means that the appointment will need no basis.
    fn basis_at_start(&self, id: CommitmentId) -> Result<Option<Basis>, Rejection> {
        let booking = &self.commitments[&id];
        let then = Self { moment: self.start_time(booking.place), ..self.clone() };
        let Ok(Some(person)) = then.patient_to_check(booking.person) else { return Ok(None) };
        match then.authorise(person, &then.commitment_access_request(id, Action::Receive))? {
            Some(found) => self.check_basis_limit(&found, 1).map(|()| Some(found)),
            None => Ok(None),
        }
    }

    fn is_covered_again(&self, id: CommitmentId) -> bool {
        let booking = &self.commitments[&id];
        self.level.0 >= 11
            && booking.status.is_live()
            && booking.extras.decision_deadline.is_some()
            && booking.extras.basis.is_none()
            && self.basis_at_start(id) == Ok(None)
    }

    /// Stops asking a person about the bookings that their coverage includes again.
    pub(crate) fn settle_covered_bookings(&mut self, person: PersonId) {
        for id in Vec::from_iter(self.commitments.keys().copied()) {
            let patient = self.commitments[&id].person.map(|it| self.resolve_person(it));
            if patient == Some(Ok(person)) && self.is_covered_again(id) {
                self.set_basis(id, None);
            }
        }
    }

    pub(crate) fn start_time(&self, place: Place) -> Moment {
        match place {
            Place::Bed(_) => Moment::ZERO,
            Place::Slot(slot) => self.agendas[&slot.agenda].slot_start(slot.index),
        }
    }

    pub(crate) fn review_booking(&mut self, operation: &ReviewBooking) -> Result<Done, Rejection> {
        if self.author.is_some_and(|member| !matches!(member.role, Role::Desk | Role::Operator)) {
            return Err(Rejection::RoleMissing);
        }
        let booking = find_commitment(self, operation.commitment)?;
        if self.is_covered_again(operation.commitment) {
            self.set_basis(operation.commitment, None);
            return Ok(Done::Empty);
        }
        let is_appointment =
            matches!(booking.place, Place::Slot(_)) && booking.status == Status::Booked;
        let own = booking.extras.basis.is_none() && booking.extras.decision_deadline.is_none();
        if !is_appointment || !own || self.start_time(booking.place) <= self.moment {
            return Err(Rejection::NothingToDecide);
        }
        match self.basis_at_start(operation.commitment) {
            Ok(None) => return Err(Rejection::NothingToDecide),
            Ok(found) => self.set_basis(operation.commitment, found),
            Err(_) => self.await_patient_decision(operation.commitment),
        }
        Ok(Done::Empty)
    }

    /// Checks that the caller may record a patient's decision through this channel.
    pub(crate) fn check_channel(
        &self,
        channel: Channel,
        witness: Option<u64>,
    ) -> Result<(), Rejection> {
        let own = channel == Channel::App || channel == Channel::Kiosk;
        match self.author.map(|author| author.role) {
            None | Some(Role::Auditor) => Err(Rejection::RoleMissing),
            Some(role) if own && role != Role::Citizen => Err(Rejection::RoleMissing),
            Some(_) if !own && witness.is_none() => Err(Rejection::WitnessMissing),
            Some(_) => Ok(()),
        }
    }

    pub(crate) fn revoke_consent(&mut self, operation: &RevokeConsent) -> Result<Done, Rejection> {
        self.check_channel(operation.channel, operation.witness)?;
        let now = self.moment;
        let person = self.consents.get(&operation.consent).map(|consent| consent.person);
        let dependants = self.commitments_on_basis(BasisKind::Consent, operation.consent.0);
        self.check_acts_for(Some(person.ok_or(Rejection::UnknownConsent)?), &dependants)?;
        let consent = self.consents.get_mut(&operation.consent).ok_or(Rejection::UnknownConsent)?;
        if consent.revoked != Moment::ZERO {
            return Err(Rejection::ConsentOver);
        }

        consent.revoked = now;
        self.withdraw_registrations(operation.consent);
        Ok(self.on_basis_ended(BasisKind::Consent, operation.consent.0, operation.bookings))
    }

    pub(crate) fn decide_booking(&mut self, operation: &DecideBooking) -> Result<Done, Rejection> {
        self.check_channel(operation.channel, operation.witness)?;
        let booking = find_commitment(self, operation.commitment)?;
        self.check_acts_for(booking.person, &[operation.commitment])?;
        if booking.extras.decision_deadline.is_none() {
            return Err(Rejection::NothingToDecide);
        }

        if operation.disposition == Disposition::Release {
            let released = self.withdraw_group(operation.commitment);
            return Ok(Done::Withdrawn { kept: 0, released, undecided: 0 });
        }
        self.keep_booking(operation.commitment);
        Ok(Done::Withdrawn { kept: 1, released: 0, undecided: 0 })
    }

    /// Handles a booking whose patient did not decide in time whether to keep it. If it has a legal
    /// basis by now, that basis is recorded. Otherwise, a booking whose earlier basis ended is kept
    /// or withdrawn as the policy's default says, and a booking that never had a basis stays.
    pub(crate) fn on_decision_timer(&mut self, id: CommitmentId) {
        if self.commitments[&id].extras.basis.is_none() {
            let found = self.basis_at_start(id).ok().flatten();
            return self.set_basis(id, found);
        }
        if let Ok(other) = self.recheck_basis(id, Action::Book) {
            return self.set_basis(id, other);
        }
        let default_disposition = self.policies.last().map(|policy| policy.default_disposition);
        if default_disposition == Some(Disposition::Keep) {
            self.keep_booking(id);
        } else {
            self.withdraw_group(id);
        }
    }
}
