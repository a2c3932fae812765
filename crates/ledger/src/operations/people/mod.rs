//! Operations on people, their details, their credentials and their envelopes.

pub(crate) mod attach_envelope;
pub(crate) mod change_credential;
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
pub(crate) mod represent;
mod sessions;
pub(crate) mod shred_envelope;
pub(crate) mod sign_in_codes;
mod undo_death;
pub(crate) mod unlink_person;
