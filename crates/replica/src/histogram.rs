//! A histogram of durations that threads update without a lock.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

/// The upper bounds of the buckets, in microseconds: from the duration of an in-memory read up to
/// the default request deadline.
const BUCKET_BOUNDS_MICROS: [u64; 14] = [
    500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000,
    2_500_000, 5_000_000, 10_000_000,
];

/// Counts durations in fixed buckets.
#[derive(Debug, Default)]
pub struct DurationHistogram {
    /// One count for each bound, and a last one for longer durations.
    counts: [AtomicU64; BUCKET_BOUNDS_MICROS.len() + 1],
    sum_micros: AtomicU64,
}

/// The contents of a [`DurationHistogram`] at one time.
#[derive(Clone, Debug, PartialEq)]
pub struct DurationCounts {
    /// Each bucket's upper bound in seconds, with the number of durations in that bucket alone.
    pub buckets: Vec<(f64, u64)>,
    /// The number of durations.
    pub count: u64,
    /// The sum of all recorded durations.
    pub sum: Duration,
}

impl DurationHistogram {
    /// Counts one duration.
    #[inline]
    pub fn record(&self, duration: Duration) {
        let micros = u64::try_from(duration.as_micros()).unwrap_or(u64::MAX);
        self.counts[BUCKET_BOUNDS_MICROS.partition_point(|bound| *bound < micros)]
            .fetch_add(1, Relaxed);
        self.sum_micros.fetch_add(micros, Relaxed);
    }

    /// Returns the current counts. The sum may lack a duration that is being recorded.
    #[must_use]
    pub fn counts(&self) -> DurationCounts {
        let bounds =
            BUCKET_BOUNDS_MICROS.iter().map(|micros| *micros as f64 / 1e6).chain([f64::INFINITY]);
        let counts = self.counts.iter().map(|count| count.load(Relaxed));
        let buckets: Vec<_> = bounds.zip(counts).collect();
        let count = buckets.iter().map(|(_, count)| count).sum();
        DurationCounts { buckets, count, sum: Duration::from_micros(self.sum_micros.load(Relaxed)) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duration_counts_in_the_first_bucket_that_includes_it() {
        let histogram = DurationHistogram::default();
        for micros in [0, 500, 501, 10_000_001] {
            histogram.record(Duration::from_micros(micros));
        }
        let DurationCounts { mut buckets, count, sum } = histogram.counts();
        buckets.retain(|(_, count)| *count > 0);
        assert_eq!(buckets, [(0.0005, 2), (0.001, 1), (f64::INFINITY, 1)]);
        assert_eq!((count, sum), (4, Duration::from_micros(10_001_002)));
    }
}
