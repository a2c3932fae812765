//! Operations on people, their details, their credentials and their envelopes.

pub(crate) mod attach_envelope;
pub(crate) mod change_credential;
mod device_sessions;
pub(crate) mod disclose;
pub(crate) mod end_logins;
pub(crate) mod erase_person;
pub(crate) mod feed_affiliations;
pub(crate) mod link_person;
pub(crate) mod merge_persons;
pub(crate) mod publish_envelope_key;
pub(crate) mod put_details;
pub(crate) mod put_registration;
pub(crate) mod put_summary;
pub(crate) mod record_death;
pub(crate) mod record_disclosures;
pub(crate) mod record_export;
pub(crate) mod register_person;
pub(crate) mod release_envelope;
mod repair_records;
pub(crate) mod represent;
mod sessions;
pub(crate) mod shred_envelope;
pub(crate) mod sign_in_codes;
mod undo_death;
pub(crate) mod unlink_person;

pub use attach_envelope::AttachEnvelope;
pub use change_credential::{ChangeCredential, CredentialChange};
pub use device_sessions::{RenewSession, RevokeSessions, StartSession};
pub use disclose::Disclose;
pub use end_logins::EndLogins;
pub use erase_person::ErasePerson;
pub use feed_affiliations::{AffiliationLine, FeedAffiliations};
pub use link_person::LinkPerson;
pub use merge_persons::MergePersons;
pub use publish_envelope_key::PublishEnvelopeKey;
pub use put_details::{PutDetails, RewrapDetail, VerifyPhone};
pub use put_registration::{PutRegistration, RemoveCopy};
pub use put_summary::PutSummary;
pub use record_death::RecordDeath;
pub use record_disclosures::{Disclosure, RecordDisclosures};
pub use record_export::RecordExport;
pub use register_person::{RegisterOwnPatient, RegisterPerson};
pub use release_envelope::ReleaseEnvelope;
pub use repair_records::{
    DeclineIdentityChange, MarkDifferent, MergePatients, ReplaceCurp, UndoMerge,
};
pub use represent::EndRepresentation;
pub use shred_envelope::ShredEnvelope;
pub use sign_in_codes::{EnterSignInCode, IssueSignInCode};
pub use unlink_person::UnlinkPerson;
