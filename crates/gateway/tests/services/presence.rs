//! A hospital that loses its link.

use crate::referrals::{Client, create, get};
use crate::world::{World, book, clock, ward};
use api::v1::{self, PresenceSignal};
use std::time::Duration;
use tonic::Code;

const HOSPITAL: &str = "OCIMB000022";

fn report(signal: PresenceSignal) -> v1::ReportPresenceRequest {
    v1::ReportPresenceRequest {
        name: format!("facilities/{HOSPITAL}"),
        signal: signal.into(),
        screen: 0,
    }
}

/// Waits until the hospital has reported its presence, and is offline or not.
async fn wait_until_offline(world: &World, expected: bool) {
    let is_reached = || {
        let view = world.nodes[0].replica.view();
        view.presences().any(|(id, _)| view.offline_since(id).is_some() == expected)
    };
    let wait = async {
        while !is_reached() {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), wait).await.expect("the presence changes");
}

async fn is_unreceived(world: &World, name: &str) -> bool {
    let request = v1::GetBookingRequest { name: name.to_owned(), ..Default::default() };
    let response = world.booking().await.get_booking(request).await.expect("read the booking");
    response.into_inner().commitment.expect("the booking").unreceived
}

#[tokio::test]
async fn sender_must_telephone_a_silent_hospital_until_it_returns() {
    clock::use_fixed_start();
    let world = World::new(1).await;
    world.hospital(HOSPITAL, 4).await;
    world.report(HOSPITAL, 1, 4).await;
    world.upgrade_to_newest().await;
    let mut capacity = world.capacity().await;
    capacity.report_presence(report(PresenceSignal::Agent)).await.expect("report");
    wait_until_offline(&world, false).await;

    // The cluster is idle, so only the leader's own entry can reveal the silence.
    clock::advance(45);
    wait_until_offline(&world, true).await;

    let search = v1::SearchPlacesRequest { need: create().need, ..Default::default() };
    let found = world.booking().await.search_places(search).await.expect("search").into_inner();
    assert!(found.candidates[0].offline);

    let mut referrals = Client::new(world.channel(0).await);
    let emergency = v1::CreateReferralRequest {
        origin: String::new(),
        person: Default::default(),
        triage: v1::Triage::Red.into(),
        ..create()
    };
    let name = referrals.create_referral(emergency).await.expect("refer").into_inner().name;
    let referral = get(&mut referrals, &name).await;
    let status = |referral: v1::Referral| referral.acknowledgement.expect("it is due").status();
    assert_eq!(referral.decision.as_ref().expect("the decision").rows[0].offline_seconds, 1_200);
    assert_eq!(status(referral), v1::AcknowledgementStatus::Overdue);

    let granted = world.booking().await.book(book(&ward(HOSPITAL))).await.expect("book");
    let booking = &granted.into_inner().grants[0].name;
    assert!(is_unreceived(&world, booking).await);

    capacity.report_presence(report(PresenceSignal::Agent)).await.expect("report");
    wait_until_offline(&world, false).await;
    assert!(!is_unreceived(&world, booking).await);
    assert_eq!(status(get(&mut referrals, &name).await), v1::AcknowledgementStatus::Pending);
}

#[tokio::test]
async fn report_needs_a_signal_and_a_known_facility() {
    let world = World::new(1).await;
    let mut capacity = world.capacity().await;

    let unknown = capacity.report_presence(report(PresenceSignal::Agent)).await;
    assert_eq!(unknown.expect_err("no such facility").code(), Code::NotFound);

    world.hospital(HOSPITAL, 4).await;
    let empty = capacity.report_presence(report(PresenceSignal::Unspecified)).await;
    assert_eq!(empty.expect_err("no signal").code(), Code::InvalidArgument);
}
