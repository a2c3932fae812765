//! Checks that a CURP is a patient's own, and not a relative's.
//!
//! RENAPO builds a CURP from the first significant word of each surname and of the given name
//! (*Instructivo normativo para la asignación de la CURP*). A typed name does not say which words
//! those are, so every reading is tried.

use crate::compare::{NameRelation, compare_names};
use crate::name::Word;
use crate::{Name, Patient, Sex};
use identity::{Curp, NameLetters};

/// How a CURP fits a patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CurpFit {
    /// Nothing speaks against it.
    Fits,
    /// It does not fit the name as typed. Staff who have seen the document can confirm it.
    Doubtful,
    /// It has another date of birth.
    OtherBirthDate,
    /// It has the other sex.
    OtherSex,
    /// Its holder is known by another name.
    OtherHolder,
}

/// Compares a CURP with a patient as entered. `holder` is the name that is already stored with the
/// CURP, which then replaces its letters: someone has checked those before.
#[must_use]
pub fn check_curp(curp: &Curp, patient: &Patient, holder: Option<&Name>) -> CurpFit {
    let sex = curp.is_female().map(|is_female| if is_female { Sex::Female } else { Sex::Male });
    if patient.birth_date.is_some_and(|date| date != curp.birth_date()) {
        return CurpFit::OtherBirthDate;
    }
    if patient.sex.zip(sex).is_some_and(|(stated, coded)| stated != coded) {
        return CurpFit::OtherSex;
    }

    let fits = match holder.filter(|name| !name.is_empty()) {
        Some(holder) => match compare_names(holder, &patient.name).0 {
            NameRelation::Conflicting => return CurpFit::OtherHolder,
            NameRelation::Equal => true,
            // "RN de Rosa Luna" contains her whole name.
            NameRelation::Shorter => !patient.name.is_provisional(),
            _ => false,
        },
        // A stated sex outweighs the one that a given name suggests.
        None => curp.name_letters().is_none_or(|letters| {
            let sex = sex.filter(|_| patient.sex.is_none());
            !patient.name.is_provisional() && fits_name(&letters, sex, &patient.name.words)
        }),
    };
    if fits { CurpFit::Fits } else { CurpFit::Doubtful }
}

fn fits_name(letters: &NameLetters, sex: Option<Sex>, words: &[Word]) -> bool {
    (1..words.len()).any(|at| {
        let (start, end) = words.split_at(at);
        [(start, end), (end, start)].into_iter().any(|(given, surnames)| {
            fits_given_names(letters, sex, given) && fits_surnames(letters, surnames)
        })
    })
}

/// The CURP takes the first given name, or the second after María or José.
fn fits_given_names(letters: &NameLetters, sex: Option<Sex>, words: &[Word]) -> bool {
    let word = match words {
        [first, second, ..] if matches!(first.text.as_str(), "maria" | "jose" | "j" | "m") => {
            second
        }
        [first, ..] => first,
        [] => return false,
    };

    words[0].sex().zip(sex).is_none_or(|(usual, coded)| usual == coded)
        && fits_word(letters.given_name, None, word)
}

/// A surname may have several words, and the second surname may be left out.
fn fits_surnames(letters: &NameLetters, words: &[Word]) -> bool {
    let [first, rest @ ..] = words else { return false };
    // X replaces the vowel if the first four letters would spell an offensive word.
    let vowel = Some(letters.vowel).filter(|vowel| *vowel != 'x');

    fits_word(letters.first_surname, vowel, first)
        && (rest.is_empty()
            || letters.second_surname == ['x', 'x']
            || rest.iter().any(|word| fits_word(letters.second_surname, None, word)))
}

/// Whether a word has this initial, first inner consonant and, if given, first inner vowel.
fn fits_word([initial, consonant]: [char; 2], vowel: Option<char>, word: &Word) -> bool {
    let mut letters = word.text.chars();
    if !letters.next().is_some_and(|first| is_same_letter(initial, first)) {
        return false;
    }
    if word.letters() == 1 {
        return true;
    }

    let is_vowel = |letter: &char| "aeiou".contains(*letter);
    let own_consonant = letters.clone().find(|letter| !is_vowel(letter));
    vowel.is_none_or(|vowel| letters.find(is_vowel) == Some(vowel))
        && own_consonant.map_or(consonant == 'x', |own| is_same_letter(consonant, own))
}

/// X stands for Ñ, which a parsed name has as N. B and V, and S and Z, are often confused.
fn is_same_letter(coded: char, typed: char) -> bool {
    coded == typed
        || matches!((coded, typed), ('x', 'n') | ('b', 'v') | ('v', 'b') | ('s', 'z') | ('z', 's'))
}
