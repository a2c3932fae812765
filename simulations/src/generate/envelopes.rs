//! Generates envelope and disclosure operations.

use super::catalogue::clues;
use super::draft::{CommandDraft, is_booked};
use ledger::Operation;
use ledger::model::{CommitmentId, Fingerprint, Sealed};
use ledger::operations::{
    AttachEnvelope, Disclose, PublishEnvelopeKey, ReleaseEnvelope, ShredEnvelope,
};

impl CommandDraft<'_> {
    pub fn attach_envelope(&mut self) -> Operation {
        let allow_anonymous = self.rng.once_in(6);
        let commitment =
            self.pick_commitment(|c| is_booked(c) && (allow_anonymous || c.person.is_some()));
        let bytes = vec![self.rng.below(256) as u8; self.rng.between(1, 40) as usize];
        let sealed = Sealed::new(&bytes).expect("the envelope's size is within limits");
        let sealed_to = (!self.rng.once_in(4)).then(|| self.pick_facility_key(commitment));
        Operation::AttachEnvelope(AttachEnvelope {
            commitment,
            hash: [bytes[0]; 32],
            sealed,
            sealed_to,
        })
    }

    /// Picks the fingerprint of an envelope encryption key, usually of a key that the facility of
    /// booking `id` has published.
    fn pick_facility_key(&mut self, id: CommitmentId) -> Fingerprint {
        let place = self.model.commitments.get(&id).map(|booking| booking.place);
        let service = place
            .and_then(|place| self.model.service_of(place))
            .and_then(|id| self.model.services.get(&id));
        let facility = service.and_then(|service| self.model.facilities.get(&service.facility));
        let keys = facility.map_or(&[][..], |facility| &facility.envelope_keys);
        let published = self.rng.pick(keys).map(|key| key.fingerprint);
        let any = self.rng.once_in(8);
        match published {
            Some(fingerprint) if !any => fingerprint,
            _ => self.fingerprint(),
        }
    }

    /// Picks one of ten key fingerprints. Ten is slightly more than the number of envelope keys
    /// that a facility can have at once, so that this limit is reached.
    fn fingerprint(&mut self) -> Fingerprint {
        Fingerprint([self.rng.below(10) as u8; 8])
    }

    pub fn publish_envelope_key(&mut self) -> Operation {
        let facility = self.pick_facility();
        let fingerprint = self.fingerprint();
        let clues = clues(facility.0);
        let public = [fingerprint.0[0]; 32];
        Operation::PublishEnvelopeKey(PublishEnvelopeKey { facility, clues, public, fingerprint })
    }

    /// Picks a booking, often one with an envelope.
    fn booking_with_envelope(&mut self) -> CommitmentId {
        let live = |id: &CommitmentId| {
            self.model.commitments.get(id).is_some_and(|booking| booking.status.is_live())
        };
        let enveloped: Vec<_> =
            self.model.envelopes.keys().filter(|id| live(id)).copied().collect();
        let any = self.rng.once_in(2);
        match self.rng.pick(&enveloped) {
            Some(id) if !any => id,
            _ => self.pick_commitment(is_booked),
        }
    }

    pub fn release_envelope(&mut self) -> Operation {
        Operation::ReleaseEnvelope(ReleaseEnvelope { commitment: self.booking_with_envelope() })
    }

    pub fn shred_envelope(&mut self) -> Operation {
        Operation::ShredEnvelope(ShredEnvelope { commitment: self.booking_with_envelope() })
    }

    pub fn disclose(&mut self) -> Operation {
        let institution = (!self.rng.once_in(6)).then(|| self.institution());
        let purpose = self.base_purpose();
        Operation::Disclose(Disclose { person: self.random_person(), institution, purpose })
    }
}
