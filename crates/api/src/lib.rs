//! The messages generated from `proto/`, and their conversion to the ledger's types.
//!
//! Start at [`v1`] for messages, clients and services; at [`names`] for resource names; at
//! [`convert`] for the conversions, by subject; at [`outcome`] and [`mod@reason`] for responses.
//!
//! Invariants: every conversion is total. Input becomes either a valid value or an [`InputError`]
//! that names the field, the limit and the fix; no input can cause a panic.
//!
//! Must not use: openraft, storage, sockets, clocks.

pub mod convert;
pub mod edits;
pub mod free_text;
pub mod health;
pub mod in_process;
mod input;
pub mod institutions;
pub mod limits;
pub mod names;
mod order;
pub mod outcome;
pub mod reason;
pub mod time;
pub mod validate;

pub use api_generated::{
    Call, Caller, MutatingRequest, PageRequest, PageResponse, Pager, RawCall, RawReply, Reply,
    Unsent, Wire, internal, v1,
};
pub use input::{FieldError, InputError, Problem};
pub use limits::{AGE_YEARS_MAX, DEADLINE_MAX, FULL_NAME_BYTES_MAX};
pub use order::Order;

/// The response header with which a drained node asks its client to prefer another node.
pub const DRAINED_HEADER: &str = "x-cupo-drained";

#[cfg(test)]
mod tests;
