//! The counts and latencies of a measurement, printed as one line of JSON.

use client::{reason_of, settles};
use hdrhistogram::Histogram;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use tonic::{Response, Status};

/// Highest latency that the histogram tracks, in microseconds: one minute.
const LATENCY_MICROS_MAX: u64 = 60_000_000;

/// The counts and latencies of one measurement.
#[derive(Clone, Debug)]
pub struct Measure {
    /// Number of acknowledged operations. Each is a separate command.
    pub operations: u64,
    /// Number of those operations that were bookings (or reports, in that benchmark). The rest are
    /// cancellations.
    pub counted: u64,
    /// Number of operations that the ledger rejected.
    pub refused: u64,
    /// Number of operations that got no response or were deferred.
    pub failed: u64,
    /// Number of failed calls, by error reason or status code.
    failures: BTreeMap<String, u64>,
    /// Elapsed time.
    pub took: Duration,
    latency: Histogram<u64>,
}

impl Measure {
    /// Creates an empty measurement.
    #[must_use]
    pub fn new() -> Self {
        let latency =
            Histogram::new_with_max(LATENCY_MICROS_MAX, 3).expect("the histogram bounds are valid");
        let took = Duration::ZERO;
        Self {
            operations: 0,
            counted: 0,
            refused: 0,
            failed: 0,
            failures: BTreeMap::new(),
            took,
            latency,
        }
    }

    /// Records the latency of a call or message.
    pub fn answered(&mut self, after: Duration) {
        let micros = u64::try_from(after.as_micros()).unwrap_or(LATENCY_MICROS_MAX);
        self.latency.saturating_record(micros);
    }

    /// Counts a call that was sent at `asked`, and returns its response if it succeeded.
    pub fn count<T>(&mut self, asked: Instant, answer: Result<Response<T>, Status>) -> Option<T> {
        let answer = answer.inspect_err(|status| self.count_error(status)).ok()?;
        self.answered(asked.elapsed());
        self.operations += 1;
        self.counted += 1;
        Some(answer.into_inner())
    }

    /// Counts a call that was rejected or failed.
    pub fn count_error(&mut self, status: &Status) {
        let reason = reason_of(status);
        if reason.is_some_and(settles) {
            self.refused += 1;
        } else {
            let name =
                reason.map_or_else(|| format!("{:?}", status.code()), |why| format!("{why:?}"));
            *self.failures.entry(name).or_default() += 1;
            self.failed += 1;
        }
    }

    /// Adds a later measurement. The durations are summed.
    pub fn then(&mut self, later: &Self) {
        let took = self.took + later.took;
        self.add(later);
        self.took = took;
    }

    /// Adds a concurrent measurement. The longer duration is kept.
    pub fn add(&mut self, other: &Self) {
        self.operations += other.operations;
        self.counted += other.counted;
        self.refused += other.refused;
        self.failed += other.failed;
        for (why, count) in &other.failures {
            *self.failures.entry(why.clone()).or_default() += count;
        }
        self.took = self.took.max(other.took);
        // This can fail only if the bounds differ, and they are equal.
        let _ = self.latency.add(&other.latency);
    }

    /// Returns bookings or reports per second.
    #[must_use]
    pub fn rate(&self) -> f64 {
        per_second(self.counted, self.took)
    }

    /// Returns this rate divided by another's, rounded to three decimals.
    #[must_use]
    pub fn ratio_to(&self, other: &Self) -> f64 {
        (self.rate() / other.rate().max(1.0) * 1_000.0).round() / 1_000.0
    }

    /// Returns the JSON result. `what` is the measurement's name.
    #[must_use]
    pub fn line(&self, what: &str, parameters: &Value) -> Value {
        let at = |quantile| self.latency.value_at_quantile(quantile);
        json!({
            "measurement": what,
            "parameters": parameters,
            "per_second": whole(self.rate()),
            "counted": self.counted,
            "operations": self.operations,
            "operations_per_second": whole(per_second(self.operations, self.took)),
            "refused": self.refused,
            "failed": self.failed,
            "failures": self.failures,
            "seconds": self.took.as_secs_f64(),
            "latency_micros": {
                "p50": at(0.5), "p90": at(0.9), "p99": at(0.99), "p999": at(0.999),
                "max": self.latency.max(),
            },
        })
    }
}

fn per_second(count: u64, took: Duration) -> f64 {
    let seconds = took.as_secs_f64();
    if seconds <= 0.0 {
        return 0.0;
    }
    #[allow(clippy::cast_precision_loss, reason = "a rate is shown with few digits")]
    let rate = count as f64 / seconds;
    rate
}

fn whole(rate: f64) -> Value {
    json!(rate.round())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merged_measurements_sum_counts_and_rates() {
        let mut all = Measure::new();
        for worker in 1..=4 {
            let mut one = Measure { operations: 100, counted: 50, ..Measure::new() };
            one.took = Duration::from_millis(500 * worker);
            one.answered(Duration::from_millis(worker));
            all.add(&one);
        }
        let line = all.line("unary", &json!({ "in_flight": 4 }));
        assert_eq!(line["per_second"], 100.0);
        assert_eq!(line["operations_per_second"], 200.0);
        assert_eq!(line["counted"], 200);
        let max = line["latency_micros"]["max"].as_u64().expect("a number");
        assert!((4_000..4_010).contains(&max), "{line}");
        assert!(Measure::new().rate().abs() < f64::EPSILON);
        let half = Measure { counted: 100, took: Duration::from_secs(2), ..Measure::new() };
        assert!((half.ratio_to(&all) - 0.5).abs() < f64::EPSILON);
        all.then(&half);
        assert_eq!((all.counted, all.took), (300, Duration::from_secs(4)));
    }
}
