//! Writes the data directory of the first node of a restored cluster. Each restore starts a new
//! incarnation of the cluster.

use super::{Recovery, RecoveryReport, numbers};
use crate::history::empty_tree_summary;
use crate::member::NodeId;
use crate::raft::messages::{
    LogIdMessage, LogPositionMessage, MemberRecordMessage, MembershipMessage, VotersMessage,
    encode_store_id,
};
use crate::raft::snapshot::CheckpointMetaMessage;
use crate::{checkpoint, codec};
use ledger::Ledger;
use ledger::model::{Moment, Restoration};
use prost::Message;
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::Checkpoints;
use store::disk::Disk;
use store::journal::{Journal, JournalEnd, JournalOptions, JournalReader, JournalStart};

/// The parameters for creating the first node of a restored cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bootstrap {
    /// The node's ID.
    pub node: NodeId,
    /// The address at which peers reach the node.
    pub address: String,
    /// The ID of the node's new store.
    pub store_id: u128,
    /// The new incarnation, which must be greater than that of every backup and data directory
    /// being restored from.
    pub incarnation: u64,
    /// The current time.
    pub now: Moment,
}

impl Recovery {
    /// Wraps a generated ledger, from which a benchmark's cluster can start. It has no journal.
    #[must_use]
    pub fn from_ledger(ledger: Ledger) -> Self {
        let base = JournalEnd { revision: ledger.revision().0, head: ledger.journal().head };
        Self {
            last_log_id: None,
            pages: Vec::new(),
            history: None,
            journal_base: base,
            journal_note: empty_tree_summary(base, ledger.journal().events, ledger.moment()),
            rollback: None,
            booking_events: Vec::new(),
            unreplayed: Vec::new(),
            report: RecoveryReport::default(),
            ledger,
        }
    }

    /// Returns the first revision and ID number that `incarnation` would issue if the cluster were
    /// restored at `now`.
    #[must_use]
    pub fn first_number(&self, incarnation: u64, now: Moment) -> u64 {
        let first_after = |ledger| numbers::first_number(ledger, incarnation, now);
        first_after(&self.ledger).max(first_after(self.latest_ledger()))
    }

    /// Returns the newest ledger state that was recovered. In a restore to an earlier time, this is
    /// later than the state being restored.
    fn latest_ledger(&self) -> &Ledger {
        self.rollback.as_ref().map_or(&self.ledger, |rollback| &rollback.latest)
    }

    /// Writes the data with which the first node starts as a single-node cluster. Other nodes join
    /// it with empty disks.
    ///
    /// # Errors
    /// Fails on a disk error. The data written so far is then unusable.
    ///
    /// # Panics
    /// Panics unless the incarnation is greater than that of every source.
    pub fn bootstrap(
        mut self,
        disk: &Arc<dyn Disk>,
        bootstrap: &Bootstrap,
    ) -> Result<Restoration, StoreError> {
        let mut journal = Journal::open(disk.clone(), "journal", &JournalOptions::default())?;
        self.write_journal(&mut journal)?;
        for page in &self.pages {
            journal.append(page.first, page.last, &page.payload)?;
        }
        let last = self.latest_ledger().revision().0;
        let events = self.latest_ledger().journal().events;
        let Bootstrap { incarnation, now, .. } = *bootstrap;
        let first = self.first_number(incarnation, now);
        numbers::begin_incarnation(&mut self.ledger, incarnation, first, now);
        self.ledger.adopt_newest_level();
        // Append one batch without events that covers all revisions between the recovered state and
        // the new incarnation's first revision. The hash chain thus continues, and no lost revision
        // number is used again.
        let head = journal.append(last + 1, first - 1, &codec::encode_events(&[]))?;
        self.ledger.set_journal_head(ledger::Journal { events, head });
        let mut ledger = self.ledger.clone();
        let (_, pages) = self.repeat_later_changes(&mut ledger);
        for page in pages {
            journal.append(page.first, page.last, &page.payload)?;
        }
        self.ledger = ledger;
        journal.sync()?;
        self.write_checkpoint(disk, bootstrap)?;
        let restoration = self.ledger.restorations().last().copied();
        Ok(restoration.unwrap_or_else(|| unreachable!("a restoration was just recorded")))
    }

    /// Fills the new `journal` with the surviving batches up to the checkpoint that recovery
    /// started from. If they did not survive, makes `journal` start at that checkpoint.
    fn write_journal(&self, journal: &mut Journal) -> Result<(), StoreError> {
        if let Some(history) = &self.history {
            match copy_journal(history, self.journal_base.revision, journal) {
                Err(error @ StoreError::Corrupt { .. }) => {
                    tracing::warn!(
                        %error, "restore: the earlier journal is corrupt and is left out"
                    );
                }
                copied => return copied,
            }
        }
        if self.journal_base.revision == 0 {
            return Ok(());
        }
        let base = self.journal_base;
        let note = self.journal_note.clone();
        journal.reset_to(JournalStart { segment: 1, base, previous_digest: [0; 32], note })
    }

    fn write_checkpoint(&self, disk: &Arc<dyn Disk>, to: &Bootstrap) -> Result<(), StoreError> {
        let index = self.last_log_id.map_or(1, |last| last.index.max(1));
        // Record the checkpoint as belonging to raft term 0. No term is lower, so the restored
        // cluster must elect its own leader.
        let last = Some(LogIdMessage { term: 0, node: 0, index });
        let id = to.node.0;
        let store = encode_store_id(to.store_id);
        let membership = MembershipMessage {
            voters: vec![VotersMessage { ids: vec![id] }],
            members: vec![MemberRecordMessage {
                id,
                address: to.address.clone(),
                store,
                ..MemberRecordMessage::default()
            }],
        };
        let position =
            LogPositionMessage { last, membership_at: last, membership: Some(membership) };
        let mut checkpoints = Checkpoints::open(disk.clone(), "checkpoints")?;
        let mut writer = checkpoints.begin_checkpoint()?;
        let ledger_meta = checkpoint::save(&self.ledger, &mut writer)?;
        let metadata = CheckpointMetaMessage {
            position: Some(position),
            ledger: ledger_meta.into(),
            ..CheckpointMetaMessage::default()
        };
        writer.finish(&metadata.encode_to_vec())?;
        Ok(())
    }
}

/// Copies a journal up to a revision, verifying its chain.
fn copy_journal(from: &JournalReader, through: u64, to: &mut Journal) -> Result<(), StoreError> {
    let mut beginning = (*from.beginning()).clone();
    if beginning.base.revision > 0 {
        if beginning.note.is_empty() {
            beginning.note = empty_tree_summary(beginning.base, 0, Moment::ZERO);
        }
        to.reset_to(beginning)?;
    }
    let next = to.end().revision + 1;
    for batch in from.read_from(next) {
        let batch = batch?;
        if batch.last > through {
            break;
        }
        let head = to.append(batch.first, batch.last, &batch.payload)?;
        if head != batch.head {
            let file = String::from("journal");
            let offset = 0;
            let reason = "a batch's hash does not continue the chain";
            return Err(StoreError::Corrupt { file, offset, reason });
        }
    }
    Ok(())
}
