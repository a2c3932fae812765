//! Practitioners, and the list of a service's closures.

use super::{CLINIC, ROOM, clinic, slots};
use crate::world::{book, hospital, reason, request_id};
use api::v1;

const ZONE: &str = "America/Mexico_City";

pub fn with_practitioners(
    hours: &v1::PublishScheduleRequest,
    numbers: &[u32],
) -> v1::PublishScheduleRequest {
    let shift = |number: &u32| v1::Shift { practitioner: *number, ..hours.shifts[0].clone() };
    let shifts = numbers.iter().map(shift).collect();
    v1::PublishScheduleRequest { shifts, request_id: request_id(), ..hours.clone() }
}

#[tokio::test]
async fn practitioner_has_one_patient_at_a_time_across_services() {
    let (world, hours) = clinic(ZONE, 10).await;
    let mut record = v1::FacilityRecord { time_zone: ZONE.to_owned(), ..hospital(CLINIC, 1) };
    let room = record
        .services
        .iter()
        .find(|item| item.code == "room")
        .expect("the hospital has a room")
        .clone();
    record.services.push(v1::ServiceRecord { code: "annex".to_owned(), ..room });
    world.import(vec![record]).await;
    let mut desk = world.booking().await;
    let mut capacity = world.capacity().await;
    let annex = ROOM.replace("room", "annex");
    let same = capacity.publish_schedule(with_practitioners(&hours, &[7, 7])).await;
    assert_eq!(reason(&same.expect_err("the shifts overlap")), "INVALID_ARGUMENT");
    capacity
        .publish_schedule(with_practitioners(&hours, &[7, 8]))
        .await
        .expect("different practitioners may overlap");
    let other =
        v1::PublishScheduleRequest { service: annex.clone(), ..with_practitioners(&hours, &[7]) };
    capacity.publish_schedule(other).await.expect("publish the second service's schedule");
    let mut in_annex = async || {
        let request = v1::ListSlotsRequest { parent: annex.clone(), ..Default::default() };
        capacity.list_slots(request).await.expect("a list").into_inner().slots
    };
    let room = slots(&world).await;
    let before = in_annex().await;
    assert_eq!(room[..4].iter().map(|slot| slot.practitioner).collect::<Vec<_>>(), [7, 8, 7, 8]);

    for slot in [&before[1], &room[0], &room[3]] {
        desk.book(book(&slot.name)).await.expect("the practitioner is free");
    }
    for slot in [&before[0], &room[2]] {
        let error = desk.book(book(&slot.name)).await.expect_err("the practitioner is busy");
        assert_eq!(reason(&error), "PRACTITIONER_BUSY");
    }
    assert_eq!(in_annex().await, before[2..]);
    let request = v1::GetPractitionerDayRequest {
        parent: format!("facilities/{CLINIC}"),
        practitioner: 7,
        date: hours.shifts[0].first_date.clone(),
        consistency: None,
    };
    let day = desk.get_practitioner_day(request).await.expect("a list").into_inner();
    let places: Vec<_> = day.bookings.iter().map(|booking| &booking.place).collect();
    assert_eq!((places, day.slots), (vec![&room[0].name, &before[1].name], 4));
}

#[tokio::test]
async fn blocked_times_are_listed_with_the_schedule() {
    let (world, hours) = clinic(ZONE, 10).await;
    let all = slots(&world).await;
    let mut capacity = world.capacity().await;
    let start_time = all[0].start_time;
    let end_time = all[3].start_time;
    let window =
        Some(v1::SlotWindow { service: ROOM.to_owned(), start_time, end_time, blocked: true });
    let close = v1::BlockSlotsRequest { window, request_id: request_id(), ..Default::default() };
    capacity.block_slots(close).await.expect("block three slots");

    let parent = format!("facilities/{CLINIC}");
    let response =
        capacity.get_schedules(v1::GetSchedulesRequest { parent, consistency: None }).await;
    let times = response.expect("a list").into_inner().schedules.remove(0).blocked_times;
    let minutes: Vec<_> = times.iter().map(|item| (item.from_minute, item.until_minute)).collect();
    assert_eq!(minutes, [(480, 600), (480, 540)]);
    assert_eq!(times[0].first_date, hours.shifts[0].first_date);
}

#[tokio::test]
async fn slots_and_days_are_filtered_by_practitioner() {
    let (world, hours) = clinic(ZONE, 10).await;
    let mut capacity = world.capacity().await;
    capacity.publish_schedule(with_practitioners(&hours, &[7, 8])).await.expect("publish");
    let mut list = async |practitioner, by_day| {
        let parent = ROOM.to_owned();
        let request = v1::ListSlotsRequest { parent, practitioner, by_day, ..Default::default() };
        capacity.list_slots(request).await.expect("a list").into_inner()
    };
    let mut own = slots(&world).await;
    own.retain(|slot| slot.practitioner == 8);
    assert_eq!(list(8, false).await.slots, own);
    assert_eq!(list(0, true).await.days[0].free, 4);
    let page = list(8, true).await;
    assert_eq!((page.days[0].free, &page.days[0].place), (2, &own[0].name));
    assert_eq!(page.practitioners, [7, 8]);

    for slot in &own {
        world.booking().await.book(book(&slot.name)).await.expect("book the slot");
    }
    let page = list(8, true).await;
    assert_eq!((page.days.len(), page.practitioners), (0, vec![7]));
}
