//! What a document's bytes say about its type, and about whether it is complete.

use api::convert::care::attachment::{detect_format, media_type_and_extension};
use ledger::model::FileFormat;

/// Returns the extension for a document. Its original name never travels, because it may identify
/// the patient. A sealed document can have a format that the cluster would not accept.
pub(super) fn extension(document: &[u8]) -> &'static str {
    let start = document.strip_prefix("\u{feff}".as_bytes()).unwrap_or(document);
    let is_zip = start.starts_with(b"PK\x03\x04");
    match detect_format(document) {
        _ if document.get(128..132) == Some(b"DICM") => "dcm",
        _ if start.starts_with(b"MSH|") => "hl7",
        _ if start.starts_with(b"<?xml") => "xml",
        _ if start.starts_with(b"{\\rtf") => "rtf",
        Some(format) => media_type_and_extension(format).1,
        None if start.starts_with(b"II*\0") || start.starts_with(b"MM\0*") => "tif",
        None if is_zip && find_last(document, b"word/document.xml").is_some() => "docx",
        None if is_zip && find_last(document, b"xl/workbook.xml").is_some() => "xlsx",
        None if is_zip => "zip",
        // Text as Windows saves it, in UTF-16 or a code page.
        None if start.starts_with(b"\xff\xfe") || !document.contains(&0) => "txt",
        None => "bin",
    }
}

/// Whether a document's format shows where it ends, so that [`is_truncated`] is conclusive.
pub(super) fn has_end_marker(document: &[u8]) -> bool {
    use FileFormat::{Jpeg, Pdf, Png, Webp};
    matches!(detect_format(document), Some(Pdf | Jpeg | Png | Webp))
}

/// Whether a document is empty or lacks its format's end marker. Any bytes may follow the marker.
pub(super) fn is_truncated(document: &[u8]) -> bool {
    let last = |marker: &[u8]| find_last(document, marker);
    match detect_format(document) {
        // A PDF's first page or earlier version, and a JPEG's thumbnail, have their own end marker.
        Some(FileFormat::Pdf) => last(b"%%EOF") <= last(b" 0 obj"),
        Some(FileFormat::Jpeg) => last(b"\xff\xd9") <= last(b"\xff\xda"),
        Some(FileFormat::Png) => last(b"IEND\xae\x42\x60\x82").is_none(),
        Some(FileFormat::Webp) => {
            let declared = document[4..].split_first_chunk();
            declared.is_none_or(|(size, rest)| rest.len() < u32::from_le_bytes(*size) as usize)
        }
        // A copy may reserve the file's space with zeros before it writes.
        _ => document.iter().all(|byte| *byte == 0),
    }
}

fn find_last(document: &[u8], marker: &[u8]) -> Option<usize> {
    document.windows(marker.len()).rposition(|it| it == marker)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_is_truncated_until_its_last_end_marker() {
        let files: [&[u8]; 5] = [
            b"%PDF-1.4\n1 0 obj\nendobj\n%%EOF",
            b"\r\n%PDF-1.4\n1 0 obj\nendobj\n%%EOF\n2 0 obj\nendobj\n%%EOF",
            b"\xff\xd8\xff\xe1\xff\xda\xff\xd9\xff\xda\0\xff\xd9",
            b"\x89PNG\r\n\x1a\nIEND\xae\x42\x60\x82",
            b"RIFF\x06\0\0\0WEBP..",
        ];
        for whole in files {
            assert!(is_truncated(&whole[..whole.len() - 1]), "{whole:?}");
            assert!(!is_truncated(whole), "{whole:?}");
            assert!(!is_truncated(&[whole, &[0; 2_000]].concat()), "{whole:?}");
        }
        assert!(is_truncated(b"") && is_truncated(&[0; 9]) && !is_truncated(b"Sample"));
    }

    #[test]
    fn extension_follows_the_contents() {
        for (document, expected) in [
            (&b"%PDF-1.7"[..], "pdf"),
            (b"diagn\xf3stico", "txt"),
            (b"MSH|^~\\&|", "hl7"),
            (b"II*\0", "tif"),
            (b"PK\x03\x04\0word/document.xml", "docx"),
            (b"MZ\x90\0", "bin"),
        ] {
            assert_eq!(extension(document), expected);
        }
    }
}
