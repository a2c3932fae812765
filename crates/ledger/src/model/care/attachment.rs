//! Files that belong to a referral or answer a document request. Their contents are in the document
//! store, and the ledger holds the only key.

use crate::model::numbered::numbered;
use crate::model::{
    Audience, Author, DocumentRequestId, Encrypted, FacilityId, Fingerprint, Moment, Notice,
    PersonId, ReferralId,
};

/// What a file is attached to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[allow(missing_docs, reason = "the field names are self-explanatory")]
pub enum AttachmentParent {
    /// A referral, whose origin and destination share the file.
    ToReferral { referral: ReferralId },
    /// A request for a document or a result, which the file answers.
    ToRequest { request: DocumentRequestId },
}

/// The format of a file, as recognised from its first bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum FileFormat {
    /// A PDF document.
    Pdf = 1,
    /// A PNG picture.
    Png = 2,
    /// A JPEG picture.
    Jpeg = 3,
    /// A WebP picture.
    Webp = 4,
    /// Plain text in UTF-8.
    Text = 5,
    /// An envelope, which only its reader can open.
    Sealed = 6,
    /// Plain text in Latin-1 or its superset, Windows-1252.
    #[level(Latin1Text)]
    Latin1Text = 7,
}

numbered!(FileFormat: Pdf, Png, Jpeg, Webp, Text, Sealed, Latin1Text);

/// A file in the document store. Its name is not kept, because a name can reveal a diagnosis.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct StoredFile {
    /// Its ID in the store.
    pub id: [u8; 16],
    /// Its size in bytes.
    pub size: u32,
    /// Its format.
    pub format: FileFormat,
    /// A hash of its key and its contents, so that short contents cannot be guessed from it. For an
    /// envelope, the SHA-256 hash of the envelope.
    pub hash: [u8; 32],
    /// Its key, encrypted with an identity key.
    pub key: Encrypted,
    /// The reader's key, if the file is an envelope.
    pub sealed_to: Option<Fingerprint>,
}

/// A patient's file.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Attachment {
    /// The patient.
    pub person: PersonId,
    /// What it is attached to.
    pub parent: AttachmentParent,
    /// The facility that uploaded it.
    pub custodian: FacilityId,
    /// The file, or `None` if a released result or a referral's file was corrected or taken back.
    /// That record remains, so that its readers learn that their copy is wrong.
    pub file: Option<StoredFile>,
    /// Whether the patient may read it.
    pub released: bool,
    /// The time at which it was uploaded.
    pub uploaded: Moment,
    /// The time at which it is next checked for expiry.
    pub deadline: Moment,
    /// The user who uploaded it.
    pub uploader: Option<Author>,
    /// The message about its release or, once the file is gone, about its withdrawal.
    #[added]
    pub notice: Option<ResultNotice>,
}

/// The latest message to a patient about a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct ResultNotice {
    /// When the result was released or withdrawn.
    pub queued: Moment,
    /// The message's delivery.
    pub status: Notice,
    /// Its recipient, once it has been sent.
    pub audience: Option<Audience>,
    /// Whether the provider that accepted it has yet to report that it reached the phone.
    pub awaits_receipt: bool,
    /// When staff told the patient by telephone instead.
    pub called: Option<Moment>,
}
