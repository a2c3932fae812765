//! Where reminders go.

use super::text::Reminder;
use crate::command::{Failure, PeopleError};
use access::{Undelivered, Webhook, secret_text};
use clap::Args;
use client::ClientError;
use std::fs::OpenOptions;
use std::io::{self, Write};
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf, absolute};
use terminal::language::Texts;
use terminal::say;

/// A channel as the command line names it.
#[derive(Clone, Debug, Args)]
pub struct Destination {
    #[arg(long, value_name = "FILE", conflicts_with_all = ["webhook", "secret"], help = say([
        "Agrega cada recordatorio a este archivo, como una línea de JSON",
        "Add each reminder to this file, as a line of JSON",
    ]))]
    to: Option<PathBuf>,
    #[arg(long, value_name = "URL", help = say([
        "Envía cada recordatorio a esta dirección, firmado",
        "Send each reminder to this address, signed",
    ]))]
    webhook: Option<String>,
    #[arg(long, value_name = "FILE", help = say([
        "El secreto compartido con el webhook, en base64",
        "The secret that is shared with the webhook, in base64",
    ]))]
    secret: Option<PathBuf>,
}

/// What takes reminders.
pub enum Channel {
    /// A file. It is opened for each, so that its reader may move it away.
    File(PathBuf),
    /// Somebody's server.
    Webhook(Box<Webhook>),
}

impl Destination {
    /// The channel, once what is said of it is checked.
    pub fn channel(&self, outbox: &Path) -> Result<Channel, Failure> {
        match self {
            Self { to: Some(file), .. } if absolute(file).ok() == absolute(outbox).ok() => {
                let same = [
                    "--to y --outbox son el mismo archivo; da dos distintos",
                    "--to and --outbox are the same file; give two different ones",
                ];
                Err(PeopleError::impossible(same.map(String::from)).into())
            }
            Self { to: Some(file), .. } => Ok(Channel::File(file.clone())),
            Self { webhook: Some(address), secret: Some(file), .. } => {
                let secret = secret_text(file).map_err(ClientError::from)?;
                let webhook = Webhook::new(address, &secret).map_err(PeopleError::impossible)?;
                Ok(Channel::Webhook(Box::new(webhook)))
            }
            _ => {
                let ways = [
                    "di a dónde van: --to ARCHIVO, o --webhook URL con --secret ARCHIVO",
                    "say where they go: --to FILE, or --webhook URL with --secret FILE",
                ];
                Err(PeopleError::impossible(ways.map(String::from)).into())
            }
        }
    }
}

impl Channel {
    /// Hands a reminder over. A receiver may take it later; a file that cannot be written ends all.
    pub fn send(&self, reminder: &Reminder) -> Result<Result<(), Undelivered>, PeopleError> {
        let body = serde_json::to_string(reminder).expect("texts are JSON");
        match self {
            Self::Webhook(webhook) => Ok(webhook.send(&reminder.id, &body)),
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

/// That a reminder was not delivered.
pub fn told(Reminder { id, .. }: &Reminder, why: &Undelivered) -> Texts<String> {
    let why = match why {
        Undelivered::Refused(status) => &format!("HTTP {status}"),
        Undelivered::Silent(detail) => detail,
    };
    Texts {
        es: format!("el webhook no recibió el recordatorio {id} ({why}); queda pendiente"),
        en: format!("the webhook did not take reminder {id} ({why}); it stays in the outbox"),
    }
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
