//! The destination of an emergency referral: found automatically, chosen by the desk, or lost.

use crate::referrals::{Client, advance, create, get, set_up};
use crate::world::{World, reason, report, request_id, ward};
use api::v1::incident_service_client::IncidentServiceClient;
use api::v1::occupancy_service_client::OccupancyServiceClient;
use api::v1::{self, ReferralStage, Triage};
use tonic::Code;

/// The CLUES codes of the two hospitals that [`set_up`] registers. The first one refers.
const HOSPITALS: [&str; 2] = ["OCIMB000010", "OCIMB000022"];

fn request(clues: &str, triage: Triage) -> v1::CreateReferralRequest {
    v1::CreateReferralRequest { preferred_ward: ward(clues), triage: triage.into(), ..create() }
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
        let (_world, mut client) = set_up().await;
        let first = request(clues, Triage::Red);
        let booked = book(&mut client, first.clone()).await;
        assert_eq!(booked.1, ward(clues));
        assert_eq!(book(&mut client, first).await, booked, "a retry changes nothing");
        let second = client
            .create_referral(request(clues, Triage::Red))
            .await
            .expect("repeat the request")
            .into_inner();
        assert!(second.repeated);
        assert_eq!(second.name, booked.0);
    }
}

#[tokio::test]
async fn full_ward_falls_back_to_the_nearest_free_bed() {
    let (world, mut client) = set_up().await;
    world.report(HOSPITALS[0], 2, 0).await;
    let (_, booked) = book(&mut client, request(HOSPITALS[0], Triage::Red)).await;
    assert_eq!(booked, ward(HOSPITALS[1]));
}

#[tokio::test]
async fn response_says_whether_the_chosen_ward_was_refused() {
    for (clues, is_refused) in HOSPITALS.into_iter().zip([true, false]) {
        let (world, mut client) = set_up().await;
        flood(&world, HOSPITALS[0]).await;
        let created = client.create_referral(request(clues, Triage::Red)).await.expect("refer");
        assert_eq!(created.into_inner().preferred_ward_refused, is_refused);
    }
}

#[tokio::test]
async fn preferred_ward_must_exist_and_needs_an_emergency() {
    let (_world, mut client) = set_up().await;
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

fn automatic(triage: Triage) -> v1::CreateReferralRequest {
    v1::CreateReferralRequest { triage: triage.into(), ..create() }
}

async fn redirect(client: &mut Client, name: &str, ward: &str) -> v1::Referral {
    let request = v1::RedirectReferralRequest {
        name: name.into(),
        ward: ward.into(),
        author: create().author,
        request_id: request_id(),
        ..Default::default()
    };
    client.redirect_referral(request).await.expect("redirect the referral");
    let referral = get(client, name).await;
    assert_eq!(referral.offers.last().expect("an offer").service, ward);
    referral
}

#[tokio::test]
async fn call_to_the_former_ward_acknowledges_nothing() {
    use v1::AcknowledgementStatus::{Pending, Telephoned};
    let (_world, mut client) = set_up().await;
    let (name, former) = book(&mut client, request(HOSPITALS[1], Triage::Red)).await;
    let call = |ward: &str| v1::AcknowledgeReferralRequest {
        name: name.clone(),
        ward: ward.into(),
        by_telephone: true,
        author: create().author,
        request_id: request_id(),
        ..Default::default()
    };
    client.acknowledge_referral(call(&former)).await.expect("record the call");
    let turned = redirect(&mut client, &name, &ward(HOSPITALS[0])).await;
    let awaited = turned.acknowledgement.expect("an acknowledgement");
    assert_eq!(awaited.status(), Pending);
    let error = client.acknowledge_referral(call(&former)).await.expect_err("the ward changed");
    assert_eq!(reason(&error), "REFERRAL_MOVED");
    let query = v1::ListReferralsRequest { unacknowledged: true, ..Default::default() };
    let listed = client.list_referrals(query.clone()).await.expect("list").into_inner();
    assert_eq!(listed.referrals.len(), 1);

    let hour = prost_types::Duration { seconds: 3_600, nanos: 0 };
    let consistency =
        Some(v1::Consistency { want: Some(v1::consistency::Want::MaxStaleness(hour)) });
    let cached = v1::ListReferralsRequest { consistency, ..query.clone() };
    // Outlast a snapshot that was taken before the referral.
    tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    let listed = client.list_referrals(cached.clone()).await.expect("list").into_inner();
    assert_eq!(listed.referrals.len(), 1);

    client.acknowledge_referral(call(&awaited.ward)).await.expect("record the call");
    let given = get(&mut client, &name).await.acknowledgement.expect("an acknowledgement");
    assert_eq!((given.status(), given.author), (Telephoned, create().author));
    assert_eq!(client.list_referrals(query).await.expect("list").into_inner().referrals, []);
    assert_eq!(client.list_referrals(cached).await.expect("list").into_inner().referrals, []);
}

async fn flood(world: &World, clues: &str) {
    let mut item = report(clues, 2, 0);
    if let Some(v1::capacity_item::Item::Report(report)) = &mut item.item {
        report.beds = Some(v1::BedCount { out_of_order: 4, open: 4, ..Default::default() });
    }
    world.send_item(item).await;
}

#[tokio::test]
async fn own_ward_is_named_but_only_staff_can_choose_it() {
    for triage in [Triage::Red, Triage::Yellow, Triage::Green] {
        let (_world, mut client) = set_up().await;
        let created = client.create_referral(automatic(triage)).await.expect("refer").into_inner();
        assert_eq!(created.own_ward, ward(HOSPITALS[0]));
        let offers = get(&mut client, &created.name).await.offers;
        let offered: Vec<_> = offers.into_iter().map(|offer| offer.service).collect();
        assert_eq!(offered, [ward(HOSPITALS[1])]);
        let referral = redirect(&mut client, &created.name, &created.own_ward).await;
        assert_eq!(referral.stage(), ReferralStage::Accepted);
        assert_eq!(referral.own_ward, "");
    }
}

/// Books a bed and records the departure. Returns the event that moves the booking's deadline.
async fn extend_by_departure(world: &World, client: &mut Client) -> v1::CommitmentChange {
    let (name, _) = book(client, request(HOSPITALS[1], Triage::Red)).await;
    let departure = advance(&name, ReferralStage::Departed);
    let departed = client.advance_referral(departure).await.expect("depart").into_inner();

    let resume_after_revision = Some(departed.revision - 1);
    let request = v1::WatchRequest { resume_after_revision, ..Default::default() };
    let mut watch = world.cluster().await.watch(request).await.expect("watch").into_inner();
    let events = loop {
        let response = watch.message().await.expect("no error").expect("the watch is open");
        if let Some(v1::watch_response::Message::Events(batch)) = response.message {
            break batch.events;
        }
    };

    let extended = events.into_iter().find_map(|event| match event.happening? {
        v1::event::Happening::Commitment(change) => {
            (change.kind() == v1::commitment_change::Kind::Extended).then_some(change)
        }
        _ => None,
    });
    extended.expect("the departure moves the deadline")
}

#[tokio::test]
async fn departure_extends_a_booking_and_not_a_hold() {
    let (world, mut client) = set_up().await;

    let extended = extend_by_departure(&world, &mut client).await;
    assert_eq!(extended.status(), v1::CommitmentStatus::Booked);
    assert!(extended.name.starts_with("bookings/"), "{}", extended.name);
}

#[tokio::test]
async fn sender_is_offered_another_ward_after_departure() {
    const THIRD: &str = "OCIMB000034";
    let (world, mut client) = set_up().await;
    world.hospital(THIRD, 4).await;
    world.report(THIRD, 1, 3).await;
    let (name, _) = book(&mut client, request(HOSPITALS[1], Triage::Red)).await;
    client.advance_referral(advance(&name, ReferralStage::Departed)).await.expect("depart");
    flood(&world, HOSPITALS[1]).await;
    let alerted = get(&mut client, &name).await;
    assert_eq!(alerted.alert(), v1::BedAlert::OutOfService);
    assert_eq!(alerted.alternative.expect("an alternative").service, ward(THIRD));
    let repeated = client.create_referral(automatic(Triage::Red)).await.expect("repeat");
    assert_eq!(repeated.into_inner().alternative.expect("an alternative").service, ward(THIRD));
    let turned = redirect(&mut client, &name, &ward(THIRD)).await;
    assert_eq!(turned.stage(), ReferralStage::Departed);
    assert_eq!(turned.escalate_time, None);

    let request = v1::ListBookingsRequest {
        parent: format!("facilities/{}", HOSPITALS[1]),
        called_off: true,
        consistency: NEWEST,
        ..Default::default()
    };
    let lost = world.booking().await.list_bookings(request).await.expect("list").into_inner();
    let lost: Vec<_> = lost.commitments.iter().map(|bed| (&bed.referral, bed.status())).collect();
    assert_eq!(lost, [(&name, v1::CommitmentStatus::Transferred)]);
}

#[tokio::test]
async fn called_off_bed_names_its_closed_referral() {
    for reason in [v1::CloseReason::Improved, v1::CloseReason::Died] {
        let (world, mut client) = set_up().await;
        let (name, _) = book(&mut client, request(HOSPITALS[1], Triage::Red)).await;
        let close = v1::CloseReferralRequest {
            name: name.clone(),
            reason: reason.into(),
            death_confirmed: (reason == v1::CloseReason::Died).then_some(true),
            author: create().author,
            request_id: request_id(),
            ..Default::default()
        };
        client.close_referral(close).await.expect("close");

        let list = v1::ListBookingsRequest {
            parent: format!("facilities/{}", HOSPITALS[1]),
            called_off: true,
            consistency: NEWEST,
            ..Default::default()
        };
        let lost = world.booking().await.list_bookings(list).await.expect("list").into_inner();
        let referrals: Vec<_> = lost.commitments.into_iter().map(|bed| bed.referral).collect();
        assert_eq!(referrals, [name], "{reason:?}");
    }
}

#[tokio::test]
async fn nearest_hospitals_list_one_out_of_service_last() {
    let (world, _) = set_up().await;
    flood(&world, HOSPITALS[0]).await;
    let request = v1::GetOccupancyRequest {
        area: v1::BedArea::General.into(),
        near: create().need.and_then(|need| need.near),
        consistency: Some(v1::Consistency {
            want: Some(v1::consistency::Want::Linearizable(true)),
        }),
        ..Default::default()
    };
    let mut client = OccupancyServiceClient::new(world.channel(0).await);
    let found = client.get_occupancy(request).await.expect("list hospitals").into_inner();
    let flags: Vec<_> = found.hospitals.iter().map(|hospital| hospital.out_of_service).collect();
    assert_eq!(flags, [false, true]);
}

#[tokio::test]
async fn citizen_is_told_that_only_staff_set_triage() {
    let (_world, mut client) = set_up().await;
    let author = Some(v1::Author { principal: 9, role: v1::Role::Citizen.into() });
    let request =
        v1::CreateReferralRequest { author, origin: String::new(), ..automatic(Triage::Red) };
    let error = client.create_referral(request).await.expect_err("a citizen sets no triage");
    assert_eq!(reason(&error), "REFERRAL_NEEDS_STAFF");
}

#[tokio::test]
async fn direct_booking_that_loses_its_ward_is_listed_for_its_sender() {
    let (world, _) = set_up().await;
    let mut client = world.booking().await;
    // The first booking is the caller's own, and the second is another desk's.
    for author in [None, create().author] {
        let request = v1::BookRequest { author, ..crate::world::book(&ward(HOSPITALS[1])) };
        client.book(request).await.expect("book a bed");
    }
    let request = v1::ListBookingsRequest {
        parent: create().origin,
        outgoing_alerts: true,
        consistency: Some(v1::Consistency {
            want: Some(v1::consistency::Want::Linearizable(true)),
        }),
        ..Default::default()
    };
    let before = client.list_bookings(request.clone()).await.expect("list").into_inner();
    assert_eq!(before.commitments, []);
    flood(&world, HOSPITALS[1]).await;
    let after = client.list_bookings(request).await.expect("list").into_inner();
    let alerts: Vec<_> = after.commitments.iter().map(|bed| (bed.id, bed.alert())).collect();
    assert_eq!(alerts, [(0, v1::BedAlert::OutOfService)]);
}

const NEWEST: Option<v1::Consistency> =
    Some(v1::Consistency { want: Some(v1::consistency::Want::Linearizable(true)) });

/// Evacuates the second hospital, whose last report has no occupied bed, after one arrival.
async fn evacuate_after_an_arrival(world: &World) -> v1::IncidentResponse {
    let author = Some(v1::Author { principal: 1, role: v1::Role::Operator.into() });
    let mut bookings = world.booking().await;
    for _ in 0..2 {
        bookings.book(crate::world::book(&ward(HOSPITALS[1]))).await.expect("book a bed");
    }
    let arrival = v1::RecordArrivalRequest {
        name: "bookings/0".into(),
        author,
        request_id: request_id(),
        ..Default::default()
    };
    bookings.record_arrival(arrival).await.expect("record the arrival");

    let request = v1::CreateIncidentRequest {
        evacuated_facility: format!("facilities/{}", HOSPITALS[1]),
        justification: v1::JustificationReason::LifeInDanger.into(),
        author,
        request_id: request_id(),
        ..Default::default()
    };
    let mut incidents = IncidentServiceClient::new(world.channel(0).await);
    incidents.create_incident(request).await.expect("evacuate").into_inner()
}

#[tokio::test]
async fn evacuation_moves_late_arrivals_and_leaves_no_free_bed() {
    let (world, _) = set_up().await;
    world.report(HOSPITALS[1], 2, 4).await;

    let evacuation = evacuate_after_an_arrival(&world).await;
    assert_eq!(evacuation.patients.len(), 1, "the patient on the way is not evacuated");

    let request = v1::GetOccupancyRequest {
        region: format!("facilities/{}", HOSPITALS[1]),
        area: v1::BedArea::General.into(),
        consistency: NEWEST,
        ..Default::default()
    };
    let mut client = OccupancyServiceClient::new(world.channel(0).await);
    let found = client.get_occupancy(request).await.expect("read the occupancy").into_inner();
    let beds = found.total.and_then(|total| total.beds).expect("the beds");
    assert_eq!((beds.reporting, beds.free), (4, 0));
}

#[tokio::test]
async fn evacuees_of_a_childrens_hospital_need_paediatric_beds() {
    let (world, _) = set_up().await;
    let mut record = crate::world::hospital(HOSPITALS[1], 4);
    record.display_name = "Hospital Pediátrico de Ejemplo".into();
    world.import(vec![record]).await;
    world.report(HOSPITALS[1], 2, 4).await;

    let patient = evacuate_after_an_arrival(&world).await.patients.remove(0);
    let Some(v1::need::Kind::Bed(bed)) = patient.need.and_then(|need| need.kind) else {
        panic!("the patient needs no bed")
    };
    assert_eq!(bed.age_group(), v1::AgeGroup::Paediatric);
}
