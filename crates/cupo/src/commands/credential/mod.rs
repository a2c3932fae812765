//! `cupo credential`.

pub(crate) mod files;

use super::credential::files::{
    CredentialKey, CredentialPicture, CredentialSign, CredentialVerify,
};
use super::options::named::{Named, reference};
use super::{Context, Failure};
use clap::Subcommand;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use output::tables;
use std::path::PathBuf;
use std::time::Duration;
use wire::v1::ChangeCredentialRequest;
use wire::v1::change_credential_request::Change;
use wire::v1::people_service_client::PeopleServiceClient;

/// Subcommands for patient credentials.
#[derive(Debug, Subcommand)]
pub enum Credential {
    /// Subcommands that change a credential.
    #[command(flatten)]
    Change(CredentialChange),
    #[command(subcommand,
        about = say(t!("help-credential-key")))]
    Key(CredentialKey),
    #[command(about = say(t!("help-credential-sign")))]
    Sign(CredentialSign),
    #[command(about = say(t!("help-credential-verify")))]
    Verify(CredentialVerify),
    #[command(about = say(t!("help-credential-picture")))]
    Picture(CredentialPicture),
    #[command(about = say(t!("help-credential-list")))]
    List {
        #[arg(long, value_name = "FILE", help = say(t!("help-secret-key-file")))]
        key: PathBuf,
        #[arg(long, value_name = "FILE", help = say(t!("help-output-file")))]
        to: PathBuf,
        #[arg(long, value_parser = values::duration, default_value = "24h", value_name = "24h",
            help = say(t!("help-credential-list-next")))]
        next: Duration,
    },
}

/// Subcommands that change a person's credential.
#[derive(Clone, Debug, Subcommand)]
pub enum CredentialChange {
    #[command(about = say(t!("help-credential-issue")))]
    Issue {
        /// The credential holder.
        #[command(flatten)]
        named: Named,
        #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "YYYY",
            value_parser = clap::value_parser!(u32).range(0..=9_999),
            help = say(t!("help-credential-issue-birth-year")))]
        birth_year: u32,
    },
    #[command(about = say(t!("help-credential-renew")))]
    Renew(Named),
    #[command(about = say(t!("help-credential-replace")))]
    Replace(Named),
    #[command(about = say(t!("help-credential-suspend")))]
    Suspend(Named),
    #[command(about = say(t!("help-credential-reinstate")))]
    Reinstate(Named),
    #[command(about = say(t!("help-credential-revoke")))]
    Revoke(Named),
}

/// Runs `cupo credential`.
///
/// # Errors
/// Returns the subcommand's failure.
pub(super) async fn run(context: &Context, about: &Credential) -> Result<Exit, Failure> {
    match about {
        Credential::Change(change) => alter(context, change).await,
        Credential::Key(key) => files::key(key),
        Credential::Sign(wanted) => files::sign(context, wanted).await,
        Credential::Verify(shown) => files::verify(context, shown),
        Credential::Picture(wanted) => files::picture(wanted),
        Credential::List { key, to, next } => files::list(context, key, to, *next).await,
    }
}

async fn alter(context: &Context, change: &CredentialChange) -> Result<Exit, Failure> {
    let (named, change, birth_year) = match change {
        CredentialChange::Issue { named, birth_year } => (named, Change::Issue, *birth_year),
        CredentialChange::Renew(named) => (named, Change::Renew, 0),
        CredentialChange::Replace(named) => (named, Change::Replace, 0),
        CredentialChange::Suspend(named) => (named, Change::Suspend, 0),
        CredentialChange::Reinstate(named) => (named, Change::Reinstate, 0),
        CredentialChange::Revoke(named) => (named, Change::Revoke, 0),
    };
    let (author, request_id) = context.said();
    let request = ChangeCredentialRequest {
        person: Some(reference(named)?),
        change: change.into(),
        birth_year,
        policy_version: None,
        author,
        request_id,
    };
    let answer = asked!(context, ask, PeopleServiceClient::change_credential, request)?;
    context.thing(&tables::CREDENTIAL, &tables::credential(&answer))?;
    Ok(Exit::Done)
}
