//! Offers: requests to a facility to accept a referred patient, with a deadline for the answer.

use crate::model::commitment::Place;
use crate::model::consent::basis::Basis;
use crate::model::ids::{CommitmentId, ServiceId};
use crate::model::moment::Moment;
use crate::model::numbered::numbered;

/// A place that is offered for a referral.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Offer {
    /// Its sequence number within the referral, from 1.
    pub number: u32,
    /// The service that must answer.
    pub service: ServiceId,
    /// The proposed bed or slot.
    pub place: Place,
    /// Whether the place is reserved while the offer is open.
    pub kind: OfferKind,
    /// The deadline for an answer.
    pub deadline: Moment,
    /// How many seconds the patient has to arrive once the bed is booked; 0 for the default.
    pub arrival_seconds: u32,
    /// The offer's outcome so far.
    pub answer: OfferAnswer,
    /// For a cross-institution offer, the legal basis at the time of the offer. If the offer is an
    /// invitation (no place is held), the consent request or emergency justification is created
    /// only on acceptance, so the basis may have no `reference` yet. The basis is checked again on
    /// acceptance.
    #[added]
    pub basis: Option<Basis>,
}

/// Whether an offered place is reserved until the facility answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum OfferKind {
    /// The place is held, so no other patient can take it.
    Held(CommitmentId) = 1,
    /// The place is not held. Several facilities are invited at once, and the first to accept gets
    /// the patient.
    Invited = 2,
    /// The place is already booked, because in an emergency the facility is notified rather than
    /// asked.
    Notified(CommitmentId) = 3,
}

impl OfferKind {
    /// Returns the same kind of offer with its hold or booking replaced by `commitment`. An
    /// invitation has neither and is returned unchanged.
    #[must_use]
    pub const fn with_commitment(self, commitment: CommitmentId) -> Self {
        match self {
            Self::Held(_) => Self::Held(commitment),
            Self::Invited => Self::Invited,
            Self::Notified(_) => Self::Notified(commitment),
        }
    }
}

/// The outcome of an offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum OfferAnswer {
    /// Not answered yet.
    Open = 1,
    /// The facility accepted, but nothing is booked yet: the patient's consent is pending, or the
    /// place was unavailable.
    Agreed = 2,
    /// The offer was accepted, and the place is booked.
    Accepted = 3,
    /// The facility declined.
    Refused(DeclineReason) = 4,
    /// The facility did not answer in time.
    Unanswered = 5,
    /// Another facility accepted first.
    Lost = 6,
    /// The offer is obsolete: the place was released or is no longer needed.
    Ended = 7,
    /// The patient refused consent, or did not answer while the place was held. The patient is not
    /// asked again to consent to this institution during this search.
    Declined = 8,
}

impl OfferAnswer {
    /// Whether the offer can still lead to a booking.
    #[must_use]
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Open | Self::Agreed)
    }
}

/// A facility's reason for declining an offer. It is a code, so that it can be counted and no free
/// text about a patient is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum DeclineReason {
    /// No bed is actually free.
    NoBed = 1,
    /// No staff is available to care for the patient.
    NoStaff = 2,
    /// The required specialist is unavailable.
    NoSpecialist = 3,
    /// The required equipment is broken or missing.
    NoEquipment = 4,
    /// Isolation is unavailable, or a neighbouring patient is in isolation.
    Isolation = 5,
    /// The patient needs a higher level of care.
    NeedsHigherLevel = 6,
    /// The patient does not meet the service's admission criteria.
    DoesNotMeetCriteria = 7,
    /// Another reason.
    Other = 8,
}

numbered!(DeclineReason:
    NoBed, NoStaff, NoSpecialist, NoEquipment, Isolation, NeedsHigherLevel, DoesNotMeetCriteria,
    Other,
);

impl DeclineReason {
    /// Whether this reason contradicts the ward's report of free beds. Reasons about the patient's
    /// suitability do not.
    #[must_use]
    pub const fn contradicts_report(self) -> bool {
        !matches!(self, Self::NeedsHigherLevel | Self::DoesNotMeetCriteria)
    }
}
