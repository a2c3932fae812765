//! Conversions for attached files.

use super::facility_summary;
use crate::convert::request;
use crate::names::{numbered_name, referral_name};
use crate::{time, v1};
use encoding_rs::UTF_8;
use i18n::{Texts, t};
use ledger::View;
use ledger::limits::FILE_BYTES_MAX;
use ledger::model::{Attachment, AttachmentId, AttachmentParent, FileFormat};

/// Recognises a file by its first part. The sender's name and type for it are never trusted.
#[must_use]
pub fn detect_format(start: &[u8]) -> Option<FileFormat> {
    match start {
        [b'%', b'P', b'D', b'F', b'-', ..] => Some(FileFormat::Pdf),
        [0x89, b'P', b'N', b'G', b'\r', b'\n', 0x1a, b'\n', ..] => Some(FileFormat::Png),
        [0xff, 0xd8, 0xff, ..] => Some(FileFormat::Jpeg),
        [b'R', b'I', b'F', b'F', _, _, _, _, b'W', b'E', b'B', b'P', ..] => Some(FileFormat::Webp),
        _ if has_late_pdf_header(start) => Some(FileFormat::Pdf),
        _ => text_format(start),
    }
}

fn text_format(start: &[u8]) -> Option<FileFormat> {
    if characters::detect_encoding(start, false) == UTF_8 {
        return (!start.contains(&0)).then_some(FileFormat::Text);
    }

    // Any bytes are valid in a code page, so only control characters reveal a binary file.
    let is_printable = |byte: &u8| !byte.is_ascii_control() || byte.is_ascii_whitespace();
    start.iter().all(is_printable).then_some(FileFormat::Latin1Text)
}

/// Whether a PDF follows other bytes, such as a byte order mark or a printer's commands. Viewers
/// look for its header in the first 1,024 bytes (PDF Reference 1.7, appendix H).
fn has_late_pdf_header(start: &[u8]) -> bool {
    // A program or an archive may contain a PDF, and a note may mention the header.
    let is_container =
        [&b"MZ"[..], b"\x7fELF", b"PK\x03\x04"].iter().any(|it| start.starts_with(it));
    let header = start.windows(5).take(1_024).position(|it| it == b"%PDF-");
    !is_container && header.is_some_and(|at| start[at..].windows(6).any(|it| it == b" 0 obj"))
}

/// Returns the message for a file that exceeds the limit.
#[must_use]
pub fn too_large() -> Texts<String> {
    let max = FILE_BYTES_MAX >> 20;
    t!("attachment-too-large", max)
}

/// Returns the resource name of what a file is attached to.
#[must_use]
pub fn parent_name(parent: AttachmentParent) -> String {
    match parent {
        AttachmentParent::ToReferral { referral } => referral_name(referral),
        AttachmentParent::ToRequest { request } => numbered_name(request),
    }
}

/// Returns the media type of a format, and the extension of its files.
#[must_use]
pub const fn media_type_and_extension(format: FileFormat) -> (&'static str, &'static str) {
    match format {
        FileFormat::Pdf => ("application/pdf", "pdf"),
        FileFormat::Png => ("image/png", "png"),
        FileFormat::Jpeg => ("image/jpeg", "jpg"),
        FileFormat::Webp => ("image/webp", "webp"),
        FileFormat::Text => ("text/plain; charset=utf-8", "txt"),
        FileFormat::Latin1Text => ("text/plain; charset=windows-1252", "txt"),
        FileFormat::Sealed => ("application/octet-stream", "sealed"),
    }
}

/// Converts an attachment to a message.
#[must_use]
pub fn message(view: &View, id: AttachmentId, attachment: &Attachment) -> v1::Attachment {
    let file = attachment.file.as_ref();
    let (media_type, extension) =
        media_type_and_extension(file.map_or(FileFormat::Sealed, |it| it.format));
    let others = view.rows_of(view.attachments(), attachment.person);
    let is_replaced = |other: &Attachment| {
        other.parent == attachment.parent && other.released && other.file.is_none()
    };
    v1::Attachment {
        name: numbered_name(id),
        parent: parent_name(attachment.parent),
        person: request::person_bytes(Some(attachment.person)),
        custodian: facility_summary(view, attachment.custodian),
        media_type: media_type.to_owned(),
        file_name: format!("cupo-{id}.{extension}"),
        size_bytes: file.map_or(0, |file| file.size),
        create_time: time::timestamp(attachment.uploaded),
        released: attachment.released,
        withdrawn: file.is_none(),
        correction: file.is_some() && others.into_iter().any(|(_, other)| is_replaced(other)),
        sealed_to: file
            .and_then(|file| file.sealed_to)
            .map(|it| it.to_string())
            .unwrap_or_default(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pdf_header_may_follow_other_bytes() {
        for (prefix, expected) in [
            (&b"\xef\xbb\xbf"[..], Some(FileFormat::Pdf)),
            (b"\r\n", Some(FileFormat::Pdf)),
            (&[0; 1_023], Some(FileFormat::Pdf)),
            (&[0; 1_024], None),
            (b"PK\x03\x04", None),
        ] {
            let file = [prefix, b"%PDF-1.4\n%\xe2\xe3\xcf\xd3\n1 0 obj"].concat();
            assert_eq!(detect_format(&file), expected, "{prefix:?}");
        }
        assert_eq!(detect_format(b"It starts with %PDF-1.4"), Some(FileFormat::Text));
    }

    #[test]
    fn markup_is_plain_text_and_programs_are_rejected() {
        let rows: [(&[u8], _); 9] = [
            (b"%PDF-1.7", Some(FileFormat::Pdf)),
            (b"\x89PNG\r\n\x1a\n", Some(FileFormat::Png)),
            (b"RIFF\0\0\0\0WEBP", Some(FileFormat::Webp)),
            (b"<svg><script/></svg>", Some(FileFormat::Text)),
            (b"diagn\xc3", Some(FileFormat::Text)),
            (b"diagn\xf3stico\r\n", Some(FileFormat::Latin1Text)),
            (b"\x1f\x8b\x08", None),
            (b"MZ\x90\0", None),
            (b"PK\x03\x04\0", None),
        ];
        for (start, expected) in rows {
            assert_eq!(detect_format(start), expected, "{start:?}");
        }
    }
}
