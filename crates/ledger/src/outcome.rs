//! What became of a command. The numbers are published and never used again.

use crate::limits::LEGS_MAX;
use crate::model::{
    AgendaId, CommitmentId, ConsentId, FacilityId, OrderId, PersonId, PolicyVersion, ReferralId,
    Revision, Stage,
};
use crate::refusal::Refusal;

/// What became of a command: done, or refused without changing anything.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum Outcome {
    /// It was carried out.
    Done(Done),
    /// It was refused, and nothing changed.
    Refused(Refusal),
}

/// What a command that was carried out answers.
///
/// A new answer comes last: the place of each in this list is part of stored digests.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum Done {
    /// Nothing more to say.
    Plain,
    /// A facility has this number.
    Facility(FacilityId),
    /// An agenda has this number.
    Agenda(AgendaId),
    /// Places were taken.
    Granted(Granted),
    /// The report was not newer than the last one and changed nothing.
    Stale {
        /// The newest report's number.
        sequence: u64,
    },
    /// A first report: the number of beds it names waits for an operator's confirmation.
    Proposed {
        /// Beds it names.
        beds: u32,
    },
    /// The report claims more beds than are registered: the claim is shown to an operator, and as
    /// many fewer places are offered than the report says are free.
    ClaimHeld {
        /// Beds registered.
        registered: u32,
    },
    /// The report was believed, and leaves more commitments than room.
    Overcommitted {
        /// Commitments without room.
        by: u32,
    },
    /// A person has this number: the one that was given, or the one to whom the link led already.
    Person(PersonId),
    /// A line or more of an institution's feed was taken.
    Fed {
        /// Lines that changed something.
        changed: u32,
        /// Lines about people who are not registered, and that bring no link.
        unknown: u32,
    },
    /// A permission has this number.
    Consent(ConsentId),
    /// A permission was withdrawn.
    Withdrawn {
        /// Bookings that rested on it and stand, by another right or the person's word.
        kept: u32,
        /// Holds and bookings that were given up.
        released: u32,
        /// Bookings that wait for the person's word.
        undecided: u32,
    },
    /// A judicial order has this number.
    Order(OrderId),
    /// The policy has this version.
    Policy(PolicyVersion),
    /// How a referral stands now.
    Referral {
        /// Which.
        referral: ReferralId,
        /// Its stage.
        stage: Stage,
        /// Its round: what is proposed next names it.
        round: u32,
        /// The hold or booking it lives from.
        commitment: Option<CommitmentId>,
    },
    /// Visits of a series were booked.
    Series {
        /// The first booking; the others follow without a gap.
        first: CommitmentId,
        /// A bit for each visit that was, the first one's lowest.
        booked: u64,
    },
}

/// Places that one command took.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Granted {
    /// The first leg's commitment; the others follow without a gap.
    pub first: CommitmentId,
    /// The fencing number of all of them.
    pub fencing: Revision,
    /// How many legs there were.
    pub legs: u8,
    /// For each leg, which of its candidates was taken, from 0.
    pub choices: [u8; LEGS_MAX],
}

impl Outcome {
    /// A grant, where this is one.
    #[must_use]
    pub const fn granted(&self) -> Option<&Granted> {
        match self {
            Self::Done(Done::Granted(granted)) => Some(granted),
            _ => None,
        }
    }
}

impl From<Refusal> for Outcome {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<Done> for Outcome {
    fn from(done: Done) -> Self {
        Self::Done(done)
    }
}
