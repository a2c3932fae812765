//! Confirm, correct or remove a referral's pathway, or the time from which its limit runs.

use crate::events::referral::ReferralEvent;
use crate::limit_kind::Limit;
use crate::model::{
    BedArea, Feature, FeatureLevel, Moment, Need, NeedKind, Pathway, Referral, ReferralId,
    Treatment,
};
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
    /// The pathway, which staff thereby confirm; `None` keeps the current one.
    pub pathway: Option<Pathway>,
    /// The first symptom or the diagnosis; `None` keeps the current one, if the pathway is kept.
    pub onset: Option<Moment>,
    /// Whether staff say that no pathway applies. The other two fields are then ignored.
    #[added(PathwayAnswers)]
    pub decline: Option<bool>,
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
        let need = self
            .corrected(referral.need, context.state.level)
            .ok_or(Rejection::OutOfBounds { bound: Limit::Need })?;
        if !referral.awaits_bed() || !matches!(referral.need.kind, NeedKind::Bed { .. }) {
            return Err(Rejection::WrongStage { stage: referral.stage });
        }

        let origin = referral.origin;
        let is_new = need.pathway != referral.need.pathway;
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

    /// Returns the corrected need, in which a chosen pathway replaces a general bed. Returns `None`
    /// for an onset without a pathway.
    fn corrected(&self, current: Need, level: FeatureLevel) -> Option<Need> {
        if self.decline == Some(true) {
            return Some(current.with_pathway_declined());
        }

        let pathway = Some(self.pathway.or(current.pathway)?);
        let mut need = Need { pathway, onset: self.onset, ..current };
        if let NeedKind::Bed { area: area @ BedArea::General, .. } = &mut need.kind
            && self.pathway.is_some()
            && level.supports(Feature::PathwayAnswers)
        {
            *area = BedArea::Emergency;
        }
        let is_answered = self.pathway.is_some() && current.pathway_answer().is_some();
        let need = if is_answered { need.with_pathway_answer(None) } else { need };
        Some(need.with_onset_of(&current))
    }
}

impl Referral {
    /// Makes the destination answer for another pathway's preferred treatment.
    fn expect_treatment(&mut self, primary: Option<Treatment>) {
        if let Some(decision) = &mut self.decision {
            Arc::make_mut(decision).treatment = primary;
        }

        let required = self.expected_capabilities();
        if let Some(watch) = &mut self.watch {
            watch.declared = required;
            watch.was_in_time = primary.is_some();
        }
    }

    /// Replaces the limit that the decision recorded, since one from the first symptom is longer.
    pub(super) fn use_limit_of(&mut self, primary: Option<Treatment>) {
        if let Some(primary) = primary
            && let Some(decision) = &mut self.decision
            && let Some(treatment) = &mut Arc::make_mut(decision).treatment
        {
            treatment.limit_seconds = primary.limit_seconds;
        }
    }
}
