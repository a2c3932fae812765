//! Wards that staff choose for a referral, and the wards suggested to them.

use crate::geo::service_index::ServiceIndex;
use crate::geo::travel_time::bed_reservation_seconds;
use crate::ranking::beds::overrides::{find_stabilising_ward, ward_fit};
use crate::ranking::beds::treatment::treatment_at;
use crate::ranking::beds::treatment_plan::{TreatmentPlan, plan_treatment};
use crate::ranking::candidate::Candidate;
use crate::ranking::query::{Goal, Query};
use crate::ranking::{evaluate_service, rank, travel_seconds};
use crate::referrals::plan::plan_initial_offers;
use crate::referrals::search::{
    Found, build_decision, current_query, retain_offerable, search_with, to_ranked_candidate,
};
use ledger::View;
use ledger::limits::{DECISION_CANDIDATES_MAX, OFFER_CANDIDATES_MAX};
use ledger::model::{
    Author, BedAlert, Moment, Place, RankedCandidate, Referral, ServiceId, Stage, Treatment,
    TreatmentTier, WardFit,
};
use ledger::operations::{InitialOffering, OfferMode, Offering, RequestReferral, Routes};
use std::collections::BTreeSet;
use std::sync::Arc;

/// A ward that staff chose, and what they saw of it.
#[derive(Clone, Copy, Debug)]
pub struct WardChoice {
    /// The ward.
    pub ward: ServiceId,
    /// The worst treatment that they expect there.
    pub expected: TreatmentTier,
    /// Whether they know that it is full.
    pub accepts_overcapacity: bool,
}

/// Plans a new emergency referral for which staff chose a `ward`. Returns an offering (a list of
/// candidate places) with that ward first, followed by the free beds from [`plan_initial_offers`]
/// as fallbacks. If `ward` is unsuitable, the offering has only those beds. The same holds if its
/// treatment is worse than both the `expected` one and theirs.
///
/// Like a direct booking, the chosen ward is booked ahead of any queued referrals. The recorded
/// decision still contains the normal ranking, so it shows any nearer ward that was not chosen.
#[must_use]
pub fn plan_preferred_ward(
    index: &ServiceIndex,
    view: &View,
    request: &RequestReferral,
    author: Author,
    choice: WardChoice,
    now: Moment,
) -> InitialOffering {
    let WardChoice { ward, expected, accepts_overcapacity } = choice;
    let usual = plan_initial_offers(index, view, request, author, now);
    let Some(query) = staff_query(view, &request.build_referral(author, now), now) else {
        return usual;
    };
    // Staff may choose a facility that can only stabilise the patient.
    let nearest = Query { goal: Goal::Nearest, ..query.clone() };
    let Some(chosen) = evaluate_service(index, view, &nearest, ward, now) else { return usual };
    let is_full = chosen.assessment.is_over_capacity;
    if is_full && !accepts_overcapacity {
        return usual;
    }

    let mut offering = chosen_offering(index, view, &query, ward, accepts_overcapacity, now);
    let tier = |offering: &Offering| offering.decision.treatment.map(|it| it.tier);
    if let Some(chosen) = tier(&offering)
        && chosen > expected
        && usual.0.as_ref().and_then(tier).is_some_and(|other| other < chosen)
    {
        return usual;
    }
    // The decision records one treatment, whichever candidate is booked.
    let treatment = offering.decision.treatment;
    let others = usual
        .0
        .filter(|it| !is_full && it.overcapacity.is_none() && it.decision.treatment == treatment)
        .into_iter()
        .flat_map(|offering| offering.candidates)
        .filter(|place| *place != Place::Bed(ward));
    offering.candidates.extend(others.take(OFFER_CANDIDATES_MAX - 1));
    InitialOffering(Some(offering))
}

/// Plans the move of an open referral to a ward. The ward may be full if staff know that, or if the
/// automatic search would also send the patient there over capacity.
#[must_use]
pub fn plan_redirect(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    choice: WardChoice,
    now: Moment,
) -> InitialOffering {
    let WardChoice { ward, accepts_overcapacity, .. } = choice;
    let automatic = search_elsewhere(index, view, referral, now)
        .map(|found| found.offering)
        .filter(|offering| offering.candidates.contains(&Place::Bed(ward)));

    InitialOffering(staff_query(view, referral, now).map(|query| {
        let chosen = chosen_offering(index, view, &query, ward, accepts_overcapacity, now);
        match automatic {
            Some(Offering { overcapacity, decision, .. }) => {
                Offering { overcapacity: overcapacity.or(chosen.overcapacity), decision, ..chosen }
            }
            None => chosen,
        }
    }))
}

/// Returns the best other ward for a referral whose booked bed has an alert. If the only problem
/// is time, the other ward must treat the patient sooner.
#[must_use]
pub fn find_new_destination(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Option<RankedCandidate> {
    let alert = view.bed_alert(referral.pending_booking()?)?;
    let found = search_elsewhere(index, view, referral, now)?;
    let current = view.destination(referral)?;
    let mut others =
        found.ranked.iter().filter(|it| it.service != current).map(to_ranked_candidate);
    if alert != BedAlert::PastTimeLimit {
        return others.next();
    }

    let travel = travel_seconds(index, view, &referral.need, current, now).unwrap_or(u32::MAX);
    let until_arrival = referral.announced_arrival.seconds_since(now).max(travel.into());
    let booked_seconds = until_arrival + u64::from(recorded_wait_seconds(referral, current));
    let seconds = |row: &RankedCandidate| row.travel_seconds.saturating_add(row.wait_seconds);
    others.find(|row| u64::from(seconds(row)) < booked_seconds)
}

/// Returns the recommended other ward for a referral, its alternatives, and then every ward of the
/// case's states that can treat the patient, even a slow one or the sender's own. It includes the
/// wards that have declined, which staff may call again. A redirect books at once, so it leaves out
/// those for which the patient would first have to consent.
#[must_use]
pub fn find_redirect_options(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Vec<Candidate> {
    let fresh = Referral {
        stage: Stage::Searching,
        skipped_services: view.destination(referral).into_iter().collect(),
        decision: None,
        ..referral.clone()
    };
    let without_consent = |mut query: Query| {
        query.requester.request_consent = false;
        query
    };

    let found = search_with(index, view, &fresh, now, &without_consent);
    let mut options = found.map_or_else(Vec::new, |found| found.ranked);
    if let Some(query) = staff_query(view, referral, now).map(without_consent) {
        let states: BTreeSet<_> =
            view.case_facilities(referral).map(|it| it.clues.state()).collect();
        let facilities = states.into_iter().flat_map(|state| view.facilities_in_state(state));
        let mut others: Vec<_> = facilities
            .flat_map(|(_, facility)| facility.services.iter().map(|(_, service)| *service))
            .filter(|ward| options.iter().all(|option| option.service != *ward))
            .filter_map(|ward| evaluate_service(index, view, &query, ward, now))
            .filter(|option| option.assessment.gives_care())
            .collect();
        others.sort_by_key(Candidate::sort_key);
        options.append(&mut others);
    }

    options.retain(|option| !fresh.skipped_services.contains(&option.service));
    options
}

/// Returns a ward of the referring facility that has a suitable free bed, unless the patient is
/// already booked in a suitable ward there, or has departed for a bed that still awaits them. The
/// ward is never farther than the destination. If the patient has a bed, the ward suits them as
/// well, and is known to start the same or a better treatment at least as soon.
#[must_use]
pub fn find_own_ward(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Option<ServiceId> {
    let alert = referral.pending_booking().and_then(|bed| view.bed_alert(bed));
    let has_bed = referral.pending_booking().is_some() && alert.is_none();
    if !referral.awaits_bed() || has_bed && referral.stage == Stage::Departed {
        return None;
    }
    let facility = view.facility(view.surviving_facility(referral.origin?))?;
    let wards = facility.services.iter().map(|(_, service)| *service);
    let destination = view.destination(referral);
    if alert != Some(BedAlert::Unsuitable) && wards.clone().any(|ward| Some(ward) == destination) {
        return None;
    }
    let query = staff_query(view, referral, now)?;
    let tier = referral.treatment().map_or(TreatmentTier::Fallback, |it| it.tier);
    let travel_to = |ward| travel_seconds(index, view, &query.need, ward, now);
    let booked_travel = destination.and_then(travel_to).unwrap_or(u32::MAX);
    let booked_wait = destination.map_or(0, |ward| recorded_wait_seconds(referral, ward));
    let booked_fit = destination.and_then(|ward| ward_fit(index, view, &query, ward, now));

    let is_as_good = |own: &Candidate| {
        let found = &own.assessment;
        if !found.gives_care()
            || found.is_over_capacity
            || has_bed && booked_fit.is_some_and(|fit| found.fit() > fit)
            || own.cost_inputs.travel_seconds > booked_travel
        {
            return false;
        }

        let is_as_soon = !found.caveats.capability_unknown
            && own.seconds_to_treatment() <= booked_travel.saturating_add(booked_wait);
        let gives_as_much = |own: Treatment| {
            let booked = referral.treatment().filter(|it| it.tier == own.tier);
            booked.is_none_or(|it| it.capabilities.without(own.capabilities).is_empty())
        };
        found
            .treatment
            .is_none_or(|it| it.tier <= tier && (!has_bed || is_as_soon && gives_as_much(it)))
    };
    let own = wards.filter_map(|ward| evaluate_service(index, view, &query, ward, now));
    own.filter(is_as_good).min_by_key(Candidate::sort_key).map(|own| own.service)
}

/// Returns how well the ward that awaits a referral's patient suits them.
#[must_use]
pub fn find_destination_fit(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Option<WardFit> {
    let ward = view.destination(referral)?;
    ward_fit(index, view, &staff_query(view, referral, now)?, ward, now)
}

/// Returns the ward nearest to a referral's start that can stabilise its patient.
#[must_use]
pub fn find_referral_stabilising_ward(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Option<ServiceId> {
    let query = staff_query(view, referral, now)?;
    let has_bed = referral.pending_booking().is_some();
    Some(find_stabilising_ward(index, view, &query, now, has_bed)?.service)
}

/// Returns the two steps of a referral whose bed misses its pathway's limit. A step that precedes
/// the departure is no longer advised after it.
#[must_use]
pub fn plan_referral_treatment(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Option<TreatmentPlan> {
    let ward = view.destination(referral)?;
    let query = Query { origin: referral.origin, ..staff_query(view, referral, now)? };
    plan_treatment(index, view, &query, ward, recorded_wait_seconds(referral, ward), now)
        .filter(|plan| !plan.is_before_departure || referral.stage < Stage::Departed)
}

fn recorded_wait_seconds(referral: &Referral, ward: ServiceId) -> u32 {
    let mut rows = referral.decision.iter().flat_map(|decision| decision.rows.iter());
    rows.find(|row| row.service == ward).map_or(0, |row| row.wait_seconds)
}

/// Returns the query for the wards that staff may choose, which include their own.
fn staff_query(view: &View, referral: &Referral, now: Moment) -> Option<Query> {
    let searching = Referral { stage: Stage::Searching, ..referral.clone() };
    Some(Query {
        priority: None,
        origin: None,
        max_travel_seconds: 0,
        spared_beds: 0,
        casualty: None,
        need: referral.need,
        include_unreachable: true,
        limit: DECISION_CANDIDATES_MAX,
        ..current_query(view, &searching, now)?
    })
}

/// Searches as if the referral's current ward had declined it.
pub(super) fn search_elsewhere(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Option<Found> {
    let mut searching = Referral { stage: Stage::Searching, ..referral.clone() };
    searching.skipped_services.extend(view.destination(referral));
    // Staff choose among the results, so the limits of automatic placement do not apply.
    search_with(index, view, &searching, now, &|query| query)
}

fn chosen_offering(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    ward: ServiceId,
    accepts_overcapacity: bool,
    now: Moment,
) -> Offering {
    let travel = travel_seconds(index, view, &query.need, ward, now).unwrap_or_default();
    let mut ranking = rank(index, view, query, now);
    retain_offerable(view, query, OfferMode::Notified, &mut ranking.candidates);
    let overcapacity = query.overcapacity(view).filter(|_| accepts_overcapacity);

    let mut decision = build_decision(index, view, query, &ranking, now);
    decision.treatment = treatment_at(view, &query.need, ward, travel, now);
    if let Some(row) = evaluate_chosen(index, view, query, ward, now) {
        decision.add_chosen(row);
    }
    Offering {
        mode: OfferMode::Notified,
        candidates: vec![Place::Bed(ward)],
        seconds: 0,
        arrival_seconds: bed_reservation_seconds(travel),
        widened: false,
        overcapacity: overcapacity.map(|policy| policy.reason.clone()),
        decision: Arc::new(decision),
        rerank_within: None,
        deadlines: None,
    }
}

/// Evaluates the wards among `places`, to which a referral's bed may be transferred.
#[must_use]
pub fn plan_transfer(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    places: &[Place],
    now: Moment,
) -> Option<Routes> {
    let query = staff_query(view, referral, now)?;
    let rows = places.iter().filter_map(|place| match place {
        Place::Bed(ward) => evaluate_chosen(index, view, &query, *ward, now),
        Place::Slot(_) => None,
    });
    Some(Routes { rows: rows.collect() })
}

/// Evaluates a ward that staff chose, which a search might exclude.
fn evaluate_chosen(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    ward: ServiceId,
    now: Moment,
) -> Option<RankedCandidate> {
    let unrestricted = Query {
        goal: Goal::Nearest,
        include_full: true,
        skipped_services: Vec::new(),
        denied_institutions: Vec::new(),
        ..query.clone()
    };
    let chosen = evaluate_service(index, view, &unrestricted, ward, now)?;
    Some(to_ranked_candidate(&chosen))
}
