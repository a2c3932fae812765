//! Unit tests.

pub(crate) mod conversion;
pub(crate) mod descriptor;
pub(crate) mod generated;
pub(crate) mod released;
