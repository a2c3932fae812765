//! Quotas and rate limits: one caller cannot take all places.

use crate::callers::{AuthenticatedNode, Connection, HOSPITAL};
use crate::tokens::{settings_trusting, token_claims};
use crate::world::{World, book, leg, reason, report, request_id, ward};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use auth::BuiltInIssuer;
use futures::future::join_all;
use gateway::{RateLimits, Settings};
use ledger::model::{AgendaShape, Clues, PlannedSlot, Role};
use std::num::NonZeroU32;
use tonic::Request;

const LARGE_HOSPITAL: &str = "OCIMB000030";

async fn node_with_beds(beds: u32) -> AuthenticatedNode {
    let node = AuthenticatedNode::new().await;
    node.world.hospital(LARGE_HOSPITAL, beds).await;
    node.world.report(LARGE_HOSPITAL, 1, beds).await;
    node
}

/// Books, and returns the booking's name or the error reason.
async fn try_book(caller: &Connection, request: v1::BookRequest) -> Result<String, String> {
    let response = BookingServiceClient::new(caller.clone()).book(request).await;
    response
        .map(|granted| granted.into_inner().grants.remove(0).name)
        .map_err(|status| reason(&status))
}

#[tokio::test]
async fn citizen_quota_holds_across_nodes_and_concurrent_calls() {
    let node = node_with_beds(100).await;
    let max = Settings::default().citizen_places_max;
    let bed = || book(&ward(LARGE_HOSPITAL));
    let app = node.connect_with_claims(&token_claims(8, Role::Citizen));
    // Make the first booking through another gateway, to check that it still counts against the
    // citizen's quota.
    let author = Some(v1::Author { principal: 8, role: v1::Role::Citizen.into() });
    let elsewhere = v1::BookRequest { author, ..bed() };
    node.world.booking().await.book(elsewhere).await.expect("book a bed");
    let first = bed();
    let name = try_book(&app, first.clone()).await.expect("book a bed");
    try_book(&app, bed()).await.expect("book a bed");

    let burst = join_all((0..max + 4).map(|_| try_book(&app, bed()))).await;
    let rejected: Vec<_> = burst.into_iter().filter_map(Result::err).collect();
    assert_eq!(rejected, ["TOO_MANY_PLACES"; 7]);
    assert_eq!(
        try_book(&app, first).await.as_ref(),
        Ok(&name),
        "a retry returns the original response"
    );
    try_book(&node.connect_with_claims(&token_claims(9, Role::Citizen)), bed())
        .await
        .expect("another citizen has a separate quota");

    let cancel = v1::CancelBookingRequest { name, request_id: request_id(), ..Default::default() };
    BookingServiceClient::new(app.clone())
        .cancel_booking(cancel)
        .await
        .expect("cancel the booking");
    let two = v1::BookRequest { legs: vec![leg(&ward(LARGE_HOSPITAL)); 2], ..bed() };
    assert_eq!(try_book(&app, two).await, Err("TOO_MANY_PLACES".into()));
    try_book(&app, bed()).await.expect("the cancellation freed one place");
}

#[tokio::test]
async fn rejected_booking_uses_no_quota() {
    let node = node_with_beds(1).await;
    let app = node.connect_with_claims(&token_claims(8, Role::Citizen));
    try_book(&app, book(&ward(LARGE_HOSPITAL))).await.expect("book the only bed");
    for _ in 0..=Settings::default().citizen_places_max {
        assert_eq!(try_book(&app, book(&ward(LARGE_HOSPITAL))).await, Err("TAKEN".into()));
    }
}

#[tokio::test]
async fn desk_at_its_hold_quota_can_still_book() {
    let node = node_with_beds(1_100).await;
    let connection = node.connect_with_claims(&token_claims(17, Role::Desk));
    let mut desk = BookingServiceClient::new(connection.clone());
    let hold = |places| v1::CreateHoldRequest {
        legs: vec![leg(&ward(LARGE_HOSPITAL)); places],
        hold_seconds: 3_600,
        request_id: request_id(),
        ..Default::default()
    };
    let mut last = v1::GrantResponse::default();
    for _ in 0..Settings::default().caller_holds_max / 8 {
        last = desk.create_hold(hold(8)).await.expect("the hold is within the quota").into_inner();
    }
    let rejected = desk.create_hold(hold(1)).await.expect_err("the hold exceeds the quota");
    assert_eq!(reason(&rejected), "TOO_MANY_PLACES");
    assert!(
        rejected.message().contains("desk:17 you may have at most 1000 places"),
        "{rejected:?}"
    );
    try_book(&connection, book(&ward(LARGE_HOSPITAL))).await.expect("bookings are not limited");
    let confirm = v1::ConfirmHoldRequest {
        name: last.grants.remove(0).name,
        fencing: last.fencing,
        request_id: request_id(),
        ..Default::default()
    };
    desk.confirm_hold(confirm).await.expect("confirm the hold");
    desk.create_hold(hold(8)).await.expect("bookings do not count");
}

#[tokio::test]
async fn desk_may_exceed_capacity_but_a_citizen_may_not() {
    let node = node_with_beds(1).await;
    let [app, desk] =
        [Role::Citizen, Role::Desk].map(|role| node.connect_with_claims(&token_claims(8, role)));
    try_book(&desk, book(&ward(LARGE_HOSPITAL))).await.expect("book the only bed");
    let over_capacity =
        || v1::BookRequest { overcapacity_reason: "urge".into(), ..book(&ward(LARGE_HOSPITAL)) };
    assert_eq!(try_book(&app, over_capacity()).await, Err("OTHER_ROLE".into()));
    try_book(&desk, over_capacity()).await.expect("a desk may book over capacity");
}

#[tokio::test]
async fn only_the_clinic_itself_may_overbook_a_slot() {
    let node = node_with_beds(1).await;
    let now = node.world.nodes[0].replica.view().moment();
    let start = now.plus_seconds(3_600);
    let end = now.plus_seconds(4_200);
    let shape = AgendaShape::from_planned_slots([PlannedSlot { start, end, capacity: 1 }])[0];
    let room = format!("facilities/{LARGE_HOSPITAL}/services/room");
    let publish = v1::PublishAgendaRequest {
        service: room,
        shape: Some(api::convert::agenda::shape_message(&shape)),
        request_id: request_id(),
        ..Default::default()
    };
    node.world.capacity().await.publish_agenda(publish).await.expect("publish the agenda");
    for (clues, expected_error) in [(HOSPITAL, Some("NOT_YOUR_FACILITY")), (LARGE_HOSPITAL, None)] {
        let facility = Clues::parse(clues).ok();
        let desk = node
            .connect_with_claims(&auth::TokenClaims { facility, ..token_claims(8, Role::Desk) });
        let slot = book(&format!("facilities/{LARGE_HOSPITAL}/slots/0-0"));
        let over_capacity = v1::BookRequest { overcapacity_reason: "urge".into(), ..slot };
        assert_eq!(try_book(&desk, over_capacity).await.err().as_deref(), expected_error);
    }
}

/// Starts a node that allows each kind of caller one command a second, with a burst of 20.
async fn world_with_low_rates(issuer: &BuiltInIssuer) -> World {
    let [anonymous, desk, facility] = [NonZeroU32::MIN; 3];
    let rate_limits = RateLimits { anonymous, desk, facility, ..RateLimits::default() };
    let world =
        World::with_settings(1, Settings { rate_limits, ..settings_trusting(issuer) }).await;
    world.hospital(LARGE_HOSPITAL, 100).await;
    world.report(LARGE_HOSPITAL, 1, 100).await;
    world
}

fn with_header<T>(name: &'static str, value: &str, message: T) -> Request<T> {
    let mut request = Request::new(message);
    request.metadata_mut().insert(name, value.parse().expect("ASCII"));
    request
}

#[tokio::test]
async fn rate_limit_slows_logins_and_rejects_anonymous_callers() {
    let issuer = BuiltInIssuer::generate("three").expect("an issuer");
    let world = world_with_low_rates(&issuer).await;
    let bearer = format!("Bearer {}", issuer.issue(&token_claims(1, Role::Desk)).expect("a token"));
    let client = world.catalogue().await;
    let list = async |name, value: &str| {
        let request = with_header(name, value, v1::ListInstitutionsRequest::default());
        client.clone().list_institutions(request).await.err().map(|status| reason(&status))
    };
    for _ in 0..28 {
        assert_eq!(list("authorization", &bearer).await, None, "one call at a time never fails");
    }
    for (name, value, expected) in [
        ("x-forwarded-for", "192.0.2.7", Some("RATE_LIMITED")),
        ("authorization", &bearer, Some("RATE_LIMITED")),
        ("x-cupo-author", "desk:1", None),
    ] {
        let flood = join_all((0..300).map(|_| list(name, value))).await;
        assert_eq!(flood.into_iter().flatten().next().as_deref(), expected, "{name}");
    }
}

#[tokio::test]
async fn stream_messages_larger_than_the_burst_are_slowed_and_finish() {
    const ITEMS: usize = 28;
    let issuer = BuiltInIssuer::generate("three").expect("an issuer");
    let world = world_with_low_rates(&issuer).await;
    let bearer = |role| {
        let login = auth::TokenClaims {
            facility: Clues::parse(LARGE_HOSPITAL).ok(),
            ..token_claims(1, role)
        };
        format!("Bearer {}", issuer.issue(&login).expect("a token"))
    };
    let reports = async {
        let items =
            (2..).take(ITEMS).map(|sequence| report(LARGE_HOSPITAL, sequence, 100)).collect();
        let message =
            v1::StreamCapacityRequest { stream_id: request_id(), items, ..Default::default() };
        let outgoing =
            with_header("authorization", &bearer(Role::Facility), tokio_stream::once(message));
        let mut incoming =
            world.capacity().await.stream_capacity(outgoing).await.expect("open").into_inner();
        loop {
            let next = incoming.message().await.expect("no error").and_then(|next| next.message);
            if let v1::stream_capacity_response::Message::Outcomes(done) = next.expect("a message")
            {
                return done.outcomes;
            }
        }
    };
    let bookings = async {
        let take = v1::BulkTake { candidates: vec![0], ..Default::default() };
        let operation = Some(v1::operation::Operation::Book(take));
        let operations = vec![v1::Operation { operation }; ITEMS];
        let stream_id = request_id();
        let first_sequence = 1;
        let message = v1::StreamBookingsRequest {
            stream_id,
            first_sequence,
            operations,
            ..Default::default()
        };
        let outgoing =
            with_header("authorization", &bearer(Role::Desk), tokio_stream::once(message));
        let mut incoming =
            world.booking().await.stream_bookings(outgoing).await.expect("open").into_inner();
        incoming.message().await.expect("no error").expect("a message").outcomes
    };
    let (reports, bookings) = tokio::join!(reports, bookings);
    let reasons: Vec<_> = reports.iter().chain(&bookings).map(v1::Outcome::reason).collect();
    assert_eq!(reasons, [v1::ErrorReason::Unspecified; 2 * ITEMS]);
}
