//! Validation and display of free text. It is retained for years, so it must not contain personal
//! identifiers, and it is hidden once its patient is erased.

use crate::input::{FieldError, Problem};
use i18n::t;
use ledger::model::{PersonId, Text};
use ledger::{Rejection, View};
use std::ops::Range;

/// Replaces a text that can no longer be read. It is not empty, because clients take an empty
/// reason to mean that a booking is not disputed, or not over capacity.
pub const REDACTED: &str = "***";

/// The kind of character at each position of a CURP, following the 2018 rule of Mexico's population
/// registry (RENAPO): `A` is a letter, `0` a digit, and `X` either.
const CURP_SHAPE: &[u8; 18] = b"AAAA000000AAAAAAX0";
/// The state codes used in a CURP, including the code for birth abroad.
const CURP_STATES: &[u8] = b"ASBCBSCCCLCMCSCHDFDGGTGRHGJCMCMNMSNTNLOCPLQTQRSPSLSRTCTSTLVZYNZSNE";
/// The number of digits in an NSS (IMSS social security number).
const NSS_DIGITS: usize = 11;
/// The lengths of the digit groups in a printed NSS, such as 12-34-56-7890-1.
const NSS_GROUPS: [usize; 5] = [2, 2, 2, 4, 1];

/// Decrypts stored free text.
pub trait Decryptor {
    /// Returns the person that a text was written about, and the text; `None` without its key.
    fn decrypt_text(&self, ciphertext: &str) -> Option<(Option<PersonId>, String)>;
}

/// Returns stored free text for a response. It is [`REDACTED`] if its key is missing, or after the
/// erasure of the person that it was written about, or of the `patient` whose record holds it.
pub fn reveal<const MAX: usize>(
    decryptor: &dyn Decryptor,
    view: &View,
    patient: Option<PersonId>,
    text: &Text<MAX>,
) -> String {
    if text.is_empty() {
        return String::new();
    }

    let is_erased = |id| matches!(view.person(id), Err(Rejection::PersonErased));
    let decrypted = match text.ciphertext() {
        Some(ciphertext) => decryptor.decrypt_text(ciphertext),
        None => Some((None, text.to_string())),
    };
    match decrypted {
        Some((subject, text)) if !subject.into_iter().chain(patient).any(is_erased) => text,
        _ => REDACTED.to_owned(),
    }
}

/// Parses free text, which may be empty.
///
/// # Errors
/// Fails if it is too long, or contains control characters, a CURP or an NSS.
pub fn read<const MAX: usize>(field: &str, input: &str) -> Result<Text<MAX>, FieldError> {
    let text =
        Text::new(input).map_err(|error| FieldError::new(field, Problem::InvalidText(error)))?;
    if contains_identifier(input) {
        return Err(FieldError::new(
            field,
            Problem::InvalidIdentifier(t!("field-contains-personal-id").into()),
        ));
    }
    Ok(text)
}

/// Returns whether the text contains something that looks like a CURP or an NSS. A mistyped CURP
/// still identifies a person, so its check digit is ignored. An NSS's check digit is verified,
/// because other kinds of number also have eleven digits.
#[must_use]
pub fn contains_identifier(text: &str) -> bool {
    !identifier_spans(text).is_empty()
}

/// Replaces each CURP and NSS in a text with [`REDACTED`].
#[must_use]
pub fn redact_identifiers(text: &str) -> String {
    let mut redacted = String::new();
    let mut end = 0;
    for span in identifier_spans(text) {
        redacted.extend([&text[end..span.start], REDACTED]);
        end = span.end;
    }
    redacted + &text[end..]
}

fn identifier_spans(text: &str) -> Vec<Range<usize>> {
    let mut start = 0;
    let mut starts = Vec::new();
    let mut words = Vec::new();
    for word in text.as_bytes().split(|byte| !byte.is_ascii_alphanumeric()) {
        if !word.is_empty() {
            starts.push(start);
            words.push(word);
        }
        start += word.len() + 1;
    }

    let mut spans = Vec::new();
    let mut first = 0;
    while let Some(word) = words.get(first) {
        let is_whole = is_curp(word) || is_nss(word);
        let count = if is_whole { Some(1) } else { grouped_identifier_words(&words[first..]) };
        if let Some(last) = count.map(|count| first + count - 1) {
            spans.push(starts[first]..starts[last] + words[last].len());
        }
        first += count.unwrap_or(1);
    }
    spans
}

/// Returns how many of the first words form a CURP or NSS that was written with separators, if
/// they do. Ordinary words and numbers can have the shape of a CURP, so its sex and state codes
/// are checked too.
fn grouped_identifier_words(words: &[&[u8]]) -> Option<usize> {
    let mut count = 0;
    let mut joined = Vec::with_capacity(CURP_SHAPE.len());
    for word in words {
        if joined.len() + word.len() > CURP_SHAPE.len() {
            break;
        }
        joined.extend(word.to_ascii_uppercase());
        count += 1;
    }
    let has_sex_and_state = || {
        let is_state = CURP_STATES.as_chunks().0.contains(&[joined[11], joined[12]]);
        b"HMX".contains(&joined[10]) && is_state
    };
    let groups = words.get(..NSS_GROUPS.len());
    let printed = groups.filter(|groups| groups.iter().map(|word| word.len()).eq(NSS_GROUPS));
    if is_curp(&joined) && has_sex_and_state() {
        return Some(count);
    }
    printed.filter(|groups| is_nss(&groups.concat())).map(<[_]>::len)
}

/// Whether a text without its separators has the shape of a CURP.
pub(crate) fn contains_curp(text: &str) -> bool {
    is_curp(&text.bytes().filter(u8::is_ascii_alphanumeric).collect::<Vec<_>>())
}

fn is_curp(word: &[u8]) -> bool {
    let is_valid = |(byte, shape): (&u8, &u8)| match shape {
        b'A' => byte.is_ascii_alphabetic(),
        b'0' => byte.is_ascii_digit(),
        _ => true,
    };
    word.len() == CURP_SHAPE.len() && word.iter().zip(CURP_SHAPE).all(is_valid)
}

/// Returns whether the word is ten digits plus a Luhn check digit (ISO/IEC 7812-1, annex B).
fn is_nss(word: &[u8]) -> bool {
    let digits = word.len() == NSS_DIGITS && word.iter().all(u8::is_ascii_digit);
    let values = word.iter().rev().map(|digit| u32::from(digit.wrapping_sub(b'0')));
    let doubled = |digit: u32| if digit < 5 { 2 * digit } else { 2 * digit - 9 };
    let value =
        |(position, digit): (usize, u32)| if position % 2 == 0 { digit } else { doubled(digit) };
    digits && values.enumerate().map(value).sum::<u32>().is_multiple_of(10)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn identifiers_are_redacted_and_the_rest_is_kept() {
        for (text, expected) in [
            ("Señor (XEXA400413MOCXXXA1), NSS 79927398713: sepsis", "Señor (***), NSS ***: sepsis"),
            ("CURP xexa 400413 moc xxx a1 y NSS 79-92-73-9871-3", "CURP *** y NSS ***"),
            ("TA 80/50, tel. 951 123 4567", "TA 80/50, tel. 951 123 4567"),
        ] {
            assert_eq!(redact_identifiers(text), expected);
        }
    }

    #[test]
    fn text_with_personal_identifiers_is_rejected() {
        let cases = [
            ("", true),
            ("cama prestada por pediatría, tel. 951 123 4567", true),
            ("Amparo 1234/2026, oficio 20260001234", true),
            ("XEXA400413MOCXXXA1 no cabe", false),
            ("paciente (xexa400413mocxxxa9)", false),
            ("XEXA400413MOCXXXA1B", true),
            // 79927398713 is the textbook example of a number with a valid Luhn check digit, so it
            // looks like an NSS.
            ("NSS:79927398713.", false),
            ("79927398710", true),
            ("curp XEXA 400413 MOCXXX A1, de guardia", false),
            ("xexa-400413-mocxxx-a1", false),
            ("cama 120412 modulo 12", true),
            ("NSS 79-92-73-9871-3", false),
            ("79 92 73 9871 0", true),
            ("sin ubicación ñandú", true),
        ];
        for (text, is_valid) in cases {
            let read = read::<200>("reason", text);
            assert_eq!(read.is_ok(), is_valid, "{text}");
            if let Err(error) = read {
                assert!(
                    !error.to_string().contains("41"),
                    "the error must not echo the identifier: {error}"
                );
            }
        }
    }
}
