//! The single task through which all of a node's commands pass. On the leader it groups and
//! timestamps them into entries. On a follower it forwards them in groups. Without a leader it
//! queues them.
//!
//! There is no batching timer: the next group fills while one is in flight, and every ready task
//! gets a chance to join a group before it is sent.

pub(crate) mod forward;
pub(crate) mod stamp;

use crate::codec;
use crate::core::Core;
use crate::error::ProposeError;
use crate::limits::{
    FORWARDS_IN_FLIGHT_MAX, GATHER_TURNS_MAX, GROUP_BESIDE_COMMANDS_MIN, GROUP_BYTES_MAX,
    GROUP_COMMANDS_MAX, GROUPS_IN_FLIGHT_MAX, RETRY_PAUSE, TICK_INTERVAL_MIN,
};
use crate::member::{Member, NodeId};
use crate::propose::forward::Returned;
use crate::propose::stamp::Stamper;
use crate::raft::config::Proposal;
use crate::raft::members;
use crate::raft::submission::Submission;
use crate::raft::waiting::Waiting;
use crate::runtime::Instant;
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::stream::{FuturesUnordered, StreamExt};
use ledger::model::Moment;
use ledger::{Act, Command};
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;

/// The proposer's channels and shared components.
pub(crate) struct Proposer {
    pub core: Core,
    pub waiting: Arc<Waiting>,
    pub incoming: mpsc::UnboundedReceiver<Submission>,
    pub back: mpsc::UnboundedReceiver<Vec<Submission>>,
}

/// The proposer's mutable state.
struct Work {
    queue: VecDeque<Submission>,
    /// The groups in flight under the current leadership. Each future yields its ticket and whether
    /// openraft accepted it.
    groups: FuturesUnordered<BoxFuture<'static, (u64, bool)>>,
    /// The groups still in flight from this node's earlier terms as leader.
    former: FuturesUnordered<BoxFuture<'static, (u64, bool)>>,
    forwards: FuturesUnordered<BoxFuture<'static, Returned>>,
    /// The term in which this node leads, and its timestamper for that term.
    stamper: Option<(u64, Stamper)>,
    /// The earliest time at which commands are forwarded again.
    pause: Instant,
    /// The earliest time at which the next tick may be proposed.
    next_tick: Instant,
}

/// This node's current role in handling commands.
enum Role {
    /// This node leads and has applied an entry of its term. Holds the term and the voters.
    Leader(u64, Vec<NodeId>),
    /// Another node leads.
    Follower(Member),
    /// There is no known leader.
    Nobody,
}

/// The interval at which a blocked proposer checks again, because clock samples or a member's
/// address may have arrived.
const LOOK_AROUND: Duration = Duration::from_millis(20);

impl Proposer {
    /// Runs until the node stops and every queued command has a response.
    pub async fn run(mut self) {
        let mut work = Work::new(Instant::now());
        let mut positions = self.core.published.positions();
        loop {
            self.gather(&mut work).await;
            let role = self.role();
            self.pump(&role, &mut work).await;
            let wake = self.wake(&role, &work);
            tokio::select! {
                biased;
                Some((ticket, taken)) = work.groups.next(), if !work.groups.is_empty() => {
                    if !taken {
                        self.waiting.withdrawn(ticket);
                    }
                }
                Some((ticket, taken)) = work.former.next(), if !work.former.is_empty() => {
                    if !taken {
                        self.waiting.withdrawn(ticket);
                    }
                }
                Some(returned) = work.forwards.next(), if !work.forwards.is_empty() => {
                    let again = returned.tell();
                    work.put_back(again);
                }
                Some(group) = self.back.recv() => work.put_back(group),
                submission = self.incoming.recv() => match submission {
                    Some(submission) => work.queue.push_back(submission),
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
            self.take_in(&mut work);
            self.core.gate.set_idle(work.is_idle());
        }
    }

    fn take_in(&mut self, work: &mut Work) {
        while let Ok(submission) = self.incoming.try_recv() {
            work.queue.push_back(submission);
        }
    }

    /// Yields before sending a first group, so that ready tasks on this thread can submit their
    /// commands. A call that just misses it would wait for that whole group, and the next would be
    /// as small.
    async fn gather(&mut self, work: &mut Work) {
        let mut waiting = 0;
        for _ in 0..GATHER_TURNS_MAX {
            if !work.groups.is_empty() || work.queue.len() == waiting {
                break;
            }
            waiting = work.queue.len();
            tokio::task::yield_now().await;
            self.take_in(work);
        }
    }

    fn role(&self) -> Role {
        let metrics = self.core.metrics.borrow();
        let Some(leader) = metrics.current_leader else {
            return Role::Nobody;
        };
        if leader != self.core.node.0 {
            return match members::member(&metrics, leader) {
                Some(member) => Role::Follower(member),
                None => Role::Nobody,
            };
        }
        let begun = self.core.published.position().term == metrics.current_term;
        if metrics.state.is_leader() && begun {
            Role::Leader(metrics.current_term, members::voters(&metrics))
        } else {
            Role::Nobody
        }
    }

    /// Proposes or forwards as many groups as possible.
    async fn pump(&self, role: &Role, work: &mut Work) {
        match role {
            Role::Leader(term, voters) if !self.core.gate.is_handing_over() => {
                if work.stamper.is_none_or(|(leading, _)| leading != *term) {
                    work.stop_leading();
                    // The ledger has applied all earlier terms by now, so its timestamp is the
                    // log's latest.
                    let last = self.core.published.position().moment;
                    let stamper = Stamper::begin(last, &self.core.clocks, voters);
                    work.stamper = stamper.map(|stamper| (*term, stamper));
                }
                while work.may_lead_another() && self.lead(voters, work).await {}
            }
            Role::Leader(..) => work.send_forwarded_back(),
            Role::Follower(leader) => {
                work.stop_leading();
                while work.forwards.len() < FORWARDS_IN_FLIGHT_MAX && work.pause <= Instant::now() {
                    let group = work.group();
                    if group.is_empty() {
                        break;
                    }
                    let forward = forward::forward(self.core.clone(), leader.clone(), group);
                    work.forwards.push(Box::pin(forward));
                }
            }
            Role::Nobody => work.stop_leading(),
        }
    }

    /// Proposes one group, or a tick if a timer is due. Returns false if there is nothing to
    /// propose.
    async fn lead(&self, voters: &[NodeId], work: &mut Work) -> bool {
        let Some((term, mut stamper)) = work.stamper else {
            return false;
        };
        let moment = stamper.stamp(&self.core.clocks, voters);
        let group = work.group();
        let commands: Vec<Bytes> = if group.is_empty() {
            if !self.is_due(moment) || work.next_tick > Instant::now() || !work.groups.is_empty() {
                return false;
            }
            vec![codec::encode_command(&Command::natural(Act::Tick))]
        } else {
            group.iter().flat_map(|submission| submission.commands.iter().cloned()).collect()
        };
        work.next_tick = Instant::now() + TICK_INTERVAL_MIN;
        work.stamper = Some((term, stamper));
        let entry = codec::assemble_entry(moment, &commands);
        let ticket = self.waiting.ticket(group);
        let proposed = self.core.raft.client_write_ff(Proposal { entry, ticket, term }).await;
        work.groups.push(match proposed {
            Ok(written) => Box::pin(async move {
                // The state machine responds to callers when it applies the entry. An error means
                // that openraft rejected the group, or removed it from the log.
                (ticket, !matches!(written.await, Ok(Err(_))))
            }),
            // Raft has stopped, and this node is stopping. Retrying without a delay would spin.
            Err(_) => Box::pin(async move {
                tokio::time::sleep(RETRY_PAUSE).await;
                (ticket, false)
            }),
        });
        true
    }

    fn is_due(&self, now: Moment) -> bool {
        self.core.published.position().due.is_some_and(|due| due <= now)
    }

    /// Returns when to wake up if nothing else happens.
    fn wake(&self, role: &Role, work: &Work) -> Instant {
        let now = Instant::now();
        match role {
            Role::Leader(..) if work.stamper.is_none() => now + LOOK_AROUND,
            Role::Leader(..) if work.groups.is_empty() => {
                let due = self.core.published.position().due;
                let far = now + Duration::from_secs(60);
                due.map_or(far, |due| {
                    let wait = due.micros().saturating_sub(self.core.clocks.own().micros());
                    let wake = now + Duration::from_micros(wait).min(Duration::from_secs(60));
                    wake.max(work.next_tick).max(now + Duration::from_millis(1))
                })
            }
            Role::Leader(..) => now + Duration::from_secs(60),
            _ if work.queue.is_empty() => now + Duration::from_secs(60),
            _ => (now + LOOK_AROUND).max(work.pause.min(now + RETRY_PAUSE)),
        }
    }
}

impl Work {
    fn new(now: Instant) -> Self {
        Self {
            queue: VecDeque::new(),
            groups: FuturesUnordered::new(),
            former: FuturesUnordered::new(),
            forwards: FuturesUnordered::new(),
            stamper: None,
            pause: now,
            next_tick: now,
        }
    }

    /// Returns whether a group may be proposed now. The first always may. A concurrent one must be
    /// large, because each costs every node a write and a sync regardless of its size.
    fn may_lead_another(&self) -> bool {
        let mut commands = 0;
        let mut is_large = || {
            self.queue.iter().any(|waiting| {
                commands += waiting.commands.len();
                commands >= GROUP_BESIDE_COMMANDS_MIN
            })
        };
        self.groups.is_empty() || (self.groups.len() < GROUPS_IN_FLIGHT_MAX && is_large())
    }

    /// Takes the next group from the queue: as many calls as fit, in order, and at least one.
    fn group(&mut self) -> Vec<Submission> {
        let now = Instant::now();
        let (mut commands, mut bytes) = (0, 0);
        let mut group: Vec<Submission> = Vec::new();
        while let Some(next) = self.queue.front() {
            let fits = commands + next.commands.len() <= GROUP_COMMANDS_MAX
                && bytes + next.bytes <= GROUP_BYTES_MAX;
            if !fits && !group.is_empty() {
                break;
            }
            let Some(next) = self.queue.pop_front() else {
                break;
            };
            if next.until <= now {
                // The deadline has passed. Otherwise a submission with an unknown outcome could be
                // retried forever.
                next.tell(Err(ProposeError::NotReady));
            } else if next.set_out() {
                // A caller that gave up meanwhile got an error that promises that nothing was
                // applied, so its commands are skipped.
                commands += next.commands.len();
                bytes += next.bytes;
                group.push(next);
            }
        }
        group
    }

    fn put_back(&mut self, group: Vec<Submission>) {
        if !group.is_empty() {
            self.pause = Instant::now() + RETRY_PAUSE;
        }
        for submission in group.into_iter().rev() {
            self.queue.push_front(submission);
        }
    }

    /// Ends this node's leadership. Its groups in flight are resolved when their log positions are
    /// applied or overwritten.
    fn stop_leading(&mut self) {
        if self.stamper.take().is_some() {
            self.former.extend(std::mem::take(&mut self.groups));
        }
        self.send_forwarded_back();
    }

    /// Returns forwarded commands to their senders, which know better where to retry.
    fn send_forwarded_back(&mut self) {
        if self.queue.iter().any(|submission| submission.forwarded) {
            let (back, own): (VecDeque<_>, VecDeque<_>) =
                std::mem::take(&mut self.queue).into_iter().partition(|s| s.forwarded);
            self.queue = own;
            for submission in back {
                submission.tell(Err(ProposeError::NotReady));
            }
        }
    }

    fn is_idle(&self) -> bool {
        self.queue.is_empty() && self.groups.is_empty() && self.forwards.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::submission::{Submission, Waitroom};

    #[tokio::test]
    async fn expired_submission_is_not_sent_again() {
        let waitroom = Arc::new(Waitroom::default());
        let now = Instant::now();
        let make = |until| {
            let room = waitroom.enter(1, 1).unwrap();
            Submission::new(room, vec![Bytes::from_static(b"x")], true, false, until)
        };
        let (mut doubtful, _stage, answer) = make(now);
        assert!(doubtful.set_out());
        doubtful.doubt();
        let (waits, ..) = make(now + Duration::from_secs(60));
        let mut work = Work::new(now);
        work.put_back(vec![doubtful, waits]);
        assert_eq!(work.group().len(), 1);
        assert_eq!(answer.await, Ok(Err(ProposeError::OutcomeUnknown)));
        assert!(work.queue.is_empty());
    }
}
