//! A hospital that loses its link.

use crate::facility::{self, FacilityClient};
use crate::referrals::{Client, create, get};
use crate::world::{World, book, clock, ward};
use api::v1::capacity_item::Item;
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

/// Starts a cluster with a hospital that has reported its beds, and opens its stream.
async fn streaming_hospital() -> (World, FacilityClient) {
    clock::use_fixed_start();
    let world = World::new(1).await;
    world.hospital(facility::HOSPITAL, 4).await;
    world.report(facility::HOSPITAL, 1, 4).await;
    let stream = FacilityClient::open(&world, None).await;
    (world, stream)
}

async fn send_heartbeat(stream: &mut FacilityClient, sequence: u64) {
    let heartbeat = Item::Heartbeat(v1::Heartbeat { facility: String::new(), incarnation: 1 });
    stream.send(vec![v1::CapacityItem { sequence, item: Some(heartbeat) }]).await;
    assert_eq!(stream.next_outcomes().await[0].reason(), v1::ErrorReason::Unspecified);
}

/// Reports an open ward page, and waits until that is committed.
async fn open_screen(world: &World) {
    let name = format!("facilities/{}", facility::HOSPITAL);
    let screen = v1::ReportPresenceRequest { name, ..report(PresenceSignal::Screen) };
    world.capacity().await.report_presence(screen).await.expect("report");
    wait_until_offline(world, false).await;
}

#[tokio::test]
#[ignore = "suite: stress"]
async fn heartbeats_keep_a_hospital_online_while_its_screen_sleeps() {
    let (world, mut stream) = streaming_hospital().await;
    open_screen(&world).await;
    clock::advance(45);
    wait_until_offline(&world, true).await;

    send_heartbeat(&mut stream, 1).await;
    clock::advance(10);
    send_heartbeat(&mut stream, 2).await;
    wait_until_offline(&world, false).await;

    // An open stream can hide a dead link.
    clock::advance(45);
    wait_until_offline(&world, true).await;

    let mut reopened = FacilityClient::open(&world, None).await;
    send_heartbeat(&mut reopened, 1).await;
    wait_until_offline(&world, false).await;
}

#[tokio::test]
async fn reports_between_heartbeats_count_as_presence() {
    let (world, mut stream) = streaming_hospital().await;
    send_heartbeat(&mut stream, 1).await;
    send_heartbeat(&mut stream, 2).await;
    wait_until_offline(&world, false).await;
    let heard = || world.nodes[0].replica.view().presences().next().map(|(_, it)| it.agent_heard);
    let before = heard();

    clock::advance(10);
    stream.send(vec![crate::world::report(facility::HOSPITAL, 3, 2)]).await;
    crate::schedules::eventually(async || (heard() > before).then_some(())).await;
}

#[tokio::test]
async fn rare_heartbeats_do_not_put_a_hospital_offline() {
    let (world, mut stream) = streaming_hospital().await;
    send_heartbeat(&mut stream, 1).await;
    clock::advance(300);
    send_heartbeat(&mut stream, 2).await;

    // A signal from the heartbeats would be committed no later than the screen's.
    open_screen(&world).await;
    let view = world.nodes[0].replica.view();
    assert!(view.presences().all(|(id, _)| !view.has_agent(id)));
}
