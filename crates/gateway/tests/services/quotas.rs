//! The slots that each caller can see, and when a teleconsultation's link is revealed.

use crate::bookings::appointments::{DESK, change_request};
use crate::schedules::{ROOM, clinic, eventually, hour};
use crate::world::{World, book, hospital, leg, reason, request_id};
use api::v1;
use calendar::Zone;
use tonic::Request;

const ZONE: &str = "America/Tijuana";
const REMOTE_SERVICE: &str = "facilities/OCIMB000010/services/room";

/// Wraps a message in a request from a desk at this service's facility.
fn desk_request<T>(service: &str, message: T) -> Request<T> {
    let mut request = Request::new(message);
    let clues = service.split('/').nth(1).expect("the service name includes a facility");
    for (key, value) in [("x-cupo-author", "desk:1"), ("x-cupo-facility", clues)] {
        request.metadata_mut().insert(key, value.parse().expect("a valid header value"));
    }
    request
}

/// Returns the slots of `service` that a desk at the service's own facility sees.
async fn list_slots(world: &World, service: &str) -> Vec<v1::Slot> {
    let request = v1::ListSlotsRequest { parent: service.into(), ..Default::default() };
    world
        .capacity()
        .await
        .list_slots(desk_request(service, request))
        .await
        .expect("a list")
        .into_inner()
        .slots
}

#[tokio::test]
async fn reserved_slots_are_hidden_from_other_callers() {
    let (world, mut hours) = clinic(ZONE, 366).await;
    hours.request_id = request_id();
    hours.shifts[0].until_minute = 660;
    hours.shifts[0].quotas = Some(v1::Quotas { walk_in: 1, desk: 1, ..Default::default() });
    world.capacity().await.publish_schedule(hours).await.expect("publish the schedule");
    let public = crate::schedules::slots(&world).await;
    assert!(public.len() > 350 && public.iter().all(|slot| hour(ZONE, slot.start_time) == 10));

    let mut booking = world.booking().await;
    let slot = v1::SlotNeed { specialty: 8, ..Default::default() };
    let need = v1::Need { kind: Some(v1::need::Kind::Outpatient(slot)), ..Default::default() };
    for (author, expected) in [(None, (10, 1)), (DESK, (9, 2))] {
        let request =
            v1::SearchPlacesRequest { need: Some(need.clone()), author, ..Default::default() };
        let response =
            booking.search_places(request).await.expect("a search").into_inner().candidates;
        assert_eq!((hour(ZONE, response[0].start_time), response[0].free), expected);
    }
    let reserved = list_slots(&world, ROOM).await.remove(0);
    assert_eq!(reserved.quota(), v1::Quota::Desk);
    assert_eq!(
        reason(
            &booking.book(book(&reserved.name)).await.expect_err("the slot is reserved for desks")
        ),
        "OTHER_QUOTA"
    );

    let citizen = Some(v1::Author { principal: 2, role: v1::Role::Citizen.into() });
    let join = change_request!(JoinWaitingListRequest {
        service: ROOM.into(),
        person: vec![1; 16].into(),
        author: citizen
    });
    booking.join_waiting_list(join).await.expect("join the waiting list");
    let offer = eventually(async || {
        let request = v1::GetWaitingListRequest { service: ROOM.into(), ..Default::default() };
        booking
            .get_waiting_list(request)
            .await
            .expect("a list")
            .into_inner()
            .waiters
            .remove(0)
            .offer
    });
    assert_eq!(offer.await.place, public[0].name);
}

#[tokio::test]
async fn counter_sees_slots_of_the_current_session() {
    let (world, _) = clinic(ZONE, 8).await;
    let now = world.nodes[0].replica.view().moment().seconds();
    let start_time = api::time::timestamp(ledger::model::Moment::from_seconds(now - 5_400));
    let shape = v1::AgendaShape {
        start_time,
        step_seconds: 3_600,
        length_seconds: 3_600,
        columns: 2,
        rows: 1,
        capacity: 1,
        ..Default::default()
    };
    let publish =
        change_request!(PublishAgendaRequest { service: ROOM.into(), shape: Some(shape) });
    world.capacity().await.publish_agenda(publish).await.expect("the agenda has not ended");
    let own = list_slots(&world, ROOM).await;
    assert_eq!(own[2..], crate::schedules::slots(&world).await);
    world
        .booking()
        .await
        .book(desk_request(ROOM, book(&own[0].name)))
        .await
        .expect("book the slot");
}

/// Sets up a clinic and, in another time zone, a specialist whose day-long slots start in ten
/// minutes.
async fn set_up_remote_clinic() -> (World, v1::PublishScheduleRequest) {
    let (world, _) = clinic(ZONE, 8).await;
    let mut record = hospital("OCIMB000010", 1);
    let kind = Some(v1::service_kind::Kind::Teleconsultation(8));
    record.services[1].kind = Some(v1::ServiceKind { kind });
    world.import(vec![record]).await;
    let begins =
        Zone::MEXICO_CITY.to_local(world.nodes[0].replica.view().moment().plus_seconds(600));
    let minute = begins.time.second_of_day() / 60;
    let shift = v1::Shift {
        weekdays: (1..=7).collect(),
        from_minute: minute,
        until_minute: minute,
        slot_minutes: 1_440,
        capacity: 2,
        on_holidays: true,
        ..Default::default()
    };
    let hours = change_request!(PublishScheduleRequest {
        service: REMOTE_SERVICE.into(),
        shifts: vec![shift],
        video_link: Some("https://video.example/{room}".into()),
        telephone: Some("951 555 0100".into())
    });
    world.capacity().await.publish_schedule(hours.clone()).await.expect("publish the schedule");
    (world, hours)
}

#[tokio::test]
async fn video_link_is_unique_and_revealed_only_on_time() {
    let (world, _) = set_up_remote_clinic().await;
    let mut desk = world.booking().await;
    let slots = list_slots(&world, REMOTE_SERVICE).await;
    let room = list_slots(&world, ROOM).await.remove(0);
    let start = |slot: &v1::Slot| slot.start_time.map(|time| time.seconds);
    let then =
        slots.iter().rfind(|slot| start(slot) <= start(&room)).expect("every day has a slot");
    let both = change_request!(BookRequest { legs: vec![leg(&room.name), leg(&then.name)] });
    for request in [book(&slots[0].name), book(&slots[0].name), both] {
        desk.book(request).await.expect("book the slots");
    }
    let teleconsultation = async |id: u64| {
        let request = v1::GetBookingRequest { name: format!("bookings/{id}"), consistency: None };
        let response = world.booking().await.get_booking(request).await.expect("get the booking");
        response.into_inner().teleconsultation.expect("the booking is a teleconsultation")
    };
    let one = teleconsultation(0).await;
    let other = teleconsultation(1).await;
    let later = teleconsultation(2).await;
    assert!(
        one.video_link.starts_with("https://video.example/") && one.video_link != other.video_link
    );
    assert_eq!((&*later.video_link, &*later.telephone, later.has_contact), ("", "", true));
    let zones: Vec<_> = later.sides.iter().map(|participant| &*participant.time_zone).collect();
    assert_eq!(zones, ["America/Mexico_City", ZONE]);

    let by_telephone = change_request!(SetModalityRequest {
        name: "bookings/0".into(),
        modality: v1::Modality::Telephone.into(),
        author: DESK
    });
    desk.set_modality(by_telephone).await.expect("switch to telephone");
    desk.cancel_booking(change_request!(CancelBookingRequest { name: "bookings/1".into() }))
        .await
        .expect("cancel the booking");
    let one = teleconsultation(0).await;
    let other = teleconsultation(1).await;
    assert_eq!([one.video_link, one.telephone, other.video_link], ["", "951 555 0100", ""]);
}

#[tokio::test]
async fn invalid_contact_or_overbooking_is_rejected_by_field() {
    type Edit = fn(&mut v1::PublishScheduleRequest);
    let (world, hours) = set_up_remote_clinic().await;
    let invalid: [(&str, Edit); 5] = [
        ("video_link", |schedule| schedule.video_link = Some("http://video.example/{room}".into())),
        ("video_link", |schedule| schedule.video_link = Some("https://video.example/all".into())),
        ("video_link", |schedule| schedule.service = ROOM.into()),
        ("telephone", |schedule| schedule.telephone = Some("555".into())),
        ("overbooking_max_percent", |schedule| schedule.overbooking_max_percent = Some(21)),
    ];
    for (field, edit) in invalid {
        let mut request = v1::PublishScheduleRequest { request_id: request_id(), ..hours.clone() };
        edit(&mut request);
        let error = world.capacity().await.publish_schedule(request).await.expect_err(field);
        assert!(error.message().contains(field), "{error}");
    }
}
