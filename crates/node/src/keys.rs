//! Loads the keys that pseudonymize personal identifiers, and the trusted token issuers.

use super::error::StartError;
use auth::{Logins, secret_text};
use configuration::Configuration;
use i18n::Texts;
use identity::{Keys, Spanish};
use std::path::Path;
use std::sync::Arc;

/// Loads a node's identity keys; `None` if no file is configured.
///
/// # Errors
/// If the file cannot be read, contains no keys, or is readable by other users.
pub(super) fn read(file: &Path) -> Result<Option<Arc<Keys>>, StartError> {
    if file.as_os_str().is_empty() {
        return Ok(None);
    }
    let name = file.display().to_string();
    let wrong = |problem| StartError::IdentityKeys { file: name.clone(), problem };
    let text = secret_text(file).map_err(|error| wrong(error.problem.texts()))?;
    let keys = Keys::parse(&text).map_err(|error| wrong(error.texts()))?;
    Ok(Some(Arc::new(keys)))
}

/// Loads the trusted token issuers; `None` if no `callers` file is configured.
///
/// # Errors
/// If that file, or a key file that it refers to, is unreadable or invalid.
pub(super) fn logins(read: &Configuration) -> Result<Option<Arc<Logins>>, StartError> {
    let file = &read.node.callers;
    if file.as_os_str().is_empty() {
        return Ok(None);
    }
    let logins = Logins::open(file, &read.cluster.name);
    logins.map(Arc::new).map(Some).map_err(|problem| callers_error(read, problem))
}

/// A problem with the `callers` file.
pub(super) fn callers_error(read: &Configuration, problem: Texts<String>) -> StartError {
    StartError::Callers { file: read.node.callers.display().to_string(), problem }
}
