//! Swapping the beds or appointment times of two patients.

use crate::model::consent::legal_basis::AccessRequest;
use crate::model::{Commitment, Model};
use ledger::model::{
    Action, Basis, BasisKind, CommitmentExtras, CommitmentId, Ending, OfferAnswer, Place, Status,
};
use ledger::operations::Exchange;
use ledger::{Done, Granted, Rejection};

impl Model {
    pub(crate) fn exchange_places(&mut self, operation: Exchange) -> Result<Done, Rejection> {
        if self.level.0 >= 6 && matches!(self.live_booking(operation.one)?.place, Place::Slot(_)) {
            return self.exchange_appointments(operation);
        }
        let first_booking = self.admitted_booking(operation.one)?;
        let other = self.admitted_booking(operation.other)?;
        if first_booking.place == other.place {
            return Err(Rejection::SameWard);
        }
        let bases = [
            self.basis_for_move(&first_booking, other.place)?,
            self.basis_for_move(&other, first_booking.place)?,
        ];

        for (id, target) in [(operation.one, &other), (operation.other, &first_booking)] {
            self.envelopes.remove(&id);
            self.change_commitment(id, |booking| {
                booking.place = target.place;
                booking.number = target.number;
            });
        }
        for (id, basis) in [operation.one, operation.other].into_iter().zip(bases) {
            self.set_basis(id, basis);
            self.update_accepted_offer(id);
            self.on_admitted(id);
        }
        Ok(Done::Empty)
    }

    fn exchange_appointments(&mut self, operation: Exchange) -> Result<Done, Rejection> {
        let alone = |id| {
            Some(self.upcoming_booking(id)?)
                .filter(|first_booking| first_booking.group_position.count == 1)
                .ok_or(Rejection::GrantedTogether)
        };
        let first_booking = alone(operation.one)?;
        let other = alone(operation.other)?;
        if self.service_of(first_booking.place) != self.service_of(other.place)
            || self.start_time(first_booking.place) == self.start_time(other.place)
        {
            return Err(Rejection::NotExchangeable);
        }
        let mut after = self.clone();
        let first = CommitmentId(self.next_commitment);
        for (id, was, target) in
            [(operation.one, &first_booking, &other), (operation.other, &other, &first_booking)]
        {
            let place = target.place;
            let overcapacity = target.extras.overcapacity.clone();
            let basis = self.basis_for_move(was, place)?;
            self.check_not_in_slot(was.person, place, &[])?;
            let new = after.insert_commitment(Commitment {
                place,
                fencing: self.revision,
                granted_at: self.moment,
                arrival_seconds: 0,
                person: self.patient_to_check(was.person)?.or(was.person),
                author: self.transfer_author(was),
                extras: CommitmentExtras {
                    basis,
                    overcapacity,
                    transferred_from: Some(id),
                    ..CommitmentExtras::default()
                },
                ..was.clone()
            });
            after.on_transferred(id, new);
            after.end_commitment(id, Ending::Transferred);
            after.link_successor(id, new);
        }
        for new in [first, CommitmentId(first.0 + 1)] {
            if self.level.0 >= 10 && after.commitments[&new].extras.series.is_none() {
                after.on_direct_booking(new);
            }
        }
        *self = after;
        Ok(Done::Granted(Granted { first, fencing: self.revision, items: 2, choices: [0; _] }))
    }

    fn admitted_booking(&self, id: CommitmentId) -> Result<Commitment, Rejection> {
        let booking = self.live_booking(id)?;
        if matches!(booking.place, Place::Slot(_)) {
            return Err(Rejection::WrongKind);
        }
        if booking.status == Status::Arrived { Ok(booking) } else { Err(Rejection::NotArrived) }
    }

    /// Returns the legal basis that a moved booking keeps. A consent whose only evidence is a staff
    /// statement covers just one booking, and the moved booking must count as that same one.
    pub(super) fn carried_basis(&self, booking: &Commitment) -> Option<Basis> {
        let basis = booking.extras.basis?;
        let referral = booking.extras.referral.and_then(|id| self.referrals.get(&id));
        let carries = match basis.kind {
            BasisKind::Emergency => {
                referral.is_none_or(|it| it.incident().is_none() || self.is_emergency_referral(it))
            }
            kind => kind == BasisKind::Consent,
        };
        (carries && booking.extras.decision_deadline.is_none()).then_some(basis)
    }

    /// Returns the legal basis on which a booking may move to `place`.
    pub(crate) fn basis_for_move(
        &self,
        booking: &Commitment,
        place: Place,
    ) -> Result<Option<Basis>, Rejection> {
        let patient = self.patient_to_check(booking.person)?;
        self.check_alive(booking.person)?;
        let Some(person) = patient else { return Ok(None) };
        let current_basis = self.carried_basis(booking);
        let basis = self.authorise(
            person,
            &AccessRequest { current_basis, ..self.access_request(place, Action::Book, 0) },
        )?;
        if basis.is_some() && self.author.is_none() {
            return Err(Rejection::RoleMissing);
        }
        self.check_basis_change(booking.extras.basis, basis)?;
        Ok(basis)
    }

    /// If booking `id` belongs to a referral, updates that referral's accepted offer to the
    /// booking's current place and legal basis, as if that place had been offered.
    fn update_accepted_offer(&mut self, id: CommitmentId) {
        let booking = self.commitments[&id].clone();
        let Some(referral) = booking.extras.referral else { return };
        let service = self.service_of(booking.place);
        self.change_referral(referral, |referral| {
            let offers = referral.offers.iter_mut();
            for offer in offers.filter(|offer| offer.answer == OfferAnswer::Accepted) {
                offer.service = service.unwrap_or(offer.service);
                offer.place = booking.place;
                offer.basis = booking.extras.basis;
            }
        });
    }
}
