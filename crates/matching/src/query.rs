//! Ranks stored names by what a receptionist types in a search.

use crate::name::{Likeness, Word, align};
use crate::{Name, Signature};

/// In a search, a shorter word is one typo away from too many names.
const TYPO_LETTERS_MIN: usize = 4;
/// The Jaro-Winkler similarity from which a word may be a badly mistyped one.
const GARBLED_SIMILARITY_MIN: f64 = 0.8;

/// The words of a search.
#[derive(Clone, Default)]
pub struct NameQuery {
    name: Name,
    signature: Signature,
    /// Each word's signature, and how many of its letter pairs a typo may break.
    words: Vec<(Signature, u32)>,
}

/// How well a name fits a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Closeness {
    /// Each word is in the name with at most one typo, or the search has the name and more words.
    Close,
    /// A word has several typos. Such names are shown only if none is close.
    Distant,
}

/// How far a search must look to consider a name. Each step admits many more names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Depth {
    /// The name may have each word as it was typed.
    Exact,
    /// It may fit with one typo, or be shorter than the search.
    OneTypo,
    /// It may fit with several typos.
    SeveralTypos,
}

impl NameQuery {
    /// Parses the words of a search.
    #[must_use]
    pub fn new(text: &str) -> Self {
        let name = Name::new(text);
        let words = name.words.iter().map(|word| {
            let typos = u32::from(word.letters() >= TYPO_LETTERS_MIN);
            (Signature::of_word(word), typos * Signature::PAIRS_PER_TYPO)
        });
        Self { words: words.collect(), signature: Signature::of_name(&name), name }
    }

    /// Whether the search has no word.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    /// Returns the depth at which a name with this signature may fit; `None` if it cannot.
    #[must_use]
    pub fn may_match(&self, stored: Signature) -> Option<Depth> {
        let missing = self.signature.missing_from(stored);
        if missing == 0 {
            return Some(Depth::Exact);
        }

        let mut garbled =
            self.words.iter().filter(|(word, allowed)| word.missing_from(stored) > *allowed);
        let first = garbled.next();
        let has_one_typo = first.is_none() && missing <= Signature::PAIRS_PER_TYPO;
        if self.words.len() == 1 {
            return has_one_typo.then_some(Depth::OneTypo);
        }

        // The stored name may be the shorter one, or divide its words differently.
        let unexplained = stored.missing_from(self.signature);
        if has_one_typo || unexplained <= Signature::PAIRS_PER_TYPO {
            return Some(Depth::OneTypo);
        }
        let may_fit = unexplained <= 2 * Signature::PAIRS_PER_TYPO
            || first.is_none_or(|(word, _)| word.is_half_in(stored)) && garbled.next().is_none();
        may_fit.then_some(Depth::SeveralTypos)
    }

    /// Returns how far a name is from the search, to sort by; `None` if it does not fit.
    #[must_use]
    pub fn distance(&self, stored: &Name) -> Option<(Closeness, usize)> {
        let has_several_words = self.words.len() > 1;
        let alignment =
            align(&self.name, stored, |typed, word| likeness(typed, word, has_several_words));
        let is_shorter_name = alignment.only_in_other == 0 && alignment.pairs.len() >= 2;
        if alignment.only_in_one > 0 && !is_shorter_name {
            return None;
        }

        let garbled = alignment.count(Likeness::TwoTypos);
        if garbled > 0 && garbled == alignment.pairs.len() {
            return None;
        }
        let distance = 30 * garbled
            + 12 * alignment.count(Likeness::Lookalike)
            + 10 * alignment.count(Likeness::Typo)
            + 6 * alignment.only_in_one
            + 3 * usize::from(alignment.is_reordered())
            + 2 * alignment.count(Likeness::Shortened)
            + if has_several_words { alignment.only_in_other.min(2) } else { 0 };
        Some((if garbled > 0 { Closeness::Distant } else { Closeness::Close }, distance))
    }
}

/// A clerk types only the start of a word, and expects a search to forgive more than a comparison.
fn likeness(typed: &Word, stored: &Word, has_several_words: bool) -> Option<Likeness> {
    let is_start = stored.text.starts_with(&typed.text)
        || typed.letters() > 2 && stored.sound.starts_with(&typed.sound)
        || stored.joined.as_ref().is_some_and(|joined| {
            typed.letters() > TYPO_LETTERS_MIN && joined.starts_with(&typed.text)
        });

    match typed.likeness(stored) {
        Some(Likeness::Equal) => Some(Likeness::Equal),
        _ if is_start => Some(Likeness::Shortened),
        None if has_several_words && is_garbled(typed, stored) => Some(Likeness::TwoTypos),
        found if has_several_words => found,
        Some(Likeness::Shortened | Likeness::TwoTypos) => None,
        found => found.filter(|_| typed.letters() >= TYPO_LETTERS_MIN),
    }
}

fn is_garbled(typed: &Word, stored: &Word) -> bool {
    typed.letters() >= TYPO_LETTERS_MIN
        && !typed.text.contains(char::is_numeric)
        && strsim::jaro_winkler(&typed.text, &stored.text) >= GARBLED_SIMILARITY_MIN
}
