//! The definition of a visit: the slots, booked together, that a patient attends in one sitting.
//!
//! Every visit occupies a slot, even if its patient was promised another time. The promised time
//! is shown to people, but conflicts and closures use the time of the slot.

use crate::model::{Author, CommitmentId, Moment, ServiceId};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What a facility records about a visit that it books itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct VisitFlags {
    /// Whether the patient gets no messages about it.
    pub silent: bool,
    /// Whether the patient came without an appointment.
    pub walk_in: bool,
    /// The time that the patient was given, if it is not the slot's start.
    pub promised: Option<Moment>,
    /// The number of the import that created it.
    pub import: Option<u32>,
}

impl VisitFlags {
    /// Returns the stored form, which is unset for an ordinary visit.
    #[must_use]
    pub fn to_field(self) -> Option<Arc<Self>> {
        (self != Self::default()).then(|| Arc::new(self))
    }
}

/// The options of a facility that takes its own slots.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct VisitOptions {
    /// What the booking records.
    pub flags: VisitFlags,
    /// Whether to overbook the first open candidate if none has room.
    pub overbook: bool,
    /// Whether to reject a patient who has a pending visit to the service.
    pub reject_second_visit: bool,
}

/// The options of a facility that moves a visit to one of its own slots.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct MoveOptions {
    /// Whether to overbook the first open candidate if none has room.
    pub overbook: bool,
    /// Whether a patient who has arrived at this facility stays arrived.
    pub keep_arrival: bool,
}

/// The fact that a staff member has called a patient in from the waiting room.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Consultation {
    /// The staff member.
    pub by: Author,
    /// When they called the patient.
    pub since: Moment,
}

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
