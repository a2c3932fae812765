//! Names as clerks type them: in any case and order, abbreviated, and spelled by ear.

mod align;
mod vocabulary;
mod word;

pub(crate) use align::{Alignment, align};
pub(crate) use vocabulary::Frequency;
pub(crate) use word::{Likeness, Word};

/// The most words that are compared, which bounds the time of a comparison.
const WORDS_MAX: usize = 12;

/// A name's significant words, in order. It does not tell given names from surnames.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Name {
    pub(crate) words: Vec<Word>,
}

impl Name {
    /// Parses a name. Particles such as "de la" and titles such as "Sra." are not words.
    #[must_use]
    pub fn new(text: &str) -> Self {
        let parts = split(text);
        let mut words = Vec::new();
        let mut particles = String::new();
        for (index, part) in parts.iter().enumerate() {
            let is_last = index + 1 == parts.len();
            if !is_last && vocabulary::is_title(part) {
                continue;
            }
            if !is_last && vocabulary::is_particle(part) {
                particles.push_str(part);
                continue;
            }

            // Alone, "ma" is more likely the start of a name than "María".
            let full = vocabulary::expand(part).filter(|_| parts.len() > 1);
            words.push(Word::new(full.unwrap_or(part), &std::mem::take(&mut particles)));
        }

        words.truncate(WORDS_MAX);
        Self { words }
    }

    /// Whether the name has no word.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    /// Returns a text that is equal for names that sound the same, word by word, whether the
    /// surnames come first or last.
    #[must_use]
    pub fn key(&self) -> String {
        let sounds: Vec<_> = self.words.iter().map(|word| word.sound.as_str()).collect();
        let rotate = |first: usize| [&sounds[first..], &sounds[..first]].concat().join(" ");
        (1..sounds.len()).map(rotate).fold(rotate(0), String::min)
    }

    /// Returns the words without their case and accents, by which names are sorted.
    #[must_use]
    pub fn sort_key(&self) -> Vec<String> {
        self.words.iter().map(|word| word.text.clone()).collect()
    }

    /// As [`Name::key`], but in any order.
    #[must_use]
    pub fn unordered_key(&self) -> String {
        let mut sounds: Vec<_> = self.words.iter().map(|word| word.sound.as_str()).collect();
        sounds.sort_unstable();
        sounds.join(" ")
    }

    /// Whether the other name spells each of this one's words alike, apart from case and accents.
    #[must_use]
    pub fn is_spelled_like(&self, other: &Self) -> bool {
        self.words.iter().all(|word| other.words.iter().any(|it| it.text == word.text))
    }

    /// Counts the words that both names have, despite abbreviations and typing errors.
    #[must_use]
    pub fn shared_words(&self, other: &Self) -> usize {
        align(self, other, Word::likeness).pairs.len()
    }

    /// Whether the name describes the patient through someone else, as "RN de Rosa Luna" does.
    /// Twins share such a name.
    pub(crate) fn is_provisional(&self) -> bool {
        self.words.iter().any(|word| vocabulary::is_provisional(&word.text))
    }
}

/// Returns the words of a text, in lower case and without accents. "D'Alba" is one word.
fn split(text: &str) -> Vec<String> {
    characters::folded_words(&text.replace(['\'', '’', '´', '`'], ""))
}
