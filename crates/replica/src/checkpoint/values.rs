//! The values of patients' details in a checkpoint, from where a running node reads them.
//!
//! People with consecutive IDs form a group, and each group has a chunk. The chunk starts with an
//! entry for each person: the hash of their [`FieldsStub`](ledger::model::FieldsStub) (8 bytes),
//! and the offset at which their values end (4 bytes). The values follow in the same order. One
//! more chunk lists the groups. All numbers are little-endian.

use super::save::SaveError;
use crate::codec::limits::CHUNK_BYTES_MAX;
use futures::FutureExt;
use ledger::model::{PackedDetails, PersonId};
use ledger::{Ledger, SavedValues, record_hash};
use std::fmt;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, resume_unwind};
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::{Checkpoint, CheckpointReader, CheckpointWriter, Chunk};

/// The least average number of people in a group, about 350 bytes each. One changed value rewrites
/// its group's chunk, but smaller groups would make the manifest too long to send to a peer.
const PEOPLE_PER_GROUP: u64 = 512;
const PEOPLE_PER_GROUP_MAX: usize = 1_400;

/// From this many people of one group, a read takes the whole chunk instead of each value.
const WHOLE_CHUNK_PEOPLE_MIN: usize = 16;

const ENTRY_BYTES: usize = 12;
const GROUP_BYTES: usize = 28;

const _: () =
    assert!(PEOPLE_PER_GROUP_MAX * (ENTRY_BYTES + PackedDetails::BYTES_MAX) <= CHUNK_BYTES_MAX);

/// The start of the names of all these chunks.
const TABLE: &str = "values-";
const GROUP_LIST: &str = "values-groups";

/// Whether a chunk is one of those that this module writes.
pub(crate) fn is_values_chunk(chunk: &Chunk) -> bool {
    chunk.name.starts_with(TABLE)
}

/// A person and the hash of their values.
type Member = (PersonId, u64);

/// What identifies the contents of a group's chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Group {
    /// The key of its first person.
    first: u128,
    people: u32,
    fingerprint: u64,
}

impl Group {
    fn new(members: &[Member]) -> Self {
        let fingerprint = record_hash(0, members);
        Self { first: members[0].0.key(), people: members.len() as u32, fingerprint }
    }

    fn encode(&self, out: &mut Vec<u8>) {
        out.extend(self.first.to_le_bytes());
        out.extend(self.people.to_le_bytes());
        out.extend(self.fingerprint.to_le_bytes());
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let (first, rest) = bytes.split_first_chunk()?;
        let (people, fingerprint) = rest.split_first_chunk()?;
        Some(Self {
            first: u128::from_le_bytes(*first),
            people: u32::from_le_bytes(*people),
            fingerprint: u64::from_le_bytes(fingerprint.try_into().ok()?),
        })
    }
}

/// Iterates over the members of each group. The groups depend only on the state, so nodes write the
/// same chunks.
fn groups_of(ledger: &Ledger) -> impl Iterator<Item = Vec<Member>> {
    let region_of = super::people::regions(ledger.details_count(), PEOPLE_PER_GROUP);
    let mut members = ledger
        .all_details_records()
        .filter(|(_, record)| record.has_fields())
        .map(|(person, record)| (person, record.fields().hash))
        .peekable();

    std::iter::from_fn(move || {
        let region = region_of(members.peek()?.0);
        let next = || members.next_if(|(person, _)| region_of(*person) == region);
        Some(std::iter::from_fn(next).take(PEOPLE_PER_GROUP_MAX).collect())
    })
}

fn read_group(
    ledger: &Ledger,
    members: &[Member],
) -> impl Iterator<Item = Result<PackedDetails, PersonId>> {
    let people: Vec<_> = members.iter().map(|(person, _)| *person).collect();
    let values = ledger.read_detail_values(&people);
    values.into_iter().zip(people).map(|(fields, person)| fields.ok_or(person))
}

/// Reads all of a ledger's values, and returns the people whose values are lost.
pub(crate) fn find_lost(ledger: &Ledger) -> Vec<PersonId> {
    let mut lost = Vec::new();
    for members in groups_of(ledger) {
        lost.extend(read_group(ledger, &members).filter_map(Result::err));
    }
    lost
}

/// Adds a ledger's values to a checkpoint. It reads only the groups that have changed.
pub(super) fn write(ledger: &Ledger, writer: &mut CheckpointWriter<'_>) -> Result<(), SaveError> {
    // If the previous list is damaged, the store has recorded that, and all groups are written.
    let previous = writer.previous().and_then(|(checkpoint, reader)| {
        CheckpointValues::open(&reader, checkpoint).ok().flatten()
    });

    let mut list = Vec::new();
    for (number, members) in groups_of(ledger).enumerate() {
        let group = Group::new(&members);
        group.encode(&mut list);

        let name = format!("{TABLE}{number}");
        match previous.as_ref().and_then(|previous| previous.group_of(group.first)) {
            Some((former, chunk)) if *former == group => writer.reuse(&name, chunk)?,
            _ => _ = writer.add(&name, &encode_group(ledger, &members)?)?,
        }
    }

    writer.add(GROUP_LIST, &list)?;
    Ok(())
}

fn encode_group(ledger: &Ledger, members: &[Member]) -> Result<Vec<u8>, SaveError> {
    let values: Result<Vec<_>, _> = read_group(ledger, members).collect();
    let values = values.map_err(|_| SaveError::LostValues)?;

    let mut bytes = Vec::new();
    let mut end = members.len() * ENTRY_BYTES;
    for ((_, hash), fields) in members.iter().zip(&values) {
        end += fields.bytes().len();
        bytes.extend(hash.to_le_bytes());
        bytes.extend((end as u32).to_le_bytes());
    }

    values.iter().for_each(|fields| bytes.extend_from_slice(fields.bytes()));
    Ok(bytes)
}

/// Returns where the values with this hash are in their chunk. The search starts at entry `next`,
/// which it advances.
fn locate(entries: &[[u8; ENTRY_BYTES]], hash: u64, next: &mut usize) -> Option<Range<u32>> {
    let end_of = |at: usize| entries[at].last_chunk().copied().map(u32::from_le_bytes);
    let mut candidates = (*next..entries.len()).chain(0..*next);
    let at = candidates.find(|at| entries[*at].starts_with(&hash.to_le_bytes()))?;

    *next = at + 1;
    let start = at.checked_sub(1).map_or(Some(size_of_val(entries) as u32), end_of)?;
    Some(start..end_of(at)?).filter(|range| range.len() <= PackedDetails::BYTES_MAX)
}

/// What a read of lost values unwinds with.
pub(crate) struct LostValues {
    /// The damage that the store found.
    pub reason: String,
}

/// Returns the result of `work`, or `None` if it needs details that are damaged on disk.
pub fn catch_lost_details<T>(work: impl Future<Output = T>) -> impl Future<Output = Option<T>> {
    AssertUnwindSafe(work).catch_unwind().map(|result| match result {
        Ok(output) => Some(output),
        Err(payload) if payload.is::<LostValues>() => None,
        Err(payload) => resume_unwind(payload),
    })
}

/// The values in one checkpoint.
pub(crate) struct CheckpointValues {
    reader: CheckpointReader,
    /// Holding it keeps its chunks on disk.
    checkpoint: Arc<Checkpoint>,
    /// The groups in ID order, each with the position of its chunk in the manifest.
    groups: Vec<(Group, usize)>,
}

impl CheckpointValues {
    /// Returns `None` for a checkpoint that has the values in its records.
    pub fn open(
        reader: &CheckpointReader,
        checkpoint: Arc<Checkpoint>,
    ) -> Result<Option<Self>, StoreError> {
        let chunks = &checkpoint.chunks;
        let mut positions: Vec<_> =
            (0..chunks.len()).filter(|at| is_values_chunk(&chunks[*at])).collect();
        let Some(last) = positions.pop() else { return Ok(None) };

        let list = reader.chunk(&chunks[last].hash)?;
        let groups: Option<Vec<_>> = list.chunks(GROUP_BYTES).map(Group::decode).collect();
        let Some(groups) = groups.filter(|groups| groups.len() == positions.len()) else {
            let reason = "the list of groups does not match the manifest";
            return Err(StoreError::Corrupt { file: String::from(GROUP_LIST), offset: 0, reason });
        };

        let groups = groups.into_iter().zip(positions).collect();
        Ok(Some(Self { reader: reader.clone(), checkpoint, groups }))
    }

    /// Makes the ledger that was loaded from a checkpoint, or written to it, read its values there.
    pub fn attach(
        ledger: &mut Ledger,
        reader: &CheckpointReader,
        checkpoint: Arc<Checkpoint>,
    ) -> Result<(), StoreError> {
        if let Some(values) = Self::open(reader, checkpoint)? {
            ledger.adopt_saved_values(&ledger.clone(), Arc::new(values));
        }
        Ok(())
    }

    /// Returns the group that a person's key belongs in, and its chunk.
    fn group_of(&self, key: u128) -> Option<(&Group, &Chunk)> {
        let count = self.groups.partition_point(|(group, _)| group.first <= key);
        let (group, position) = self.groups[..count].last()?;
        Some((group, &self.checkpoint.chunks[*position]))
    }

    /// Reads the values of people in one group.
    fn read_in_group(&self, wanted: &[Member]) -> Option<Vec<Option<PackedDetails>>> {
        let (group, chunk) = self.group_of(wanted[0].0.key())?;
        let read = |range| {
            let part = self.reader.chunk_part(&chunk.hash, range);
            part.inspect_err(|error| {
                tracing::warn!(error = error.describe(), "checkpoint: a read failed")
            })
            .ok()
        };

        let entry_bytes = group.people.checked_mul(ENTRY_BYTES as u32)?;
        let is_whole = wanted.len() >= WHOLE_CHUNK_PEOPLE_MIN;
        let start = read(0..if is_whole { chunk.length } else { entry_bytes })?;
        let (entries, _) = start.get(..entry_bytes as usize)?.as_chunks();

        let mut next = 0;
        let values = wanted.iter().map(|(_, hash)| {
            let range = locate(entries, *hash, &mut next)?;
            match start.get(range.start as usize..range.end as usize) {
                Some(bytes) => PackedDetails::from_bytes(bytes),
                None => PackedDetails::from_bytes(&read(range)?),
            }
        });
        Some(values.collect())
    }
}

impl SavedValues for CheckpointValues {
    fn read(&self, wanted: &[Member]) -> Vec<Option<PackedDetails>> {
        let mut values = Vec::with_capacity(wanted.len());
        let group_of = |(person, _): &Member| self.group_of(person.key()).map(|(it, _)| it.first);
        for run in wanted.chunk_by(|one, next| group_of(one) == group_of(next)) {
            values.extend(self.read_in_group(run).unwrap_or_else(|| vec![None; run.len()]));
        }
        values
    }

    fn abort_read(&self, person: PersonId) -> ! {
        // The store records the damage that it finds, and the scrubber then repairs it.
        let chunk = self.group_of(person.key()).map(|(_, chunk)| std::slice::from_ref(chunk));
        let reason = match chunk.map(|chunk| self.reader.verify_chunks(chunk)) {
            Some(Err(error)) => error.describe(),
            _ => format!("checkpoint {} lacks a patient's details", self.checkpoint.number),
        };
        tracing::error!(
            reason,
            "checkpoint: a patient's details are unreadable until their repair"
        );

        // This is not a bug, so it skips the panic hook.
        resume_unwind(Box::new(LostValues { reason }))
    }
}

impl fmt::Debug for CheckpointValues {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the values in checkpoint {}", self.checkpoint.number)
    }
}
