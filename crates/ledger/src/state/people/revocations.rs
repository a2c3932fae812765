//! Token revocations by caller.

use crate::digest::{Digest, record_hash};
use crate::limit_kind::Limit;
use crate::limits::{REVOCATION_RETENTION_SECONDS, REVOCATIONS_MAX};
use crate::model::{Author, Moment};
use crate::rejection::Rejection;
use imbl::{OrdMap, OrdSet};

/// How many expired revocations are evicted on each insertion. It is more than one, so that the
/// table stays small.
const EVICTED_PER_INSERT: usize = 2;

/// The callers whose tokens were revoked. Each entry is retained for as long as a revoked token may
/// still be unexpired.
#[derive(Clone, Debug, Default)]
pub(crate) struct Revocations {
    revoked_at: OrdMap<Author, Moment>,
    /// The time and caller of each revocation, oldest first, for eviction. Derived from
    /// `revoked_at`.
    order: OrdSet<(Moment, Author)>,
    /// The sum of the record hashes. Derived from `revoked_at`.
    digest: Digest,
}

impl Revocations {
    /// Returns the time before which all tokens issued to `author` are revoked.
    pub fn revoked_at(&self, author: Author) -> Option<Moment> {
        self.revoked_at.get(&author).copied()
    }

    /// Iterates over all revocations, by caller.
    pub fn iter(&self) -> impl Iterator<Item = (Author, Moment)> {
        self.revoked_at.iter().map(|(author, moment)| (*author, *moment))
    }

    /// Revokes all tokens issued to `author` before `now`.
    pub fn revoke(&mut self, author: Author, now: Moment) -> Result<(), Rejection> {
        let is_expired = |at: Moment| now.seconds_since(at) >= REVOCATION_RETENTION_SECONDS;
        let full =
            self.revoked_at.len() >= REVOCATIONS_MAX && !self.revoked_at.contains_key(&author);
        if full && !self.order.get_min().is_some_and(|(at, _)| is_expired(*at)) {
            return Err(Rejection::CatalogueFull { bound: Limit::LoginsEnded });
        }
        for _ in 0..EVICTED_PER_INSERT {
            let Some((_, oldest)) = self.order.get_min().copied().filter(|(at, _)| is_expired(*at))
            else {
                break;
            };
            self.remove(oldest);
        }
        self.insert(author, now);
        Ok(())
    }

    /// Inserts or replaces a caller's revocation.
    pub fn insert(&mut self, author: Author, at: Moment) {
        self.remove(author);
        self.revoked_at.insert(author, at);
        self.order.insert((at, author));
        self.digest = self.digest.plus(record_hash(0, &(author, at)));
    }

    fn remove(&mut self, author: Author) {
        if let Some(at) = self.revoked_at.remove(&author) {
            self.order.remove(&(at, author));
            self.digest = self.digest.minus(record_hash(0, &(author, at)));
        }
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter().fold(Digest::default(), |sum, entry| sum.plus(record_hash(0, &entry)))
    }

    /// Whether the eviction order contains exactly the stored revocations.
    pub fn is_consistent(&self) -> bool {
        self.revoked_at.len() == self.order.len()
            && self.iter().all(|(author, at)| self.order.contains(&(at, author)))
    }
}
