//! Countersign a staff-recorded consent, dispute a consent, and close the dispute.

use crate::events::EventKind;
use crate::model::{BasisKind, ConsentDispute, ConsentId, ConsentReview, Disposition, Moment};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// A second staff member confirms that the person gave a consent that a colleague recorded.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CountersignConsent {
    /// The consent.
    pub consent: ConsentId,
}

impl CountersignConsent {
    /// Changes nothing if the consent needs no countersignature. Rejections, in order:
    /// [`Rejection::RoleMissing`], [`Rejection::UnknownConsent`], [`Rejection::ConsentOver`],
    /// [`Rejection::SameOfficer`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let signer = context.author.ok_or(Rejection::RoleMissing)?;
        let consent = context
            .state
            .legal_bases
            .consents
            .get(self.consent.0)
            .ok_or(Rejection::UnknownConsent)?;
        if consent.revoked > Moment::ZERO || consent.scope.until <= context.moment {
            return Err(Rejection::ConsentOver);
        }
        if !consent.is_lone_staff_statement() {
            return Ok(Done::Empty);
        }
        let Some(statement) = consent.attestation else { return Ok(Done::Empty) };
        if context.state.may_be_same_person(statement.recorded_by, signer) {
            return Err(Rejection::SameOfficer);
        }

        context.record_consent_review(self.consent, ConsentReview::Countersigned);
        Ok(Done::Empty)
    }
}

/// Records a person's report that they did not give a consent. This withdraws the consent, as
/// [`RevokeConsent`](crate::operations::RevokeConsent) does, and opens a dispute for an auditor. A
/// consent that has ended can be disputed too, because it may already have been used.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct DisputeConsent {
    /// The consent.
    pub consent: ConsentId,
    /// What happens to the bookings that depend on it; if unset, the person is asked.
    pub bookings: Option<Disposition>,
}

impl DisputeConsent {
    /// Returns [`Done::Withdrawn`]. Disputing the same consent again changes nothing. Rejections,
    /// in order: [`Rejection::RoleMissing`], [`Rejection::UnknownConsent`],
    /// [`Rejection::OtherPerson`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let consent = context
            .state
            .legal_bases
            .consents
            .get(self.consent.0)
            .ok_or(Rejection::UnknownConsent)?;
        context.check_may_answer_for(Some(consent.person), core::iter::empty())?;
        let is_new = consent.dispute.is_none();
        let is_revoked = consent.revoked > Moment::ZERO;

        if is_new {
            context.record_consent_review(self.consent, ConsentReview::Disputed);
        }
        if is_revoked {
            return Ok(Done::Withdrawn { kept: 0, released: 0, undecided: 0 });
        }
        context.revoke_consent(self.consent);
        context.withdraw_registrations(self.consent);
        Ok(context.on_basis_lost(BasisKind::Consent, self.consent.0, self.bookings))
    }
}

/// Closes a consent's dispute after an auditor has examined it. The consent stays revoked.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CloseConsentDispute {
    /// The consent.
    pub consent: ConsentId,
}

impl CloseConsentDispute {
    /// Closing a dispute again changes nothing. Rejections, in order: [`Rejection::RoleMissing`];
    /// [`Rejection::UnknownConsent`] if the consent does not exist or was never disputed.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let consent = context.state.legal_bases.consents.get(self.consent.0);
        let dispute = consent.and_then(|consent| consent.dispute);
        if dispute.ok_or(Rejection::UnknownConsent)?.closed.is_none() {
            context.record_consent_review(self.consent, ConsentReview::DisputeClosed);
        }
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Records a review step on a consent, and emits its event. Returns whether the consent exists.
    pub(crate) fn record_consent_review(&mut self, id: ConsentId, review: ConsentReview) -> bool {
        let author = self.author;
        let now = self.moment;
        let permissions = &mut self.state.legal_bases;
        let updated = permissions.consents.update(id.0, |consent| {
            match (review, &mut consent.attestation, &mut consent.dispute) {
                (ConsentReview::Countersigned, Some(statement), _) => {
                    statement.countersigned_by = author;
                }
                (ConsentReview::Disputed, _, dispute) => {
                    *dispute = Some(ConsentDispute { opened: now, closed: None });
                }
                (ConsentReview::DisputeClosed, _, Some(dispute)) => dispute.closed = Some(now),
                _ => {}
            }
            (consent.person, consent.has_open_dispute())
        });
        let Some((person, is_disputed)) = updated else { return false };
        if is_disputed {
            permissions.disputed.insert(id);
        } else {
            permissions.disputed.remove(&id);
        }
        self.emit(None, EventKind::ConsentReviewed { consent: id, person, review });
        true
    }
}
