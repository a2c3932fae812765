//! Plans the offers for a referral that needs a place: which facilities get an offer, and whether
//! the place is booked at once, put on hold, or left to the first facility that accepts.

use crate::geo::service_index::ServiceIndex;
use crate::ranking::cost::{Cost, CostInputs};
use crate::referrals::competing::has_competing_referral;
use crate::referrals::nearer::retain_nearer_candidates;
use crate::referrals::queues::limit_rerank;
use crate::referrals::search::search;
use ledger::View;
use ledger::model::{
    Author, Decision, Moment, PolicyVersion, RankedCandidate, ReferralId, Routing,
};
use ledger::operations::{InitialOffering, MakeOffers, RequestReferral};

/// Returns the offers to make for a referral, or `None` if it is not searching or nothing has
/// changed.
///
/// In an emergency, the best suitable place is booked and its facility is notified. Urgent cases
/// are offered to as many facilities at once as the policy specifies, and the first to accept gets
/// the patient. Other cases are offered to one facility at a time, with the place on hold. The
/// search radius depends on the policy and the elapsed time. An empty result is recorded too, and
/// is recorded again after a delay or when the search widens.
#[must_use]
pub fn plan(index: &ServiceIndex, view: &View, id: ReferralId, now: Moment) -> Option<MakeOffers> {
    let referral = view.referral(id)?;
    // Another referral of this patient already has a place of the same kind, so the ledger would
    // reject any offers until that changes.
    if view.blocking_referral(id).is_some() {
        return None;
    }
    let unfiltered = search(index, view, referral, now)?;
    let offering = retain_nearer_candidates(index, view, id, referral, unfiltered, now)?.offering;
    Some(MakeOffers { referral: id, round: referral.round, offering })
}

/// Returns the offers to attach to a new referral request, so that it need not wait for the
/// background worker to propose the same offers. Returns no offers if a patient who is ahead in the
/// queue could use the place.
#[must_use]
pub fn plan_initial_offers(
    index: &ServiceIndex,
    view: &View,
    request: &RequestReferral,
    author: Author,
    now: Moment,
) -> InitialOffering {
    let referral = request.build_referral(author, now);
    let result = search(index, view, &referral, now);
    let id = ReferralId(view.meta().next_referral);
    let result = result
        .and_then(|result| retain_nearer_candidates(index, view, id, &referral, result, now))
        .map(|found| limit_rerank(view, &referral.need, found, now));
    InitialOffering(result.filter(|offering| {
        let first = offering.decision.rows.first();
        first.is_none_or(|row| !has_competing_referral(index, view, &referral, row.service, now))
    }))
}

/// One ranked candidate of a recorded decision, with its cost recomputed from the recorded cost
/// inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecomputedCandidate {
    /// The candidate as the decision recorded it.
    pub row: RankedCandidate,
    /// The components of the recomputed cost.
    pub cost: Cost,
    /// Whether the recomputed total equals the recorded cost.
    pub matches: bool,
}

/// Recomputes the costs of a decision from its recorded cost inputs, with the weights of its policy
/// version. Returns `None` if that version is not in the view.
#[must_use]
pub fn recompute_costs(view: &View, decision: &Decision) -> Option<Vec<RecomputedCandidate>> {
    let routing = match decision.policy {
        None => Routing::standard(),
        Some(version) => routing_weights(view, version)?.clone(),
    };
    let rows: Vec<RecomputedCandidate> = decision
        .rows
        .iter()
        .map(|row| {
            let is_bed = view.service(row.service).is_some_and(|it| it.ward.is_some());
            let cost = Cost::compute(&cost_inputs(row, is_bed), &routing, decision.emergency);
            RecomputedCandidate { row: *row, cost, matches: cost.total() == row.cost }
        })
        .collect();
    Some(rows)
}

/// Returns whether the candidates recorded in a routing decision are sorted by cost.
#[must_use]
pub fn is_sorted_by_cost(decision: &Decision) -> bool {
    decision.rows.is_sorted_by_key(|row| (row.cost, row.service))
}

fn routing_weights(view: &View, version: PolicyVersion) -> Option<&Routing> {
    let entry = view.policies().find(|(number, _)| *number == version);
    entry.map(|(_, policy)| &policy.routing)
}

fn cost_inputs(row: &RankedCandidate, is_bed: bool) -> CostInputs {
    CostInputs {
        is_bed,
        metres: row.metres,
        travel_seconds: row.travel_seconds,
        wait_seconds: row.wait_seconds,
        load_permille: row.load_permille,
        report_age_seconds: row.report_age_seconds,
        unreliability: row.unreliability,
        bed_discrepancies: row.divergence,
        crossing: row.crossing,
        new_to_facility: !row.patient_known,
        offline_seconds: row.offline_seconds.unwrap_or(0),
    }
}

#[cfg(test)]
mod overcapacity_tests;
#[cfg(test)]
mod tests;
