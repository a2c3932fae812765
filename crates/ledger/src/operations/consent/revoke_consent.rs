//! Revoke a consent.

use crate::model::{BasisKind, Channel, ConsentId, Disposition, Moment};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Revokes a consent, effective for all later log entries. Holds that depend on it are released.
/// Bookings are kept or released as `bookings` says; if it is unset, the patient is asked, and the
/// policy decides if they do not answer.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RevokeConsent {
    /// The consent.
    pub consent: ConsentId,
    /// Whether to keep or release the bookings that depend on it.
    pub bookings: Option<Disposition>,
    /// The channel through which it was revoked.
    pub channel: Channel,
    /// The witness's caller ID.
    pub witness: Option<u64>,
}

impl RevokeConsent {
    /// Returns [`Done::Withdrawn`]. Rejections, in order: [`Rejection::RoleMissing`],
    /// [`Rejection::WitnessMissing`], [`Rejection::UnknownConsent`], [`Rejection::OtherPerson`],
    /// [`Rejection::ConsentOver`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.check_channel(self.channel, self.witness)?;
        let consent = context
            .state
            .legal_bases
            .consents
            .get(self.consent.0)
            .ok_or(Rejection::UnknownConsent)?;
        let resting =
            context.state.legal_bases.dependents.commitments_of(BasisKind::Consent, self.consent.0);
        context.check_may_answer_for(Some(consent.person), resting)?;
        if consent.revoked > Moment::ZERO {
            return Err(Rejection::ConsentOver);
        }

        context.revoke_consent(self.consent);
        context.withdraw_registrations(self.consent);
        Ok(context.on_basis_lost(BasisKind::Consent, self.consent.0, self.bookings))
    }
}
