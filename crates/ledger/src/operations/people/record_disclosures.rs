//! Record in the journal a read of several people's details or case summaries.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::DISCLOSURES_MAX;
use crate::model::{Basis, InstitutionCode, PersonId, Purpose};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

/// Records in the journal that people's data is about to be read, with one event per person. This
/// command does not check access: the node that decrypts the data does so, on a snapshot of the
/// ledger that includes this command.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordDisclosures {
    /// The reader's institution; `None` if the reader is the person or their representative.
    pub institution: Option<InstitutionCode>,
    /// The people whose data is read.
    pub disclosures: Vec<Disclosure>,
    /// The purpose of the read, unless it is booking.
    #[added(NoteAccess)]
    pub purpose: Option<Purpose>,
}

/// One person whose data is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Disclosure {
    /// The person.
    pub person: PersonId,
    /// The reader's legal basis; `None` if they need none.
    pub basis: Option<Basis>,
}

impl RecordDisclosures {
    /// Rejects with [`Rejection::OutOfBounds`]. Unknown and erased people are skipped, because they
    /// have no data to read.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if self.disclosures.len() > DISCLOSURES_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Details });
        }

        let institution = self.institution;
        let purpose = self.purpose.unwrap_or(Purpose::Booking);
        for &Disclosure { person, basis } in &self.disclosures {
            if let Ok((person, _)) = context.state.people.person(person) {
                context.emit(None, EventKind::Disclosed { person, institution, purpose, basis });
            }
        }
        Ok(Done::Empty)
    }
}
