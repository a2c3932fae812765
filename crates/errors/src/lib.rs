//! The error catalogue: one row for each reason, shared by the servers that reject requests and
//! the clients that explain the errors.
//!
//! Enter at [`Reason`]; the rows are in `table/`, by subject. [`Language`], [`Texts`], [`Exit`] and
//! [`Code`] are what a row is made of.
//!
//! Invariants: numbers and names are those of `proto/cupo/v1/reason.proto` and never change their
//! meaning; every text exists in both languages.
//!
//! Absent: every other crate except `i18n`.

mod code;
mod exit;
mod explanation;
mod local;
mod reason;

pub use code::Code;
pub use exit::Exit;
pub use explanation::{Explain, Explanation};
pub use local::LocalError;
pub use reason::{Metadata, Reason, problem};
