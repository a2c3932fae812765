//! Tests reads at each consistency level, and watches of events.

use crate::world::{World, deadline_in, pause, propose};
use ledger::model::Revision;
use replica::limits::CATCH_UP_ENTRIES_MAX;
use replica::{Consistency, ReadError, WatchError};
use std::sync::atomic::Ordering;
use std::time::Duration;

#[tokio::test(start_paused = true)]
async fn linearizable_read_sees_all_writes_on_any_node() {
    let mut world = World::new(3).await;
    for round in 0..20 {
        let written = world.put(1 + round % 3).await.revision;
        for id in 1..=3 {
            let view = world.node(id).read(Consistency::Linearizable, deadline_in(5)).await;
            assert!(view.unwrap().revision() >= written, "node {id} in round {round}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn read_your_writes_holds_on_any_node() {
    let mut world = World::new(3).await;
    let written = world.put(1).await.revision;
    for id in 1..=3 {
        let consistency = Consistency::AtLeast(written);
        let view = world.node(id).read(consistency, deadline_in(5)).await.unwrap();
        assert!(view.revision() >= written);
    }
    let consistency = Consistency::AtLeast(Revision(written.0 + 1));
    let error = world.node(2).read(consistency, deadline_in(1)).await.unwrap_err();
    assert!(matches!(error, ReadError::RevisionNotReached { .. }), "{error}");
}

#[tokio::test(start_paused = true)]
async fn partitioned_node_serves_only_stale_reads_within_max_age() {
    let mut world = World::new(3).await;
    world.put(1).await;
    let leader = world.leader().await;
    let stale = |seconds| Consistency::Stale { age_max: Duration::from_secs(seconds) };
    pause(500).await;
    for id in 1..=3 {
        world.node(id).read(stale(1), deadline_in(1)).await.unwrap();
    }
    world.mesh.set_isolated(leader, true);
    pause(5_000).await;
    let node = world.node(leader);
    let error = node.read(Consistency::Linearizable, deadline_in(1)).await.unwrap_err();
    assert!(matches!(error, ReadError::NoQuorum { .. }), "{error}");
    let error = node.read(stale(1), deadline_in(1)).await.unwrap_err();
    assert!(matches!(error, ReadError::TooStale { .. }), "{error}");
    node.read(stale(60), deadline_in(1)).await.unwrap();
}

/// An isolated leader must report quickly that it knows no leader, so that readiness checks send
/// clients to another node.
#[tokio::test(start_paused = true)]
async fn isolated_leader_soon_reports_no_leader() {
    let mut world = World::new(3).await;
    world.put(1).await;
    let leader = world.leader().await;
    assert!(world.node(leader).status().leader.is_some());
    world.mesh.set_isolated(leader, true);
    pause(1_500).await;
    assert!(world.node(leader).status().leader.is_none());
}

#[tokio::test(start_paused = true)]
async fn watch_delivers_each_event_once_and_resumes() {
    let mut world = World::new(3).await;
    let node = world.node(2);
    let mut watch = node.watch(Revision(0)).unwrap();
    for _ in 0..10 {
        world.put(1).await;
    }
    let mut received = Vec::new();
    while received.len() < 6 {
        received.extend(watch.next().await.unwrap().events.iter().map(|event| event.revision.0));
    }
    drop(watch);
    let mut watch = node.watch(Revision(6)).unwrap();
    received.truncate(6);
    while received.len() < 10 {
        received.extend(watch.next().await.unwrap().events.iter().map(|event| event.revision.0));
    }
    assert_eq!(received, (1..=10).collect::<Vec<_>>());
    let error = node.watch(Revision(99)).err();
    assert_eq!(error, Some(WatchError::RevisionNotReached { newest: Revision(10) }));
}

#[tokio::test(start_paused = true)]
async fn events_evicted_from_the_ring_come_from_the_journal() {
    let mut world = World::with_settings(1, |settings| settings.event_buffer.events = 4).await;
    // Write more entries than one read of the journal returns.
    let last = CATCH_UP_ENTRIES_MAX as u64 + 40;
    for _ in 0..last {
        world.put(1).await;
    }
    // Wait for the journal to sync, because its readers see only durable entries.
    pause(1_000).await;
    let mut watch = world.node(1).watch(Revision(3)).unwrap();
    let mut received = Vec::new();
    while received.last() != Some(&last) {
        received.extend(watch.next().await.unwrap().events.iter().map(|event| event.revision.0));
    }
    assert_eq!(received, (4..=last).collect::<Vec<_>>());
}

#[tokio::test(start_paused = true)]
async fn slow_watcher_is_disconnected_with_a_resume_revision() {
    let mut world = World::with_settings(1, |settings| settings.event_buffer.events = 4).await;
    let mut watch = world.node(1).watch(Revision(0)).unwrap();
    world.put(1).await;
    assert_eq!(watch.next().await.unwrap().last_revision, Revision(1));
    for _ in 0..10 {
        world.put(1).await;
    }
    let error = watch.next().await.err();
    assert_eq!(error, Some(WatchError::ConsumerTooSlow { resume: Revision(1) }));
    pause(1_000).await;
    let mut resumed = world.node(1).watch(Revision(1)).unwrap();
    assert_eq!(resumed.next().await.unwrap().last_revision, Revision(2));
}

#[tokio::test(start_paused = true)]
async fn watch_starting_inside_an_entry_gets_the_rest_of_it() {
    let mut world = World::new(1).await;
    let commands = (0..5).map(|_| world.command()).collect();
    propose(&world.node(1), commands).await.unwrap();
    let mut watch = world.node(1).watch(Revision(2)).unwrap();
    let next = watch.next().await.unwrap();
    let received: Vec<u64> = next.events.iter().map(|event| event.revision.0).collect();
    assert_eq!((received, next.last_revision), (vec![3, 4, 5], Revision(5)));
}

#[tokio::test(start_paused = true)]
async fn skewed_clock_is_corrected_by_peers() {
    let mut world = World::new(3).await;
    world.put(1).await;
    for hours in [6, -6] {
        world.clocks[&1].skew_millis.store(hours * 3_600_000, Ordering::Relaxed);
        // Wait for the samples of this node's clock that were taken before the skew changed to
        // expire. The samples of the peers' clocks count immediately.
        pause(20_000).await;
        let [own, other] = [1, 2].map(|id| world.node(id).clock().now().micros());
        assert!(own.abs_diff(other) < 1_000_000, "{own} {other}");
    }
}
