//! Corrections: undoing a status that was recorded by mistake, with its consequences.

use crate::model::{Commitment, Model, ModelMutant};
use ledger::operations::Correct;

use ledger::model::{
    Action, CloseReason, CommitmentId, Ending, Moment, OfferAnswer, Place, ReferralId, Role, Stage,
    Status, Text,
};
use ledger::{Done, Rejection};

impl Model {
    /// Undoes a booking status that was recorded by mistake. Undoing a cancellation also restores
    /// the bookings that were cancelled with it. The correction fails unless every booking that was
    /// granted in the same group can be restored. Later visits of the same series are restored
    /// where possible.
    pub(crate) fn correct_booking(&mut self, operation: &Correct) -> Result<Done, Rejection> {
        let booking = self.commitments.get(&operation.commitment).cloned();
        let booking = match booking {
            Some(booking) if operation.ended == Some(Ending::Cancelled) => booking,
            _ => return self.correct_single_booking(operation),
        };
        if booking.status == Status::Ended(Ending::Cancelled)
            && booking.extras.cancelled_visit.is_some_and(|visit| visit.retained)
        {
            self.require_role(&[Role::Desk, Role::Facility, Role::Operator])?;
            self.authorised_commitment(operation.commitment)?;
            return Err(Rejection::Forgotten);
        }
        let mut after = self.clone();
        after.correct_single_booking(operation)?;
        let others = |mut all: Vec<CommitmentId>| {
            all.retain(|id| {
                let other = self.commitments.get(id);
                *id != operation.commitment
                    && other.is_some_and(|item| {
                        (item.status, item.deadline) == (booking.status, booking.deadline)
                    })
            });
            all.into_iter().map(|commitment| Correct { commitment, ..operation.clone() })
        };
        for item in others(booking.group(operation.commitment)) {
            after.correct_single_booking(&item)?;
        }
        for item in others(self.rest_of_series(operation.commitment)) {
            after.correct_single_booking(&item).ok();
        }
        *self = after;
        Ok(Done::Empty)
    }

    /// Fails if a cancelled booking cannot be restored, because its patient has died or has since
    /// made a conflicting booking.
    fn check_restorable(&self, booking: &Commitment) -> Result<(), Rejection> {
        let start = self.slot_start_or_zero(booking.place);
        if booking.extras.cancelled_visit.is_some_and(|it| it.retained && it.start != start) {
            return Err(Rejection::Forgotten);
        }
        self.check_alive(booking.person)?;
        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let exists = self.slot_start_or_zero(booking.place) > Moment::ZERO
            || matches!(booking.place, Place::Bed(_));
        let others = self.commitments.iter().filter(|(_, item)| {
            matches!(item.status, Status::Booked | Status::Arrived)
                && (exists && item.person.is_some())
                && item.person.map(resolve) == booking.person.map(resolve)
                && item.fencing != booking.fencing
        });
        let since = others.clone().filter(|(_, item)| item.granted_at >= booking.deadline);
        let conflicts: Vec<_> = since
            .filter(|(_, item)| self.conflicts(item.place, booking.place))
            .map(|(id, _)| *id)
            .take(32)
            .collect();
        if !conflicts.is_empty() {
            return Err(Rejection::HasAnother { booking: conflicts });
        }
        let class =
            |place| self.service_of(place).map(|id| self.services[&id].profile.kind.class());
        let replaces = |at: Moment| {
            let is_recent =
                at.plus_seconds(ledger::limits::CORRECTION_WINDOW_SECONDS) >= booking.deadline;
            is_recent && at >= booking.granted_at.plus_seconds(1).min(booking.deadline)
        };
        let mut same_care = others.filter(|(_, item)| class(item.place) == class(booking.place));
        if self.level.0 >= 10
            && matches!(booking.place, Place::Slot(_))
            && same_care.any(|(_, item)| replaces(self.first_granted(item)))
        {
            return Err(Rejection::Rebooked);
        }
        Ok(())
    }

    /// Returns when a visit was booked, before any moves.
    fn first_granted(&self, booking: &Commitment) -> Moment {
        let old = booking.extras.transferred_from.and_then(|id| self.commitments.get(&id));
        old.map_or(Moment::MAX, |old| self.first_granted(old)).min(booking.granted_at)
    }

    fn correct_single_booking(&mut self, operation: &Correct) -> Result<Done, Rejection> {
        if self.level.0 < 3 {
            return Err(Rejection::UpgradeUnfinished { level: ledger::model::FeatureLevel(3) });
        }
        self.require_role(&[Role::Desk, Role::Facility, Role::Operator])?;
        self.authorised_commitment(operation.commitment)?;
        self.reinstate(operation)
    }

    /// Corrects a retained booking, for any caller.
    pub(crate) fn reinstate(&mut self, operation: &Correct) -> Result<Done, Rejection> {
        let id = operation.commitment;
        let booking = self.commitments[&id].clone();
        let (mistaken, restored) = match operation.ended {
            None => (Status::Arrived, Status::Booked),
            Some(how @ (Ending::NoShow | Ending::Cancelled)) => {
                (Status::Ended(how), Status::Booked)
            }
            Some(Ending::Fulfilled) => (Status::Ended(Ending::Fulfilled), Status::Arrived),
            Some(other) => return Err(super::commitments::rejection_for_ending(other)),
        };
        if booking.status == restored {
            return if self.level.0 < 4 { Ok(Done::Empty) } else { Err(Rejection::NotRecorded) };
        }
        if booking.status != mistaken {
            return Err(match booking.status {
                Status::Held => Rejection::NotBooked,
                Status::Booked => Rejection::NotArrived,
                Status::Arrived => Rejection::AlreadyArrived,
                Status::Ended(ending) => super::commitments::rejection_for_ending(ending),
            });
        }
        if operation.ended == Some(Ending::Cancelled) {
            self.check_restorable(&booking)?;
        }
        let number = if booking.status.is_live() {
            booking.number
        } else {
            self.reclaim_place(id, &booking, restored)?
        };
        let referral = self.restored_stage(id, &booking, restored)?;
        let basis = match self.recheck_basis(
            id,
            if restored == Status::Booked { Action::Book } else { Action::Receive },
        ) {
            Err(reason) if restored == Status::Booked => return Err(reason),
            found => found,
        };

        if self.has_mutant(ModelMutant::CorrectionIgnored) {
            return Ok(Done::Empty);
        }
        let settled =
            if restored == Status::Booked { booking.extras.referrals_closed_at } else { None };
        if let (None, Some(at)) = (operation.ended, settled) {
            self.restore_other_beds(id, at);
        }
        self.restore_booking(id, &booking, restored, number);
        if self.level.0 >= 11 && operation.ended.is_none() && matches!(booking.place, Place::Bed(_))
        {
            self.change_commitment(id, |booking| booking.extras.arrived = None);
        }
        if let Some((referral, stage)) = referral {
            if matches!(stage, Stage::TransportArranged | Stage::Departed) {
                let due = self.referrals[&referral].expected_arrival;
                self.change_commitment(id, |booking| booking.deadline = booking.deadline.max(due));
            }
            self.restore_referral(referral, id, stage);
        }
        for (other, reason) in settled.map_or_else(Vec::new, |at| self.referrals_closed_at(id, at))
        {
            if reason == CloseReason::Returned {
                self.restore_referral(other, id, Stage::Returned);
            } else {
                self.reopen_without_bed(other);
            }
        }
        match basis {
            Ok(basis) => self.set_basis(id, basis),
            Err(_) if booking.extras.basis.is_some() => self.keep_booking(id),
            Err(_) => self.set_basis(id, None),
        }
        self.reopen_with_booking(id);
        self.update_escalations_of_booking(id);
        Ok(Done::Empty)
    }

    /// Restores, where possible, the beds that a mistaken arrival cancelled.
    fn restore_other_beds(&mut self, arrived: CommitmentId, at: Moment) {
        for (other, _) in self.referrals_closed_at(arrived, at) {
            let bed = self.referrals[&other].before_close.and_then(|it| it.commitment);
            if let Some(commitment) = bed.filter(|id| self.commitments.contains_key(id)) {
                let ended = Some(Ending::Cancelled);
                self.reinstate(&Correct { commitment, ended, reason: Text::default() }).ok();
            }
        }
    }

    /// Reopens the referral whose close cancelled this booking.
    fn reopen_with_booking(&mut self, id: CommitmentId) {
        let mut closed = self.referrals.values().filter_map(|it| it.before_close);
        let Some(ended) = closed.find(|it| it.commitment == Some(id)) else { return };
        let announced = self.referrals[&ended.id].announced_arrival;
        self.change_commitment(id, |booking| booking.deadline = booking.deadline.max(announced));
        self.restore_referral(ended.id, id, ended.stage);
    }

    pub(crate) fn reopen_without_bed(&mut self, id: ReferralId) {
        let closed = self.referrals[&id].clone();
        self.resume_search(id);
        if closed.before_close.is_some() {
            let offer = closed.offers.iter().find(|it| it.answer == OfferAnswer::Accepted);
            self.change_referral(id, |referral| {
                referral.before_close = None;
                referral.lost_ward = offer.map(|it| it.service);
            });
            self.escalate(id);
        }
    }

    fn restore_booking(
        &mut self,
        id: CommitmentId,
        booking: &Commitment,
        restored: Status,
        number: u64,
    ) {
        let deadline = match booking.place {
            Place::Bed(_) if restored == Status::Booked => {
                self.booking_deadline(booking.place, booking.arrival_seconds)
            }
            _ => Moment::MAX,
        };
        self.change_commitment(id, |item| {
            if item.extras.cancelled_visit.take().is_some()
                && item.extras.called >= Some(booking.deadline)
            {
                item.extras.called = None;
            }
        });
        if let (11.., Place::Slot(_), Status::Ended(Ending::Cancelled)) =
            (self.level.0, booking.place, booking.status)
        {
            let now = self.moment;
            self.change_commitment(id, |item| item.extras.restored = Some(now));
        }
        self.ended_commitments.retain(|ended| *ended != id);
        if !booking.status.is_live() {
            self.reopen_study(id);
        }
        if let (Place::Slot(slot), Status::Ended(ending)) = (booking.place, booking.status) {
            self.count_visit(slot, ending, false);
        }
        if let Place::Bed(service) = booking.place {
            self.change_ward(service, |ward| {
                if number == booking.number && !ward.acknowledged_free.contains(&number) {
                    ward.ended_since.remove(&number);
                }
                ward.last_number = ward.last_number.max(number);
            });
        }
        self.change_commitment(id, |booking| {
            booking.status = restored;
            booking.number = number;
            booking.deadline = deadline;
            booking.overdue = false;
            if restored == Status::Booked {
                booking.extras.referrals_closed_at = None;
            }
        });
    }

    /// Checks that an ended booking's place is still available. Returns the commitment number that
    /// the restored booking gets in its ward, or 0 for a slot.
    fn reclaim_place(
        &self,
        own: CommitmentId,
        booking: &Commitment,
        restored: Status,
    ) -> Result<u64, Rejection> {
        let overcapacity = booking.extras.overcapacity.is_some();
        let Place::Bed(id) = booking.place else {
            let Place::Slot(slot) = booking.place else {
                unreachable!("a place is a bed or a slot")
            };
            let agenda = self.agendas.get(&slot.agenda).ok_or(Rejection::UnknownAgenda)?;
            if !agenda.has_slot(slot.index) {
                return Err(Rejection::UnknownSlot);
            }
            self.check_not_in_slot(booking.person, booking.place, &[])?;
            let taken = self.live_count_at(booking.place);
            let is_busy = self.is_practitioner_busy(booking.place, &booking.group(own));
            let competing = self.commitments.values().filter(|other| {
                other.place == booking.place
                    && other.status.is_live()
                    && (other.extras.overcapacity.is_none() || other.granted_at >= booking.deadline)
            });
            let is_vacant =
                self.level.0 >= 11 && competing.count() < usize::from(agenda.shape.capacity);
            let has_room = is_vacant || taken < agenda.slot_capacity(slot.index);
            let full = (!has_room || is_busy) && !overcapacity;
            let uncountable = taken >= usize::from(u8::MAX);
            return if full || uncountable { Err(Rejection::GivenAway) } else { Ok(0) };
        };
        let ward = self.require_open_service(id)?.ward.clone().ok_or(Rejection::WrongKind)?;
        let number = booking.number;
        let counted = ward.accounts_for(number);
        let offers_beds = ward.last_report.as_ref().is_some_and(|report| report.available > 0);
        let still_counted = restored == Status::Arrived
            && counted
            && ward.acknowledged_free.is_empty()
            && !(self.level.0 >= 12 && offers_beds);
        if still_counted || ward.awaiting_return().contains(&number) {
            return Ok(number);
        }
        self.check_capacity(booking.place, &[], overcapacity).map_err(|reason| match reason {
            Rejection::Taken => Rejection::GivenAway,
            reason => reason,
        })?;
        Ok(if counted { ward.last_number + 1 } else { number })
    }

    /// Returns a booking's referral, if any, and the stage that the referral returns to when the
    /// booking's status is corrected to `restored`.
    fn restored_stage(
        &self,
        id: CommitmentId,
        booking: &Commitment,
        restored: Status,
    ) -> Result<Option<(ReferralId, Stage)>, Rejection> {
        let Some(named) = booking.extras.referral else { return Ok(None) };
        let Some(referral) = self.referrals.get(&named) else { return Ok(None) };
        let stage = referral.stage;
        let accepted = referral.offers.iter().find(|item| item.answer == OfferAnswer::Accepted);
        let mut over = referral.offers.iter().filter(|offer| !offer.answer.is_open());
        let offered = over.any(|offer| offer.place == booking.place)
            && accepted.is_none_or(|offer| offer.place == booking.place)
            && (stage == Stage::Offered || referral.commitment.is_none_or(|item| item == id));
        let restored_to = match (restored, stage) {
            (Status::Booked, Stage::Closed(CloseReason::Unreturned)) => Stage::Returned,
            (Status::Booked, Stage::Closed(CloseReason::NoShow)) if offered => Stage::Accepted,
            (Status::Booked, Stage::Searching | Stage::Offered) if offered => Stage::Accepted,
            (Status::Booked, Stage::Arrived | Stage::Admitted) if offered => {
                referral.before_close.map_or(Stage::Accepted, |transport| transport.stage)
            }
            (Status::Arrived, Stage::ReturnOwed) => Stage::Arrived,
            (Status::Arrived, Stage::Closed(CloseReason::Discharged)) => Stage::Arrived,
            _ => return Err(Rejection::WrongStage { stage }),
        };
        Ok(Some((named, restored_to)))
    }

    pub(crate) fn restore_referral(&mut self, id: ReferralId, booking: CommitmentId, stage: Stage) {
        let place = self.commitments[&booking].place;
        let service = self.service_of(place);
        let now = self.moment;
        let awaited = self.expected_arrival(booking);
        self.set_referral(booking, Some(id));
        let mut accepted = None;
        self.change_referral(id, |referral| {
            let has = referral.offers.iter().any(|item| item.answer == OfferAnswer::Accepted);
            let over = |offer: &&mut ledger::model::Offer| !offer.answer.is_open();
            let mut candidates = referral.offers.iter_mut().rev().filter(over);
            if let Some(offer) = candidates.find(|offer| !has && offer.place == place) {
                offer.answer = OfferAnswer::Accepted;
            }
            referral.skipped_services.retain(|passed| Some(*passed) != service);
            referral.round += 1;
            referral.stage = stage;
            referral.since = now;
            referral.escalated = None;
            referral.expected_arrival = if matches!(stage, Stage::Arrived | Stage::Admitted) {
                Moment::ZERO
            } else {
                awaited
            };
            if referral.before_close.take().is_none() {
                referral.announced_arrival = Moment::ZERO;
            }
            referral.commitment = Some(booking);
            let accepted_offer =
                referral.offers.iter().find(|item| item.answer == OfferAnswer::Accepted);
            accepted = accepted_offer.map(|offer| offer.number);
        });
        self.end_offers(id, accepted, OfferAnswer::Ended);
    }

    pub(crate) fn resume_search(&mut self, id: ReferralId) {
        let now = self.moment;
        self.change_referral(id, |referral| {
            let accepted =
                referral.offers.iter_mut().filter(|offer| offer.answer == OfferAnswer::Accepted);
            accepted.for_each(|offer| offer.answer = OfferAnswer::Ended);
            let triaged = referral.triage.is_some();
            referral.stage = if triaged { Stage::Searching } else { Stage::Requested };
            referral.since = now;
            referral.expected_arrival = Moment::ZERO;
            referral.announced_arrival = Moment::ZERO;
            referral.escalated = None;
            referral.commitment = None;
            referral.round += 1;
        });
    }

    /// Returns the referrals of the booking's patient that were closed at time `at` with the reason
    /// `TakenElsewhere` or `Returned`.
    fn referrals_closed_at(
        &self,
        booking: CommitmentId,
        at: Moment,
    ) -> Vec<(ReferralId, CloseReason)> {
        let Some(person) = self.commitments[&booking].person else { return Vec::new() };
        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let closed = self.referrals.iter().filter_map(|(id, referral)| {
            let Stage::Closed(reason) = referral.stage else { return None };
            let settles = matches!(reason, CloseReason::TakenElsewhere | CloseReason::Returned);
            let same_person = referral.person.map(resolve) == Some(resolve(person));
            (settles && same_person && referral.since == at).then_some((*id, reason))
        });
        closed.collect()
    }

    /// If the patient's arrival has just closed any of their referrals, records the current time on
    /// the booking. Undoing the arrival uses that time to find and reopen those referrals.
    pub(crate) fn record_referral_close_time(&mut self, booking: CommitmentId) {
        let now = self.moment;
        if self.level.0 >= 3 && !self.referrals_closed_at(booking, now).is_empty() {
            self.change_commitment(booking, |booking| {
                booking.extras.referrals_closed_at = Some(now)
            });
        }
    }
}
