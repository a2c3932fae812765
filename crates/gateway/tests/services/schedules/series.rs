//! Series of appointments: the reasons why a series cannot be booked, and changing a whole series
//! in one request.

use super::{ROOM, clinic, hour, slots};
use crate::world::{book, reason, request_id};
use api::v1::{self, CommitmentStatus, VisitProblem};
use tonic_types::StatusExt;

const ZONE: &str = "America/Tijuana";

fn weekly_series(first: &v1::Slot, count: u32) -> v1::BookSeriesRequest {
    let place = first.name.clone();
    let person = vec![7; 16].into();
    v1::BookSeriesRequest { place, person, count, request_id: request_id(), ..Default::default() }
}

#[tokio::test]
async fn rejected_series_names_its_cause() {
    let (world, _) = clinic(ZONE, 20).await;
    let all = slots(&world).await;
    let mut desk = world.booking().await;
    let far = v1::BookSeriesRequest { every_weeks: 3, ..weekly_series(&all[2], 2) };
    let error = desk.book_series(far).await.expect_err("day 25 is not open");
    assert_eq!(reason(&error), "SERIES_BROKEN");
    assert!(error.message().contains("horizon"), "{error:?}");
    let metadata = error.get_details_error_info().expect("the error has ErrorInfo").metadata;
    assert_eq!((&*metadata["cause"], &*metadata["timeZone"]), ("BEYOND_HORIZON", ZONE));

    desk.book(book(&all[16].name)).await.expect("book the slot");
    let some = v1::BookSeriesRequest { best_effort: true, ..weekly_series(&all[2], 4) };
    let visits = desk.book_series(some).await.expect("the first slot is free").into_inner().visits;
    let problems: Vec<_> = visits.iter().map(v1::Visit::problem).collect();
    let [none, full, no_slot] =
        [VisitProblem::Unspecified, VisitProblem::Full, VisitProblem::NoSlot];
    assert_eq!(problems, [none, full, no_slot, VisitProblem::BeyondHorizon]);
}

#[tokio::test]
async fn series_is_moved_cancelled_and_restored_in_one_step_each() {
    // 300 days is longer than the interval between daylight saving time changes, so the series
    // always crosses a change.
    let (world, _) = clinic(ZONE, 300).await;
    let all = slots(&world).await;
    let mut desk = world.booking().await;
    let visits = desk
        .book_series(weekly_series(&all[0], 40))
        .await
        .expect("all slots are free")
        .into_inner();
    let name = visits.visits[1].booking.clone();

    let place = all[14 + 7].name.clone();
    let request = v1::TransferSeriesRequest {
        name: name.clone(),
        place,
        request_id: request_id(),
        ..Default::default()
    };
    let moved = desk
        .transfer_series(request)
        .await
        .expect("move the series by three days")
        .into_inner()
        .bookings;
    let hours: Vec<_> = moved.iter().map(|item| hour(ZONE, item.slot_start_time)).collect();
    assert_eq!(hours, [9; 39]);
    let old = desk
        .get_booking(v1::GetBookingRequest { name, consistency: None })
        .await
        .expect("the old booking is retained")
        .into_inner()
        .commitment
        .unwrap_or_default();
    assert_eq!((old.transferred_to, old.series), (moved[0].name.clone(), moved[0].series.clone()));

    let name = moved[1].name.clone();
    let request = v1::CancelSeriesRequest {
        name: name.clone(),
        request_id: request_id(),
        ..Default::default()
    };
    let ended = desk.cancel_series(request).await.expect("cancel the series").into_inner().bookings;
    let statuses: Vec<_> = ended.iter().map(v1::Commitment::status).collect();
    assert_eq!(statuses, [CommitmentStatus::Cancelled; 38]);

    desk.book(book(&moved[5].place)).await.expect("book a freed slot");
    let undo = v1::CorrectBookingRequest {
        name,
        recorded: CommitmentStatus::Cancelled.into(),
        reason: "otro paciente".to_owned(),
        author: Some(v1::Author { principal: 1, role: v1::Role::Operator.into() }),
        request_id: request_id(),
        ..Default::default()
    };
    let restored = desk.correct_booking(undo).await.expect("undo the cancellation").into_inner();
    assert_eq!(restored.still_cancelled, [moved[5].name.clone()]);
}

#[tokio::test]
async fn stranded_series_keeps_its_gaps() {
    let (world, _) = clinic(ZONE, 40).await;
    // The clinic has two slots a day. The series has visits on days 0, 7 and 14, and this test
    // closes days 0 to 8.
    let all = slots(&world).await;
    let mut desk = world.booking().await;
    desk.book_series(weekly_series(&all[0], 3)).await.expect("all slots are free");
    let start_time = all[0].start_time;
    let end_time = all[18].start_time;
    let window =
        Some(v1::SlotWindow { service: ROOM.to_owned(), start_time, end_time, blocked: true });
    let close = v1::BlockSlotsRequest { window, request_id: request_id(), ..Default::default() };
    world.capacity().await.block_slots(close).await.expect("block the slots");

    let parent = ROOM.replace("/services/room", "");
    let request = v1::GetStrandedBookingsRequest { parent, ..Default::default() };
    let stranded = desk.get_stranded_bookings(request).await.expect("a list").into_inner().bookings;
    let day = |slot: &v1::Slot| all.iter().position(|item| item.name == slot.name).map(|at| at / 2);
    let days: Vec<_> = stranded.iter().map(|item| day(&item.places[0])).collect();
    assert_eq!(days, [Some(9), Some(21)]);
}
