//! Starts the backup uploader from the `[backup]` settings, and reports its progress to the
//! gateway.

use super::error::StartError;
use api::v1;
use backup::{
    Archive, ArchiveError, Backfill, Cipher, ObjectName, Progress, Schedule, SnapshotName, Uploader,
};
use blobstore::{Folder, S3Bucket, S3Settings};
use configuration::Configuration;
use gateway::{BackupListing, BackupProgress};
use i18n::{Texts, t};
use ledger::model::Moment;
use replica::Replica;
use std::fs;
use std::path::PathBuf;
use std::sync::Arc;
use tokio::runtime::Handle;
use tokio::sync::watch;

/// Loads the settings of `[backup]`; `None` if no destination is set. Connects to nothing, so that
/// a destination that is down never keeps a node from starting.
///
/// # Errors
/// If a setting is invalid, or a secret is unreadable or readable by other users.
pub(crate) fn open(config: &Configuration) -> Result<Option<Archive>, ArchiveError> {
    let settings = &config.cluster.backup;
    if !settings.is_enabled() {
        return Ok(None);
    }
    let cipher = Cipher::from_file(&settings.key, &config.cluster.name)?;
    let Some((bucket, prefix)) = settings.bucket_and_prefix() else {
        return Ok(Some(Archive::new(Folder(settings.to.clone().into()), cipher)));
    };
    let authorities = settings.authorities.as_path();
    let bucket = S3Bucket::new(&S3Settings {
        endpoint: &settings.endpoint,
        region: &settings.region,
        bucket,
        prefix,
        credentials_source: &settings.credentials_source,
        credentials: &settings.credentials,
        credentials_url: &settings.credentials_url,
        role: &settings.role,
        authorities: Some(authorities).filter(|file| !file.as_os_str().is_empty()),
    })?;
    Ok(Some(Archive::new(bucket, cipher)))
}

/// Like [`open`], but fails if no destination is configured. The returned archive retries failed
/// reads.
pub(crate) fn open_required(config: &Configuration) -> Result<Archive, ArchiveError> {
    let problem = t!("backup-not-configured").into();
    let archive = open(config)?.map(Archive::with_read_retries);
    archive.ok_or(ArchiveError::InvalidSetting { key: "backup.to", problem })
}

/// Starts uploading to `archive`, if there is one, and adds it to the gateway's settings. Also
/// starts the download of the history that a restore left there.
pub(crate) fn start(
    config: &Configuration,
    archive: Option<Archive>,
    replica: &Replica,
    settings: gateway::Settings,
) -> Result<gateway::Settings, StartError> {
    let archive = archive.map(Arc::new);
    let is_abandoned = config.cluster.backup.abandon_history;
    let backfill = Backfill { replica: replica.clone(), archive: archive.clone(), is_abandoned };
    backfill.start().map_err(StartError::ThreadSpawnFailed)?;
    let Some(archive) = archive else { return Ok(settings) };
    // Check the backup's jurisdiction again. It was checked against cluster.toml, but `cupo
    // settings apply` may since have allowed fewer jurisdictions.
    let jurisdiction = &config.cluster.backup.jurisdiction;
    if !config.cluster.jurisdictions.contains(jurisdiction) {
        let problem = t!("backup-jurisdiction-removed", jurisdiction = jurisdiction.clone());
        return Err(ArchiveError::InvalidSetting { key: "backup.jurisdiction", problem }.into());
    }
    let schedule = Schedule {
        snapshot_seconds: config.cluster.backup.snapshot_minutes * 60,
        retention_seconds: config.cluster.backup.retention_days * 86_400,
    };
    let (sender, progress) = watch::channel(BackupProgress::default());
    let publish = move |progress: Progress| {
        let Progress { is_uploader, snapshot_time, complete_until, last_error } = progress;
        let last_error = last_error.map(|error| error.to_string());
        sender.send_replace(BackupProgress {
            is_uploader,
            snapshot_time,
            complete_until,
            last_error,
        });
    };
    let roads = &config.node.measured_ways;
    Uploader::new(Arc::clone(&archive), replica.clone(), Handle::current(), schedule, publish)
        .with_road_table((!roads.as_os_str().is_empty()).then(|| roads.clone()))
        .start()
        .map_err(StartError::ThreadSpawnFailed)?;
    let backup_listing = Some(Arc::new(ArchiveListing(archive)) as Arc<dyn BackupListing>);
    Ok(gateway::Settings { backup: Some(progress), backup_listing, ..settings })
}

/// Saves the backup's table of road times beside the data directory, unless `measured_ways` already
/// names that table. Returns what the operator must do about it. A failure does not stop a restore,
/// because the cluster can estimate travel times meanwhile.
#[must_use]
pub fn restore_road_table(config: &Configuration) -> Option<Texts<String>> {
    match save_road_table(config) {
        Ok(file) => file.map(|file| {
            t!("backup-roads-restored", file = file.display(), name = config.cluster.name)
        }),
        Err(error) => Some(t!("backup-roads-not-restored", problem = error.to_string())),
    }
}

fn save_road_table(config: &Configuration) -> Result<Option<PathBuf>, ArchiveError> {
    let Some(archive) = open(config)? else { return Ok(None) };
    let Some(table) = archive.with_read_retries().road_table()? else { return Ok(None) };
    if fs::read(&config.node.measured_ways).is_ok_and(|configured| configured == table) {
        return Ok(None);
    }

    let file = config.node.data.with_file_name("restored-roads.csv");
    let file = std::path::absolute(&file).unwrap_or(file);
    let unwritable = |error| ArchiveError::Local(format!("{}: {error}", file.display()));
    fs::write(&file, table).map_err(unwritable)?;
    Ok(Some(file))
}

/// Lists the snapshots at the configured destination, newest first, without a running node.
///
/// # Errors
/// If no destination is configured, or it cannot be read.
pub fn list(config: &Configuration) -> Result<Vec<v1::Backup>, StartError> {
    Ok(list_snapshots(&open_required(config)?)?)
}

fn list_snapshots(archive: &Archive) -> Result<Vec<v1::Backup>, ArchiveError> {
    let message = |name: &SnapshotName| v1::Backup {
        name: name.path(),
        create_time: api::time::timestamp(Moment::from_micros(name.taken_micros)),
        incarnation: name.incarnation,
        revision: name.revision,
        size_bytes: name.bytes,
    };
    Ok(archive.snapshots()?.iter().rev().map(message).collect())
}

#[derive(Debug)]
struct ArchiveListing(Arc<Archive>);

impl BackupListing for ArchiveListing {
    fn list(&self) -> Result<Vec<v1::Backup>, String> {
        list_snapshots(&self.0).map_err(|error| error.to_string())
    }

    fn check_writable(&self, name: &str) -> Result<(), String> {
        self.0.check_writable(name).map_err(|error| error.to_string())
    }
}
