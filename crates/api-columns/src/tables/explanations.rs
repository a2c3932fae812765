//! Tables that explain a referral's routing: its decisions and their results.

use super::cells::records_cell;
use super::events::{EVENT, event};
use super::places::{COST, EXCLUSION, cost, exclusion};
use super::referrals::{DECISION_ROW, decision_row, search_radius};
use super::{labels, pathways, times};
use crate::formats::{Cell, Row};
use crate::sheet;
use api::v1;
use api::v1::event::Happening;
use i18n::t;

sheet! {
    /// A referral's full history.
    pub EXPLANATION explanation(name: &str, events: &[v1::Event]) {
        "name" t!("column-explanation-name") => Cell::text(name);
        "events" t!("column-explanation-events") =>
            records_cell(&EVENT, events.iter().map(|entry| event(entry, "")));
        "decisions" t!("column-explanation-decisions") =>
            records_cell(
                &DECISION,
                events.iter().filter(|entry| decision_change(entry).is_some()).map(decision)
            );
    }
}

/// Returns the referral change if the event is a routing decision.
pub fn decision_change(entry: &v1::Event) -> Option<&v1::ReferralChange> {
    match &entry.happening {
        Some(Happening::Referral(change)) if change.decision.is_some() => Some(change),
        _ => None,
    }
}

sheet! {
    /// A table row for a referral's routing decision, including whether recomputing its costs gave
    /// the recorded values.
    pub DECISION decision(entry: &v1::Event) {
        let change = decision_change(entry).cloned().unwrap_or_default();
        let routing = change.decision.clone().unwrap_or_default();
        "round" t!("column-decision-round") => Cell::Number(change.round.into());
        "revision" t!("column-decision-revision") => Cell::Number(routing.revision);
        "time" t!("column-decision-time") => times::moment(routing.time.as_ref(), &entry.time_zone);
        "policy_version" t!("column-decision-policy-version") =>
            routing.policy_version.map_or(Cell::Empty, |version| Cell::Number(version.into()));
        "emergency" t!("column-decision-emergency") => Cell::Flag(routing.emergency);
        "within_minutes" t!("column-decision-within-minutes") => search_radius(&routing);
        "widened" t!("column-decision-widened") => Cell::Flag(change.widened);
        "offers" t!("column-decision-offers") => Cell::Count(change.offers.into());
        "check" t!("column-decision-check") => labels::decision_check(routing.check);
        "candidates" t!("column-decision-candidates") =>
            records_cell(&DECISION_ROW, routing.rows.iter().map(decision_row));
        "costs" t!("column-decision-costs") =>
            records_cell(&COST, routing.rows.iter().map(cost_breakdown));
        "excluded" t!("column-decision-excluded") =>
            records_cell(&EXCLUSION, routing.exclusions.iter().map(exclusion));
        "treatment" t!("pathway-column-treatment") =>
            pathways::treatment(routing.treatment.as_ref());
        "excluded_wards" t!("column-decision-excluded-wards") =>
            records_cell(&EXCLUDED_WARD, routing.excluded_wards.iter().map(excluded_ward));
    }
}

sheet! {
    /// A ward that was nearer than the best candidate, and the reason for excluding it.
    pub EXCLUDED_WARD excluded_ward(ward: &v1::ExcludedWard) {
        "service" t!("column-decision-excluded-wards") => Cell::text(&ward.service);
        "why" t!("column-exclusion-why") => labels::exclusion_reason(ward.reason);
    }
}

/// Returns a candidate's recomputed cost breakdown.
#[must_use]
pub fn cost_breakdown(row: &v1::DecisionRow) -> Row<COST> {
    let place = row.service.clone();
    let recomputed = row.cost;
    cost(&v1::Candidate { place, cost: recomputed, ..v1::Candidate::default() })
}
