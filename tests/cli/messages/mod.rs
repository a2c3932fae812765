//! Tests the SMS and e-mail messages that the cluster sends to patients, the web links in those
//! messages, and one-time codes.

mod kannel;
mod transfers;

use crate::support::mail::MailServer;
use crate::support::program::CommandOutput;
use crate::support::receivers::{MessageReceivers, UNKNOWN_PHONE, eventually};
use crate::support::secrets::SecretScanner;
use crate::support::{Cluster, SyntheticCountry};
use api::v1;
use api::v1::details_service_client::DetailsServiceClient;
use prost_types::Timestamp;
use serde_json::Value;
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::{Duration, SystemTime};
use uuid::Uuid;

const ANA_PHONE: &str = "+525512345678";
const LUIS_PHONE: &str = "+525587654321";

/// A cluster with one clinic, and the mail server and SMS gateway that receive the cluster's
/// messages.
struct ClinicFixture<R = MessageReceivers> {
    cluster: Cluster,
    receivers: R,
    country: SyntheticCountry,
    clues: String,
}

impl ClinicFixture {
    async fn start() -> Self {
        Self::with_mail_server(MailServer::in_process(0)).await
    }

    async fn with_mail_server(mail_server: MailServer) -> Self {
        let receivers = MessageReceivers::start(mail_server);
        let cluster = Cluster::with_settings(&receivers.settings).await;
        let country = SyntheticCountry::create(&cluster.client(), 1, 0).await;
        let clues = country.facilities[0].trim_start_matches("facilities/").to_owned();
        Self { cluster, receivers, country, clues }
    }
}

impl<R> ClinicFixture<R> {
    async fn try_run(&self, line: &str) -> CommandOutput {
        let line = format!("{line} --author operator:1 -o json");
        self.cluster.cli(&line.split(' ').collect::<Vec<_>>()).await
    }

    async fn run(&self, line: &str) -> Value {
        serde_json::from_str(&self.try_run(line).await.expect_success()).unwrap_or_default()
    }

    async fn expect_error(&self, line: &str, reason: &str) {
        let output = self.try_run(line).await;
        let printed = format!("{}{}", output.out, output.err);
        assert!(output.code != Some(0) && printed.contains(reason), "{line}: {printed}");
    }

    /// Registers a patient with contact details and consent to book at the clinic. Returns the
    /// person number.
    async fn register_patient(&self, label: &str, [phone, email, language]: [&str; 3]) -> String {
        let register = format!("person register --temporary foreigner:{}:{label}", self.clues);
        let person = text(&self.run(&register).await["number"]);
        self.run(&format!("{} --witness 7", consent_command(&person))).await;
        let number = Uuid::parse_str(&person).expect("a UUID").as_bytes().to_vec().into();
        let request = v1::PutPersonDetailsRequest {
            person: Some(v1::PersonReference {
                person: Some(v1::person_reference::Person::Number(number)),
                ..Default::default()
            }),
            details: Some(v1::PersonDetails {
                full_name: format!("{label} Ejemplo"),
                phone: phone.to_owned(),
                email: email.to_owned(),
                language: language.to_owned(),
                ..Default::default()
            }),
            author: Some(v1::Author { principal: 1, role: v1::Role::Operator.into() }),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        let put = |channel, request| async move {
            DetailsServiceClient::new(channel).put_person_details(request).await
        };
        let client = self.cluster.client();
        let timeout = Duration::from_secs(60);
        client.call_with_retry(request, timeout, |_| {}, put).await.expect("details are stored");
        person
    }

    /// Books the clinic's slot number `index` for `person`, and returns the booking's resource
    /// name.
    async fn book(&self, person: &str, index: u32) -> String {
        let slot = self
            .country
            .slots()
            .find(|name| name.ends_with(&format!("-{index}")))
            .expect("the slot exists");
        let booked = self.run(&format!("booking create {slot} --person {person}")).await;
        text(&booked.get(0).unwrap_or(&booked)["name"])
    }

    /// Waits until `cupo message list` shows exactly the `expected` rows, each written as a
    /// message's kind and delivery status.
    async fn wait_for_messages(&self, options: &str, expected: &[&str]) {
        eventually(&format!("the deliveries {expected:?}"), async || {
            let rows = self.run(&format!("message list {}{options}", self.clues)).await;
            let row = |row: &Value| format!("{} {}", text(&row["kind"]), text(&row["status"]));
            (rows.as_array()?.iter().map(row).collect::<Vec<_>>() == expected).then_some(())
        })
        .await;
    }
}

impl ClinicFixture {
    /// Sends a one-time code, and returns its digits.
    async fn send_code(&self, person: &str, options: &str) -> String {
        let sent = self.run(&format!("message send-code --number {person}{options}")).await;
        assert_eq!(sent["last_digits"], "78");
        self.receivers.wait_for_sms(ANA_PHONE, "codigo").await[..6].to_owned()
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("not a text: {value}")).to_owned()
}

fn find_link(message: &str) -> &str {
    let mut words = message.split_whitespace();
    words.find(|word| word.starts_with("https://citas.example/web/m/")).expect(message)
}

fn consent_command(person: &str) -> String {
    let until = Timestamp::from(SystemTime::now() + Duration::from_secs(60 * 86_400));
    let scope = format!("--purpose availability,booking --until {until}");
    format!("consent grant --number {person} {scope} --channel counter")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn patient_is_told_of_each_change_and_answers_by_link() {
    check_messages_of_each_change(ClinicFixture::start().await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn aiosmtpd_receives_the_mail_of_each_change() {
    let clinic = ClinicFixture::with_mail_server(MailServer::aiosmtpd().await).await;
    check_messages_of_each_change(clinic).await;
}

async fn check_messages_of_each_change(clinic: ClinicFixture) {
    let receivers = &clinic.receivers;
    let clues = &clinic.clues;
    let ana = clinic.register_patient("Ana", [ANA_PHONE, "ana@people.example", ""]).await;
    let booking = clinic.book(&ana, 100).await;
    let sms = receivers.wait_for_sms(ANA_PHONE, "Ana tiene una cita nueva").await;
    let accented = sms.replace("Juarez", "Juárez");
    receivers.wait_for_mail(&["To: ana@people.example", "Message-ID: <cupo-", &accented]).await;
    assert!(!sms.contains("general") && !sms.contains(&ana), "{sms}");
    clinic.wait_for_messages("", &["confirmation delivered"]).await;

    let first = find_link(&sms);
    let mistyped = format!("{}{}", &first[..first.len() - 1], u8::from(first.ends_with('0')));
    clinic.expect_error(&format!("message cancel {mistyped}"), "UNKNOWN_LINK").await;
    let confirmed = clinic.run(&format!("message confirm {first}")).await;
    assert!(!confirmed.to_string().contains(&ana), "{confirmed}");

    let day = &text(&confirmed["slot_start_time"])[..10];
    clinic.run(&format!("schedule close {clues} general-practice --day {day}")).await;
    receivers.wait_for_sms(ANA_PHONE, "debe reprogramarse").await;
    clinic.run(&format!("booking stranded {clues} --move")).await;
    let moved = receivers.wait_for_sms(ANA_PHONE, "La cita de Ana cambio").await;
    clinic.expect_error(&format!("message cancel {first}"), "ALREADY_ENDED").await;
    assert_eq!(
        clinic.run(&format!("message cancel {}", find_link(&moved))).await["status"],
        "cancelled"
    );
    receivers.wait_for_mail(&["To: ana@people.example", "fue cancelada"]).await;
    let events = clinic.run(&format!("booking history {booking}")).await.to_string();
    assert!(events.contains("link_answered"), "{events}");

    let luis = clinic.register_patient("Luis", [LUIS_PHONE, "", "en"]).await;
    let service = format!("facilities/{clues}/services/general-practice");
    clinic.run(&format!("booking wait {service} --person {luis}")).await;
    let offer = receivers.wait_for_sms(LUIS_PHONE, "A slot is available").await;
    assert_eq!(
        clinic.run(&format!("message confirm {}", find_link(&offer))).await["status"],
        "booked"
    );
    receivers.wait_for_sms(LUIS_PHONE, "Luis has a new appointment").await;

    let mut requests = receivers.requests();
    requests.dedup();
    let kinds: Vec<_> = requests.iter().map(|body| text(&body["kind"])).collect();
    assert_eq!(
        kinds,
        ["confirmation", "change", "change", "cancellation", "offer", "confirmation"]
    );
    let contacts = [&ANA_PHONE[3..], "ana@people.example", first].map(str::to_owned);
    SecretScanner::for_strings("contact", &contacts)
        .assert_absent_under(clinic.cluster.directory());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn unreached_patients_are_listed_until_staff_call_them() {
    let clinic = ClinicFixture::start().await;
    let mut bookings = Vec::new();
    for (label, phone) in [("Ana", ANA_PHONE), ("Luis", UNKNOWN_PHONE), ("Rosa", "")] {
        let person = clinic.register_patient(label, [phone, "", ""]).await;
        bookings.push(clinic.book(&person, 100 + bookings.len() as u32).await);
    }
    let failed = "confirmation failed";
    let no_contact = "none no_contact";
    clinic.wait_for_messages("", &["confirmation delivered", failed, no_contact]).await;
    clinic.wait_for_messages(" --unreached", &[failed, no_contact]).await;
    for booking in &bookings[1..] {
        clinic.run(&format!("message called {booking}")).await;
    }
    clinic.wait_for_messages(" --unreached", &[]).await;
    clinic.run(&format!("message called {} --no-answer", bookings[1])).await;
    clinic.wait_for_messages(" --unreached", &[failed]).await;

    // Closing the day changes both bookings, so both patients are listed again as not yet informed,
    // even the one whom staff already phoned.
    let booking = clinic.run(&format!("booking get {}", bookings[2])).await;
    let day = &text(&booking["slot_start_time"])[..10];
    clinic.run(&format!("schedule close {} general-practice --day {day}", clinic.clues)).await;
    clinic.wait_for_messages(" --unreached", &["change failed", "change no_contact"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn killing_the_leader_loses_no_message_and_keeps_its_id() {
    let mut clinic = ClinicFixture::start().await;
    let ana = clinic.register_patient("Ana", [ANA_PHONE, "ana@people.example", ""]).await;
    clinic.receivers.hangs.store(true, Ordering::Relaxed);
    for index in [100, 132, 164] {
        let booking = clinic.book(&ana, index).await;
        // The e-mail must arrive even though the SMS gateway is not responding.
        let number = format!("(folio {})", booking.trim_start_matches("bookings/"));
        clinic.receivers.wait_for_mail(&[&number]).await;
    }
    clinic.receivers.wait_for_sms(ANA_PHONE, "cita nueva").await;
    let leader = clinic.cluster.leader().await;
    clinic.cluster.nodes[leader].kill();
    let unanswered = clinic.receivers.requests().len();
    clinic.receivers.hangs.store(false, Ordering::Relaxed);
    let distinct = |requests: &[Value]| requests.iter().map(Value::to_string).collect();
    eventually("the new leader's messages", async || {
        let resent: BTreeSet<_> = distinct(&clinic.receivers.requests()[unanswered..]);
        (resent.len() == 3).then_some(())
    })
    .await;
    assert_eq!(distinct(&clinic.receivers.requests()).len(), 3, "a resent message is identical");

    // Restart with reminders set to 720 hours before a visit, so that every booking's reminder is
    // already due.
    let file = clinic.cluster.config_file();
    let settings = std::fs::read_to_string(&file).expect("the cluster file exists");
    std::fs::write(file, settings.replace("= []", "= [720]")).expect("the file is writable");
    for node in &mut clinic.cluster.nodes {
        node.kill();
        node.start();
    }
    clinic.cluster.wait_until_ready().await;
    clinic.wait_for_messages("", &["reminder delivered"; 3]).await;
    clinic.receivers.wait_for_sms(ANA_PHONE, "Ana tiene cita el").await;
    clinic.cluster.wait_until_converged().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn one_time_code_verifies_a_phone_and_authorises_one_consent() {
    let clinic = ClinicFixture::start().await;
    let ana = clinic.register_patient("Ana", [ANA_PHONE, "", ""]).await;
    let confirm = |code: &str| format!("message confirm-phone --number {ana} --code {code}");
    let grant = |code: &str| format!("{} --code {code}", consent_command(&ana));
    let send = format!("message send-code --number {ana} --for-consent");
    clinic.expect_error(&send, "PHONE_UNVERIFIED").await;

    let code = clinic.send_code(&ana, "").await;
    clinic.expect_error(&confirm("12345"), "one_time_code").await;
    let wrong = if code == "000000" { "000001" } else { "000000" };
    for _ in 0..5 {
        clinic.expect_error(&confirm(wrong), "CODE_WRONG").await;
    }
    clinic.expect_error(&confirm(&code), "CODE_WRONG").await;
    clinic.run(&confirm(&clinic.send_code(&ana, "").await)).await;

    clinic.expect_error(&grant(&clinic.send_code(&ana, "").await), "CODE_WRONG").await;
    let code = clinic.send_code(&ana, " --for-consent").await;
    let id = clinic.run(&grant(&code)).await["id"].to_string();
    let consent = clinic.run(&format!("consent show {}", id.trim_matches('"'))).await;
    assert_eq!(consent["evidence"], "one-time-code");
    clinic.expect_error(&grant(&code), "CODE_WRONG").await;

    let luis = clinic.register_patient("Luis", [UNKNOWN_PHONE, "", ""]).await;
    clinic.expect_error(&format!("message send-code --number {luis}"), "CODE_NOT_SENT").await;
}
