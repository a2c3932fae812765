//! Who waits for an appointment at a service.

use crate::limits::{WAITER_NOTICE_SECONDS, WAITER_OFFERS_MAX};
use crate::model::{Author, CommitmentId, Moment, PersonId, Place};
use alloc::vec::Vec;

/// The waiting list of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct WaitingList {
    /// In the order in which they came.
    pub waiters: Vec<Waiter>,
}

/// Somebody on a waiting list.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Waiter {
    /// Who, by the number that they had when they came.
    pub person: PersonId,
    /// Who entered them. What is held for them is held in this name.
    pub author: Author,
    /// When.
    pub since: Moment,
    /// They want a slot that begins from this moment on.
    pub earliest: Moment,
    /// And before this one.
    pub latest: Moment,
    /// The places that were offered to them.
    pub offered: Vec<Place>,
    /// The hold of the last of these. It may be over.
    pub hold: Option<CommitmentId>,
}

impl Waiter {
    /// When a slot that is offered now begins at the earliest.
    #[must_use]
    pub fn wants_from(&self, now: Moment) -> Moment {
        self.earliest.max(now.plus_seconds(WAITER_NOTICE_SECONDS))
    }

    /// Whether their time or their offers are used up.
    #[must_use]
    pub fn is_spent(&self, now: Moment) -> bool {
        self.latest <= self.wants_from(now) || self.offered.len() >= WAITER_OFFERS_MAX
    }
}
