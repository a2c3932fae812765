//! What two records had before they were merged, so that the merge can be undone.
//!
//! An undo cannot take this from the journal, because the journal has no details.

use crate::limits::MERGE_UNDO_SECONDS;
use crate::model::{
    Affiliation, CommitmentId, ConsentId, Credential, DocumentId, DocumentRequestId, Encrypted,
    EndedWait, FacilityId, LineId, Link, Moment, OrderId, PersonDetails, PersonId, PersonStatus,
    ReferralId, Representation, ServiceId, StudyId,
};
use alloc::vec::Vec;

/// A merge that can still be undone. It is stored on the duplicate.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Merge {
    /// The surviving record.
    pub into: PersonId,
    /// When the records were merged.
    pub time: Moment,
    /// The facility whose staff merged them.
    pub facility: Option<FacilityId>,
    /// The duplicate's former status.
    pub status: PersonStatus,
    /// What the duplicate had.
    pub duplicate: FormerRecord,
    /// What the surviving record had.
    pub survivor: FormerRecord,
    /// The first hold or booking that came after the merge.
    pub next_commitment: CommitmentId,
}

/// What one record had before a merge.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct FormerRecord {
    /// The duplicates that had been merged into it.
    pub merged_from: Vec<PersonId>,
    /// Its identifier tokens.
    pub links: Vec<Link>,
    /// Its affiliations.
    pub affiliations: Vec<Affiliation>,
    /// Its credential.
    pub credential: Option<Credential>,
    /// Its details.
    pub details: Option<PersonDetails>,
    /// Its consents.
    pub consents: Vec<ConsentId>,
    /// The judicial orders about it.
    pub orders: Vec<OrderId>,
    /// The representations in which it took either part.
    pub representations: Vec<Representation>,
    /// Its care.
    pub records: Vec<PatientRecord>,
    /// Its entries on the waiting lists that the other record was on too.
    pub shared_waits: Vec<EndedWait>,
}

/// Something that belongs to one of two patients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
#[allow(missing_docs, reason = "the only field of each variant identifies the record")]
pub enum PatientRecord {
    /// A hold or booking, with those that were granted together with it.
    OwnBooking { commitment: CommitmentId },
    /// An open referral, with its booking and files.
    OwnReferral { referral: ReferralId },
    /// An entry on a waiting list.
    OwnWait { service: ServiceId },
    /// A study, with its bookings and result.
    OwnStudy { study: StudyId },
    /// A prescription line.
    OwnLine { line: LineId },
    /// A pointer to a document.
    OwnDocument { document: DocumentId },
    /// A request for a document, with its files.
    OwnRequest { request: DocumentRequestId },
    /// A CURP that neither record had, with its affiliations.
    OwnCurp,
}

/// The patients whom staff have declared not to be this one.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct DifferentPeople {
    /// Their IDs at that time, oldest first. It is never empty.
    pub all: Vec<PersonId>,
}

impl Merge {
    /// Returns the time from which the merge is final.
    #[must_use]
    pub const fn deadline(&self) -> Moment {
        self.time.plus_seconds(MERGE_UNDO_SECONDS)
    }

    /// Iterates over the encrypted values that it keeps.
    pub fn values(&self) -> impl Iterator<Item = Encrypted> {
        self.duplicate.details.iter().chain(&self.survivor.details).flat_map(PersonDetails::values)
    }
}
