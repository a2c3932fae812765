//! File helpers: size-limited reads, and writes with the appropriate permissions.

use errors::LocalError;
use i18n::{Texts, t};
use std::fs;
use std::fs::OpenOptions;
use std::io::{self, BufRead, Read, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use unicode_normalization::UnicodeNormalization;

/// Reads a file, or stdin if the path is `-`.
pub fn read_bytes(file: &Path, bytes_max: usize) -> Result<Vec<u8>, LocalError> {
    if file == Path::new("-") {
        return read_limited(io::stdin().lock(), file, bytes_max);
    }
    let opened = fs::File::open(file).map_err(|error| unreadable_error(file, error))?;
    read_limited(opened, file, bytes_max)
}

fn read_limited(reader: impl Read, file: &Path, bytes_max: usize) -> Result<Vec<u8>, LocalError> {
    let limit = u64::try_from(bytes_max).unwrap_or(u64::MAX).saturating_add(1);
    let mut bytes = Vec::new();
    reader.take(limit).read_to_end(&mut bytes).map_err(|error| unreadable_error(file, error))?;
    if bytes.len() > bytes_max {
        return Err(LocalError::TooLong { file: display_name(file), bytes_max });
    }
    Ok(bytes)
}

/// Reads a text file, or stdin if the path is `-`, detecting its encoding.
pub fn read_text(file: &Path, bytes_max: usize) -> Result<String, LocalError> {
    let bytes = read_bytes(file, bytes_max)?;
    let text = characters::decode(&bytes);
    if characters::is_garbled(&text) {
        return Err(invalid_file_error(file, t!("cli-corrupt-characters").into()));
    }
    Ok(text.nfc().collect())
}

/// Reads a whole text file, or a single line from stdin so that typed input ends with Enter.
pub fn read_file_or_line(file: &Path, bytes_max: usize) -> Result<String, LocalError> {
    if file != Path::new("-") {
        return read_text(file, bytes_max);
    }
    let mut line = String::new();
    let limit = u64::try_from(bytes_max).unwrap_or(u64::MAX).saturating_add(1);
    let mut reader = io::stdin().lock().take(limit);
    reader.read_line(&mut line).map_err(|error| unreadable_error(file, error))?;
    if line.len() > bytes_max {
        Err(LocalError::TooLong { file: display_name(file), bytes_max })
    } else {
        Ok(line)
    }
}

/// Writes a file with default permissions.
pub fn write(file: &Path, bytes: &[u8]) -> Result<(), LocalError> {
    fs::write(file, bytes)
        .map_err(|error| LocalError::Unwritable { file: display_name(file), error })
}

/// Writes an owner-only file, overwriting any existing one.
pub fn write_private(file: &Path, bytes: &[u8]) -> Result<(), LocalError> {
    let write_all = || {
        let mut open = OpenOptions::new();
        open.write(true).create(true).truncate(true).mode(0o600).open(file)?.write_all(bytes)
    };
    write_all().map_err(|error| LocalError::Unwritable { file: display_name(file), error })
}

/// Atomically replaces a file with an owner-only one.
///
/// # Errors
/// Returns any I/O error.
pub fn replace(file: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut temporary = file.as_os_str().to_owned();
    temporary.push(".tmp");
    let mut open =
        OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&temporary)?;
    open.write_all(bytes)?;
    open.sync_all()?;
    fs::rename(&temporary, file)
}

/// Creates an owner-only file. Fails if it exists, so that a secret is never overwritten.
pub fn write_secret(file: &Path, bytes: &[u8]) -> Result<(), LocalError> {
    let write_all = || {
        let mut open = OpenOptions::new().write(true).create_new(true).mode(0o600).open(file)?;
        open.write_all(bytes)?;
        open.sync_all()
    };
    write_all().map_err(|error| LocalError::Unwritable { file: display_name(file), error })
}

/// Returns an invalid-file error from a bilingual message.
pub fn invalid_file_error(file: &Path, problem: Texts<String>) -> LocalError {
    LocalError::InvalidFile { file: display_name(file), problem }
}

/// Returns an unreadable-file error.
pub fn unreadable_error(file: &Path, error: io::Error) -> LocalError {
    LocalError::Unreadable { file: display_name(file), error }
}

fn display_name(file: &Path) -> String {
    // Do not echo a CURP that was passed in place of a file name.
    if file == Path::new("-") {
        "stdin".to_owned()
    } else {
        redact_curp(file.display().to_string())
    }
}

/// Redacts a value for use in messages if any part of it looks like a CURP.
#[must_use]
pub fn redact_curp(value: String) -> String {
    let is_curp = |part: &str| {
        part.len() == identity::limits::CURP_CHARACTERS
            && part.chars().take(4).all(|letter| letter.is_ascii_alphabetic())
            && part.chars().skip(4).take(6).all(|digit| digit.is_ascii_digit())
    };
    let mut parts = value.split(|letter: char| !letter.is_ascii_alphanumeric());
    let joined: String = value.chars().filter(char::is_ascii_alphanumeric).collect();
    if parts.any(is_curp) || is_curp(&joined) { "…".to_owned() } else { value }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn secret_file_is_owner_only_and_not_overwritten() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let file = directory.path().join("key");
        write_secret(&file, b"one").expect("the file is new");
        let mode = fs::metadata(&file).expect("the file exists").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        assert!(matches!(write_secret(&file, b"two"), Err(LocalError::Unwritable { .. })));
        let sheet = directory.path().join("sheet");
        for text in [b"three".as_slice(), b"one"] {
            write_private(&sheet, text).expect("the file is written or overwritten");
            assert_eq!(read_bytes(&sheet, 5).expect("the file is within the limit"), text);
        }
        let mode = fs::metadata(&sheet).expect("the file exists").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        assert_eq!(read_bytes(&file, 3).expect("the file is within the limit"), b"one");
        assert!(matches!(read_bytes(&file, 2), Err(LocalError::TooLong { .. })));
    }

    #[test]
    fn curp_passed_as_file_name_is_redacted() {
        let error =
            read_text(Path::new("XEXA400413MOCXXXA5"), 256).expect_err("there is no such file");
        assert!(!format!("{error} {error:?}").contains("XEXA"), "{error:?}");
        assert_eq!(display_name(Path::new("keys/curp.txt")), "keys/curp.txt");
    }
}
