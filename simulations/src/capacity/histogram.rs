//! An exact histogram, so that quantiles are exact even after groups are merged.

use std::collections::BTreeMap;

/// The number of occurrences of each integer value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Histogram(BTreeMap<u32, u64>);

impl Histogram {
    /// Records a value.
    pub fn add(&mut self, number: u32) {
        *self.0.entry(number).or_default() += 1;
    }

    /// Adds all values of another histogram.
    pub fn merge(&mut self, other: &Self) {
        for (number, count) in &other.0 {
            *self.0.entry(*number).or_default() += count;
        }
    }

    /// Returns the number of recorded values.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.0.values().sum()
    }

    /// Returns the nearest-rank quantile, given in thousandths, or `None` if empty.
    #[must_use]
    pub fn quantile(&self, permille: u64) -> Option<u32> {
        let rank = (self.count() * permille).div_ceil(1_000).max(1);
        let mut seen = 0;
        self.0.iter().find_map(|(number, count)| {
            seen += count;
            (seen >= rank).then_some(*number)
        })
    }

    /// Returns the mean, rounded down, or `None` if empty.
    #[must_use]
    pub fn mean(&self) -> Option<u64> {
        let sum: u64 = self.0.iter().map(|(number, count)| u64::from(*number) * count).sum();
        sum.checked_div(self.count())
    }

    /// Returns the values in order, each with its cumulative count.
    pub fn cumulative(&self) -> impl Iterator<Item = (u32, u64)> + '_ {
        self.0.iter().scan(0, |seen, (number, count)| {
            *seen += count;
            Some((*number, *seen))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantiles_match_a_sorted_list() {
        let mut histogram = Histogram::default();
        assert_eq!((histogram.quantile(500), histogram.mean()), (None, None));
        for number in [9, 1, 5, 5, 7, 3, 100, 2, 8, 4] {
            histogram.add(number);
        }
        // The sorted values are 1 2 3 4 5 5 7 8 9 100.
        for (permille, expected) in [(0, 1), (100, 1), (500, 5), (600, 5), (601, 7), (900, 9)] {
            assert_eq!(histogram.quantile(permille), Some(expected), "{permille}");
        }
        assert_eq!((histogram.quantile(1_000), histogram.mean()), (Some(100), Some(14)));
        let mut double = histogram.clone();
        double.merge(&histogram);
        assert_eq!((double.count(), double.quantile(900)), (20, Some(9)));
        assert_eq!(double.cumulative().last(), Some((100, 20)));
    }
}
