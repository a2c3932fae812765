//! Fuzzes checkpoint restoration: any bytes must give a consistent ledger or an error.

#![no_main]

use libfuzzer_sys::fuzz_target;
use replica::checkpoint::CheckpointRestorer;

fuzz_target!(|input: &[u8]| {
    // The input is a sequence of parts, each with a two-byte length prefix: first the checkpoint's
    // metadata, then its chunks.
    let mut parts = Vec::new();
    let mut rest = input;
    while let Some((length, after)) = rest.split_first_chunk::<2>() {
        let length = usize::from(u16::from_le_bytes(*length)).min(after.len());
        let (part, after) = after.split_at(length);
        parts.push(part);
        rest = after;
    }
    let Some((meta, chunks)) = parts.split_first() else { return };
    let Ok(mut restoration) = CheckpointRestorer::begin(meta) else { return };
    for chunk in chunks {
        if restoration.add_chunk(chunk).is_err() {
            return;
        }
    }
    if let Ok(ledger) = restoration.finish() {
        assert_eq!(ledger.recomputed_digest(), ledger.digest());
    }
});
