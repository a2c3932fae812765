//! Offers: a place put to those who have it, to be answered by a deadline.

use crate::model::added::Added;
use crate::model::commitment::Place;
use crate::model::consent::basis::Basis;
use crate::model::ids::{CommitmentId, ServiceId};
use crate::model::moment::Moment;
use crate::model::numbered::numbered;

/// A place that is offered for a referral.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Offer {
    /// Its number among the referral's, from 1.
    pub number: u32,
    /// The service that is asked.
    pub service: ServiceId,
    /// The place.
    pub place: Place,
    /// Whether the place is kept meanwhile.
    pub kind: OfferKind,
    /// Until when an answer counts.
    pub deadline: Moment,
    /// How long a bed waits for the patient once booked, in seconds; 0 for the default.
    pub arrival_seconds: u32,
    /// What was answered.
    pub answer: OfferAnswer,
    /// By what right its place could be taken when it was offered, where that crosses institutions.
    /// Without a number where there is none yet: its person is asked, or a justification owed, once
    /// an invitation is accepted. Accepting asks again.
    pub basis: Added<Basis>,
}

/// Whether an offered place is kept until there is an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum OfferKind {
    /// It is kept: nobody else gets it meanwhile.
    Held(CommitmentId) = 1,
    /// It is not: several are asked at once, and the first to accept gives its place.
    Invited = 2,
    /// It is booked: in an emergency a facility is told, not asked.
    Notified(CommitmentId) = 3,
}

impl OfferKind {
    /// The same for a place that is kept by another commitment from now on.
    #[must_use]
    pub const fn kept_by(self, commitment: CommitmentId) -> Self {
        match self {
            Self::Held(_) => Self::Held(commitment),
            Self::Invited => Self::Invited,
            Self::Notified(_) => Self::Notified(commitment),
        }
    }
}

/// What became of an offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum OfferAnswer {
    /// Nothing yet.
    Open = 1,
    /// The facility accepts, and nothing is booked yet: the person has been asked for their
    /// permission and has not answered, or the place could not be had.
    Agreed = 2,
    /// It was accepted, and the place is booked.
    Accepted = 3,
    /// It was refused.
    Refused(RefusalReason) = 4,
    /// Nobody answered in time.
    Unanswered = 5,
    /// Another facility accepted first.
    Lost = 6,
    /// It is void: the place was given back, or is no longer asked for.
    Ended = 7,
    /// The person did not permit it: they said no, or nothing as long as the place was kept. They
    /// are not asked about its institution again in this search.
    Declined = 8,
}

impl OfferAnswer {
    /// Whether something may still come of it.
    #[must_use]
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Open | Self::Agreed)
    }
}

/// Why a facility refuses an offer. Coded, so that no free text about a patient is kept and that
/// refusals can be counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum RefusalReason {
    /// There is no bed after all.
    NoBed = 1,
    /// There is nobody to look after the patient.
    NoStaff = 2,
    /// The specialist who is needed is not there.
    NoSpecialist = 3,
    /// What is needed is broken or missing.
    NoEquipment = 4,
    /// No isolation, or a neighbour in isolation.
    Isolation = 5,
    /// The patient needs a higher level of care.
    NeedsHigherLevel = 6,
    /// The patient is not among those the service takes in.
    DoesNotMeetCriteria = 7,
    /// Something else.
    Other = 8,
}

numbered!(RefusalReason:
    NoBed, NoStaff, NoSpecialist, NoEquipment, Isolation, NeedsHigherLevel, DoesNotMeetCriteria,
    Other,
);

impl RefusalReason {
    /// Whether it contradicts a ward that said *free*. A ward that finds the patient in need of
    /// other care than its own never said that it had that.
    #[must_use]
    pub const fn contradicts(self) -> bool {
        !matches!(self, Self::NeedsHigherLevel | Self::DoesNotMeetCriteria)
    }
}
