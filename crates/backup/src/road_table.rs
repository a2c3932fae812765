//! The table of road times. It is not part of the replicated state, but takes hours to measure
//! again, so a backup holds the leader's copy.

use crate::archive::Archive;
use crate::error::ArchiveError;
use crate::limits::OBJECT_BYTES_TARGET;
use crate::objects::{ObjectName, RoadsName};
use ring::digest::{SHA256, digest};

impl Archive {
    /// Uploads the parts of the table that the destination lacks, and then deletes other tables.
    pub(crate) fn put_road_table(&self, table: &[u8]) -> Result<(), ArchiveError> {
        let digest = u64::from_be_bytes(digest(&SHA256, table).as_ref().as_chunks().0[0]);
        let parts = table.len().div_ceil(OBJECT_BYTES_TARGET) as u64;
        let mut stored: Vec<RoadsName> = self.list()?;

        for (bytes, part) in table.chunks(OBJECT_BYTES_TARGET).zip(0..) {
            let name = RoadsName { digest, parts, part };
            if !stored.contains(&name) {
                self.put(&name, bytes.to_vec())?;
            }
        }

        stored.retain(|name| name.digest != digest);
        self.delete(&stored)
    }

    /// Downloads the table of road times; `None` if the cluster had none.
    ///
    /// # Errors
    /// If the destination cannot be read, or a part is missing or corrupt.
    pub fn road_table(&self) -> Result<Option<Vec<u8>>, ArchiveError> {
        let stored: Vec<RoadsName> = self.list()?;
        if stored.is_empty() {
            return Ok(None);
        }

        // An interrupted upload leaves an incomplete table beside the previous one.
        let mut tables = stored.chunk_by(|one, next| one.digest == next.digest);
        let complete = tables.find(|names| names.len() as u64 == names[0].parts);
        let names =
            complete.ok_or_else(|| ArchiveError::Missing(format!("{}/", RoadsName::FOLDER)))?;

        let mut table = Vec::new();
        for name in names {
            table.extend(self.get_bytes(name)?);
        }
        Ok(Some(table))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Cipher;
    use blobstore::Folder;

    #[test]
    fn newest_complete_table_is_downloaded() {
        let folder = tempfile::tempdir().unwrap();
        let archive = Archive::new(Folder(folder.path().into()), Cipher::new(&[1; 32], "pilot"));
        assert_eq!(archive.road_table(), Ok(None));

        let table = [vec![7; OBJECT_BYTES_TARGET], b"end".to_vec()].concat();
        archive.put_road_table(b"older").unwrap();
        archive.put_road_table(&table).unwrap();
        let names: Vec<RoadsName> = archive.list().unwrap();
        assert_eq!(names.len(), 2);

        archive.put(&RoadsName { digest: 0, parts: 2, part: 0 }, b"interrupted".to_vec()).unwrap();
        assert!(archive.road_table() == Ok(Some(table)));

        archive.delete(&names[1..]).unwrap();
        assert_eq!(archive.road_table(), Err(ArchiveError::Missing("roads/".into())));
    }
}
