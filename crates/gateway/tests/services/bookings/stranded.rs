//! Stranded bookings: blocking slots reports them, and each is offered alternatives until it moves.

use crate::schedules::{ROOM, clinic, slots};
use crate::world::{World, book, request_id};
use api::v1;
use std::time::SystemTime;

const CLINIC: &str = "OCIMB000010";
const HOUR: i64 = 3_600;

#[tokio::test]
async fn booking_in_a_blocked_slot_is_listed_until_it_moves() {
    let world = World::new(1).await;
    world.hospital(CLINIC, 1).await;
    let mut desk = world.booking().await;
    let mut capacity = world.capacity().await;
    let service = format!("facilities/{CLINIC}/services/room");
    let now = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).expect("after 1970");
    let first = i64::try_from(now.as_secs()).expect("a time") / HOUR * HOUR + 24 * HOUR;
    let at = |hours: i64| Some(prost_types::Timestamp { seconds: first + hours * HOUR, nanos: 0 });
    let publish = v1::PublishAgendaRequest {
        service: service.clone(),
        shape: Some(v1::AgendaShape {
            start_time: at(0),
            step_seconds: 3_600,
            length_seconds: 3_600,
            columns: 4,
            row_seconds: 86_400,
            rows: 1,
            capacity: 1,
        }),
        request_id: request_id(),
        ..Default::default()
    };
    let agenda =
        capacity.publish_agenda(publish).await.expect("publish the agenda").into_inner().agenda;
    let slot = |index: u32| format!("facilities/{CLINIC}/slots/{agenda}-{index}");
    let mut booked = Vec::new();
    for index in 0..2 {
        let response = desk.book(book(&slot(index))).await.expect("book the slot").into_inner();
        booked.push(response.grants[0].name.clone());
    }

    let close = |blocked, preview| v1::BlockSlotsRequest {
        window: Some(v1::SlotWindow {
            service: service.clone(),
            start_time: at(0),
            end_time: at(2),
            blocked,
        }),
        preview,
        request_id: request_id(),
        ..Default::default()
    };
    let names = |response: v1::ChangeResponse| -> Vec<(String, bool)> {
        response.stranded.into_iter().map(|item| (item.name, item.stranded)).collect()
    };
    let both = |stranded| booked.iter().map(|name| (name.clone(), stranded)).collect::<Vec<_>>();
    let request = capacity.block_slots(close(true, true)).await.expect("preview the block");
    assert_eq!(names(request.into_inner()), both(false));
    let closed = capacity.block_slots(close(true, false)).await.expect("block the slots");
    assert_eq!(names(closed.into_inner()), both(true));

    let of = |parent: &str| v1::GetStrandedBookingsRequest {
        parent: parent.to_owned(),
        ..Default::default()
    };
    let clinic = of(&format!("facilities/{CLINIC}"));
    let listed = desk.get_stranded_bookings(clinic.clone()).await.expect("a list").into_inner();
    let next = listed.bookings.iter().map(|item| item.places[0].name.clone());
    assert_eq!(
        next.collect::<Vec<_>>(),
        [slot(2), slot(3)],
        "each booking gets a different alternative"
    );

    let place = |name: String| v1::Place { place: Some(v1::place::Place::Name(name)) };
    let transfer = v1::TransferBookingRequest {
        name: booked[0].clone(),
        candidates: vec![place(slot(2))],
        request_id: request_id(),
        ..Default::default()
    };
    desk.transfer_booking(transfer).await.expect("transfer the booking");
    let listed = desk.get_stranded_bookings(clinic.clone()).await.expect("a list").into_inner();
    assert_eq!((listed.total, listed.bookings[0].places.len()), (1, 1));

    let opened = capacity.block_slots(close(false, false)).await.expect("unblock the slots");
    assert_eq!(names(opened.into_inner()), []);
    let listed = desk.get_stranded_bookings(clinic).await.expect("a list").into_inner();
    assert_eq!(listed.total, 0);
    // Alternatives can be requested for any appointment, even one that is not stranded.
    let listed = desk.get_stranded_bookings(of(&booked[1])).await.expect("a list").into_inner();
    assert_eq!(listed.bookings[0].places[0].name, slot(3));
}

#[tokio::test]
async fn stranded_visits_of_a_patient_get_different_days() {
    let (world, _) = clinic("America/Tijuana", 20).await;
    let mut desk = world.booking().await;
    let mut capacity = world.capacity().await;
    // The clinic has two slots a day, so slots 0, 2 and 6 are on the first, second and fourth day.
    let all = slots(&world).await;
    for at in [0, 2, 6] {
        let request = v1::BookRequest { person: vec![7; 16].into(), ..book(&all[at].name) };
        desk.book(request).await.expect("book the slot");
    }
    let start_time = all[0].start_time;
    let end_time = all[4].start_time;
    let window = v1::SlotWindow { service: ROOM.to_owned(), start_time, end_time, blocked: true };
    let close = v1::BlockSlotsRequest {
        window: Some(window),
        request_id: request_id(),
        ..Default::default()
    };
    capacity.block_slots(close).await.expect("block two days");

    let parent = ROOM.replace("/services/room", "");
    let request = v1::GetStrandedBookingsRequest { parent, ..Default::default() };
    let listed = desk.get_stranded_bookings(request).await.expect("a list").into_inner();
    let number = |slot: &v1::Slot| all.iter().position(|item| item.name == slot.name);
    let next = listed.bookings.iter().map(|item| item.places.iter().filter_map(number).collect());
    assert_eq!(next.collect::<Vec<Vec<_>>>(), [[4, 5, 8], [8, 9, 10]]);
}
