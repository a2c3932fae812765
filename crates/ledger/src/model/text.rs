//! Short text with a length limit in its type.

use core::fmt;
use core::ops::Deref;
use smol_str::SmolStr;

/// Text of at most `MAX` bytes of UTF-8 without control characters. Short texts, such as codes and
/// time zone names, are stored inline, so reading one causes no further cache miss.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct Text<const MAX: usize>(SmolStr);

/// The reason why a text is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextError {
    /// The text exceeds the length limit.
    TooLong {
        /// Actual length in bytes.
        bytes: usize,
        /// Maximum length in bytes.
        bytes_max: usize,
    },
    /// The text contains a control character, which could forge lines in a log or a terminal.
    ControlCharacter,
}

impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLong { bytes, bytes_max } => {
                write!(f, "has {bytes} bytes; at most {bytes_max} are allowed")
            }
            Self::ControlCharacter => f.write_str("contains a control character; remove it"),
        }
    }
}

impl core::error::Error for TextError {}

impl<const MAX: usize> Text<MAX> {
    /// Validates and copies a string.
    ///
    /// # Errors
    /// Fails if it is longer than `MAX` bytes or contains a control character.
    pub fn new(text: &str) -> Result<Self, TextError> {
        if text.len() > MAX {
            return Err(TextError::TooLong { bytes: text.len(), bytes_max: MAX });
        }
        if text.chars().any(char::is_control) {
            return Err(TextError::ControlCharacter);
        }
        Ok(Self(text.into()))
    }
}

impl<const MAX: usize> Deref for Text<MAX> {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl<const MAX: usize> fmt::Display for Text<MAX> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
