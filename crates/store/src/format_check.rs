//! Detects files written by a newer version. This check runs first, because opening a store repairs
//! and deletes files.

use crate::checkpoint::manifest_format;
use crate::disk::{Disk, join, read_whole};
use crate::error::StoreError;
use crate::identity::FORMAT;
use crate::limits::MANIFEST_BYTES_MAX;
use crate::segments::{HEADER_BYTES, segment_format};

/// Fails if a file in `directory` has a newer format than this version supports. Modifies nothing,
/// and leaves corrupt files to be reported when they are opened.
///
/// # Errors
/// [`StoreError::NewerFormat`] for the first such file, or a disk error.
pub fn reject_newer_format(disk: &dyn Disk, directory: &str) -> Result<(), StoreError> {
    let names = match disk.list(directory) {
        Err(StoreError::FileNotFound { .. }) => return Ok(()),
        names => names?,
    };
    for name in names {
        let file = join(directory, &name);
        let format = if name.ends_with(".seg") {
            let mut header = [0; HEADER_BYTES];
            disk.read_at(&file, 0, &mut header)?;
            segment_format(&header)
        } else if name.ends_with(".manifest") {
            manifest_format(&read_whole(disk, &file, MANIFEST_BYTES_MAX)?)
        } else {
            None
        };
        if let Some(format) = format.filter(|format| *format > FORMAT) {
            return Err(StoreError::NewerFormat { file, format });
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::reject_newer_format;
    use crate::checkpoint::Checkpoints;
    use crate::disk::{Disk, MemoryDisk};
    use crate::log::{Log, LogOptions};
    use crate::sha256::Sha256;
    use std::sync::Arc;

    /// Sets a file's format version to 2, then passes the bytes through `fix_checksum` and writes
    /// the result back.
    fn bump_format(disk: &MemoryDisk, file: &str, fix_checksum: impl Fn(&[u8]) -> Vec<u8>) {
        let mut bytes = vec![0; usize::try_from(disk.size(file).unwrap()).unwrap()];
        disk.read_at(file, 0, &mut bytes).unwrap();
        bytes[8] = 2;
        disk.create(file).unwrap().append(&fix_checksum(&bytes)).unwrap();
    }

    #[test]
    fn newer_file_is_reported_but_corrupt_file_is_not() {
        let disk = MemoryDisk::new(1);
        let shared: Arc<dyn Disk> = Arc::new(disk.clone());
        drop(Log::open(shared.clone(), "log", &LogOptions::default()).unwrap());
        Checkpoints::open(shared, "checkpoints")
            .unwrap()
            .begin_checkpoint()
            .unwrap()
            .finish(b"x")
            .unwrap();
        let check = |directory| match reject_newer_format(&disk, directory) {
            Ok(()) => String::new(),
            Err(error) => error.to_string(),
        };
        assert_eq!(["absent", "log", "checkpoints"].map(check), [""; 3]);
        bump_format(&disk, "log/00000001.seg", <[u8]>::to_vec);
        assert_eq!(check("log"), "", "a bad checksum means corruption, not a newer format");
        bump_format(&disk, "log/00000001.seg", |bytes| {
            [&bytes[..108], &crc32fast::hash(&bytes[..108]).to_le_bytes()].concat()
        });
        bump_format(&disk, "checkpoints/00000001.manifest", |bytes| {
            let body = &bytes[..bytes.len() - 32];
            [body, &Sha256::digest(body)[..]].concat()
        });
        for (directory, file) in [("log", "00000001.seg"), ("checkpoints", "00000001.manifest")] {
            let message = check(directory);
            assert!(message.contains(file) && message.contains("newer"), "{message}");
        }
    }
}
