//! The source of time for a replica.

use ledger::model::Moment;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// A source of time. It is used only for timestamps and for the checks that guard them against
/// clock errors.
pub trait Clock: Send + Sync {
    /// Returns this node's wall-clock time, which may jump.
    fn now(&self) -> Moment;

    /// Returns the monotonic time since an arbitrary start.
    fn monotonic(&self) -> Duration;
}

/// The system clock.
#[derive(Debug)]
pub struct SystemClock {
    start: std::time::Instant,
}

impl Default for SystemClock {
    fn default() -> Self {
        Self { start: std::time::Instant::now() }
    }
}

impl Clock for SystemClock {
    fn now(&self) -> Moment {
        let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        Moment::from_micros(u64::try_from(since.as_micros()).unwrap_or(u64::MAX))
    }

    fn monotonic(&self) -> Duration {
        self.start.elapsed()
    }
}
