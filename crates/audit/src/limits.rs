//! The limits of this crate, each with its rationale.

/// The maximum size of an export frame. A journal batch is at most 32 MiB, including its prefix.
pub const FRAME_BYTES_MAX: usize = 33 << 20;

/// The maximum size of a header, head or trailer text, which holds a few short lines and at most 64
/// peaks of the Merkle tree.
pub const TEXT_BYTES_MAX: usize = 16 << 10;

/// The maximum number of peaks (roots of complete subtrees) in a Merkle tree: one for each bit of
/// its 64-bit leaf count.
pub const PEAKS_MAX: usize = 64;

/// The maximum number of hashes in a Merkle proof: two for each level of the tree.
pub const PROOF_HASHES_MAX: usize = 2 * PEAKS_MAX;

/// The number of batches between signed heads in an export. Tampering that also recomputes all
/// later hashes is detected at the next signature, and so is located within this many batches.
/// Heads are spaced out because verifying one signature takes as long as verifying about twenty
/// batches of ten events.
pub const BATCHES_PER_HEAD: u64 = 4_096;

const _: () = assert!(TEXT_BYTES_MAX < FRAME_BYTES_MAX);
const _: () = assert!(PEAKS_MAX * 66 < TEXT_BYTES_MAX);
