//! Assesses wards for one patient: every rule that prefers one hospital to a nearer one.

use super::assessment::{Assessment, Class};
use super::caveats::{Arrival, Caveats};
use super::treatment::{Ability, PatientPathway};
use crate::geo::service_index::{IndexedService, ServiceIndex};
use crate::geo::sphere::distance_metres;
use crate::limits::{ON_SITE_METRES_MAX, ONWARD_SECONDS_MAX, detours};
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::{Goal, Query};
use ledger::View;
use ledger::model::{
    AgeClass, AvailabilitySummary, BedArea, BedType, CapabilitySet, Facility, FacilityId, Moment,
    Pathway, Patient, ServiceClass, ServiceId, ServiceKind, Shortfall, Suitability, TreatmentTier,
    Triage, Ward, WardFit,
};

/// The rules for one search for a bed.
pub(crate) struct Judge<'a> {
    index: &'a ServiceIndex,
    view: &'a View,
    query: &'a Query,
    now: Moment,
    pub patient: Patient,
    pub pathway: Option<PatientPathway>,
    /// The facility where the patient is, for an emergency or a pathway.
    here: Option<FacilityId>,
    /// What that facility's wards can do for the patient, if any can receive them.
    care_here: Option<(Ability, Suitability)>,
    /// Whether the patient can get a pathway's fallback before leaving.
    pub has_fallback_here: bool,
}

impl<'a> Judge<'a> {
    /// Returns `None` unless the query is for a bed.
    pub fn new(
        index: &'a ServiceIndex,
        view: &'a View,
        query: &'a Query,
        now: Moment,
    ) -> Option<Self> {
        let patient = query.patient(view)?;
        let pathway = PatientPathway::of(view, query, now);
        let mut judge = Self {
            index,
            view,
            query,
            now,
            patient,
            pathway,
            here: None,
            care_here: None,
            has_fallback_here: false,
        };

        if patient.is_emergency || pathway.is_some() {
            judge.here = judge.find_current_facility();
        }
        if let Some(facility) = judge.here.and_then(|id| view.facility(id)) {
            judge.care_here = judge.care_at(facility);
            judge.has_fallback_here = pathway.is_some_and(|pathway| {
                judge.arrivals_at(facility).any(|here| pathway.gives_fallback_first(&here))
            });
        }
        Some(judge)
    }

    /// Returns the facility where the patient is.
    pub const fn current_facility(&self) -> Option<FacilityId> {
        self.here
    }

    fn find_current_facility(&self) -> Option<FacilityId> {
        let near = self.query.need.near?;
        let metres = |id| Some(distance_metres(near, self.view.facility(id)?.profile.position));
        let is_here = |id: &FacilityId| metres(*id).is_some_and(|it| it <= ON_SITE_METRES_MAX);

        let named = self.query.origin.into_iter().chain(self.query.known_at_facility).find(is_here);
        named.or_else(|| {
            [BedArea::Emergency, BedArea::General, self.patient.care]
                .into_iter()
                .filter_map(|area| self.index.nearest_facility(ServiceClass::Bed(area), near))
                .filter(is_here)
                .min_by_key(|id| metres(*id))
        })
    }

    /// Returns each service of a facility, for a patient who is already there.
    fn arrivals_at(&self, facility: &'a Facility) -> impl Iterator<Item = Arrival<'a>> {
        let now = self.now;
        let wards = facility.services.iter();
        wards.map(move |(_, ward)| Arrival { facility, ward: *ward, now, travel_seconds: 0 })
    }

    fn care_at(&self, facility: &'a Facility) -> Option<(Ability, Suitability)> {
        let wards = self.arrivals_at(facility).filter_map(|arrival| {
            let ward = self.ward_in_service(facility, arrival.ward)?;
            let suitability = self.suitability(facility, ward)?;
            let ability = match self.pathway {
                // A fallback that is only undeclared is no reason to stay.
                Some(pathway) => match pathway.treatment_at(&arrival, 0) {
                    (_, it) if !arrival.provides(it.capabilities) => Ability::Stabilisation,
                    (ability, _) => ability,
                },
                None => Ability::Complete,
            };
            Some((ability, suitability))
        });
        wards.min()
    }

    /// Returns a ward's type of bed, if it takes patients whenever it has room.
    fn ward_in_service(&self, facility: &Facility, id: ServiceId) -> Option<BedType> {
        let ServiceKind::Bed(bed) = self.index.service(id)?.kind else { return None };
        let availability = self.view.availability(id);
        let is_counted = availability.is_available() || availability == AvailabilitySummary::Full;
        let is_suspended = facility
            .suspensions_at(self.now)
            .any(|it| it.is_absolute() && it.affects(id, CapabilitySet::default()));
        (is_counted && !is_suspended).then_some(bed)
    }

    /// Returns how a ward and the rest of its hospital suit the patient.
    pub fn suitability(&self, facility: &Facility, ward: BedType) -> Option<Suitability> {
        let wards =
            facility.services.iter().filter_map(|(_, id)| self.ward_in_service(facility, *id));
        self.patient.suitability(ward, facility.profile.level, wards)
    }

    /// Returns the best class that a ward can have if the trip takes at least this long.
    pub fn best_class(&self, travel_seconds: u32) -> Class {
        match self.pathway {
            Some(pathway) if self.query.goal.is_ranked() => {
                self.class_of(&pathway, Ability::Complete, travel_seconds)
            }
            _ => Class::Best,
        }
    }

    fn class_of(&self, pathway: &PatientPathway, ability: Ability, turn_seconds: u32) -> Class {
        let skips_fallback = self.has_fallback_here || pathway.is_too_late_for_fallback();
        match ability {
            Ability::Complete if pathway.is_in_time(turn_seconds) => Class::Best,
            Ability::Primary if pathway.is_in_time(turn_seconds) => Class::InTime,
            Ability::Complete | Ability::Primary
                if skips_fallback && turn_seconds <= ONWARD_SECONDS_MAX =>
            {
                Class::Onward
            }
            _ => Class::Lesser,
        }
    }

    /// Assesses a ward that has a place for the patient, or returns the reason for excluding it.
    pub fn assess(
        &self,
        indexed: &IndexedService,
        ward: &Ward,
        travel_seconds: u32,
        wait_seconds: u32,
    ) -> Result<Assessment, Exclusion> {
        let facility = self.view.facility(indexed.facility).ok_or(Exclusion::Closed)?;
        let arrival = Arrival { facility, ward: indexed.service, now: self.now, travel_seconds };
        let ServiceKind::Bed(bed) = indexed.kind else { return Err(Exclusion::OtherType) };

        let mut found = Assessment::FLAWLESS;
        found.is_over_capacity = ward.available() == 0;
        if self.patient.is_emergency {
            found.suitability = self.suitability(facility, bed).ok_or(Exclusion::OtherType)?;
        }

        let required = self.query.need.required();
        (found.caveats, found.lacks_required) = match arrival.caveats(required) {
            Ok(caveats) => (caveats, false),
            Err(reason) if self.may_stabilise(bed, reason) => {
                (arrival.caveats(CapabilitySet::default())?, true)
            }
            Err(reason) => return Err(reason),
        };

        let turn_seconds = travel_seconds.saturating_add(wait_seconds);
        if let Some(pathway) = &self.pathway {
            let (ability, treatment) = pathway.treatment_at(&arrival, wait_seconds);
            let caveats = arrival.caveats(treatment.capabilities)?;
            found.caveats = Caveats {
                saturated: found.caveats.saturated || caveats.saturated,
                capability_unknown: found.caveats.capability_unknown || caveats.capability_unknown,
            };
            found.ability = ability;
            found.treatment = Some(treatment);
            found.is_in_time = ability <= Ability::Primary && pathway.is_in_time(turn_seconds);
        }

        match self.query.goal {
            Goal::Tier(tier) if found.treatment.is_none_or(|it| it.tier != tier) => {
                return Err(Exclusion::LacksCapability);
            }
            Goal::Recommend | Goal::Tier(_) => {
                found.class = self.classify(&found, indexed.facility, turn_seconds)?;
                found.is_spared = self.is_spared(&arrival, bed, ward);
                found.detour_seconds = self.detour_seconds(&found, &arrival, bed);
            }
            Goal::Nearest | Goal::Stabilise if found.suitability.is_for_other_age => {
                found.detour_seconds = detours::OTHER_AGE;
            }
            Goal::Nearest | Goal::Stabilise => {}
        }
        Ok(found)
    }

    /// Whether a ward may take the patient although a required capability is missing for `reason`.
    fn may_stabilise(&self, bed: BedType, reason: Exclusion) -> bool {
        !self.query.goal.is_ranked()
            || self.patient.is_emergency
                && self.care_here.is_none()
                && bed.area == BedArea::Emergency
                && reason != Exclusion::Suspended
    }

    fn classify(
        &self,
        found: &Assessment,
        facility: FacilityId,
        turn_seconds: u32,
    ) -> Result<Class, Exclusion> {
        let class = match &self.pathway {
            Some(_) if !self.allows_treatment(found) => Class::Lesser,
            Some(pathway) => self.class_of(pathway, found.ability, turn_seconds),
            None => Class::Best,
        };
        let Some((ability, suitability)) = self.care_here.filter(|_| self.here != Some(facility))
        else {
            return Ok(class);
        };

        let gains_ward = found.suitability < suitability;
        let gains_treatment = found.ability < ability && turn_seconds <= ONWARD_SECONDS_MAX;
        if gains_ward || gains_treatment {
            return Ok(class);
        }

        // Staff who refer a patient for care that they have need a free bed. Moving the patient to
        // another waiting place would end the search for one.
        match (found.gives_care(), found.ability) {
            (true, Ability::Complete) => Ok(class),
            (true, _) => Ok(Class::NoGain),
            (false, _) => Err(found.drawback()),
        }
    }

    /// Whether a ward is fit enough for its hospital's treatment to count. An adults' hospital can
    /// operate on a child, but not on a newborn, and not without a ventilator.
    fn allows_treatment(&self, found: &Assessment) -> bool {
        let suits_age = !found.suitability.is_for_other_age || self.patient.age == AgeClass::Child;
        suits_age
            && !found.lacks_required
            && found.suitability.shortfall != Some(Shortfall::Ventilator)
    }

    /// Whether a patient who is neither red nor on a pathway would take the last free bed, or any
    /// place over capacity, at the door of a hospital that has a pathway's preferred treatment.
    fn is_spared(&self, arrival: &Arrival<'_>, bed: BedType, ward: &Ward) -> bool {
        let triage = self.query.casualty.or(self.query.requester.triage);
        let is_less_urgent = triage.is_some_and(|it| it != Triage::Red) && self.pathway.is_none();
        if !is_less_urgent || bed.area != BedArea::Emergency || ward.available() > 1 {
            return false;
        }

        self.view.pathway_rules().any(|it| arrival.provides(it.primary))
    }

    fn detour_seconds(&self, found: &Assessment, arrival: &Arrival<'_>, bed: BedType) -> u32 {
        let is_far = self.patient.is_emergency
            && self.care_here.is_none()
            && arrival.travel_seconds > detours::LONG_TRIP_SECONDS;
        let is_last_place = found.is_spared
            && found.is_over_capacity
            && self.view.overcapacity_left(arrival.ward) == Some(1);
        let treats = self.pathway.is_some() && found.ability <= Ability::Primary;
        let takes_critical_bed = !treats
            && found.suitability.preference == WardFit::Alternative
            && matches!(bed.area, BedArea::Intensive | BedArea::NeonatalIntensive)
            && matches!(self.patient.level_of_care(), BedArea::Emergency | BedArea::Newborn);

        let drawbacks = [
            (found.suitability.is_for_other_age, detours::OTHER_AGE),
            (found.suitability.shortfall == Some(Shortfall::Ventilator), detours::NO_VENTILATOR),
            (found.ability == Ability::Primary && self.care_here.is_some(), detours::INCOMPLETE),
            (takes_critical_bed, detours::CRITICAL_BED),
            (found.is_spared, detours::SPARED),
            (is_last_place, detours::LAST_PLACE),
            (found.caveats.saturated, detours::SATURATED),
            (found.caveats.capability_unknown, detours::UNDECLARED),
            (is_far, detours::LONG_TRIP),
        ];
        let others =
            drawbacks.into_iter().filter_map(|(applies, seconds)| applies.then_some(seconds));
        others.sum::<u32>()
            + self.care_detour_seconds(found)
            + self.fallback_detour_seconds(found)
            + self.full_detour_seconds(found)
    }

    /// Returns the detour for a hospital that has only a pathway's fallback.
    fn fallback_detour_seconds(&self, found: &Assessment) -> u32 {
        let Some(pathway) = self.pathway.filter(|_| found.ability == Ability::Fallback) else {
            return 0;
        };
        let seconds = match pathway.rule.pathway {
            // Prompt thrombolysis is as good as late catheterisation.
            Pathway::HeartAttack => 0,
            Pathway::Obstetric => detours::HAEMORRHAGE_FALLBACK,
            Pathway::Stroke if pathway.is_brain_haemorrhage() => detours::HAEMORRHAGE_FALLBACK,
            Pathway::Stroke | Pathway::Trauma => detours::FALLBACK,
        };

        // An undeclared fallback has its own detour, and must stay ahead of one that is absent.
        if found.caveats.capability_unknown { seconds / 4 } else { seconds }
    }

    /// Returns the detour for a ward that does not give all the needed care.
    fn care_detour_seconds(&self, found: &Assessment) -> u32 {
        let lacks_ward = found.suitability.shortfall.is_some()
            || found.suitability.preference == WardFit::Stabilising;
        let treats = self.pathway.is_some() && found.ability != Ability::Stabilisation;
        let only_stabilises = found.lacks_required
            || found.treatment.is_some_and(|it| it.tier == TreatmentTier::Stabilisation);

        let ward = match found.suitability.preference {
            _ if lacks_ward && (treats || only_stabilises) => detours::TREATS_WITHOUT_WARD,
            WardFit::Entry if found.suitability.shortfall == Some(Shortfall::Isolation) => {
                detours::NO_ISOLATION + detours::ENTRY
            }
            _ if found.suitability.shortfall == Some(Shortfall::Isolation) => detours::NO_ISOLATION,
            _ if lacks_ward => detours::STABILISING,
            WardFit::Preferred => 0,
            WardFit::Alternative => detours::ALTERNATIVE,
            WardFit::Entry | WardFit::Stabilising => detours::ENTRY,
        };
        // Among hospitals that only stabilise, the ward counts for much less than the time.
        if only_stabilises { detours::STABILISING + ward / 3 } else { ward }
    }

    fn full_detour_seconds(&self, found: &Assessment) -> u32 {
        let Some(policy) = self.query.overcapacity(self.view).filter(|_| found.is_over_capacity)
        else {
            return 0;
        };

        // An incident sends many patients at once, and must spread them.
        if found.is_in_time && self.query.casualty.is_none() {
            policy.extra_travel_seconds.min(detours::FULL_WITH_TREATMENT)
        } else {
            policy.extra_travel_seconds
        }
    }
}
