//! Loads the keys that pseudonymize personal identifiers, and the trusted token issuers.

use super::error::StartError;
use auth::{Authenticator, secret_text};
use configuration::Configuration;
use i18n::Texts;
use identity::{Bilingual, Keys};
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
    let key_error = |problem| StartError::InvalidIdentityKeys { file: name.clone(), problem };
    let text = secret_text(file).map_err(|error| key_error(error.problem.texts()))?;
    let keys = Keys::parse(&text).map_err(|error| key_error(error.texts()))?;
    Ok(Some(Arc::new(keys)))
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
