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

/// A person answers whether a place that is kept for them may be theirs: in the app, or at a
/// counter before a witness.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct AnswerConsentRequest {
    /// Which.
    pub request: ConsentRequestId,
    /// What they say.
    pub answer: Answer,
    /// How.
    pub channel: Channel,
    /// Who was there.
    pub witness: Option<u64>,
    /// What shows that the person agreed; unset for a caller who is not authenticated.
    pub evidence: Added<Evidence>,
}

/// What somebody answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum Answer {
    /// Yes, for what was asked, until this moment.
    Yes {
        /// The moment at which it no longer holds.
        until: Moment,
    },
    /// No.
    No,
}

impl AnswerConsentRequest {
    /// Answers with the permission's number, or with what was given up. The places rest on what
    /// permits them now, and are given up where policy lets nothing do so. Refusals, in order:
    /// [`Refusal::RoleMissing`], [`Refusal::WitnessMissing`], [`Refusal::UnknownConsentRequest`],
    /// [`Refusal::OtherPerson`], [`Refusal::OutOfBounds`] for an end before the visit, or for too
    /// many permissions.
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
        // A staff statement covers all holds of the question that it answers.
        let statement = (self.evidence.0 == Some(Evidence::StaffStatement)).then_some(Basis {
            kind: BasisKind::Consent,
            reference: consent.0,
            policy: None,
        });
        for id in resting {
            // One granted with another may have been given up with it a moment ago.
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
                // Their word does not suffice yet: policy said so, not they.
                Err(_) if held => {
                    step.give_up(id);
                }
                _ => {}
            }
        }
        Ok(Done::Consent(consent))
    }
}
