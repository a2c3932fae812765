//! Reads the published catalogue of health facilities.
//!
//! Start at [`Catalogue::read`] to parse a file; `client::import` sends it. Each row is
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
mod feed_periods;
pub(crate) mod position;
mod row;
mod service_sheet;
mod services;
mod state_filter;
mod telephone;

#[cfg(test)]
mod tests;

pub use catalogue::{Catalogue, Diagnostic, DiagnosticKind};
pub use diagnostic::{Problem, RowRejection};
pub use existing::ExistingFacilities;
pub use feed::read_feed;
pub use service_sheet::{ConfirmedBeds, ServiceSheet, Verdict, compare, service_rows, template};
pub use state_filter::StateFilter;
