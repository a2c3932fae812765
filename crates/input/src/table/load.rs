//! Loads a file into memory within the size limits, and decompresses gzip.

use super::error::TableError;
use super::limits::{LINE_BYTES_MAX, TABLE_BYTES_MAX, expanded_bytes_max};
use super::sheet::is_workbook;
use flate2::read::MultiGzDecoder;
use std::io::Read;

/// The first bytes of a gzip file.
pub(super) const GZIP_MAGIC_BYTES: [u8; 2] = [0x1f, 0x8b];

/// Loads a table, decompressing it if it is gzip. Stops at the first line that is too long.
///
/// # Errors
/// Fails if the input cannot be read or is too large.
pub fn load(reader: impl Read) -> Result<Vec<u8>, TableError> {
    load_with_limits(reader, None)
}

/// Like [`load`], but also accepts JSON, which can be one long line and has its own size limit.
///
/// # Errors
/// Fails if the input cannot be read or is too large.
pub fn load_table_or_json(reader: impl Read, json_bytes_max: usize) -> Result<Vec<u8>, TableError> {
    load_with_limits(reader, Some(json_bytes_max))
}

fn load_with_limits(
    reader: impl Read,
    json_bytes_max: Option<usize>,
) -> Result<Vec<u8>, TableError> {
    let bytes = read_lines(reader, TABLE_BYTES_MAX, json_bytes_max)?;
    if !bytes.starts_with(&GZIP_MAGIC_BYTES) {
        return Ok(bytes);
    }
    let bytes_max = expanded_bytes_max(bytes.len(), TABLE_BYTES_MAX);
    let expanded = read_lines(MultiGzDecoder::new(&bytes[..]), bytes_max, json_bytes_max);
    expanded.map_err(|error| match error {
        TableError::TooLarge { bytes_max } => TableError::ExpandsTooFar { bytes_max },
        TableError::Unreadable(_) => TableError::CorruptGzip,
        error => error,
    })
}

/// Reads to the end, and checks the length of each line unless the format has no lines.
fn read_lines(
    mut reader: impl Read,
    bytes_max: usize,
    json_bytes_max: Option<usize>,
) -> Result<Vec<u8>, TableError> {
    let mut bytes = Vec::new();
    let mut line_start = 0;
    loop {
        let previous_len = bytes.len();
        if reader.by_ref().take(LINE_BYTES_MAX as u64).read_to_end(&mut bytes)? == 0 {
            return Ok(bytes);
        }
        let json_bytes_max = if is_json(&bytes) { json_bytes_max } else { None };
        let bytes_max = json_bytes_max.map_or(bytes_max, |limit| limit.min(bytes_max));
        if bytes.len() > bytes_max {
            return Err(TableError::TooLarge { bytes_max });
        }
        if is_workbook(&bytes) || bytes.starts_with(&GZIP_MAGIC_BYTES) || json_bytes_max.is_some() {
            continue;
        }
        let is_line_end = |byte: &u8| matches!(byte, b'\n' | b'\r');
        let end = bytes[previous_len..]
            .iter()
            .position(is_line_end)
            .map_or(bytes.len(), |at| previous_len + at);
        if end - line_start > LINE_BYTES_MAX {
            let line = 1 + bytes[..line_start].iter().filter(|byte| **byte == b'\n').count();
            return Err(TableError::LineTooLong { line, bytes_max: LINE_BYTES_MAX });
        }
        line_start = bytes[previous_len..]
            .iter()
            .rposition(is_line_end)
            .map_or(line_start, |at| previous_len + at + 1);
    }
}

/// Whether a file starts like a JSON array or object.
#[must_use]
pub fn is_json(bytes: &[u8]) -> bool {
    characters::decode(&bytes[..bytes.len().min(1_024)]).trim_start().starts_with(['[', '{'])
}

#[cfg(test)]
mod tests {
    use super::*;
    use flate2::Compression;
    use flate2::write::GzEncoder;
    use std::io::Write;

    fn gzip(bytes: &[u8]) -> Vec<u8> {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
        encoder.write_all(bytes).expect("writing to memory succeeds");
        encoder.finish().expect("writing to memory succeeds")
    }

    #[test]
    fn gzip_is_decompressed_including_concatenated_members() {
        let file = [gzip(b"clave,nombre\n"), gzip(b"1,Uno\n")].concat();
        assert_eq!(load(&file[..]).expect("valid gzip"), b"clave,nombre\n1,Uno\n");
    }

    #[test]
    fn truncated_gzip_is_rejected_instead_of_read_in_part() {
        let file = gzip(b"clave,nombre\n1,Uno\n2,Dos\n");
        assert!(matches!(load(&file[..file.len() - 6]), Err(TableError::CorruptGzip)));
    }

    #[test]
    fn gzip_with_a_huge_cell_is_rejected_at_the_line_limit() {
        let file = gzip(&vec![b'x'; LINE_BYTES_MAX]).repeat(900);
        assert!(matches!(load(&file[..]), Err(TableError::LineTooLong { line: 1, .. })));
    }

    #[test]
    fn gzip_of_endless_short_lines_is_rejected_at_the_expansion_limit() {
        let file = gzip(&b"1,\n\n".repeat(1 << 18)).repeat(64);
        let error = load(&file[..]).expect_err("it expands a thousandfold");
        assert!(matches!(error, TableError::ExpandsTooFar { bytes_max } if bytes_max == 32 << 20));
    }

    #[test]
    fn json_list_may_be_one_long_line_within_its_limit() {
        let json = [b"[".to_vec(), vec![b' '; 2 * LINE_BYTES_MAX], b"]".to_vec()].concat();
        assert!(load_table_or_json(&gzip(&json)[..], json.len()).expect("it fits") == json);
        assert!(matches!(
            load_table_or_json(&json[..], json.len() - 1),
            Err(TableError::TooLarge { .. })
        ));
    }
}
