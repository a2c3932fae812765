//! Referral transitions caused by timeouts and by changes to the referral's commitment.

use crate::events::referral::ReferralEvent;
use crate::limits::{ARRIVAL_MARGIN_SECONDS, CORRECTION_WINDOW_SECONDS};
use crate::model::{
    Acknowledgement, BasisKind, CloseReason, Commitment, CommitmentId, ConsentRequestId,
    EndedReferral, Ending, Feature, Moment, Offer, OfferAnswer, Place, Referral, ReferralId, Role,
    Stage, Status,
};
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

impl Referral {
    /// Returns the accepted offer.
    pub(crate) fn accepted_offer(&mut self) -> Option<&mut Offer> {
        self.offers.iter_mut().find(|offer| offer.answer == OfferAnswer::Accepted)
    }

    /// Returns the time until which the referral's close can be undone, if its reason allows that.
    #[must_use]
    pub const fn reopen_deadline(&self) -> Option<Moment> {
        match self.stage {
            Stage::Closed(
                CloseReason::Withdrawn | CloseReason::Improved | CloseReason::TakenElsewhere,
            ) => Some(self.since.plus_seconds(CORRECTION_WINDOW_SECONDS)),
            _ => None,
        }
    }

    /// Checks that the author of a change saw the referral as it is, if they say what they saw.
    ///
    /// # Errors
    /// [`Rejection::ReferralMoved`] if it has changed since.
    pub fn check_etag(&self, seen: Option<u64>) -> Result<(), Rejection> {
        match seen {
            Some(seen) if seen != self.etag() => {
                Err(Rejection::ReferralMoved { round: self.round })
            }
            _ => Ok(()),
        }
    }

    /// Returns the transport stage that the arrival ended, while the patient's stay lasts.
    pub(crate) fn transport_before_arrival(&self) -> Option<Stage> {
        let ended = self.before_close?;
        matches!(self.stage, Stage::Arrived | Stage::Admitted).then_some(ended.stage)
    }

    /// Clears that stage. Call it before the stay ends.
    fn clear_transport_before_arrival(&mut self) {
        if self.transport_before_arrival().is_some() {
            self.before_close = None;
        }
    }

    /// Restarts the search after the place was lost.
    pub(crate) fn restart_search(&mut self, now: Moment) {
        self.stage = Stage::Searching;
        self.since = now;
        self.expected_arrival = Moment::ZERO;
        self.announced_arrival = Moment::ZERO;
        self.escalated = None;
        self.commitment = None;
        self.round += 1;
    }
}

impl ApplyContext<'_> {
    /// Handles a referral's timer, following the "on timeout" column of the stage table in the
    /// documentation of the module that defines [`crate::model::Referral`].
    pub fn on_referral_timer(&mut self, id: ReferralId) {
        let Some(referral) = self.state.referrals.records.get(id.0) else {
            unreachable!("a referral with a timer must exist")
        };
        let now = self.moment;
        if referral.acknowledgement.and_then(Acknowledgement::timer).is_some_and(|at| at <= now) {
            return self.on_acknowledgement_timer(id);
        }
        if referral.next_review().is_some_and(|at| at <= now) {
            return self.review_alert(id);
        }
        let due: Vec<Offer> =
            referral.open_offers().filter(|offer| offer.deadline <= now).copied().collect();
        match (referral.stage, referral.escalated) {
            (Stage::Closed(_), _) => self.evict_referral(id),
            (Stage::Offered, _) if !due.is_empty() => {
                due.into_iter().for_each(|offer| self.on_offer_timer(id, &offer));
            }
            // Once the patient has arrived, the referral never expires. It is escalated repeatedly
            // until the receiving facility acts.
            (Stage::Arrived | Stage::Admitted, _) | (_, None) => self.escalate(id),
            (Stage::ReturnOwed | Stage::Returned, Some(_)) => {
                self.close_referral(id, CloseReason::Unreturned);
            }
            (_, Some(_)) => self.close_referral(id, CloseReason::Expired),
        }
    }

    /// Puts a referral on its owner's worklist.
    pub fn escalate(&mut self, id: ReferralId) {
        let now = self.moment;
        let stage = self.state.update_referral(id, |referral| {
            referral.escalated = Some(now);
            referral.stage
        });
        self.emit_referral_event(id, None, ReferralEvent::Escalated { stage });
    }

    /// Returns the time by which a booking's patient should arrive.
    pub fn expected_arrival(&self, booking: &Commitment) -> Moment {
        match booking.place {
            Place::Bed(_) => booking.deadline,
            Place::Slot(_) => {
                self.state.slot_start_of(booking.place).plus_seconds(ARRIVAL_MARGIN_SECONDS)
            }
        }
    }

    /// Updates a referral whose commitment ended. [`ApplyContext::end_commitment`] calls this for
    /// every commitment that has a referral. `previous` is the commitment before it ended.
    pub fn on_commitment_ended(&mut self, commitment: CommitmentId, previous: &Commitment) {
        let Some(id) = previous.referral() else { return };
        self.withdraw_consent_request(commitment, previous);
        let Some(referral) = self.state.referrals.records.get(id.0) else { return };
        if referral.commitment != Some(commitment) {
            // The referral no longer points to this commitment, so there is nothing to update.
            return;
        }
        let Some(Status::Ended(ending)) =
            self.state.commitments.get(commitment.0).map(|ended| ended.status)
        else {
            unreachable!("the commitment must have ended")
        };
        let held = referral.offer_for_hold(commitment).copied();
        // For a bed, the patient counts as absent only if the booking was overdue. A no-show
        // reported before the arrival deadline is treated as the ward taking the bed back.
        let absent = ending == Ending::NoShow
            && (previous.overdue || matches!(previous.place, Place::Slot(_)));
        match (referral.stage, ending) {
            (Stage::Offered, _) if let Some(offer) = held => {
                self.on_hold_ended(id, &offer, previous, ending);
            }
            (Stage::Arrived | Stage::Admitted, _) => self.on_discharged(id, commitment),
            (Stage::Returned, _) if absent || ending == Ending::Unreported => {
                self.close_referral(id, CloseReason::Unreturned);
            }
            (Stage::Returned, _) => self.require_return_referral(id),
            // After a no-show the search does not resume. If the patient still needs a place, a new
            // referral must be requested.
            _ if absent => self.close_referral(id, CloseReason::NoShow),
            (_, Ending::Unreported) => self.on_visit_unreported(id, commitment),
            _ => self.resume_referral_search(id, commitment, previous, ending),
        }
    }

    /// Ends the consent request of a slot that a referral released. It could stay open for days,
    /// and the patient could answer it instead of the next offer's.
    fn withdraw_consent_request(&mut self, hold: CommitmentId, previous: &Commitment) {
        let status = self.state.commitments.get(hold.0).map(|ended| ended.status);
        if self.state.level.supports(Feature::RoutineReferrals)
            && status == Some(Status::Ended(Ending::Released))
            && matches!(previous.place, Place::Slot(_))
            && let Some(basis) = previous.basis().filter(|it| it.kind == BasisKind::ConsentRequest)
        {
            self.expire_consent_request(ConsentRequestId(basis.reference));
        }
    }

    /// Ends the offer whose hold ended. The service's unreliability count rises only if the hold
    /// expired unanswered, not if it was released or was waiting for the patient's consent.
    fn on_hold_ended(
        &mut self,
        id: ReferralId,
        offer: &Offer,
        previous: &Commitment,
        ending: Ending,
    ) {
        match answer_for_lost_place(previous, ending) {
            OfferAnswer::Ended
                if ending == Ending::Expired && offer.answer == OfferAnswer::Open =>
            {
                self.end_unanswered_offer(id, offer, true);
            }
            answer => self.end_offer(id, offer, answer, false),
        }
    }

    /// Resumes a referral's search after its booking ended before the patient arrived.
    ///
    /// The new search would find the same service again at once. So that service is skipped if the
    /// booking was cancelled or marked as a no-show, or if the patient withdrew a booking that
    /// needed no legal basis. If the facility itself cancelled a booking that was within its
    /// capacity, the service's unreliability count rises. Neither applies to a ward that is out of
    /// service. The sender is alerted if the ward took the bed back, or if transport was recorded.
    fn resume_referral_search(
        &mut self,
        id: ReferralId,
        commitment: CommitmentId,
        previous: &Commitment,
        ending: Ending,
    ) {
        let now = self.moment;
        let is_out_of_service = self.state.is_out_of_service(previous.place);
        let cancelled = matches!(ending, Ending::Cancelled | Ending::NoShow) && !is_out_of_service;
        let by_facility = self.author.is_some_and(|author| author.role == Role::Facility);
        let has_transport =
            self.state.referrals.find(id).is_ok_and(|referral| referral.stage > Stage::Accepted);
        let alerts_sender = self.state.level.supports(Feature::DestinationAlerts)
            && matches!(previous.place, Place::Bed(_))
            && ending != Ending::Transferred
            && (is_out_of_service || by_facility || has_transport);
        let should_skip = cancelled || ending == Ending::Withdrawn && previous.basis().is_none();
        let (service, ..) = self.locate_place(previous.place);
        self.state.update_referral(id, |referral| {
            if let Some(offer) = referral.accepted_offer() {
                offer.answer = answer_for_lost_place(previous, ending);
            }
            if should_skip {
                referral.skip_service(service);
            }
            if alerts_sender {
                referral.lost_ward = Some(service);
            }
            referral.restart_search(now);
        });
        if cancelled && by_facility && !previous.is_overcapacity() {
            self.record_unreliability(service);
        }
        self.emit_referral_event(id, None, ReferralEvent::Reopened { commitment, ending });
        if alerts_sender {
            self.escalate(id);
        }
    }

    /// Handles a discharge. A patient referred from another facility must be referred back.
    fn on_discharged(&mut self, id: ReferralId, booking: CommitmentId) {
        if self.is_referred_from_elsewhere(id, booking) {
            self.require_return_referral(id);
        } else {
            self.close_referral(id, CloseReason::Discharged);
        }
    }

    /// Updates the referral of a visit whose outcome was never reported. The visit is assumed to
    /// have taken place, since most patients attend. So if the patient came from another facility,
    /// the referral now requires their return and is escalated to the worklist; otherwise it is
    /// closed as expired. The search does not resume.
    fn on_visit_unreported(&mut self, id: ReferralId, booking: CommitmentId) {
        if self.is_referred_from_elsewhere(id, booking) {
            self.require_return_referral(id);
            self.escalate(id);
        } else {
            self.close_referral(id, CloseReason::Expired);
        }
    }

    /// Whether the referral has a referring facility, and that facility is not the one where the
    /// booking is.
    fn is_referred_from_elsewhere(&self, id: ReferralId, booking: CommitmentId) -> bool {
        let origin = self.state.referrals.records.get(id.0).and_then(|record| record.origin);
        let surviving = |facility| self.state.surviving_facility(facility);
        origin.is_some() && origin.map(surviving) != self.facility_of(booking).map(surviving)
    }

    /// Makes the return to the referring facility due.
    pub fn require_return_referral(&mut self, id: ReferralId) {
        let now = self.moment;
        let origin = self.state.update_referral(id, |referral| {
            referral.clear_transport_before_arrival();
            referral.stage = Stage::ReturnOwed;
            referral.since = now;
            referral.expected_arrival = Moment::ZERO;
            referral.escalated = None;
            referral.commitment = None;
            referral.origin
        });
        let due = self.state.referrals.records.get(id.0).map_or(now, |record| record.deadline);
        if let Some(origin) = origin {
            self.emit_referral_event(id, None, ReferralEvent::ReturnOwed { origin, due });
        }
    }

    /// Closes a referral. Its offers end, its hold is released, and its booking is cancelled or,
    /// after a timeout, marked as a no-show. An arrived patient keeps their place.
    pub fn close_referral(&mut self, id: ReferralId, reason: CloseReason) {
        let now = self.moment;
        let is_undoable = self.state.level.supports(Feature::DuplicateReferrals)
            && matches!(
                reason,
                CloseReason::Withdrawn | CloseReason::Improved | CloseReason::TakenElsewhere
            );
        let commitment = self.state.update_referral(id, |referral| referral.commitment.take());
        self.end_other_offers(id, None, OfferAnswer::Ended);
        self.state.update_referral(id, |referral| {
            referral.clear_transport_before_arrival();
            if is_undoable && referral.stage.is_on_the_way() {
                let ended = EndedReferral { id, stage: referral.stage, commitment };
                referral.before_close = Some(ended);
            }
            referral.stage = Stage::Closed(reason);
            referral.since = now;
            referral.escalated = None;
            referral.expected_arrival = Moment::ZERO;
        });
        self.emit_referral_event(id, None, ReferralEvent::Closed { reason });
        let Some(commitment) = commitment else { return };
        // An ended commitment keeps its link to the referral, so that a mistake can be corrected.
        let ended =
            self.state.find_commitment(commitment).is_ok_and(|record| !record.status.is_live());
        if !ended || !self.state.level.supports(Feature::Corrections) {
            self.link_referral(commitment, None);
        }
        let in_time = !matches!(reason, CloseReason::Expired | CloseReason::Unreturned);
        match self.state.commitments.get(commitment.0).map(|record| record.status) {
            Some(Status::Held) => self.end_commitment(commitment, Ending::Released),
            Some(Status::Booked) if in_time => self.end_commitment(commitment, Ending::Cancelled),
            Some(Status::Booked) => self.end_commitment(commitment, Ending::NoShow),
            Some(Status::Arrived | Status::Ended(_)) | None => {}
        }
    }

    /// Advances a booking's referral when the patient arrives, or at the `time` that staff give.
    pub fn on_arrival(&mut self, commitment: CommitmentId, time: Option<Moment>) {
        let record = self.state.commitments.get(commitment.0);
        let Some(id) = record.and_then(Commitment::referral) else { return };
        let now = self.moment;
        let referral = self.state.referrals.records.get(id.0);
        if referral.is_some_and(|referral| referral.stage == Stage::Returned) {
            // The patient has arrived for the return visit at the referring facility. That
            // completes the referral, whatever the visit's outcome.
            return self.close_referral(id, CloseReason::Returned);
        }

        let keeps_transport = self.state.level.supports(Feature::RestoredTransport);
        let arrived = self.state.update_referral(id, |referral| {
            if !referral.stage.is_on_the_way() {
                return None;
            }
            if keeps_transport && referral.stage > Stage::Accepted {
                let ended =
                    EndedReferral { id, stage: referral.stage, commitment: Some(commitment) };
                referral.before_close = Some(ended);
            }
            referral.stage = Stage::Arrived;
            referral.since = now;
            referral.escalated = None;
            Some(referral.announced_arrival)
        });
        if let Some(announced) = arrived {
            if time.is_some() {
                self.state.update_referral(id, |referral| referral.correct_arrival_time(time));
            }
            let stage = Stage::Arrived;
            let at = self.facility_of(commitment);
            self.emit_referral_event(
                id,
                at,
                ReferralEvent::Advanced { stage, commitment, announced, arrived: time },
            );
        }
    }

    /// Links a referral to the new booking after its booking was moved. The patient is then treated
    /// as not having arrived yet.
    pub fn on_booking_moved(&mut self, from: CommitmentId, to: CommitmentId) {
        self.copy_modality(from, to);
        let record = self.state.commitments.get(from.0);
        let Some(id) = record.and_then(Commitment::referral) else { return };
        self.link_referral(from, None);
        self.link_referral(to, Some(id));
        let Some(booking) = self.state.commitments.get(to.0) else { return };
        let now = self.moment;
        let expected = self.expected_arrival(booking);
        let place = booking.place;
        let basis = booking.basis().copied();
        let (service, ..) = self.locate_place(place);
        let stage = self.state.update_referral(id, |referral| {
            referral.clear_transport_before_arrival();
            // A patient who moves on after arriving may have been treated already.
            referral.watch.take_if(|_| referral.stage >= Stage::Arrived);
            if let Some(watch) = &mut referral.watch {
                watch.next_review = Some(now);
            }
            if referral.stage != Stage::Returned {
                referral.stage = Stage::Accepted;
                // The new service now counts as the one that accepted, so it must later refer the
                // patient back.
                if let Some(offer) = referral.accepted_offer() {
                    offer.service = service;
                    offer.place = place;
                    offer.basis = basis;
                    offer.kind = offer.kind.with_commitment(to);
                }
            }
            referral.since = now;
            referral.escalated = None;
            referral.expected_arrival = expected;
            referral.announced_arrival = Moment::ZERO;
            referral.commitment = Some(to);
            referral.lost_ward = None;
            referral.stage
        });
        let at = self.facility_of(to);
        let announced = Moment::ZERO;
        self.emit_referral_event(
            id,
            at,
            ReferralEvent::Advanced { stage, commitment: to, announced, arrived: None },
        );
    }
}

/// Returns the outcome of an offer whose place was given up: `Declined` if the patient's consent
/// was refused, revoked or not given in time, otherwise `Ended`.
fn answer_for_lost_place(previous: &Commitment, ending: Ending) -> OfferAnswer {
    match (ending, previous.basis().map(|basis| basis.kind)) {
        (Ending::Withdrawn, Some(BasisKind::Consent | BasisKind::ConsentRequest))
        | (Ending::Expired, Some(BasisKind::ConsentRequest)) => OfferAnswer::Declined,
        _ => OfferAnswer::Ended,
    }
}
