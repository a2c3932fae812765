//! Keyset pagination. Each page starts at the sort key where the previous one ended, so a listing
//! never has to restart, and an entry that stays in the list appears exactly once despite
//! concurrent changes.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::{PAGE_BYTES_MAX, PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX};
use crate::state::GatewayState;
use api::v1::ErrorReason;
use api::{FieldError, Order as _, Problem, v1};
use ledger::View;
use ledger::model::{Author, PersonId, Revision};
use prost::Message;
use replica::Consistency;
use replica::history::HistoryToken;
use std::sync::Arc;

/// A list's sort key, as a sequence of numbers.
pub(crate) trait PageKey: Copy {
    /// The smallest key.
    const FIRST: Self;

    /// Returns the key's numbers.
    fn numbers(&self) -> &[u64];

    /// Builds a key from numbers; `None` if their count is wrong.
    fn read(numbers: &[u64]) -> Option<Self>;
}

impl PageKey for u64 {
    const FIRST: Self = 0;

    fn numbers(&self) -> &[u64] {
        std::slice::from_ref(self)
    }

    fn read(numbers: &[u64]) -> Option<Self> {
        <[Self; 1]>::read(numbers).map(|[number]| number)
    }
}

impl<const N: usize> PageKey for [u64; N] {
    const FIRST: Self = [0; N];

    fn numbers(&self) -> &[u64] {
        self
    }

    fn read(numbers: &[u64]) -> Option<Self> {
        numbers.try_into().ok()
    }
}

/// A page token. Its text is opaque to callers and encodes the revision, the key and the filter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PageToken<K> {
    /// The previous page's revision. The next page is at least as new.
    pub revision: Revision,
    /// The key at which the next page starts.
    pub key: K,
    /// The hash of the request's filter, which ties the token to requests with the same filter.
    filter_hash: u64,
}

impl<K: PageKey> PageToken<K> {
    /// Creates the token for the next page.
    pub const fn new(revision: Revision, key: K, filter_hash: u64) -> Self {
        Self { revision, key, filter_hash }
    }

    /// Encodes the token as text.
    pub fn text(self) -> String {
        let key: String = self.key.numbers().iter().map(|number| format!("{number:x}.")).collect();
        format!("{:x}.{key}{:x}", self.revision.0, self.filter_hash)
    }

    /// Parses a request's token; `None` for the first page.
    pub fn read(text: &str, filter: u64) -> Result<Option<Self>, ApiError> {
        if text.is_empty() {
            return Ok(None);
        }
        let numbers: Option<Vec<u64>> =
            text.splitn(8, '.').map(|part| u64::from_str_radix(part, 16).ok()).collect();
        let token = match numbers.as_deref() {
            Some([revision, key @ .., token_filter]) if *token_filter == filter => {
                K::read(key).map(|key| Self::new(Revision(*revision), key, filter))
            }
            _ => None,
        };
        token.map(Some).ok_or_else(|| ErrorReason::PageTokenExpired.into())
    }
}

/// The remaining capacity of a page, in entries and bytes.
pub(crate) struct PageCapacity {
    entries: usize,
    bytes: usize,
}

impl PageCapacity {
    /// Creates the capacity of an empty page that holds at most `entries` entries.
    pub const fn new(entries: usize) -> Self {
        Self { entries, bytes: PAGE_BYTES_MAX }
    }

    /// Reserves space for an entry and returns whether it fits. The first entry of a page is
    /// accepted whatever its size.
    pub fn try_add(&mut self, entry: &impl Message) -> bool {
        // Allow for the field tag and length prefix.
        let bytes = entry.encoded_len() + 8;
        if self.entries == 0 || (self.bytes < bytes && self.bytes < PAGE_BYTES_MAX) {
            return false;
        }
        self.entries -= 1;
        self.bytes = self.bytes.saturating_sub(bytes);
        true
    }
}

/// Returns a filter's fingerprint: the FNV-1a hash of a request without its paging fields.
pub(crate) fn filter_fingerprint(request: &impl Message) -> u64 {
    request.encode_to_vec().iter().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

/// Returns the page size, capped at `max` (AIP-158).
///
/// # Errors
/// If the requested size is negative.
pub(crate) fn page_size(requested: i32, max: usize) -> Result<usize, ApiError> {
    match usize::try_from(requested) {
        Ok(0) => Ok(PAGE_SIZE_DEFAULT.min(max)),
        Ok(requested) => Ok(requested.min(max)),
        Err(_) => {
            let problem = Problem::OutOfRange { actual: requested.into(), min: 0, max: max as i64 };
            Err(FieldError::new("page_size", problem).into())
        }
    }
}

/// One page of a list that is computed whole.
pub(crate) struct Page<T> {
    pub entries: Vec<T>,
    pub next_token: String,
}

impl<T> Page<T> {
    /// Sorts a list by its keys, and cuts out the page that starts `skip` entries after the token.
    pub fn cut<K: PageKey + Ord>(
        mut all: Vec<(K, T)>,
        token: &str,
        skip: usize,
        size: usize,
        revision: Revision,
    ) -> Result<Self, ApiError> {
        let first = PageToken::read(token, 0)?.map_or(K::FIRST, |token| token.key);
        all.order_by_key(|(key, _)| *key);

        let mut rest = all.into_iter().skip_while(|(key, _)| *key < first).skip(skip);
        let entries = rest.by_ref().take(size).map(|(_, entry)| entry).collect();
        let next = rest.next().map(|(key, _)| PageToken::new(revision, key, 0).text());
        Ok(Self { entries, next_token: next.unwrap_or_default() })
    }
}

/// Shortens a person's random ID for a sort key.
pub(crate) const fn person_key(person: PersonId) -> u64 {
    (person.key() >> 64) as u64 ^ person.key() as u64
}

/// Returns the token of the page that starts at this key; empty if there is none.
pub(crate) fn encode_page_token(view: &View, next: Option<impl PageKey>, filter: u64) -> String {
    next.map_or_else(String::new, |key| PageToken::new(view.revision(), key, filter).text())
}

/// A page of records, and the number at which the next page starts. Each record is paired with the
/// person whose data it discloses, if any, so that the read can be audited.
pub(crate) type NumberedPage<T> = (Vec<(Option<PersonId>, T)>, Option<u64>);

impl GatewayState {
    /// Returns the view and start key of a page. For the first page, the view has the requested
    /// consistency. For a later page, it is at least as new as the previous page's view.
    pub(crate) async fn page_view_and_start<K: PageKey>(
        &self,
        call: &CallContext,
        token: &str,
        filter: u64,
        consistency: Option<v1::Consistency>,
    ) -> Result<(Arc<View>, K), ApiError> {
        let Some(token) = PageToken::read(token, filter)? else {
            return Ok((self.read(call, consistency.as_ref()).await?, K::FIRST));
        };
        let view = self.replica.read(Consistency::AtLeast(token.revision), call.deadline).await?;
        Ok((view, token.key))
    }

    /// Returns a page of sequentially numbered records, after journalling which people it
    /// discloses.
    pub(crate) async fn numbered_page<T>(
        &self,
        call: &CallContext,
        author: Author,
        size: i32,
        token: &str,
        list: &str,
        read: impl Fn(&View, u64, usize) -> NumberedPage<T>,
    ) -> Result<(Vec<T>, String, u64), ApiError> {
        let size = page_size(size, PAGE_SIZE_MAX)?;
        let filter = filter_fingerprint(&list.to_owned());
        let (view, from) = self.page_view_and_start(call, token, filter, None).await?;
        let (page, next) = read(&view, from, size);
        let (disclosed, page): (Vec<_>, Vec<T>) = page.into_iter().unzip();
        self.record_people_read(call, disclosed.into_iter().flatten(), author).await?;
        Ok((page, encode_page_token(&view, next, filter), view.revision().0))
    }
}

/// Parses a request's page token; `None` for the first page.
pub(crate) fn parse_page_token(text: &str) -> Result<Option<HistoryToken>, ApiError> {
    if text.is_empty() {
        return Ok(None);
    }
    let bytes = hex::decode(text).or(Err(ErrorReason::PageTokenExpired))?;
    HistoryToken::from_bytes(&bytes).map(Some).ok_or_else(|| ErrorReason::PageTokenExpired.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn computed_list_continues_after_an_entry_has_left_it() {
        let list = |keys: &[u64]| keys.iter().map(|key| (*key, *key)).collect();
        let first = Page::cut(list(&[4, 2, 1, 3, 5]), "", 1, 2, Revision(1)).unwrap();
        let second = Page::cut(list(&[1, 3, 4, 5]), &first.next_token, 0, 2, Revision(2)).unwrap();

        assert_eq!([first.entries, second.entries], [[2, 3], [4, 5]]);
        assert!(second.next_token.is_empty());
    }

    #[test]
    fn token_round_trips_and_is_bound_to_its_filter() {
        let token = PageToken::new(Revision(77), u64::MAX, 5);
        assert_eq!(PageToken::read(&token.text(), 5), Ok(Some(token)));
        let long = PageToken::new(Revision(77), [1, 0, u64::MAX], 5);
        assert_eq!(PageToken::read(&long.text(), 5), Ok(Some(long)));
        assert_eq!(PageToken::<u64>::read("", 5), Ok(None));
        for invalid in ["x", "1.2", "1.2.5.4", "1.2.-5", "1.2.6", "é.2.5", "11111111111111111.2.5"]
        {
            let read = PageToken::<u64>::read(invalid, 5);
            assert_eq!(read, Err(ErrorReason::PageTokenExpired.into()), "{invalid}");
        }
    }

    #[test]
    fn page_size_is_capped_and_must_not_be_negative() {
        for (requested, expected) in [(0, 100), (1, 1), (1_000, 1_000), (1_001, 1_000)] {
            assert_eq!(page_size(requested, 1_000), Ok(expected), "{requested}");
        }
        for requested in [-1, i32::MIN] {
            let problem = Problem::OutOfRange { actual: requested.into(), min: 0, max: 500 };
            let invalid = FieldError::new("page_size", problem);
            assert_eq!(page_size(requested, 500), Err(invalid.into()), "{requested}");
        }
    }

    #[test]
    fn page_is_limited_by_entries_and_bytes() {
        let taken = |entries: usize, entry: &String| {
            let mut capacity = PageCapacity::new(entries);
            (0..).take_while(|_: &u32| capacity.try_add(entry)).count()
        };
        assert_eq!(taken(3, &"short".to_owned()), 3);
        let long = "x".repeat(PAGE_BYTES_MAX / 10);
        assert_eq!(taken(1_000, &long), 9);
    }
}
