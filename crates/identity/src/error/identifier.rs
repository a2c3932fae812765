//! Why an identifier is not taken.

use super::Spanish;
use crate::limits::TEMPORARY_CHARACTERS_MAX;
use i18n::{Texts, t};
use thiserror::Error;

/// Why a text is no CURP: the first part of it that cannot be.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum CurpError {
    /// It has another length.
    Length {
        /// Characters given.
        characters: usize,
    },
    /// Characters 1 to 4.
    Initials,
    /// Characters 5 to 10.
    Date,
    /// Character 11.
    Sex,
    /// Characters 12 and 13.
    State,
    /// Characters 14 to 16.
    Consonants,
    /// Character 17.
    Homonym,
    /// Character 18.
    CheckDigit,
}

impl Spanish for CurpError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::Length { characters } => t!("identity-curp-18-characters-not", characters),
            Self::Initials => t!("identity-curp-begins-letter-vowel").into(),
            Self::Date => t!("identity-characters-5-10-curp").into(),
            Self::Sex => t!("identity-character-11-curp-h").into(),
            Self::State => t!("identity-characters-12-13-curp").into(),
            Self::Consonants => t!("identity-characters-14-16-curp").into(),
            Self::Homonym => t!("identity-character-17-curp-letter").into(),
            Self::CheckDigit => t!("identity-last-character-curp-not").into(),
        }
    }
}

/// Why a text is no NSS.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum NssError {
    /// It has another length.
    #[error("an NSS has 11 digits, not {characters} characters; copy it whole, without hyphens")]
    Length {
        /// Characters given.
        characters: usize,
    },
    /// One is no digit.
    #[error("character {position} of an NSS must be a digit 0-9; compare it")]
    Digit {
        /// Which, from 1.
        position: usize,
    },
    /// All are zero.
    #[error("an NSS is not eleven zeros; leave it out when there is none")]
    Zeros,
    /// Luhn's rule does not hold.
    #[error(
        "the last digit of this NSS is not the one the first ten ask for: one was mistaken; copy \
         it again"
    )]
    CheckDigit,
}

/// Why a label is no temporary identifier.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum TemporaryError {
    /// It is empty or too long.
    Length {
        /// Characters given.
        characters: usize,
    },
    /// A character is of another kind.
    Character {
        /// Which, from 1.
        position: usize,
    },
    /// It is a permanent identifier.
    Permanent,
}

impl Spanish for TemporaryError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::Length { characters } => t!(
                "identity-temporary-identifier-1",
                temporary_characters_max = TEMPORARY_CHARACTERS_MAX,
                characters
            ),
            Self::Character { position } => t!("identity-character-temporary-identifier", position),
            Self::Permanent => t!("identity-curp-nss").into(),
        }
    }
}
