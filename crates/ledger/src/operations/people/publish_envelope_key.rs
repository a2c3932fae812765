//! Publish a facility's public key for encrypting envelopes.

use crate::events::EventKind;
use crate::limits::ENVELOPE_KEYS_PER_FACILITY_MAX;
use crate::model::{Clues, EnvelopeKey, FacilityId, Fingerprint};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Publishes the key that new envelopes for a facility use. Earlier keys stay valid for existing
/// envelopes; beyond [`ENVELOPE_KEYS_PER_FACILITY_MAX`] the oldest is removed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PublishEnvelopeKey {
    /// The facility.
    pub facility: FacilityId,
    /// The facility code (CLUES) that is published with the key.
    pub clues: Clues,
    /// The public key.
    pub public: [u8; 32],
    /// The key's fingerprint, computed by the node that received it.
    pub fingerprint: Fingerprint,
}

impl PublishEnvelopeKey {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownFacility`],
    /// [`Rejection::FacilityClosed`]. Republishing the current key changes nothing.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let facility = context.state.require_open_facility(self.facility)?;
        let newest = facility.envelope_keys().last();
        if newest.is_some_and(|newest| newest.fingerprint == self.fingerprint) {
            return Ok(Done::Empty);
        }

        let clues = self.clues;
        let public = self.public;
        let fingerprint = self.fingerprint;
        let key = EnvelopeKey { clues, public, fingerprint, since: context.moment };
        context.state.facilities.update(u64::from(self.facility.0), |facility| {
            let keys = &mut facility.envelope_keys.get_or_insert_default().keys;
            keys.retain(|existing| existing.fingerprint != fingerprint);
            keys.push(key);
            if keys.len() > ENVELOPE_KEYS_PER_FACILITY_MAX {
                keys.remove(0);
            }
        });
        context.state.catalogue_revision = context.revision;
        let published = EventKind::EnvelopeKeyPublished { clues, fingerprint };
        context.emit(Some(self.facility), published);
        Ok(Done::Empty)
    }
}
