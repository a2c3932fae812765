//! The keys that turn identifiers of people into tokens, and whose tokens callers may bring.

use super::error::StartError;
use auth::{Logins, secret_text};
use configuration::Configuration;
use i18n::Texts;
use identity::{Keys, Spanish};
use std::path::Path;
use std::sync::Arc;

/// The keys of a node; none when no file is named.
///
/// # Errors
/// When the file cannot be read, holds no keys, or other users may read it.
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

/// Whose tokens a node takes; none when no file says so.
///
/// # Errors
/// When the file, or one of keys that it names, cannot be read or is wrong.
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
