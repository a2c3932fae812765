//! Audit events for read access to lists of bookings.

use super::subject::Subject;
use crate::model::{Calendar, CalendarOwner, FacilityId, Moment, PersonId};

/// A list of bookings was read, or a reader was given access to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum ReadEvent {
    /// The bookings or events of a facility were read.
    ListRead {
        /// The facility.
        facility: FacilityId,
        /// The time of the read. The event may be recorded much later if the cluster had no quorum
        /// at that time.
        at: Moment,
    },
    /// A calendar feed got a new URL or was removed.
    CalendarPut {
        /// The feed's owner.
        owner: CalendarOwner,
        /// The new feed; `None` if it was removed.
        calendar: Option<Calendar>,
    },
}

impl Subject for ReadEvent {
    fn person(&self) -> Option<PersonId> {
        match self {
            Self::CalendarPut { owner: CalendarOwner::OfPerson { person }, .. } => Some(*person),
            Self::CalendarPut { .. } | Self::ListRead { .. } => None,
        }
    }
}
