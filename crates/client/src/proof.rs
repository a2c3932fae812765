//! Client-side verification of journal heads and proofs.

use audit::{Consistency, Hash, Inclusion, SignedHead, leaf};
use tonic::codegen::Bytes;
use wire::v1;

/// Parses a signed head. Returns `None` unless the signature is valid and the signed text matches
/// the message's fields.
#[must_use]
pub fn read(message: &v1::SignedHead) -> Option<SignedHead> {
    let signed = SignedHead::parse(&message.text).ok()?;
    let head = &signed.head;
    let same = (head.revision, head.batches, head.events)
        == (message.revision, message.batch_count, message.event_count)
        && message.root[..] == head.root
        && message.chain[..] == head.chain
        && message.public_key[..] == signed.key;
    (same && signed.holds()).then_some(signed)
}

/// Verifies a proof for `revision` and, if set, `since`, relying only on the head's signature.
#[must_use]
pub fn holds(proof: &v1::ProveResponse, revision: u64, since: Option<u64>) -> bool {
    let Some(head) = proof.head.as_ref().and_then(read) else { return false };
    let Ok(chain) = Hash::try_from(&proof.chain[..]) else { return false };
    let hashes = |list: &[Bytes]| -> Option<Vec<Hash>> {
        let bounded = list.len() <= audit::limits::PROOF_HASHES_MAX;
        bounded.then(|| list.iter().map(|hash| Hash::try_from(&hash[..]).ok()).collect())?
    };
    let Some(path) = hashes(&proof.inclusion) else { return false };
    let inclusion = Inclusion { index: proof.leaf, size: head.head.batches, path };
    let own = leaf(proof.first, proof.last, &chain);
    let is_in = (proof.first..=proof.last).contains(&revision)
        && inclusion.root(&own) == Some(head.head.root);
    let continues = || {
        let earlier = proof.since.as_ref().and_then(read)?;
        let path = hashes(&proof.consistency)?;
        let (from, to) = (earlier.head.batches, head.head.batches);
        let consistency = Consistency { from, to, path };
        // The empty journal is a prefix of every journal.
        let nothing = from == 0 && earlier.head.events == 0;
        Some(nothing || consistency.holds(&earlier.head.root, &head.head.root))
    };
    is_in && (since.is_none() || continues() == Some(true))
}
