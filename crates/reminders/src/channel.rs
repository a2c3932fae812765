//! The destinations of `cupo remind`.

use crate::payload::Reminder;
use errors::LocalError;
use i18n::{Texts, localize, process, t};
use notifications::channels::{DeliveryError, SmtpClient, Webhook};
use std::fs::OpenOptions;
use std::io::{self, Write};
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

/// The placeholder for the person's ID in a recipient address.
pub const PERSON_PLACEHOLDER: &str = "{person}";

/// A delivery channel.
pub enum Channel {
    /// A file. It is reopened for each reminder, so that its reader can rotate it.
    File(PathBuf),
    /// An external webhook.
    Webhook(Box<Webhook>),
    /// A mail server, and a recipient address template that contains [`PERSON_PLACEHOLDER`].
    Mail(SmtpClient, String),
}

impl Channel {
    /// Sends a reminder. The inner error is a delivery failure; the outer error, an unwritable
    /// file, is fatal.
    pub fn send(&self, reminder: &Reminder) -> Result<Result<(), DeliveryError>, LocalError> {
        let body = serde_json::to_string(reminder).expect("a reminder serialises to JSON");
        match self {
            Self::Webhook(webhook) => Ok(webhook.send(&reminder.id, &body)),
            Self::Mail(mail, to) => {
                let Reminder { id, person, text_es, text_en, .. } = reminder;
                let text = Texts { es: text_es, en: text_en }.into_language(process::current());
                let subject = localize(t!("cli-appointment"));
                Ok(mail.send(id, &to.replace(PERSON_PLACEHOLDER, person), subject, text))
            }
            Self::File(file) => append(file, &body).map(Ok).map_err(|error| {
                LocalError::Unwritable { file: file.display().to_string(), error }
            }),
        }
    }
}

fn append(file: &Path, line: &str) -> io::Result<()> {
    let mut open =
        OpenOptions::new().read(true).append(true).create(true).mode(0o600).open(file)?;
    // If a crash or a full disk left the file's last line incomplete, start a new line first, so
    // that this one is not corrupted.
    let mut last = *b"\n";
    open.read_at(&mut last, open.metadata()?.len().saturating_sub(1))?;
    let prefix = if last == *b"\n" { "" } else { "\n" };
    open.write_all(format!("{prefix}{line}\n").as_bytes())?;
    open.sync_all()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partial_line_does_not_corrupt_later_lines() {
        let file = tempfile::NamedTempFile::new().expect("a temporary file");
        std::fs::write(&file, "{\"id").expect("the file is writable");
        for line in ["1", "2"] {
            append(file.path(), line).expect("the file is writable");
        }
        assert_eq!(std::fs::read(&file).expect("the file exists"), b"{\"id\n1\n2\n");
    }
}
