//! A seeded, integer-only RNG that gives the same values on every machine.

use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

/// A deterministic random stream. `ChaCha8` is fully specified and the sampling methods are
/// implemented here, so neither the platform nor a library update changes the generated data.
#[derive(Clone, Debug)]
pub struct SeededRng(ChaCha8Rng);

impl SeededRng {
    /// Creates the random stream numbered `stream` for this seed. Streams with different numbers
    /// are independent.
    #[must_use]
    pub fn new(seed: u64, stream: u64) -> Self {
        let mut bytes = [0; 32];
        bytes[..8].copy_from_slice(&seed.to_le_bytes());
        let mut source = ChaCha8Rng::from_seed(bytes);
        source.set_stream(stream);
        Self(source)
    }

    /// Returns a number below `bound`, or 0 if `bound` is 0. It scales a random `u32` by
    /// multiplication, which has a relative bias below `bound` / 2^32.
    pub fn below(&mut self, bound: u32) -> u32 {
        let scaled = u64::from(self.0.next_u32()) * u64::from(bound);
        u32::try_from(scaled >> 32).unwrap_or(0)
    }

    /// Returns a number from `min` to `max`, inclusive.
    pub fn between(&mut self, min: u32, max: u32) -> u32 {
        min + self.below(max.saturating_sub(min).saturating_add(1))
    }

    /// Returns a number within `max_offset` of zero, with a triangular distribution.
    pub fn random_offset(&mut self, max_offset: u32) -> i32 {
        let first = self.below(max_offset + 1);
        let other = self.below(max_offset + 1);
        i32::try_from(first).unwrap_or(0) - i32::try_from(other).unwrap_or(0)
    }

    /// Returns true with a probability of `percent` %.
    pub fn percent_chance(&mut self, percent: u32) -> bool {
        self.below(100) < percent
    }

    /// Picks an element uniformly. The slice must not be empty.
    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        let index = self.below(u32::try_from(items.len()).unwrap_or(u32::MAX));
        &items[index as usize]
    }

    /// Picks an index with probability proportional to its weight. Returns 0 if all weights are
    /// zero.
    pub fn weighted_index(&mut self, weights: impl Iterator<Item = u32> + Clone) -> usize {
        let mut remaining = self.below(weights.clone().sum());
        for (index, weight) in weights.enumerate() {
            if remaining < weight {
                return index;
            }
            remaining -= weight;
        }
        0
    }

    /// Returns 128 random bits, never all zero.
    pub fn nonzero_u128(&mut self) -> u128 {
        (u128::from(self.0.next_u64()) << 64 | u128::from(self.0.next_u64())).max(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn output_for_a_seed_is_stable() {
        let mut rng = SeededRng::new(42, 7);
        let values: Vec<u32> = (0..6).map(|_| rng.below(1_000)).collect();
        assert_eq!(values, EXPECTED_OUTPUT);
        let mut other = SeededRng::new(42, 8);
        let others: Vec<u32> = (0..6).map(|_| other.below(1_000)).collect();
        assert_ne!(others, values);
    }

    const EXPECTED_OUTPUT: [u32; 6] = [634, 185, 810, 580, 397, 945];

    #[test]
    fn values_stay_within_their_bounds() {
        let mut rng = SeededRng::new(1, 1);
        let mut seen = [false; 3];
        for _ in 0..1_000 {
            assert!((5..=7).contains(&rng.between(5, 7)));
            assert!(rng.random_offset(10).abs() <= 10);
            assert_eq!(rng.weighted_index([0, 5, 0].into_iter()), 1);
            seen[*rng.pick(&[0, 1, 2])] = true;
            assert_ne!(rng.nonzero_u128(), 0);
        }
        assert_eq!(seen, [true; 3]);
        assert_eq!(rng.below(0), 0);
        assert_eq!(rng.weighted_index([0, 0].into_iter()), 0);
        assert!(!rng.percent_chance(0) && rng.percent_chance(100));
    }
}
