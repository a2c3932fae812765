//! Commands, which the log carries: an operation with its caller, deadline and request ID.

use crate::model::{Author, Feature, FeatureLevel, Moment, PolicyVersion, Presence, RequestId};
pub use crate::operations::table::Act;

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
    pub presence: Presence,
    /// The policy version that the sender assumed.
    pub policy: Option<PolicyVersion>,
    /// The requested operation.
    pub act: Act,
}

impl Command {
    /// Creates an anonymous command without an idempotency key or deadline.
    #[must_use]
    pub const fn natural(act: Act) -> Self {
        Self {
            request: RequestId::Natural,
            not_after: Moment::ZERO,
            author: None,
            presence: Presence::NONE,
            policy: None,
            act,
        }
    }

    /// Returns the feature level needed to decode this command: the higher of the operation's and
    /// the caller context's.
    #[must_use]
    pub fn level(&self) -> FeatureLevel {
        let said = match self.presence {
            Presence::NONE => FeatureLevel::FIRST,
            said if said.representative.0.is_some() => Feature::Representatives.level(),
            _ => Feature::OwnershipChecks.level(),
        };
        self.act.level().max(said)
    }

    /// Returns the feature level that this command needs, if it is above `in_force`. Raising the
    /// level is exempt, because all members are checked before it is proposed.
    #[must_use]
    pub fn waits_for(&self, in_force: FeatureLevel) -> Option<FeatureLevel> {
        let level = self.level();
        (level > in_force && !matches!(self.act, Act::RaiseLevel(_))).then_some(level)
    }
}
