//! The commands of one `propose` call while they wait for an outcome, and the queue capacity
//! reserved for them.

use crate::error::ProposeError;
use crate::limits::{
    OVERLOAD_RETRY_DELAY, QUEUE_BYTES_MAX, QUEUE_COMMANDS_MAX, URGENT_RESERVE_DIVISOR,
};
use crate::runtime::Instant;
use bytes::Bytes;
use ledger::Applied;
use std::sync::Arc;
use std::sync::atomic::{AtomicU8, AtomicUsize, Ordering};
use tokio::sync::oneshot;

/// The result of a call.
pub(crate) type SubmissionResult = Result<Vec<Applied>, ProposeError>;

/// The order in which waiting calls are proposed. Calls of one priority keep their order, so all
/// messages of a stream must use the same priority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Priority {
    /// Emergencies and bed reports, which are proposed first.
    Urgent,
    /// All other commands.
    Normal,
}

impl Priority {
    pub(crate) const fn urgent_if(is_urgent: bool) -> Self {
        if is_urgent { Self::Urgent } else { Self::Normal }
    }
}

/// The commands of one call. They stay together and get one response.
pub(crate) struct Submission {
    /// Each command, encoded.
    pub commands: Vec<Bytes>,
    /// The total size of the encoded commands, in bytes.
    pub bytes: usize,
    /// Whether every command has a request id for deduplication, so that resending is safe.
    pub idempotent: bool,
    /// Whether another node forwarded the call. If so, that node keeps a copy of the commands and
    /// retries them if necessary.
    pub forwarded: bool,
    /// The caller's deadline.
    pub deadline: Instant,
    /// Whether an earlier attempt may have been applied.
    may_be_applied: bool,
    stage: SubmissionStage,
    response: oneshot::Sender<SubmissionResult>,
    permit: QueuePermit,
}

/// A call's progress, shared between the waiting caller and the task that sends it.
#[derive(Clone, Debug)]
pub(crate) struct SubmissionStage(Arc<AtomicU8>);

/// The call is queued, and its commands have not left this node.
const QUEUED: u8 = 0;
/// The call's commands were sent, and may already have been applied.
const IN_FLIGHT: u8 = 1;
/// The caller gave up before the commands were sent, so they will never be sent.
const ABANDONED: u8 = 2;

impl SubmissionStage {
    /// Abandons the call. Returns true if nothing was applied and nothing will be.
    pub fn abandon(&self) -> bool {
        let change =
            self.0.compare_exchange(QUEUED, ABANDONED, Ordering::AcqRel, Ordering::Acquire);
        change.is_ok()
    }
}

impl Submission {
    /// Creates a submission, its progress handle and the receiver for its response.
    pub fn new(
        permit: QueuePermit,
        commands: Vec<Bytes>,
        idempotent: bool,
        forwarded: bool,
        deadline: Instant,
    ) -> (Self, SubmissionStage, oneshot::Receiver<SubmissionResult>) {
        let (response, receiver) = oneshot::channel();
        let stage = SubmissionStage(Arc::new(AtomicU8::new(QUEUED)));
        let bytes = commands.iter().map(Bytes::len).sum();
        let submission = Self {
            commands,
            bytes,
            idempotent,
            forwarded,
            deadline,
            may_be_applied: false,
            stage: stage.clone(),
            response,
            permit,
        };
        (submission, stage, receiver)
    }

    pub const fn priority(&self) -> Priority {
        self.permit.priority
    }

    /// Marks the call as in flight. Returns false if the caller has abandoned it.
    pub fn mark_in_flight(&self) -> bool {
        self.stage.0.fetch_max(IN_FLIGHT, Ordering::AcqRel) != ABANDONED
    }

    /// Marks the call as queued again after an attempt that applied nothing. Does nothing if an
    /// earlier attempt may have been applied.
    pub fn mark_queued(&self) {
        if !self.may_be_applied {
            self.stage.0.store(QUEUED, Ordering::Release);
        }
    }

    /// Records that the outcome of this attempt is unknown.
    pub fn mark_uncertain(&mut self) {
        self.may_be_applied = true;
    }

    /// Sends the response to the caller.
    pub fn respond(self, response: SubmissionResult) {
        // If an earlier attempt may have been applied, replace any error with `OutcomeUnknown`,
        // because every other error promises that nothing was applied.
        let unknown = response.is_err() && self.may_be_applied;
        let response = if unknown { Err(ProposeError::OutcomeUnknown) } else { response };
        // Ignore a send error. It means that the caller has disconnected, and the caller can retry
        // with the same request ID.
        drop(self.response.send(response));
    }
}

/// Capacity accounting for the commands queued on this node.
#[derive(Debug, Default)]
pub(crate) struct ProposalQueue {
    commands: AtomicUsize,
    bytes: AtomicUsize,
}

/// Reserved queue capacity, released on drop.
#[derive(Debug)]
pub(crate) struct QueuePermit {
    queue: Arc<ProposalQueue>,
    commands: usize,
    bytes: usize,
    priority: Priority,
}

impl ProposalQueue {
    /// Reserves queue capacity.
    ///
    /// # Errors
    /// [`ProposeError::Overloaded`] if the queue is full.
    pub fn reserve(
        self: &Arc<Self>,
        commands: usize,
        bytes: usize,
        priority: Priority,
    ) -> Result<QueuePermit, ProposeError> {
        let relaxed = Ordering::Relaxed;
        let commands_before = self.commands.fetch_add(commands, relaxed);
        let bytes_before = self.bytes.fetch_add(bytes, relaxed);
        let permit = QueuePermit { queue: self.clone(), commands, bytes, priority };
        let limit = |max: usize| match priority {
            Priority::Urgent => max + max / URGENT_RESERVE_DIVISOR,
            Priority::Normal => max,
        };
        if commands_before + commands > limit(QUEUE_COMMANDS_MAX)
            || bytes_before + bytes > limit(QUEUE_BYTES_MAX)
        {
            return Err(ProposeError::Overloaded { retry_after: OVERLOAD_RETRY_DELAY });
        }
        Ok(permit)
    }

    /// Returns the number of queued commands.
    pub fn commands(&self) -> usize {
        self.commands.load(Ordering::Relaxed)
    }
}

impl Drop for QueuePermit {
    fn drop(&mut self) {
        self.queue.commands.fetch_sub(self.commands, Ordering::Relaxed);
        self.queue.bytes.fetch_sub(self.bytes, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn full_queue_rejects_until_capacity_is_released() {
        let queue = Arc::new(ProposalQueue::default());
        let all_commands = queue.reserve(QUEUE_COMMANDS_MAX, 1, Priority::Normal).unwrap();
        assert!(queue.reserve(1, 1, Priority::Normal).is_err());
        let reserve = QUEUE_COMMANDS_MAX / URGENT_RESERVE_DIVISOR;
        assert!(queue.reserve(reserve, 1, Priority::Urgent).is_ok());
        assert!(queue.reserve(reserve + 1, 1, Priority::Urgent).is_err());
        drop(all_commands);
        assert!(queue.reserve(1, QUEUE_BYTES_MAX + 1, Priority::Normal).is_err());
        assert!(queue.reserve(1, 1, Priority::Normal).is_ok());
        assert_eq!(queue.commands(), 0);
    }

    #[tokio::test]
    async fn abandon_succeeds_only_if_nothing_was_sent() {
        let queue = Arc::new(ProposalQueue::default());
        let make = || {
            let permit = queue.reserve(1, 1, Priority::Normal).unwrap();
            Submission::new(permit, vec![Bytes::from_static(b"x")], true, false, Instant::now())
        };
        let (submission, stage, _response) = make();
        assert!(stage.abandon() && !submission.mark_in_flight());
        let (submission, stage, _response) = make();
        assert!(submission.mark_in_flight() && !stage.abandon());
        submission.mark_queued();
        assert!(stage.abandon());
        let (mut submission, stage, response) = make();
        assert!(submission.mark_in_flight());
        submission.mark_uncertain();
        submission.mark_queued();
        assert!(!stage.abandon(), "an earlier attempt may have been applied");
        submission.respond(Err(ProposeError::DiskFull));
        assert_eq!(response.await, Ok(Err(ProposeError::OutcomeUnknown)));
    }
}
