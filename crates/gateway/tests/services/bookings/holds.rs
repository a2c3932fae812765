//! Holding and booking through unary calls.

use crate::world::{World, book, leg, reason, request_id, ward};
use api::v1;
use tonic_types::StatusExt;

const HOSPITAL: &str = "OCIMB000010";

async fn set_up() -> World {
    let world = World::new(1).await;
    world.hospital(HOSPITAL, 4).await;
    world.report(HOSPITAL, 1, 2).await;
    world
}

#[tokio::test]
async fn bed_is_found_held_confirmed_and_discharged() {
    let world = set_up().await;
    let mut desk = world.booking().await;
    let need = v1::Need {
        kind: Some(v1::need::Kind::Bed(v1::BedNeed {
            area: v1::BedArea::General.into(),
            ..Default::default()
        })),
        near: Some(v1::Position { latitude: 17.0, longitude: -96.7 }),
        ..Default::default()
    };
    let search = v1::SearchPlacesRequest { need: Some(need), ..Default::default() };
    let response =
        desk.search_places(search.clone()).await.expect("search for places").into_inner();
    let place = &response.candidates[0];
    assert_eq!((place.place.as_str(), place.free), (ward(HOSPITAL).as_str(), 2));
    assert_eq!(place.freshness(), v1::Freshness::Fresh);
    assert!(place.distance_metres.is_some_and(|metres| (6_000..8_000).contains(&metres)));

    let basic = v1::SearchPlacesRequest { view: v1::CandidateView::Basic.into(), ..search.clone() };
    let brief = desk.search_places(basic).await.expect("search for places").into_inner();
    let same = &brief.candidates[0];
    assert_eq!((same.place_number, same.free), (place.place_number, place.free));
    assert_eq!((&same.facility, same.distance_metres), (&place.facility, place.distance_metres));
    assert!(same.place.is_empty() && brief.remedies.is_none());
    let wrong = v1::SearchPlacesRequest { view: 9, ..search };
    let error = desk.search_places(wrong).await.expect_err("the view is invalid");
    assert!(error.message().contains("view"), "{error}");

    let hold = v1::CreateHoldRequest {
        legs: vec![leg(&place.place)],
        request_id: request_id(),
        ..Default::default()
    };
    let held = desk.create_hold(hold.clone()).await.expect("hold a bed").into_inner();
    assert!(held.expire_time.is_some());
    assert_eq!(held.grants[0].place, ward(HOSPITAL));
    let name = held.grants[0].name.clone();
    assert!(name.starts_with("holds/"));
    let again =
        desk.create_hold(hold).await.expect("a retry returns the original response").into_inner();
    assert_eq!((again.grants, again.revision), (held.grants, held.revision));

    let confirm = |fencing, request_id| v1::ConfirmHoldRequest {
        name: name.clone(),
        fencing,
        request_id,
        ..Default::default()
    };
    let wrong = desk
        .confirm_hold(confirm(held.fencing + 1, request_id()))
        .await
        .expect_err("the fencing token is wrong");
    assert_eq!(reason(&wrong), "FENCING_MISMATCH");
    let details = format!("{:?}", wrong.get_error_details());
    assert!(
        !details.contains(&held.fencing.to_string()),
        "the error leaks the fencing token: {details}"
    );
    desk.confirm_hold(confirm(held.fencing, request_id())).await.expect("confirm the hold");

    let booking = name.replace("holds", "bookings");
    let get = v1::GetBookingRequest { name: booking.clone(), ..Default::default() };
    let current = desk
        .get_booking(get.clone())
        .await
        .expect("get the booking")
        .into_inner()
        .commitment
        .expect("the response has the booking");
    assert_eq!(current.status(), v1::CommitmentStatus::Booked);
    assert_eq!((current.name, current.time_zone), (booking.clone(), "America/Mexico_City".into()));

    let name = booking.clone();
    let arrival = v1::RecordArrivalRequest { name, request_id: request_id(), ..Default::default() };
    desk.record_arrival(arrival).await.expect("record the arrival");
    let name = booking;
    let discharge =
        v1::RecordDischargeRequest { name, request_id: request_id(), ..Default::default() };
    desk.record_discharge(discharge).await.expect("record the discharge");
    let current = desk
        .get_booking(get)
        .await
        .expect("the ended booking is retained")
        .into_inner()
        .commitment
        .expect("the response has the booking");
    assert_eq!(current.status(), v1::CommitmentStatus::Fulfilled);
}

#[tokio::test]
async fn last_place_is_granted_only_once() {
    let world = set_up().await;
    let mut desk = world.booking().await;
    for _ in 0..2 {
        desk.book(book(&ward(HOSPITAL))).await.expect("book a bed");
    }
    let error = desk.book(book(&ward(HOSPITAL))).await.expect_err("the ward is full");
    assert_eq!((error.code(), reason(&error).as_str()), (tonic::Code::Aborted, "TAKEN"));
}

#[tokio::test]
async fn request_outcome_can_be_looked_up() {
    let world = set_up().await;
    let mut desk = world.booking().await;
    let asked = book(&ward(HOSPITAL));
    let look_up = |request_id| v1::LookUpRequestRequest { request_id, sequence: 0 };
    let unknown = desk.look_up_request(look_up(asked.request_id.clone())).await;
    assert_eq!(reason(&unknown.expect_err("the request was not sent yet")), "UNKNOWN_REQUEST");
    let booked = desk.book(asked.clone()).await.expect("book a bed").into_inner();
    let looked_up =
        desk.look_up_request(look_up(asked.request_id)).await.expect("look up the request");
    let outcome = looked_up.into_inner().outcome.expect("the response has an outcome");
    assert_eq!(outcome.commitment, Some(booked.grants[0].id));
    assert_eq!(outcome.revision, booked.revision);
}

#[tokio::test]
async fn extending_a_hold_changes_its_fencing_token() {
    let world = set_up().await;
    let mut desk = world.booking().await;
    let hold = v1::CreateHoldRequest {
        legs: vec![leg(&ward(HOSPITAL))],
        request_id: request_id(),
        ..Default::default()
    };
    let held = desk.create_hold(hold).await.expect("hold a bed").into_inner();
    let name = held.grants[0].name.clone();
    let extend = v1::ExtendHoldRequest {
        name: name.clone(),
        fencing: held.fencing,
        hold_seconds: 600,
        request_id: request_id(),
        ..Default::default()
    };
    let extended = desk.extend_hold(extend).await.expect("extend the hold").into_inner();
    assert!(extended.fencing > held.fencing);
    let seconds =
        |time: Option<prost_types::Timestamp>| time.expect("the hold has an expiry").seconds;
    assert!(seconds(extended.expire_time) > seconds(held.expire_time));
    let release = |fencing| v1::ReleaseHoldRequest {
        name: name.clone(),
        fencing,
        request_id: request_id(),
        ..Default::default()
    };
    let old =
        desk.release_hold(release(held.fencing)).await.expect_err("the fencing token is stale");
    assert_eq!(reason(&old), "FENCING_MISMATCH");
    desk.release_hold(release(extended.fencing)).await.expect("release the hold");
}

#[tokio::test]
async fn transfer_moves_a_booking_atomically() {
    const OTHER_HOSPITAL: &str = "OCIMB000022";
    let world = set_up().await;
    world.hospital(OTHER_HOSPITAL, 1).await;
    world.report(OTHER_HOSPITAL, 1, 1).await;
    let mut desk = world.booking().await;
    let booked = desk.book(book(&ward(HOSPITAL))).await.expect("book a bed").into_inner();
    let transfer = v1::TransferBookingRequest {
        name: booked.grants[0].name.clone(),
        candidates: leg(&ward(OTHER_HOSPITAL)).candidates,
        request_id: request_id(),
        ..Default::default()
    };
    let moved = desk.transfer_booking(transfer).await.expect("transfer the booking").into_inner();
    assert_eq!(moved.grants[0].place, ward(OTHER_HOSPITAL));
    let get = v1::GetBookingRequest { name: moved.grants[0].name.clone(), ..Default::default() };
    let response = desk.get_booking(get).await.expect("get the booking").into_inner();
    let from = response.commitment.expect("the response has the booking").transferred_from;
    assert_eq!(from, booked.grants[0].name);
}

#[tokio::test]
async fn second_bed_needs_opt_in_and_reports_the_conflict() {
    let world = set_up().await;
    let mut desk = world.booking().await;
    let asked = |another| {
        let person = vec![7; 16].into();
        v1::BookRequest { person, another, ..book(&ward(HOSPITAL)) }
    };
    let first = desk.book(asked(false)).await.expect("book a bed").into_inner();
    assert!(first.in_the_way.is_empty());
    let error = desk.book(asked(false)).await.expect_err("the patient already has a bed");
    assert_eq!(reason(&error), "HAS_ANOTHER");
    assert!(error.message().contains(&first.grants[0].id.to_string()), "{error}");
    let second =
        desk.book(asked(true)).await.expect("a second bed is requested explicitly").into_inner();
    assert_eq!(second.in_the_way, [first.grants[0].name.clone()]);
}

#[tokio::test]
async fn patients_in_full_wards_can_be_exchanged() {
    const OTHER_HOSPITAL: &str = "OCIMB000022";
    let world = World::new(1).await;
    let mut desk = world.booking().await;
    let mut names = Vec::new();
    for clues in [HOSPITAL, OTHER_HOSPITAL] {
        world.hospital(clues, 1).await;
        world.report(clues, 1, 1).await;
        let booked = desk.book(book(&ward(clues))).await.expect("book a bed").into_inner();
        let name = booked.grants[0].name.clone();
        names.push(name.clone());
        let arrival =
            v1::RecordArrivalRequest { name, request_id: request_id(), ..Default::default() };
        desk.record_arrival(arrival).await.expect("record the arrival");
    }
    let exchange = v1::ExchangeBookingsRequest {
        name: names[0].clone(),
        other: names[1].clone(),
        request_id: request_id(),
        ..Default::default()
    };
    desk.exchange_bookings(exchange).await.expect("exchange the bookings");
    for (name, clues) in names.iter().zip([OTHER_HOSPITAL, HOSPITAL]) {
        let get = v1::GetBookingRequest { name: name.clone(), ..Default::default() };
        let response = desk.get_booking(get).await.expect("get the booking").into_inner();
        assert_eq!(response.commitment.expect("the response has the booking").place, ward(clues));
    }
}

#[tokio::test]
async fn early_arrival_error_shows_the_clinics_local_time() {
    let world = World::new(1).await;
    let clinic = crate::world::hospital("OCIMB000010", 1);
    world
        .import(vec![v1::FacilityRecord { time_zone: "America/Hermosillo".into(), ..clinic }])
        .await;
    let today = std::time::UNIX_EPOCH.elapsed().expect("after 1970").as_secs() / 86_400;
    let seconds = i64::try_from((today + 9) * 86_400 + 16 * 3_600).expect("a time");
    let publish = v1::PublishAgendaRequest {
        service: "facilities/OCIMB000010/services/room".into(),
        shape: Some(v1::AgendaShape {
            start_time: Some(prost_types::Timestamp { seconds, nanos: 0 }),
            step_seconds: 3_600,
            length_seconds: 3_600,
            columns: 1,
            row_seconds: 86_400,
            rows: 1,
            capacity: 1,
        }),
        request_id: request_id(),
        ..Default::default()
    };
    let published =
        world.capacity().await.publish_agenda(publish).await.expect("publish the agenda");
    let slot = format!("facilities/OCIMB000010/slots/{}-0", published.into_inner().agenda);
    let mut desk = world.booking().await;
    let name =
        desk.book(book(&slot)).await.expect("book the slot").into_inner().grants.remove(0).name;
    let arrival = v1::RecordArrivalRequest { name, request_id: request_id(), ..Default::default() };
    let error = desk.record_arrival(arrival).await.expect_err("the appointment is days ahead");
    assert!(error.message().contains("09:00 (America/Hermosillo)"), "{error:?}");
}
