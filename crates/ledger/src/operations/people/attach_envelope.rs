//! Attach a patient's encrypted identity to a booking.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{ENVELOPES_BYTES_MAX, ENVELOPES_MAX};
use crate::model::{
    Added, Basis, BasisKind, CommitmentId, Deed, Envelope, Feature, Fingerprint, Purpose, Sealed,
};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// The second step of disclosure. After a facility has accepted, the desk attaches the patient's
/// identity, encrypted for that facility alone. It replaces any earlier envelope.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct AttachEnvelope {
    /// The booking.
    pub commitment: CommitmentId,
    /// SHA-256 of the sealed bytes, computed by the node that received them.
    pub hash: [u8; 32],
    /// The encrypted contents.
    pub sealed: Sealed,
    /// The fingerprint of the key named in the envelope; unset in older commands.
    pub sealed_to: Added<Fingerprint>,
}

impl AttachEnvelope {
    /// Rejections, in order: those of a [booking](Step::booking), [`Refusal::PersonMissing`], a
    /// legal denial of the disclosure, [`Refusal::WrongEnvelopeKey`] for an envelope that the
    /// facility could not decrypt, [`Refusal::CatalogueFull`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.booking(self.commitment)?;
        let person = booking.person.ok_or(Refusal::PersonMissing)?;
        step.may_disclose(self.commitment, Purpose::ReferralDocuments)?;
        if self.sealed_to.0.is_some_and(|key| !step.can_open(self.commitment, key)) {
            return Err(Refusal::WrongEnvelopeKey);
        }
        let id = self.commitment.0;
        let envelopes = &step.state.envelopes;
        let before = envelopes.get(id).map_or(0, |before| before.sealed.bytes().len() as u64);
        let bytes = step.state.envelope_bytes - before + self.sealed.bytes().len() as u64;
        let more = before == 0 && envelopes.len() >= ENVELOPES_MAX;
        if more || bytes > ENVELOPES_BYTES_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Envelopes });
        }

        step.state.envelopes.remove(id);
        step.state.envelope_bytes = bytes;
        let (hash, sealed, attached) = (self.hash, self.sealed.clone(), step.moment);
        step.state.envelopes.insert(id, Envelope { hash, sealed, attached, releases: 0 });
        step.state.enveloped.insert((person, self.commitment));
        let (commitment, facility) = (self.commitment, step.facility_of(self.commitment));
        step.happened(facility, Happening::EnvelopeAttached { commitment, person, hash });
        Ok(Done::Plain)
    }
}

impl Step<'_> {
    /// Whether the facility of a commitment published this key.
    fn can_open(&self, id: CommitmentId, key: Fingerprint) -> bool {
        let facility = self.facility_of(id);
        let facility = facility.and_then(|id| self.state.facilities.get(u64::from(id.0)));
        let mut keys = facility.iter().flat_map(|facility| facility.envelope_keys());
        keys.any(|known| known.fingerprint == key)
    }

    /// Returns the legal basis for disclosing the patient's data at the commitment's facility.
    pub(crate) fn may_disclose(
        &self,
        id: CommitmentId,
        purpose: Purpose,
    ) -> Result<Option<Basis>, Refusal> {
        let commitment = self.state.known(id)?;
        let person = commitment.person.ok_or(Refusal::PersonMissing)?;
        let wish = self.state.wish(commitment.place, Deed::Disclose, self.moment, 0)?;
        // The disclosure happens now, so the basis need not last until the visit.
        let right = self.state.permitted(person, wish.institution, wish.deed, purpose, self.moment);
        // A facility that receives an emergency patient needs their records. The emergency basis
        // opens only this booking's envelope, and is justified afterwards.
        let emergency = |basis: &&Basis| basis.kind == BasisKind::Emergency;
        let own = commitment.carried_by().filter(emergency).copied();
        let own = own.filter(|_| self.state.level.supports(Feature::OwnershipChecks));
        right.or_else(|why| own.filter(|_| why.denial().is_some()).map(Some).ok_or(why))
    }
}
