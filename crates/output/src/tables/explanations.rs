//! Tables that explain a referral's routing: its decisions and their results.

use super::events::{EVENT, event};
use super::places::{COST, EXCLUSION, cost, exclusion};
use super::referrals::{DECISION_ROW, decision_row, records, within};
use super::{times, words};
use crate::formats::{Cell, Row};
use crate::sheet;
use i18n::t;
use wire::v1;
use wire::v1::event::Happening;

sheet! {
    /// A referral's full history.
    pub EXPLANATION explanation(name: &str, story: &[v1::Event]) {
        "name" t!("column-explanation-name") => Cell::text(name);
        "events" t!("column-explanation-events") =>
            records(&EVENT, story.iter().map(|told| event(told, "")));
        "decisions" t!("column-explanation-decisions") =>
            records(&DECISION, story.iter().filter(|told| decided(told).is_some()).map(decision));
    }
}

/// Returns the referral change if the event is a routing decision.
pub fn decided(told: &v1::Event) -> Option<&v1::ReferralChange> {
    match &told.happening {
        Some(Happening::Referral(change)) if change.decision.is_some() => Some(change),
        _ => None,
    }
}

sheet! {
    /// A routing decision, and whether its recomputed costs match.
    pub DECISION decision(told: &v1::Event) {
        let change = decided(told).cloned().unwrap_or_default();
        let why = change.decision.clone().unwrap_or_default();
        "round" t!("column-decision-round") => Cell::Number(change.round.into());
        "revision" t!("column-decision-revision") => Cell::Number(why.revision);
        "time" t!("column-decision-time") => times::moment(why.time.as_ref(), &told.time_zone);
        "policy_version" t!("column-decision-policy-version") =>
            why.policy_version.map_or(Cell::Nothing, |version| Cell::Number(version.into()));
        "emergency" t!("column-decision-emergency") => Cell::Flag(why.emergency);
        "within_minutes" t!("column-decision-within-minutes") => within(&why);
        "widened" t!("column-decision-widened") => Cell::Flag(change.widened);
        "offers" t!("column-decision-offers") => Cell::Whole(change.offers.into());
        "check" t!("column-decision-check") => words::decision_check(why.check);
        "candidates" t!("column-decision-candidates") =>
            records(&DECISION_ROW, why.rows.iter().map(decision_row));
        "costs" t!("column-decision-costs") => records(&COST, why.rows.iter().map(parts));
        "excluded" t!("column-decision-excluded") =>
            records(&EXCLUSION, why.exclusions.iter().map(exclusion));
    }
}

/// Returns a candidate's recomputed cost breakdown.
#[must_use]
pub fn parts(row: &v1::DecisionRow) -> Row<COST> {
    let (place, again) = (row.service.clone(), row.cost);
    cost(&v1::Candidate { place, cost: again, ..v1::Candidate::default() })
}
