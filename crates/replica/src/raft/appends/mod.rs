//! Sends entries and heartbeats to one peer.
//!
//! openraft takes each success as proof that the peer followed this leader when the request was
//! created, and serves linearizable reads on that proof. So only the peer may answer a request:
//! this module can omit one, but never responds from what it already knows.

use crate::limits::APPEND_BYTES_PER_SECOND_MIN;
use crate::member::Member;
use crate::peers::Peers;
use crate::peers::clocks::MemberClocks;
use crate::raft::config::{LogId, RaftTypes, entry_bytes};
use crate::raft::messages::{AppendMessage, AppendResponseMessage};
use crate::runtime::Instant;
use crate::runtime::dependencies::{PeerCall, Unreachable};
use futures::{Stream, StreamExt};
use ledger::model::Moment;
use openraft::raft::{AppendEntriesRequest, AppendError, AppendResult};
use std::sync::Arc;
use std::time::Duration;

type Request = AppendEntriesRequest<RaftTypes>;

/// How long the leader delays telling a peer a new commit index, in the hope of sending it together
/// with new entries. This is about the time that one group of commands takes to commit.
const COMMIT_NOTIFY_DELAY: Duration = Duration::from_millis(5);

/// Sends append requests to one peer, one at a time.
pub(crate) struct AppendSender {
    peers: Peers,
    clocks: Arc<MemberClocks>,
    heartbeat: Duration,
    to: Member,
    /// The highest entry that the peer is known to have acknowledged.
    acknowledged: Option<LogId>,
}

impl AppendSender {
    pub fn new(peers: Peers, clocks: Arc<MemberClocks>, heartbeat: Duration, to: Member) -> Self {
        Self { peers, clocks, heartbeat, to, acknowledged: None }
    }

    /// Sends a heartbeat, which names the last entry that the peer has acknowledged.
    ///
    /// # Errors
    /// Like [`AppendSender::send`].
    pub async fn send_heartbeat(
        &mut self,
        request: Request,
    ) -> Result<AppendResult<RaftTypes>, Unreachable> {
        self.acknowledged = request.prev_log_id;
        self.send(request).await
    }

    /// Sends a request, and waits for the peer's response.
    ///
    /// # Errors
    /// Fails if there is no valid response in time, or the peer has lost acknowledged entries.
    pub async fn send(&mut self, request: Request) -> Result<AppendResult<RaftTypes>, Unreachable> {
        let previous = request.prev_log_id;
        let last = request.last_log_id();
        let timeout = self.heartbeat + transfer_allowance(&request);
        let message = AppendMessage::from(request);
        let response: AppendResponseMessage =
            self.peers.call(&self.to, PeerCall::Append, &message, timeout).await?;
        self.clocks.record_sample(self.to.id, Moment::from_micros(response.clock));

        let unknown = |reason: &str| Unreachable::OutcomeUnknown { reason: reason.to_owned() };
        match response.into_result(previous, last) {
            None => Err(unknown("the peer's response is invalid")),
            // Reporting this conflict would make openraft stop this leader. The peer detects its
            // rollback through gossip and stops itself.
            Some(Err(AppendError::Conflict { .. })) if previous <= self.acknowledged => {
                Err(unknown(
                    "the peer lacks entries that it had acknowledged: its disk was rolled back",
                ))
            }
            Some(Err(rejection)) => Ok(Err(rejection)),
            Some(Ok(accepted)) => {
                self.acknowledged = self.acknowledged.max(accepted);
                Ok(Ok(accepted))
            }
        }
    }
}

/// Omits the requests that only announce a commit index, if entries follow soon. Those carry the
/// index too, so this saves one call per group of commands while the leader is busy.
pub(crate) fn omit_commit_notifications(
    requests: impl Stream<Item = Request> + Send + Unpin,
) -> impl Stream<Item = Request> + Send {
    let filter = NotificationFilter { requests: requests.fuse(), entries_sent_at: [None; 2] };
    futures::stream::unfold(filter, async |mut filter| Some((filter.next().await?, filter)))
}

struct NotificationFilter<S> {
    requests: S,
    /// The send times of the last two requests with entries, newest first.
    entries_sent_at: [Option<Instant>; 2],
}

impl<S: Stream<Item = Request> + Unpin> NotificationFilter<S> {
    async fn next(&mut self) -> Option<Request> {
        let mut request = self.requests.next().await?;

        let is_busy =
            self.entries_sent_at[1].is_some_and(|at| at.elapsed() < 2 * COMMIT_NOTIFY_DELAY);
        let deadline = Instant::now() + COMMIT_NOTIFY_DELAY;
        while is_busy
            && request.entries.is_empty()
            && let Ok(Some(next)) = tokio::time::timeout_at(deadline, self.requests.next()).await
        {
            request = next;
        }

        if !request.entries.is_empty() {
            self.entries_sent_at = [Some(Instant::now()), self.entries_sent_at[0]];
        }
        Some(request)
    }
}

/// Returns the extra time allowed for the size of the entries, on top of one heartbeat interval.
fn transfer_allowance(request: &Request) -> Duration {
    let bytes: u64 = request.entries.iter().map(entry_bytes).sum();
    Duration::from_micros(bytes * 1_000_000 / APPEND_BYTES_PER_SECOND_MIN)
}

#[cfg(test)]
mod tests;
