//! Routine referrals, under the shipped policy.

use super::appointments::{DESK, change_request};
use crate::referrals::Client;
use crate::schedules::{clinic, eventually, hour, slots};
use crate::world::{World, book, hospital, reason, request_id};
use api::v1::policy_service_client::PolicyServiceClient;
use api::v1::{self, OfferAnswer, Triage};

const CLINIC: &str = "BCIMB000010";
const ZONE: &str = "America/Tijuana";
const DOCTOR: Option<v1::Author> =
    Some(v1::Author { principal: 6, role: v1::Role::Facility as i32 });

/// Refers a patient to a clinic whose slots start in three days.
async fn refer(horizon_days: u32, triage: Triage) -> (World, Client) {
    let (world, _) = clinic(ZONE, horizon_days).await;
    let policy = v1::Policy { person_required_time: None, ..input::policy::default_policy() };
    let operator = v1::Author { principal: 1, role: v1::Role::Operator.into() };
    let request =
        change_request!(PutPolicyRequest { policy: Some(policy), author: Some(operator) });
    PolicyServiceClient::new(world.channel(0).await)
        .put_policy(request)
        .await
        .expect("put the policy");

    let kind = slots(&world).await[0].kind.expect("a kind").kind;
    let Some(v1::service_kind::Kind::Outpatient(specialty)) = kind else { panic!("{kind:?}") };
    let need = v1::Need {
        kind: Some(v1::need::Kind::Outpatient(v1::SlotNeed { specialty, ..Default::default() })),
        near: hospital(CLINIC, 1).position,
        ..Default::default()
    };
    let request = change_request!(CreateReferralRequest {
        need: Some(need),
        triage: triage.into(),
        author: DESK
    });
    let mut client = Client::new(world.channel(0).await);
    client.create_referral(request).await.expect("create the referral");
    (world, client)
}

async fn list(client: &Client, routine: bool, answered: bool) -> Option<v1::AskedOffer> {
    let parent = format!("facilities/{CLINIC}");
    let request =
        v1::ListOffersRequest { parent, routine: Some(routine), answered, ..Default::default() };
    client.clone().list_offers(request).await.expect("list the offers").into_inner().offers.pop()
}

fn answer() -> v1::AnswerOfferRequest {
    change_request!(AnswerOfferRequest { name: "referrals/0".into(), offer: 1, author: DOCTOR })
}

fn notice_seconds(offer: &v1::Offer) -> i64 {
    offer.start_time.expect("a time").seconds - offer.deadline_time.expect("a time").seconds
}

#[tokio::test]
async fn slot_follows_the_deadline_and_can_be_exchanged() {
    let (world, mut client) = refer(20, Triage::Green).await;
    let asked = eventually(async || list(&client, true, false).await).await;
    let offer = asked.offer.unwrap();
    assert_eq!((asked.working_days_left, hour(ZONE, offer.deadline_time)), (3, 23));
    assert!(notice_seconds(&offer) >= 86_400);
    assert_eq!(list(&client, false, false).await, None);

    let free = slots(&world).await;
    let accept = |index: usize| v1::AnswerOfferRequest {
        accepted: true,
        slot: free[index].name.clone(),
        ..answer()
    };
    world.booking().await.book(book(&free[0].name)).await.unwrap();
    assert_eq!(reason(&client.answer_offer(accept(0)).await.unwrap_err()), "TAKEN");
    assert_eq!(list(&client, true, false).await.unwrap().offer.as_ref(), Some(&offer));

    client.answer_offer(accept(1)).await.unwrap();
    let booked = list(&client, true, true).await.unwrap().offer.unwrap();
    assert_eq!((booked.answer(), booked.start_time), (OfferAnswer::Accepted, free[1].start_time));
    assert!(slots(&world).await.iter().any(|slot| slot.name == offer.place));
}

#[tokio::test]
async fn early_slot_shortens_the_deadline() {
    let (_world, client) = refer(6, Triage::Blue).await;
    let offer = eventually(async || list(&client, true, false).await?.offer).await;
    assert_eq!(hour(ZONE, offer.start_time), 9);
    assert!((86_400..=86_401).contains(&notice_seconds(&offer)), "{offer:?}");
}

#[tokio::test]
async fn declined_referral_returns_only_if_reopened() {
    let (world, mut client) = refer(20, Triage::Green).await;
    let offer = eventually(async || list(&client, true, false).await?.offer).await;
    let refusal = v1::OfferRefusal::DoesNotMeetCriteria.into();
    client.answer_offer(v1::AnswerOfferRequest { refusal, ..answer() }).await.unwrap();
    assert!(list(&client, true, true).await.unwrap().reopenable);

    let view = world.nodes[0].replica.view();
    let index = router::ServiceIndex::build(&view);
    let tomorrow = view.moment().plus_seconds(86_400);
    let planned = router::plan(&index, &view, ledger::model::ReferralId(0), tomorrow).unwrap();
    assert!(planned.offering.candidates.is_empty());

    let both = v1::AnswerOfferRequest { reopen: true, refusal, ..answer() };
    assert_eq!(reason(&client.answer_offer(both).await.unwrap_err()), "INVALID_ARGUMENT");
    client.answer_offer(v1::AnswerOfferRequest { reopen: true, ..answer() }).await.unwrap();
    let reopened = list(&client, true, false).await.unwrap().offer.unwrap();
    assert_eq!((reopened.place, reopened.deadline_time), (offer.place, offer.deadline_time));
}

#[tokio::test]
async fn referral_that_becomes_urgent_gets_minutes_and_the_first_slot() {
    let (world, mut client) = refer(20, Triage::Green).await;
    client.triage_referral(crate::referrals::triage("referrals/0")).await.unwrap();

    let offer = eventually(async || list(&client, false, false).await?.offer).await;
    let deadline = api::time::moment("", &offer.deadline_time.unwrap()).unwrap();
    assert!(deadline.seconds_since(world.nodes[0].replica.view().moment()) <= 600);
    assert_eq!(offer.place, slots(&world).await[0].name);
    assert_eq!(list(&client, true, false).await, None);
}
