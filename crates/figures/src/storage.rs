//! Files of checksummed sections, each of which can be read alone.
//!
//! A file starts with each section's offset, length and CRC-32, as little-endian 32-bit numbers.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Cursor, ErrorKind, Read, Seek, SeekFrom, Write};
use std::path::PathBuf;
use std::sync::Arc;

const ENTRY_BYTES: usize = 12;

/// Part of every checksum. Raise it when the files or the definitions change: nodes then recount.
const VERSION: u32 = 4;

/// Where the files are.
#[derive(Clone)]
pub enum Storage {
    Directory(PathBuf),
    Memory(BTreeMap<String, Arc<[u8]>>),
}

impl Storage {
    /// Replaces a file atomically and durably.
    pub fn write(&mut self, name: &str, sections: &[Vec<u8>]) -> io::Result<()> {
        let mut bytes = Vec::new();
        let mut offset = sections.len() * ENTRY_BYTES;
        for section in sections {
            for number in [offset, section.len()] {
                bytes.extend(u32::try_from(number).map_err(io::Error::other)?.to_le_bytes());
            }
            bytes.extend(checksum(name, section).to_le_bytes());
            offset += section.len();
        }
        sections.iter().for_each(|section| bytes.extend_from_slice(section));
        let directory = match self {
            Self::Directory(directory) => directory.as_path(),
            Self::Memory(files) => {
                files.insert(name.to_owned(), bytes.into());
                return Ok(());
            }
        };
        fs::create_dir_all(directory)?;
        let temporary = directory.join("new");
        let mut file = File::create(&temporary)?;
        file.write_all(&bytes).and_then(|()| file.sync_all()).inspect_err(|_| {
            // On a full disk, the raft log needs the space.
            let _ = fs::remove_file(&temporary);
        })?;
        fs::rename(&temporary, directory.join(name))?;
        File::open(directory)?.sync_all()
    }

    /// Deletes the files whose names `keep` rejects.
    pub fn retain(&mut self, keep: impl Fn(&str) -> bool) -> io::Result<()> {
        match self {
            Self::Memory(files) => files.retain(|name, _| keep(name)),
            Self::Directory(directory) => {
                for entry in directory.read_dir()? {
                    let entry = entry?;
                    if entry.file_type()?.is_file() && !keep(&entry.file_name().to_string_lossy()) {
                        fs::remove_file(entry.path())?;
                    }
                }
            }
        }
        Ok(())
    }

    /// Reads one section. Returns `None` if the file is missing or corrupt.
    pub fn read(&self, name: &str, section: usize) -> io::Result<Option<Vec<u8>>> {
        let result = match self {
            Self::Directory(directory) => {
                File::open(directory.join(name)).and_then(|file| read_section(file, name, section))
            }
            Self::Memory(files) => match files.get(name) {
                Some(bytes) => read_section(Cursor::new(bytes), name, section),
                None => Ok(None),
            },
        };
        result.or_else(|error| match error.kind() {
            ErrorKind::NotFound | ErrorKind::UnexpectedEof => Ok(None),
            _ => Err(error),
        })
    }
}

/// Returns the error for a file that must be derived from the journal again.
pub fn corrupt(name: &str) -> io::Error {
    let message = format!("{name} is missing or corrupt; recounting the journal");
    io::Error::new(ErrorKind::InvalidData, message)
}

fn checksum(name: &str, section: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&VERSION.to_le_bytes());
    hasher.update(name.as_bytes());
    hasher.update(section);
    hasher.finalize()
}

fn read_section(
    mut file: impl Read + Seek,
    name: &str,
    section: usize,
) -> io::Result<Option<Vec<u8>>> {
    let mut entry = [[0_u8; 4]; 3];
    file.seek(SeekFrom::Start((section * ENTRY_BYTES) as u64))?;
    file.read_exact(entry.as_flattened_mut())?;
    let [offset, length, expected] = entry.map(u32::from_le_bytes);
    file.seek(SeekFrom::Start(offset.into()))?;
    let mut bytes = Vec::new();
    file.take(length.into()).read_to_end(&mut bytes)?;
    Ok((checksum(name, &bytes) == expected).then_some(bytes))
}
