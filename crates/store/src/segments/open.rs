//! Opens a stream: finds its segments, verifies them, and removes a partly written record from the
//! end of the last one.

use super::header::{HEADER_BYTES, Header};
use super::scan::{ScanOutcome, Scanner, bytes_before_zeros, later_record_proves_corruption};
use super::{
    ActiveSegment, Position, Segments, StreamConfig, create_segment, parse_segment_number,
};
use crate::disk::{Disk, join};
use crate::error::StoreError;
use crate::limits::{READ_BLOCK_BYTES, SEGMENT_BYTES_MAX};
use crate::sha256::Sha256;
use std::collections::VecDeque;
use std::sync::Arc;

/// How much of a log's or journal's segment files is read and verified when they are opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReplayScope {
    /// Every record.
    Everything,
    /// All headers, and the records of the last segment.
    LastSegment,
}

/// A callback that receives each replayed record's position, kind and payload.
pub(crate) type RecordVisitor<'a> = dyn FnMut(Position, u8, &[u8]) -> Result<(), &'static str> + 'a;

impl Segments {
    /// Opens the stream. If it has no segments, creates one with the header `first`.
    pub(crate) fn open(
        disk: Arc<dyn Disk>,
        stream: StreamConfig,
        first: Header,
        replay: ReplayScope,
        visit: &mut RecordVisitor<'_>,
    ) -> Result<Self, StoreError> {
        ScannedSegments::read(disk, stream, replay, visit)?.open_for_append(first)
    }
}

/// A stream that has been read and verified, but not modified.
pub(crate) struct ScannedSegments {
    disk: Arc<dyn Disk>,
    stream: StreamConfig,
    /// The sealed segments, oldest first.
    sealed: VecDeque<Header>,
    /// The last segment's header and the offset at which its last intact record ends. `None` if
    /// there are no segments.
    last: Option<(Header, u64)>,
}

impl ScannedSegments {
    pub(crate) fn read(
        disk: Arc<dyn Disk>,
        stream: StreamConfig,
        replay: ReplayScope,
        visit: &mut RecordVisitor<'_>,
    ) -> Result<Self, StoreError> {
        StoreError::check_limit("the segment size", stream.segment_bytes, SEGMENT_BYTES_MAX)?;
        disk.create_directory(&stream.directory)?;
        let mut numbers = list_contiguous_segments(&*disk, &stream)?;
        let last = numbers.pop();
        let mut sealed = VecDeque::with_capacity(numbers.len());
        for number in numbers {
            let header = read_header(&*disk, &stream, number)?;
            if replay == ReplayScope::Everything {
                replay_segment(&disk, &stream.file(number), number, false, visit)?;
            }
            sealed.push_back(header);
        }
        let last = last
            .map(|number| {
                let header = read_header(&*disk, &stream, number)?;
                let end = replay_segment(&disk, &stream.file(number), number, true, visit)?;
                Ok::<_, StoreError>((header, end))
            })
            .transpose()?;
        Ok(Self { disk, stream, sealed, last })
    }

    /// Returns the number of the oldest segment.
    pub(crate) fn oldest(&self) -> Option<u64> {
        let last = self.last.as_ref().map(|(header, _)| header);
        self.sealed.front().or(last).map(|header| header.number)
    }

    /// Opens the stream for appending, or creates a segment with the header `first` if there is
    /// none. Deletes leftover temporary files.
    pub(crate) fn open_for_append(self, first: Header) -> Result<Segments, StoreError> {
        let Self { disk, stream, sealed, last } = self;
        for name in disk.list(&stream.directory)? {
            if name.ends_with(".tmp") {
                disk.remove(&join(&stream.directory, &name))?;
            }
        }
        let active = match last {
            Some((header, end)) => rewrite_last_segment(&*disk, &stream, header, end)?,
            None => create_segment(&*disk, &stream, first, &[])?,
        };
        Ok(Segments { disk, stream, sealed, active, failed_sync_file: None })
    }
}

/// Returns the numbers of the existing segments, in order.
pub(crate) fn list_segments(
    disk: &dyn Disk,
    stream: &StreamConfig,
) -> Result<Vec<u64>, StoreError> {
    let names = disk.list(&stream.directory)?;
    let mut numbers: Vec<u64> =
        names.iter().filter_map(|name| parse_segment_number(name)).collect();
    numbers.sort_unstable();
    Ok(numbers)
}

/// Returns the numbers of the stream's segments, in order. Fails if there is a gap.
fn list_contiguous_segments(
    disk: &dyn Disk,
    stream: &StreamConfig,
) -> Result<Vec<u64>, StoreError> {
    let mut numbers = Vec::new();
    for name in disk.list(&stream.directory)? {
        if let Some(number) = parse_segment_number(&name) {
            numbers.push(number);
        } else if name != stream.extra_file && !name.ends_with(".tmp") {
            tracing::warn!(
                directory = %stream.directory, %name, "store: ignoring a file that is not a segment"
            );
        }
    }
    numbers.sort_unstable();
    for pair in numbers.windows(2) {
        if pair[1] != pair[0] + 1 {
            let missing = stream.file(pair[0] + 1);
            return Err(StoreError::corrupt(&missing, 0, "a segment is missing"));
        }
    }
    Ok(numbers)
}

/// Deletes the segments before `number`, oldest first, each durably before the next.
pub(crate) fn remove_segments_below(
    disk: &dyn Disk,
    stream: &StreamConfig,
    number: u64,
) -> Result<(), StoreError> {
    for older in list_segments(disk, stream)?.into_iter().filter(|older| *older < number) {
        disk.remove(&stream.file(older))?;
        disk.sync_directory(&stream.directory)?;
    }
    Ok(())
}

pub(crate) fn read_header(
    disk: &dyn Disk,
    stream: &StreamConfig,
    number: u64,
) -> Result<Header, StoreError> {
    let file = stream.file(number);
    let mut bytes = [0; HEADER_BYTES];
    let read = disk.read_at(&file, 0, &mut bytes)?;
    Header::decode(&bytes[..read], stream.name, number, &file)
}

/// Visits the records of a segment and returns the end of the last intact one. If `allow_torn_tail`
/// is set, the segment may end in a partly written record, unless a later record shows that those
/// bytes had been synced.
pub(crate) fn replay_segment(
    disk: &Arc<dyn Disk>,
    file: &str,
    number: u64,
    allow_torn_tail: bool,
    visit: &mut RecordVisitor<'_>,
) -> Result<u64, StoreError> {
    let size = disk.size(file)?;
    StoreError::check_limit("a segment's size", size, u64::from(u32::MAX))?;
    let segment = u32::try_from(number)
        .map_err(|_| StoreError::corrupt(file, 0, "the segment's number is out of range"))?;
    let mut end = HEADER_BYTES as u64;
    let mut scanner = Scanner::new(disk.clone(), file.to_owned(), number, end, size);
    loop {
        match scanner.advance()? {
            ScanOutcome::End => return Ok(end),
            ScanOutcome::Invalid { offset, reason } => {
                if allow_torn_tail && is_torn_tail(&**disk, file, number, offset, size)? {
                    return Ok(offset);
                }
                return Err(StoreError::corrupt(file, offset, reason));
            }
            ScanOutcome::Record(record) => {
                let to_u32 = |value: u64| u32::try_from(value).expect("a segment fits 32 bits");
                let position = Position {
                    segment,
                    offset: to_u32(record.offset),
                    length: to_u32(record.payload.len() as u64),
                };
                visit(position, record.kind, record.payload)
                    .map_err(|reason| StoreError::corrupt(file, record.offset, reason))?;
                end = position.end();
            }
        }
    }
}

/// Returns whether the invalid bytes at `offset` in the last segment can safely be discarded. They
/// can if they are preallocated zeros or a write that a power cut interrupted; anything else is
/// corruption.
fn is_torn_tail(
    disk: &dyn Disk,
    file: &str,
    number: u64,
    offset: u64,
    size: u64,
) -> Result<bool, StoreError> {
    let torn_bytes = bytes_before_zeros(disk, file, offset)?;
    if torn_bytes == 0 {
        return Ok(true);
    }
    let torn = !later_record_proves_corruption(disk, file, number, offset, size)?;
    if torn {
        tracing::info!(
            file,
            offset,
            torn_bytes,
            "store: found a torn write at the end of a segment"
        );
    }
    Ok(torn)
}

/// Prepares the last segment for appending by rewriting its intact records under the same name.
///
/// The data just read may exist only in the page cache, and is about to be relied on. A sync is not
/// enough: after an earlier failed sync, the OS considers those pages clean and never writes them,
/// although reads still return them (Rebello et al., "Can Applications Recover from fsync
/// Failures?", USENIX ATC 2020). Only rewritten bytes are sure to reach the disk. If there is no
/// space for the rewrite, opening fails, because a failed sync and a full disk often occur
/// together.
fn rewrite_last_segment(
    disk: &dyn Disk,
    stream: &StreamConfig,
    header: Header,
    end: u64,
) -> Result<ActiveSegment, StoreError> {
    let file = stream.file(header.number);
    let temporary = format!("{file}.tmp");
    let mut handle = disk.create(&temporary)?;
    let mut digest = stream.hashed.then(Sha256::new);
    for_each_block(disk, &file, end, &mut |block| {
        if let Some(digest) = &mut digest {
            digest.update(block);
        }
        handle.append(block)
    })?;
    handle.sync()?;
    disk.rename(&temporary, &file)?;
    disk.sync_directory(&stream.directory)?;
    let buffer = Vec::new();
    let written = end;
    let synced = end;
    Ok(ActiveSegment { header, file: handle, buffer, written, synced, preallocated_to: 0, digest })
}

/// Opens an existing segment for appending.
pub(super) fn reopen(
    disk: &dyn Disk,
    stream: &StreamConfig,
    header: Header,
) -> Result<ActiveSegment, StoreError> {
    let name = stream.file(header.number);
    let written = disk.size(&name)?;
    let file = disk.open(&name)?;
    let buffer = Vec::new();
    Ok(ActiveSegment { header, file, buffer, written, synced: 0, preallocated_to: 0, digest: None })
}

/// Returns the running SHA-256 of the first `size` bytes of `file`, if the stream is hashed.
pub(super) fn running_digest(
    disk: &dyn Disk,
    stream: &StreamConfig,
    file: &str,
    size: u64,
) -> Result<Option<Sha256>, StoreError> {
    if !stream.hashed {
        return Ok(None);
    }
    hash_prefix(disk, file, size).map(Some)
}

/// Returns the SHA-256 of all of `file`.
pub(crate) fn digest_of_file(disk: &dyn Disk, file: &str) -> Result<[u8; 32], StoreError> {
    Ok(hash_prefix(disk, file, disk.size(file)?)?.finalize())
}

fn hash_prefix(disk: &dyn Disk, file: &str, size: u64) -> Result<Sha256, StoreError> {
    let mut digest = Sha256::new();
    for_each_block(disk, file, size, &mut |block| {
        digest.update(block);
        Ok(())
    })?;
    Ok(digest)
}

/// Passes the first `size` bytes of `file` to `consume`, block by block.
pub(crate) fn for_each_block(
    disk: &dyn Disk,
    file: &str,
    size: u64,
    consume: &mut dyn FnMut(&[u8]) -> Result<(), StoreError>,
) -> Result<(), StoreError> {
    let mut block = vec![0; READ_BLOCK_BYTES];
    let mut offset = 0;
    while offset < size {
        let wanted = block.len().min(usize::try_from(size - offset).unwrap_or(usize::MAX));
        let read = disk.read_at(file, offset, &mut block[..wanted])?;
        if read == 0 {
            return Err(StoreError::corrupt(file, offset, "the file is shorter than its size"));
        }
        consume(&block[..read])?;
        offset += read as u64;
    }
    Ok(())
}
