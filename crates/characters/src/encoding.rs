//! Decodes text whose sender did not state its encoding.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::Encoding;
use std::borrow::Cow;

/// Returns the encoding that a browser would assume for these bytes on a Mexican site. Unless they
/// are the whole text, they may end within a character.
#[must_use]
pub fn detect_encoding(bytes: &[u8], is_whole: bool) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, is_whole);
    detector.guess(Some(b"mx"), Utf8Detection::Allow)
}

/// Decodes a file. A byte order mark, which UTF-16 needs, overrides the detected encoding.
#[must_use]
pub fn decode(bytes: &[u8]) -> Cow<'_, str> {
    detect_encoding(bytes, true).decode(bytes).0
}

/// Whether a text has lost a character, or shows UTF-8 as if it were Windows-1252, as in `PeÃ±a`.
#[must_use]
pub fn is_garbled(text: &str) -> bool {
    text.contains(char::REPLACEMENT_CHARACTER)
        || text.split('Ã').skip(1).any(|rest| rest.starts_with(|next: char| !next.is_ascii()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use encoding_rs::WINDOWS_1252;

    #[test]
    fn supported_encodings_decode_to_the_same_text() {
        for text in ["Clínica del Niño “Ávila”,MÚSICA,CAMIÓN,Güémez", "PEÑA", "Médica – Ñ", "José"]
        {
            let units = || "\u{feff}".encode_utf16().chain(text.encode_utf16());
            for bytes in [
                text.as_bytes().to_vec(),
                format!("\u{feff}{text}").into_bytes(),
                units().flat_map(u16::to_le_bytes).collect(),
                units().flat_map(u16::to_be_bytes).collect(),
                WINDOWS_1252.encode(text).0.into_owned(),
            ] {
                assert_eq!(decode(&bytes), text, "{bytes:?}");
            }
        }
    }

    #[test]
    fn file_that_mixes_encodings_is_garbled() {
        assert!(is_garbled(&decode(b"YAJAL\xc3\x93N,NI\xd1O\n")));
        assert!(!is_garbled("JOÃO PEÑA"));
    }
}
