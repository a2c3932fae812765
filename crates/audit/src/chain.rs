//! The journal's hash chain, implemented independently of `store`.

use sha2::{Digest, Sha256};

/// A SHA-256 hash.
pub type Hash = [u8; 32];

/// The initial value of the hash chain, before any batch is added.
pub const GENESIS: Hash = [0; 32];

/// The domain separator for chain hashes.
const DOMAIN_SEPARATOR: &[u8; 16] = b"cupo journal 1\n\0";

/// Returns the chain head (the hash chain's latest value) after the batch of revisions
/// `first..=last`: the SHA-256 of the domain separator, the previous head, both revisions as 8
/// little-endian bytes each, and the batch's bytes.
#[must_use]
pub fn next_chain_head(head: &Hash, first: u64, last: u64, payload: &[u8]) -> Hash {
    let mut prefix = [0; 64];
    prefix[..16].copy_from_slice(DOMAIN_SEPARATOR);
    prefix[16..48].copy_from_slice(head);
    prefix[48..56].copy_from_slice(&first.to_le_bytes());
    prefix[56..].copy_from_slice(&last.to_le_bytes());
    let mut hasher = Sha256::new();
    hasher.update(prefix);
    hasher.update(payload);
    hasher.finalize().into()
}

#[cfg(test)]
mod tests {
    use super::{GENESIS, next_chain_head};

    #[test]
    fn chain_hash_matches_the_store_crate() {
        // The expected hash is the same as in the test in `store/src/journal/batch.rs`.
        let golden = "4fc466e16c62f00e9313d68689fe473017991d52e19b15cea86f2140fe4b0fc5";
        assert_eq!(hex::encode(next_chain_head(&GENESIS, 1, 2, b"payload")), golden);
    }
}
