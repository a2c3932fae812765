//! A referral's clinical notes. The gateway encrypts them, and the ledger cannot read them.
//!
//! Notes are part of the referral's record, so they follow its merges and its eviction. The cost
//! is that the journal cannot rebuild them.

use crate::model::cluster::author::Author;
use crate::model::ids::FacilityId;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::people::envelope::Sealed;
use alloc::vec::Vec;

/// The purpose of a note.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum NoteKind {
    /// The sender's transfer note.
    Transfer = 1,
    /// A receiver's request for missing information.
    Question = 2,
    /// The sender's answer.
    Answer = 3,
    /// A specialist's written advice, instead of an appointment.
    Advice = 4,
    /// The receiver's report after the discharge.
    CounterReferral = 5,
}

numbered!(NoteKind: Transfer, Question, Answer, Advice, CounterReferral);

impl NoteKind {
    /// Whether the note returns the patient's care to the sender.
    #[must_use]
    pub const fn is_reply(self) -> bool {
        matches!(self, Self::Advice | Self::CounterReferral)
    }
}

/// A clinical note. It never changes: a correction is a later note of the same kind.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReferralNote {
    /// Its purpose.
    pub kind: NoteKind,
    /// The facility that wrote it.
    pub facility: FacilityId,
    /// The staff member who entered it.
    pub author: Author,
    /// The time at which it was stored.
    pub written: Moment,
    /// The identity key's version, followed by the ciphertext.
    pub content: Sealed,
}

impl ReferralNote {
    /// Returns the version of the identity key that decrypts the note.
    #[must_use]
    pub fn key_version(&self) -> u8 {
        self.content.bytes()[0]
    }
}

/// A referral's notes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct ReferralNotes {
    /// The notes, oldest first; empty once they have been destroyed.
    pub entries: Vec<ReferralNote>,
}
