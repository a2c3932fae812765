//! `cupo snapshot`.

pub(crate) mod backup;
mod continuous;
mod drill;
pub(crate) mod restore;
mod restore_effects;
mod worklist;

use super::snapshot::backup::BackupDirectory;
use super::snapshot::drill::DrillArgs;
use super::snapshot::restore::RestoreArgs;
use super::snapshot::worklist::{SettleArgs, WorklistArgs};
use super::{CommandError, Context};
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{ErrorReason, SaveSnapshotRequest, VerifySnapshotRequest, VerifySnapshotResponse};
use audit::Jurisdiction;
use clap::Subcommand;
use client::{ClientError, call};
use errors::Exit;
use i18n::{localize, t};
use input::values;
use output::tables;
use std::path::{Path, PathBuf};

/// Subcommands for backups, which act on every server in `--cluster`.
#[derive(Clone, Debug, Subcommand)]
pub enum SnapshotCommand {
    #[command(about = localize(t!("help-snapshot-save")))]
    Save {
        #[arg(long, value_name = "DIR",
            help = localize(t!("help-snapshot-save-to")))]
        to: Option<PathBuf>,
        #[arg(long, default_value_t = Jurisdiction::MEXICO, hide_default_value = true,
            value_parser = values::parse_jurisdiction, value_name = "MX", requires = "to",
            help = localize(t!("help-storage-jurisdiction")))]
        jurisdiction: Jurisdiction,
    },
    #[command(about = localize(t!("help-snapshot-verify")))]
    Verify {
        #[arg(long, value_name = "DIR",
            help = localize(t!("help-snapshot-verify-of")))]
        of: Option<PathBuf>,
    },
    #[command(about = localize(t!("help-snapshot-restore")))]
    Restore(RestoreArgs),
    #[command(about = localize(t!("recovery-help-worklist")))]
    Worklist(WorklistArgs),
    #[command(about = localize(t!("recovery-help-settle")))]
    Settle(SettleArgs),
    #[command(about = localize(t!("backup-help-status")))]
    Status,
    #[command(about = localize(t!("backup-help-list")))]
    List {
        #[arg(long, value_name = "FILE", help = localize(t!("backup-help-list-config")))]
        config: Option<PathBuf>,
    },
    #[command(about = localize(t!("backup-help-drill")))]
    Drill(DrillArgs),
}

/// Runs `cupo snapshot`: saves a checkpoint or verifies the state on each server independently, or
/// reports on, verifies or restores a backup. Succeeds only if every server or check does.
///
/// # Errors
/// Fails if the backup directory cannot be used or writing to stdout fails.
pub async fn run(context: &Context, command: SnapshotCommand) -> Result<Exit, CommandError> {
    let succeeded = match command {
        SnapshotCommand::Restore(from) => return restore::run(context, &from).await,
        SnapshotCommand::Worklist(args) => return worklist::list(context, &args).await,
        SnapshotCommand::Settle(args) => return worklist::settle(context, &args).await,
        SnapshotCommand::Status => continuous::status(context).await?,
        SnapshotCommand::List { config } => {
            return continuous::list(context, config.as_deref()).await.map(|()| Exit::Success);
        }
        SnapshotCommand::Drill(args) => drill::run(context, &args).await?,
        SnapshotCommand::Save { to, jurisdiction } => {
            save(context, to.as_deref(), jurisdiction).await?
        }
        SnapshotCommand::Verify { of: None } => verify(context).await?,
        SnapshotCommand::Verify { of: Some(directory) } => verify_backup(context, &directory)?,
    };
    Ok(if succeeded { Exit::Success } else { Exit::Other })
}

async fn save(
    context: &Context,
    to: Option<&Path>,
    jurisdiction: Jurisdiction,
) -> Result<bool, CommandError> {
    // Open the destination first, so that a bad path fails before the servers do the work of
    // writing their checkpoints.
    let to = to.map(BackupDirectory::open).transpose()?;
    let save = SaveSnapshotRequest {};
    let responses =
        context.session.broadcast(call!(ClusterServiceClient::save_snapshot, save)).await;
    let rows = responses.iter().map(|(address, response)| {
        let problem = error_text(context, response);
        tables::snapshot(address, response.as_ref().map_err(|_| problem.as_str()))
    });
    context.print_table(&tables::SNAPSHOT, &rows.collect::<Vec<_>>())?;
    let saved =
        responses.iter().filter_map(|(address, response)| Some((address, response.as_ref().ok()?)));
    let newest = saved.max_by_key(|(_, saved)| saved.revision);
    if let (Some(destination), Some((address, _))) = (to, newest) {
        backup::download(context, address, destination, jurisdiction).await?;
    }
    Ok(responses.iter().all(|(_, response)| response.is_ok()))
}

async fn verify(context: &Context) -> Result<bool, CommandError> {
    let request = VerifySnapshotRequest {};
    let verify_call = call!(ClusterServiceClient::verify_snapshot, request);
    let mut responses = context.session.broadcast(verify_call.clone()).await;
    // Verification reads the whole journal, which can take longer than a call's timeout, so poll
    // the servers that are still verifying.
    if responses.iter().any(is_still_verifying) {
        context.print_notice(t!("notice-verifying-data").into());
    }
    while responses.iter().any(is_still_verifying) {
        let verifying = responses.iter().filter(|response| is_still_verifying(response));
        let session = context
            .session
            .with_servers(verifying.map(|(address, _)| address.clone()).collect())?;
        let mut later = session.broadcast(verify_call.clone()).await.into_iter();
        for response in responses.iter_mut().filter(|response| is_still_verifying(response)) {
            *response =
                later.next().unwrap_or_else(|| unreachable!("every polled server has a result"));
        }
    }
    let rows = responses.iter().map(|(address, response)| {
        let problem = error_text(context, response);
        tables::verified(address, response.as_ref().map_err(|_| problem.as_str()))
    });
    context.print_table(&tables::VERIFIED, &rows.collect::<Vec<_>>())?;
    Ok(responses.iter().all(|(_, response)| response.as_ref().is_ok_and(is_intact)))
}

fn verify_backup(context: &Context, directory: &Path) -> Result<bool, CommandError> {
    let report = backup::verify(directory)?;
    let path = directory.display().to_string();
    context.print_table(&tables::VERIFIED, &[tables::verified(&path, Ok(&report))])?;
    Ok(is_intact(&report))
}

/// Returns whether a server is still verifying.
fn is_still_verifying<T>((_, response): &(String, Result<T, ClientError>)) -> bool {
    response.as_ref().is_err_and(|error| error.reason() == Some(ErrorReason::Verifying))
}

/// Returns whether the server's recomputed state digest matches its stored one, and no corruption
/// was found.
fn is_intact(report: &VerifySnapshotResponse) -> bool {
    report.equal && report.damage.is_empty()
}

/// Describes a server's error in the process's language; empty on success.
fn error_text<T>(context: &Context, response: &Result<T, ClientError>) -> String {
    let describe = |error: &ClientError| error.summary().into_language(context.language);
    response.as_ref().err().map(describe).unwrap_or_default()
}
