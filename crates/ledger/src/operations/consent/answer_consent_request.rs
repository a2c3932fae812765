//! Answer a consent request.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::model::{
    Action, Basis, BasisKind, Channel, CommitmentId, Consent, ConsentRequestId, Evidence, Moment,
    Scope, Status,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

/// Records a person's answer to a consent request, given in the app or at a counter before a
/// witness.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AnswerConsentRequest {
    /// The consent request.
    pub request: ConsentRequestId,
    /// The person's answer.
    pub answer: ConsentAnswer,
    /// The channel through which they answered.
    pub channel: Channel,
    /// The witness's caller ID.
    pub witness: Option<u64>,
    /// The evidence that the person agreed; unset for an unauthenticated caller.
    #[added(ConsentEvidence)]
    pub evidence: Option<Evidence>,
}

/// An answer to a consent request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum ConsentAnswer {
    /// The person gives the consent that was requested.
    Yes {
        /// The end of the consent's validity.
        until: Moment,
    },
    /// The person declines.
    No,
}

impl AnswerConsentRequest {
    /// Returns the new consent's ID or, if the person declined, the number of holds released. After
    /// a consent, each hold that waited for the answer switches to whichever legal basis permits it
    /// now, or is released if the policy accepts none. Rejections, in order:
    /// [`Rejection::RoleMissing`], [`Rejection::WitnessMissing`],
    /// [`Rejection::UnknownConsentRequest`], [`Rejection::OtherPerson`], [`Rejection::OutOfBounds`]
    /// if the consent would end before the visit or the person has too many consents.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.check_channel(self.channel, self.witness)?;
        let request = context
            .state
            .legal_bases
            .requests
            .get(self.request.0)
            .filter(|request| context.moment < request.deadline)
            .ok_or(Rejection::UnknownConsentRequest)?
            .clone();
        let dependents = &context.state.legal_bases.dependents;
        let dependents: Vec<CommitmentId> =
            dependents.commitments_of(BasisKind::ConsentRequest, self.request.0).collect();
        context.check_may_answer_for(Some(request.person), dependents.iter().copied())?;
        let ConsentAnswer::Yes { until } = self.answer else {
            context.close_consent_request(self.request);
            let person = request.person;
            let answered =
                EventKind::ConsentAnswered { request: self.request, person, consent: None };
            context.emit(None, answered);
            let released = dependents.into_iter().map(|id| context.withdraw_group(id)).sum();
            return Ok(Done::Withdrawn { kept: 0, released, undecided: 0 });
        };
        if until <= request.through {
            return Err(Rejection::OutOfBounds { bound: Limit::ScopeTime });
        }
        let scope = Scope {
            purposes: request.purposes,
            institutions: request.institutions,
            from: context.moment,
            until,
        };
        let consent = context.grant_consent(Consent {
            person: request.person,
            scope,
            channel: self.channel,
            witness: self.witness,
            granted: context.moment,
            revoked: Moment::ZERO,
            attestation: context.build_attestation(self.evidence),
            dispute: None,
            proxy: context.consent_proxy(),
        })?;

        context.close_consent_request(self.request);
        let person = request.person;
        let request = self.request;
        let answered = EventKind::ConsentAnswered { request, person, consent: Some(consent) };
        context.emit(None, answered);
        // A consent backed only by a staff member's statement permits a single booking. Treat all
        // holds of this request as that one booking.
        let statement = (self.evidence == Some(Evidence::StaffStatement)).then_some(Basis {
            kind: BasisKind::Consent,
            reference: consent.0,
            policy: None,
        });
        for id in dependents {
            // The hold may already have been withdrawn in this loop, together with its group.
            let held = context.state.find_commitment(id).is_ok_and(|c| c.status == Status::Held);
            let permitted = match statement {
                Some(_) => context.reevaluate_basis(id, Action::Hold, statement),
                None => context.legal_basis_for(id, Action::Hold),
            };
            match permitted {
                Ok(basis) if held => {
                    context.set_basis(id, basis);
                    context.on_consent_granted(id);
                }
                // The policy does not accept this consent for the hold.
                Err(_) if held => {
                    context.withdraw_group(id);
                }
                _ => {}
            }
        }
        Ok(Done::Consent(consent))
    }
}
