//! The history of client requests and responses: everything that is visible from outside.

use ledger::{Act, Applied, Digest};
use replica::Consistency;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// One client request, however many times it was sent.
#[derive(Clone, Debug)]
pub struct Asked {
    /// The client's number.
    pub client: u32,
    /// The author's principal. Each request for a place has its own.
    pub principal: u64,
    /// The requested operation.
    pub act: Act,
    /// When it was first sent, in microseconds.
    pub begun: u64,
    /// The time of the response, and the response. `None` while the outcome is unknown.
    pub answer: Option<(u64, Applied)>,
    /// Whether the request definitely failed without effect and was not retried.
    pub denied: bool,
}

/// One read.
#[derive(Clone, Debug)]
pub struct Seen {
    /// When it was sent, in microseconds.
    pub begun: u64,
    /// The requested consistency.
    pub want: Consistency,
    /// The returned revision.
    pub revision: u64,
    /// The state digest at that revision.
    pub digest: Digest,
    /// The node that served it.
    pub node: u64,
}

/// A handle to the client history. Clones share it.
#[derive(Clone, Default)]
pub struct Record(Arc<Mutex<Notes>>);

/// The recorded writes and reads.
#[derive(Default)]
pub struct Notes {
    /// Writes, in the order they were sent.
    pub asked: Vec<Asked>,
    /// Reads, in the order they returned.
    pub seen: Vec<Seen>,
    /// Requests that got two different responses.
    pub contradicted: Vec<String>,
}

impl Record {
    /// Locks and returns the history.
    pub fn notes(&self) -> MutexGuard<'_, Notes> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records a request that is about to be sent. Returns its index, for recording the response.
    pub fn ask(&self, client: u32, principal: u64, act: Act, begun: u64) -> usize {
        let mut notes = self.notes();
        notes.asked.push(Asked { client, principal, act, begun, answer: None, denied: false });
        notes.asked.len() - 1
    }

    /// Records a response.
    pub fn told(&self, number: usize, at: u64, applied: Applied) {
        self.notes().asked[number].answer = Some((at, applied));
    }

    /// Records that a request definitely failed without effect.
    pub fn denied(&self, number: usize) {
        self.notes().asked[number].denied = true;
    }
}
