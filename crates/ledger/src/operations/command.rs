//! Commands, which the log carries: an operation with its caller, deadline and request ID.

use crate::digest::record_hash;
use crate::model::{
    Author, CallerContext, FeatureLevel, Moment, PolicyVersion, RequestId, RequiredLevel,
};
pub use crate::operations::table::Operation;

/// A self-contained command. The ledger needs no external data to apply it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// The idempotency key.
    pub request: RequestId,
    /// The command is rejected if its log timestamp is later than this; [`Moment::ZERO`] for no
    /// deadline.
    pub not_after: Moment,
    /// The caller; `None` if anonymous.
    pub author: Option<Author>,
    /// The caller's facility and the person on whose behalf they act.
    pub caller: CallerContext,
    /// The policy version that the sender assumed.
    pub policy: Option<PolicyVersion>,
    /// The requested operation.
    pub operation: Operation,
}

impl Command {
    /// Creates an anonymous command without an idempotency key or deadline.
    #[must_use]
    pub const fn without_request_id(operation: Operation) -> Self {
        Self {
            request: RequestId::Natural,
            not_after: Moment::ZERO,
            author: None,
            caller: CallerContext::NONE,
            policy: None,
            operation,
        }
    }

    /// Returns the hash that distinguishes a retry from another command with the same request ID.
    #[must_use]
    pub fn fingerprint(&self) -> u64 {
        record_hash(0, &(&self.operation, self.author))
    }

    /// Returns the feature level needed to decode this command: the higher of the levels that its
    /// operation and its `caller` fields require.
    #[must_use]
    pub fn required_level(&self) -> FeatureLevel {
        self.operation.level().max(self.caller.required_level())
    }

    /// Returns the feature level that this command needs, if it is above `enabled`. A `RaiseLevel`
    /// command is exempt, because its proposer has already checked that every cluster member
    /// supports the new level.
    #[must_use]
    pub fn missing_level(&self, enabled: FeatureLevel) -> Option<FeatureLevel> {
        let level = self.required_level();
        (level > enabled && !matches!(self.operation, Operation::RaiseLevel(_))).then_some(level)
    }
}
