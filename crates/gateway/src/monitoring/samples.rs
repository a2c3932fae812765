//! The values of metrics at one time, and their encoding for Prometheus.

use super::catalogue::{Metric, SECTIONS};
use crate::limits::{SAMPLE_CACHE_AGE_MAX, SAMPLE_CACHE_AGE_MIN, SAMPLE_CACHE_COST_FACTOR};
use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, NoLabelSet, prometheus_text};
use prometheus_client::metrics::MetricType;
use prometheus_client::registry::Registry;
use replica::{DurationCounts, Instant};
use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;
use workers::Executor;

/// The current values of metrics: each metric's series, keyed by the metric's name.
#[derive(Clone, Debug, Default)]
pub(crate) struct Samples(BTreeMap<&'static str, Vec<Series>>);

/// A metric's value for one combination of labels.
#[derive(Clone, Debug)]
pub(crate) struct Series {
    /// The values of the metric's labels, in their order.
    pub labels: Vec<String>,
    /// The value.
    pub value: Value,
    /// Extra text, such as an error message, that a health check adds to its description of a
    /// problem. It is not exported to Prometheus.
    pub detail: String,
}

/// The value of a series.
#[derive(Clone, Debug)]
pub(crate) enum Value {
    /// The value of a counter or a gauge.
    Number(f64),
    /// The value of a histogram.
    Durations(DurationCounts),
}

macro_rules! value_from {
    ($($source:ty => |$value:ident| $converted:expr;)*) => { $(
        impl From<$source> for Value {
            fn from($value: $source) -> Self {
                $converted
            }
        }
    )* };
}

value_from! {
    f64 => |number| Self::Number(number);
    u32 => |number| Self::Number(number.into());
    u64 => |number| Self::Number(number as f64);
    usize => |number| Self::Number(number as f64);
    bool => |flag| Self::Number(u8::from(flag).into());
    Duration => |duration| Self::Number(duration.as_secs_f64());
    DurationCounts => |counts| Self::Durations(counts);
}

impl Samples {
    /// Sets a metric that has no labels.
    pub fn set(&mut self, metric: &Metric, value: impl Into<Value>) {
        self.add(metric, &[], value);
    }

    /// Sets a metric that has no labels, if its value is known.
    pub fn set_if_known(&mut self, metric: &Metric, value: Option<impl Into<Value>>) {
        if let Some(value) = value {
            self.set(metric, value);
        }
    }

    /// Adds a series and returns it.
    pub fn add(
        &mut self,
        metric: &Metric,
        labels: &[&str],
        value: impl Into<Value>,
    ) -> &mut Series {
        assert_eq!(labels.len(), metric.labels.len(), "{}", metric.name);
        let labels = labels.iter().map(ToString::to_string).collect();
        let series = Series { labels, value: value.into(), detail: String::new() };
        self.0.entry(metric.name).or_default().push_mut(series)
    }

    /// Adds the metrics of `other`.
    pub fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    /// Returns a metric's series.
    pub fn series(&self, metric: &Metric) -> &[Series] {
        self.0.get(metric.name).map_or(&[], Vec::as_slice)
    }

    /// Returns a copy with only these metrics.
    pub fn only<'a>(&self, metrics: impl Iterator<Item = &'a Metric>) -> Self {
        Self(metrics.map(|metric| (metric.name, self.series(metric).to_vec())).collect())
    }

    /// Encodes the samples in the Prometheus text format.
    pub fn into_text(self) -> String {
        let mut registry = Registry::default();
        let mut text = String::new();
        registry.register_collector(Box::new(self));
        prometheus_text::encode(&mut text, &registry).expect("writing to a String cannot fail");
        text
    }
}

impl Collector for Samples {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let metrics = SECTIONS.iter().flat_map(|(_, metrics)| metrics.iter());
        for metric in metrics.filter(|metric| !self.series(metric).is_empty()) {
            // The encoder appends this suffix to the name of a counter.
            let name = metric.name.trim_end_matches("_total");
            let mut family = encoder.encode_descriptor(name, metric.help, None, metric.kind)?;
            for series in self.series(metric) {
                let values = series.labels.iter().map(String::as_str);
                let labels: Vec<_> = metric.labels.iter().copied().zip(values).collect();
                let mut encoder = family.encode_family(&labels)?;
                match (&series.value, metric.kind) {
                    (Value::Number(number), MetricType::Counter) => {
                        encoder.encode_counter::<NoLabelSet, _, f64>(number, None)?;
                    }
                    (Value::Number(number), _) => encoder.encode_gauge(number)?,
                    (Value::Durations(DurationCounts { buckets, count, sum }), _) => {
                        let sum = sum.as_secs_f64();
                        encoder.encode_histogram::<NoLabelSet>(sum, *count, buckets, None)?;
                    }
                }
            }
        }
        Ok(())
    }
}

/// Samples that are costly to take, with the time until which they are reused.
#[derive(Default)]
pub(crate) struct SampleCache(tokio::sync::Mutex<Option<(Instant, Samples)>>);

impl SampleCache {
    /// Returns the cached samples, or calls `measure` on the blocking pool if they have expired.
    /// The longer `measure` takes, the longer its result is cached, which bounds its CPU use at any
    /// scrape rate.
    pub async fn get(&self, measure: impl FnOnce() -> Samples + Send + 'static) -> Samples {
        let mut cached = self.0.lock().await;
        let start = Instant::now();
        if let Some((_, samples)) = cached.as_ref().filter(|(expiry, _)| start < *expiry) {
            return samples.clone();
        }
        let samples = Executor::BlockingPool.run(measure).await;
        let age_max = start.elapsed() * SAMPLE_CACHE_COST_FACTOR;
        let expiry = Instant::now() + age_max.clamp(SAMPLE_CACHE_AGE_MIN, SAMPLE_CACHE_AGE_MAX);
        *cached = Some((expiry, samples.clone()));
        samples
    }
}
