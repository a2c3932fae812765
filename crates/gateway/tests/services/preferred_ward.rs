//! Emergency referrals to a ward that the desk chose.

use crate::referrals::{Client, create, get, set_up};
use crate::world::{World, ward};
use tonic::Code;
use wire::v1::{self, ReferralStage, Triage};

/// The CLUES codes of the two hospitals that [`set_up`] registers.
const HOSPITALS: [&str; 2] = ["OCIMB000010", "OCIMB000022"];

fn request(clues: &str, triage: Triage) -> v1::CreateReferralRequest {
    v1::CreateReferralRequest { preferred_ward: ward(clues), triage: triage.into(), ..create() }
}

async fn set_up_newest_level() -> (World, Client) {
    let (world, client) = set_up().await;
    world.upgrade_to_newest().await;
    (world, client)
}

/// Creates a referral that must get a bed, and returns its name and ward.
async fn book(client: &mut Client, request: v1::CreateReferralRequest) -> (String, String) {
    let created = client.create_referral(request).await.expect("create the referral").into_inner();
    assert_eq!(created.stage(), ReferralStage::Accepted);
    let referral = get(client, &created.name).await;
    assert_eq!(referral.offers.len(), 1);
    (created.name, referral.offers[0].service.clone())
}

#[tokio::test]
async fn chosen_ward_is_booked_once() {
    for clues in HOSPITALS {
        let (_world, mut client) = set_up_newest_level().await;
        let first = request(clues, Triage::Red);
        let booked = book(&mut client, first.clone()).await;
        assert_eq!(booked.1, ward(clues));
        assert_eq!(book(&mut client, first).await, booked, "a retry changes nothing");
        let second = client.create_referral(request(clues, Triage::Red)).await;
        let second = second.expect("create another referral").into_inner();
        assert_eq!(get(&mut client, &second.name).await.waits_for, booked.0);
    }
}

#[tokio::test]
async fn full_ward_falls_back_to_the_nearest_free_bed() {
    let (world, mut client) = set_up_newest_level().await;
    world.report(HOSPITALS[1], 2, 0).await;
    let (_, booked) = book(&mut client, request(HOSPITALS[1], Triage::Red)).await;
    assert_eq!(booked, ward(HOSPITALS[0]));
}

#[tokio::test]
async fn preferred_ward_must_exist_and_needs_an_emergency() {
    let (_world, mut client) = set_up_newest_level().await;
    for (clues, triage, code) in [
        (HOSPITALS[1], Triage::Green, Code::InvalidArgument),
        (HOSPITALS[1], Triage::Unspecified, Code::InvalidArgument),
        ("OCIMB999990", Triage::Red, Code::NotFound),
    ] {
        let error = client.create_referral(request(clues, triage)).await.expect_err(clues);
        assert_eq!(error.code(), code, "{error}");
    }
    let listed = client.list_referrals(v1::ListReferralsRequest::default()).await;
    assert_eq!(listed.expect("list the referrals").into_inner().referrals, []);
}
