//! Tools for auditors: the journal's hash chain and Merkle tree, signed heads, and exports.
//!
//! Start at [`verify`], which checks an [`Export`](export) without a cluster, and at
//! [`SignedHead`], [`InclusionProof`] and [`ConsistencyProof`], which check a node's claims. Nodes
//! write exports with [`export`].
//!
//! Invariants: the chain is computed independently of `store`, so that a bug there is detected
//! here. Any changed byte of an export is detected, and its batch or line is reported. No input can
//! cause a panic or unbounded memory use.
//!
//! Must not use: ledger, store, replica, tokio, clocks, files. Input comes from a
//! [`std::io::Read`].

pub mod export;
pub mod limits;

mod chain;
mod events;
mod finding;
mod frame;
mod head;
mod jurisdiction;
mod lines;
mod proof;
mod tree;
mod verify;

pub use chain::{GENESIS, Hash, next_chain_head};
pub use finding::{Finding, Problem, VerifyError};
pub use head::{Head, SignedHead, Signer};
pub use jurisdiction::Jurisdiction;
pub use lines::TextError;
pub use proof::{ConsistencyProof, InclusionProof, SubtreeRoots};
pub use tree::{Frontier, leaf_hash};
pub use verify::{Report, verify};
