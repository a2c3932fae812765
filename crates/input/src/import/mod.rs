//! Reads the published catalogue of health facilities and registers them.
//!
//! Start at [`Catalogue::read`] to parse a file and at [`import_batch`] to send it. Each row is
//! imported, imported with a warning, skipped (because it provides no care or the cluster has
//! better data), or rejected, always with its line and reason: nothing is dropped silently.
//!
//! Invariants: a wrong check digit is reported but never rejected (4 % of the codes in use have
//! one); a number of beds from a published catalogue is a proposal that an operator must confirm,
//! while one from a [`ServiceSheet`] is the operator's own statement.

mod catalogue;
mod columns;
mod diagnostic;
mod existing;
mod feed;
mod feed_details;
mod institutions;
pub(crate) mod position;
mod row;
mod send;
mod service_sheet;
mod services;
mod telephone;

#[cfg(test)]
mod tests;

pub use catalogue::{Catalogue, Diagnostic, DiagnosticKind};
pub use diagnostic::{Problem, RowRejection};
pub use existing::{ExistingFacilities, fetch_profile};
pub use feed::read_feed;
pub use institutions::institution_name;
pub use send::{BATCH_ROWS, import_batch, put_institutions};
pub use service_sheet::{ConfirmedBeds, ServiceSheet, template};
