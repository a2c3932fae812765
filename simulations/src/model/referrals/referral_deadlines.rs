//! Referral deadlines, and what happens when they pass.

use super::acknowledgements;
use crate::model::{Model, ModelMutant};
use ledger::limits::{
    ADMISSION_TIMEOUT_SECONDS, CLOSED_REFERRAL_RETENTION_SECONDS, ESCALATION_DELAY_SECONDS_MIN,
    REPLY_RETENTION_SECONDS,
};
use ledger::model::{
    Case, CloseReason, Ending, Moment, NeedKind, Offer, OfferAnswer, OfferKind, Referral,
    ReferralId, ReferralTimes, Stage, Status, Triage,
};

impl Model {
    /// Returns the referral time limits in force.
    pub(crate) fn referral_times(&self) -> ReferralTimes {
        let policy = self.policies.last();
        policy.map_or_else(ReferralTimes::standard, |policy| (*policy.referral).clone())
    }

    /// Returns the target time for finding a place, in seconds: the target set for the referring
    /// facility's institution, or else the general target.
    fn placement_target(&self, referral: &Referral, triage: Triage) -> u64 {
        let times = self.referral_times();
        let origin = referral.origin.map(|id| self.facilities[&id].profile.institution);
        let own = times.institutions.iter().find(|own| Some(own.institution) == origin);
        u64::from(own.map_or(times.within, |own| own.within).0[triage as usize - 1])
    }

    /// Returns a referral's next deadline.
    pub(crate) fn next_referral_deadline(&self, referral: &Referral) -> Moment {
        let offers = referral
            .offers
            .iter()
            .filter(|offer| offer.answer.is_open())
            .map(|offer| offer.deadline)
            .min();
        let acknowledgement = acknowledgements::running(referral).map_or(Moment::MAX, |it| it.due);
        let review = super::watch::review_time(referral).unwrap_or(Moment::MAX);
        offers
            .unwrap_or(Moment::MAX)
            .min(acknowledgement)
            .min(review)
            .min(self.stage_deadline(referral))
    }

    fn stage_deadline(&self, referral: &Referral) -> Moment {
        let times = self.referral_times();
        if referral.stage == Stage::Offered
            && times.routine_working_days.is_some()
            && self.is_routine(referral)
        {
            return Moment::MAX;
        }

        let since = referral.since;
        if let (Some(late), true) = (referral.escalated, referral.stage.is_open()) {
            let given_up = late.plus_seconds(u64::from(times.expire_seconds));
            return match (referral.stage, referral.need.kind) {
                (Stage::Offered, _) => Moment::MAX,
                (Stage::Requested | Stage::Searching, NeedKind::Slot { latest, .. }) => {
                    given_up.min(latest)
                }
                _ => given_up,
            };
        }
        let seconds = match referral.stage {
            Stage::Requested => {
                let waits = u64::from(times.triage_seconds);
                let suggested = referral
                    .suggested
                    .map(|suggested| self.placement_target(referral, suggested.triage));
                suggested.map_or(waits, |suggested| suggested.min(waits))
            }
            Stage::Searching | Stage::Offered => {
                let triage = self.urgency(referral);
                let within = triage.map_or(0, |triage| self.placement_target(referral, triage));
                let late = u64::from(self.has_mutant(ModelMutant::EscalatedTooLate));
                within.max(ESCALATION_DELAY_SECONDS_MIN) + late
            }
            Stage::Accepted | Stage::TransportArranged | Stage::Departed | Stage::Returned => {
                return referral.expected_arrival;
            }
            Stage::Arrived => ADMISSION_TIMEOUT_SECONDS,
            Stage::Admitted => u64::from(times.expire_seconds),
            Stage::ReturnOwed => u64::from(times.return_seconds),
            Stage::Closed(
                CloseReason::Advised | CloseReason::Returned | CloseReason::Unreturned,
            ) if referral.notes.is_some() => REPLY_RETENTION_SECONDS,
            Stage::Closed(_) => CLOSED_REFERRAL_RETENTION_SECONDS,
        };
        since.plus_seconds(seconds)
    }

    /// Handles a referral whose deadline has passed.
    pub(crate) fn on_referral_timer(&mut self, id: ReferralId) {
        let now = self.moment;
        let referral = self.referrals[&id].clone();
        if let Some(mut owed) = acknowledgements::running(&referral).filter(|it| it.due <= now) {
            owed.overdue = true;
            return self.change_referral(id, |referral| referral.acknowledgement = Some(owed));
        }
        if super::watch::review_time(&referral).is_some_and(|at| at <= now) {
            return self.update_escalation(id);
        }
        let open = referral.offers.iter().filter(|offer| offer.answer.is_open());
        let late: Vec<Offer> = open.filter(|offer| offer.deadline <= now).copied().collect();
        match referral.stage {
            Stage::Closed(_) => {
                self.referrals.remove(&id);
                self.summaries.remove(&Case::OfReferral { referral: id });
            }
            Stage::Offered if !late.is_empty() => {
                late.iter().for_each(|offer| self.expire_offer(id, offer));
            }
            Stage::Arrived | Stage::Admitted => self.escalate(id),
            _ if referral.escalated.is_none() => self.escalate(id),
            Stage::ReturnOwed | Stage::Returned => {
                self.close_referral(id, CloseReason::Unreturned);
            }
            _ => self.close_referral(id, CloseReason::Expired),
        }
    }

    pub(crate) fn escalate(&mut self, id: ReferralId) {
        let now = self.moment;
        self.change_referral(id, |referral| referral.escalated = Some(now));
    }

    fn expire_offer(&mut self, id: ReferralId, offer: &Offer) {
        match offer.kind {
            OfferKind::Held(hold) if self.commitments[&hold].status == Status::Held => {
                self.end_commitment(hold, Ending::Expired);
            }
            OfferKind::Held(_) => {}
            _ if offer.answer == OfferAnswer::Agreed => {
                self.end_offer(id, offer.number, OfferAnswer::Ended);
            }
            OfferKind::Invited | OfferKind::Notified(_) => {
                let has_capacity = self.check_capacity(offer.place, &[], false).is_ok();
                self.mark_unanswered(id, offer, has_capacity);
            }
        }
    }
}
