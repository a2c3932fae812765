//! Short text with a length limit in its type.

use crate::limits::ENCRYPTED_TEXT_BYTES_MAX;
use core::fmt;
use core::ops::Deref;
use smol_str::SmolStr;

/// Starts the stored form of an encrypted text. No input can forge it: it is a control character.
const ENCRYPTED_PREFIX: char = '\u{1}';

/// Text of at most `MAX` bytes of UTF-8 without control characters. Short texts, such as codes and
/// time zone names, are stored inline, so reading one causes no further cache miss.
///
/// Free text about a patient is [encrypted](Text::encrypted) instead. It then dereferences to its
/// stored form, which the ledger only copies and compares.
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

    /// Wraps a printable ciphertext. Returns `None` if it is too long or not printable.
    #[must_use]
    pub fn encrypted(ciphertext: &str) -> Option<Self> {
        let ciphertext = Text::<ENCRYPTED_TEXT_BYTES_MAX>::new(ciphertext).ok()?;
        Some(Self(alloc::format!("{ENCRYPTED_PREFIX}{ciphertext}").into()))
    }

    /// Parses the stored form of a plain or encrypted text.
    #[must_use]
    pub fn from_stored(stored: &str) -> Option<Self> {
        match stored.strip_prefix(ENCRYPTED_PREFIX) {
            Some(ciphertext) => Self::encrypted(ciphertext),
            None => Self::new(stored).ok(),
        }
    }

    /// Returns the ciphertext, if the text is encrypted.
    #[must_use]
    pub fn ciphertext(&self) -> Option<&str> {
        self.0.strip_prefix(ENCRYPTED_PREFIX)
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
