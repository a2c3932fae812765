//! Membership: joining, replacing, and rejected nodes.

use crate::world::{CLUSTER_IDENTITY, World, deadline_in, member, pause, propose};
use ledger::model::Revision;
use replica::{
    ClusterIdentity, Fatal, Member, MembershipError, NodeId, ProposeError, Role, Settings,
};

#[tokio::test(start_paused = true)]
async fn node_joins_after_the_log_was_purged() {
    let mut world = World::new(3).await;
    for _ in 0..40 {
        world.put(1).await;
    }
    let leader = world.leader().await;
    world.node(leader).checkpoint_now().await.unwrap();
    pause(500).await;
    world.start(4).await;
    let follower = world.follower().await;
    world.node(follower).join(member(4)).await.unwrap();
    let status = world.node(leader).status();
    let joined = status.members.iter().find(|m| m.member.id == NodeId(4)).unwrap();
    assert!(joined.is_voter);
    world.converge().await;
    pause(1_000).await;
    let mut watch = world.node(4).watch(Revision(0)).unwrap();
    assert_eq!(watch.next().await.unwrap().events[0].revision, Revision(1));
    // Joining is idempotent.
    world.node(follower).join(member(4)).await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn dead_node_is_replaced() {
    let mut world = World::new(3).await;
    world.put(1).await;
    let dead = world.follower().await;
    world.crash(dead).await;
    world.start(4).await;
    let leader = world.leader().await;
    world.node(leader).replace(NodeId(dead), member(4)).await.unwrap();
    let ids: Vec<u64> = world.node(leader).status().members.iter().map(|m| m.member.id.0).collect();
    assert!(!ids.contains(&dead) && ids.contains(&4), "{ids:?}");
    world.put(4).await;
    world.converge().await;
    let error = world.node(leader).remove(NodeId(dead)).await.unwrap_err();
    assert_eq!(error, MembershipError::NotAMember { id: NodeId(dead) });
}

#[tokio::test(start_paused = true)]
async fn incompatible_nodes_cannot_join() {
    let mut world = World::new(3).await;
    world.put(1).await;
    let leader = world.leader().await;
    let foreign = [
        (4, ClusterIdentity { cluster: 8, ..CLUSTER_IDENTITY }),
        (5, ClusterIdentity { fingerprint: [9; 32], ..CLUSTER_IDENTITY }),
    ];
    for (id, identity) in foreign {
        world.start_with(id, Settings::new(NodeId(id), identity, 1, 0)).await;
    }
    world.start(6).await;
    let mut abroad = Settings::new(NodeId(8), CLUSTER_IDENTITY, 1, 0);
    abroad.residency.local = "US".parse().unwrap();
    world.start_with(8, abroad).await;
    let node = world.node(leader);
    let rows = [
        (member(4), "another cluster:"),
        (member(5), "a different cluster configuration"),
        (Member { id: NodeId(6), address: member(1).address }, "is already a member"),
        (member(8), "is in US, and this cluster's data may only be in MX"),
        (member(9), "does not respond"),
    ];
    for (candidate, expected) in rows {
        let error = node.join(candidate.clone()).await.unwrap_err().to_string();
        assert!(error.contains(expected), "{candidate:?}: {error}");
    }
    let again = node.initialize((1..=3).map(member).collect()).await.unwrap_err();
    assert_eq!(again, MembershipError::AlreadyInitialized);
}

#[tokio::test(start_paused = true)]
async fn voter_that_lost_its_disk_needs_a_new_id() {
    let mut world = World::new(3).await;
    world.put(1).await;
    let lost = world.follower().await;
    world.crash(lost).await;
    world.disks.remove(&lost);
    world.mesh.set_isolated(lost, true);
    world.start(lost).await;
    let leader = world.leader().await;
    // Try to add the wiped node before its former peers contact it.
    world.mesh.set_isolated(lost, false);
    let error = world.node(leader).join(member(lost)).await.unwrap_err();
    assert!(matches!(error, MembershipError::DuplicateMember { .. }), "{error}");
    pause(2_000).await;
    // By now the peers have called the wiped node, and it has detected that its data is lost.
    let fatal = world.fatal.lock().unwrap().clone();
    let is_expected = Fatal::DiskLost { node: NodeId(lost) };
    assert!(
        !fatal.is_empty() && fatal.iter().all(|failure| *failure == (lost, is_expected.clone())),
        "{fatal:?}"
    );
    assert!(is_expected.to_string().contains("rejoin under a new id with `cupo cluster replace`"));
    let status = world.node(lost).status();
    assert_eq!((status.term, status.log.last, status.members.len()), (0, 0, 0), "{status:?}");
    // The wiped node's process exits, and the same machine returns under a new node ID.
    world.stop(lost).await;
    world.start(4).await;
    world.node(leader).replace(NodeId(lost), member(4)).await.unwrap();
    world.put(4).await;
    world.converge().await;
}

#[tokio::test(start_paused = true)]
async fn voter_that_lost_its_disk_does_not_vote() {
    let mut world = World::new(3).await;
    world.put(1).await;
    let leader = world.leader().await;
    let lost = world.follower().await;
    let third = 6 - leader - lost;
    world.crash(leader).await;
    world.crash(lost).await;
    world.disks.remove(&lost);
    world.start(lost).await;
    // The third node has a log and requests votes; the wiped node's vote would make it leader.
    pause(10_000).await;
    assert_ne!(world.node(third).status().role, Role::Leader);
    let status = world.node(lost).status();
    assert_eq!((status.term, status.log.last), (0, 0), "{status:?}");
    assert!(world.fatal.lock().unwrap().contains(&(lost, Fatal::DiskLost { node: NodeId(lost) })));
    // The old leader returns with its disk intact, which restores the quorum, and nothing is lost.
    world.start(leader).await;
    world.leader().await;
    world.put(third).await;
}

#[tokio::test(start_paused = true)]
async fn member_with_its_data_can_change_address() {
    let mut world = World::new(3).await;
    world.put(1).await;
    for id in 1..=3 {
        let moved = Member { id: NodeId(id), address: format!("moved-{id}") };
        world.node(1).join(moved.clone()).await.unwrap();
        let another = Member { id: NodeId(4), ..moved };
        world.start(4).await;
        let error = world.node(1).join(another).await.unwrap_err();
        assert!(matches!(error, MembershipError::DuplicateMember { .. }), "{error}");
        world.put(id).await;
    }
    world.stop(4).await;
    world.converge().await;
    let status = world.node(2).status();
    let addresses = status.members.iter().map(|status| status.member.address.as_str());
    assert_eq!(addresses.collect::<Vec<_>>(), ["moved-1", "moved-2", "moved-3"]);
    world.assert_nothing_fatal();
}

/// A node that restarts from an old copy of its disk has lost entries that it acknowledged. The
/// node stops, and the leader carries on.
#[tokio::test(start_paused = true)]
async fn disk_rolled_back_to_a_backup_is_detected() {
    let mut world = World::new(3).await;
    world.put(1).await;
    world.converge().await;
    let old = world.follower().await;
    let backup = world.disks[&old].fork(9);
    backup.power_cut();
    for _ in 0..5 {
        world.put(1).await;
    }
    world.converge().await;
    let leader = world.leader().await;
    let term = world.node(leader).status().term;
    world.crash(old).await;
    world.disks.insert(old, backup);
    world.start(old).await;
    pause(2_000).await;
    let fatal = world.fatal.lock().unwrap().clone();
    // A real process would have exited at the first fatal error.
    let is_expected = |failure: &(u64, Fatal)| {
        failure.0 == old && matches!(failure.1, Fatal::DiskRolledBack { .. })
    };
    assert!(!fatal.is_empty() && fatal.iter().all(is_expected), "{fatal:?}");
    // The rolled-back node has neither voted nor accepted entries.
    let status = world.node(old).status();
    assert!(status.log.last < world.node(leader).status().log.last, "{status:?}");
    assert_eq!((world.leader().await, world.node(leader).status().term), (leader, term));
    world.put(leader).await;
}

/// A disk copied before the node joined the cluster lists no members, so a node restarted from it
/// has no peer to ask whether it was rolled back. The rollback must still be detected.
#[tokio::test(start_paused = true)]
async fn disk_rolled_back_to_before_joining_is_detected() {
    let mut world = World::new(3).await;
    world.start(4).await;
    let backup = world.disks[&4].fork(9);
    backup.power_cut();
    world.node(1).join(member(4)).await.unwrap();
    world.put(4).await;
    pause(1_000).await;
    world.crash(4).await;
    world.disks.insert(4, backup);
    world.start(4).await;
    pause(2_000).await;
    let fatal = world.fatal.lock().unwrap().clone();
    let is_expected = |failure: &(u64, Fatal)| {
        failure.0 == 4 && matches!(failure.1, Fatal::DiskRolledBack { .. })
    };
    assert!(!fatal.is_empty() && fatal.iter().all(is_expected), "{fatal:?}");
    world.put(1).await;
}

/// A node with an intact disk never reports a rollback, however often it restarts.
#[tokio::test(start_paused = true)]
async fn restart_is_not_mistaken_for_a_rollback() {
    let mut world = World::new(3).await;
    for _ in 0..3 {
        for id in 1..=3 {
            world.put(id).await;
            world.crash(id).await;
            world.start(id).await;
            pause(2_000).await;
        }
    }
    world.converge().await;
    world.assert_nothing_fatal();
}

/// With different identity keys, the same CURP (Mexico's personal ID code) would be registered as
/// two people.
#[tokio::test(start_paused = true)]
async fn node_with_other_identity_keys_cannot_join_or_rejoin() {
    let mut world =
        World::with_settings(3, |settings| settings.identity_keys = [(1, 7)].into()).await;
    world.put(1).await;
    let mut other = world.settings(4);
    other.identity_keys = [(1, 8)].into();
    world.start_with(4, other).await;
    let error = world.node(1).join(member(4)).await.unwrap_err();
    assert_eq!(error, MembershipError::OtherIdentityKeys { id: NodeId(4), version: 1 });
    world.assert_nothing_fatal();

    let follower = world.follower().await;
    world.stop(follower).await;
    let mut other = world.settings(follower);
    other.identity_keys = [(1, 8), (2, 9)].into();
    world.start_with(follower, other).await;
    pause(2_000).await;
    let fatal = world.fatal.lock().unwrap().clone();
    let is_expected = |failure: &(u64, Fatal)| {
        failure.0 == follower && matches!(failure.1, Fatal::OtherIdentityKeys { version: 1, .. })
    };
    assert!(!fatal.is_empty() && fatal.iter().all(is_expected), "{fatal:?}");
}

#[tokio::test(start_paused = true)]
async fn node_with_other_identity_keys_stops_even_if_started_first() {
    let mut world =
        World::with_settings(3, |settings| settings.identity_keys = [(1, 7)].into()).await;
    world.put(1).await;
    for node in 1..=3 {
        world.stop(node).await;
    }
    for (node, key) in [(3, 8), (1, 7), (2, 7)] {
        world.assert_nothing_fatal();
        let mut settings = world.settings(node);
        settings.identity_keys = [(1, key)].into();
        world.start_with(node, settings).await;
        pause(3_000).await;
        if node == 1 {
            let command = world.command();
            let result = propose(&world.node(3), vec![command]).await;
            assert_eq!(result, Err(ProposeError::Diverged), "no majority for either key");
        }
    }
    let fatal = world.fatal.lock().unwrap().clone();
    assert!(!fatal.is_empty() && fatal.iter().all(|(node, _)| *node == 3), "{fatal:?}");
    world.stop(3).await;
    pause(3_000).await;
    world.put(1).await;
}

#[tokio::test(start_paused = true)]
async fn uninitialized_node_rejects_proposals() {
    let mut world = World::new(3).await;
    let alone = world.start(4).await;
    let command = world.command();
    let error = propose(&alone, vec![command.clone()]).await.unwrap_err();
    assert_eq!(error, ProposeError::NotReady);
    world.node(1).propose(vec![command], deadline_in(5)).await.unwrap();
}
