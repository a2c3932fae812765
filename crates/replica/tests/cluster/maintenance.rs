//! Leadership transfer, draining, read replicas, and the checks that protect the quorum.

use crate::world::{World, deadline_in, member, pause, propose};
use ledger::model::{self, Author};
use replica::{Consistency, Member, MembershipError, NodeId, Role};
use std::time::Duration;

/// Starts a cluster at the newest feature level, led by node 1.
pub async fn cluster(voters: u64) -> World {
    let world = World::new(voters).await;
    let operator = Author { principal: 1, role: model::Role::Operator };
    world.node(1).raise_level(Some(operator), deadline_in(10)).await.unwrap();
    pause(1_000).await;
    world.node(1).transfer_leadership(Some(NodeId(1))).await.unwrap();
    pause(500).await;
    world
}

/// Starts three voters, and node 4 as a read replica.
async fn cluster_with_replica() -> World {
    let mut world = cluster(3).await;
    world.start(4).await;
    world.node(2).add_read_replica(member(4)).await.unwrap();
    pause(1_000).await;
    world
}

/// Returns the voters and the read replicas, as the leader sees them.
async fn voters_and_replicas(world: &World) -> (Vec<u64>, Vec<u64>) {
    let members = world.node(world.leader().await).status().members;
    let voters = members.iter().filter(|status| status.is_voter);
    let replicas = members.iter().filter(|status| status.is_read_replica);
    (voters.map(|it| it.member.id.0).collect(), replicas.map(|it| it.member.id.0).collect())
}

fn quorum_at_risk(voters: usize, unavailable: &[u64]) -> Result<(), MembershipError> {
    let unavailable = unavailable.iter().copied().map(NodeId).collect();
    Err(MembershipError::QuorumAtRisk { voters, unavailable })
}

#[tokio::test(start_paused = true)]
async fn leadership_goes_to_the_requested_voter() {
    let mut world = cluster(5).await;
    for id in [3, 5, 5, 2, 1, 4] {
        world.node(2).transfer_leadership(Some(NodeId(id))).await.unwrap();
        assert_eq!(world.leader().await, id);
        world.put(1).await;
    }
    world.node(4).transfer_leadership(None).await.unwrap();
    assert_ne!(world.leader().await, 4);
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn leadership_goes_only_to_a_node_that_can_lead() {
    let mut world = cluster_with_replica().await;
    let node = world.node(1);
    let transfer = async |id| node.transfer_leadership(Some(NodeId(id))).await;
    assert_eq!(transfer(9).await, Err(MembershipError::NotAMember { id: NodeId(9) }));
    assert_eq!(transfer(4).await, Err(MembershipError::NotAVoter { id: NodeId(4) }));
    node.drain(NodeId(2)).await.unwrap();
    assert_eq!(transfer(2).await, Err(MembershipError::Drained { id: NodeId(2) }));
    world.crash(3).await;
    assert_eq!(transfer(3).await, Err(MembershipError::UnfitToLead { id: NodeId(3) }));
    assert_eq!(node.transfer_leadership(None).await, Err(MembershipError::NoSuccessor));
    node.undrain(NodeId(2)).await.unwrap();
    node.transfer_leadership(None).await.unwrap();
    assert_eq!(world.leader().await, 2);
}

#[tokio::test(start_paused = true)]
async fn abandoned_transfer_leaves_a_working_leader() {
    let mut world = cluster(3).await;
    let node = world.node(1);
    let transfer = node.transfer_leadership(Some(NodeId(2)));
    assert!(tokio::time::timeout(Duration::from_millis(50), transfer).await.is_err());
    pause(3_000).await;
    node.transfer_leadership(Some(NodeId(1))).await.unwrap();
    world.put(1).await;
    assert_eq!(world.leader().await, 1);
}

#[tokio::test(start_paused = true)]
async fn drained_node_gives_up_and_avoids_leadership() {
    let mut world = cluster(3).await;
    world.node(1).drain(NodeId(1)).await.unwrap();
    assert!(world.node(1).is_drained());
    for round in 0..6 {
        let leader = world.leader().await;
        assert_ne!(leader, 1);
        world.put(1).await;
        world.converge().await;
        let term = world.node(leader).status().term;
        if round % 2 == 0 {
            world.crash(leader).await;
        } else {
            world.stop(leader).await;
        }
        let successor = world.leader().await;
        assert_eq!((successor, world.node(successor).status().term), (5 - leader, term + 1));
        world.start(leader).await;
        pause(2_000).await;
    }
}

#[tokio::test(start_paused = true)]
async fn drained_node_leads_while_no_other_can() {
    let mut world = cluster(3).await;
    world.node(1).drain(NodeId(2)).await.unwrap();
    world.stop(3).await;
    world.put(1).await;
    world.crash(1).await;
    // Node 3 lacks the last entry, so only the drained node can win the election.
    world.start(3).await;
    assert_eq!(world.leader().await, 2);
    world.put(3).await;
    pause(5_000).await;
    assert_eq!(world.leader().await, 3);
}

#[tokio::test(start_paused = true)]
async fn drain_lasts_across_restarts_and_address_changes() {
    let mut world = cluster(3).await;
    world.stop(3).await;
    world.node(2).drain(NodeId(3)).await.unwrap();
    world.start(3).await;
    world.node(1).join(Member { id: NodeId(3), address: "moved".into() }).await.unwrap();
    world.put(3).await;
    world.converge().await;
    for id in 1..=3 {
        world.node(id).checkpoint_now().await.unwrap();
    }
    for id in 1..=3 {
        world.crash(id).await;
    }
    for id in 1..=3 {
        world.start(id).await;
    }
    pause(5_000).await;
    assert_eq!([1, 2, 3].map(|id| world.node(id).is_drained()), [false, false, true]);
    world.node(3).undrain(NodeId(3)).await.unwrap();
    pause(500).await;
    assert!(!world.node(3).is_drained());
}

#[tokio::test(start_paused = true)]
async fn only_one_of_two_concurrent_drains_succeeds() {
    let world = cluster(3).await;
    let two = world.node(2);
    let three = world.node(3);
    let results = tokio::join!(two.drain(NodeId(2)), three.drain(NodeId(3)));
    let rejected = quorum_at_risk(3, &[2, 3]);
    assert!(results == (Ok(()), rejected.clone()) || results == (rejected, Ok(())), "{results:?}");
}

#[tokio::test(start_paused = true)]
async fn change_that_would_cost_the_quorum_is_rejected() {
    let mut world = cluster_with_replica().await;
    let node = world.node(2);
    node.drain(NodeId(4)).await.unwrap();
    world.crash(3).await;
    assert_eq!(node.drain(NodeId(2)).await, quorum_at_risk(3, &[2, 3]));
    assert_eq!(node.remove(NodeId(2)).await, quorum_at_risk(2, &[3]));
    assert_eq!(node.promote(NodeId(4)).await, quorum_at_risk(4, &[3, 4]));
    assert_eq!(voters_and_replicas(&world).await, (vec![1, 2, 3], vec![4]));
    world.crash(4).await;
    let error = node.promote(NodeId(4)).await.unwrap_err();
    assert!(matches!(error, MembershipError::Unreachable { id: NodeId(4), .. }), "{error}");
    node.remove(NodeId(4)).await.unwrap();
    node.remove(NodeId(3)).await.unwrap();
    world.put(2).await;
}

#[tokio::test(start_paused = true)]
async fn dead_voter_can_be_removed_while_another_is_drained() {
    let mut world = cluster(3).await;
    world.node(1).drain(NodeId(2)).await.unwrap();
    assert_eq!(world.node(1).remove(NodeId(3)).await, quorum_at_risk(2, &[2]));
    world.crash(3).await;
    world.node(1).remove(NodeId(3)).await.unwrap();
    world.put(1).await;
}

#[tokio::test(start_paused = true)]
async fn read_replica_serves_but_is_not_part_of_a_quorum() {
    let mut world = cluster_with_replica().await;
    let applied = world.put(4).await;
    let view = world.node(4).read(Consistency::Linearizable, deadline_in(5)).await.unwrap();
    assert!(view.revision() >= applied.revision);
    world.crash(2).await;
    world.crash(3).await;
    let command = world.command();
    assert!(propose(&world.node(4), vec![command]).await.is_err());
    assert!(world.node(4).read(Consistency::Linearizable, deadline_in(5)).await.is_err());
    assert_eq!(world.node(4).status().role, Role::Learner);
}

#[tokio::test(start_paused = true)]
async fn read_replica_does_not_vote_until_promoted() {
    let mut world = cluster_with_replica().await;
    let node = world.node(1);
    world.crash(4).await;
    world.start(4).await;
    node.join(Member { id: NodeId(4), address: "moved".into() }).await.unwrap();
    world.start(5).await;
    node.join(member(5)).await.unwrap();
    world.start(6).await;
    node.replace(NodeId(5), member(6)).await.unwrap();
    node.remove(NodeId(6)).await.unwrap();
    assert_eq!(voters_and_replicas(&world).await, (vec![1, 2, 3], vec![4]));
    world.start(7).await;
    for _ in 0..2 {
        node.replace(NodeId(4), member(7)).await.unwrap();
        assert_eq!(voters_and_replicas(&world).await, (vec![1, 2, 3], vec![7]));
    }
    for _ in 0..2 {
        node.promote(NodeId(7)).await.unwrap();
        assert_eq!(voters_and_replicas(&world).await, (vec![1, 2, 3, 7], vec![]));
    }
    let error = node.add_read_replica(member(7)).await.unwrap_err();
    assert_eq!(error, MembershipError::AlreadyAVoter { id: NodeId(7) });
}

#[tokio::test(start_paused = true)]
async fn read_replica_can_replace_a_voter_but_a_voter_cannot() {
    let mut world = cluster_with_replica().await;
    world.crash(3).await;
    let error = world.node(1).replace(NodeId(3), member(2)).await.unwrap_err();
    assert_eq!(error, MembershipError::DuplicateMember { existing: member(2) });
    world.node(1).replace(NodeId(3), member(4)).await.unwrap();
    assert_eq!(voters_and_replicas(&world).await, (vec![1, 2, 4], vec![]));
}
