//! Character sets and line ends.

use encoding_rs::Encoding;

/// Decodes a message, and makes CR the only end of a segment. Without a character set from the site
/// file, the bytes decide, because senders omit MSH-18 or get it wrong.
pub fn decode(bytes: &[u8], charset: Option<&'static Encoding>) -> (String, &'static Encoding) {
    // A message may have been truncated.
    let charset = charset.unwrap_or_else(|| characters::detect_encoding(bytes, false));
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
