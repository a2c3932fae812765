//! The frames (records) that make up an export file. Each has a length, a checksum, a kind and its
//! content.

use crate::finding::Problem;
use crate::limits::FRAME_BYTES_MAX;
use std::io::{self, Read};

/// The magic number at the start of every export.
pub(crate) const MAGIC: &[u8; 16] = b"cupo export 1\r\n\0";

/// The size of the prefix before a frame's content: the length and the checksum (4 little-endian
/// bytes each), and 1 byte for the kind.
pub(crate) const PREFIX_BYTES: usize = 9;

/// The kind of a frame. The values are stored in files and must never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub(crate) enum Kind {
    Header = 1,
    Batch = 2,
    Head = 3,
    End = 4,
}

impl Kind {
    const fn from_number(number: u8) -> Option<Self> {
        match number {
            1 => Some(Self::Header),
            2 => Some(Self::Batch),
            3 => Some(Self::Head),
            4 => Some(Self::End),
            _ => None,
        }
    }
}

/// Appends a frame whose content is the concatenation of `parts`.
pub(crate) fn write(out: &mut Vec<u8>, kind: Kind, parts: &[&[u8]]) {
    let length: usize = parts.iter().map(|part| part.len()).sum();
    assert!(length <= FRAME_BYTES_MAX, "the store limits the size of a journal batch");
    let length = u32::try_from(length).expect("FRAME_BYTES_MAX fits 32 bits");
    let crc = checksum(length, kind as u8, parts);
    out.extend(length.to_le_bytes());
    out.extend(crc.to_le_bytes());
    out.push(kind as u8);
    for part in parts {
        out.extend_from_slice(part);
    }
}

/// Computes a frame's checksum, which also covers its length and kind.
fn checksum(length: u32, kind: u8, parts: &[&[u8]]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&length.to_le_bytes());
    hasher.update(&[kind]);
    for part in parts {
        hasher.update(part);
    }
    hasher.finalize()
}

/// The reason why the next frame could not be read.
pub(crate) enum FrameError {
    Invalid(Problem),
    Read(io::Error),
}

impl From<io::Error> for FrameError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::UnexpectedEof => Self::Invalid(Problem::Truncated),
            _ => Self::Read(error),
        }
    }
}

/// Reads frames sequentially into one reused buffer.
pub(crate) struct FrameReader<R> {
    input: R,
    /// The file offset of the last frame read.
    pub offset: u64,
    next_offset: u64,
    pub content: Vec<u8>,
}

impl<R: Read> FrameReader<R> {
    /// Checks the magic number and returns a reader positioned after it.
    pub fn new(mut input: R) -> Result<Self, FrameError> {
        let mut magic = [0; MAGIC.len()];
        input.read_exact(&mut magic)?;
        if magic != *MAGIC {
            return Err(FrameError::Invalid(Problem::UnknownFormat));
        }
        let next_offset = MAGIC.len() as u64;
        Ok(Self { input, offset: next_offset, next_offset, content: Vec::new() })
    }

    /// Reads the next frame into [`FrameReader::content`].
    pub fn advance(&mut self) -> Result<Kind, FrameError> {
        self.offset = self.next_offset;
        let mut prefix = [0; PREFIX_BYTES];
        self.input.read_exact(&mut prefix)?;
        let [a, b, c, d, e, f, g, h, number] = prefix;
        let length = u32::from_le_bytes([a, b, c, d]);
        if length as usize > FRAME_BYTES_MAX {
            return Err(FrameError::Invalid(Problem::InvalidFrame));
        }
        // Grow the buffer as bytes arrive, instead of trusting the declared length.
        self.content.clear();
        let read = (&mut self.input).take(length.into()).read_to_end(&mut self.content)?;
        if read < length as usize {
            return Err(FrameError::Invalid(Problem::Truncated));
        }
        if checksum(length, number, &[&self.content]) != u32::from_le_bytes([e, f, g, h]) {
            return Err(FrameError::Invalid(Problem::ChecksumMismatch));
        }
        self.next_offset += PREFIX_BYTES as u64 + u64::from(length);
        Kind::from_number(number).ok_or(FrameError::Invalid(Problem::InvalidFrame))
    }

    /// Checks that no data follows the trailer.
    pub fn finish(&mut self) -> Result<(), FrameError> {
        self.offset = self.next_offset;
        if self.input.read(&mut [0])? == 0 {
            Ok(())
        } else {
            Err(FrameError::Invalid(Problem::TrailingData))
        }
    }
}
