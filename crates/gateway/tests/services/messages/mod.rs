//! Messages to patients, their links and codes, and the call list.

#[path = "../../../../ledger/src/tests/dependents/change.rs"]
mod change;
pub mod clinic;
mod dependents;
mod imports;
mod medicines;
mod providers;
mod reception;
mod reschedule;
mod results;
mod texts;
mod video;

use crate::schedules::eventually;
use crate::world::clock;
use api::v1;
use api::v1::medicine_service_client::MedicineServiceClient;
use clinic::{CLINIC, Clinic, NEW_PHONE, PHONE, messenger, slot};
use ledger::Operation;
use ledger::limits::{CORRECTION_WINDOW_SECONDS, WAITING_HOLD_SECONDS};
use ledger::model::{AgendaId, Ending, Moment, PersonId};
use ledger::operations::{
    BlockSlots, Cancel, CancelLine, Correct, JoinWaiting, RecordCall, RecordDeath, Transfer,
};

async fn clinic_with_patient() -> (Clinic, PersonId) {
    let clinic = Clinic::start().await;
    let patient = clinic.register().await;
    clinic.grant_consent(patient).await;
    clinic.set_phone(patient, PHONE).await;
    (clinic, patient)
}

const fn close_slot(first: u16) -> Operation {
    Operation::BlockSlots(BlockSlots { agenda: AgendaId(0), first, count: 1, blocked: true })
}

#[tokio::test]
async fn representative_gets_the_messages_at_their_current_phone() {
    let (clinic, guardian) = clinic_with_patient().await;
    let child = clinic.register().await;
    clinic.grant_consent(child).await;
    clinic.represent(child, guardian).await;
    clinic.book(child, &[1]).await;
    let first = clinic.take_sms(PHONE, "your relative has").await;
    clinic.set_phone(guardian, NEW_PHONE).await;
    assert_eq!(clinic.open_link(&first).await, None);
    let second = clinic.take_sms(NEW_PHONE, "your relative has").await;
    assert!(clinic.open_link(&second).await.is_some());
}

#[tokio::test]
async fn replacing_an_email_address_revokes_links_but_adding_one_does_not() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.book(patient, &[1]).await;
    let sms = clinic.take_sms(PHONE, "new appointment").await;
    for (email, is_valid) in [("anna@people.example", true), ("ana@people.example", false)] {
        let details =
            v1::PersonDetails { email: email.into(), phone: PHONE.into(), ..Default::default() };
        clinic.put_details(patient, details).await;
        assert_eq!(clinic.open_link(&sms).await.is_some(), is_valid, "{email}");
    }
}

#[tokio::test]
async fn reminders_and_closures_wait_for_the_end_of_quiet_hours() {
    let (clinic, patient) = clinic_with_patient().await;
    let set_quiet_hours = |hours| {
        clinic.messenger.send_replace(Some(messenger(&clinic.gateway_url, hours, &[100])));
    };
    set_quiet_hours("9:00-12:00");
    for index in [1, 5] {
        clinic.book(patient, &[index]).await;
        clinic.take_sms(PHONE, "new appointment").await;
    }
    clinic.apply(close_slot(5)).await;
    clinic.wait_until_all_sent().await;
    assert!(clinic.inbox().is_empty(), "{:?}", clinic.inbox());
    set_quiet_hours("21:00-8:00");
    clinic.take_sms(PHONE, "Your appointment is on 2027-02-12 at 09:00").await;
    clinic.take_sms(PHONE, "has to be rescheduled").await;
}

#[tokio::test]
async fn closing_the_second_slot_strands_the_whole_visit() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.book(patient, &[1, 2]).await;
    let secret = clinic.share_calendar(patient).await;
    clinic.apply(close_slot(2)).await;
    let sms = clinic.take_sms(PHONE, "has to be rescheduled").await;
    assert!(clinic.open_link(&sms).await.expect("a valid link").stranded);
    let entries: Vec<_> = clinic
        .calendar(&secret)
        .await
        .expect("a valid secret")
        .iter()
        .map(|entry| (entry.stranded, entry.sequence))
        .collect();
    assert_eq!(entries, [(true, 1); 2]);
}

#[tokio::test]
async fn call_list_follows_a_cancellation_and_its_undo_without_any_channel() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.messenger.send_replace(None);
    let commitment = clinic.book(patient, &[1]).await;
    let undo =
        Correct { commitment, ended: Some(Ending::Cancelled), reason: clinic::text("mistake") };
    for change in [Operation::Cancel(Cancel { commitment }), Operation::Correct(undo)] {
        clinic.apply(Operation::RecordCall(RecordCall { commitment, reached: true })).await;
        assert_eq!(dependents::call_list(&clinic).await, []);
        clinic.apply(change).await;
        assert_eq!(dependents::call_list(&clinic).await.len(), 1);
    }
}

#[tokio::test]
async fn notice_of_a_move_names_the_old_time() {
    let (clinic, patient) = clinic_with_patient().await;
    let commitment = clinic.book(patient, &[1]).await;
    let transfer = Transfer {
        commitment,
        candidates: vec![slot(3)],
        arrival_seconds: 0,
        routes: None,
        options: None,
    };
    clinic.apply(Operation::Transfer(transfer)).await;
    clinic.take_sms(PHONE, "It is no longer on 2027-02-12 at 09:00").await;
}

#[tokio::test]
async fn notice_of_a_move_does_not_count_for_a_later_closure() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.messenger.send_replace(Some(messenger(&clinic.gateway_url, "9:00-12:00", &[100])));
    let commitment = clinic.book(patient, &[1]).await;
    let transfer = Transfer {
        commitment,
        candidates: vec![slot(5)],
        arrival_seconds: 0,
        routes: None,
        options: None,
    };
    clinic.apply(Operation::Transfer(transfer)).await;
    let is_change_delivered = async || {
        let request = v1::ListDeliveriesRequest { parent: CLINIC.into(), ..Default::default() };
        let response = clinic.messages().await.list_deliveries(request).await;
        response.expect("list the deliveries").into_inner().deliveries.iter().any(|delivery| {
            delivery.kind() == v1::MessageKind::Change
                && delivery.status() == v1::DeliveryStatus::Delivered
        })
    };
    eventually(async || is_change_delivered().await.then_some(())).await;
    clinic.apply(close_slot(5)).await;
    assert!(!is_change_delivered().await);
    clinic.messenger.send_replace(Some(messenger(&clinic.gateway_url, "21:00-8:00", &[100])));
    eventually(async || is_change_delivered().await.then_some(())).await;
}

#[tokio::test]
async fn undoing_a_death_announces_a_visit_that_was_given_away() {
    let (clinic, person) = clinic_with_patient().await;
    clinic.book(person, &[1]).await;
    clinic.take_sms(PHONE, "new appointment").await;
    clinic.apply(Operation::RecordDeath(RecordDeath { person, mistake: None })).await;
    for _ in 0..2 {
        let other = clinic.register().await;
        clinic.grant_consent(other).await;
        clinic.book(other, &[1]).await;
    }
    clinic.wait_until_all_sent().await;
    let mistake = Some(clinic::text("wrong record"));
    clinic.apply(Operation::RecordDeath(RecordDeath { person, mistake })).await;
    clinic.take_sms(PHONE, "was cancelled").await;
}

#[tokio::test]
async fn cancellation_is_repeated_to_a_phone_corrected_hours_later() {
    let (clinic, patient) = clinic_with_patient().await;
    let commitment = clinic.book(patient, &[1]).await;
    clinic.apply(Operation::Cancel(Cancel { commitment })).await;
    clinic.take_sms(PHONE, "was cancelled").await;
    clinic.wait_until_all_sent().await;
    clock::advance(CORRECTION_WINDOW_SECONDS + 60);
    clinic.apply(Operation::Tick).await;
    assert_eq!(dependents::call_list(&clinic).await, []);
    clinic.set_phone(patient, NEW_PHONE).await;
    clinic.take_sms(NEW_PHONE, "was cancelled").await;
}

#[tokio::test]
async fn closed_line_is_listed_while_its_patient_is_unreached() {
    let clinic = Clinic::start().await;
    let person = clinic.register().await;
    clinic.grant_consent(person).await;
    let line = clinic.reserve_medicine(person).await;
    clinic.apply(Operation::CancelLine(CancelLine { line })).await;
    clinic.wait_until_all_sent().await;
    let count = async |include_unreached: bool| {
        let request = v1::ListLinesRequest {
            facility: CLINIC.into(),
            statuses: vec![v1::LineStatus::Waiting.into()],
            include_unreached,
            consistency: Some(v1::Consistency {
                want: Some(v1::consistency::Want::Linearizable(true)),
            }),
            author: Some(api::convert::request::author_message(clinic::OPERATOR)),
            ..Default::default()
        };
        let mut client = MedicineServiceClient::new(clinic.world.channel(0).await);
        client.list_lines(request).await.expect("list the lines").into_inner().lines.len()
    };
    assert_eq!(count(false).await, 0);
    assert_eq!(count(true).await, 1);
    clinic.apply(Operation::RecordDeath(RecordDeath { person, mistake: None })).await;
    assert_eq!(count(true).await, 0);
}

#[tokio::test]
async fn expiry_of_an_offer_is_announced() {
    let (clinic, person) = clinic_with_patient().await;
    let join = JoinWaiting {
        service: clinic::ROOM,
        person,
        earliest: Moment::ZERO,
        latest: clinic::in_days(9),
        hours: Default::default(),
    };
    clinic.apply(Operation::JoinWaiting(join)).await;
    clinic.take_sms(PHONE, "A slot is available").await;
    clock::advance(u64::from(WAITING_HOLD_SECONDS) + 1);
    clinic.apply(Operation::Tick).await;
    clinic.take_sms(PHONE, "no longer available").await;
}

#[tokio::test]
async fn code_is_sent_although_its_first_attempt_is_abandoned() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut client = clinic.messages().await;
    for milliseconds in [1, 2, 3, 5, 8, 13, 21] {
        let request = v1::SendCodeRequest {
            person: clinic::reference(patient),
            code_use: v1::send_code_request::Use::ConfirmPhone.into(),
            author: Some(api::convert::request::author_message(clinic::OPERATOR)),
            request_id: crate::world::request_id(),
            ..Default::default()
        };
        let timeout = std::time::Duration::from_millis(milliseconds);
        drop(tokio::time::timeout(timeout, client.send_code(request.clone())).await);
        client.send_code(request).await.expect("retry");
        clinic.take_sms(PHONE, "is your code").await;
    }
}

#[tokio::test]
async fn deliveries_of_selected_bookings_are_only_the_facilitys_own() {
    let clinic = Clinic::start().await;
    let mut names = Vec::new();
    for index in [1, 2] {
        let patient = clinic.register().await;
        clinic.grant_consent(patient).await;
        let booking = clinic.book(patient, &[index]).await;
        names.push(api::names::booking_name(booking));
    }
    let list = async |parent: &str, bookings: Vec<String>| {
        let request =
            v1::ListDeliveriesRequest { parent: parent.into(), bookings, ..Default::default() };
        let page = clinic.messages().await.list_deliveries(request).await;
        page.map(|page| Vec::from_iter(page.into_inner().deliveries.into_iter().map(|it| it.name)))
    };

    assert_eq!(list(CLINIC, Vec::new()).await.expect("list"), names);
    assert_eq!(list(CLINIC, names[1..].to_vec()).await.expect("list"), names[1..]);
    assert!(list("facilities/OCIMB000020", names.clone()).await.expect("list").is_empty());
    let too_many = list(CLINIC, vec![names[0].clone(); 1_001]).await.expect_err("over the limit");
    assert!(too_many.message().contains("bookings"), "{too_many}");
}
