//! Sends entries to one peer.
//!
//! openraft waits for one heartbeat interval and then resends everything. For a peer that is busy
//! with several megabytes, that doubles the load and delays it further. So a request stays in
//! flight, whether or not openraft still waits for it.

use crate::limits::APPEND_BYTES_PER_SECOND_MIN;
use crate::member::Member;
use crate::peers::Peers;
use crate::peers::clocks::Clocks;
use crate::raft::config::{Entry, LogId, Types, Vote};
use crate::raft::words::{AppendWord, AppendedWord};
use crate::runtime::Instant;
use crate::runtime::parts::{PeerCall, Unreachable};
use ledger::model::Moment;
use openraft::EntryPayload;
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::oneshot;

/// How long a commit notification waits for entries to piggyback on: about the time of one group.
const FOLLOW_UP: Duration = Duration::from_millis(5);

/// The stream of entries and heartbeats to one peer.
pub(crate) struct Appends {
    peers: Peers,
    clocks: Arc<Clocks>,
    heartbeat: Duration,
    to: Member,
    /// The leader's vote, from openraft's last request.
    vote: Option<Vote>,
    under_way: Option<UnderWay>,
    /// The last entry that the peer is known to have, and when it last confirmed that.
    matched: Option<(LogId, Instant)>,
    /// The highest entry that the peer has ever acknowledged.
    acknowledged: Option<LogId>,
    /// The highest commit index sent to the peer.
    told: Option<LogId>,
    /// The send times of the last two requests with entries.
    left: [Option<Instant>; 2],
    /// The number of appends sent. A pending commit notification is redundant once another append
    /// is sent.
    count: Arc<AtomicU64>,
}

/// A request that the peer has not responded to yet.
pub(crate) struct UnderWay {
    /// The request's previous log ID.
    previous: Option<LogId>,
    /// The peer's last entry if the request succeeds.
    last: Option<LogId>,
    /// Whether openraft has requested it yet. False if it was sent early.
    asked: bool,
    answer: oneshot::Receiver<Answered>,
}

/// A peer's response and its arrival time.
type Answered = Result<(AppendedWord, Instant), Unreachable>;

impl Appends {
    /// Creates an idle stream to a peer.
    pub fn new(peers: Peers, clocks: Arc<Clocks>, heartbeat: Duration, to: Member) -> Self {
        let (vote, under_way, matched, acknowledged, told) = (None, None, None, None, None);
        let (left, count) = ([None; 2], Arc::default());
        Self {
            peers,
            clocks,
            heartbeat,
            to,
            vote,
            under_way,
            matched,
            acknowledged,
            told,
            left,
            count,
        }
    }

    /// Sends the leader's new entries before openraft requests it, if the peer has all earlier
    /// entries and no request is in flight.
    pub fn send_early(&mut self, entries: &[Entry], committed: Option<LogId>) {
        let (Some(vote), Some((last, _)), Some(first)) = (self.vote, self.matched, entries.first())
        else {
            return;
        };
        let of_this_term = first.log_id.leader_id.term == vote.leader_id().term;
        if of_this_term && first.log_id.index == last.index + 1 && self.under_way.is_none() {
            let (prev_log_id, entries) = (Some(last), entries.to_vec());
            let request =
                AppendEntriesRequest { vote, prev_log_id, leader_commit: committed, entries };
            self.begin(request, false);
        }
    }

    /// Sends entries. If openraft retries while they are still in flight, this keeps waiting for
    /// the first response and reports its result immediately, and openraft sends the rest itself.
    /// So a response may be older than openraft assumes, and no lease may depend on when it last
    /// heard from a quorum.
    ///
    /// # Errors
    /// Fails if there is no valid response in time.
    pub async fn send(
        &mut self,
        request: AppendEntriesRequest<Types>,
    ) -> Result<AppendEntriesResponse<u64>, Unreachable> {
        self.vote = Some(request.vote);
        let is_word = request.entries.is_empty();
        if is_word && self.more_is_coming(request.prev_log_id) {
            self.follow_up(request);
            return Ok(AppendEntriesResponse::Success);
        }
        if let Some(under_way) = &mut self.under_way {
            let asked_the_same = under_way.previous == request.prev_log_id;
            if std::mem::replace(&mut under_way.asked, true) {
                self.say_leading(request.vote);
            }
            match self.answer().await {
                // The conflict concerns the earlier request's previous entry, not this one's.
                Ok(AppendEntriesResponse::Conflict) if !asked_the_same => {}
                Ok(AppendEntriesResponse::Success) | Err(_) => {}
                Ok(other) => return Ok(other),
            }
        }
        if let Some(had) = self.had_of(&request) {
            if request.leader_commit > self.told {
                self.follow_up(AppendEntriesRequest { entries: Vec::new(), ..request });
            }
            return Ok(had);
        }
        self.begin(request, true);
        self.answer().await
    }

    fn begin(&mut self, request: AppendEntriesRequest<Types>, asked: bool) {
        if !request.entries.is_empty() {
            self.left = [Some(Instant::now()), self.left[0]];
        }
        self.told = self.told.max(request.leader_commit);
        let (previous, last) = (request.prev_log_id, end(&request));
        let answer = self.call(request);
        self.under_way = Some(UnderWay { previous, last, asked, answer });
    }

    /// Waits for the request in flight. It stays in flight if this future is dropped.
    async fn answer(&mut self) -> Result<AppendEntriesResponse<u64>, Unreachable> {
        let unknown = |reason: &str| Unreachable::Unknown { reason: reason.to_owned() };
        let under_way =
            self.under_way.as_mut().ok_or_else(|| unknown("no request is in flight"))?;
        let answer = (&mut under_way.answer).await;
        let (previous, last) = (under_way.previous, under_way.last);
        let before = self.matched.take().map(|(before, _)| before);
        self.under_way = None;
        let answered = answer.map_err(|_| unknown("the append task was dropped"))?;
        let (word, at) = answered?;
        let answer = word.response();
        let answer = answer.ok_or_else(|| unknown("the peer's response is invalid"))?;
        if answer == AppendEntriesResponse::Success {
            self.matched = last.max(before).map(|last| (last, at));
            self.acknowledged = self.acknowledged.max(last);
        }
        // A conflict would make openraft stop this leader. The peer detects its rollback through
        // gossip and stops instead.
        if answer == AppendEntriesResponse::Conflict && previous <= self.acknowledged {
            return Err(unknown(
                "the peer lacks entries that it had acknowledged: its disk was rolled back",
            ));
        }
        Ok(answer)
    }

    /// Returns the response for entries that the peer already has in whole or in part, or `None` if
    /// it has none of them.
    fn had_of(&self, request: &AppendEntriesRequest<Types>) -> Option<AppendEntriesResponse<u64>> {
        let (last, _) = self.matched?;
        if request.entries.is_empty() || Some(last) <= request.prev_log_id {
            return None;
        }
        let whole = Some(last) >= end(request);
        let part = AppendEntriesResponse::PartialSuccess(Some(last));
        Some(if whole { AppendEntriesResponse::Success } else { part })
    }

    /// Returns whether more entries are imminent or already sent, and the peer has just confirmed
    /// everything up to `previous`.
    fn more_is_coming(&self, previous: Option<LogId>) -> bool {
        let has = |(last, at): (LogId, Instant)| {
            previous <= Some(last) && at.elapsed() < self.heartbeat / 2
        };
        let more = match &self.under_way {
            Some(under_way) => !under_way.asked,
            None => self.left[1].is_some_and(|at| at.elapsed() < 2 * FOLLOW_UP),
        };
        more && self.matched.is_some_and(has)
    }

    /// Delays a commit notification, which openraft sends as a separate append. If more entries
    /// follow, they carry the commit index, saving one call per group. Otherwise it is sent after
    /// the delay.
    fn follow_up(&self, request: AppendEntriesRequest<Types>) {
        let told = self.tell(AppendWord::from(request));
        let (count, then) = (self.count.clone(), self.count.load(Ordering::Relaxed));
        self.peers.tasks.spawn("append", async move {
            tokio::time::sleep(FOLLOW_UP).await;
            if count.load(Ordering::Relaxed) == then {
                told.await;
            }
        });
    }

    fn call(&self, request: AppendEntriesRequest<Types>) -> oneshot::Receiver<Answered> {
        self.count.fetch_add(1, Ordering::Relaxed);
        let within = self.heartbeat + time_for(&request);
        let (peers, to, word) = (self.peers.clone(), self.to.clone(), AppendWord::from(request));
        let (teller, answer) = oneshot::channel();
        let clocks = self.clocks.clone();
        self.peers.tasks.spawn("append", async move {
            let answer: Result<AppendedWord, _> =
                peers.call(&to, PeerCall::Append, &word, within).await;
            // Record the clock sample now, because openraft may ask for the result much later.
            let answer = answer.inspect(|word| {
                clocks.heard(to.id, Moment::from_micros(word.clock));
            });
            // The receiver is gone if this node is no longer the leader.
            drop(teller.send(answer.map(|word| (word, Instant::now()))));
        });
        answer
    }

    /// Sends a heartbeat, because a voter that is busy with a large append would otherwise start an
    /// election.
    fn say_leading(&self, vote: Vote) {
        let word = AppendWord { vote: Some(vote.into()), ..AppendWord::default() };
        self.peers.tasks.spawn("append", self.tell(word));
    }

    /// Sends a message and ignores the response.
    fn tell(&self, word: AppendWord) -> impl Future<Output = ()> + Send + use<> {
        let (peers, to, within) = (self.peers.clone(), self.to.clone(), self.heartbeat);
        async move {
            let heard: Result<AppendedWord, _> =
                peers.call(&to, PeerCall::Append, &word, within).await;
            tracing::trace!(heard = heard.is_ok(), "raft: sent a heartbeat or commit notification");
        }
    }
}

/// Returns the peer's last entry once it has accepted this request.
fn end(request: &AppendEntriesRequest<Types>) -> Option<LogId> {
    request.entries.last().map(|entry| entry.log_id).or(request.prev_log_id)
}

/// Returns the extra time allowed for the size of the entries, on top of one heartbeat interval.
fn time_for(request: &AppendEntriesRequest<Types>) -> Duration {
    let bytes = request.entries.iter().map(|entry| match &entry.payload {
        EntryPayload::Normal(proposal) => proposal.entry.len() as u64,
        _ => 0,
    });
    Duration::from_micros(bytes.sum::<u64>() * 1_000_000 / APPEND_BYTES_PER_SECOND_MIN)
}

#[cfg(test)]
mod tests;
