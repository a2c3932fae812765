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
    WrongLength {
        /// Actual length in characters.
        characters: usize,
    },
    /// Characters 1 to 4 (initials) are invalid.
    InvalidInitials,
    /// Characters 5 to 10 (date of birth) are invalid.
    InvalidBirthDate,
    /// Character 11 (sex) is invalid.
    InvalidSex,
    /// Characters 12 and 13 (state of birth) are invalid.
    InvalidState,
    /// Characters 14 to 16 (consonants) are invalid.
    InvalidConsonants,
    /// Character 17, which distinguishes people whose CURPs would otherwise be equal, is invalid.
    InvalidHomonymCode,
    /// Character 18 (check digit) does not match.
    WrongCheckDigit,
}

impl Bilingual for CurpError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::WrongLength { characters } => t!("identity-curp-length", characters),
            Self::InvalidInitials => t!("identity-curp-initials").into(),
            Self::InvalidBirthDate => t!("identity-curp-birth-date").into(),
            Self::InvalidSex => t!("identity-curp-sex").into(),
            Self::InvalidState => t!("identity-curp-state").into(),
            Self::InvalidConsonants => t!("identity-curp-consonants").into(),
            Self::InvalidHomonymCode => t!("identity-curp-differentiator").into(),
            Self::WrongCheckDigit => t!("identity-curp-check-digit").into(),
        }
    }
}

/// A validation error in an NSS (social security number).
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum NssError {
    /// The length is wrong.
    #[error("an NSS has 11 digits, not {characters} characters; enter all of it, without hyphens")]
    WrongLength {
        /// Actual length in characters.
        characters: usize,
    },
    /// A character is not a digit.
    #[error("character {position} of an NSS must be a digit 0-9; check it")]
    NotADigit {
        /// One-based position of the character.
        position: usize,
    },
    /// All digits are zero.
    #[error("an NSS cannot be all zeros; omit it if the person has none")]
    AllZeros,
    /// The Luhn check failed.
    #[error(
        "the check digit of this NSS does not match its first ten digits; check for a typo \
         and enter it again"
    )]
    WrongCheckDigit,
}

/// A validation error in the label of a temporary identifier.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum TemporaryIdError {
    /// The label is empty or too long.
    InvalidLength {
        /// Actual length in characters.
        characters: usize,
    },
    /// The label contains an invalid character.
    InvalidCharacter {
        /// One-based position of the character.
        position: usize,
    },
    /// The label is a permanent identifier (CURP or NSS).
    IsPermanentId,
}

impl Bilingual for TemporaryIdError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::InvalidLength { characters } => t!(
                "identity-temporary-length",
                temporary_characters_max = TEMPORARY_CHARACTERS_MAX,
                characters
            ),
            Self::InvalidCharacter { position } => {
                t!("identity-temporary-character", position)
            }
            Self::IsPermanentId => t!("identity-temporary-is-permanent").into(),
        }
    }
}
