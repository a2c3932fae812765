//! Undoing a booking status that was entered by mistake, together with its side effects.

use crate::events::referral::Referred;
use crate::limits::CLOSED_SECONDS;
use crate::model::{
    Added, AgendaId, CloseReason, Commitment, CommitmentId, Ending, Feature, Moment, Offer,
    OfferAnswer, Place, ReferralId, SlotId, Stage, Status,
};
use crate::refusal::Refusal;
use crate::state::over;
use crate::state::{Due, State, Step};
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// The slots of ended bookings that can still be corrected, within these agendas.
    pub fn correctable_slots(&self, agendas: &BTreeSet<AgendaId>) -> BTreeSet<SlotId> {
        let ended = self.ended.iter_from(0).filter_map(|(_, id)| self.commitments.get(id.0));
        let slots = ended.filter_map(|booking| match (booking.place, booking.status) {
            (Place::Slot(slot), Status::Ended(ending)) if agendas.contains(&slot.agenda) => {
                status_before(Some(ending)).is_ok().then_some(slot)
            }
            _ => None,
        });
        slots.collect()
    }
}

impl Step<'_> {
    /// Returns the ward number that a restored booking gets, or a rejection if its place was given
    /// away.
    ///
    /// A ward that has reported since then already counts a patient who is in a bed. It may have
    /// counted an expected patient's bed as free, so that booking takes a new bed.
    pub fn number_again(
        &self,
        id: CommitmentId,
        booking: &Commitment,
        before: Status,
    ) -> Result<u64, Refusal> {
        let (place, beyond) = (booking.place, booking.is_beyond_room());
        if booking.status.is_live() {
            return Ok(booking.number);
        }
        match place {
            Place::Bed(id) => {
                let Some(ward) = &self.state.open_service(id)?.ward else {
                    return Err(Refusal::WrongKind);
                };
                let counted = ward.accounts_for(booking.number);
                let there = before == Status::Arrived && counted && ward.returned == 0;
                if there || ward.awaiting_return.contains(&booking.number) {
                    return Ok(booking.number);
                }
                self.state.room(place, self.moment, 0, beyond).map_err(|why| match why {
                    Refusal::Taken => Refusal::GivenAway,
                    other => other,
                })?;
                Ok(if counted { ward.last_number + 1 } else { booking.number })
            }
            Place::Slot(slot) => {
                let agenda = self.state.agenda_of(slot)?;
                self.state.no_second_visit(place, booking.person, false, self.moment)?;
                let most = if beyond { u8::MAX } else { agenda.capacity(slot.index) };
                let group: Vec<_> = booking.joined(id).collect();
                let is_busy = !beyond && self.state.is_busy_without(slot, &group);
                let free = agenda.taken.at(slot.index) < most && !is_busy;
                if free { Ok(0) } else { Err(Refusal::GivenAway) }
            }
        }
    }

    /// Returns the deadline of a restored booking.
    pub fn deadline_again(&self, booking: &Commitment, before: Status) -> Moment {
        match before {
            Status::Arrived => Moment::MAX,
            _ => self.state.booking_deadline(booking.place, self.moment, booking.arrival_seconds),
        }
    }

    /// Returns a restored booking's referral and the stage that it returns to. Rejects if the
    /// referral has progressed since.
    pub fn stage_again(
        &self,
        id: CommitmentId,
        booking: &Commitment,
        before: Status,
    ) -> Result<Option<(ReferralId, Stage)>, Refusal> {
        let named = booking.referral();
        let known = named.and_then(|id| Some((id, self.state.referrals.records.get(id.0)?)));
        let Some((named, referral)) = known else { return Ok(None) };
        let stage = referral.stage;
        let lives = referral.commitment.is_none_or(|lives| lives == id || stage == Stage::Offered);
        // The booking can be restored unless another facility has accepted.
        let accepted = |offer: &&Offer| offer.answer == OfferAnswer::Accepted;
        let its = |offer: &Offer| is_its(offer, booking.place);
        let free = referral.offers.iter().find(accepted).is_none_or(its);
        let again = lives && free && referral.offers.iter().any(its);
        let back = match (before, stage) {
            (Status::Arrived, Stage::ReturnOwed | Stage::Closed(CloseReason::Discharged)) => {
                Stage::Arrived
            }
            (Status::Booked, Stage::Closed(CloseReason::Unreturned)) => Stage::Returned,
            (
                Status::Booked,
                Stage::Arrived
                | Stage::Admitted
                | Stage::Searching
                | Stage::Offered
                | Stage::Closed(CloseReason::NoShow),
            ) if again => Stage::Accepted,
            _ => return Err(Refusal::WrongStage { stage }),
        };
        Ok(Some((named, back)))
    }

    /// Restores a booking to its status before the ending, or before the arrival, and undoes the
    /// side effects.
    pub fn take_back(
        &mut self,
        id: CommitmentId,
        ended: Option<Ending>,
        number: u64,
        deadline: Moment,
    ) {
        let known = self.state.commitments.get(id.0).cloned();
        let (Some(booking), Ok(before)) = (known, status_before(ended)) else { return };
        let referral = self.stage_again(id, &booking, before).unwrap_or(None);
        if !booking.status.is_live() {
            self.take_again(id, &booking, number);
        }
        let settled = self.state.commitments.update(id.0, |booking| {
            (booking.status, booking.number, booking.overdue) = (before, number, false);
            let settled = booking.rare.as_deref().and_then(|rare| rare.settled.0);
            let settled = settled.filter(|_| before == Status::Booked);
            if settled.is_some() {
                booking.rare_mut().settled = Added(None);
            }
            settled
        });
        self.state.set_deadline(id, deadline);
        self.state.file(id);
        if let Some((referral, stage)) = referral {
            self.goes_back(referral, id, stage);
        }
        if let Some(at) = settled.flatten() {
            self.unsettle(id, at);
        }
    }

    /// Makes an ended booking occupy its place again.
    fn take_again(&mut self, id: CommitmentId, booking: &Commitment, number: u64) {
        let order = self.state.ended.iter_from(0).find(|(_, ended)| **ended == id);
        if let Some(order) = order.map(|(order, _)| order) {
            self.state.ended.remove(order);
        }
        if let Some(basis) = booking.basis() {
            self.state.permissions.resting.insert(id, basis);
        }
        match booking.place {
            Place::Bed(service) => {
                self.state.services.update(u64::from(service.0), |service| {
                    let Some(ward) = &mut service.ward else {
                        unreachable!("a bed commitment's service must have a ward")
                    };
                    ward.awaiting_return.remove(&number);
                    ward.last_number = ward.last_number.max(number);
                    *ward.unaccounted += u32::from(!ward.accounts_for(number));
                    Arc::make_mut(&mut ward.live).insert(number, id);
                });
                self.state.note_vacancy(service);
            }
            Place::Slot(slot) => {
                self.state.agendas.derive(u64::from(slot.agenda.0), |agenda| {
                    agenda.taken.add(id, slot.index);
                });
                self.state.note_practitioner(slot, self.moment);
                if let Status::Ended(ending) = booking.status {
                    self.state.count_visit(slot, ending, -1);
                }
            }
        }
    }

    /// Reattaches a referral to its booking and resets it to `stage`.
    fn goes_back(&mut self, id: ReferralId, booking: CommitmentId, stage: Stage) {
        let Some(known) = self.state.commitments.get(booking.0) else { return };
        let (now, place) = (self.moment, known.place);
        let expected = if stage == Stage::Arrived { Moment::ZERO } else { self.expected(known) };
        let (service, facility, _) = self.whereabouts(place);
        self.attach(booking, Some(id));
        let accepted = self.state.change_referral(id, |referral| {
            if referral.accepted_offer().is_none()
                && let Some(offer) = referral.offers.iter_mut().rfind(|one| is_its(one, place))
            {
                offer.answer = OfferAnswer::Accepted;
            }
            referral.passed.retain(|passed| *passed != service);
            referral.round += 1;
            (referral.stage, referral.since, referral.escalated) = (stage, now, None);
            (referral.expected, referral.announced) = (expected, Moment::ZERO);
            referral.commitment = Some(booking);
            referral.accepted_offer().map(|offer| offer.number)
        });
        self.end_others(id, accepted, OfferAnswer::Ended);
        let advanced = Referred::Advanced { stage, commitment: booking, announced: Moment::ZERO };
        self.referred(id, Some(facility), advanced);
    }

    /// Records the time at which a patient's arrival closed referrals, if it closed any.
    pub fn remember_settled(&mut self, booking: CommitmentId) {
        if self.state.level.supports(Feature::Corrections)
            && !self.settled(booking, self.moment).is_empty()
        {
            let at = Added(Some(self.moment));
            self.state.commitments.update(booking.0, |booking| booking.rare_mut().settled = at);
        }
    }

    /// Returns the referrals that were closed by the arrival of a booking's patient.
    fn settled(&self, booking: CommitmentId, at: Moment) -> Vec<(ReferralId, CloseReason)> {
        let person = self.state.commitments.get(booking.0).and_then(|booking| booking.person);
        let Some(person) = person else { return Vec::new() };
        let now = |id| self.state.people.person(id).map_or(id, |(now, _)| now);
        let forgotten = at.plus_seconds(CLOSED_SECONDS);
        let due = self.state.deadlines.range((forgotten, Due::Referral(ReferralId(0)))..);
        let due = due.take_while(|(moment, _)| *moment == forgotten);
        let closed = due.filter_map(|(_, due)| {
            let Due::Referral(id) = due else { return None };
            let referral = self.state.referrals.records.get(id.0)?;
            let theirs = referral.person.map(now) == Some(now(person));
            match referral.stage {
                Stage::Closed(why @ (CloseReason::TakenElsewhere | CloseReason::Returned)) => {
                    (theirs && referral.since == at).then_some((*id, why))
                }
                _ => None,
            }
        });
        closed.collect()
    }

    /// Reopens the referrals that a mistaken arrival closed. A return referral waits for the visit
    /// again, and the others resume searching.
    fn unsettle(&mut self, booking: CommitmentId, at: Moment) {
        for (id, why) in self.settled(booking, at) {
            if why == CloseReason::Returned {
                self.goes_back(id, booking, Stage::Returned);
                continue;
            }
            let now = self.moment;
            let stage = self.state.change_referral(id, |referral| {
                if let Some(offer) = referral.accepted_offer() {
                    offer.answer = OfferAnswer::Ended;
                }
                referral.search_again(now);
                if referral.triage.is_none() {
                    referral.stage = Stage::Requested;
                }
                referral.stage
            });
            let announced = Moment::ZERO;
            self.referred(id, None, Referred::Advanced { stage, commitment: booking, announced });
        }
    }
}

/// Whether this is a finished offer of `place`.
fn is_its(offer: &Offer, place: Place) -> bool {
    offer.place == place && !offer.answer.is_open()
}

/// Returns the status that a booking had before this ending or, for `None`, before the arrival.
pub(crate) const fn status_before(ended: Option<Ending>) -> Result<Status, Refusal> {
    match ended {
        None | Some(Ending::NoShow | Ending::Cancelled) => Ok(Status::Booked),
        Some(Ending::Fulfilled) => Ok(Status::Arrived),
        Some(other) => Err(over(other)),
    }
}
