//! The values of patients' details and the long reasons for care in a checkpoint, from where a
//! running node reads them.
//!
//! People with consecutive IDs form a group, and each group has a chunk. The chunk starts with an
//! entry for each person: the hash of their [`FieldsStub`](ledger::model::FieldsStub) (8 bytes),
//! and the offset at which their values end (4 bytes). The values follow in the same order. One
//! more chunk lists the groups. All numbers are little-endian.
//!
//! Long reasons have chunks of their own in the same format. Those of one day form groups.

use super::save::SaveError;
use crate::codec::limits::CHUNK_BYTES_MAX;
use futures::FutureExt;
use ledger::limits::ENVELOPE_BYTES_MAX;
use ledger::model::{Day, PackedDetails, PersonId, ReasonStub, Sealed};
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

/// Maximum number of long reasons in a group, a few kilobytes each.
const REASONS_PER_GROUP_MAX: usize = 128;

/// From this many people of one group, a read takes the whole chunk instead of each value.
const WHOLE_CHUNK_PEOPLE_MIN: usize = 16;

const ENTRY_BYTES: usize = 12;
const GROUP_BYTES: usize = 28;

const _: () =
    assert!(PEOPLE_PER_GROUP_MAX * (ENTRY_BYTES + PackedDetails::BYTES_MAX) <= CHUNK_BYTES_MAX);

const _: () =
    assert!(REASONS_PER_GROUP_MAX * (ENTRY_BYTES + ENVELOPE_BYTES_MAX) <= CHUNK_BYTES_MAX);

/// A kind of value, which has its own chunks.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Table {
    Details,
    Reasons,
}

impl Table {
    /// Returns the start of the names of its chunks.
    const fn prefix(self) -> &'static str {
        match self {
            Self::Details => "values-",
            Self::Reasons => "reasons-",
        }
    }

    /// Returns the name of the chunk that lists its groups.
    fn group_list(self) -> String {
        format!("{}groups", self.prefix())
    }

    const fn value_bytes_max(self) -> usize {
        match self {
            Self::Details => PackedDetails::BYTES_MAX,
            Self::Reasons => ENVELOPE_BYTES_MAX,
        }
    }
}

/// Whether a chunk is one of those that this module writes.
pub(crate) fn is_values_chunk(chunk: &Chunk) -> bool {
    [Table::Details, Table::Reasons].iter().any(|table| chunk.name.starts_with(table.prefix()))
}

/// The values of a person's details, or a long reason.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ValueId {
    Details(PersonId),
    Reason(ReasonStub),
}

impl ValueId {
    /// Returns the number by which the values of its kind are ordered.
    pub fn key(self) -> u128 {
        match self {
            Self::Details(person) => person.key(),
            Self::Reason(stub) => stub.key(),
        }
    }
}

/// Reads values, with `None` for those that are lost. In `ids`, all details precede all reasons.
pub(crate) fn read_values(ledger: &Ledger, ids: &[ValueId]) -> Vec<Option<Vec<u8>>> {
    let mut people = Vec::new();
    let mut stubs = Vec::new();
    for id in ids {
        match id {
            ValueId::Details(person) => people.push(*person),
            ValueId::Reason(stub) => stubs.push(*stub),
        }
    }

    let details = ledger.read_detail_values(&people).into_iter();
    let reasons = ledger.read_long_reasons(&stubs).into_iter().zip(stubs);
    let reasons = reasons.map(|(value, stub)| match value {
        Some(value) => Some(value.bytes().into()),
        // A destroyed reason is empty, as destroyed details are.
        None => (!ledger.has_long_reason(stub)).then(Vec::new),
    });
    details.map(|fields| Some(fields?.bytes().into())).chain(reasons).collect()
}

/// A value and its hash.
type Member = (ValueId, u64);

/// What identifies the contents of a group's chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Group {
    /// The key of its first member.
    first: u128,
    count: u32,
    fingerprint: u64,
}

impl Group {
    fn new(members: &[Member]) -> Self {
        let keys: Vec<_> = members.iter().map(|(id, hash)| (id.key(), *hash)).collect();
        let fingerprint = record_hash(0, &keys[..]);
        Self { first: members[0].0.key(), count: members.len() as u32, fingerprint }
    }

    fn encode(&self, out: &mut Vec<u8>) {
        out.extend(self.first.to_le_bytes());
        out.extend(self.count.to_le_bytes());
        out.extend(self.fingerprint.to_le_bytes());
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let (first, rest) = bytes.split_first_chunk()?;
        let (count, fingerprint) = rest.split_first_chunk()?;
        Some(Self {
            first: u128::from_le_bytes(*first),
            count: u32::from_le_bytes(*count),
            fingerprint: u64::from_le_bytes(fingerprint.try_into().ok()?),
        })
    }
}

/// Iterates over the members of each group. The groups depend only on the state, so nodes write the
/// same chunks.
fn groups_of_details(ledger: &Ledger) -> impl Iterator<Item = Vec<Member>> {
    let region_of = super::people::regions(ledger.details_count(), PEOPLE_PER_GROUP);
    let mut members = ledger
        .all_details_records()
        .filter(|(_, record)| record.has_fields())
        .map(|(person, record)| (person, record.fields().hash))
        .peekable();

    std::iter::from_fn(move || {
        let region = region_of(members.peek()?.0);
        let next = || members.next_if(|(person, _)| region_of(*person) == region);
        let group = std::iter::from_fn(next).take(PEOPLE_PER_GROUP_MAX);
        Some(group.map(|(person, hash)| (ValueId::Details(person), hash)).collect())
    })
}

/// As [`groups_of_details`], for long reasons.
fn groups_of_reasons(ledger: &Ledger) -> impl Iterator<Item = Vec<Member>> {
    let mut stubs = ledger.all_long_reasons().peekable();

    std::iter::from_fn(move || {
        let day = Day::from_moment(stubs.peek()?.written);
        let next = || stubs.next_if(|stub| Day::from_moment(stub.written) == day);
        let group = std::iter::from_fn(next).take(REASONS_PER_GROUP_MAX);
        Some(group.map(|stub| (ValueId::Reason(stub), stub.hash)).collect())
    })
}

fn read_group(ledger: &Ledger, members: &[Member]) -> Vec<Result<Vec<u8>, ValueId>> {
    let ids: Vec<_> = members.iter().map(|(id, _)| *id).collect();
    read_values(ledger, &ids).into_iter().zip(ids).map(|(value, id)| value.ok_or(id)).collect()
}

/// Reads all of a ledger's values, and returns those that are lost, details first.
pub(crate) fn find_lost(ledger: &Ledger) -> Vec<ValueId> {
    let groups = groups_of_details(ledger).chain(groups_of_reasons(ledger));
    groups.flat_map(|members| read_group(ledger, &members)).filter_map(Result::err).collect()
}

/// Adds a ledger's values to a checkpoint. It reads only the groups that have changed.
pub(super) fn write(ledger: &Ledger, writer: &mut CheckpointWriter<'_>) -> Result<(), SaveError> {
    // If the previous list is damaged, the store has recorded that, and all groups are written.
    let previous = writer.previous().and_then(|(checkpoint, reader)| {
        CheckpointValues::open(&reader, checkpoint).ok().flatten()
    });
    let mut write_table = |table: Table, groups: &mut dyn Iterator<Item = Vec<Member>>| {
        let mut list = Vec::new();
        for (number, members) in groups.enumerate() {
            let group = Group::new(&members);
            group.encode(&mut list);

            let name = format!("{}{number}", table.prefix());
            match previous.as_ref().and_then(|previous| previous.group_of(table, group.first)) {
                Some((former, chunk)) if *former == group => writer.reuse(&name, chunk)?,
                _ => _ = writer.add(&name, &encode_group(ledger, &members)?)?,
            }
        }

        // A release that does not know long reasons must find no chunk of them.
        if table == Table::Details || !list.is_empty() {
            writer.add(&table.group_list(), &list)?;
        }
        Ok(())
    };

    write_table(Table::Details, &mut groups_of_details(ledger))?;
    write_table(Table::Reasons, &mut groups_of_reasons(ledger))
}

fn encode_group(ledger: &Ledger, members: &[Member]) -> Result<Vec<u8>, SaveError> {
    let values: Result<Vec<_>, _> = read_group(ledger, members).into_iter().collect();
    let values = values.map_err(|_| SaveError::LostValues)?;

    let mut bytes = Vec::new();
    let mut end = members.len() * ENTRY_BYTES;
    for ((_, hash), value) in members.iter().zip(&values) {
        end += value.len();
        bytes.extend(hash.to_le_bytes());
        bytes.extend((end as u32).to_le_bytes());
    }

    values.iter().for_each(|value| bytes.extend_from_slice(value));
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
    Some(start..end_of(at)?)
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
    details: Groups,
    reasons: Groups,
}

/// A table's groups in order, each with the position of its chunk in the manifest.
type Groups = Vec<(Group, usize)>;

/// Returns `None` if the checkpoint does not have the table.
fn read_groups(
    reader: &CheckpointReader,
    chunks: &[Chunk],
    table: Table,
) -> Result<Option<Groups>, StoreError> {
    let mut positions: Vec<_> =
        (0..chunks.len()).filter(|at| chunks[*at].name.starts_with(table.prefix())).collect();
    let Some(last) = positions.pop() else { return Ok(None) };

    let list = reader.chunk(&chunks[last].hash)?;
    let groups: Option<Vec<_>> = list.chunks(GROUP_BYTES).map(Group::decode).collect();
    let Some(groups) = groups.filter(|groups| groups.len() == positions.len()) else {
        let reason = "the list of groups does not match the manifest";
        return Err(StoreError::Corrupt { file: table.group_list(), offset: 0, reason });
    };
    Ok(Some(groups.into_iter().zip(positions).collect()))
}

impl CheckpointValues {
    /// Returns `None` for a checkpoint that has the values in its records.
    pub fn open(
        reader: &CheckpointReader,
        checkpoint: Arc<Checkpoint>,
    ) -> Result<Option<Self>, StoreError> {
        let Some(details) = read_groups(reader, &checkpoint.chunks, Table::Details)? else {
            return Ok(None);
        };
        let reasons = read_groups(reader, &checkpoint.chunks, Table::Reasons)?.unwrap_or_default();
        Ok(Some(Self { reader: reader.clone(), checkpoint, details, reasons }))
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

    /// Returns the group that a key belongs in, and its chunk.
    fn group_of(&self, table: Table, key: u128) -> Option<(&Group, &Chunk)> {
        let groups = match table {
            Table::Details => &self.details,
            Table::Reasons => &self.reasons,
        };
        let count = groups.partition_point(|(group, _)| group.first <= key);
        let (group, position) = groups[..count].last()?;
        Some((group, &self.checkpoint.chunks[*position]))
    }

    /// Reads values by their keys and hashes.
    fn read_table<T: Clone>(
        &self,
        table: Table,
        wanted: &[(u128, u64)],
        decode: fn(&[u8]) -> Option<T>,
    ) -> Vec<Option<T>> {
        let mut values = Vec::with_capacity(wanted.len());
        let group_of = |(key, _): &(u128, u64)| self.group_of(table, *key).map(|(it, _)| it.first);
        for run in wanted.chunk_by(|one, next| group_of(one) == group_of(next)) {
            let read = self.read_in_group(table, run, decode);
            values.extend(read.unwrap_or_else(|| vec![None; run.len()]));
        }
        values
    }

    /// Reads values that are in one group.
    fn read_in_group<T>(
        &self,
        table: Table,
        wanted: &[(u128, u64)],
        decode: fn(&[u8]) -> Option<T>,
    ) -> Option<Vec<Option<T>>> {
        let (group, chunk) = self.group_of(table, wanted[0].0)?;
        let read = |range| {
            let part = self.reader.chunk_part(&chunk.hash, range);
            part.inspect_err(|error| {
                tracing::warn!(error = error.describe(), "checkpoint: a read failed")
            })
            .ok()
        };

        let entry_bytes = group.count.checked_mul(ENTRY_BYTES as u32)?;
        let is_whole = wanted.len() >= WHOLE_CHUNK_PEOPLE_MIN;
        let start = read(0..if is_whole { chunk.length } else { entry_bytes })?;
        let (entries, _) = start.get(..entry_bytes as usize)?.as_chunks();

        let mut next = 0;
        let values = wanted.iter().map(|(_, hash)| {
            let range = locate(entries, *hash, &mut next)
                .filter(|range| range.len() <= table.value_bytes_max())?;
            match start.get(range.start as usize..range.end as usize) {
                Some(bytes) => decode(bytes),
                None => decode(&read(range)?),
            }
        });
        Some(values.collect())
    }

    /// Reports that a value is lost, and unwinds the caller.
    fn abort(&self, table: Table, key: u128) -> ! {
        // The store records the damage that it finds, and the scrubber then repairs it.
        let chunk = self.group_of(table, key).map(|(_, chunk)| std::slice::from_ref(chunk));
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

impl SavedValues for CheckpointValues {
    fn read(&self, wanted: &[(PersonId, u64)]) -> Vec<Option<PackedDetails>> {
        let wanted: Vec<_> = wanted.iter().map(|(person, hash)| (person.key(), *hash)).collect();
        self.read_table(Table::Details, &wanted, PackedDetails::from_bytes)
    }

    fn abort_read(&self, person: PersonId) -> ! {
        self.abort(Table::Details, person.key())
    }

    fn read_reasons(&self, wanted: &[ReasonStub]) -> Vec<Option<Sealed>> {
        let wanted: Vec<_> = wanted.iter().map(|stub| (stub.key(), stub.hash)).collect();
        self.read_table(Table::Reasons, &wanted, Sealed::new)
    }

    fn abort_reason_read(&self, stub: ReasonStub) -> ! {
        self.abort(Table::Reasons, stub.key())
    }
}

impl fmt::Debug for CheckpointValues {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the values in checkpoint {}", self.checkpoint.number)
    }
}
