//! `cupo token`: cupo's built-in token issuer, for deployments without an identity provider.

use super::CommandError;
use super::context::GlobalOptions;
use super::login::{self, time_cell};
use crate::contexts::Contexts;
use api::v1::{Author, Role};
use auth::limits::{RESPONSE_BYTES_MAX, TOKEN_BYTES_MAX, TOKEN_SECONDS_MAX};
use auth::{
    BuiltInIssuer, IssuerError, TokenClaims, UnverifiedClaims, binding_from_certificate_or_jwk,
};
use clap::{Args, Subcommand};
use errors::{Exit, LocalError};
use i18n::{localize, process, t};
use input::files;
use input::values::{self, choices};
use ledger::limits::DISPLAY_NAME_BYTES_MAX;
use ledger::model::{Clues, InstitutionCode, PersonId, Text};
use output::{Cell, sheet};
use std::io::{self, Write};
use std::num::NonZeroU128;
use std::path::{Path, PathBuf};
use std::time::Duration;
use uuid::Uuid;

const TOKEN_LIFETIME_HOURS_MAX: u64 = TOKEN_SECONDS_MAX / 3_600;

/// Subcommands for the built-in token issuer.
#[derive(Clone, Debug, Subcommand)]
pub enum TokenCommand {
    #[command(subcommand, about = localize(t!("help-token-keys")))]
    Keys(TokenKeysCommand),
    #[command(about = localize(t!("help-token-issue")))]
    Issue(TokenIssueArgs),
    #[command(about = localize(t!("help-token-show")))]
    Show {
        #[arg(value_name = "FILE|-",
            help = localize(t!("help-token-show-token")))]
        token: Option<PathBuf>,
    },
}

/// Subcommands for the built-in issuer's keys.
#[derive(Clone, Debug, Subcommand)]
pub enum TokenKeysCommand {
    #[command(about = localize(t!("help-token-keys-new")))]
    New {
        #[arg(value_name = "CLUSTER",
            help = localize(t!("help-token-new-cluster")))]
        cluster: String,
        #[arg(long, value_name = "FILE", help = localize(t!("help-private-output-file")))]
        to: PathBuf,
    },
    #[command(about = localize(t!("help-token-keys-rotate")))]
    Rotate {
        #[arg(value_name = "FILE", help = localize(t!("help-secret-key-file")))]
        keys: PathBuf,
    },
    #[command(about = localize(t!("help-token-keys-publish")))]
    Publish {
        #[arg(value_name = "FILE", help = localize(t!("help-secret-key-file")))]
        keys: PathBuf,
    },
}

/// Arguments of `cupo token issue`.
#[derive(Clone, Debug, Args)]
pub struct TokenIssueArgs {
    #[arg(long, value_name = "FILE", help = localize(t!("help-secret-key-file")))]
    pub keys: PathBuf,
    #[arg(long = "for", value_name = "ROLE:N", value_parser = values::author,
        help = localize(t!("help-token-issue-author")))]
    pub author: Author,
    #[arg(long, value_name = "CLUES", value_parser = values::parse_clues,
        help = localize(t!("help-token-issue-facility")))]
    pub facility: Option<Clues>,
    #[arg(long, value_name = "IMS", value_parser = choices::parse_institution,
        help = localize(t!("help-token-issue-institution")))]
    pub institution: Option<String>,
    #[arg(long, value_name = "UUID", value_parser = values::parse_person_id,
        help = localize(t!("help-token-issue-person")))]
    pub person: Option<Uuid>,
    #[arg(long, value_name = "N", default_value_t = 12, hide_default_value = true,
        value_parser = clap::value_parser!(u64).range(1..=TOKEN_LIFETIME_HOURS_MAX),
        help = localize(t!("help-token-issue-hours")))]
    pub hours: u64,
    #[arg(long, value_name = "FILE",
        help = localize(t!("help-token-issue-bound-to")))]
    pub bound_to: Option<PathBuf>,
    #[arg(long, value_name = "NAME", value_parser = parse_name,
        help = localize(t!("staff-help-token-name")))]
    pub name: Option<Text<DISPLAY_NAME_BYTES_MAX>>,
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
pub fn run(common: &GlobalOptions, command: &TokenCommand) -> Result<Exit, CommandError> {
    match command {
        TokenCommand::Keys(TokenKeysCommand::New { cluster, to }) => {
            let issuer = BuiltInIssuer::generate(cluster).map_err(issuer_error)?;
            files::write_secret(to, issuer.to_text().as_bytes())?;
            writeln!(io::stdout(), "{}", issuer.name())?;
        }
        TokenCommand::Keys(TokenKeysCommand::Rotate { keys }) => {
            let issuer = read_issuer(keys)?.rotated().map_err(issuer_error)?;
            let replaced = files::replace(keys, issuer.to_text().as_bytes());
            let file = keys.display().to_string();
            replaced.map_err(|error| LocalError::Unwritable { file, error })?;
        }
        TokenCommand::Keys(TokenKeysCommand::Publish { keys }) => {
            io::stdout().write_all(read_issuer(keys)?.public_keys().as_bytes())?;
        }
        TokenCommand::Issue(args) => {
            let issuer = read_issuer(&args.keys)?;
            let claims = claims_from_args(args)?;
            let token =
                issuer.issue_with_name(&claims, args.name.as_ref()).map_err(issuer_error)?;
            writeln!(io::stdout(), "{token}")?;
        }
        TokenCommand::Show { token } => show(common, token.as_deref())?,
    }
    Ok(Exit::Success)
}

fn parse_name(text: &str) -> Result<Text<DISPLAY_NAME_BYTES_MAX>, String> {
    let describe = |error: api::FieldError| error.problem.texts().into_language(process::current());
    api::free_text::read("name", text).map_err(describe)
}

fn issuer_error(error: IssuerError) -> LocalError {
    LocalError::impossible(error.texts())
}

fn read_issuer(file: &Path) -> Result<BuiltInIssuer, LocalError> {
    let text = files::read_text(file, RESPONSE_BYTES_MAX)?;
    BuiltInIssuer::parse(&text).map_err(|error| files::invalid_file_error(file, error.texts()))
}

fn claims_from_args(args: &TokenIssueArgs) -> Result<TokenClaims, CommandError> {
    let author = api::convert::request::author(Some(&args.author)).ok().flatten();
    if args.author.role() == Role::Citizen && args.person.is_none() {
        return Err(LocalError::impossible(t!("cli-citizen-token-needs-person")).into());
    }
    let bound_to = |file: &PathBuf| {
        binding_from_certificate_or_jwk(&files::read_bytes(file, RESPONSE_BYTES_MAX)?)
            .ok_or_else(|| files::invalid_file_error(file, t!("cli-not-certificate-or-jwk").into()))
    };
    Ok(TokenClaims {
        author: author.ok_or_else(|| issuer_error(IssuerError::PrincipalTooLarge))?,
        facility: args.facility,
        institution: args.institution.as_deref().and_then(InstitutionCode::parse),
        person: args.person.and_then(|id| NonZeroU128::new(id.as_u128())).map(PersonId),
        verified: true,
        lifetime: Duration::from_secs(args.hours * 3_600),
        bound_to: args.bound_to.as_ref().map(bound_to).transpose()?,
    })
}

fn show(common: &GlobalOptions, token: Option<&Path>) -> Result<(), CommandError> {
    let claims = match token {
        Some(file) => {
            let claims =
                UnverifiedClaims::read(files::read_file_or_line(file, TOKEN_BYTES_MAX)?.trim());
            claims.ok_or_else(|| login::no_token_error(file))?
        }
        None => {
            let saved = Contexts::load()?.get(common.context.as_deref())?.token;
            let claims = saved.and_then(|token| UnverifiedClaims::read(token.reveal()));
            claims.ok_or(LocalError::NoIdentityProvider)?
        }
    };
    let rows: Vec<_> = claims
        .claims
        .iter()
        .map(|(name, value)| {
            let value = match (name.as_str(), value) {
                ("exp" | "iat" | "nbf", time) => time_cell(time.as_u64()),
                (_, serde_json::Value::String(text)) => Cell::text(text),
                (_, other) => Cell::text(other.to_string()),
            };
            claim(name, value)
        })
        .collect();
    common.printer().print_table(&CLAIM, &rows)?;
    Ok(())
}
