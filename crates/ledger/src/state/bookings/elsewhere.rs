//! What else somebody has a place for: nobody has two of one kind, and in an emergency the one that
//! is needed now goes before.

use crate::model::{CloseReason, Ending, Referral, ReferralId, Stage, Triage};
use crate::refusal::Refusal;
use crate::state::{State, Step};
use alloc::vec::Vec;

impl State {
    /// Whether facilities are told rather than asked at this level.
    pub fn is_emergency(&self, triage: Triage) -> bool {
        triage <= self.permissions.policy().map_or(Triage::Orange, |(_, policy)| policy.emergency)
    }

    fn in_danger(&self, referral: &Referral) -> bool {
        referral.urgency().is_some_and(|triage| self.is_emergency(triage))
    }

    /// Another referral of the same person that has a place of the same kind, for which this one
    /// waits. An emergency waits only for a place that was taken as one, and only as long as its
    /// patient may still be on the way there.
    pub fn held_elsewhere(&self, id: ReferralId, referral: &Referral) -> Option<ReferralId> {
        let urgent = self.in_danger(referral);
        let waits = |other: &Referral| {
            !urgent || other.escalated.is_none() && self.in_danger(other) && other.was_told()
        };
        self.placed_elsewhere(id, referral).find(|(_, other)| waits(other)).map(|(id, _)| id)
    }

    /// The other referrals of the same person that have a place of the same kind, and whose patient
    /// is not there yet.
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
    /// Refuses what would give a person two places of one kind: whoever has one hoards no other.
    pub fn no_hoarding(&self, id: ReferralId, referral: &Referral) -> Result<(), Refusal> {
        match self.state.held_elsewhere(id, referral) {
            Some(referral) => Err(Refusal::AlreadyHeld { referral }),
            None => Ok(()),
        }
    }

    /// Who is taken in in an emergency does not come to the other places that were meant for them.
    /// They are given up in the same commit and searched for again. But another emergency was about
    /// the same danger, and where nobody said in time whether the patient had come, nothing more is
    /// searched for either.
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
