//! The single task through which all of a node's commands pass. On the leader it groups and
//! timestamps them into entries. On a follower it forwards them in groups. Without a leader it
//! queues them.
//!
//! The next group fills while one is in flight, and every ready task gets a chance to join a group
//! before it is sent. A small group may also wait briefly for more commands; see [`pacer`].

pub(crate) mod forward;
mod pacer;
mod queue;

use crate::codec;
use crate::core::Core;
use crate::error::ProposeError;
use crate::limits::{
    BATCHING_YIELDS_MAX, FORWARDS_IN_FLIGHT_MAX, GROUPS_IN_FLIGHT_MAX, IDLE_TICK_INTERVAL,
    PACER_COMMANDS_ENOUGH, PIPELINED_GROUP_COMMANDS_MIN, RETRY_DELAY, TICK_INTERVAL_MIN,
};
use crate::member::Member;
use crate::propose::forward::ForwardResult;
use crate::propose::pacer::Pacer;
use crate::propose::queue::SubmissionQueue;
use crate::raft::config::Proposal;
use crate::raft::members;
use crate::raft::pending::PendingProposals;
use crate::raft::submission::Submission;
use crate::runtime::Instant;
use crate::time::TimeReading;
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::stream::{FuturesUnordered, StreamExt};
use ledger::model::Moment;
use ledger::{Command, Operation};
use openraft::errors::ClientWriteError;
use openraft::impls::ProgressResponder;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;

/// The proposer's channels and shared components.
pub(crate) struct Proposer {
    pub core: Core,
    pub pending_proposals: Arc<PendingProposals>,
    pub incoming: mpsc::UnboundedReceiver<Submission>,
    pub requeued: mpsc::UnboundedReceiver<Vec<Submission>>,
}

/// The proposer's mutable state.
struct ProposerState {
    queue: SubmissionQueue,
    pacer: Pacer,
    /// The groups of commands in flight in this node's current term as leader. Each future yields
    /// the group's ticket (its ID in `PendingProposals`) and whether openraft accepted the group.
    groups_in_flight: FuturesUnordered<BoxFuture<'static, (u64, bool)>>,
    /// The groups still in flight from this node's earlier terms as leader.
    previous_groups: FuturesUnordered<BoxFuture<'static, (u64, bool)>>,
    forwards_in_flight: FuturesUnordered<BoxFuture<'static, ForwardResult>>,
    leadership: Option<Leadership>,
    /// The earliest time at which a group is proposed after openraft has rejected one. It rejects
    /// every group while this leader has not heard from a quorum within its lease.
    propose_at: Instant,
    /// The earliest time at which commands are forwarded again.
    retry_at: Instant,
    /// The earliest time at which the next tick (a command that only fires due timers) may be
    /// proposed.
    next_tick: Instant,
}

/// A term in which this node leads.
#[derive(Clone, Copy)]
struct Leadership {
    term: u64,
    /// The latest timestamp in the log. No new entry may have an earlier one.
    last: Moment,
}

/// This node's current role in handling commands.
enum Role {
    /// This node leads and has applied an entry of its term. Holds the term.
    Leader(u64),
    /// Another node leads.
    Follower(Member),
    /// There is no known leader.
    NoLeader,
}

/// The interval at which a blocked proposer checks again, because clock samples or a member's
/// address may have arrived.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The longest that a leader sleeps until a timer, because the cluster's time may step meanwhile.
const TIMER_CHECK_INTERVAL: Duration = Duration::from_secs(1);

impl Proposer {
    /// Runs until the node stops and every queued command has a response.
    pub async fn run(mut self) {
        let mut state = ProposerState::new(Instant::now());
        let mut positions = self.core.published.subscribe();
        loop {
            self.yield_for_batching(&mut state).await;
            let role = self.role();
            self.dispatch(&role, &mut state).await;
            let wake = self.next_wakeup(&role, &state);
            tokio::select! {
                biased;
                Some((ticket, accepted)) = state.groups_in_flight.next(),
                    if !state.groups_in_flight.is_empty() => {
                    state.pacer.on_applied(state.queue.count_commands(PACER_COMMANDS_ENOUGH));
                    if !accepted {
                        state.propose_at = Instant::now() + RETRY_DELAY;
                        self.pending_proposals.withdraw(ticket);
                    }
                }
                Some((ticket, accepted)) = state.previous_groups.next(),
                    if !state.previous_groups.is_empty() =>
                {
                    if !accepted {
                        self.pending_proposals.withdraw(ticket);
                    }
                }
                Some(result) = state.forwards_in_flight.next(),
                    if !state.forwards_in_flight.is_empty() => {
                    let retry = result.respond();
                    state.requeue(retry);
                }
                Some(group) = self.requeued.recv() => state.requeue(group),
                submission = self.incoming.recv() => match submission {
                    Some(submission) => state.queue.push_back(submission),
                    None => break,
                },
                changed = self.core.metrics.changed() => if changed.is_err() {
                    break;
                },
                changed = positions.changed() => if changed.is_err() {
                    break;
                },
                () = tokio::time::sleep_until(wake) => {}
            }
            self.drain_incoming(&mut state);
            self.core.gate.set_idle(state.is_idle());
        }
    }

    fn drain_incoming(&mut self, state: &mut ProposerState) {
        while let Ok(submission) = self.incoming.try_recv() {
            state.queue.push_back(submission);
        }
    }

    /// If no group of commands is in flight, yields before the next group is sent, so that ready
    /// tasks on this thread can add their commands to it. Otherwise a call that just missed the
    /// group would have to wait until the group is committed, and the following group would be just
    /// as small.
    async fn yield_for_batching(&mut self, state: &mut ProposerState) {
        let mut waiting = 0;
        for _ in 0..BATCHING_YIELDS_MAX {
            if !state.groups_in_flight.is_empty() || state.queue.len() == waiting {
                break;
            }
            waiting = state.queue.len();
            tokio::task::yield_now().await;
            self.drain_incoming(state);
        }
    }

    fn role(&self) -> Role {
        let metrics = self.core.metrics.borrow();
        let Some(leader) = self.core.leader(&metrics) else {
            return Role::NoLeader;
        };
        if leader != self.core.node.0 {
            return match members::member(&metrics, leader) {
                Some(member) => Role::Follower(member),
                None => Role::NoLeader,
            };
        }
        let term_started = self.core.published.position().term == metrics.current_term;
        if metrics.state.is_leader() && term_started {
            Role::Leader(metrics.current_term)
        } else {
            Role::NoLeader
        }
    }

    /// Proposes or forwards as many groups of queued commands as possible.
    async fn dispatch(&self, role: &Role, state: &mut ProposerState) {
        match role {
            Role::Leader(term) if !self.core.gate.is_transferring_leadership() => {
                if state.leadership.is_none_or(|leadership| leadership.term != *term) {
                    state.stop_leading();
                    // By now the ledger has applied the entries of all earlier terms, so the
                    // ledger's timestamp is the latest in the log.
                    let last = self.core.published.position().moment;
                    state.leadership = Some(Leadership { term: *term, last });
                }
                while state.may_propose() && self.propose_group(state).await {}
            }
            Role::Leader(..) => state.queue.reject_forwarded(),
            Role::Follower(leader) => {
                state.stop_leading();
                // The leader would also reject the reads that are forwarded together with a change.
                // A follower that is behind leaves it to the leader: it may lack the confirmation.
                let term = self.core.metrics.borrow().current_term;
                if self.core.published.position().term == term {
                    self.reject_changes_if_unconfirmed(&self.core.time.read(), &mut state.queue);
                }
                while state.may_forward() {
                    let group = state.queue.next_forward();
                    if group.is_empty() {
                        break;
                    }
                    let forward = forward::forward(self.core.clone(), leader.clone(), group);
                    state.forwards_in_flight.push(Box::pin(forward));
                }
            }
            Role::NoLeader => state.stop_leading(),
        }
    }

    /// Proposes one group of queued commands, or a tick (a command that only fires timers) if a
    /// timer is due or the log has long been idle. Returns false if there is nothing to propose.
    async fn propose_group(&self, state: &mut ProposerState) -> bool {
        let Some(Leadership { term, last }) = state.leadership else {
            return false;
        };
        let time = self.core.time.read();
        self.reject_changes_if_unconfirmed(&time, &mut state.queue);
        let Some(now) = self.core.time.timestamp(&time) else { return false };
        let moment = now.max(last);
        let group = state.queue.next_entry();
        let commands: Vec<Bytes> = if group.is_empty() {
            let is_long_idle = state.next_tick + IDLE_TICK_INTERVAL <= Instant::now();
            if !(self.is_timer_due(moment) || is_long_idle)
                || state.next_tick > Instant::now()
                || !state.groups_in_flight.is_empty()
            {
                return false;
            }
            vec![codec::encode_command(&Command::without_request_id(Operation::Tick))]
        } else {
            group.iter().flat_map(|submission| submission.commands.iter().cloned()).collect()
        };
        state.next_tick = Instant::now() + TICK_INTERVAL_MIN;
        state.leadership = Some(Leadership { term, last: moment });
        state.pacer.on_proposed(commands.len(), Instant::now());
        let entry = codec::assemble_entry(moment, &commands);
        let ticket = self.pending_proposals.register(group);
        let (responder, written) = ProgressResponder::complete_only();
        let proposal = Proposal { entry, ticket, term };
        let proposed = self.core.raft.client_write_ff(proposal, Some(responder)).await;
        state.groups_in_flight.push(match proposed {
            // Only a group that never entered the log is certainly not applied. For any other,
            // `PendingProposals` learns the outcome from the log or the state machine.
            Ok(()) => Box::pin(async move {
                let result = written.await;
                (ticket, !matches!(result, Ok(Err(ClientWriteError::ForwardToLeader(_)))))
            }),
            // Raft has stopped, and this node is stopping. Retrying without a delay would spin.
            Err(_) => Box::pin(async move {
                tokio::time::sleep(RETRY_DELAY).await;
                (ticket, false)
            }),
        });
        true
    }

    /// While the time is unconfirmed, leaves only the commands that journal a read in the queue.
    fn reject_changes_if_unconfirmed(&self, time: &TimeReading, queue: &mut SubmissionQueue) {
        let Some(wall) = time.unconfirmed() else { return };
        let view = self.core.published.view();
        let is_read = |bytes: &Bytes| {
            codec::decode_command(bytes)
                .is_ok_and(|command| view.is_read_permitted_at(&command, wall))
        };
        queue.reject(&ProposeError::TimeUnconfirmed, |call| !call.commands.iter().all(is_read));
    }

    fn is_timer_due(&self, now: Moment) -> bool {
        self.core.published.position().next_timer_due.is_some_and(|due| due <= now)
    }

    /// Returns when to wake up if nothing else happens.
    fn next_wakeup(&self, role: &Role, state: &ProposerState) -> Instant {
        let now = Instant::now();
        match role {
            Role::Leader(..) if state.leadership.is_none() => now + POLL_INTERVAL,
            Role::Leader(..) if now < state.propose_at => state.propose_at,
            // Wait at least a millisecond, because a leadership transfer may block the commands.
            Role::Leader(..) if let Some(deadline) = state.paced_until() => {
                deadline.max(now + Duration::from_millis(1))
            }
            Role::Leader(..) if state.groups_in_flight.is_empty() => {
                let reading = self.core.time.read();
                let Some(time) = self.core.time.timestamp(&reading) else {
                    return now + POLL_INTERVAL;
                };
                let due = self.core.published.position().next_timer_due.unwrap_or(Moment::MAX);
                let wait = Duration::from_micros(due.micros().saturating_sub(time.micros()));
                let wake = now + wait.clamp(Duration::from_millis(1), TIMER_CHECK_INTERVAL);
                wake.max(state.next_tick)
            }
            Role::Leader(..) => now + Duration::from_secs(60),
            _ if state.queue.is_empty() => now + Duration::from_secs(60),
            _ => (now + POLL_INTERVAL).max(state.retry_at.min(now + RETRY_DELAY)),
        }
    }
}

impl ProposerState {
    fn new(now: Instant) -> Self {
        Self {
            queue: SubmissionQueue::default(),
            pacer: Pacer::new(now),
            groups_in_flight: FuturesUnordered::new(),
            previous_groups: FuturesUnordered::new(),
            forwards_in_flight: FuturesUnordered::new(),
            leadership: None,
            propose_at: now,
            retry_at: now,
            next_tick: now,
        }
    }

    /// Returns whether a group of commands may be proposed now. Each group costs every node a
    /// write and a sync regardless of its size. So while a group is in flight, the next must be
    /// large, and otherwise the pacer may delay it. Urgent commands are never paced.
    fn may_propose(&self) -> bool {
        if Instant::now() < self.propose_at {
            return false;
        }
        if !self.groups_in_flight.is_empty() {
            let large = PIPELINED_GROUP_COMMANDS_MIN;
            return self.groups_in_flight.len() < GROUPS_IN_FLIGHT_MAX
                && self.queue.count_commands(large) == large;
        }
        self.paced_until().is_none_or(|deadline| deadline <= Instant::now())
    }

    /// Returns the time until which the queued commands wait for more, if they are too few.
    fn paced_until(&self) -> Option<Instant> {
        let is_paced = self.groups_in_flight.is_empty() && !self.queue.has_urgent();
        let queued = self.queue.count_commands(PACER_COMMANDS_ENOUGH);
        if is_paced { self.pacer.wait_until(queued) } else { None }
    }

    /// Returns whether a group of commands may be forwarded now. Urgent commands have a higher
    /// limit, because the groups in flight may be waiting in the leader's queue.
    fn may_forward(&self) -> bool {
        let limit = FORWARDS_IN_FLIGHT_MAX * if self.queue.has_urgent() { 2 } else { 1 };
        self.forwards_in_flight.len() < limit && self.retry_at <= Instant::now()
    }

    fn requeue(&mut self, group: Vec<Submission>) {
        if !group.is_empty() {
            self.retry_at = Instant::now() + RETRY_DELAY;
        }
        self.queue.requeue(group);
    }

    /// Clears the proposer's leader state. Groups of commands still in flight get their result when
    /// their log positions are applied or overwritten.
    fn stop_leading(&mut self) {
        if self.leadership.take().is_some() {
            self.previous_groups.extend(std::mem::take(&mut self.groups_in_flight));
        }
        self.queue.reject_forwarded();
    }

    fn is_idle(&self) -> bool {
        self.queue.is_empty()
            && self.groups_in_flight.is_empty()
            && self.forwards_in_flight.is_empty()
    }
}
