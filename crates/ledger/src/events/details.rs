//! Events about patient details. They never contain a value, not even an encrypted one, because
//! the journal cannot be erased.

use crate::model::{Case, DetailField, PersonId};
use alloc::vec::Vec;

/// A person's details or a case's summary changed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum DetailsEvent {
    /// Fields were set or cleared.
    DetailsChanged {
        /// The person.
        person: PersonId,
        /// The fields whose value changed.
        fields: Vec<DetailField>,
    },
    /// The person proved that their phone is theirs.
    PhoneVerified {
        /// The person.
        person: PersonId,
    },
    /// The retention period ended, or the policy no longer allows details.
    DetailsDestroyed {
        /// The person.
        person: PersonId,
    },
    /// A case's summary was set or removed. Each facility that receives the case gets one event.
    SummaryChanged {
        /// The case.
        case: Case,
    },
}

impl DetailsEvent {
    /// Returns the person that the event concerns.
    pub(crate) const fn person(&self) -> Option<PersonId> {
        match self {
            Self::DetailsChanged { person, .. }
            | Self::PhoneVerified { person }
            | Self::DetailsDestroyed { person } => Some(*person),
            Self::SummaryChanged { .. } => None,
        }
    }
}
