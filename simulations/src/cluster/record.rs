//! The history of client requests and responses: everything that is visible from outside.

use ledger::{Applied, Digest, Operation};
use replica::Consistency;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// One client request, however many times it was sent.
#[derive(Clone, Debug)]
pub struct RecordedRequest {
    /// The client's number.
    pub client: u32,
    /// The principal (user number) that sent the request. Each request for a place uses a different
    /// one, so that the checkers can match grants to requests.
    pub principal: u64,
    /// The requested operation.
    pub operation: Operation,
    /// When the request was first sent, in microseconds since the start of the run.
    pub started: u64,
    /// The time of the response, and the response. `None` while the outcome is unknown.
    pub response: Option<(u64, Applied)>,
    /// Whether the request definitely failed without effect and was not retried.
    pub failed: bool,
}

/// One client read, and the state that it returned.
#[derive(Clone, Debug)]
pub struct RecordedRead {
    /// When the read was sent, in microseconds since the start of the run.
    pub started: u64,
    /// The requested consistency.
    pub consistency: Consistency,
    /// The returned revision.
    pub revision: u64,
    /// The digest of the ledger's state at the returned revision.
    pub digest: Digest,
    /// The ID of the node that served the read.
    pub node: u64,
}

/// A handle to the client history. Clones share it.
#[derive(Clone, Default)]
pub struct Recorder(Arc<Mutex<ClientHistory>>);

/// The recorded writes and reads.
#[derive(Default)]
pub struct ClientHistory {
    /// Writes, in the order they were sent.
    pub requests: Vec<RecordedRequest>,
    /// Reads, in the order they returned.
    pub reads: Vec<RecordedRead>,
    /// Requests that got two different responses.
    pub contradictions: Vec<String>,
}

impl Recorder {
    /// Locks and returns the history.
    pub fn history(&self) -> MutexGuard<'_, ClientHistory> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records a request that is about to be sent. Returns its index, for recording the response.
    pub fn record_request(
        &self,
        client: u32,
        principal: u64,
        operation: Operation,
        started: u64,
    ) -> usize {
        let mut history = self.history();
        history.requests.push(RecordedRequest {
            client,
            principal,
            operation,
            started,
            response: None,
            failed: false,
        });
        history.requests.len() - 1
    }

    /// Records a response.
    pub fn record_response(&self, index: usize, at: u64, applied: Applied) {
        self.history().requests[index].response = Some((at, applied));
    }

    /// Records that a request definitely failed without effect.
    pub fn record_failure(&self, index: usize) {
        self.history().requests[index].failed = true;
    }
}
