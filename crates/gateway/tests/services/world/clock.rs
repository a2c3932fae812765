//! The clock of a test's cluster.
//!
//! A test whose result could depend on the hour, the weekday or the date calls [`use_fixed_start`]
//! before it creates its `World`. Tests with tokens or JSON calls cannot fix the clock, because the
//! token issuer and the JSON gateway read the system clock.

use ledger::model::Moment;
use replica::{Clock, SystemClock};
use std::cell::Cell;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// The time at which a fixed test clock starts: a Tuesday morning that is not a holiday.
const FIXED_START_TIME: &str = "2027-02-09T10:00:00-06:00";

thread_local! {
    /// The calling test's fixed clock, if it has one. Each test runs on its own thread, so tests do
    /// not share it.
    static FIXED_CLOCK: Cell<Option<FixedStartClock>> = const { Cell::new(None) };
}

/// A clock that starts at a known time and then runs, so that deadlines pass and workers wake up.
#[derive(Clone, Copy)]
struct FixedStartClock {
    start: Moment,
    since: Instant,
    skipped_seconds: &'static AtomicU64,
}

impl Clock for FixedStartClock {
    fn now(&self) -> Moment {
        Moment::from_micros(self.start.micros() + self.monotonic().as_micros() as u64)
    }

    fn monotonic(&self) -> Duration {
        self.since.elapsed() + Duration::from_secs(self.skipped_seconds.load(Ordering::Relaxed))
    }
}

/// Gives the calling test's nodes and request ids a clock that starts at [`FIXED_START_TIME`].
pub fn use_fixed_start() {
    start_at(calendar::rfc3339::parse(FIXED_START_TIME).expect("a valid time"));
}

/// Gives this test a clock that starts at this time, and that it can advance.
pub fn start_at(start: Moment) {
    let skipped_seconds = Box::leak(Box::new(AtomicU64::new(0)));
    let clock = FixedStartClock { start, since: Instant::now(), skipped_seconds };
    FIXED_CLOCK.set(FIXED_CLOCK.get().or(Some(clock)));
}

/// Advances the calling test's fixed clock.
pub fn advance(seconds: u64) {
    let clock = FIXED_CLOCK.get().expect("the clock is fixed");
    clock.skipped_seconds.fetch_add(seconds, Ordering::Relaxed);
}

/// The calling test's clock: the fixed one after [`use_fixed_start`], otherwise the system's.
pub fn current() -> Arc<dyn Clock> {
    match FIXED_CLOCK.get() {
        Some(fixed) => Arc::new(fixed),
        None => Arc::new(SystemClock::default()),
    }
}
