//! Answer a consent request.

use crate::bound::Bound;
use crate::events::Happening;
use crate::model::{
    Added, Basis, BasisKind, Channel, CommitmentId, Consent, ConsentRequestId, Deed, Evidence,
    Moment, Scope, Status,
};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Records a person's answer to a consent request, given in the app or at a counter before a
/// witness.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct AnswerConsentRequest {
    /// The consent request.
    pub request: ConsentRequestId,
    /// The person's answer.
    pub answer: Answer,
    /// The channel through which they answered.
    pub channel: Channel,
    /// The witness's caller ID.
    pub witness: Option<u64>,
    /// The evidence that the person agreed; unset for an unauthenticated caller.
    pub evidence: Added<Evidence>,
}

/// An answer to a consent request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum Answer {
    /// The person consents to the requested scope.
    Yes {
        /// The end of the consent's validity.
        until: Moment,
    },
    /// The person declines.
    No,
}

impl AnswerConsentRequest {
    /// Returns the new consent's ID, or the number of holds released. The holds move to whichever
    /// basis permits them now, and are released if the policy accepts none. Rejections, in order:
    /// [`Refusal::RoleMissing`], [`Refusal::WitnessMissing`], [`Refusal::UnknownConsentRequest`],
    /// [`Refusal::OtherPerson`], [`Refusal::OutOfBounds`] for an end before the visit or too many
    /// consents.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.judge_channel(self.channel, self.witness)?;
        let request = step.state.permissions.requests.get(self.request.0);
        let request = request.filter(|request| step.moment < request.deadline);
        let request = request.ok_or(Refusal::UnknownConsentRequest)?.clone();
        let resting = &step.state.permissions.resting;
        let resting = resting.on(BasisKind::ConsentRequest, self.request.0);
        let resting: Vec<CommitmentId> = resting.collect();
        step.judge_word(Some(request.person), resting.iter().copied())?;
        let Answer::Yes { until } = self.answer else {
            step.close_request(self.request);
            let person = request.person;
            let answered =
                Happening::ConsentAnswered { request: self.request, person, consent: None };
            step.happened(None, answered);
            let released = resting.into_iter().map(|id| step.give_up(id)).sum();
            return Ok(Done::Withdrawn { kept: 0, released, undecided: 0 });
        };
        if until <= request.through {
            return Err(Refusal::OutOfBounds { bound: Bound::ScopeTime });
        }
        let scope = Scope {
            purposes: request.purposes,
            institutions: request.institutions,
            from: step.moment,
            until,
        };
        let consent = step.grant(Consent {
            person: request.person,
            scope,
            channel: self.channel,
            witness: self.witness,
            granted: step.moment,
            revoked: Moment::ZERO,
            attestation: step.attest(self.evidence),
            dispute: Added(None),
        })?;

        step.close_request(self.request);
        let (request, person) = (self.request, request.person);
        let answered = Happening::ConsentAnswered { request, person, consent: Some(consent) };
        step.happened(None, answered);
        // A staff statement covers all holds of the request that it answers.
        let statement = (self.evidence.0 == Some(Evidence::StaffStatement)).then_some(Basis {
            kind: BasisKind::Consent,
            reference: consent.0,
            policy: None,
        });
        for id in resting {
            // The hold may just have ended with its group.
            let held = step.state.known(id).is_ok_and(|c| c.status == Status::Held);
            let permitted = match statement {
                Some(_) => step.permitted_after(id, Deed::Hold, statement),
                None => step.still_permitted(id, Deed::Hold),
            };
            match permitted {
                Ok(basis) if held => {
                    step.rebase(id, basis);
                    step.permission_came(id);
                }
                // The policy does not accept this consent for the hold.
                Err(_) if held => {
                    step.give_up(id);
                }
                _ => {}
            }
        }
        Ok(Done::Consent(consent))
    }
}
