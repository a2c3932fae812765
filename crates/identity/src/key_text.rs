//! Text encoding of 32-byte keys in files: hexadecimal or base64.

use crate::limits::KEY_BYTES;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use zeroize::{Zeroize, Zeroizing};

/// The text of a secret as read from a file. It is zeroized on drop and never displayed.
#[derive(Deserialize)]
#[serde(transparent)]
pub(crate) struct SecretText(String);

impl Drop for SecretText {
    fn drop(&mut self) {
        self.0.zeroize();
    }
}

impl SecretText {
    /// Decodes the key, if it is 32 bytes that are not all equal.
    pub(crate) fn key(&self) -> Option<Zeroizing<[u8; KEY_BYTES]>> {
        let key = decode_key(&self.0)?;
        // A single repeated byte indicates a placeholder that was never replaced.
        let looks_random = key.iter().any(|b| *b != key[0]);
        looks_random.then_some(key)
    }
}

/// Decodes 32 bytes from hexadecimal or base64.
pub(crate) fn decode_key(text: &str) -> Option<Zeroizing<[u8; KEY_BYTES]>> {
    let mut key = Zeroizing::new([0; KEY_BYTES]);
    if text.len() == 2 * KEY_BYTES {
        hex::decode_to_slice(text, &mut *key).ok()?;
        return Some(key);
    }
    // Base64 of 32 bytes is always 44 characters long.
    if text.len() != KEY_BYTES.div_ceil(3) * 4 {
        return None;
    }
    let bytes = Zeroizing::new(STANDARD.decode(text).ok()?);
    if bytes.len() != KEY_BYTES {
        return None;
    }
    key.copy_from_slice(&bytes);
    Some(key)
}

/// Returns the line number of a parse error. The rest of the error must not be shown, because it
/// quotes the file's contents.
pub(crate) fn error_line(text: &str, error: &toml::de::Error) -> usize {
    let offset = error.span().map_or(0, |span| span.start.min(text.len()));
    text.as_bytes()[..offset].iter().filter(|b| **b == b'\n').count() + 1
}
