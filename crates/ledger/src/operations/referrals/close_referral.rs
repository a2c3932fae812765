//! Close a referral early.

use crate::model::numbered::numbered;
use crate::model::{CloseReason, ReferralId, Role, Stage};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Closes a referral that was withdrawn or is no longer needed. Its offers end and its hold or
/// booking is released in the same commit. A death also ends the patient's other referrals and
/// holds. After arrival, only a death can close it this way; other patients are discharged and then
/// referred back, or the return is waived.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CloseReferral {
    /// The referral.
    pub referral: ReferralId,
    /// The reason for closing it.
    pub exit: Exit,
}

/// A reason for closing a referral early.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Exit {
    /// The request was withdrawn.
    Withdrawn = 3,
    /// The patient died.
    Died = 4,
    /// The patient is better.
    Improved = 5,
    /// The patient went elsewhere.
    TakenElsewhere = 6,
}

numbered!(Exit: Withdrawn, Died, Improved, TakenElsewhere);

impl Exit {
    const fn reason(self) -> CloseReason {
        match self {
            Self::Withdrawn => CloseReason::Withdrawn,
            Self::Died => CloseReason::Died,
            Self::Improved => CloseReason::Improved,
            Self::TakenElsewhere => CloseReason::TakenElsewhere,
        }
    }
}

impl CloseReferral {
    /// Rejections, in order: [`Refusal::RoleMissing`] (a citizen cannot report a death or an
    /// improvement), [`Refusal::UnknownReferral`], [`Refusal::Forgotten`],
    /// [`Refusal::ReferralClosed`], [`Refusal::NotYours`], [`Refusal::WrongStage`] once the patient
    /// has arrived.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let author = step.author.ok_or(Refusal::RoleMissing)?;
        let clinical = matches!(self.exit, Exit::Died | Exit::Improved);
        if clinical && author.role == Role::Citizen {
            return Err(Refusal::RoleMissing);
        }
        let referral = step.state.referrals.open(self.referral)?;
        if !step.may_lead(referral, author) {
            return Err(Refusal::NotYours);
        }
        let (stage, person) = (referral.stage, referral.person);
        if stage >= Stage::Arrived && self.exit != Exit::Died {
            return Err(Refusal::WrongStage { stage });
        }

        step.close_referral(self.referral, self.exit.reason());
        if let Some(person) = person.filter(|_| self.exit == Exit::Died) {
            step.died(person);
        }
        step.stands(self.referral)
    }
}
