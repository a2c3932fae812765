//! A stream of records in numbered, append-only files. The log and the journal are built on it.
//!
//! Records are buffered, written together, and made durable by one sync. A segment is sealed and
//! synced before its successor exists, and gets its final name only once its header is durable. So
//! a torn record can only be at the end of the last segment, and any other verification failure is
//! corruption. Segments are deleted oldest first, each durably before the next, so a gap in the
//! numbers is corruption too. The last segment may end in preallocated zeros.

mod header;
mod open;
mod preallocate;
mod record;
mod scan;

pub(crate) use header::{HEADER_BYTES, Header, HeaderTag, array_at, segment_format};
pub(crate) use open::{
    ReplayScope, ScannedSegments, digest_of_file, for_each_block, list_segments, read_header,
    remove_segments_below, replay_segment,
};
pub(crate) use record::RECORD_HEADER_BYTES;
pub(crate) use scan::{ScanOutcome, Scanner};

use crate::disk::{Disk, DiskFile, join};
use crate::error::StoreError;
use crate::limits::{APPEND_BYTES_MAX, SEGMENT_BYTES_MAX, WRITE_BUFFER_BYTES};
use crate::sha256::Sha256;
use record::{encode_record, to_u32};
use std::collections::VecDeque;
use std::sync::Arc;

/// The configuration of a stream: the sequence of segment files that stores one log or journal.
#[derive(Debug, Clone)]
pub(crate) struct StreamConfig {
    /// The stream name stored in each segment, at most 16 bytes.
    pub(crate) name: &'static str,
    /// The directory that holds the segments.
    pub(crate) directory: String,
    /// The name of one expected file in that directory that is not a segment. Empty if there is
    /// none.
    pub(crate) extra_file: &'static str,
    /// The size at which the stream should roll to a new segment, in bytes.
    pub(crate) segment_bytes: u64,
    /// Whether a running SHA-256 of each segment is computed while the segment is written.
    pub(crate) hashed: bool,
    /// The number of zero bytes to preallocate at a time. 0 disables preallocation.
    pub(crate) preallocate_bytes: u64,
}

impl StreamConfig {
    /// Returns the path of segment `number`.
    pub(crate) fn file(&self, number: u64) -> String {
        join(&self.directory, &file_name(number))
    }
}

/// The location of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Position {
    /// The segment's number.
    pub(crate) segment: u32,
    /// The offset of the record's header in the segment.
    pub(crate) offset: u32,
    /// The payload length in bytes.
    pub(crate) length: u32,
}

impl Position {
    /// Returns the offset just past the record.
    pub(crate) fn end(&self) -> u64 {
        u64::from(self.offset) + RECORD_HEADER_BYTES as u64 + u64::from(self.length)
    }
}

/// Appends records to the segment files of one log or journal.
pub(crate) struct Segments {
    disk: Arc<dyn Disk>,
    stream: StreamConfig,
    /// The headers of the sealed (completed) segments, oldest first.
    sealed: VecDeque<Header>,
    active: ActiveSegment,
    /// The file whose sync failed. Once set, all operations fail.
    failed_sync_file: Option<String>,
}

/// The segment being appended to.
struct ActiveSegment {
    header: Header,
    file: Box<dyn DiskFile>,
    /// Records not yet written to the file.
    buffer: Vec<u8>,
    /// The number of bytes written to the file.
    written: u64,
    /// The number of bytes known to be durable.
    synced: u64,
    /// The end of the last attempted preallocation. No more space is preallocated until the records
    /// reach this offset.
    preallocated_to: u64,
    digest: Option<Sha256>,
}

impl Segments {
    /// Returns the header of the active segment.
    pub(crate) fn active(&self) -> &Header {
        &self.active.header
    }

    /// Returns the sealed segments, oldest first.
    pub(crate) fn sealed(&self) -> impl DoubleEndedIterator<Item = &Header> {
        self.sealed.iter()
    }

    /// Returns the offset in the active segment's file at which the written records end.
    pub(crate) fn written_bytes(&self) -> u64 {
        self.active.written
    }

    /// Returns whether the active segment has no records.
    pub(crate) fn active_is_empty(&self) -> bool {
        self.size() == HEADER_BYTES as u64
    }

    /// Returns whether the active segment has reached its size limit, so that the next segment
    /// should be started.
    pub(crate) fn should_roll(&self) -> bool {
        self.size() >= self.stream.segment_bytes && !self.active_is_empty()
    }

    /// Returns whether there is unsynced data.
    pub(crate) fn is_dirty(&self) -> bool {
        self.active.synced < self.size()
    }

    /// Returns the SHA-256 of the active segment's file, if the stream is hashed.
    pub(crate) fn active_digest(&self) -> Option<[u8; 32]> {
        debug_assert!(self.active.buffer.is_empty(), "the digest covers written bytes only");
        self.active.digest.clone().map(Sha256::finalize)
    }

    fn size(&self) -> u64 {
        self.active.written + self.active.buffer.len() as u64
    }

    /// Fails if an earlier sync has failed.
    pub(crate) fn check_usable(&self) -> Result<(), StoreError> {
        match &self.failed_sync_file {
            Some(file) => Err(StoreError::SyncFailed { file: file.clone() }),
            None => Ok(()),
        }
    }

    /// Flushes the buffer if it is full, so that the next append only touches memory.
    pub(crate) fn flush_if_full(&mut self, payload_bytes: u64) -> Result<(), StoreError> {
        self.check_usable()?;
        StoreError::check_limit("the payload of one append", payload_bytes, APPEND_BYTES_MAX)?;
        if self.active.buffer.len() >= WRITE_BUFFER_BYTES {
            self.write()?;
        }
        Ok(())
    }

    /// Adds one record to the buffer. The caller must call [`Segments::flush_if_full`] first.
    pub(crate) fn push(&mut self, kind: u8, parts: &[&[u8]]) -> Position {
        let offset = self.size();
        let active = &mut self.active;
        let number = active.header.number;
        let location = (number, offset, active.synced);
        let length = encode_record(&mut active.buffer, location, kind, parts);
        Position {
            segment: u32::try_from(number).expect("4 billion segments are never reached"),
            offset: to_u32(offset),
            length,
        }
    }

    /// Writes the buffer to the file. On failure, the buffer and the file are unchanged, so the
    /// call can be retried once there is free space.
    pub(crate) fn write(&mut self) -> Result<(), StoreError> {
        self.check_usable()?;
        let active = &mut self.active;
        if active.buffer.is_empty() {
            return Ok(());
        }
        if let Err(error) = active.file.write_at(active.written, &active.buffer) {
            if active.file.truncate(active.written).is_err() {
                // The failed write could not be undone. Part of it may be in the file and would be
                // visible after a restart, so mark the stream as failed.
                self.failed_sync_file = Some(self.stream.file(active.header.number));
            }
            return Err(error);
        }
        if let Some(digest) = &mut active.digest {
            digest.update(&active.buffer);
        }
        active.written += active.buffer.len() as u64;
        active.buffer.clear();
        active.buffer.shrink_to(2 * WRITE_BUFFER_BYTES);
        Ok(())
    }

    /// Writes the buffer and makes everything durable.
    pub(crate) fn sync(&mut self) -> Result<(), StoreError> {
        self.write()?;
        if self.active.synced < self.active.written {
            self.preallocate()?;
            let synced = self.active.file.sync();
            self.record_sync_failure(synced)?;
            self.active.synced = self.active.written;
        }
        assert!(!self.is_dirty());
        Ok(())
    }

    /// Seals the active segment and starts the next one, which is created atomically with the
    /// `opening` records. On failure, the active segment stays the same and the call may be
    /// retried.
    pub(crate) fn roll(
        &mut self,
        base: u64,
        tag: HeaderTag,
        opening: &[(u8, &[&[u8]])],
    ) -> Result<(), StoreError> {
        self.sync()?;
        self.trim_preallocation()?;
        let header = Header { number: self.active.header.number + 1, base, tag };
        let created = create_segment(&*self.disk, &self.stream, header, opening);
        let next = self.record_sync_failure(created)?;
        let previous = std::mem::replace(&mut self.active, next);
        self.sealed.push_back(previous.header);
        Ok(())
    }

    /// Adds a segment from [`write_sealed_segment`] before the oldest one.
    pub(crate) fn prepend(&mut self, header: Header) {
        assert_eq!(header.number + 1, self.sealed.front().unwrap_or(&self.active.header).number);
        self.sealed.push_front(header);
    }

    /// Durably deletes the oldest sealed segment. Returns false if there is none.
    pub(crate) fn remove_oldest(&mut self) -> Result<bool, StoreError> {
        self.check_usable()?;
        let Some(oldest) = self.sealed.front() else {
            return Ok(false);
        };
        assert!(oldest.number < self.active.header.number);
        self.disk.remove(&self.stream.file(oldest.number))?;
        self.sealed.pop_front();
        let synced = self.disk.sync_directory(&self.stream.directory);
        self.record_sync_failure(synced)?;
        Ok(true)
    }

    /// Restarts the stream with an empty segment, whose number must be above all others. All
    /// existing segments become sealed.
    pub(crate) fn reset_to(&mut self, header: Header) -> Result<(), StoreError> {
        self.check_usable()?;
        assert!(header.number > self.active.header.number, "segment numbers are never reused");
        // Mark the stream as failed until the new segment exists, because the old content is being
        // discarded and must not be appended to.
        self.failed_sync_file = Some(self.stream.file(header.number));
        let next = create_segment(&*self.disk, &self.stream, header, &[])?;
        let previous = std::mem::replace(&mut self.active, next);
        self.sealed.push_back(previous.header);
        self.failed_sync_file = None;
        Ok(())
    }

    /// Durably truncates the stream at byte `offset` of segment `number`. Later segments are
    /// deleted first, newest first, so that a power cut leaves no gap.
    pub(crate) fn truncate(&mut self, number: u64, offset: u64) -> Result<(), StoreError> {
        self.write()?;
        assert!(offset >= HEADER_BYTES as u64);
        if self.active.header.number != number {
            let header = self
                .sealed
                .iter()
                .find(|header| header.number == number)
                .expect("the segment belongs to this stream")
                .clone();
            for later in (number + 1..=self.active.header.number).rev() {
                self.disk.remove(&self.stream.file(later))?;
                let synced = self.disk.sync_directory(&self.stream.directory);
                // Mark the stream as failed until the truncation finishes: if any later step fails,
                // the in-memory state no longer matches the files.
                self.failed_sync_file = Some(self.stream.file(later));
                synced?;
            }
            self.sealed.retain(|sealed| sealed.number < number);
            self.active = open::reopen(&*self.disk, &self.stream, header)?;
        }
        let file = self.stream.file(number);
        self.failed_sync_file = Some(file.clone());
        self.active.file.truncate(offset)?;
        self.active.file.sync()?;
        self.active.written = offset;
        self.active.synced = offset;
        self.active.digest = open::running_digest(&*self.disk, &self.stream, &file, offset)?;
        self.failed_sync_file = None;
        Ok(())
    }

    /// Returns `result` unchanged, and marks the stream as failed if it is a sync failure.
    pub(crate) fn record_sync_failure<T>(
        &mut self,
        result: Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        if let Err(StoreError::SyncFailed { file }) = &result {
            self.failed_sync_file = Some(file.clone());
        }
        result
    }
}

/// Writes a complete segment atomically and durably.
pub(crate) fn write_sealed_segment(
    disk: &dyn Disk,
    stream: &StreamConfig,
    header: Header,
    records: &[(u8, &[&[u8]])],
) -> Result<(), StoreError> {
    create_segment(disk, stream, header, records).map(drop)
}

/// Creates a segment, which gets its final name only once its header and first records are durable.
fn create_segment(
    disk: &dyn Disk,
    stream: &StreamConfig,
    header: Header,
    opening: &[(u8, &[&[u8]])],
) -> Result<ActiveSegment, StoreError> {
    assert!(stream.segment_bytes <= SEGMENT_BYTES_MAX);
    let file = stream.file(header.number);
    let temporary = format!("{file}.tmp");
    let mut bytes = header.encode(stream.name).to_vec();
    for (kind, parts) in opening {
        let location = (header.number, bytes.len() as u64, 0);
        encode_record(&mut bytes, location, *kind, parts);
    }
    let mut handle = disk.create(&temporary)?;
    handle.append(&bytes)?;
    handle.sync()?;
    disk.rename(&temporary, &file)?;
    // Only a directory sync guarantees that the rename survives, so a failure here is fatal.
    disk.sync_directory(&stream.directory).map_err(|_| StoreError::SyncFailed { file })?;
    let digest = stream.hashed.then(|| Sha256::new_with_prefix(&bytes));
    let size = bytes.len() as u64;
    let buffer = Vec::new();
    let written = size;
    let synced = size;
    Ok(ActiveSegment { header, file: handle, buffer, written, synced, preallocated_to: 0, digest })
}

fn file_name(number: u64) -> String {
    format!("{number:08}.seg")
}

/// Parses the number in a segment's file name. Returns `None` for other names.
fn parse_segment_number(name: &str) -> Option<u64> {
    let number = name.strip_suffix(".seg")?.parse().ok()?;
    (file_name(number) == name && number > 0).then_some(number)
}

#[cfg(test)]
mod tests;
