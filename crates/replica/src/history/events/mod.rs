//! Queries for events by subject: all events about a person, or all events of a referral.

use super::error::HistoryError;
use super::pruned_prefix::PrunedPrefix;
use super::query::{HistoryToken, PageRange, read_events};
use super::{History, key};
use ledger::Event;
use ledger::model::{PersonId, ReferralId, Revision};

/// A page of events about one subject.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventPage {
    /// The events of this page.
    pub events: Vec<Event>,
    /// The token for the next page, if there is one.
    pub next: Option<HistoryToken>,
    /// The revision up to which the page is complete.
    pub revision: Revision,
    /// The first retained revision. Earlier events are not returned.
    pub first_retained: Revision,
}

impl History {
    /// Returns the indexed events about a person, newest first, including those of the merged IDs
    /// in `merged_ids`. `limit` is clamped to the range from 1 to
    /// [`PAGE_ENTRIES_MAX`](super::PAGE_ENTRIES_MAX).
    ///
    /// # Errors
    /// Same as [`History::query`].
    pub fn person_events(
        &self,
        person: PersonId,
        merged_ids: &[PersonId],
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        let merged_ids: Vec<_> =
            merged_ids.iter().map(|id| key::person_events_prefix(*id)).collect();
        self.read_event_page(key::person_events_prefix(person), None, &merged_ids, after, limit)
    }

    /// Returns a referral's events, oldest first. This includes referrals that were closed long ago
    /// and evicted from the ledger. `limit` works as in [`History::person_events`].
    ///
    /// # Errors
    /// Same as [`History::query`].
    pub fn referral_events(
        &self,
        referral: ReferralId,
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        self.read_event_page(key::referral_prefix(referral), None, &[], after, limit)
    }

    pub(super) fn read_event_page(
        &self,
        prefix: Vec<u8>,
        from: Option<Vec<u8>>,
        merged_ids: &[Vec<u8>],
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        let index = self.index();
        let index = index.as_deref().ok_or(HistoryError::NotReady)?;
        let range = PageRange::starting_after(index, prefix, from, after, limit)?;
        let page = (|| {
            let pairs = range.read(index, merged_ids)?;
            let next =
                range.next_page_token(pairs.len(), pairs.last().map(|(key, _)| key.as_slice()));
            let events = read_events(pairs, range.revision)?;
            let first_retained = PrunedPrefix::read(index)?.first_retained();
            Ok(EventPage { events, next, revision: range.revision, first_retained })
        })();
        self.flag_if_unusable(page)
    }
}

#[cfg(test)]
mod tests;
