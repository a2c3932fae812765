//! The header of a segment file, which identifies it and links it to the previous segment.

use crate::error::StoreError;

/// Length of the encoded header.
pub(crate) const HEADER_BYTES: usize = 112;

const SEGMENT_MAGIC: [u8; 8] = *b"CUPOSEG\n";
const FORMAT: u32 = 1;

/// A field of the segment header in which the owning log or journal stores its own data.
pub(crate) type HeaderTag = [u8; 64];

/// The decoded header of a segment file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Header {
    /// The segment's number in the stream, counting from 1 without gaps.
    pub(crate) number: u64,
    /// The log index or journal revision just before the segment's first record.
    pub(crate) base: u64,
    /// Stream-specific data. The journal stores its chain head and the previous segment's SHA-256
    /// here; the log stores zeros.
    pub(crate) tag: HeaderTag,
}

impl Header {
    /// Returns the header of a stream's first segment, with a zero base and tag.
    pub(crate) const fn first() -> Self {
        Self { number: 1, base: 0, tag: [0; 64] }
    }

    pub(crate) fn encode(&self, stream: &str) -> [u8; HEADER_BYTES] {
        let mut bytes = [0; HEADER_BYTES];
        bytes[..8].copy_from_slice(&SEGMENT_MAGIC);
        bytes[8..12].copy_from_slice(&FORMAT.to_le_bytes());
        bytes[12..28].copy_from_slice(&encode_stream_name(stream));
        bytes[28..36].copy_from_slice(&self.number.to_le_bytes());
        bytes[36..44].copy_from_slice(&self.base.to_le_bytes());
        bytes[44..108].copy_from_slice(&self.tag);
        let crc = crc32fast::hash(&bytes[..108]);
        bytes[108..].copy_from_slice(&crc.to_le_bytes());
        bytes
    }

    /// Decodes the header of segment `number` of `stream`. `file` is used in error messages.
    pub(crate) fn decode(
        bytes: &[u8],
        stream: &str,
        number: u64,
        file: &str,
    ) -> Result<Self, StoreError> {
        let corrupt = |offset, reason| Err(StoreError::corrupt(file, offset, reason));
        let Some(bytes) = bytes.first_chunk::<HEADER_BYTES>() else {
            return corrupt(bytes.len() as u64, "the segment header is cut short");
        };
        if bytes[..8] != SEGMENT_MAGIC {
            return corrupt(0, "the segment has an invalid magic number");
        }
        let crc = u32::from_le_bytes(array_at(bytes, 108));
        if crc32fast::hash(&bytes[..108]) != crc {
            return corrupt(0, "the segment header does not match its checksum");
        }
        if u32::from_le_bytes(array_at(bytes, 8)) != FORMAT {
            return corrupt(8, "the segment's format is not supported by this version");
        }
        if bytes[12..28] != encode_stream_name(stream) {
            return corrupt(12, "the segment belongs to another stream");
        }
        let header = Self {
            number: u64::from_le_bytes(array_at(bytes, 28)),
            base: u64::from_le_bytes(array_at(bytes, 36)),
            tag: array_at(bytes, 44),
        };
        if header.number != number {
            return corrupt(28, "the segment's number is not the one in its name");
        }
        Ok(header)
    }
}

/// Returns a segment's format version, even an unsupported one, or `None` if the header fails
/// verification. Every future format must keep the header's length and checksum, and store the
/// version at the same offset.
pub(crate) fn segment_format(header: &[u8; HEADER_BYTES]) -> Option<u32> {
    let valid = header[..8] == SEGMENT_MAGIC
        && crc32fast::hash(&header[..108]) == u32::from_le_bytes(array_at(header, 108));
    valid.then(|| u32::from_le_bytes(array_at(header, 8)))
}

fn encode_stream_name(stream: &str) -> [u8; 16] {
    assert!(stream.len() <= 16, "stream names have at most 16 bytes");
    let mut bytes = [0; 16];
    bytes[..stream.len()].copy_from_slice(stream.as_bytes());
    bytes
}

/// Copies `N` bytes at `offset`, which must be in range.
pub(crate) fn array_at<const N: usize>(bytes: &[u8], offset: usize) -> [u8; N] {
    let mut copy = [0; N];
    copy.copy_from_slice(&bytes[offset..offset + N]);
    copy
}

#[cfg(test)]
mod tests {
    use super::{HEADER_BYTES, Header};
    use proptest::prelude::*;

    fn header() -> Header {
        Header { number: 3, base: 41, tag: [7; 64] }
    }

    #[test]
    fn header_round_trips_and_checks_stream_and_number() {
        let bytes = header().encode("log");
        let rows = [
            ("log", 3, bytes.len(), Ok(())),
            ("journal", 3, bytes.len(), Err("another stream")),
            ("log", 4, bytes.len(), Err("not the one in its name")),
            ("log", 3, 50, Err("cut short")),
        ];
        for (stream, number, length, expected) in rows {
            let read = Header::decode(&bytes[..length], stream, number, "f");
            match expected {
                Ok(()) => assert_eq!(read.ok(), Some(header())),
                Err(reason) => {
                    let text = read.err().map(|error| error.to_string()).unwrap_or_default();
                    assert!(text.contains(reason), "{stream} {number}: {text}");
                }
            }
        }
    }

    #[test]
    fn every_bit_flip_is_detected() {
        for position in 0..HEADER_BYTES * 8 {
            let mut bytes = header().encode("log");
            bytes[position / 8] ^= 1 << (position % 8);
            assert!(Header::decode(&bytes, "log", 3, "f").is_err(), "bit {position}");
        }
    }

    proptest! {
        #[test]
        fn arbitrary_bytes_never_panic(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
            prop_assert!(Header::decode(&bytes, "log", 1, "f").is_err());
        }
    }
}
