//! Pointers to the documents that facilities keep, and requests for those documents.

use crate::model::consent::basis::Purpose;
use crate::model::day::Day;
use crate::model::ids::{DocumentId, FacilityId, StudyId};
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::people::envelope::Envelope;
use crate::model::people::person::PersonId;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A kind of document. The kinds are coarse, so that they reveal no diagnosis.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum DocumentKind {
    /// A clinical summary.
    Summary = 1,
    /// Laboratory results.
    Laboratory = 2,
    /// The report of an imaging study, an endoscopy or an electrocardiogram.
    StudyReport = 3,
    /// A discharge note.
    Discharge = 4,
}

numbered!(DocumentKind: Summary, Laboratory, StudyReport, Discharge);

/// A pointer to a document. It has no title, and the document stays with its custodian.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Document {
    /// The patient.
    pub person: PersonId,
    /// The facility that keeps the document.
    pub custodian: FacilityId,
    /// Its kind.
    pub kind: DocumentKind,
    /// Its date.
    pub date: Day,
    /// The SHA-256 hash of its contents.
    pub hash: [u8; 32],
    /// The time at which the pointer was published.
    pub published: Moment,
    /// The last facilities that fetched it, oldest first.
    pub readers: Vec<DocumentReader>,
}

/// A facility that fetched a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct DocumentReader {
    /// The facility.
    pub facility: FacilityId,
    /// The time of its last fetch.
    pub at: Moment,
}

/// What a document request asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[allow(missing_docs, reason = "the field names are self-explanatory")]
pub enum DocumentSource {
    /// A document of the index.
    Indexed { document: DocumentId },
    /// The result of a completed study.
    StudyResult { study: StudyId },
}

impl DocumentSource {
    /// Returns the purpose for which the patient's consent is needed.
    #[must_use]
    pub const fn purpose(self) -> Purpose {
        match self {
            Self::Indexed { .. } => Purpose::Records,
            Self::StudyResult { .. } => Purpose::ReferralDocuments,
        }
    }
}

/// A document that one facility owes to another.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct DocumentRequest {
    /// The patient.
    pub person: PersonId,
    /// The requested document.
    pub source: DocumentSource,
    /// Its kind.
    pub kind: DocumentKind,
    /// The facility that has the document.
    pub custodian: FacilityId,
    /// The facility that needs it.
    pub reader: FacilityId,
    /// The time at which it was requested, or its study was completed.
    pub requested: Moment,
    /// The time from which it is overdue.
    pub due: Moment,
    /// The time at which the request and its envelope are destroyed.
    pub deadline: Moment,
    /// Whether the custodian declined to send the document, or took it back.
    pub declined: bool,
    /// The document, sealed to the reader.
    pub envelope: Option<Arc<Envelope>>,
    /// For a study's result, what must outlast its envelopes.
    #[added]
    pub history: Option<ResultHistory>,
}

/// What became of the earlier versions of a study's result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct ResultHistory {
    /// The number of versions that were fetched, and then replaced or taken back.
    pub superseded: u16,
    /// The time at which the custodian last sent or declined the result.
    pub answered: Option<Moment>,
    /// Whether the request was closed or expired. It then remains only to carry a correction.
    pub closed: bool,
    /// The hash of the envelope that the closing destroyed, if the reader had fetched it.
    pub received: Option<[u8; 32]>,
    /// The facilities that may have kept a copy when the consultation moved, oldest first.
    pub former_readers: Vec<FormerReader>,
}

/// A facility to which a result is no longer addressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct FormerReader {
    /// The facility.
    pub facility: FacilityId,
    /// The time at which its version was sent, or `None` if that was already superseded.
    pub version: Option<Moment>,
}

impl DocumentRequest {
    /// Returns its history, which is empty for a document of the index.
    #[must_use]
    pub fn history(&self) -> ResultHistory {
        self.history.clone().unwrap_or_default()
    }

    /// Returns the facilities that may have kept a copy when the consultation moved.
    #[must_use]
    pub fn former_readers(&self) -> &[FormerReader] {
        self.history.as_ref().map_or(&[][..], |history| history.former_readers.as_slice())
    }

    /// Iterates over the former readers whose copy is older than the custodian's last answer. The
    /// ledger cannot read a result, so it cannot tell whether that answer differs.
    pub fn outdated_readers(&self) -> impl Iterator<Item = FacilityId> {
        let outdated = self.former_readers().iter().filter(|it| it.version < self.answered());
        outdated.map(|it| it.facility).filter(|facility| *facility != self.reader)
    }

    /// Whether any facility has fetched an earlier version.
    #[must_use]
    pub fn has_earlier_copies(&self) -> bool {
        self.history().superseded > 0 || !self.former_readers().is_empty()
    }

    /// Returns the time at which the custodian last answered, if it is known.
    #[must_use]
    pub fn answered(&self) -> Option<Moment> {
        self.history().answered.or(self.envelope.as_ref().map(|envelope| envelope.attached))
    }

    /// Whether the custodian has yet to answer.
    #[must_use]
    pub fn is_owed(&self) -> bool {
        self.envelope.is_none() && !self.declined && !self.history().closed
    }

    /// Whether the reader has fetched the document's current version.
    #[must_use]
    pub fn is_fetched(&self) -> bool {
        self.history().received.is_some()
            || self.envelope.as_ref().is_some_and(|envelope| envelope.releases > 0)
    }

    /// Whether a version that was fetched is wrong, and nothing replaces it yet.
    #[must_use]
    pub fn is_retracted(&self) -> bool {
        self.has_earlier_copies() && self.declined
    }

    /// Returns the hash of the current version's envelope.
    #[must_use]
    pub fn envelope_hash(&self) -> Option<[u8; 32]> {
        self.envelope.as_ref().map(|envelope| envelope.hash).or(self.history().received)
    }

    /// Returns the size of its envelope.
    #[must_use]
    pub fn envelope_bytes(&self) -> u64 {
        self.envelope.as_ref().map_or(0, |envelope| envelope.sealed.bytes().len() as u64)
    }
}
