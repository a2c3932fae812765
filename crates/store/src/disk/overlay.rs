//! A copy-on-write disk: reads fall through to another disk, and writes stay in memory.

use super::{Disk, DiskFile, MemoryDisk, join};
use crate::error::StoreError;
use crate::limits::BLOCK_BYTES;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Opens another disk's files without modifying them. Opening a store truncates torn tails and
/// removes unfinished files, which must not happen to the data of a lost cluster.
pub struct OverlayDisk {
    below: Arc<dyn Disk>,
    above: MemoryDisk,
    /// Files of the lower disk that were replaced, renamed or removed.
    hidden: Mutex<BTreeSet<String>>,
}

impl OverlayDisk {
    /// Creates an overlay on `below`, which is never written to.
    pub fn new(below: Arc<dyn Disk>) -> Self {
        Self { below, above: MemoryDisk::new(0), hidden: Mutex::default() }
    }

    fn hidden(&self) -> MutexGuard<'_, BTreeSet<String>> {
        self.hidden.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_above(&self, file: &str) -> bool {
        self.above.size(file).is_ok()
    }

    /// Returns the layer that holds a file.
    fn holder(&self, file: &str) -> Result<&dyn Disk, StoreError> {
        if self.is_above(file) {
            Ok(&self.above)
        } else if self.hidden().contains(file) {
            Err(StoreError::Missing { file: file.to_owned() })
        } else {
            Ok(&*self.below)
        }
    }

    /// Copies a file into the in-memory layer, where it can be modified.
    fn lift(&self, file: &str) -> Result<(), StoreError> {
        if self.is_above(file) {
            return Ok(());
        }
        let below = self.holder(file)?;
        let size = below.size(file)?;
        let mut copy = self.create_above(file)?;
        let (mut block, mut offset) = (vec![0; BLOCK_BYTES], 0);
        while offset < size {
            let read = below.read_at(file, offset, &mut block)?;
            if read == 0 {
                break;
            }
            copy.append(&block[..read])?;
            offset += read as u64;
        }
        self.hidden().insert(file.to_owned());
        Ok(())
    }

    fn create_above(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError> {
        let directory = file.rsplit_once('/').map_or("", |(directory, _)| directory);
        self.above.create_directory(directory)?;
        self.above.create(file)
    }
}

impl Disk for OverlayDisk {
    fn create_directory(&self, directory: &str) -> Result<(), StoreError> {
        self.above.create_directory(directory)
    }

    fn list(&self, directory: &str) -> Result<Vec<String>, StoreError> {
        let (below, above) = (self.below.list(directory), self.above.list(directory));
        let (below, above) = match (below, above) {
            (Err(StoreError::Missing { .. }), above) => (Vec::new(), above?),
            (below, above) => (below?, above.unwrap_or_default()),
        };
        let hidden = self.hidden();
        let shown = below.into_iter().filter(|name| !hidden.contains(&join(directory, name)));
        let names: BTreeSet<String> = shown.chain(above).collect();
        Ok(names.into_iter().collect())
    }

    fn create(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError> {
        let created = self.create_above(file)?;
        self.hidden().insert(file.to_owned());
        Ok(created)
    }

    fn open(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError> {
        self.lift(file)?;
        self.above.open(file)
    }

    fn read_at(&self, file: &str, offset: u64, buffer: &mut [u8]) -> Result<usize, StoreError> {
        self.holder(file)?.read_at(file, offset, buffer)
    }

    fn size(&self, file: &str) -> Result<u64, StoreError> {
        self.holder(file)?.size(file)
    }

    fn rename(&self, from: &str, to: &str) -> Result<(), StoreError> {
        self.lift(from)?;
        self.above.rename(from, to)?;
        self.hidden().insert(to.to_owned());
        Ok(())
    }

    fn remove(&self, file: &str) -> Result<(), StoreError> {
        self.size(file)?;
        if self.is_above(file) {
            self.above.remove(file)?;
        }
        self.hidden().insert(file.to_owned());
        Ok(())
    }

    fn sync_directory(&self, _directory: &str) -> Result<(), StoreError> {
        Ok(())
    }

    fn free_bytes(&self) -> Result<u64, StoreError> {
        self.above.free_bytes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn whole(disk: &dyn Disk, file: &str) -> Result<Vec<u8>, String> {
        crate::disk::read_whole(disk, file, 1 << 20).map_err(|error| error.to_string())
    }

    #[test]
    fn lower_disk_is_never_modified() {
        let below = MemoryDisk::new(1);
        below.create_directory("a").unwrap();
        for (name, content) in [("a/one", "first"), ("a/two", "second"), ("a/three", "third")] {
            below.create(name).unwrap().append(content.as_bytes()).unwrap();
        }
        let disk = OverlayDisk::new(Arc::new(below.clone()));
        disk.open("a/one").unwrap().truncate(2).unwrap();
        disk.rename("a/two", "a/four").unwrap();
        disk.remove("a/three").unwrap();
        disk.create("a/five").unwrap().append(b"new").unwrap();
        disk.create_directory("b").unwrap();
        assert_eq!(disk.list("a").unwrap(), ["five", "four", "one"]);
        assert_eq!(disk.list("b").unwrap(), [""; 0]);
        assert!(disk.list("c").is_err());
        assert_eq!(whole(&disk, "a/one").unwrap(), b"fi");
        assert_eq!(whole(&disk, "a/four").unwrap(), b"second");
        for gone in ["a/two", "a/three"] {
            assert!(whole(&disk, gone).is_err() && disk.remove(gone).is_err(), "{gone}");
        }
        // A removed name can be reused.
        disk.create("a/three").unwrap().append(b"again").unwrap();
        assert_eq!(whole(&disk, "a/three").unwrap(), b"again");
        assert_eq!(below.list("a").unwrap(), ["one", "three", "two"]);
        assert_eq!(whole(&below, "a/one").unwrap(), b"first");
        assert_eq!(whole(&below, "a/three").unwrap(), b"third");
    }
}
