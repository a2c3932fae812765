//! Undoing a booking status that was entered by mistake, together with its side effects.

use crate::events::referral::ReferralEvent;
use crate::limits::{CLOSED_REFERRAL_RETENTION_SECONDS, REPLY_RETENTION_SECONDS};
use crate::model::{
    Agenda, AgendaId, CloseReason, Commitment, CommitmentId, EndedReferral, Ending, Feature,
    Moment, Offer, OfferAnswer, OfferKind, Place, Referral, ReferralId, SlotId, Stage, Status,
};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State, Timer, rejection_for_ending};
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    fn referrals_closed_at(&self, at: Moment) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let retentions = [CLOSED_REFERRAL_RETENTION_SECONDS, REPLY_RETENTION_SECONDS];
        let due = retentions.into_iter().flat_map(move |seconds| {
            let evict_at = at.plus_seconds(seconds);
            let later = self.deadlines.range((evict_at, Timer::Referral(ReferralId(0)))..);
            later.take_while(move |(moment, _)| *moment == evict_at)
        });
        due.filter_map(move |(_, due)| {
            let Timer::Referral(id) = due else { return None };
            let referral = self.referrals.records.get(id.0)?;
            (!referral.stage.is_open() && referral.since == at).then_some((*id, referral))
        })
    }

    /// Returns the referral whose close cancelled this booking, and its announced arrival time.
    pub fn referral_closed_with(&self, id: CommitmentId) -> Option<(EndedReferral, Moment)> {
        let booking = self.commitments.get(id.0).filter(|booking| !booking.status.is_live())?;
        self.referrals_closed_at(booking.deadline).find_map(|(_, referral)| {
            let ended = referral.before_close?;
            (ended.commitment == Some(id)).then_some((ended, referral.announced_arrival))
        })
    }

    /// Returns the referral whose close ended this booking, whether or not that can be undone.
    pub fn referral_that_ended(&self, id: CommitmentId) -> Option<ReferralId> {
        let booking = self.commitments.get(id.0).filter(|booking| !booking.status.is_live())?;
        let is_its_offer = |offer: &Offer| match offer.kind {
            OfferKind::Held(booked) | OfferKind::Notified(booked) => booked == id,
            OfferKind::Invited => offer.place == booking.place,
        };

        let mut closed = self.referrals_closed_at(booking.deadline);
        let (referral, _) = closed.find(|(_, referral)| match referral.before_close {
            Some(ended) => ended.commitment == Some(id),
            None => {
                referral.person == booking.person && referral.acceptance().is_some_and(is_its_offer)
            }
        })?;
        Some(referral)
    }

    /// The slots of ended bookings that can still be corrected, within these agendas.
    pub fn correctable_slots(&self, agendas: &BTreeSet<AgendaId>) -> BTreeSet<SlotId> {
        let records = agendas.iter().filter_map(|id| self.agendas.get(id.0.into()));
        let ended = records.flat_map(|agenda| self.ended_in(agenda));
        let slots = ended.filter_map(|booking| match (booking.place, booking.status) {
            (Place::Slot(slot), Status::Ended(ending)) => {
                status_before_ending(Some(ending)).is_ok().then_some(slot)
            }
            _ => None,
        });
        slots.collect()
    }
}

impl ApplyContext<'_> {
    /// Returns the number in its ward's sequence of commitments that a booking gets when its
    /// discharge, no-show or cancellation is undone (0 for a slot). Rejects if the place was given
    /// away.
    ///
    /// If the ward has reported since the booking ended, that report may count the bed as free, so
    /// the booking takes a new bed and a new number. A patient who is in a bed keeps their number
    /// if the report offers no bed.
    pub fn restored_commitment_number(
        &self,
        id: CommitmentId,
        booking: &Commitment,
        previous_status: Status,
    ) -> Result<u64, Rejection> {
        let place = booking.place;
        let overcapacity = booking.is_overcapacity();
        if booking.status.is_live() {
            return Ok(booking.number);
        }
        match place {
            Place::Bed(id) => {
                let Some(ward) = &self.state.require_open_service(id)?.ward else {
                    return Err(Rejection::WrongKind);
                };
                let counted = ward.accounts_for(booking.number);
                let may_offer_bed = ward.returned > 0
                    || (self.state.level.supports(Feature::UndoneDischarges)
                        && ward.report.as_ref().is_some_and(|report| report.available > 0));
                let is_counted_in_bed =
                    previous_status == Status::Arrived && counted && !may_offer_bed;
                if is_counted_in_bed || ward.awaiting_return.contains(&booking.number) {
                    return Ok(booking.number);
                }
                self.state.check_capacity(place, self.moment, 0, overcapacity).map_err(
                    |reason| match reason {
                        Rejection::Taken => Rejection::GivenAway,
                        other => other,
                    },
                )?;
                Ok(if counted { ward.last_number + 1 } else { booking.number })
            }
            Place::Slot(slot) => {
                let agenda = self.state.agenda_of(slot)?;
                self.state.check_slot_not_duplicated(place, booking.person, false, self.moment)?;
                let capacity = if overcapacity { u8::MAX } else { agenda.capacity(slot.index) };
                let group: Vec<_> = booking.group_ids(id).collect();
                let is_busy =
                    !overcapacity && self.state.is_practitioner_busy_ignoring(slot, &group);
                let has_room = agenda.taken.count_at(slot.index) < capacity
                    || self.is_place_still_vacant(booking, agenda, slot.index);
                if has_room && !is_busy { Ok(0) } else { Err(Rejection::GivenAway) }
            }
        }
    }

    /// Whether an ended booking's slot is full only because it was overbooked before that ending.
    fn is_place_still_vacant(&self, ended: &Commitment, agenda: &Agenda, index: u16) -> bool {
        let in_slot = agenda.taken.live().iter().filter(|(_, slot)| *slot == index);
        let others = in_slot.filter_map(|(id, _)| self.state.commitments.get(id.0));
        let competing = others.filter(|it| !it.is_overcapacity() || it.granted >= ended.deadline);

        self.state.level.supports(Feature::Reception)
            && agenda.taken.count_at(index) < u8::MAX
            && competing.count() < usize::from(agenda.shape.capacity)
    }

    /// Returns the deadline that a booking gets when a correction returns it to `previous_status`.
    pub fn restored_deadline(&self, booking: &Commitment, previous_status: Status) -> Moment {
        if previous_status == Status::Arrived {
            return Moment::MAX;
        }

        let usual =
            self.state.booking_deadline(booking.place, self.moment, booking.arrival_seconds);
        let referral = booking.referral().and_then(|id| self.state.referrals.records.get(id.0));
        match referral.filter(|it| it.transport_before_arrival().is_some()) {
            Some(travelling) => usual.max(travelling.expected_arrival),
            None => usual,
        }
    }

    /// Returns the referral of a booking that is being corrected, and the stage to which that
    /// referral goes back. Rejects if the referral has progressed too far since.
    pub fn restored_stage(
        &self,
        id: CommitmentId,
        booking: &Commitment,
        previous_status: Status,
    ) -> Result<Option<(ReferralId, Stage)>, Rejection> {
        let referral_id = booking.referral();
        let record = referral_id.and_then(|id| Some((id, self.state.referrals.records.get(id.0)?)));
        let Some((referral_id, referral)) = record else { return Ok(None) };
        let stage = referral.stage;
        let linked =
            referral.commitment.is_none_or(|linked| linked == id || stage == Stage::Offered);
        // The booking can be restored unless another facility has accepted.
        let accepted = |offer: &&Offer| offer.answer == OfferAnswer::Accepted;
        let is_of_place = |offer: &Offer| is_finished_offer_of(offer, booking.place);
        let free = referral.offers.iter().find(accepted).is_none_or(is_of_place);
        let can_restore = linked && free && referral.offers.iter().any(is_of_place);
        let target = match (previous_status, stage) {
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
            ) if can_restore => referral.transport_before_arrival().unwrap_or(Stage::Accepted),
            _ => return Err(Rejection::WrongStage { stage }),
        };
        Ok(Some((referral_id, target)))
    }

    /// Undoes the ending `ended` of a booking or, if `ended` is `None`, the patient's arrival. Also
    /// undoes the effects that it had on the place and on referrals.
    pub fn undo_status_change(
        &mut self,
        id: CommitmentId,
        ended: Option<Ending>,
        number: u64,
        deadline: Moment,
    ) {
        let record = self.state.commitments.get(id.0).cloned();
        let (Some(booking), Ok(previous_status)) = (record, status_before_ending(ended)) else {
            return;
        };
        let referral = self.restored_stage(id, &booking, previous_status).unwrap_or(None);
        let closed = self.state.referral_closed_with(id);
        let referral = referral.or_else(|| closed.map(|(closed, _)| (closed.id, closed.stage)));
        if !booking.status.is_live() {
            self.reoccupy_place(id, &booking, number);
            self.on_visit_reopened(id, booking.person);
        }
        let clears_arrival_time = ended.is_none()
            && matches!(booking.place, Place::Bed(_))
            && self.state.level.supports(Feature::ArrivalTimes);
        let closed_at = self.state.commitments.update(id.0, |booking| {
            booking.status = previous_status;
            booking.number = number;
            booking.overdue = false;
            if clears_arrival_time {
                booking.extras_mut().arrived = None;
            }
            let closed_at = booking.extras().referrals_closed_at;
            let closed_at = if previous_status == Status::Booked { closed_at } else { None };
            if closed_at.is_some() {
                booking.extras_mut().referrals_closed_at = None;
            }
            closed_at
        });
        if ended == Some(Ending::Cancelled)
            && matches!(booking.place, Place::Slot(_))
            && self.state.level.supports(Feature::OrderedReplies)
        {
            let restored = Some(self.moment);
            self.state.commitments.update(id.0, |booking| booking.extras_mut().restored = restored);
        }
        self.state.set_deadline(id, deadline);
        self.state.index_by_person(id);
        if let Some((referral, stage)) = referral {
            self.rewind_referral(referral, id, stage);
        }
        if let Some(at) = closed_at.flatten() {
            self.reopen_closed_referrals(id, at);
        }
    }

    /// Makes an ended booking occupy its place again.
    fn reoccupy_place(&mut self, id: CommitmentId, booking: &Commitment, number: u64) {
        if booking.cancelled_visit().is_some() {
            self.state.set_cancelled_visit(id, None);
            // A call that announced the cancellation is no longer true.
            self.state.commitments.update(id.0, |restored| {
                restored.extras_mut().called.take_if(|at| *at >= booking.deadline);
            });
        }
        if let Some(position) = self.state.ended_position(id) {
            self.state.ended.remove(position);
        }
        if let Some(basis) = booking.basis() {
            self.state.legal_bases.dependents.insert(id, basis);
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
                self.state.refresh_availability(service);
            }
            Place::Slot(slot) => {
                self.state.agendas.update_derived(u64::from(slot.agenda.0), |agenda| {
                    agenda.taken.add(id, slot.index);
                });
                self.state.update_practitioner_busy(slot, self.moment);
                self.state.on_slot_changed(slot, self.moment);
                if let Status::Ended(ending) = booking.status {
                    self.state.count_visit(slot, ending, -1);
                }
            }
        }
    }

    /// Reattaches a referral to its booking and resets it to `stage`.
    pub fn rewind_referral(&mut self, id: ReferralId, booking: CommitmentId, stage: Stage) {
        let Some(record) = self.state.commitments.get(booking.0) else { return };
        let now = self.moment;
        let place = record.place;
        let has_arrived = matches!(stage, Stage::Arrived | Stage::Admitted);
        let expected = if has_arrived { Moment::ZERO } else { self.expected_arrival(record) };
        let (service, facility, _) = self.locate_place(place);
        self.link_referral(booking, Some(id));
        let accepted = self.state.update_referral(id, |referral| {
            if referral.accepted_offer().is_none()
                && let Some(offer) = referral
                    .offers
                    .iter_mut()
                    .rfind(|candidate| is_finished_offer_of(candidate, place))
            {
                offer.answer = OfferAnswer::Accepted;
            }
            referral.skipped_services.retain(|passed| *passed != service);
            referral.round += 1;
            referral.stage = stage;
            referral.since = now;
            referral.escalated = None;
            referral.expected_arrival = expected;
            if referral.before_close.take().is_none() {
                referral.announced_arrival = Moment::ZERO;
            }
            referral.commitment = Some(booking);
            referral.accepted_offer().map(|offer| offer.number)
        });
        self.end_other_offers(id, accepted, OfferAnswer::Ended);
        let announced =
            self.state.referrals.find(id).map_or(Moment::ZERO, |it| it.announced_arrival);
        let advanced =
            ReferralEvent::Advanced { stage, commitment: booking, announced, arrived: None };
        self.emit_referral_event(id, Some(facility), advanced);
    }

    /// Records the time at which a patient's arrival closed referrals, if it closed any.
    pub fn record_referral_close_time(&mut self, booking: CommitmentId) {
        if self.state.level.supports(Feature::Corrections)
            && !self.referrals_closed_by(booking, self.moment).is_empty()
        {
            let at = Some(self.moment);
            self.state
                .commitments
                .update(booking.0, |booking| booking.extras_mut().referrals_closed_at = at);
        }
    }

    /// Returns the referrals that were closed by the arrival of a booking's patient.
    fn referrals_closed_by(
        &self,
        booking: CommitmentId,
        at: Moment,
    ) -> Vec<(ReferralId, CloseReason)> {
        let person = self.state.commitments.get(booking.0).and_then(|booking| booking.person);
        let Some(person) = person else { return Vec::new() };
        let now = |id| self.state.people.person(id).map_or(id, |(now, _)| now);
        let closed = self.state.referrals_closed_at(at).filter_map(|(id, referral)| {
            let same_person = referral.person.map(now) == Some(now(person));
            match referral.stage {
                Stage::Closed(reason @ (CloseReason::TakenElsewhere | CloseReason::Returned)) => {
                    same_person.then_some((id, reason))
                }
                _ => None,
            }
        });
        closed.collect()
    }

    /// Returns the bookings of the referrals that the arrival at this booking closed.
    pub fn bookings_cancelled_by_arrival(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let extras = self.state.commitments.get(id.0).map(Commitment::extras);
        let Some(at) = extras.and_then(|it| it.referrals_closed_at) else { return Vec::new() };
        let closed = self.referrals_closed_by(id, at).into_iter();
        closed
            .filter_map(|(id, _)| self.state.referrals.records.get(id.0)?.before_close?.commitment)
            .collect()
    }

    /// Reopens a closed referral without a place, and returns its stage.
    pub fn search_again(&mut self, id: ReferralId) -> Stage {
        let now = self.moment;
        self.state.update_referral(id, |referral| {
            if let Some(offer) = referral.accepted_offer() {
                offer.answer = OfferAnswer::Ended;
            }
            referral.restart_search(now);
            if referral.triage.is_none() {
                referral.stage = Stage::Requested;
            }
            referral.stage
        })
    }

    /// Reopens the referrals that a mistaken arrival closed. A referral that was closed as
    /// `Returned` waits again for the return visit, and the others resume searching.
    fn reopen_closed_referrals(&mut self, booking: CommitmentId, at: Moment) {
        for (id, reason) in self.referrals_closed_by(booking, at) {
            if reason == CloseReason::Returned {
                self.rewind_referral(id, booking, Stage::Returned);
                continue;
            }
            let has_lost_bed = self.state.update_referral(id, |referral| {
                let had_bed = referral.before_close.take().is_some();
                if had_bed {
                    referral.lost_ward = referral.accepted_offer().map(|it| it.service);
                }
                had_bed
            });
            let stage = self.search_again(id);
            let announced = Moment::ZERO;
            self.emit_referral_event(
                id,
                None,
                ReferralEvent::Advanced { stage, commitment: booking, announced, arrived: None },
            );
            if has_lost_bed {
                self.escalate(id);
            }
        }
    }
}

/// Whether `offer` is for `place` and is no longer open.
fn is_finished_offer_of(offer: &Offer, place: Place) -> bool {
    offer.place == place && !offer.answer.is_open()
}

/// Returns the status that a booking had before this ending or, for `None`, before the arrival.
pub(crate) const fn status_before_ending(ended: Option<Ending>) -> Result<Status, Rejection> {
    match ended {
        None | Some(Ending::NoShow | Ending::Cancelled) => Ok(Status::Booked),
        Some(Ending::Fulfilled) => Ok(Status::Arrived),
        Some(other) => Err(rejection_for_ending(other)),
    }
}
