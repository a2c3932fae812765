//! Ends a patient's searches for a place, and their holds, when the patient is admitted or dies.

use crate::model::{Model, ModelMutant};
use ledger::model::{CloseReason, CommitmentId, Ending, PersonId, Place, Role, Stage, Status};
use ledger::operations::RecordDeath;
use ledger::{Done, Rejection};

impl Model {
    /// After a patient is admitted to a bed or moved to another, closes their other referrals and
    /// releases their holds for the same kind of bed.
    pub(crate) fn on_admitted(&mut self, booking: CommitmentId) {
        let record = self.commitments[&booking].clone();
        let (Place::Bed(service), Some(person)) = (record.place, record.person) else { return };
        let Some(bed) = self.services.get(&service).cloned() else { return };
        let level = self.facilities[&bed.facility].profile.level;
        let own = record.extras.referral;
        let is_casualty = own.is_some_and(|id| self.identified_casualty(id).is_some());
        self.end_searches(person, CloseReason::TakenElsewhere, |model, place, referral| {
            if let Some(place) = place {
                let other = model.service_of(place).and_then(|id| model.services.get(&id));
                return !is_casualty
                    && other.map(|item| item.profile.kind.class())
                        == Some(bed.profile.kind.class());
            }
            referral.is_some_and(|id| {
                let other = &model.referrals[&id];
                let there = [Stage::Arrived, Stage::Admitted, Stage::ReturnOwed, Stage::Returned];
                own.is_none_or(|own| own != id && !model.may_be_different_patients(own, id))
                    && !there.contains(&other.stage)
                    && other.incident().is_none()
                    && other.need.suits_kind_at(bed.profile.kind, model.level)
                    && level as u8 >= other.need.level as u8
            })
        });
    }

    /// Records a death, and ends the patient's referrals, holds and upcoming bookings.
    pub(crate) fn on_death(&mut self, person: PersonId) {
        self.note_death_effects(person);
        if self.level.0 >= 4
            && let Ok(now) = self.resolve_person(person)
        {
            if !self.people[&now].dead {
                self.leave_waiting_lists(now);
            }
            self.revoke_links_of_representative(now);
            self.change_person(now, |person| person.dead = true);
            self.cancel_lines_of(now);
        }
        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let begins = |place| matches!(place, Place::Slot(_)).then(|| self.start_time(place));
        let mut ahead: Vec<_> = self
            .commitments
            .iter()
            .filter(|(_, item)| {
                (self.level.0 >= 7 && !matches!(item.status, Status::Ended(_)))
                    && item.person.map(resolve) == Some(resolve(person))
                    && begins(item.place).is_none_or(|start| start > self.moment)
            })
            .map(|(id, item)| (begins(item.place), *id, item.place))
            .collect();
        ahead.sort();
        self.end_searches(person, CloseReason::Died, |_, _, _| true);
        for (_, id, _) in &ahead {
            if self.commitments.get(id).is_some_and(|item| item.status == Status::Booked) {
                self.end_commitment(*id, Ending::Cancelled);
            }
        }
        ahead.iter().for_each(|(.., place)| self.offer_freed_slot(*place));
    }

    /// Records a death, or retracts one that was recorded by mistake.
    pub(crate) fn record_death(&mut self, operation: &RecordDeath) -> Result<Done, Rejection> {
        self.require_role(&[Role::Desk, Role::Facility, Role::Operator])?;
        let person = self.resolve_person(operation.person)?;
        let dead = self.people[&person].dead;
        let casualty = self.casualty_meant_by(operation.person);
        match &operation.mistake {
            Some(reason) if reason.is_empty() => return Err(Rejection::ReasonMissing),
            Some(_) if dead && casualty.is_some() => return Ok(self.undo_death(person)),
            Some(_) if dead && self.level.0 >= 10 => return Ok(self.undo_own_death(person)),
            Some(_) => self.change_person(person, |person| person.dead = false),
            None if dead => {}
            None => {
                self.mark_dead(casualty);
                self.on_death(person);
            }
        }
        Ok(Done::Person(person))
    }

    /// Rejects if the person has died.
    pub(crate) fn check_alive(&self, person: Option<PersonId>) -> Result<(), Rejection> {
        let record = person.and_then(|person| self.resolve_person(person).ok());
        let dead = record.is_some_and(|person| self.people[&person].dead);
        if dead && !self.has_mutant(ModelMutant::DeadBooked) {
            Err(Rejection::PersonDied)
        } else {
            Ok(())
        }
    }

    /// Rejects if the person has died, at the levels that check this before the legal basis.
    pub(crate) fn check_alive_before_basis(
        &self,
        person: Option<PersonId>,
    ) -> Result<(), Rejection> {
        if self.level.0 >= 12 { Ok(()) } else { self.check_alive(person) }
    }

    /// Closes the person's open referrals, and releases their holds, for which `is_needless`
    /// returns true. `is_needless` is called with the place for a hold, and with the ID for a
    /// referral.
    fn end_searches(
        &mut self,
        person: PersonId,
        reason: CloseReason,
        is_needless: impl Fn(&Self, Option<Place>, Option<ledger::model::ReferralId>) -> bool,
    ) {
        if self.level.0 < 2 || self.has_mutant(ModelMutant::SearchNeverEnds) {
            return;
        }
        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let held: Vec<_> = self
            .commitments
            .iter()
            .filter(|(_, hold)| {
                hold.status == Status::Held
                    && hold.deadline > self.moment
                    && hold.extras.referral.is_none()
                    && hold.person.map(resolve) == Some(resolve(person))
                    && is_needless(self, Some(hold.place), None)
            })
            .flat_map(|(id, hold)| hold.group(*id))
            .collect();
        for id in self.referrals_of(self.resolve_person(person).unwrap_or(person)) {
            if is_needless(self, None, Some(id)) {
                self.close_referral(id, reason);
            }
        }
        for hold in held {
            if self.commitments.get(&hold).is_some_and(|item| item.status == Status::Held) {
                self.end_commitment(hold, Ending::Released);
            }
        }
    }
}
