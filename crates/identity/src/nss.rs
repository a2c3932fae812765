//! NSS: the IMSS social security number.

use crate::error::NssError;
use crate::limits::NSS_DIGITS;
use std::fmt;
use subtle::ConstantTimeEq;
use zeroize::{Zeroize, ZeroizeOnDrop};

/// A validated NSS (Número de Seguridad Social): ten digits and a Luhn check digit. It is redacted
/// when formatted, compared in constant time, and zeroized on drop.
#[derive(Clone, Zeroize, ZeroizeOnDrop)]
pub struct Nss([u8; NSS_DIGITS]);

impl Nss {
    /// Parses an NSS.
    ///
    /// # Errors
    /// Fails if the text is not eleven digits, is all zeros, or has a wrong check digit. The error
    /// does not contain the text.
    pub fn parse(text: &str) -> Result<Self, NssError> {
        let characters = text.chars().count();
        if characters != NSS_DIGITS {
            return Err(NssError::WrongLength { characters });
        }
        if let Some(position) = text.chars().position(|c| !c.is_ascii_digit()) {
            return Err(NssError::NotADigit { position: position + 1 });
        }
        let nss = Self(text.as_bytes().try_into().expect("eleven ASCII digits are eleven bytes"));
        // Reject a number that is all zeros. It passes the Luhn check, but is a common placeholder
        // in forms.
        if nss.0.iter().all(|b| *b == b'0') {
            return Err(NssError::AllZeros);
        }
        if luhn_sum(&nss.0).is_multiple_of(10) { Ok(nss) } else { Err(NssError::WrongCheckDigit) }
    }

    pub(crate) fn as_bytes(&self) -> &[u8; NSS_DIGITS] {
        &self.0
    }
}

/// Returns the sum of the digits, with every second one from the right doubled (ISO/IEC 7812-1,
/// annex B).
fn luhn_sum(digits: &[u8; NSS_DIGITS]) -> u32 {
    let doubled = |digit: u32| if digit < 5 { 2 * digit } else { 2 * digit - 9 };
    let values = digits.iter().rev().map(|b| u32::from(b - b'0'));
    values
        .enumerate()
        .map(|(position, digit)| if position % 2 == 0 { digit } else { doubled(digit) })
        .sum()
}

impl PartialEq for Nss {
    fn eq(&self, other: &Self) -> bool {
        self.0.ct_eq(&other.0).into()
    }
}

impl Eq for Nss {}

impl fmt::Debug for Nss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Nss(…)")
    }
}

impl fmt::Display for Nss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("…")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn parse_validates_length_digits_and_checksum() {
        #[track_caller]
        fn assert_parse_result(text: &str, expected: Result<(), NssError>) {
            assert_eq!(Nss::parse(text).map(drop), expected, "{text}");
        }
        // Made-up sequential numbers with valid check digits.
        assert_parse_result("12345678903", Ok(()));
        assert_parse_result("98765432103", Ok(()));
        assert_parse_result("00000000018", Ok(()));
        assert_parse_result("12345678904", Err(NssError::WrongCheckDigit));
        assert_parse_result("21345678903", Err(NssError::WrongCheckDigit));
        assert_parse_result("00000000000", Err(NssError::AllZeros));
        assert_parse_result("1234567890", Err(NssError::WrongLength { characters: 10 }));
        assert_parse_result("123456789033", Err(NssError::WrongLength { characters: 12 }));
        assert_parse_result("1234567890A", Err(NssError::NotADigit { position: 11 }));
        assert_parse_result("１2345678903", Err(NssError::NotADigit { position: 1 }));
    }

    #[test]
    fn debug_and_display_are_redacted() {
        let number = Nss::parse("12345678903").expect("valid check digit");
        assert_eq!(format!("{number:?} {number}"), "Nss(…) …");
    }

    proptest! {
        #[test]
        fn single_digit_typo_is_rejected(
            body in "[0-9]{10}",
            index in 0..11_usize,
            delta in 1..10_u8,
        ) {
            let Some(valid) = (0..10).map(|d| format!("{body}{d}")).find(|t| Nss::parse(t).is_ok())
            else {
                // No check digit gave a valid NSS, which happens only if all ten digits are zero.
                return Ok(());
            };
            let mut wrong = valid.into_bytes();
            wrong[index] = b'0' + (wrong[index] - b'0' + delta) % 10;
            let wrong = String::from_utf8(wrong).expect("digits are valid UTF-8");
            prop_assert!(Nss::parse(&wrong).is_err());
        }

        #[test]
        fn parse_never_panics(text: String) {
            let _ = Nss::parse(&text);
        }
    }
}
