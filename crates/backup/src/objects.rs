//! The objects of a backup: their names and their contents.
//!
//! A name is a folder and a list of zero-padded numbers, so a listing is sorted by those numbers.
//! Field numbers and names are a stored format, and must never change.

use ledger::model::Moment;
use prost::Message;
use std::collections::BTreeMap;
use store::journal::JournalEnd;

/// The name of an object.
pub trait ObjectName: Copy + Send + Sync {
    /// The folder of all objects of this kind.
    const FOLDER: &'static str;

    /// Returns the name's numbers, in order.
    fn numbers(&self) -> Vec<u64>;

    /// Builds a name from its numbers; `None` if there are too few or too many.
    fn from_numbers(numbers: &[u64]) -> Option<Self>;

    /// Returns the object's path, relative to the destination.
    fn path(&self) -> String {
        format!("{}/{}", Self::FOLDER, join_numbers(&self.numbers()))
    }

    /// Parses a name within the folder; `None` for a file that is not part of the backup.
    fn parse(name: &str) -> Option<Self> {
        let numbers: Option<Vec<u64>> = name.split('-').map(|part| part.parse().ok()).collect();
        Self::from_numbers(&numbers.filter(|numbers| join_numbers(numbers) == name)?)
    }
}

pub(crate) fn join_numbers(numbers: &[u64]) -> String {
    numbers.iter().map(|number| format!("{number:020}")).collect::<Vec<_>>().join("-")
}

macro_rules! object_names {
    ($($(#[$about:meta])* $visibility:vis $name:ident in $folder:literal {
        $($(#[$field_about:meta])* $field:ident,)*
    })*) => {$(
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        $visibility struct $name {
            $($(#[$field_about])* pub $field: u64,)*
        }

        impl ObjectName for $name {
            const FOLDER: &'static str = $folder;

            fn numbers(&self) -> Vec<u64> {
                vec![$(self.$field),*]
            }

            fn from_numbers(numbers: &[u64]) -> Option<Self> {
                let &[$($field),*] = numbers else { return None };
                Some(Self { $($field),* })
            }
        }
    )*};
}

object_names! {
    /// The name of a snapshot.
    pub SnapshotName in "snapshots" {
        /// The cluster's incarnation.
        incarnation,
        /// The first revision or ID that this incarnation assigned, or 0 if the cluster was never
        /// restored. It tells apart two restores that were given the same incarnation.
        first_number,
        /// The index of the last log entry that the snapshot covers.
        log_index,
        /// When the snapshot was taken, in microseconds since 1970.
        taken_micros,
        /// The ledger revision that the snapshot contains.
        revision,
        /// The total size of the snapshot's chunks.
        bytes,
    }

    /// The name of a [`LogObject`], which holds the entries `first..=last`.
    pub(crate) LogName in "log" {
        incarnation,
        first_number,
        last,
        first,
    }

    /// The name of a checkpoint chunk, which snapshots share.
    pub(crate) ChunkName in "chunks" {
        created_micros,
        id_high,
        id_low,
    }

    /// The name of a [`JournalObject`]: where it ends and where it starts in the hash chain. It has
    /// no incarnation, because a restored cluster continues the chain.
    pub(crate) JournalName in "journal" {
        last,
        last_head,
        base,
        base_head,
        /// The timestamp of the newest event in this object or any earlier one, in microseconds.
        newest_micros,
    }

    /// The name of one part of the table of road times.
    pub(crate) RoadsName in "roads" {
        /// The first eight bytes of the whole table's SHA-256.
        digest,
        /// How many parts the table has.
        parts,
        part,
    }

    /// A position in the journal's hash chain. It also names an empty marker object, which records
    /// that the journal before this position expired or was never available. A restore then does
    /// not report that part as lost.
    pub(crate) ChainPosition in "journal-starts" {
        revision,
        /// The first eight bytes of the chain's head.
        head,
    }
}

/// One run of the cluster since its bootstrap or a restore, identified by its incarnation and the
/// first revision or ID that it assigned. Log indices are comparable only within a timeline.
pub(crate) type Timeline = [u64; 2];

impl SnapshotName {
    pub(crate) const fn taken(&self) -> Moment {
        Moment::from_micros(self.taken_micros)
    }

    pub(crate) const fn timeline(&self) -> Timeline {
        [self.incarnation, self.first_number]
    }

    /// Returns the leading numbers in the name of a log object that belongs to this snapshot's
    /// timeline and ends at `index`.
    pub(crate) const fn log_prefix(&self, index: u64) -> [u64; 3] {
        [self.incarnation, self.first_number, index]
    }
}

impl From<JournalEnd> for ChainPosition {
    fn from(end: JournalEnd) -> Self {
        Self { revision: end.revision, head: u64::from_be_bytes(end.head.as_chunks().0[0]) }
    }
}

impl JournalName {
    /// Describes the objects up to revision `last`, for an error.
    pub fn describe_range(last: u64) -> String {
        format!("{}/ (1-{last})", Self::FOLDER)
    }

    pub const fn start(&self) -> ChainPosition {
        ChainPosition { revision: self.base, head: self.base_head }
    }

    pub const fn end(&self) -> ChainPosition {
        ChainPosition { revision: self.last, head: self.last_head }
    }
}

/// Follows the hash chain backwards from `end` through the objects in `names`. Returns the earliest
/// position reached, and the objects from there to `end`.
pub(crate) fn trace_chain_back(
    names: &[JournalName],
    end: ChainPosition,
) -> (ChainPosition, Vec<JournalName>) {
    let names = names.iter().filter(|name| name.base < name.last);
    let by_end: BTreeMap<_, _> = names.map(|name| (name.end(), *name)).collect();
    let mut position = end;
    let mut chain = Vec::new();
    while let Some(name) = by_end.get(&position) {
        chain.push(*name);
        position = name.start();
    }
    chain.reverse();
    (position, chain)
}

/// The content of a snapshot: a checkpoint without the bytes of its chunks.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Manifest {
    /// The checkpoint's metadata.
    #[prost(bytes = "vec", tag = "1")]
    pub meta: Vec<u8>,
    /// The bytes that a restore passes to `Log::purge_to`, so that the restored log starts right
    /// after the checkpoint.
    #[prost(bytes = "vec", tag = "2")]
    pub log_mark: Vec<u8>,
    /// The [`ChainPosition::head`] at the snapshot's revision.
    #[prost(fixed64, tag = "3")]
    pub journal_head: u64,
    #[prost(message, repeated, tag = "4")]
    pub chunks: Vec<ChunkReference>,
    /// The fingerprints of the uploader's identity keys, by version.
    #[prost(btree_map = "uint32, fixed64", tag = "5")]
    pub identity_keys: BTreeMap<u32, u64>,
    /// One more than in the previous snapshot. It selects the chunks that the next one reads back.
    #[prost(uint64, tag = "6")]
    pub sequence: u64,
}

impl Manifest {
    /// Returns the journal's last position at the time of this snapshot. `name` is the snapshot's
    /// name.
    pub const fn journal_end(&self, name: &SnapshotName) -> ChainPosition {
        ChainPosition { revision: name.revision, head: self.journal_head }
    }
}

/// A chunk's name within its checkpoint, and the numbers of its [`ChunkName`].
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ChunkReference {
    #[prost(string, tag = "1")]
    pub name: String,
    #[prost(fixed64, tag = "2")]
    pub created_micros: u64,
    #[prost(fixed64, tag = "3")]
    pub id_high: u64,
    #[prost(fixed64, tag = "4")]
    pub id_low: u64,
}

impl ChunkReference {
    pub const fn object(&self) -> ChunkName {
        ChunkName {
            created_micros: self.created_micros,
            id_high: self.id_high,
            id_low: self.id_low,
        }
    }
}

/// Consecutive committed log entries, as a node stores them.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct LogObject {
    #[prost(bytes = "vec", repeated, tag = "1")]
    pub entries: Vec<Vec<u8>>,
    /// The journal revision that the uploader had reached. With `journal_head` it forms a
    /// [`ChainPosition`], which the next uploader uses to check that it has the same history.
    #[prost(uint64, tag = "2")]
    pub revision: u64,
    #[prost(fixed64, tag = "3")]
    pub journal_head: u64,
}

/// Consecutive journal batches.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct JournalObject {
    /// The encoded summary of all earlier batches, with which a journal can start at this object.
    #[prost(bytes = "vec", tag = "1")]
    pub summary_before: Vec<u8>,
    /// The encoded summary of all batches up to and including those in this object.
    #[prost(bytes = "vec", tag = "2")]
    pub summary_after: Vec<u8>,
    #[prost(message, repeated, tag = "3")]
    pub batches: Vec<JournalBatch>,
}

/// The encoded events of the revisions `first..=last`.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct JournalBatch {
    #[prost(uint64, tag = "1")]
    pub first: u64,
    #[prost(uint64, tag = "2")]
    pub last: u64,
    #[prost(bytes = "vec", tag = "3")]
    pub payload: Vec<u8>,
}
