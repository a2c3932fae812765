//! Integrity checks of a node's state in memory and on disk.

use crate::checkpoint;
use crate::raft::checkpoint_worker;
use crate::raft::snapshot::CheckpointMetaMessage;
use ledger::model::Revision;
use ledger::{Digest, View};
use std::sync::{Arc, Mutex, PoisonError};
use store::StoreError;
use store::checkpoint::{Checkpoint, CheckpointReader};
use store::journal::JournalReader;
use store::log::LogReader;

/// Readers of this node's data on disk.
#[derive(Clone)]
pub(crate) struct StoreReaders {
    pub checkpoints: CheckpointReader,
    pub journal: JournalReader,
    pub log: LogReader,
    /// The corruption that the last check found in the journal.
    journal_damage: Arc<Mutex<Option<String>>>,
}

/// The result of an integrity check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IntegrityReport {
    /// The revision of the state in memory.
    pub revision: Revision,
    /// The state's incrementally maintained digest.
    pub digest: Digest,
    /// The digest recomputed from every record.
    pub recomputed_digest: Digest,
    /// The number of checkpoint bytes that were verified.
    pub checkpoint_bytes: u64,
    /// The last journal revision that was verified, or 0 if there is no journal.
    pub journal_revision: Revision,
    /// The corruption found on disk and its location, if any. A running node replaces a corrupt
    /// checkpoint by itself.
    pub corruption: Option<String>,
}

impl IntegrityReport {
    /// Checks the newest checkpoint of a backup: reads every byte, and restores the state from it.
    /// Returns `None` if there is no checkpoint.
    #[must_use]
    pub fn check_newest_checkpoint(reader: &CheckpointReader) -> Option<Self> {
        let newest = reader.latest()?;
        let mut report = Self::default();
        let read = report.check_backup(reader, &newest);
        report.corruption = read.err();
        Some(report)
    }

    fn check_backup(
        &mut self,
        reader: &CheckpointReader,
        newest: &Arc<Checkpoint>,
    ) -> Result<(), String> {
        let metadata = CheckpointMetaMessage::from_checkpoint(newest)?;
        let ledger_meta = checkpoint::read_checkpoint_meta(&metadata.ledger)
            .map_err(|error| error.to_string())?;
        self.revision = ledger_meta.revision;
        self.digest = ledger_meta.digest;
        self.checkpoint_bytes = reader.verify().map_err(|error| error.describe())?;
        let ledger = checkpoint_worker::restore(reader, &metadata, newest);
        self.recomputed_digest = ledger.map_err(|error| error.to_string())?.recomputed_digest();
        Ok(())
    }

    /// Returns whether the check found no problem.
    #[must_use]
    pub fn is_intact(&self) -> bool {
        self.digest == self.recomputed_digest && self.corruption.is_none()
    }
}

impl StoreReaders {
    pub fn new(checkpoints: CheckpointReader, journal: JournalReader, log: LogReader) -> Self {
        Self { checkpoints, journal, log, journal_damage: Arc::default() }
    }

    /// Describes the corruption that the last check found in the journal.
    pub fn journal_damage(&self) -> Option<String> {
        self.journal_damage.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Checks every record in memory, and every byte of the checkpoints and the journal. Blocks
    /// while it reads the disk.
    pub fn check(&self, view: &View) -> IntegrityReport {
        let mut report = IntegrityReport {
            revision: view.revision(),
            digest: view.digest(),
            recomputed_digest: view.recomputed_digest(),
            ..IntegrityReport::default()
        };
        match self.checkpoints.verify() {
            Ok(bytes) => report.checkpoint_bytes = bytes,
            Err(error) => {
                let damage = error.describe();
                report.corruption = Some(format!("{damage}: the node writes a new checkpoint"));
            }
        }

        let journal = self.journal.verify();
        match &journal {
            Ok(end) => report.journal_revision = Revision(end.revision),
            Err(error) => report.corruption = Some(error.to_string()),
        }
        let is_corrupt = |error: &StoreError| matches!(error, StoreError::Corrupt { .. });
        let damage = journal.err().filter(is_corrupt).map(|error| error.describe());
        *self.journal_damage.lock().unwrap_or_else(PoisonError::into_inner) = damage;
        report
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::SyntheticCountry;
    use prost::Message;
    use store::checkpoint::Checkpoints;
    use store::disk::{Disk, MemoryDisk};
    use store::journal::{Journal, JournalOptions};
    use store::log::{Log, LogOptions};

    /// A backup either restores the state or is reported as corrupt.
    #[test]
    fn backup_check_restores_state_and_detects_corruption() {
        let disk = MemoryDisk::new(1);
        let mut backup = Checkpoints::open(Arc::new(disk.clone()), "copy").unwrap();
        assert_eq!(IntegrityReport::check_newest_checkpoint(&backup.reader()), None);
        let country = SyntheticCountry::new(3);
        let mut writer = backup.begin_checkpoint().unwrap();
        let add = |name: &str, bytes: &[u8]| writer.add(name, bytes).map(drop);
        let ledger_meta = checkpoint::write(&country.ledger, add).unwrap();
        let metadata = CheckpointMetaMessage {
            ledger: ledger_meta.into(),
            ..CheckpointMetaMessage::default()
        };
        writer.finish(&metadata.encode_to_vec()).unwrap();
        let check = || IntegrityReport::check_newest_checkpoint(&backup.reader()).unwrap();
        assert!(check().is_intact(), "{:?}", check());
        let revision = country.ledger.revision();
        let digest = country.ledger.digest();
        assert_eq!((check().revision, check().recomputed_digest), (revision, digest));
        let pack = "copy/00000001.pack";
        disk.corrupt(pack, disk.size(pack).unwrap() / 2, 4).unwrap();
        let corruption = check().corruption.unwrap_or_default();
        assert!(corruption.contains(pack), "{corruption}");
        assert!(
            !corruption.contains("node"),
            "a backup's error must not mention a node: {corruption}"
        );
    }

    /// A flipped bit is detected in a checkpoint as well as in the journal, and the report names
    /// the corrupt file.
    #[test]
    fn corruption_is_reported_with_its_file() {
        for file in ["checkpoints/00000001.pack", "journal/00000001.seg"] {
            let disk = MemoryDisk::new(1);
            let shared: Arc<dyn Disk> = Arc::new(disk.clone());
            let mut checkpoints = Checkpoints::open(shared.clone(), "checkpoints").unwrap();
            let mut writer = checkpoints.begin_checkpoint().unwrap();
            writer.add("a", &[7; 500]).unwrap();
            writer.finish(b"").unwrap();
            let log = Log::open(shared.clone(), "log", &LogOptions::default()).unwrap().reader();
            let mut journal = Journal::open(shared, "journal", &JournalOptions::default()).unwrap();
            journal.append(1, 3, &[8; 500]).unwrap();
            journal.sync().unwrap();
            let readers = StoreReaders::new(checkpoints.reader(), journal.reader(), log);
            let report = readers.check(&View::new(1));
            assert!(report.is_intact(), "{report:?}");
            assert_eq!((report.checkpoint_bytes, report.journal_revision), (500, Revision(3)));
            disk.corrupt(file, disk.size(file).unwrap() / 2, 4).unwrap();
            let report = readers.check(&View::new(1));
            assert!(
                report.corruption.as_ref().is_some_and(|corruption| corruption.contains(file)),
                "{report:?}"
            );
            let found = [readers.checkpoints.damage(), readers.journal_damage()];
            assert_eq!(
                found.map(|it| it.is_some()),
                [file.ends_with("pack"), file.ends_with("seg")]
            );
        }
    }
}
