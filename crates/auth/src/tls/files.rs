//! Files of certificates and keys, in PEM.

use i18n::{Texts, t};
use rustls::pki_types::pem::{self, PemObject};
use std::fmt;
use std::fs::{File, OpenOptions};
use std::io::{self, Read, Write};
use std::os::unix::fs::{OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};
use zeroize::Zeroizing;

/// Bytes of a file that are read: a list of revoked certificates with a hundred thousand of them.
const BYTES_MAX: u64 = 8 << 20;

/// Permission bits that a secret file must not have. Its group may read it: Kubernetes mounts
/// secrets as root with mode 0440, and gives the server access through the group.
const FORBIDDEN_MODE: u32 = 0o037;

/// A file of certificates that cannot be used.
#[derive(Debug, thiserror::Error)]
#[error("{}: {}", file.display(), problem.texts().en)]
pub struct FileError {
    /// Which.
    pub file: PathBuf,
    /// What is wrong with it.
    pub problem: Problem,
}

/// What is wrong with a file of certificates.
#[derive(Debug)]
pub enum Problem {
    /// The system does not give it, or does not take it.
    System(io::Error),
    /// Other users may access the secret in it, or its group may change it.
    OthersRead {
        /// The file's permissions.
        mode: u32,
    },
    /// What it should hold is not there, or damaged.
    Empty,
    /// The key is another certificate's.
    OtherKey,
    /// The certificate would be refused.
    Void(crate::Void),
    /// The certificate is for somebody else.
    OtherName {
        /// Whom it names.
        found: String,
        /// Whom it should name.
        wanted: String,
    },
    /// Something that was asked for cannot stand in a certificate.
    Impossible(Texts<String>),
}

impl FileError {
    /// The file and its problem, in every language.
    pub(crate) fn texts(&self) -> Texts<String> {
        self.problem.texts().map(|problem| format!("{}: {problem}", self.file.display()))
    }
}

impl Problem {
    /// In Spanish and in English.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::System(error) => i18n::io_error(error),
            Self::OthersRead { mode } => {
                t!("auth-mode-lets-others-read", mode = format!("{mode:o}"))
            }
            Self::Empty => t!("auth-not-hold-should-pem").into(),
            Self::OtherKey => t!("auth-key-another-certificate").into(),
            Self::Void(void) => void.texts().into(),
            Self::OtherName { found, wanted } => t!("auth-found-should-wanted", found, wanted),
            Self::Impossible(what) => what.clone(),
        }
    }

    /// This problem of a file.
    #[must_use]
    pub fn of(self, file: &Path) -> FileError {
        FileError { file: file.to_path_buf(), problem: self }
    }
}

/// The bytes of a file; none where no file is named.
pub(crate) fn read(file: &Path) -> Result<Vec<u8>, FileError> {
    let mut bytes = Vec::new();
    if !file.as_os_str().is_empty() {
        let read = File::open(file).and_then(|open| open.take(BYTES_MAX).read_to_end(&mut bytes));
        read.map_err(|error| Problem::System(error).of(file))?;
    }
    Ok(bytes)
}

/// The text of a file with a secret, which only its owner and its group may read.
///
/// # Errors
/// When others may, or it cannot be read.
pub fn secret_text(file: &Path) -> Result<Zeroizing<String>, FileError> {
    let bytes = read_secret(file)?;
    let text = std::str::from_utf8(&bytes);
    let text = text.map_err(|error| Problem::System(io::Error::other(error)).of(file))?;
    Ok(Zeroizing::new(text.to_owned()))
}

/// The bytes of a file with a secret, which only its owner and its group may read.
pub(crate) fn read_secret(file: &Path) -> Result<Zeroizing<Vec<u8>>, FileError> {
    let about = std::fs::metadata(file).map_err(|error| Problem::System(error).of(file))?;
    let mode = about.permissions().mode() & 0o777;
    if mode & FORBIDDEN_MODE != 0 {
        return Err(Problem::OthersRead { mode }.of(file));
    }
    read(file).map(Zeroizing::new)
}

/// All items of a kind in a file that was read.
pub(crate) fn items<T: PemObject>(file: &Path, bytes: &[u8]) -> Result<Vec<T>, FileError> {
    let read: Result<Vec<T>, pem::Error> = T::pem_slice_iter(bytes).collect();
    read.map_err(|_| Problem::Empty.of(file))
}

/// Writes a file anew: who reads it meanwhile sees the old one or the new one, whole.
pub(crate) fn write(file: &Path, bytes: &[u8], mode: u32) -> Result<(), FileError> {
    let unfinished = file.with_extension("unfinished");
    let written = || {
        let mut open = OpenOptions::new();
        let mut open = open.write(true).create(true).truncate(true).mode(mode).open(&unfinished)?;
        open.write_all(bytes)?;
        open.sync_all()?;
        std::fs::rename(&unfinished, file)
    };
    written().map_err(|error| Problem::System(error).of(file))
}

/// Where a node's certificates are. Empty for none.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct TlsFiles {
    /// Its certificate, and those between it and its authority.
    pub certificate: PathBuf,
    /// The certificate's key, readable only by its owner and its group.
    pub key: PathBuf,
    /// Certificates of the authorities whose word counts.
    pub authorities: PathBuf,
    /// The authorities' lists of revoked certificates.
    pub revoked: PathBuf,
}

impl fmt::Debug for TlsFiles {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.certificate.display())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_that_others_may_read_is_refused() {
        let folder = tempfile::tempdir().expect("there is room for a directory");
        let file = folder.path().join("node.key");
        let accepted = [0o600, 0o400, 0o440, 0o640].map(|mode| (mode, true));
        let rejected = [0o660, 0o444, 0o602, 0o604].map(|mode| (mode, false));
        for (mode, expected) in accepted.into_iter().chain(rejected) {
            write(&file, b"a key", 0o600).expect("it is written");
            let permissions = std::fs::Permissions::from_mode(mode);
            std::fs::set_permissions(&file, permissions).expect("the test owns the file");
            assert_eq!(read_secret(&file).is_ok(), expected, "{mode:o}");
        }
        let refused = read_secret(&file).expect_err("others may read it").to_string();
        assert!(refused.contains("mode 604 lets others read or change it (chmod 600"), "{refused}");
    }
}
