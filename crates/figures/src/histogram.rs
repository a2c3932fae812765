//! Histograms that add up exactly. Values below 256 have their own bucket, and larger ones are
//! rounded down by less than 1%.
//!
//! Days store histograms rather than percentiles, because percentiles cannot be added up.

const SIGNIFICANT_BITS: u32 = 8;
const BUCKETS_PER_DOUBLING: u32 = 1 << (SIGNIFICANT_BITS - 1);

/// Returns the bucket that holds a value.
pub fn bucket_of(value: u64) -> u16 {
    let value = u32::try_from(value).unwrap_or(u32::MAX);
    let shift = (u32::BITS - value.leading_zeros()).saturating_sub(SIGNIFICANT_BITS);
    (shift * BUCKETS_PER_DOUBLING + (value >> shift)) as u16
}

fn lowest_value(bucket: u32) -> u32 {
    let shift = (bucket / BUCKETS_PER_DOUBLING).saturating_sub(1);
    (bucket - shift * BUCKETS_PER_DOUBLING) << shift
}

/// A count per bucket. It is negative where a period has a correction but not the mistake, and then
/// reads as zero.
#[derive(Clone, Debug, Default)]
pub struct Histogram(Vec<i64>);

impl Histogram {
    pub fn add(&mut self, bucket: usize, count: i64) {
        if self.0.len() <= bucket {
            self.0.resize(bucket + 1, 0);
        }
        self.0[bucket] += count;
    }

    pub fn merge(&mut self, other: &Self) {
        for (bucket, count) in other.0.iter().enumerate().rev() {
            self.add(bucket, *count);
        }
    }

    fn counts(&self) -> impl Iterator<Item = u64> {
        self.0.iter().map(|count| u64::try_from(*count).unwrap_or(0))
    }

    pub fn count(&self) -> u64 {
        self.counts().sum()
    }

    /// Returns a percentile by the nearest-rank method, or `None` if there are no values.
    pub fn percentile(&self, percent: u64) -> Option<u32> {
        let rank = (self.count() * percent).div_ceil(100).max(1);
        let mut seen = 0;
        let bucket = self.counts().position(|count| {
            seen += count;
            seen >= rank
        })?;
        Some(lowest_value(bucket as u32))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounding_is_downward_and_below_one_percent() {
        for value in (0..70_000).chain([u32::MAX]) {
            let error = value - lowest_value(bucket_of(value.into()).into());
            let error_max = if value < 256 { 0 } else { value / 100 };
            assert!(error <= error_max, "{value}");
        }
    }
}
