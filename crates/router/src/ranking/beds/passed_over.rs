//! Explains why each hospital that is nearer than the recommended one was passed over.

use super::caveats::Arrival;
use super::judge::Judge;
use crate::geo::service_index::{IndexedService, ServiceIndex};
use crate::geo::sphere;
use crate::limits::EXCLUSION_SCAN_MAX;
use crate::ranking::Ranking;
use crate::ranking::candidate::Candidate;
use crate::ranking::evaluate::Evaluator;
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::Query;
use ledger::View;
use ledger::limits::DECISION_EXCLUDED_WARDS_MAX;
use ledger::model::{
    BedArea, BedType, CapabilitySet, Facility, FacilityId, Moment, Patient, ServiceClass,
    ServiceId, ServiceKind, TreatmentTier, WardFit,
};
use std::collections::BTreeMap;

/// A hospital that is nearer than the recommended one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PassedOver {
    /// The hospital.
    pub facility: FacilityId,
    /// Its ward that comes closest to suiting the patient.
    pub service: ServiceId,
    /// The travel time, in seconds.
    pub travel_seconds: u32,
    /// Why it is not recommended.
    pub reason: Exclusion,
    /// The capabilities that the reason is about.
    pub capabilities: CapabilitySet,
    /// For a suspension, when it ends.
    pub until: Option<Moment>,
}

/// A ward, with its straight-line distance in metres.
type NearWard<'a> = (&'a IndexedService, BedType, u32);

/// Returns the hospitals that are nearer than a ranking's first candidate, nearest first. It is
/// empty unless the query is for an emergency or a pathway.
#[must_use]
pub fn find_passed_over(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    ranking: &Ranking,
    now: Moment,
) -> Vec<PassedOver> {
    let mut evaluator = Evaluator::new(index, view, query, now);
    let Some(judge) = Judge::new(index, view, query, now) else { return Vec::new() };
    if !evaluator.emergency && judge.pathway.is_none() {
        return Vec::new();
    }

    let best = ranking.candidates.first();
    let hospitals = nearer_hospitals(index, &evaluator, &judge.patient, best);
    let explained = hospitals.into_iter().filter_map(|(travel_seconds, entry, metres)| {
        let facility = view.facility(entry.facility)?;
        let wards = facility.services.iter().filter_map(|(_, id)| {
            let entry = index.service(*id)?;
            let ServiceKind::Bed(bed) = entry.kind else { return None };
            judge.patient.preference(bed.area).map(|_| (entry, bed, metres))
        });
        let (service, reason) = explain(&mut evaluator, &judge.patient, wards.collect(), best)?;

        let passed = PassedOver {
            facility: entry.facility,
            service,
            travel_seconds,
            reason,
            capabilities: CapabilitySet::default(),
            until: None,
        };
        Some(with_capabilities(passed, facility, wanted(query, &judge, best), now))
    });
    explained.collect()
}

/// Returns one ward of each hospital that is nearer than `best`, with the travel time and distance.
fn nearer_hospitals<'a>(
    index: &'a ServiceIndex,
    evaluator: &Evaluator<'_>,
    patient: &Patient,
    best: Option<&Candidate>,
) -> Vec<(u32, &'a IndexedService, u32)> {
    let Some(near) = evaluator.query.need.near else { return Vec::new() };
    let limit = best.map_or(u32::MAX, |best| best.cost_inputs.travel_seconds);

    let mut hospitals = BTreeMap::new();
    for area in patient.areas() {
        let mut of_area = BTreeMap::new();
        let wards = index.nearest(ServiceClass::Bed(area), near, |entry, _| Some(entry));
        for (squared, entry) in wards.take(EXCLUSION_SCAN_MAX) {
            let metres = sphere::chord_squared_to_metres(squared);
            let is_beyond = evaluator.travel.min_travel_seconds(metres) >= limit;
            if is_beyond || of_area.len() >= DECISION_EXCLUDED_WARDS_MAX {
                break;
            }

            let Some(entry) = entry else { continue };
            let seconds = evaluator.travel.trip(metres, entry.site, entry.municipality).seconds;
            if seconds < limit {
                of_area.insert(entry.facility, (seconds, entry, metres));
            }
        }
        hospitals.append(&mut of_area);
    }

    let mut nearest: Vec<_> = hospitals.into_values().collect();
    nearest.sort_by_key(|(seconds, entry, _)| (*seconds, entry.facility));
    nearest.truncate(DECISION_EXCLUDED_WARDS_MAX);
    nearest
}

/// Returns the ward of one hospital that comes closest to suiting the patient, and its reason.
fn explain(
    evaluator: &mut Evaluator<'_>,
    patient: &Patient,
    mut wards: Vec<NearWard<'_>>,
    best: Option<&Candidate>,
) -> Option<(ServiceId, Exclusion)> {
    let fit = |bed: BedType| patient.ward_alone(bed).map(|it| it.fit());
    wards.sort_by_key(|(entry, bed, _)| {
        (fit(*bed).is_none(), fit(*bed), patient.preference(bed.area), entry.service)
    });

    let mut excluded = None;
    let mut offered = Vec::new();
    for (entry, bed, metres) in wards {
        let checked = evaluator.prefilter().check(entry);
        match checked.and_then(|_| evaluator.evaluate(entry, Some(metres))) {
            Ok(found) => offered.push(found),
            Err(Exclusion::OtherType) => {
                excluded.get_or_insert((entry.service, mismatch(patient, bed), fit(bed)));
            }
            Err(reason) => {
                excluded.get_or_insert((entry.service, reason, fit(bed)));
            }
        }
    }

    // A ward has no reason if it is an intensive care bed that the patient does not need. The
    // hospital's emergency ward then has one.
    offered.sort_by_key(Candidate::sort_key);
    let outranked = best.and_then(|best| {
        let reason = |found| outranked_because(found, best, evaluator.query);
        offered.iter().find_map(|found| Some((found.service, reason(found)?)))
    });
    let Some((service, reason)) = outranked else {
        return excluded.map(|(service, reason, _)| (service, reason));
    };

    // A full or suspended ward for the needed care says more than the door that is left.
    match excluded {
        Some((service, cause, Some(WardFit::Preferred))) if reason == Exclusion::LacksWard => {
            Some((service, cause))
        }
        _ => Some((service, reason)),
    }
}

/// Returns why a ward that could take the patient ranks below `best`.
fn outranked_because(found: &Candidate, best: &Candidate, query: &Query) -> Option<Exclusion> {
    match found.assessment.disadvantage(&best.assessment) {
        Some(Exclusion::TooFar) => Some(Exclusion::LongerWait),
        Some(reason) => Some(reason),
        None if found.cost.offline > 0 => Some(Exclusion::Offline),
        None if found.cost.wait > best.cost.wait => Some(Exclusion::LongerWait),
        // Only an incident's rules are left: it matches casualties to hospitals by their surgery.
        None if query.yields_to_emergencies() => Some(Exclusion::Spared),
        None if query.casualty.is_some() => Some(Exclusion::LacksCapability),
        None => None,
    }
}

/// Returns why a ward in a suitable area cannot receive the patient.
fn mismatch(patient: &Patient, bed: BedType) -> Exclusion {
    let equipped = BedType { ventilator: true, isolation: true, ..bed };
    if patient.ward_alone(equipped).is_none() {
        if bed.area == BedArea::Labour { Exclusion::OtherType } else { Exclusion::OtherAge }
    } else if patient.ventilator && !bed.ventilator {
        Exclusion::NoVentilator
    } else {
        Exclusion::NoIsolation
    }
}

/// Returns the capabilities for which the patient is sent.
fn wanted(query: &Query, judge: &Judge<'_>, best: Option<&Candidate>) -> CapabilitySet {
    let primary = || Some(judge.pathway?.rule.treatment(TreatmentTier::Primary));
    let treatment = best.and_then(|best| best.assessment.treatment).or_else(primary);
    query.need.for_treatment(treatment).required()
}

/// Says which of the `wanted` capabilities a hospital cannot provide and why, and when a suspension
/// ends.
fn with_capabilities(
    mut passed: PassedOver,
    facility: &Facility,
    wanted: CapabilitySet,
    now: Moment,
) -> PassedOver {
    use Exclusion::{CapabilityUnknown, LacksCapability, OutsideHours, Saturated, Suspended};
    let arrival =
        Arrival { facility, ward: passed.service, now, travel_seconds: passed.travel_seconds };
    let is_open = arrival.caveats(CapabilitySet::default()).is_ok();

    if is_open
        && matches!(passed.reason, LacksCapability | OutsideHours | Suspended | CapabilityUnknown)
    {
        let alone = wanted.iter().filter_map(|it| CapabilitySet::default().with(it));
        let missing: Vec<_> = alone
            .filter_map(|alone| match arrival.caveats(alone) {
                Ok(caveats) => caveats.capability_unknown.then_some((CapabilityUnknown, alone)),
                Err(reason) => Some((reason, alone)),
            })
            .collect();

        // The reason that lasts longest comes first.
        let reasons = [LacksCapability, Suspended, OutsideHours, CapabilityUnknown];
        if let Some(reason) = reasons.into_iter().find(|it| missing.iter().any(|m| m.0 == *it)) {
            let sets = missing.iter().filter(|(other, _)| *other == reason).map(|(_, set)| *set);
            passed.reason = reason;
            passed.capabilities = sets.fold(CapabilitySet::default(), CapabilitySet::union);
        }
    }

    if matches!(passed.reason, Suspended | Saturated) {
        let suspensions = facility.suspensions_at(now).filter(|it| {
            it.affects(passed.service, wanted) && it.is_absolute() == (passed.reason == Suspended)
        });
        passed.until = suspensions.map(|it| it.until).max();
    }
    passed
}
