//! Types for bed counts and ward reports.

pub(crate) mod need;
pub(crate) mod vacancy;
pub(crate) mod ward;
