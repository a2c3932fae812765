//! Request deduplication in bounded memory, so that a retry gets the outcome of the first attempt.
//!
//! A UUIDv7 contains its creation time. Entries are evicted oldest first, and the *floor* rises
//! past them. Requests below the floor are rejected, so a late retry is never applied twice.

use crate::collections::persistent_array::PersistentArray;
use crate::digest::{Digest, stamp};
use crate::limits::{
    REQUEST_AHEAD_SECONDS, REQUEST_SECONDS, REQUESTS_MAX, STREAM_RECEIPTS_MAX, STREAM_SEQUENCE_MAX,
    STREAM_WINDOW, STREAMS_MAX,
};
use crate::model::{Moment, RequestId, Revision, is_uuid_v7, uuid_millis};
use crate::outcome::Outcome;
use crate::refusal::Refusal;
use alloc::vec::Vec;
use core::cmp::Reverse;
use imbl::OrdMap;

/// The cached outcome of a command's first attempt.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Receipt {
    /// A hash of the command, which distinguishes a retry from a reused ID.
    pub fingerprint: u64,
    /// The revision at which it took effect.
    pub revision: Revision,
    /// The command's outcome.
    pub outcome: Outcome,
}

/// The deduplication state of one bulk stream.
#[derive(Clone, Debug, Default)]
pub struct Stream {
    /// The lowest sequence number that is still accepted.
    pub first: u64,
    /// The time of its last use, accurate to a minute.
    pub used: Moment,
    /// Outcomes by sequence.
    pub receipts: PersistentArray<Receipt>,
}

/// Minimum outcomes cached per stream, regardless of the number of streams.
const STREAM_WINDOW_MIN: u64 = 1_024;
/// Resolution of a stream's last-use time, so that not every command updates the LRU index.
const STREAM_USE_SECONDS: u64 = 60;

/// The deduplication state of all requests.
#[derive(Clone, Debug, Default)]
pub struct Requests {
    unique: OrdMap<u128, Receipt>,
    /// Unique requests created before this time, in milliseconds since 1970, are rejected.
    floor_millis: u64,
    streams: OrdMap<u128, Stream>,
    by_use: OrdMap<(Moment, Reverse<u128>), ()>,
    /// Unknown streams created before this time are rejected.
    stream_floor_millis: u64,
    digest: Digest,
}

/// Whether a request was seen before.
pub(crate) enum Seen {
    /// The request is a retry, with this cached outcome.
    Before(Receipt),
    /// The request is new.
    Never,
}

impl Requests {
    /// Looks up a request, and validates a new ID against the log's time.
    pub(crate) fn look(
        &self,
        request: &RequestId,
        fingerprint: u64,
        now: Moment,
    ) -> Result<Seen, Refusal> {
        match self.receipt(request) {
            Some(receipt) if receipt.fingerprint == fingerprint => {
                Ok(Seen::Before(receipt.clone()))
            }
            Some(_) => Err(Refusal::RequestReused),
            None => self.admit(request, now).map(|()| Seen::Never),
        }
    }

    /// Returns a request's cached outcome, if it is still retained.
    pub(crate) fn receipt(&self, request: &RequestId) -> Option<&Receipt> {
        match request {
            RequestId::Natural => None,
            RequestId::Unique(uuid) => self.unique.get(uuid),
            RequestId::Stream { stream, sequence } => {
                self.streams.get(stream)?.receipts.get(*sequence)
            }
        }
    }

    fn admit(&self, request: &RequestId, now: Moment) -> Result<(), Refusal> {
        match request {
            RequestId::Natural => Ok(()),
            RequestId::Unique(uuid) => {
                judge_age(*uuid, now, self.floor_millis)?;
                let oldest = (now.micros() / 1_000).saturating_sub(REQUEST_SECONDS * 1_000);
                if uuid_millis(*uuid) < oldest { Err(Refusal::RequestTooOld) } else { Ok(()) }
            }
            RequestId::Stream { sequence, .. } if *sequence > STREAM_SEQUENCE_MAX => {
                Err(Refusal::RequestMalformed)
            }
            RequestId::Stream { stream, sequence } => match self.streams.get(stream) {
                Some(known) if *sequence < known.first => Err(Refusal::RequestTooOld),
                Some(_) => Ok(()),
                None if self.is_crowded(now) => Err(Refusal::TooManyStreams),
                None => judge_age(*stream, now, self.stream_floor_millis),
            },
        }
    }

    /// Caches a request's outcome, evicting older stream entries if needed.
    pub(crate) fn remember(&mut self, request: &RequestId, receipt: Receipt, now: Moment) {
        match request {
            RequestId::Natural => {}
            RequestId::Unique(uuid) => {
                self.digest = self.digest.plus(unique_stamp(*uuid, &receipt));
                let was = self.unique.insert(*uuid, receipt);
                assert!(was.is_none(), "a request must not be applied twice");
            }
            RequestId::Stream { stream, sequence } => {
                self.remember_in_stream(*stream, *sequence, receipt, now);
            }
        }
    }

    /// Whether the stream table is full and no stream is idle enough to evict. The idle threshold
    /// equals the allowed clock skew, so an eviction never raises the floor above a stream created
    /// now.
    fn is_crowded(&self, now: Moment) -> bool {
        let idle =
            self.idlest().is_some_and(|(used, _)| now.seconds_since(used) > REQUEST_AHEAD_SECONDS);
        self.streams.len() >= STREAMS_MAX && !idle
    }

    /// Returns the last-use time and ID of the least recently used stream.
    fn idlest(&self) -> Option<(Moment, u128)> {
        self.by_use.get_min().map(|((used, Reverse(id)), ())| (*used, *id))
    }

    fn forget_idlest(&mut self) {
        let Some((used, id)) = self.idlest() else { return };
        self.by_use.remove(&(used, Reverse(id)));
        if let Some(stream) = self.streams.remove(&id) {
            self.digest = self.digest.minus(stream.receipts.digest().0);
            self.stream_floor_millis = self.stream_floor_millis.max(uuid_millis(id) + 1);
        }
    }

    fn remember_in_stream(&mut self, id: u128, sequence: u64, receipt: Receipt, now: Moment) {
        let streams = self.streams.len() as u64 + 1;
        let window = (STREAM_RECEIPTS_MAX / streams).clamp(STREAM_WINDOW_MIN, STREAM_WINDOW);
        if !self.streams.contains_key(&id) {
            if self.streams.len() >= STREAMS_MAX {
                self.forget_idlest();
            }
            self.streams
                .insert(id, Stream { first: 0, used: now, receipts: PersistentArray::default() });
            self.by_use.insert((now, Reverse(id)), ());
        }
        let Some(stream) = self.streams.get_mut(&id) else {
            return;
        };
        if now.seconds_since(stream.used) >= STREAM_USE_SECONDS {
            self.by_use.remove(&(stream.used, Reverse(id)));
            self.by_use.insert((now, Reverse(id)), ());
            stream.used = now;
        }
        let before = stream.receipts.digest();
        stream.receipts.insert(sequence, receipt);
        // Evict up to two per insertion, so that a window that has shrunk is reached gradually.
        for _ in 0..2 {
            let Some(oldest) = stream.receipts.iter_from(0).next().map(|(number, _)| number) else {
                break;
            };
            if sequence.saturating_sub(oldest) < window {
                break;
            }
            stream.receipts.remove(oldest);
            stream.first = oldest + 1;
        }
        self.digest = self.digest.minus(before.0).plus(stream.receipts.digest().0);
    }

    /// Rejects all requests created before `now` that have no cached outcome, because it is unknown
    /// whether they were applied.
    pub(crate) fn close(&mut self, now: Moment) {
        let millis = now.micros() / 1_000;
        self.floor_millis = self.floor_millis.max(millis);
        self.stream_floor_millis = self.stream_floor_millis.max(millis);
        let streams: Vec<u128> = self.streams.keys().copied().collect();
        for id in streams {
            if let Some(stream) = self.streams.get_mut(&id) {
                stream.first = STREAM_SEQUENCE_MAX + 1;
            }
        }
    }

    /// Evicts entries that are too old or over the limit, at most `requests_max` unique requests
    /// per call.
    pub(crate) fn forget(&mut self, now: Moment, requests_max: usize) {
        let oldest = (now.micros() / 1_000).saturating_sub(REQUEST_SECONDS * 1_000);
        for _ in 0..requests_max {
            let Some((uuid, receipt)) = self.unique.get_min() else {
                break;
            };
            let (uuid, millis) = (*uuid, uuid_millis(*uuid));
            if self.unique.len() <= REQUESTS_MAX && millis >= oldest {
                break;
            }
            self.digest = self.digest.minus(unique_stamp(uuid, receipt));
            self.floor_millis = self.floor_millis.max(millis + 1);
            self.unique.remove(&uuid);
        }
        if self.idlest().is_some_and(|(used, _)| now.seconds_since(used) > REQUEST_SECONDS) {
            self.forget_idlest();
        }
    }

    /// Returns the number of retained unique requests and streams.
    pub(crate) fn len(&self) -> (usize, usize) {
        (self.unique.len(), self.streams.len())
    }

    pub(crate) const fn digest(&self) -> Digest {
        self.digest.plus(self.floor_millis).plus(self.stream_floor_millis.rotate_left(32))
    }

    /// Recomputes the digest from all cached outcomes.
    pub(crate) fn recomputed_digest(&self) -> Digest {
        let unique = self.unique.iter().map(|(uuid, receipt)| unique_stamp(*uuid, receipt));
        let streams = self.streams.values().map(|s| s.receipts.recomputed_digest().0);
        let sum = unique.chain(streams).fold(Digest::default(), Digest::plus);
        sum.plus(self.floor_millis).plus(self.stream_floor_millis.rotate_left(32))
    }

    /// The two floors, in milliseconds since 1970.
    pub(crate) const fn floors(&self) -> (u64, u64) {
        (self.floor_millis, self.stream_floor_millis)
    }

    /// Unique requests from this id on, in order.
    pub(crate) fn unique_from(&self, uuid: u128) -> impl Iterator<Item = (u128, &Receipt)> {
        self.unique.range(uuid..).map(|(uuid, receipt)| (*uuid, receipt))
    }

    /// All bulk streams, in order.
    pub(crate) fn streams(&self) -> impl Iterator<Item = (u128, &Stream)> {
        self.streams.iter().map(|(id, stream)| (*id, stream))
    }

    /// Creates an empty table with these floors, to be filled from a checkpoint.
    pub(crate) fn restored(floor_millis: u64, stream_floor_millis: u64) -> Self {
        Self { floor_millis, stream_floor_millis, ..Self::default() }
    }

    /// Restores a cached outcome from a checkpoint. Returns `false` for a duplicate.
    pub(crate) fn restore_unique(&mut self, uuid: u128, receipt: Receipt) -> bool {
        self.digest = self.digest.plus(unique_stamp(uuid, &receipt));
        self.unique.insert(uuid, receipt).is_none()
    }

    /// Restores a stream from a checkpoint. Returns `false` for a duplicate.
    pub(crate) fn restore_stream(&mut self, id: u128, first: u64, used: Moment) -> bool {
        self.by_use.insert((used, Reverse(id)), ());
        self.streams
            .insert(id, Stream { first, used, receipts: PersistentArray::default() })
            .is_none()
    }

    /// Restores a stream's cached outcome from a checkpoint. Returns `false` for a duplicate or an
    /// unknown stream.
    pub(crate) fn restore_receipt(&mut self, id: u128, sequence: u64, receipt: Receipt) -> bool {
        let Some(stream) = self.streams.get_mut(&id) else {
            return false;
        };
        if stream.receipts.get(sequence).is_some() {
            return false;
        }
        let before = stream.receipts.digest();
        stream.receipts.insert(sequence, receipt);
        self.digest = self.digest.minus(before.0).plus(stream.receipts.digest().0);
        true
    }
}

fn unique_stamp(uuid: u128, receipt: &Receipt) -> u64 {
    stamp(uuid as u64, &(uuid, receipt))
}

fn judge_age(uuid: u128, now: Moment, floor_millis: u64) -> Result<(), Refusal> {
    if !is_uuid_v7(uuid) {
        return Err(Refusal::RequestMalformed);
    }
    let millis = uuid_millis(uuid);
    if millis < floor_millis {
        return Err(Refusal::RequestTooOld);
    }
    if millis > now.micros() / 1_000 + REQUEST_AHEAD_SECONDS * 1_000 {
        return Err(Refusal::RequestFromFuture);
    }
    Ok(())
}
