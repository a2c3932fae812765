//! Counters and latencies of a running demo.

use hdrhistogram::Histogram;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// Highest latency that the histogram tracks, in microseconds: one minute.
const LATENCY_MICROS_MAX: u64 = 60_000_000;

/// Counters shared by all tasks.
#[derive(Debug)]
pub struct Counters {
    booked: AtomicU64,
    rejected: AtomicU64,
    failed: AtomicU64,
    record_reported_items: AtomicU64,
    latency: Mutex<Histogram<u64>>,
}

/// The counters' values at one point in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// Bookings acknowledged.
    pub booked: u64,
    /// Requests that were rejected or found no free place.
    pub rejected: u64,
    /// Requests that failed or timed out.
    pub failed: u64,
    /// The number of items from facilities' capacity streams (bed reports, patient arrivals and so
    /// on) that the cluster applied.
    pub reported: u64,
    /// Median booking latency since the last snapshot, in microseconds.
    pub p50_micros: u64,
    /// 99th percentile of booking latency since the last snapshot, in microseconds.
    pub p99_micros: u64,
}

impl Default for Counters {
    fn default() -> Self {
        let latency =
            Histogram::new_with_max(LATENCY_MICROS_MAX, 3).expect("the histogram bounds are valid");
        Self {
            booked: AtomicU64::new(0),
            rejected: AtomicU64::new(0),
            failed: AtomicU64::new(0),
            record_reported_items: AtomicU64::new(0),
            latency: Mutex::new(latency),
        }
    }
}

impl Counters {
    /// Records an acknowledged booking and its latency.
    pub fn record_booking(&self, elapsed: Duration) {
        self.booked.fetch_add(1, Ordering::Relaxed);
        let micros = u64::try_from(elapsed.as_micros()).unwrap_or(LATENCY_MICROS_MAX);
        // The histogram is consistent after each record, so a poisoned lock is safe to use.
        let mut latency = self.latency.lock().unwrap_or_else(PoisonError::into_inner);
        latency.saturating_record(micros);
    }

    /// Records a request that was rejected or found no free place.
    pub fn record_rejection(&self) {
        self.rejected.fetch_add(1, Ordering::Relaxed);
    }

    /// Records a request that failed or timed out.
    pub fn record_failure(&self) {
        self.failed.fetch_add(1, Ordering::Relaxed);
    }

    /// Records that the cluster applied `count` items from a facility's capacity stream, such as
    /// bed reports and patient arrivals.
    pub fn record_reported_items(&self, count: usize) {
        self.record_reported_items.fetch_add(u64::try_from(count).unwrap_or(0), Ordering::Relaxed);
    }

    /// Returns the current counters and resets the latency histogram.
    pub fn snapshot(&self) -> Snapshot {
        let mut latency = self.latency.lock().unwrap_or_else(PoisonError::into_inner);
        let snapshot = Snapshot {
            booked: self.booked.load(Ordering::Relaxed),
            rejected: self.rejected.load(Ordering::Relaxed),
            failed: self.failed.load(Ordering::Relaxed),
            reported: self.record_reported_items.load(Ordering::Relaxed),
            p50_micros: latency.value_at_quantile(0.5),
            p99_micros: latency.value_at_quantile(0.99),
        };
        latency.reset();
        snapshot
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn snapshot_keeps_counts_and_resets_latencies() {
        let counters = Counters::default();
        for millis in 1..=100 {
            counters.record_booking(Duration::from_millis(millis));
        }
        counters.record_rejection();
        counters.record_failure();
        counters.record_reported_items(7);
        let first = counters.snapshot();
        assert_eq!((first.booked, first.rejected, first.failed, first.reported), (100, 1, 1, 7));
        assert!((49_000..52_000).contains(&first.p50_micros), "{first:?}");
        assert!((98_000..101_000).contains(&first.p99_micros), "{first:?}");
        counters.record_booking(Duration::from_secs(3_600));
        let second = counters.snapshot();
        assert_eq!(second.booked, 101);
        assert!(second.p99_micros >= 59_000_000, "{second:?}");
        assert_eq!(counters.snapshot().p50_micros, 0);
    }
}
