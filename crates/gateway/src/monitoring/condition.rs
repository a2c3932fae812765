//! The form of a health condition.

use super::catalogue::Metric;
use api::v1::HealthSeverity;
use i18n::{Message, Texts};

/// The definition of a health problem, which exists while a measured value is beyond a threshold.
pub(crate) struct Condition {
    /// The name of the condition, its alert and its runbook entry.
    pub name: &'static str,
    /// How urgent the problem is. No Prometheus alert is generated for the severity `Notice`.
    pub severity: HealthSeverity,
    /// Whether all nodes report the same value, so that it is one problem and not one per node.
    pub is_cluster_wide: bool,
    /// What is measured.
    pub measure: Measure,
    /// The values of the metric's label to which the condition applies; empty for all.
    pub subjects: &'static [&'static str],
    /// The values at which the condition holds.
    pub threshold: Threshold,
    /// How many seconds the condition must hold before its Prometheus alert fires. The node's own
    /// health check reports the condition immediately.
    pub pending_seconds: u64,
    /// Whether the health check logs the problem, because no other component does.
    pub needs_log_line: bool,
    /// How the measured value is displayed.
    pub unit: Unit,
    /// Formats the problem's description from the metric's label value and the formatted
    /// measurement.
    pub cause: fn(&str, &str) -> Texts<String>,
    /// The advice that tells the operator how to fix the problem.
    pub remedy: Message,
}

/// A number derived from metrics. A metric with a label yields one number for each label value.
#[derive(Clone, Copy)]
pub(crate) enum Measure {
    /// A gauge's value.
    Value(&'static Metric),
    /// The first gauge's value divided by the second gauge's value.
    Ratio(&'static Metric, &'static Metric),
    /// The seconds remaining until the timestamp that a gauge holds.
    TimeUntil(&'static Metric),
    /// A counter's increase during the last `HEALTH_WINDOW`.
    Increase(&'static Metric),
    /// The mean of a histogram's durations during the last `HEALTH_WINDOW`.
    Mean(&'static Metric),
    /// Whether a node responds. Only Prometheus and the CLI can measure it.
    Responds,
    /// Whether any node has a leader. Only Prometheus and the CLI can measure it.
    AnyHasLeader,
    /// Whether no node of a cluster responds, or it has no targets. Only Prometheus can measure it.
    ClusterAbsent,
    /// How many more members than targets a cluster has. Only Prometheus can measure it.
    UnscrapedMembers,
}

impl Measure {
    /// Returns the metric whose earlier values the measure needs, if any.
    pub const fn windowed_metric(self) -> Option<&'static Metric> {
        match self {
            Self::Increase(metric) | Self::Mean(metric) => Some(metric),
            _ => None,
        }
    }
}

/// A limit on a measure.
#[derive(Clone, Copy)]
pub(crate) enum Threshold {
    /// The condition holds above this value.
    Above(f64),
    /// The condition holds below this value.
    Below(f64),
}

/// The unit of a measure.
#[derive(Clone, Copy)]
pub(crate) enum Unit {
    /// A number of things.
    Count,
    /// A duration.
    Seconds,
    /// A size.
    Bytes,
    /// A fraction, where 1 means 100 %.
    Fraction,
}
