//! The settings of the messages that the cluster sends to patients.

use super::cluster::check_range;
use super::error::ConfigurationError;
use crate::limits::{
    QUIET_HOURS_DEFAULT, REMINDER_HOURS_DEFAULT, REMINDER_HOURS_MAX, REMINDERS_MAX,
    SENDER_NAME_CHARS_MAX,
};
use i18n::{Texts, t};
use serde::{Deserialize, Serialize};
use std::path::PathBuf;

/// The messages to patients. Nothing is sent unless `smtp`, `providers` or `gateway` is set. Not
/// part of the fingerprint, so a reload changes them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Messages {
    /// The name by which patients know the sender, of 1 to 20 characters. Messages start with it.
    pub sender_name: String,
    /// The origin at which patients reach the web UI, such as `https://citas.example.mx`. The links
    /// in messages start with it.
    pub public_url: String,
    /// The mail server, `smtps://HOST:PORT` or `smtp://HOST:PORT`. If empty, no e-mail is sent.
    pub smtp: String,
    /// The file with the mail server's `USER:PASSWORD`, readable only by its owner; empty for none.
    pub smtp_login: PathBuf,
    /// The sender's e-mail address.
    pub mail_from: String,
    /// The URL of your own gateway to phones, which gets signed webhooks; empty for none.
    pub gateway: String,
    /// The file with the secret that signs requests to the gateway (24 to 64 bytes in base64),
    /// readable only by its owner.
    pub gateway_secret: PathBuf,
    /// The most messages per second to the gateway. With 0 there is no limit, but a gateway that
    /// is the only provider gets just 16 routine requests at once.
    pub gateway_per_second: u32,
    /// The providers for phones, in the order in which they are tried: any of `kannel`, `twilio`
    /// and `whatsapp`. The `gateway` comes last.
    pub providers: Vec<String>,
    /// The providers that may take phone numbers and texts out of the country. `twilio` and
    /// `whatsapp` work only if they are listed here.
    pub allow_abroad: Vec<String>,
    /// The origin to which providers send receipts and replies; empty for `public_url`.
    pub callback_url: String,
    /// Whether messages invite patients to reply by text. Set it once replies reach the cluster.
    pub invite_replies: bool,
    /// How long a delivery receipt may take before the patient is put on the call list; 0 if the
    /// carrier sends none.
    pub receipt_minutes: u32,
    /// The URL of Kannel's `/cgi-bin/sendsms`.
    pub kannel_url: String,
    /// The number or name from which Kannel sends.
    pub kannel_from: String,
    /// The file with Kannel's `username`, `password` and `callback_key`, readable only by its
    /// owner.
    pub kannel_credentials: PathBuf,
    /// The most messages per second to Kannel; 0 for no limit.
    pub kannel_per_second: u32,
    /// The origin of Twilio's API.
    pub twilio_url: String,
    /// The number, name or messaging service (`MG…`) from which Twilio sends.
    pub twilio_from: String,
    /// The file with Twilio's `account_sid` and `auth_token`, readable only by its owner.
    pub twilio_credentials: PathBuf,
    /// The most messages per second to Twilio; 0 for no limit.
    pub twilio_per_second: u32,
    /// The URL of the Graph API, with its version.
    pub whatsapp_url: String,
    /// The ID of the business phone number, which is not the number itself.
    pub whatsapp_from: String,
    /// The file with WhatsApp's `access_token`, `app_secret` and `verify_token`, readable only by
    /// its owner.
    pub whatsapp_credentials: PathBuf,
    /// The most messages per second to WhatsApp; 0 for no limit.
    pub whatsapp_per_second: u32,
    /// When reminders are sent, in hours before the appointment.
    pub reminder_hours: Vec<u16>,
    /// The facility's local hours in which no reminder is sent, or `none`.
    pub quiet_hours: String,
}

impl Default for Messages {
    fn default() -> Self {
        Self {
            sender_name: "Salud".to_owned(),
            public_url: String::new(),
            smtp: String::new(),
            smtp_login: PathBuf::new(),
            mail_from: String::new(),
            gateway: String::new(),
            gateway_secret: PathBuf::new(),
            gateway_per_second: 0,
            providers: Vec::new(),
            allow_abroad: Vec::new(),
            callback_url: String::new(),
            invite_replies: false,
            receipt_minutes: 120,
            kannel_url: String::new(),
            kannel_from: String::new(),
            kannel_credentials: PathBuf::new(),
            kannel_per_second: 50,
            twilio_url: "https://api.twilio.com".to_owned(),
            twilio_from: String::new(),
            twilio_credentials: PathBuf::new(),
            twilio_per_second: 10,
            whatsapp_url: "https://graph.facebook.com/v23.0".to_owned(),
            whatsapp_from: String::new(),
            whatsapp_credentials: PathBuf::new(),
            whatsapp_per_second: 80,
            reminder_hours: REMINDER_HOURS_DEFAULT.to_vec(),
            quiet_hours: QUIET_HOURS_DEFAULT.to_owned(),
        }
    }
}

impl Messages {
    /// Returns whether any channel is configured.
    #[must_use]
    pub const fn is_enabled(&self) -> bool {
        !self.smtp.is_empty() || !self.gateway.is_empty() || !self.providers.is_empty()
    }

    pub(super) fn check(&self) -> Result<(), ConfigurationError> {
        const REMINDER_HOURS_KEY: &str = "messages.reminder_hours";
        check_range(REMINDER_HOURS_KEY, self.reminder_hours.len() as u64, 0, REMINDERS_MAX, "")?;
        if !(1..=SENDER_NAME_CHARS_MAX).contains(&self.sender_name.trim().chars().count()) {
            return Err(ConfigurationError::OutOfRange {
                key: "messages.sender_name",
                value: format!("{:?}", self.sender_name),
                range: t!("message-settings-sender-length", limit = SENDER_NAME_CHARS_MAX),
            });
        }
        for hours in &self.reminder_hours {
            check_range(REMINDER_HOURS_KEY, (*hours).into(), 1, REMINDER_HOURS_MAX.into(), "h")?;
        }
        if self.is_enabled() && !is_secure_origin(&self.public_url) {
            return Err(ConfigurationError::OutOfRange {
                key: "messages.public_url",
                value: format!("{:?}", self.public_url),
                range: Texts::untranslated("https://citas.example.mx, http://localhost:7401 …"),
            });
        }
        self.check_providers()
    }

    fn check_providers(&self) -> Result<(), ConfigurationError> {
        let invalid = |key, value: &str, range: Texts<String>| {
            Err(ConfigurationError::OutOfRange { key, value: format!("{value:?}"), range })
        };
        if !self.callback_url.is_empty() && !is_secure_origin(&self.callback_url) {
            let range = Texts::untranslated("https://citas.example.mx, http://localhost:7401 …");
            return invalid("messages.callback_url", &self.callback_url, range);
        }
        for (index, name) in self.providers.iter().enumerate() {
            let is_first = !self.providers[..index].contains(name);
            let (key, from, is_abroad) = match name.as_str() {
                "kannel" if is_first => ("messages.kannel_from", &self.kannel_from, false),
                "twilio" if is_first => ("messages.twilio_from", &self.twilio_from, true),
                "whatsapp" if is_first => ("messages.whatsapp_from", &self.whatsapp_from, true),
                _ => {
                    return invalid(
                        "messages.providers",
                        name,
                        t!("message-settings-providers").into(),
                    );
                }
            };
            if is_abroad && !self.allow_abroad.contains(name) {
                let range = t!("message-settings-abroad", name);
                return invalid("messages.allow_abroad", &self.allow_abroad.join(", "), range);
            }
            let sender = from.strip_prefix('+').unwrap_or(from);
            if sender.is_empty() || !sender.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
                return invalid(key, from, t!("message-settings-from").into());
            }
        }
        Ok(())
    }
}

/// Returns whether the text is a URL origin that is safe for patients' links: it uses HTTPS or
/// points to localhost.
pub(super) fn is_secure_origin(url: &str) -> bool {
    let Some((scheme, authority)) = url.split_once("://") else { return false };
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || ".-:[]".contains(letter);
    let host = authority
        .trim_end_matches(|letter: char| letter.is_ascii_digit())
        .strip_suffix(':')
        .unwrap_or(authority);
    let is_local = ["localhost", "127.0.0.1", "[::1]"].contains(&host);
    !host.is_empty()
        && authority.chars().all(is_allowed)
        && (scheme == "https" || scheme == "http" && is_local)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn provider_must_be_known_complete_and_allowed() {
        for (providers, allowed, expected) in [
            ("kannel", "", None),
            ("twilio kannel", "twilio", None),
            ("twilio", "whatsapp", Some("messages.allow_abroad")),
            ("whatsapp", "whatsapp", Some("messages.whatsapp_from")),
            ("kannel kannel", "", Some("messages.providers")),
            ("kanel", "", Some("messages.providers")),
        ] {
            let settings = Messages {
                providers: providers.split(' ').map(str::to_owned).collect(),
                allow_abroad: vec![allowed.to_owned()],
                kannel_from: "Salud".to_owned(),
                twilio_from: "+525500000000".to_owned(),
                ..Messages::default()
            };
            let key = settings.check_providers().err().map(|error| match error {
                ConfigurationError::OutOfRange { key, .. } => key,
                other => panic!("{other:?}"),
            });
            assert_eq!(key, expected, "{providers}");
        }
    }

    #[test]
    fn links_need_https_except_on_this_machine() {
        for (url, expected) in [
            ("https://citas.example.mx", true),
            ("http://127.0.0.1:7401", true),
            ("http://127.0.0.1", true),
            ("http://citas.example.mx", false),
            ("https://citas.example.mx/", false),
            ("https://", false),
            ("", false),
        ] {
            let public_url = url.to_owned();
            let smtp = "smtp://localhost".to_owned();
            let settings = Messages { public_url, smtp, ..Messages::default() };
            assert_eq!(settings.check().is_ok(), expected, "{url}");
        }
    }
}
