//! CURP: a person's identifier in Mexico's population registry.

use crate::day::Day;
use crate::error::CurpError;
use crate::limits::CURP_CHARACTERS;
use std::fmt;
use subtle::ConstantTimeEq;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

/// Ñ in ISO 8859-1, so that every character of a CURP is one byte.
const N_TILDE_LATIN1: u8 = 0xD1;

/// The registry's codes for the 32 states, and NE for people born abroad.
const STATES: [&[u8; 2]; 33] = [
    b"AS", b"BC", b"BS", b"CC", b"CH", b"CL", b"CM", b"CS", b"DF", b"DG", b"GR", b"GT", b"HG",
    b"JC", b"MC", b"MN", b"MS", b"NE", b"NL", b"NT", b"OC", b"PL", b"QR", b"QT", b"SL", b"SP",
    b"SR", b"TC", b"TL", b"TS", b"VZ", b"YN", b"ZS",
];

/// A validated CURP (Clave Única de Registro de Población). It is redacted when formatted, compared
/// in constant time, and zeroed on drop.
#[derive(Clone, Zeroize, ZeroizeOnDrop)]
pub struct Curp([u8; CURP_CHARACTERS]);

/// The letters that a CURP takes from its holder's name, in lower case. Each pair is a word's
/// initial and its first inner consonant. `x` stands for a missing letter or an Ñ.
#[derive(Clone, Copy)]
pub struct NameLetters {
    /// The letters of the first surname.
    pub first_surname: [char; 2],
    /// The first inner vowel of the first surname.
    pub vowel: char,
    /// The letters of the second surname.
    pub second_surname: [char; 2],
    /// The letters of the given name.
    pub given_name: [char; 2],
}

impl Curp {
    /// Parses a CURP, ignoring case.
    ///
    /// # Errors
    /// Names the invalid part: length, initials, date of birth, sex, state, consonants, homonym
    /// character or check digit. The error does not include the text.
    pub fn parse(text: &str) -> Result<Self, CurpError> {
        let code = to_uppercase_bytes(text)?;
        check_initials(&code)?;
        parse_birth_date(&code).ok_or(CurpError::InvalidBirthDate)?;
        if !b"HMX".contains(&code[10]) {
            return Err(CurpError::InvalidSex);
        }
        if !STATES.iter().any(|state| code[11..13] == state[..]) {
            return Err(CurpError::InvalidState);
        }
        let is_consonant =
            |b: &u8| *b == N_TILDE_LATIN1 || (b.is_ascii_uppercase() && !b"AEIOU".contains(b));
        if !code[13..16].iter().all(is_consonant) {
            return Err(CurpError::InvalidConsonants);
        }
        if !code[16].is_ascii_alphanumeric() {
            return Err(CurpError::InvalidHomonymCode);
        }
        if code[17] != check_digit(&code) {
            return Err(CurpError::WrongCheckDigit);
        }
        Ok(Self(*code))
    }

    /// Returns the date of birth. The year is in the 1900s if the 17th character (which
    /// distinguishes people whose CURPs would otherwise be equal) is a digit, and in the 2000s if
    /// it is a letter.
    #[must_use]
    pub fn birth_date(&self) -> Day {
        parse_birth_date(&self.0).expect("the date was validated by parsing")
    }

    /// Returns whether the holder is registered as female; `None` for a non-binary person.
    #[must_use]
    pub const fn is_female(&self) -> Option<bool> {
        match self.0[10] {
            b'M' => Some(true),
            b'H' => Some(false),
            _ => None,
        }
    }

    /// Returns the letters of the holder's name. A generic CURP, which starts with `XEX` and is
    /// used for samples and for people who have none, has no such letters.
    #[must_use]
    pub fn name_letters(&self) -> Option<NameLetters> {
        let letter = |index: usize| match self.0[index] {
            N_TILDE_LATIN1 => 'x',
            other => char::from(other.to_ascii_lowercase()),
        };
        (!self.0.starts_with(b"XEX")).then(|| NameLetters {
            first_surname: [letter(0), letter(13)],
            vowel: letter(1),
            second_surname: [letter(2), letter(14)],
            given_name: [letter(3), letter(15)],
        })
    }

    pub(crate) fn as_bytes(&self) -> &[u8; CURP_CHARACTERS] {
        &self.0
    }
}

impl PartialEq for Curp {
    fn eq(&self, other: &Self) -> bool {
        self.0.ct_eq(&other.0).into()
    }
}

impl Eq for Curp {}

impl fmt::Debug for Curp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Curp(…)")
    }
}

impl fmt::Display for Curp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("…")
    }
}

/// Converts the text to 18 upper-case bytes, one per character.
fn to_uppercase_bytes(text: &str) -> Result<Zeroizing<[u8; CURP_CHARACTERS]>, CurpError> {
    let count = text.chars().count();
    if count != CURP_CHARACTERS {
        return Err(CurpError::WrongLength { characters: count });
    }
    let mut code = Zeroizing::new([0; CURP_CHARACTERS]);
    for (byte, character) in code.iter_mut().zip(text.chars()) {
        *byte = match character {
            'Ñ' | 'ñ' => N_TILDE_LATIN1,
            // Characters that are not ASCII letters or digits become byte 0, which is invalid in
            // every position, so a later check rejects them.
            other if other.is_ascii_alphanumeric() => {
                u8::try_from(other.to_ascii_uppercase()).unwrap_or_default()
            }
            _ => 0,
        };
    }
    Ok(code)
}

/// Checks the first four characters: the first letter and first inner vowel of the first surname,
/// and the initials of the second surname and the given name. `X` stands in for a missing letter or
/// an Ñ, and replaces the vowel if the four characters would spell an offensive word.
fn check_initials(code: &[u8; CURP_CHARACTERS]) -> Result<(), CurpError> {
    let is_letter = |b: u8| b == N_TILDE_LATIN1 || b.is_ascii_uppercase();
    let is_valid = is_letter(code[0])
        && b"AEIOUX".contains(&code[1])
        && is_letter(code[2])
        && is_letter(code[3]);
    if is_valid { Ok(()) } else { Err(CurpError::InvalidInitials) }
}

/// Returns the date of birth, with the century taken from the 17th character.
fn parse_birth_date(code: &[u8; CURP_CHARACTERS]) -> Option<Day> {
    let number = |index: usize| {
        let tens = code[index];
        let ones = code[index + 1];
        let is_number = tens.is_ascii_digit() && ones.is_ascii_digit();
        is_number.then(|| (tens - b'0') * 10 + (ones - b'0'))
    };
    let century = if code[16].is_ascii_digit() { 1900 } else { 2000 };
    Day::from_ymd(century + i32::from(number(4)?), number(6)?, number(8)?)
}

/// Computes the check digit of the first 17 characters. Digits have their own value, A to N are 10
/// to 23, Ñ is 24, and O to Z are 25 to 36. Each is weighted by 18 minus its index, and the digit
/// brings the sum to a multiple of ten.
fn check_digit(code: &[u8; CURP_CHARACTERS]) -> u8 {
    let value = |b: u8| match b {
        b'0'..=b'9' => u32::from(b - b'0'),
        b'A'..=b'N' => u32::from(b - b'A') + 10,
        N_TILDE_LATIN1 => 24,
        b'O'..=b'Z' => u32::from(b - b'O') + 25,
        _ => 0,
    };
    let sum: u32 =
        code[..17].iter().zip((2..=18).rev()).map(|(b, weight)| value(*b) * weight).sum();
    let digit = u8::try_from((10 - sum % 10) % 10).expect("a remainder modulo ten is a digit");
    b'0' + digit
}

#[cfg(test)]
mod tests;
