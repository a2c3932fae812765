//! A log that has been read but not modified.

use super::reader::LogReader;
use super::state::{Shared, State};
use super::{Log, LogOptions, replay};
use crate::disk::Disk;
use crate::error::StoreError;
use crate::limits::ZEROS_BYTES;
use crate::segments::{Found, Header, Replay, Stream};
use std::sync::Arc;

/// A log that has been fully read and verified, without modifying the disk. The caller can inspect
/// it and leave it untouched if it must not be used.
pub struct FoundLog {
    found: Found,
    shared: Arc<Shared>,
}

impl FoundLog {
    /// Reads the log in `directory`.
    ///
    /// # Errors
    /// [`StoreError::Damaged`] if durable data fails verification.
    pub fn read(
        disk: Arc<dyn Disk>,
        directory: &str,
        options: &LogOptions,
    ) -> Result<Self, StoreError> {
        let stream = Stream {
            name: "log",
            directory: directory.to_owned(),
            segment_bytes: options.segment_bytes,
            hashed: false,
            zeros_bytes: ZEROS_BYTES,
            beside: "",
        };
        let mut state = State::new(options.tail_bytes);
        let mut visit =
            |position, kind, payload: &[u8]| replay::apply(&mut state, position, kind, payload);
        let found = Found::read(disk.clone(), stream.clone(), Replay::Everything, &mut visit)?;
        let oldest = found.oldest().unwrap_or(Header::first().number);
        replay::finish(&mut state, oldest)
            .map_err(|reason| StoreError::damaged(&stream.file(oldest), 0, reason))?;
        state.check();
        Ok(Self { found, shared: Arc::new(Shared::new(disk, stream, state)) })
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
        Ok(Log { segments: self.found.settle(Header::first())?, shared: self.shared })
    }
}
