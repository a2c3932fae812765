//! Conflicts between a patient's referrals. A patient has at most one place of each kind, and an
//! emergency takes precedence. The exception is another sender's emergency, which gets its own bed.
//! A patient who has departed also keeps their bed, because only staff can turn an ambulance.

use crate::model::{CloseReason, Ending, Feature, Referral, ReferralId, Stage, Triage};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl State {
    /// Whether this triage level counts as an emergency, in which facilities are notified of the
    /// patient instead of being asked.
    pub fn is_emergency(&self, triage: Triage) -> bool {
        triage <= self.emergency_threshold()
    }

    /// Returns the least urgent level that is an emergency.
    pub fn emergency_threshold(&self) -> Triage {
        self.legal_bases.policy().map_or(Triage::Orange, |(_, policy)| policy.emergency)
    }

    pub fn is_emergency_referral(&self, referral: &Referral) -> bool {
        self.placement_urgency(referral).is_some_and(|triage| self.is_emergency(triage))
    }

    /// Returns another referral of the same patient that has a place of the same kind and so blocks
    /// this one. An emergency referral is blocked only by the place of another emergency referral,
    /// and only until that other referral is escalated. A bed must also suit the patient, and have
    /// been chosen from where they are now. No other referral is blocked by one that it replaces.
    pub fn blocking_referral(&self, id: ReferralId, referral: &Referral) -> Option<ReferralId> {
        let urgent = self.is_emergency_referral(referral);
        let serves = |other: &Referral| {
            !self.is_bed_emergency(referral)
                || other.need.near == referral.need.near && self.bed_serves(other, referral)
        };
        let blocks = |other: &Referral| {
            !urgent
                || other.escalated.is_none()
                    && self.is_emergency_referral(other)
                    && other.was_booked_in_emergency()
                    && serves(other)
        };
        self.other_placed_referrals(id, referral)
            .find(|&other| blocks(other.1) && (urgent || !self.replaces((id, referral), other)))
            .map(|(id, _)| id)
    }

    /// Returns the patient's other referrals that have a place of the same kind, and where the
    /// patient has not arrived yet. An emergency for a bed ignores other senders' referrals, so it
    /// neither waits for their places nor takes them away.
    pub fn other_placed_referrals<'a>(
        &'a self,
        id: ReferralId,
        referral: &'a Referral,
    ) -> impl Iterator<Item = (ReferralId, &'a Referral)> + use<'a> {
        self.referrals_of_same_kind(id, referral).filter(move |(_, other)| {
            other.commitment.is_some()
                && (!self.is_bed_emergency(referral) || self.has_same_sender(referral, other))
        })
    }
}

impl ApplyContext<'_> {
    /// Rejects if the patient already has a place of this kind through another referral.
    pub fn check_not_placed_elsewhere(
        &self,
        id: ReferralId,
        referral: &Referral,
    ) -> Result<(), Rejection> {
        match self.state.blocking_referral(id, referral) {
            Some(referral) => Err(Rejection::AlreadyHeld { referral }),
            None => Ok(()),
        }
    }

    /// If the referral `id` is an emergency and has just got a place, makes the patient's other
    /// referrals give up their places of the same kind. Each of those referrals resumes searching.
    /// It is closed instead if it is also an emergency (and so a duplicate), or if its patient is
    /// overdue. A bed is kept if the patient has departed for it, or if a later emergency needs it
    /// for care that the new bed lacks.
    pub fn release_superseded_places(&mut self, id: ReferralId) {
        let Some(referral) = self.state.referrals.records.get(id.0) else { return };
        if !self.state.is_emergency_referral(referral) {
            return;
        }
        let keeps_bed = |other: ReferralId, record: &Referral| {
            let needs_more = other > id
                && record.stage.is_on_the_way()
                && self.state.is_bed_emergency(record)
                && !self.state.bed_serves(referral, record);
            self.state.is_bed_emergency(referral) && (record.stage == Stage::Departed || needs_more)
        };
        let others: Vec<_> = self
            .state
            .other_placed_referrals(id, referral)
            .filter(|(other, record)| !keeps_bed(*other, record))
            .filter_map(|(other, record)| {
                let overdue = if self.state.level.supports(Feature::DestinationAlerts) {
                    record.is_overdue(self.moment)
                } else {
                    record.stage.is_on_the_way() && record.escalated.is_some()
                };
                let duplicate =
                    self.state.is_emergency_referral(record).then_some(CloseReason::TakenElsewhere);
                let close_reason = if overdue { Some(CloseReason::Expired) } else { duplicate };
                Some((other, record.stage, close_reason, record.commitment?))
            })
            .collect();
        for (other, stage, close_reason, commitment) in others {
            match (close_reason, stage) {
                (Some(reason), _) => self.close_referral(other, reason),
                (None, Stage::Offered) => self.end_commitment(commitment, Ending::Released),
                (None, _) => self.end_commitment(commitment, Ending::Transferred),
            }
        }
    }
}
