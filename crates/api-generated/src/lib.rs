//! The code generated from `proto/`. Other crates use it through `api`.
//!
//! Must not use: any crate of the workspace, so that only a change to `proto/` recompiles it.

mod call;
mod methods;
mod mutating;
mod pager;
mod unary;

pub use call::{Call, Caller, RawCall, RawReply, Reply, Unsent};
pub use mutating::MutatingRequest;
pub use pager::{PageRequest, PageResponse, Pager};
pub use unary::Wire;

/// The public messages, clients and services of package `cupo.v1`.
#[allow(missing_docs, unused_qualifications, clippy::all)]
pub mod v1 {
    include!("generated/cupo.v1.rs");

    /// Descriptors of the public messages with their comments, for reflection.
    pub const FILE_DESCRIPTOR_SET: &[u8] = include_bytes!("generated/cupo.v1.bin");
}

/// The messages and service of package `cupo.internal.v1`, used only between peers.
#[allow(missing_docs, unused_qualifications, clippy::all)]
pub mod internal {
    include!("generated/cupo.internal.v1.rs");
}

#[cfg(test)]
mod tests;
