//! Journal batches and their hash chain.

use crate::log::Payload;
use crate::segments::array_at;
use crate::sha256::Sha256;

/// The head of a hash chain: a SHA-256 hash.
pub type Head = [u8; 32];

/// The head of the hash chain before the first batch.
pub const GENESIS: Head = [0; 32];

/// The domain separator for chain hashes.
const HASH_DOMAIN: &[u8; 16] = b"cupo journal 1\n\0";

/// The only record kind in a journal. The value is stored on disk and must never change.
pub(super) const BATCH_RECORD_KIND: u8 = 1;

/// The size of the prefix before a batch's payload: first revision, last revision and head.
pub(super) const PREFIX_BYTES: usize = 8 + 8 + 32;

/// Returns the chain head after the batch of revisions `first..=last`: the SHA-256 of the domain
/// separator, `head`, both revisions as 8 little-endian bytes each, and `payload`. The function is
/// pure, so a replica can compute a head without writing.
pub fn next_chain_head(head: &Head, first: u64, last: u64, payload: &[u8]) -> Head {
    let mut hasher = Sha256::new();
    hasher.update(HASH_DOMAIN);
    hasher.update(head);
    hasher.update(first.to_le_bytes());
    hasher.update(last.to_le_bytes());
    hasher.update(payload);
    hasher.finalize()
}

/// A batch read from the journal.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Batch {
    /// The batch's first revision.
    pub first: u64,
    /// The batch's last revision.
    pub last: u64,
    /// The chain head after this batch.
    pub head: Head,
    /// The batch's bytes, as appended.
    pub payload: Payload,
}

/// A batch that borrows from the read buffer.
pub(super) struct RawBatch<'a> {
    pub(super) first: u64,
    pub(super) last: u64,
    pub(super) head: Head,
    pub(super) payload: &'a [u8],
}

impl RawBatch<'_> {
    pub(super) fn to_batch(&self) -> Batch {
        let Self { first, last, head, payload } = *self;
        Batch { first, last, head, payload: Payload::from(payload) }
    }
}

pub(super) fn encode_prefix(first: u64, last: u64, head: &Head) -> [u8; PREFIX_BYTES] {
    let mut bytes = [0; PREFIX_BYTES];
    bytes[..8].copy_from_slice(&first.to_le_bytes());
    bytes[8..16].copy_from_slice(&last.to_le_bytes());
    bytes[16..].copy_from_slice(head);
    bytes
}

/// Decodes a record as a batch. The error describes what is invalid.
pub(super) fn decode_batch(kind: u8, payload: &[u8]) -> Result<RawBatch<'_>, &'static str> {
    if kind != BATCH_RECORD_KIND {
        return Err("a journal record of an unknown kind");
    }
    if payload.len() < PREFIX_BYTES {
        return Err("a batch is too short for its prefix");
    }
    let first = u64::from_le_bytes(array_at(payload, 0));
    let last = u64::from_le_bytes(array_at(payload, 8));
    if first == 0 || last < first || last == u64::MAX {
        return Err("a batch with impossible revisions");
    }
    let head = array_at(payload, 16);
    Ok(RawBatch { first, last, head, payload: &payload[PREFIX_BYTES..] })
}

#[cfg(test)]
mod tests {
    use super::{BATCH_RECORD_KIND, GENESIS, decode_batch, encode_prefix, next_chain_head};

    #[test]
    fn chain_hash_matches_golden_and_covers_all_inputs() {
        let golden = next_chain_head(&GENESIS, 1, 2, b"payload");
        let hex = hex::encode(golden);
        assert_eq!(hex, "4fc466e16c62f00e9313d68689fe473017991d52e19b15cea86f2140fe4b0fc5");
        let others = [
            next_chain_head(&[1; 32], 1, 2, b"payload"),
            next_chain_head(&GENESIS, 2, 2, b"payload"),
            next_chain_head(&GENESIS, 1, 3, b"payload"),
            next_chain_head(&GENESIS, 1, 2, b"payloae"),
        ];
        assert!(others.iter().all(|other| *other != golden));
    }

    #[test]
    fn invalid_batches_are_rejected_with_a_reason() {
        let rows = [
            (BATCH_RECORD_KIND, encode_prefix(1, 1, &GENESIS).to_vec(), None),
            (2, encode_prefix(1, 1, &GENESIS).to_vec(), Some("unknown kind")),
            (BATCH_RECORD_KIND, vec![0; 47], Some("too short")),
            (
                BATCH_RECORD_KIND,
                encode_prefix(0, 1, &GENESIS).to_vec(),
                Some("impossible revisions"),
            ),
            (
                BATCH_RECORD_KIND,
                encode_prefix(3, 2, &GENESIS).to_vec(),
                Some("impossible revisions"),
            ),
            (
                BATCH_RECORD_KIND,
                encode_prefix(3, u64::MAX, &GENESIS).to_vec(),
                Some("impossible revisions"),
            ),
        ];
        for (kind, bytes, expected) in rows {
            let error = decode_batch(kind, &bytes).err();
            assert_eq!(error.is_some(), expected.is_some());
            assert!(error.unwrap_or_default().contains(expected.unwrap_or_default()));
        }
    }
}
