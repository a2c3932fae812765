//! `cupo token`: cupo's built-in token issuer, for deployments without an identity provider.

use super::Failure;
use super::context::Common;
use super::login::{self, until};
use crate::contexts::Contexts;
use auth::limits::{ANSWER_BYTES_MAX, TOKEN_BYTES_MAX, TOKEN_SECONDS_MAX};
use auth::{Issuer, IssuerError, Login, Said, binding};
use clap::{Args, Subcommand};
use errors::Exit;
use errors::PeopleError;
use i18n::t;
use i18n::{process, say};
use input::files;
use input::values::{self, choices};
use ledger::model::{Clues, InstitutionCode, PersonId};
use output::sheet;
use output::{Cell, Printer};
use std::io::{self, Write};
use std::num::NonZeroU128;
use std::path::{Path, PathBuf};
use std::time::Duration;
use uuid::Uuid;
use wire::v1::{Author, Role};

const HOURS_MAX: u64 = TOKEN_SECONDS_MAX / 3_600;

/// Subcommands for the built-in token issuer.
#[derive(Clone, Debug, Subcommand)]
pub enum Token {
    #[command(subcommand, about = say(t!("help-token-keys")))]
    Keys(TokenKeys),
    #[command(about = say(t!("help-token-issue")))]
    Issue(TokenIssue),
    #[command(about = say(t!("help-token-show")))]
    Show {
        #[arg(value_name = "FILE|-",
            help = say(t!("help-token-show-token")))]
        token: Option<PathBuf>,
    },
}

/// Subcommands for the built-in issuer's keys.
#[derive(Clone, Debug, Subcommand)]
pub enum TokenKeys {
    #[command(about = say(t!("help-token-keys-new")))]
    New {
        #[arg(value_name = "CLUSTER",
            help = say(t!("help-token-new-cluster")))]
        cluster: String,
        #[arg(long, value_name = "FILE", help = say(t!("help-new-output-file-readable")))]
        to: PathBuf,
    },
    #[command(about = say(t!("help-token-keys-rotate")))]
    Rotate {
        #[arg(value_name = "FILE", help = say(t!("help-secret-key-file")))]
        keys: PathBuf,
    },
    #[command(about = say(t!("help-token-keys-publish")))]
    Publish {
        #[arg(value_name = "FILE", help = say(t!("help-secret-key-file")))]
        keys: PathBuf,
    },
}

/// Arguments of `cupo token issue`.
#[derive(Clone, Debug, Args)]
pub struct TokenIssue {
    #[arg(long, value_name = "FILE", help = say(t!("help-secret-key-file")))]
    pub keys: PathBuf,
    #[arg(long = "for", value_name = "ROLE:N", value_parser = values::author,
        help = say(t!("help-token-issue-author")))]
    pub author: Author,
    #[arg(long, value_name = "CLUES", value_parser = values::clues,
        help = say(t!("help-token-issue-facility")))]
    pub facility: Option<Clues>,
    #[arg(long, value_name = "IMS", value_parser = choices::institution,
        help = say(t!("help-token-issue-institution")))]
    pub institution: Option<String>,
    #[arg(long, value_name = "UUID", value_parser = values::person,
        help = say(t!("help-token-issue-person")))]
    pub person: Option<Uuid>,
    #[arg(long, value_name = "N", default_value_t = 12, hide_default_value = true,
        value_parser = clap::value_parser!(u64).range(1..=HOURS_MAX),
        help = say(t!("help-token-issue-hours")))]
    pub hours: u64,
    #[arg(long, value_name = "FILE",
        help = say(t!("help-token-issue-bound-to")))]
    pub bound_to: Option<PathBuf>,
}

sheet! {
    /// One claim of a token.
    CLAIM claim(name: &str, value: Cell) {
        "claim" t!("column-claim-claim") => Cell::text(name);
        "value" t!("column-claim-value") => value;
    }
}

/// Runs `cupo token`.
///
/// # Errors
/// Fails if a file or argument is invalid. Errors never echo a secret.
pub fn run(common: &Common, about: &Token) -> Result<Exit, Failure> {
    match about {
        Token::Keys(TokenKeys::New { cluster, to }) => {
            let issuer = Issuer::generate(cluster).map_err(impossible)?;
            files::write_secret(to, issuer.to_text().as_bytes())?;
            writeln!(io::stdout(), "{}", issuer.name())?;
        }
        Token::Keys(TokenKeys::Rotate { keys }) => {
            let issuer = issuer(keys)?.rotated().map_err(impossible)?;
            let replaced = files::replace(keys, issuer.to_text().as_bytes());
            let file = keys.display().to_string();
            replaced.map_err(|error| PeopleError::Unwritable { file, error })?;
        }
        Token::Keys(TokenKeys::Publish { keys }) => {
            io::stdout().write_all(issuer(keys)?.published().as_bytes())?;
        }
        Token::Issue(wanted) => {
            let token = issuer(&wanted.keys)?.issue(&holder(wanted)?).map_err(impossible)?;
            writeln!(io::stdout(), "{token}")?;
        }
        Token::Show { token } => show(common, token.as_deref())?,
    }
    Ok(Exit::Done)
}

fn impossible(error: IssuerError) -> PeopleError {
    PeopleError::impossible(error.texts())
}

fn issuer(file: &Path) -> Result<Issuer, PeopleError> {
    let text = files::text(file, ANSWER_BYTES_MAX)?;
    Issuer::parse(&text).map_err(|error| files::wrong(file, error.texts()))
}

fn holder(wanted: &TokenIssue) -> Result<Login, Failure> {
    let author = wire::convert::request::author(Some(&wanted.author)).ok().flatten();
    if wanted.author.role() == Role::Citizen && wanted.person.is_none() {
        let problem = t!("cli-citizen-token-names-person");
        return Err(PeopleError::impossible(problem).into());
    }
    let bound_to = |file: &PathBuf| {
        binding(&files::bytes(file, ANSWER_BYTES_MAX)?)
            .ok_or_else(|| files::ill(file, t!("cli-no-certificate-pem-key").into()))
    };
    Ok(Login {
        author: author.ok_or_else(|| impossible(IssuerError::Number))?,
        facility: wanted.facility,
        institution: wanted.institution.as_deref().and_then(InstitutionCode::parse),
        person: wanted.person.and_then(|id| NonZeroU128::new(id.as_u128())).map(PersonId),
        verified: true,
        lasts: Duration::from_secs(wanted.hours * 3_600),
        bound_to: wanted.bound_to.as_ref().map(bound_to).transpose()?,
    })
}

fn show(common: &Common, token: Option<&Path>) -> Result<(), Failure> {
    let said = match token {
        Some(file) => {
            let said = Said::read(files::line(file, TOKEN_BYTES_MAX)?.trim());
            said.ok_or_else(|| login::no_token(file))?
        }
        None => {
            let kept = Contexts::read()?.chosen(common.context.as_deref())?.token;
            let said = kept.and_then(|token| Said::read(token.reveal()));
            said.ok_or(PeopleError::NoProvider)?
        }
    };
    let rows: Vec<_> = said
        .claims
        .iter()
        .map(|(name, value)| {
            let value = match (name.as_str(), value) {
                ("exp" | "iat" | "nbf", time) => until(time.as_u64()),
                (_, serde_json::Value::String(text)) => Cell::text(text),
                (_, other) => Cell::text(other.to_string()),
            };
            claim(name, value)
        })
        .collect();
    Printer::new(io::stdout(), common.output, process::spoken()).records(&CLAIM, &rows)?;
    Ok(())
}
