//! Token revocations by caller.

use crate::bound::Bound;
use crate::digest::{Digest, stamp};
use crate::limits::{LOGIN_SECONDS, LOGINS_ENDED_MAX};
use crate::model::{Author, Moment};
use crate::refusal::Refusal;
use imbl::{OrdMap, OrdSet};

/// Expired revocations evicted per insertion. It exceeds one, so that the table stays small.
const CLEARED: usize = 2;

/// The callers whose tokens were revoked, retained while such tokens may still be unexpired.
#[derive(Clone, Debug, Default)]
pub(crate) struct Logins {
    ended: OrdMap<Author, Moment>,
    /// The same entries, oldest first. Derived.
    order: OrdSet<(Moment, Author)>,
    /// The sum of the record hashes. Derived.
    digest: Digest,
}

impl Logins {
    /// Returns the time before which all tokens issued to `author` are revoked.
    pub fn ended(&self, author: Author) -> Option<Moment> {
        self.ended.get(&author).copied()
    }

    /// Iterates over all revocations, by caller.
    pub fn iter(&self) -> impl Iterator<Item = (Author, Moment)> {
        self.ended.iter().map(|(author, moment)| (*author, *moment))
    }

    /// Revokes all tokens issued to `author` before `now`.
    pub fn end(&mut self, author: Author, now: Moment) -> Result<(), Refusal> {
        let over = |at: Moment| now.seconds_since(at) >= LOGIN_SECONDS;
        let full = self.ended.len() >= LOGINS_ENDED_MAX && !self.ended.contains_key(&author);
        if full && !self.order.get_min().is_some_and(|(at, _)| over(*at)) {
            return Err(Refusal::CatalogueFull { bound: Bound::LoginsEnded });
        }
        for _ in 0..CLEARED {
            let Some((_, oldest)) = self.order.get_min().copied().filter(|(at, _)| over(*at))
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
        self.ended.insert(author, at);
        self.order.insert((at, author));
        self.digest = self.digest.plus(stamp(0, &(author, at)));
    }

    fn remove(&mut self, author: Author) {
        if let Some(at) = self.ended.remove(&author) {
            self.order.remove(&(at, author));
            self.digest = self.digest.minus(stamp(0, &(author, at)));
        }
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter().fold(Digest::default(), |sum, one| sum.plus(stamp(0, &one)))
    }

    /// Whether the eviction order contains exactly the stored revocations.
    pub fn is_filed(&self) -> bool {
        self.ended.len() == self.order.len()
            && self.iter().all(|(author, at)| self.order.contains(&(at, author)))
    }
}
