//! Calendar subscriptions: ownership and revocation.

use crate::callers::{AuthenticatedNode, Connection, HOSPITAL};
use crate::reads::wait_for_readers;
use crate::tokens::{citizen, token_claims};
use crate::world::{book, leg, reason, request_id, ward};
use api::v1;
use api::v1::access_service_client::AccessServiceClient as Access;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use auth::TokenClaims;
use ledger::model::{Clues, Role};

const ROOM: &str = "facilities/OCIMB000010/services/room";

fn share_request(service: &str, person: &[u8]) -> v1::ShareCalendarRequest {
    let service = service.into();
    let person = person.to_vec().into();
    let request_id = request_id();
    v1::ShareCalendarRequest { service, person, request_id, ..Default::default() }
}

async fn share(caller: &Connection, request: v1::ShareCalendarRequest) -> Result<String, String> {
    let shared = Access::new(caller.clone()).share_calendar(request).await;
    shared.map(|shared| shared.into_inner().secret).map_err(|status| reason(&status))
}

/// Returns the number of entries that an anonymous caller gets with this secret.
async fn entry_count(served: &AuthenticatedNode, secret: &str) -> Result<usize, String> {
    let request = v1::GetCalendarRequest { secret: secret.into() };
    let response = Access::new(served.connect_anonymously()).get_calendar(request).await;
    response.map(|response| response.into_inner().entries.len()).map_err(|status| reason(&status))
}

/// Books a bed, a visit tomorrow, and another visit nine days after that. Returns the common prefix
/// of the slots' names.
async fn book_bed_and_visits(served: &AuthenticatedNode, caller: &Connection) -> String {
    let tomorrow = served.world.nodes[0].replica.view().moment().plus_seconds(86_400);
    let shape = Some(v1::AgendaShape {
        start_time: api::time::timestamp(tomorrow),
        step_seconds: 900,
        length_seconds: 900,
        columns: 1,
        row_seconds: 86_400,
        rows: 10,
        capacity: 1,
    });
    let service = ROOM.into();
    let request_id = request_id();
    let request = v1::PublishAgendaRequest { service, shape, request_id, ..Default::default() };
    let agenda =
        served.world.capacity().await.publish_agenda(request).await.expect("publish the agenda");
    let slots = format!("facilities/{HOSPITAL}/slots/{}", agenda.get_ref().agenda);
    let slot = |index| format!("{slots}-{index}");
    for place in [ward(HOSPITAL), slot(0), slot(9)] {
        BookingServiceClient::new(caller.clone()).book(book(&place)).await.expect("book the place");
    }
    slots
}

#[tokio::test]
async fn personal_calendar_url_ends_on_replacement_or_erasure() {
    let served = AuthenticatedNode::new().await;
    let (ana, hers) = citizen(&served, 8, "XEXA400413MOCXXXA").await;
    let (_, his) = citizen(&served, 9, "XEXB400413HOCXXXA").await;
    book_bed_and_visits(&served, &hers).await;
    let desk = served.connect_with_claims(&token_claims(17, Role::Desk));
    for (other, expected) in [(&his, "NOT_YOURSELF"), (&desk, "ROLE_MISSING")] {
        assert_eq!(share(other, share_request("", ana.as_bytes())).await, Err(expected.into()));
    }
    let request = share_request("", &[]);
    let first = share(&hers, request.clone()).await.expect("she shares her own calendar");
    assert_eq!(share(&hers, request).await.as_ref(), Ok(&first), "a retry returns the same secret");
    assert_eq!(entry_count(&served, &first).await, Ok(2));
    let second = share(&hers, share_request("", &[])).await.expect("she shares her own calendar");
    assert_eq!(entry_count(&served, &first).await, Err("UNKNOWN_CALENDAR".into()));
    assert_eq!(entry_count(&served, &second).await, Ok(2));

    let person = Some(v1::person_reference::Person::Number(ana.as_bytes().to_vec().into()));
    let person = Some(v1::PersonReference { person, ..Default::default() });
    let erase = v1::ErasePersonRequest { person, request_id: request_id(), ..Default::default() };
    PeopleServiceClient::new(hers).erase_person(erase).await.expect("she erases her own record");
    assert_eq!(entry_count(&served, &second).await, Err("UNKNOWN_CALENDAR".into()));
}

#[tokio::test]
async fn clinic_calendar_is_audited_under_its_creator_until_revoked() {
    let served = AuthenticatedNode::new().await;
    let index = |clues| {
        served.connect_with_claims(&TokenClaims {
            facility: Clues::parse(clues).ok(),
            ..token_claims(4, Role::Facility)
        })
    };
    let own = index(HOSPITAL);
    let other = index("OCIMB000020");
    book_bed_and_visits(&served, &own).await;
    assert_eq!(share(&other, share_request(ROOM, &[])).await, Err("NOT_YOUR_FACILITY".into()));
    assert_eq!(share(&own, share_request("", &[])).await, Err("INVALID_ARGUMENT".into()));
    let secret =
        share(&own, share_request(ROOM, &[])).await.expect("the clinic shares its own calendar");
    assert_eq!(entry_count(&served, &secret).await, Ok(1));
    assert_eq!(wait_for_readers(&served.world, 1).await, [4]);
    let end = v1::EndCalendarRequest {
        service: ROOM.into(),
        request_id: request_id(),
        ..Default::default()
    };
    Access::new(own).end_calendar(end).await.expect("the clinic revokes its own calendar");
    assert_eq!(entry_count(&served, &secret).await, Err("UNKNOWN_CALENDAR".into()));
}

async fn entries(served: &AuthenticatedNode, secret: &str) -> Vec<v1::CalendarEntry> {
    let request = v1::GetCalendarRequest { secret: secret.into() };
    let response = Access::new(served.connect_anonymously()).get_calendar(request).await;
    response.expect("the secret is valid").into_inner().entries
}

async fn entry(caller: &Connection, id: u64) -> Result<Option<v1::CalendarEntry>, String> {
    let request = v1::GetCalendarEntryRequest { name: format!("bookings/{id}") };
    let response = Access::new(caller.clone()).get_calendar_entry(request).await;
    response.map(|response| response.into_inner().entry).map_err(|status| reason(&status))
}

#[tokio::test]
async fn moved_entry_keeps_its_uid_in_the_feed_and_the_download() {
    let served = AuthenticatedNode::new().await;
    let (_, hers) = citizen(&served, 8, "XEXA400413MOCXXXA").await;
    let (_, his) = citizen(&served, 9, "XEXB400413HOCXXXA").await;
    let slots = book_bed_and_visits(&served, &hers).await;
    let secret = share(&hers, share_request("", &[])).await.expect("she shares her own calendar");
    let mut before = entries(&served, &secret).await.remove(0);
    let granted = api::time::moment("", &before.grant_time.expect("a time")).expect("a time");
    assert_eq!(
        before.uid,
        format!("cupo-{}-{}", before.id, granted.micros()),
        "the UID has the released format"
    );
    for index in 1..4 {
        let request = v1::TransferBookingRequest {
            name: format!("bookings/{}", before.id),
            candidates: leg(&format!("{slots}-{index}")).candidates,
            request_id: request_id(),
            ..Default::default()
        };
        BookingServiceClient::new(hers.clone())
            .transfer_booking(request)
            .await
            .expect("a free slot");
        let after = entries(&served, &secret).await.remove(0);
        assert_eq!((&after.uid, after.sequence), (&before.uid, index));
        assert_ne!(after.start_time, before.start_time);
        assert_eq!(entry(&hers, after.id).await, Ok(Some(after.clone())));
        assert_eq!(entry(&hers, before.id).await, Ok(None));
        assert_eq!(entry(&his, after.id).await, Err("NOT_YOURSELF".into()));
        before = after;
    }
}

#[tokio::test]
async fn fulfilled_visit_stays_in_both_feeds_and_a_cancelled_one_leaves() {
    let served = AuthenticatedNode::new().await;
    let (_, hers) = citizen(&served, 8, "XEXA400413MOCXXXA").await;
    let clinic =
        TokenClaims { facility: Clues::parse(HOSPITAL).ok(), ..token_claims(4, Role::Facility) };
    let clinic = served.connect_with_claims(&clinic);
    book_bed_and_visits(&served, &hers).await;
    let personal = share(&hers, share_request("", &[])).await.expect("she shares her own calendar");
    let service =
        share(&clinic, share_request(ROOM, &[])).await.expect("the clinic shares its own calendar");
    let before = entries(&served, &personal).await;
    let [first, second] = [0, 1].map(|index| format!("bookings/{}", before[index].id));
    let mut bookings = BookingServiceClient::new(clinic);
    let name = first.clone();
    let arrive = v1::RecordArrivalRequest { name, request_id: request_id(), ..Default::default() };
    bookings.record_arrival(arrive).await.expect("the visit starts within a day");
    let fulfil =
        v1::RecordFulfilmentRequest { name: first, request_id: request_id(), ..Default::default() };
    bookings.record_fulfilment(fulfil).await.expect("the patient has arrived");
    let cancel =
        v1::CancelBookingRequest { name: second, request_id: request_id(), ..Default::default() };
    bookings.cancel_booking(cancel).await.expect("cancel the booking");
    for secret in [personal, service] {
        let expected = v1::CalendarEntry { sequence: 1, ..before[0].clone() };
        assert_eq!(entries(&served, &secret).await, [expected]);
    }
}
