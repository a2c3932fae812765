//! Searches for places on behalf of a referral.

use crate::geo::service_index::ServiceIndex;
use crate::geo::travel_time;
use crate::limits::{EMPTY_RESULT_INTERVAL_SECONDS, REFERRAL_CANDIDATES_MAX};
use crate::ranking::beds::passed_over::find_passed_over;
use crate::ranking::candidate::Candidate;
use crate::ranking::cost::CostInputs;
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::Query;
use crate::ranking::{Ranking, rank};
use crate::referrals::queues::{is_ranked_by_queues, retain_in_rerank_order};
use crate::referrals::search_radius::SearchBoundary;
use crate::referrals::yielding::limit_query;
use ledger::limits::{ARRIVAL_SECONDS_DEFAULT, DECISION_CANDIDATES_MAX};
use ledger::model::{
    Decision, Excluded, ExcludedWard, ExcludedWards, FacilityId, Moment, Offer, OfferAnswer, Place,
    RankedCandidate, Referral, ReferralTimes, ServiceId, Stage, Status, Triage,
};
use ledger::operations::{OfferMode, Offering};
use ledger::{Requester, View};
use std::sync::Arc;

/// Returns the query for a searching referral, limited to its current search radius.
pub(crate) fn current_query(view: &View, referral: &Referral, now: Moment) -> Option<Query> {
    if referral.stage != Stage::Searching {
        return None;
    }
    let triage = view.placement_urgency(referral)?;
    let query = build_query(view, referral, triage, view.is_emergency(triage), now);
    let search_radius = search_radius(view, referral, triage, &query, now);
    let query = Query {
        max_travel_seconds: search_radius.map_or(0, |search_radius| search_radius.travel_seconds()),
        ..query
    };
    Some(limit_query(view, referral, query))
}

/// The result of a referral's search.
pub(crate) struct Found {
    /// The offers to make.
    pub offering: Offering,
    /// The recommended place and its alternatives, of which `offering` may list only some.
    pub ranked: Vec<Candidate>,
}

/// Searches for the places to offer automatically.
pub(crate) fn search(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Option<Found> {
    search_with(index, view, referral, now, &|query| limit_query(view, referral, query))
}

/// Searches with the query that `restrict` returns.
pub(super) fn search_with(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
    restrict: &dyn Fn(Query) -> Query,
) -> Option<Found> {
    if referral.stage != Stage::Searching {
        return None;
    }
    let triage = view.placement_urgency(referral)?;
    let usual = ReferralTimes::standard();
    let referral_times = referral_times(view).unwrap_or(&usual);
    let answer_seconds = referral_times.answer.seconds_for(triage);
    let emergency = view.is_emergency(triage);
    // An emergency may also get a ward of another class, or a full one.
    let none_available = view.available_service_count(referral.need.kind.class()) == 0
        && !(emergency && referral.awaits_bed());
    if none_available && has_recent_empty_result(referral, 0, answer_seconds, now) {
        return None;
    }

    let mut query = restrict(build_query(view, referral, triage, emergency, now));
    let widest_seconds = query.max_travel_seconds;
    let mut ranking = match search_radius(view, referral, triage, &query, now) {
        Some(radius) if !none_available => radius.rank(index, view, &mut query, now),
        _ => rank(index, view, &query, now),
    };
    let travel_seconds = query.max_travel_seconds;
    let mut widened = false;
    if ranking.candidates.is_empty()
        && travel_seconds == widest_seconds
        && may_offer_again(referral, &ranking, answer_seconds, now)
    {
        // As a last resort, include the services that declined earlier.
        query.skipped_services = final_refusals(view, referral);
        ranking = rank(index, view, &query, now);
        widened = !ranking.candidates.is_empty();
    }
    if ranking.candidates.is_empty()
        && has_recent_empty_result(referral, travel_seconds, answer_seconds, now)
    {
        return None;
    }

    let offer_mode = offer_mode(triage, emergency);
    let ranked = ranking.candidates.clone();
    retain_offerable(view, &query, offer_mode, &mut ranking.candidates);
    let is_full = ranking.candidates.first().is_some_and(|it| it.assessment.is_over_capacity);
    let overcapacity = query.overcapacity(view).filter(|_| is_full).map(|it| it.reason.clone());

    let has_queues = is_ranked_by_queues(view, referral);
    if has_queues {
        retain_in_rerank_order(&mut ranking.candidates);
    }
    let max_candidates = match offer_mode {
        OfferMode::Invited => usize::from(referral_times.invitations),
        OfferMode::Notified if has_queues => DECISION_CANDIDATES_MAX,
        OfferMode::Held | OfferMode::Notified => REFERRAL_CANDIDATES_MAX,
    };
    let chosen = ranking.candidates.iter().take(max_candidates.max(1));
    // In `Invited` mode every chosen candidate gets an offer. In the other modes only the first
    // candidate does, or the next one if the first is full by then.
    let offer_count = if offer_mode == OfferMode::Invited { max_candidates.max(1) } else { 1 };
    let reranks = has_queues && !ranking.candidates.is_empty();
    let offering = Offering {
        mode: offer_mode,
        candidates: chosen.map(|candidate| candidate.place).collect(),
        seconds: 0,
        arrival_seconds: longest_arrival_seconds(ranking.candidates.iter().take(offer_count)),
        widened,
        overcapacity,
        decision: Arc::new(build_decision(index, view, &query, &ranking, now)),
        rerank_within: reranks.then_some(u32::MAX),
        deadlines: None,
    };
    Some(Found { offering, ranked })
}

/// Keeps the candidates that one offer can list together with the first.
pub(super) fn retain_offerable(
    view: &View,
    query: &Query,
    mode: OfferMode,
    candidates: &mut Vec<Candidate>,
) {
    let Some(first) = candidates.first().copied() else { return };
    let has_same_terms = |it: &Candidate| it.assessment.has_same_terms_as(&first.assessment);
    if mode != OfferMode::Notified {
        return candidates.retain(has_same_terms);
    }

    // If the first place is taken before the offer is applied, it is better to search again than
    // to skip a better ward, or to send the patient hours away.
    let margin = query
        .overcapacity(view)
        .filter(|_| query.casualty.is_none())
        .map_or(u32::MAX, |policy| policy.extra_travel_seconds);
    let latest = first.seconds_to_treatment().saturating_add(margin);
    let is_offerable = |it: &&Candidate| has_same_terms(it) && it.seconds_to_treatment() <= latest;
    let count = candidates.iter().take_while(is_offerable).count();
    candidates.truncate(count);
}

pub(crate) fn referral_times(view: &View) -> Option<&ReferralTimes> {
    view.policy().map(|(_, policy)| &*policy.referral)
}

/// Returns the search radius, or `None` for the whole country.
fn search_radius(
    view: &View,
    referral: &Referral,
    triage: Triage,
    query: &Query,
    now: Moment,
) -> Option<SearchBoundary> {
    let travels =
        query.need.near.is_some() && !query.is_teleconsultation() && !view.is_emergency(triage);
    // A pathway's time limit replaces the radius.
    if !travels || query.need.pathway.is_some() {
        return None;
    }
    let reach = referral_times(view).and_then(|referral_times| referral_times.search_radius)?;
    SearchBoundary::new(&reach, referral, triage, now)
}

const fn offer_mode(triage: Triage, emergency: bool) -> OfferMode {
    match triage {
        _ if emergency => OfferMode::Notified,
        Triage::Red | Triage::Orange | Triage::Yellow => OfferMode::Invited,
        Triage::Green | Triage::Blue => OfferMode::Held,
    }
}

/// Returns how many seconds a bed must stay reserved for the patient to reach any of these places,
/// or 0 if the default reservation time applies.
fn longest_arrival_seconds<'a>(candidates: impl Iterator<Item = &'a Candidate>) -> u32 {
    let beds = candidates.filter(|candidate| matches!(candidate.place, Place::Bed(_)));
    let travel_seconds =
        beds.map(|candidate| candidate.cost_inputs.travel_seconds).max().unwrap_or(0);
    let seconds = travel_time::bed_reservation_seconds(travel_seconds);
    if seconds == ARRIVAL_SECONDS_DEFAULT { 0 } else { seconds }
}

fn build_query(
    view: &View,
    referral: &Referral,
    triage: Triage,
    emergency: bool,
    now: Moment,
) -> Query {
    let mut skipped_services = referral.skipped_services.clone();
    skipped_services.extend(final_refusals(view, referral));
    skipped_services.sort_unstable();
    skipped_services.dedup();
    let declined = referral.offers.iter().filter(|offer| offer.answer == OfferAnswer::Declined);
    let institution = |offer: &Offer| {
        let facility = view.facility(view.service(offer.service)?.facility)?;
        Some(facility.profile.institution)
    };
    let invited =
        referral_times(view).map_or(0, |referral_times| usize::from(referral_times.invitations));
    let considered = if is_ranked_by_queues(view, referral) {
        DECISION_CANDIDATES_MAX
    } else {
        REFERRAL_CANDIDATES_MAX.max(invited).min(DECISION_CANDIDATES_MAX)
    };
    Query {
        // Do not request consent in an emergency, because the patient cannot wait for the answer.
        requester: Requester {
            person: referral.person,
            triage: Some(triage),
            request_consent: !emergency,
        },
        // Pass the referral's priority, so that the search skips capacity that is set aside for
        // invited patients of higher priority. In `Invited` mode no priority is needed, because an
        // invitation reserves no place: the ward itself chooses among the invited patients.
        priority: (offer_mode(triage, emergency) != OfferMode::Invited)
            .then(|| referral.queue_priority()),
        skipped_services,
        denied_institutions: declined.filter_map(institution).collect(),
        known_at_facility: referral.known_at_facility(),
        elapsed_seconds: u32::try_from(now.seconds_since(referral.requested)).unwrap_or(u32::MAX),
        origin: sending_facility(view, referral),
        queue_class: view.queue_class(referral),
        busy: other_visits(view, referral),
        ..Query::new(referral.need, considered)
    }
}

/// Returns the slots of the patient's other visits. The referral's slot must not overlap them.
#[must_use]
pub fn other_visits(view: &View, referral: &Referral) -> Vec<Place> {
    let Some(person) = referral.person else { return Vec::new() };

    view.live_commitments_of_person(person)
        .filter(|id| Some(*id) != referral.commitment)
        .filter_map(|id| Some(view.commitment(id)?.place))
        .filter(|place| matches!(place, Place::Slot(_)))
        .collect()
}

/// Returns the services that declined a routine referral, sorted. A ward's beds change by the hour,
/// but a specialist would only give the same answer again.
fn final_refusals(view: &View, referral: &Referral) -> Vec<ServiceId> {
    if view.answer_working_days(referral).is_none() {
        return Vec::new();
    }

    let refused = referral.offers.iter().filter(|it| matches!(it.answer, OfferAnswer::Refused(_)));
    let mut services: Vec<_> = refused.map(|offer| offer.service).collect();
    services.sort_unstable();
    services
}

/// Returns the facility that the patient is to leave: the referring one or, if the request names
/// none, the one where the patient occupies a bed of the needed kind.
pub(crate) fn sending_facility(view: &View, referral: &Referral) -> Option<FacilityId> {
    if let Some(origin) = referral.origin {
        return Some(view.surviving_facility(origin));
    }
    view.live_commitments_of_person(referral.person?).find_map(|id| {
        let stay = view.commitment(id).filter(|stay| stay.status == Status::Arrived)?;
        let (_, service) = view.service_of(stay.place)?;
        let kind = service.profile.kind;
        (kind.is_bed() && referral.need.suits_kind(kind)).then_some(service.facility)
    })
}

/// Returns whether to repeat an offer to facilities that declined or did not answer. True if there
/// is at least one such facility and the time allowed for an answer has passed since the last
/// decision.
fn may_offer_again(
    referral: &Referral,
    ranking: &Ranking,
    answer_seconds: u64,
    now: Moment,
) -> bool {
    let last = referral.decision.as_ref().map_or(Moment::ZERO, |decision| decision.moment);
    ranking.excluded.count(Exclusion::Passed) > 0 && now.seconds_since(last) >= answer_seconds
}

/// Returns whether a recent decision already found no place within this travel time (0 for the
/// whole country), so that no new decision needs to be recorded. A decision counts as recent for
/// `EMPTY_RESULT_INTERVAL_SECONDS`, or for the answer timeout if that is longer (after which
/// facilities that declined may get another offer).
fn has_recent_empty_result(
    referral: &Referral,
    travel_seconds: u32,
    answer_seconds: u64,
    now: Moment,
) -> bool {
    let repeated = EMPTY_RESULT_INTERVAL_SECONDS.max(answer_seconds);
    referral.decision.as_ref().is_some_and(|decision| {
        let searched = decision.radius_seconds;
        decision.rows.is_empty()
            && now.seconds_since(decision.moment) < repeated
            && searched.is_none_or(|searched| (1..=searched).contains(&travel_seconds))
    })
}

pub(crate) fn build_decision(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    ranking: &Ranking,
    now: Moment,
) -> Decision {
    let emergency = query.requester.triage.is_some_and(|triage| view.is_emergency(triage));
    let travel_seconds = query.max_travel_seconds;
    let nearest = if emergency {
        let passed = find_passed_over(index, view, query, ranking, now).into_iter();
        let unranked =
            passed.filter(|it| ranking.candidates.iter().all(|row| row.service != it.service));
        unranked.map(|it| ExcludedWard { service: it.service, reason: it.reason as u16 }).collect()
    } else {
        Vec::new()
    };
    let excluded = ranking.excluded.iter();
    Decision {
        revision: view.revision(),
        moment: now,
        policy: view.policy().map(|(version, _)| version),
        emergency,
        rows: ranking
            .candidates
            .iter()
            .take(DECISION_CANDIDATES_MAX)
            .map(to_ranked_candidate)
            .collect(),
        excluded: excluded
            .map(|(exclusion, count)| Excluded { reason: exclusion as u16, count })
            .collect(),
        radius_seconds: (travel_seconds > 0).then_some(travel_seconds),
        treatment: ranking.candidates.first().and_then(|it| it.assessment.treatment),
        excluded_wards: (!nearest.is_empty()).then_some(ExcludedWards { nearest }),
    }
}

pub(crate) fn to_ranked_candidate(candidate: &Candidate) -> RankedCandidate {
    let CostInputs {
        is_bed: _,
        metres,
        travel_seconds,
        wait_seconds,
        load_permille,
        report_age_seconds,
        unreliability,
        bed_discrepancies,
        crossing,
        new_to_facility,
        offline_seconds,
    } = candidate.cost_inputs;
    RankedCandidate {
        service: candidate.service,
        metres,
        travel_seconds,
        travel_measured: candidate.is_travel_measured.then_some(true),
        offline_seconds: (offline_seconds > 0).then_some(offline_seconds),
        wait_seconds,
        load_permille,
        report_age_seconds,
        unreliability,
        divergence: bed_discrepancies,
        crossing,
        patient_known: !new_to_facility,
        cost: candidate.cost.total(),
    }
}
