//! Request deduplication: a retried request gets its original response.

use super::{Applied, Model, ModelMutant};
use ledger::limits::{
    REQUEST_RETENTION_SECONDS, REQUEST_SKEW_SECONDS_MAX, STREAM_OUTCOMES_MAX, STREAM_SEQUENCE_MAX,
    STREAM_WINDOW, STREAMS_MAX,
};
use ledger::model::{Author, Moment, RequestId, is_uuid_v7, uuid_millis};
use ledger::{Command, Operation, Outcome, Rejection};
use std::collections::BTreeMap;

/// Each log entry evicts up to this many expired requests from the deduplication cache, or up to
/// twice the entry's number of commands if that is more.
const EVICTION_BUDGET_MIN: usize = 64;
/// Minimum number of cached responses per stream.
const CACHED_RESPONSES_PER_STREAM_MIN: u64 = 1_024;
/// Resolution of a stream's last-use time, in seconds.
const LAST_USE_RESOLUTION_SECONDS: u64 = 60;

/// A request and its cached response.
#[derive(Clone, Debug)]
pub struct CachedRequest {
    /// The requested operation.
    pub operation: Operation,
    /// The request's author.
    pub author: Option<Author>,
    /// The response and its revision.
    pub response: Applied,
}

/// The deduplication state of a bulk stream: a client's series of requests with consecutive
/// sequence numbers.
#[derive(Clone, Debug)]
pub struct Stream {
    /// The lowest sequence number that may still be retried.
    pub first_sequence: u64,
    /// When the stream was last used. Updated at most once per `LAST_USE_RESOLUTION_SECONDS`.
    pub last_used_at: Moment,
    /// The cached responses, by sequence number.
    pub responses: BTreeMap<u64, CachedRequest>,
}

/// All deduplication state.
#[derive(Clone, Debug, Default)]
pub struct RequestCache {
    /// Individual requests, by ID.
    pub by_id: BTreeMap<u128, CachedRequest>,
    /// Request IDs that were created before this time are rejected. In milliseconds since 1970.
    pub floor_millis: u64,
    /// Bulk streams by ID.
    pub streams: BTreeMap<u128, Stream>,
    /// A stream that is not in the cache is rejected if its ID was created before this time. In
    /// milliseconds since 1970.
    pub stream_floor_millis: u64,
}

/// Returns an operation without the fields that may differ in a retry.
fn identity(operation: &Operation) -> Operation {
    let mut operation = operation.clone();
    match &mut operation {
        Operation::PutInstitution(put) => put.expected = None,
        Operation::SetIntake(set) => set.expected = None,
        Operation::Hold(hold) => hold.summary = None,
        Operation::RequestReferral(request) => request.summary = None,
        _ => {}
    }
    operation
}

impl Model {
    /// Returns the cached response of a retried request, `None` for a new one, or the reason why
    /// its ID is rejected.
    pub(super) fn cached_response(&self, command: &Command) -> Result<Option<Applied>, Rejection> {
        let cached = match command.request {
            RequestId::Natural => return Ok(None),
            RequestId::Unique(uuid) => self.requests.by_id.get(&uuid),
            RequestId::Stream { stream, sequence } => {
                let stream = self.requests.streams.get(&stream);
                stream.and_then(|stream| stream.responses.get(&sequence))
            }
        };
        let Some(cached) = cached else {
            return self.check_request_id(&command.request).map(|()| None);
        };
        let same = identity(&cached.operation) == identity(&command.operation)
            && cached.author == command.author;
        if same || self.has_mutant(ModelMutant::ReusedIdAccepted) {
            Ok(Some(cached.response.clone()))
        } else {
            Err(Rejection::RequestReused)
        }
    }

    fn check_request_id(&self, request: &RequestId) -> Result<(), Rejection> {
        match *request {
            RequestId::Natural => Ok(()),
            RequestId::Unique(uuid) => {
                self.check_id_age(uuid, self.requests.floor_millis)?;
                let oldest = self.window_start_millis()
                    + u64::from(self.has_mutant(ModelMutant::WindowTooShort));
                if uuid_millis(uuid) < oldest {
                    return Err(Rejection::RequestTooOld);
                }
                Ok(())
            }
            RequestId::Stream { sequence, .. } if sequence > STREAM_SEQUENCE_MAX => {
                Err(Rejection::RequestMalformed)
            }
            RequestId::Stream { stream, sequence } => match self.requests.streams.get(&stream) {
                Some(cached) if sequence < cached.first_sequence => Err(Rejection::RequestTooOld),
                Some(_) => Ok(()),
                None if self.requests.is_full()
                    && !self.has_idle_stream(REQUEST_SKEW_SECONDS_MAX) =>
                {
                    Err(Rejection::TooManyStreams)
                }
                None => self.check_id_age(stream, self.requests.stream_floor_millis),
            },
        }
    }

    fn check_id_age(&self, uuid: u128, floor_millis: u64) -> Result<(), Rejection> {
        let now_millis = self.moment.micros() / 1_000;
        if !is_uuid_v7(uuid) {
            Err(Rejection::RequestMalformed)
        } else if uuid_millis(uuid) < floor_millis {
            Err(Rejection::RequestTooOld)
        } else if uuid_millis(uuid) > now_millis + REQUEST_SKEW_SECONDS_MAX * 1_000 {
            Err(Rejection::RequestFromFuture)
        } else {
            Ok(())
        }
    }

    /// Returns the start of the deduplication window, in milliseconds since 1970.
    fn window_start_millis(&self) -> u64 {
        (self.moment.micros() / 1_000).saturating_sub(REQUEST_RETENTION_SECONDS * 1_000)
    }

    pub(super) fn cache_response(&mut self, command: &Command, response: Applied) {
        if self.has_mutant(ModelMutant::RejectionNotCached)
            && matches!(response.outcome, Outcome::Rejected(_))
        {
            return;
        }
        let entry = CachedRequest {
            operation: command.operation.clone(),
            author: command.author,
            response,
        };
        match command.request {
            RequestId::Natural => {}
            RequestId::Unique(uuid) => {
                self.requests.by_id.insert(uuid, entry);
            }
            RequestId::Stream { stream, sequence } => {
                self.cache_in_stream(stream, sequence, entry);
            }
        }
    }

    /// Caches a response in a stream, and evicts at most two responses that have fallen out of the
    /// stream's window of recent sequence numbers. The window is narrower when there are many
    /// streams.
    fn cache_in_stream(&mut self, stream: u128, sequence: u64, entry: CachedRequest) {
        let now = self.moment;
        let streams = self.requests.streams.len() as u64 + 1;
        let window =
            (STREAM_OUTCOMES_MAX / streams).clamp(CACHED_RESPONSES_PER_STREAM_MIN, STREAM_WINDOW);
        if self.requests.is_full() && !self.requests.streams.contains_key(&stream) {
            self.requests.evict_stream();
        }
        let blank = Stream { first_sequence: 0, last_used_at: now, responses: BTreeMap::new() };
        let stream = self.requests.streams.entry(stream).or_insert(blank);
        if now.seconds_since(stream.last_used_at) >= LAST_USE_RESOLUTION_SECONDS {
            stream.last_used_at = now;
        }
        stream.responses.insert(sequence, entry);
        let slid = stream.responses.keys().copied().filter(|cached| *cached + window <= sequence);
        for old in slid.take(2).collect::<Vec<_>>() {
            stream.responses.remove(&old);
            stream.first_sequence = old + 1;
        }
    }

    /// Evicts expired requests, oldest first, and the least recently used stream if it has expired.
    pub(super) fn evict_requests(&mut self, commands: usize) {
        let window = self.window_start_millis();
        let old = self.requests.by_id.keys().copied().take_while(|id| uuid_millis(*id) < window);
        for uuid in old.take(EVICTION_BUDGET_MIN.max(2 * commands)).collect::<Vec<_>>() {
            self.requests.by_id.remove(&uuid);
            self.requests.floor_millis = self.requests.floor_millis.max(uuid_millis(uuid) + 1);
        }
        if self.has_idle_stream(REQUEST_RETENTION_SECONDS) {
            self.requests.evict_stream();
        }
    }

    /// Returns whether some stream has been unused for longer than `seconds`.
    fn has_idle_stream(&self, seconds: u64) -> bool {
        let longest = self.requests.least_recently_used();
        longest.is_some_and(|id| {
            self.moment.seconds_since(self.requests.streams[&id].last_used_at) > seconds
        })
    }
}

impl RequestCache {
    fn is_full(&self) -> bool {
        self.streams.len() >= STREAMS_MAX
    }

    /// Returns the ID of the least recently used stream. A tie goes to the highest ID. Evicting
    /// that one first is harmless, because evicting all the tied streams would raise
    /// `stream_floor_millis` above its creation time anyway.
    fn least_recently_used(&self) -> Option<u128> {
        let streams = self.streams.iter().rev();
        streams.min_by_key(|(_, stream)| stream.last_used_at).map(|(id, _)| *id)
    }

    fn evict_stream(&mut self) {
        if let Some(id) = self.least_recently_used() {
            self.streams.remove(&id);
            self.stream_floor_millis = self.stream_floor_millis.max(uuid_millis(id) + 1);
        }
    }
}
