//! Events by what they name: everything about a person, and the whole story of a referral.

use super::error::HistoryError;
use super::query::{HistoryToken, Range, read_events};
use super::stump::Stump;
use super::{History, key};
use ledger::Event;
use ledger::model::{PersonId, ReferralId, Revision};

/// A page of what names somebody or something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventPage {
    /// What happened.
    pub events: Vec<Event>,
    /// Where the next page begins; nothing when there is none.
    pub next: Option<HistoryToken>,
    /// The revision up to which the page is complete.
    pub revision: Revision,
    /// The first revision that is kept: of what happened before nothing is told.
    pub first: Revision,
}

impl History {
    /// Everything that names a person, newest first, as far as the index has come: under their own
    /// number and under those in `also`, of whoever was found to be them. `limit` is from 1 to
    /// [`PAGE_ENTRIES_MAX`](super::PAGE_ENTRIES_MAX), and brought within.
    ///
    /// # Errors
    /// As [`History::query`].
    pub fn seen(
        &self,
        person: PersonId,
        also: &[PersonId],
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        let also: Vec<_> = also.iter().map(|one| key::seen_of(*one)).collect();
        self.events(key::seen_of(person), None, &also, after, limit)
    }

    /// What happened to a referral, oldest first: whoever has been closed for long is forgotten by
    /// the ledger and told of here. Bounds as in [`History::seen`].
    ///
    /// # Errors
    /// As [`History::query`].
    pub fn referral(
        &self,
        referral: ReferralId,
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        self.events(key::of_referral(referral), None, &[], after, limit)
    }

    pub(super) fn events(
        &self,
        prefix: Vec<u8>,
        from: Option<Vec<u8>>,
        also: &[Vec<u8>],
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        let index = self.index();
        let index = index.as_deref().ok_or(HistoryError::NotReady)?;
        let range = Range::behind(index, prefix, from, after, limit)?;
        let page = (|| {
            let pairs = range.read(index, also)?;
            let next = range.next(pairs.len(), pairs.last().map(|(key, _)| key.as_slice()));
            let events = read_events(pairs, range.revision)?;
            let first = Stump::read(index)?.first();
            Ok(EventPage { events, next, revision: range.revision, first })
        })();
        self.judge(page)
    }
}

#[cfg(test)]
mod tests;
