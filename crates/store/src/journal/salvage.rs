//! Salvages a journal that has missing or corrupt segments.

use super::{
    Journal, JournalOptions, JournalStart, STREAM_NAME, previous_digest_of, segment_base, start,
};
use crate::disk::Disk;
use crate::error::StoreError;
use crate::segments::{StreamConfig, list_segments, read_header, remove_segments_below};
use std::sync::Arc;

impl Journal {
    /// Opens the readable part of a damaged journal: its newest run of consecutively numbered
    /// segments. Corrupt segments and those before that run are deleted, so use this only on a copy
    /// of the data or on a copy-on-write disk. Returns `None` if no segment is left.
    ///
    /// # Errors
    /// Fails on a disk error.
    pub fn open_salvaged(
        disk: &Arc<dyn Disk>,
        directory: &str,
        options: &JournalOptions,
    ) -> Result<Option<Self>, StoreError> {
        let stream = StreamConfig {
            name: STREAM_NAME,
            directory: directory.to_owned(),
            extra_file: start::START_FILE,
            segment_bytes: options.segment_bytes,
            hashed: true,
            preallocate_bytes: 0,
        };
        loop {
            let numbers = match list_segments(&**disk, &stream) {
                Err(StoreError::FileNotFound { .. }) => return Ok(None),
                numbers => numbers?,
            };
            let Some(last) = numbers.last() else { return Ok(None) };
            match Self::open(disk.clone(), directory, options) {
                Err(StoreError::Corrupt { .. }) => {}
                opened => return opened.map(Some),
            }
            let gap = numbers.windows(2).rposition(|pair| pair[1] != pair[0] + 1);
            let first = numbers[gap.map_or(0, |gap| gap + 1)];
            if !set_start(&**disk, &stream, first)? {
                // The journal already starts at this run of segments and still fails to open, so
                // the corruption is in the last segment.
                disk.remove(&stream.file(*last))?;
            }
        }
    }
}

/// Makes the journal start at segment `first`. Returns whether anything changed.
fn set_start(disk: &dyn Disk, stream: &StreamConfig, first: u64) -> Result<bool, StoreError> {
    let header = match read_header(disk, stream, first) {
        Err(StoreError::Corrupt { .. }) => {
            disk.remove(&stream.file(first))?;
            return Ok(true);
        }
        header => header?,
    };
    let recorded = JournalStart::read(disk, stream);
    if recorded.as_ref().is_ok_and(|recorded| recorded.header() == header) {
        return Ok(false);
    }
    let beginning = JournalStart {
        segment: first,
        base: segment_base(&header),
        previous_digest: previous_digest_of(&header),
        note: Vec::new(),
    };
    beginning.write(disk, stream)?;
    remove_segments_below(disk, stream, first)?;
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::disk::MemoryDisk;

    fn journal(disk: &MemoryDisk) -> JournalOptions {
        let options = JournalOptions { segment_bytes: 2_000 };
        let mut journal = Journal::open(Arc::new(disk.clone()), "journal", &options).unwrap();
        for revision in 1..=40 {
            journal.append(revision, revision, &[7; 300]).unwrap();
        }
        journal.sync().unwrap();
        options
    }

    /// The segments after the last gap are read, and those before it are ignored.
    #[test]
    fn salvage_opens_segments_after_the_last_gap() {
        let segment = |number: u64| format!("journal/{number:08}.seg");
        type Row = (&'static [u64], &'static [u64], Option<(u64, u64)>);
        let rows: [Row; 6] = [
            (&[], &[], Some((0, 40))),
            (&[1], &[], Some((6, 40))),
            (&[1, 3], &[], Some((18, 40))),
            (&[], &[7], Some((0, 36))),
            (&[7], &[], Some((0, 36))),
            (&[1, 2, 3, 4, 5, 6, 7], &[], None),
        ];
        for (gone, damaged, expected) in rows {
            let disk = MemoryDisk::new(1);
            let options = journal(&disk);
            gone.iter().for_each(|number| disk.remove(&segment(*number)).unwrap());
            damaged.iter().for_each(|number| disk.corrupt(&segment(*number), 200, 4).unwrap());
            let shared: Arc<dyn Disk> = Arc::new(disk.clone());
            let opened = Journal::open_salvaged(&shared, "journal", &options).unwrap();
            let range = opened.map(|journal| {
                let reader = journal.reader();
                reader.verify().unwrap();
                (reader.beginning().base.revision, reader.end().revision)
            });
            assert_eq!(range, expected, "missing {gone:?}, corrupt {damaged:?}");
        }
        let nothing: Arc<dyn Disk> = Arc::new(MemoryDisk::new(1));
        let options = JournalOptions::default();
        assert!(Journal::open_salvaged(&nothing, "journal", &options).unwrap().is_none());
    }
}
