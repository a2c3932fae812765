//! Intake rules and the referral queue of a service.

use crate::model::consent::law::Wish;
use crate::model::{Mistake, Model};
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::QUEUE_HEAD_START;
use ledger::model::{
    Basis, BasisKind, PersonId, Place, ReferralId, Role, ServiceId, Stage, Triage,
};
use ledger::operations::SetIntake;
use ledger::{Bound, Done, Refusal};

impl Model {
    pub(crate) fn set_intake(&mut self, act: &SetIntake) -> Result<Done, Refusal> {
        self.acting(&[Role::Facility, Role::Operator])?;
        let service = self.open_service(act.service)?;
        let (reserved, before) = (u32::from(act.intake.reserved), service.intake);
        if reserved > 0 && service.ward.is_none() {
            return Err(Refusal::WrongKind);
        }
        if reserved > BEDS_PER_SERVICE_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Beds });
        }

        if before != act.intake {
            self.services.entry(act.service).and_modify(|known| known.intake = act.intake);
            self.catalogue_revision = self.revision;
        }
        Ok(Done::Plain)
    }

    /// Returns the legal basis for a place. A ward's reserved beds are for its own institution's
    /// patients, except in an emergency or by judicial order.
    pub(crate) fn lawful_at(
        &self,
        person: PersonId,
        wish: &Wish,
        place: Place,
        together: &[Place],
    ) -> Result<Option<Basis>, Refusal> {
        let found = self.permit(person, wish)?;
        let foreign = found.is_some_and(|basis| basis.kind != BasisKind::JudicialOrder);
        let policy = self.policies.last();
        let level = policy.map(|policy| policy.emergency);
        let urgent = wish.triage.is_some_and(|triage| level.is_some_and(|least| triage <= least));
        let goes_on = wish.current.is_some_and(|basis| basis.kind == BasisKind::Emergency);
        if let (Place::Bed(id), true) = (place, foreign && !urgent && !goes_on) {
            let reserved = u32::from(self.services[&id].intake.reserved);
            let beside = together.iter().filter(|taken| **taken == place).count() as u32;
            let (free, _) = self.beds_at(id);
            let short = free <= beside + reserved;
            if reserved > 0 && short && !self.errs(Mistake::ReserveOverlooked) {
                return Err(Refusal::Reserved);
            }
        }
        Ok(found)
    }

    /// Returns the searching referrals that suit a service and were not passed over by it.
    /// Emergencies come first, and then the others by request time, adjusted for triage.
    #[must_use]
    pub fn queue_for(&self, id: ServiceId) -> Vec<ReferralId> {
        let Some(service) = self.services.get(&id) else { return Vec::new() };
        let waiting = self.referrals.iter().filter(|(_, referral)| {
            referral.stage == Stage::Searching
                && referral.need.suits_kind(service.profile.kind)
                && referral.need.suits_intake(service.intake)
                && !referral.passed.contains(&id)
        });
        let turn = waiting.map(|(number, referral)| {
            let triage = self.urgency(referral).unwrap_or(Triage::Blue);
            let start = QUEUE_HEAD_START.0[triage as usize - 1];
            let danger = [Triage::Red, Triage::Orange].iter().position(|level| *level == triage);
            let turn = referral.requested.plus_seconds(u64::from(start));
            (danger.unwrap_or(usize::MAX), turn, *number)
        });
        let mut turns: Vec<_> = turn.collect();
        turns.sort_unstable();
        turns.into_iter().map(|(.., number)| number).collect()
    }
}
