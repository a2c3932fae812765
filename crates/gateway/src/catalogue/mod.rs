//! The catalogue of institutions, facilities and services.

pub(crate) mod filters;
pub(crate) mod operations;
