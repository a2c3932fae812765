//! A node's simulated clock, with injectable offset and drift.

use ledger::model::Moment;
use replica::{Clock, Instant};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// The start time of every run: a day in 2027.
pub const START_SECONDS: u64 = 1_800_000_000;

/// Clocks further ahead than this could distort the log's time if they were a majority.
pub const FAR_SECONDS: u64 = 2;
/// Maximum clock drift, fast or slow.
pub const DRIFT_MAX_PARTS_PER_MILLION: u64 = 20_000;

/// Returns the true time `micros` microseconds after the start of the run.
pub const fn right(micros: u64) -> Moment {
    Moment::from_micros(START_SECONDS * 1_000_000 + micros)
}

/// A clock that can jump and drift. Its error survives restarts, like a real machine's.
pub struct NodeClock {
    start: Instant,
    wrong: Mutex<Wrong>,
}

#[derive(Clone, Copy, Default)]
struct Wrong {
    jump_micros: i64,
    /// Drift in parts per million, applied since the start of the run.
    drift: i64,
}

impl NodeClock {
    /// Creates an accurate clock.
    pub fn new(start: Instant) -> Self {
        Self { start, wrong: Mutex::default() }
    }

    /// Sets the offset from the true time, in microseconds. Returns whether it changed.
    pub fn jump(&self, micros: i64) -> bool {
        let mut wrong = self.wrong.lock().unwrap_or_else(PoisonError::into_inner);
        std::mem::replace(&mut wrong.jump_micros, micros) != micros
    }

    /// Returns whether the clock is more than `FAR_SECONDS` ahead.
    pub fn is_far_ahead(&self) -> bool {
        let jump = self.wrong.lock().unwrap_or_else(PoisonError::into_inner).jump_micros;
        u64::try_from(jump).is_ok_and(|ahead| ahead > FAR_SECONDS * 1_000_000)
    }

    /// Sets the drift in parts per million. Returns whether it changed.
    pub fn drift(&self, parts_per_million: i64) -> bool {
        let mut wrong = self.wrong.lock().unwrap_or_else(PoisonError::into_inner);
        std::mem::replace(&mut wrong.drift, parts_per_million) != parts_per_million
    }
}

impl Clock for NodeClock {
    fn now(&self) -> Moment {
        let elapsed = u64::try_from(self.start.elapsed().as_micros()).unwrap_or(u64::MAX);
        let wrong = *self.wrong.lock().unwrap_or_else(PoisonError::into_inner);
        let drift = i64::try_from(elapsed).unwrap_or(i64::MAX) / 1_000 * wrong.drift / 1_000;
        let right = right(elapsed).micros();
        Moment::from_micros(right.saturating_add_signed(wrong.jump_micros + drift))
    }

    fn monotonic(&self) -> Duration {
        self.start.elapsed()
    }
}
