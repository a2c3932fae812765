//! A patient's whole path through real Kannel.

mod server;

use super::transfers::{CREW_PHONE, FIRST_PHONE, link_token};
use super::{ANA_PHONE, ClinicFixture, consent_command, find_link, text};
use crate::support::client::request_id;
use crate::support::receivers::{UNKNOWN_PHONE, eventually};
use crate::support::secrets::SecretScanner;
use crate::support::{Cluster, SyntheticCountry};
use api::v1;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::booking_service_client::BookingServiceClient;
use server::Kannel;
use std::fs;
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

const CURP: &str = "HEGG560427MVZRRL04";
const TIMEOUT: Duration = Duration::from_secs(60);

fn edit(file: &Path, change: impl FnOnce(String) -> String) {
    let text = fs::read_to_string(file).expect("the file exists");
    fs::write(file, change(text)).expect("the file is writable");
}

/// Restarts the nodes with keys for citizens' tokens.
async fn enable_sign_in(cluster: &mut Cluster) {
    let [secret, public, callers] = ["citizens.toml", "citizens.json", "callers.toml"]
        .map(|name| cluster.directory().join(name).display().to_string());
    cluster.cli(&["token", "keys", "new", "three", "--to", &secret]).await.expect_success();
    let keys = cluster.cli(&["token", "keys", "publish", &secret]).await.expect_success();
    fs::write(&public, keys).expect("the file is writable");
    let settings = format!(
        "trust_loopback = true\n[[issuer]]\nissuer = \"cupo://three/citizens\"\n\
         keys = {public:?}\n[citizens]\nkeys = {secret:?}\ncodes_per_day = 10\n"
    );
    fs::write(&callers, settings).expect("the file is writable");
    for node in &mut cluster.nodes {
        edit(&node.config, |text| format!("{text}callers = {callers:?}\n"));
        node.kill();
        node.start();
    }
    cluster.wait_until_ready().await;
}

impl ClinicFixture<Kannel> {
    async fn with_kannel() -> Self {
        let mut cluster = Cluster::start().await;
        enable_sign_in(&mut cluster).await;
        let follower = (cluster.leader().await + 1) % cluster.nodes.len();
        let receivers = Kannel::start(&cluster.nodes[follower].address).await;
        edit(&cluster.config_file(), |text| text + &receivers.settings);
        cluster.cli(&["settings", "reload", "--author", "operator:1"]).await.expect_success();
        let country = SyntheticCountry::create(&cluster.client(), 1, 0).await;
        let clues = country.facilities[0].trim_start_matches("facilities/").to_owned();
        Self { cluster, receivers, country, clues }
    }

    async fn wait_for_code(&self, digits: usize) -> String {
        let is_code = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count() == digits;
        self.receivers.wait_for_sms(ANA_PHONE, is_code).await[..digits].to_owned()
    }

    async fn register_with_verified_phone(&self) {
        let files = tempfile::tempdir().expect("a temporary directory");
        let [curp, details] =
            ["curp", "details"].map(|name| files.path().join(name).display().to_string());
        fs::write(&curp, CURP).expect("the file is writable");
        fs::write(&details, format!("full_name = Ana Ejemplo\nphone = {ANA_PHONE}\n"))
            .expect("the file is writable");
        let ana = text(&self.run(&format!("person register --curp {curp}")).await["number"]);
        let consent = consent_command(&ana).replace(",booking", ",booking,teleconsultation");
        self.run(&format!("{consent} --witness 7")).await;
        self.run(&format!("person details set --number {ana} --from {details}")).await;
        self.run(&format!("message send-code --number {ana}")).await;
        let code = self.wait_for_code(6).await;
        self.run(&format!("message confirm-phone --number {ana} --code {code}")).await;
    }

    async fn sign_in(&self) -> v1::SignInResponse {
        let client = self.cluster.client();
        let curp = v1::person_reference::Person::Curp(CURP.to_owned());
        let person = Some(v1::PersonReference { person: Some(curp), ..Default::default() });
        let request = v1::SendSignInCodeRequest { person: person.clone(), ..Default::default() };
        let send = |channel, request| async move {
            AccessServiceClient::new(channel).send_sign_in_code(request).await
        };
        client.call_with_retry(request, TIMEOUT, |_| {}, send).await.expect("a code is sent");
        let entered = v1::EnteredCode { person, code: self.wait_for_code(8).await };
        let proof = Some(v1::sign_in_request::Proof::OneTimeCode(entered));
        let request = v1::SignInRequest { proof, request_id: request_id(), ..Default::default() };
        let enter = |channel, request| async move {
            AccessServiceClient::new(channel).sign_in(request).await
        };
        client.call_with_retry(request, TIMEOUT, |_| {}, enter).await.expect("the code is valid")
    }

    /// Publishes video slots, and returns one that starts in 10 to 15 minutes, so its room is open.
    async fn next_video_slot(&self) -> String {
        let clues = &self.clues;
        self.run(&format!("facility add {clues} tele --specialty dermatology --teleconsultation"))
            .await;
        let hours = "--days mon-sun --on-holidays --from 0:00 --to 24:00 --minutes 5";
        let link = "--video-link https://video.example/{room}";
        self.run(&format!("schedule publish {clues} tele {hours} {link}")).await;
        let list = format!("place slots facilities/{clues}/services/tele");
        let days = self.run(&list).await;
        let mut slots = Vec::new();
        for day in [&days[0], &days[1]] {
            let rows = self.run(&format!("{list} --day {}", text(&day["date"]))).await;
            slots.extend(rows.as_array().into_iter().flatten().map(|row| text(&row["place"])));
        }
        slots.remove(2)
    }

    async fn book_as(&self, session: &v1::SignInResponse, slot: String) -> u64 {
        let place = v1::Place { place: Some(v1::place::Place::Name(slot)) };
        let request = v1::BookRequest {
            legs: vec![v1::Leg { candidates: vec![place] }],
            person: session.person.clone(),
            request_id: request_id(),
            ..Default::default()
        };
        let book = |channel, mut request: tonic::Request<v1::BookRequest>| async move {
            let token = format!("Bearer {}", session.token).parse().expect("a header value");
            request.metadata_mut().insert("authorization", token);
            BookingServiceClient::new(channel).book(request).await
        };
        let booked = self.cluster.client().call_with_retry(request, TIMEOUT, |_| {}, book).await;
        booked.expect("the citizen may book").grants[0].id
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn patient_reaches_a_video_room_by_sms_despite_a_failover() {
    let mut clinic = ClinicFixture::with_kannel().await;
    clinic.register_with_verified_phone().await;
    let session = clinic.sign_in().await;
    let booking = clinic.book_as(&session, clinic.next_video_slot().await).await;
    clinic.wait_for_messages("", &["confirmation delivered"]).await;

    // Kill the leader just as the reminder becomes due.
    let leader = clinic.cluster.leader().await;
    edit(&clinic.cluster.config_file(), |text| text.replace("hours = []", "hours = [1]"));
    clinic.run("settings reload").await;
    clinic.cluster.nodes[leader].kill();
    let reminder =
        clinic.receivers.wait_for_sms(ANA_PHONE, |sms| sms.contains("Ana tiene cita el")).await;
    assert!(reminder.contains(&format!("SI {booking}")), "{reminder}");
    clinic.cluster.nodes[leader].start();
    clinic.cluster.wait_until_ready().await;
    clinic.wait_for_messages("", &["reminder delivered"]).await;

    clinic.receivers.reply(&ANA_PHONE.replace("+52", "521"), &format!("Sí {booking}"));
    clinic.receivers.wait_for_sms(ANA_PHONE, |sms| sms.contains("confirmaste")).await;
    eventually("the journalled answer", async || {
        let events = clinic.run(&format!("booking history {booking}")).await.to_string();
        events.contains("link_answered").then_some(())
    })
    .await;
    let room = clinic.run(&format!("message join {}", find_link(&reminder))).await;
    assert!(text(&room["video_link"]).starts_with("https://video.example/"), "{room}");
    SecretScanner::for_strings("contact", &[ANA_PHONE[3..].to_owned()])
        .assert_absent_under(clinic.cluster.directory());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn unroutable_messages_are_kept_and_the_operator_is_warned() {
    let clinic = ClinicFixture::with_kannel().await;
    let tested = clinic.run(&format!("message test {ANA_PHONE}")).await;
    assert!(text(&tested[0]["response"]).contains("Accepted for delivery"), "{tested}");
    clinic.expect_error(&format!("message test {UNKNOWN_PHONE}"), "Not routable").await;
    clinic.expect_error("message test 12", "10 digits").await;

    for (index, name) in (100..).zip(["Ana", "Eva", "Luis", "Rosa", "Raul"]) {
        let person = clinic.register_patient(name, [UNKNOWN_PHONE, "", ""]).await;
        clinic.book(&person, index).await;
    }
    clinic.wait_for_messages("", &["confirmation pending"; 5]).await;
    eventually("the health warning", async || {
        clinic
            .try_run("cluster health")
            .await
            .out
            .contains("CupoMessageProviderFailing")
            .then_some(())
    })
    .await;
    assert!(clinic.cluster.nodes.iter().any(|node| node.read_log().contains("Not routable")));
    SecretScanner::for_strings("contact", &[UNKNOWN_PHONE[1..].to_owned()])
        .assert_absent_under(clinic.cluster.directory());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn on_call_phone_and_crew_are_texted_in_quiet_hours_and_once_across_a_failover() {
    use v1::transfer_text::Status::{Delivered, Failed};
    let mut clinic = ClinicFixture::with_kannel().await;
    // The hospitals are six hours behind UTC.
    let hour = UNIX_EPOCH.elapsed().expect("after 1970").as_secs() / 3_600 - 6;
    let quiet = format!("quiet_hours = \"{}:00-{}:00\"", hour % 24, (hour + 2) % 24);
    edit(&clinic.cluster.config_file(), |text| text.replace("quiet_hours = \"none\"", &quiet));
    clinic.run("settings reload").await;

    let (referral, other_ward) = clinic.send_red_patient(&[UNKNOWN_PHONE, FIRST_PHONE]).await;
    let alert =
        clinic.receivers.wait_for_sms(FIRST_PHONE, |sms| sms.contains("paciente rojo")).await;
    clinic.wait_for_texts(&referral, &[Failed, Delivered]).await;

    let leader = clinic.cluster.leader().await;
    clinic.cluster.nodes[leader].kill();
    clinic.acknowledge(&referral, &alert).await;
    clinic.text_crew(&referral).await;
    let link = clinic.receivers.wait_for_sms(CREW_PHONE, |sms| sms.contains("Unidad 1")).await;
    clinic.redirect(&referral, other_ward).await;
    let change = clinic.receivers.wait_for_sms(CREW_PHONE, |sms| sms.contains("CAMBIO")).await;

    assert_eq!(link_token(&change), link_token(&link));
    let stand_down = clinic.receivers.wait_for_sms(FIRST_PHONE, |sms| sms.contains("YA NO")).await;
    let mut inbox = clinic.receivers.inbox(FIRST_PHONE);
    inbox.sort();
    assert_eq!(inbox, [alert, stand_down]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn on_call_doctor_acknowledges_by_replying_and_a_stranger_cannot() {
    let clinic = ClinicFixture::with_kannel().await;
    let (referral, _) = clinic.send_red_patient(&[FIRST_PHONE]).await;
    let answer = format!("SI {}", referral.trim_start_matches("referrals/"));
    clinic.receivers.wait_for_sms(FIRST_PHONE, |sms| sms.contains(&answer)).await;

    clinic.receivers.reply(CREW_PHONE, &answer);
    clinic.receivers.wait_for_sms(CREW_PHONE, |sms| sms.contains("No hicimos cambios")).await;
    clinic.receivers.reply(FIRST_PHONE, "no tenemos cama");
    clinic.receivers.wait_for_sms(FIRST_PHONE, |sms| sms.contains("Falta tu enterado")).await;

    clinic.receivers.reply(FIRST_PHONE, &answer);
    clinic.receivers.wait_for_sms(FIRST_PHONE, |sms| sms.contains("registrado tu enterado")).await;
    clinic.wait_for_acknowledgement(&referral).await;
}
