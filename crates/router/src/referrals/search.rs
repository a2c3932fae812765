//! Searches for places on behalf of a referral.

use crate::geo::atlas::Atlas;
use crate::geo::way;
use crate::limits::CONSIDERED;
use crate::ranking::query::Query;
use crate::ranking::{Ranking, rank};
use crate::referrals::overcapacity::Crowding;
use crate::referrals::plan::{
    arrival_seconds, decision, horizon, is_known, may_widen, mode, query,
};
use ledger::View;
use ledger::model::{Moment, NeedKind, Referral, ReferralTimes, Stage};
use ledger::operations::{OfferMode, Offering};
use std::sync::Arc;

/// The query for a referral that is searching, within its present reach.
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
    // In danger a full ward may do as well.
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
        // Whoever refused is asked again before nobody is.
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
    // Of the others the first alone is asked, or another where it is full by then.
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
