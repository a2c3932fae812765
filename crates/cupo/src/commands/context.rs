//! The options common to all commands, and the context that commands run in.

use super::Failure;
use crate::contexts::{Contexts, Kept};
use crate::messages::Notice;
use clap::{ArgAction, Args};
use client::Session;
use client::limits::PAGE_SIZE_MAX;
use errors::Exit;
use i18n::t;
use i18n::{Language, Texts};
use i18n::{process, say};
use input::values::{self, choices};
use ledger::model::Clues;
use output::sheet;
use output::tables;
use output::{Cell, Format, Printer, Row, Rows, Sheet, width};
use std::io;
use std::io::{BufWriter, Stdout};
use std::path::PathBuf;
use std::time::Duration;
use uuid::Uuid;
use wire::v1::Author;

/// The options common to all commands.
#[derive(Clone, Debug, Args)]
pub struct Common {
    #[arg(short, long, global = true, value_enum, default_value_t, hide_default_value = true,
        help = say(t!("help-common-output")), hide_possible_values = true,
        value_name = "table|json|ndjson|csv")]
    pub output: Format,
    #[arg(long, global = true, value_parser = ["es", "en"], hide_possible_values = true,
        value_name = "es|en",
        help = say(t!("help-common-lang")))]
    pub lang: Option<String>,
    #[arg(long, global = true, value_parser = values::duration, default_value = "10s",
        hide_default_value = true, value_name = "10s",
        help = say(t!("help-common-timeout")))]
    pub timeout: Duration,
    #[arg(long, global = true, value_parser = values::request_id, value_name = "UUID",
        help = say(t!("help-common-request-id")))]
    pub request_id: Option<Uuid>,
    #[arg(long, global = true, env = "CUPO_CONTEXT", hide_env = true, value_name = "NAME",
        help = say(t!("help-common-context")))]
    pub context: Option<String>,
    #[arg(long, global = true, env = "CUPO_CLUSTER", hide_env = true,
        value_name = "HOST:PORT,…|FILE",
        help = say(t!("help-common-cluster")))]
    pub cluster: Option<String>,
    #[arg(long, global = true, env = "CUPO_AUTHORITY", hide_env = true, value_name = "FILE",
        help = say(t!("help-common-authority")))]
    pub authority: Option<PathBuf>,
    #[arg(long, global = true, env = "CUPO_CERTIFICATE", hide_env = true, value_name = "FILE",
        help = say(t!("help-common-certificate")))]
    pub certificate: Option<PathBuf>,
    #[arg(long, global = true, env = "CUPO_AUTHOR", hide_env = true, value_parser = values::author,
        value_name = "ROLE:N",
        help = say(t!("help-common-author")))]
    pub author: Option<Author>,
    #[arg(long, global = true, env = "CUPO_INSTITUTION", hide_env = true, value_name = "IMS",
        value_parser = choices::institution,
        help = say(t!("help-common-on-behalf-of")))]
    pub on_behalf_of: Option<String>,
    #[arg(long, global = true, env = "CUPO_FACILITY", hide_env = true, value_name = "CLUES",
        value_parser = values::clues,
        help = say(t!("help-common-at-facility")))]
    pub at_facility: Option<Clues>,
    #[arg(long, global = true, env = "CUPO_PERSON", hide_env = true, value_name = "UUID",
        value_parser = values::person,
        help = say(t!("help-common-for-person")))]
    pub for_person: Option<Uuid>,
    #[arg(short, long, global = true, action = ArgAction::Help,
        help = say(t!("help-common-help")))]
    pub help: Option<bool>,
}

impl Common {
    /// Saves the options that were given into a named context.
    pub fn keep(&self, kept: &mut Kept) {
        let author = self.author.as_ref().map(wire::convert::request::author_text);
        // Store absolute paths, because the context is used from other directories too.
        let there = |file: &PathBuf| std::path::absolute(file).unwrap_or_else(|_| file.clone());
        let cluster = self.cluster.as_ref().map(|named| match named.ends_with(".toml") {
            true => there(&named.into()).display().to_string(),
            false => named.clone(),
        });
        for (given, kept) in
            [(&self.authority, &mut kept.authority), (&self.certificate, &mut kept.certificate)]
        {
            if let Some(file) = given {
                *kept = Some(there(file));
            }
        }
        for (given, kept) in [
            (cluster, &mut kept.cluster),
            (author, &mut kept.author),
            (self.at_facility.map(|clues| clues.to_string()), &mut kept.facility),
            (self.on_behalf_of.clone(), &mut kept.on_behalf_of),
        ] {
            if given.is_some() {
                *kept = given;
            }
        }
    }
}

/// Pagination options.
#[derive(Clone, Debug, Args)]
pub struct Page {
    #[arg(long, default_value_t = 100, hide_default_value = true, value_name = "N",
        value_parser = clap::value_parser!(i32).range(1..=i64::from(PAGE_SIZE_MAX)),
        help = say(t!("help-context-page-page-size")))]
    pub page_size: i32,
    #[arg(long, default_value = "", hide_default_value = true, value_name = "TOKEN",
        help = say(t!("help-context-page-page-token")))]
    pub page_token: String,
}

sheet! {
    /// The ID of a created or changed resource, and the revision.
    NUMBERED numbered(id: u64, revision: u64) {
        "id" t!("column-numbered-id") => Cell::Number(id);
        "revision" t!("column-numbered-revision") => Cell::Number(revision);
    }
}

sheet! {
    /// The name of a changed resource, and the revision.
    CHANGED changed(name: &str, revision: u64) {
        "name" t!("column-changed-name") => Cell::text(name);
        "revision" t!("column-changed-revision") => Cell::Number(revision);
    }
}

/// The session and output settings that a command runs with.
#[derive(Debug)]
pub struct Context {
    /// The session with the cluster.
    pub session: Session,
    /// The output format.
    pub format: Format,
    /// The language of messages.
    pub language: Language,
}

impl Context {
    /// Builds the context from the command line and the saved named context.
    ///
    /// # Errors
    /// Fails if the server list is invalid or the named context does not exist.
    pub fn new(common: &Common) -> Result<Self, Failure> {
        let named = common.context.as_deref();
        let kept = Contexts::read()?.chosen(named)?.renewed(named, tables::now().seconds());
        let known = kept.cluster.as_deref().unwrap_or(client::DEFAULT_ENDPOINTS);
        let cluster = common.cluster.as_deref().unwrap_or(known);
        let request = common.request_id.unwrap_or_else(Uuid::now_v7);
        let author = common.author.map_or_else(|| kept.author(), |said| Ok(Some(said)))?;
        let facility = common.at_facility.map_or_else(|| kept.facility(), |said| Ok(Some(said)))?;
        let institution = match &common.on_behalf_of {
            Some(said) => said.clone(),
            None => kept.on_behalf_of()?.unwrap_or_default(),
        };
        let own = common.certificate.as_deref().or(kept.certificate.as_deref());
        let own = own.map(|file| (file, file.with_extension("key")));
        let own = own.as_ref().map(|(file, key)| (*file, key.as_path()));
        let authority = common.authority.as_deref().or(kept.authority.as_deref());
        let mut session = Session::new(cluster, common.timeout, request, author, institution)?
            .secured(cluster, authority, own)?
            .saying("x-cupo-facility", facility.map(|clues| clues.to_string()))
            .saying("x-cupo-person", common.for_person.map(|person| person.to_string()));
        // Send the token only to its own cluster, since another could replay it there. A client
        // certificate already authenticates the caller.
        let is_for_this = common.certificate.is_none() && client::are_among(cluster, known);
        if let Some(token) = kept.token.filter(|_| is_for_this) {
            session = session.signed_in(token.reveal())?;
        }
        Ok(Self { session, format: common.output, language: process::spoken() })
    }

    /// Returns the author and request ID that every write request carries.
    #[must_use]
    pub fn said(&self) -> (Option<Author>, String) {
        (self.session.author(), self.session.request_id().to_string())
    }

    /// Returns a printer for stdout.
    #[must_use]
    pub fn printer(&self) -> Printer<BufWriter<Stdout>> {
        Printer::new(BufWriter::new(io::stdout()), self.format, self.language).within(width())
    }

    /// Prints a table.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn records<T>(&self, sheet: &Sheet<T>, rows: &[Row<T>]) -> Result<(), Failure> {
        Ok(self.printer().records(sheet, rows)?)
    }

    /// Prints a table of any row type.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn rows(&self, rows: &Rows) -> Result<(), Failure> {
        Ok(self.printer().rows(rows)?)
    }

    /// Prints one record.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn thing<T>(&self, sheet: &Sheet<T>, row: &Row<T>) -> Result<(), Failure> {
        Ok(self.printer().thing(sheet, row)?)
    }

    /// Prints the ID of a created or changed resource, and the revision.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn numbered(&self, id: u64, revision: u64) -> Result<Exit, Failure> {
        self.thing(&NUMBERED, &numbered(id, revision))?;
        Ok(Exit::Done)
    }

    /// Prints a message for the user, given in Spanish and English, separately from the data.
    pub fn tell(&self, texts: Texts<String>) {
        output::tell(&texts.into_language(self.language));
    }

    /// Prints the next page token, or a notice if the list is empty.
    pub fn ends(&self, shown: usize, token: String) {
        if !token.is_empty() {
            Notice::More { token }.tell(self.language);
        } else if shown == 0 {
            Notice::NothingFound.tell(self.language);
        }
    }

    /// Prints the name of a changed resource, and the revision.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn changed(&self, name: &str, revision: u64) -> Result<Exit, Failure> {
        self.thing(&CHANGED, &changed(name, revision))?;
        Ok(Exit::Done)
    }
}
