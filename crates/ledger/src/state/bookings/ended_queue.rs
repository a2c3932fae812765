//! Adding to the eviction queue of ended commitments, and finding them without a scan.

use crate::model::{Agenda, Commitment, CommitmentId, Place};
use crate::state::State;

impl State {
    /// Appends a commitment that has just ended.
    pub fn push_ended(&mut self, id: CommitmentId) {
        self.insert_ended(self.next_ended, id);
        self.next_ended += 1;
    }

    /// Puts an ended commitment at a position after all others.
    pub fn insert_ended(&mut self, position: u64, id: CommitmentId) {
        let oldest = self.ended.iter_from(0).next().map_or(position, |(oldest, _)| oldest);
        self.ended.insert(position, id);

        if let Some(Place::Slot(slot)) = self.commitments.get(id.0).map(|it| it.place) {
            self.agendas.update_derived(slot.agenda.0.into(), |agenda| {
                agenda.taken.add_ended(position, oldest);
            });
        }
    }

    /// Iterates over an agenda's commitments that are in the queue.
    pub fn ended_in<'a>(&'a self, agenda: &'a Agenda) -> impl Iterator<Item = &'a Commitment> {
        let ids = agenda.taken.ended().filter_map(|position| self.ended.get(position));
        ids.filter_map(|id| self.commitments.get(id.0))
    }

    /// Returns a commitment's position in the queue.
    pub fn ended_position(&self, id: CommitmentId) -> Option<u64> {
        // An ended commitment's deadline holds its end time, so the queue is sorted by it.
        let end_time = |id: CommitmentId| self.commitments.get(id.0).map(|it| it.deadline);
        let wanted = end_time(id);
        let (mut low, mut high) = (0, self.next_ended);
        while low < high {
            let middle = low.midpoint(high);
            match self.ended.iter_from(middle).next() {
                Some((position, other)) if end_time(*other) < wanted => low = position + 1,
                _ => high = middle,
            }
        }

        // The result does not rely on that order: the search wraps around.
        let mut queue = self.ended.iter_from(low).chain(self.ended.iter_from(0));
        queue.find(|(_, other)| **other == id).map(|(position, _)| position)
    }

    /// Whether every agenda knows the positions of its queued commitments.
    pub fn is_ended_queue_indexed(&self) -> bool {
        self.ended.iter_from(0).all(|(position, id)| {
            let Some(Place::Slot(slot)) = self.commitments.get(id.0).map(|it| it.place) else {
                return true;
            };
            self.agendas.get(slot.agenda.0.into()).is_none_or(|it| it.taken.has_ended(position))
        })
    }
}
