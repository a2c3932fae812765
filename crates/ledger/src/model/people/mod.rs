//! Types for people, their credentials and their envelopes.

pub(crate) mod envelope;
pub(crate) mod person;
pub(crate) mod representation;
