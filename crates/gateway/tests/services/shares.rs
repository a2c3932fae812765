//! One login cannot empty the calendars.

use crate::callers::{Asked, HOSPITAL, Served};
use crate::tokens::login;
use crate::world::{book, leg, reason, request_id, ward};
use futures::future::join_all;
use gateway::Settings;
use ledger::words::{AgendaShape, Clues, Opening, Role};
use wire::v1;
use wire::v1::booking_service_client::BookingServiceClient;

const LARGE: &str = "OCIMB000030";

async fn with_beds(beds: u32) -> Served {
    let served = Served::new().await;
    served.world.hospital(LARGE, beds).await;
    served.world.report(LARGE, 1, beds).await;
    served
}

/// The booking's name, or the reason against it.
async fn booked(by: &Asked, request: v1::BookRequest) -> Result<String, String> {
    let answer = BookingServiceClient::new(by.clone()).book(request).await;
    answer.map(|told| told.into_inner().grants.remove(0).name).map_err(|status| reason(&status))
}

#[tokio::test]
async fn a_citizen_has_their_share_however_they_ask() {
    let served = with_beds(100).await;
    let (max, bed) = (Settings::default().citizen_places_max, || book(&ward(LARGE)));
    let app = served.signed_in(&login(8, Role::Citizen));
    // This one is taken through another server than the one that counts.
    let author = Some(v1::Author { principal: 8, role: v1::Role::Citizen.into() });
    let elsewhere = v1::BookRequest { author, ..bed() };
    served.world.booking().await.book(elsewhere).await.expect("there is room");
    let first = bed();
    let name = booked(&app, first.clone()).await.expect("there is room");
    booked(&app, bed()).await.expect("there is room");

    let rush = join_all((0..max + 4).map(|_| booked(&app, bed()))).await;
    let refused: Vec<_> = rush.into_iter().filter_map(Result::err).collect();
    assert_eq!(refused, ["TOO_MANY_PLACES"; 7]);
    assert_eq!(booked(&app, first).await.as_ref(), Ok(&name), "it is answered as before");
    booked(&served.signed_in(&login(9, Role::Citizen)), bed()).await.expect("they have none");

    let cancel = v1::CancelBookingRequest { name, request_id: request_id(), ..Default::default() };
    BookingServiceClient::new(app.clone()).cancel_booking(cancel).await.expect("it is theirs");
    let two = v1::BookRequest { legs: vec![leg(&ward(LARGE)); 2], ..bed() };
    assert_eq!(booked(&app, two).await, Err("TOO_MANY_PLACES".into()));
    booked(&app, bed()).await.expect("one was given back");
}

#[tokio::test]
async fn what_was_refused_takes_nothing_of_a_share() {
    let served = with_beds(1).await;
    let app = served.signed_in(&login(8, Role::Citizen));
    booked(&app, book(&ward(LARGE))).await.expect("there is one");
    for _ in 0..=Settings::default().citizen_places_max {
        assert_eq!(booked(&app, book(&ward(LARGE))).await, Err("TAKEN".into()));
    }
}

#[tokio::test]
async fn a_desk_that_holds_its_share_still_books() {
    let served = with_beds(1_100).await;
    let asked = served.signed_in(&login(17, Role::Desk));
    let mut desk = BookingServiceClient::new(asked.clone());
    let hold = |places| v1::CreateHoldRequest {
        legs: vec![leg(&ward(LARGE)); places],
        hold_seconds: 3_600,
        request_id: request_id(),
        ..Default::default()
    };
    let mut last = v1::GrantResponse::default();
    for _ in 0..Settings::default().caller_holds_max / 8 {
        last = desk.create_hold(hold(8)).await.expect("it is within the share").into_inner();
    }
    let refused = desk.create_hold(hold(1)).await.expect_err("it is beyond");
    assert_eq!(reason(&refused), "TOO_MANY_PLACES");
    assert!(refused.message().contains("desk:17 you may have 1000 places"), "{refused:?}");
    booked(&asked, book(&ward(LARGE))).await.expect("no patient waits for that");
    let confirm = v1::ConfirmHoldRequest {
        name: last.grants.remove(0).name,
        fencing: last.fencing,
        request_id: request_id(),
        ..Default::default()
    };
    desk.confirm_hold(confirm).await.expect("it is held");
    desk.create_hold(hold(8)).await.expect("bookings do not count");
}

#[tokio::test]
async fn a_desk_goes_beyond_the_room_there_is_and_a_citizen_does_not() {
    let served = with_beds(1).await;
    let [app, desk] = [Role::Citizen, Role::Desk].map(|role| served.signed_in(&login(8, role)));
    booked(&desk, book(&ward(LARGE))).await.expect("there is one");
    let beyond = || v1::BookRequest { overcapacity_reason: "urge".into(), ..book(&ward(LARGE)) };
    assert_eq!(booked(&app, beyond()).await, Err("OTHER_ROLE".into()));
    booked(&desk, beyond()).await.expect("it answers for that");
}

#[tokio::test]
async fn only_its_own_clinic_overfills_a_slot() {
    let served = with_beds(1).await;
    let now = served.world.nodes[0].replica.view().moment();
    let (start, end) = (now.plus_seconds(3_600), now.plus_seconds(4_200));
    let shape = AgendaShape::of([Opening { start, end, capacity: 1 }])[0];
    let room = format!("facilities/{LARGE}/services/room");
    let publish = v1::PublishAgendaRequest {
        service: room,
        shape: Some(wire::agenda::shape_message(&shape)),
        request_id: request_id(),
        ..Default::default()
    };
    served.world.capacity().await.publish_agenda(publish).await.expect("it is a slot");
    for (clues, refusal) in [(HOSPITAL, Some("NOT_YOUR_FACILITY")), (LARGE, None)] {
        let facility = Clues::parse(clues).ok();
        let desk = served.signed_in(&access::Login { facility, ..login(8, Role::Desk) });
        let slot = book(&format!("facilities/{LARGE}/slots/0-0"));
        let beyond = v1::BookRequest { overcapacity_reason: "urge".into(), ..slot };
        assert_eq!(booked(&desk, beyond).await.err().as_deref(), refusal);
    }
}
