//! Calendars that telephones subscribe to.

use crate::model::{Author, PersonId, ServiceId};

/// Whose appointments a calendar shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible)]
pub enum CalendarOwner {
    /// Those at a service.
    AtService {
        /// Which.
        service: ServiceId,
    },
    /// Those of a person.
    OfPerson {
        /// Who.
        person: PersonId,
    },
}

/// A calendar that can be read at a secret address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Digestible)]
pub struct Calendar {
    /// SHA-256 of the secret: neither a copy of the state nor the journal gives the address away.
    pub hash: [u8; 32],
    /// Who was given the address, and in whose name it is read.
    pub author: Author,
}
