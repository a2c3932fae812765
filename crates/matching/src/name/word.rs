//! One word of a name, and how alike two words are.

use super::vocabulary::{self, Entry, Frequency};
use crate::Sex;

/// A shorter word is one edit away from too many others.
const TYPO_LETTERS_MIN: usize = 3;
/// The same, for two edits.
const TWO_TYPOS_LETTERS_MIN: usize = 6;

/// A word of a name.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Word {
    /// The word in lower case, without accents, and not abbreviated.
    pub text: String,
    /// The word with one spelling for each sound.
    pub sound: String,
    /// The word joined to the particles before it, as in "delacruz".
    pub joined: Option<String>,
    entry: Option<Entry>,
}

/// How two words agree, from the closest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Likeness {
    /// They sound the same.
    Equal,
    /// One is the start of the other, such as its initial.
    Shortened,
    /// One letter is added, dropped, replaced, or swapped with the next.
    Typo,
    /// As close as a typo, but another name, such as Daniel and Daniela.
    Lookalike,
    /// Two letters are.
    TwoTypos,
}

impl Word {
    pub(super) fn new(text: &str, particles: &str) -> Self {
        let sound = sound(text);
        let joined = (!particles.is_empty()).then(|| format!("{particles}{text}"));
        Self { text: text.to_owned(), entry: vocabulary::find(&sound), sound, joined }
    }

    pub fn letters(&self) -> usize {
        self.text.chars().count()
    }

    pub fn frequency(&self) -> Frequency {
        self.entry.map_or(Frequency::Unusual, |entry| entry.frequency)
    }

    /// Returns the sex for which this given name is usual.
    pub fn sex(&self) -> Option<Sex> {
        self.entry?.sex
    }

    /// Compares two words of stored or entered names.
    pub fn likeness(&self, other: &Self) -> Option<Likeness> {
        if self.sound == other.sound || self.is_joined_form(other) || other.is_joined_form(self) {
            return Some(Likeness::Equal);
        }
        if self.text.contains(char::is_numeric) || other.text.contains(char::is_numeric) {
            return None;
        }
        if self.is_initial_of(other) || other.is_initial_of(self) {
            return Some(Likeness::Shortened);
        }

        let letters = self.letters().max(other.letters());
        if letters < TYPO_LETTERS_MIN
            || self.letters().abs_diff(other.letters()) > 2
            || !(may_be_two_edits(&self.text, &other.text)
                || may_be_two_edits(&self.sound, &other.sound))
        {
            return None;
        }
        let are_both_names = self.entry.is_some() && other.entry.is_some();
        match self.edits_to(other) {
            ..=1 if are_both_names || self.differs_in_gender(other) => Some(Likeness::Lookalike),
            ..=1 => Some(Likeness::Typo),
            2 if letters >= TWO_TYPOS_LETTERS_MIN && !are_both_names => Some(Likeness::TwoTypos),
            _ => None,
        }
    }

    /// Whether this word is the two others, typed without a space.
    pub(super) fn joins(&self, first: &Self, second: &Self) -> bool {
        let second = second.joined.as_ref().unwrap_or(&second.text);
        self.text.len().abs_diff(first.text.len() + second.len()) <= 1
            && self.sound == sound(&format!("{}{second}", first.text))
    }

    fn is_joined_form(&self, other: &Self) -> bool {
        other.joined.as_ref().is_some_and(|joined| self.sound == sound(joined))
    }

    fn is_initial_of(&self, other: &Self) -> bool {
        self.letters() == 1 && other.text.starts_with(&self.text)
    }

    fn edits_to(&self, other: &Self) -> usize {
        let by_letter = strsim::osa_distance(&self.text, &other.text);
        by_letter.min(strsim::osa_distance(&self.sound, &other.sound))
    }

    /// Whether the words are the feminine and masculine forms of one name.
    fn differs_in_gender(&self, other: &Self) -> bool {
        let is_feminine_of = |feminine: &str, masculine: &str| {
            feminine
                .strip_suffix('a')
                .is_some_and(|stem| stem == masculine || masculine.strip_suffix('o') == Some(stem))
        };
        is_feminine_of(&self.sound, &other.sound) || is_feminine_of(&other.sound, &self.sound)
    }
}

/// Whether two edits could turn one word into the other. It is much faster than counting them: an
/// edit brings in at most one new letter.
fn may_be_two_edits(one: &str, other: &str) -> bool {
    let letters = |word: &str| word.chars().fold(0_u64, |set, it| set | 1 << (u32::from(it) % 64));
    let [one, other] = [letters(one), letters(other)];
    (one & !other).count_ones() <= 2 && (other & !one).count_ones() <= 2
}

/// Returns a word with one spelling for the letters that sound alike in Mexican Spanish.
pub(super) fn sound(text: &str) -> String {
    let mut sound = String::with_capacity(text.len());
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        let next = letters.peek().copied();
        let is_soft = matches!(next, Some('e' | 'i' | 'y'));
        let heard = match (letter, next) {
            ('c', Some('h')) => 'ç',
            ('l', Some('l')) => {
                letters.next();
                'i'
            }
            ('q', Some('u')) => {
                letters.next();
                'k'
            }
            ('h', _) if text.len() > 1 => continue,
            ('c', _) if is_soft => 's',
            ('g', _) if is_soft => 'j',
            ('x', _) if sound.is_empty() && is_soft => 'j',
            ('c' | 'q', _) => 'k',
            ('z', _) => 's',
            ('v', _) => 'b',
            ('y', _) => 'i',
            _ => letter,
        };
        if heard.is_numeric() || !sound.ends_with(heard) {
            sound.push(heard);
        }
    }
    sound
}
