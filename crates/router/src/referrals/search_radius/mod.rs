//! The search radius of a referral, which starts small and widens over time.

use crate::geo::service_index::ServiceIndex;
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::Query;
use crate::ranking::{Ranking, rank};
use ledger::View;
use ledger::model::{Moment, Referral, SearchRadius, Triage};

/// The current search radius of one referral.
pub(crate) struct SearchBoundary {
    radius_policy: SearchRadius,
    /// The current maximum travel time, in seconds.
    travel_seconds: u32,
    /// Whether the policy sets a delay before the radius widens. If not, it widens as soon as a
    /// search finds no place.
    waits_before_widening: bool,
}

impl SearchBoundary {
    /// Returns the referral's current search radius, or `None` if the whole country is to be
    /// searched, as it always is once the referral has been escalated.
    pub fn new(
        reach: &SearchRadius,
        referral: &Referral,
        triage: Triage,
        now: Moment,
    ) -> Option<Self> {
        let travel_seconds = reach.radius_after(triage, now.seconds_since(referral.since));
        let bounded = travel_seconds > 0 && referral.escalated.is_none();
        let waits_before_widening = reach.widen_after.seconds_for(triage) > 0;
        bounded.then_some(Self { radius_policy: *reach, travel_seconds, waits_before_widening })
    }

    /// Returns the current maximum travel time, in seconds.
    pub const fn travel_seconds(&self) -> u32 {
        self.travel_seconds
    }

    /// Ranks the places within the radius. If there are none, widens the radius and tries again,
    /// unless the policy requires a wait before widening. That wait is skipped if services within
    /// the radius had a free place but declined the patient. On return, `query` holds the radius
    /// that was searched last.
    pub fn rank(
        &self,
        index: &ServiceIndex,
        view: &View,
        query: &mut Query,
        now: Moment,
    ) -> Ranking {
        let mut previously_declined = 0;
        query.max_travel_seconds = self.travel_seconds;
        loop {
            let ranking = rank(index, view, query, now);
            let declined = ranking.excluded.count(Exclusion::Passed);
            let waits = self.waits_before_widening && declined <= previously_declined;
            if !ranking.candidates.is_empty() || query.max_travel_seconds == 0 || waits {
                return ranking;
            }
            previously_declined = declined;
            query.max_travel_seconds = self.radius_policy.next_radius(query.max_travel_seconds);
        }
    }
}

#[cfg(test)]
mod tests;
