//! Keeps the most capable hospitals near an incident for its worst injured.

use super::caveats::Arrival;
use crate::limits::{
    MINOR_CASUALTY_DELAY_SECONDS_MAX, SEVERE_CASUALTY_DELAY_SECONDS_MAX,
    SPARING_DETOUR_SECONDS_MAX, URGENT_CASUALTY_DELAY_SECONDS_MAX,
};
use crate::ranking::candidate::Candidate;
use crate::ranking::query::Query;
use ledger::View;
use ledger::model::{Capability, CapabilitySet, Level, Moment, ServiceId, Triage};

/// What a hospital can do for an injured patient when they arrive. The fields are compared in
/// order, so a declared capability counts for more than the catalogue's level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TraumaCare {
    has_neurosurgery: bool,
    has_trauma_surgery: bool,
    is_tertiary: bool,
}

impl TraumaCare {
    /// Returns the care at a ward's hospital, for a patient who leaves at `now`.
    pub(crate) fn at(
        view: &View,
        ward: ServiceId,
        travel_seconds: u32,
        now: Moment,
    ) -> Option<Self> {
        let facility = view.facility(view.service(ward)?.facility)?;
        let arrival = Arrival { facility, ward, now, travel_seconds };
        let has = |it| CapabilitySet::default().with(it).is_some_and(|it| arrival.provides(it));

        Some(Self {
            has_neurosurgery: has(Capability::NEUROSURGERY),
            has_trauma_surgery: has(Capability::TRAUMA_SURGERY),
            is_tertiary: facility.profile.level == Level::Third,
        })
    }
}

/// Keeps those of a casualty's `candidates`, best first, that match their injuries. It changes
/// nothing if the best is a full ward.
pub(crate) fn match_injuries(
    view: &View,
    query: &Query,
    triage: Triage,
    candidates: &mut Vec<Candidate>,
    now: Moment,
) {
    let Some(first) = candidates.first().copied().filter(|it| !it.assessment.is_over_capacity)
    else {
        return;
    };
    let soonest = first.seconds_to_treatment();
    let travel = |candidate: &Candidate| candidate.cost_inputs.travel_seconds;
    let care = |it: &Candidate| TraumaCare::at(view, it.service, travel(it), now);

    if query.yields_to_emergencies() {
        let nearest = candidates.iter().map(travel).fold(u32::MAX, u32::min);
        let farthest = nearest.saturating_add(SPARING_DETOUR_SECONDS_MAX);
        let best = candidates.iter().filter(|it| travel(it) <= farthest).filter_map(care).max();
        let latest = soonest.saturating_add(match triage {
            Triage::Green | Triage::Blue => MINOR_CASUALTY_DELAY_SECONDS_MAX,
            _ => URGENT_CASUALTY_DELAY_SECONDS_MAX,
        });

        let spares_best = |it: &Candidate| it.seconds_to_treatment() <= latest && care(it) < best;
        if candidates.iter().any(|it| travel(it) <= farthest && spares_best(it)) {
            candidates.retain(spares_best);
        }
        return;
    }

    // A pathway's own time limit has already dropped the hospitals that are too far.
    let latest = soonest.saturating_add(SEVERE_CASUALTY_DELAY_SECONDS_MAX);
    candidates.retain(|it| {
        !it.assessment.is_over_capacity
            && it.assessment.suitability <= first.assessment.suitability
            && (it.assessment.is_in_time || it.seconds_to_treatment() <= latest)
    });
    let best = candidates.iter().filter_map(care).max();
    candidates.retain(|it| care(it) == best);
}

#[cfg(test)]
mod tests;
