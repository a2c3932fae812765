//! Types for people, their details, their credentials and their envelopes.

pub(crate) mod coverage_period;
pub(crate) mod death;
pub(crate) mod details;
pub(crate) mod device_session;
pub(crate) mod envelope;
pub(crate) mod identification;
pub(crate) mod merge;
pub(crate) mod person;
pub(crate) mod proposal;
pub(crate) mod representation;
