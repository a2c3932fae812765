//! Intake rules and the referral queue of a service.

use crate::model::consent::legal_basis::AccessRequest;
use crate::model::{Model, ModelMutant};
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::{
    Basis, BasisKind, PersonId, Place, QUEUE_DELAY_SECONDS, ReferralId, Role, ServiceId, Stage,
    Triage,
};
use ledger::operations::{SetIntake, SetPreparation};
use ledger::{Done, Limit, Rejection};

impl Model {
    pub(crate) fn set_intake(&mut self, operation: &SetIntake) -> Result<Done, Rejection> {
        self.require_role(&[Role::Facility, Role::Operator])?;
        let service = self.require_open_service(operation.service)?;
        let reserved = u32::from(operation.intake.reserved);
        let before = service.intake;
        if reserved > 0 && service.ward.is_none() {
            return Err(Rejection::WrongKind);
        }
        if operation.intake.order_required == Some(true) && service.ward.is_some() {
            return Err(Rejection::WrongKind);
        }
        if reserved > BEDS_PER_SERVICE_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }
        self.check_edit(operation.expected, service.intake_changed)?;

        let mut intake = operation.intake;
        if intake.order_required.is_none() {
            intake.order_required = before.order_required;
        }
        if before != intake {
            self.services.entry(operation.service).and_modify(|existing| {
                existing.intake = intake;
                existing.intake_changed = (self.level.0 >= 11).then_some(self.revision);
            });
            if self.level.0 >= 11 {
                self.update_escalations_at(self.services[&operation.service].facility);
            }
            self.catalogue_revision = self.revision;
        }
        Ok(Done::Empty)
    }

    pub(crate) fn set_preparation(
        &mut self,
        operation: &SetPreparation,
    ) -> Result<Done, Rejection> {
        self.require_role(&[Role::Facility, Role::Operator])?;
        let service = self.require_open_service(operation.service)?;
        if service.ward.is_some() {
            return Err(Rejection::WrongKind);
        }

        if service.profile.preparation != operation.text {
            self.services.entry(operation.service).and_modify(|existing| {
                existing.profile.preparation.clone_from(&operation.text);
            });
            self.catalogue_revision = self.revision;
        }
        Ok(Done::Empty)
    }

    /// Whether the caller is not staff, and the service requires a doctor's order.
    pub(crate) fn needs_doctors_order(&self, id: ServiceId) -> bool {
        self.booker().is_public && self.services[&id].intake.order_required == Some(true)
    }

    /// Rejects slots that need an order, unless the booking that moves had one for their kind.
    pub(crate) fn check_doctors_order(
        &self,
        candidates: &[Place],
        moved_from: Option<Place>,
    ) -> Result<(), Rejection> {
        let restricted_kind = |place: Place| {
            let Place::Slot(slot) = place else { return None };
            let id = self.agendas.get(&slot.agenda).filter(|it| it.has_slot(slot.index))?.service;
            self.needs_doctors_order(id).then(|| self.services[&id].profile.kind)
        };
        let ordered = moved_from.and_then(restricted_kind);
        let mut wanted = candidates.iter().copied().filter_map(restricted_kind);
        if wanted.all(|kind| Some(kind) == ordered) {
            Ok(())
        } else {
            Err(Rejection::OrderRequired)
        }
    }

    /// Returns the legal basis on which `person` may get `place`. Fails with `Reserved` if the
    /// patient is from another institution and only the beds that the ward reserves for its own
    /// institution's patients are left. Emergencies and judicial orders may use those beds.
    pub(crate) fn basis_for_place(
        &self,
        person: PersonId,
        access: &AccessRequest,
        place: Place,
        together: &[Place],
    ) -> Result<Option<Basis>, Rejection> {
        let permitted = self.authorise(person, access)?;
        let foreign = permitted.is_some_and(|basis| basis.kind != BasisKind::JudicialOrder);
        let policy = self.policies.last();
        let level = policy.map(|policy| policy.emergency);
        let urgent = access.triage.is_some_and(|triage| level.is_some_and(|least| triage <= least));
        let continues_emergency =
            access.current_basis.is_some_and(|basis| basis.kind == BasisKind::Emergency);
        if let (Place::Bed(id), true) = (place, foreign && !urgent && !continues_emergency) {
            let reserved = u32::from(self.services[&id].intake.reserved);
            let in_command = together.iter().filter(|taken| **taken == place).count() as u32;
            let (free, _) = self.free_beds_and_excess(id);
            let short = free <= in_command + reserved;
            if reserved > 0 && short && !self.has_mutant(ModelMutant::ReserveIgnored) {
                return Err(Rejection::Reserved);
            }
        }
        Ok(permitted)
    }

    /// Returns the referrals that are searching for a place and whose need service `id` can meet,
    /// except those whose search has excluded that service. Emergencies come first, and then the
    /// others by request time, adjusted for triage level.
    #[must_use]
    pub fn referrals_queued_for(&self, id: ServiceId) -> Vec<ReferralId> {
        let Some(service) = self.services.get(&id) else { return Vec::new() };
        let waiting = self.referrals.iter().filter(|(_, referral)| {
            referral.stage == Stage::Searching
                && referral.need.suits_kind(service.profile.kind)
                && referral.need.suits_intake(service.intake)
                && !referral.skipped_services.contains(&id)
        });
        let priority = waiting.map(|(number, referral)| {
            let triage = self.urgency(referral).unwrap_or(Triage::Blue);
            let start = QUEUE_DELAY_SECONDS.0[triage as usize - 1];
            let emergency_rank =
                [Triage::Red, Triage::Orange].iter().position(|level| *level == triage);
            let priority = referral.requested.plus_seconds(u64::from(start));
            (emergency_rank.unwrap_or(usize::MAX), priority, *number)
        });
        let mut priorities: Vec<_> = priority.collect();
        priorities.sort_unstable();
        priorities.into_iter().map(|(.., number)| number).collect()
    }
}
