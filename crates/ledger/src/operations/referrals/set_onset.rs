//! Correct the time from which a referral's pathway limit runs.

use crate::events::referral::ReferralEvent;
use crate::limit_kind::Limit;
use crate::model::{AddedField, Moment, Need, Referral, ReferralId, Treatment};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::sync::Arc;

/// Sets a referral's onset. It keeps its bed, which gets an alert if it is no longer in time.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetOnset {
    /// The referral.
    pub referral: ReferralId,
    /// The first symptom or the diagnosis.
    pub onset: Moment,
}

impl SetOnset {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownReferral`],
    /// [`Rejection::Forgotten`], [`Rejection::ReferralClosed`], [`Rejection::NotYours`],
    /// [`Rejection::OutOfBounds`] without a pathway, [`Rejection::WrongStage`] after the arrival.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let id = self.referral;
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        let referral = context.state.referrals.find_open(id)?;
        if !context.may_manage_referral(referral, author) {
            return Err(Rejection::NotYours);
        }
        if referral.need.pathway.0.is_none() {
            return Err(Rejection::OutOfBounds { bound: Limit::Need });
        }
        if !referral.awaits_bed() {
            return Err(Rejection::WrongStage { stage: referral.stage });
        }

        let origin = referral.origin;
        let need = Need { onset: AddedField(Some(self.onset)), ..referral.need };
        let primary = context.state.primary_treatment(&need);
        context.state.update_referral(id, |referral| {
            referral.need = need;
            referral.round += 1;
            referral.use_limit_of(primary);
        });
        context.emit_referral_event(id, None, ReferralEvent::Requested { origin, need });
        context.on_need_changed(id);
        context.referral_result(id)
    }
}

impl Referral {
    /// Replaces the limit that the decision recorded, since one from the first symptom is longer.
    pub(super) fn use_limit_of(&mut self, primary: Option<Treatment>) {
        if let Some(primary) = primary
            && let Some(decision) = &mut self.decision
            && let Some(treatment) = &mut Arc::make_mut(decision).treatment.0
        {
            treatment.limit_seconds = primary.limit_seconds;
        }
    }
}
