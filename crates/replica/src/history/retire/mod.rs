//! Taking out of the index what the journal is about to lose, so that nothing outlives its time
//! there; the journal's segment goes once nothing of it is left, and where the tree stood at its
//! end goes into the journal's note.

use super::Follower;
use super::error::HistoryError;
use super::follower::{keys, placed};
use super::stump::Stump;
use super::tree::Tree;
use crate::codec::decode_events;
use ledger::model::{Moment, Revision};
use store::index::Change;
use store::journal::{Batch, JournalReader};

/// What has to be kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retention {
    /// Everything from this moment of the log on.
    pub from: Moment,
    /// Everything behind this revision, whatever its moment: the newest durable checkpoint's, since
    /// a restart writes the journal anew from there.
    pub behind: Revision,
}

/// What one step of retiring did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Retired {
    /// Nothing is old enough, or the index has not come so far.
    Nothing,
    /// Some of the oldest segment was taken out; so many events and entries.
    Part(usize),
    /// Nothing is left of the segment that ends at this revision: the journal may lose it.
    Segment {
        /// Its last revision.
        through: Revision,
        /// What the journal has to note.
        note: Vec<u8>,
    },
}

impl Follower {
    /// Takes some of the journal's oldest segment out of the index, if all of it is older than what
    /// has to be kept.
    ///
    /// # Errors
    /// When the journal cannot be read or the index cannot be worked on; the next step tries again.
    pub fn retire(
        &mut self,
        journal: &JournalReader,
        kept: &Retention,
    ) -> Result<Retired, HistoryError> {
        let index = self.history.index();
        let index = index.as_deref().ok_or(HistoryError::NotReady)?;
        let mark = index.mark()?;
        let Some(segment) = journal.sealed().into_iter().next() else {
            return Ok(Retired::Nothing);
        };
        if segment.last > kept.behind.0 || segment.last > mark.revision {
            return Ok(Retired::Nothing);
        }
        let mut stump = Stump::read(index)?;
        if stump.mark.revision < segment.last {
            let tree = Tree::of(index)?.ok_or(HistoryError::NotReady)?;
            let newest = tree.leaf_of(Revision(segment.last))?;
            if newest.is_none_or(|leaf| leaf.moment >= kept.from) {
                return Ok(Retired::Nothing);
            }
        }
        let (mut changes, mut count) = (Vec::new(), 0);
        for batch in journal.read_from(stump.mark.revision + 1) {
            if stump.mark.revision >= segment.last || count >= self.pace.events_per_step {
                break;
            }
            count += stump.bury(&batch?, &mut changes)?;
        }
        if count > 0 {
            changes.push(stump.change());
            index.apply_batch(&changes, mark)?;
            return Ok(Retired::Part(count));
        }
        if stump.mark.revision != segment.last {
            return Ok(Retired::Nothing);
        }
        // What the journal loses can be taken out of the index only as long as it is there.
        index.flush()?;
        Ok(Retired::Segment { through: Revision(segment.last), note: stump.encode() })
    }
}

impl Stump {
    /// Takes in the batch that follows, whose rows are to go; says how much work that is.
    fn bury(&mut self, batch: &Batch, changes: &mut Vec<Change>) -> Result<usize, HistoryError> {
        let (first, revision) = (batch.first, self.mark.revision);
        if first != revision + 1 {
            return Err(HistoryError::JournalBegins { first, revision });
        }
        let events = decode_events(&batch.payload)
            .map_err(|source| HistoryError::Unreadable { revision: first, source })?;
        for (event, place) in placed(&events) {
            changes.extend(keys(event, place).map(|(key, _)| Change::Remove { key }));
        }
        let leaf = super::key::leaf(self.frontier.size());
        changes.push(Change::Remove { key: leaf });
        self.frontier.push(audit::leaf(batch.first, batch.last, &batch.head), |_| {});
        self.mark.revision = batch.last;
        self.mark.head = batch.head;
        self.events += events.len() as u64;
        self.moment = events.last().map_or(self.moment, |event| event.moment);
        Ok(events.len() + 1)
    }
}

#[cfg(test)]
mod tests;
