//! Exchanging the beds of two patients. Each bed keeps its number in its ward.

use crate::events::Happening;
use crate::model::{Added, Commitment, CommitmentId, Place, ServiceId};
use crate::state::Step;
use alloc::sync::Arc;

impl Step<'_> {
    /// Swaps the beds of two admitted patients.
    pub fn change_places(
        &mut self,
        (one, was): (CommitmentId, &Commitment),
        (other, were): (CommitmentId, &Commitment),
    ) {
        for (id, was, with, there) in [(one, was, other, were), (other, were, one, was)] {
            let (place, number, person) = (there.place, there.number, was.person);
            self.lie(id, place, number);
            let facility = self.facility_of(id);
            let exchanged = Happening::Exchanged { commitment: id, person, place, number, with };
            self.happened(facility, exchanged);
        }
    }

    /// Assigns a booking to this bed, replacing its occupant. Destroys the booking's envelope,
    /// which only the former facility could read.
    pub fn lie(&mut self, id: CommitmentId, place: Place, number: u64) {
        let Some(known) = self.state.commitments.get(id.0) else { return };
        let (former, before) = (known.place, known.number);
        self.shred(id);
        let (Place::Bed(from), Place::Bed(to)) = (former, place) else { return };
        self.in_ward(from, |live| {
            if live.get(&before) == Some(&id) {
                live.remove(&before);
            }
        });
        self.in_ward(to, |live| {
            live.insert(number, id);
        });
        self.state.commitments.update(id.0, |booking| {
            (booking.place, booking.number) = (place, number);
        });
    }

    /// Makes the patient's new service the one that accepted the referral, so that it owes the
    /// return.
    pub fn accepted_by_exchange(&mut self, id: CommitmentId) {
        let known = self.state.commitments.get(id.0);
        let Some((place, referral)) = known.and_then(|one| Some((one.place, one.referral()?)))
        else {
            return;
        };
        let (service, ..) = self.whereabouts(place);
        let basis = Added(self.crossing(id).map(|crossing| crossing.basis));
        self.state.change_referral(referral, |referral| {
            if let Some(offer) = referral.accepted_offer() {
                (offer.service, offer.place, offer.basis) = (service, place, basis);
            }
        });
    }

    fn in_ward(
        &mut self,
        service: ServiceId,
        change: impl FnOnce(&mut alloc::collections::BTreeMap<u64, CommitmentId>),
    ) {
        self.state.services.derive(u64::from(service.0), |service| {
            if let Some(ward) = &mut service.ward {
                change(Arc::make_mut(&mut ward.live));
            }
        });
    }
}
