//! Ends a patient's searches and holds when they are admitted or die.

use crate::model::{Mistake, Model};
use ledger::model::{CloseReason, CommitmentId, Ending, PersonId, Place, Role, Stage, Status};
use ledger::operations::RecordDeath;
use ledger::{Done, Refusal};

impl Model {
    /// Ends the patient's other searches and holds for this kind of bed, after an admission or a
    /// transfer between beds.
    pub(crate) fn has_a_bed(&mut self, booking: CommitmentId) {
        let known = self.commitments[&booking].clone();
        let (Place::Bed(service), Some(person)) = (known.place, known.person) else { return };
        let Some(bed) = self.services.get(&service).cloned() else { return };
        let level = self.facilities[&bed.facility].profile.level;
        self.seek_no_more(person, CloseReason::TakenElsewhere, |model, place, referral| {
            if let Some(place) = place {
                let other = model.service_of(place).and_then(|id| model.services.get(&id));
                return other.map(|one| one.profile.kind.class()) == Some(bed.profile.kind.class());
            }
            referral.is_some_and(|id| {
                let other = &model.referrals[&id];
                let there = [Stage::Arrived, Stage::Admitted, Stage::ReturnOwed, Stage::Returned];
                Some(id) != known.rare.referral
                    && !there.contains(&other.stage)
                    && other.need.suits_kind(bed.profile.kind)
                    && level as u8 >= other.need.level as u8
            })
        });
    }

    /// Records a death, and ends the patient's referrals, holds and upcoming bookings.
    pub(crate) fn is_dead(&mut self, person: PersonId) {
        if self.level.0 >= 4
            && let Ok(now) = self.who(person)
        {
            self.change_person(now, |person| person.dead = true);
        }
        let whose = |id| if self.people.contains_key(&id) { self.end_of(id) } else { id };
        let begins = |place| matches!(place, Place::Slot(_)).then(|| self.begins(place));
        let ahead = self.commitments.iter().filter(|(_, one)| {
            (self.level.0 >= 7 && !matches!(one.status, Status::Ended(_)))
                && one.person.map(whose) == Some(whose(person))
                && begins(one.place).is_none_or(|start| start > self.moment)
        });
        let mut ahead: Vec<_> =
            ahead.map(|(id, one)| (begins(one.place), *id, one.place)).collect();
        ahead.sort();
        self.seek_no_more(person, CloseReason::Died, |_, _, _| true);
        for (_, id, _) in &ahead {
            if self.commitments.get(id).is_some_and(|one| one.status == Status::Booked) {
                self.end(*id, Ending::Cancelled);
            }
        }
        ahead.iter().for_each(|(.., place)| self.offer_freed(*place));
    }

    /// Records a death, or retracts one that was recorded by mistake.
    pub(crate) fn record_death(&mut self, act: &RecordDeath) -> Result<Done, Refusal> {
        self.acting(&[Role::Desk, Role::Facility, Role::Operator])?;
        let person = self.who(act.person)?;
        let dead = self.people[&person].dead;
        match &act.mistake {
            Some(reason) if reason.is_empty() => return Err(Refusal::ReasonMissing),
            Some(_) => self.change_person(person, |person| person.dead = false),
            None if dead => {}
            None => self.is_dead(person),
        }
        Ok(Done::Person(person))
    }

    /// Rejects if the person has died.
    pub(crate) fn is_alive(&self, person: Option<PersonId>) -> Result<(), Refusal> {
        let known = person.and_then(|person| self.who(person).ok());
        let dead = known.is_some_and(|person| self.people[&person].dead);
        if dead && !self.errs(Mistake::DeadBooked) { Err(Refusal::PersonDied) } else { Ok(()) }
    }

    /// Closes the person's referrals and releases their holds where `needless` returns true.
    fn seek_no_more(
        &mut self,
        person: PersonId,
        reason: CloseReason,
        needless: impl Fn(&Self, Option<Place>, Option<ledger::model::ReferralId>) -> bool,
    ) {
        if self.level.0 < 2 || self.errs(Mistake::SoughtForEver) {
            return;
        }
        let whose = |id| if self.people.contains_key(&id) { self.end_of(id) } else { id };
        let held = self.commitments.iter().filter(|(_, hold)| {
            hold.status == Status::Held
                && hold.deadline > self.moment
                && hold.rare.referral.is_none()
                && hold.person.map(whose) == Some(whose(person))
                && needless(self, Some(hold.place), None)
        });
        let held: Vec<_> = held.flat_map(|(id, hold)| hold.together(*id)).collect();
        for id in self.referrals_of(self.who(person).unwrap_or(person)) {
            if needless(self, None, Some(id)) {
                self.close_referral(id, reason);
            }
        }
        for hold in held {
            if self.commitments.get(&hold).is_some_and(|one| one.status == Status::Held) {
                self.end(hold, Ending::Released);
            }
        }
    }
}
