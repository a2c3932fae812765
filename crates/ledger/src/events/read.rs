//! Who reads whole lists of bookings, and who may.

use crate::model::{Calendar, CalendarOwner, FacilityId, Moment, PersonId};

/// A list of bookings was read, or opened to a reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum Shown {
    /// The bookings or events of a facility were read.
    ListRead {
        /// Whose.
        facility: FacilityId,
        /// When: without a majority, long before it is recorded.
        at: Moment,
    },
    /// A calendar got a new address, or has none any more.
    CalendarPut {
        /// Whose.
        owner: CalendarOwner,
        /// What it is now.
        calendar: Option<Calendar>,
    },
}

impl Shown {
    /// The person it names.
    pub(crate) const fn person(&self) -> Option<PersonId> {
        match self {
            Self::CalendarPut { owner: CalendarOwner::OfPerson { person }, .. } => Some(*person),
            Self::CalendarPut { .. } | Self::ListRead { .. } => None,
        }
    }
}
