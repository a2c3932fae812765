//! Chooses a full ward for an emergency when no free bed is near enough.

use crate::geo::atlas::Atlas;
use crate::ranking::candidate::Candidate;
use crate::ranking::query::Query;
use crate::ranking::{Ranking, rank};
use ledger::View;
use ledger::limits::REASON_BYTES_MAX;
use ledger::model::{FacilityId, Moment, Overcapacity, Text};

/// The policy's overcapacity rule, applied to one referral.
pub(crate) struct Crowding<'a> {
    pub policy: &'a Overcapacity,
    /// The referring facility. It is excluded, because it would not refer the patient if it had a
    /// place.
    pub origin: Option<FacilityId>,
}

impl Crowding<'_> {
    /// Restricts a ranking to the places that the patient may be sent to. If the nearest free bed
    /// is farther than a full ward by more than the policy allows, replaces the candidates with
    /// full wards and returns the overcapacity reason.
    pub fn settle(
        &self,
        atlas: &Atlas,
        view: &View,
        query: &Query,
        now: Moment,
        ranking: &mut Ranking,
    ) -> Option<Text<REASON_BYTES_MAX>> {
        let free = ranking.candidates.first().map(way);
        let mut reason = None;
        if free.is_none_or(|free| free > self.policy.way_seconds) {
            let any = rank(atlas, view, &Query { full: true, ..query.clone() }, now);
            let full = any.candidates.into_iter().take_while(|found| found.free == 0);
            let full = full.filter(|found| Some(found.facility) != self.origin);
            let full: Vec<Candidate> = full.collect();
            let too_far = |nearest: u32| free.is_none_or(|free| free > self.reach(nearest));
            if full.first().map(way).is_some_and(too_far) {
                reason = Some(self.policy.reason.clone());
                *ranking = Ranking { also: Vec::new(), candidates: full, excluded: any.excluded };
            } else if free.is_none() {
                ranking.excluded = any.excluded;
            }
        }
        // If the nearest place is taken in the meantime, plan again instead of sending the patient
        // to a fallback hours away.
        if let Some(nearest) = ranking.candidates.first().map(way) {
            ranking.candidates.retain(|found| way(found) <= self.reach(nearest));
        }
        reason
    }

    const fn reach(&self, nearest: u32) -> u32 {
        nearest.saturating_add(self.policy.way_seconds)
    }
}

const fn way(found: &Candidate) -> u32 {
    found.facts.way_seconds
}

#[cfg(test)]
mod tests;
