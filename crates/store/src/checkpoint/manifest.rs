//! The manifest: a checkpoint's list of chunks, encoded identically on every node.

use crate::disk::{Disk, join, read_whole};
use crate::error::StoreError;
use crate::limits::{
    CHUNK_BYTES_MAX, CHUNK_NAME_BYTES_MAX, CHUNKS_MAX, MANIFEST_BYTES_MAX, META_BYTES_MAX,
};
use crate::log::Payload;
use crate::segments::array_at;
use crate::sha256::Sha256;

/// A SHA-256 hash.
pub type Hash = [u8; 32];

const MANIFEST_MAGIC: [u8; 8] = *b"CUPOMAN\n";
const FORMAT: u32 = 1;

/// One named part of a checkpoint.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Chunk {
    /// The chunk's name within its checkpoint.
    pub name: String,
    /// The SHA-256 of the chunk's bytes.
    pub hash: Hash,
    /// The chunk's length in bytes.
    pub length: u32,
}

impl Chunk {
    /// Whether these are the chunk's bytes.
    #[must_use]
    pub fn matches(&self, bytes: &[u8]) -> bool {
        bytes.len() == self.length as usize && Sha256::digest(bytes) == self.hash
    }
}

/// A finished checkpoint.
#[derive(Debug, PartialEq, Eq)]
pub struct Checkpoint {
    /// The checkpoint's sequence number in this directory. It has no meaning on other nodes.
    pub number: u64,
    /// Opaque metadata supplied by the writer.
    pub meta: Payload,
    /// The chunks, in the order in which they were added.
    pub chunks: Vec<Chunk>,
    /// The encoded manifest, which a peer needs to start an install.
    pub manifest: Payload,
}

impl Checkpoint {
    pub(super) fn new(number: u64, manifest: Manifest, encoded: Vec<u8>) -> Self {
        let meta = Payload::from(manifest.meta);
        Self { number, meta, chunks: manifest.chunks, manifest: Payload::from(encoded) }
    }
}

/// The description of a checkpoint that is the same on every node: its metadata and its list of
/// chunks.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Manifest {
    pub(super) meta: Vec<u8>,
    pub(super) chunks: Vec<Chunk>,
}

impl Manifest {
    pub(super) fn check_limits(&self) -> Result<(), StoreError> {
        StoreError::check_limit("a checkpoint's metadata", self.meta.len() as u64, META_BYTES_MAX)?;
        let count = self.chunks.len() as u64;
        StoreError::check_limit("the number of chunks", count, CHUNKS_MAX)
    }

    pub(super) fn encode(&self) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(64 + self.meta.len() + self.chunks.len() * 64);
        let count = |length: usize| (length as u32).to_le_bytes();
        bytes.extend_from_slice(&MANIFEST_MAGIC);
        bytes.extend_from_slice(&FORMAT.to_le_bytes());
        bytes.extend_from_slice(&count(self.meta.len()));
        bytes.extend_from_slice(&self.meta);
        bytes.extend_from_slice(&count(self.chunks.len()));
        for chunk in &self.chunks {
            bytes.extend_from_slice(&count(chunk.name.len()));
            bytes.extend_from_slice(chunk.name.as_bytes());
            bytes.extend_from_slice(&chunk.hash);
            bytes.extend_from_slice(&chunk.length.to_le_bytes());
        }
        let checksum = Sha256::digest(&bytes);
        bytes.extend_from_slice(&checksum);
        bytes
    }

    /// Decodes a manifest. The error describes what is invalid.
    pub(super) fn decode(bytes: &[u8]) -> Result<Self, &'static str> {
        let (body, checksum) = bytes.split_last_chunk::<32>().ok_or("the manifest is truncated")?;
        if Sha256::digest(body)[..] != checksum[..] {
            return Err("the manifest does not match its hash");
        }
        let mut cursor = Cursor { rest: body };
        if cursor.take(8)? != MANIFEST_MAGIC {
            return Err("the manifest has an invalid magic number");
        }
        if cursor.read_u32()? != FORMAT {
            return Err("the manifest's format is not supported by this version");
        }
        let meta_length = cursor.read_length(META_BYTES_MAX)?;
        let meta = cursor.take(meta_length)?.to_vec();
        let count = cursor.read_length(CHUNKS_MAX)?;
        let mut chunks = Vec::with_capacity(count.min(cursor.rest.len() / 40));
        for _ in 0..count {
            let name_length = cursor.read_length(CHUNK_NAME_BYTES_MAX)?;
            let name = String::from_utf8(cursor.take(name_length)?.to_vec())
                .map_err(|_| "a chunk's name is not valid UTF-8")?;
            let hash = array_at(cursor.take(32)?, 0);
            let length = cursor.read_length(CHUNK_BYTES_MAX)? as u32;
            chunks.push(Chunk { name, hash, length });
        }
        if !cursor.rest.is_empty() {
            return Err("the manifest has trailing bytes");
        }
        Ok(Self { meta, chunks })
    }
}

/// Returns an encoded manifest's format version, even an unsupported one, or `None` if the manifest
/// fails verification. Every future format must keep the trailing hash, and store the version at
/// the same offset.
pub(crate) fn manifest_format(bytes: &[u8]) -> Option<u32> {
    let (body, checksum) = bytes.split_last_chunk::<32>()?;
    let valid =
        body.len() >= 12 && body[..8] == MANIFEST_MAGIC && Sha256::digest(body)[..] == checksum[..];
    valid.then(|| u32::from_le_bytes(array_at(body, 8)))
}

struct Cursor<'a> {
    rest: &'a [u8],
}

impl<'a> Cursor<'a> {
    fn take(&mut self, count: usize) -> Result<&'a [u8], &'static str> {
        let (taken, rest) = self.rest.split_at_checked(count).ok_or("the manifest is truncated")?;
        self.rest = rest;
        Ok(taken)
    }

    fn read_u32(&mut self) -> Result<u32, &'static str> {
        Ok(u32::from_le_bytes(array_at(self.take(4)?, 0)))
    }

    fn read_length(&mut self, limit: u64) -> Result<usize, &'static str> {
        let number = self.read_u32()?;
        if u64::from(number) > limit {
            return Err("a length or count in the manifest exceeds its limit");
        }
        Ok(number as usize)
    }
}

pub(super) fn read_manifest(
    disk: &dyn Disk,
    directory: &str,
    number: u64,
) -> Result<Checkpoint, StoreError> {
    let file = join(directory, &manifest_name(number));
    let bytes = read_whole(disk, &file, MANIFEST_BYTES_MAX)?;
    let manifest =
        Manifest::decode(&bytes).map_err(|reason| StoreError::corrupt(&file, 0, reason))?;
    Ok(Checkpoint::new(number, manifest, bytes))
}

pub(super) fn manifest_name(number: u64) -> String {
    format!("{number:08}.manifest")
}

#[cfg(test)]
mod tests {
    use super::{Chunk, Manifest};
    use crate::sha256::Sha256;
    use proptest::prelude::*;

    fn manifest() -> Manifest {
        let chunk = |name: &str, byte| Chunk { name: name.to_owned(), hash: [byte; 32], length: 7 };
        Manifest { meta: b"meta".to_vec(), chunks: vec![chunk("facilities/0", 1), chunk("", 2)] }
    }

    #[test]
    fn manifest_round_trips_and_detects_every_bit_flip() {
        let bytes = manifest().encode();
        assert_eq!(Manifest::decode(&bytes), Ok(manifest()));
        for bit in 0..bytes.len() * 8 {
            let mut flipped = bytes.clone();
            flipped[bit / 8] ^= 1 << (bit % 8);
            assert!(Manifest::decode(&flipped).is_err(), "bit {bit}");
        }
    }

    proptest! {
        #[test]
        fn arbitrary_bytes_never_panic(
            mut bytes in prop::collection::vec(any::<u8>(), 0..120),
            keep in 0_usize..40,
        ) {
            // Add a valid prefix, and then a valid checksum, so that the random bytes get past the
            // decoder's first checks.
            let valid = manifest().encode();
            bytes.splice(0..0, valid[..keep.min(valid.len())].iter().copied());
            prop_assert!(Manifest::decode(&bytes).is_err());
            let checksum = Sha256::digest(&bytes);
            bytes.extend_from_slice(&checksum);
            if let Ok(read) = Manifest::decode(&bytes) {
                prop_assert_eq!(read.encode(), bytes);
            }
        }
    }
}
