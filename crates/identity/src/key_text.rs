//! Text encoding of 32-byte keys in files: hexadecimal or base64.

use crate::limits::KEY_BYTES;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use std::fmt::Write as _;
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
        for (byte, pair) in key.iter_mut().zip(text.as_bytes().as_chunks::<2>().0) {
            *byte = nibble(pair[0])? << 4 | nibble(pair[1])?;
        }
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

/// Encodes bytes as hexadecimal.
pub(crate) fn to_hex(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(2 * bytes.len());
    for byte in bytes {
        write!(text, "{byte:02x}").expect("writing to a String cannot fail");
    }
    text
}

/// Returns the line number of a parse error. The rest of the error must not be shown, because it
/// quotes the file's contents.
pub(crate) fn error_line(text: &str, error: &toml::de::Error) -> usize {
    let offset = error.span().map_or(0, |span| span.start.min(text.len()));
    text.as_bytes()[..offset].iter().filter(|b| **b == b'\n').count() + 1
}

fn nibble(digit: u8) -> Option<u8> {
    match digit {
        b'0'..=b'9' => Some(digit - b'0'),
        b'a'..=b'f' => Some(digit - b'a' + 10),
        b'A'..=b'F' => Some(digit - b'A' + 10),
        _ => None,
    }
}
