//! Decides when the ledger ranks an emergency's candidates again by their queues.

use crate::limits::RERANK_TOLERANCE_SECONDS;
use crate::ranking::beds::caveats::Caveats;
use crate::ranking::candidate::Candidate;
use crate::referrals::search::Found;
use ledger::View;
use ledger::limits::DECISION_CANDIDATES_MAX;
use ledger::model::TreatmentTier::Primary;
use ledger::model::{Moment, Need, NeedKind, Referral};
use ledger::operations::Offering;

/// Whether hospitals' emergency queues affect this referral's ranking.
pub(crate) fn is_ranked_by_queues(view: &View, referral: &Referral) -> bool {
    view.ranks_by_queues(view.queue_class(referral))
        && matches!(referral.need.kind, NeedKind::Bed { .. })
        && view.placement_urgency(referral).is_some_and(|triage| view.is_emergency(triage))
}

/// Drops each candidate that the ledger would move ahead of a better one. It ranks only by cost and
/// service ID, and so cannot tell which of one hospital's wards suits the patient best.
pub(crate) fn retain_in_rerank_order(candidates: &mut Vec<Candidate>) {
    let mut last = None;
    candidates.retain(|candidate| {
        let key = Some((candidate.cost.total(), candidate.service));
        let is_in_order = last < key;
        last = last.max(key);
        is_in_order
    });
}

/// Makes the ledger leave a new referral to the dispatcher if concurrent referrals have filled the
/// queues of all its candidates, so that a hospital outside the list may be better. The
/// dispatcher's own offers have no such limit, so no patient is deferred twice.
pub(crate) fn limit_rerank(view: &View, need: &Need, found: Found, now: Moment) -> Offering {
    let Found { offering, ranked } = found;
    let rows = &offering.decision.rows;
    let (Some(_), Some(first), Some(last)) = (offering.rerank_within, ranked.first(), rows.last())
    else {
        return offering;
    };

    let overcapacity = view.policy().and_then(|(_, policy)| policy.referral.overcapacity.as_ref());
    let acceptable_cost = if first.assessment.caveats != Caveats::default() {
        // Only a new search can tell whether a caveat is still worth a longer wait.
        first.cost.total()
    } else if rows.len() >= DECISION_CANDIDATES_MAX {
        last.cost
    } else {
        let margin = overcapacity.map_or(u32::MAX, |rule| rule.extra_travel_seconds);
        let unlisted = ranked
            .get(rows.len())
            .map_or(u32::MAX, |next| next.score().1)
            .saturating_sub(first.assessment.detour_seconds);
        first.cost.total().saturating_add(margin).min(unlisted)
    };
    let mut max_cost = acceptable_cost.saturating_add(RERANK_TOLERANCE_SECONDS);

    // Beyond a pathway's time limit, its fallback may be better.
    if let Some(treatment) = first.assessment.treatment.filter(|it| it.tier == Primary) {
        let elapsed = need.onset.map_or(0, |onset| now.seconds_since(onset));
        let elapsed = u32::try_from(elapsed).unwrap_or(u32::MAX);
        let remaining = treatment.arrival_limit_seconds().saturating_sub(elapsed);
        max_cost = max_cost.min(remaining.max(last.cost));
    }
    Offering { rerank_within: Some(max_cost), ..offering }
}

#[cfg(test)]
mod tests;
