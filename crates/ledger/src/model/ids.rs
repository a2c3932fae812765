//! The ledger's internal record IDs, which are consecutive numbers. The public API identifies
//! records by resource name instead.

use core::fmt;

macro_rules! id {
    ($(#[$doc:meta])* $name:ident($number:ty)) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible)]
        #[derive(RequiredLevel)]
        pub struct $name(pub $number);

        impl From<$number> for $name {
            fn from(number: $number) -> Self {
                Self(number)
            }
        }

        impl From<$name> for $number {
            fn from(id: $name) -> Self {
                id.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }
    };
}

id! {
    /// A facility's ID, assigned at registration and never reused.
    FacilityId(u32)
}
id! {
    /// A service's ID.
    ServiceId(u32)
}
id! {
    /// The ID of an agenda, which is one published block of slots.
    AgendaId(u32)
}
id! {
    /// The ID of a hold or booking, assigned sequentially.
    CommitmentId(u64)
}
id! {
    /// A consent's ID, assigned sequentially.
    ConsentId(u64)
}
id! {
    /// A judicial order's ID, assigned sequentially.
    OrderId(u64)
}
id! {
    /// A consent request's ID, assigned sequentially.
    ConsentRequestId(u64)
}
id! {
    /// The ID of a pending emergency justification.
    JustificationId(u64)
}
id! {
    /// A referral's ID, assigned sequentially.
    ReferralId(u64)
}
id! {
    /// The ID of a study that was booked with its consultation, assigned sequentially.
    StudyId(u64)
}
id! {
    /// An incident's ID, which is the number of its first referral.
    IncidentId(u64)
}
id! {
    /// A medicine's position in the catalogue.
    MedicineId(u16)
}
id! {
    /// A prescription line's ID, assigned sequentially.
    LineId(u64)
}
id! {
    /// The ID of a pointer in the document index, assigned sequentially.
    DocumentId(u64)
}
id! {
    /// A document request's ID, assigned sequentially.
    DocumentRequestId(u64)
}
id! {
    /// An attachment's ID, assigned sequentially.
    AttachmentId(u64)
}
id! {
    /// The ID of a citizen's renewable session, which is the revision that started it.
    SessionId(u64)
}
id! {
    /// A version number of the replicated policy.
    PolicyVersion(u32)
}

/// The ID of one bookable interval in a published agenda.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible, RequiredLevel)]
pub struct SlotId {
    /// The agenda it belongs to.
    pub agenda: AgendaId,
    /// Its zero-based index in the agenda.
    pub index: u16,
}

impl fmt::Display for SlotId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.agenda.0, self.index)
    }
}
