//! PEM files of certificates and keys.

use i18n::{Texts, t};
use rustls::pki_types::pem::{self, PemObject};
use std::fmt;
use std::fs::{File, OpenOptions};
use std::io::{self, Read, Write};
use std::os::unix::fs::{OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};
use zeroize::Zeroizing;

/// The maximum bytes read from a file; enough for a revocation list of 100,000 certificates.
const FILE_BYTES_MAX: u64 = 8 << 20;

/// Permission bits that a secret file must not have. Its group may read it: Kubernetes mounts
/// secrets as root with mode 0440, and gives the server access through the group.
const FORBIDDEN_SECRET_MODE_BITS: u32 = 0o037;

/// A certificate or key file that cannot be used.
#[derive(Debug, thiserror::Error)]
#[error("{}: {}", file.display(), problem.texts().en)]
pub struct FileError {
    /// The file's path.
    pub file: PathBuf,
    /// The problem with the file.
    pub problem: FileProblem,
}

/// A problem with a certificate or key file.
#[derive(Debug)]
pub enum FileProblem {
    /// Reading or writing the file failed.
    Io(io::Error),
    /// The file holds a secret, but other users can access it or its group can modify it.
    InsecurePermissions {
        /// The file's permissions.
        mode: u32,
    },
    /// The expected PEM content is missing or corrupt.
    InvalidPem,
    /// The key does not match the certificate.
    KeyMismatch,
    /// The certificate would be rejected.
    InvalidCertificate(crate::CertificateRejection),
    /// The certificate has the wrong subject.
    WrongSubject {
        /// The actual subject.
        found: String,
        /// The expected subject.
        expected: String,
    },
    /// The requested certificate operation is invalid. The field gives the reason in Spanish and
    /// English.
    InvalidRequest(Texts<String>),
}

impl FileError {
    /// The file and its problem, in every language.
    pub(crate) fn texts(&self) -> Texts<String> {
        self.problem.texts().map(|problem| format!("{}: {problem}", self.file.display()))
    }
}

impl FileProblem {
    /// Returns the description in Spanish and English.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Io(error) => i18n::io_error(error),
            Self::InsecurePermissions { mode } => {
                t!("auth-mode-lets-others-read", mode = format!("{mode:o}"))
            }
            Self::InvalidPem => t!("auth-invalid-pem").into(),
            Self::KeyMismatch => t!("auth-key-certificate-mismatch").into(),
            Self::InvalidCertificate(reason) => reason.texts().into(),
            Self::WrongSubject { found, expected } => {
                t!("auth-certificate-of-other-subject", found, wanted = expected)
            }
            Self::InvalidRequest(texts) => texts.clone(),
        }
    }

    /// Attaches the file's path to the problem.
    #[must_use]
    pub fn in_file(self, file: &Path) -> FileError {
        FileError { file: file.to_path_buf(), problem: self }
    }
}

/// Reads a file; returns no bytes if the path is empty.
pub(crate) fn read(file: &Path) -> Result<Vec<u8>, FileError> {
    let mut bytes = Vec::new();
    if !file.as_os_str().is_empty() {
        let read =
            File::open(file).and_then(|open| open.take(FILE_BYTES_MAX).read_to_end(&mut bytes));
        read.map_err(|error| FileProblem::Io(error).in_file(file))?;
    }
    Ok(bytes)
}

/// Reads a secret file as text. Only its owner and group may have access.
///
/// # Errors
/// If other users have access, or it cannot be read.
pub fn read_secret_text(file: &Path) -> Result<Zeroizing<String>, FileError> {
    let bytes = read_secret(file)?;
    let text = std::str::from_utf8(&bytes)
        .map_err(|error| FileProblem::Io(io::Error::other(error)).in_file(file))?;
    Ok(Zeroizing::new(text.to_owned()))
}

/// Reads a secret file, to which only its owner and group may have access.
pub(crate) fn read_secret(file: &Path) -> Result<Zeroizing<Vec<u8>>, FileError> {
    let metadata = std::fs::metadata(file).map_err(|error| FileProblem::Io(error).in_file(file))?;
    let mode = metadata.permissions().mode() & 0o777;
    if mode & FORBIDDEN_SECRET_MODE_BITS != 0 {
        return Err(FileProblem::InsecurePermissions { mode }.in_file(file));
    }
    read(file).map(Zeroizing::new)
}

/// Parses all PEM items of one type from a file's contents.
pub(crate) fn pem_items<T: PemObject>(file: &Path, bytes: &[u8]) -> Result<Vec<T>, FileError> {
    let read: Result<Vec<T>, pem::Error> = T::pem_slice_iter(bytes).collect();
    read.map_err(|_| FileProblem::InvalidPem.in_file(file))
}

/// Replaces a file atomically: readers see either the old or the new contents.
pub(crate) fn write(file: &Path, bytes: &[u8], mode: u32) -> Result<(), FileError> {
    let temporary = file.with_extension("unfinished");
    let replace = || {
        let mut open = OpenOptions::new()
            .write(true)
            .create(true)
            .truncate(true)
            .mode(mode)
            .open(&temporary)?;
        open.write_all(bytes)?;
        open.sync_all()?;
        std::fs::rename(&temporary, file)
    };
    replace().map_err(|error| FileProblem::Io(error).in_file(file))
}

/// The paths of a node's TLS files. An empty path means that the file is not configured.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct TlsFiles {
    /// The node's certificate, followed by any intermediates.
    pub certificate: PathBuf,
    /// The certificate's key, readable only by its owner and its group.
    pub key: PathBuf,
    /// The certificates of the trusted CAs.
    pub authorities: PathBuf,
    /// The CAs' revocation lists.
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
    fn key_accessible_to_other_users_is_rejected() {
        let folder = tempfile::tempdir().expect("create a temporary directory");
        let file = folder.path().join("node.key");
        let accepted = [0o600, 0o400, 0o440, 0o640].map(|mode| (mode, true));
        let rejected = [0o660, 0o444, 0o602, 0o604].map(|mode| (mode, false));
        for (mode, expected) in accepted.into_iter().chain(rejected) {
            write(&file, b"a key", 0o600).expect("write the key file");
            let permissions = std::fs::Permissions::from_mode(mode);
            std::fs::set_permissions(&file, permissions).expect("the test owns the file");
            assert_eq!(read_secret(&file).is_ok(), expected, "{mode:o}");
        }
        let message = read_secret(&file).expect_err("others may read it").to_string();
        assert!(
            message.contains("(604) let other users read or change it; use chmod 600"),
            "{message}"
        );
    }
}
