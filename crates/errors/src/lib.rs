//! The error catalogue: one entry for each reason, shared by servers and clients.
//!
//! Start at [`Reason`]. Its entries are in `reason/table/`, by subject; each has a gRPC [`Code`],
//! an [`Exit`] status and its messages. [`Explanation`] presents an error to the user, and
//! [`LocalError`] covers errors that a client detects itself.
//!
//! Invariants: numbers and names are those of `proto/cupo/v1/reason.proto` and never change their
//! meaning; every text exists in both languages.
//!
//! Must not use: any workspace crate except `i18n`.

mod code;
mod exit;
mod explanation;
mod local;
mod reason;

pub use code::Code;
pub use exit::Exit;
pub use explanation::{Explain, Explanation};
pub use local::LocalError;
pub use reason::{Metadata, Reason, file_problem_message};
