//! Tests valid, corrupt and tampered exports.

use super::*;
use crate::export;
use crate::frame::{MAGIC, PREFIX_BYTES};
use crate::head::{Head, Signer};
use crate::tree::Frontier;
use proptest::prelude::*;

const EVENTS_PER_BATCH: u64 = 3;

/// Returns a batch of three revisions with one event each.
fn payload(first: u64) -> Vec<u8> {
    let mut bytes = vec![8, 1, 16, u8::try_from(first).expect("small"), 25];
    bytes.extend((1_000 + first).to_le_bytes());
    for delta in 0..EVENTS_PER_BATCH {
        let delta = u8::try_from(delta).expect("small");
        bytes.extend([34, 6, 0x0a, 2, b'h', b'i', 80, delta]);
    }
    bytes
}

fn signer() -> Signer {
    Signer::new(&[5; 32])
}

/// Builds an export of `count` batches that follow `before` earlier batches, with a signed head
/// after every `per_head` batches. Also returns the file offset of each batch.
fn export(before: u64, count: u64, per_head: u64) -> (Vec<u8>, Vec<usize>) {
    export_with_payload(before, count, per_head, &payload)
}

fn export_with_payload(
    before: u64,
    count: u64,
    per_head: u64,
    payload: &dyn Fn(u64) -> Vec<u8>,
) -> (Vec<u8>, Vec<usize>) {
    let mut at = BaseState::genesis();
    let step = |at: &mut BaseState| {
        let first = at.revision + 1;
        let last = at.revision + EVENTS_PER_BATCH;
        let payload = payload(first);
        at.chain_head = next_chain_head(&at.chain_head, first, last, &payload);
        at.tree.push(leaf_hash(first, last, &at.chain_head), |_| {});
        at.revision = last;
        at.event_count += EVENTS_PER_BATCH;
        at.moment = 1_000 + first;
        (first, last, payload)
    };
    for _ in 0..before {
        step(&mut at);
    }
    let last_revision = (before + count) * EVENTS_PER_BATCH;
    let home = Jurisdiction::MEXICO;
    let header = Header {
        cluster: "three".to_owned(),
        incarnation: 1,
        node: 2,
        from: home,
        to: home,
        base: at.clone(),
        last_revision,
        public_key: signer().public_key(),
    };
    let mut out = export::encode_preamble(&header);
    let mut starts = Vec::new();
    for batch in 1..=count {
        let (first, last, payload) = step(&mut at);
        starts.push(out.len());
        export::append_batch(&mut out, first, last, &at.chain_head, &payload);
        if batch % per_head == 0 || batch == count {
            let head = Head {
                cluster: "three".to_owned(),
                incarnation: 1,
                node: 2,
                jurisdiction: home,
                revision: at.revision,
                batches: at.tree.size(),
                events: at.event_count,
                chain: at.chain_head,
                root: at.tree.root(),
                moment: at.moment,
            };
            export::append_head(&mut out, &signer().sign(head));
        }
    }
    export::append_trailer(&mut out, &header, count, &signer());
    (out, starts)
}

fn finding(bytes: &[u8]) -> Finding {
    match verify(bytes, &[]) {
        Err(VerifyError::Invalid(finding)) => finding,
        other => panic!("{other:?}"),
    }
}

/// Recomputes a frame's checksum, as an attacker would.
fn fix_checksum(bytes: &mut [u8], start: usize) {
    let length = u32::from_le_bytes(bytes[start..start + 4].try_into().expect("four"));
    let content = start + PREFIX_BYTES;
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&bytes[start..start + 4]);
    hasher.update(&bytes[start + 8..content + length as usize]);
    let check = hasher.finalize();
    bytes[start + 4..start + 8].copy_from_slice(&check.to_le_bytes());
}

#[test]
fn unmodified_export_verifies() {
    for (before, count, per_head) in [(0, 1, 1), (0, 7, 3), (5, 7, 3), (8, 4, 2)] {
        let (bytes, _) = export(before, count, per_head);
        let report =
            verify(&bytes[..], &[signer().public_key()]).expect("an unmodified export verifies");
        assert_eq!((report.batches, report.events), (count, count * EVENTS_PER_BATCH));
        assert_eq!(report.head.head.revision, (before + count) * EVENTS_PER_BATCH);
        assert_eq!(report.head_count, count.div_ceil(per_head));
    }
}

#[test]
fn untrusted_key_is_rejected() {
    let (bytes, _) = export(0, 2, 1);
    let other = Signer::new(&[6; 32]).public_key();
    assert!(matches!(
        verify(&bytes[..], &[other]),
        Err(VerifyError::Invalid(Finding { problem: Problem::UntrustedKey, .. }))
    ));
}

#[test]
fn tampering_with_recomputed_checksum_breaks_the_chain() {
    let (original, starts) = export(5, 7, 3);
    for (batch, start) in starts.iter().enumerate() {
        let content = start + PREFIX_BYTES;
        let batch = batch as u64;
        // Tamper with each part of the batch in turn: its first revision, last revision, hash and
        // events.
        for (at, expected) in [
            (content, Problem::RevisionGap),
            (content + 9, Problem::ChainMismatch),
            (content + 16, Problem::ChainMismatch),
            (content + 61, Problem::ChainMismatch),
        ] {
            let mut bytes = original.clone();
            bytes[at] ^= 4;
            fix_checksum(&mut bytes, *start);
            let reported = finding(&bytes);
            assert_eq!((reported.problem, reported.offset), (expected, *start as u64));
            assert_eq!(reported.batch, Some(batch + 1));
            assert_eq!(reported.first_revision, (5 + batch) * EVENTS_PER_BATCH + 1);
        }
    }
}

#[test]
fn tampering_with_recomputed_hashes_fails_the_next_signature() {
    // The attacker rewrites history from batch 5 on, but does not have the node's key.
    let forged = |first: u64| {
        let mut bytes = payload(first);
        if first == 13 {
            bytes[17] = b'H';
        }
        bytes
    };
    let (honest, _) = export(0, 9, 3);
    let (forgery, _) = export_with_payload(0, 9, 3, &forged);
    // Combine the forged batches with the signed heads of the genuine export.
    let mut bytes = forgery.clone();
    let mut at = MAGIC.len();
    while at < bytes.len() {
        let length = u32::from_le_bytes(bytes[at..at + 4].try_into().expect("four")) as usize;
        let next = at + PREFIX_BYTES + length;
        if bytes[at + 8] == Kind::Head as u8 {
            bytes[at..next].copy_from_slice(&honest[at..next]);
        }
        at = next;
    }
    let reported = finding(&bytes);
    assert_eq!(
        (reported.problem, reported.first_revision, reported.last_revision),
        (Problem::HeadMismatch, 10, Some(18))
    );
}

#[test]
fn decreasing_timestamps_are_detected() {
    let late = |first: u64| {
        let mut bytes = payload(first);
        if first == 4 {
            bytes[5..13].copy_from_slice(&9_000_u64.to_le_bytes());
        }
        bytes
    };
    let (bytes, _) = export_with_payload(0, 4, 9, &late);
    let reported = finding(&bytes);
    assert_eq!(
        (reported.problem, reported.batch),
        (Problem::InconsistentEvents("an event's moment goes backwards"), Some(3))
    );
}

#[test]
fn truncated_or_extended_export_is_detected() {
    let (original, starts) = export(0, 3, 2);
    for length in 0..original.len() {
        assert!(verify(&original[..length], &[]).is_err(), "{length}");
    }
    assert_eq!(finding(&original[..starts[2]]).problem, Problem::Truncated);
    let longer = [original.as_slice(), b"x"].concat();
    assert_eq!(finding(&longer).problem, Problem::TrailingData);
    // A whole batch frame is removed.
    let gap = [&original[..starts[0]], &original[starts[1]..]].concat();
    assert_eq!((finding(&gap).problem, finding(&gap).first_revision), (Problem::RevisionGap, 1));
}

#[test]
fn header_change_is_detected_by_the_trailer() {
    let (mut bytes, _) = export(5, 2, 1);
    let at =
        bytes.windows(7).position(|text| text == b"to = MX").expect("the header has this line");
    bytes[at + 5..at + 7].copy_from_slice(b"US");
    fix_checksum(&mut bytes, MAGIC.len());
    assert_eq!(finding(&bytes).problem, Problem::TrailerMismatch);
}

#[test]
fn empty_tree_root_is_hash_of_empty_string() {
    let empty_hash = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
    assert_eq!(hex::encode(Frontier::default().root()), empty_hash);
}

proptest! {
    #[test]
    fn any_bit_flip_is_detected_and_located(
        before in 0_u64..6, count in 1_u64..9, per_head in 1_u64..5,
        at in any::<prop::sample::Index>(), bit in 0_u8..8,
    ) {
        let (mut bytes, starts) = export(before, count, per_head);
        let at = at.index(bytes.len());
        bytes[at] ^= 1 << bit;
        let reported = finding(&bytes);
        prop_assert!(reported.offset <= at as u64, "{reported} for a byte at {at}");
        if at < MAGIC.len() {
            prop_assert_eq!(reported.problem, Problem::UnknownFormat);
            return Ok(());
        }
        // The finding points to exactly the modified frame.
        let rest = &bytes[reported.offset as usize..];
        prop_assert!(rest.len() >= at - reported.offset as usize);
        if let Some(batch) = starts.iter().rposition(|start| *start <= at) {
            let next = starts.get(batch + 1).copied().unwrap_or(usize::MAX);
            prop_assert!(reported.offset >= starts[batch] as u64 && reported.offset < next as u64);
            if reported.offset == starts[batch] as u64 {
                prop_assert_eq!(reported.batch, Some(batch as u64 + 1));
                let first_revision = (before + batch as u64) * EVENTS_PER_BATCH + 1;
                prop_assert_eq!(reported.first_revision, first_revision);
            }
        }
    }

    #[test]
    fn random_bytes_never_verify(bytes in prop::collection::vec(any::<u8>(), 0..400)) {
        prop_assert!(verify(&bytes[..], &[]).is_err());
        let begun = [MAGIC.as_slice(), &bytes].concat();
        prop_assert!(verify(&begun[..], &[]).is_err());
    }
}
