//! Who has the slots of an agenda. A slot that nobody has costs nothing.

use crate::model::CommitmentId;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The live commitments of an agenda, and how many of them each slot has.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Taken(Option<Arc<Lists>>);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Lists {
    /// In the order in which they were granted, each with its slot.
    live: Vec<(CommitmentId, u16)>,
    /// The slots that have any, in order, and how many.
    counts: Vec<(u16, u8)>,
}

impl Taken {
    /// The live commitments in the order in which they were granted, each with its slot.
    #[must_use]
    pub fn live(&self) -> &[(CommitmentId, u16)] {
        self.0.as_ref().map_or(&[], |lists| &lists.live)
    }

    /// The same without their slots.
    pub fn ids(&self) -> impl Iterator<Item = CommitmentId> + use<'_> {
        self.live().iter().map(|(id, _)| *id)
    }

    /// The slots from this one on that have commitments, in order, and how many.
    #[must_use]
    pub fn counts_from(&self, index: u16) -> &[(u16, u8)] {
        let counts = self.0.as_ref().map_or(&[][..], |lists| &lists.counts);
        &counts[counts.partition_point(|(slot, _)| *slot < index)..]
    }

    /// How many commitments a slot has.
    #[must_use]
    pub fn at(&self, index: u16) -> u8 {
        let next = self.counts_from(index).first();
        next.filter(|(slot, _)| *slot == index).map_or(0, |(_, count)| *count)
    }

    /// Counts one more; says whether its slot could count so many.
    pub(crate) fn add(&mut self, id: CommitmentId, index: u16) -> bool {
        let Lists { live, counts } = Arc::make_mut(self.0.get_or_insert_default());
        match counts.binary_search_by_key(&index, |(slot, _)| *slot) {
            Ok(at) if counts[at].1 == u8::MAX => return false,
            Ok(at) => counts[at].1 += 1,
            Err(at) => counts.insert(at, (index, 1)),
        }
        // Only a correction brings back one that is not the newest.
        let later = live.iter().rev().take_while(|(other, _)| *other > id).count();
        live.insert(live.len() - later, (id, index));
        true
    }

    /// Counts one less; says whether it was there.
    pub(crate) fn remove(&mut self, id: CommitmentId, index: u16) -> bool {
        let Some(Lists { live, counts }) = self.0.as_mut().map(Arc::make_mut) else { return false };
        let slot = counts.binary_search_by_key(&index, |(slot, _)| *slot);
        let (Ok(at), Ok(slot)) = (live.binary_search(&(id, index)), slot) else { return false };
        live.remove(at);
        counts[slot].1 -= 1;
        if counts[slot].1 == 0 {
            counts.remove(slot);
        }
        self.0.take_if(|lists| lists.live.is_empty());
        true
    }
}
