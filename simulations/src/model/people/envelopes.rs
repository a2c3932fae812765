//! Envelopes with a patient's identifying data (attach, release, shred), and disclosures.

use crate::model::Model;
use ledger::limits::ENVELOPE_KEYS_PER_FACILITY_MAX;
use ledger::model::{
    Author, BasisKind, CommitmentId, Deed, Envelope, EnvelopeKey, Feature, Purpose, Role,
};
use ledger::operations::{
    AttachEnvelope, Disclose, PublishEnvelopeKey, ReleaseEnvelope, ShredEnvelope,
};
use ledger::{Done, Refusal};

impl Model {
    /// Checks that documents about a booking's patient may be disclosed to its facility now.
    fn may_show(&self, id: CommitmentId) -> Result<(), Refusal> {
        let booking = &self.commitments[&id];
        let person = self.who(booking.person.ok_or(Refusal::PersonMissing)?)?;
        let institution = self.wish(booking.place, Deed::Disclose, 0).institution;
        let purpose = Purpose::ReferralDocuments;
        let rare = &booking.rare;
        // An emergency allows opening the envelope of its own booking.
        let emergency = rare.basis.is_some_and(|basis| basis.kind == BasisKind::Emergency);
        let opens =
            emergency && rare.undecided.is_none() && self.level.supports(Feature::OwnershipChecks);
        let right = self.permitted(person, institution, Deed::Disclose, purpose);
        if opens { Ok(()) } else { right.map(drop) }
    }

    pub(crate) fn attach_envelope(&mut self, act: &AttachEnvelope) -> Result<Done, Refusal> {
        let booking = self.booked(act.commitment)?;
        if booking.person.is_none() {
            return Err(Refusal::PersonMissing);
        }
        self.may_show(act.commitment)?;
        if let Some(key) = act.sealed_to.0 {
            let service = self.service_of(booking.place).and_then(|id| self.services.get(&id));
            let facility = service.and_then(|service| self.facilities.get(&service.facility));
            let theirs = facility.map_or(&[][..], |facility| &facility.envelope_keys);
            if theirs.iter().all(|one| one.fingerprint != key) {
                return Err(Refusal::WrongEnvelopeKey);
            }
        }

        let (hash, sealed) = (act.hash, act.sealed.clone());
        let envelope = Envelope { hash, sealed, attached: self.moment, releases: 0 };
        self.envelopes.insert(act.commitment, envelope);
        Ok(Done::Plain)
    }

    pub(crate) fn publish_envelope_key(
        &mut self,
        act: &PublishEnvelopeKey,
    ) -> Result<Done, Refusal> {
        self.acting(&[Role::Facility, Role::Operator])?;
        let mut keys = self.open_facility(act.facility)?.envelope_keys.clone();
        let PublishEnvelopeKey { facility, clues, public, fingerprint } = *act;
        if keys.last().map(|newest| newest.fingerprint) != Some(fingerprint) {
            keys.retain(|known| known.fingerprint != fingerprint);
            keys.push(EnvelopeKey { clues, public, fingerprint, since: self.moment });
            let forgotten = keys.len().saturating_sub(ENVELOPE_KEYS_PER_FACILITY_MAX);
            keys.drain(..forgotten);
            self.facilities.entry(facility).and_modify(|known| known.envelope_keys = keys);
            self.catalogue_revision = self.revision;
        }
        Ok(Done::Plain)
    }

    pub(crate) fn release_envelope(&mut self, act: &ReleaseEnvelope) -> Result<Done, Refusal> {
        if self.author.map(|author| author.role) != Some(Role::Facility) {
            return Err(Refusal::RoleMissing);
        }
        if self.booked(act.commitment)?.person.is_none() {
            return Err(Refusal::PersonMissing);
        }
        if !self.envelopes.contains_key(&act.commitment) {
            return Err(Refusal::NoEnvelope);
        }
        self.may_show(act.commitment)?;

        if let Some(envelope) = self.envelopes.get_mut(&act.commitment) {
            envelope.releases += 1;
        }
        Ok(Done::Plain)
    }

    pub(crate) fn shred_envelope(&mut self, act: &ShredEnvelope) -> Result<Done, Refusal> {
        self.booked(act.commitment)?;
        let gone = self.envelopes.remove(&act.commitment);
        gone.map(|_| Done::Plain).ok_or(Refusal::NoEnvelope)
    }

    pub(crate) fn disclose(&mut self, act: &Disclose) -> Result<Done, Refusal> {
        let person = self.who(act.person)?;
        let serves = |author: Author| matches!(author.role, Role::Desk | Role::Facility);
        match act.institution {
            Some(institution) => {
                self.permitted(person, institution, Deed::Disclose, act.purpose)?;
            }
            // Staff must name the institution that they read for.
            None if !self.policies.is_empty() && self.author.is_some_and(serves) => {
                return Err(Refusal::RoleMissing);
            }
            None => {}
        }
        self.author.map(|_| Done::Plain).ok_or(Refusal::RoleMissing)
    }
}
