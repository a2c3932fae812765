//! Paginated history queries.

use super::error::HistoryError;
use super::lookup::EventReader;
use super::{ENTRY_EVENTS_MAX, History, PAGE_ENTRIES_MAX, key};
use ledger::model::{CommitmentId, FacilityId, Moment, PersonId, Revision};
use ledger::{Event, EventKind, View};
use std::sync::atomic::Ordering;
use store::index::{Index, IndexError, KeyValue};

/// A history query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryQuery {
    /// The subject of the query.
    pub subject: HistorySubject,
    /// For a query by person: the IDs of duplicate person records that were merged into that
    /// person. Their bookings are included.
    pub merged_person_ids: Vec<PersonId>,
    /// The previous page's token. `None` for the first page.
    pub after: Option<HistoryToken>,
    /// The maximum number of entries, clamped to the range from 1 to [`PAGE_ENTRIES_MAX`].
    pub limit: usize,
}

/// The subject of a history query.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistorySubject {
    /// A person's bookings, newest first.
    Person(PersonId),
    /// The bookings at a facility, in time order: slots by their start, and beds by when they were
    /// granted.
    Facility {
        /// The facility to query.
        facility: FacilityId,
        /// The start of the time range, inclusive.
        from: Moment,
        /// The end of the time range, exclusive.
        until: Moment,
    },
    /// One commitment's events, oldest first.
    Commitment(CommitmentId),
}

/// A page token. It pins the revision of the first page, so that later events do not shift or
/// appear in the following pages. It is valid only for its own query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryToken {
    revision: Revision,
    key: Vec<u8>,
}

impl HistoryToken {
    /// Returns the revision as of which all pages are read.
    #[must_use]
    pub const fn revision(&self) -> Revision {
        self.revision
    }

    /// Encodes the token as bytes that are opaque to the client.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        [&self.revision.0.to_be_bytes(), self.key.as_slice()].concat()
    }

    /// Decodes a token, or returns `None` if the bytes are too short. Whether it matches its query
    /// is checked when the query runs.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (revision, key) = bytes.split_first_chunk()?;
        Some(Self { revision: Revision(u64::from_be_bytes(*revision)), key: key.to_vec() })
    }
}

/// A page of history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryPage {
    /// The entries found. A page may have fewer than the limit and still be followed by another.
    pub entries: Vec<HistoryEntry>,
    /// The token for the next page, if there is one.
    pub next: Option<HistoryToken>,
    /// The revision up to which the page is complete.
    pub revision: Revision,
}

/// A commitment and its events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryEntry {
    /// The commitment's ID.
    pub commitment: CommitmentId,
    /// The events, in order. Queries by person or facility return only the first
    /// [`ENTRY_EVENTS_MAX`].
    pub events: Vec<Event>,
}

impl HistoryEntry {
    /// Returns the booking's patient.
    #[must_use]
    pub fn person(&self) -> Option<PersonId> {
        Event::patient_of(&self.events)
    }

    /// Returns when the booking last went to another patient, and to whom.
    fn reassignment(&self) -> Option<(Revision, PersonId)> {
        self.events.iter().rev().find_map(|event| match event.kind {
            EventKind::BookingReassigned { person, .. } => Some((event.revision, person)),
            _ => None,
        })
    }
}

impl History {
    /// Returns a page of history, up to the revision that the index has reached.
    ///
    /// # Errors
    /// Fails if the index is not open, the token belongs to another query, or a needed part of
    /// the index or the journal cannot be read.
    pub fn query(&self, query: &HistoryQuery) -> Result<HistoryPage, HistoryError> {
        let index = self.index();
        let index = index.as_deref().ok_or(HistoryError::NotReady)?;
        self.flag_if_unusable(read_page(&mut EventReader::new(self, index)?, query))
    }

    /// Returns `result` unchanged, but flags the index for a rebuild if the error shows that the
    /// index has wrong contents. A failed read or a damaged file does not show that.
    pub(super) fn flag_if_unusable<T>(
        &self,
        result: Result<T, HistoryError>,
    ) -> Result<T, HistoryError> {
        if let Err(
            HistoryError::Unreadable { .. } | HistoryError::Index(IndexError::Unusable { .. }),
        ) = &result
        {
            self.needs_rebuild.store(true, Ordering::Relaxed);
        }
        result
    }
}

impl HistoryPage {
    /// Removes from this page the events that were undone when the cluster was restored to an
    /// earlier time. The journal keeps them for the audit trail, but they no longer describe any
    /// booking.
    pub(crate) fn remove_undone_events(&mut self, view: &View) {
        self.entries.retain_mut(|entry| {
            entry.events.retain(|event| view.restoration_that_lost(event.revision).is_none());
            !entry.events.is_empty()
        });
    }
}

fn read_page(
    reader: &mut EventReader<'_>,
    query: &HistoryQuery,
) -> Result<HistoryPage, HistoryError> {
    let range = PageRange::for_query(reader.index, query)?;
    match query.subject {
        HistorySubject::Commitment(commitment) => events_page(reader, &range, commitment),
        HistorySubject::Person(person) => {
            let merged: Vec<_> =
                query.merged_person_ids.iter().map(|id| key::person_prefix(*id)).collect();
            // A reassigned booking is indexed under each patient that it has had.
            let is_current = |key: &[u8], entry: &HistoryEntry| {
                entry.reassignment().is_none_or(|(revision, owner)| {
                    (owner == person || query.merged_person_ids.contains(&owner))
                        && key == key::person_booking_key(person, revision, entry.commitment)
                })
            };
            bookings_page(reader, &range, &merged, |_| true, is_current)
        }
        HistorySubject::Facility { facility, until, .. } => {
            let end = key::facility_start_key(facility, until);
            bookings_page(reader, &range, &[], |key| key < end.as_slice(), |_, _| true)
        }
    }
}

/// The key range that a page reads.
pub(super) struct PageRange {
    pub(super) prefix: Vec<u8>,
    pub(super) after: Option<Vec<u8>>,
    pub(super) limit: u64,
    pub(super) revision: Revision,
}

impl PageRange {
    fn for_query(index: &dyn Index, query: &HistoryQuery) -> Result<Self, HistoryError> {
        let (prefix, after) = match query.subject {
            HistorySubject::Person(person) => (key::person_prefix(person), None),
            HistorySubject::Commitment(commitment) => (key::commitment_prefix(commitment), None),
            HistorySubject::Facility { facility, from, .. } => {
                (key::facility_prefix(facility), Some(key::facility_start_key(facility, from)))
            }
        };
        Self::starting_after(index, prefix, after, query.after.as_ref(), query.limit)
    }

    /// Returns the range of keys with `prefix` that come after both `after` and the token's
    /// position.
    pub(super) fn starting_after(
        index: &dyn Index,
        prefix: Vec<u8>,
        mut after: Option<Vec<u8>>,
        token: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<Self, HistoryError> {
        let mut revision = Revision(index.mark()?.revision);
        if let Some(token) = token {
            let matches_query = token.key.starts_with(&prefix)
                && after.as_ref().is_none_or(|after| token.key >= *after);
            if !matches_query {
                return Err(HistoryError::TokenOfOtherQuery);
            }
            if token.revision > revision {
                let revision = revision.0;
                let requested = token.revision.0;
                return Err(HistoryError::IndexBehind { revision, requested });
            }
            revision = token.revision;
            after = Some(token.key.clone());
        }
        let limit = limit.clamp(1, PAGE_ENTRIES_MAX) as u64;
        Ok(Self { prefix, after, limit, revision })
    }

    /// Reads the key-value pairs of this page. `merged` holds the key prefixes of people who were
    /// merged into the queried person. Their keys are treated as if they had this range's prefix,
    /// so that all their entries form one history, in one order.
    pub(super) fn read(
        &self,
        index: &dyn Index,
        merged: &[Vec<u8>],
    ) -> Result<Vec<KeyValue>, IndexError> {
        let mut pairs = index.range(&self.prefix, self.after.as_deref(), self.limit)?;
        if merged.is_empty() {
            return Ok(pairs);
        }
        let prefix_len = self.prefix.len();
        for prefix in merged {
            let after = self.after.as_ref().map(|after| [prefix, &after[prefix_len..]].concat());
            let more_pairs = index.range(prefix, after.as_deref(), self.limit)?;
            let renamed = more_pairs.into_iter();
            pairs.extend(
                renamed.map(|(key, value)| ([&self.prefix, &key[prefix.len()..]].concat(), value)),
            );
        }
        self.keep_page(&mut pairs);
        Ok(pairs)
    }

    /// Sorts pairs that come from several key ranges, and keeps those that fit in this page.
    pub(super) fn keep_page(&self, pairs: &mut Vec<KeyValue>) {
        pairs.sort_unstable_by(|(one, _), (other, _)| one.cmp(other));
        // An event that is indexed under two merged people, such as the merge itself, is returned
        // only once.
        pairs.dedup_by(|(one, _), (other, _)| one == other);
        pairs.truncate(usize::try_from(self.limit).unwrap_or(usize::MAX));
    }

    /// Returns the token for the next page, if this page is full.
    pub(super) fn next_page_token(&self, read: usize, last: Option<&[u8]>) -> Option<HistoryToken> {
        if read as u64 != self.limit {
            return None;
        }
        Some(HistoryToken { revision: self.revision, key: last?.to_vec() })
    }
}

fn events_page(
    reader: &mut EventReader<'_>,
    range: &PageRange,
    commitment: CommitmentId,
) -> Result<HistoryPage, HistoryError> {
    let pairs = reader.index.range(&range.prefix, range.after.as_deref(), range.limit)?;
    let next = range.next_page_token(pairs.len(), pairs.last().map(|(key, _)| key.as_slice()));
    let events = reader.read(&pairs, range.revision)?;
    let entries =
        if events.is_empty() { Vec::new() } else { vec![HistoryEntry { commitment, events }] };
    Ok(HistoryPage { entries, next, revision: range.revision })
}

fn bookings_page(
    reader: &mut EventReader<'_>,
    range: &PageRange,
    merged: &[Vec<u8>],
    within: impl Fn(&[u8]) -> bool,
    is_listed: impl Fn(&[u8], &HistoryEntry) -> bool,
) -> Result<HistoryPage, HistoryError> {
    let pairs = range.read(reader.index, merged)?;
    let last = pairs.last().map(|(key, _)| key.as_slice()).filter(|key| within(key));
    let next = range.next_page_token(pairs.len(), last);
    let mut entries = Vec::with_capacity(pairs.len());
    for (key, _) in pairs.iter().take_while(|(key, _)| within(key)) {
        let Some(commitment) = key::parse_commitment_id(key) else { continue };
        let more_pairs = reader.index.range(
            &key::commitment_prefix(commitment),
            None,
            ENTRY_EVENTS_MAX as u64,
        )?;
        let events = reader.read(&more_pairs, range.revision)?;
        // All pages are read as of the first page's revision. Skip a commitment that was granted
        // later, which has no events up to that revision.
        let entry = HistoryEntry { commitment, events };
        if !entry.events.is_empty() && is_listed(key, &entry) {
            entries.push(entry);
        }
    }
    Ok(HistoryPage { entries, next, revision: range.revision })
}
