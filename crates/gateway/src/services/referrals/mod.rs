//! The referral service: requesting a place, and following the patient until the counter-referral.

mod alerts;
mod corrections;
mod create;
mod emergency_queue;
mod ending;
mod history;
mod list;
mod set_pathway;

use crate::access::{CareParties, Resource};
use crate::admission::CallContext;
use crate::details::{repeated, returning, summary, write};
use crate::errors::ApiError;
use crate::needs;
use crate::people::deaths;
use crate::referrals;
use crate::referrals::{referral_not_found, treatment_plan};
use crate::search::explain;
use crate::state::{AppliedChange, GatewayState};
use api::convert::{
    acknowledgement, findings, need, pathway, referral, referral_message, request, ward_table,
};
use api::v1::ErrorReason;
use api::{FieldError, InputError, MutatingRequest, Problem, names, v1};
use i18n::t;
use ledger::model::{Moment, NeedKind, Referral, ReferralId, Revision, Role};
use ledger::operations::{InitialOffering, RedirectReferral, RequestReferral, TriageReferral};
use ledger::{Done, Operation, View};
use replica::Consistency;
use router::WardChoice;
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::referral_service_server::ReferralService;

/// The referral service.
pub(crate) struct ReferralHandler(pub Arc<GatewayState>);

impl ReferralService for ReferralHandler {
    unary! {
        assess_need(&AssessNeedRequest) -> AssessNeedResponse = needs::preview;
        get_emergency_queue(&GetEmergencyQueueRequest) -> GetEmergencyQueueResponse =
            emergency_queue::get;
        list_referral_history(&ListReferralHistoryRequest) -> ListReferralHistoryResponse =
            history::page;
        list_referrals(ListReferralsRequest) -> ListReferralsResponse = list::list_referrals;
        list_offers(ListOffersRequest) -> ListOffersResponse = list::list_offers;
        list_returns(ListReturnsRequest) -> ListReturnsResponse = list::due_counter_referrals;
        redirect_referral(&RedirectReferralRequest) -> ReferralChangeResponse = redirect;
        set_referral_pathway(&SetReferralPathwayRequest) -> ReferralChangeResponse =
            set_pathway::apply;
        close_referral(&CloseReferralRequest) -> ReferralChangeResponse = ending::close;
        reopen_referral(&ReopenReferralRequest) -> ReferralChangeResponse = ending::reopen;
        return_referral(&ReturnReferralRequest) -> ReferralChangeResponse = ending::refer_back;
        undo_referral_death(&UndoReferralDeathRequest) -> UndoResponse = deaths::undo;
    }

    async fn create_referral(
        &self,
        request: Request<v1::CreateReferralRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let (call, mut input) = self.0.begin(request)?;
        input.person = call.caller.patient(input.person);
        let author = call.caller.resolve_author(input.author.as_ref()).ok().flatten();
        let needs_staff = input.triage != 0 || !input.origin.is_empty();
        if needs_staff && author.is_some_and(|author| author.role == Role::Citizen) {
            return call.respond(Err(ErrorReason::ReferralNeedsStaff.into()));
        }
        let summary = write::initial_summary(&self.0, &call, &input, input.summary.as_ref());
        let summary_omitted = summary.is_ok_and(|it| {
            summary::is_summary_omitted(&self.0, input.summary.as_ref(), it.as_deref())
        });
        let response = self.assess_and_create(&call, &input).await;
        let suggestion = triage_suggestion(input.findings.as_ref());
        let response = response.map(|response| v1::ReferralChangeResponse {
            suggestion,
            summary_omitted,
            ..response
        });
        call.respond(self.with_related_referrals(&call, response, &input.preferred_ward).await)
    }

    async fn triage_referral(
        &self,
        request: Request<v1::TriageReferralRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        if let Err(error) = corrections::check_triage(&self.0, &call, &input).await {
            return call.respond(Err(error));
        }
        let advice = self.plan_nearer_bed(&call, &input).await;
        let operation = |view: &View, input: &_| {
            let change = referral::parse_triage_request(input)?;
            Ok(Operation::TriageReferral(TriageReferral {
                initial_offering: advice.clone(),
                etag: corrections::replicated_etag(view, change.etag),
                ..change
            }))
        };
        let changed = self.0.change(&call, &input, operation).await;
        let response = changed.and_then(|changed| state_response(&changed));
        let suggestion = triage_suggestion(input.findings.as_ref());
        let response =
            response.map(|response| v1::ReferralChangeResponse { suggestion, ..response });
        call.respond(self.with_related_referrals(&call, response, "").await)
    }

    async fn suggest_triage(
        &self,
        request: Request<v1::SuggestTriageRequest>,
    ) -> Result<Response<v1::SuggestTriageResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let missing = || FieldError::new("findings", Problem::Missing);
        let record = input.findings.as_ref().ok_or_else(missing);
        let triage_suggestion = record.and_then(|record| findings::suggest(Some(record)));
        let response = triage_suggestion.map(|triage_suggestion| v1::SuggestTriageResponse {
            suggestion: triage_suggestion.map(findings::detailed_message),
            rules_version: findings::rules_version(),
        });
        call.respond(response.map_err(|error| InputError::from(error).into()))
    }

    async fn get_referral(
        &self,
        request: Request<v1::GetReferralRequest>,
    ) -> Result<Response<v1::GetReferralResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let record = async {
            let id = names::referral("name", &input.name)?;
            let view = self.0.read(&call, input.consistency.as_ref()).await?;
            let record =
                view.referral(id).ok_or_else(|| referral_not_found(&view, id, &input.name))?;
            let care = CareParties::for_referral(&view, record)
                .with_readers(&view, Some(record))
                .with_regulator(&view, Some(record));
            self.0.check_read(&call, &view, &Resource::CareParties(care))?;
            let mut referral = referral_message::full_message(&view, id, record);
            if let (Some(decision), Some(decision_message)) =
                (&record.decision, &mut referral.decision)
            {
                explain::add_recomputed_costs(&view, decision, decision_message);
            }
            referral.in_the_way = referral_message::conflicting_beds(&view, id, record, |other| {
                referrals::is_visible(&self.0, &call, &view, other)
            });
            referral.own_ward = self.own_ward(&view, record).await;
            referral.return_wards = returning::return_wards(&self.0, &view, id, record);
            list::hide_staff(&call, &mut referral);
            referral.stabilising_ward = self.stabilising_ward(&view, record).await;
            referral.plan = treatment_plan(&self.0, &view, id).await;
            referral.set_ward_fit(self.ward_fit(&view, record).await);
            if referral.alert != 0 {
                referral.alternative = alerts::alternative(&self.0, &view, record).await;
            }
            Ok(v1::GetReferralResponse { referral: Some(referral), revision: view.revision().0 })
        };
        call.respond(record.await)
    }

    async fn answer_offer(
        &self,
        request: Request<v1::AnswerOfferRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let operation = |view: &View, input: &_| {
            referral::parse_answer(view, input).map(Operation::AnswerOffer)
        };
        self.change(request, operation).await
    }

    async fn acknowledge_referral(
        &self,
        request: Request<v1::AcknowledgeReferralRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let operation = |view: &View, input: &_| {
            acknowledgement::parse(view, input).map(Operation::AcknowledgeReferral)
        };
        self.change(request, operation).await
    }

    async fn advance_referral(
        &self,
        request: Request<v1::AdvanceReferralRequest>,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let operation =
            |_: &View, input: &_| Ok(Operation::AdvanceReferral(referral::parse_advance(input)?));
        let (call, input) = self.0.begin(request)?;
        let advanced = async {
            let mut response = state_response(&self.0.change(&call, &input, operation).await?)?;
            if let Some(view) = self.0.view_at_least(&call, Revision(response.revision)).await {
                alerts::add_to_response(&self.0, &view, &mut response).await;
            }
            Ok(response)
        };
        call.respond(advanced.await)
    }

    async fn set_emergency_rate(
        &self,
        request: Request<v1::SetEmergencyRateRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |view: &View, input: &_| {
            referral::parse_set_emergency_rate(view, input).map(Operation::SetEmergencyRate)
        };
        self.0.handle_change(request, operation).await
    }

    async fn set_intake(
        &self,
        request: Request<v1::SetIntakeRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |view: &View, input: &_| {
            referral::parse_set_intake(view, input).map(Operation::SetIntake)
        };
        self.0.handle_change(request, operation).await
    }
}

impl ReferralHandler {
    async fn create(
        &self,
        call: &CallContext,
        input: &v1::CreateReferralRequest,
    ) -> Result<AppliedChange, ApiError> {
        let completed = repeated::completed_summary(&self.0, call, input);
        let summary = write::initial_summary(&self.0, call, input, completed.as_ref())?;
        let advice = self.plan_initial_offers(call, input).await;
        let operation = |view: &View, input: &_| {
            let (request, _) = referral_request(view, input)?;
            Ok(Operation::RequestReferral(RequestReferral {
                need: need::storable(view, request.need),
                initial_offering: advice.clone(),
                summary: summary.clone(),
                ..request
            }))
        };
        self.0.change(call, input, operation).await
    }

    /// Finds a place for a new referral, so that the response can include one. It finds none if the
    /// referral has no triage level yet, or if the request is invalid. An invalid request's error
    /// is reported later, when the command is built.
    async fn plan_initial_offers(
        &self,
        call: &CallContext,
        input: &v1::CreateReferralRequest,
    ) -> InitialOffering {
        let author = call.caller.resolve_author(input.author.as_ref()).ok().flatten();
        if input.triage == 0 {
            return InitialOffering::default();
        }
        let Some(author) = author else {
            return InitialOffering::default();
        };
        let mut view = self.0.replica.view();
        let mut built = referral_request(&view, input);
        if let Err(InputError::UnknownResource { .. }) = built
            && let Ok(newest) = self.0.replica.read(Consistency::Linearizable, call.deadline).await
        {
            view = newest;
            built = referral_request(&view, input);
        }
        let Ok((operation, preferred)) = built else { return InitialOffering::default() };
        let index = self.0.service_index.get(&view).await;
        let now = self.0.now(&view);
        let mut planned = match preferred {
            Some(choice) => {
                router::plan_preferred_ward(&index, &view, &operation, author, choice, now)
            }
            None => router::plan_initial_offers(&index, &view, &operation, author, now),
        };
        if let Some(offering) = &mut planned.0 {
            let referral = operation.build_referral(author, now);
            workers::schedule_routine_offer(&view, &referral, offering, now);
        }
        planned
    }

    /// When a patient's triage level becomes urgent, looks for a bed nearer to them than the one
    /// that their referral currently holds.
    async fn plan_nearer_bed(
        &self,
        call: &CallContext,
        input: &v1::TriageReferralRequest,
    ) -> InitialOffering {
        let author = call.caller.resolve_author(input.author.as_ref()).ok().flatten();
        let (Some(author), Ok(triage)) = (author, referral::parse_triage_request(input)) else {
            return InitialOffering::default();
        };
        let view = self.0.replica.view();
        let index = self.0.service_index.get(&view).await;
        router::plan_nearer_bed(&index, &view, &triage, author, self.0.now(&view))
    }

    /// Returns the name of a ward at the referring facility that could take the patient, or an
    /// empty string.
    async fn own_ward(&self, view: &Arc<View>, referral: &Referral) -> String {
        if referral.origin.is_none() || !referral.awaits_bed() {
            return String::new();
        }
        let index = self.0.service_index.get(view).await;
        let ward = router::find_own_ward(&index, view, referral, self.0.now(view));
        ward.map_or_else(String::new, |ward| names::service_name(view, ward))
    }

    /// Returns how well the ward that awaits a referral's patient suits them.
    async fn ward_fit(&self, view: &Arc<View>, referral: &Referral) -> v1::WardFit {
        if view.destination(referral).is_none() {
            return v1::WardFit::Unspecified;
        }
        let index = self.0.service_index.get(view).await;
        let fit = router::find_destination_fit(&index, view, referral, self.0.now(view));
        fit.map_or(v1::WardFit::Unspecified, ward_table::fit_message)
    }

    /// Returns the name of the nearest ward that can stabilise a pathway's patient, or an emergency
    /// without a bed. Otherwise returns an empty string.
    async fn stabilising_ward(&self, view: &Arc<View>, referral: &Referral) -> String {
        if !referral.awaits_bed() {
            return String::new();
        }
        let index = self.0.service_index.get(view).await;
        let ward = router::find_referral_stabilising_ward(&index, view, referral, self.0.now(view));
        ward.map_or_else(String::new, |ward| names::service_name(view, ward))
    }

    /// Applies a change to a referral and responds with its new state.
    async fn change<T: MutatingRequest + Sync>(
        &self,
        request: Request<T>,
        operation: impl Fn(&View, &T) -> Result<Operation, InputError> + Sync,
    ) -> Result<Response<v1::ReferralChangeResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let changed = self.0.change(&call, &input, operation).await;
        call.respond(changed.and_then(|changed| state_response(&changed)))
    }
}

/// Books the ward that staff chose for a referral.
async fn redirect(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RedirectReferralRequest,
) -> Result<v1::ReferralChangeResponse, ApiError> {
    let referral = names::referral("name", &input.name)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let ward = names::service(&view, "ward", &input.ward)?;
    let index = gateway.service_index.get(&view).await;
    let expected = pathway::parse_expected_tier(input.expected_tier)?;
    let choice = WardChoice { ward, expected, accepts_overcapacity: input.overcapacity };
    let plan = |record| router::plan_redirect(&index, &view, record, choice, gateway.now(&view));
    let planned = view.referral(referral).map(plan).unwrap_or_default();
    let treatment = planned.0.as_ref().and_then(|offering| offering.decision.treatment);
    let is_worse = treatment.is_some_and(|it| it.tier > expected);
    let booked = view.referral(referral).and_then(|record| record.commitment);
    let has_moved = match input.expected_commitment.as_deref() {
        None => false,
        Some("") => booked.is_some(),
        Some(name) => booked != Some(names::commitment("expected_commitment", name)?),
    };
    let etag = referral::parse_etag(&input.etag)?;
    let has_moved =
        has_moved || view.referral(referral).is_some_and(|it| it.check_etag(etag).is_err());
    let etag = corrections::replicated_etag(&view, etag);
    // The ledger rejects a move without an offering, but first answers retries and checks access.
    let initial_offering = if is_worse || has_moved { InitialOffering::default() } else { planned };
    let operation = RedirectReferral { referral, ward, initial_offering, etag };
    let build = |_: &View, _: &_| Ok(Operation::RedirectReferral(operation.clone()));
    let mut response = match gateway.change(call, input, build).await {
        Err(error) if is_worse && error.reason() == ErrorReason::ReferralMoved => {
            let texts = t!("pathway-redirect-refused");
            return Err(FieldError::inconsistent("expected_tier", texts).into());
        }
        changed => state_response(&changed?)?,
    };
    if let Some(view) = gateway.view_at_least(call, Revision(response.revision)).await {
        response.unacknowledged =
            view.referral(referral).is_some_and(Referral::awaits_acknowledgement);
        response.treatment =
            view.referral(referral).and_then(Referral::treatment).map(pathway::treatment_message);
        response.plan = treatment_plan(gateway, &view, referral).await;
        response.etag = view.referral(referral).map_or_else(String::new, referral_message::etag);
        alerts::add_to_response(gateway, &view, &mut response).await;
    }
    Ok(response)
}

/// Returns when a request was first made, which is the same for each of its attempts.
fn request_time(input: &v1::CreateReferralRequest) -> Result<Moment, FieldError> {
    Ok(request::creation_time(request::parse_uuid("request_id", &input.request_id)?))
}

/// Builds the `RequestReferral` operation from the request, and resolves its preferred ward. The
/// caller fills in `initial_offering` (the first places to offer) afterwards.
fn referral_request(
    view: &View,
    input: &v1::CreateReferralRequest,
) -> Result<(RequestReferral, Option<WardChoice>), InputError> {
    let operation = referral::parse_request(view, input, request_time(input)?)?;
    let expected = pathway::parse_expected_tier(input.expected_tier)?;
    if input.preferred_ward.is_empty() {
        return Ok((operation, None));
    }
    let is_emergency = operation.triage.is_some_and(|triage| view.is_emergency(triage));
    if !is_emergency || !matches!(operation.need.kind, NeedKind::Bed { .. }) {
        let texts = t!("problem-preferred-ward-needs-emergency");
        return Err(FieldError::inconsistent("preferred_ward", texts).into());
    }
    let ward = names::service(view, "preferred_ward", &input.preferred_ward)?;
    Ok((operation, Some(WardChoice { ward, expected, accepts_overcapacity: input.overcapacity })))
}

/// Returns the triage level suggested by the clinical findings. Errors are ignored here, because
/// invalid findings are already rejected when the request is parsed.
fn triage_suggestion(record: Option<&v1::Findings>) -> Option<v1::Suggestion> {
    findings::suggest(record).ok().flatten().map(findings::detailed_message)
}

fn state_response(changed: &AppliedChange) -> Result<v1::ReferralChangeResponse, ApiError> {
    match &changed.done {
        Done::Referral { referral, stage, round, commitment }
        | Done::ReferralRepeated { referral, stage, round, commitment } => {
            Ok(v1::ReferralChangeResponse {
                name: names::referral_name(*referral),
                id: referral.0,
                stage: referral_message::stage(*stage).into(),
                round: *round,
                commitment: commitment.map_or_else(String::new, |id| {
                    referral_message::backing_commitment_name(*stage, id)
                }),
                revision: changed.revision.0,
                repeated: matches!(changed.done, Done::ReferralRepeated { .. }),
                ..Default::default()
            })
        }
        _ => Err(ErrorReason::OutcomeUnknown.into()),
    }
}

impl ReferralHandler {
    /// Adds the patient's other open referrals, conflicting commitments and the sender's own ward
    /// to the response, because one of them may already meet the patient's need.
    async fn with_related_referrals(
        &self,
        call: &CallContext,
        response: Result<v1::ReferralChangeResponse, ApiError>,
        preferred_ward: &str,
    ) -> Result<v1::ReferralChangeResponse, ApiError> {
        let mut response = response?;
        let id = ReferralId(response.id);
        if let Some(view) = self.0.view_at_least(call, Revision(response.revision)).await
            && let Some(current) = view.referral(id)
        {
            let open = current.person.into_iter().flat_map(|person| view.referrals_of(person));
            let others = open.filter(|(other, record)| {
                *other != id
                    && !view.may_be_different_patients(id, *other)
                    && referrals::is_visible(&self.0, call, &view, record)
            });
            response.others = others.map(|(other, _)| names::referral_name(other)).collect();
            response.in_the_way = referral_message::conflicting_beds(&view, id, current, |other| {
                referrals::is_visible(&self.0, call, &view, other)
            });
            response.unacknowledged = current.awaits_acknowledgement();
            response.etag = referral_message::etag(current);
            response.triage = current.triage.map_or(0, |level| level as i32);
            if !preferred_ward.is_empty() && !response.repeated {
                response.preferred_ward_refused = is_refused(&view, id, current, preferred_ward);
            }
            response.own_ward = self.own_ward(&view, current).await;
            response.treatment = current.treatment().map(pathway::treatment_message);
            response.stabilising_ward = self.stabilising_ward(&view, current).await;
            response.plan = treatment_plan(&self.0, &view, id).await;
            alerts::add_to_response(&self.0, &view, &mut response).await;
        }
        Ok(response)
    }
}

/// Whether a new referral passed over `ward`, and is not just waiting for another referral.
fn is_refused(view: &View, id: ReferralId, referral: &Referral, ward: &str) -> bool {
    let Ok(ward) = names::service(view, "preferred_ward", ward) else { return false };
    referral.stage.is_open()
        && referral.offers.iter().all(|offer| offer.service != ward)
        && referral_message::full_message(view, id, referral).waits_for.is_empty()
}
