//! Rehearses a restore from the continuous backup in a temporary folder, and checks the result. The
//! cluster and the destination are not touched.

use super::backups;
use super::error::StartError;
use super::restore::{self, KeyCheckOptions, RestoreError, RestoreSources, RestoreSummary};
use api::v1::VerifyBackupRequest;
use configuration::Configuration;
use replica::IntegrityReport;
use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};
use store::StoreError;
use store::checkpoint::Checkpoints;
use store::disk::{Disk, RealDisk};
use store::journal::{Journal, JournalOptions};
use tempfile::TempDir;

/// The result of a drill.
#[derive(Clone, Debug)]
pub struct DrillReport {
    /// What was restored.
    pub restored: RestoreSummary,
    /// The restored state, to be compared with the cluster's history.
    pub state: VerifyBackupRequest,
    /// The first revision of the restored journal.
    pub journal_first_revision: u64,
    /// How long the download and the restore took, without the checks.
    pub duration: Duration,
    /// What the checks found; empty if the restored data is sound.
    pub problems: Vec<String>,
}

/// Creates the private folder of a drill within `parent`. Dropping it deletes the decrypted data.
///
/// # Errors
/// If the folder cannot be created.
pub fn create_folder(parent: &Path) -> Result<TempDir, RestoreError> {
    let mut builder = tempfile::Builder::new();
    let folder = builder.prefix("cupo-drill-").permissions(Permissions::from_mode(0o700));
    folder.tempdir_in(parent).map_err(|error| restore::directory_error(parent, error))
}

/// Restores the newest backup into `folder`, and checks it. With `skip_history`, leaves out the old
/// journal, as a restore that defers it does.
///
/// # Errors
/// If a real restore would fail.
pub fn run(
    config: &Configuration,
    folder: &Path,
    skip_history: bool,
) -> Result<DrillReport, RestoreError> {
    backups::open_required(config)?;
    let incarnation = config.cluster.incarnation;
    let mut config = config.clone();
    config.node.data = folder.join("data");
    config.cluster.incarnation = incarnation.saturating_add(1);

    let started = Instant::now();
    let sources = RestoreSources { defer_history: skip_history, ..RestoreSources::default() };
    let plan = restore::plan(&config, &sources, &KeyCheckOptions::default())?;
    let ledger = plan.ledger().clone();
    let restored = plan.execute(&config)?;
    let duration = started.elapsed();

    let mut problems = restored.recovered.problems.clone();
    let backed_up = ledger.incarnation();
    if backed_up != incarnation {
        problems.push(format!(
            "the newest backup is of incarnation {backed_up}, not {incarnation}: \
             run `cupo snapshot status`"
        ));
    }
    problems.extend(ledger.find_violation().map(|violation| format!("{violation:?}")));
    let journal_first_revision =
        check_data(&config.node.data, &mut problems).map_err(StartError::from)?;
    let state = VerifyBackupRequest {
        revision: ledger.revision().0,
        journal_head: ledger.journal().head.to_vec().into(),
        digest: ledger.digest().0,
    };
    Ok(DrillReport { restored, state, journal_first_revision, duration, problems })
}

/// Reads the restored data back: the state against its digest, and the journal's whole hash chain.
/// Returns the journal's first revision.
fn check_data(data: &Path, problems: &mut Vec<String>) -> Result<u64, StoreError> {
    let disk: Arc<dyn Disk> = Arc::new(RealDisk::open(data)?);
    let checkpoints = Checkpoints::open(Arc::clone(&disk), "checkpoints")?;
    let state = IntegrityReport::check_newest_checkpoint(&checkpoints.reader());
    if !state.as_ref().is_some_and(IntegrityReport::is_intact) {
        let corruption = state.and_then(|state| state.corruption);
        problems.push(corruption.unwrap_or_else(|| "the state does not match its digest".into()));
    }
    let journal = Journal::open(disk, "journal", &JournalOptions::default())?.reader();
    problems.extend(journal.verify().err().map(|error| error.describe()));
    Ok(journal.beginning().base.revision + 1)
}
