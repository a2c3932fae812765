//! Evaluates the health conditions against a node's current metrics, in the same way as Prometheus
//! evaluates the alert rules.

use super::catalogue::Metric;
use super::condition::{Condition, Measure, Threshold, Unit};
use super::conditions::CONDITIONS;
use super::samples::{Samples, Series, Value};
use crate::limits::HEALTH_DETAIL_CHARS_MAX;
use api::v1;
use i18n::Language;
use ledger::model::Moment;
use prost::Message;
use replica::NodeId;

/// The problems that a health check found on one node. Nodes gossip these reports to each other.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Report {
    /// One entry for each health condition and metric label value that is beyond its threshold.
    #[prost(message, repeated, tag = "1")]
    pub breaches: Vec<Breach>,
}

/// A failed health check: a measured value that is beyond its condition's threshold.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Breach {
    /// The condition's name.
    #[prost(string, tag = "1")]
    pub condition: String,
    /// The value of the metric's label; empty if it has none.
    #[prost(string, tag = "2")]
    pub subject: String,
    /// The measured value.
    #[prost(double, tag = "3")]
    pub value: f64,
    /// Further information, such as an error; may be empty.
    #[prost(string, tag = "4")]
    pub detail: String,
}

impl Report {
    /// Evaluates all health conditions. `earlier` holds the counter values from the start of the
    /// last `HEALTH_WINDOW`.
    pub fn evaluate(samples: &Samples, earlier: &Samples, now: Moment) -> Self {
        let mut breaches = Vec::new();
        for condition in CONDITIONS {
            for (series, value) in measure(condition.measure, samples, earlier, now) {
                let subject = series.labels.first().map_or("", String::as_str);
                if is_breached(condition, subject, value) {
                    breaches.push(Breach {
                        condition: condition.name.to_owned(),
                        subject: subject.to_owned(),
                        value,
                        detail: series.detail.chars().take(HEALTH_DETAIL_CHARS_MAX).collect(),
                    });
                }
            }
        }
        Self { breaches }
    }

    /// Returns each failed check with the definition of its condition. Skips conditions that this
    /// release does not know, which a newer peer may report.
    pub fn known_breaches(&self) -> impl Iterator<Item = (&'static Condition, &Breach)> {
        self.breaches.iter().filter_map(|breach| {
            Some((CONDITIONS.iter().find(|known| known.name == breach.condition)?, breach))
        })
    }

    /// Returns the report without the cluster-wide conditions, which every node checks itself.
    pub fn to_peer_report(&self) -> Self {
        let own = self.known_breaches().filter(|(condition, _)| !condition.is_cluster_wide);
        Self { breaches: own.map(|(_, breach)| breach.clone()).collect() }
    }

    /// Describes the breaches as problems of `node`.
    pub fn problems(&self, node: NodeId, language: Language) -> Vec<v1::HealthProblem> {
        let describe = |(condition, breach): (&Condition, &Breach)| v1::HealthProblem {
            condition: breach.condition.clone(),
            severity: condition.severity.into(),
            node_id: (!condition.is_cluster_wide).then_some(node.0),
            subject: breach.subject.clone(),
            cause: breach.cause(condition, language),
            remedy: condition.remedy.into_language(language).to_owned(),
        };
        self.known_breaches().map(describe).collect()
    }
}

impl Breach {
    /// Describes what is wrong.
    pub fn cause(&self, condition: &Condition, language: Language) -> String {
        let value = format_value(self.value, condition.unit);
        let cause = (condition.cause)(&self.subject, &value).into_language(language);
        if self.detail.is_empty() { cause } else { format!("{cause} ({})", self.detail) }
    }
}

fn is_breached(condition: &Condition, subject: &str, value: f64) -> bool {
    let applies = condition.subjects.is_empty() || condition.subjects.contains(&subject);
    applies
        && match condition.threshold {
            Threshold::Above(limit) => value > limit,
            Threshold::Below(limit) => value < limit,
        }
}

/// Applies `measure` to each series of its metric, and returns the series with their results.
fn measure<'a>(
    measure: Measure,
    samples: &'a Samples,
    earlier: &Samples,
    now: Moment,
) -> Vec<(&'a Series, f64)> {
    let for_each = |metric: &Metric, value: &dyn Fn(&Series) -> f64| {
        samples.series(metric).iter().map(|series| (series, value(series))).collect()
    };
    let increase = |metric: &Metric, series: &Series| {
        let before = earlier.series(metric).iter().find(|before| before.labels == series.labels);
        let (sum, count) = sum_and_count(series);
        let before = before.map_or((0.0, 0.0), sum_and_count);
        (sum - before.0, count - before.1)
    };
    // Dividing by zero or by a missing value yields NaN, which never crosses a threshold.
    match measure {
        Measure::Value(metric) => for_each(metric, &|series| sum_and_count(series).0),
        Measure::Ratio(part, whole) => {
            let whole =
                samples.series(whole).first().map_or(f64::NAN, |series| sum_and_count(series).0);
            for_each(part, &|series| sum_and_count(series).0 / whole)
        }
        Measure::TimeUntil(metric) => {
            for_each(metric, &|series| sum_and_count(series).0 - now.seconds() as f64)
        }
        Measure::Increase(metric) => for_each(metric, &|series| increase(metric, series).0),
        Measure::Mean(metric) => for_each(metric, &|series| {
            let (sum, count) = increase(metric, series);
            sum / count
        }),
        Measure::Responds
        | Measure::AnyHasLeader
        | Measure::ClusterAbsent
        | Measure::UnscrapedMembers => Vec::new(),
    }
}

/// Returns a histogram's sum and count. For a counter or gauge, returns its value and a count of 1.
fn sum_and_count(series: &Series) -> (f64, f64) {
    match &series.value {
        Value::Number(number) => (*number, 1.0),
        Value::Durations(counts) => (counts.sum.as_secs_f64(), counts.count as f64),
    }
}

/// Formats a value with a unit symbol that is the same in every language.
fn format_value(value: f64, unit: Unit) -> String {
    let (divisor, symbol) = match unit {
        Unit::Count => (1.0, ""),
        Unit::Fraction => (0.01, " %"),
        Unit::Bytes => (1_048_576.0, " MiB"),
        Unit::Seconds => match value.abs() {
            ..2.0 => (0.001, " ms"),
            ..120.0 => (1.0, " s"),
            ..7_200.0 => (60.0, " min"),
            ..172_800.0 => (3_600.0, " h"),
            _ => (86_400.0, " d"),
        },
    };
    format!("{:.0}{symbol}", value / divisor)
}
