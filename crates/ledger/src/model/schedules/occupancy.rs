//! The occupancy of an agenda's slots. Empty slots use no memory.

use crate::collections::hint::hint;
use crate::model::CommitmentId;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use smallvec::SmallVec;
use triomphe::Arc;

/// The number of counts that are stored inline, where a search reads them without a further cache
/// miss. With them, the lists fill two cache lines.
const INLINE_COUNTS: usize = 20;

/// The live commitments of an agenda, and their count per slot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Occupancy {
    lists: Option<Arc<OccupancyLists>>,
    /// The positions of its ended commitments in the eviction queue, in order. An entry outlives an
    /// eviction or an undo, so readers check the queue.
    ended: Option<Arc<VecDeque<u64>>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct OccupancyLists {
    /// Each commitment and its slot index, in grant order.
    live: Vec<(CommitmentId, u16)>,
    /// The index and commitment count of each occupied slot, sorted by index.
    counts: SmallVec<(u16, u8), INLINE_COUNTS>,
}

impl Occupancy {
    /// The live commitments in the order in which they were granted, each with its slot.
    #[must_use]
    pub fn live(&self) -> &[(CommitmentId, u16)] {
        self.lists.as_ref().map_or(&[], |lists| &lists.live)
    }

    /// Returns the IDs of the live commitments, in grant order.
    pub fn ids(&self) -> impl Iterator<Item = CommitmentId> + use<'_> {
        self.live().iter().map(|(id, _)| *id)
    }

    /// Returns the index and commitment count of each occupied slot from `index` on, in order.
    #[must_use]
    pub fn slot_counts_from(&self, index: u16) -> &[(u16, u8)] {
        let counts = self.lists.as_ref().map_or(&[][..], |lists| &lists.counts);
        &counts[counts.partition_point(|(slot, _)| *slot < index)..]
    }

    /// Starts to load the inline counts and the lists' pointers into the CPU cache.
    pub(crate) fn prefetch(&self) {
        if let Some(lists) = &self.lists {
            hint(&**lists);
        }
    }

    /// How many commitments a slot has.
    #[must_use]
    pub fn count_at(&self, index: u16) -> u8 {
        let next = self.slot_counts_from(index).first();
        next.filter(|(slot, _)| *slot == index).map_or(0, |(_, count)| *count)
    }

    /// Adds a commitment. Returns `false` if the slot's counter is at its maximum.
    pub(crate) fn add(&mut self, id: CommitmentId, index: u16) -> bool {
        let OccupancyLists { live, counts } = Arc::make_mut(self.lists.get_or_insert_default());
        match counts.binary_search_by_key(&index, |(slot, _)| *slot) {
            Ok(at) if counts[at].1 == u8::MAX => return false,
            Ok(at) => counts[at].1 += 1,
            Err(at) => counts.insert(at, (index, 1)),
        }
        // Keep the list sorted by ID. The new ID is the highest, unless a correction is restoring
        // an older commitment.
        let later = live.iter().rev().take_while(|(other, _)| *other > id).count();
        live.insert(live.len() - later, (id, index));
        true
    }

    /// Removes a commitment. Returns whether it was present.
    pub(crate) fn remove(&mut self, id: CommitmentId, index: u16) -> bool {
        let Some(OccupancyLists { live, counts }) = self.lists.as_mut().map(Arc::make_mut) else {
            return false;
        };
        let slot = counts.binary_search_by_key(&index, |(slot, _)| *slot);
        let (Ok(at), Ok(slot)) = (live.binary_search(&(id, index)), slot) else { return false };
        live.remove(at);
        counts[slot].1 -= 1;
        if counts[slot].1 == 0 {
            counts.remove(slot);
        }
        self.lists.take_if(|lists| lists.live.is_empty());
        true
    }

    /// Iterates over the queue positions that its ended commitments may have.
    pub(crate) fn ended(&self) -> impl Iterator<Item = u64> {
        self.ended.iter().flat_map(|positions| positions.iter().copied())
    }

    pub(crate) fn has_ended(&self, position: u64) -> bool {
        self.ended.as_ref().is_some_and(|positions| positions.binary_search(&position).is_ok())
    }

    /// Adds the newest position, and forgets those before the queue's `oldest`.
    pub(crate) fn add_ended(&mut self, position: u64, oldest: u64) {
        let positions = Arc::make_mut(self.ended.get_or_insert_default());
        while positions.front().is_some_and(|first| *first < oldest) {
            positions.pop_front();
        }
        positions.push_back(position);
    }
}
