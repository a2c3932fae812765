//! The search radius of a referral, which starts small and widens over time.

use crate::geo::atlas::Atlas;
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::Query;
use crate::ranking::{Ranking, rank};
use ledger::View;
use ledger::model::{Moment, Reach, Referral, Triage};

/// The current search radius of one referral.
pub(crate) struct Horizon {
    reach: Reach,
    /// The current maximum travel time, in seconds.
    way_seconds: u32,
    /// Whether to wait before widening, even if no place is found.
    stays: bool,
}

impl Horizon {
    /// Returns the radius, or `None` for the whole country. The whole country is also searched once
    /// the referral has been escalated.
    pub fn of(reach: &Reach, referral: &Referral, triage: Triage, now: Moment) -> Option<Self> {
        let way_seconds = reach.after(triage, now.seconds_since(referral.since));
        let bounded = way_seconds > 0 && referral.escalated.is_none();
        let stays = reach.stay.of(triage) > 0;
        bounded.then_some(Self { reach: *reach, way_seconds, stays })
    }

    /// Returns the current maximum travel time, in seconds.
    pub const fn way_seconds(&self) -> u32 {
        self.way_seconds
    }

    /// Ranks the places within the radius. If there are none, widens the search immediately, unless
    /// the policy requires a wait. There is no wait if the services that had a place declined. On
    /// return, `query` holds the radius that was searched.
    pub fn rank(&self, atlas: &Atlas, view: &View, query: &mut Query, now: Moment) -> Ranking {
        let mut refused = 0;
        query.way_seconds = self.way_seconds;
        loop {
            let ranking = rank(atlas, view, query, now);
            let passed = ranking.excluded.count(Exclusion::Passed);
            let waits = self.stays && passed <= refused;
            if !ranking.candidates.is_empty() || query.way_seconds == 0 || waits {
                return ranking;
            }
            refused = passed;
            query.way_seconds = self.reach.wider(query.way_seconds);
        }
    }
}

#[cfg(test)]
mod tests;
