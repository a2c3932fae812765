//! Identifier validation errors.

use super::Bilingual;
use crate::limits::TEMPORARY_CHARACTERS_MAX;
use i18n::{Texts, t};
use thiserror::Error;

/// The first validation error found in a CURP.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum CurpError {
    /// The length is wrong.
    Length {
        /// Actual length in characters.
        characters: usize,
    },
    /// Characters 1 to 4 (initials) are invalid.
    Initials,
    /// Characters 5 to 10 (date of birth) are invalid.
    Date,
    /// Character 11 (sex) is invalid.
    Sex,
    /// Characters 12 and 13 (state of birth) are invalid.
    State,
    /// Characters 14 to 16 (consonants) are invalid.
    Consonants,
    /// Character 17 (homonym differentiator) is invalid.
    Homonym,
    /// Character 18 (check digit) does not match.
    CheckDigit,
}

impl Bilingual for CurpError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::Length { characters } => t!("identity-curp-18-characters-not", characters),
            Self::Initials => t!("identity-curp-begins-letter-vowel").into(),
            Self::Date => t!("identity-characters-5-10-curp").into(),
            Self::Sex => t!("identity-character-11-curp-must").into(),
            Self::State => t!("identity-characters-12-13-curp").into(),
            Self::Consonants => t!("identity-characters-14-16-curp").into(),
            Self::Homonym => t!("identity-character-17-curp-must").into(),
            Self::CheckDigit => t!("identity-check-digit-curp-not").into(),
        }
    }
}

/// A validation error in an NSS.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum NssError {
    /// The length is wrong.
    #[error("an NSS has 11 digits, not {characters} characters; enter all of it, without hyphens")]
    Length {
        /// Actual length in characters.
        characters: usize,
    },
    /// A character is not a digit.
    #[error("character {position} of an NSS must be a digit 0-9; check it")]
    Digit {
        /// One-based position of the character.
        position: usize,
    },
    /// All digits are zero.
    #[error("an NSS cannot be all zeros; omit it if the person has none")]
    Zeros,
    /// The Luhn check failed.
    #[error(
        "the check digit of this NSS does not match its first ten digits; check for a typo \
         and enter it again"
    )]
    CheckDigit,
}

/// A validation error in the label of a temporary identifier.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum TemporaryError {
    /// The label is empty or too long.
    Length {
        /// Actual length in characters.
        characters: usize,
    },
    /// The label contains an invalid character.
    Character {
        /// One-based position of the character.
        position: usize,
    },
    /// The label is a permanent identifier (CURP or NSS).
    Permanent,
}

impl Bilingual for TemporaryError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::Length { characters } => t!(
                "identity-temporary-identifier-1",
                temporary_characters_max = TEMPORARY_CHARACTERS_MAX,
                characters
            ),
            Self::Character { position } => t!("identity-character-temporary-identifier", position),
            Self::Permanent => t!("identity-curp-nss-not-temporary").into(),
        }
    }
}
