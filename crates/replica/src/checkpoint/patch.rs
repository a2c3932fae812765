//! Patches, with which a checkpoint keeps a large chunk of the previous one that changed little.
//!
//! An hour's traffic changes a few records in nearly every chunk of the large tables. The manifest
//! then lists the old chunk, called the base, followed by a patch with all the changes since. The
//! patch's name is the base's, a plus sign, and the day on which the base was first patched.
//!
//! A base still has the records that were since replaced or erased, so it is patched for at most a
//! day.
//!
//! Each node patches its own earlier checkpoints, so nodes have different chunks for the same
//! state. A new leader's first backup is therefore larger. The values of details are never
//! patched.

use super::RestorationError;
use crate::codec::limits::CHUNK_BYTES_MAX;
use crate::codec::split_chunk;
use ledger::model::Moment;
use ledger::record_hash;
use prost::Message;
use store::checkpoint::Chunk;

/// The tables that grow with the population. The others hold short-lived secrets or are small.
const PATCHED_TABLES: [&str; 10] = [
    "agendas",
    "commitments",
    "consents",
    "details",
    "documents",
    "lines",
    "people",
    "referrals",
    "studies",
    "uniques",
];

/// A patch is written again by each checkpoint that changes it, so it must stay this many times
/// smaller than its chunk.
const CHUNK_TO_PATCH_RATIO_MIN: usize = 16;

/// How many records of the base may be skipped to find the next unchanged one.
const SKIPPED_RECORDS_MAX: usize = 128;

const DAY_SECONDS: u64 = 86_400;

#[derive(Clone, PartialEq, Message)]
struct PatchMessage {
    #[prost(message, repeated, tag = "1")]
    steps: Vec<StepMessage>,
}

/// Copies the base's bytes `start..end`, and then appends `added`.
#[derive(Clone, PartialEq, Message)]
struct StepMessage {
    #[prost(uint32, tag = "1")]
    start: u32,
    #[prost(uint32, tag = "2")]
    end: u32,
    #[prost(bytes = "vec", tag = "3")]
    added: Vec<u8>,
}

/// A chunk of records as a manifest lists it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StoredChunk<'a> {
    pub base: &'a Chunk,
    pub patch: Option<&'a Chunk>,
}

/// Pairs each chunk of a manifest with its patch.
pub(crate) fn pair(chunks: &[Chunk]) -> impl Iterator<Item = StoredChunk<'_>> {
    let mut chunks = chunks.iter().peekable();
    std::iter::from_fn(move || {
        let base = chunks.next()?;
        let is_patch = |next: &&Chunk| {
            next.name.strip_prefix(&base.name).is_some_and(|rest| rest.starts_with('+'))
        };
        Some(StoredChunk { base, patch: chunks.next_if(is_patch) })
    })
}

/// Returns the name of a patch to this chunk, or `None` if the chunk must be written whole.
pub(super) fn next_name(previous: StoredChunk<'_>, now: Moment) -> Option<String> {
    let chunk = previous.base.name.as_str();
    let (table, _) = chunk.split_once('-')?;

    // Each chunk's day starts at another time, which spreads the rewrites.
    let day = (now.seconds() + record_hash(0, chunk) % DAY_SECONDS) / DAY_SECONDS;
    let name = format!("{chunk}+{day}");
    let is_current = previous.patch.is_none_or(|patch| patch.name == name);
    (is_current && PATCHED_TABLES.contains(&table)).then_some(name)
}

/// Returns the patch that turns `base` into `target`, if it is small enough.
pub(super) fn create(base: &[u8], target: &[u8]) -> Option<Vec<u8>> {
    let bytes_max = target.len() / CHUNK_TO_PATCH_RATIO_MIN;
    let base_records = split_chunk(base).ok()?;

    let mut unmatched = &base_records[..];
    let mut offset = 0;
    let mut added_bytes = 0;
    let mut step = StepMessage::default();
    let mut steps = Vec::new();
    for record in split_chunk(target).ok()? {
        let mut candidates = unmatched.iter().take(SKIPPED_RECORDS_MAX);
        let Some(skipped) = candidates.position(|candidate| *candidate == record) else {
            step.added.extend_from_slice(record);
            added_bytes += record.len();
            if added_bytes > bytes_max {
                return None;
            }
            continue;
        };

        let start = offset + unmatched[..skipped].iter().map(|it| it.len() as u32).sum::<u32>();
        if skipped > 0 || !step.added.is_empty() {
            steps.push(std::mem::replace(&mut step, StepMessage { start, ..Default::default() }));
        }
        offset = start + record.len() as u32;
        step.end = offset;
        unmatched = &unmatched[skipped + 1..];
    }

    steps.push(step);
    Some(PatchMessage { steps }.encode_to_vec()).filter(|patch| patch.len() <= bytes_max)
}

/// Returns the chunk that a patch describes.
pub(crate) fn apply(base: &[u8], patch: &[u8]) -> Result<Vec<u8>, RestorationError> {
    let patch = PatchMessage::decode(patch).map_err(|_| RestorationError::InvalidPatch)?;

    let mut chunk = Vec::with_capacity(base.len());
    for StepMessage { start, end, added } in patch.steps {
        let copied = base.get(start as usize..end as usize);
        let copied = copied.filter(|_| chunk.len() <= CHUNK_BYTES_MAX);
        chunk.extend_from_slice(copied.ok_or(RestorationError::InvalidPatch)?);
        chunk.extend(added);
    }
    Ok(chunk)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::collection::vec;
    use proptest::prelude::*;

    /// Encodes each number as a record of 34 bytes.
    fn chunk_of(records: &[u16]) -> Vec<u8> {
        let encode = |number: &u16| [vec![0x12, 32], number.to_le_bytes().repeat(16)].concat();
        records.iter().flat_map(encode).collect()
    }

    proptest! {
        #[test]
        fn patch_of_a_few_changes_is_small_and_gives_the_new_chunk(
            edits in vec((0..990_usize, 0..3_u8, 1_000..2_000_u16), 0..10),
        ) {
            let old: Vec<_> = (0..1_000).collect();
            let mut new = old.clone();
            for (at, kind, record) in &edits {
                match kind {
                    0 => new.insert(*at, *record),
                    1 => new[*at] = *record,
                    _ => _ = new.remove(*at),
                }
            }

            let patch = create(&chunk_of(&old), &chunk_of(&new)).unwrap();

            prop_assert!(patch.len() <= 10 + 48 * edits.len(), "{}", patch.len());
            prop_assert_eq!(apply(&chunk_of(&old), &patch), Ok(chunk_of(&new)));
        }

        #[test]
        fn any_patch_that_is_made_is_right(old in vec(0..3_u16, 0..300), cut in 0..300_usize) {
            let new = [&old[cut.min(old.len())..], &[7], &old[..]].concat();
            for (base, target) in [(&old, &new), (&new, &old)] {
                if let Some(patch) = create(&chunk_of(base), &chunk_of(target)) {
                    prop_assert_eq!(apply(&chunk_of(base), &patch), Ok(chunk_of(target)));
                }
            }
        }
    }

    #[test]
    fn many_changes_get_no_patch() {
        let old: Vec<_> = (0..100).collect();
        let new: Vec<_> = (0..110).collect();
        assert_eq!(create(&chunk_of(&old), &chunk_of(&new)), None);
    }

    #[test]
    fn patch_beyond_its_base_is_rejected() {
        let steps = vec![StepMessage { start: 0, end: 3, added: Vec::new() }];
        let patch = PatchMessage { steps }.encode_to_vec();
        assert_eq!(apply(&[1, 2], &patch), Err(RestorationError::InvalidPatch));
    }
}
