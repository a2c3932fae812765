//! A referred patient's transport, arrival and counter-referral, and what happens to a referral
//! when its commitment changes.

use crate::model::{Commitment, Mistake, Model};
use ledger::limits::{
    ARRIVAL_MARGIN_SECONDS, ARRIVAL_SECONDS_DEFAULT, ARRIVAL_SECONDS_MAX, OFFER_CANDIDATES_MAX,
};
use ledger::model::{
    Added, BasisKind, CloseReason, CommitmentId, Ending, FacilityId, Moment, OfferAnswer,
    OfferKind, Place, Referral, ReferralId, ReturnReason, Role, Stage, Status,
};
use ledger::operations::{AdvanceReferral, Hold, Progress, Return, ReturnReferral, Terms};
use ledger::{Bound, Done, Refusal};

impl Model {
    pub(crate) fn advance_referral(&mut self, act: &AdvanceReferral) -> Result<Done, Refusal> {
        let expected = match act.progress {
            Progress::Admitted => {
                self.acting(&[Role::Facility, Role::Operator])?;
                None
            }
            Progress::TransportArranged { expected } | Progress::Departed { expected } => {
                self.acting(&super::ANYBODY)?;
                Some(expected)
            }
        };
        let referral = self.open_referral(act.referral)?;
        self.leads(&referral)?;
        let sets_out = matches!(act.progress, Progress::Departed { .. });
        let fits = match referral.stage {
            Stage::Accepted | Stage::TransportArranged => expected.is_some(),
            Stage::Departed => sets_out,
            Stage::Arrived => expected.is_none(),
            _ => false,
        };
        let booking = referral.commitment.filter(|_| fits);
        let booking = booking.ok_or(Refusal::WrongStage { stage: referral.stage })?;
        let since = if referral.stage == Stage::Departed { referral.since } else { self.moment };
        let from = match self.commitments[&booking].place {
            Place::Slot(slot) => since.max(self.agendas[&slot.agenda].begins(slot.index)),
            Place::Bed(_) => since,
        };
        let latest = from.plus_seconds(u64::from(ARRIVAL_SECONDS_MAX));
        if expected.is_some_and(|at| at < self.moment || at > latest) {
            return Err(Refusal::OutOfBounds { bound: Bound::ArrivalSeconds });
        }

        let stage = match act.progress {
            Progress::TransportArranged { .. } => Stage::TransportArranged,
            Progress::Departed { .. } => Stage::Departed,
            Progress::Admitted => Stage::Admitted,
        };
        let in_bed = matches!(self.commitments[&booking].place, Place::Bed(_));
        let departs = stage == Stage::Departed && in_bed && !self.errs(Mistake::DepartedOverdue);
        let kept = expected.filter(|_| departs);
        let kept = kept.map(|at| match &self.commitments[&booking] {
            late if late.overdue => at.plus_seconds(ARRIVAL_MARGIN_SECONDS),
            // A later estimate replaces an earlier one, but never shortens the original deadline.
            waits if referral.stage == Stage::Departed => {
                let patience = match waits.arrival_seconds {
                    0 => ARRIVAL_SECONDS_DEFAULT,
                    seconds => seconds,
                };
                let promised = waits.granted.plus_seconds(patience.into());
                promised.max(at.plus_seconds(ARRIVAL_MARGIN_SECONDS))
            }
            waits => waits.deadline.max(at.plus_seconds(ARRIVAL_MARGIN_SECONDS)),
        });
        if let Some(kept) = kept {
            self.change(booking, |booking| (booking.deadline, booking.overdue) = (kept, false));
        }
        self.change_referral(act.referral, |referral| {
            (referral.stage, referral.since, referral.escalated) = (stage, since, None);
            referral.announced = expected.unwrap_or(referral.announced);
            referral.expected = kept.unwrap_or(referral.expected);
        });
        Ok(self.stands(act.referral))
    }

    pub(crate) fn return_referral(&mut self, act: &ReturnReferral) -> Result<Done, Refusal> {
        self.acting(&super::STAFF)?;
        if let Return::Visit { candidates } = &act.how
            && (candidates.is_empty() || candidates.len() > OFFER_CANDIDATES_MAX)
        {
            return Err(Refusal::OutOfBounds { bound: Bound::Candidates });
        }
        let referral = self.open_referral(act.referral)?;
        let origin = referral.origin.filter(|_| referral.stage == Stage::ReturnOwed);
        let origin = origin.ok_or(Refusal::WrongStage { stage: referral.stage })?;
        match &act.how {
            Return::Stated(ReturnReason::Died) => {
                self.close_referral(act.referral, CloseReason::Died);
                if let Some(person) = referral.person {
                    self.is_dead(person);
                }
            }
            Return::Stated(_) => self.close_referral(act.referral, CloseReason::Returned),
            Return::Visit { candidates } => self.visit(act.referral, origin, candidates)?,
        }
        Ok(self.stands(act.referral))
    }

    fn visit(
        &mut self,
        id: ReferralId,
        origin: FacilityId,
        candidates: &[Place],
    ) -> Result<(), Refusal> {
        for place in candidates {
            let at = self.services[&self.service_there(*place)?].facility;
            if self.now_is(at) != self.now_is(origin) {
                return Err(Refusal::NotTheOrigin);
            }
        }
        // The return visit is not an emergency.
        let wish = self.wanted_for(id, candidates, Terms::Book, 0, None);
        let booking = self.grant_for(id, &Hold { triage: None, ..wish })?.first;
        let (now, expected) = (self.moment, self.awaited(booking));
        self.change_referral(id, |referral| {
            (referral.stage, referral.since, referral.escalated) = (Stage::Returned, now, None);
            (referral.expected, referral.commitment) = (expected, Some(booking));
        });
        Ok(())
    }

    /// Returns the time by which a booking's patient should arrive.
    pub(crate) fn awaited(&self, booking: CommitmentId) -> Moment {
        let booking = &self.commitments[&booking];
        let Place::Slot(slot) = booking.place else { return booking.deadline };
        self.agendas[&slot.agenda].begins(slot.index).plus_seconds(ARRIVAL_MARGIN_SECONDS)
    }

    /// Updates a booking's referral when the patient arrives.
    pub(crate) fn reached(&mut self, booking: CommitmentId) {
        let Some(id) = self.commitments[&booking].rare.referral else { return };
        if self.referrals[&id].stage == Stage::Returned {
            // The patient is back at the origin.
            return self.close_referral(id, CloseReason::Returned);
        }
        let now = self.moment;
        self.change_referral(id, |referral| {
            if is_on_the_way(referral.stage) {
                (referral.stage, referral.since) = (Stage::Arrived, now);
                referral.escalated = None;
            }
        });
    }

    /// Moves a referral to its transferred booking. The patient is in transit again.
    pub(crate) fn moved(&mut self, from: CommitmentId, to: CommitmentId) {
        let (old, new) = (self.commitments[&from].clone(), &self.commitments[&to]);
        let visits = old.rare.modality.0 == Some(ledger::model::Modality::InPerson);
        let stays = self.service_of(old.place) == self.service_of(new.place);
        if stays && (!visits || old.rare.basis == new.rare.basis) {
            self.change(to, |new| new.rare.modality = old.rare.modality);
        }
        let Some(id) = self.commitments[&from].rare.referral else { return };
        self.name_referral(from, None);
        self.name_referral(to, Some(id));
        let (now, expected) = (self.moment, self.awaited(to));
        let (place, basis) = (self.commitments[&to].place, self.commitments[&to].rare.basis);
        let service = self.service_of(place);
        self.change_referral(id, |referral| {
            if referral.stage != Stage::Returned {
                referral.stage = Stage::Accepted;
                let offers = referral.offers.iter_mut();
                for offer in offers.filter(|offer| offer.answer == OfferAnswer::Accepted) {
                    // Update the accepted offer as if the new place had been offered.
                    (offer.place, offer.service) = (place, service.unwrap_or(offer.service));
                    offer.basis = Added(basis);
                    match &mut offer.kind {
                        OfferKind::Held(kept) | OfferKind::Notified(kept) => *kept = to,
                        OfferKind::Invited => {}
                    }
                }
            }
            (referral.since, referral.escalated) = (now, None);
            (referral.expected, referral.announced) = (expected, Moment::ZERO);
            referral.commitment = Some(to);
        });
    }

    /// Updates a referral when its commitment has ended.
    pub(crate) fn place_ended(&mut self, id: CommitmentId, was: &Commitment, ending: Ending) {
        let Some(named) = was.rare.referral else { return };
        let Some(referral) = self.referrals.get(&named).cloned() else { return };
        if referral.commitment != Some(id) {
            return;
        }
        // A patient is late for a bed only after its deadline has passed.
        let late = was.overdue || matches!(was.place, Place::Slot(_));
        match referral.stage {
            Stage::Offered => self.hold_ended(named, &referral, id, was, ending),
            Stage::Arrived | Stage::Admitted if !self.came_from_elsewhere(&referral, was) => {
                self.close_referral(named, CloseReason::Discharged);
            }
            Stage::Arrived | Stage::Admitted if self.errs(Mistake::NothingOwed) => {
                self.close_referral(named, CloseReason::Discharged);
            }
            Stage::Arrived | Stage::Admitted => self.owe_return(named),
            Stage::Returned => match ending {
                Ending::Cancelled | Ending::Withdrawn => self.owe_return(named),
                Ending::NoShow if !late => self.owe_return(named),
                _ => self.close_referral(named, CloseReason::Unreturned),
            },
            _ if late && ending == Ending::NoShow => {
                self.close_referral(named, CloseReason::NoShow);
            }
            _ if ending == Ending::Unreported => {
                if self.came_from_elsewhere(&referral, was) {
                    self.owe_return(named);
                    self.escalate(named);
                } else {
                    self.close_referral(named, CloseReason::Expired);
                }
            }
            _ if self.errs(Mistake::LostPlaceCloses) => {
                self.close_referral(named, CloseReason::Expired);
            }
            _ => self.search_again(named, was, ending),
        }
    }

    /// Resolves a facility through merges.
    fn now_is(&self, facility: FacilityId) -> FacilityId {
        self.directory[&self.facilities[&facility].clues]
    }

    /// Returns whether the referral's origin is a different facility than the booking's.
    fn came_from_elsewhere(&self, referral: &Referral, booking: &Commitment) -> bool {
        let service = self.service_of(booking.place).and_then(|id| self.services.get(&id));
        let at = service.map(|service| self.now_is(service.facility));
        referral.origin.is_some_and(|origin| Some(self.now_is(origin)) != at)
    }

    fn hold_ended(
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
        if is_declined(was, ending) {
            self.offer_over(id, offer.number, OfferAnswer::Declined);
        } else if ending == Ending::Expired && offer.answer == OfferAnswer::Open {
            self.silent(id, &offer, true);
        } else {
            self.offer_over(id, offer.number, OfferAnswer::Ended);
        }
    }

    /// Reopens the search after a place was lost before the patient arrived. A service that
    /// cancelled is passed over, and one that cancels a place within its capacity loses
    /// reliability.
    fn search_again(&mut self, id: ReferralId, was: &Commitment, ending: Ending) {
        let back = ending == Ending::Cancelled || ending == Ending::NoShow;
        let unbound = ending == Ending::Withdrawn && was.rare.basis.is_none();
        if let Some(service) = self.service_of(was.place).filter(|_| unbound) {
            self.pass_over(id, service);
        }
        if let Some(service) = self.service_of(was.place).filter(|_| back) {
            self.pass_over(id, service);
            let facility = self.author.map(|author| author.role) == Some(Role::Facility);
            if facility && was.rare.overcapacity.is_none() {
                self.break_word(service);
            }
        }
        let now = self.moment;
        let declined = is_declined(was, ending);
        let answer = if declined { OfferAnswer::Declined } else { OfferAnswer::Ended };
        self.change_referral(id, |referral| {
            let accepted = referral.offers.iter_mut();
            let accepted = accepted.filter(|offer| offer.answer == OfferAnswer::Accepted);
            accepted.for_each(|offer| offer.answer = answer);
            (referral.stage, referral.since) = (Stage::Searching, now);
            (referral.expected, referral.announced) = (Moment::ZERO, Moment::ZERO);
            (referral.escalated, referral.commitment) = (None, None);
            referral.round += 1;
        });
    }

    fn owe_return(&mut self, id: ReferralId) {
        let now = self.moment;
        self.change_referral(id, |referral| {
            (referral.stage, referral.since) = (Stage::ReturnOwed, now);
            (referral.expected, referral.escalated) = (Moment::ZERO, None);
            referral.commitment = None;
        });
    }

    /// Closes a referral and releases its place, unless the patient is already there.
    pub(crate) fn close_referral(&mut self, id: ReferralId, reason: CloseReason) {
        let now = self.moment;
        let lived_from = self.referrals[&id].commitment;
        self.change_referral(id, |referral| referral.commitment = None);
        self.end_offers(id, None, OfferAnswer::Ended);
        self.change_referral(id, |referral| {
            (referral.stage, referral.since) = (Stage::Closed(reason), now);
            (referral.escalated, referral.expected) = (None, Moment::ZERO);
        });
        let Some(commitment) = lived_from else { return };
        let live = self.commitments.get(&commitment).is_some_and(|known| known.status.is_live());
        if live || self.level.0 < 3 {
            self.name_referral(commitment, None);
        }
        let late = matches!(reason, CloseReason::Expired | CloseReason::Unreturned);
        match self.commitments.get(&commitment).map(|known| known.status) {
            _ if self.errs(Mistake::ClosedKeepsPlace) => {}
            Some(Status::Held) => self.end(commitment, Ending::Released),
            Some(Status::Booked) if late => self.end(commitment, Ending::NoShow),
            Some(Status::Booked) => self.end(commitment, Ending::Cancelled),
            _ => {}
        }
    }
}

const fn is_on_the_way(stage: Stage) -> bool {
    matches!(stage, Stage::Accepted | Stage::TransportArranged | Stage::Departed)
}

/// Returns whether a place was given up because the patient did not consent.
fn is_declined(was: &Commitment, ending: Ending) -> bool {
    let Some(basis) = was.rare.basis else { return false };
    match basis.kind {
        BasisKind::ConsentRequest => matches!(ending, Ending::Withdrawn | Ending::Expired),
        BasisKind::Consent => ending == Ending::Withdrawn,
        _ => false,
    }
}
