//! Corrections: undoing a status that was recorded by mistake, with its consequences.

use crate::model::{Commitment, Mistake, Model};
use ledger::operations::Correct;

use ledger::model::{
    Added, CloseReason, CommitmentId, Deed, Ending, Moment, OfferAnswer, Place, ReferralId, Role,
    Stage, Status,
};
use ledger::{Done, Refusal};

impl Model {
    /// Applies a correction. Undoing a cancellation also restores the rest of its group, all or
    /// none, and as much of its series as possible.
    pub(crate) fn correct(&mut self, act: &Correct) -> Result<Done, Refusal> {
        let booking = self.commitments.get(&act.commitment).cloned();
        let Some(booking) = booking.filter(|_| act.ended == Some(Ending::Cancelled)) else {
            return self.correct_one(act);
        };
        let mut after = self.clone();
        after.correct_one(act)?;
        let others = |mut all: Vec<CommitmentId>| {
            all.retain(|id| {
                let other = self.commitments.get(id).filter(|_| *id != act.commitment);
                other.is_some_and(|one| {
                    (one.status, one.deadline) == (booking.status, booking.deadline)
                })
            });
            all.into_iter().map(|commitment| Correct { commitment, ..act.clone() })
        };
        for one in others(booking.together(act.commitment)) {
            after.correct_one(&one)?;
        }
        for one in others(self.rest_of(act.commitment)) {
            after.correct_one(&one).ok();
        }
        *self = after;
        Ok(Done::Plain)
    }

    /// Rejects restoring a cancelled booking if the patient has died or has made a conflicting
    /// booking since.
    fn is_still_wanted(&self, booking: &Commitment) -> Result<(), Refusal> {
        self.is_alive(booking.person)?;
        let whose = |id| if self.people.contains_key(&id) { self.end_of(id) } else { id };
        let exists = self.start_or_zero(booking.place) > Moment::ZERO
            || matches!(booking.place, Place::Bed(_));
        let since = self.commitments.iter().filter(|(_, one)| {
            matches!(one.status, Status::Booked | Status::Arrived)
                && (exists && one.person.is_some())
                && one.person.map(whose) == booking.person.map(whose)
                && (one.granted >= booking.deadline && one.fencing != booking.fencing)
                && self.clash(one.place, booking.place)
        });
        let booking: Vec<_> = since.map(|(id, _)| *id).take(32).collect();
        if booking.is_empty() { Ok(()) } else { Err(Refusal::HasAnother { booking }) }
    }

    fn correct_one(&mut self, act: &Correct) -> Result<Done, Refusal> {
        if self.level.0 < 3 {
            return Err(Refusal::UpgradeUnfinished { level: ledger::model::FeatureLevel(3) });
        }
        self.acting(&[Role::Desk, Role::Facility, Role::Operator])?;
        let id = act.commitment;
        let booking = self.theirs(id)?;
        let (wrong, right) = match act.ended {
            None => (Status::Arrived, Status::Booked),
            Some(how @ (Ending::NoShow | Ending::Cancelled)) => {
                (Status::Ended(how), Status::Booked)
            }
            Some(Ending::Fulfilled) => (Status::Ended(Ending::Fulfilled), Status::Arrived),
            Some(other) => return Err(super::commitments::over(other)),
        };
        if booking.status == right {
            return if self.level.0 < 4 { Ok(Done::Plain) } else { Err(Refusal::NotRecorded) };
        }
        if booking.status != wrong {
            return Err(match booking.status {
                Status::Held => Refusal::NotBooked,
                Status::Booked => Refusal::NotArrived,
                Status::Arrived => Refusal::AlreadyArrived,
                Status::Ended(ending) => super::commitments::over(ending),
            });
        }
        if act.ended == Some(Ending::Cancelled) {
            self.is_still_wanted(&booking)?;
        }
        let number = if booking.status.is_live() {
            booking.number
        } else {
            self.place_again(id, &booking, right)?
        };
        let referral = self.stage_again(id, &booking, right)?;
        let basis = match self
            .goes_on(id, if right == Status::Booked { Deed::Book } else { Deed::Receive })
        {
            Err(why) if right == Status::Booked => return Err(why),
            found => found,
        };

        if self.errs(Mistake::CorrectionForgotten) {
            return Ok(Done::Plain);
        }
        let settled = booking.rare.settled.0.filter(|_| right == Status::Booked);
        self.stand_again(id, &booking, right, number);
        if let Some((referral, stage)) = referral {
            self.lives_again(referral, id, stage);
        }
        for (other, why) in settled.map_or_else(Vec::new, |at| self.closed_at(id, at)) {
            if why == CloseReason::Returned {
                self.lives_again(other, id, Stage::Returned);
            } else {
                self.sought_again(other);
            }
        }
        match basis {
            Ok(basis) => self.rest(id, basis),
            Err(_) if booking.rare.basis.is_some() => self.keep(id),
            Err(_) => self.rest(id, None),
        }
        Ok(Done::Plain)
    }

    fn stand_again(&mut self, id: CommitmentId, booking: &Commitment, right: Status, number: u64) {
        let waits = match booking.place {
            Place::Bed(_) if right == Status::Booked => {
                self.booking_deadline(booking.place, booking.arrival_seconds)
            }
            _ => Moment::MAX,
        };
        self.ended.retain(|ended| *ended != id);
        if let (Place::Slot(slot), Status::Ended(ending)) = (booking.place, booking.status) {
            self.count_visit(slot, ending, false);
        }
        if let Place::Bed(service) = booking.place {
            self.change_ward(service, |ward| {
                if number == booking.number && !ward.given_back.contains(&number) {
                    ward.ended_since.remove(&number);
                }
                ward.last_number = ward.last_number.max(number);
            });
        }
        self.change(id, |booking| {
            (booking.status, booking.number, booking.deadline) = (right, number, waits);
            booking.overdue = false;
            if right == Status::Booked {
                booking.rare.settled = Added(None);
            }
        });
    }

    /// Checks that an ended booking's place is still available, and returns its ward number.
    fn place_again(
        &self,
        own: CommitmentId,
        booking: &Commitment,
        right: Status,
    ) -> Result<u64, Refusal> {
        let beyond = booking.rare.overcapacity.is_some();
        let Place::Bed(id) = booking.place else {
            let Place::Slot(slot) = booking.place else {
                unreachable!("a place is a bed or a slot")
            };
            let agenda = self.agendas.get(&slot.agenda).ok_or(Refusal::UnknownAgenda)?;
            if !agenda.has(slot.index) {
                return Err(Refusal::UnknownSlot);
            }
            self.comes_once(booking.person, booking.place, &[])?;
            let taken = self.live_count_at(booking.place);
            let is_busy = self.is_busy(booking.place, &booking.together(own));
            let full = (taken >= agenda.room(slot.index) || is_busy) && !beyond;
            let uncountable = taken >= usize::from(u8::MAX);
            return if full || uncountable { Err(Refusal::GivenAway) } else { Ok(0) };
        };
        let ward = self.open_service(id)?.ward.clone().ok_or(Refusal::WrongKind)?;
        let number = booking.number;
        let counted = ward.accounts_for(number);
        let there = right == Status::Arrived && counted && ward.given_back.is_empty();
        if there || ward.awaiting_return().contains(&number) {
            return Ok(number);
        }
        self.room(booking.place, &[], beyond).map_err(|why| match why {
            Refusal::Taken => Refusal::GivenAway,
            why => why,
        })?;
        Ok(if counted { ward.last_number + 1 } else { number })
    }

    /// Returns a booking's referral and the stage that it goes back to.
    fn stage_again(
        &self,
        id: CommitmentId,
        booking: &Commitment,
        right: Status,
    ) -> Result<Option<(ReferralId, Stage)>, Refusal> {
        let Some(named) = booking.rare.referral else { return Ok(None) };
        let Some(referral) = self.referrals.get(&named) else { return Ok(None) };
        let stage = referral.stage;
        let accepted = referral.offers.iter().find(|one| one.answer == OfferAnswer::Accepted);
        let mut over = referral.offers.iter().filter(|offer| !offer.answer.is_open());
        let offered = over.any(|offer| offer.place == booking.place)
            && accepted.is_none_or(|offer| offer.place == booking.place)
            && (stage == Stage::Offered || referral.commitment.is_none_or(|one| one == id));
        let back = match (right, stage) {
            (Status::Booked, Stage::Closed(CloseReason::Unreturned)) => Stage::Returned,
            (Status::Booked, Stage::Closed(CloseReason::NoShow)) if offered => Stage::Accepted,
            (Status::Booked, Stage::Searching | Stage::Offered) if offered => Stage::Accepted,
            (Status::Booked, Stage::Arrived | Stage::Admitted) if offered => Stage::Accepted,
            (Status::Arrived, Stage::ReturnOwed) => Stage::Arrived,
            (Status::Arrived, Stage::Closed(CloseReason::Discharged)) => Stage::Arrived,
            _ => return Err(Refusal::WrongStage { stage }),
        };
        Ok(Some((named, back)))
    }

    fn lives_again(&mut self, id: ReferralId, booking: CommitmentId, stage: Stage) {
        let place = self.commitments[&booking].place;
        let service = self.service_of(place);
        let (now, awaited) = (self.moment, self.awaited(booking));
        self.name_referral(booking, Some(id));
        let mut accepted = None;
        self.change_referral(id, |referral| {
            let has = referral.offers.iter().any(|one| one.answer == OfferAnswer::Accepted);
            let over = |offer: &&mut ledger::model::Offer| !offer.answer.is_open();
            let mut its = referral.offers.iter_mut().rev().filter(over);
            if let Some(offer) = its.find(|offer| !has && offer.place == place) {
                offer.answer = OfferAnswer::Accepted;
            }
            referral.passed.retain(|passed| Some(*passed) != service);
            referral.round += 1;
            (referral.stage, referral.since, referral.escalated) = (stage, now, None);
            referral.expected = if stage == Stage::Arrived { Moment::ZERO } else { awaited };
            referral.announced = Moment::ZERO;
            referral.commitment = Some(booking);
            let given = referral.offers.iter().find(|one| one.answer == OfferAnswer::Accepted);
            accepted = given.map(|offer| offer.number);
        });
        self.end_offers(id, accepted, OfferAnswer::Ended);
    }

    fn sought_again(&mut self, id: ReferralId) {
        let now = self.moment;
        self.change_referral(id, |referral| {
            let accepted = referral.offers.iter_mut();
            let accepted = accepted.filter(|offer| offer.answer == OfferAnswer::Accepted);
            accepted.for_each(|offer| offer.answer = OfferAnswer::Ended);
            let triaged = referral.triage.is_some();
            referral.stage = if triaged { Stage::Searching } else { Stage::Requested };
            referral.since = now;
            (referral.expected, referral.announced) = (Moment::ZERO, Moment::ZERO);
            (referral.escalated, referral.commitment) = (None, None);
            referral.round += 1;
        });
    }

    /// Returns the patient's referrals that were closed at `at` because the patient was admitted or
    /// returned.
    fn closed_at(&self, booking: CommitmentId, at: Moment) -> Vec<(ReferralId, CloseReason)> {
        let Some(person) = self.commitments[&booking].person else { return Vec::new() };
        let whose = |id| if self.people.contains_key(&id) { self.end_of(id) } else { id };
        let closed = self.referrals.iter().filter_map(|(id, referral)| {
            let Stage::Closed(why) = referral.stage else { return None };
            let settles = matches!(why, CloseReason::TakenElsewhere | CloseReason::Returned);
            let theirs = referral.person.map(whose) == Some(whose(person));
            (settles && theirs && referral.since == at).then_some((*id, why))
        });
        closed.collect()
    }

    /// Records the time at which an arrival closed referrals.
    pub(crate) fn notes_settled(&mut self, booking: CommitmentId) {
        let now = self.moment;
        if self.level.0 >= 3 && !self.closed_at(booking, now).is_empty() {
            self.change(booking, |booking| booking.rare.settled = Added(Some(now)));
        }
    }
}
