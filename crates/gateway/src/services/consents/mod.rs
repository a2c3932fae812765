//! The consent service: granting, revoking and requesting consent.

pub(crate) mod evidence;

use super::consents::evidence::{check_holder, evidence, utterance, with_credential};
use crate::admission::Call;
use crate::disclosure::Looker;
use crate::errors::Complaint;
use crate::limits::PAGE_SIZE_MAX;
use crate::state::{Changed, Edge};
use ledger::model::{ConsentId, ConsentRequestId, Purpose};
use ledger::operations::{
    Answer, AnswerConsentRequest, DecideBooking, GrantConsent, RevokeConsent,
};
use ledger::{Act, Done, View};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::consent_service_server::ConsentService;
use wire::convert::{commitment, person};
use wire::{FieldError, Problem, names, time, v1};

/// The consent service.
pub(crate) struct Consents(pub Arc<Edge>);

impl ConsentService for Consents {
    unary! {
        get_permissions(&GetPermissionsRequest) -> GetPermissionsResponse = list;
        get_consent(&GetConsentRequest) -> GetConsentResponse = evidence::get;
        countersign_consent(&CountersignConsentRequest) -> ChangeResponse =
            evidence::countersign;
        dispute_consent(&DisputeConsentRequest) -> WithdrawalResponse = evidence::dispute;
        list_consent_disputes(&ListConsentDisputesRequest) -> ListConsentDisputesResponse =
            evidence::list_disputes;
        close_consent_dispute(&CloseConsentDisputeRequest) -> ChangeResponse =
            evidence::close_dispute;
    }

    async fn grant_consent(
        &self,
        request: Request<v1::GrantConsentRequest>,
    ) -> Result<Response<v1::GrantConsentResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let granted = async {
            let call =
                with_credential(&self.0, &call.by(asked.author.as_ref())?, &asked.credential_code)
                    .await?;
            let whom = self.0.named("person", asked.person.as_ref())?;
            let (channel, witness) = utterance(&call, asked.given.as_ref())?;
            let act = |view: &View, asked: &v1::GrantConsentRequest| {
                let scope = person::scope(asked.scope.as_ref())?;
                let person = whom.find("person", view)?;
                check_holder(&call, view, person)?;
                let evidence = evidence(&call, view);
                Ok(Act::GrantConsent(GrantConsent { person, scope, channel, witness, evidence }))
            };
            let changed = self.0.change(&call, &asked, act).await?;
            let id = consent_of(&changed).unwrap_or_default();
            Ok(v1::GrantConsentResponse { id, revision: changed.revision.0 })
        };
        call.answer(granted.await)
    }

    async fn revoke_consent(
        &self,
        request: Request<v1::RevokeConsentRequest>,
    ) -> Result<Response<v1::WithdrawalResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let revoked = async {
            let call =
                with_credential(&self.0, &call.by(asked.author.as_ref())?, &asked.credential_code)
                    .await?;
            let act = |_: &View, asked: &v1::RevokeConsentRequest| {
                let (channel, witness) = utterance(&call, asked.given.as_ref())?;
                let bookings = person::disposal("bookings", asked.bookings)?;
                let consent = ConsentId(asked.id);
                Ok(Act::RevokeConsent(RevokeConsent { consent, bookings, channel, witness }))
            };
            self.0.change(&call, &asked, act).await.map(|changed| withdrawal(&changed))
        };
        call.answer(revoked.await)
    }

    async fn answer_consent_request(
        &self,
        request: Request<v1::AnswerConsentRequestRequest>,
    ) -> Result<Response<v1::AnswerConsentRequestResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let answered = async {
            let call =
                with_credential(&self.0, &call.by(asked.author.as_ref())?, &asked.credential_code)
                    .await?;
            let act = |view: &View, asked: &v1::AnswerConsentRequestRequest| {
                let (channel, witness) = utterance(&call, asked.given.as_ref())?;
                let (request, answer) = (ConsentRequestId(asked.id), answer(asked)?);
                let evidence = evidence(&call, view);
                let answer = AnswerConsentRequest { request, answer, channel, witness, evidence };
                Ok(Act::AnswerConsentRequest(answer))
            };
            let changed = self.0.change(&call, &asked, act).await?;
            let released = withdrawal(&changed).released;
            let (consent_id, revision) = (consent_of(&changed), changed.revision.0);
            let view = self.0.at_least(&call, changed.revision).await;
            let holds = view.zip(consent_id).map(|(view, id)| kept_by(&view, ConsentId(id)));
            let holds = holds.unwrap_or_default();
            Ok(v1::AnswerConsentRequestResponse { consent_id, released, revision, holds })
        };
        call.answer(answered.await)
    }

    async fn decide_booking(
        &self,
        request: Request<v1::DecideBookingRequest>,
    ) -> Result<Response<v1::WithdrawalResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let decided = async {
            let act = |_: &View, asked: &v1::DecideBookingRequest| {
                let (channel, witness) = person::utterance(asked.given.as_ref())?;
                let disposal = person::disposal("disposal", asked.disposal)?;
                let missing = || FieldError::new("disposal", Problem::Missing);
                let disposal = disposal.ok_or_else(missing)?;
                let commitment = names::commitment("name", &asked.name)?;
                let decided = DecideBooking { commitment, disposal, channel, witness };
                Ok(Act::DecideBooking(decided))
            };
            self.0.change(&call, &asked, act).await.map(|changed| withdrawal(&changed))
        };
        call.answer(decided.await)
    }
}

fn consent_of(changed: &Changed) -> Option<u64> {
    match changed.done {
        Done::Consent(id) => Some(id.0),
        _ => None,
    }
}

/// Returns the commitments that depend on a consent.
fn kept_by(view: &View, id: ConsentId) -> Vec<String> {
    let consent = view.consent(id).map(|consent| person::consent_message(view, id, consent));
    consent.unwrap_or_default().commitments
}

pub(super) fn withdrawal(changed: &Changed) -> v1::WithdrawalResponse {
    let revision = changed.revision.0;
    match changed.done {
        Done::Withdrawn { kept, released, undecided } => {
            v1::WithdrawalResponse { kept, released, undecided, revision }
        }
        _ => v1::WithdrawalResponse { revision, ..Default::default() },
    }
}

fn answer(asked: &v1::AnswerConsentRequestRequest) -> Result<Answer, FieldError> {
    if !asked.granted {
        return Ok(Answer::No);
    }
    let until = asked.until_time.as_ref();
    let until = until.ok_or_else(|| FieldError::new("until_time", Problem::Missing))?;
    Ok(Answer::Yes { until: time::moment("until_time", until)? })
}

async fn list(
    edge: &Edge,
    call: &Call,
    asked: &v1::GetPermissionsRequest,
) -> Result<v1::GetPermissionsResponse, Complaint> {
    let whom = edge.named("person", asked.person.as_ref())?;
    let (author, institution_code) = (asked.author.as_ref(), &asked.institution_code);
    let looker = Looker { author, institution_code };
    let view = edge.disclose(call, &whom, looker, Purpose::ReferralDocuments).await?;
    let (id, _) = view.person(whom.find("person", &view)?)?;
    let consents = view.consents_of(id);
    let requests = view.consent_requests_of(id);
    let told = |id| view.commitment(id).map(|found| commitment::message(&view, id, found));
    if call.who.is_unverified() {
        let theirs = |id: &_| view.commitment(*id).is_some_and(|one| call.who.has(one.author));
        let commitments = view.owned_by(id).filter(theirs).filter_map(told).take(PAGE_SIZE_MAX);
        let waits = |service: &_| {
            view.service(*service)
                .and_then(|at| view.waiter(at, id))
                .is_some_and(|one| call.who.has(Some(one.author)))
        };
        let waiting = view.waited_for(id).filter(waits).take(PAGE_SIZE_MAX);
        return Ok(v1::GetPermissionsResponse {
            commitments: commitments.collect(),
            waiting_services: waiting.map(|id| names::service_name(&view, id)).collect(),
            revision: view.revision().0,
            ..Default::default()
        });
    }
    Ok(v1::GetPermissionsResponse {
        consents: consents.map(|(id, found)| person::consent_message(&view, id, found)).collect(),
        requests: requests
            .map(|(id, found)| person::consent_request_message(&view, id, found))
            .collect(),
        undecided: view.undecided_of(id).filter_map(told).collect(),
        commitments: view.owned_by(id).filter_map(told).take(PAGE_SIZE_MAX).collect(),
        waiting_services: view
            .waited_for(id)
            .take(PAGE_SIZE_MAX)
            .map(|id| names::service_name(&view, id))
            .collect(),
        orders: view.orders_of(id).map(|(id, found)| person::order_message(id, found)).collect(),
        revision: view.revision().0,
    })
}
