//! What stands in memory for a reason for care that is too long to keep there.

use crate::digest::record_hash;
use crate::model::moment::Moment;
use crate::model::people::envelope::Sealed;

/// Identifies an encrypted summary with a long reason. A moved booking shares it with the old one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct ReasonStub {
    /// When it was written, in whole seconds so that it fits in [`Self::key`]. Checkpoints group
    /// reasons by this time, so old groups rarely change.
    pub written: Moment,
    /// The hash of the encrypted bytes, with which the ledger verifies them when it reads them.
    pub hash: u64,
}

impl ReasonStub {
    /// Describes a value.
    #[must_use]
    pub fn new(written: Moment, value: &Sealed) -> Self {
        let written = Moment::from_seconds(written.seconds());
        Self { written, hash: record_hash(written.seconds(), value) }
    }

    /// Whether it describes this value.
    #[must_use]
    pub fn matches(self, value: &Sealed) -> bool {
        Self::new(self.written, value) == self
    }

    /// Returns a number with the same order as the stubs.
    #[must_use]
    pub fn key(self) -> u128 {
        (u128::from(self.written.seconds()) << u64::BITS) | u128::from(self.hash)
    }

    /// The inverse of [`Self::key`].
    #[must_use]
    pub const fn from_key(key: u128) -> Self {
        Self { written: Moment::from_seconds((key >> u64::BITS) as u64), hash: key as u64 }
    }
}
