//! The legal jurisdiction in which data is stored.

use std::fmt;
use std::str::FromStr;

/// An upper-case ISO 3166-1 alpha-2 country code. Whether the country exists is not checked,
/// because each cluster has its own list of allowed codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Jurisdiction([u8; 2]);

impl Jurisdiction {
    /// Mexico, the default jurisdiction of a node.
    pub const MEXICO: Self = Self(*b"MX");

    /// Returns the two-letter code.
    #[must_use]
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).unwrap_or("??")
    }
}

impl fmt::Display for Jurisdiction {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.as_str())
    }
}

/// The text is not a valid jurisdiction code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a jurisdiction is a two-letter ISO 3166-1 code in capitals, such as MX")]
pub struct InvalidJurisdiction;

impl FromStr for Jurisdiction {
    type Err = InvalidJurisdiction;

    fn from_str(text: &str) -> Result<Self, InvalidJurisdiction> {
        match *text.as_bytes() {
            [first @ b'A'..=b'Z', second @ b'A'..=b'Z'] => Ok(Self([first, second])),
            _ => Err(InvalidJurisdiction),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Jurisdiction;

    #[test]
    fn only_two_capital_letters_are_accepted() {
        assert_eq!("MX".parse(), Ok(Jurisdiction::MEXICO));
        for wrong in ["", "M", "mx", "MEX", "M1", "É"] {
            assert!(wrong.parse::<Jurisdiction>().is_err(), "{wrong}");
        }
    }
}
