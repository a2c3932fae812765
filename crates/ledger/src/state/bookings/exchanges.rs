//! Exchanging the beds of two patients. The two bookings swap both their wards and their commitment
//! numbers in those wards.

use crate::events::EventKind;
use crate::model::{Commitment, CommitmentId, Ending, Place, ServiceId};
use crate::state::ApplyContext;
use alloc::sync::Arc;

impl ApplyContext<'_> {
    /// Swaps the beds of two admitted patients.
    pub fn swap_beds(
        &mut self,
        (first, booking): (CommitmentId, &Commitment),
        (other, other_booking): (CommitmentId, &Commitment),
    ) {
        for (id, booking, with, target) in
            [(first, booking, other, other_booking), (other, other_booking, first, booking)]
        {
            let place = target.place;
            let number = target.number;
            let person = booking.person;
            let provided = self.provided_care(id, Ending::Transferred);
            self.assign_bed(id, place, number);
            let facility = self.facility_of(id);
            let exchanged =
                EventKind::Exchanged { commitment: id, person, place, number, with, provided };
            self.emit(facility, exchanged);
        }
    }

    /// Moves a booking to the ward `place`, where it takes over the commitment number `number` from
    /// another booking. Destroys the booking's envelope (the encrypted patient identity), which
    /// only the former facility could read.
    pub fn assign_bed(&mut self, id: CommitmentId, place: Place, number: u64) {
        let Some(record) = self.state.commitments.get(id.0) else { return };
        let former = record.place;
        let former_number = record.number;
        self.destroy_envelope(id);
        let (Place::Bed(from), Place::Bed(to)) = (former, place) else { return };
        self.update_ward_index(from, |live| {
            if live.get(&former_number) == Some(&id) {
                live.remove(&former_number);
            }
        });
        self.update_ward_index(to, |live| {
            live.insert(number, id);
        });
        self.state.commitments.update(id.0, |booking| {
            booking.place = place;
            booking.number = number;
        });
    }

    /// After a bed exchange, records the patient's new service as the one that accepted the
    /// referral, so that this service must refer the patient back.
    pub fn reassign_accepted_offer(&mut self, id: CommitmentId) {
        let record = self.state.commitments.get(id.0);
        let Some((place, referral)) =
            record.and_then(|first| Some((first.place, first.referral()?)))
        else {
            return;
        };
        let (service, ..) = self.locate_place(place);
        let basis = self.crossing(id).map(|crossing| crossing.basis);
        self.state.update_referral(referral, |referral| {
            if let Some(offer) = referral.accepted_offer() {
                offer.service = service;
                offer.place = place;
                offer.basis = basis;
            }
        });
    }

    fn update_ward_index(
        &mut self,
        service: ServiceId,
        change: impl FnOnce(&mut alloc::collections::BTreeMap<u64, CommitmentId>),
    ) {
        self.state.services.update_derived(u64::from(service.0), |service| {
            if let Some(ward) = &mut service.ward {
                change(Arc::make_mut(&mut ward.live));
            }
        });
    }
}
