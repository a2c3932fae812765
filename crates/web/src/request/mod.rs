//! One browser request: its fields, its caller, its calls to the services and its errors.

#[macro_use]
pub(crate) mod calls;

pub(crate) mod caller;
pub(crate) mod cases;
pub(crate) mod context;
pub(crate) mod details_form;
pub(crate) mod error;
pub(crate) mod fields;
pub(crate) mod file_stream;
mod lookups;
pub(crate) mod portal;
mod unavailable;
pub(crate) mod undo;
mod upload;
