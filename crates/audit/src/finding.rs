//! Problems found while verifying an export, and their locations.

use std::fmt;

/// A problem in an export, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The problem found.
    pub problem: Problem,
    /// The file offset, in bytes, of the frame (record of the export file) in which the problem was
    /// found.
    pub offset: u64,
    /// The batch's number in this file, counting from 1. `None` if the frame is not a batch.
    pub batch: Option<u64>,
    /// The first revision that could not be verified.
    pub first_revision: u64,
    /// The last affected revision, if known.
    pub last_revision: Option<u64>,
}

impl fmt::Display for Finding {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} (at byte {}", self.problem, self.offset)?;
        if let Some(batch) = self.batch {
            write!(out, ", batch {batch}")?;
        }
        match self.last_revision {
            Some(last) => write!(out, ", revisions {} to {last})", self.first_revision),
            None => write!(out, ", from revision {} onwards)", self.first_revision),
        }
    }
}

/// The kind of problem in an export.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Problem {
    /// The file is not an export, or has another format version.
    #[error("the file is not a journal export that this version can read")]
    UnknownFormat,
    /// The file is truncated.
    #[error("the file is truncated: it ends before the end of the export")]
    Truncated,
    /// The file has data after the trailer.
    #[error("the file has extra data after the end of the export")]
    TrailingData,
    /// A frame does not match its checksum.
    #[error("this frame was changed: its checksum does not match")]
    ChecksumMismatch,
    /// A frame has an unknown kind, a wrong position or an invalid size.
    #[error("unexpected or invalid frame")]
    InvalidFrame,
    /// A text frame is malformed.
    #[error("{0}")]
    MalformedText(crate::TextError),
    /// The batches' revision numbers are not consecutive: they skip, overlap or go backwards.
    #[error("the batch does not follow the previous one: its revisions leave a gap or overlap")]
    RevisionGap,
    /// A batch's content does not match its chain hash.
    #[error("the batch's content does not match its hash")]
    ChainMismatch,
    /// A batch's events cannot be parsed, or their revisions or timestamps are out of range or out
    /// of order. The field describes the violation.
    #[error("{0}")]
    InconsistentEvents(&'static str),
    /// A signature is invalid.
    #[error("the signature does not match the signed content")]
    InvalidSignature,
    /// The signing key is not trusted.
    #[error("signed by a key that is not trusted")]
    UntrustedKey,
    /// A signed head (the node's signed statement of the journal's state) does not match the
    /// batches before it.
    #[error(
        "a signed head does not match the batches before it: they were changed together with \
         their hashes"
    )]
    HeadMismatch,
    /// The trailer does not match the rest of the export.
    #[error("the end of the export does not match its content")]
    TrailerMismatch,
}

/// The reason why an export could not be verified.
#[derive(Debug, thiserror::Error)]
pub enum VerifyError {
    /// The export is invalid.
    #[error("{0}")]
    Invalid(Finding),
    /// The export could not be read.
    #[error("the export cannot be read: {0}")]
    Read(#[from] std::io::Error),
}
