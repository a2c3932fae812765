//! Problems found while verifying an export, and their locations.

use std::fmt;

/// A problem in an export, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The problem found.
    pub problem: Problem,
    /// The file offset of the frame in which it was found, in bytes.
    pub offset: u64,
    /// The batch's number in this file, counting from 1. `None` if the frame is not a batch.
    pub batch: Option<u64>,
    /// The first revision that could not be verified.
    pub first: u64,
    /// The last affected revision, if known.
    pub last: Option<u64>,
}

impl fmt::Display for Finding {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} (at byte {}", self.problem, self.offset)?;
        if let Some(batch) = self.batch {
            write!(out, ", batch {batch}")?;
        }
        match self.last {
            Some(last) => write!(out, ", revisions {} to {last})", self.first),
            None => write!(out, ", from revision {} on)", self.first),
        }
    }
}

/// The kind of problem in an export.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Problem {
    /// The file is not an export, or has another format version.
    #[error("this is no export of a journal that this version reads")]
    Foreign,
    /// The file is truncated.
    #[error("the file ends before the export does")]
    Short,
    /// The file has data after the trailer.
    #[error("the file goes on behind the export's end")]
    Long,
    /// A frame does not match its checksum.
    #[error("bytes of this frame were changed: its checksum is another")]
    Checksum,
    /// A frame has an unknown kind, a wrong position or an invalid size.
    #[error("a frame that does not belong here")]
    Frame,
    /// A text frame is malformed.
    #[error("{0}")]
    Text(crate::TextError),
    /// Revisions have a gap, overlap, or go back.
    #[error("the batch does not follow the one before: a gap or an overlap of revisions")]
    Gap,
    /// A batch's content does not match its chain hash.
    #[error("the batch's content is not what its hash says")]
    Chain,
    /// The events are inconsistent with their batch.
    #[error("{0}")]
    Events(&'static str),
    /// A signature is invalid.
    #[error("the signature does not fit what is signed")]
    Signature,
    /// The signing key is not trusted.
    #[error("signed by a key that is not among those trusted")]
    Stranger,
    /// A signed head does not match the batches before it.
    #[error(
        "a signed head says something else than the batches before it: they were changed \
         together with their hashes"
    )]
    Head,
    /// The trailer does not match the rest of the export.
    #[error("the end says something else than what comes before it")]
    End,
}

/// The reason why an export could not be verified.
#[derive(Debug, thiserror::Error)]
pub enum VerifyError {
    /// The export is invalid.
    #[error("{0}")]
    Found(Finding),
    /// The export could not be read.
    #[error("the export cannot be read: {0}")]
    Read(#[from] std::io::Error),
}
