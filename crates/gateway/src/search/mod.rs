//! Search: converts requests to router queries, and candidates to API messages.

pub(crate) mod explain;
mod recommendation;
pub(crate) mod slots;

use crate::access::Resource;
use crate::admission::{CallContext, SearchKind};
use crate::errors::ApiError;
use crate::limits::{CANDIDATES_DEFAULT, FREE_DAYS_MAX};
use crate::search::slots::HoursFilter;
use crate::state::GatewayState;
use api::convert::{capacity, need, pathway, place, referral, request, service, ward_table};
use api::{FieldError, Problem, names, time, v1};
use calendar::Hours;
use i18n::t;
use ledger::model::{
    Booker, CommitmentId, Moment, NeedKind, Place, Purpose, QueuePriority, Revision, Role,
    ServiceKind, Triage,
};
use ledger::{HoldTarget, Requester, View};
use router::limits::{CANDIDATES_MAX, INSTITUTIONS_MAX, SAME_DAY_VISITS_MAX};
use router::{Candidate, Cost, Exclusion, Query, Ranking, TimePreference};
use std::sync::Arc;
use v1::CandidateView;
use v1::consistency::Want;

impl GatewayState {
    /// Waits until the node has time for a search, or rejects the search if too many are waiting.
    /// Staff who search for a bed do not wait, because their patient may be an emergency.
    pub async fn admit_search(
        &self,
        call: &CallContext,
        input: &v1::SearchPlacesRequest,
    ) -> Result<(), ApiError> {
        let author = call.caller.resolve_author(input.author.as_ref())?;
        let is_staff = author.is_some_and(|author| author.role != Role::Citizen);
        let kind = match input.need.as_ref().and_then(|need| need.kind.as_ref()) {
            Some(v1::need::Kind::Bed(_)) if is_staff => return Ok(()),
            Some(v1::need::Kind::Bed(_)) => SearchKind::Bed,
            _ => SearchKind::Appointment,
        };
        self.admission.low_priority.admit_search(kind).await
    }

    /// Searches for the caller or the specified patient. A search by staff for a patient is
    /// audited.
    pub async fn search_for_caller(
        &self,
        call: &CallContext,
        view: &Arc<View>,
        mut input: v1::SearchPlacesRequest,
        own_booking: Option<CommitmentId>,
    ) -> Result<v1::SearchPlacesResponse, ApiError> {
        let author = call.caller.resolve_author(input.author.as_ref())?;
        if call.caller.authenticated_author().is_some() {
            input.author = author.map(request::author_message);
            input.person = call.caller.patient(input.person);
        }
        self.authorize_search(call, view, &input.person)?;
        if input.triage != 0 {
            self.check_access(call, view, &Resource::Triage)?;
        }
        let booker = slots::booker_for_caller(view, call, author);
        self.search_with(view, &input, |query| Query { booker, own_booking, ..query }).await
    }

    /// Checks that the caller may search for a patient, if one is named, and audits a search by
    /// staff.
    pub fn authorize_search(
        &self,
        call: &CallContext,
        view: &View,
        person: &[u8],
    ) -> Result<(), ApiError> {
        let person = request::parse_person_id("person", person)?;
        if call.caller.authenticated_author().is_some_and(|it| it.role != Role::Citizen) {
            let institution = call.caller.acting_institution(view, None)?;
            self.record_disclosure_async(call, person, institution, Purpose::Availability);
        }
        if let Some(person) = person {
            self.check_access(call, view, &Resource::Patient(person))?;
        }
        Ok(())
    }

    /// Returns the places for a need, lowest cost first.
    pub async fn search(
        &self,
        view: &Arc<View>,
        input: &v1::SearchPlacesRequest,
        booker: Booker,
    ) -> Result<v1::SearchPlacesResponse, ApiError> {
        self.search_avoiding(view, input, booker, Vec::new()).await
    }

    /// Like [`Self::search`], but skips the slots that overlap any of `busy`.
    pub async fn search_avoiding(
        &self,
        view: &Arc<View>,
        input: &v1::SearchPlacesRequest,
        booker: Booker,
        busy: Vec<Place>,
    ) -> Result<v1::SearchPlacesResponse, ApiError> {
        self.search_with(view, input, |query| Query { booker, busy, ..query }).await
    }

    /// Searches with the request's query, as `adapt` changes it.
    async fn search_with(
        &self,
        view: &Arc<View>,
        input: &v1::SearchPlacesRequest,
        adapt: impl FnOnce(Query) -> Query,
    ) -> Result<v1::SearchPlacesResponse, ApiError> {
        let now = self.now(view);
        let query = adapt(Query { availability_only: true, ..build_query(view, input, now)? });
        let detail = parse_candidate_view(input.view)?;
        check_person_exists(view, &query.requester, now)?;
        let index = self.service_index.get_at_least(view, required_revision(view, input)).await;
        // Only the basic view needs the router to count free slots. The full view counts them per
        // day below.
        let count_free_slots = detail == CandidateView::Basic;
        let ranking = router::rank(&index, view, &Query { count_free_slots, ..query.clone() }, now);
        if detail == CandidateView::Basic {
            return Ok(response(view, &ranking, |matched| basic_candidate(view, matched)));
        }
        // An agenda usually holds one day of the week.
        let services = ranking.candidates.iter().map(|matched| (matched.service, matched.facility));
        view.prefetch(services, usize::try_from(input.days).unwrap_or_default());
        let remedies = router::find_alternatives(&index, view, &query, now, &ranking);
        let full_candidate = |matched: &Candidate| detailed_candidate(view, matched, now);
        let with_days = |matched: &Candidate| {
            let mut with_others = ranking.candidates.iter().zip(&ranking.extra_visits);
            if let Some((_, others)) = with_others.find(|(item, _)| item.place == matched.place) {
                let same_day = others.iter().map(full_candidate).collect();
                return v1::Candidate { same_day, free: 1, ..full_candidate(matched) };
            }
            let mut days = candidate_free_days(view, input, &query, matched, now);
            // For an appointment, `free` is the number of free slots on the first available day.
            // For a bed, it is the candidate's own count.
            let free = days.first().map_or(matched.free_places, |first| first.free);
            days.truncate(usize::try_from(input.days).unwrap_or_default());
            v1::Candidate { days, free, ..full_candidate(matched) }
        };
        let waiting_list = remedies.waiting_list.map(|id| names::service_name(view, id));
        let remedy = |matched: Option<Candidate>| matched.as_ref().map(full_candidate);
        let has_candidates = !ranking.candidates.is_empty();
        let stabilising = router::find_stabilising_ward(&index, view, &query, now, has_candidates);
        let overrides = router::find_overrides(&index, view, &query, now, &ranking);
        let plan = ranking.candidates.first().and_then(|best| {
            let wait_seconds = best.cost_inputs.wait_seconds;
            router::plan_treatment(&index, view, &query, best.service, wait_seconds, now)
        });
        let mut response = v1::SearchPlacesResponse {
            remedies: Some(v1::Remedies {
                permitted: remedy(remedies.with_consent),
                farther: remedy(remedies.farther),
                later: remedy(remedies.later),
                without_isolation: remedy(remedies.without_isolation),
                without_ventilator: remedy(remedies.without_ventilator),
                without_both: remedy(remedies.without_both),
                nowhere: remedies.not_offered_anywhere,
                waiting_list: waiting_list.unwrap_or_default(),
                stabilising: remedy(stabilising),
                overrides: overrides.iter().map(full_candidate).collect(),
                plan: plan.and_then(|plan| plan_message(view, &plan)),
            }),
            ..response(view, &ranking, with_days)
        };
        // Only a caller who is placing a patient needs the question, which costs two more searches.
        let has_patient = query.requester.triage.is_some() || query.requester.person.is_some();
        let lacks_age = has_patient && input.need.as_ref().is_some_and(need::lacks_age);
        recommendation::explain(&index, view, &query, &ranking, lacks_age, now, &mut response);
        Ok(response)
    }
}

/// Returns the revision that a search must see, according to its requested consistency.
fn required_revision(view: &View, input: &v1::SearchPlacesRequest) -> Revision {
    match input.consistency.and_then(|consistency| consistency.want) {
        Some(Want::Linearizable(_) | Want::MaxStaleness(_)) => view.revision(),
        Some(Want::MinRevision(revision)) => Revision(revision),
        None => Revision::default(),
    }
}

/// Returns the next days with free slots at a candidate's service: as many as requested, and at
/// least one.
fn candidate_free_days(
    view: &View,
    input: &v1::SearchPlacesRequest,
    query: &Query,
    matched: &Candidate,
    now: Moment,
) -> Vec<v1::FreeDay> {
    let NeedKind::Slot { earliest, latest, .. } = query.need.kind else { return Vec::new() };
    let hours = slots::parse_hours(input.hours.as_ref()).ok().flatten().unwrap_or(Hours::ALL);
    let limit = usize::try_from(input.days).unwrap_or_default().max(1);
    let window = [earliest.max(now), latest];
    slots::free_days(view, matched.service, &hours, None, window, limit, (query.booker, now)).0
}

/// Checks that the patient, if any, exists. Otherwise the search would exclude every place without
/// reporting that the person is unknown.
fn check_person_exists(view: &View, requester: &Requester, now: Moment) -> Result<(), ApiError> {
    if requester.person.is_none() {
        return Ok(());
    }
    let Some((institution, _)) = view.institutions().next() else {
        return Ok(());
    };
    let purpose = Purpose::Booking;
    let at = HoldTarget { institution, purpose, starts_at: now, valid_beyond: now, now };
    match view.basis_for_hold(requester, &at) {
        Err(rejection) if rejection.denial().is_none() => Err(rejection.into()),
        _ => Ok(()),
    }
}

fn build_query(
    view: &View,
    input: &v1::SearchPlacesRequest,
    now: Moment,
) -> Result<Query, ApiError> {
    let missing = || FieldError::new("need", Problem::Missing);
    let need_input = input.need.as_ref().ok_or_else(missing)?;
    let limit = match usize::try_from(input.limit) {
        Ok(0) => CANDIDATES_DEFAULT,
        Ok(limit) if limit <= CANDIDATES_MAX => limit,
        _ => {
            let actual = i64::from(input.limit);
            let max = CANDIDATES_MAX as i64;
            return Err(
                FieldError::new("limit", Problem::OutOfRange { actual, min: 0, max }).into()
            );
        }
    };
    if input.days > FREE_DAYS_MAX {
        let problem =
            Problem::OutOfRange { actual: input.days.into(), min: 0, max: FREE_DAYS_MAX.into() };
        return Err(FieldError::new("days", problem).into());
    }
    let extra_visits = same_day_services(input, need_input)?;
    let by_day = (!extra_visits.is_empty()).then_some(Hours::ALL);
    let suits = slots::parse_hours(input.hours.as_ref())?.or(by_day).map(HoursFilter::new);
    let read = || {
        let count = need_input.institutions.len();
        if count > INSTITUTIONS_MAX {
            let problem = Problem::TooManyItems { actual: count, max: INSTITUTIONS_MAX };
            return Err(FieldError::new("institutions", problem));
        }
        let institutions =
            need_input.institutions.iter().map(|name| names::institution("institutions", name));
        Ok((need::read(need_input, now)?, institutions.collect::<Result<_, _>>()?))
    };
    let (mut need, institutions) = read().map_err(|error: FieldError| error.within("need"))?;
    let origin = referral::resolve_facility(view, "origin", &input.origin)?
        .map(|id| view.surviving_facility(id));
    need.near = need.near.or_else(|| Some(view.facility(origin?)?.profile.position));
    let author = request::author(input.author.as_ref())?;
    let person = request::parse_person_id("person", &input.person)?;
    // Only an identified author may declare an emergency.
    let triage = request::parse_triage("triage", input.triage)?;
    let triage = if author.is_some() { triage } else { None };
    need::check(view, &need, triage)?;
    // Give the search a queue priority, unless the caller is a facility or an operator. A search
    // with a priority excludes a service's last free place if another patient has been invited to
    // take it, because the caller could not book that place.
    let waits = author.is_none_or(|item| !matches!(item.role, Role::Facility | Role::Operator));
    Ok(Query {
        requester: Requester { person, triage, request_consent: input.ask },
        priority: waits.then(|| QueuePriority::new(triage.unwrap_or(Triage::Blue), now)),
        time_preference: suits.map(|suits| Arc::new(suits) as Arc<dyn TimePreference>),
        extra_visits,
        radius_metres: need_input.radius_metres,
        institutions,
        known_at_facility: referral::resolve_facility(view, "known_at", &input.known_at)?
            .or(origin),
        origin,
        ..Query::new(need, limit)
    })
}

/// Returns the additional appointments requested for the same day.
fn same_day_services(
    input: &v1::SearchPlacesRequest,
    need: &v1::Need,
) -> Result<Vec<ServiceKind>, FieldError> {
    let actual = input.same_day.len();
    let invalid = |problem| FieldError::new("same_day", problem);
    let in_person = matches!(need.kind, Some(v1::need::Kind::Outpatient(_)));
    if actual > SAME_DAY_VISITS_MAX {
        return Err(invalid(Problem::TooManyItems { actual, max: SAME_DAY_VISITS_MAX }));
    } else if actual > 0 && (!in_person || input.view() == CandidateView::Basic) {
        let texts = t!("api-only-in-person").into();
        return Err(invalid(Problem::Inconsistent(texts)));
    }
    let kind =
        |count: &i32| service::parse_specialty("same_day", *count).map(ServiceKind::Outpatient);
    input.same_day.iter().map(kind).collect()
}

/// Parses the requested level of detail.
fn parse_candidate_view(actual: i32) -> Result<CandidateView, FieldError> {
    CandidateView::try_from(actual)
        .map_err(|_| FieldError::new("view", Problem::UndefinedEnumValue { actual }))
}

/// Builds the response, converting each candidate with `to_message`.
fn response(
    view: &View,
    ranking: &Ranking,
    to_message: impl Fn(&Candidate) -> v1::Candidate,
) -> v1::SearchPlacesResponse {
    let exclusions = ranking.excluded.iter();
    v1::SearchPlacesResponse {
        candidates: ranking.candidates.iter().map(to_message).collect(),
        exclusions: exclusions
            .map(|(reason, count)| v1::Exclusion { reason: exclusion_reason(reason).into(), count })
            .collect(),
        revision: view.revision().0,
        policy_version: view.policy().map_or(0, |(version, _)| version.0),
        ..v1::SearchPlacesResponse::default()
    }
}

/// Converts a candidate to the basic view: just what a client needs to book it.
fn basic_candidate(view: &View, matched: &Candidate) -> v1::Candidate {
    let start = matches!(matched.place, Place::Slot(_)).then(|| view.slot_start_of(matched.place));
    v1::Candidate {
        place_number: place::number(matched.place),
        facility: names::facility_name(view, matched.facility),
        distance_metres: matched.distance_metres,
        free: matched.free_places,
        start_time: start.and_then(time::timestamp),
        cost: Some(v1::Cost { total_seconds: matched.cost.total(), ..v1::Cost::default() }),
        ..assessed(view, matched, v1::Candidate::default())
    }
}

fn detailed_candidate(view: &View, matched: &Candidate, now: Moment) -> v1::Candidate {
    let ward = view.service(matched.service).and_then(|service| service.ward.as_ref());
    v1::Candidate {
        distance_metres: matched.distance_metres,
        free: matched.free_places,
        heard_time: matched.last_report.and_then(time::timestamp),
        freshness: ward.map_or(0, |ward| capacity::freshness(ward, now).into()),
        cost: Some(cost_message(&matched.cost)),
        travel_measured: matched.is_travel_measured,
        ..assessed(view, matched, place_candidate(view, matched.place))
    }
}

/// Adds what a client must know before it chooses a candidate, in any view.
fn assessed(view: &View, matched: &Candidate, mut message: v1::Candidate) -> v1::Candidate {
    let assessment = &matched.assessment;
    message.saturated = assessment.caveats.saturated;
    message.capability_unknown = assessment.caveats.capability_unknown;
    message.offline = view.offline_since(matched.facility).is_some();
    message.basis = matched.basis.map_or(0, |basis| basis as i32);
    message.unreachable = matched.is_unreachable;

    if let Place::Bed(_) = matched.place {
        message.set_ward_fit(ward_table::fit_message(assessment.fit()));
        message.overcapacity = assessment.is_over_capacity;
        message.treatment = assessment.treatment.map(pathway::treatment_message);
        message.in_time = assessment.is_in_time;
    }
    message
}

/// Describes a place, without the fields that depend on a search.
pub(crate) fn place_candidate(view: &View, place: Place) -> v1::Candidate {
    let Some((id, record)) = view.service_of(place) else { return v1::Candidate::default() };
    let profile = view.facility(record.facility).map(|facility| &facility.profile);
    let slot = match place {
        Place::Bed(_) => None,
        Place::Slot(slot) => view.agenda(slot.agenda).map(|agenda| (agenda.shape, slot.index)),
    };
    let text = |text: Option<&str>| text.unwrap_or_default().to_owned();
    v1::Candidate {
        place: names::place_name(view, place),
        place_number: place::number(place),
        facility: names::facility_name(view, record.facility),
        facility_display_name: text(profile.map(|profile| &*profile.name)),
        institution: profile
            .map_or_else(String::new, |profile| names::institution_name(profile.institution)),
        service: names::service_name(view, id),
        kind: Some(service::kind_message(record.profile.kind)),
        start_time: slot.and_then(|(shape, index)| time::timestamp(shape.slot_start(index))),
        end_time: slot.and_then(|(shape, index)| time::timestamp(shape.slot_end(index))),
        time_zone: text(profile.map(|profile| &*profile.zone)),
        position: profile.map(|profile| place::position_message(profile.position)),
        quota: api::convert::agenda::quota(view, place),
        ..v1::Candidate::default()
    }
}

/// Converts a pathway's two steps to their message.
pub(crate) fn plan_message(view: &View, plan: &router::TreatmentPlan) -> Option<v1::TreatmentPlan> {
    let display_name = |id| Some(view.facility(id)?.profile.name.to_string());
    let mut message = v1::TreatmentPlan {
        first_facility: names::facility_name(view, plan.first_facility),
        first_display_name: display_name(plan.first_facility)?,
        first_treatment: Some(pathway::treatment_message(plan.first_treatment)),
        before_departure: plan.is_before_departure,
        ..Default::default()
    };
    if let Some((ward, seconds)) = plan.onward {
        message.onward_ward = names::service_name(view, ward);
        message.onward_display_name = display_name(view.service(ward)?.facility)?;
        message.onward_seconds = seconds;
    }
    Some(message)
}

/// Converts a candidate's cost breakdown to its message.
pub(crate) fn cost_message(cost: &Cost) -> v1::Cost {
    v1::Cost {
        total_seconds: cost.total(),
        way_seconds: cost.travel,
        wait_seconds: cost.wait,
        load_seconds: cost.load,
        age_seconds: cost.report_age,
        broken_seconds: cost.unreliability,
        divergence_seconds: cost.bed_discrepancies,
        crossing_seconds: cost.crossing,
        newcomer_seconds: cost.new_to_facility,
        offline_seconds: cost.offline,
    }
}

const fn exclusion_reason(reason: Exclusion) -> v1::ExclusionReason {
    match reason {
        Exclusion::Closed => v1::ExclusionReason::Closed,
        Exclusion::OtherInstitution => v1::ExclusionReason::OtherInstitution,
        Exclusion::OtherType => v1::ExclusionReason::OtherType,
        Exclusion::Unconfirmed => v1::ExclusionReason::Unconfirmed,
        Exclusion::NeverReported => v1::ExclusionReason::NeverReported,
        Exclusion::Silent => v1::ExclusionReason::Silent,
        Exclusion::Full => v1::ExclusionReason::Full,
        Exclusion::NoSlots => v1::ExclusionReason::NoSlots,
        Exclusion::LowerLevel => v1::ExclusionReason::LowerLevel,
        Exclusion::OtherSex => v1::ExclusionReason::OtherSex,
        Exclusion::OrderRequired => v1::ExclusionReason::OrderRequired,
        Exclusion::TooFar => v1::ExclusionReason::TooFar,
        Exclusion::Unreachable => v1::ExclusionReason::Unreachable,
        Exclusion::Passed => v1::ExclusionReason::Passed,
        Exclusion::Reserved => v1::ExclusionReason::Reserved,
        Exclusion::NeedsPermission => v1::ExclusionReason::NeedsPermission,
        Exclusion::NotPermitted => v1::ExclusionReason::NotPermitted,
        Exclusion::OutOfService => v1::ExclusionReason::OutOfService,
        Exclusion::Origin => v1::ExclusionReason::Origin,
        Exclusion::Suspended => v1::ExclusionReason::Suspended,
        Exclusion::Saturated => v1::ExclusionReason::Saturated,
        Exclusion::LacksCapability => v1::ExclusionReason::LacksCapability,
        Exclusion::OutsideHours => v1::ExclusionReason::OutsideHours,
        Exclusion::CapabilityUnknown => v1::ExclusionReason::CapabilityUnknown,
        Exclusion::OtherAge => v1::ExclusionReason::OtherAge,
        Exclusion::NoVentilator => v1::ExclusionReason::NoVentilator,
        Exclusion::NoIsolation => v1::ExclusionReason::NoIsolation,
        Exclusion::LacksWard => v1::ExclusionReason::LacksWard,
        Exclusion::LongerWait => v1::ExclusionReason::LongerWait,
        Exclusion::Spared => v1::ExclusionReason::Spared,
        Exclusion::Offline => v1::ExclusionReason::Offline,
    }
}
