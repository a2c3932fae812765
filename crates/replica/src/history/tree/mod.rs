//! The Merkle tree over the journal's batches, kept in the index: one row for each leaf, with the
//! subtrees it completes, and one for where the tree stands. In memory there is a frontier alone,
//! and with the index the tree is rebuilt from the journal.

use super::error::HistoryError;
use super::stump::Stump;
use super::{History, key};
use audit::{Consistency, Frontier, Hash, Inclusion, Nodes};
use ledger::model::{Moment, Revision};
use store::index::{Change, Index, IndexError, Mark};
use store::journal::Batch;

/// A batch as a leaf.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leaf {
    /// Its place, from 0.
    pub number: u64,
    /// Its first revision.
    pub first: Revision,
    /// Its last revision.
    pub last: Revision,
    /// The head of the chain after it.
    pub head: Hash,
    /// Events in all batches up to it.
    pub events: u64,
    /// The moment of the last of them.
    pub moment: Moment,
    /// The subtrees it completes, itself first.
    completed: Vec<Hash>,
}

/// Where the journal stands behind a batch: what a node signs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    /// The last revision.
    pub revision: Revision,
    /// Batches so far.
    pub batches: u64,
    /// Events so far.
    pub events: u64,
    /// The moment of the last one.
    pub moment: Moment,
    /// The head of the chain.
    pub chain: Hash,
    /// The tree's root.
    pub root: Hash,
}

impl Leaf {
    const FIXED_BYTES: usize = 64;

    fn encode(&self) -> Vec<u8> {
        let mut value = Vec::with_capacity(Self::FIXED_BYTES + 32 * self.completed.len());
        for number in [self.first.0, self.last.0, self.events, self.moment.micros()] {
            value.extend(number.to_be_bytes());
        }
        value.extend(self.head);
        self.completed.iter().for_each(|hash| value.extend(hash));
        value
    }

    fn decode(number: u64, value: &[u8]) -> Option<Self> {
        let (fixed, completed) = value.split_first_chunk::<{ Self::FIXED_BYTES }>()?;
        let (numbers, head) = fixed.split_at(32);
        let at = |place: usize| Some(u64::from_be_bytes(*numbers.get(8 * place..)?.first_chunk()?));
        let completed = hashes(completed)?;
        (completed.len() == number.trailing_ones() as usize + 1).then_some(())?;
        Some(Self {
            number,
            first: Revision(at(0)?),
            last: Revision(at(1)?),
            head: head.try_into().ok()?,
            events: at(2)?,
            moment: Moment::from_micros(at(3)?),
            completed,
        })
    }
}

fn hashes(bytes: &[u8]) -> Option<Vec<Hash>> {
    let (hashes, rest) = bytes.as_chunks();
    rest.is_empty().then(|| hashes.to_vec())
}

/// Where the tree stands, while a step of the follower adds to it.
pub(super) struct Trunk {
    frontier: Frontier,
    events: u64,
    moment: Moment,
}

impl Trunk {
    /// The tree of an index; nothing when it has none for where it stands, as those of earlier
    /// versions do.
    pub fn read(index: &dyn Index, mark: Mark) -> Result<Option<Self>, IndexError> {
        if mark == Mark::GENESIS {
            let (frontier, events, moment) = (Frontier::default(), 0, Moment::ZERO);
            return Ok(Some(Self { frontier, events, moment }));
        }
        Ok(index.value(&key::tree())?.and_then(|value| Self::decode(&value)))
    }

    fn decode(value: &[u8]) -> Option<Self> {
        let (numbers, peaks) = value.split_first_chunk::<24>()?;
        let at = |place: usize| Some(u64::from_be_bytes(*numbers[8 * place..].first_chunk()?));
        let frontier = Frontier::new(at(0)?, hashes(peaks)?)?;
        Some(Self { frontier, events: at(1)?, moment: Moment::from_micros(at(2)?) })
    }

    /// The tree from its foot on.
    pub fn on(stump: &Stump) -> Self {
        let Stump { frontier, events, moment, .. } = stump.clone();
        Self { frontier, events, moment }
    }

    /// The row that tells where the tree stands.
    pub fn change(&self) -> Change {
        let numbers = [self.frontier.size(), self.events, self.moment.micros()];
        let mut value: Vec<u8> = numbers.iter().flat_map(|number| number.to_be_bytes()).collect();
        self.frontier.peaks().iter().for_each(|peak| value.extend(peak));
        Change::Put { key: key::tree(), value }
    }

    /// Adds a batch, whose row this is.
    pub fn grow(&mut self, batch: &Batch, events: u64, moment: Option<Moment>) -> Change {
        self.events += events;
        self.moment = moment.unwrap_or(self.moment);
        let number = self.frontier.size();
        let mut completed = Vec::with_capacity(2);
        let leaf = audit::leaf(batch.first, batch.last, &batch.head);
        self.frontier.push(leaf, |hash| completed.push(*hash));
        let leaf = Leaf {
            number,
            first: Revision(batch.first),
            last: Revision(batch.last),
            head: batch.head,
            events: self.events,
            moment: self.moment,
            completed,
        };
        Change::Put { key: key::leaf(number), value: leaf.encode() }
    }
}

/// The tree as it is read: all answers of one are of one index.
pub struct Tree<'a> {
    index: &'a dyn Index,
    size: u64,
    stump: Stump,
}

impl History {
    /// Reads the tree, as far as the index has come.
    ///
    /// # Errors
    /// When there is no index at the moment or it cannot be read: then the follower's next step
    /// throws it away.
    pub fn tree<T>(
        &self,
        read: impl FnOnce(&Tree<'_>) -> Result<T, HistoryError>,
    ) -> Result<T, HistoryError> {
        let index = self.index();
        let index = index.as_deref().ok_or(HistoryError::NotReady)?;
        let tree = Tree::of(index).and_then(|tree| tree.ok_or(HistoryError::NotReady));
        self.judge(tree.and_then(|tree| read(&tree)))
    }
}

impl<'a> Tree<'a> {
    /// The tree of an index; nothing when it has none.
    pub(super) fn of(index: &'a dyn Index) -> Result<Option<Self>, HistoryError> {
        let trunk = Trunk::read(index, index.mark()?)?;
        let stump = Stump::read(index)?;
        Ok(trunk.map(|trunk| Self { index, size: trunk.frontier.size(), stump }))
    }

    /// The first revision that it knows of: what is before was removed from the journal.
    #[must_use]
    pub const fn first(&self) -> Revision {
        self.stump.first()
    }

    fn removed(&self) -> HistoryError {
        HistoryError::Removed { first: self.first().0 }
    }

    /// How many leaves there are, with those that were removed.
    #[must_use]
    pub const fn size(&self) -> u64 {
        self.size
    }

    /// The leaf of this number; nothing when there are not so many.
    ///
    /// # Errors
    /// When it was removed, or the index cannot be read.
    pub fn leaf(&self, number: u64) -> Result<Option<Leaf>, HistoryError> {
        if number >= self.size {
            return Ok(None);
        }
        if number < self.stump.frontier.size() {
            return Err(self.removed());
        }
        let value = self.index.value(&key::leaf(number))?;
        if value.is_none() && number < Stump::read(self.index)?.frontier.size() {
            // It was taken out since this reading began.
            return Err(self.removed());
        }
        let leaf = value.and_then(|value| Leaf::decode(number, &value));
        let unusable = || IndexError::Unusable { reason: format!("leaf {number} is not there") };
        leaf.map(Some).ok_or_else(|| unusable().into())
    }

    /// The leaf whose batch holds this revision; nothing when the tree does not go so far.
    ///
    /// # Errors
    /// When it was removed, or the index cannot be read.
    pub fn leaf_of(&self, revision: Revision) -> Result<Option<Leaf>, HistoryError> {
        if revision > Revision::ZERO && revision < self.first() {
            return Err(self.removed());
        }
        let (mut low, mut high) = (self.stump.frontier.size(), self.size);
        while low < high {
            let middle = low + (high - low) / 2;
            match self.leaf(middle)? {
                Some(leaf) if leaf.last < revision => low = middle + 1,
                _ => high = middle,
            }
        }
        self.leaf(low)
    }

    /// Where the journal stood after so many batches; nothing when there are not so many.
    ///
    /// # Errors
    /// When it was removed, or the index cannot be read.
    pub fn standing(&self, batches: u64) -> Result<Option<Standing>, HistoryError> {
        let root = match self.frontier(batches)? {
            Some(frontier) => frontier.root(),
            None => return Ok(None),
        };
        let foot = if batches == 0 { &Stump::genesis() } else { &self.stump };
        if batches == foot.frontier.size() {
            return Ok(Some(Standing {
                revision: Revision(foot.mark.revision),
                batches,
                events: foot.events,
                moment: foot.moment,
                chain: foot.mark.head,
                root,
            }));
        }
        Ok(self.leaf(batches - 1)?.map(|leaf| Standing {
            revision: leaf.last,
            batches,
            events: leaf.events,
            moment: leaf.moment,
            chain: leaf.head,
            root,
        }))
    }

    /// The tree of the first so many batches, as its peaks; nothing when there are not so many.
    ///
    /// # Errors
    /// When it was removed, or the index cannot be read.
    pub fn frontier(&self, batches: u64) -> Result<Option<Frontier>, HistoryError> {
        if batches > self.size {
            return Ok(None);
        }
        if batches > 0 && batches < self.stump.frontier.size() {
            return Err(self.removed());
        }
        let (mut peaks, mut begin) = (Vec::new(), 0);
        for level in (0..u64::BITS).rev().filter(|level| batches >> level & 1 == 1) {
            peaks.push(self.node(level, begin >> level)?);
            begin += 1 << level;
        }
        Ok(Frontier::new(batches, peaks))
    }

    /// Proves that a leaf is in the tree of the first so many batches; nothing when it is not.
    ///
    /// # Errors
    /// When it was removed, or the index cannot be read.
    pub fn inclusion(&self, leaf: u64, batches: u64) -> Result<Option<Inclusion>, HistoryError> {
        if batches > self.size { Ok(None) } else { Inclusion::prove(self, leaf, batches) }
    }

    /// Proves that the tree of `from` batches is the beginning of that of `to`; nothing when there
    /// is nothing to prove.
    ///
    /// # Errors
    /// When it was removed, or the index cannot be read.
    pub fn consistency(&self, from: u64, to: u64) -> Result<Option<Consistency>, HistoryError> {
        // Some could still be proven, which would only puzzle who asks for the others.
        if from > 0 && from < self.stump.frontier.size() {
            return Err(self.removed());
        }
        if to > self.size { Ok(None) } else { Consistency::prove(self, from, to) }
    }
}

impl Nodes for Tree<'_> {
    type Error = HistoryError;

    /// A subtree lies with the leaf that completed it.
    fn node(&self, level: u32, index: u64) -> Result<Hash, HistoryError> {
        let number = ((index + 1) << level) - 1;
        if number < self.stump.frontier.size() {
            return self.stump.node(level, index).ok_or_else(|| self.removed());
        }
        let leaf = self.leaf(number)?;
        let hash = leaf.and_then(|leaf| leaf.completed.get(level as usize).copied());
        hash.ok_or(HistoryError::NotReady)
    }
}

#[cfg(test)]
pub(crate) mod tests;
