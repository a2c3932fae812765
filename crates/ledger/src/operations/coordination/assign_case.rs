//! Take a case, hand it to a colleague, or release it.

use crate::events::referral::ReferralEvent;
use crate::model::{Author, CaseAssignment, ReferralId};
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Changes which regulator has a case. The gateway checks that it is in the caller's state.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AssignCase {
    /// The referral.
    pub referral: ReferralId,
    /// The caller, a colleague at their centre, or `None` to release the case.
    pub regulator: Option<Author>,
    /// Who has the case as far as the caller knows.
    pub expected: Option<Author>,
}

impl AssignCase {
    /// Rejections, in order: [`Rejection::NotRegulator`], [`Rejection::UnknownReferral`],
    /// [`Rejection::Forgotten`], [`Rejection::ReferralClosed`], [`Rejection::WrongStage`] unless it
    /// is a regulator's case, [`Rejection::CaseTaken`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { referral: id, regulator, expected } = *self;
        let (caller, centre) = context.require_regulator()?;
        if regulator.is_some_and(|it| context.state.regulator_centre(it, centre).is_none()) {
            return Err(Rejection::NotRegulator);
        }
        let referral = context.state.referrals.find_open(id)?;
        if !referral.is_regulated() {
            return Err(Rejection::WrongStage { stage: referral.stage });
        }

        let accepted = regulator == Some(caller);
        if accepted && context.state.case_regulator(referral) == regulator {
            return Ok(Done::Empty);
        }
        if context.state.case_assignment(referral).map(|it| it.regulator) != expected {
            return Err(Rejection::CaseTaken);
        }

        let since = context.moment;
        let assignment =
            regulator.map(|regulator| CaseAssignment { regulator, centre, since, accepted });
        context.state.update_referral(id, |it| it.coordination_mut().assignment = assignment);
        context.emit_referral_event(id, None, ReferralEvent::CaseAssigned { regulator, accepted });
        Ok(Done::Empty)
    }
}
