//! Where reminders go.

use super::outbox::hash;
use super::text::Reminder;
use crate::commands::{Failure, PeopleError};
use access::{Mail, Undelivered, Webhook, secret_text};
use clap::Args;
use client::ClientError;
use std::fs::OpenOptions;
use std::io::{self, Write};
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf, absolute};
use terminal::language::Texts;
use terminal::{language, say};

/// What stands for a person's number in the address of a recipient.
const PERSON: &str = "{person}";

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
        "El secreto compartido con el webhook, en base64; para el correo, USUARIO:CONTRASEÑA",
        "The secret that is shared with the webhook, in base64; for mail, USER:PASSWORD",
    ]))]
    secret: Option<PathBuf>,
    #[arg(long, value_name = "URL", conflicts_with_all = ["to", "webhook"],
        requires_all = ["mail_from", "mail_to"], help = say([
            "Envía cada recordatorio por este servidor de correo: smtp://HOST:PUERTO o smtps://…",
            "Send each reminder through this mail server: smtp://HOST:PORT or smtps://…",
        ]))]
    smtp: Option<String>,
    #[arg(long, value_name = "ADDRESS", requires = "smtp",
        help = say(["El remitente del correo", "The sender of mail"]))]
    mail_from: Option<String>,
    #[arg(long, value_name = "ADDRESS", requires = "smtp", help = say([
        "El destinatario; {person} es el número de la persona: {person}@pacientes.example.mx",
        "The recipient; {person} is the person's number: {person}@pacientes.example.mx",
    ]))]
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
            Self { smtp: Some(server), mail_from: Some(from), mail_to: Some(to), .. } => {
                let login = self.secret.as_deref().map(secret_text).transpose();
                let login = login.map_err(ClientError::from)?;
                let mail = mail(server, login.as_ref().map(|text| text.as_str()), from, to);
                Ok(mail.map_err(|why| PeopleError::impossible(why.map(String::from)))?)
            }
            _ => {
                let ways = [
                    "di a dónde van: --to ARCHIVO, --smtp URL, o --webhook URL con --secret",
                    "say where they go: --to FILE, --smtp URL, or --webhook URL with --secret",
                ];
                Err(PeopleError::impossible(ways.map(String::from)).into())
            }
        }
    }
}

fn mail(
    server: &str,
    login: Option<&str>,
    from: &str,
    to: &str,
) -> Result<Channel, [&'static str; 2]> {
    if !Mail::is_mailbox(from) {
        return Err([
            "--mail-from es solo una dirección, como citas@hospital.example.mx",
            "--mail-from is an address alone, like citas@hospital.example.mx",
        ]);
    }
    if !to.contains(PERSON) || !Mail::is_mailbox(&to.replace(PERSON, "0")) {
        return Err([
            "--mail-to es una dirección con {person}, como {person}@pacientes.example.mx",
            "--mail-to is an address with {person} in it, like {person}@pacientes.example.mx",
        ]);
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
                let Reminder { id, person, text_es: es, text_en: en, .. } = reminder;
                let text = Texts { es, en }.into_language(language::spoken());
                let subject = say(["Tu cita", "Your appointment"]);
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
