//! The lifecycle of a booking: cancellation, arrival, completion and disputes.

use crate::model::{Commitment, Model, ModelMutant};
use ledger::model::{CommitmentId, Ending, Moment, Place, Revision, Role, Status};
use ledger::operations::{Arrive, Cancel, CancelVisit, Discharge, Dispute, Fulfil, NoShow};
use ledger::{Done, Limit, Rejection};

impl Model {
    /// Returns a commitment if the caller may act on it.
    pub(crate) fn authorised_commitment(&self, id: CommitmentId) -> Result<Commitment, Rejection> {
        let commitment = find_commitment(self, id)?;
        self.check_named_person(commitment.person)?;
        let Some(owner) = commitment.author else { return Ok(commitment.clone()) };
        // If the caller's context names a facility, the facility role does not authorise acting on
        // a commitment at another facility.
        let service = self.service_of(commitment.place).and_then(|id| self.services.get(&id));
        let is_evicted = matches!(commitment.place, Place::Slot(slot)
            if self.agendas.get(&slot.agenda).is_none_or(|it| !it.has_slot(slot.index)));
        let here = match commitment.extras.cancelled_visit {
            Some(visit) => Some(self.surviving_facility(self.services[&visit.service].facility)),
            None if is_evicted => None,
            None => service.map(|service| service.facility),
        };
        let elsewhere =
            self.caller.facility.is_some_and(|caller_facility| Some(caller_facility) != here);
        let is_allowed = self.is_self_request(commitment.person)
            || self.is_desk_attending(commitment.person)
            || self.desk_facility().is_some() && self.works_at_sender(commitment.extras.sender)
            || self.author.is_some_and(|caller| {
                caller.principal == owner.principal
                    || caller.role == Role::Facility && !elsewhere
                    || caller.role == Role::Operator
                    || caller.role == Role::Desk
                        && owner.role == Role::Citizen
                        && commitment.extras.referral.is_some()
            });
        if is_allowed { Ok(commitment.clone()) } else { Err(Rejection::NotYours) }
    }

    /// Returns a hold that can still be confirmed, released or extended.
    pub(crate) fn live_hold(
        &self,
        id: CommitmentId,
        fencing: Revision,
    ) -> Result<Commitment, Rejection> {
        let hold = self.authorised_commitment(id)?;
        if hold.fencing != fencing {
            return Err(Rejection::FencingMismatch { fencing: hold.fencing });
        }
        match hold.status {
            Status::Held if hold.deadline <= self.moment => Err(Rejection::Expired),
            Status::Held => match hold.extras.referral {
                Some(referral) => Err(Rejection::OfReferral { referral }),
                None => Ok(hold),
            },
            Status::Booked => Err(Rejection::AlreadyBooked),
            Status::Arrived => Err(Rejection::AlreadyArrived),
            Status::Ended(ending) => Err(rejection_for_ending(ending)),
        }
    }

    /// Returns a booking that has not ended.
    pub(crate) fn live_booking(&self, id: CommitmentId) -> Result<Commitment, Rejection> {
        let booking = self.authorised_commitment(id)?;
        match booking.status {
            Status::Held if booking.deadline <= self.moment => Err(Rejection::Expired),
            Status::Held => Err(Rejection::NotBooked),
            Status::Booked | Status::Arrived => Ok(booking),
            Status::Ended(ending) => Err(rejection_for_ending(ending)),
        }
    }

    pub(crate) fn change_commitment(
        &mut self,
        id: CommitmentId,
        change: impl FnOnce(&mut Commitment),
    ) {
        if let Some(commitment) = self.commitments.get_mut(&id) {
            change(commitment);
        }
    }

    pub(crate) fn cancel(&mut self, operation: &Cancel) -> Result<Done, Rejection> {
        let booking = self.live_booking(operation.commitment)?;
        let mut together = booking.group(operation.commitment);
        if self.has_mutant(ModelMutant::CancelledAlone) {
            together = vec![operation.commitment];
        }
        self.cancel_members(&booking, together)
    }

    pub(crate) fn cancel_visit(&mut self, operation: &CancelVisit) -> Result<Done, Rejection> {
        let commitment = operation.commitment;
        let booking = self.live_booking(commitment)?;
        if self.level.0 < 11 || matches!(booking.place, Place::Bed(_)) {
            return self.cancel(&Cancel { commitment });
        }
        self.cancel_members(&booking, self.visit_of(commitment))
    }

    fn cancel_members(
        &mut self,
        booking: &Commitment,
        mut together: Vec<CommitmentId>,
    ) -> Result<Done, Rejection> {
        let status = |id: &CommitmentId| self.commitments.get(id).map(|c| c.status);
        if together.iter().any(|member| status(member) == Some(Status::Arrived)) {
            return Err(Rejection::AlreadyArrived);
        }
        together.retain(|member| status(member).is_some_and(Status::is_live));
        for member in together {
            let place = self.commitments[&member].place;
            self.end_commitment(member, Ending::Cancelled);
            self.decline_cancelled_slot(booking.person, place);
            self.offer_freed_slot(place);
        }
        Ok(Done::Empty)
    }

    pub(crate) fn arrive(&mut self, operation: &Arrive) -> Result<Done, Rejection> {
        self.arrive_at(operation, self.moment)
    }

    pub(crate) fn arrive_at(
        &mut self,
        operation: &Arrive,
        mut arrived: Moment,
    ) -> Result<Done, Rejection> {
        let booking = self.live_booking(operation.commitment)?;
        if booking.status == Status::Arrived {
            return Ok(Done::Empty);
        }
        self.check_not_too_early(booking.place)?;
        if let Some(time) = operation.time {
            let earliest = booking.granted_at.min(booking.extras.agreed.unwrap_or(Moment::MAX));
            arrived = time.clamp(earliest, self.moment);
            let is_possible = time.micros().abs_diff(arrived.micros()) <= 300_000_000;
            if !is_possible || matches!(booking.place, Place::Slot(_)) {
                return Err(Rejection::OutOfBounds { bound: Limit::ArrivalSeconds });
            }
        }
        let basis = self.basis_for_arrival(operation.commitment)?;

        self.set_basis(operation.commitment, basis);
        let records_arrival =
            self.level.0 >= if matches!(booking.place, Place::Bed(_)) { 3 } else { 11 };
        let insurer = self.insurer_on_arrival(operation.commitment, arrived);
        self.change_commitment(operation.commitment, |booking| {
            booking.status = Status::Arrived;
            booking.overdue = false;
            booking.deadline = Moment::MAX;
            if records_arrival {
                booking.extras.arrived = Some(arrived);
                booking.extras.insurer = insurer;
            }
        });
        self.on_arrival(operation.commitment);
        self.on_admitted(operation.commitment);
        self.record_referral_close_time(operation.commitment);
        self.update_escalations_of_booking(operation.commitment);
        Ok(Done::Empty)
    }

    pub(crate) fn discharge(&mut self, operation: &Discharge) -> Result<Done, Rejection> {
        let is_bed = |place| matches!(place, Place::Bed(_));
        self.complete_booking(operation.commitment, is_bed, operation.time)
    }

    pub(crate) fn fulfil(&mut self, operation: &Fulfil) -> Result<Done, Rejection> {
        self.complete_booking(operation.commitment, |place| matches!(place, Place::Slot(_)), None)
    }

    fn complete_booking(
        &mut self,
        id: CommitmentId,
        is_right_kind: fn(Place) -> bool,
        time: Option<Moment>,
    ) -> Result<Done, Rejection> {
        let commitment = self.authorised_commitment(id)?;
        if commitment.status == Status::Ended(Ending::Fulfilled) && is_right_kind(commitment.place)
        {
            return Ok(Done::Empty);
        }
        let booking = self.live_booking(id)?;
        if !is_right_kind(booking.place) {
            return Err(Rejection::WrongKind);
        }
        self.check_not_too_early(booking.place)?;
        if booking.status != Status::Arrived {
            return Err(Rejection::NotArrived);
        }
        if let Some(time) = time {
            let arrived = booking.extras.arrived.unwrap_or(booking.granted_at);
            if time.micros().abs_diff(time.clamp(arrived, self.moment).micros()) > 300_000_000 {
                return Err(Rejection::DischargeTimeOutOfRange);
            }
        }
        self.end_commitment(id, Ending::Fulfilled);
        Ok(Done::Empty)
    }

    /// Rejects an arrival more than a day and a half before the appointment.
    fn check_not_too_early(&self, place: Place) -> Result<(), Rejection> {
        let Place::Slot(slot) = place else { return Ok(()) };
        let starts = self.agendas[&slot.agenda].slot_start(slot.index);
        let far = starts.micros() - starts.micros().min(self.moment.micros()) > 129_600_000_000;
        let enforced = self.level.0 >= 2 && !self.has_mutant(ModelMutant::ArrivedBeforeTheDay);
        if far && enforced { Err(Rejection::TooEarly { starts }) } else { Ok(()) }
    }

    pub(crate) fn no_show(&mut self, operation: &NoShow) -> Result<Done, Rejection> {
        if self.authorised_commitment(operation.commitment)?.status == Status::Ended(Ending::NoShow)
        {
            return Ok(Done::Empty);
        }
        let booking = self.live_booking(operation.commitment)?;
        if booking.status == Status::Arrived {
            return Err(Rejection::AlreadyArrived);
        }
        if let Place::Slot(slot) = booking.place {
            let agenda = self.agendas.get(&slot.agenda);
            if agenda.is_some_and(|agenda| self.moment < agenda.slot_start(slot.index)) {
                return Err(Rejection::SlotNotBegun);
            }
        }
        self.end_commitment(operation.commitment, Ending::NoShow);
        Ok(Done::Empty)
    }

    pub(crate) fn dispute(&mut self, operation: &Dispute) -> Result<Done, Rejection> {
        self.live_booking(operation.commitment)?;
        self.change_commitment(operation.commitment, |booking| {
            booking.extras.dispute = Some(operation.reason.clone())
        });
        Ok(Done::Empty)
    }
}

/// Returns a commitment that exists and has not been evicted.
pub(crate) fn find_commitment(model: &Model, id: CommitmentId) -> Result<&Commitment, Rejection> {
    let granted = id.0 < model.next_commitment;
    let unknown = if granted { Rejection::Forgotten } else { Rejection::UnknownCommitment };
    model.commitments.get(&id).ok_or(unknown)
}

/// Returns the rejection for an operation on an ended commitment.
pub(crate) const fn rejection_for_ending(ending: Ending) -> Rejection {
    match ending {
        Ending::Released => Rejection::AlreadyReleased,
        Ending::Expired => Rejection::Expired,
        Ending::Cancelled => Rejection::AlreadyCancelled,
        Ending::Fulfilled
        | Ending::NoShow
        | Ending::Transferred
        | Ending::Unreported
        | Ending::Withdrawn => Rejection::AlreadyEnded,
    }
}
