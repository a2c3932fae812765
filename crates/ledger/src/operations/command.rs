//! What the log carries: one act, and who asks for it, until when, under which identity.

use crate::model::{Author, Feature, FeatureLevel, Moment, PolicyVersion, Presence, RequestId};
pub use crate::operations::table::Act;

/// A command: everything the ledger needs to decide, and nothing it would have to look up outside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// What makes it itself when it is sent twice.
    pub request: RequestId,
    /// Refused when the log's moment is later; [`Moment::ZERO`] when the sender waits for ever.
    pub not_after: Moment,
    /// Who asks.
    pub author: Option<Author>,
    /// Where they work, and in whose name they ask.
    pub presence: Presence,
    /// The version of the policy the sender had in mind.
    pub policy: Option<PolicyVersion>,
    /// What is asked.
    pub act: Act,
}

impl Command {
    /// A command whose own numbers identify it, from nobody in particular and without deadline.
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

    /// The feature level that a program must know to read this: the act's, or that of what is said
    /// of who asks.
    #[must_use]
    pub fn level(&self) -> FeatureLevel {
        let said = match self.presence {
            Presence::NONE => FeatureLevel::FIRST,
            said if said.representative.0.is_some() => Feature::Representatives.level(),
            _ => Feature::OwnershipChecks.level(),
        };
        self.act.level().max(said)
    }

    /// The feature level that this waits for while only `in_force` is. Raising a level waits for
    /// none: every member is asked before it is proposed.
    #[must_use]
    pub fn waits_for(&self, in_force: FeatureLevel) -> Option<FeatureLevel> {
        let level = self.level();
        (level > in_force && !matches!(self.act, Act::RaiseLevel(_))).then_some(level)
    }
}
