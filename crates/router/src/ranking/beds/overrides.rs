//! Finds the wards that a ranking omits, and that staff may still choose.

use super::judge::Judge;
use super::treatment::{Ability, PatientPathway};
use crate::geo::service_index::ServiceIndex;
use crate::ranking::candidate::Candidate;
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::{Goal, Query};
use crate::ranking::{Ranking, evaluate_service, rank};
use ledger::View;
use ledger::model::{Moment, ServiceId, ServiceKind, TreatmentTier, WardFit};

/// Returns the wards that `ranking` omits because they give other care or no road leads there,
/// lowest cost first. For a pathway, they are the nearest ones and the best for each treatment.
#[must_use]
pub fn find_overrides(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    now: Moment,
    ranking: &Ranking,
) -> Vec<Candidate> {
    if query.patient(view).is_none() {
        return Vec::new();
    }

    let mut searches = Vec::new();
    if view.pathway_rule(&query.need).is_some() {
        for goal in [TreatmentTier::Primary, TreatmentTier::Fallback].map(Goal::Tier) {
            searches.extend([(goal, 1, false), (goal, 1, true)]);
        }
        searches.push((Goal::Nearest, query.limit, true));
    } else if ranking.excluded.count(Exclusion::Unreachable) > 0 {
        searches.push((Goal::Recommend, query.limit, true));
    }

    let mut found = ranking.others.clone();
    for (goal, limit, include_unreachable) in searches {
        let query =
            Query { goal, limit, include_unreachable, count_exclusions: false, ..query.clone() };
        let wards = rank(index, view, &query, now).candidates.into_iter();
        found.extend(wards.filter(|it| !it.assessment.lacks_required));
    }

    // Staff choose among hospitals, so one ward of each is enough.
    found.retain(|it| ranking.candidates.iter().all(|ranked| ranked.facility != it.facility));
    found.sort_by_key(|it| (it.facility, it.assessment.suitability, it.sort_key()));
    found.dedup_by_key(|it| it.facility);
    found.sort_by_key(|it| (it.cost.total(), it.service));
    found
}

/// Returns the nearest ward that can receive a pathway's patient, or an emergency that has no
/// candidates. It may be full, saturated, or at the referring facility.
#[must_use]
pub fn find_stabilising_ward(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    now: Moment,
    has_candidates: bool,
) -> Option<Candidate> {
    let is_unplaced = query.patient(view)?.is_emergency && !has_candidates;
    if query.need.near.is_none() || query.need.pathway.is_none() && !is_unplaced {
        return None;
    }

    let nearest = Query {
        goal: Goal::Stabilise,
        requester: query.requester,
        availability_only: query.availability_only,
        elapsed_seconds: query.elapsed_seconds,
        include_full: true,
        count_exclusions: false,
        ..Query::new(query.need, 1)
    };
    rank(index, view, &nearest, now).candidates.first().copied()
}

/// The referring facility's best ward for its patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OwnWard {
    /// The ward.
    pub candidate: Candidate,
    /// Whether it is known to have all that a pathway's patient needs, and no candidate is better.
    pub is_best: bool,
}

/// Returns the best ward of the query's origin that gives the needed care, for comparison with
/// `ranking`.
#[must_use]
pub fn compare_own_ward(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    now: Moment,
    ranking: &Ranking,
) -> Option<OwnWard> {
    query.patient(view)?;
    let facility = view.facility(query.origin?)?;
    let query = Query { origin: None, known_at_facility: query.origin, ..query.clone() };

    let candidate = facility
        .services
        .iter()
        .filter_map(|(_, ward)| evaluate_service(index, view, &query, *ward, now))
        .filter(|it| it.assessment.fit() < WardFit::Stabilising)
        .min_by_key(Candidate::sort_key)?;

    let own = &candidate.assessment;
    let attainable = PatientPathway::of(view, &query, now)
        .map(|pathway| if pathway.is_possible(0) { Ability::Complete } else { Ability::Fallback });
    let has_all =
        attainable == Some(own.ability) && own.gives_care() && !own.caveats.capability_unknown;
    let is_first = ranking.candidates.first().is_none_or(|it| candidate.sort_key() < it.sort_key());
    Some(OwnWard { candidate, is_best: has_all && is_first })
}

/// Returns how a ward and its hospital suit the query's patient, whatever its free beds.
pub(crate) fn ward_fit(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    ward: ServiceId,
    now: Moment,
) -> Option<WardFit> {
    let entry = index.service(ward)?;
    let ServiceKind::Bed(bed) = entry.kind else { return None };
    let judge = Judge::new(index, view, query, now)?;
    Some(judge.suitability(view.facility(entry.facility)?, bed)?.fit())
}
