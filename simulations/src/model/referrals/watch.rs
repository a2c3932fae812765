//! Whether a referral's destination can still treat its patient.

use super::STAFF_ROLES;
use crate::model::Model;
use ledger::limits::ADMISSION_TIMEOUT_SECONDS;
use ledger::model::{
    BedAlert, BedArea, Capability, CapabilitySet, DestinationWatch, FacilityCapabilities, Moment,
    NeedKind, Place, Referral, ReferralId, ServiceId, Stage, SuspensionReason, SuspensionTarget,
    TreatmentTier,
};
use ledger::operations::{Routes, SetPathway};
use ledger::{Done, Limit, Rejection};
use std::sync::Arc;

/// Returns the time of a referral's next review, if its timer is running.
pub(super) fn review_time(referral: &Referral) -> Option<Moment> {
    referral.watch?.next_review.filter(|_| referral.stage.is_on_the_way())
}

fn required(referral: &Referral) -> impl Iterator<Item = Capability> {
    referral.need.for_treatment(referral.treatment()).required().iter()
}

fn travel_seconds(referral: &Referral, ward: ServiceId) -> u64 {
    let mut rows = referral.decision.iter().flat_map(|it| &it.rows);
    rows.find(|row| row.service == ward).map_or(0, |row| row.travel_seconds.into())
}

impl Model {
    /// Records the trip to the ward to which a referral's bed is transferred.
    pub(crate) fn record_route(&mut self, id: ReferralId, routes: &Routes, place: Place) {
        let row = routes.rows.iter().find(|row| Place::Bed(row.service) == place);
        self.change_referral(id, |referral| {
            if let (Some(decision), Some(row)) = (&mut referral.decision, row) {
                Arc::make_mut(decision).add_chosen(*row);
            }
        });
    }

    fn capabilities_at(&self, ward: ServiceId) -> Arc<FacilityCapabilities> {
        let facility = &self.facilities[&self.services[&ward].facility];
        facility.profile.capabilities.clone().unwrap_or_default()
    }

    fn watched_capabilities(&self, referral: &Referral) -> Vec<Capability> {
        let mut all: Vec<_> = required(referral).collect();
        if let Some(watch) = referral.watch
            && self.is_emergency_referral(referral)
            && !self.yields_to_emergencies(referral)
        {
            all.extend(watch.declared.iter());
        }
        all
    }

    fn is_out_of_use(&self, ward: ServiceId, capability: Capability) -> bool {
        self.facilities[&self.services[&ward].facility].suspensions.iter().any(|it| {
            it.target == SuspensionTarget::Capability(capability)
                && !matches!(it.reason, SuspensionReason::Saturation | SuspensionReason::Full)
        })
    }

    fn arrival_at(&self, referral: &Referral, ward: ServiceId) -> Moment {
        let travel = travel_seconds(referral, ward);
        match referral.stage {
            Stage::Arrived => referral.since,
            Stage::Accepted => self.moment.plus_seconds(travel),
            _ if referral.announced_arrival > Moment::ZERO => {
                self.moment.max(referral.announced_arrival)
            }
            _ => self.moment.max(referral.since.plus_seconds(travel)),
        }
    }

    /// Returns the limit of the preferred treatment, if the patient can still meet it.
    fn reachable_limit(&self, referral: &Referral, ward: ServiceId) -> Option<Moment> {
        let treatment = referral.treatment()?;
        let start = referral.need.onset.unwrap_or(referral.requested);
        let door = treatment.door_seconds.unwrap_or(0);
        let limit = start.plus_seconds(treatment.limit_seconds.saturating_sub(door).into());
        (treatment.tier == TreatmentTier::Primary && self.arrival_at(referral, ward) <= limit)
            .then_some(limit)
    }

    pub(super) fn start_watch(&mut self, id: ReferralId) {
        let referral = &self.referrals[&id];
        let Some(ward) = self.booked_ward(referral).filter(|_| self.level.0 >= 11) else { return };

        let all = self.capabilities_at(ward);
        let mut declared = CapabilitySet::default();
        for capability in required(referral).filter(|it| all.get(*it).is_some()) {
            declared = declared.with(capability).unwrap_or(declared);
        }
        for surgery in [Capability::NEUROSURGERY, Capability::TRAUMA_SURGERY] {
            let arrival = self.arrival_at(referral, ward);
            let is_open = all
                .get(surgery)
                .is_some_and(|it| !it.is_absent && all.is_within_hours(it, arrival));
            if referral.is_casualty() && is_open && !self.is_out_of_use(ward, surgery) {
                declared = declared.with(surgery).unwrap_or(declared);
            }
        }
        let watch = DestinationWatch {
            declared,
            was_suitable: self.receives(ward, referral),
            was_in_time: self.reachable_limit(referral, ward).is_some(),
            next_review: None,
        };
        self.change_referral(id, |referral| referral.watch = Some(watch));
    }

    pub(super) fn extend_watch(&mut self, id: ReferralId) {
        let referral = &self.referrals[&id];
        let Some(old) = referral.watch.filter(|_| referral.stage.is_on_the_way()) else { return };

        self.start_watch(id);
        self.change_referral(id, |referral| {
            let Some(new) = &mut referral.watch else { return };
            new.declared =
                new.declared.iter().fold(old.declared, |set, it| set.with(it).unwrap_or(set));
            new.was_suitable |= old.was_suitable;
            new.was_in_time |= old.was_in_time;
        });
        self.update_escalation(id);
    }

    pub(crate) fn set_pathway(&mut self, operation: &SetPathway) -> Result<Done, Rejection> {
        let id = operation.referral;
        self.require_role(&STAFF_ROLES)?;
        let mut referral = self.require_open_referral(id)?;
        self.check_referral_access(&referral)?;
        if referral.need.pathway.is_none() && operation.pathway.is_none() {
            return Err(Rejection::OutOfBounds { bound: Limit::Need });
        }
        if !referral.awaits_bed() || !matches!(referral.need.kind, NeedKind::Bed { .. }) {
            return Err(Rejection::WrongStage { stage: referral.stage });
        }

        let is_new = operation.pathway.is_some_and(|it| Some(it) != referral.need.pathway);
        if is_new {
            referral.need.pathway = operation.pathway;
        }
        if let NeedKind::Bed { area: area @ BedArea::General, .. } = &mut referral.need.kind
            && operation.pathway.is_some()
            && self.level.0 >= 13
        {
            *area = BedArea::Emergency;
        }
        if is_new || operation.onset.is_some() {
            referral.need.onset = operation.onset;
        }
        referral.round += 1;

        let current = self.primary_treatment(&referral.need);
        if let Some(decision) = &mut referral.decision {
            let recorded = &mut Arc::make_mut(decision).treatment;
            if is_new {
                *recorded = current;
            } else if let Some((recorded, current)) = recorded.as_mut().zip(current) {
                recorded.limit_seconds = current.limit_seconds;
            }
        }
        let declared = referral.need.for_treatment(referral.treatment()).required();
        if let Some(watch) = referral.watch.as_mut().filter(|_| is_new) {
            *watch = DestinationWatch { declared, was_in_time: current.is_some(), ..*watch };
        }
        self.change_referral(id, |stored| *stored = referral);
        self.extend_watch(id);
        Ok(self.referral_result(id))
    }

    pub(super) fn schedule_review(&mut self, id: ReferralId) {
        let referral = &self.referrals[&id];
        let Some(watch) = referral.watch.filter(|_| referral.stage.is_on_the_way()) else {
            return;
        };

        let next_review = self.booked_ward(referral).and_then(|ward| {
            let all = self.capabilities_at(ward);
            let arrival = self.arrival_at(referral, ward);
            let hours = self
                .watched_capabilities(referral)
                .into_iter()
                .filter_map(|it| all.next_boundary(all.get(it)?, arrival));
            let limit = self.reachable_limit(referral, ward).map(|it| it.plus_seconds(1));
            let first = hours.chain(limit).min()?;
            let is_waiting = referral.stage == Stage::Accepted;
            let ahead = if is_waiting { arrival.micros() - self.moment.micros() } else { 0 };
            Some(Moment::from_micros(first.micros() - ahead))
        });
        if next_review != watch.next_review {
            let watch = DestinationWatch { next_review, ..watch };
            self.change_referral(id, |referral| referral.watch = Some(watch));
        }
    }

    pub(super) fn watch_alert(&self, referral: &Referral) -> Option<BedAlert> {
        let watch = referral.watch?;
        let travels = referral.stage.is_on_the_way();
        let waits = referral.stage == Stage::Arrived
            && self.moment < referral.since.plus_seconds(ADMISSION_TIMEOUT_SECONDS);
        let booking = referral.commitment.filter(|_| travels || waits)?;
        let Place::Bed(ward) = self.commitments[&booking].place else { return None };

        let all = self.capabilities_at(ward);
        let mut lacks = false;
        let mut is_shut = false;
        let mut is_suspended = false;
        for capability in self.watched_capabilities(referral) {
            if let Some(declared) = all.get(capability) {
                lacks |= declared.is_absent;
                is_shut |= !all.is_within_hours(declared, self.arrival_at(referral, ward));
            } else {
                lacks |= watch.declared.contains(capability);
            }
            is_suspended |= self.is_out_of_use(ward, capability);
        }

        let suits = self.receives(ward, referral);
        let is_late = self.reachable_limit(referral, ward).is_none();
        let alerts = [
            lacks.then_some(BedAlert::LacksCapability),
            is_shut.then_some(BedAlert::OutsideHours),
            is_suspended.then_some(BedAlert::Suspended),
            (travels && watch.was_suitable && !suits).then_some(BedAlert::Unsuitable),
            (travels && watch.was_in_time && is_late).then_some(BedAlert::PastTimeLimit),
        ];
        alerts.into_iter().flatten().next()
    }
}
