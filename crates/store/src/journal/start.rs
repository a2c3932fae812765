//! The start of a journal: revision 0 (genesis), or a later point once its oldest segments have
//! been pruned.
//!
//! A file next to the segments records the start, and is written before any segment is deleted. The
//! next open can therefore complete an interrupted pruning, and detect segments that were lost in
//! any other way.

use super::batch::{GENESIS, Head};
use super::{Journal, JournalEnd};
use crate::disk::{Disk, join};
use crate::error::StoreError;
use crate::limits::NOTE_BYTES_MAX;
use crate::segments::{Header, Segments, StreamConfig, array_at, remove_segments_below};
use std::sync::Arc;

/// The file's name in the journal's directory.
pub(super) const START_FILE: &str = "beginning";

const START_FILE_MAGIC: [u8; 8] = *b"CUPOBEG\n";
const FIXED_FIELDS_BYTES: usize = 8 + 8 + 8 + 32 + 32 + 4;

/// The start of a journal.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JournalStart {
    /// The number of the first segment, counting from 1.
    pub segment: u64,
    /// The revision and chain head before the first batch.
    pub base: JournalEnd,
    /// SHA-256 of the last pruned segment, or zeros if the journal has never been pruned. A
    /// reserved value marks a [backfill](JournalStart::is_backfilling).
    pub previous_digest: [u8; 32],
    /// The caller's opaque summary of the pruned batches. Empty if the journal has never been
    /// pruned.
    pub note: Vec<u8>,
}

impl JournalStart {
    /// Returns the start of a journal that has never been pruned.
    #[must_use]
    pub const fn genesis() -> Self {
        let base = JournalEnd { revision: 0, head: GENESIS };
        Self { segment: 1, base, previous_digest: [0; 32], note: Vec::new() }
    }

    pub(super) fn header(&self) -> Header {
        let tag = super::segment_header_tag(&self.base.head, &self.header_digest());
        Header { number: self.segment, base: self.base.revision, tag }
    }

    fn encode(&self) -> Vec<u8> {
        let mut bytes = START_FILE_MAGIC.to_vec();
        bytes.extend(self.segment.to_le_bytes());
        bytes.extend(self.base.revision.to_le_bytes());
        bytes.extend(self.base.head);
        bytes.extend(self.previous_digest);
        let length = u32::try_from(self.note.len()).expect("the note's length was checked");
        bytes.extend(length.to_le_bytes());
        bytes.extend(&self.note);
        bytes.extend(crc32fast::hash(&bytes).to_le_bytes());
        bytes
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let (content, crc) = bytes.split_last_chunk::<4>()?;
        let (fixed, note) = content.split_first_chunk::<FIXED_FIELDS_BYTES>()?;
        let valid = crc32fast::hash(content) == u32::from_le_bytes(*crc)
            && fixed[..8] == START_FILE_MAGIC
            && u32::from_le_bytes(array_at(fixed, 88)) as usize == note.len();
        let head: Head = array_at(fixed, 24);
        let base = JournalEnd { revision: u64::from_le_bytes(array_at(fixed, 16)), head };
        let segment = u64::from_le_bytes(array_at(fixed, 8));
        let previous_digest = array_at(fixed, 56);
        (valid && segment > 0).then(|| Self { segment, base, previous_digest, note: note.to_vec() })
    }

    /// Reads the file that records where the journal starts. If the file does not exist, the
    /// journal was never pruned, and the start is at revision 0.
    pub(super) fn read(disk: &dyn Disk, stream: &StreamConfig) -> Result<Self, StoreError> {
        let file = join(&stream.directory, START_FILE);
        let size = match disk.size(&file) {
            Err(StoreError::FileNotFound { .. }) => return Ok(Self::genesis()),
            size => size?,
        };
        let max_bytes = (FIXED_FIELDS_BYTES + NOTE_BYTES_MAX + 4) as u64;
        let mut bytes = vec![0; usize::try_from(size.min(max_bytes)).unwrap_or_default()];
        let count = disk.read_at(&file, 0, &mut bytes)?;
        let beginning = Self::decode(&bytes[..count]);
        let reason = "the record of the journal's start is invalid";
        beginning.ok_or_else(|| StoreError::corrupt(&file, 0, reason))
    }

    /// Writes this start atomically and durably.
    pub(super) fn write(&self, disk: &dyn Disk, stream: &StreamConfig) -> Result<(), StoreError> {
        let file = join(&stream.directory, START_FILE);
        let temporary = format!("{file}.tmp");
        let mut handle = disk.create(&temporary)?;
        handle.append(&self.encode())?;
        handle.sync()?;
        disk.rename(&temporary, &file)?;
        disk.sync_directory(&stream.directory).map_err(|_| StoreError::SyncFailed { file })
    }

    /// Completes an interrupted pruning by deleting any segments that remain before the journal's
    /// recorded start.
    pub(super) fn finish_pruning(
        &self,
        disk: &dyn Disk,
        stream: &StreamConfig,
    ) -> Result<(), StoreError> {
        remove_segments_below(disk, stream, self.segment)
    }
}

impl Journal {
    /// Returns the start of this journal.
    pub fn beginning(&self) -> &JournalStart {
        &self.beginning
    }

    /// Durably deletes the sealed segments, oldest first, through the one that ends at `revision`.
    /// The journal then starts right after it. `note` summarises the pruned batches and is all that
    /// remains of them. An interrupted pruning is completed by the next one, or on the next open.
    ///
    /// # Errors
    /// [`StoreError::OutOfOrder`] if no sealed segment ends at `revision`, [`StoreError::TooLarge`]
    /// if the note exceeds its limit.
    pub fn remove_through(&mut self, revision: u64, note: Vec<u8>) -> Result<(), StoreError> {
        self.segments.check_usable()?;
        StoreError::check_limit("a journal's note", note.len() as u64, NOTE_BYTES_MAX as u64)?;
        let mut later =
            self.segments.sealed().skip(1).chain(std::iter::once(self.segments.active()));
        let first = later.find(|header| header.base == revision).cloned();
        drop(later);
        let first = first.filter(|first| first.number > self.beginning.segment);
        let Some(first) = first else {
            let what = "the end of a segment to remove";
            let expected = self.segments.sealed().nth(1).unwrap_or(self.segments.active()).base;
            return Err(StoreError::OutOfOrder { what, expected, actual: revision });
        };
        let beginning = JournalStart {
            segment: first.number,
            base: super::segment_base(&first),
            previous_digest: super::previous_digest_of(&first),
            note,
        };
        self.segments.sync()?;
        self.run_and_record_failure(|journal| beginning.write(&*journal.disk, &journal.stream))?;
        self.beginning = Arc::new(beginning);
        // Hide the segments from readers before deleting them.
        self.publish_segments();
        self.remove_before_start()
    }

    /// Durably discards the whole journal and restarts it at `beginning`. A node does this when its
    /// peers have pruned the batches that it needs next. Segments may get higher numbers than on
    /// other nodes, if this journal has already used those numbers.
    ///
    /// # Errors
    /// After most errors the journal is unusable. When reopened, it is in either the old or the new
    /// state.
    pub fn reset_to(&mut self, beginning: JournalStart) -> Result<(), StoreError> {
        self.segments.check_usable()?;
        let length = beginning.note.len() as u64;
        StoreError::check_limit("a journal's note", length, NOTE_BYTES_MAX as u64)?;
        let segment = beginning.segment.max(self.segments.active().number + 1);
        let beginning = JournalStart { segment, ..beginning };
        self.run_and_record_failure(|journal| beginning.write(&*journal.disk, &journal.stream))?;
        self.shared.clear_read_positions();
        self.segments.reset_to(beginning.header())?;
        self.end = beginning.base;
        self.beginning = Arc::new(beginning);
        self.publish_segments();
        self.remove_before_start()
    }

    fn remove_before_start(&mut self) -> Result<(), StoreError> {
        while self
            .segments
            .sealed()
            .next()
            .is_some_and(|header| header.number < self.beginning.segment)
        {
            self.segments.remove_oldest()?;
        }
        Ok(())
    }

    fn run_and_record_failure<T>(
        &mut self,
        work: impl FnOnce(&Self) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        let result = work(self);
        self.segments.record_sync_failure(result)
    }
}

/// Checks that the first segment matches the recorded start.
pub(super) fn check_first_segment(
    beginning: &JournalStart,
    segments: &Segments,
    stream: &StreamConfig,
) -> Result<(), StoreError> {
    let first = segments.sealed().next().unwrap_or(segments.active());
    if *first == beginning.header() {
        return Ok(());
    }
    Err(StoreError::corrupt(
        &stream.file(first.number),
        0,
        "the journal's first segment is missing",
    ))
}
