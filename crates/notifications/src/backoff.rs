//! Exponential backoff, for one message or for the whole channel.

use crate::limits::{RETRY_AFTER_SECONDS_MAX, RETRY_MISCONFIGURED_SECONDS, RETRY_SECONDS};
use ledger::model::Moment;
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// Consecutive failures, and when the next attempt is allowed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Backoff {
    /// Failures since the last success.
    pub failures: u32,
    /// The time of the next attempt, in Unix seconds.
    until: u64,
}

impl Backoff {
    /// Records a failure and schedules the next attempt. The first temporary failure adds no delay,
    /// so it is retried in the next round.
    pub fn record_failure(
        &mut self,
        now: Moment,
        misconfigured: bool,
        retry_after: Option<Duration>,
    ) {
        let ((shortest, longest), doublings) = if misconfigured {
            (RETRY_MISCONFIGURED_SECONDS, Some(self.failures))
        } else {
            (RETRY_SECONDS, self.failures.checked_sub(1))
        };
        let delay = doublings.map_or(0, |doublings| longest.min(shortest << doublings.min(16)));
        let requested = retry_after.unwrap_or_default().as_secs().min(RETRY_AFTER_SECONDS_MAX);
        self.until = now.seconds() + delay.max(requested);
        self.failures = self.failures.saturating_add(1);
    }

    /// Returns the time at which the next attempt is allowed, or `None` if it is allowed at `now`.
    pub fn next_attempt_at(self, now: Moment) -> Option<Moment> {
        (self.until > now.seconds()).then(|| Moment::from_seconds(self.until))
    }

    /// Allows the next attempt at once.
    pub const fn allow_retry(&mut self) {
        self.until = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn delays(misconfigured: bool, retry_after: Option<u64>) -> Vec<u64> {
        let mut backoff = Backoff::default();
        let now = Moment::from_seconds(1_800_000_000);
        let delay = |_| {
            backoff.record_failure(now, misconfigured, retry_after.map(Duration::from_secs));
            backoff.next_attempt_at(now).map_or(0, |until| until.seconds_since(now))
        };
        (0..100).map(delay).collect()
    }

    #[test]
    fn delay_doubles_up_to_its_limit() {
        assert_eq!(delays(false, None)[..8], [0, 60, 120, 240, 480, 960, 1_800, 1_800]);
        assert_eq!(delays(true, None)[..4], [900, 1_800, 3_600, 3_600]);
        assert_eq!(delays(true, None)[99], 3_600);
    }

    #[test]
    fn retry_after_is_honoured_for_up_to_a_day() {
        assert_eq!(delays(false, Some(90))[..3], [90, 90, 120]);
        assert_eq!(delays(false, Some(u64::MAX))[0], 86_400);
    }
}
