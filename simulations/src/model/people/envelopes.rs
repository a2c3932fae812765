//! Models envelopes, which hold a patient's encrypted identifying data: attaching one to a booking,
//! releasing it to the facility and destroying it. Also models disclosures of patient data.

use crate::model::Model;
use ledger::limits::ENVELOPE_KEYS_PER_FACILITY_MAX;
use ledger::model::{
    Action, Author, BasisKind, CommitmentId, Envelope, EnvelopeKey, Feature, Purpose, Role,
};
use ledger::operations::{
    AttachEnvelope, Disclose, PublishEnvelopeKey, ReleaseEnvelope, ShredEnvelope,
};
use ledger::{Done, Rejection};

impl Model {
    /// Checks that documents about a booking's patient may be disclosed to its facility now.
    pub(crate) fn check_disclosure(&self, id: CommitmentId) -> Result<(), Rejection> {
        let booking = &self.commitments[&id];
        let person = self.resolve_person(booking.person.ok_or(Rejection::PersonMissing)?)?;
        let institution = self.access_request(booking.place, Action::Disclose, 0).institution;
        let purpose = Purpose::ReferralDocuments;
        let extras = &booking.extras;
        // If the booking's legal basis is an emergency, its facility may open the booking's
        // envelope without any further basis.
        let emergency = extras.basis.is_some_and(|basis| basis.kind == BasisKind::Emergency);
        let opens = emergency
            && extras.decision_deadline.is_none()
            && self.level.supports(Feature::OwnershipChecks);
        let basis = self.permitting_basis(person, institution, Action::Disclose, purpose);
        if opens { Ok(()) } else { basis.map(drop) }
    }

    pub(crate) fn attach_envelope(
        &mut self,
        operation: &AttachEnvelope,
    ) -> Result<Done, Rejection> {
        let booking = self.live_booking(operation.commitment)?;
        if booking.person.is_none() {
            return Err(Rejection::PersonMissing);
        }
        self.check_disclosure(operation.commitment)?;
        if let Some(key) = operation.sealed_to {
            let service = self.service_of(booking.place).and_then(|id| self.services.get(&id));
            let facility = service.and_then(|service| self.facilities.get(&service.facility));
            let published = facility.map_or(&[][..], |facility| &facility.envelope_keys);
            if published.iter().all(|item| item.fingerprint != key) {
                return Err(Rejection::WrongEnvelopeKey);
            }
        }

        let hash = operation.hash;
        let sealed = operation.sealed.clone();
        let envelope = Envelope { hash, sealed, attached: self.moment, releases: 0 };
        self.envelopes.insert(operation.commitment, envelope);
        Ok(Done::Empty)
    }

    pub(crate) fn publish_envelope_key(
        &mut self,
        operation: &PublishEnvelopeKey,
    ) -> Result<Done, Rejection> {
        self.require_role(&[Role::Facility, Role::Operator])?;
        let mut keys = self.require_open_facility(operation.facility)?.envelope_keys.clone();
        let PublishEnvelopeKey { facility, clues, public, fingerprint } = *operation;
        if keys.last().map(|newest| newest.fingerprint) != Some(fingerprint) {
            keys.retain(|existing| existing.fingerprint != fingerprint);
            keys.push(EnvelopeKey { clues, public, fingerprint, since: self.moment });
            let excess = keys.len().saturating_sub(ENVELOPE_KEYS_PER_FACILITY_MAX);
            keys.drain(..excess);
            self.facilities.entry(facility).and_modify(|existing| existing.envelope_keys = keys);
            self.catalogue_revision = self.revision;
        }
        Ok(Done::Empty)
    }

    pub(crate) fn release_envelope(
        &mut self,
        operation: &ReleaseEnvelope,
    ) -> Result<Done, Rejection> {
        if self.author.map(|author| author.role) != Some(Role::Facility) {
            return Err(Rejection::RoleMissing);
        }
        if self.live_booking(operation.commitment)?.person.is_none() {
            return Err(Rejection::PersonMissing);
        }
        if !self.envelopes.contains_key(&operation.commitment) {
            return Err(Rejection::NoEnvelope);
        }
        self.check_disclosure(operation.commitment)?;

        if let Some(envelope) = self.envelopes.get_mut(&operation.commitment) {
            envelope.releases += 1;
        }
        Ok(Done::Empty)
    }

    pub(crate) fn shred_envelope(&mut self, operation: &ShredEnvelope) -> Result<Done, Rejection> {
        self.live_booking(operation.commitment)?;
        let removed = self.envelopes.remove(&operation.commitment);
        removed.map(|_| Done::Empty).ok_or(Rejection::NoEnvelope)
    }

    pub(crate) fn disclose(&mut self, operation: &Disclose) -> Result<Done, Rejection> {
        let person = self.resolve_person(operation.person)?;
        let is_staff = |author: Author| matches!(author.role, Role::Desk | Role::Facility);
        match operation.institution {
            Some(institution) => {
                self.permitting_basis(person, institution, Action::Disclose, operation.purpose)?;
            }
            // Once there is a policy, staff must name the institution on whose behalf they read.
            None if !self.policies.is_empty() && self.author.is_some_and(is_staff) => {
                return Err(Rejection::RoleMissing);
            }
            None => {}
        }
        self.author.map(|_| Done::Empty).ok_or(Rejection::RoleMissing)
    }
}
