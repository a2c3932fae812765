//! The counts and latencies of a measurement, printed as one line of JSON.

use api::v1::ErrorReason;
use client::{is_final, is_retryable, reason_of};
use hdrhistogram::Histogram;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use tonic::{Response, Status};

/// Highest latency that the histogram tracks, in microseconds: one minute.
const LATENCY_MICROS_MAX: u64 = 60_000_000;

/// The counts and latencies of one measurement.
#[derive(Clone, Debug)]
pub struct Measurement {
    /// Number of acknowledged operations. Each is a separate command.
    pub operations: u64,
    /// Number of acknowledged operations that count towards the rate: bookings, or reports in the
    /// report benchmark. Cancellations are not included.
    pub counted_for_rate: u64,
    /// Number of operations that the ledger rejected.
    pub rejected: u64,
    /// Number of operations that got no response, or that the server asked to retry later.
    pub failed: u64,
    /// Number of failed calls, by error reason or status code.
    failures_by_reason: BTreeMap<String, u64>,
    /// Number of rejected calls, by error reason.
    rejections_by_reason: BTreeMap<String, u64>,
    /// Elapsed time.
    pub elapsed: Duration,
    latency: Histogram<u64>,
}

impl Measurement {
    /// Creates an empty measurement.
    #[must_use]
    pub fn new() -> Self {
        let latency =
            Histogram::new_with_max(LATENCY_MICROS_MAX, 3).expect("the histogram bounds are valid");
        Self {
            operations: 0,
            counted_for_rate: 0,
            rejected: 0,
            failed: 0,
            failures_by_reason: BTreeMap::new(),
            rejections_by_reason: BTreeMap::new(),
            elapsed: Duration::ZERO,
            latency,
        }
    }

    /// Records the latency of a call or message.
    pub fn record_latency(&mut self, latency: Duration) {
        let micros = u64::try_from(latency.as_micros()).unwrap_or(LATENCY_MICROS_MAX);
        self.latency.saturating_record(micros);
    }

    /// Counts a successful call and records its latency.
    pub fn record_success(&mut self, sent_at: Instant) {
        self.record_latency(sent_at.elapsed());
        self.operations += 1;
        self.counted_for_rate += 1;
    }

    /// Counts a call that was sent at `sent_at`, and returns its response if it succeeded.
    pub fn record_call<T>(
        &mut self,
        sent_at: Instant,
        response: Result<Response<T>, Status>,
    ) -> Option<T> {
        let response = response.inspect_err(|status| self.count_error(status)).ok()?;
        self.record_success(sent_at);
        Some(response.into_inner())
    }

    /// Counts a call that was rejected or failed.
    pub fn count_error(&mut self, status: &Status) {
        let reason = reason_of(status);
        if let Some(reason) = reason.filter(|reason| is_final(*reason)) {
            *self.rejections_by_reason.entry(format!("{reason:?}")).or_default() += 1;
            self.rejected += 1;
        } else {
            let name =
                reason.map_or_else(|| format!("{:?}", status.code()), |cause| format!("{cause:?}"));
            *self.failures_by_reason.entry(name).or_default() += 1;
            self.failed += 1;
        }
    }

    /// Counts one operation of a stream, and returns whether it succeeded.
    pub fn count_outcome(&mut self, reason: ErrorReason) -> bool {
        match reason {
            ErrorReason::Unspecified => self.operations += 1,
            _ if is_retryable(reason) => self.failed += 1,
            _ => self.rejected += 1,
        }
        reason == ErrorReason::Unspecified
    }

    /// Adds the counts of a measurement that ran after this one, and sums the two durations.
    pub fn append(&mut self, later: &Self) {
        let elapsed = self.elapsed + later.elapsed;
        self.merge(later);
        self.elapsed = elapsed;
    }

    /// Adds the counts of a measurement that ran at the same time as this one, and keeps the longer
    /// of the two durations.
    pub fn merge(&mut self, other: &Self) {
        self.operations += other.operations;
        self.counted_for_rate += other.counted_for_rate;
        self.rejected += other.rejected;
        self.failed += other.failed;
        for (cause, count) in &other.failures_by_reason {
            *self.failures_by_reason.entry(cause.clone()).or_default() += count;
        }
        for (reason, count) in &other.rejections_by_reason {
            *self.rejections_by_reason.entry(reason.clone()).or_default() += count;
        }
        self.elapsed = self.elapsed.max(other.elapsed);
        // Adding histograms fails only if their bounds differ, and all measurements use the same
        // bounds.
        let _ = self.latency.add(&other.latency);
    }

    /// Returns bookings or reports per second.
    #[must_use]
    pub fn rate(&self) -> f64 {
        per_second(self.counted_for_rate, self.elapsed)
    }

    /// Returns the calls per second that were sent, whatever their outcome.
    #[must_use]
    pub fn sent_per_second(&self) -> f64 {
        let failed: u64 = self.failures_by_reason.values().sum();
        per_second(self.operations + self.rejected + failed, self.elapsed)
    }

    /// Returns this rate divided by another's, rounded to three decimals.
    #[must_use]
    pub fn ratio_to(&self, other: &Self) -> f64 {
        (self.rate() / other.rate().max(1.0) * 1_000.0).round() / 1_000.0
    }

    /// Returns the counts and latencies as JSON, labelled with the measurement's `name` and
    /// `parameters`.
    #[must_use]
    pub fn to_json(&self, name: &str, parameters: &Value) -> Value {
        let quantile_micros = |quantile| self.latency.value_at_quantile(quantile);
        json!({
            "measurement": name,
            "parameters": parameters,
            "per_second": self.rate().round(),
            "counted": self.counted_for_rate,
            "operations": self.operations,
            "operations_per_second": per_second(self.operations, self.elapsed).round(),
            "refused": self.rejected,
            "rejections": self.rejections_by_reason,
            "failed": self.failed,
            "failures": self.failures_by_reason,
            "seconds": self.elapsed.as_secs_f64(),
            "latency_micros": {
                "p50": quantile_micros(0.5), "p90": quantile_micros(0.9),
                "p99": quantile_micros(0.99), "p999": quantile_micros(0.999),
                "max": self.latency.max(),
            },
        })
    }
}

fn per_second(count: u64, elapsed: Duration) -> f64 {
    let seconds = elapsed.as_secs_f64();
    if seconds > 0.0 { count as f64 / seconds } else { 0.0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merged_measurements_sum_counts_and_rates() {
        let mut total = Measurement::new();
        for worker in 1..=4 {
            let mut single =
                Measurement { operations: 100, counted_for_rate: 50, ..Measurement::new() };
            single.elapsed = Duration::from_millis(500 * worker);
            single.record_latency(Duration::from_millis(worker));
            single.rejections_by_reason.insert("Taken".to_owned(), 2);
            total.merge(&single);
        }
        let report = total.to_json("unary", &json!({ "in_flight": 4 }));
        assert_eq!(report["per_second"], 100.0);
        assert_eq!(report["operations_per_second"], 200.0);
        assert_eq!(report["counted"], 200);
        assert_eq!(report["rejections"], json!({ "Taken": 8 }));
        let max = report["latency_micros"]["max"].as_u64().expect("a number");
        assert!((4_000..4_010).contains(&max), "{report}");
        assert!(Measurement::new().rate().abs() < f64::EPSILON);
        let half = Measurement {
            counted_for_rate: 100,
            elapsed: Duration::from_secs(2),
            ..Measurement::new()
        };
        assert!((half.ratio_to(&total) - 0.5).abs() < f64::EPSILON);
        total.append(&half);
        assert_eq!((total.counted_for_rate, total.elapsed), (300, Duration::from_secs(4)));
    }
}
