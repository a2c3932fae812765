//! Plans the offers for a searching referral: which facilities get one, and in which mode.

use crate::geo::atlas::Atlas;
use crate::ranking::cost::{Cost, Facts};
use crate::referrals::nearer::only_nearer;
use crate::referrals::rivals::is_waited_for;
use crate::referrals::search::search;
use ledger::View;
use ledger::model::{Author, Decision, Moment, PolicyVersion, ReferralId, Routing, Row};
use ledger::operations::{Advice, MakeOffers, RequestReferral};

/// Returns the offers to make for a referral, or `None` if it is not searching or nothing has
/// changed.
///
/// In an emergency, the nearest suitable place is booked and its facility is notified. Urgent cases
/// are offered to as many facilities at once as the policy specifies, and the first to accept gets
/// the patient. Other cases are offered to one facility at a time, with the place on hold. The
/// search radius depends on the policy and the elapsed time. An empty result is recorded too, and
/// is recorded again after a delay or when the search widens.
#[must_use]
pub fn plan(atlas: &Atlas, view: &View, id: ReferralId, now: Moment) -> Option<MakeOffers> {
    let referral = view.referral(id)?;
    // The ledger would reject the offers until the patient's other referral ends.
    if view.held_elsewhere(id).is_some() {
        return None;
    }
    let found = search(atlas, view, referral, now)?;
    let offering = only_nearer(atlas, view, id, referral, found, now)?;
    Some(MakeOffers { referral: id, round: referral.round, offering })
}

/// Returns the offers to attach to a new referral request: those that the planner would propose
/// right afterwards. The advice is empty if another patient who could use the place has waited
/// longer.
#[must_use]
pub fn advise(
    atlas: &Atlas,
    view: &View,
    asked: &RequestReferral,
    author: Author,
    now: Moment,
) -> Advice {
    let referral = asked.referral(author, now);
    let found = search(atlas, view, &referral, now);
    let id = ReferralId(view.meta().next_referral);
    let found = found.and_then(|found| only_nearer(atlas, view, id, &referral, found, now));
    Advice(found.filter(|offering| {
        let first = offering.decision.rows.first();
        first.is_none_or(|row| !is_waited_for(atlas, view, &referral, row.service, now))
    }))
}

/// A decision row, recomputed from its recorded facts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recomputed {
    /// The recorded row.
    pub row: Row,
    /// The components of the recomputed cost.
    pub cost: Cost,
    /// Whether the recomputed total equals the recorded cost.
    pub holds: bool,
}

/// Recomputes the costs of a decision from its recorded facts, with the weights of its policy
/// version. Returns `None` if that version is not in the view.
#[must_use]
pub fn recompute(view: &View, decision: &Decision) -> Option<Vec<Recomputed>> {
    let routing = match decision.policy {
        None => Routing::usual(),
        Some(version) => weights(view, version)?.clone(),
    };
    let rows = decision.rows.iter().map(|row| {
        let cost = Cost::of(&facts(row), &routing, decision.emergency);
        Recomputed { row: *row, cost, holds: cost.total() == row.cost }
    });
    let rows: Vec<Recomputed> = rows.collect();
    Some(rows)
}

/// Returns whether a decision's rows are sorted by cost.
#[must_use]
pub fn is_ordered(decision: &Decision) -> bool {
    decision.rows.is_sorted_by_key(|row| (row.cost, row.service))
}

fn weights(view: &View, version: PolicyVersion) -> Option<&Routing> {
    let found = view.policies().find(|(number, _)| *number == version);
    found.map(|(_, policy)| &policy.routing)
}

const fn facts(row: &Row) -> Facts {
    Facts {
        metres: row.metres,
        way_seconds: row.way_seconds,
        wait_seconds: row.wait_seconds,
        load_permille: row.load_permille,
        heard_seconds: row.heard_seconds,
        broken: row.broken,
        divergence: row.divergence,
        crossing: row.crossing,
        newcomer: !row.known,
    }
}

#[cfg(test)]
mod tests;
