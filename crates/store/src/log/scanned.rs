//! A log that has been read but not modified.

use super::reader::LogReader;
use super::state::{LogIndex, SharedLog};
use super::{Log, LogOptions, replay};
use crate::disk::Disk;
use crate::error::StoreError;
use crate::limits::PREALLOCATE_BYTES;
use crate::segments::{Header, ReplayScope, ScannedSegments, StreamConfig};
use std::sync::Arc;

/// A log that has been fully read and verified, without modifying the disk. The caller can inspect
/// it and leave it untouched if it must not be used.
pub struct ScannedLog {
    segments: ScannedSegments,
    shared: Arc<SharedLog>,
}

impl ScannedLog {
    /// Reads the log in `directory`.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if durable data fails verification.
    pub fn read(
        disk: Arc<dyn Disk>,
        directory: &str,
        options: &LogOptions,
    ) -> Result<Self, StoreError> {
        let stream = StreamConfig {
            name: "log",
            directory: directory.to_owned(),
            segment_bytes: options.segment_bytes,
            hashed: false,
            preallocate_bytes: PREALLOCATE_BYTES,
            extra_file: "",
        };
        let mut state = LogIndex::new(options.tail_bytes);
        let mut visit =
            |position, kind, payload: &[u8]| replay::apply(&mut state, position, kind, payload);
        let segments = ScannedSegments::read(
            disk.clone(),
            stream.clone(),
            ReplayScope::Everything,
            &mut visit,
        )?;
        let oldest = segments.oldest().unwrap_or(Header::first().number);
        replay::validate_final_state(&mut state, oldest)
            .map_err(|reason| StoreError::corrupt(&stream.file(oldest), 0, reason))?;
        state.assert_invariants();
        Ok(Self { segments, shared: Arc::new(SharedLog::new(disk, stream, state)) })
    }

    /// Returns a handle for reading.
    #[must_use]
    pub fn reader(&self) -> LogReader {
        LogReader::new(self.shared.clone())
    }

    /// Opens the log for writing, creating it if it does not exist.
    ///
    /// # Errors
    /// Fails on a disk error.
    pub fn open(self) -> Result<Log, StoreError> {
        Ok(Log { segments: self.segments.open_for_append(Header::first())?, shared: self.shared })
    }
}
