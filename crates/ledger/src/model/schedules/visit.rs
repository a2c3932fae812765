//! The definition of a visit: the slots, booked together, that a patient attends in one sitting.

use crate::model::{CommitmentId, Moment, ServiceId};
use alloc::vec::Vec;

/// The slot of one booking of a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BookedSlot {
    /// The booking.
    pub booking: CommitmentId,
    /// The slot's service.
    pub service: ServiceId,
    /// The slot's start.
    pub start: Moment,
    /// The slot's length.
    pub length_seconds: u32,
}

impl BookedSlot {
    /// Returns the slots of `group` that form one visit with this one, in time order: those that
    /// overlap it or follow it in one service, directly or through each other.
    #[must_use]
    pub fn visit_in(self, group: &[Self]) -> Vec<Self> {
        let mut visit = alloc::vec![self];
        let mut examined = 0;
        while let Some(&slot) = visit.get(examined) {
            for other in group {
                if (slot.leads_to(other) || other.leads_to(&slot)) && !visit.contains(other) {
                    visit.push(*other);
                }
            }
            examined += 1;
        }

        visit.sort_unstable_by_key(|slot| (slot.start, slot.booking));
        visit
    }

    /// Whether `next` starts during this slot or, in the same service, right after it. A gap
    /// shorter than the slot is only a buffer.
    fn leads_to(&self, next: &Self) -> bool {
        let lengths = if self.service == next.service { 2 } else { 1 };
        let limit = self.start.plus_seconds(lengths * u64::from(self.length_seconds));
        (self.start..limit).contains(&next.start)
    }
}
