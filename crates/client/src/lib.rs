//! A cluster client. It calls any server and fails over to another, keeping one request ID and one
//! deadline across all attempts.
//!
//! Start at [`Session`]; [`proof`] verifies a node's journal heads and proofs.

pub mod attachments;
mod call_kind;
mod endpoints;
mod error;
pub mod import;
pub mod limits;
pub mod proof;
mod reason;
mod session;
mod status;

pub use call_kind::CallKind;
pub use endpoints::{DEFAULT_ENDPOINTS, is_endpoint_subset};
pub use error::ClientError;
pub use reason::{is_final, is_retryable, reason_of};
pub use session::{Attempt, Session};

use api::v1::Consistency;
use api::v1::consistency::Want;

/// The consistency of a read that follows a change, which another node may have made.
pub const LATEST: Option<Consistency> = Some(Consistency { want: Some(Want::Linearizable(true)) });

#[cfg(test)]
mod tests;
