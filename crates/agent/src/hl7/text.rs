//! Character sets and line ends.

use encoding_rs::{Encoding, UTF_8, WINDOWS_1252};

/// Decodes a message, and makes CR the only end of a segment. Without a character set from the site
/// file, the bytes decide between UTF-8 and Latin-1, because senders omit MSH-18 or get it wrong.
pub fn decode(bytes: &[u8], charset: Option<&'static Encoding>) -> (String, &'static Encoding) {
    // A message that was truncated can end within a character.
    let is_utf8 = || str::from_utf8(bytes).err().is_none_or(|error| error.error_len().is_none());
    let charset = charset.unwrap_or_else(|| if is_utf8() { UTF_8 } else { WINDOWS_1252 });
    let (text, _) = charset.decode_with_bom_removal(bytes);
    // If segments end with CR, a lone LF is part of a field.
    let text = if text.trim_end().contains('\r') {
        text.replace("\r\n", "\r").replace('\n', " ")
    } else {
        text.replace('\n', "\r")
    };
    (text, charset)
}

/// Encodes a message. A character that the set lacks, or that would break the frame, becomes `?`.
pub fn encode(text: &str, charset: &'static Encoding) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(text.len());
    for letter in text.chars() {
        let mut buffer = [0; 4];
        let (encoded, _, is_unmappable) = charset.encode(letter.encode_utf8(&mut buffer));
        if is_unmappable || (letter.is_control() && letter != '\r') {
            bytes.push(b'?')
        } else {
            bytes.extend_from_slice(&encoded)
        }
    }
    bytes
}

/// Returns the name of a character set in MSH-18.
pub fn name(charset: &'static Encoding) -> String {
    match charset.name() {
        "UTF-8" => "UNICODE UTF-8".to_owned(),
        "windows-1252" => "8859/1".to_owned(),
        name => name.replace("ISO-8859-", "8859/"),
    }
}
