//! Small Bloom filters of names and values, with which a search skips most decryptions.

use crate::Name;
use crate::name::Word;
use std::hash::{DefaultHasher, Hash, Hasher};

/// A Bloom filter of the letter pairs in a name, or of whole values such as dates.
#[derive(Clone, Copy, Default)]
pub struct Signature(u128);

impl Signature {
    /// The most letter pairs that one typo breaks.
    pub(crate) const PAIRS_PER_TYPO: u32 = 2;

    /// Returns the signature of a name.
    #[must_use]
    pub fn of_name(name: &Name) -> Self {
        Self(name.words.iter().fold(0, |all, word| all | Self::of_word(word).0))
    }

    /// Returns the signature of values that each match only as a whole.
    #[must_use]
    pub fn of_values<T: Hash>(values: impl IntoIterator<Item = T>) -> Self {
        let mut bits = 0;
        for value in values {
            let mut hasher = DefaultHasher::new();
            value.hash(&mut hasher);
            for byte in &hasher.finish().to_le_bytes()[..4] {
                bits |= 1 << (byte % 128);
            }
        }
        Self(bits)
    }

    /// Whether `stored` may have all of this signature's values.
    #[must_use]
    pub const fn may_be_in(self, stored: Self) -> bool {
        self.missing_from(stored) == 0
    }

    /// The pairs are unordered, so that swapping two letters keeps theirs. Letters that may sound
    /// alike count as one.
    pub(crate) fn of_word(word: &Word) -> Self {
        let letters = word.text.chars().filter(|letter| *letter != 'h');
        let mut bits = 0;
        let mut previous = 0;
        for letter in letters.map(class).map(u32::from) {
            if letter != previous {
                let pair = previous.min(letter) << 16 ^ previous.max(letter);
                bits |= 1 << (pair.wrapping_mul(0x9e37_79b1) >> 25);
            }
            previous = letter;
        }
        Self(bits)
    }

    /// Whether `other` has at least half of its bits.
    pub(crate) const fn is_half_in(self, other: Self) -> bool {
        2 * self.missing_from(other) <= self.0.count_ones()
    }

    /// Returns how many of its bits `other` lacks.
    pub(crate) const fn missing_from(self, other: Self) -> u32 {
        (self.0 & !other.0).count_ones()
    }
}

const fn class(letter: char) -> char {
    match letter {
        'v' => 'b',
        'c' | 'k' | 'q' | 'z' => 's',
        'g' => 'j',
        'y' => 'i',
        other => other,
    }
}
