//! Finding a moved appointment by its first number.

use super::{clinic, slots};
use crate::world::{book, clock, leg, reason, request_id};
use api::v1;
use ledger::limits::CORRECTION_WINDOW_SECONDS;

#[tokio::test]
async fn first_number_finds_the_appointment_even_after_eviction() {
    let (world, _) = clinic("America/Mexico_City", 10).await;
    let all = slots(&world).await;
    let mut desk = world.booking().await;
    let booked = desk.book(book(&all[0].name)).await.expect("book the slot").into_inner();
    let first = booked.grants[0].name.clone();
    let mut name = first.clone();
    for slot in &all[1..3] {
        let candidates = leg(&slot.name).candidates;
        let request = v1::TransferBookingRequest {
            name,
            candidates,
            request_id: request_id(),
            ..Default::default()
        };
        name =
            desk.transfer_booking(request).await.expect("move").into_inner().grants.remove(0).name;
    }
    let request = v1::GetCurrentBookingRequest { name: first.clone(), consistency: None };
    let found = desk.get_current_booking(request.clone()).await.expect("read the ledger");
    assert_eq!(found.into_inner().commitment.unwrap_or_default().name, name);

    clock::advance(CORRECTION_WINDOW_SECONDS + 60);
    desk.book(book(&all[3].name)).await.expect("a write evicts the old bookings");
    let old = desk.get_booking(v1::GetBookingRequest { name: first, consistency: None }).await;
    assert_eq!(reason(&old.expect_err("it was evicted")), "FORGOTTEN");
    let found = desk.get_current_booking(request).await.expect("read the history");
    assert_eq!(found.into_inner().commitment.unwrap_or_default().name, name);
}
