//! Messages about silent visits and promised times.

use super::clinic::{CLINIC, Clinic, PHONE, in_days, messenger, slot};
use super::dependents::call_list;
use super::{clinic_with_patient, close_slot};
use api::v1;
use ledger::Operation;
use ledger::model::{CommitmentId, FacilityId, PersonId, VisitFlags, VisitOptions};
use ledger::operations::{CancelImported, Hold, HoldOrBook, SetVisitMessages, Transfer};
use std::sync::Arc;

async fn book(clinic: &Clinic, patient: PersonId, flags: VisitFlags) -> CommitmentId {
    let hold = Hold {
        visit: Some(Arc::new(VisitOptions { flags, ..VisitOptions::default() })),
        ..Hold::with_defaults(vec![slot(1)], HoldOrBook::Book, Some(patient))
    };
    clinic.grant(Operation::Hold(hold)).await
}

#[tokio::test]
async fn silent_visit_gets_no_message_but_a_call_if_closed() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.messenger.send_replace(Some(messenger(&clinic.gateway_url, "none", &[100])));
    let flags = VisitFlags { silent: true, import: Some(1), ..VisitFlags::default() };
    let commitment = book(&clinic, patient, flags).await;

    let undo = Operation::CancelImported(CancelImported { commitment });
    for (change, calls) in [(Operation::Tick, 0), (close_slot(1), 1), (undo, 0)] {
        clinic.apply(change).await;
        clinic.wait_until_all_sent().await;
        assert_eq!(call_list(&clinic).await.len(), calls);
    }
    assert!(clinic.inbox().is_empty(), "{:?}", clinic.inbox());
}

#[tokio::test]
async fn turning_messages_on_replaces_the_call_about_a_closure() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.messenger.send_replace(Some(messenger(&clinic.gateway_url, "none", &[100])));
    let flags = VisitFlags { silent: true, import: Some(1), ..VisitFlags::default() };
    book(&clinic, patient, flags).await;
    clinic.apply(close_slot(1)).await;
    clinic.wait_until_all_sent().await;
    assert_eq!((call_list(&clinic).await.len(), clinic.inbox().len()), (1, 0));

    let facility = FacilityId(0);
    let set =
        SetVisitMessages { facility, commitments: Vec::new(), import: Some(1), enabled: true };
    clinic.apply(Operation::SetVisitMessages(set)).await;
    let listed = call_list(&clinic).await;
    assert!(listed.iter().all(|it| it.status() != v1::DeliveryStatus::NoContact), "{listed:?}");
    clinic.wait_until_all_sent().await;
    assert_eq!((call_list(&clinic).await.len(), clinic.inbox().len()), (0, 1));
}

#[tokio::test]
async fn moved_silent_visit_needs_a_call_without_any_channel() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.messenger.send_replace(None);
    let flags = VisitFlags { silent: true, ..VisitFlags::default() };
    let transfer = Transfer {
        commitment: book(&clinic, patient, flags).await,
        candidates: vec![slot(2)],
        arrival_seconds: 0,
        routes: None,
        options: None,
    };

    clinic.apply(Operation::Transfer(transfer)).await;
    assert_eq!(call_list(&clinic).await.len(), 1);
}

#[tokio::test]
async fn message_link_and_calendar_give_the_promised_time() {
    let (clinic, patient) = clinic_with_patient().await;
    let time = calendar::rfc3339::parse("2027-02-12T09:10:00-06:00").expect("a time");
    book(&clinic, patient, VisitFlags { promised: Some(time), ..VisitFlags::default() }).await;

    let sms = clinic.take_sms(PHONE, "09:10").await;
    let linked = clinic.open_link(&sms).await.expect("a valid link");
    assert_eq!(linked.slot_start_time, api::time::timestamp(time));

    let secret = clinic.share_calendar(patient).await;
    let entries = clinic.calendar(&secret).await.expect("a valid secret");
    assert_eq!(entries[0].start_time, linked.slot_start_time);
}

#[tokio::test]
async fn list_of_a_day_can_include_later_stranded_visits() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.book(patient, &[1]).await;
    clinic.book(patient, &[5]).await;
    clinic.apply(close_slot(5)).await;

    for (include_unresolved, expected) in [(false, 0), (true, 1)] {
        let request = v1::ListBookingsRequest {
            parent: CLINIC.into(),
            latest_time: api::time::timestamp(in_days(0)),
            include_unresolved,
            ..Default::default()
        };
        let listed = clinic.world.booking().await.list_bookings(request).await.expect("list");
        assert_eq!(listed.into_inner().commitments.len(), expected);
    }
}
