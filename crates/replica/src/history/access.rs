//! Classifies the events in which staff accessed personal data.

use ledger::model::{Author, BasisKind, Evidence, PersonId, Role};
use ledger::{CareChange, Event, EventKind, ReadEvent};

/// One access to personal data by a staff member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Access {
    /// The staff member who accessed the data.
    pub viewer: Author,
    /// The kind of access.
    pub kind: AccessKind,
    /// The person whose data was accessed; `None` for a list or an export.
    pub person: Option<PersonId>,
    /// The legal basis, if one was needed and found.
    pub basis: Option<BasisKind>,
}

/// The kinds of access, numbered as in the public API.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccessKind {
    /// A person's data or documents were read.
    Read = 1,
    /// A facility's list of bookings was read.
    ListRead = 2,
    /// A bed or slot was reserved, or a prescription served, outside the covering institution.
    Booking = 3,
    /// A request was rejected for lack of a legal basis.
    Rejected = 4,
    /// A consent was recorded with a staff member's statement as its evidence.
    StaffStatement = 5,
    /// Data about all people was searched, watched or exported.
    Bulk = 6,
}

impl Access {
    /// Returns the staff access that an event records, if any. Returns `None` for a citizen's
    /// events, because citizens can see only their own data and that of the people they represent.
    #[must_use]
    pub fn from_event(event: &Event) -> Option<Self> {
        let viewer = event.author.filter(|author| author.role != Role::Citizen)?;
        let (kind, basis) = match &event.kind {
            EventKind::Disclosed { basis, .. } | EventKind::EnvelopeReleased { basis, .. } => {
                (AccessKind::Read, *basis)
            }
            EventKind::Read(ReadEvent::ListRead { .. }) => (AccessKind::ListRead, None),
            EventKind::Granted { basis: Some(basis), .. } => (AccessKind::Booking, Some(*basis)),
            EventKind::Denied { .. } => (AccessKind::Rejected, None),
            EventKind::ConsentGranted { evidence, .. }
                if *evidence == Some(Evidence::StaffStatement) =>
            {
                (AccessKind::StaffStatement, None)
            }
            EventKind::Care(care) => match care.change {
                CareChange::DocumentsListed
                | CareChange::DocumentFetched
                | CareChange::AttachmentOpened => (AccessKind::Read, care.basis),
                CareChange::LineEntered | CareChange::LineDispensed if care.basis.is_some() => {
                    (AccessKind::Booking, care.basis)
                }
                _ => return None,
            },
            EventKind::Exported { .. } => (AccessKind::Bulk, None),
            _ => return None,
        };
        let person = event.kind.person();
        let basis = basis.map(|basis| basis.kind);
        Some(Self { viewer, kind, person, basis })
    }
}
