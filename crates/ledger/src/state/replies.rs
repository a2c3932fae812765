//! The recent replies of patients. Providers repeat their callbacks, to any node and in any order.
//!
//! Request IDs cannot detect these repeats, because providers repeat a callback for longer than
//! the ledger caches outcomes.

use super::ApplyContext;
use crate::Rejection;
use crate::digest::{Digest, record_hash};
use crate::limits::{HANDLED_REPLIES_MAX, HANDLED_REPLY_SECONDS};
use crate::model::{HandledReply, Moment, ReplyKey, ReplyOutcome, ReplySource};
use imbl::{OrdMap, OrdSet};

/// The most old replies that a new one evicts; more than one, so that the table can shrink.
const EVICTED_PER_REPLY: usize = 2;

/// The handled replies. They name no person, so no death, merge or erasure affects them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Replies {
    /// The replies by subject and ID.
    records: OrdMap<(u64, u64), HandledReply>,
    /// The keys, oldest first. Derived from `records`.
    order: OrdSet<(Moment, (u64, u64))>,
    /// The sum of the record hashes. Derived from `records`.
    digest: Digest,
}

impl Replies {
    pub fn get(&self, key: ReplyKey) -> Option<HandledReply> {
        self.records.get(&(key.subject, key.id)).copied()
    }

    pub fn iter(&self) -> impl Iterator<Item = HandledReply> {
        self.records.values().copied()
    }

    pub fn insert(&mut self, reply: HandledReply) {
        let key = (reply.key.subject, reply.key.id);
        self.remove(key);
        self.records.insert(key, reply);
        self.order.insert((reply.written, key));
        self.digest = self.digest.plus(record_hash(0, &reply));
    }

    fn remove(&mut self, key: (u64, u64)) {
        if let Some(reply) = self.records.remove(&key) {
            self.order.remove(&(reply.written, key));
            self.digest = self.digest.minus(record_hash(0, &reply));
        }
    }

    pub fn last_written(&self, subject: u64) -> Option<Moment> {
        self.records.range((subject, 0)..=(subject, u64::MAX)).map(|(_, it)| it.written).max()
    }

    /// Adds a reply that was just handled, and evicts old ones.
    pub fn record(&mut self, reply: HandledReply, now: Moment) {
        for _ in 0..EVICTED_PER_REPLY {
            if let Some(&(written, key)) = self.order.get_min()
                && (is_expired(written, now) || self.records.len() >= HANDLED_REPLIES_MAX)
            {
                self.remove(key);
            }
        }
        self.insert(reply);
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter().fold(Digest::default(), |sum, reply| sum.plus(record_hash(0, &reply)))
    }
}

const fn is_expired(written: Moment, now: Moment) -> bool {
    now.seconds_since(written) >= HANDLED_REPLY_SECONDS
}

impl ApplyContext<'_> {
    /// Runs `act`, unless the reply is a repetition, or was written before `decided` or before
    /// another reply on its subject. Returns what the caller must record; `None` for a repetition.
    pub fn apply_reply(
        &mut self,
        reply: ReplySource,
        decided: Option<Moment>,
        act: impl FnOnce(&mut Self) -> Result<ReplyOutcome, Rejection>,
    ) -> Result<Option<HandledReply>, Rejection> {
        let key = reply.key;
        if self.state.replies.get(key).is_some() {
            return Ok(None);
        }

        // A provider's clock may be ahead, and it counts whole seconds.
        let now = self.moment;
        let written = reply.written.map_or(now, |written| written.min(now));
        let latest = decided.max(self.state.replies.last_written(key.subject));
        let is_outdated =
            is_expired(written, now) || latest.is_some_and(|at| written.seconds() < at.seconds());
        let outcome = if is_outdated { ReplyOutcome::Outdated } else { act(self)? };
        Ok(Some(HandledReply { key, written, outcome }))
    }
}
