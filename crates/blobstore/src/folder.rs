//! A destination in the file system.

use crate::destination::Destination;
use i18n::Texts;
use std::fmt;
use std::fs::{self, File};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

/// The folder of files that are still being written. Their names start with their creation time.
const PARTIAL_FOLDER: &str = "partial";

/// A folder, usually on a network file system. cupo never creates the folder, so that
/// objects do not end up on the local disk while that file system is not mounted.
pub struct Folder(pub PathBuf);

impl Folder {
    fn write(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        let created_micros = UNIX_EPOCH.elapsed().unwrap_or_default().as_micros();
        let random = RandomState::new().hash_one(path);
        let partial = self.0.join(format!("{PARTIAL_FOLDER}/{created_micros:020}-{random:020}"));
        let file = self.0.join(path);
        let folder = file.parent().unwrap_or(&self.0);
        for needed in [&self.0.join(PARTIAL_FOLDER), folder] {
            match fs::create_dir(needed) {
                Ok(()) => File::open(&self.0)?.sync_all()?,
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                Err(error) => return Err(error),
            }
        }
        let written = File::create_new(&partial).and_then(|mut handle| {
            handle.write_all(bytes)?;
            handle.sync_all()?;
            fs::rename(&partial, &file)
        });
        // If the partial file cannot be removed now, `delete_unfinished` deletes it later.
        written.inspect_err(|_| drop(fs::remove_file(&partial)))?;
        File::open(folder)?.sync_all()
    }

    /// Turns "not found" into `None`, unless the whole destination is missing.
    fn none_if_not_found<T>(&self, result: io::Result<T>) -> Result<Option<T>, Texts<String>> {
        match result {
            Ok(found) => Ok(Some(found)),
            Err(error) if error.kind() == ErrorKind::NotFound && self.0.is_dir() => Ok(None),
            Err(error) => Err(i18n::io_error(&error)),
        }
    }
}

impl Destination for Folder {
    fn put(&self, path: &str, bytes: &[u8]) -> Result<(), Texts<String>> {
        self.write(path, bytes).map_err(|error| i18n::io_error(&error))
    }

    fn get(&self, path: &str, bytes_max: usize) -> Result<Option<Vec<u8>>, Texts<String>> {
        self.none_if_not_found(File::open(self.0.join(path)).and_then(|file| {
            let mut bytes = Vec::new();
            file.take(bytes_max as u64).read_to_end(&mut bytes)?;
            Ok(bytes)
        }))
    }

    fn size(&self, path: &str) -> Result<Option<u64>, Texts<String>> {
        // Opening the file makes an NFS client revalidate its cached attributes.
        let metadata = File::open(self.0.join(path)).and_then(|file| file.metadata());
        self.none_if_not_found(metadata.map(|metadata| metadata.len()))
    }

    fn list(&self, folder: &str, after: &str, before: &str) -> Result<Vec<String>, Texts<String>> {
        let names = fs::read_dir(self.0.join(folder)).and_then(|entries| {
            let mut names = Vec::new();
            for entry in entries {
                let name = entry?.file_name().into_string().ok();
                names.extend(name.filter(|name| after < name.as_str() && name.as_str() < before));
            }
            Ok(names)
        });
        self.none_if_not_found(names).map(Option::unwrap_or_default)
    }

    fn delete(&self, path: &str) -> Result<(), Texts<String>> {
        self.none_if_not_found(fs::remove_file(self.0.join(path))).map(drop)
    }

    /// Also writes to the folder that every object passes through, which another machine's user may
    /// own. It creates no folder, so that a node with the wrong user cannot lock the others out.
    fn check_writable(&self, name: &str) -> Result<(), Texts<String>> {
        let probe = |folder: &Path| {
            let file = folder.join(format!(".probe-{name}"));
            let written = File::create(&file).and_then(|mut handle| {
                handle.write_all(name.as_bytes())?;
                handle.sync_all()
            });
            written.and(fs::remove_file(&file))
        };

        probe(&self.0).map_err(|error| i18n::io_error(&error))?;
        self.none_if_not_found(probe(&self.0.join(PARTIAL_FOLDER))).map(drop)
    }

    fn delete_unfinished(&self, before_micros: u64) -> Result<(), Texts<String>> {
        let names = self.list(PARTIAL_FOLDER, "0", &format!("{before_micros:020}"))?;
        names.iter().try_for_each(|name| self.delete(&format!("{PARTIAL_FOLDER}/{name}")))
    }
}

impl fmt::Display for Folder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.display().fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn write_check_leaves_nothing_and_fails_where_a_put_would() {
        let root = tempfile::tempdir().unwrap();
        let folder = Folder(root.path().into());
        assert_eq!(folder.check_writable("node-1"), Ok(()));
        assert_eq!(fs::read_dir(root.path()).unwrap().count(), 0);
        assert!(Folder(root.path().join("unmounted")).check_writable("node-1").is_err());

        fs::write(root.path().join(PARTIAL_FOLDER), "").unwrap();
        assert!(folder.put("log/1", b"entry").is_err());
        assert!(folder.check_writable("node-1").is_err());
    }
}
