//! Which practitioner sees the patients of each slot.

use crate::collections::derived::Derived;
use crate::model::{Agenda, Moment, PlannedSlot};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// The practitioners of an agenda's slots.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Staffing {
    /// The assignments, in slot order. Each applies from its first slot up to the first slot of the
    /// next assignment.
    pub runs: Vec<Assignment>,
    /// The slots whose practitioner has a patient in another service at the same time.
    pub busy: Derived<BTreeSet<u16>>,
}

/// The practitioner of consecutive slots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Assignment {
    /// The index of the first slot.
    pub first: u16,
    /// The practitioner's staff number, if the slots have a practitioner.
    pub practitioner: Option<u32>,
}

/// The practitioner of each slot grid ([`AgendaShape`](crate::model::AgendaShape)) in a schedule
/// command.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Practitioners {
    /// One staff number per grid, in the same order; 0 if the grid has no practitioner.
    pub numbers: Vec<u32>,
}

impl Agenda {
    /// The practitioner of a slot, if it has one.
    #[must_use]
    pub fn practitioner(&self, index: u16) -> Option<u32> {
        let runs = &self.staffing.as_ref()?.runs;
        runs[..runs.partition_point(|run| run.first <= index)].last()?.practitioner
    }

    /// Whether a slot's practitioner has a patient in another service at that time.
    #[must_use]
    #[inline]
    pub fn is_practitioner_busy(&self, index: u16) -> bool {
        self.staffing.as_ref().is_some_and(|staffing| staffing.busy.contains(&index))
    }

    /// Iterates over the staff numbers of the agenda's practitioners. A number may appear more than
    /// once.
    pub fn practitioners(&self) -> impl Iterator<Item = u32> + use<'_> {
        let runs = self.staffing.iter().flat_map(|staffing| &staffing.runs);
        runs.filter_map(|run| run.practitioner)
    }

    /// Returns the indexes of a practitioner's slots that overlap the given time.
    pub(crate) fn practitioner_slots(
        &self,
        practitioner: u32,
        time: PlannedSlot,
    ) -> impl Iterator<Item = u16> + use<'_> {
        let length = u64::from(self.shape.length_seconds) * 1_000_000;
        let earliest = Moment::from_micros((time.start.micros() + 1).saturating_sub(length));
        let overlapping = self.slots_between(earliest, time.end);
        overlapping.filter(move |index| self.practitioner(*index) == Some(practitioner))
    }
}
