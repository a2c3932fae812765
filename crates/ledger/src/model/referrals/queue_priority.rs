//! The order in which referrals are served.

use crate::model::consent::basis::Triage;
use crate::model::moment::Moment;
use crate::model::referrals::times::QUEUE_DELAY_SECONDS;

/// A referral's priority in the queue; lower values go first. Triage level red always precedes
/// orange, and orange precedes all other levels, regardless of waiting time. The other levels are
/// ordered by request time plus a delay that is longer for less urgent ones. A non-emergency
/// request is therefore never overtaken by another one made more than the largest
/// [`QUEUE_DELAY_SECONDS`] later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct QueuePriority {
    /// The priority class. Red and orange each form their own class; yellow, green and blue all
    /// share the class yellow.
    pub class: Triage,
    /// The time by which referrals of one class are ordered: the request time plus a delay that is
    /// longer for less urgent triage levels.
    pub at: Moment,
}

impl QueuePriority {
    /// The highest possible priority.
    pub const FIRST: Self = Self { class: Triage::Red, at: Moment::ZERO };
    /// The lowest possible priority.
    pub const LAST: Self = Self { class: Triage::Blue, at: Moment::MAX };

    /// Returns the priority of a request with this triage level and request time.
    #[must_use]
    pub fn new(triage: Triage, requested: Moment) -> Self {
        let at = requested.plus_seconds(QUEUE_DELAY_SECONDS.seconds_for(triage));
        Self { class: triage.min(Triage::Yellow), at }
    }
}
