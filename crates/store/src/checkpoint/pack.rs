//! A pack: many chunks in one file, so that they share their syncs.
//!
//! The file is named `.part` while it is written, and renamed to `.pack` once all of it is durable.
//! So a `.pack` must pass verification, while a `.part` may be torn and only its intact chunks are
//! kept.

use super::manifest::Hash;
use crate::disk::{Disk, DiskFile, join};
use crate::error::StoreError;
use crate::limits::{CHUNK_BYTES_MAX, WRITE_BUFFER_BYTES};
use crate::segments::{array_at, for_each_block};
use crate::sha256::Sha256;

const PACK_MAGIC: [u8; 8] = *b"CUPOPCK\n";
const FORMAT: u32 = 1;
const HEADER_BYTES: usize = 24;
const FRAME_HEADER_BYTES: usize = 40;

/// The hash and location of one chunk in a pack file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Frame {
    pub(super) hash: Hash,
    /// The file offset of the chunk's bytes.
    pub(super) offset: u64,
    pub(super) length: u32,
}

/// A pack being written.
pub(super) struct PackWriter {
    number: u64,
    file: Box<dyn DiskFile>,
    buffer: Vec<u8>,
    written: u64,
    frames: Vec<Frame>,
}

impl PackWriter {
    pub(super) fn create(
        disk: &dyn Disk,
        directory: &str,
        number: u64,
    ) -> Result<Self, StoreError> {
        let file = disk.create(&unfinished_pack_file(directory, number))?;
        let buffer = encode_header(number).to_vec();
        Ok(Self { number, file, buffer, written: 0, frames: Vec::new() })
    }

    pub(super) fn number(&self) -> u64 {
        self.number
    }

    /// Adds a chunk. On a disk error, the chunk is not added.
    pub(super) fn add(&mut self, hash: Hash, bytes: &[u8]) -> Result<(), StoreError> {
        assert!(bytes.len() as u64 <= CHUNK_BYTES_MAX, "callers enforce the chunk size limit");
        if self.buffer.len() >= WRITE_BUFFER_BYTES {
            self.write()?;
            // Syncing gigabytes at the end would stall the log's syncs on the same disk.
            self.file.sync()?;
        }
        let start = self.written + self.buffer.len() as u64;
        let length = bytes.len() as u32;
        self.buffer.extend_from_slice(&encode_frame(self.number, start, length, &hash));
        self.buffer.extend_from_slice(bytes);
        self.frames.push(Frame { hash, offset: start + FRAME_HEADER_BYTES as u64, length });
        Ok(())
    }

    fn write(&mut self) -> Result<(), StoreError> {
        if let Err(error) = self.file.append(&self.buffer) {
            // If a partial write cannot be undone, the file's content is unknown.
            let unknown = |_| StoreError::SyncFailed { file: format!("pack {}", self.number) };
            self.file.truncate(self.written).map_err(unknown)?;
            return Err(error);
        }
        self.written += self.buffer.len() as u64;
        self.buffer.clear();
        Ok(())
    }

    /// Makes the pack durable and gives it its final name. May be retried after
    /// [`StoreError::DiskFull`].
    pub(super) fn seal(
        &mut self,
        disk: &dyn Disk,
        directory: &str,
    ) -> Result<Vec<Frame>, StoreError> {
        self.write()?;
        self.file.sync()?;
        disk.rename(
            &unfinished_pack_file(directory, self.number),
            &pack_file(directory, self.number),
        )?;
        disk.sync_directory(directory)?;
        Ok(std::mem::take(&mut self.frames))
    }
}

pub(super) fn pack_file(directory: &str, number: u64) -> String {
    join(directory, &format!("{number:08}.pack"))
}

pub(super) fn unfinished_pack_file(directory: &str, number: u64) -> String {
    join(directory, &format!("{number:08}.part"))
}

/// Returns the chunks of a finished pack. Their content is verified when it is read.
pub(super) fn scan_pack(
    disk: &dyn Disk,
    file: &str,
    number: u64,
) -> Result<Vec<Frame>, StoreError> {
    let size = disk.size(file)?;
    let (frames, end) = scan(disk, file, number, size, false)?;
    if end != size {
        return Err(StoreError::corrupt(file, end, "a chunk's header is invalid"));
    }
    Ok(frames)
}

/// Turns the intact part of an unfinished pack into a finished pack, and returns its chunks.
///
/// The bytes are copied to a new file because, after a failed sync, the OS keeps serving data that
/// never reached the disk, and another sync would not write that data. (Opening a segment rewrites
/// data for the same reason.) If there is no space for the copy, the unfinished pack is deleted,
/// and its chunks must be fetched from a peer again.
pub(super) fn salvage(
    disk: &dyn Disk,
    directory: &str,
    number: u64,
) -> Result<Vec<Frame>, StoreError> {
    let file = unfinished_pack_file(directory, number);
    let size = disk.size(&file)?;
    let (frames, end) = scan(disk, &file, number, size, true)?;
    if frames.is_empty() {
        disk.remove(&file)?;
        return Ok(frames);
    }
    let temporary = format!("{file}.tmp");
    match copy_prefix(disk, &file, end, &temporary) {
        Ok(()) => {}
        Err(StoreError::DiskFull { .. }) => {
            tracing::info!(
                %file, "checkpoint: not enough disk space to salvage an interrupted install"
            );
            disk.remove(&temporary)?;
            disk.remove(&file)?;
            return Ok(Vec::new());
        }
        Err(error) => return Err(error),
    }
    disk.rename(&temporary, &pack_file(directory, number))?;
    disk.remove(&file)?;
    disk.sync_directory(directory)?;
    tracing::info!(
        %file, chunks = frames.len(), "checkpoint: salvaged chunks of an interrupted install"
    );
    Ok(frames)
}

/// Durably copies the first `size` bytes of `file` to the file `to`.
fn copy_prefix(disk: &dyn Disk, file: &str, size: u64, to: &str) -> Result<(), StoreError> {
    let mut handle = disk.create(to)?;
    for_each_block(disk, file, size, &mut |block| handle.append(block))?;
    handle.sync()
}

/// Scans a pack file up to the first invalid chunk. Returns the positions of the valid chunks, and
/// the file offset at which they end.
fn scan(
    disk: &dyn Disk,
    file: &str,
    number: u64,
    size: u64,
    verify_contents: bool,
) -> Result<(Vec<Frame>, u64), StoreError> {
    let mut frames = Vec::new();
    let mut header = [0; HEADER_BYTES];
    if disk.read_at(file, 0, &mut header)? < HEADER_BYTES || header != encode_header(number) {
        return Ok((frames, 0));
    }
    let mut offset = HEADER_BYTES as u64;
    let mut bytes = [0; FRAME_HEADER_BYTES];
    while disk.read_at(file, offset, &mut bytes)? == FRAME_HEADER_BYTES {
        let length = u32::from_le_bytes(array_at(&bytes, 0));
        let hash: Hash = array_at(&bytes, 4);
        let end = offset + FRAME_HEADER_BYTES as u64 + u64::from(length);
        let intact = bytes == encode_frame(number, offset, length, &hash)
            && u64::from(length) <= CHUNK_BYTES_MAX
            && end <= size;
        let frame = Frame { hash, offset: offset + FRAME_HEADER_BYTES as u64, length };
        if !intact || (verify_contents && read_chunk(disk, file, &frame)?.is_none()) {
            break;
        }
        frames.push(frame);
        offset = end;
    }
    Ok((frames, offset))
}

/// Returns a chunk's bytes, or `None` if they do not match its hash.
pub(super) fn read_chunk(
    disk: &dyn Disk,
    file: &str,
    frame: &Frame,
) -> Result<Option<Vec<u8>>, StoreError> {
    let mut bytes = vec![0; frame.length as usize];
    let read = disk.read_at(file, frame.offset, &mut bytes)?;
    let intact = read == bytes.len() && Sha256::digest(&bytes)[..] == frame.hash[..];
    Ok(intact.then_some(bytes))
}

fn encode_header(number: u64) -> [u8; HEADER_BYTES] {
    let mut bytes = [0; HEADER_BYTES];
    bytes[..8].copy_from_slice(&PACK_MAGIC);
    bytes[8..12].copy_from_slice(&FORMAT.to_le_bytes());
    bytes[12..20].copy_from_slice(&number.to_le_bytes());
    let crc = crc32fast::hash(&bytes[..20]);
    bytes[20..].copy_from_slice(&crc.to_le_bytes());
    bytes
}

/// Encodes the header that precedes a chunk in a pack. As with a segment's records, the checksum
/// also covers the header's position: the pack number and the offset.
fn encode_frame(number: u64, offset: u64, length: u32, hash: &Hash) -> [u8; FRAME_HEADER_BYTES] {
    let mut bytes = [0; FRAME_HEADER_BYTES];
    bytes[..4].copy_from_slice(&length.to_le_bytes());
    bytes[4..36].copy_from_slice(hash);
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&number.to_le_bytes());
    hasher.update(&offset.to_le_bytes());
    hasher.update(&bytes[..36]);
    bytes[36..].copy_from_slice(&hasher.finalize().to_le_bytes());
    bytes
}
