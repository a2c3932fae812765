//! How far a place is searched for. Data, and a part of the policy.

use super::times::ByTriage;
use crate::limits::{POLICY_SECONDS_MAX, REACH_GROWTH_MAX, REACH_SECONDS_MAX};
use crate::model::consent::basis::Triage;

/// The way within which a place is searched for first, and how the search goes farther. Who is in
/// an emergency is searched for in the whole nation from the start, whatever it says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Reach {
    /// The way within which a search begins, by level, in seconds of road; 0 for the whole nation.
    pub way: ByTriage,
    /// How long a search stays within a way before it goes farther, by level, in seconds; 0 for no
    /// longer than it takes to find that nobody there has a place.
    pub stay: ByTriage,
    /// How many times as long each way is as the one before it. One that would be longer than
    /// [`REACH_SECONDS_MAX`] is the whole nation.
    pub growth: u8,
}

impl Reach {
    /// The way within which is searched after so many seconds, in seconds; 0 for the whole nation.
    #[must_use]
    pub fn after(&self, triage: Triage, seconds: u64) -> u32 {
        let widenings = seconds.checked_div(self.stay.of(triage)).unwrap_or(0);
        let mut way = self.way.0[triage as usize - 1];
        for _ in 0..widenings {
            if way == 0 {
                break;
            }
            way = self.wider(way);
        }
        way
    }

    /// The way that follows on one, in seconds; 0 for the whole nation.
    #[must_use]
    pub fn wider(&self, way: u32) -> u32 {
        let wider = way.saturating_mul(self.growth.into());
        if wider > REACH_SECONDS_MAX { 0 } else { wider }
    }

    /// Whether every search comes to the whole nation.
    #[must_use]
    pub fn is_sound(&self) -> bool {
        (2..=REACH_GROWTH_MAX).contains(&self.growth)
            && self.way.0.iter().all(|seconds| *seconds <= REACH_SECONDS_MAX)
            && self.stay.0.iter().all(|seconds| *seconds <= POLICY_SECONDS_MAX)
    }
}
