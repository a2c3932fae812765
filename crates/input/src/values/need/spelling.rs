//! Finds the known word that a misspelt one stands for.

use super::vocabulary::{Cue, Role, Term, Vocabulary};
use std::collections::BTreeMap;

/// A shorter word is never corrected, because one letter more or less makes another word or
/// abbreviation: `tto` (treatment) is not `TOT` (tracheal tube), nor `hombro` `hombre`.
const LETTERS_MIN: usize = 7;

/// A word of this length can have two typos.
const TWO_TYPOS_LETTERS_MIN: usize = 10;

/// A typo leaves this many letters intact at the start or at the end of a word.
const END_LETTERS: usize = 3;

/// Every word of a vocabulary, by its normalised form.
#[derive(Clone, Debug, Default)]
pub(super) struct Dictionary {
    words: BTreeMap<String, KnownWord>,
    /// The words by how they start and by how they end, so that a search compares only a few.
    by_end: BTreeMap<End, Vec<String>>,
    colours: Vec<String>,
}

#[derive(Clone, Debug)]
struct KnownWord {
    spelling: String,
    sound: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum End {
    First([u8; END_LETTERS]),
    Last([u8; END_LETTERS]),
}

fn ends(sound: &str) -> impl Iterator<Item = End> {
    let letters = sound.as_bytes();
    let first = letters.first_chunk().copied().map(End::First);
    first.into_iter().chain(letters.last_chunk().copied().map(End::Last))
}

impl Dictionary {
    pub(super) fn add(&mut self, key: &str, spelling: &str) {
        if self.words.contains_key(key) {
            return;
        }
        let word = KnownWord { spelling: spelling.to_lowercase(), sound: sound(key) };
        for end in ends(&word.sound) {
            self.by_end.entry(end).or_default().push(key.to_owned());
        }
        self.words.insert(key.to_owned(), word);
    }

    /// Marks an added word as a triage level.
    pub(super) fn add_colour(&mut self, key: &str) {
        self.colours.push(key.to_owned());
    }

    /// A colour is found in a short word too, because the result is only a question.
    fn near_colour(&self, key: &str) -> Option<(&str, &str)> {
        let is_near =
            |known: &&String| known.len() >= key.len() && strsim::osa_distance(key, known) == 1;
        let (known, word) = self.words.get_key_value(self.colours.iter().find(is_near)?)?;
        Some((known, &word.spelling))
    }
}

/// Returns the key and the spelling of the word that an unknown `key` is closest to. Of equally
/// close words, one that affects the need wins, because the clerk is shown that correction.
pub(super) fn correct<'v>(key: &str, vocabulary: &'v Vocabulary) -> Option<(&'v str, &'v str)> {
    let dictionary = &vocabulary.dictionary;
    let is_word = key.len() >= 3 && key.bytes().all(|letter| letter.is_ascii_alphabetic());
    if !is_word || dictionary.words.contains_key(key) {
        return None;
    }
    if key.len() < LETTERS_MIN {
        return dictionary.near_colour(key);
    }

    let heard = sound(key);
    let similar = ends(&heard).filter_map(|end| dictionary.by_end.get(&end)).flatten();
    let ranked = similar.filter(|it| it.len().abs_diff(key.len()) <= 2).filter_map(|known| {
        let word = &dictionary.words[known];
        let term = vocabulary.term(known);
        if term.is_some_and(changes_its_neighbour) {
            return None;
        }

        let typos = strsim::osa_distance(key, known);
        let distance = typos.min(strsim::osa_distance(&heard, &word.sound));
        let is_idle = !term.is_some_and(Term::has_effect);
        let is_meant = is_near(key, known, distance) && (is_idle || is_slip(&heard, &word.sound));
        is_meant.then_some(((distance, is_idle, typos), (known.as_str(), word.spelling.as_str())))
    });
    ranked.min().map(|(_, found)| found)
}

/// Such a word is never guessed: reading `regresa` as `egresa` would silently negate a need.
fn changes_its_neighbour(term: &Term) -> bool {
    term.cue != Some(Cue::Patient)
        && (term.cue.is_some_and(|cue| matches!(cue, Cue::Former | Cue::Past))
            || matches!(
                term.role,
                Role::Link
                    | Role::Negation
                    | Role::NegationAfter
                    | Role::History
                    | Role::Relative
                    | Role::Since
                    | Role::Measure
                    | Role::Unit
            ))
}

/// With two typos, another start or ending makes another word, as `ventilando` (breathing) is not
/// `ventilador`.
fn is_near(key: &str, known: &str, distance: usize) -> bool {
    match distance {
        0 => true,
        1 => known.len() >= LETTERS_MIN,
        2 => key.len() >= TWO_TYPOS_LETTERS_MIN && has_same_ends(key, known),
        _ => false,
    }
}

fn has_same_ends(one: &str, other: &str) -> bool {
    one.bytes().next() == other.bytes().next() && one.bytes().last() == other.bytes().last()
}

/// Whether a word that sounds like `heard` can only be a slip for one that affects the need.
/// Another letter often makes another word, as `localización` is not `focalización`.
fn is_slip(heard: &str, known: &str) -> bool {
    let has_no_other_letter = || {
        let mut letters = known.as_bytes().to_vec();
        heard.bytes().all(|letter| {
            letters.iter().position(|it| *it == letter).map(|at| letters.swap_remove(at)).is_some()
        })
    };

    heard == known
        || strsim::osa_distance(heard, known) == 1
            && heard.bytes().next() == known.bytes().next()
            && (has_no_other_letter() && !known.starts_with(heard)
                || heard.len() >= TWO_TYPOS_LETTERS_MIN && has_same_ends(heard, known))
}

/// Spells a normalised word as it sounds in Mexican Spanish.
fn sound(key: &str) -> String {
    const SAME_SOUNDS: [(&str, &str); 13] = [
        ("CH", "#"),
        ("H", ""),
        ("LL", "Y"),
        ("V", "B"),
        ("Z", "S"),
        ("CE", "SE"),
        ("CI", "SI"),
        ("QU", "K"),
        ("C", "K"),
        ("GE", "JE"),
        ("GI", "JI"),
        ("NB", "MB"),
        ("NP", "MP"),
    ];
    SAME_SOUNDS.iter().fold(key.to_owned(), |word, (from, to)| word.replace(from, to))
}
