//! Client-side verification of journal heads and proofs.

use api::v1;
use audit::{ConsistencyProof, Hash, InclusionProof, SignedHead, leaf_hash};
use tonic::codegen::Bytes;

/// Parses a signed head. Returns `None` unless the signature is valid and the signed text matches
/// the message's fields.
#[must_use]
pub fn verified_head(message: &v1::SignedHead) -> Option<SignedHead> {
    let signed = SignedHead::parse(&message.text).ok()?;
    let head = &signed.head;
    let fields_match = (head.revision, head.batches, head.events)
        == (message.revision, message.batch_count, message.event_count)
        && message.root[..] == head.root
        && message.chain[..] == head.chain
        && message.public_key[..] == signed.key;
    (fields_match && signed.is_valid()).then_some(signed)
}

/// Verifies the proof that the journal includes `revision` and, if `since` is set, that the journal
/// extends the earlier signed head in the proof. Only the signatures of the heads are trusted.
#[must_use]
pub fn verify(proof: &v1::ProveResponse, revision: u64, since: Option<u64>) -> bool {
    let Some(head) = proof.head.as_ref().and_then(verified_head) else { return false };
    let Ok(chain) = Hash::try_from(&proof.chain[..]) else { return false };
    let hashes = |list: &[Bytes]| -> Option<Vec<Hash>> {
        let bounded = list.len() <= audit::limits::PROOF_HASHES_MAX;
        bounded.then(|| list.iter().map(|hash| Hash::try_from(&hash[..]).ok()).collect())?
    };
    let Some(path) = hashes(&proof.inclusion) else { return false };
    let inclusion = InclusionProof { index: proof.leaf, size: head.head.batches, path };
    let leaf_hash = leaf_hash(proof.first, proof.last, &chain);
    let is_included = (proof.first..=proof.last).contains(&revision)
        && inclusion.root(&leaf_hash) == Some(head.head.root);
    let is_consistent = || {
        let earlier = proof.since.as_ref().and_then(verified_head)?;
        let path = hashes(&proof.consistency)?;
        let from = earlier.head.batches;
        let to = head.head.batches;
        let consistency = ConsistencyProof { from, to, path };
        // The empty journal is a prefix of every journal.
        let is_empty = from == 0 && earlier.head.events == 0;
        Some(is_empty || consistency.verify(&earlier.head.root, &head.head.root))
    };
    is_included && (since.is_none() || is_consistent() == Some(true))
}
