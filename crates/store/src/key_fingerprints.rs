//! The fingerprints of the keys that a node's data was written with. The file is optional: older
//! versions neither write nor read it.

use crate::disk::{Disk, join, read_whole, write_atomically};
use crate::error::StoreError;
use crate::limits::IDENTITY_BYTES_MAX;
use std::collections::BTreeMap;

/// The file's name. Each line has a key's version and its fingerprint in hexadecimal.
pub const NAME: &str = "key-fingerprints";

/// Reads the key fingerprints, by key version. Returns an empty map if the file does not exist.
pub fn read(disk: &dyn Disk, directory: &str) -> Result<BTreeMap<u32, u64>, StoreError> {
    let file = join(directory, NAME);
    let bytes = match read_whole(disk, &file, IDENTITY_BYTES_MAX) {
        Err(StoreError::FileNotFound { .. }) => return Ok(BTreeMap::new()),
        bytes => bytes?,
    };
    let parse = |line: &str| {
        let (version, fingerprint) = line.split_once(' ')?;
        Some((version.parse().ok()?, u64::from_str_radix(fingerprint, 16).ok()?))
    };
    let parsed =
        std::str::from_utf8(&bytes).ok().and_then(|text| text.lines().map(parse).collect());
    parsed.ok_or_else(|| StoreError::corrupt(&file, 0, "a line is not a version and a fingerprint"))
}

/// Replaces the file atomically.
pub fn write(
    disk: &dyn Disk,
    directory: &str,
    fingerprints: &BTreeMap<u32, u64>,
) -> Result<(), StoreError> {
    let lines = fingerprints.iter().map(|(version, key)| format!("{version} {key:016x}\n"));
    write_atomically(disk, directory, NAME, lines.collect::<String>().as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::disk::MemoryDisk;

    #[test]
    fn fingerprints_round_trip_and_corruption_is_an_error() {
        let disk = MemoryDisk::new(1);
        disk.create_directory("node").unwrap();
        assert_eq!(read(&disk, "node").unwrap(), BTreeMap::new());
        let fingerprints = BTreeMap::from([(1, 7), (255, u64::MAX)]);
        write(&disk, "node", &fingerprints).unwrap();
        assert_eq!(read(&disk, "node").unwrap(), fingerprints);
        write_atomically(&disk, "node", NAME, b"1\n").unwrap();
        assert!(matches!(read(&disk, "node"), Err(StoreError::Corrupt { .. })));
    }
}
