//! Tests that a slow peer never receives the same entries twice.

use super::*;
use crate::member::{ClusterIdentity, NodeId};
use crate::raft::config::{Entry, Proposal};
use crate::runtime::clock::SystemClock;
use crate::runtime::dependencies::Network;
use async_trait::async_trait;
use bytes::Bytes;
use openraft::CommittedLeaderId;
use prost::Message;
use std::sync::Mutex;

const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(100);

/// A slow peer that records each append's previous index and entries.
#[derive(Default)]
struct SlowPeer {
    delays: Mutex<Vec<Duration>>,
    conflicts: bool,
    received: Mutex<Vec<(u64, Vec<u64>)>>,
}

#[async_trait]
impl Network for SlowPeer {
    async fn call(
        &self,
        _: &Member,
        _: PeerCall,
        body: Bytes,
        _: Instant,
    ) -> Result<Bytes, Unreachable> {
        let cluster_identity = ClusterIdentity { cluster: 1, fingerprint: [0; 32] };
        let (_, message) = crate::peers::header::split_header(&cluster_identity, |_| false, body)
            .expect("the peer header is valid");
        let append = AppendMessage::decode(message).expect("the message is an append");
        let request = append.into_request().expect("the append has all required fields");
        let Some(previous) = request.prev_log_id else {
            // A bare heartbeat gets an immediate response.
            return Ok(AppendResponseMessage::new(&AppendEntriesResponse::Success, 1)
                .encode_to_vec()
                .into());
        };
        let indices = request.entries.iter().map(|entry| entry.log_id.index).collect();
        self.received.lock().unwrap().push((previous.index, indices));
        let delays = self.delays.lock().unwrap().pop().unwrap_or_default();
        tokio::time::sleep(delays).await;
        let response = if self.conflicts {
            AppendEntriesResponse::Conflict
        } else {
            AppendEntriesResponse::Success
        };
        Ok(AppendResponseMessage::new(&response, 1).encode_to_vec().into())
    }
}

fn log_id(index: u64) -> LogId {
    LogId::new(CommittedLeaderId::new(1, 1), index)
}

fn request(indices: std::ops::RangeInclusive<u64>) -> AppendEntriesRequest<RaftTypes> {
    let entry = Bytes::from(vec![7; 200 << 10]);
    let payload = |_| EntryPayload::Normal(Proposal { entry: entry.clone(), ticket: 0, term: 0 });
    AppendEntriesRequest {
        vote: Vote::new_committed(1, 1),
        prev_log_id: Some(log_id(indices.start() - 1)),
        leader_commit: None,
        entries: indices.map(|i| Entry { log_id: log_id(i), payload: payload(i) }).collect(),
    }
}

fn append_stream(peer: &Arc<SlowPeer>) -> AppendStream {
    let cluster_identity = ClusterIdentity { cluster: 1, fingerprint: [0; 32] };
    let clocks = Arc::new(MemberClocks::new(NodeId(1), Arc::new(SystemClock::default())));
    let to = Member { id: NodeId(2), address: String::new() };
    let (tasks, _) = crate::runtime::background::supervisor::Supervisor::fake();
    AppendStream::new(
        Peers::new(peer.clone(), cluster_identity, NodeId(1), tasks),
        clocks,
        HEARTBEAT_INTERVAL,
        to,
    )
}

#[tokio::test(start_paused = true)]
async fn timed_out_append_is_not_resent() {
    let peer = Arc::new(SlowPeer::default());
    peer.delays.lock().unwrap().push(Duration::from_millis(250));
    let mut appends = append_stream(&peer);
    for _ in 0..2 {
        let timed_out =
            tokio::time::timeout(HEARTBEAT_INTERVAL, appends.send(request(5..=7))).await;
        assert!(timed_out.is_err());
    }
    // The retry has more entries than the original request. The response reports which ones
    // arrived, and openraft sends the rest itself.
    let part = AppendEntriesResponse::PartialSuccess(Some(log_id(7)));
    for (next, expected) in [(5..=9, part), (8..=9, AppendEntriesResponse::Success)] {
        let response = tokio::time::timeout(HEARTBEAT_INTERVAL, appends.send(request(next))).await;
        assert_eq!(response.expect("the response arrives in time"), Ok(expected));
    }
    assert_eq!(*peer.received.lock().unwrap(), [(4, vec![5, 6, 7]), (7, vec![8, 9])]);
}

#[tokio::test(start_paused = true)]
async fn late_conflict_is_reported() {
    let delays = Mutex::new(vec![Duration::from_millis(150)]);
    let peer = Arc::new(SlowPeer { delays, conflicts: true, received: Mutex::default() });
    let mut appends = append_stream(&peer);
    let timed_out = tokio::time::timeout(HEARTBEAT_INTERVAL, appends.send(request(5..=7))).await;
    assert!(timed_out.is_err());
    let response = tokio::time::timeout(HEARTBEAT_INTERVAL, appends.send(request(5..=8))).await;
    assert_eq!(
        response.expect("the response arrives in time"),
        Ok(AppendEntriesResponse::Conflict)
    );
    assert_eq!(peer.received.lock().unwrap().len(), 1);
}

#[tokio::test(start_paused = true)]
async fn lost_append_is_resent_in_full() {
    let peer = Arc::new(SlowPeer::default());
    peer.delays.lock().unwrap().push(Duration::from_secs(60));
    let mut appends = append_stream(&peer);
    let mut result = None;
    for _ in 0..10 {
        let waited = tokio::time::timeout(HEARTBEAT_INTERVAL, appends.send(request(5..=6))).await;
        if let Ok(Ok(response)) = waited {
            result = Some(response);
            break;
        }
    }
    assert_eq!(result, Some(AppendEntriesResponse::Success));
    assert_eq!(*peer.received.lock().unwrap(), [(4, vec![5, 6]), (4, vec![5, 6])]);
}

#[tokio::test(start_paused = true)]
async fn commit_index_is_piggybacked_or_sent_after_a_delay() {
    let peer = Arc::new(SlowPeer::default());
    let mut appends = append_stream(&peer);
    let committed = |index| AppendEntriesRequest {
        leader_commit: Some(log_id(index)),
        entries: Vec::new(),
        prev_log_id: Some(log_id(index)),
        ..request(1..=1)
    };
    // After the first entry, there is no sign that more will follow, so the commit index is sent
    // immediately.
    appends.send(request(1..=1)).await.expect("the peer responds");
    appends.send(committed(1)).await.expect("the peer responds");
    assert_eq!(peer.received.lock().unwrap().len(), 2);
    for index in 2..=4 {
        appends.send(request(index..=index)).await.expect("the peer responds");
        appends.send(committed(index)).await.expect("the peer responds");
        tokio::time::sleep(COMMIT_NOTIFY_DELAY / 2).await;
    }
    let received = || peer.received.lock().unwrap().len();
    assert_eq!(received(), 5, "the next entries carry the commit index");
    tokio::time::sleep(2 * COMMIT_NOTIFY_DELAY).await;
    assert_eq!(received(), 6, "the last commit index is sent on its own");
}

#[tokio::test(start_paused = true)]
async fn early_append_is_not_resent() {
    let peer = Arc::new(SlowPeer::default());
    let mut appends = append_stream(&peer);
    let received = || peer.received.lock().unwrap().clone();
    appends.send_early(&request(1..=1).entries, None);
    assert_eq!(appends.send(request(1..=1)).await, Ok(AppendEntriesResponse::Success));
    assert_eq!(received(), [(0, vec![1])], "nothing is sent early while the peer's log is unknown");

    appends.send_early(&request(3..=3).entries, None);
    appends.send_early(&request(2..=2).entries, None);
    appends.send_early(&request(3..=3).entries, None);
    let committed = AppendEntriesRequest { entries: Vec::new(), ..request(2..=2) };
    appends.send(committed).await.expect("the commit notification is deferred");
    assert_eq!(appends.send(request(2..=2)).await, Ok(AppendEntriesResponse::Success));
    assert_eq!(received(), [(0, vec![1]), (1, vec![2])], "only the next entry is sent early");

    let mut of_another_term = request(3..=3).entries;
    of_another_term[0].log_id = LogId::new(CommittedLeaderId::new(2, 1), 3);
    appends.send_early(&of_another_term, None);
    assert_eq!(appends.send(request(3..=3)).await, Ok(AppendEntriesResponse::Success));
    assert_eq!(received().len(), 3);
}

#[tokio::test(start_paused = true)]
async fn lost_early_append_is_resent_on_request() {
    let peer = Arc::new(SlowPeer::default());
    let mut appends = append_stream(&peer);
    appends.send(request(1..=1)).await.expect("the peer responds");
    peer.delays.lock().unwrap().push(Duration::from_secs(60));
    appends.send_early(&request(2..=2).entries, None);
    assert_eq!(appends.send(request(2..=2)).await, Ok(AppendEntriesResponse::Success));
    assert_eq!(*peer.received.lock().unwrap(), [(0, vec![1]), (1, vec![2]), (1, vec![2])]);
}
