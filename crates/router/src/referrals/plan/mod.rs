//! Decides what to propose for a referral that is searching: whom to ask, and how.

use crate::geo::atlas::Atlas;
use crate::ranking::cost::{Cost, Facts};
use crate::referrals::nearer::only_nearer;
use crate::referrals::rivals::is_waited_for;
use crate::referrals::search::search;
use ledger::View;
use ledger::model::{Author, Decision, Moment, PolicyVersion, ReferralId, Routing, Row};
use ledger::operations::{Advice, MakeOffers, RequestReferral};

/// The proposal for a referral; none if it is not searching, or if nothing has changed.
///
/// In an emergency the nearest suitable place is booked and its facility is informed. Urgent cases
/// are offered to several facilities at once, as many as the policy says: the first to accept gets
/// the patient. Others are offered to one facility at a time, and the place is held meanwhile. How
/// far to search follows from the policy and the time passed. If there is no place, that is
/// recorded too, and again after a while or when the search has widened.
#[must_use]
pub fn plan(atlas: &Atlas, view: &View, id: ReferralId, now: Moment) -> Option<MakeOffers> {
    let referral = view.referral(id)?;
    // The ledger would refuse it, and go on refusing it until the other one is over.
    if view.held_elsewhere(id).is_some() {
        return None;
    }
    let found = search(atlas, view, referral, now)?;
    let offering = only_nearer(atlas, view, id, referral, found, now)?;
    Some(MakeOffers { referral: id, round: referral.round, offering })
}

/// The offer to send along with a new request: the one that would be proposed a moment later. None
/// if somebody else who could use the place has waited longer.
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

/// A row of a decision, computed again from what was known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recomputed {
    /// The row.
    pub row: Row,
    /// The parts of its cost.
    pub cost: Cost,
    /// Whether they match the recorded ones.
    pub holds: bool,
}

/// Computes the costs of a decision again from the recorded facts, with the weights of its policy
/// version. None if that version is unknown here.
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

/// Whether a decision's rows are in the order of their costs.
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
