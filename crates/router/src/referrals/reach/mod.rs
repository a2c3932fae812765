//! How far to search for a referral: nearby at first, and farther with time.

use crate::geo::atlas::Atlas;
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::Query;
use crate::ranking::{Ranking, rank};
use ledger::View;
use ledger::model::{Moment, Reach, Referral, Triage};

/// How far to search for one referral at this moment.
pub(crate) struct Horizon {
    reach: Reach,
    /// The present maximum travel time, in seconds.
    way_seconds: u32,
    /// Whether to wait before widening, even if there is no place.
    stays: bool,
}

impl Horizon {
    /// None for the whole country, which is also searched once the referral's time has run out.
    pub fn of(reach: &Reach, referral: &Referral, triage: Triage, now: Moment) -> Option<Self> {
        let way_seconds = reach.after(triage, now.seconds_since(referral.since));
        let bounded = way_seconds > 0 && referral.escalated.is_none();
        let stays = reach.stay.of(triage) > 0;
        bounded.then_some(Self { reach: *reach, way_seconds, stays })
    }

    /// The present maximum travel time, in seconds.
    pub const fn way_seconds(&self) -> u32 {
        self.way_seconds
    }

    /// Ranks the places within reach. If there is none, the search widens at once, unless it should
    /// wait; it does not wait if those who had a place refused. The query then says how far it
    /// went.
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
