//! Tests of bed counts and ward reports.

pub(crate) mod boards;
pub(crate) mod counts;
mod order_property;
pub(crate) mod ward;
pub(crate) mod ward_property;
