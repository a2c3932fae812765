//! Opens the channels through which the cluster sends messages to patients.

use super::error::StartError;
use auth::read_secret_text;
use configuration::Configuration;
use i18n::{Texts, t};
use input::values::parse_quiet_hours;
use notifications::Messenger;
use notifications::channels::{
    CALLBACK_PATH, Credentials, Endpoint, Kannel, Providers, Route, SmtpClient, Twilio, Webhook,
    WhatsApp,
};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::sync::Arc;

/// Loads the settings of `[messages]`; `None` if no channel is configured. Connects to nothing.
///
/// # Errors
/// If a setting is invalid, or a secret is unreadable or readable by other users.
pub(super) fn load(config: &Configuration) -> Result<Option<Arc<Messenger>>, StartError> {
    let settings = &config.cluster.messages;
    if !settings.is_enabled() {
        return Ok(None);
    }
    if config.node.identity_keys.as_os_str().is_empty() {
        return Err(invalid_setting("identity_keys", t!("message-settings-need-keys")));
    }
    let secret = |key, file: &Path| {
        if file.as_os_str().is_empty() {
            Ok(None)
        } else {
            read_secret_text(file)
                .map(Some)
                .map_err(|error| invalid_setting(key, error.problem.texts()))
        }
    };
    let mut routes = settings
        .providers
        .iter()
        .map(|name| open_provider(config, name))
        .collect::<Result<Vec<_>, _>>()?;
    if !settings.smtp.is_empty() {
        if !SmtpClient::is_mailbox(&settings.mail_from) {
            return Err(invalid_setting("messages.mail_from", t!("auth-invalid-mail-sender")));
        }
        let login = secret("messages.smtp_login", &settings.smtp_login)?;
        let login = login.as_ref().map(|text| text.as_str());
        let client = SmtpClient::new(&settings.smtp, login, &settings.mail_from)
            .map_err(|problem| invalid_setting("messages.smtp", problem))?;
        routes.push(Route::new(client, 0));
    }
    if !settings.gateway.is_empty() {
        let key = "messages.gateway_secret";
        let secret = secret(key, &settings.gateway_secret)?
            .ok_or_else(|| invalid_setting(key, t!("message-settings-need-secret")))?;
        let webhook = Webhook::new(&settings.gateway, &secret)
            .map_err(|problem| invalid_setting("messages.gateway", problem))?;
        routes.push(Route::new(webhook, settings.gateway_per_second));
    }
    let receipt_seconds = u64::from(settings.receipt_minutes) * 60;
    let providers = Providers { routes, invite_replies: settings.invite_replies, receipt_seconds };
    let quiet = parse_quiet_hours(&settings.quiet_hours)
        .map_err(|error| invalid_setting("messages.quiet_hours", error.texts()))?;
    let sender = settings.sender_name.trim().to_owned();
    let public_url = settings.public_url.clone();
    let reminder_hours = settings.reminder_hours.clone();
    Ok(Some(Arc::new(Messenger { sender, public_url, providers, reminder_hours, quiet })))
}

fn open_provider(config: &Configuration, name: &str) -> Result<Route, StartError> {
    let settings = &config.cluster.messages;
    let origin = if settings.callback_url.is_empty() {
        &settings.public_url
    } else {
        &settings.callback_url
    };
    let callback = format!("{origin}{CALLBACK_PATH}{name}");
    let endpoint =
        |key, url: &str| Endpoint::new(url).map_err(|problem| invalid_setting(key, problem));
    match name {
        "kannel" => {
            let endpoint = endpoint("messages.kannel_url", &settings.kannel_url)?;
            let client = with_credentials(
                "messages.kannel_credentials",
                &settings.kannel_credentials,
                |credentials| Kannel::new(endpoint, &settings.kannel_from, callback, credentials),
            )?;
            Ok(Route::new(client, settings.kannel_per_second))
        }
        "twilio" => {
            let endpoint = endpoint("messages.twilio_url", &settings.twilio_url)?;
            let client = with_credentials(
                "messages.twilio_credentials",
                &settings.twilio_credentials,
                |credentials| Twilio::new(endpoint, &settings.twilio_from, callback, credentials),
            )?;
            Ok(Route::new(client, settings.twilio_per_second))
        }
        "whatsapp" => {
            let endpoint = endpoint("messages.whatsapp_url", &settings.whatsapp_url)?;
            let client = with_credentials(
                "messages.whatsapp_credentials",
                &settings.whatsapp_credentials,
                |credentials| WhatsApp::new(endpoint, &settings.whatsapp_from, credentials),
            )?;
            Ok(Route::new(client, settings.whatsapp_per_second))
        }
        _ => Err(invalid_setting("messages.providers", t!("message-settings-providers"))),
    }
}

/// Creates a client from a credentials file. Without a file, the error names a missing line.
fn with_credentials<T>(
    key: &'static str,
    file: &Path,
    open: impl FnOnce(Credentials<'_>) -> Result<T, Texts<String>>,
) -> Result<T, StartError> {
    let client = if file.as_os_str().is_empty() {
        open(Credentials(""))
    } else {
        let text =
            read_secret_text(file).map_err(|error| invalid_setting(key, error.problem.texts()))?;
        open(Credentials(&text))
    };
    client.map_err(|problem| invalid_setting(key, problem))
}

/// Hashes the secret files of `[messages]`, so that a reload notices when one has changed.
pub(super) fn hash_secrets(config: &Configuration) -> u64 {
    let settings = &config.cluster.messages;
    let mut hasher = DefaultHasher::new();
    for file in [
        &settings.smtp_login,
        &settings.gateway_secret,
        &settings.kannel_credentials,
        &settings.twilio_credentials,
        &settings.whatsapp_credentials,
    ] {
        read_secret_text(file).ok().as_deref().hash(&mut hasher);
    }
    hasher.finish()
}

fn invalid_setting(key: &'static str, problem: impl Into<Texts<String>>) -> StartError {
    StartError::InvalidMessageSettings { key, problem: problem.into() }
}
