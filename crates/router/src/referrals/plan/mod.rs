//! Decides what to propose for a referral that is searching: whom to ask, and how.

use crate::geo::atlas::Atlas;
use crate::geo::way;
use crate::limits::{CONSIDERED, NOTHING_REPEATED_SECONDS};
use crate::ranking::Ranking;
use crate::ranking::candidate::Candidate;
use crate::ranking::cost::{Cost, Facts};
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::Query;
use crate::referrals::nearer::only_nearer;
use crate::referrals::reach::Horizon;
use crate::referrals::rivals::is_waited_for;
use crate::referrals::search::{search, times};
use ledger::limits::{ARRIVAL_SECONDS_DEFAULT, DECISION_ROWS_MAX};
use ledger::model::{
    Added, Author, Decision, Excluded, Moment, Offer, OfferAnswer, Place, PolicyVersion, Referral,
    ReferralId, Routing, Row, Triage,
};
use ledger::operations::{Advice, MakeOffers, OfferMode, RequestReferral};
use ledger::{Seeker, View};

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

/// How far to search; none for the whole country.
fn horizon(
    view: &View,
    referral: &Referral,
    triage: Triage,
    query: &Query,
    now: Moment,
) -> Option<Horizon> {
    let travels = query.need.near.is_some() && !query.is_remote() && !view.is_emergency(triage);
    let reach = times(view).and_then(|times| times.reach.0).filter(|_| travels)?;
    Horizon::of(&reach, referral, triage, now)
}

const fn mode(triage: Triage, emergency: bool) -> OfferMode {
    match triage {
        _ if emergency => OfferMode::Notified,
        Triage::Red | Triage::Orange | Triage::Yellow => OfferMode::Invited,
        Triage::Green | Triage::Blue => OfferMode::Held,
    }
}

/// How long a bed waits for the patient, long enough for each of these places; 0 for the default.
fn arrival_seconds<'a>(asked: impl Iterator<Item = &'a Candidate>) -> u32 {
    let beds = asked.filter(|one| matches!(one.place, Place::Bed(_)));
    let way = beds.map(|one| one.facts.way_seconds).max().unwrap_or(0);
    let seconds = way::arrival_seconds(way);
    if seconds == ARRIVAL_SECONDS_DEFAULT { 0 } else { seconds }
}

fn query(view: &View, referral: &Referral, triage: Triage, emergency: bool) -> Query {
    let mut passed = referral.passed.clone();
    passed.sort_unstable();
    let declined = referral.offers.iter().filter(|offer| offer.answer == OfferAnswer::Declined);
    let institution = |offer: &Offer| {
        let facility = view.facility(view.service(offer.service)?.facility)?;
        Some(facility.profile.institution)
    };
    let invited = times(view).map_or(0, |times| usize::from(times.invitations));
    let considered = CONSIDERED.max(invited).min(DECISION_ROWS_MAX);
    Query {
        // Who has no time to wait is not made to wait for an answer either.
        seeker: Seeker { person: referral.person, triage: Some(triage), asks: !emergency },
        // Among those who are invited their ward decides.
        turn: (mode(triage, emergency) != OfferMode::Invited).then(|| referral.turn()),
        passed,
        declined: declined.filter_map(institution).collect(),
        known_at: referral.known_at(),
        ..Query::of(referral.need, considered)
    }
}

/// Whether facilities that refused or did not answer may be asked again: there is no other, and
/// enough time has passed.
fn may_widen(referral: &Referral, ranking: &Ranking, answer: u64, now: Moment) -> bool {
    let last = referral.decision.as_ref().map_or(Moment::ZERO, |decision| decision.moment);
    ranking.excluded.count(Exclusion::Passed) > 0 && now.seconds_since(last) >= answer
}

/// Whether it was recently recorded that there is no place within this travel time (0 for the whole
/// country). Facilities that refused are asked again after that time, so until then there is no new
/// decision.
fn is_known(referral: &Referral, way: u32, answer: u64, now: Moment) -> bool {
    let repeated = NOTHING_REPEATED_SECONDS.max(answer);
    referral.decision.as_ref().is_some_and(|decision| {
        let searched = decision.within_seconds.0;
        decision.rows.is_empty()
            && now.seconds_since(decision.moment) < repeated
            && searched.is_none_or(|searched| (1..=searched).contains(&way))
    })
}

fn decision(view: &View, ranking: &Ranking, emergency: bool, way: u32, now: Moment) -> Decision {
    let excluded = ranking.excluded.iter();
    Decision {
        revision: view.revision(),
        moment: now,
        policy: view.policy().map(|(version, _)| version),
        emergency,
        rows: ranking.candidates.iter().take(DECISION_ROWS_MAX).map(row).collect(),
        excluded: excluded.map(|(why, count)| Excluded { reason: why as u16, count }).collect(),
        within_seconds: Added((way > 0).then_some(way)),
    }
}

fn row(candidate: &Candidate) -> Row {
    let Facts {
        metres,
        way_seconds,
        wait_seconds,
        load_permille,
        heard_seconds,
        broken,
        divergence,
        crossing,
        newcomer,
    } = candidate.facts;
    Row {
        service: candidate.service,
        metres,
        way_seconds,
        wait_seconds,
        load_permille,
        heard_seconds,
        broken,
        divergence,
        crossing,
        known: !newcomer,
        cost: candidate.cost.total(),
    }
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
