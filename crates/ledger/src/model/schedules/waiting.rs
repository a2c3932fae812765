//! Waiting lists for appointments.

use crate::limits::{WAITING_LEAD_TIME_SECONDS, WAITING_OFFERS_MAX};
use crate::model::{Author, CommitmentId, Moment, PersonId, Place};
use alloc::vec::Vec;

/// The waiting list of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct WaitingList {
    /// The entries, oldest first.
    pub entries: Vec<WaitingEntry>,
}

/// A patient's entry on a waiting list.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct WaitingEntry {
    /// The ID that the patient had when they joined the list. Their record may have been merged
    /// since.
    pub person: PersonId,
    /// The caller who added the entry. Slots offered to the patient are held on this caller's
    /// behalf.
    pub author: Author,
    /// The time at which the patient joined.
    pub since: Moment,
    /// The earliest acceptable slot start (inclusive).
    pub earliest: Moment,
    /// The latest acceptable slot start (exclusive).
    pub latest: Moment,
    /// The slots that have already been offered to the patient.
    pub offered: Vec<Place>,
    /// The hold on the slot most recently offered to the patient. That hold may already have ended.
    pub hold: Option<CommitmentId>,
}

impl WaitingEntry {
    /// Returns the earliest start of a slot that can be offered at `now`.
    #[must_use]
    pub fn earliest_offer_start(&self, now: Moment) -> Moment {
        self.earliest.max(now.plus_seconds(WAITING_LEAD_TIME_SECONDS))
    }

    /// Whether no further slot can be offered, because the entry's time window has passed or it has
    /// received `WAITING_OFFERS_MAX` offers.
    #[must_use]
    pub fn is_exhausted(&self, now: Moment) -> bool {
        self.latest <= self.earliest_offer_start(now) || self.offered.len() >= WAITING_OFFERS_MAX
    }
}
