//! The catalogue and paginated lists.

use crate::world::{World, book, hospital, reason, request_id, ward};
use api::v1;
use calendar::LocalDate;

/// Returns the CLUES codes of `count` hospitals in Oaxaca.
fn hospital_codes(count: usize) -> Vec<String> {
    (0..count).map(|number| format!("OCIMB{number:05}0")).collect()
}

async fn world_with_hospitals(count: usize) -> World {
    let world = World::new(1).await;
    let rows = hospital_codes(count).iter().map(|clues| hospital(clues, 3)).collect();
    let outcomes = world.import(rows).await;
    assert!(outcomes.iter().all(|o| o.reason() == v1::ErrorReason::Unspecified), "{outcomes:?}");
    world
}

#[tokio::test]
async fn import_reports_each_row_and_supports_dry_runs() {
    let world = World::new(1).await;
    let rows = vec![
        hospital("OCIMB000010", 3),
        hospital("not a code", 3),
        v1::FacilityRecord { time_zone: "America/Aguas".into(), ..hospital("OCIMB000022", 3) },
        v1::FacilityRecord { institution_code: "XYZ".into(), ..hospital("OCIMB000034", 3) },
        hospital("OCIMB000046", 3),
    ];
    let dry_run = v1::ImportFacilitiesRequest {
        facilities: rows.clone(),
        validate_only: true,
        request_id: request_id(),
        ..Default::default()
    };
    let mut catalogue = world.catalogue().await;
    let validated = catalogue
        .import_facilities(dry_run.clone())
        .await
        .expect("validate the import")
        .into_inner();
    let fields = |outcomes: &[v1::Outcome]| -> Vec<String> {
        outcomes.iter().map(|o| o.metadata.get("field").cloned().unwrap_or_default()).collect()
    };
    assert_eq!(fields(&validated.outcomes), ["", "clues", "time_zone", "", ""]);
    let real = v1::ImportFacilitiesRequest { validate_only: false, ..dry_run };
    let done =
        catalogue.import_facilities(real.clone()).await.expect("apply the import").into_inner();
    let reasons: Vec<_> = done.outcomes.iter().map(v1::Outcome::reason).collect();
    use v1::ErrorReason::{InvalidArgument, UnknownInstitution, Unspecified};
    assert_eq!(
        reasons,
        [Unspecified, InvalidArgument, InvalidArgument, UnknownInstitution, Unspecified]
    );
    assert!(done.outcomes.iter().map(|o| o.sequence).eq(1..=5));
    let again =
        catalogue.import_facilities(real).await.expect("a retry returns the original response");
    assert_eq!(again.into_inner(), done);
    let many = v1::ImportFacilitiesRequest {
        facilities: vec![hospital("OCIMB000010", 3); 501],
        request_id: request_id(),
        ..Default::default()
    };
    let error = catalogue.import_facilities(many).await.expect_err("the batch is too large");
    assert_eq!(reason(&error), "BATCH_TOO_LARGE");
}

#[tokio::test]
async fn pagination_survives_concurrent_readers_and_changes() {
    let world = world_with_hospitals(25).await;
    let mut catalogue = world.catalogue().await;
    let request = v1::ListFacilitiesRequest { page_size: 10, ..Default::default() };
    // Fetch the first page for 40 readers, adding a hospital after each, so that each reader starts
    // at a different revision.
    let mut readers = Vec::new();
    for number in 0..40 {
        let page = catalogue.list_facilities(request.clone()).await.expect("a page").into_inner();
        readers.push((page.next_page_token, page.facilities));
        world.hospital(&format!("OCIMB{:05}0", 100 + number), 1).await;
    }
    let expected: Vec<_> =
        hospital_codes(25).iter().map(|clues| format!("facilities/{clues}")).collect();
    for (mut token, mut listed) in readers {
        while !token.is_empty() {
            let next = v1::ListFacilitiesRequest { page_token: token, ..request.clone() };
            let page =
                catalogue.list_facilities(next).await.expect("get the next page").into_inner();
            token = page.next_page_token;
            listed.extend(page.facilities);
        }
        let names: Vec<_> = listed.into_iter().map(|facility| facility.name).collect();
        assert_eq!((&names[..25], names.len()), (&expected[..], 65));
    }
    let first = catalogue.list_facilities(request.clone()).await.expect("a page").into_inner();
    let page_token = first.next_page_token;
    let state = "OC".to_owned();
    let other = v1::ListFacilitiesRequest { page_token, state, ..request };
    let error =
        catalogue.list_facilities(other).await.expect_err("the token is for another filter");
    assert_eq!(reason(&error), "PAGE_TOKEN_EXPIRED");
}

#[tokio::test]
async fn facilities_are_filtered_and_found_by_alias() {
    let world = world_with_hospitals(3).await;
    let mut catalogue = world.catalogue().await;
    let mut count = async |request: v1::ListFacilitiesRequest| {
        let page = catalogue.list_facilities(request).await.expect("a page").into_inner();
        page.facilities.len()
    };
    let any = v1::ListFacilitiesRequest::default;
    assert_eq!(count(v1::ListFacilitiesRequest { state: "oc".into(), ..any() }).await, 3);
    assert_eq!(count(v1::ListFacilitiesRequest { state: "BC".into(), ..any() }).await, 0);
    let of = |code: &str| v1::ListFacilitiesRequest { institution_code: code.into(), ..any() };
    assert_eq!(count(of("IMB")).await, 3);
    assert_eq!(count(of("SSA")).await, 0);
    let offers =
        |filter: v1::ServiceFilter| v1::ListFacilitiesRequest { offers: filter.into(), ..any() };
    assert_eq!(count(offers(v1::ServiceFilter::Bed)).await, 3);
    assert_eq!(count(offers(v1::ServiceFilter::Teleconsultation)).await, 0);

    let alias = v1::Alias { clues: "OCSSA000999".into(), since_time: None };
    let renamed = v1::FacilityRecord { aliases: vec![alias], ..hospital(&hospital_codes(1)[0], 3) };
    world.import(vec![renamed]).await;
    let get =
        v1::GetFacilityRequest { name: "facilities/OCSSA000999".into(), ..Default::default() };
    let response = world
        .catalogue()
        .await
        .get_facility(get)
        .await
        .expect("the alias resolves")
        .into_inner()
        .facility
        .expect("the response has the facility");
    assert_eq!(response.name, format!("facilities/{}", hospital_codes(1)[0]));
    assert_eq!(response.services.len(), 2);
}

#[tokio::test]
async fn beds_slots_and_bookings_are_listed() {
    let world = world_with_hospitals(3).await;
    let clues = &hospital_codes(3)[1];
    world.report(clues, 1, 3).await;
    let mut capacity = world.capacity().await;
    let list = v1::ListCapacitiesRequest { parent: "facilities/-".into(), ..Default::default() };
    let beds = capacity.list_capacities(list).await.expect("a page").into_inner().capacities;
    let free: Vec<_> = beds.iter().map(|beds| beds.available).collect();
    assert_eq!(free, [0, 3, 0]);
    assert_eq!(beds[1].registration(), v1::RegistrationStatus::Confirmed);

    let service = format!("facilities/{clues}/services/room");
    let soon = std::time::SystemTime::now() + std::time::Duration::from_secs(3_600);
    for start in [soon, soon + std::time::Duration::from_secs(7_200)] {
        let publish = v1::PublishAgendaRequest {
            service: service.clone(),
            shape: Some(v1::AgendaShape {
                start_time: Some(start.into()),
                step_seconds: 1_800,
                length_seconds: 900,
                columns: 2,
                row_seconds: 86_400,
                rows: 2,
                capacity: 1,
            }),
            request_id: request_id(),
            ..Default::default()
        };
        capacity.publish_agenda(publish).await.expect("publish the agenda");
    }
    let mut request =
        v1::ListSlotsRequest { parent: service.clone(), page_size: 3, ..Default::default() };
    let mut starts = Vec::new();
    loop {
        let page = capacity.list_slots(request.clone()).await.expect("a page").into_inner();
        starts.extend(
            page.slots
                .iter()
                .map(|slot| slot.start_time.expect("the slot has a start time").seconds),
        );
        if page.next_page_token.is_empty() {
            break;
        }
        request.page_token = page.next_page_token;
    }
    let since: Vec<_> = starts.iter().map(|start| start - starts[0]).collect();
    let day = [0, 1_800, 7_200, 9_000];
    let expected: Vec<_> = [0, 86_400].iter().flat_map(|d| day.map(|at| d + at)).collect();
    assert_eq!(since, expected, "slots of both agendas are sorted by time");
    check_listing_by_day(&world, &service).await;

    let mut desk = world.booking().await;
    for _ in 0..3 {
        desk.book(book(&ward(clues))).await.expect("book a bed");
    }
    let mut request = v1::ListBookingsRequest {
        parent: format!("facilities/{clues}"),
        page_size: 2,
        ..Default::default()
    };
    let first = desk.list_bookings(request.clone()).await.expect("a page").into_inner();
    request.page_token = first.next_page_token;
    // Cancel a booking from the first page, to check that the second page does not skip an entry as
    // a result.
    let cancel = v1::CancelBookingRequest {
        name: first.commitments[0].name.clone(),
        request_id: request_id(),
        ..Default::default()
    };
    desk.cancel_booking(cancel).await.expect("cancel the booking");
    let second = desk.list_bookings(request).await.expect("a page").into_inner();
    let numbers = |page: &[v1::Commitment]| page.iter().map(|c| c.number).collect::<Vec<_>>();
    assert_eq!(numbers(&first.commitments), [1, 2]);
    assert_eq!((numbers(&second.commitments), second.next_page_token), (vec![3], String::new()));
}

/// Lists the days with free slots, then one day's slots, using a slot name to identify the service.
async fn check_listing_by_day(world: &World, service: &str) {
    let mut capacity = world.capacity().await;
    let mut days = Vec::new();
    let mut request = v1::ListSlotsRequest {
        parent: service.to_owned(),
        page_size: 1,
        by_day: true,
        ..Default::default()
    };
    loop {
        let page = capacity.list_slots(request.clone()).await.expect("a page").into_inner();
        assert!(page.slots.is_empty() && page.days.len() <= 1);
        days.extend(page.days);
        if page.next_page_token.is_empty() {
            break;
        }
        request.page_token = page.next_page_token;
    }
    assert_eq!(days.iter().map(|day| day.free).sum::<u32>(), 8);
    assert!(days.windows(2).all(|pair| pair[0].date < pair[1].date), "{days:?}");
    let last = days.last().expect("a day has free slots");
    let weekday = LocalDate::parse(&last.date).expect("a day").weekday() as i32 + 1;
    let hours = v1::Hours { weekdays: vec![weekday], ..Default::default() };
    let chosen =
        v1::ListSlotsRequest { parent: last.place.clone(), hours: Some(hours.clone()), ..request };
    let chosen = v1::ListSlotsRequest { by_day: false, page_size: 0, ..chosen };
    let chosen = v1::ListSlotsRequest { page_token: String::new(), ..chosen };
    let page = capacity.list_slots(chosen).await.expect("a page").into_inner();
    assert_eq!(page.slots[0].name, last.place);
    assert_eq!(page.slots.len(), last.free as usize);
    assert_eq!(page.slots[0].time_zone, last.time_zone);

    let slot = v1::SlotNeed { specialty: 8, ..Default::default() };
    let kind = Some(v1::need::Kind::Outpatient(slot));
    let search = v1::SearchPlacesRequest {
        need: Some(v1::Need { kind, ..Default::default() }),
        hours: Some(hours),
        days: 3,
        ..Default::default()
    };
    let mut desk = world.booking().await;
    let response =
        desk.search_places(search.clone()).await.expect("search for places").into_inner();
    let [only] = &response.candidates[..] else {
        panic!("expected exactly one candidate: {response:?}")
    };
    assert_eq!((&only.place, only.free), (&last.place, last.free));
    assert_eq!(only.days, std::slice::from_ref(last));
    let error = desk.search_places(v1::SearchPlacesRequest { days: 15, ..search }).await;
    assert_eq!(reason(&error.expect_err("too many days")), "INVALID_ARGUMENT");
}

#[tokio::test]
async fn facilities_near_a_position_are_paged_by_travel_time() {
    let world = World::new(1).await;
    let at = |latitude, longitude| Some(v1::Position { latitude, longitude });
    // From Playa del Carmen, Cozumel is 18 km away by ferry, and Puerto Morelos 32 km by road.
    let places = [
        ("QRIMB000010", at(20.50, -86.94)),
        ("QRIMB000020", at(20.85, -86.90)),
        ("QRIMB000030", at(20.64, -87.08)),
    ];
    let rows =
        places.map(|(clues, position)| v1::FacilityRecord { position, ..hospital(clues, 1) });
    world.import(rows.into()).await;
    let mut catalogue = world.catalogue().await;
    let near = at(20.63, -87.08);
    let mut request = v1::ListFacilitiesRequest { near, page_size: 1, ..Default::default() };
    for (clues, _) in places.into_iter().rev() {
        let page = catalogue.list_facilities(request.clone()).await.expect("a page").into_inner();
        assert_eq!(page.facilities[0].name, format!("facilities/{clues}"));
        request.page_token = page.next_page_token;
    }
    assert_eq!(request.page_token, "");

    request.near = at(91.0, -87.08);
    let error = catalogue.list_facilities(request).await.expect_err("no such latitude");
    assert_eq!(reason(&error), "INVALID_ARGUMENT");
}
