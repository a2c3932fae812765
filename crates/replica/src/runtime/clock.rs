//! The source of time for a replica.

use ledger::model::Moment;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// Tells the time. Only stamps and their guards look at it.
pub trait Clock: Send + Sync {
    /// What this node believes the time is; it may jump.
    fn now(&self) -> Moment;

    /// Time since some fixed point; it never jumps and never goes back.
    fn monotonic(&self) -> Duration;
}

/// The machine's clock.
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
