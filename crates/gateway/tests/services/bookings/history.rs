//! Booking history.

use crate::auditing::signing_settings;
use crate::authorization::with_headers;
use crate::world::{MemoryNetwork, World, book, reason, request_id, serve, settings, ward};
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::list_booking_history_request::By;
use ledger::model::FeatureLevel;
use replica::history::IndexStorage;
use replica::{Dependencies, Replica};
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};
use store::disk::MemoryDisk;
use store::index::{Index, IndexError, TieredIndex};

const HOSPITAL: &str = "OCIMB000010";
const PERSON: [u8; 16] = [7; 16];

fn history_request(by: By) -> v1::ListBookingHistoryRequest {
    v1::ListBookingHistoryRequest { by: Some(by), ..Default::default() }
}

#[tokio::test]
async fn history_is_listed_by_person_facility_and_booking() {
    let world = World::new(1).await;
    world.hospital(HOSPITAL, 4).await;
    world.report(HOSPITAL, 1, 4).await;
    let mut desk = world.booking().await;
    let mut last = None;
    for _ in 0..3 {
        let request = v1::BookRequest {
            person: PERSON.to_vec().into(),
            another: true,
            ..book(&ward(HOSPITAL))
        };
        last = Some(desk.book(request).await.expect("book a bed").into_inner());
    }
    let last = last.expect("three beds were booked");
    let name = last.grants[0].name.clone();
    let cancel = v1::CancelBookingRequest { name, request_id: request_id(), ..Default::default() };
    let cancelled = desk.cancel_booking(cancel).await.expect("cancel the booking").into_inner();

    let by_name = history_request(By::Name(last.grants[0].name.clone()));
    let started = Instant::now();
    let page = loop {
        let page = desk.list_booking_history(by_name.clone()).await.expect("a page").into_inner();
        if page.revision >= cancelled.revision {
            break page;
        }
        assert!(started.elapsed() < Duration::from_secs(60), "the index did not catch up");
        tokio::time::sleep(Duration::from_millis(20)).await;
    };
    assert_eq!(page.histories.len(), 1);
    assert_eq!(page.histories[0].events.len(), 2, "granted and cancelled");

    let mut by_person = history_request(By::Person(PERSON.to_vec().into()));
    by_person.page_size = 2;
    let first = desk.list_booking_history(by_person.clone()).await.expect("a page").into_inner();
    assert_eq!(first.histories.len(), 2);
    let token = first.next_page_token;
    by_person.page_token = token.clone();
    let second = desk.list_booking_history(by_person).await.expect("a page").into_inner();
    assert_eq!(second.histories.len(), 1);

    let now = SystemTime::now();
    let times = v1::FacilityTimes {
        facility: format!("facilities/{HOSPITAL}"),
        start_time: Some((now - Duration::from_secs(3_600)).into()),
        end_time: Some((now + Duration::from_secs(3_600)).into()),
    };
    let by_facility = history_request(By::FacilityTimes(times));
    let response =
        desk.list_booking_history(by_facility.clone()).await.expect("a page").into_inner();
    assert_eq!(response.histories.len(), 3);

    let foreign = v1::ListBookingHistoryRequest { page_token: token, ..by_facility };
    let error =
        desk.list_booking_history(foreign).await.expect_err("the token is for another query");
    assert_eq!(reason(&error), "PAGE_TOKEN_EXPIRED");
    let empty_person =
        desk.list_booking_history(history_request(By::Person(Vec::new().into()))).await;
    assert_eq!(reason(&empty_person.expect_err("the person id is empty")), "INVALID_ARGUMENT");
}

/// An index that stays readable but takes only one batch, because it cannot seal its window.
struct StalledIndex;

impl IndexStorage for StalledIndex {
    fn open(&self) -> Result<Box<dyn Index>, IndexError> {
        let disk = MemoryDisk::new(1);
        disk.set_read_only(true);
        Ok(Box::new(TieredIndex::open(Arc::new(disk), Box::<Vec<Vec<u8>>>::default(), None, 1)?))
    }

    fn recreate(&self) -> Result<Box<dyn Index>, IndexError> {
        self.open()
    }
}

#[tokio::test]
async fn lagging_index_fails_queries_instead_of_omitting_events() {
    let parts = Dependencies::new(
        Arc::new(MemoryDisk::new(1)),
        Box::new(StalledIndex),
        Arc::new(MemoryNetwork::default()),
        Arc::new(|fatal| panic!("fatal replica error: {fatal}")),
    );
    let replica = Replica::start(settings(1), parts).await.expect("start the replica");
    crate::world::initialize(&replica, 1, FeatureLevel::NEWEST).await;
    let world = World::from_node(serve(replica.clone(), signing_settings()).await);
    world.put_institution("IMB").await;
    while replica.history_revision().is_none_or(|revision| revision.0 == 0) {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    world.hospital(HOSPITAL, 4).await;
    world.report(HOSPITAL, 1, 4).await;
    let mut desk = world.booking().await;
    let request = v1::BookRequest { person: PERSON.to_vec().into(), ..book(&ward(HOSPITAL)) };
    desk.book(request).await.expect("bookings do not need the index");

    let mut audit = AuditServiceClient::new(world.channel(0).await);
    let access_log = v1::WhoSawRequest { person: PERSON.to_vec().into(), ..Default::default() };
    let bookings = history_request(By::Person(PERSON.to_vec().into()));
    let (bookings, access_log) =
        tokio::join!(desk.list_booking_history(bookings), audit.who_saw(access_log));
    assert_eq!(reason(&bookings.expect_err("the index is behind")), "HISTORY_UNAVAILABLE");
    assert_eq!(reason(&access_log.expect_err("the index is behind")), "HISTORY_UNAVAILABLE");

    let export = v1::ExportRequest { jurisdiction: "MX".into(), ..Default::default() };
    let export = audit.export(with_headers(&[("x-cupo-author", "auditor:3")], export)).await;
    let error = export.expect_err("the index is behind");
    assert!(error.message().contains("but the query needs"), "{error}");

    let mut details = DetailsServiceClient::new(world.channel(0).await);
    let clerk = [("x-cupo-author", "desk:7"), ("x-cupo-facility", HOSPITAL)];
    for facility_only in [true, false] {
        let search = v1::SearchPatientsRequest { query: "Ana".into(), facility_only, author: None };
        let found = details.search_patients(with_headers(&clerk, search)).await;
        assert_eq!(found.expect("search by name").into_inner().incomplete, !facility_only);
    }
}
