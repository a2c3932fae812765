//! Free text about a patient is stored encrypted, and can be read only until their erasure.

use super::consent::{from_now, policy};
use super::registry::{by_curp, curp, keys, register, settings_with_keys};
use crate::world::{World, book, reason, request_id, serve, ward};
use api::free_text::REDACTED;
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::event::Happening;
use bytes::Bytes;
use gateway::Settings;
use ledger::limits::REASON_BYTES_MAX;
use ledger::model::{CommitmentId, Revision, Text};

const HOSPITAL: &str = "OCIMB000010";
const ANA: &str = "XEXA400413MOCXXXA";
const BETO: &str = "XEXA400413HOCXXXB";
const MARKER: &str = "Gloria Ejemplo";

/// Builds an operator's request with these fields.
macro_rules! request {
    ($type:ident { $($field:ident $(: $value:expr)?),* $(,)? }) => {
        v1::$type {
            $($field $(: $value)?,)*
            author: Some(OPERATOR),
            request_id: request_id(),
            ..Default::default()
        }
    };
}

const OPERATOR: v1::Author = v1::Author { principal: 3, role: v1::Role::Operator as i32 };

fn longest_reason() -> String {
    format!("{MARKER:.<REASON_BYTES_MAX$}")
}

async fn full_hospital(settings: Settings) -> World {
    let world = World::with_settings(1, settings).await;
    world.hospital(HOSPITAL, 1).await;
    world.report(HOSPITAL, 1, 0).await;
    world
}

async fn registered(world: &World, prefix: &str) -> Bytes {
    let response = world.people().await.register_person(register(&curp(prefix))).await;
    response.expect("register").into_inner().number
}

fn over_capacity(person: Bytes) -> v1::BookRequest {
    let legs = book(&ward(HOSPITAL)).legs;
    request!(BookRequest { legs, person, overcapacity_reason: longest_reason() })
}

async fn erase(world: &World, prefix: &str) {
    let request = request!(ErasePersonRequest { person: by_curp(&curp(prefix)) });
    world.people().await.erase_person(request).await.expect("erase");
}

async fn booking_reasons(world: &World) -> [String; 2] {
    let request = v1::GetBookingRequest { name: "bookings/0".into(), ..Default::default() };
    let response = world.booking().await.get_booking(request).await.expect("get the booking");
    let booking = response.into_inner().commitment.expect("the booking");
    [booking.overcapacity_reason, booking.dispute_reason]
}

/// Returns the reasons that an auditor reads. It also waits until the journal is written.
async fn audited_reasons(world: &World) -> Vec<String> {
    let request = v1::TailEventsRequest { asked_by: Some(OPERATOR), ..Default::default() };
    let response = AuditServiceClient::new(world.channel(0).await).tail_events(request).await;
    let mut stream = response.expect("read the journal").into_inner();

    let mut reasons = Vec::new();
    while let Some(message) = stream.message().await.expect("the stream has no error") {
        reasons.extend(message.events.into_iter().filter_map(|event| match event.happening? {
            Happening::Commitment(change) => Some(change.reason),
            Happening::Person(change) => Some(change.reason),
            _ => None,
        }));
    }
    reasons.retain(|reason| !reason.is_empty());
    reasons
}

fn journal_has_marker(world: &World) -> bool {
    let mut batches = world.nodes[0].replica.journal_leaves(Revision(1));
    batches.any(|batch| String::from_utf8_lossy(batch.expect("a batch").payload()).contains(MARKER))
}

#[tokio::test]
async fn reasons_are_encrypted_and_hidden_by_erasure_after_a_merge() {
    let world = full_hospital(keys(1)).await;
    let ana = registered(&world, ANA).await;
    let mut bookings = world.booking().await;
    let mut people = world.people().await;
    let name = || "bookings/0".to_owned();

    for mistake in [String::new(), longest_reason()] {
        let person = by_curp(&curp(ANA));
        let death = request!(RecordDeathRequest { person, mistake, death_confirmed: Some(true) });
        people.record_death(death).await.expect("record or undo the death");
    }
    bookings.book(over_capacity(ana)).await.expect("book");
    let dispute = request!(DisputeBookingRequest { name: name(), reason: longest_reason() });
    bookings.dispute_booking(dispute).await.expect("dispute");
    bookings.cancel_booking(request!(CancelBookingRequest { name: name() })).await.expect("cancel");
    let mut undo = request!(CorrectBookingRequest { name: name(), reason: longest_reason() });
    undo.set_recorded(v1::CommitmentStatus::Cancelled);
    bookings.correct_booking(undo).await.expect("undo the cancellation");

    registered(&world, BETO).await;
    let [duplicate, into] = [ANA, BETO].map(|prefix| by_curp(&curp(prefix)));
    let merge = request!(MergePersonsRequest { duplicate, into });
    people.merge_persons(merge).await.expect("merge");
    assert_eq!(audited_reasons(&world).await, [longest_reason().as_str(); 4]);
    assert_eq!(booking_reasons(&world).await, [longest_reason().as_str(); 2]);
    assert!(!journal_has_marker(&world));

    erase(&world, BETO).await;
    assert_eq!(audited_reasons(&world).await, [REDACTED; 4]);
    assert_eq!(booking_reasons(&world).await, [REDACTED; 2]);

    let withdrawal = request!(DisputeBookingRequest { name: name(), withdraw: true });
    bookings.dispute_booking(withdrawal).await.expect("withdraw the dispute");
    assert_eq!(booking_reasons(&world).await, [REDACTED, ""]);
}

#[tokio::test]
async fn reason_is_hidden_without_the_record_that_held_it() {
    struct Decryptor;
    impl api::free_text::Decryptor for Decryptor {
        fn decrypt_text(&self, text: &str) -> Option<(Option<ledger::model::PersonId>, String)> {
            keys(1).identity_keys.get()?.decrypt_text(text)
        }
    }

    let world = full_hospital(keys(1)).await;
    let mut bookings = world.booking().await;
    bookings.book(over_capacity(registered(&world, ANA).await)).await.expect("book");
    let mut dispute = request!(DisputeBookingRequest { name: "bookings/0".into() });
    dispute.reason = MARKER.into();
    bookings.dispute_booking(dispute).await.expect("dispute");

    let replica = &world.nodes[0].replica;
    let booking = replica.view().commitment(CommitmentId(0)).cloned();
    let text = booking.and_then(|it| it.extras().dispute.clone()).expect("the stored reason");
    let revealed = || api::free_text::reveal(&Decryptor, &replica.view(), None, &text);
    assert_eq!(revealed(), MARKER);

    erase(&world, ANA).await;
    assert_eq!(revealed(), REDACTED);
}

#[tokio::test]
async fn retry_and_reading_survive_a_key_rotation() {
    let old = full_hospital(keys(1)).await;
    let gateway =
        async |settings| World::from_node(serve(old.nodes[0].replica.clone(), settings).await);
    let request = over_capacity(registered(&old, ANA).await);
    let first = old.booking().await.book(request.clone()).await.expect("book").into_inner();

    let rotated = gateway(keys(2)).await;
    let retried = rotated.booking().await.book(request.clone()).await.expect("retry");
    assert_eq!(retried.into_inner(), first);
    assert_eq!(booking_reasons(&rotated).await[0], longest_reason());

    let other = v1::BookRequest { overcapacity_reason: "otra".into(), ..request };
    let status = rotated.booking().await.book(other).await.expect_err("another reason");
    assert_eq!(reason(&status), "REQUEST_REUSED");

    let retired = gateway(settings_with_keys(2, 2)).await;
    assert_eq!(booking_reasons(&retired).await[0], REDACTED);
}

/// Data from below feature level 11 has such reasons too.
#[tokio::test]
async fn plain_reason_is_retried_and_hidden_once_the_cluster_has_keys() {
    let world = full_hospital(keys(1)).await;
    let request = over_capacity(registered(&world, ANA).await);
    let without_keys = serve(world.nodes[0].replica.clone(), Settings::default()).await;
    World::from_node(without_keys).booking().await.book(request.clone()).await.expect("book");

    world.booking().await.book(request).await.expect("retry");
    assert_eq!(audited_reasons(&world).await, [longest_reason()]);
    assert!(journal_has_marker(&world));

    erase(&world, ANA).await;
    assert_eq!(audited_reasons(&world).await, [REDACTED]);
}

#[tokio::test]
async fn cluster_without_keys_accepts_reasons_but_no_ciphertext() {
    let world = full_hospital(Settings::default()).await;
    world.booking().await.book(over_capacity(Bytes::new())).await.expect("book");
    assert_eq!(booking_reasons(&world).await[0], longest_reason());

    let forged = Text::<REASON_BYTES_MAX>::encrypted("AAAA").expect("it fits").to_string();
    let request = v1::BookRequest { overcapacity_reason: forged, ..over_capacity(Bytes::new()) };
    let status = world.booking().await.book(request).await.expect_err("a control character");
    assert!(status.message().contains("overcapacity_reason"), "{status}");
}

#[tokio::test]
async fn judicial_order_is_stored_encrypted() {
    let world = full_hospital(keys(1)).await;
    let ana = api::convert::request::parse_person_id("person", &registered(&world, ANA).await)
        .expect("a valid ID")
        .expect("an ID");
    let scope = v1::Scope {
        purposes: vec![v1::Purpose::Booking.into()],
        until_time: Some(from_now(3_600)),
        ..Default::default()
    };
    let order = request!(EnterOrderRequest {
        person: by_curp(&curp(ANA)),
        scope: Some(scope),
        issuer: MARKER.into(),
        case_number: MARKER.into(),
    });
    let mut policies = world.policies().await;
    let policy = v1::Policy { order_roles: vec![OPERATOR.role], ..policy() };
    let policy = request!(PutPolicyRequest { policy: Some(policy) });
    policies.put_policy(policy).await.expect("put the policy");
    policies.enter_order(order).await.expect("enter the order");

    let list = v1::ListOrdersRequest { author: Some(OPERATOR), ..Default::default() };
    let listed = policies.list_orders(list).await.expect("list").into_inner().orders.remove(0);
    assert_eq!([listed.issuer, listed.case_number], [MARKER; 2]);

    let view = world.nodes[0].replica.view();
    let stored = view.orders_of(ana).next().expect("the order");
    assert!(!format!("{stored:?}").contains(MARKER));
}
