//! A referred patient's transport, arrival and counter-referral, and what happens to a referral
//! when its commitment changes.

use crate::model::{Commitment, Model, ModelMutant};
use ledger::limits::{
    ARRIVAL_MARGIN_SECONDS, ARRIVAL_SECONDS_DEFAULT, ARRIVAL_SECONDS_MAX, OFFER_CANDIDATES_MAX,
};
use ledger::model::{
    BasisKind, CloseReason, CommitmentId, EndedReferral, Ending, FacilityId, Moment, OfferAnswer,
    OfferKind, Place, Referral, ReferralId, ReturnReason, Role, Stage, Status,
};
use ledger::operations::{AdvanceReferral, Hold, HoldOrBook, Progress, Return, ReturnReferral};
use ledger::{Done, Limit, Rejection};

impl Model {
    /// Checks that the caller may report this progress, and returns the expected arrival.
    fn check_progress_role(
        &self,
        operation: &AdvanceReferral,
    ) -> Result<Option<Moment>, Rejection> {
        let expected = match operation.progress {
            Progress::Admitted => {
                self.require_role(&[Role::Facility, Role::Operator])?;
                None
            }
            Progress::TransportArranged { expected } | Progress::Departed { expected } => {
                self.require_role(&super::ACTING_ROLES)?;
                Some(expected)
            }
        };
        Ok(expected)
    }

    pub(crate) fn advance_referral(
        &mut self,
        operation: &AdvanceReferral,
    ) -> Result<Done, Rejection> {
        let expected = self.check_progress_role(operation)?;
        let referral = self.require_open_referral(operation.referral)?;
        self.check_referral_access(&referral)?;
        let is_departure = matches!(operation.progress, Progress::Departed { .. });
        let is_valid = match referral.stage {
            Stage::Accepted | Stage::TransportArranged => expected.is_some(),
            Stage::Departed => is_departure,
            Stage::Arrived => expected.is_none(),
            _ => false,
        };
        let booking = match referral.commitment {
            Some(booking) if is_valid => booking,
            _ => return Err(Rejection::WrongStage { stage: referral.stage }),
        };
        let since = if referral.stage == Stage::Departed { referral.since } else { self.moment };
        let from = match self.commitments[&booking].place {
            Place::Slot(slot) => since.max(self.agendas[&slot.agenda].slot_start(slot.index)),
            Place::Bed(_) => since,
        };
        let latest = from.plus_seconds(u64::from(ARRIVAL_SECONDS_MAX));
        if expected.is_some_and(|at| at < self.moment || at > latest) {
            return Err(Rejection::OutOfBounds { bound: Limit::ArrivalSeconds });
        }

        let stage = match operation.progress {
            Progress::TransportArranged { .. } => Stage::TransportArranged,
            Progress::Departed { .. } => Stage::Departed,
            Progress::Admitted => Stage::Admitted,
        };
        let in_bed = matches!(self.commitments[&booking].place, Place::Bed(_));
        let departs =
            stage == Stage::Departed && in_bed && !self.has_mutant(ModelMutant::DepartedOverdue);
        let new_deadline = if departs { expected } else { None };
        let new_deadline = new_deadline.map(|at| match &self.commitments[&booking] {
            late if late.overdue => at.plus_seconds(ARRIVAL_MARGIN_SECONDS),
            // A new arrival estimate replaces the previous estimate, but the deadline never becomes
            // earlier than the booking's original deadline.
            waits if referral.stage == Stage::Departed => {
                let wait_seconds = match waits.arrival_seconds {
                    0 => ARRIVAL_SECONDS_DEFAULT,
                    seconds => seconds,
                };
                let original_deadline = waits.granted_at.plus_seconds(wait_seconds.into());
                original_deadline.max(at.plus_seconds(ARRIVAL_MARGIN_SECONDS))
            }
            waits => waits.deadline.max(at.plus_seconds(ARRIVAL_MARGIN_SECONDS)),
        });
        if let Some(new_deadline) = new_deadline {
            self.change_commitment(booking, |booking| {
                (booking.deadline, booking.overdue) = (new_deadline, false)
            });
        }
        self.change_referral(operation.referral, |referral| {
            referral.stage = stage;
            referral.since = since;
            referral.escalated = None;
            referral.announced_arrival = expected.unwrap_or(referral.announced_arrival);
            referral.expected_arrival = new_deadline.unwrap_or(referral.expected_arrival);
            referral.lost_ward = None;
        });
        self.update_escalations(operation.referral);
        Ok(self.referral_result(operation.referral))
    }

    pub(crate) fn return_referral(
        &mut self,
        operation: &ReturnReferral,
    ) -> Result<Done, Rejection> {
        self.require_role(&super::STAFF_ROLES)?;
        if let Return::Visit { candidates } = &operation.method
            && (candidates.is_empty() || candidates.len() > OFFER_CANDIDATES_MAX)
        {
            return Err(Rejection::OutOfBounds { bound: Limit::Candidates });
        }
        let referral = self.require_open_referral(operation.referral)?;
        let origin = match referral.origin {
            Some(origin) if referral.stage == Stage::ReturnOwed => origin,
            _ => return Err(Rejection::WrongStage { stage: referral.stage }),
        };
        match &operation.method {
            Return::Waived(ReturnReason::Died) => {
                if let Some(person) = referral.person {
                    self.mark_dead(self.identified_casualty(operation.referral));
                    self.note_death_effects(person);
                }
                self.close_referral(operation.referral, CloseReason::Died);
                if let Some(person) = referral.person {
                    self.on_death(person);
                }
            }
            Return::Waived(_) => self.close_referral(operation.referral, CloseReason::Returned),
            Return::Visit { candidates } => {
                self.book_return_visit(operation.referral, origin, candidates)?
            }
        }
        Ok(self.referral_result(operation.referral))
    }

    fn book_return_visit(
        &mut self,
        id: ReferralId,
        origin: FacilityId,
        candidates: &[Place],
    ) -> Result<(), Rejection> {
        for place in candidates {
            let at = self.services[&self.existing_service(*place)?].facility;
            if self.resolve_facility(at) != self.resolve_facility(origin) {
                return Err(Rejection::NotTheOrigin);
            }
        }
        // Never book the return visit at the referring facility as an emergency.
        let request = self.hold_request_for(id, candidates, HoldOrBook::Book, 0, None);
        let booking = self.grant_as_referrer(id, &Hold { triage: None, ..request })?.first;
        let now = self.moment;
        let expected = self.expected_arrival(booking);
        self.change_referral(id, |referral| {
            referral.stage = Stage::Returned;
            referral.since = now;
            referral.escalated = None;
            referral.expected_arrival = expected;
            referral.commitment = Some(booking);
        });
        Ok(())
    }

    /// Returns the time by which a booking's patient should arrive.
    pub(crate) fn expected_arrival(&self, booking: CommitmentId) -> Moment {
        let booking = &self.commitments[&booking];
        let Place::Slot(slot) = booking.place else { return booking.deadline };
        self.agendas[&slot.agenda].slot_start(slot.index).plus_seconds(ARRIVAL_MARGIN_SECONDS)
    }

    /// Updates a booking's referral when the patient arrives.
    pub(crate) fn on_arrival(&mut self, booking: CommitmentId) {
        let Some(id) = self.commitments[&booking].extras.referral else { return };
        if self.referrals[&id].stage == Stage::Returned {
            // The patient has arrived for the return visit at the referring facility, which
            // completes the referral.
            return self.close_referral(id, CloseReason::Returned);
        }
        let now = self.moment;
        let level = self.level.0;
        self.change_referral(id, |referral| {
            if let (11.., stage @ (Stage::TransportArranged | Stage::Departed)) =
                (level, referral.stage)
            {
                referral.before_close =
                    Some(EndedReferral { id, stage, commitment: Some(booking) });
            }
            if is_in_transit(referral.stage) {
                referral.stage = Stage::Arrived;
                referral.since = now;
                referral.escalated = None;
            }
        });
    }

    /// Updates the records after booking `from` was transferred to `to`. Copies the
    /// teleconsultation modality (video, telephone or in person) if it still applies. If the
    /// booking belongs to a referral, moves the referral to the new booking and expects the patient
    /// to arrive again.
    pub(crate) fn on_transferred(&mut self, from: CommitmentId, to: CommitmentId) {
        let old = self.commitments[&from].clone();
        let new = &self.commitments[&to];
        let visits = old.extras.modality == Some(ledger::model::Modality::InPerson);
        let stays = self.service_of(old.place) == self.service_of(new.place);
        if stays && (!visits || old.extras.basis == new.extras.basis) {
            self.change_commitment(to, |new| new.extras.modality = old.extras.modality);
        }
        let Some(id) = self.commitments[&from].extras.referral else { return };
        self.set_referral(from, None);
        self.set_referral(to, Some(id));
        let now = self.moment;
        let expected = self.expected_arrival(to);
        let place = self.commitments[&to].place;
        let basis = self.commitments[&to].extras.basis;
        let service = self.service_of(place);
        self.change_referral(id, |referral| {
            referral.before_close = None;
            match &mut referral.watch {
                Some(watch) if referral.stage < Stage::Arrived => watch.next_review = Some(now),
                watch => *watch = None,
            }
            if referral.stage != Stage::Returned {
                referral.stage = Stage::Accepted;
                let offers = referral.offers.iter_mut();
                for offer in offers.filter(|offer| offer.answer == OfferAnswer::Accepted) {
                    // Update the accepted offer as if the new place had been offered.
                    offer.place = place;
                    offer.service = service.unwrap_or(offer.service);
                    offer.basis = basis;
                    match &mut offer.kind {
                        OfferKind::Held(held) | OfferKind::Notified(held) => *held = to,
                        OfferKind::Invited => {}
                    }
                }
            }
            referral.since = now;
            referral.escalated = None;
            referral.expected_arrival = expected;
            referral.announced_arrival = Moment::ZERO;
            referral.commitment = Some(to);
            referral.lost_ward = None;
        });
    }

    /// Updates a referral when its commitment has ended.
    pub(crate) fn on_commitment_ended(
        &mut self,
        id: CommitmentId,
        was: &Commitment,
        ending: Ending,
    ) {
        let Some(named) = was.extras.referral else { return };
        if self.level.0 >= 11
            && ending == Ending::Released
            && matches!(was.place, Place::Slot(_))
            && let Some(request) = super::routine::awaited_request(was.extras.basis)
        {
            self.consent_requests.remove(&request);
        }
        let Some(referral) = self.referrals.get(&named).cloned() else { return };
        if referral.commitment != Some(id) {
            return;
        }
        // For a bed, the patient counts as late only once the booking is overdue. For a slot, a
        // patient who did not come is always late.
        let late = was.overdue || matches!(was.place, Place::Slot(_));
        match referral.stage {
            Stage::Offered => self.on_hold_ended(named, &referral, id, was, ending),
            Stage::Arrived | Stage::Admitted if !self.has_other_origin(&referral, was) => {
                self.close_referral(named, CloseReason::Discharged);
            }
            Stage::Arrived | Stage::Admitted if self.has_mutant(ModelMutant::NoReturnOwed) => {
                self.close_referral(named, CloseReason::Discharged);
            }
            Stage::Arrived | Stage::Admitted => self.require_counter_referral(named),
            Stage::Returned => match ending {
                Ending::Cancelled | Ending::Withdrawn => self.require_counter_referral(named),
                Ending::NoShow if !late => self.require_counter_referral(named),
                _ => self.close_referral(named, CloseReason::Unreturned),
            },
            _ if late && ending == Ending::NoShow => {
                self.close_referral(named, CloseReason::NoShow);
            }
            _ if ending == Ending::Unreported => {
                if self.has_other_origin(&referral, was) {
                    self.require_counter_referral(named);
                    self.escalate(named);
                } else {
                    self.close_referral(named, CloseReason::Expired);
                }
            }
            _ if self.has_mutant(ModelMutant::LostPlaceCloses) => {
                self.close_referral(named, CloseReason::Expired);
            }
            _ => self.restart_search(named, was, ending),
        }
    }

    /// Returns the facility that `facility` was merged into, or `facility` itself if it was not
    /// merged.
    pub(super) fn resolve_facility(&self, facility: FacilityId) -> FacilityId {
        self.facility_by_clues.get(&self.facilities[&facility].clues).copied().unwrap_or(facility)
    }

    /// Returns whether the patient was referred from a facility other than the one where `booking`
    /// is.
    fn has_other_origin(&self, referral: &Referral, booking: &Commitment) -> bool {
        let service = self.service_of(booking.place).and_then(|id| self.services.get(&id));
        let at = service.map(|service| self.resolve_facility(service.facility));
        referral.origin.is_some_and(|origin| Some(self.resolve_facility(origin)) != at)
    }

    fn on_hold_ended(
        &mut self,
        id: ReferralId,
        referral: &Referral,
        hold: CommitmentId,
        was: &Commitment,
        ending: Ending,
    ) {
        let held = |answer: OfferAnswer| answer.is_open();
        let mut offers = referral.offers.iter();
        let offer = offers.find(|o| o.kind == OfferKind::Held(hold) && held(o.answer)).copied();
        let Some(offer) = offer else { return };
        if is_consent_declined(was, ending) {
            self.end_offer(id, offer.number, OfferAnswer::Declined);
        } else if ending == Ending::Expired && offer.answer == OfferAnswer::Open {
            self.mark_unanswered(id, &offer, true);
        } else {
            self.end_offer(id, offer.number, OfferAnswer::Ended);
        }
    }

    /// Reopens the search after a place was lost before the patient arrived. A service whose
    /// booking was cancelled is excluded from the rest of the search. It also loses reliability if
    /// the facility itself cancelled a place that was not over capacity.
    fn restart_search(&mut self, id: ReferralId, was: &Commitment, ending: Ending) {
        let in_service = self.check_in_service(was.place).is_ok();
        let was_cancelled = in_service && matches!(ending, Ending::Cancelled | Ending::NoShow);
        let facility = self.author.map(|author| author.role) == Some(Role::Facility);
        let is_unexpected = !in_service || facility || self.referrals[&id].stage != Stage::Accepted;
        let unbound = ending == Ending::Withdrawn && was.extras.basis.is_none();
        if let Some(service) = self.service_of(was.place)
            && unbound
        {
            self.skip_service(id, service);
        }
        if let Some(service) = self.service_of(was.place)
            && was_cancelled
        {
            self.skip_service(id, service);
            if facility && was.extras.overcapacity.is_none() {
                self.lower_reliability(service);
            }
        }
        let now = self.moment;
        let declined = is_consent_declined(was, ending);
        let answer = if declined { OfferAnswer::Declined } else { OfferAnswer::Ended };
        self.change_referral(id, |referral| {
            let accepted =
                referral.offers.iter_mut().filter(|offer| offer.answer == OfferAnswer::Accepted);
            accepted.for_each(|offer| offer.answer = answer);
            referral.stage = Stage::Searching;
            referral.since = now;
            referral.expected_arrival = Moment::ZERO;
            referral.announced_arrival = Moment::ZERO;
            referral.escalated = None;
            referral.commitment = None;
            referral.round += 1;
        });
        if let Place::Bed(ward) = was.place
            && self.level.0 >= 10
            && is_unexpected
            && ending != Ending::Transferred
        {
            self.change_referral(id, |referral| referral.lost_ward = Some(ward));
            self.escalate(id);
        }
    }

    fn require_counter_referral(&mut self, id: ReferralId) {
        let now = self.moment;
        self.change_referral(id, |referral| {
            referral.before_close = None;
            referral.stage = Stage::ReturnOwed;
            referral.since = now;
            referral.expected_arrival = Moment::ZERO;
            referral.escalated = None;
            referral.commitment = None;
        });
    }

    /// Closes a referral and releases its place, unless the patient is already there.
    pub(crate) fn close_referral(&mut self, id: ReferralId, reason: CloseReason) {
        let now = self.moment;
        let is_undoable = self.level.0 >= 10
            && matches!(
                reason,
                CloseReason::Withdrawn | CloseReason::Improved | CloseReason::TakenElsewhere
            );
        let current = self.referrals[&id].commitment;
        self.change_referral(id, |referral| referral.commitment = None);
        self.end_offers(id, None, OfferAnswer::Ended);
        self.touch_details(self.referrals[&id].person);
        self.change_referral(id, |referral| {
            referral.before_close = None;
            if is_undoable && referral.stage.is_on_the_way() {
                let ended = EndedReferral { id, stage: referral.stage, commitment: current };
                referral.before_close = Some(ended);
            }
            referral.stage = Stage::Closed(reason);
            referral.since = now;
            referral.escalated = None;
            referral.expected_arrival = Moment::ZERO;
        });
        let Some(commitment) = current else { return };
        let live = self.commitments.get(&commitment).is_some_and(|stored| stored.status.is_live());
        if live || self.level.0 < 3 {
            self.set_referral(commitment, None);
        }
        let late = matches!(reason, CloseReason::Expired | CloseReason::Unreturned);
        match self.commitments.get(&commitment).map(|stored| stored.status) {
            _ if self.has_mutant(ModelMutant::ClosedKeepsPlace) => {}
            Some(Status::Held) => self.end_commitment(commitment, Ending::Released),
            Some(Status::Booked) if late => self.end_commitment(commitment, Ending::NoShow),
            Some(Status::Booked) => self.end_commitment(commitment, Ending::Cancelled),
            _ => {}
        }
    }
}

const fn is_in_transit(stage: Stage) -> bool {
    matches!(stage, Stage::Accepted | Stage::TransportArranged | Stage::Departed)
}

/// Returns whether a place was given up because the patient did not consent.
fn is_consent_declined(was: &Commitment, ending: Ending) -> bool {
    let Some(basis) = was.extras.basis else { return false };
    match basis.kind {
        BasisKind::ConsentRequest => matches!(ending, Ending::Withdrawn | Ending::Expired),
        BasisKind::Consent => ending == Ending::Withdrawn,
        _ => false,
    }
}
