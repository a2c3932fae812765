//! The table of citizens' renewable sessions.

use crate::digest::{Digest, record_hash};
use crate::limits::EXPIRIES_PER_ENTRY_MAX;
use crate::model::{Author, DeviceSession, Moment, PersonId, SessionId};
use alloc::vec::Vec;
use core::ops::RangeInclusive;
use imbl::{OrdMap, OrdSet};

/// Sessions by ID. An expired one may remain until a later log entry evicts it.
#[derive(Clone, Debug, Default)]
pub(crate) struct DeviceSessions {
    records: OrdMap<SessionId, DeviceSession>,
    /// Derived from `records`.
    by_person: OrdSet<(PersonId, SessionId)>,
    /// Derived from `records`.
    by_login: OrdSet<(Author, SessionId)>,
    /// Derived from `records`.
    by_expiry: OrdSet<(Moment, SessionId)>,
    /// The sum of the record hashes. Derived from `records`.
    digest: Digest,
}

impl DeviceSessions {
    pub fn len(&self) -> usize {
        self.records.len()
    }

    /// Returns a session, unless it has expired.
    pub fn get(&self, id: SessionId, now: Moment) -> Option<&DeviceSession> {
        self.records.get(&id).filter(|session| now < session.expiry())
    }

    pub fn iter(&self) -> impl Iterator<Item = &DeviceSession> {
        self.records.values()
    }

    /// Returns a person's sessions, oldest first.
    pub fn of_person(&self, person: PersonId) -> impl Iterator<Item = &DeviceSession> {
        self.by_person.range(entries_of(person)).map(|(_, id)| &self.records[id])
    }

    /// Returns a login's sessions, oldest first.
    pub fn of_login(&self, login: Author) -> impl Iterator<Item = &DeviceSession> {
        self.by_login.range(entries_of(login)).map(|(_, id)| &self.records[id])
    }

    /// Inserts or replaces a session.
    pub fn insert(&mut self, session: DeviceSession) {
        let id = session.id;
        self.remove(id);

        self.by_person.insert((session.grant.person, id));
        self.by_login.insert((session.grant.login, id));
        self.by_expiry.insert((session.expiry(), id));
        self.digest = self.digest.plus(record_hash(0, &session));
        self.records.insert(id, session);
    }

    pub fn remove(&mut self, id: SessionId) {
        let Some(session) = self.records.remove(&id) else { return };
        self.by_person.remove(&(session.grant.person, id));
        self.by_login.remove(&(session.grant.login, id));
        self.by_expiry.remove(&(session.expiry(), id));
        self.digest = self.digest.minus(record_hash(0, &session));
    }

    /// Removes all of a person's sessions.
    pub fn remove_of_person(&mut self, person: PersonId) {
        self.remove_matching(person, |_| true);
    }

    /// Removes those of a person's sessions that match.
    pub fn remove_matching(&mut self, person: PersonId, matches: impl Fn(&DeviceSession) -> bool) {
        let ids: Vec<_> = self.of_person(person).filter(|it| matches(it)).map(|it| it.id).collect();
        ids.into_iter().for_each(|id| self.remove(id));
    }

    /// Removes all of a login's sessions.
    pub fn remove_of_login(&mut self, login: Author) {
        let ids: Vec<_> = self.of_login(login).map(|session| session.id).collect();
        ids.into_iter().for_each(|id| self.remove(id));
    }

    /// Removes at most [`EXPIRIES_PER_ENTRY_MAX`] expired sessions.
    pub fn evict(&mut self, now: Moment) {
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            match self.by_expiry.get_min().copied() {
                Some((expiry, id)) if expiry <= now => self.remove(id),
                _ => return,
            }
        }
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter().fold(Digest::default(), |sum, session| sum.plus(record_hash(0, session)))
    }

    /// Whether the indexes match the records.
    pub fn is_consistent(&self) -> bool {
        let is_indexed = |session: &DeviceSession| {
            self.by_person.contains(&(session.grant.person, session.id))
                && self.by_login.contains(&(session.grant.login, session.id))
                && self.by_expiry.contains(&(session.expiry(), session.id))
        };
        let sizes = [self.by_person.len(), self.by_login.len(), self.by_expiry.len()];
        sizes == [self.len(); 3] && self.iter().all(is_indexed)
    }
}

/// Returns the range of an index that has this key.
const fn entries_of<K: Copy>(key: K) -> RangeInclusive<(K, SessionId)> {
    (key, SessionId(0))..=(key, SessionId(u64::MAX))
}
