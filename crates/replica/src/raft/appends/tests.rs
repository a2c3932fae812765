//! Tests the timeouts and conflicts of appends, and which commit notifications are sent.

use super::*;
use crate::member::{ClusterIdentity, NodeId};
use crate::raft::config::{Entry, LeaderId, Proposal, Vote};
use crate::runtime::clock::SystemClock;
use crate::runtime::dependencies::Network;
use async_trait::async_trait;
use bytes::Bytes;
use openraft::EntryPayload;
use prost::Message;
use std::sync::atomic::{AtomicBool, Ordering};

const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(100);

/// A peer that responds to every append after a delay.
#[derive(Default)]
struct Peer {
    delay: Duration,
    conflicts: AtomicBool,
}

#[async_trait]
impl Network for Peer {
    async fn call(
        &self,
        _: &Member,
        _: PeerCall,
        _: Bytes,
        _: Instant,
    ) -> Result<Bytes, Unreachable> {
        tokio::time::sleep(self.delay).await;

        let result = if self.conflicts.load(Ordering::Relaxed) {
            Err(AppendError::Conflict { log_id: log_id(0), hint: None })
        } else {
            Ok(None)
        };
        Ok(AppendResponseMessage::new(&result, None, 1).encode_to_vec().into())
    }
}

fn log_id(index: u64) -> LogId {
    LogId::new(LeaderId { term: 1, node_id: 1 }, index)
}

fn request(indices: std::ops::RangeInclusive<u64>) -> Request {
    let entry = Bytes::from(vec![7; 200 << 10]);
    let payload = |_| EntryPayload::Normal(Proposal { entry: entry.clone(), ticket: 0, term: 0 });
    AppendEntriesRequest {
        vote: Vote::new_committed(1, 1),
        prev_log_id: Some(log_id(indices.start() - 1)),
        leader_commit: None,
        entries: indices.map(|i| Entry { log_id: log_id(i), payload: payload(i) }).collect(),
    }
}

/// Returns a request that only announces that the entry at `index` is committed.
fn notification(index: u64) -> Request {
    let committed = Some(log_id(index));
    Request {
        prev_log_id: committed,
        leader_commit: committed,
        entries: Vec::new(),
        ..request(1..=1)
    }
}

fn sender(peer: &Arc<Peer>) -> AppendSender {
    let cluster_identity = ClusterIdentity { cluster: 1, fingerprint: [0; 32] };
    let clocks = Arc::new(MemberClocks::new(NodeId(1), Arc::new(SystemClock::default())));
    let to = Member { id: NodeId(2), address: String::new() };
    let (tasks, _) = crate::runtime::background::supervisor::Supervisor::fake();
    AppendSender::new(
        Peers::new(peer.clone(), cluster_identity, NodeId(1), tasks),
        clocks,
        HEARTBEAT_INTERVAL,
        to,
    )
}

#[tokio::test(start_paused = true)]
async fn large_append_may_take_longer_than_a_heartbeat() {
    let peer = Arc::new(Peer { delay: 2 * HEARTBEAT_INTERVAL, ..Peer::default() });
    let mut sender = sender(&peer);
    assert_eq!(sender.send(request(5..=7)).await, Ok(Ok(Some(log_id(7)))));
    assert!(sender.send(notification(7)).await.is_err());
}

#[tokio::test]
async fn conflict_is_reported_unless_the_entry_was_acknowledged() {
    let peer = Arc::new(Peer::default());
    let mut sender = sender(&peer);
    assert_eq!(sender.send(request(5..=7)).await, Ok(Ok(Some(log_id(7)))));

    peer.conflicts.store(true, Ordering::Relaxed);
    let conflict = AppendError::Conflict { log_id: log_id(8), hint: None };
    assert_eq!(sender.send(request(9..=9)).await, Ok(Err(conflict)));
    assert!(sender.send(request(8..=8)).await.is_err());
    assert!(sender.send_heartbeat(notification(9)).await.is_err());
}

#[tokio::test(start_paused = true)]
async fn commit_notification_is_omitted_or_delayed_while_entries_flow() {
    let requests = (1..=3).flat_map(|index| [request(index..=index), notification(index)]);
    let requests = futures::stream::iter(requests).chain(futures::stream::pending());
    let started = Instant::now();

    let sent = omit_commit_notifications(requests)
        .map(|request| (request.entries.len(), request.leader_commit, started.elapsed()));
    let now = Duration::ZERO;
    // After the first entry, there is no sign that more will follow.
    let expected = [
        (1, None, now),
        (0, Some(log_id(1)), now),
        (1, None, now),
        (1, None, now),
        (0, Some(log_id(3)), COMMIT_NOTIFY_DELAY),
    ];
    assert_eq!(sent.take(5).collect::<Vec<_>>().await, expected);
}
