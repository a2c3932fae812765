//! `cupo keys`: rotates and retires identity keys.
//!
//! The operator's key file is the master copy. A new key is written there before any node sees it,
//! so the operator always has every key that a backup may need, and can resume after an
//! interruption.

use super::settings::report_unresponsive;
use super::{CommandError, Context};
use api::v1::settings_service_client::SettingsServiceClient;
use api::v1::{self, PutIdentityKeysRequest};
use clap::Subcommand;
use client::{CallKind, call};
use errors::{Exit, LocalError};
use i18n::{localize, t};
use identity::{Bilingual, KeyFile, Keys, RandomBytes};
use output::{Cell, sheet};
use std::path::{Path, PathBuf};

/// Subcommands for the identity keys.
#[derive(Debug, Subcommand)]
pub enum KeysCommand {
    #[command(about = localize(t!("settings-help-keys-status")))]
    Status,
    #[command(about = localize(t!("settings-help-keys-rotate")))]
    Rotate {
        #[arg(value_name = "FILE", help = localize(t!("settings-help-keys-file")))]
        file: PathBuf,
        #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..),
            help = localize(t!("settings-help-keys-to-version")))]
        to_version: Option<u8>,
    },
    #[command(about = localize(t!("settings-help-keys-retire")))]
    Retire {
        #[arg(value_name = "FILE", help = localize(t!("settings-help-keys-file")))]
        file: PathBuf,
        #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..),
            help = localize(t!("settings-help-keys-key-version")))]
        key_version: u8,
        #[arg(long, help = localize(t!("settings-help-keys-force")))]
        force: bool,
    },
}

sheet! {
    /// One version of the identity keys.
    KEY key_row(key: &v1::IdentityKeyUsage) {
        "version" t!("settings-column-version") => Cell::Number(key.version.into());
        "held_by" t!("settings-column-held-by") => node_ids_cell(&key.holder_node_ids);
        "current_on" t!("settings-column-current-on") => node_ids_cell(&key.current_node_ids);
        "people" t!("settings-column-people") => Cell::Count(key.people);
        "case_summaries" t!("settings-column-case-summaries") => Cell::Count(key.case_summaries);
    }
}

fn node_ids_cell(ids: &[u64]) -> Cell {
    Cell::List(ids.iter().copied().map(Cell::Number).collect())
}

/// Runs `cupo keys`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, command: KeysCommand) -> Result<Exit, CommandError> {
    match command {
        KeysCommand::Status => {}
        KeysCommand::Rotate { file, to_version } => rotate(context, &file, to_version).await?,
        KeysCommand::Retire { file, key_version, force } => {
            retire(context, &file, key_version, force).await?;
        }
    }
    status(context).await
}

/// Prints each key version. Returns `Exit::Conflict` unless all members use the same version.
async fn status(context: &Context) -> Result<Exit, CommandError> {
    let request = v1::GetIdentityKeysRequest {};
    let get = call!(SettingsServiceClient::get_identity_keys, request);
    let v1::GetIdentityKeysResponse { keys, members, .. } = context.session.read(get).await?;
    context.print_all(&KEY, &keys, key_row)?;
    let exit = report_unresponsive(context, &members);
    let reported: Vec<_> = members.iter().filter(|member| member.problem.is_empty()).collect();
    let differ = reported.windows(2).any(|pair| {
        pair[0].key_versions != pair[1].key_versions
            || pair[0].current_key_version != pair[1].current_key_version
    });
    if differ {
        context.print_notice(t!("settings-keys-differ").into());
        return Ok(Exit::Conflict);
    }
    Ok(exit)
}

async fn rotate(context: &Context, path: &Path, to: Option<u8>) -> Result<(), CommandError> {
    let mut file = node::read_key_file(path)?;
    let name = path.display();
    let versions = Keys::from(&file).versions();
    let newest = versions[0];
    // Add a key version only if the file has a single key. Several keys mean that a rotation was
    // already begun, so repeating the command resumes it.
    let version = to.unwrap_or(newest.saturating_add((versions.len() == 1).into()));
    if version < newest {
        let problem = t!("settings-version-not-newest", version, newest);
        return Err(LocalError::impossible(problem).into());
    }
    if version != Keys::from(&file).current_version() {
        let check = PutIdentityKeysRequest { validate_only: true, ..Default::default() };
        send_key_file(context, &file, check).await?;
        let rotated = if version == newest {
            file.with_current(version)
        } else {
            file.with_new_key(version, RandomBytes::new(rand::random()))
        };
        file = rotated.map_err(|error| LocalError::InvalidFile {
            file: name.to_string(),
            problem: error.texts(),
        })?;
        save_key_file(path, &file)?;
        context.print_notice(t!("settings-key-added", version, file = name));
    } else {
        let next = u32::from(version) + 1;
        context.print_notice(t!("settings-key-exists", version, file = name, next));
    }
    send_key_file(context, &file, PutIdentityKeysRequest::default()).await
}

async fn retire(
    context: &Context,
    path: &Path,
    version: u8,
    force: bool,
) -> Result<(), CommandError> {
    let before = node::read_key_file(path)?;
    let file = before
        .clone()
        .without_key(version)
        .map_err(|_| LocalError::impossible(t!("settings-key-is-current", version)))?;
    let request =
        PutIdentityKeysRequest { retire_version: version.into(), force, ..Default::default() };
    if before.contains(version) {
        send_key_file(
            context,
            &file,
            PutIdentityKeysRequest { validate_only: true, ..request.clone() },
        )
        .await?;
        let copy = path.with_extension(format!("with-key-{version}.toml"));
        save_key_file(&copy, &before)?;
        save_key_file(path, &file)?;
        let file = path.display();
        let copy = copy.display();
        context.print_notice(t!("settings-key-removed", version, file, copy));
    }
    send_key_file(context, &file, request).await
}

/// Sends the key file, but never unencrypted to another machine.
async fn send_key_file(
    context: &Context,
    file: &KeyFile,
    request: PutIdentityKeysRequest,
) -> Result<(), CommandError> {
    if let Some(address) = context.session.plaintext_address() {
        return Err(LocalError::impossible(t!("settings-keys-need-tls", address)).into());
    }
    let request = PutIdentityKeysRequest { key_file: file.to_text().to_string(), ..request };
    let put = call!(SettingsServiceClient::put_identity_keys, request);
    context.session.send_with_kind(CallKind::Membership, put).await?;
    Ok(())
}

fn save_key_file(path: &Path, file: &KeyFile) -> Result<(), LocalError> {
    let unwritable = |error| LocalError::Unwritable { file: path.display().to_string(), error };
    node::write_key_file(path, file).map_err(unwritable)
}
