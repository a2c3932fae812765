//! How numbers are spread: counted one by one, so that quantiles are exact and sums of groups too.

use std::collections::BTreeMap;

/// Whole numbers with how often each was seen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spread(BTreeMap<u32, u64>);

impl Spread {
    /// One more of this number.
    pub fn add(&mut self, number: u32) {
        *self.0.entry(number).or_default() += 1;
    }

    /// All of another's too.
    pub fn merge(&mut self, other: &Self) {
        for (number, count) in &other.0 {
            *self.0.entry(*number).or_default() += count;
        }
    }

    /// How many were seen.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.0.values().sum()
    }

    /// The least number that so many in a thousand do not exceed; none when none was seen.
    #[must_use]
    pub fn quantile(&self, permille: u64) -> Option<u32> {
        let wanted = (self.count() * permille).div_ceil(1_000).max(1);
        let mut seen = 0;
        self.0.iter().find_map(|(number, count)| {
            seen += count;
            (seen >= wanted).then_some(*number)
        })
    }

    /// The mean, rounded down; none when none was seen.
    #[must_use]
    pub fn mean(&self) -> Option<u64> {
        let sum: u64 = self.0.iter().map(|(number, count)| u64::from(*number) * count).sum();
        sum.checked_div(self.count())
    }

    /// The numbers in order, each with how many did not exceed it.
    pub fn cumulated(&self) -> impl Iterator<Item = (u32, u64)> + '_ {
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
    fn quantiles_are_those_of_a_sorted_list() {
        let mut spread = Spread::default();
        assert_eq!((spread.quantile(500), spread.mean()), (None, None));
        for number in [9, 1, 5, 5, 7, 3, 100, 2, 8, 4] {
            spread.add(number);
        }
        // 1 2 3 4 5 5 7 8 9 100
        for (permille, expected) in [(0, 1), (100, 1), (500, 5), (600, 5), (601, 7), (900, 9)] {
            assert_eq!(spread.quantile(permille), Some(expected), "{permille}");
        }
        assert_eq!((spread.quantile(1_000), spread.mean()), (Some(100), Some(14)));
        let mut double = spread.clone();
        double.merge(&spread);
        assert_eq!((double.count(), double.quantile(900)), (20, Some(9)));
        assert_eq!(double.cumulated().last(), Some((100, 20)));
    }
}
