//! The search radius settings of the policy.

use super::times::ByTriage;
use crate::limits::{POLICY_SECONDS_MAX, REACH_GROWTH_MAX, REACH_SECONDS_MAX};
use crate::model::consent::basis::Triage;

/// The initial search radius and how it widens over time. Emergency searches always cover the whole
/// country.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Reach {
    /// The initial radius per triage level, in seconds of road travel; 0 for the whole country.
    pub way: ByTriage,
    /// Seconds after which the radius widens, per triage level. With 0, it widens as soon as no
    /// place is found.
    pub stay: ByTriage,
    /// The factor by which the radius grows at each step. A radius above [`REACH_SECONDS_MAX`]
    /// becomes the whole country.
    pub growth: u8,
}

impl Reach {
    /// Returns the radius in travel seconds after searching for `seconds`; 0 for the whole country.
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

    /// Returns the next larger radius in travel seconds; 0 for the whole country.
    #[must_use]
    pub fn wider(&self, way: u32) -> u32 {
        let wider = way.saturating_mul(self.growth.into());
        if wider > REACH_SECONDS_MAX { 0 } else { wider }
    }

    /// Whether the settings are in range, so that every search eventually covers the whole country.
    #[must_use]
    pub fn is_sound(&self) -> bool {
        (2..=REACH_GROWTH_MAX).contains(&self.growth)
            && self.way.0.iter().all(|seconds| *seconds <= REACH_SECONDS_MAX)
            && self.stay.0.iter().all(|seconds| *seconds <= POLICY_SECONDS_MAX)
    }
}
