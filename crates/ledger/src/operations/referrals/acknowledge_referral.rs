//! Record that a ward knows of an emergency patient.

use crate::events::referral::ReferralEvent;
use crate::model::{ReferralId, Role, ServiceId, Triage, WardReceipt};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Acknowledges a patient who is on the way to a ward. Nothing changes if a colleague has already
/// done so, or if the patient is not an emergency.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AcknowledgeReferral {
    /// The referral.
    pub referral: ReferralId,
    /// The ward that knows of the patient.
    pub ward: ServiceId,
    /// The triage level that the ward was told; `None` for the current one.
    pub urgency: Option<Triage>,
    /// Whether the sender records it after speaking to the ward.
    pub by_telephone: bool,
}

impl AcknowledgeReferral {
    /// Rejections, in order: [`Rejection::RoleMissing`] (also for a desk that has not telephoned),
    /// [`Rejection::UnknownReferral`], [`Rejection::Forgotten`], [`Rejection::ReferralClosed`],
    /// [`Rejection::NotYours`], [`Rejection::WrongStage`] unless a ward expects the patient,
    /// [`Rejection::ReferralMoved`] if that is another ward or the patient has become more urgent.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { referral: id, by_telephone, .. } = *self;
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        if author.role == Role::Desk && !by_telephone {
            return Err(Rejection::RoleMissing);
        }
        let referral = context.state.referrals.find_open(id)?;
        if !context.may_manage_referral(referral, author) {
            return Err(Rejection::NotYours);
        }
        let bed = referral.pending_booking().zip(context.state.destination(referral));
        let (commitment, ward) = bed.ok_or(Rejection::WrongStage { stage: referral.stage })?;
        let has_worsened =
            referral.urgency().zip(self.urgency).is_some_and(|(now, told)| now < told);
        if ward != self.ward || has_worsened {
            return Err(Rejection::ReferralMoved { round: referral.round });
        }

        if referral.awaits_acknowledgement() {
            let receipt = WardReceipt { author, recorded: context.moment, by_telephone };
            context.state.update_referral(id, |referral| {
                if let Some(acknowledgement) = &mut referral.acknowledgement {
                    acknowledgement.receipt = Some(receipt);
                }
            });
            let event = ReferralEvent::WardAcknowledged { commitment, by_telephone };
            context.emit_referral_event(id, context.facility_of(commitment), event);
        }
        context.referral_result(id)
    }
}
