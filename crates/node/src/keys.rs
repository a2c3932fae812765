//! A node's key files: the keys that pseudonymize personal identifiers, the trusted token issuers,
//! and the TLS files.

use super::error::StartError;
use auth::{Authenticator, Subject, TlsFiles, read_secret_text};
use configuration::Configuration;
use i18n::Texts;
use identity::{Bilingual, KeyFile, Keys};
use std::fs::{self, File, OpenOptions};
use std::io::ErrorKind::{InvalidInput, ReadOnlyFilesystem};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Loads a node's identity keys; `None` if no file is configured.
///
/// # Errors
/// If the file cannot be read, contains no keys, or is readable by other users.
pub(super) fn read(file: &Path) -> Result<Option<Arc<Keys>>, StartError> {
    if file.as_os_str().is_empty() {
        return Ok(None);
    }
    Ok(Some(Arc::new(Keys::from(&read_key_file(file)?))))
}

/// Reads an identity key file.
///
/// # Errors
/// If the file cannot be read, contains no keys, or is readable by other users.
pub fn read_key_file(file: &Path) -> Result<KeyFile, StartError> {
    let name = file.display().to_string();
    let key_error = |problem| StartError::InvalidIdentityKeys { file: name.clone(), problem };
    let text = read_secret_text(file).map_err(|error| key_error(error.problem.texts()))?;
    KeyFile::parse(&text).map_err(|error| key_error(error.texts()))
}

/// Writes an identity key file atomically and durably. An existing file keeps its permissions, and
/// a symbolic link keeps pointing to it.
///
/// # Errors
/// If the file or its directory is read-only, or the disk fails.
pub fn write_key_file(file: &Path, keys: &KeyFile) -> io::Result<()> {
    let (target, temporary, mut output) = create_replacement(file)?;
    let written = output
        .write_all(keys.to_text().as_bytes())
        .and_then(|()| output.sync_all())
        .and_then(|()| fs::rename(&temporary, &target));
    // Ignore a failure to remove the temporary file, so that the write error is reported.
    written.inspect_err(|_| drop(fs::remove_file(&temporary)))?;
    File::open(target.parent().unwrap_or(Path::new("/")))?.sync_all()
}

/// Checks that [`write_key_file`] may replace a file.
pub(super) fn check_writable(file: &Path) -> io::Result<()> {
    fs::remove_file(create_replacement(file)?.1)
}

/// Flushes to disk a key file that was written by another process.
pub(super) fn sync_key_file(file: &Path) -> io::Result<()> {
    match File::open(file)?.sync_all() {
        // A read-only file system has nothing to sync, and may not support it.
        Err(error) if matches!(error.kind(), InvalidInput | ReadOnlyFilesystem) => Ok(()),
        synced => synced,
    }
}

/// Returns the real path of `file`, and the path and handle of an empty file that can replace it.
fn create_replacement(file: &Path) -> io::Result<(PathBuf, PathBuf, File)> {
    let target = fs::canonicalize(file).or_else(|_| std::path::absolute(file))?;
    let existing = fs::metadata(&target).ok();
    if existing.as_ref().is_some_and(|metadata| metadata.permissions().readonly()) {
        return Err(io::ErrorKind::PermissionDenied.into());
    }
    // Nodes on one machine may share the file, so each process has its own temporary one.
    let temporary = target.with_extension(format!("{}.tmp", std::process::id()));
    let mut options = OpenOptions::new();
    let output = options.write(true).create(true).truncate(true).mode(0o600).open(&temporary)?;
    if let Some(metadata) = existing {
        output.set_permissions(metadata.permissions())?;
    }
    Ok((target, temporary, output))
}

/// Returns the node's TLS files and the identity that they must certify; `None` without TLS.
pub(super) fn tls_files_and_subject(config: &Configuration) -> Option<(TlsFiles, Subject)> {
    let configuration::Tls { certificate, key, authorities, revoked, .. } = config.node.tls.clone();
    let node = Subject::Node { cluster: config.cluster.name.clone(), node: config.node.node };
    config.node.has_tls().then_some((TlsFiles { certificate, key, authorities, revoked }, node))
}

/// Loads the trusted token issuers; `None` if no `callers` file is configured.
///
/// # Errors
/// If that file, or a key file that it refers to, is unreadable or invalid.
pub(super) fn load_authenticator(
    config: &Configuration,
) -> Result<Option<Arc<Authenticator>>, StartError> {
    let file = &config.node.callers;
    if file.as_os_str().is_empty() {
        return Ok(None);
    }
    let authenticator = Authenticator::open(file, &config.cluster.name);
    authenticator.map(Arc::new).map(Some).map_err(|problem| callers_error(config, problem))
}

/// Returns the startup error for a problem with the `callers` file, which lists the trusted token
/// issuers.
pub(super) fn callers_error(config: &Configuration, problem: Texts<String>) -> StartError {
    StartError::InvalidCallersFile { file: config.node.callers.display().to_string(), problem }
}
