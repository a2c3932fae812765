//! Sends entries to one peer.
//!
//! If a peer does not respond within one heartbeat interval, openraft gives up and resends
//! everything. For a peer that is busy with several megabytes, that doubles the load and delays it
//! further. So this module keeps a request in flight, whether or not openraft still waits for it,
//! and uses its response to answer the retry.

use crate::limits::APPEND_BYTES_PER_SECOND_MIN;
use crate::member::Member;
use crate::peers::Peers;
use crate::peers::clocks::MemberClocks;
use crate::raft::config::{Entry, LogId, RaftTypes, Vote};
use crate::raft::messages::{AppendMessage, AppendResponseMessage};
use crate::runtime::Instant;
use crate::runtime::dependencies::{PeerCall, Unreachable};
use ledger::model::Moment;
use openraft::EntryPayload;
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::oneshot;

/// How long the leader delays telling a peer a new commit index, in the hope of sending it together
/// with new entries. This is about the time that one group of commands takes to commit.
const COMMIT_NOTIFY_DELAY: Duration = Duration::from_millis(5);

/// The stream of entries and heartbeats to one peer.
pub(crate) struct AppendStream {
    peers: Peers,
    clocks: Arc<MemberClocks>,
    heartbeat: Duration,
    to: Member,
    /// The leader's vote, from openraft's last request.
    vote: Option<Vote>,
    in_flight: Option<InFlightAppend>,
    /// The last entry that the peer is known to have, and when it last confirmed that.
    matched: Option<(LogId, Instant)>,
    /// The highest entry that the peer has ever acknowledged.
    acknowledged: Option<LogId>,
    /// The highest commit index sent to the peer.
    commit_sent: Option<LogId>,
    /// The send times of the last two requests with entries.
    sent_at: [Option<Instant>; 2],
    /// The number of appends sent so far. A delayed commit notification is dropped if this count
    /// changes while it waits, because the newer append carries the commit index.
    appends_sent: Arc<AtomicU64>,
}

/// A request that the peer has not responded to yet.
pub(crate) struct InFlightAppend {
    /// The ID of the log entry that precedes the request's entries.
    previous: Option<LogId>,
    /// The peer's last entry if the request succeeds.
    last: Option<LogId>,
    /// Whether openraft has asked for these entries to be sent yet. False if
    /// [`AppendStream::send_early`] sent them first.
    requested_by_raft: bool,
    response: oneshot::Receiver<TimedResponse>,
}

/// A peer's response and its arrival time.
type TimedResponse = Result<(AppendResponseMessage, Instant), Unreachable>;

impl AppendStream {
    /// Creates an idle stream to a peer.
    pub fn new(peers: Peers, clocks: Arc<MemberClocks>, heartbeat: Duration, to: Member) -> Self {
        let vote = None;
        let in_flight = None;
        let matched = None;
        let acknowledged = None;
        let commit_sent = None;
        let sent_at = [None; 2];
        let appends_sent = Arc::default();
        Self {
            peers,
            clocks,
            heartbeat,
            to,
            vote,
            in_flight,
            matched,
            acknowledged,
            commit_sent,
            sent_at,
            appends_sent,
        }
    }

    /// Sends the leader's new entries before openraft asks for them to be sent, if the peer has all
    /// earlier entries and no request is in flight.
    pub fn send_early(&mut self, entries: &[Entry], committed: Option<LogId>) {
        let (Some(vote), Some((last, _)), Some(first)) = (self.vote, self.matched, entries.first())
        else {
            return;
        };
        let of_this_term = first.log_id.leader_id.term == vote.leader_id().term;
        if of_this_term && first.log_id.index == last.index + 1 && self.in_flight.is_none() {
            let prev_log_id = Some(last);
            let entries = entries.to_vec();
            let request =
                AppendEntriesRequest { vote, prev_log_id, leader_commit: committed, entries };
            self.begin(request, false);
        }
    }

    /// Sends entries to the peer. If openraft retries while the entries are still in flight, this
    /// waits for the original request's response instead of resending. It then reports which
    /// entries arrived, and openraft sends any newer ones itself. A response may therefore be older
    /// than openraft assumes, so a leader lease must never be based on when openraft last heard
    /// from a quorum.
    ///
    /// # Errors
    /// Fails if there is no valid response in time.
    pub async fn send(
        &mut self,
        request: AppendEntriesRequest<RaftTypes>,
    ) -> Result<AppendEntriesResponse<u64>, Unreachable> {
        self.vote = Some(request.vote);
        let is_empty = request.entries.is_empty();
        if is_empty && self.expects_more_entries(request.prev_log_id) {
            self.notify_commit_later(request);
            return Ok(AppendEntriesResponse::Success);
        }
        if let Some(in_flight) = &mut self.in_flight {
            let same_previous = in_flight.previous == request.prev_log_id;
            if std::mem::replace(&mut in_flight.requested_by_raft, true) {
                self.send_heartbeat(request.vote);
            }
            match self.wait_for_response().await {
                // Ignore a conflict if the request that was in flight started at a different log
                // position, because it says nothing about the current request.
                Ok(AppendEntriesResponse::Conflict) if !same_previous => {}
                Ok(AppendEntriesResponse::Success) | Err(_) => {}
                Ok(other) => return Ok(other),
            }
        }
        if let Some(cached) = self.cached_response(&request) {
            if request.leader_commit > self.commit_sent {
                self.notify_commit_later(AppendEntriesRequest { entries: Vec::new(), ..request });
            }
            return Ok(cached);
        }
        self.begin(request, true);
        self.wait_for_response().await
    }

    fn begin(&mut self, request: AppendEntriesRequest<RaftTypes>, requested_by_raft: bool) {
        if !request.entries.is_empty() {
            self.sent_at = [Some(Instant::now()), self.sent_at[0]];
        }
        self.commit_sent = self.commit_sent.max(request.leader_commit);
        let previous = request.prev_log_id;
        let last = last_log_id(&request);
        let response = self.call(request);
        self.in_flight = Some(InFlightAppend { previous, last, requested_by_raft, response });
    }

    /// Waits for the request in flight. It stays in flight if this future is dropped.
    async fn wait_for_response(&mut self) -> Result<AppendEntriesResponse<u64>, Unreachable> {
        let unknown = |reason: &str| Unreachable::OutcomeUnknown { reason: reason.to_owned() };
        let in_flight =
            self.in_flight.as_mut().ok_or_else(|| unknown("no request is in flight"))?;
        let response = (&mut in_flight.response).await;
        let previous = in_flight.previous;
        let last = in_flight.last;
        let before = self.matched.take().map(|(before, _)| before);
        self.in_flight = None;
        let timed = response.map_err(|_| unknown("the append task was dropped"))?;
        let (message, at) = timed?;
        let response =
            message.into_response().ok_or_else(|| unknown("the peer's response is invalid"))?;
        if response == AppendEntriesResponse::Success {
            self.matched = last.max(before).map(|last| (last, at));
            self.acknowledged = self.acknowledged.max(last);
        }
        // The peer has lost entries that it had acknowledged. Reporting that conflict would make
        // openraft stop this leader, so return an error instead. The peer detects its rollback
        // through gossip and stops itself.
        if response == AppendEntriesResponse::Conflict && previous <= self.acknowledged {
            return Err(unknown(
                "the peer lacks entries that it had acknowledged: its disk was rolled back",
            ));
        }
        Ok(response)
    }

    /// Answers `request` without sending it, if the peer is known to have some or all of its
    /// entries already. Returns `None` if the peer has none of them.
    fn cached_response(
        &self,
        request: &AppendEntriesRequest<RaftTypes>,
    ) -> Option<AppendEntriesResponse<u64>> {
        let (last, _) = self.matched?;
        if request.entries.is_empty() || Some(last) <= request.prev_log_id {
            return None;
        }
        let whole = Some(last) >= last_log_id(request);
        let part = AppendEntriesResponse::PartialSuccess(Some(last));
        Some(if whole { AppendEntriesResponse::Success } else { part })
    }

    /// Returns whether a request without entries can be postponed. It can if more entries were
    /// already sent or are likely to follow soon, and the peer has just confirmed that it has the
    /// log up to `previous`.
    fn expects_more_entries(&self, previous: Option<LogId>) -> bool {
        let is_confirmed = |(last, at): (LogId, Instant)| {
            previous <= Some(last) && at.elapsed() < self.heartbeat / 2
        };
        let more = match &self.in_flight {
            Some(in_flight) => !in_flight.requested_by_raft,
            None => self.sent_at[1].is_some_and(|at| at.elapsed() < 2 * COMMIT_NOTIFY_DELAY),
        };
        more && self.matched.is_some_and(is_confirmed)
    }

    /// Sends `request`, which only tells the peer a new commit index, after a short delay. If
    /// another append is sent during the delay, that append carries the commit index and `request`
    /// is dropped, which saves one call per group of commands.
    fn notify_commit_later(&self, request: AppendEntriesRequest<RaftTypes>) {
        let notification = self.notify(AppendMessage::from(request));
        let count = self.appends_sent.clone();
        let count_before = self.appends_sent.load(Ordering::Relaxed);
        self.peers.tasks.spawn("append", async move {
            tokio::time::sleep(COMMIT_NOTIFY_DELAY).await;
            if count.load(Ordering::Relaxed) == count_before {
                notification.await;
            }
        });
    }

    fn call(&self, request: AppendEntriesRequest<RaftTypes>) -> oneshot::Receiver<TimedResponse> {
        self.appends_sent.fetch_add(1, Ordering::Relaxed);
        let timeout = self.heartbeat + transfer_allowance(&request);
        let peers = self.peers.clone();
        let to = self.to.clone();
        let message = AppendMessage::from(request);
        let (sender, response) = oneshot::channel();
        let clocks = self.clocks.clone();
        self.peers.tasks.spawn("append", async move {
            let response: Result<AppendResponseMessage, _> =
                peers.call(&to, PeerCall::Append, &message, timeout).await;
            // Record the clock sample now, because openraft may ask for the result much later.
            let response = response.inspect(|message| {
                clocks.record_sample(to.id, Moment::from_micros(message.clock));
            });
            // The receiver is gone if this node is no longer the leader.
            drop(sender.send(response.map(|message| (message, Instant::now()))));
        });
        response
    }

    /// Sends a heartbeat, because a voter that is busy with a large append would otherwise start an
    /// election.
    fn send_heartbeat(&self, vote: Vote) {
        let message = AppendMessage { vote: Some(vote.into()), ..AppendMessage::default() };
        self.peers.tasks.spawn("append", self.notify(message));
    }

    /// Sends a message and ignores the response.
    fn notify(&self, message: AppendMessage) -> impl Future<Output = ()> + Send + use<> {
        let peers = self.peers.clone();
        let to = self.to.clone();
        let timeout = self.heartbeat;
        async move {
            let result: Result<AppendResponseMessage, _> =
                peers.call(&to, PeerCall::Append, &message, timeout).await;
            tracing::trace!(
                heard = result.is_ok(),
                "raft: sent a heartbeat or commit notification"
            );
        }
    }
}

/// Returns the ID of the last log entry that the peer will have once it accepts this request.
fn last_log_id(request: &AppendEntriesRequest<RaftTypes>) -> Option<LogId> {
    request.entries.last().map(|entry| entry.log_id).or(request.prev_log_id)
}

/// Returns the extra time allowed for the size of the entries, on top of one heartbeat interval.
fn transfer_allowance(request: &AppendEntriesRequest<RaftTypes>) -> Duration {
    let bytes = request.entries.iter().map(|entry| match &entry.payload {
        EntryPayload::Normal(proposal) => proposal.entry.len() as u64,
        _ => 0,
    });
    Duration::from_micros(bytes.sum::<u64>() * 1_000_000 / APPEND_BYTES_PER_SECOND_MIN)
}

#[cfg(test)]
mod tests;
