//! CURP: the key by which Mexico's population register knows a person.

use crate::day::Day;
use crate::error::CurpError;
use crate::limits::CURP_CHARACTERS;
use std::fmt;
use subtle::ConstantTimeEq;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

/// Ñ in ISO 8859-1, so that every character of a CURP is one byte.
const ENYE: u8 = 0xD1;

/// The 32 states by their letters in the register, and NE for who was born abroad.
const STATES: [&[u8; 2]; 33] = [
    b"AS", b"BC", b"BS", b"CC", b"CH", b"CL", b"CM", b"CS", b"DF", b"DG", b"GR", b"GT", b"HG",
    b"JC", b"MC", b"MN", b"MS", b"NE", b"NL", b"NT", b"OC", b"PL", b"QR", b"QT", b"SL", b"SP",
    b"SR", b"TC", b"TL", b"TS", b"VZ", b"YN", b"ZS",
];

/// A validated CURP (Clave Única de Registro de Población). It shows nothing of itself, compares
/// in constant time, and is wiped from memory when dropped.
#[derive(Clone, Zeroize, ZeroizeOnDrop)]
pub struct Curp([u8; CURP_CHARACTERS]);

impl Curp {
    /// The CURP in this text; lower case is taken for upper case.
    ///
    /// # Errors
    /// Names the part that cannot be: length, initials, date of birth, sex, state, consonants,
    /// the character that tells namesakes apart, or the check digit. The text is not repeated.
    pub fn parse(text: &str) -> Result<Self, CurpError> {
        let code = characters(text)?;
        check_initials(&code)?;
        birth(&code).ok_or(CurpError::Date)?;
        if !b"HMX".contains(&code[10]) {
            return Err(CurpError::Sex);
        }
        if !STATES.iter().any(|state| code[11..13] == state[..]) {
            return Err(CurpError::State);
        }
        let is_consonant = |b: &u8| *b == ENYE || (b.is_ascii_uppercase() && !b"AEIOU".contains(b));
        if !code[13..16].iter().all(is_consonant) {
            return Err(CurpError::Consonants);
        }
        if !code[16].is_ascii_alphanumeric() {
            return Err(CurpError::Homonym);
        }
        if code[17] != check_digit(&code) {
            return Err(CurpError::CheckDigit);
        }
        Ok(Self(*code))
    }

    /// The day of birth. Two digits of a year are of the 20th century where namesakes are told
    /// apart by a digit, and of the 21st where by a letter.
    #[must_use]
    pub fn birth(&self) -> Day {
        birth(&self.0).expect("parsing refuses what is no date")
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

/// One byte for each of eighteen characters, in upper case.
fn characters(text: &str) -> Result<Zeroizing<[u8; CURP_CHARACTERS]>, CurpError> {
    let count = text.chars().count();
    if count != CURP_CHARACTERS {
        return Err(CurpError::Length { characters: count });
    }
    let mut code = Zeroizing::new([0; CURP_CHARACTERS]);
    for (place, character) in code.iter_mut().zip(text.chars()) {
        *place = match character {
            'Ñ' | 'ñ' => ENYE,
            // What is no letter or digit fits no place, so that its part refuses it.
            other if other.is_ascii_alphanumeric() => {
                u8::try_from(other.to_ascii_uppercase()).unwrap_or_default()
            }
            _ => 0,
        };
    }
    Ok(code)
}

/// First letter and vowel of the first surname, first letters of the second and of the name; `X`
/// stands for what is missing, for Ñ, and in the vowel's place where the four spell a bad word.
fn check_initials(code: &[u8; CURP_CHARACTERS]) -> Result<(), CurpError> {
    let is_letter = |b: u8| b == ENYE || b.is_ascii_uppercase();
    let fits = is_letter(code[0])
        && b"AEIOUX".contains(&code[1])
        && is_letter(code[2])
        && is_letter(code[3]);
    if fits { Ok(()) } else { Err(CurpError::Initials) }
}

/// The day of birth, whose century the seventeenth character tells.
fn birth(code: &[u8; CURP_CHARACTERS]) -> Option<Day> {
    let number = |at: usize| {
        let (tens, ones) = (code[at], code[at + 1]);
        let is_number = tens.is_ascii_digit() && ones.is_ascii_digit();
        is_number.then(|| (tens - b'0') * 10 + (ones - b'0'))
    };
    let century = if code[16].is_ascii_digit() { 1900 } else { 2000 };
    Day::of(century + i32::from(number(4)?), number(6)?, number(8)?)
}

/// The digit the first seventeen characters ask for: digits count as themselves, A as 10 and so on
/// to N as 23, Ñ as 24, O as 25 to Z as 36; each times 18 less its place; what lacks to a ten.
fn check_digit(code: &[u8; CURP_CHARACTERS]) -> u8 {
    let value = |b: u8| match b {
        b'0'..=b'9' => u32::from(b - b'0'),
        b'A'..=b'N' => u32::from(b - b'A') + 10,
        ENYE => 24,
        b'O'..=b'Z' => u32::from(b - b'O') + 25,
        _ => 0,
    };
    let sum: u32 =
        code[..17].iter().zip((2..=18).rev()).map(|(b, weight)| value(*b) * weight).sum();
    let digit = u8::try_from((10 - sum % 10) % 10).expect("a remainder by ten is a digit");
    b'0' + digit
}

#[cfg(test)]
mod tests;
