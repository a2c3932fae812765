//! Resource-level authorization: what a call targets, and whether the caller may access it.

pub(crate) mod relation;
pub(crate) mod touched;
