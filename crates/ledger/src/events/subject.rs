//! Maps each event to the commitment and the person that it concerns. Every new kind of event must
//! be added to the matches here.

use crate::events::{Crossing, EventKind};
use crate::model::{CommitmentId, PersonId};

impl EventKind {
    /// Returns the commitment that the event concerns.
    #[must_use]
    pub const fn commitment(&self) -> Option<CommitmentId> {
        match self {
            Self::Granted { commitment, .. }
            | Self::Booked { commitment, .. }
            | Self::Extended { commitment, .. }
            | Self::Arrived { commitment, .. }
            | Self::Overdue { commitment }
            | Self::Disputed { commitment, .. }
            | Self::Ended { commitment, .. }
            | Self::Corrected { commitment, .. }
            | Self::Exchanged { commitment, .. }
            | Self::BasisChanged { commitment, .. }
            | Self::Undecided { commitment, .. }
            | Self::JustificationOwed { commitment, .. }
            | Self::EnvelopeAttached { commitment, .. }
            | Self::EnvelopeReleased { commitment, .. }
            | Self::EnvelopeShredded { commitment, .. } => Some(*commitment),
            Self::Referral { event, .. } => event.commitment(),
            Self::Schedule(event) => event.commitment(),
            Self::InstitutionPut { .. }
            | Self::FacilityPut { .. }
            | Self::FacilityClosed { .. }
            | Self::FacilityMerged { .. }
            | Self::ServiceClosed { .. }
            | Self::FacilityReopened { .. }
            | Self::ServiceReopened { .. }
            | Self::Staff(_)
            | Self::CapacityProposed { .. }
            | Self::CapacityConfirmed { .. }
            | Self::ClaimHeld { .. }
            | Self::IntakeSet { .. }
            | Self::PreparationSet { .. }
            | Self::Suspended { .. }
            | Self::Resumed { .. }
            | Self::EnvelopeKeyPublished { .. }
            | Self::EmergencyRateSet { .. }
            | Self::BedsChanged { .. }
            | Self::AgendaPublished { .. }
            | Self::SlotsBlocked { .. }
            | Self::AgendaWithdrawn { .. }
            | Self::Returned { .. }
            | Self::PersonRegistered { .. }
            | Self::PersonLinked { .. }
            | Self::PersonUnlinked { .. }
            | Self::PersonDied { .. }
            | Self::Details(_)
            | Self::Care(_)
            | Self::Represented(_)
            | Self::RepresentationEnded(_)
            | Self::PersonErased { .. }
            | Self::PersonsMerged { .. }
            | Self::IdentityChangeProposed { .. }
            | Self::IdentificationUndone { .. }
            | Self::AffiliationChanged { .. }
            | Self::CredentialChanged { .. }
            | Self::FeedApplied { .. }
            | Self::ConsentGranted { .. }
            | Self::ConsentReviewed { .. }
            | Self::ConsentRevoked { .. }
            | Self::ConsentRequested { .. }
            | Self::ConsentAnswered { .. }
            | Self::ConsentRequestExpired { .. }
            | Self::OrderEntered { .. }
            | Self::OrderCountersigned { .. }
            | Self::OrderEnded { .. }
            | Self::Justified { .. }
            | Self::JustificationOverdue { .. }
            | Self::PolicyPut { .. }
            | Self::Exported { .. }
            | Self::Read(_)
            | Self::LevelRaised { .. }
            | Self::TokensRevoked { .. }
            | Self::Denied { .. }
            | Self::Disclosed { .. } => None,
        }
    }

    /// Returns the person that the event concerns.
    #[must_use]
    #[rustfmt::skip]
    pub const fn person(&self) -> Option<PersonId> {
        match self {
            Self::Granted { person, .. }
            | Self::Ended { person, .. }
            | Self::Exchanged { person, .. }
            | Self::Referral { person, .. } => *person,
            Self::Schedule(event) => event.person(),
            Self::Details(event) => event.person(),
            Self::Care(event) => event.person,
            Self::Represented(entry) | Self::RepresentationEnded(entry) => Some(entry.person),
            Self::Read(event) => event.person(),
            Self::Booked { crossing: Some(Crossing { person, .. }), .. }
            | Self::Arrived { crossing: Some(Crossing { person, .. }), .. }
            | Self::PersonRegistered { person, .. }
            | Self::PersonLinked { person, .. }
            | Self::PersonUnlinked { person, .. }
            | Self::PersonDied { person, .. }
            | Self::PersonErased { person }
            | Self::PersonsMerged { person, .. }
            | Self::IdentityChangeProposed { person }
            | Self::IdentificationUndone { person, .. }
            | Self::AffiliationChanged { person, .. }
            | Self::CredentialChanged { person, .. }
            | Self::ConsentGranted { person, .. }
            | Self::ConsentReviewed { person, .. }
            | Self::ConsentRevoked { person, .. }
            | Self::ConsentRequested { person, .. }
            | Self::ConsentAnswered { person, .. }
            | Self::ConsentRequestExpired { person, .. }
            | Self::OrderEntered { person, .. }
            | Self::OrderCountersigned { person, .. }
            | Self::OrderEnded { person, .. }
            | Self::BasisChanged { person, .. }
            | Self::Undecided { person, .. }
            | Self::JustificationOwed { person, .. }
            | Self::Justified { person, .. }
            | Self::JustificationOverdue { person, .. }
            | Self::Denied { person, .. }
            | Self::Disclosed { person, .. }
            | Self::EnvelopeAttached { person, .. }
            | Self::EnvelopeReleased { person, .. }
            | Self::EnvelopeShredded { person, .. } => Some(*person),
            Self::Booked { crossing: None, .. } | Self::Arrived { crossing: None, .. }
            | Self::InstitutionPut { .. } | Self::FacilityPut { .. }
            | Self::FacilityClosed { .. } | Self::FacilityMerged { .. }
            | Self::ServiceClosed { .. } | Self::FacilityReopened { .. }
            | Self::ServiceReopened { .. } | Self::Staff(_)
            | Self::CapacityProposed { .. } | Self::CapacityConfirmed { .. }
            | Self::ClaimHeld { .. } | Self::IntakeSet { .. } | Self::PreparationSet { .. }
            | Self::Suspended { .. } | Self::Resumed { .. }
            | Self::EmergencyRateSet { .. }
            | Self::EnvelopeKeyPublished { .. } | Self::BedsChanged { .. }
            | Self::AgendaPublished { .. } | Self::SlotsBlocked { .. }
            | Self::AgendaWithdrawn { .. } | Self::Extended { .. }
            | Self::Overdue { .. } | Self::Disputed { .. } | Self::Corrected { .. }
            | Self::Returned { .. } | Self::FeedApplied { .. } | Self::PolicyPut { .. }
            | Self::Exported { .. } | Self::LevelRaised { .. }
            | Self::TokensRevoked { .. } => None,
        }
    }
}
