//! A referral is no longer asked for.

use crate::model::numbered::numbered;
use crate::model::{CloseReason, ReferralId, Role, Stage};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// A referral leaves its way: it is withdrawn, or life went on otherwise. Its offers end, its hold
/// or booking is given back in the same commit; with a death so is all else that was sought for its
/// patient. Once its patient has arrived, only their death ends
/// it so: all others are discharged, and returned to who referred them, or it is said why not.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CloseReferral {
    /// Which.
    pub referral: ReferralId,
    /// Why.
    pub exit: Exit,
}

/// How a referral leaves its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Exit {
    /// It is no longer asked for.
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
    /// Refusals, in order: [`Refusal::RoleMissing`] (a citizen does not say who died or is better),
    /// [`Refusal::UnknownReferral`], [`Refusal::Forgotten`], [`Refusal::ReferralClosed`],
    /// [`Refusal::NotYours`], [`Refusal::WrongStage`] once the patient has arrived.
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
