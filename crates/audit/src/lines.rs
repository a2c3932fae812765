//! The canonical text format of signed data: one value per line in a fixed order, so that equal
//! values have equal bytes and an auditor can read them without this software.

use std::fmt::{Display, Write};

/// Builds a text of `key = value` lines.
pub(crate) struct Writer(String);

impl Writer {
    /// Starts a text with its title line.
    pub fn new(title: &str) -> Self {
        Self(format!("{title}\n"))
    }

    pub fn line(&mut self, key: &str, value: impl Display) {
        writeln!(self.0, "{key} = {value}").expect("writing to a String cannot fail");
    }

    pub fn finish(self) -> String {
        self.0
    }
}

/// The error returned when a `key = value` text lacks an expected line or has an invalid value.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the line `{key}` is missing, out of order, or has an invalid value")]
pub struct TextError {
    /// The key of the expected line.
    pub key: &'static str,
}

/// Reads lines in the order in which they were written.
pub(crate) struct Reader<'a>(&'a str);

impl<'a> Reader<'a> {
    pub fn new(text: &'a str, title: &'static str) -> Result<Self, TextError> {
        let rest = text.strip_prefix(title).and_then(|rest| rest.strip_prefix('\n'));
        rest.map(Self).ok_or(TextError { key: title })
    }

    /// Returns the value of the next line.
    pub fn text(&mut self, key: &'static str) -> Result<&'a str, TextError> {
        let error = TextError { key };
        let (line, rest) = self.0.split_once('\n').ok_or_else(|| error.clone())?;
        let value = line.strip_prefix(key).and_then(|rest| rest.strip_prefix(" = "));
        self.0 = rest;
        value.ok_or(error)
    }

    /// Parses the value of the next line, accepting only its canonical form.
    pub fn value<T: std::str::FromStr + Display>(
        &mut self,
        key: &'static str,
    ) -> Result<T, TextError> {
        let text = self.text(key)?;
        let value: Option<T> = text.parse().ok();
        value.filter(|value| value.to_string() == text).ok_or(TextError { key })
    }

    pub fn bytes<const N: usize>(&mut self, key: &'static str) -> Result<[u8; N], TextError> {
        let text = self.text(key)?;
        let mut bytes = [0; N];
        hex::decode_to_slice(text, &mut bytes).or(Err(TextError { key }))?;
        // A signed text has only one valid spelling.
        (hex::encode(bytes) == text).then_some(bytes).ok_or(TextError { key })
    }

    /// Returns whether the next line has this key.
    pub fn next_key_is(&self, key: &str) -> bool {
        self.0.strip_prefix(key).is_some_and(|rest| rest.starts_with(" = "))
    }

    pub fn finish(self) -> Result<(), TextError> {
        if self.0.is_empty() { Ok(()) } else { Err(TextError { key: "end" }) }
    }
}
