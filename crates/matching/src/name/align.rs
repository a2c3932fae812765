//! Pairs the words of two names.

use super::{Likeness, Name, Word};

/// Two words that agree, by their positions in their names.
#[derive(Clone, Copy)]
pub(crate) struct Pair {
    pub one: usize,
    pub other: usize,
    pub likeness: Likeness,
}

/// The words that two names share, and how many each has left.
pub(crate) struct Alignment {
    /// In the order of the first name.
    pub pairs: Vec<Pair>,
    pub only_in_one: usize,
    pub only_in_other: usize,
}

/// Pairs each word with at most one of the other name, the closest pairs first. "López López"
/// therefore does not agree with every López.
pub(crate) fn align(
    one: &Name,
    other: &Name,
    likeness: impl Fn(&Word, &Word) -> Option<Likeness>,
) -> Alignment {
    let mut candidates = Vec::new();
    for (one, word) in one.words.iter().enumerate() {
        for (other, other_word) in other.words.iter().enumerate() {
            let likeness = likeness(word, other_word);
            candidates.extend(likeness.map(|likeness| Pair { one, other, likeness }));
        }
    }
    // The longer word goes first, so that "mar" does not take the only word that fits "mari".
    candidates.sort_by_key(|pair| (pair.likeness, usize::MAX - one.words[pair.one].text.len()));
    let equal = candidates.partition_point(|pair| pair.likeness == Likeness::Equal);

    let mut pairing = Pairing {
        pairs: Vec::new(),
        is_free: [vec![true; one.words.len()], vec![true; other.words.len()]],
    };
    pairing.take(&candidates[..equal]);
    pairing.take_joined(one, other, 0);
    pairing.take_joined(other, one, 1);
    pairing.take(&candidates[equal..]);

    let Pairing { mut pairs, is_free } = pairing;
    pairs.sort_by_key(|pair| pair.one);
    let [only_in_one, only_in_other] = is_free.map(|all| all.iter().filter(|it| **it).count());
    Alignment { pairs, only_in_one, only_in_other }
}

impl Alignment {
    /// Counts the pairs with this likeness.
    pub fn count(&self, likeness: Likeness) -> usize {
        self.pairs.iter().filter(|pair| pair.likeness == likeness).count()
    }

    /// Whether the shared words are in another order, as in "José María" and "María José". Putting
    /// the surnames first only rotates a name, and does not count.
    pub fn is_reordered(&self) -> bool {
        let positions = self.pairs.iter().map(|pair| pair.other);
        let next = positions.clone().cycle().skip(1);
        positions.zip(next).filter(|(position, next)| next < position).count() > 1
    }
}

struct Pairing {
    pairs: Vec<Pair>,
    /// For each name, which of its words have no pair.
    is_free: [Vec<bool>; 2],
}

impl Pairing {
    fn take(&mut self, candidates: &[Pair]) {
        for &pair in candidates {
            if self.is_free[0][pair.one] && self.is_free[1][pair.other] {
                self.is_free[0][pair.one] = false;
                self.is_free[1][pair.other] = false;
                self.pairs.push(pair);
            }
        }
    }

    /// Pairs a word of `whole` with two of `split`, as "Marialuisa" with "María Luisa". `side` is
    /// the index of `whole` in `is_free`.
    fn take_joined(&mut self, whole: &Name, split: &Name, side: usize) {
        for (at, word) in whole.words.iter().enumerate() {
            for (first, parts) in split.words.windows(2).enumerate() {
                let are_free = self.is_free[side][at]
                    && self.is_free[1 - side][first..=first + 1] == [true, true];
                if !are_free || !word.joins(&parts[0], &parts[1]) {
                    continue;
                }

                self.is_free[side][at] = false;
                self.is_free[1 - side][first..=first + 1].fill(false);
                let [one, other] = if side == 0 { [at, first] } else { [first, at] };
                self.pairs.push(Pair { one, other, likeness: Likeness::Equal });
            }
        }
    }
}
