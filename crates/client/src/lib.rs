//! Asks a cluster: any of its servers, another one when that cannot answer, under one identity and
//! one deadline however often it is asked.
//!
//! Enter at [`Session`]; [`records`] makes rows of what it answers.

mod call;
pub mod catalogue;
mod endpoints;
mod error;
pub mod limits;
pub mod proof;
mod purpose;
mod reason;
mod session;
mod status;

pub use endpoints::{DEFAULT_ENDPOINTS, are_among};
pub use error::ClientError;
pub use purpose::Purpose;
pub use reason::{passes, reason_of, settles};
pub use session::{Asked, Session};

#[cfg(test)]
mod tests;
