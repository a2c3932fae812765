//! Correct a referral's pathway, or the time from which its limit runs.

use crate::events::referral::ReferralEvent;
use crate::limit_kind::Limit;
use crate::model::{AddedField, Moment, Need, NeedKind, Pathway, Referral, ReferralId, Treatment};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::sync::Arc;

/// Sets a referral's pathway or onset. It keeps its bed, which gets an alert if the hospital is
/// not known to provide the new treatment, or is no longer in time.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetPathway {
    /// The referral.
    pub referral: ReferralId,
    /// The pathway; `None` keeps the current one.
    pub pathway: Option<Pathway>,
    /// The first symptom or the diagnosis; `None` keeps the current one, if the pathway is kept.
    pub onset: Option<Moment>,
}

impl SetPathway {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownReferral`],
    /// [`Rejection::Forgotten`], [`Rejection::ReferralClosed`], [`Rejection::NotYours`],
    /// [`Rejection::OutOfBounds`] without a pathway, [`Rejection::WrongStage`] unless it awaits a
    /// bed.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let id = self.referral;
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        let referral = context.state.referrals.find_open(id)?;
        if !context.may_manage_referral(referral, author) {
            return Err(Rejection::NotYours);
        }
        let pathway = AddedField(self.pathway.or(referral.need.pathway.0));
        if pathway.0.is_none() {
            return Err(Rejection::OutOfBounds { bound: Limit::Need });
        }
        if !referral.awaits_bed() || !matches!(referral.need.kind, NeedKind::Bed { .. }) {
            return Err(Rejection::WrongStage { stage: referral.stage });
        }

        let origin = referral.origin;
        let is_new = pathway != referral.need.pathway;
        let need = Need { pathway, onset: AddedField(self.onset), ..referral.need };
        let need = need.with_onset_of(&referral.need);
        let primary = context.state.primary_treatment(&need);
        context.state.update_referral(id, |referral| {
            referral.need = need;
            referral.round += 1;
            if is_new {
                referral.expect_treatment(primary);
            } else {
                referral.use_limit_of(primary);
            }
        });
        context.emit_referral_event(id, None, ReferralEvent::Requested { origin, need });
        context.on_need_changed(id);
        context.referral_result(id)
    }
}

impl Referral {
    /// Makes the destination answer for another pathway's preferred treatment.
    fn expect_treatment(&mut self, primary: Option<Treatment>) {
        if let Some(decision) = &mut self.decision {
            Arc::make_mut(decision).treatment = AddedField(primary);
        }

        let required = self.expected_capabilities();
        if let Some(watch) = &mut self.watch.0 {
            watch.declared = required;
            watch.was_in_time = primary.is_some();
        }
    }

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
