//! Rescheduling through a message's link.

use super::clinic::{NEW_PHONE, PHONE};
use super::{clinic_with_patient, close_slot};
use crate::world::{reason, request_id};
use api::v1;

#[tokio::test]
async fn link_lists_the_other_visits_that_would_move() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.book(patient, &[1, 2, 5, 6]).await;
    let token = clinic.take_sms(PHONE, "new appointment").await.link_token().expect("a link");

    let request = v1::GetLinkedTimesRequest { token, first_date: String::new() };
    let free = clinic.messages().await.get_linked_times(request).await.expect("list the times");
    assert_eq!(free.into_inner().other_start_times.len(), 1);
}

#[tokio::test]
async fn link_moves_its_visit_once_and_only_to_a_free_time() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.book(patient, &[1]).await;
    let token = clinic.take_sms(PHONE, "new appointment").await.link_token().expect("a link");
    let mut client = clinic.messages().await;
    let request = v1::GetLinkedTimesRequest { token: token.clone(), first_date: String::new() };
    let free = client.get_linked_times(request).await.expect("list the times").into_inner();
    assert_eq!((free.start_times.len(), &*free.next_date), (7, ""));
    let request = v1::GetLinkedTimesRequest { token: token.clone(), first_date: "soon".into() };
    let error = client.get_linked_times(request).await.expect_err("an invalid date");
    assert!(error.message().contains("first_date"), "{error}");
    let move_to = |token: &str, index: usize| v1::MoveLinkedBookingRequest {
        token: token.to_owned(),
        start_time: Some(free.start_times[index]),
        request_id: request_id(),
        ..Default::default()
    };

    clinic.apply(close_slot(0)).await;
    let error = client.move_linked_booking(move_to(&token, 0)).await.expect_err("a closed slot");
    assert_eq!(reason(&error), "TAKEN");
    let request = move_to(&token, 6);
    let moved = client.move_linked_booking(request.clone()).await.expect("move").into_inner().token;
    let retried = client.move_linked_booking(request).await.expect("retry").into_inner().token;
    assert_eq!(retried, moved);
    let sms = clinic.take_sms(PHONE, "it is now on 2027-02-12 at 15:00").await;
    assert_eq!(sms.link_token(), Some(retried));
    let error = client.move_linked_booking(move_to(&token, 3)).await.expect_err("an old link");
    assert_eq!(reason(&error), "ALREADY_ENDED");

    clinic.set_phone(patient, NEW_PHONE).await;
    let error = client.move_linked_booking(move_to(&moved, 3)).await.expect_err("a revoked link");
    assert_eq!(reason(&error), "UNKNOWN_LINK");
}
