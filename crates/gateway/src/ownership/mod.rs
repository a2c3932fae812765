//! Resource-level authorization: what a call targets, and whether the caller may access it.

pub(crate) mod care;
pub(crate) mod check;
pub(crate) mod resources;
