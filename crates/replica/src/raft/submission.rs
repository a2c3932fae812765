//! The pending commands of one call, and their share of the proposal queue.

use crate::error::ProposeError;
use crate::limits::{OVERLOADED_RETRY, QUEUE_BYTES_MAX, QUEUE_COMMANDS_MAX};
use crate::runtime::Instant;
use bytes::Bytes;
use ledger::Applied;
use std::sync::Arc;
use std::sync::atomic::{AtomicU8, AtomicUsize, Ordering};
use tokio::sync::oneshot;

/// The result of a call.
pub(crate) type Answer = Result<Vec<Applied>, ProposeError>;

/// The commands of one call. They stay together and get one response.
pub(crate) struct Submission {
    /// Each command, encoded.
    pub commands: Vec<Bytes>,
    /// Their total size in bytes.
    pub bytes: usize,
    /// Whether every command has a request id for deduplication, so that resending is safe.
    pub identified: bool,
    /// Whether another node forwarded the call. That node retains it and retries if necessary.
    pub forwarded: bool,
    /// The caller's deadline.
    pub until: Instant,
    /// Whether an earlier attempt may have been applied.
    uncertain: bool,
    stage: Stage,
    answer: oneshot::Sender<Answer>,
    _room: Room,
}

/// A call's progress, shared between the waiting caller and the task that sends it.
#[derive(Clone, Debug)]
pub(crate) struct Stage(Arc<AtomicU8>);

/// Queued; nothing has left this node.
const WAITING: u8 = 0;
/// Sent; it may already have been applied.
const UNDER_WAY: u8 = 1;
/// The caller gave up before it was sent, so it will never be sent.
const ABANDONED: u8 = 2;

impl Stage {
    /// Abandons the call. Returns true if nothing was applied and nothing will be.
    pub fn abandon(&self) -> bool {
        let change =
            self.0.compare_exchange(WAITING, ABANDONED, Ordering::AcqRel, Ordering::Acquire);
        change.is_ok()
    }
}

impl Submission {
    /// Creates a submission, its progress handle and the receiver for its response.
    pub fn new(
        room: Room,
        commands: Vec<Bytes>,
        identified: bool,
        forwarded: bool,
        until: Instant,
    ) -> (Self, Stage, oneshot::Receiver<Answer>) {
        let (answer, receiver) = oneshot::channel();
        let stage = Stage(Arc::new(AtomicU8::new(WAITING)));
        let bytes = commands.iter().map(Bytes::len).sum();
        let submission = Self {
            commands,
            bytes,
            identified,
            forwarded,
            until,
            uncertain: false,
            stage: stage.clone(),
            answer,
            _room: room,
        };
        (submission, stage, receiver)
    }

    /// Marks the call as in flight. Returns false if the caller has abandoned it.
    pub fn set_out(&self) -> bool {
        self.stage.0.fetch_max(UNDER_WAY, Ordering::AcqRel) != ABANDONED
    }

    /// Marks the call as queued again after an attempt that applied nothing, unless an earlier
    /// attempt has an unknown outcome.
    pub fn came_back(&self) {
        if !self.uncertain {
            self.stage.0.store(WAITING, Ordering::Release);
        }
    }

    /// Records that the outcome of this attempt is unknown.
    pub fn doubt(&mut self) {
        self.uncertain = true;
    }

    /// Sends the response to the caller.
    pub fn tell(self, answer: Answer) {
        // Every other error guarantees that nothing was applied.
        let unknown = answer.is_err() && self.uncertain;
        let answer = if unknown { Err(ProposeError::OutcomeUnknown) } else { answer };
        // A caller that has disconnected can retry with the same request id.
        drop(self.answer.send(answer));
    }
}

/// Capacity accounting for the commands queued on this node.
#[derive(Debug, Default)]
pub(crate) struct Waitroom {
    commands: AtomicUsize,
    bytes: AtomicUsize,
}

/// Reserved queue capacity, released on drop.
#[derive(Debug)]
pub(crate) struct Room {
    waitroom: Arc<Waitroom>,
    commands: usize,
    bytes: usize,
}

impl Waitroom {
    /// Reserves queue capacity.
    ///
    /// # Errors
    /// [`ProposeError::Overloaded`] if the queue is full.
    pub fn enter(self: &Arc<Self>, commands: usize, bytes: usize) -> Result<Room, ProposeError> {
        let relaxed = Ordering::Relaxed;
        let commands_before = self.commands.fetch_add(commands, relaxed);
        let bytes_before = self.bytes.fetch_add(bytes, relaxed);
        let room = Room { waitroom: self.clone(), commands, bytes };
        if commands_before + commands > QUEUE_COMMANDS_MAX || bytes_before + bytes > QUEUE_BYTES_MAX
        {
            return Err(ProposeError::Overloaded { retry_after: OVERLOADED_RETRY });
        }
        Ok(room)
    }

    /// Returns the number of queued commands.
    pub fn commands(&self) -> usize {
        self.commands.load(Ordering::Relaxed)
    }
}

impl Drop for Room {
    fn drop(&mut self) {
        self.waitroom.commands.fetch_sub(self.commands, Ordering::Relaxed);
        self.waitroom.bytes.fetch_sub(self.bytes, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn full_queue_rejects_until_capacity_is_released() {
        let waitroom = Arc::new(Waitroom::default());
        let most = waitroom.enter(QUEUE_COMMANDS_MAX, 1).unwrap();
        assert!(waitroom.enter(1, 1).is_err());
        drop(most);
        assert!(waitroom.enter(1, QUEUE_BYTES_MAX + 1).is_err());
        assert!(waitroom.enter(1, 1).is_ok());
        assert_eq!(waitroom.commands(), 0);
    }

    #[tokio::test]
    async fn abandon_succeeds_only_if_nothing_was_sent() {
        let waitroom = Arc::new(Waitroom::default());
        let make = || {
            let room = waitroom.enter(1, 1).unwrap();
            Submission::new(room, vec![Bytes::from_static(b"x")], true, false, Instant::now())
        };
        let (submission, stage, _answer) = make();
        assert!(stage.abandon() && !submission.set_out());
        let (submission, stage, _answer) = make();
        assert!(submission.set_out() && !stage.abandon());
        submission.came_back();
        assert!(stage.abandon());
        let (mut submission, stage, answer) = make();
        assert!(submission.set_out());
        submission.doubt();
        submission.came_back();
        assert!(!stage.abandon(), "an earlier attempt may have been applied");
        submission.tell(Err(ProposeError::Full));
        assert_eq!(answer.await, Ok(Err(ProposeError::OutcomeUnknown)));
    }
}
