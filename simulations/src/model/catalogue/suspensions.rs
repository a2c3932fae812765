//! Suspensions of a facility's intake, wards and capabilities.

use crate::model::Model;
use crate::model::records::Agenda;
use ledger::limits::{SATURATION_SECONDS_MAX, SUSPENSION_SECONDS_MAX, SUSPENSIONS_MAX};
use ledger::model::SuspensionReason::{Building, Full, Saturation};
use ledger::model::{
    BedAlert, CapabilitySet, CommitmentId, Ending, FacilityId, Need, OfferAnswer, OfferKind, Place,
    ReferralId, Role, SlotId, Suspension, SuspensionTarget, Treatment, TreatmentTier,
};
use ledger::operations::{Resume, Suspend};
use ledger::{Done, Rejection};

impl Model {
    pub(crate) fn suspend(&mut self, operation: &Suspend) -> Result<Done, Rejection> {
        let Suspend { facility, target, reason, seconds } = *operation;
        self.require_role(&[Role::Facility, Role::Operator])?;
        let mut record = self.require_open_facility(facility)?.clone();
        let services: Vec<_> = record.services.values().copied().collect();
        if let SuspensionTarget::Ward(ward) = target {
            if !services.contains(&ward) {
                return Err(Rejection::UnknownService);
            }
            if !self.require_open_service(ward)?.profile.kind.is_bed() {
                return Err(Rejection::WrongKind);
            }
        }
        let until = self.moment.plus_seconds(seconds.into());
        let new = Suspension { target, reason, revision: self.revision, since: self.moment, until };
        let replaced = record.suspensions.iter().find(|other| other.target == target).copied();
        record.suspensions.retain(|other| other.target != target);
        record.suspensions.push(new);
        let longest =
            if reason == Saturation { SATURATION_SECONDS_MAX } else { SUSPENSION_SECONDS_MAX };
        if seconds == 0 || seconds > longest || record.suspensions.len() > SUSPENSIONS_MAX {
            return Err(Rejection::SuspensionLimit);
        }
        let closure = replaced.filter(|old| old.reason != Saturation && old.until > self.moment);
        if closure.is_some_and(|old| reason == Saturation || until < old.until) {
            return Err(Rejection::AlreadySuspended);
        }
        if reason == Full && closure.is_some_and(|old| old.reason != Full) {
            return Err(Rejection::AlreadySuspended);
        }
        if closure.is_some() && closure == self.building_closure(facility) && reason != Building {
            return Err(Rejection::AlreadySuspended);
        }

        self.facilities.insert(facility, record);
        for ward in services {
            let mut ending = Vec::new();
            for (id, referral) in &self.referrals {
                if reason != Saturation
                    && self
                        .suspensions_of(Place::Bed(ward), Some(*id), referral.treatment())
                        .contains(&new)
                    && self.services[&ward].ward.is_some()
                {
                    let offers = referral.open_offers().filter(|offer| offer.service == ward);
                    ending.extend(offers.map(|offer| (*id, *offer)));
                }
            }
            for (id, offer) in ending {
                self.end_offer(id, offer.number, OfferAnswer::Ended);
                if let OfferKind::Held(hold) = offer.kind {
                    self.end_commitment(hold, Ending::Released);
                }
            }
        }
        self.apply_closure(facility);
        self.update_escalations_at(facility);
        Ok(Done::Empty)
    }

    pub(crate) fn building_closure(&self, id: FacilityId) -> Option<Suspension> {
        self.facilities.get(&id)?.suspensions.iter().copied().find(|it| {
            self.level.0 >= 11 && (it.target, it.reason) == (SuspensionTarget::AllIntake, Building)
        })
    }

    /// Whether the building is closed during any part of a slot.
    pub(crate) fn is_slot_suspended(&self, agenda: &Agenda, index: u16) -> bool {
        self.building_closure(self.services[&agenda.service].facility).is_some_and(|closure| {
            let start = agenda.slot_start(index);
            let end = start.plus_seconds(agenda.shape.length_seconds.into());
            start < closure.until && closure.since < end
        })
    }

    pub(crate) fn apply_closure(&mut self, facility: FacilityId) {
        if self.building_closure(facility).is_none() {
            return;
        }

        self.release_packs_at(facility);
        let before = self.clone();
        for service in before.facilities[&facility].services.values() {
            for (id, agenda) in before.agendas.iter().filter(|(_, it)| it.service == *service) {
                self.withdraw_offers(*service, |slot: SlotId| {
                    slot.agenda == *id && before.is_slot_suspended(agenda, slot.index)
                });
            }
        }
    }

    pub(crate) fn resume(&mut self, operation: &Resume) -> Result<Done, Rejection> {
        self.require_role(&[Role::Facility, Role::Operator])?;
        self.require_open_facility(operation.facility)?;
        self.retain_suspensions(operation.facility, |it| it.target != operation.target);
        Ok(Done::Empty)
    }

    pub(crate) fn retain_suspensions(
        &mut self,
        id: FacilityId,
        keep: impl Fn(&Suspension) -> bool,
    ) {
        if self.building_closure(id).is_some_and(|closure| !keep(&closure)) {
            self.free_awaited_stock(id);
        }

        let Some(facility) = self.facilities.get_mut(&id) else { return };
        if !facility.suspensions.iter().all(&keep) {
            facility.suspensions.retain(keep);
            self.update_escalations_at(id);
        }
    }

    pub(crate) fn update_escalations_at(&mut self, facility: FacilityId) {
        let is_here =
            |place| matches!(place, Place::Bed(ward) if self.services[&ward].facility == facility);
        let beds =
            self.commitments.values().filter(|bed| bed.status.is_live() && is_here(bed.place));
        let referrals: Vec<_> = beds.filter_map(|bed| bed.extras.referral).collect();
        for id in referrals {
            if self.referrals.contains_key(&id) {
                self.update_escalation(id);
            }
        }
    }

    /// Returns the stored suspensions that affect a place, for the patient of `referral` who is
    /// sent for `treatment`.
    pub(crate) fn suspensions_of(
        &self,
        place: Place,
        referral: Option<ReferralId>,
        treatment: Option<Treatment>,
    ) -> Vec<Suspension> {
        let Place::Bed(ward) = place else { return Vec::new() };
        let Some(service) = self.services.get(&ward) else { return Vec::new() };
        let mut targets = vec![SuspensionTarget::AllIntake, SuspensionTarget::Ward(ward)];
        if let Some(referral) = referral.and_then(|id| self.referrals.get(&id)) {
            targets.extend(referral.need.required().iter().map(SuspensionTarget::Capability));
        }
        if let Some(treatment) = treatment {
            targets.extend(treatment.capabilities.iter().map(SuspensionTarget::Capability));
        }
        let all = self.facilities[&service.facility].suspensions.iter();
        all.filter(|it| targets.contains(&it.target)).copied().collect()
    }

    pub(crate) fn check_not_suspended(
        &self,
        place: Place,
        referral: Option<ReferralId>,
        counter: Option<FacilityId>,
    ) -> Result<(), Rejection> {
        let Place::Bed(ward) = place else { return Ok(()) };
        let all = self.suspensions_of(place, referral, None);
        if all.iter().any(|it| it.reason != Saturation && it.until > self.moment)
            && counter != Some(self.services[&ward].facility)
        {
            return Err(Rejection::IntakeSuspended);
        }
        Ok(())
    }

    pub(crate) fn suspension_alert(&self, id: CommitmentId) -> Option<BedAlert> {
        let bed = &self.commitments[&id];
        let treatment = bed.extras.referral.and_then(|id| self.referrals.get(&id)?.treatment());
        let all = self.suspensions_of(bed.place, bed.extras.referral, treatment);
        let alerts = |it: &Suspension| match it.reason {
            Full => false,
            Saturation => it.since >= bed.granted_at,
            _ => true,
        };
        all.iter().any(alerts).then_some(BedAlert::Suspended)
    }

    pub(crate) fn primary_treatment(&self, need: &Need) -> Option<Treatment> {
        let pathway = need.pathway?;
        let table = self.policy()?.1.pathways.as_deref().cloned().unwrap_or_default();
        let rule = match table.rules.iter().find(|rule| rule.pathway == pathway) {
            Some(rule) => *rule,
            None if self.level.0 < 13 || table.disabled().contains(&pathway) => return None,
            None => pathway.default_rule(),
        };
        let mut treatment = rule.treatment(TreatmentTier::Primary);
        treatment.capabilities = rule.pathway.adapt_primary(rule.primary, need.traits().preferred);
        if let (Some(_), Some(seconds)) = (need.onset, rule.onset_limit_seconds) {
            treatment.limit_seconds = seconds;
        }
        Some(treatment)
    }

    pub(crate) fn is_capable(&self, id: FacilityId, need: &Need) -> bool {
        let facility = &self.facilities[&id];
        let primary = self.primary_treatment(need).map(|it| it.capabilities).unwrap_or_default();
        let mut needed = [need.required(), primary, need.traits().preferred]
            .into_iter()
            .flat_map(CapabilitySet::iter);
        needed.all(|capability| {
            let Some(all) = &facility.profile.capabilities else { return false };
            let mut declared =
                all.declared.iter().filter(|it| all.is_within_hours(it, self.moment));
            let target = SuspensionTarget::Capability(capability);
            declared.any(|it| it.capability == capability && !it.is_absent)
                && !facility.suspensions.iter().any(|it| it.target == target)
        })
    }
}
