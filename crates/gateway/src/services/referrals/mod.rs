//! The referral service: requesting a place, and following the patient until the counter-referral.

pub(crate) mod history;
pub(crate) mod list;

use crate::admission::Call;
use crate::errors::Complaint;
use crate::ownership::relation::{Care, Touched};
use crate::search::explain;
use crate::state::{Changed, Edge};
use ledger::model::{Purpose, ReferralId, Revision};
use ledger::operations::{Advice, RequestReferral, TriageReferral};
use ledger::{Act, Done, View};
use replica::Consistency;
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::referral_service_server::ReferralService;
use wire::Changing;
use wire::convert::{findings, referral, referral_message, request};
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, names, v1};

/// The referral service.
pub(crate) struct Referrals(pub Arc<Edge>);

impl ReferralService for Referrals {
    unary! {
        list_referral_history(&ListReferralHistoryRequest) -> ListReferralHistoryResponse =
            history::page;
        list_referrals(ListReferralsRequest) -> ListReferralsResponse = list::referrals;
        list_offers(ListOffersRequest) -> ListOffersResponse = list::offers;
        list_returns(ListReturnsRequest) -> ListReturnsResponse = list::returns;
    }

    async fn create_referral(
        &self,
        request: Request<v1::CreateReferralRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let (call, mut asked) = self.0.begin(request)?;
        asked.person = call.who.patient(asked.person);
        let advice = self.advice(&call, &asked).await;
        let act = |view: &View, asked: &_| {
            let advice = advice.clone();
            Ok(Act::RequestReferral(RequestReferral { advice, ..wanted(view, asked)? }))
        };
        let changed = self.0.change(&call, &asked, act).await;
        let answer = changed.and_then(|changed| stands(&changed));
        let suggestion = suggested(asked.findings.as_ref());
        let answer = answer.map(|answer| v1::ReferralChangeResponse { suggestion, ..answer });
        call.answer(self.with_others(&call, answer).await)
    }

    async fn triage_referral(
        &self,
        request: Request<v1::TriageReferralRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let advice = self.nearer(&call, &asked).await;
        let act = |_: &View, asked: &_| {
            let advice = advice.clone();
            Ok(Act::TriageReferral(TriageReferral { advice, ..referral::triage(asked)? }))
        };
        let changed = self.0.change(&call, &asked, act).await;
        let answer = changed.and_then(|changed| stands(&changed));
        let suggestion = suggested(asked.findings.as_ref());
        let answer = answer.map(|answer| v1::ReferralChangeResponse { suggestion, ..answer });
        call.answer(self.with_others(&call, answer).await)
    }

    async fn suggest_triage(
        &self,
        request: Request<v1::SuggestTriageRequest>,
    ) -> Result<Response<v1::SuggestTriageResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let missing = || FieldError::new("findings", Problem::Missing);
        let found = asked.findings.as_ref().ok_or_else(missing);
        let suggested = found.and_then(|found| findings::suggest(Some(found)));
        let answer = suggested.map(|suggested| v1::SuggestTriageResponse {
            suggestion: suggested.map(findings::explained),
            rules_version: findings::rules_version(),
        });
        call.answer(answer.map_err(|error| InputError::from(error).into()))
    }

    async fn get_referral(
        &self,
        request: Request<v1::GetReferralRequest>,
    ) -> Result<Response<v1::GetReferralResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = async {
            let id = names::referral("name", &asked.name)?;
            let view = self.0.read(&call, asked.consistency.as_ref()).await?;
            let found = view.referral(id).ok_or_else(|| missing(&view, id, &asked.name))?;
            let care = Care::referral(&view, found).shown(&view, Some(found));
            self.0.own(&call, &view, &Touched::Care(care))?;
            self.0.told(&call, found.person, None, Purpose::Booking);
            let mut referral = referral_message::whole(&view, id, found);
            if let (Some(why), Some(told)) = (&found.decision, &mut referral.decision) {
                explain::check(&view, why, told);
            }
            let referral = Some(referral);
            Ok(v1::GetReferralResponse { referral, revision: view.revision().0 })
        };
        call.answer(found.await)
    }

    async fn answer_offer(
        &self,
        request: Request<v1::AnswerOfferRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let act = |_: &View, asked: &_| Ok(Act::AnswerOffer(referral::answer(asked)?));
        self.change(request, act).await
    }

    async fn advance_referral(
        &self,
        request: Request<v1::AdvanceReferralRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let act = |_: &View, asked: &_| Ok(Act::AdvanceReferral(referral::advance(asked)?));
        self.change(request, act).await
    }

    async fn close_referral(
        &self,
        request: Request<v1::CloseReferralRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let act = |_: &View, asked: &_| Ok(Act::CloseReferral(referral::close(asked)?));
        self.change(request, act).await
    }

    async fn return_referral(
        &self,
        request: Request<v1::ReturnReferralRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let act = |view: &View, asked: &_| referral::returned(view, asked).map(Act::ReturnReferral);
        self.change(request, act).await
    }

    async fn set_intake(
        &self,
        request: Request<v1::SetIntakeRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |view: &View, asked: &_| referral::set_intake(view, asked).map(Act::SetIntake);
        call.answer(self.0.plain(&call, &asked, act).await)
    }
}

impl Referrals {
    /// Finds a place for a new referral, so that the response can include one. Skipped before
    /// triage, and for invalid requests, whose error is reported when the command is built.
    async fn advice(&self, call: &Call, asked: &v1::CreateReferralRequest) -> Advice {
        let author = call.who.author(asked.author.as_ref()).ok().flatten();
        let Some(author) = author.filter(|_| asked.triage != 0) else { return Advice::default() };
        let mut view = self.0.replica.view();
        let mut built = wanted(&view, asked);
        if let Err(InputError::Unknown { .. }) = built
            && let Ok(newest) = self.0.replica.read(Consistency::Linearizable, call.until).await
        {
            view = newest;
            built = wanted(&view, asked);
        }
        let Ok(wanted) = built else { return Advice::default() };
        let atlas = self.0.map.of(&view).await;
        router::advise(&atlas, &view, &wanted, author, self.0.now(&view))
    }

    /// Finds a bed nearer than the one held, for a patient whose triage has become urgent.
    async fn nearer(&self, call: &Call, asked: &v1::TriageReferralRequest) -> Advice {
        let author = call.who.author(asked.author.as_ref()).ok().flatten();
        let (Some(author), Ok(triage)) = (author, referral::triage(asked)) else {
            return Advice::default();
        };
        let view = self.0.replica.view();
        let atlas = self.0.map.of(&view).await;
        router::nearer(&atlas, &view, &triage, author, self.0.now(&view))
    }

    /// Applies a change to a referral and responds with its new state.
    async fn change<T: Changing + Sync>(
        &self,
        request: Request<T>,
        act: impl Fn(&View, &T) -> Result<Act, InputError> + Sync,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let changed = self.0.change(&call, &asked, act).await;
        call.answer(changed.and_then(|changed| stands(&changed)))
    }
}

/// Builds the referral request, without a place yet.
fn wanted(view: &View, asked: &v1::CreateReferralRequest) -> Result<RequestReferral, InputError> {
    let made = request::made(request::uuid("request_id", &asked.request_id)?);
    referral::request(view, asked, made)
}

/// Returns the triage suggestion for the findings. Invalid findings are rejected when the request
/// is parsed.
fn suggested(found: Option<&v1::Findings>) -> Option<v1::Suggestion> {
    findings::suggest(found).ok().flatten().map(findings::explained)
}

fn stands(changed: &Changed) -> Result<v1::ReferralChangeResponse, Complaint> {
    match &changed.done {
        Done::Referral { referral, stage, round, commitment } => Ok(v1::ReferralChangeResponse {
            name: names::referral_name(*referral),
            id: referral.0,
            stage: referral_message::stage(*stage).into(),
            round: *round,
            commitment: commitment
                .map_or_else(String::new, |id| referral_message::lives_from(*stage, id)),
            revision: changed.revision.0,
            ..Default::default()
        }),
        _ => Err(ErrorReason::OutcomeUnknown.into()),
    }
}

impl Referrals {
    /// Adds the patient's other open referrals and conflicting commitments, one of which may
    /// already suffice.
    async fn with_others(
        &self,
        call: &Call,
        answer: Result<v1::ReferralChangeResponse, Complaint>,
    ) -> Result<v1::ReferralChangeResponse, Complaint> {
        let mut answer = answer?;
        let id = ReferralId(answer.id);
        if let Some(view) = self.0.at_least(call, Revision(answer.revision)).await
            && let Some(known) = view.referral(id)
        {
            let open = known.person.into_iter().flat_map(|person| view.referrals_of(person));
            let others = open
                .filter(|(other, found)| *other != id && list::is_own(&self.0, call, &view, found));
            answer.others = others.map(|(other, _)| names::referral_name(other)).collect();
            answer.in_the_way = referral_message::in_the_way(&view, id, known);
        }
        Ok(answer)
    }
}

/// Returns the error for a referral that was not found.
pub(super) fn missing(view: &View, id: ReferralId, name: &str) -> InputError {
    InputError::unknown("name", name, view.missing_referral(id))
}
