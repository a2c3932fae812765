//! Entries on their way to one peer.
//!
//! openraft waits for a heartbeat's time and then sends everything again. To a peer that is busy
//! taking in some megabytes this is the same load once more, which it takes in even later. So what
//! is under way stays under way, whether or not openraft still waits for it.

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

/// How long the word of what is committed waits for entries to go with: a group's time.
const FOLLOW_UP: Duration = Duration::from_millis(5);

/// The way of entries and heartbeats to one peer.
pub(crate) struct Appends {
    peers: Peers,
    clocks: Arc<Clocks>,
    heartbeat: Duration,
    to: Member,
    /// The vote openraft leads with.
    vote: Option<Vote>,
    under_way: Option<UnderWay>,
    /// Up to where the peer has this log, and when it said so last.
    matched: Option<(LogId, Instant)>,
    /// Up to where it ever said so.
    acknowledged: Option<LogId>,
    /// Up to where it was told that entries are committed.
    told: Option<LogId>,
    /// When the last entries left, and those before them.
    left: [Option<Instant>; 2],
    /// How many appends have left: what was to follow one says nothing new after the next.
    count: Arc<AtomicU64>,
}

/// What the peer has not answered yet.
pub(crate) struct UnderWay {
    /// What it says comes before.
    previous: Option<LogId>,
    /// Up to where the peer has the log then.
    last: Option<LogId>,
    /// Whether openraft has asked for it yet, or it was sent early.
    asked: bool,
    answer: oneshot::Receiver<Answered>,
}

/// What a peer answered, and when.
type Answered = Result<(AppendedWord, Instant), Unreachable>;

impl Appends {
    /// The way to a peer, on which nothing has gone yet.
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

    /// Sends entries that this leader has just made, before openraft asks for it, to a peer that
    /// has everything before them and nothing else to do.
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

    /// Sends entries. Where openraft asks again while they are still under way, their answer is
    /// awaited further, and it hears at once what became of them: it sends what is left itself. An
    /// answer may so be older than openraft believes: no lease may rest on when it heard a quorum.
    ///
    /// # Errors
    /// When there is no answer in time, or none that makes sense.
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
                // It is about what came before those entries, not before these.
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

    /// Waits for what is under way, which stays so when nobody waits any longer.
    async fn answer(&mut self) -> Result<AppendEntriesResponse<u64>, Unreachable> {
        let unknown = |reason: &str| Unreachable::Unknown { reason: reason.to_owned() };
        let under_way = self.under_way.as_mut().ok_or_else(|| unknown("nothing is under way"))?;
        let answer = (&mut under_way.answer).await;
        let (previous, last) = (under_way.previous, under_way.last);
        let before = self.matched.take().map(|(before, _)| before);
        self.under_way = None;
        let answered = answer.map_err(|_| unknown("nobody waits for an answer any more"))?;
        let (word, at) = answered?;
        let answer = word.response();
        let answer = answer.ok_or_else(|| unknown("the peer's answer makes no sense"))?;
        if answer == AppendEntriesResponse::Success {
            self.matched = last.max(before).map(|last| (last, at));
            self.acknowledged = self.acknowledged.max(last);
        }
        // openraft would end this leader. The peer finds out by its next pulse, and ends.
        if answer == AppendEntriesResponse::Conflict && previous <= self.acknowledged {
            return Err(unknown("it lacks what it had acknowledged: its disk went back"));
        }
        Ok(answer)
    }

    /// What openraft is told of entries that the peer has already, or has in part; none when it has
    /// none of them.
    fn had_of(&self, request: &AppendEntriesRequest<Types>) -> Option<AppendEntriesResponse<u64>> {
        let (last, _) = self.matched?;
        if request.entries.is_empty() || Some(last) <= request.prev_log_id {
            return None;
        }
        let whole = Some(last) >= end(request);
        let part = AppendEntriesResponse::PartialSuccess(Some(last));
        Some(if whole { AppendEntriesResponse::Success } else { part })
    }

    /// Whether entries follow each other so closely that the next will be there in a moment, or
    /// left already, to a peer that has just said that it has everything up to `previous`.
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

    /// openraft says by an append of its own how far is committed. Where the next entries say it
    /// too, that is one call a group less for either side; where none come it is said after all.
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
            // At once, for openraft may ask much later what became of it.
            let answer = answer.inspect(|word| {
                clocks.heard(to.id, Moment::from_micros(word.clock));
            });
            // Nobody is left to hear it when this node leads no longer.
            drop(teller.send(answer.map(|word| (word, Instant::now()))));
        });
        answer
    }

    /// A voter that hears nothing while it takes in much would stand for election.
    fn say_leading(&self, vote: Vote) {
        let word = AppendWord { vote: Some(vote.into()), ..AppendWord::default() };
        self.peers.tasks.spawn("append", self.tell(word));
    }

    /// Says something to which no answer is needed.
    fn tell(&self, word: AppendWord) -> impl Future<Output = ()> + Send + use<> {
        let (peers, to, within) = (self.peers.clone(), self.to.clone(), self.heartbeat);
        async move {
            let heard: Result<AppendedWord, _> =
                peers.call(&to, PeerCall::Append, &word, within).await;
            tracing::trace!(heard = heard.is_ok(), "told a peer");
        }
    }
}

/// Up to where a peer has the log when it has taken this in.
fn end(request: &AppendEntriesRequest<Types>) -> Option<LogId> {
    request.entries.last().map(|entry| entry.log_id).or(request.prev_log_id)
}

/// What the bytes of entries may take beside a heartbeat.
fn time_for(request: &AppendEntriesRequest<Types>) -> Duration {
    let bytes = request.entries.iter().map(|entry| match &entry.payload {
        EntryPayload::Normal(proposal) => proposal.entry.len() as u64,
        _ => 0,
    });
    Duration::from_micros(bytes.sum::<u64>() * 1_000_000 / APPEND_BYTES_PER_SECOND_MIN)
}

#[cfg(test)]
mod tests;
