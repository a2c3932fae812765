//! Where reminders go.

use super::outbox::hash;
use super::text::Reminder;
use crate::commands::{Failure, PeopleError};
use access::{Mail, Undelivered, Webhook, secret_text};
use clap::Args;
use client::ClientError;
use i18n::{Message, Texts, t};
use std::fs::OpenOptions;
use std::io::{self, Write};
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf, absolute};
use terminal::{language, say};

/// What stands for a person's number in the address of a recipient.
const PERSON: &str = "{person}";

/// A channel as the command line names it.
#[derive(Clone, Debug, Args)]
pub struct Destination {
    #[arg(long, value_name = "FILE", conflicts_with_all = ["webhook", "secret"], help = say(t!("help-remind-destination-to")))]
    to: Option<PathBuf>,
    #[arg(long, value_name = "URL", help = say(t!("help-remind-destination-webhook")))]
    webhook: Option<String>,
    #[arg(long, value_name = "FILE", help = say(t!("help-remind-destination-secret")))]
    secret: Option<PathBuf>,
    #[arg(long, value_name = "URL", conflicts_with_all = ["to", "webhook"],
        requires_all = ["mail_from", "mail_to"], help = say(t!("help-remind-destination-smtp")))]
    smtp: Option<String>,
    #[arg(long, value_name = "ADDRESS", requires = "smtp",
        help = say(t!("help-remind-destination-mail-from")))]
    mail_from: Option<String>,
    #[arg(long, value_name = "ADDRESS", requires = "smtp", help = say(t!("help-remind-destination-mail-to")))]
    mail_to: Option<String>,
}

/// What takes reminders.
pub enum Channel {
    /// A file. It is opened for each, so that its reader may move it away.
    File(PathBuf),
    /// Somebody's server.
    Webhook(Box<Webhook>),
    /// A mail server, and the address of recipients with [`PERSON`] in it.
    Mail(Mail, String),
}

impl Destination {
    /// A hash of the options and of the time at which the secret's file was last modified.
    pub fn settings(&self) -> u64 {
        let modified = self.secret.as_ref().and_then(|file| file.metadata().ok()?.modified().ok());
        hash(format!("{self:?} {modified:?}").as_bytes())
    }

    /// The channel, once what is said of it is checked.
    pub fn channel(&self, outbox: &Path) -> Result<Channel, Failure> {
        match self {
            Self { to: Some(file), .. } if absolute(file).ok() == absolute(outbox).ok() => {
                let same = t!("cli-outbox-same-file");
                Err(PeopleError::impossible(same).into())
            }
            Self { to: Some(file), .. } => Ok(Channel::File(file.clone())),
            Self { webhook: Some(address), secret: Some(file), .. } => {
                let secret = secret_text(file).map_err(ClientError::from)?;
                let webhook = Webhook::new(address, &secret).map_err(PeopleError::impossible)?;
                Ok(Channel::Webhook(Box::new(webhook)))
            }
            Self { smtp: Some(server), mail_from: Some(from), mail_to: Some(to), .. } => {
                let login = self.secret.as_deref().map(secret_text).transpose();
                let login = login.map_err(ClientError::from)?;
                let mail = mail(server, login.as_ref().map(|text| text.as_str()), from, to);
                Ok(mail.map_err(|why| PeopleError::impossible(why))?)
            }
            _ => {
                let ways = t!("cli-say-where-go");
                Err(PeopleError::impossible(ways).into())
            }
        }
    }
}

fn mail(server: &str, login: Option<&str>, from: &str, to: &str) -> Result<Channel, Message> {
    if !Mail::is_mailbox(from) {
        return Err(t!("cli-mail-address-alone-like"));
    }
    if !to.contains(PERSON) || !Mail::is_mailbox(&to.replace(PERSON, "0")) {
        return Err(t!("cli-mail-address-person-like"));
    }
    Ok(Channel::Mail(Mail::new(server, login, from)?, to.to_owned()))
}

impl Channel {
    /// Hands a reminder over. A receiver may take it later; a file that cannot be written ends all.
    pub fn send(&self, reminder: &Reminder) -> Result<Result<(), Undelivered>, PeopleError> {
        let body = serde_json::to_string(reminder).expect("texts are JSON");
        match self {
            Self::Webhook(webhook) => Ok(webhook.send(&reminder.id, &body)),
            Self::Mail(mail, to) => {
                let Reminder { id, person, text_es, text_en, .. } = reminder;
                let text = Texts { es: text_es, en: text_en }.into_language(language::spoken());
                let subject = say(t!("cli-appointment"));
                Ok(mail.send(id, &to.replace(PERSON, person), subject, text))
            }
            Self::File(file) => append(file, &body).map(Ok).map_err(|error| {
                PeopleError::Unwritable { file: file.display().to_string(), error }
            }),
        }
    }
}

fn append(file: &Path, line: &str) -> io::Result<()> {
    let mut open =
        OpenOptions::new().read(true).append(true).create(true).mode(0o600).open(file)?;
    // Half a line, left by a crash or a full disk, must not spoil this one.
    let mut last = [b'\n'];
    open.read_at(&mut last, open.metadata()?.len().saturating_sub(1))?;
    let begin = if last == [b'\n'] { "" } else { "\n" };
    open.write_all(format!("{begin}{line}\n").as_bytes())?;
    open.sync_all()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_torn_line_spoils_no_other() {
        let file = tempfile::NamedTempFile::new().expect("a temporary file");
        std::fs::write(&file, "{\"id").expect("it is ours");
        for line in ["1", "2"] {
            append(file.path(), line).expect("it is ours");
        }
        assert_eq!(std::fs::read(&file).expect("it is there"), b"{\"id\n1\n2\n");
    }
}
