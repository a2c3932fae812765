//! Plans two steps for a patient who cannot get a pathway's preferred treatment in time.

use crate::geo::service_index::ServiceIndex;
use crate::geo::sphere::distance_metres;
use crate::limits::ON_SITE_METRES_MAX;
use crate::ranking::diversion::Caveats;
use crate::ranking::pathway::{
    PathwaySearch, is_too_late_for_fallback, is_within_window, treatment_at,
};
use crate::ranking::query::Query;
use crate::ranking::{search_once, travel_seconds};
use ledger::View;
use ledger::model::TreatmentTier::{Fallback, Primary};
use ledger::model::{
    BedArea, FacilityId, Moment, Need, Pathway, PathwayRule, ServiceClass, ServiceId, Treatment,
};

/// What to do first, and where to go for the preferred treatment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TreatmentPlan {
    /// Where to treat the patient first.
    pub first_facility: FacilityId,
    /// The treatment to give there.
    pub first_treatment: Treatment,
    /// Whether the patient is already there.
    pub is_before_departure: bool,
    /// The ward for the preferred treatment, and the seconds of travel from the first facility.
    pub onward: Option<(ServiceId, u32)>,
}

/// Returns the plan for a patient who is sent to `ward` and waits there for `wait_seconds`, or
/// `None` if one step is enough.
#[must_use]
pub fn plan_treatment(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    ward: ServiceId,
    wait_seconds: u32,
    now: Moment,
) -> Option<TreatmentPlan> {
    let rule = view.pathway_rule(&query.need)?;
    let travel = travel_seconds(index, view, &query.need, ward, now)?;
    let treatment = treatment_at(view, &query.need, ward, travel, now)?;
    let remaining = query.remaining_seconds(rule.limit_seconds, now);
    let is_primary = treatment.tier == Primary;
    let is_in_time = is_primary && travel.saturating_add(wait_seconds) <= remaining;
    if is_in_time || is_too_late_for_fallback(&query.need, now) {
        return None;
    }

    let on_site = find_fallback_on_site(index, view, &rule, query, now);
    let (first_facility, first_treatment) = match on_site {
        Some(facility) => (facility, rule.treatment(Fallback)),
        None if is_primary => return None,
        None => (view.service(ward)?.facility, treatment),
    };
    let onward = if is_primary {
        Some((ward, travel))
    } else {
        find_onward_ward(index, view, rule, query, first_facility, now).filter(|(_, seconds)| {
            let arrival = now.plus_seconds(travel.saturating_add(*seconds).into());
            is_within_window(&rule, &query.need, arrival)
        })
    };

    let is_before_departure = on_site.is_some();
    Some(TreatmentPlan { first_facility, first_treatment, is_before_departure, onward })
}

/// Returns the facility where the patient is, if it has declared the fallback, but not the
/// preferred treatment, for this hour. It needs no free bed.
///
/// Only a heart attack's fallback treats the cause, and so allows a long transfer. A scan or a
/// transfusion does not.
pub(super) fn find_fallback_on_site(
    index: &ServiceIndex,
    view: &View,
    rule: &PathwayRule,
    query: &Query,
    now: Moment,
) -> Option<FacilityId> {
    let near = query.need.near?;
    if rule.pathway != Pathway::HeartAttack || rule.fallback.iter().next().is_none() {
        return None;
    }

    let metres = |id| Some(distance_metres(near, view.facility(id)?.profile.position));
    let is_here = |id: &FacilityId| metres(*id).is_some_and(|it| it <= ON_SITE_METRES_MAX);
    let nearest = || {
        let [emergency, general] = [BedArea::Emergency, BedArea::General].map(ServiceClass::Bed);
        [emergency, general, query.need.kind.class()]
            .into_iter()
            .filter_map(|class| index.nearest_facility(class, near))
            .filter(is_here)
            .min_by_key(|id| metres(*id))
    };
    let id =
        query.origin.into_iter().chain(query.known_at_facility).find(is_here).or_else(nearest)?;

    let facility = view.facility(id)?;
    let provides = |tier| {
        let need = query.need.without_capabilities().for_treatment(Some(rule.treatment(tier)));
        facility.services.iter().any(|(_, service)| {
            Caveats::of_ward(facility, *service, &need, now, 0)
                .is_ok_and(|it| !it.capability_unknown)
        })
    };
    (provides(Fallback) && !provides(Primary)).then_some(id)
}

fn find_onward_ward(
    index: &ServiceIndex,
    view: &View,
    rule: PathwayRule,
    query: &Query,
    from: FacilityId,
    now: Moment,
) -> Option<(ServiceId, u32)> {
    let near = Some(view.facility(from)?.profile.position);
    let query = Query {
        requester: query.requester,
        availability_only: query.availability_only,
        institutions: query.institutions.clone(),
        origin: Some(from),
        count_exclusions: false,
        ..Query::new(Need { near, ..query.need }, 1)
    };

    let search = |query: &Query, accepted| search_once(index, view, query, now, false, accepted);
    let ranking = PathwaySearch { rule, query: &query, search: &search }.rank_primary(u32::MAX);
    ranking.candidates.first().map(|best| (best.service, best.cost_inputs.travel_seconds))
}
