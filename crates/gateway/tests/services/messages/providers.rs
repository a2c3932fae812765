//! Receipts, fallback and replies, with a mock of Kannel before the clinic's own gateway.

use super::clinic::{CLINIC, Clinic, FAILING_PHONE, NEW_PHONE, PHONE, messenger};
use super::clinic_with_patient;
use super::results::{complete_study, upload};
use crate::world::clock;
use api::v1::{self, DeliveryStatus};
use axum::http::{HeaderMap, StatusCode};
use ledger::model::{CommitmentId, Ending, Status};
use notifications::channels::{Credentials, Endpoint, Kannel, Route};
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};

const KEY: &str = "0123456789abcdef01234567";

/// The receipt path and the text of each message that the mock has accepted.
struct MockKannel(UnboundedReceiver<(String, String)>);

impl MockKannel {
    async fn start(clinic: &Clinic, has_fallback: bool, receipt_seconds: u64) -> Self {
        let (sender, received) = unbounded_channel();
        let accept = move |headers: HeaderMap, text: String| {
            let path = headers["x-kannel-dlr-url"].to_str().expect("a URL").to_owned();
            drop(sender.send((path, text)));
            async { StatusCode::ACCEPTED }
        };
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let url = format!("http://{}/", listener.local_addr().expect("an address"));
        tokio::spawn(axum::serve(listener, axum::Router::new().fallback(accept)).into_future());
        let file = format!("username = a\npassword = b\ncallback_key = {KEY}");
        let endpoint = Endpoint::new(&url).expect("a local URL");
        let kannel = Kannel::new(endpoint, "42", "/messages/kannel".into(), Credentials(&file));
        let mut messenger = messenger(&clinic.gateway_url, "none", &[]);
        let providers = &mut Arc::get_mut(&mut messenger).expect("not shared yet").providers;
        providers.routes.truncate(has_fallback.into());
        providers.routes.insert(0, Route::new(kannel.expect("valid credentials"), 0));
        providers.receipt_seconds = receipt_seconds;
        clinic.messenger.send_replace(Some(messenger));
        Self(received)
    }

    /// Checks the next message, and returns the path of its receipts.
    async fn receive(&mut self, words: &str) -> String {
        let next = tokio::time::timeout(Duration::from_secs(60), self.0.recv()).await;
        let (path, text) = next.ok().flatten().expect(words);
        assert!(text.contains(words), "{text}");
        path
    }
}

async fn get(clinic: &Clinic, path: &str, status: u16) {
    call(clinic, "GET", path, "", status).await;
}

async fn call(clinic: &Clinic, method: &str, path: &str, body: &str, status: u16) {
    let length = body.len();
    let mut stream = TcpStream::connect(clinic.world.nodes[0].address).await.expect("connect");
    let request = format!(
        "{method} {path} HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\
         content-length: {length}\r\n\r\n{body}"
    );
    stream.write_all(request.as_bytes()).await.expect("send the request");
    let mut response = String::new();
    stream.read_to_string(&mut response).await.expect("read the response");
    assert!(response.starts_with(&format!("HTTP/1.1 {status} ")), "{response}");
}

fn reply_path(from: &str, text: &str) -> String {
    let id: u64 = rand::random();
    format!("/messages/kannel?key={KEY}&id={id}&from={}&text={text}", &from[1..])
}

async fn wait_for_list(clinic: &Clinic, unreached_only: bool, expected: &[DeliveryStatus]) {
    let request = v1::ListDeliveriesRequest { unreached_only, ..Default::default() };
    wait_for_statuses(clinic, request, expected).await;
}

async fn wait_for_statuses(
    clinic: &Clinic,
    filter: v1::ListDeliveriesRequest,
    expected: &[DeliveryStatus],
) {
    let mut actual = Vec::new();
    for _ in 0..600 {
        let request = v1::ListDeliveriesRequest { parent: CLINIC.into(), ..filter.clone() };
        let page = clinic.messages().await.list_deliveries(request).await.expect("list");
        actual = page.get_ref().deliveries.iter().map(v1::Delivery::status).collect();
        if actual == expected {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("{actual:?} instead of {expected:?}");
}

fn status(clinic: &Clinic, id: CommitmentId) -> Status {
    clinic.world.nodes[0].replica.view().commitment(id).expect("a booking").status
}

#[tokio::test]
async fn overdue_receipt_lists_the_patient_until_it_arrives() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, false, 1).await;
    clinic.book(patient, &[1]).await;
    let receipt = kannel.receive("new appointment").await.replace("%d", "1");
    get(&clinic, &receipt.replace("signature=", "signature=x"), 403).await;
    wait_for_list(&clinic, true, &[DeliveryStatus::Accepted]).await;
    get(&clinic, &receipt, 200).await;
    wait_for_list(&clinic, false, &[DeliveryStatus::Delivered]).await;
    wait_for_list(&clinic, true, &[]).await;
}

#[tokio::test]
async fn overdue_receipt_of_a_result_lists_the_patient() {
    let (clinic, patient) = clinic_with_patient().await;
    complete_study(&clinic, patient).await;
    clinic.wait_until_all_sent().await;
    let mut kannel = MockKannel::start(&clinic, false, 1).await;
    let filter =
        v1::ListDeliveriesRequest { unreached_only: true, results: true, ..Default::default() };

    clinic.apply(upload(1, true)).await;
    let receipt = kannel.receive("A result is ready").await.replace("%d", "1");
    wait_for_statuses(&clinic, filter.clone(), &[DeliveryStatus::Accepted]).await;

    get(&clinic, &receipt, 200).await;
    wait_for_statuses(&clinic, filter, &[]).await;
}

#[tokio::test]
async fn overdue_receipt_of_a_medicine_lists_the_patient() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, false, 1).await;
    let filter =
        v1::ListDeliveriesRequest { unreached_only: true, medicines: true, ..Default::default() };

    clinic.reserve_medicine(patient).await;
    let receipt = kannel.receive("this code").await.replace("%d", "1");
    wait_for_statuses(&clinic, filter.clone(), &[DeliveryStatus::Accepted]).await;

    get(&clinic, &receipt, 200).await;
    wait_for_statuses(&clinic, filter, &[]).await;
}

#[tokio::test]
async fn long_visit_needs_one_call() {
    let (clinic, patient) = clinic_with_patient().await;
    let _kannel = MockKannel::start(&clinic, false, 1).await;
    clinic.book(patient, &[1, 2]).await;
    wait_for_list(&clinic, true, &[DeliveryStatus::Accepted]).await;
}

#[tokio::test]
async fn undelivered_message_goes_to_the_next_provider() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, true, 0).await;
    clinic.book(patient, &[1]).await;
    get(&clinic, &kannel.receive("new appointment").await.replace("%d", "2"), 200).await;
    clinic.take_sms(PHONE, "new appointment").await;
    clinic.reserve_medicine(patient).await;
    get(&clinic, &kannel.receive("code").await.replace("%d", "2"), 200).await;
    clinic.take_sms(PHONE, "code").await;
}

#[tokio::test]
async fn undelivered_message_reaches_the_call_list() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, false, 0).await;
    clinic.book(patient, &[1]).await;
    wait_for_list(&clinic, false, &[DeliveryStatus::Accepted]).await;
    get(&clinic, &kannel.receive("new appointment").await.replace("%d", "2"), 200).await;
    wait_for_list(&clinic, true, &[DeliveryStatus::Failed]).await;
}

#[tokio::test]
async fn only_a_clear_answer_from_the_recipient_cancels() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, false, 0).await;
    let booking = clinic.book(patient, &[1]).await;
    kannel.receive("new appointment").await;
    let cancel = format!("cancelar+{}", booking.0);
    let negated = format!("no+{cancel}");
    get(&clinic, &reply_path(PHONE, &cancel).replace(KEY, "wrong"), 403).await;
    for (from, text) in [(PHONE, "cancelar"), (PHONE, &*negated), (NEW_PHONE, &*cancel)] {
        get(&clinic, &reply_path(from, text), 200).await;
        kannel.receive("No hicimos cambios").await;
        assert_eq!(status(&clinic, booking), Status::Booked, "{text}");
    }
    get(&clinic, &reply_path(PHONE, &cancel), 200).await;
    kannel.receive("cancelled").await;
    assert_eq!(status(&clinic, booking), Status::Ended(Ending::Cancelled));
    get(&clinic, &reply_path(PHONE, &format!("si+{}", booking.0)), 200).await;
    kannel.receive("is cancelled").await;
}

#[tokio::test]
async fn opt_out_covers_everyone_on_a_phone_until_it_is_undone() {
    let (clinic, _) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, false, 0).await;
    let opt_out = reply_path(PHONE, "BAJA");
    for _ in 0..2 {
        get(&clinic, &opt_out, 200).await;
    }
    kannel.receive("Ya no enviaremos").await;
    let relative = clinic.register().await;
    clinic.grant_consent(relative).await;
    clinic.set_phone(relative, PHONE).await;
    clinic.book(relative, &[1]).await;
    wait_for_list(&clinic, true, &[DeliveryStatus::NoContact]).await;
    clinic.wait_until_all_sent().await;
    assert!(kannel.0.is_empty());
    get(&clinic, &reply_path(PHONE, "alta"), 200).await;
    wait_for_list(&clinic, false, &[DeliveryStatus::Accepted]).await;
}

#[tokio::test]
async fn gateway_without_receipts_still_delivers() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.book(patient, &[1]).await;
    wait_for_list(&clinic, false, &[DeliveryStatus::Delivered]).await;
    wait_for_list(&clinic, true, &[]).await;
}

#[tokio::test]
async fn failing_medicine_message_delays_no_other() {
    let (clinic, patient) = clinic_with_patient().await;
    let other = clinic.register().await;
    clinic.grant_consent(other).await;
    clinic.set_phone(other, FAILING_PHONE).await;
    clinic.reserve_with_folio(other, "B2").await;
    // The second failure starts a backoff of a minute.
    for _ in 0..2 {
        clinic.take_sms(FAILING_PHONE, "code").await;
    }
    clinic.reserve_medicine(patient).await;
    let sent = tokio::time::timeout(Duration::from_secs(40), clinic.take_sms(PHONE, "code"));
    sent.await.expect("the other line's backoff does not apply");
}

#[tokio::test]
async fn phone_that_opted_out_can_still_cancel() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, false, 0).await;
    let booking = clinic.book(patient, &[1]).await;
    kannel.receive("new appointment").await;
    get(&clinic, &reply_path(PHONE, "BAJA"), 200).await;
    kannel.receive("Ya no enviaremos").await;
    get(&clinic, &reply_path(PHONE, &format!("cancelar+{}", booking.0)), 200).await;
    kannel.receive("is cancelled").await;
    assert_eq!(status(&clinic, booking), Status::Ended(Ending::Cancelled));
}

#[tokio::test]
async fn overtaken_cancellation_changes_nothing_and_says_so() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, false, 0).await;
    let booking = clinic.book(patient, &[1]).await;
    kannel.receive("new appointment").await;
    let now = clock::current().now().seconds();

    for (word, time, answer) in [("si", now - 5, "confirmed"), ("cancelar", now - 9, "late")] {
        get(&clinic, &reply_path(PHONE, &format!("{word}+{}&time={time}", booking.0)), 200).await;
        kannel.receive(answer).await;
    }
    assert_eq!(status(&clinic, booking), Status::Booked);
}

#[tokio::test]
async fn callback_may_have_three_megabytes() {
    let clinic = Clinic::start().await;
    let mut kannel = MockKannel::start(&clinic, false, 0).await;
    call(&clinic, "POST", &reply_path(PHONE, "BAJA"), &" ".repeat(3 << 20), 200).await;
    kannel.receive("Ya no enviaremos").await;
}

#[tokio::test]
async fn message_that_the_carrier_refused_is_repeated_later() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, false, 0).await;
    clinic.book(patient, &[1]).await;
    get(&clinic, &kannel.receive("new appointment").await.replace("%d", "16"), 200).await;
    wait_for_list(&clinic, true, &[DeliveryStatus::Failed]).await;

    clock::advance(15 * 60);
    get(&clinic, &kannel.receive("new appointment").await.replace("%d", "1"), 200).await;
    wait_for_list(&clinic, false, &[DeliveryStatus::Delivered]).await;
}

#[tokio::test]
async fn refused_medicine_message_is_repeated_with_a_backoff() {
    let (clinic, patient) = clinic_with_patient().await;
    let mut kannel = MockKannel::start(&clinic, false, 0).await;
    clinic.reserve_medicine(patient).await;
    for _ in 0..2 {
        get(&clinic, &kannel.receive("code").await.replace("%d", "16"), 200).await;
    }
    clinic.wait_until_all_sent().await;
    assert!(kannel.0.is_empty());

    clock::advance(15 * 60);
    kannel.receive("code").await;
}
