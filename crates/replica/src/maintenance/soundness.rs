//! Integrity checks of a node's state in memory and on disk.

use crate::checkpoint;
use crate::raft::checkpoint_worker;
use crate::raft::snapshot::AboutWord;
use ledger::model::Revision;
use ledger::{Digest, View};
use store::StoreError;
use store::checkpoint::{Checkpoint, CheckpointReader};
use store::journal::JournalReader;

/// Readers of this node's long-lived data on disk.
#[derive(Clone)]
pub(crate) struct Kept {
    pub checkpoints: CheckpointReader,
    pub journal: JournalReader,
}

/// The result of an integrity check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Soundness {
    /// The revision of the state in memory.
    pub revision: Revision,
    /// The state's incrementally maintained digest.
    pub digest: Digest,
    /// The digest recomputed from every record.
    pub recomputed: Digest,
    /// The number of checkpoint bytes that were verified.
    pub checkpoint_bytes: u64,
    /// The last journal revision that was verified, or 0 if there is no journal.
    pub journal_revision: Revision,
    /// The corruption found on disk and its location, if any. A node with corruption must be
    /// replaced.
    pub damage: Option<String>,
}

impl Soundness {
    /// Checks the newest checkpoint of a backup: reads every byte, and restores the state from it.
    /// Returns `None` if there is no checkpoint.
    #[must_use]
    pub fn of_checkpoints(reader: &CheckpointReader) -> Option<Self> {
        let newest = reader.latest()?;
        let mut found = Self::default();
        let read = found.read_apart(reader, &newest);
        found.damage = read.err();
        Some(found)
    }

    fn read_apart(&mut self, reader: &CheckpointReader, newest: &Checkpoint) -> Result<(), String> {
        let about = AboutWord::of(newest)?;
        let numbers = checkpoint::meta(&about.ledger).map_err(|error| error.to_string())?;
        (self.revision, self.digest) = (numbers.revision, numbers.digest);
        self.checkpoint_bytes = reader.verify().map_err(|error| error.finding())?;
        let ledger = checkpoint_worker::restore(reader, &about, &newest.chunks);
        self.recomputed = ledger.map_err(|error| error.to_string())?.recomputed_digest();
        Ok(())
    }

    /// Returns whether the check found no problem.
    #[must_use]
    pub fn is_sound(&self) -> bool {
        self.digest == self.recomputed && self.damage.is_none()
    }
}

impl Kept {
    /// Checks every record in memory, and every byte of the checkpoints and the journal. Blocks
    /// while it reads the disk.
    pub fn look(&self, view: &View) -> Soundness {
        let mut found = Soundness {
            revision: view.revision(),
            digest: view.digest(),
            recomputed: view.recomputed_digest(),
            ..Soundness::default()
        };
        let read = self.read(&mut found);
        found.damage = read.err().map(|error| error.to_string());
        found
    }

    fn read(&self, found: &mut Soundness) -> Result<(), StoreError> {
        found.checkpoint_bytes = self.checkpoints.verify()?;
        found.journal_revision = Revision(self.journal.verify()?.revision);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::Nation;
    use prost::Message;
    use std::sync::Arc;
    use store::checkpoint::Checkpoints;
    use store::disk::{Disk, MemoryDisk};
    use store::journal::{Journal, JournalOptions};

    /// A backup either restores the state or is reported as corrupt.
    #[test]
    fn backup_check_restores_state_and_detects_corruption() {
        let disk = MemoryDisk::new(1);
        let mut copy = Checkpoints::open(Arc::new(disk.clone()), "copy").unwrap();
        assert_eq!(Soundness::of_checkpoints(&copy.reader()), None);
        let nation = Nation::new(3);
        let mut writer = copy.write().unwrap();
        let add = |name: &str, bytes: &[u8]| writer.add(name, bytes).map(drop);
        let numbers = checkpoint::write(&nation.ledger, add).unwrap();
        let about = AboutWord { ledger: numbers.into(), ..AboutWord::default() };
        writer.finish(&about.encode_to_vec()).unwrap();
        let look = || Soundness::of_checkpoints(&copy.reader()).unwrap();
        assert!(look().is_sound(), "{:?}", look());
        let (revision, digest) = (nation.ledger.revision(), nation.ledger.digest());
        assert_eq!((look().revision, look().recomputed), (revision, digest));
        let pack = "copy/00000001.pack";
        disk.corrupt(pack, disk.size(pack).unwrap() / 2, 4).unwrap();
        let damage = look().damage.unwrap_or_default();
        assert!(damage.contains(pack), "{damage}");
        assert!(!damage.contains("node"), "a backup's error must not mention a node: {damage}");
    }

    /// A flipped bit is detected in either store, and its file is named.
    #[test]
    fn corruption_is_reported_with_its_file() {
        for file in ["checkpoints/00000001.pack", "journal/00000001.seg"] {
            let disk = MemoryDisk::new(1);
            let shared: Arc<dyn Disk> = Arc::new(disk.clone());
            let mut checkpoints = Checkpoints::open(shared.clone(), "checkpoints").unwrap();
            let mut writer = checkpoints.write().unwrap();
            writer.add("a", &[7; 500]).unwrap();
            writer.finish(b"").unwrap();
            let mut journal = Journal::open(shared, "journal", &JournalOptions::default()).unwrap();
            journal.append(1, 3, &[8; 500]).unwrap();
            journal.sync().unwrap();
            let kept = Kept { checkpoints: checkpoints.reader(), journal: journal.reader() };
            let found = kept.look(&View::new(1));
            assert!(found.is_sound(), "{found:?}");
            assert_eq!((found.checkpoint_bytes, found.journal_revision), (500, Revision(3)));
            disk.corrupt(file, disk.size(file).unwrap() / 2, 4).unwrap();
            let found = kept.look(&View::new(1));
            assert!(found.damage.as_ref().is_some_and(|damage| damage.contains(file)), "{found:?}");
        }
    }
}
