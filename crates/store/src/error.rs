//! Storage errors, classified by how the caller must react.

use std::io;

/// A failed storage operation. Each variant needs a different reaction from the caller.
#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    /// The disk is full. The failed operation has no effect, and the log, journal or checkpoint
    /// store stays usable.
    #[error("no space left for {file}: free space on its disk, then try again")]
    DiskFull {
        /// The file that could not grow.
        file: String,
    },
    /// The file system is read-only.
    #[error("{file} is on a read-only file system: mount it writable, then restart")]
    ReadOnly {
        /// The file that could not be written.
        file: String,
    },
    /// Durable data is corrupt.
    #[error(
        "{file} is corrupt at byte {offset} ({reason}): this node must rejoin under a new id \
         and must not vote with its remaining data"
    )]
    Corrupt {
        /// The corrupt file.
        file: String,
        /// The offset of the first corrupt byte range.
        offset: u64,
        /// The check that failed.
        reason: &'static str,
    },
    /// A file has a format that this version does not support. Nothing was modified.
    #[error(
        "{file} was written by a newer version of cupo, in format {format}: start that \
         version instead; nothing was modified"
    )]
    NewerFormat {
        /// The file with the unsupported format.
        file: String,
        /// The file's format version.
        format: u32,
    },
    /// A sync failed. The disk's content is unknown from then on, because the operating system may
    /// have dropped the unwritten pages. The affected log, journal or checkpoint store rejects all
    /// further work.
    #[error("{file} could not be synced: stop the node, verify the data on disk, then rejoin")]
    SyncFailed {
        /// The file whose sync failed.
        file: String,
    },
    /// A requested file does not exist.
    #[error("{file} does not exist")]
    FileNotFound {
        /// The missing file.
        file: String,
    },
    /// The requested revisions have been pruned from the journal.
    #[error("the journal starts at revision {first}; earlier revisions have been removed")]
    Pruned {
        /// The first retained revision.
        first: u64,
    },
    /// An index or revision does not continue the stored sequence.
    #[error("{what} must be {expected} here, not {actual}")]
    OutOfOrder {
        /// Which index or revision is out of order, as a phrase for the error message.
        what: &'static str,
        /// The value that would continue the stored sequence.
        expected: u64,
        /// The value that the caller passed.
        actual: u64,
    },
    /// A size or count exceeds its limit in `limits`.
    #[error("{what} is {actual}, above the limit of {limit}: split it")]
    TooLarge {
        /// What exceeded its limit, as a phrase for the error message, such as "a chunk".
        what: &'static str,
        /// The actual size or count.
        actual: u64,
        /// The limit.
        limit: u64,
    },
    /// Any other failure reported by the operating system.
    #[error("{operation} of {file} failed: {source}")]
    Io {
        /// The affected file.
        file: String,
        /// The attempted operation, as a verb.
        operation: &'static str,
        /// The operating system's error.
        source: io::Error,
    },
}

impl StoreError {
    /// Classifies an operating system error by how the caller must react.
    pub(crate) fn from_io(file: &str, operation: &'static str, source: io::Error) -> Self {
        let file = file.to_owned();
        match source.kind() {
            io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => Self::DiskFull { file },
            io::ErrorKind::ReadOnlyFilesystem => Self::ReadOnly { file },
            io::ErrorKind::NotFound => Self::FileNotFound { file },
            _ => Self::Io { file, operation, source },
        }
    }

    /// Describes the error without the advice on how to recover the node. Use it when the files
    /// being read are not those of a running node, so that the advice would not apply.
    #[must_use]
    pub fn describe(&self) -> String {
        match self {
            Self::Corrupt { file, offset, reason } => {
                format!("{file} is corrupt at byte {offset} ({reason})")
            }
            other => other.to_string(),
        }
    }

    /// Fails if `actual` exceeds `limit`.
    pub(crate) fn check_limit(what: &'static str, actual: u64, limit: u64) -> Result<(), Self> {
        if actual > limit {
            return Err(Self::TooLarge { what, actual, limit });
        }
        Ok(())
    }

    pub(crate) fn corrupt(file: &str, offset: u64, reason: &'static str) -> Self {
        Self::Corrupt { file: file.to_owned(), offset, reason }
    }
}

/// The reason why data received from a peer was not installed.
#[derive(Debug, thiserror::Error)]
pub enum InstallError {
    /// The bytes do not match their expected hash or format.
    #[error(
        "{what} does not have the expected content: request it again from this or another peer"
    )]
    ContentMismatch {
        /// A description of the received data.
        what: String,
    },
    /// The data is not what the install is waiting for.
    #[error("{what} was not expected: list the missing chunks and send those")]
    UnexpectedData {
        /// A description of the received data.
        what: String,
    },
    /// Some chunks have not been received yet.
    #[error("{missing} chunks are still missing: send them, then finish")]
    Incomplete {
        /// The number of missing chunks.
        missing: u64,
    },
    /// A local storage operation failed.
    #[error(transparent)]
    Store(#[from] StoreError),
}

#[cfg(test)]
mod tests {
    use super::StoreError;
    use std::io::{Error, ErrorKind};

    #[test]
    fn os_errors_are_classified() {
        let rows = [
            (ErrorKind::StorageFull, "no space left"),
            (ErrorKind::QuotaExceeded, "no space left"),
            (ErrorKind::ReadOnlyFilesystem, "read-only"),
            (ErrorKind::NotFound, "does not exist"),
            (ErrorKind::PermissionDenied, "append of log/1 failed"),
        ];
        for (kind, expected) in rows {
            let text = StoreError::from_io("log/1", "append", Error::from(kind)).to_string();
            assert!(text.contains(expected), "unexpected message for {kind:?}: {text}");
            assert!(text.contains("log/1"), "{kind:?} does not name the file: {text}");
        }
    }
}
