//! Tests of people, their credentials and their envelopes.

pub(crate) mod affiliations;
mod authority;
pub(crate) mod credentials;
pub(crate) mod details;
mod device_sessions;
mod envelopes;
mod merge_property;
mod registrations;
pub(crate) mod registry;
mod repairs;
pub(crate) mod representations;
pub(crate) mod revocations;
mod sign_in_codes;
