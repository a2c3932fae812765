//! Finds the person and the commitment that a part of an event names.

use crate::model::{CommitmentId, PersonId, Representation};
use crate::{CareEvent, Crossing, ReferralEvent, StaffEvent};

/// A part of an event that may name the person or the commitment that the event concerns.
pub(super) trait Subject {
    fn person(&self) -> Option<PersonId> {
        None
    }

    fn commitment(&self) -> Option<CommitmentId> {
        None
    }
}

impl<T: Subject> Subject for Option<T> {
    fn person(&self) -> Option<PersonId> {
        self.as_ref()?.person()
    }

    fn commitment(&self) -> Option<CommitmentId> {
        self.as_ref()?.commitment()
    }
}

impl Subject for PersonId {
    fn person(&self) -> Option<PersonId> {
        Some(*self)
    }
}

impl Subject for CommitmentId {
    fn commitment(&self) -> Option<CommitmentId> {
        Some(*self)
    }
}

impl Subject for Crossing {
    fn person(&self) -> Option<PersonId> {
        Some(self.person)
    }
}

impl Subject for Representation {
    fn person(&self) -> Option<PersonId> {
        Some(self.person)
    }
}

impl Subject for CareEvent {
    fn person(&self) -> Option<PersonId> {
        self.person
    }
}

impl Subject for ReferralEvent {
    fn commitment(&self) -> Option<CommitmentId> {
        Self::commitment(self)
    }
}

impl Subject for StaffEvent {}
