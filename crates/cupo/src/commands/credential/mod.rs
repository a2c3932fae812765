//! `cupo credential`.

pub(crate) mod files;

use super::credential::files::{PictureArgs, SignArgs, SigningKeyCommand, VerifyArgs};
use super::options::person_args::{PersonArgs, person_reference};
use super::{CommandError, Context};
use api::v1::ChangeCredentialRequest;
use api::v1::change_credential_request::Change;
use api::v1::people_service_client::PeopleServiceClient;
use clap::Subcommand;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use output::tables;
use std::path::PathBuf;
use std::time::Duration;

/// Subcommands for patient credentials.
#[derive(Debug, Subcommand)]
pub enum CredentialCommand {
    /// Subcommands that change a credential.
    #[command(flatten)]
    Change(CredentialChange),
    #[command(subcommand,
        about = localize(t!("help-credential-key")))]
    Key(SigningKeyCommand),
    #[command(about = localize(t!("help-credential-sign")))]
    Sign(SignArgs),
    #[command(about = localize(t!("help-credential-verify")))]
    Verify(VerifyArgs),
    #[command(about = localize(t!("help-credential-picture")))]
    Picture(PictureArgs),
    #[command(about = localize(t!("help-credential-list")))]
    List {
        #[arg(long, value_name = "FILE", help = localize(t!("help-secret-key-file")))]
        key: PathBuf,
        #[arg(long, value_name = "FILE", help = localize(t!("help-output-file")))]
        to: PathBuf,
        #[arg(long, value_parser = values::parse_duration, default_value = "24h",
            value_name = "24h", help = localize(t!("help-credential-list-next")))]
        next: Duration,
    },
}

/// Subcommands that change a person's credential.
#[derive(Clone, Debug, Subcommand)]
pub enum CredentialChange {
    #[command(about = localize(t!("help-credential-issue")))]
    Issue {
        /// The credential holder.
        #[command(flatten)]
        named: PersonArgs,
        #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "YYYY",
            value_parser = clap::value_parser!(u32).range(0..=9_999),
            help = localize(t!("help-credential-issue-birth-year")))]
        birth_year: u32,
    },
    #[command(about = localize(t!("help-credential-renew")))]
    Renew(PersonArgs),
    #[command(about = localize(t!("help-credential-replace")))]
    Replace(PersonArgs),
    #[command(about = localize(t!("help-credential-suspend")))]
    Suspend(PersonArgs),
    #[command(about = localize(t!("help-credential-reinstate")))]
    Reinstate(PersonArgs),
    #[command(about = localize(t!("help-credential-revoke")))]
    Revoke(PersonArgs),
}

/// Runs `cupo credential`.
///
/// # Errors
/// Returns the subcommand's failure.
pub(super) async fn run(
    context: &Context,
    command: &CredentialCommand,
) -> Result<Exit, CommandError> {
    match command {
        CredentialCommand::Change(change) => change_credential(context, change).await,
        CredentialCommand::Key(key) => files::run_key_command(key),
        CredentialCommand::Sign(args) => files::sign(context, args).await,
        CredentialCommand::Verify(args) => files::verify(context, args),
        CredentialCommand::Picture(args) => files::write_pictures(args),
        CredentialCommand::List { key, to, next } => {
            files::sign_revocation_list(context, key, to, *next).await
        }
    }
}

async fn change_credential(
    context: &Context,
    change: &CredentialChange,
) -> Result<Exit, CommandError> {
    let (named, change, birth_year) = match change {
        CredentialChange::Issue { named, birth_year } => (named, Change::Issue, *birth_year),
        CredentialChange::Renew(named) => (named, Change::Renew, 0),
        CredentialChange::Replace(named) => (named, Change::Replace, 0),
        CredentialChange::Suspend(named) => (named, Change::Suspend, 0),
        CredentialChange::Reinstate(named) => (named, Change::Reinstate, 0),
        CredentialChange::Revoke(named) => (named, Change::Revoke, 0),
    };
    let (author, request_id) = context.author_and_request_id();
    let request = ChangeCredentialRequest {
        person: Some(person_reference(named)?),
        change: change.into(),
        birth_year,
        policy_version: None,
        author,
        request_id,
    };
    let response = request!(context, send, PeopleServiceClient::change_credential, request)?;
    context.print_record(&tables::CREDENTIAL, &tables::credential(&response))?;
    Ok(Exit::Success)
}
