//! Why an identifier is not taken.

use super::Spanish;
use crate::limits::TEMPORARY_CHARACTERS_MAX;
use thiserror::Error;

/// Why a text is no CURP: the first part of it that cannot be.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum CurpError {
    /// It has another length.
    #[error("a CURP has 18 characters, not {characters}; copy it whole, without spaces")]
    Length {
        /// Characters given.
        characters: usize,
    },
    /// Characters 1 to 4.
    #[error("a CURP begins with a letter, a vowel or X, and two letters; compare characters 1-4")]
    Initials,
    /// Characters 5 to 10.
    #[error(
        "characters 5-10 of a CURP are a date of birth as yymmdd that exists, before 2000 when \
         character 17 is a digit and from 2000 on when a letter; compare them"
    )]
    Date,
    /// Character 11.
    #[error("character 11 of a CURP is H, M or X; compare it")]
    Sex,
    /// Characters 12 and 13.
    #[error("characters 12-13 of a CURP are one of 32 states or NE for born abroad; compare them")]
    State,
    /// Characters 14 to 16.
    #[error("characters 14-16 of a CURP are consonants; compare them")]
    Consonants,
    /// Character 17.
    #[error("character 17 of a CURP is a letter A-Z or a digit; compare it")]
    Homonym,
    /// Character 18.
    #[error(
        "the last character of this CURP is not the digit that the first 17 ask for: one of them \
         was mistaken; copy it again"
    )]
    CheckDigit,
}

impl Spanish for CurpError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Length { characters } => {
                format!(
                    "una CURP tiene 18 caracteres, no {characters}; cópiala completa, sin espacios"
                )
            }
            Self::Initials => {
                "una CURP comienza con una letra, una vocal o X, y dos letras; coteja los \
                 caracteres 1 a 4"
                    .into()
            }
            Self::Date => {
                "los caracteres 5 a 10 de una CURP son una fecha de nacimiento aammdd que existe; \
                 cotéjalos"
                    .into()
            }
            Self::Sex => "el carácter 11 de una CURP es H, M o X; cotéjalo".into(),
            Self::State => {
                "los caracteres 12 y 13 de una CURP son una entidad, o NE si nació fuera; cotéjalos"
                    .into()
            }
            Self::Consonants => {
                "los caracteres 14 a 16 de una CURP son consonantes; cotéjalos".into()
            }
            Self::Homonym => {
                "el carácter 17 de una CURP es una letra A-Z o un dígito; cotéjalo".into()
            }
            Self::CheckDigit => {
                "el último carácter de esta CURP no es el dígito que piden los 17 primeros: alguno \
                 se copió mal; cópiala de nuevo"
                    .into()
            }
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
pub enum TemporaryError {
    /// It is empty or too long.
    #[error(
        "a temporary identifier has 1 to {TEMPORARY_CHARACTERS_MAX} characters, not {characters}; \
         give the wristband's number"
    )]
    Length {
        /// Characters given.
        characters: usize,
    },
    /// A character is of another kind.
    #[error(
        "character {position} of a temporary identifier must be A-Z, 0-9, hyphen, point or slash"
    )]
    Character {
        /// Which, from 1.
        position: usize,
    },
    /// It is a permanent identifier.
    #[error("this is a CURP or an NSS; give it as such, not as a temporary identifier")]
    Permanent,
}
