//! The registry of people, and staff accounts.

pub(crate) mod accounts;
pub(crate) mod affiliations;
pub(crate) mod deaths;
