//! A provider's credentials file, which has lines of `NAME = VALUE`.

use crate::limits::CALLBACK_SECRET_CHARS_MIN;
use auth::Secret;
use i18n::{Texts, t};

/// The text of a credentials file.
#[derive(Clone, Copy)]
pub struct Credentials<'a>(pub &'a str);

impl Credentials<'_> {
    /// Returns a value, which is safe in an HTTP header.
    pub(super) fn get(self, name: &str) -> Result<Secret, Texts<String>> {
        let mut pairs = self.0.lines().filter_map(|line| line.split_once('='));
        let value = pairs
            .find(|(key, _)| key.trim() == name)
            .map_or("", |(_, value)| value)
            .trim()
            .trim_matches('"');
        if value.is_empty() || !value.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(t!("message-settings-need-line", name));
        }
        Ok(Secret::from(value.to_owned()))
    }

    /// Returns a secret that the operator chose, and that the provider sends in a URL.
    pub(super) fn callback_secret(self, name: &str) -> Result<Secret, Texts<String>> {
        let secret = self.get(name)?;
        let text = secret.reveal();
        let least = CALLBACK_SECRET_CHARS_MIN;
        if text.len() < least || !text.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
            return Err(t!("message-settings-weak-secret", name, least));
        }
        Ok(secret)
    }
}
