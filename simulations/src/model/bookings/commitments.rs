//! The lifecycle of a booking: cancellation, arrival, completion and disputes.

use crate::model::{Commitment, Mistake, Model};
use ledger::model::{Added, CommitmentId, Deed, Ending, Moment, Place, Revision, Role, Status};
use ledger::operations::{Arrive, Cancel, Discharge, Dispute, Fulfil, NoShow};
use ledger::{Done, Refusal};

impl Model {
    /// Returns a commitment if the caller may act on it.
    pub(crate) fn theirs(&self, id: CommitmentId) -> Result<Commitment, Refusal> {
        let commitment = known(self, id)?;
        self.judge_named(commitment.person)?;
        let Some(owner) = commitment.author else { return Ok(commitment.clone()) };
        // A caller who names a facility may not act on another facility's patients.
        let service = self.service_of(commitment.place).and_then(|id| self.services.get(&id));
        let here = service.map(|service| service.facility);
        let elsewhere = self.presence.facility.0.is_some_and(|office| Some(office) != here);
        let may = self.is_own(commitment.person)
            || self.is_at_own_desk(commitment.person)
            || self.author.is_some_and(|asker| {
                asker.principal == owner.principal
                    || asker.role == Role::Facility && !elsewhere
                    || asker.role == Role::Operator
                    || asker.role == Role::Desk
                        && owner.role == Role::Citizen
                        && commitment.rare.referral.is_some()
            });
        if may { Ok(commitment.clone()) } else { Err(Refusal::NotYours) }
    }

    /// Returns a hold that can still be confirmed, released or extended.
    pub(crate) fn held(&self, id: CommitmentId, fencing: Revision) -> Result<Commitment, Refusal> {
        let hold = self.theirs(id)?;
        if hold.fencing != fencing {
            return Err(Refusal::FencingMismatch { fencing: hold.fencing });
        }
        match hold.status {
            Status::Held if hold.deadline <= self.moment => Err(Refusal::Expired),
            Status::Held => match hold.rare.referral {
                Some(referral) => Err(Refusal::OfReferral { referral }),
                None => Ok(hold),
            },
            Status::Booked => Err(Refusal::AlreadyBooked),
            Status::Arrived => Err(Refusal::AlreadyArrived),
            Status::Ended(ending) => Err(over(ending)),
        }
    }

    /// Returns a booking that has not ended.
    pub(crate) fn booked(&self, id: CommitmentId) -> Result<Commitment, Refusal> {
        let booking = self.theirs(id)?;
        match booking.status {
            Status::Held if booking.deadline <= self.moment => Err(Refusal::Expired),
            Status::Held => Err(Refusal::NotBooked),
            Status::Booked | Status::Arrived => Ok(booking),
            Status::Ended(ending) => Err(over(ending)),
        }
    }

    pub(crate) fn change(&mut self, id: CommitmentId, change: impl FnOnce(&mut Commitment)) {
        if let Some(commitment) = self.commitments.get_mut(&id) {
            change(commitment);
        }
    }

    pub(crate) fn cancel(&mut self, act: &Cancel) -> Result<Done, Refusal> {
        let booking = self.booked(act.commitment)?;
        let status = |id: &CommitmentId| self.commitments.get(id).map(|c| c.status);
        let mut together = booking.together(act.commitment);
        if self.errs(Mistake::CancelledAlone) {
            together = vec![act.commitment];
        }
        if together.iter().any(|one| status(one) == Some(Status::Arrived)) {
            return Err(Refusal::AlreadyArrived);
        }
        together.retain(|one| status(one).is_some_and(Status::is_live));
        for one in together {
            let place = self.commitments[&one].place;
            self.end(one, Ending::Cancelled);
            self.offer_freed(place);
        }
        Ok(Done::Plain)
    }

    pub(crate) fn arrive(&mut self, act: &Arrive) -> Result<Done, Refusal> {
        let booking = self.booked(act.commitment)?;
        if booking.status == Status::Arrived {
            return Ok(Done::Plain);
        }
        self.is_near(booking.place)?;
        let basis = self.goes_on(act.commitment, Deed::Receive)?;

        self.rest(act.commitment, basis);
        let (is_kept, now) = (self.level.0 >= 3, self.moment);
        self.change(act.commitment, |booking| {
            booking.status = Status::Arrived;
            booking.overdue = false;
            booking.deadline = Moment::MAX;
            if is_kept && matches!(booking.place, Place::Bed(_)) {
                booking.rare.arrived = Added(Some(now));
            }
        });
        self.reached(act.commitment);
        self.has_a_bed(act.commitment);
        self.notes_settled(act.commitment);
        Ok(Done::Plain)
    }

    pub(crate) fn discharge(&mut self, act: &Discharge) -> Result<Done, Refusal> {
        self.over(act.commitment, |place| matches!(place, Place::Bed(_)))
    }

    pub(crate) fn fulfil(&mut self, act: &Fulfil) -> Result<Done, Refusal> {
        self.over(act.commitment, |place| matches!(place, Place::Slot(_)))
    }

    fn over(&mut self, id: CommitmentId, fits: fn(Place) -> bool) -> Result<Done, Refusal> {
        let known = self.theirs(id)?;
        if known.status == Status::Ended(Ending::Fulfilled) && fits(known.place) {
            return Ok(Done::Plain);
        }
        let booking = self.booked(id)?;
        if !fits(booking.place) {
            return Err(Refusal::WrongKind);
        }
        self.is_near(booking.place)?;
        if booking.status != Status::Arrived {
            return Err(Refusal::NotArrived);
        }
        self.end(id, Ending::Fulfilled);
        Ok(Done::Plain)
    }

    /// Rejects an arrival more than a day and a half before the appointment.
    fn is_near(&self, place: Place) -> Result<(), Refusal> {
        let Place::Slot(slot) = place else { return Ok(()) };
        let starts = self.agendas[&slot.agenda].begins(slot.index);
        let far = starts.micros() - starts.micros().min(self.moment.micros()) > 129_600_000_000;
        let judged = self.level.0 >= 2 && !self.errs(Mistake::ArrivedBeforeTheDay);
        if far && judged { Err(Refusal::TooEarly { starts }) } else { Ok(()) }
    }

    pub(crate) fn no_show(&mut self, act: &NoShow) -> Result<Done, Refusal> {
        if self.theirs(act.commitment)?.status == Status::Ended(Ending::NoShow) {
            return Ok(Done::Plain);
        }
        let booking = self.booked(act.commitment)?;
        if booking.status == Status::Arrived {
            return Err(Refusal::AlreadyArrived);
        }
        if let Place::Slot(slot) = booking.place {
            let agenda = self.agendas.get(&slot.agenda);
            if agenda.is_some_and(|agenda| self.moment < agenda.begins(slot.index)) {
                return Err(Refusal::SlotNotBegun);
            }
        }
        self.end(act.commitment, Ending::NoShow);
        Ok(Done::Plain)
    }

    pub(crate) fn dispute(&mut self, act: &Dispute) -> Result<Done, Refusal> {
        self.booked(act.commitment)?;
        self.change(act.commitment, |booking| booking.rare.dispute = Some(act.reason.clone()));
        Ok(Done::Plain)
    }
}

/// Returns a commitment that exists and has not been evicted.
pub(crate) fn known(model: &Model, id: CommitmentId) -> Result<&Commitment, Refusal> {
    let granted = id.0 < model.next_commitment;
    let unknown = if granted { Refusal::Forgotten } else { Refusal::UnknownCommitment };
    model.commitments.get(&id).ok_or(unknown)
}

/// Returns the rejection for an operation on an ended commitment.
pub(crate) const fn over(ending: Ending) -> Refusal {
    match ending {
        Ending::Released => Refusal::AlreadyReleased,
        Ending::Expired => Refusal::Expired,
        Ending::Cancelled => Refusal::AlreadyCancelled,
        Ending::Fulfilled
        | Ending::NoShow
        | Ending::Transferred
        | Ending::Unreported
        | Ending::Withdrawn => Refusal::AlreadyEnded,
    }
}
