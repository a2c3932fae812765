//! Limits the automatic placement of an incident's patients who are not emergencies.

use crate::limits::{EVACUATION_WIDEN_AFTER_SECONDS, INCIDENT_TRAVEL_SECONDS_MAX};
use crate::ranking::query::Query;
use ledger::View;
use ledger::model::{BedArea, NeedKind, Referral};

/// Limits the travel time of a patient who yields to emergencies. Unless emergencies may exceed
/// capacity, each emergency department also keeps a bed for them.
pub(super) fn limit_query(view: &View, referral: &Referral, mut query: Query) -> Query {
    let is_placed_at_once = query.requester.triage.is_some_and(|triage| view.is_emergency(triage));
    if referral.is_casualty() && is_placed_at_once {
        query.casualty = referral.urgency();
    }
    if !query.yields_to_emergencies() {
        return query;
    }

    // The trauma pathway would fill the trauma centres. It applies if the patient gets worse.
    if referral.is_casualty() {
        query.need.pathway = None;
    }
    let is_evacuee = referral.incident().is_some_and(|it| it.profile.evacuated.is_some());
    if !is_evacuee || u64::from(query.elapsed_seconds) < EVACUATION_WIDEN_AFTER_SECONDS {
        query.max_travel_seconds = INCIDENT_TRAVEL_SECONDS_MAX;
    }
    let has_overcapacity =
        view.policy().is_some_and(|(_, policy)| policy.referral.overcapacity.is_some());
    if !has_overcapacity
        && matches!(query.need.kind, NeedKind::Bed { area: BedArea::Emergency, .. })
    {
        query.spared_beds = 1;
    }
    query
}

#[cfg(test)]
pub(crate) mod tests;
