//! Attach a patient's encrypted identity to a booking.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{ENVELOPES_MAX, TOTAL_ENVELOPE_BYTES_MAX};
use crate::model::{
    Action, Basis, BasisKind, CommitmentId, Envelope, Feature, Fingerprint, Purpose, Sealed,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Attaches the patient's identity to a booking, encrypted for the receiving facility alone. The
/// desk does this only after the facility has accepted the patient. It replaces any earlier
/// envelope.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AttachEnvelope {
    /// The booking.
    pub commitment: CommitmentId,
    /// The SHA-256 hash of the encrypted contents, computed by the node that received them.
    pub hash: [u8; 32],
    /// The encrypted contents.
    pub sealed: Sealed,
    /// The fingerprint of the facility key that the envelope was encrypted with. Commands from
    /// older releases leave it unset.
    #[added(Base)]
    pub sealed_to: Option<Fingerprint>,
}

impl AttachEnvelope {
    /// Rejections, in order: those of [`ApplyContext::active_booking`],
    /// [`Rejection::PersonMissing`], a rejection if the disclosure has no legal basis,
    /// [`Rejection::WrongEnvelopeKey`] for an envelope that the facility could not decrypt,
    /// [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let booking = context.active_booking(self.commitment)?;
        let person = booking.person.ok_or(Rejection::PersonMissing)?;
        context.disclosure_basis(self.commitment, Purpose::ReferralDocuments)?;
        if self.sealed_to.is_some_and(|key| !context.has_envelope_key(self.commitment, key)) {
            return Err(Rejection::WrongEnvelopeKey);
        }
        let id = self.commitment.0;
        let envelopes = &context.state.envelopes;
        let before = envelopes.get(id).map_or(0, |before| before.sealed.bytes().len() as u64);
        let bytes = context.state.envelope_bytes - before + self.sealed.bytes().len() as u64;
        let too_many = before == 0 && envelopes.len() >= ENVELOPES_MAX.at(context.state.level);
        if too_many || bytes > TOTAL_ENVELOPE_BYTES_MAX.at(context.state.level) {
            return Err(Rejection::CatalogueFull { bound: Limit::Envelopes });
        }

        context.state.envelopes.remove(id);
        context.state.envelope_bytes = bytes;
        let hash = self.hash;
        let sealed = self.sealed.clone();
        let attached = context.moment;
        context.state.envelopes.insert(id, Envelope { hash, sealed, attached, releases: 0 });
        context.state.envelopes_by_person.insert((person, self.commitment));
        let commitment = self.commitment;
        let facility = context.facility_of(self.commitment);
        context.emit(facility, EventKind::EnvelopeAttached { commitment, person, hash });
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Whether the facility of a commitment published this key.
    fn has_envelope_key(&self, id: CommitmentId, key: Fingerprint) -> bool {
        let facility =
            self.facility_of(id).and_then(|id| self.state.facilities.get(u64::from(id.0)));
        let mut keys = facility.iter().flat_map(|facility| facility.envelope_keys());
        keys.any(|published| published.fingerprint == key)
    }

    /// Returns the legal basis for disclosing the patient's data at the commitment's facility.
    pub(crate) fn disclosure_basis(
        &self,
        id: CommitmentId,
        purpose: Purpose,
    ) -> Result<Option<Basis>, Rejection> {
        let commitment = self.state.find_commitment(id)?;
        let person = commitment.person.ok_or(Rejection::PersonMissing)?;
        let request =
            self.state.access_request(commitment.place, Action::Disclose, self.moment, 0)?;
        // The disclosure happens now, so the basis need not last until the visit.
        let result = self.state.legal_basis(
            person,
            request.institution,
            request.action,
            purpose,
            self.moment,
        );
        // A facility that receives an emergency patient needs their records, so fall back on the
        // booking's emergency basis. That permits access only to this booking's envelope, and must
        // be justified afterwards.
        let emergency = |basis: &&Basis| basis.kind == BasisKind::Emergency;
        let emergency_basis = commitment.effective_basis().filter(emergency).copied();
        let emergency_basis = if self.state.level.supports(Feature::OwnershipChecks) {
            emergency_basis
        } else {
            None
        };
        result.or_else(|rejection| match emergency_basis {
            Some(basis) if rejection.denial().is_some() => Ok(Some(basis)),
            _ => Err(rejection),
        })
    }
}
