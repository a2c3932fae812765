//! The dispatcher: referrals get offers automatically.

use crate::world::{World, request_id};
use api::v1;
use api::v1::referral_service_client::ReferralServiceClient;
use gateway::Settings;
use std::time::Duration;
use tonic::transport::Channel;

type Client = ReferralServiceClient<Channel>;

const DESK: v1::Author = v1::Author { principal: 5, role: v1::Role::Desk as i32 };
const FACILITY: v1::Author = v1::Author { principal: 6, role: v1::Role::Facility as i32 };

async fn set_up(free: u32) -> (World, Client) {
    let world = World::with_settings(1, Settings::default()).await;
    world.hospital("OCIMB000022", 4).await;
    world.report("OCIMB000022", 1, free).await;
    let client = ReferralServiceClient::new(world.channel(0).await);
    (world, client)
}

async fn refer(client: &mut Client, triage: v1::Triage) -> String {
    let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
    let need = v1::Need {
        kind: Some(v1::need::Kind::Bed(bed)),
        near: Some(v1::Position { latitude: 17.06, longitude: -96.72 }),
        ..Default::default()
    };
    let request = v1::CreateReferralRequest {
        need: Some(need),
        triage: triage.into(),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    };
    let created = client.create_referral(request).await.expect("create the referral").into_inner();
    created.name
}

/// Returns a referral's history, once the index includes its acceptance.
async fn wait_for_history(client: &mut Client, name: &str) -> Vec<v1::ReferralChange> {
    for _ in 0..200 {
        let request = v1::ListReferralHistoryRequest {
            name: name.into(),
            page_size: 100,
            page_token: String::new(),
        };
        let response = client
            .list_referral_history(request)
            .await
            .expect("list the referral history")
            .into_inner();
        assert!(response.next_page_token.is_empty());
        let changes: Vec<_> = response
            .events
            .into_iter()
            .filter_map(|event| match event.happening {
                Some(v1::event::Happening::Referral(change)) => Some(change),
                _ => None,
            })
            .collect();
        if changes.iter().any(|change| change.kind() == v1::referral_change::Kind::Accepted) {
            return changes;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    panic!("the history of {name} has no acceptance");
}

/// Waits for a referral to reach this stage and returns it.
async fn wait_for_stage(client: &mut Client, name: &str, stage: v1::ReferralStage) -> v1::Referral {
    for _ in 0..200 {
        let request = v1::GetReferralRequest { name: name.into(), consistency: None };
        let referral = client
            .get_referral(request)
            .await
            .expect("get the referral")
            .into_inner()
            .referral
            .expect("the response has the referral");
        if referral.stage == stage as i32 {
            return referral;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    panic!("{name} did not reach {stage:?}");
}

#[tokio::test]
async fn referral_gets_an_offer_with_an_explained_decision() {
    let (_world, mut client) = set_up(2).await;
    let name = refer(&mut client, v1::Triage::Green).await;
    let offered = wait_for_stage(&mut client, &name, v1::ReferralStage::Offered).await;
    assert_eq!(offered.offers.len(), 1, "one offer at a time");
    let decision = offered.decision.expect("the referral has a decision");
    assert_eq!(decision.check, v1::DecisionCheck::Holds as i32);
    assert_eq!(decision.rows.len(), 1);
    let cost = decision.rows[0].cost.expect("the cost is recomputed");
    assert_eq!(cost.total_seconds, decision.rows[0].total_seconds);

    let answer = v1::AnswerOfferRequest {
        name: name.clone(),
        offer: offered.offers[0].number,
        accepted: true,
        author: Some(FACILITY),
        request_id: request_id(),
        ..Default::default()
    };
    client.answer_offer(answer).await.expect("accept the offer");
    wait_for_stage(&mut client, &name, v1::ReferralStage::Accepted).await;
    let history = wait_for_history(&mut client, &name).await;
    let kinds: Vec<_> = history.iter().map(v1::ReferralChange::kind).collect();
    use v1::referral_change::Kind;
    let expected = [Kind::Requested, Kind::Triaged, Kind::Decided, Kind::Offered, Kind::Accepted];
    assert_eq!(kinds, expected);
    let decision = history[2].decision.clone().expect("the event has a decision");
    assert_eq!(decision.check, v1::DecisionCheck::Holds as i32);
    assert!(decision.rows.iter().all(|row| row.cost.is_some()), "every cost is recomputed");
}

#[tokio::test]
async fn emergency_gets_a_bed_at_once_and_others_wait() {
    let (world, mut client) = set_up(1).await;
    let red = refer(&mut client, v1::Triage::Red).await;
    wait_for_stage(&mut client, &red, v1::ReferralStage::Accepted).await;
    let green = refer(&mut client, v1::Triage::Green).await;
    // No bed is left: the referral waits, and its decision records why.
    let waiting = loop {
        let referral = wait_for_stage(&mut client, &green, v1::ReferralStage::Searching).await;
        if referral.decision.is_some() {
            break referral;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    };
    let decision = waiting.decision.expect("the loop ended on a decision");
    assert_eq!(decision.rows, []);
    let reasons: Vec<_> =
        decision.exclusions.iter().map(|exclusion| (exclusion.reason, exclusion.count)).collect();
    assert_eq!(reasons, [(v1::ExclusionReason::Full as i32, 1)]);
    // A freed bed is offered to the waiting referral immediately.
    world.report("OCIMB000022", 2, 3).await;
    wait_for_stage(&mut client, &green, v1::ReferralStage::Offered).await;
}
