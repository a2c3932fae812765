//! Record a call about a case.

use crate::events::referral::ReferralEvent;
use crate::limits::CASE_CALLS_MAX;
use crate::model::{CallParty, CallResult, CaseCall, CommitmentId, ReferralId, Triage};
use crate::operations::AcknowledgeReferral;
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Records a call. A ward or a crew that confirms by telephone need not do so again on its page.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordCaseCall {
    /// The referral.
    pub referral: ReferralId,
    /// Who was called.
    pub party: CallParty,
    /// The result.
    pub result: CallResult,
    /// The booking that a call to the destination or the crew was about.
    pub booking: Option<CommitmentId>,
    /// The triage level that the caller gave the ward; `None` for the current one.
    pub urgency: Option<Triage>,
}

impl RecordCaseCall {
    /// Rejections, in order: [`Rejection::UnknownReferral`], [`Rejection::Forgotten`],
    /// [`Rejection::ReferralClosed`], [`Rejection::NotYours`], [`Rejection::WrongStage`] unless the
    /// patient awaits a bed, [`Rejection::ReferralMoved`] if they have another one or, for a ward's
    /// confirmation, have become more urgent.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { referral: id, party, result, booking, urgency } = *self;
        let (author, referral) = context.find_transfer(id)?;
        let bed = referral.expected_bed().filter(|_| party != CallParty::Origin);
        if party != CallParty::Origin && bed.map(|bed| bed.booking) != booking {
            return Err(Rejection::ReferralMoved { round: referral.round });
        }

        match (party, result, bed) {
            (CallParty::Destination, CallResult::Confirmed, Some(bed)) => {
                AcknowledgeReferral { referral: id, ward: bed.ward, urgency, by_telephone: true }
                    .apply(context)?;
            }
            (CallParty::Crew, CallResult::Confirmed, Some(bed)) => context.confirm_crew(id, bed),
            _ => {}
        }

        let call = CaseCall { author, recorded: context.moment, party, result, bed };
        context.state.update_referral(id, |referral| {
            let calls = &mut referral.coordination_mut().calls;
            calls.push(call);
            calls.drain(..calls.len().saturating_sub(CASE_CALLS_MAX));
        });
        context.emit_referral_event(id, None, ReferralEvent::CallRecorded { party, result });
        Ok(Done::Empty)
    }
}
