//! Swapping the beds or appointment times of two patients.

use crate::model::consent::law::Wish;
use crate::model::{Commitment, Model};
use ledger::model::{
    Added, Basis, BasisKind, CommitmentId, Deed, Ending, OfferAnswer, Place, Rare, Status,
};
use ledger::operations::Exchange;
use ledger::{Done, Granted, Refusal};

impl Model {
    pub(crate) fn exchange(&mut self, act: Exchange) -> Result<Done, Refusal> {
        if self.level.0 >= 6 && matches!(self.booked(act.one)?.place, Place::Slot(_)) {
            return self.exchange_hours(act);
        }
        let (one, other) = (self.lying(act.one)?, self.lying(act.other)?);
        if one.place == other.place {
            return Err(Refusal::SameWard);
        }
        let bases = [self.may_go(&one, other.place)?, self.may_go(&other, one.place)?];

        for (id, there) in [(act.one, &other), (act.other, &one)] {
            self.envelopes.remove(&id);
            self.change(id, |booking| {
                (booking.place, booking.number) = (there.place, there.number);
            });
        }
        for (id, basis) in [act.one, act.other].into_iter().zip(bases) {
            self.rest(id, basis);
            self.taken_over(id);
            self.has_a_bed(id);
        }
        Ok(Done::Plain)
    }

    fn exchange_hours(&mut self, act: Exchange) -> Result<Done, Refusal> {
        let alone = |id| {
            Some(self.upcoming(id)?)
                .filter(|one| one.joint.count == 1)
                .ok_or(Refusal::GrantedTogether)
        };
        let (one, other) = (alone(act.one)?, alone(act.other)?);
        if self.service_of(one.place) != self.service_of(other.place)
            || self.begins(one.place) == self.begins(other.place)
        {
            return Err(Refusal::NotExchangeable);
        }
        let (mut after, first) = (self.clone(), CommitmentId(self.next_commitment));
        for (id, was, there) in [(act.one, &one, &other), (act.other, &other, &one)] {
            let (place, overcapacity) = (there.place, there.rare.overcapacity.clone());
            let basis = self.may_go(was, place)?;
            self.comes_once(was.person, place, &[])?;
            let new = after.take(Commitment {
                place,
                fencing: self.revision,
                granted: self.moment,
                arrival_seconds: 0,
                person: self.patient(was.person)?.or(was.person),
                author: self.heir(was),
                rare: Rare { basis, overcapacity, transferred_from: Some(id), ..Rare::default() },
                ..was.clone()
            });
            after.moved(id, new);
            after.end(id, Ending::Transferred);
            after.link(id, new);
        }
        *self = after;
        Ok(Done::Granted(Granted { first, fencing: self.revision, legs: 2, choices: [0; _] }))
    }

    fn lying(&self, id: CommitmentId) -> Result<Commitment, Refusal> {
        let booking = self.booked(id)?;
        if matches!(booking.place, Place::Slot(_)) {
            return Err(Refusal::WrongKind);
        }
        if booking.status == Status::Arrived { Ok(booking) } else { Err(Refusal::NotArrived) }
    }

    /// Returns the legal basis on which a booking may move to `place`.
    pub(crate) fn may_go(
        &self,
        booking: &Commitment,
        place: Place,
    ) -> Result<Option<Basis>, Refusal> {
        let patient = self.patient(booking.person)?;
        self.is_alive(booking.person)?;
        let Some(person) = patient else { return Ok(None) };
        let carries =
            |basis: &Basis| [BasisKind::Emergency, BasisKind::Consent].contains(&basis.kind);
        let current = booking.rare.basis.filter(carries);
        let current = current.filter(|_| booking.rare.undecided.is_none());
        let basis = self.permit(person, &Wish { current, ..self.wish(place, Deed::Book, 0) })?;
        if basis.is_some() && self.author.is_none() {
            return Err(Refusal::RoleMissing);
        }
        self.room_beside(booking.rare.basis, basis)?;
        Ok(basis)
    }

    /// Updates the referral's accepted offer as if the new place had been offered.
    fn taken_over(&mut self, id: CommitmentId) {
        let booking = self.commitments[&id].clone();
        let Some(referral) = booking.rare.referral else { return };
        let service = self.service_of(booking.place);
        self.change_referral(referral, |referral| {
            let offers = referral.offers.iter_mut();
            for offer in offers.filter(|offer| offer.answer == OfferAnswer::Accepted) {
                offer.service = service.unwrap_or(offer.service);
                (offer.place, offer.basis) = (booking.place, Added(booking.rare.basis));
            }
        });
    }
}
