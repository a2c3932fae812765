//! The options that choose a delivery channel.

use crate::commands::CommandError;
use auth::read_secret_text;
use clap::Args;
use client::ClientError;
use errors::LocalError;
use i18n::{Message, localize, t};
use notifications::channels::{SmtpClient, Webhook};
use reminders::channel::{Channel, PERSON_PLACEHOLDER};
use reminders::outbox::hash;
use std::path::{Path, PathBuf, absolute};

/// The arguments that select a channel.
#[derive(Clone, Debug, Args)]
pub struct Destination {
    #[arg(long, value_name = "FILE", conflicts_with_all = ["webhook", "secret"],
        help = localize(t!("help-remind-destination-to")))]
    to: Option<PathBuf>,
    #[arg(long, value_name = "URL", help = localize(t!("help-remind-destination-webhook")))]
    webhook: Option<String>,
    #[arg(long, value_name = "FILE", help = localize(t!("help-remind-destination-secret")))]
    secret: Option<PathBuf>,
    #[arg(long, value_name = "URL", conflicts_with_all = ["to", "webhook"],
        requires_all = ["mail_from", "mail_to"],
        help = localize(t!("help-remind-destination-smtp")))]
    smtp: Option<String>,
    #[arg(long, value_name = "ADDRESS", requires = "smtp",
        help = localize(t!("help-remind-destination-mail-from")))]
    mail_from: Option<String>,
    #[arg(long, value_name = "ADDRESS", requires = "smtp",
        help = localize(t!("help-remind-destination-mail-to")))]
    mail_to: Option<String>,
}

impl Destination {
    /// Returns a hash of these options and of the secret file's modification time, which changes
    /// whenever the channel's settings do.
    pub fn settings_hash(&self) -> u64 {
        let modified = self.secret.as_ref().and_then(|file| file.metadata().ok()?.modified().ok());
        hash(format!("{self:?} {modified:?}").as_bytes())
    }

    /// Validates the arguments and creates the channel.
    pub fn channel(&self, outbox: &Path) -> Result<Channel, CommandError> {
        match self {
            Self { to: Some(file), .. } if absolute(file).ok() == absolute(outbox).ok() => {
                Err(LocalError::impossible(t!("cli-destination-is-outbox")).into())
            }
            Self { to: Some(file), .. } => Ok(Channel::File(file.clone())),
            Self { webhook: Some(address), secret: Some(file), .. } => {
                let secret = read_secret_text(file).map_err(ClientError::from)?;
                let webhook = Webhook::new(address, &secret).map_err(LocalError::impossible)?;
                Ok(Channel::Webhook(Box::new(webhook)))
            }
            Self { smtp: Some(server), mail_from: Some(from), mail_to: Some(to), .. } => {
                let login = self
                    .secret
                    .as_deref()
                    .map(read_secret_text)
                    .transpose()
                    .map_err(ClientError::from)?;
                let mail = mail_channel(server, login.as_ref().map(|text| text.as_str()), from, to);
                Ok(mail.map_err(LocalError::impossible)?)
            }
            _ => Err(LocalError::impossible(t!("cli-specify-destination")).into()),
        }
    }
}

pub(crate) fn mail_channel(
    server: &str,
    login: Option<&str>,
    from: &str,
    to: &str,
) -> Result<Channel, Message> {
    if !SmtpClient::is_mailbox(from) {
        return Err(t!("cli-invalid-mail-from"));
    }
    if !to.contains(PERSON_PLACEHOLDER)
        || !SmtpClient::is_mailbox(&to.replace(PERSON_PLACEHOLDER, "0"))
    {
        return Err(t!("cli-invalid-mail-to"));
    }
    Ok(Channel::Mail(SmtpClient::new(server, login, from)?, to.to_owned()))
}
