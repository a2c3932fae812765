//! Option groups that several commands share.

pub(crate) mod need;
pub(crate) mod person_args;
