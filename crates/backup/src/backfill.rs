//! Downloads the journal that a restore left at the destination, newest part first, while the node
//! serves. Every node does so for itself, and its journal's start records the progress.

use crate::archive::{Archive, transfer_in_parallel};
use crate::error::ArchiveError;
use crate::limits::{BACKFILL_OBJECTS_MAX, BACKFILL_POLL_INTERVAL, DESTINATION_CHECK_INTERVAL};
use crate::objects::{ChainPosition, JournalName, JournalObject, ObjectName, trace_chain_back};
use i18n::t;
use replica::history::JournalSummary;
use replica::{Replica, Role};
use std::sync::Arc;
use std::{io, thread};
use store::journal::JournalEnd;

/// The task's name in the cluster's status.
const TASK_NAME: &str = "history-download";

/// Completes a restored node's journal.
pub struct Backfill {
    /// The node's replica.
    pub replica: Replica,
    /// The continuous backup, if one is configured.
    pub archive: Option<Arc<Archive>>,
    /// Whether the operator has given up the history that has not arrived.
    pub is_abandoned: bool,
}

impl Backfill {
    /// Starts the thread, which ends when the replica stops.
    ///
    /// # Errors
    /// If the thread cannot be started.
    pub fn start(self) -> io::Result<()> {
        thread::Builder::new().name("backup-history".into()).spawn(move || self.run()).map(drop)
    }

    fn run(&self) {
        let failures = self.replica.failures();
        let mut delay = BACKFILL_POLL_INTERVAL;
        while self.replica.status().role != Role::Stopped {
            delay = (delay * 2).min(DESTINATION_CHECK_INTERVAL);
            match failures.catch_panic(TASK_NAME, String::new, || self.complete()) {
                Some(Ok(())) => delay = BACKFILL_POLL_INTERVAL,
                Some(Err(error)) => failures.record(TASK_NAME, "", &error),
                None => {}
            }
            thread::sleep(delay);
        }
    }

    /// Downloads whatever the journal still awaits. What arrived before an error is kept.
    pub(crate) fn complete(&self) -> Result<(), ArchiveError> {
        let journal = self.replica.journal_reader();
        let start = journal.beginning();
        if !start.is_backfilling() {
            return Ok(());
        }
        let through = start.base.revision;
        if self.is_abandoned {
            tracing::warn!(through, "backup: abandon_history is set; giving up the old journal");
            return self.end();
        }
        let archive = self.archive.as_deref().ok_or_else(|| ArchiveError::InvalidSetting {
            key: "backup.to",
            problem: t!("backup-not-configured").into(),
        })?;
        tracing::info!(through, "backup: downloading the old journal");
        let (oldest, names) = trace_chain_back(&archive.list::<JournalName>()?, start.base.into());
        for group in names.rchunks(BACKFILL_OBJECTS_MAX) {
            self.download_segment(archive, group)?;
        }
        if oldest.revision > 0 {
            self.check_expired(archive, oldest.revision)?;
            self.end()?;
        }
        tracing::info!("backup: the old journal has arrived");
        Ok(())
    }

    /// Adds consecutive objects to the journal, or those after the newest one that fails.
    fn download_segment(
        &self,
        archive: &Archive,
        names: &[JournalName],
    ) -> Result<(), ArchiveError> {
        let mut objects = Vec::new();
        let mut result = Ok(());
        for (name, object) in transfer_in_parallel(names, |name| archive.get::<JournalObject>(name))
        {
            match object {
                Ok(object) => objects.push((name, object)),
                Err(error) => {
                    objects.clear();
                    result = Err(error);
                }
            }
        }
        let Some((name, oldest)) = objects.first() else { return result };
        let note = oldest.summary_before.clone();
        let summary = JournalSummary::decode(&note);
        let base = summary.ok_or_else(|| ArchiveError::Corrupt(name.path()))?.end();
        let batches: Vec<_> = objects
            .iter()
            .flat_map(|(_, object)| &object.batches)
            .map(|batch| (batch.first, batch.last, &batch.payload[..]))
            .collect();
        let reserve = self.replica.backfill_reserve_bytes();
        let step = self.replica.journal_reader().prepare_backfill(base, note, &batches, reserve)?;
        self.replica.commit_backfill(step).map_err(ArchiveError::Local)?;
        result
    }

    /// Checks that the journal up to `revision` expired, and was not lost. The marker may be later
    /// than that revision, if more has expired since it was downloaded.
    fn check_expired(&self, archive: &Archive, revision: u64) -> Result<(), ArchiveError> {
        let journal = self.replica.journal_reader();
        let is_on_chain = |marker: &ChainPosition| {
            let revision = marker.revision;
            let head = journal.head_at(revision);
            head.is_some_and(|head| ChainPosition::from(JournalEnd { revision, head }) == *marker)
        };
        match archive.list::<ChainPosition>()?.into_iter().find(is_on_chain) {
            Some(marker) => archive.get_bytes(&marker).map(drop),
            None => Err(ArchiveError::Missing(JournalName::describe_range(revision))),
        }
    }

    fn end(&self) -> Result<(), ArchiveError> {
        let step = self.replica.journal_reader().prepare_backfill_end();
        self.replica.commit_backfill(step).map_err(ArchiveError::Local)
    }
}
