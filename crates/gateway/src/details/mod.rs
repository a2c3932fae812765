//! Patients' names and contact details, and the summaries of their cases, which are encrypted.

pub(crate) mod age;
pub(crate) mod contact_source;
pub(crate) mod copy_encryption;
pub(crate) mod encryption;
mod key_rotation;
mod past_visits;
mod phone_attestation;
pub(crate) mod read;
pub(crate) mod registration;
pub(crate) mod repeated;
pub(crate) mod returning;
pub(crate) mod sources;
pub(crate) mod summary;
pub(crate) mod write;
pub(crate) mod zone;
