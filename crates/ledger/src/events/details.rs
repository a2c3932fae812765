//! Events about patient details (name, phone and so on). The events never contain the details
//! themselves, not even encrypted, because the journal cannot be erased.

use super::subject::Subject;
use crate::model::{Case, DetailField, FacilityId, PersonId};
use alloc::vec::Vec;

/// A change to a person's details, or to the summary of a case (a referral, hold or booking).
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum DetailsEvent {
    /// Fields were set or cleared.
    DetailsChanged {
        /// The person.
        person: PersonId,
        /// The fields whose value changed.
        fields: Vec<DetailField>,
    },
    /// The person proved that the stored phone number is theirs.
    PhoneVerified {
        /// The person.
        person: PersonId,
    },
    /// A person's details were destroyed, because their retention period ended or the policy no
    /// longer allows storing details.
    DetailsDestroyed {
        /// The person.
        person: PersonId,
    },
    /// The summary of a case (a referral, hold or booking) was set or removed. Each facility that
    /// receives the patient gets one event.
    SummaryChanged {
        /// The referral, hold or booking that is summarised.
        case: Case,
    },
    /// A phone stopped or resumed its messages.
    OptOutChanged {
        /// Whether it stopped them.
        opted_out: bool,
    },
    /// A facility registered a person, changed its copy of their details, or no longer lists them.
    RegistrationChanged {
        /// The person.
        person: PersonId,
        /// The facility.
        facility: FacilityId,
        /// Whether the registration was removed.
        removed: bool,
    },
}

impl Subject for DetailsEvent {
    fn person(&self) -> Option<PersonId> {
        match self {
            Self::DetailsChanged { person, .. }
            | Self::RegistrationChanged { person, .. }
            | Self::PhoneVerified { person }
            | Self::DetailsDestroyed { person } => Some(*person),
            Self::SummaryChanged { .. } | Self::OptOutChanged { .. } => None,
        }
    }
}
