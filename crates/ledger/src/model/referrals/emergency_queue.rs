//! The emergencies that a hospital has yet to start treating, and the wait that they cause.

use crate::limits::QUEUE_TIE_SECONDS;
use crate::model::moment::Moment;
use alloc::vec::Vec;

/// The policy's rule that emergencies are ranked by travel time plus the wait on arrival.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct QueueRule {
    /// Emergencies per hour for a hospital that states no rate; 0 to assume no wait there.
    pub default_rate: u8,
    /// Set if a physician has approved the rule.
    #[added(EmergencyDefaults)]
    pub approved: Option<bool>,
    /// Set if the policy turns the rule off.
    #[added(EmergencyDefaults)]
    pub disabled: Option<bool>,
}

impl QueueRule {
    /// Returns a rule that is on, and that no physician has approved.
    #[must_use]
    pub const fn new(default_rate: u8) -> Self {
        Self { default_rate, approved: None, disabled: None }
    }

    /// Whether a physician has approved the rule.
    #[must_use]
    pub const fn is_approved(self) -> bool {
        matches!(self.approved, Some(true))
    }

    /// Whether the policy turns the rule off.
    #[must_use]
    pub const fn is_disabled(self) -> bool {
        matches!(self.disabled, Some(true))
    }
}

/// The kinds of patient whose waits are estimated differently.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum QueueClass {
    /// An emergency that belongs to no incident.
    #[default]
    Emergency,
    /// An emergency of an incident.
    Incident,
    /// A less urgent patient of an incident, who also waits for the others of this class.
    Yielding,
}

/// A hospital's emergencies at one time. It is derived from the bookings, and never stored.
///
/// Treatments start in order of arrival, evenly spaced at the hospital's rate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EmergencyQueue {
    /// The emergencies that the hospital can start per hour; 0 if unknown.
    pub rate: u8,
    /// The recent arrival times, sorted.
    pub arrived: Vec<Moment>,
    /// The expected arrival times of the patients on their way, sorted. None is in the past.
    pub expected: Vec<Moment>,
}

impl EmergencyQueue {
    /// Returns how long one more patient would wait after arriving at this time.
    #[must_use]
    pub fn wait_seconds(&self, arrival: Moment) -> u32 {
        let Some(interval) = 3_600_u64.checked_div(self.rate.into()) else { return 0 };
        let latest = arrival.plus_seconds(QUEUE_TIE_SECONDS);
        let mut next_start = Moment::ZERO;
        for ahead in self.arrived.iter().chain(&self.expected).filter(|time| **time <= latest) {
            next_start = next_start.max(arrival.min(*ahead)).plus_seconds(interval);
        }
        u32::try_from(next_start.seconds_since(arrival)).unwrap_or(u32::MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wait_depends_on_the_patients_ahead() {
        let at = |minute: u64| Moment::from_seconds(minute * 60);
        // The rate, the minutes of arrivals and expected arrivals, and the wait at minute 100.
        let cases: [(u8, &[u64], &[u64], u32); 8] = [
            (4, &[], &[], 0),
            (0, &[99], &[100], 0),
            (4, &[85], &[], 0),
            (4, &[90], &[], 5),
            (4, &[10, 70, 70, 70], &[], 15),
            (4, &[90], &[100, 100], 35),
            (4, &[], &[105], 15),
            (4, &[], &[106], 0),
        ];
        for (rate, arrived, expected, minutes) in cases {
            let arrived = arrived.iter().copied().map(at).collect();
            let expected = expected.iter().copied().map(at).collect();
            let queue = EmergencyQueue { rate, arrived, expected };
            assert_eq!(queue.wait_seconds(at(100)), minutes * 60, "{queue:?}");
        }
    }
}
