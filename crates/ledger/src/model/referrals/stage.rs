//! Where a referral stands, and how it ends.

use crate::model::commitment::Status;
use crate::model::numbered::numbered;

/// Where a referral stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum Stage {
    /// It waits for its triage.
    Requested = 1,
    /// A place is searched for; it is in the queue.
    Searching = 2,
    /// Facilities have been asked.
    Offered = 3,
    /// A place is booked.
    Accepted = 4,
    /// The patient's way there is arranged.
    TransportArranged = 5,
    /// The patient is on the way.
    Departed = 6,
    /// The patient is there.
    Arrived = 7,
    /// The patient was taken in.
    Admitted = 8,
    /// The patient was discharged, and is to be returned to the origin.
    ReturnOwed = 9,
    /// A visit at the origin is booked.
    Returned = 10,
    /// It is over.
    Closed(CloseReason) = 11,
}

impl Stage {
    /// Whether it is not over.
    #[must_use]
    pub const fn is_open(self) -> bool {
        !matches!(self, Self::Closed(_))
    }

    /// Its number, whatever is said beside it.
    #[must_use]
    pub const fn number(self) -> u8 {
        match self {
            Self::Requested => 1,
            Self::Searching => 2,
            Self::Offered => 3,
            Self::Accepted => 4,
            Self::TransportArranged => 5,
            Self::Departed => 6,
            Self::Arrived => 7,
            Self::Admitted => 8,
            Self::ReturnOwed => 9,
            Self::Returned => 10,
            Self::Closed(_) => 11,
        }
    }

    /// Whether a place is booked and its patient not there yet.
    #[must_use]
    pub const fn is_on_the_way(self) -> bool {
        matches!(self, Self::Accepted | Self::TransportArranged | Self::Departed)
    }

    /// How the commitment stands from which a referral lives at this stage; none where it has none.
    /// One that is offered need not be held.
    #[must_use]
    pub const fn commitment(self) -> Option<Status> {
        match self {
            Self::Offered => Some(Status::Held),
            Self::Accepted | Self::TransportArranged | Self::Departed | Self::Returned => {
                Some(Status::Booked)
            }
            Self::Arrived | Self::Admitted => Some(Status::Arrived),
            Self::Requested | Self::Searching | Self::ReturnOwed | Self::Closed(_) => None,
        }
    }
}

/// Why a referral was closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum CloseReason {
    /// The patient was returned to the origin, or it was said why not.
    Returned = 1,
    /// The patient was discharged, and there was nothing to return to.
    Discharged = 2,
    /// It is no longer asked for.
    Withdrawn = 3,
    /// The patient died.
    Died = 4,
    /// The patient is better.
    Improved = 5,
    /// The patient went elsewhere.
    TakenElsewhere = 6,
    /// Nothing came of it in time.
    Expired = 7,
    /// A return was owed and nobody saw to it.
    Unreturned = 8,
    /// The patient did not come.
    NoShow = 9,
}

numbered!(CloseReason:
    Returned, Discharged, Withdrawn, Died, Improved, TakenElsewhere, Expired, Unreturned, NoShow,
);

/// Why a patient is not returned to the origin.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum ReturnReason {
    /// Nothing is left to be looked after.
    NotNeeded = 1,
    /// The receiving facility goes on looking after them.
    FollowedHere = 2,
    /// They do not want to.
    Declined = 3,
    /// The origin cannot look after them.
    OriginUnable = 4,
    /// They died.
    Died = 5,
    /// Something else.
    Other = 6,
}

numbered!(ReturnReason: NotNeeded, FollowedHere, Declined, OriginUnable, Died, Other);
