//! Hospitals' emergency rates, and concurrent emergencies through different nodes.

use crate::people::consent::policy;
use crate::referrals::{Client, create, get};
use crate::world::{World, reason, request_id};
use api::v1;
use tonic::Code;

const HOSPITALS: [&str; 3] = ["OCIMB000010", "OCIMB000022", "OCIMB000034"];
const OPERATOR: v1::Author = v1::Author { principal: 1, role: v1::Role::Operator as i32 };

/// Starts a cluster with three hospitals at one position, which start two emergencies per hour.
async fn set_up(nodes: u64) -> World {
    let world = World::new(nodes).await;
    for clues in HOSPITALS {
        world.hospital(clues, 4).await;
        world.report(clues, 1, 4).await;
    }
    let mut routing = input::policy::default_policy().routing.expect("the default weights");
    routing.queues = Some(v1::QueueRule { default_emergencies_per_hour: 2, ..Default::default() });
    let request = v1::PutPolicyRequest {
        policy: Some(v1::Policy { routing: Some(routing), ..policy() }),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    world.policies().await.put_policy(request).await.expect("put the policy");
    world
}

async fn queue(client: &mut Client, clues: &str) -> v1::GetEmergencyQueueResponse {
    let want = Some(v1::consistency::Want::Linearizable(true));
    let request = v1::GetEmergencyQueueRequest {
        parent: format!("facilities/{clues}"),
        consistency: Some(v1::Consistency { want }),
    };
    client.get_emergency_queue(request).await.expect("read the queue").into_inner()
}

#[tokio::test]
async fn concurrent_emergencies_through_three_nodes_are_spread() {
    let world = set_up(3).await;
    let mut clients = Vec::new();
    for node in 0..3 {
        let mut client = Client::new(world.channel(node).await);
        assert!(queue(&mut client, HOSPITALS[0]).await.affects_ranking);
        clients.push(client);
    }
    let mut calls = tokio::task::JoinSet::new();
    for mut client in clients.iter().chain(&clients).cloned() {
        let request = v1::CreateReferralRequest {
            origin: String::new(),
            person: Default::default(),
            triage: v1::Triage::Red.into(),
            ..create()
        };
        calls.spawn(async move { client.create_referral(request).await });
    }
    let responses = calls.join_all().await;
    for clues in HOSPITALS {
        assert_eq!(queue(&mut clients[0], clues).await.incoming, 2, "{responses:?}");
    }
    let mut waiting = 0;
    for response in responses {
        let name = response.expect("create the referral").into_inner().name;
        let referral = get(&mut clients[0], &name).await;
        let decision = referral.decision.expect("the decision");
        assert_eq!(decision.rows[0].service, referral.offers[0].service);
        waiting += u32::from(decision.rows[0].wait_seconds > 0);
    }
    assert_eq!(waiting, 3);
}

#[tokio::test]
async fn rate_is_set_validated_and_removed() {
    let world = set_up(1).await;
    let mut client = Client::new(world.channel(0).await);
    let set = |emergencies_per_hour| v1::SetEmergencyRateRequest {
        name: format!("facilities/{}", HOSPITALS[0]),
        emergencies_per_hour,
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    client.set_emergency_rate(set(Some(255))).await.expect("set the rate");
    for rate in [0, 256] {
        let error = client.set_emergency_rate(set(Some(rate))).await.expect_err("out of range");
        assert_eq!(error.code(), Code::InvalidArgument);
    }
    let by_desk = v1::SetEmergencyRateRequest { author: create().author, ..set(Some(1)) };
    let error = client.set_emergency_rate(by_desk).await.expect_err("a desk may not set it");
    assert_eq!(reason(&error), "ROLE_MISSING");
    let stated = queue(&mut client, HOSPITALS[0]).await;
    assert_eq!((stated.emergencies_per_hour, stated.stated), (255, true));
    client.set_emergency_rate(set(None)).await.expect("remove the rate");
    let removed = queue(&mut client, HOSPITALS[0]).await;
    assert_eq!((removed.emergencies_per_hour, removed.stated), (2, false));
}
