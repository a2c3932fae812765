//! Generates capabilities, pathways and suspensions.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::limits::SATURATION_SECONDS_MAX;
use ledger::model::{
    Capability, CapabilityHours, CapabilitySet, DeclaredCapability, DisabledPathways,
    FacilityCapabilities, Feature, Moment, Pathway, PathwayRule, PathwayTable, SuspensionReason,
    SuspensionTarget, TreatmentTier,
};
use ledger::operations::{Offering, Resume, Suspend};
use std::sync::Arc;

impl CommandDraft<'_> {
    pub fn diversion(&mut self) -> Operation {
        if self.model.level.supports(Feature::Diversion) && self.rng.once_in(5) {
            return self.declare_capability();
        }
        let ward = self.pick_service(|service| service.profile.kind.is_bed());
        let facility = match self.model.services.get(&ward).map(|service| service.facility) {
            Some(facility) if !self.rng.once_in(8) => facility,
            _ => self.pick_facility(),
        };
        let capability = SuspensionTarget::Capability(self.capability());
        let target = self.rng.one_of([
            SuspensionTarget::AllIntake,
            SuspensionTarget::Ward(ward),
            capability,
        ]);
        if self.rng.once_in(3) {
            return Operation::Resume(Resume { facility, target });
        }
        let reason = self.rng.one_of([
            SuspensionReason::Saturation,
            SuspensionReason::Full,
            SuspensionReason::Equipment,
            SuspensionReason::Building,
        ]);
        let seconds = self.rng.one_of([0, 1, 30, 60, 60, 600, 600, SATURATION_SECONDS_MAX + 1]);
        Operation::Suspend(Suspend { facility, target, reason, seconds })
    }

    pub fn required_capabilities(&mut self) -> Option<CapabilitySet> {
        if self.model.level.supports(Feature::Diversion) && self.rng.once_in(4) {
            return CapabilitySet::default().with(self.capability());
        }
        None
    }

    pub fn pathway(&mut self) -> Option<Pathway> {
        let is_set = self.model.level.supports(Feature::Pathways) && self.rng.once_in(4);
        is_set.then(|| self.rng.one_of([Pathway::Stroke, Pathway::Trauma]))
    }

    pub fn onset(&mut self) -> Option<Moment> {
        let is_set = self.model.level.supports(Feature::PathwayOnset) && self.rng.once_in(2);
        is_set.then(|| Moment::from_seconds(self.model.moment.seconds().saturating_sub(3_000)))
    }

    pub fn pathway_table(&mut self) -> Option<Arc<PathwayTable>> {
        let is_set = self.model.level.supports(Feature::Pathways) && !self.rng.once_in(4);
        if !is_set {
            return None;
        }

        let rule = self.pathway_rule();
        let mut table = PathwayTable::default();
        if self.model.level.supports(Feature::EmergencyDefaults)
            && self.model.policies.len() % 3 == 2
        {
            table.disabled = Some(DisabledPathways { pathways: vec![rule.pathway] });
        } else {
            table.rules.push(rule);
        }
        Some(Arc::new(table))
    }

    pub fn maybe_add_treatment(&mut self, mut offering: Offering) -> Offering {
        if self.model.level.supports(Feature::Pathways) && self.rng.once_in(4) {
            let treatment = self.pathway_rule().treatment(self.rng.one_of(TreatmentTier::ALL));
            Arc::make_mut(&mut offering.decision).treatment = Some(treatment);
        }
        offering
    }

    fn pathway_rule(&mut self) -> PathwayRule {
        PathwayRule {
            pathway: Pathway::Stroke,
            primary: CapabilitySet::default().with(self.capability()).unwrap_or_default(),
            limit_seconds: 3_600,
            fallback: self.required_capabilities().unwrap_or_default(),
            is_approved: true,
            onset_limit_seconds: self.model.level.supports(Feature::PathwayOnset).then_some(5_400),
            door_seconds: self.model.level.supports(Feature::DoorToTreatment).then_some(300),
        }
    }

    fn declare_capability(&mut self) -> Operation {
        let mut operation = self.put_facility();
        if let Operation::PutFacility(put) = &mut operation {
            let capability = self.capability();
            let is_absent = self.rng.once_in(3);
            // Daily hours that end soon, so that patients on their way miss them.
            let minute = self.model.moment.seconds() / 60 + self.rng.one_of([1, 5, 30]);
            let end_minute = (minute % 1_440) as u16;
            let start_minute = (end_minute + 720) % 1_440;
            let daily =
                (1..=7).map(|weekday| CapabilityHours { weekday, start_minute, end_minute });
            let hours = if self.rng.once_in(2) { daily.collect() } else { Vec::new() };
            let declared = vec![DeclaredCapability { capability, is_absent, hours }];
            put.profile.capabilities =
                Some(Arc::new(FacilityCapabilities { declared, offsets: Vec::new() }));
        }
        operation
    }

    fn capability(&mut self) -> Capability {
        self.rng.one_of([Capability::CT, Capability::NEUROSURGERY])
    }
}
