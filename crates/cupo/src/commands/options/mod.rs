//! Option groups that several commands share.

pub(crate) mod named;
pub(crate) mod need;
