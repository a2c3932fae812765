//! Searches for places on behalf of a referral.

use crate::geo::atlas::Atlas;
use crate::geo::way;
use crate::limits::CONSIDERED;
use crate::limits::NOTHING_REPEATED_SECONDS;
use crate::ranking::candidate::Candidate;
use crate::ranking::cost::Facts;
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::Query;
use crate::ranking::{Ranking, rank};
use crate::referrals::overcapacity::Crowding;
use crate::referrals::reach::Horizon;
use ledger::Seeker;
use ledger::View;
use ledger::limits::{ARRIVAL_SECONDS_DEFAULT, DECISION_ROWS_MAX};
use ledger::model::{Added, Decision, Excluded, Offer, OfferAnswer, Place, Row, Triage};
use ledger::model::{Moment, NeedKind, Referral, ReferralTimes, Stage};
use ledger::operations::{OfferMode, Offering};
use std::sync::Arc;

/// Returns the query for a searching referral, limited to its current search radius.
pub(crate) fn sought(view: &View, referral: &Referral, now: Moment) -> Option<Query> {
    let triage = referral.urgency().filter(|_| referral.stage == Stage::Searching)?;
    let query = query(view, referral, triage, view.is_emergency(triage));
    let horizon = horizon(view, referral, triage, &query, now);
    Some(Query { way_seconds: horizon.map_or(0, |horizon| horizon.way_seconds()), ..query })
}

pub(crate) fn search(
    atlas: &Atlas,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Option<Offering> {
    let triage = referral.urgency().filter(|_| referral.stage == Stage::Searching)?;
    let nowhere = view.roomy_count(referral.need.kind.class()) == 0;
    let usual = ReferralTimes::usual();
    let times = times(view).unwrap_or(&usual);
    let answer = times.answer.of(triage);
    let emergency = view.is_emergency(triage);
    // In an emergency, a full ward may also be acceptable.
    let in_danger = emergency && matches!(referral.need.kind, NeedKind::Bed { .. });
    let policy = times.overcapacity.0.as_ref().filter(|_| in_danger);
    let crowding = policy.map(|policy| Crowding { policy, origin: referral.origin });
    if nowhere && crowding.is_none() && is_known(referral, 0, answer, now) {
        return None;
    }
    let mut query = query(view, referral, triage, emergency);
    let mut ranking = match horizon(view, referral, triage, &query, now).filter(|_| !nowhere) {
        Some(horizon) => horizon.rank(atlas, view, &mut query, now),
        None => rank(atlas, view, &query, now),
    };
    let settle = |query: &Query, ranking: &mut Ranking| {
        crowding.as_ref().and_then(|full| full.settle(atlas, view, query, now, ranking))
    };
    let mut overcapacity = settle(&query, &mut ranking);
    let way = query.way_seconds;
    let mut widened = false;
    if ranking.candidates.is_empty() && way == 0 && may_widen(referral, &ranking, answer, now) {
        // As a last resort, include the services that declined earlier.
        query.passed.clear();
        ranking = rank(atlas, view, &query, now);
        overcapacity = settle(&query, &mut ranking);
        widened = !ranking.candidates.is_empty();
    }
    if ranking.candidates.is_empty() && is_known(referral, way, answer, now) {
        return None;
    }
    let mode = mode(triage, emergency);
    let most = match mode {
        OfferMode::Invited => usize::from(times.invitations),
        OfferMode::Held | OfferMode::Notified => CONSIDERED,
    };
    let chosen = ranking.candidates.iter().take(most.max(1));
    // In the other modes only the first candidate gets an offer, or the next one if the first is
    // full by then.
    let asked = if mode == OfferMode::Invited { most.max(1) } else { 1 };
    Some(Offering {
        mode,
        candidates: chosen.map(|candidate| candidate.place).collect(),
        seconds: 0,
        arrival_seconds: arrival_seconds(ranking.candidates.iter().take(asked)),
        widened,
        overcapacity,
        decision: Arc::new(decision(view, &ranking, emergency, way, now)),
    })
}

pub(crate) fn times(view: &View) -> Option<&ReferralTimes> {
    view.policy().map(|(_, policy)| &*policy.referral)
}

/// Returns the search radius, or `None` for the whole country.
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

/// Returns how many seconds a bed must stay reserved for the patient to reach any of these places,
/// or 0 for the default.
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
        // An emergency does not wait for a consent request to be answered.
        seeker: Seeker { person: referral.person, triage: Some(triage), asks: !emergency },
        // A ward chooses among its invitations itself, so they need no queue priority.
        turn: (mode(triage, emergency) != OfferMode::Invited).then(|| referral.turn()),
        passed,
        declined: declined.filter_map(institution).collect(),
        known_at: referral.known_at(),
        ..Query::of(referral.need, considered)
    }
}

/// Returns whether facilities that declined or did not answer may get another offer: there is at
/// least one, and the answer timeout has elapsed since the last decision.
fn may_widen(referral: &Referral, ranking: &Ranking, answer: u64, now: Moment) -> bool {
    let last = referral.decision.as_ref().map_or(Moment::ZERO, |decision| decision.moment);
    ranking.excluded.count(Exclusion::Passed) > 0 && now.seconds_since(last) >= answer
}

/// Returns whether a recent decision found no place within this travel time (0 for the whole
/// country). No new decision is needed until that one is old enough for facilities that declined to
/// get another offer.
fn is_known(referral: &Referral, way: u32, answer: u64, now: Moment) -> bool {
    let repeated = NOTHING_REPEATED_SECONDS.max(answer);
    referral.decision.as_ref().is_some_and(|decision| {
        let searched = decision.within_seconds.0;
        decision.rows.is_empty()
            && now.seconds_since(decision.moment) < repeated
            && searched.is_none_or(|searched| (1..=searched).contains(&way))
    })
}

pub(crate) fn decision(
    view: &View,
    ranking: &Ranking,
    emergency: bool,
    way: u32,
    now: Moment,
) -> Decision {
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

pub(crate) fn row(candidate: &Candidate) -> Row {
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
