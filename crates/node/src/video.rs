//! Loads the secret that signs the links of video visits.

use super::error::StartError;
use crate::limits::JITSI_SECRET_BYTES_MIN;
use auth::{JitsiServer, read_secret_text};
use configuration::Configuration;
use i18n::t;

/// Loads the settings of `[video]`; `None` if there are none. Connects to nothing.
///
/// # Errors
/// If the secret is short, unreadable or readable by other users.
pub(super) fn load(config: &Configuration) -> Result<Option<JitsiServer>, StartError> {
    let settings = &config.cluster.video;
    if settings.jitsi_url.is_empty() {
        return Ok(None);
    }
    let invalid = |problem| StartError::InvalidVideoSecret { problem };
    let secret =
        read_secret_text(&settings.jitsi_secret).map_err(|error| invalid(error.problem.texts()))?;
    if secret.trim().len() < JITSI_SECRET_BYTES_MIN {
        return Err(invalid(t!("node-video-secret-short", limit = JITSI_SECRET_BYTES_MIN)));
    }
    Ok(Some(JitsiServer::new(&settings.jitsi_url, &settings.jitsi_app_id, secret.trim())))
}
