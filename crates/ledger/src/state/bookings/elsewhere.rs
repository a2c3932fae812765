//! Conflicts between a patient's referrals. A patient has at most one place of each kind, and an
//! emergency takes precedence.

use crate::model::{CloseReason, Ending, Referral, ReferralId, Stage, Triage};
use crate::refusal::Refusal;
use crate::state::{State, Step};
use alloc::vec::Vec;

impl State {
    /// Whether this level is an emergency, in which facilities are only notified.
    pub fn is_emergency(&self, triage: Triage) -> bool {
        triage <= self.permissions.policy().map_or(Triage::Orange, |(_, policy)| policy.emergency)
    }

    fn in_danger(&self, referral: &Referral) -> bool {
        referral.urgency().is_some_and(|triage| self.is_emergency(triage))
    }

    /// Returns another referral of the same patient that has a place of the same kind and so blocks
    /// this one. An emergency is blocked only by another emergency's place, and only until that
    /// referral is escalated.
    pub fn held_elsewhere(&self, id: ReferralId, referral: &Referral) -> Option<ReferralId> {
        let urgent = self.in_danger(referral);
        let waits = |other: &Referral| {
            !urgent || other.escalated.is_none() && self.in_danger(other) && other.was_told()
        };
        self.placed_elsewhere(id, referral).find(|(_, other)| waits(other)).map(|(id, _)| id)
    }

    /// Returns the patient's other referrals that have a place of the same kind, and where the
    /// patient has not arrived yet.
    pub fn placed_elsewhere<'a>(
        &'a self,
        id: ReferralId,
        referral: &Referral,
    ) -> impl Iterator<Item = (ReferralId, &'a Referral)> + use<'a> {
        let class = referral.need.kind.class();
        let theirs = referral.person.into_iter().flat_map(|person| self.referrals.of(person));
        theirs.filter(move |(other, known)| {
            let waits = known.stage == Stage::Offered || known.stage.is_on_the_way();
            *other != id && known.need.kind.class() == class && known.commitment.is_some() && waits
        })
    }
}

impl Step<'_> {
    /// Rejects if the patient already has a place of this kind through another referral.
    pub fn no_hoarding(&self, id: ReferralId, referral: &Referral) -> Result<(), Refusal> {
        match self.state.held_elsewhere(id, referral) {
            Some(referral) => Err(Refusal::AlreadyHeld { referral }),
            None => Ok(()),
        }
    }

    /// Frees the patient's other places of the same kind, in the same commit, when an emergency
    /// referral gets a place. Those referrals search again, but are closed if they are emergencies
    /// too (and so duplicates) or the patient is overdue.
    pub fn give_way(&mut self, id: ReferralId) {
        let Some(referral) = self.state.referrals.records.get(id.0) else { return };
        if !self.state.in_danger(referral) {
            return;
        }
        let others = self.state.placed_elsewhere(id, referral);
        let others = others.filter_map(|(other, known)| {
            let overdue = known.stage.is_on_the_way() && known.escalated.is_some();
            let same = self.state.in_danger(known).then_some(CloseReason::TakenElsewhere);
            let over = if overdue { Some(CloseReason::Expired) } else { same };
            Some((other, known.stage, over, known.commitment?))
        });
        let others: Vec<_> = others.collect();
        for (other, stage, over, commitment) in others {
            match (over, stage) {
                (Some(reason), _) => self.close_referral(other, reason),
                (None, Stage::Offered) => self.end(commitment, Ending::Released),
                (None, _) => self.end(commitment, Ending::Transferred),
            }
        }
    }
}
