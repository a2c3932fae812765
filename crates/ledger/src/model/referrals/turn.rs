//! Whose turn it is.

use crate::model::consent::basis::Triage;
use crate::model::moment::Moment;
use crate::model::referrals::times::QUEUE_HEAD_START;

/// A turn in a queue: whoever has the lesser one goes first. Red goes before orange, and orange
/// before all others, however long those have waited. Among these the more urgent ones have a head
/// start, and no more: so nobody who can wait is overtaken by somebody else who can and asked more
/// than [`QUEUE_HEAD_START`]'s last later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct Turn {
    /// Red, orange, or yellow for all who can wait.
    pub before: Triage,
    /// When it was asked for, and later by what the more urgent ones are given.
    pub at: Moment,
}

impl Turn {
    /// The first turn there can be.
    pub const FIRST: Self = Self { before: Triage::Red, at: Moment::ZERO };
    /// The last.
    pub const LAST: Self = Self { before: Triage::Blue, at: Moment::MAX };

    /// The turn of somebody who asked then, and is as urgent as this.
    #[must_use]
    pub fn of(triage: Triage, asked: Moment) -> Self {
        let at = asked.plus_seconds(QUEUE_HEAD_START.of(triage));
        Self { before: triage.min(Triage::Yellow), at }
    }
}
