//! The options common to all commands, and the context that commands run in.

use super::CommandError;
use crate::contexts::{Contexts, SavedContext};
use api::v1::Author;
use auth::Certificate;
use clap::{ArgAction, Args};
use client::Session;
use client::limits::PAGE_SIZE_MAX;
use errors::Exit;
use i18n::{Language, Texts, localize, process, t};
use input::values::{self, choices};
use ledger::model::{Clues, Moment};
use output::{Cell, Format, Printer, Row, Rows, TableSchema, sheet, tables, terminal_width};
use std::io;
use std::io::{BufWriter, Stdout};
use std::path::PathBuf;
use std::time::Duration;
use uuid::Uuid;

/// The options common to all commands.
#[derive(Clone, Debug, Args)]
pub struct GlobalOptions {
    #[arg(short, long, global = true, value_enum, default_value_t, hide_default_value = true,
        help = localize(t!("help-common-output")), hide_possible_values = true,
        value_name = "FORMAT")]
    pub output: Format,
    #[arg(long, global = true, value_parser = ["es", "en"], hide_possible_values = true,
        value_name = "es|en",
        help = localize(t!("help-common-lang")))]
    pub lang: Option<String>,
    #[arg(long, global = true, value_parser = values::parse_duration, default_value = "10s",
        hide_default_value = true, value_name = "10s",
        help = localize(t!("help-common-timeout")))]
    pub timeout: Duration,
    #[arg(long, global = true, value_parser = values::request_id, value_name = "UUID",
        help = localize(t!("help-common-request-id")))]
    pub request_id: Option<Uuid>,
    #[arg(long, global = true, env = "CUPO_CONTEXT", hide_env = true, value_name = "NAME",
        help = localize(t!("help-common-context")))]
    pub context: Option<String>,
    #[arg(long, global = true, env = "CUPO_CLUSTER", hide_env = true,
        value_name = "HOST:PORT,…|FILE",
        help = localize(t!("help-common-cluster")))]
    pub cluster: Option<String>,
    #[arg(long, global = true, env = "CUPO_AUTHORITY", hide_env = true, value_name = "FILE",
        help = localize(t!("help-common-authority")))]
    pub authority: Option<PathBuf>,
    #[arg(long, global = true, env = "CUPO_CERTIFICATE", hide_env = true, value_name = "FILE",
        help = localize(t!("help-common-certificate")))]
    pub certificate: Option<PathBuf>,
    #[arg(long, global = true, env = "CUPO_AUTHOR", hide_env = true, value_parser = values::author,
        value_name = "ROLE:N",
        help = localize(t!("help-common-author")))]
    pub author: Option<Author>,
    #[arg(long, global = true, env = "CUPO_INSTITUTION", hide_env = true, value_name = "IMS",
        value_parser = choices::parse_institution,
        help = localize(t!("help-common-on-behalf-of")))]
    pub on_behalf_of: Option<String>,
    #[arg(long, global = true, env = "CUPO_FACILITY", hide_env = true, value_name = "CLUES",
        value_parser = values::parse_clues,
        help = localize(t!("help-common-at-facility")))]
    pub at_facility: Option<Clues>,
    #[arg(long, global = true, env = "CUPO_PERSON", hide_env = true, value_name = "UUID",
        value_parser = values::parse_person_id,
        help = localize(t!("help-common-for-person")))]
    pub for_person: Option<Uuid>,
    #[arg(short, long, global = true, action = ArgAction::Help,
        help = localize(t!("help-common-help")))]
    pub help: Option<bool>,
}

impl GlobalOptions {
    /// Returns a printer to stdout, for a command that has no [`Context`].
    pub fn printer(&self) -> Printer<Stdout> {
        Printer::new(io::stdout(), self.output, process::current())
    }

    /// Copies the options that were given on the command line into `saved`, a named set of saved
    /// connection settings.
    pub fn save_to(&self, saved: &mut SavedContext) {
        let author = self.author.as_ref().map(api::convert::request::author_text);
        // Store absolute paths, because the context is used from other directories too.
        let absolute = |file: &PathBuf| std::path::absolute(file).unwrap_or_else(|_| file.clone());
        let cluster = self.cluster.as_ref().map(|name| {
            if name.ends_with(".toml") {
                absolute(&name.into()).display().to_string()
            } else {
                name.clone()
            }
        });
        for (value, saved) in
            [(&self.authority, &mut saved.authority), (&self.certificate, &mut saved.certificate)]
        {
            if let Some(file) = value {
                *saved = Some(absolute(file));
            }
        }
        for (value, saved) in [
            (cluster, &mut saved.cluster),
            (author, &mut saved.author),
            (self.at_facility.map(|clues| clues.to_string()), &mut saved.facility),
            (self.on_behalf_of.clone(), &mut saved.on_behalf_of),
        ] {
            if value.is_some() {
                *saved = value;
            }
        }
    }
}

/// Pagination options.
#[derive(Clone, Debug, Args)]
pub struct PageArgs {
    #[arg(long, default_value_t = 100, hide_default_value = true, value_name = "N",
        value_parser = clap::value_parser!(i32).range(1..=i64::from(PAGE_SIZE_MAX)),
        help = localize(t!("help-context-page-page-size")))]
    pub page_size: i32,
    #[arg(long, default_value = "", hide_default_value = true, value_name = "TOKEN",
        help = localize(t!("help-context-page-page-token")))]
    pub page_token: String,
}

sheet! {
    /// A table row with the ID of a created or changed resource, and the revision of the change.
    NUMBERED numbered(id: u64, revision: u64) {
        "id" t!("column-numbered-id") => Cell::Number(id);
        "revision" t!("column-numbered-revision") => Cell::Number(revision);
    }
}

sheet! {
    /// A table row with the name of a changed resource, and the revision of the change.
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
    /// The file of the certificate that the session presents, if any.
    certificate: Option<PathBuf>,
}

impl Context {
    /// Builds the context from the command line and the saved named context.
    ///
    /// # Errors
    /// Fails if the server list is invalid or the named context does not exist.
    pub fn new(common: &GlobalOptions) -> Result<Self, CommandError> {
        let name = common.context.as_deref();
        let saved = Contexts::load()?.get(name)?.with_fresh_token(name, tables::now().seconds());
        Self::from_saved(common, saved)
    }

    /// Builds a context with the saved context's connection settings but no credentials. It is used
    /// for signing in, so the saved context need not exist yet.
    ///
    /// # Errors
    /// Fails if the saved contexts or the connection settings are invalid.
    pub fn without_login(common: &GlobalOptions) -> Result<Self, CommandError> {
        let saved = Contexts::load()?.get(common.context.as_deref()).unwrap_or_default();
        let SavedContext { cluster, authority, .. } = saved;
        let common = GlobalOptions { author: None, at_facility: None, ..common.clone() };
        Self::from_saved(&common, SavedContext { cluster, authority, ..SavedContext::default() })
    }

    fn from_saved(common: &GlobalOptions, saved: SavedContext) -> Result<Self, CommandError> {
        let saved_cluster = saved.cluster.as_deref().unwrap_or(client::DEFAULT_ENDPOINTS);
        let cluster = common.cluster.as_deref().unwrap_or(saved_cluster);
        let request_id = common.request_id.unwrap_or_else(Uuid::now_v7);
        let author = common.author.map_or_else(|| saved.author(), |value| Ok(Some(value)))?;
        let facility =
            common.at_facility.map_or_else(|| saved.facility(), |value| Ok(Some(value)))?;
        let institution = match &common.on_behalf_of {
            Some(value) => value.clone(),
            None => saved.on_behalf_of()?.unwrap_or_default(),
        };
        let identity = common.certificate.as_deref().or(saved.certificate.as_deref());
        let certificate = identity.map(PathBuf::from);
        let identity = identity.map(|file| (file, file.with_extension("key")));
        let identity = identity.as_ref().map(|(file, key)| (*file, key.as_path()));
        let authority = common.authority.as_deref().or(saved.authority.as_deref());
        let mut session = Session::new(cluster, common.timeout, request_id, author, institution)?
            .with_tls(cluster, authority, identity)?
            .with_metadata("x-cupo-facility", facility.map(|clues| clues.to_string()))
            .with_metadata("x-cupo-person", common.for_person.map(|person| person.to_string()));
        // Send the saved token only to the cluster that it was saved for, since another server
        // could replay it to impersonate the caller. With `--certificate`, no token is needed.
        let can_send_token =
            common.certificate.is_none() && client::is_endpoint_subset(cluster, saved_cluster);
        if can_send_token && let Some(token) = saved.token {
            session = session.with_token(token.reveal())?;
        }
        Ok(Self { session, format: common.output, language: process::current(), certificate })
    }

    /// Prints a warning if the caller's certificate is due for renewal.
    pub fn warn_if_certificate_expires(&self) {
        let Some(file) = &self.certificate else { return };
        let Ok(certificate) = Certificate::read(file) else { return };
        if certificate.is_due_for_renewal(tables::now().seconds()) {
            let time = api::time::text(Moment::from_seconds(certificate.expires_at));
            self.print_notice(t!("health-own-certificate-expiring", file = file.display(), time));
        }
    }

    /// Returns the author and request ID that every write request carries.
    #[must_use]
    pub fn author_and_request_id(&self) -> (Option<Author>, String) {
        (self.session.author(), self.session.request_id().to_string())
    }

    /// Returns a printer for stdout.
    #[must_use]
    pub fn printer(&self) -> Printer<BufWriter<Stdout>> {
        Printer::new(BufWriter::new(io::stdout()), self.format, self.language)
            .with_max_width(terminal_width())
    }

    /// Prints a table.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn print_table<T>(
        &self,
        sheet: &TableSchema<T>,
        rows: &[Row<T>],
    ) -> Result<(), CommandError> {
        Ok(self.printer().print_table(sheet, rows)?)
    }

    /// Prints a table with one row for each message.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn print_all<M, T>(
        &self,
        sheet: &TableSchema<T>,
        messages: &[M],
        row: impl Fn(&M) -> Row<T>,
    ) -> Result<(), CommandError> {
        self.print_rows(&sheet.with_rows(messages.iter().map(row)))
    }

    /// Prints a table of any row type.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn print_rows(&self, rows: &Rows) -> Result<(), CommandError> {
        Ok(self.printer().print_rows(rows)?)
    }

    /// Prints one record.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn print_record<T>(
        &self,
        sheet: &TableSchema<T>,
        row: &Row<T>,
    ) -> Result<(), CommandError> {
        Ok(self.printer().print_record(sheet, row)?)
    }

    /// Prints the ID of a created or changed resource, and the revision.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn print_id(&self, id: u64, revision: u64) -> Result<Exit, CommandError> {
        self.print_record(&NUMBERED, &numbered(id, revision))?;
        Ok(Exit::Success)
    }

    /// Prints a message for the user to stderr, in the context's language.
    pub fn print_notice(&self, texts: Texts<String>) {
        output::print_stderr(&texts.into_language(self.language));
    }

    /// Prints the next page token, or a notice if the list is empty.
    pub fn print_list_footer(&self, row_count: usize, token: String) {
        if !token.is_empty() {
            self.print_notice(t!("notice-more-results", token));
        } else if row_count == 0 {
            self.print_notice(t!("notice-no-results").into());
        }
    }

    /// Prints a notice if the journal no longer retains the events before revision `first`.
    pub fn print_retention(&self, first: u64) {
        if first > 1 {
            self.print_notice(t!("notice-events-not-retained", first));
        }
    }

    /// Prints a page of a list, and its footer.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn print_page<T>(
        &self,
        sheet: &TableSchema<T>,
        rows: impl Iterator<Item = Row<T>>,
        next_page_token: String,
    ) -> Result<Exit, CommandError> {
        let rows = sheet.with_rows(rows);
        self.print_rows(&rows)?;
        self.print_list_footer(rows.len(), next_page_token);
        Ok(Exit::Success)
    }

    /// Prints the name of a changed resource, and the revision.
    ///
    /// # Errors
    /// Fails if writing to stdout fails.
    pub fn print_changed(&self, name: &str, revision: u64) -> Result<Exit, CommandError> {
        self.print_record(&CHANGED, &changed(name, revision))?;
        Ok(Exit::Success)
    }

    /// Prints the result of undoing a referral's death or identification.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub fn print_undone(
        &self,
        name: &str,
        undone: &api::v1::UndoResponse,
    ) -> Result<Exit, CommandError> {
        if undone.death_undone {
            let restored = undone.restored_count;
            self.print_notice(t!("cli-death-undone", restored, lost = undone.not_restored_count));
        }
        self.print_changed(name, undone.revision)
    }
}
