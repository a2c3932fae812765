//! `cupo snapshot`.

pub(crate) mod copy;
pub(crate) mod restore;

use super::snapshot::copy::Destination;
use super::snapshot::restore::SnapshotRestore;
use super::{Context, Failure};
use crate::messages::Notice;
use audit::Jurisdiction;
use clap::Subcommand;
use client::{ClientError, call};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use output::tables;
use std::path::{Path, PathBuf};
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{ErrorReason, SaveSnapshotRequest, VerifySnapshotRequest, VerifySnapshotResponse};

/// Subcommands for backups, which act on every server in `--cluster`.
#[derive(Clone, Debug, Subcommand)]
pub enum Snapshot {
    #[command(about = say(t!("help-snapshot-save")))]
    Save {
        #[arg(long, value_name = "DIRECTORY",
            help = say(t!("help-snapshot-save-to")))]
        to: Option<PathBuf>,
        #[arg(long, default_value_t = Jurisdiction::MEXICO, hide_default_value = true,
            value_parser = values::jurisdiction, value_name = "MX", requires = "to",
            help = say(t!("help-country-where-kept")))]
        jurisdiction: Jurisdiction,
    },
    #[command(about = say(t!("help-snapshot-verify")))]
    Verify {
        #[arg(long, value_name = "DIRECTORY",
            help = say(t!("help-snapshot-verify-of")))]
        of: Option<PathBuf>,
    },
    #[command(about = say(t!("help-snapshot-restore")))]
    Restore(SnapshotRestore),
}

/// Writes checkpoints or verifies the state, on each server independently. Succeeds only if all of
/// them do.
///
/// # Errors
/// Fails if the backup directory cannot be used or writing to stdout fails.
pub async fn run(context: &Context, wanted: Snapshot) -> Result<Exit, Failure> {
    let well = match wanted {
        Snapshot::Restore(from) => return restore::run(context, &from).await,
        Snapshot::Save { to, jurisdiction } => save(context, to.as_deref(), jurisdiction).await?,
        Snapshot::Verify { of: None } => verify(context).await?,
        Snapshot::Verify { of: Some(directory) } => verify_copy(context, &directory)?,
    };
    Ok(if well { Exit::Done } else { Exit::Other })
}

async fn save(
    context: &Context,
    to: Option<&Path>,
    jurisdiction: Jurisdiction,
) -> Result<bool, Failure> {
    // Check the destination before every server writes its whole state.
    let to = to.map(Destination::open).transpose()?;
    let save = SaveSnapshotRequest {};
    let answers = context.session.ask_all(call!(ClusterServiceClient::save_snapshot, save)).await;
    let rows = answers.iter().map(|(address, answer)| {
        let problem = problem(context, answer);
        tables::snapshot(address, answer.as_ref().map_err(|_| problem.as_str()))
    });
    context.records(&tables::SNAPSHOT, &rows.collect::<Vec<_>>())?;
    let saved = answers.iter().filter_map(|(at, answer)| Some((at, answer.as_ref().ok()?)));
    let furthest = saved.max_by_key(|(_, saved)| saved.revision);
    if let (Some(destination), Some((address, _))) = (to, furthest) {
        copy::take(context, address, destination, jurisdiction).await?;
    }
    Ok(answers.iter().all(|(_, answer)| answer.is_ok()))
}

async fn verify(context: &Context) -> Result<bool, Failure> {
    let request = VerifySnapshotRequest {};
    let look = call!(ClusterServiceClient::verify_snapshot, request);
    let mut answers = context.session.ask_all(look).await;
    // Reading years of journal takes longer than a call's timeout, so poll the servers that are
    // still verifying.
    if answers.iter().any(reads_on) {
        Notice::Verifying.tell(context.language);
    }
    while answers.iter().any(reads_on) {
        let reading = answers.iter().filter(|answer| reads_on(answer));
        let session = context.session.with_servers(reading.map(|(at, _)| at.clone()).collect())?;
        let mut later = session.ask_all(look).await.into_iter();
        for answer in answers.iter_mut().filter(|answer| reads_on(answer)) {
            *answer =
                later.next().unwrap_or_else(|| unreachable!("every polled server has a result"));
        }
    }
    let rows = answers.iter().map(|(address, answer)| {
        let problem = problem(context, answer);
        tables::verified(address, answer.as_ref().map_err(|_| problem.as_str()))
    });
    context.records(&tables::VERIFIED, &rows.collect::<Vec<_>>())?;
    Ok(answers.iter().all(|(_, answer)| answer.as_ref().is_ok_and(sound)))
}

fn verify_copy(context: &Context, directory: &Path) -> Result<bool, Failure> {
    let found = copy::look(directory)?;
    let shown = directory.display().to_string();
    context.records(&tables::VERIFIED, &[tables::verified(&shown, Ok(&found))])?;
    Ok(sound(&found))
}

/// Returns whether a server is still verifying.
fn reads_on<T>((_, answer): &(String, Result<T, ClientError>)) -> bool {
    answer.as_ref().is_err_and(|error| error.reason() == Some(ErrorReason::Verifying))
}

/// Returns whether a server's digests match and it found no corruption.
fn sound(found: &VerifySnapshotResponse) -> bool {
    found.equal && found.damage.is_empty()
}

/// Describes a server's error in the process's language; empty on success.
fn problem<T>(context: &Context, answer: &Result<T, ClientError>) -> String {
    let heard = |error: &ClientError| error.heard().into_language(context.language);
    answer.as_ref().err().map(heard).unwrap_or_default()
}
