//! The texts to on-call phones and ambulance crews.

use super::{ClinicFixture, text};
use crate::support::SyntheticCountry;
use crate::support::client::request_id;
use crate::support::country::WARD_SERVICE;
use crate::support::receivers::{UNKNOWN_PHONE, eventually};
use crate::support::secrets::SecretScanner;
use api::v1::referral_service_client::ReferralServiceClient as Referrals;
use api::v1::transfer_service_client::TransferServiceClient as Transfers;
use api::v1::transfer_text::Status;
use api::v1::{self, get_alert_response::State};
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use uuid::Uuid;

pub(super) const FIRST_PHONE: &str = "+525511110001";
const SECOND_PHONE: &str = "+525511110002";
pub(super) const CREW_PHONE: &str = "+525511110003";

const OPERATOR: Option<v1::Author> =
    Some(v1::Author { principal: 1, role: v1::Role::Operator as i32 });

/// Calls the cluster until it responds.
macro_rules! call {
    ($fixture:expr, $client:ident::$method:ident, $request:expr) => {{
        let send = |channel, request| async move { $client::new(channel).$method(request).await };
        let client = $fixture.cluster.client();
        client.call_with_retry($request, Duration::from_secs(60), |_| {}, send).await
    }};
}

/// Returns the last segment of the link that ends a text.
pub(super) fn link_token(text: &str) -> String {
    assert!(text.contains("https://citas.example/web/"), "{text}");
    text.rsplit('/').next().expect("a link").to_owned()
}

impl<R> ClinicFixture<R> {
    /// Adds two hospitals, lists these phones at the first, and sends it a red patient. Returns the
    /// referral, and the second hospital's ward.
    pub(super) async fn send_red_patient(&self, phones: &[&str]) -> (String, String) {
        let hospitals = SyntheticCountry::add_hospitals(&self.cluster.client(), 1, 2).await;
        self.list_phones(&hospitals[0], phones).await;
        let person = self.register_patient("Ana", ["", "", ""]).await;
        (self.refer_red(&person).await, format!("{}/services/{WARD_SERVICE}", hospitals[1]))
    }

    async fn list_phones(&self, hospital: &str, phones: &[&str]) {
        let phones = phones.iter().zip(1..).map(|(number, nth)| v1::OnCallPhone {
            label: format!("Guardia {nth}"),
            number: (*number).to_owned(),
            ..Default::default()
        });
        let request = v1::PutOnCallRequest {
            name: hospital.to_owned(),
            on_call: Some(v1::OnCall { phones: phones.collect(), ..Default::default() }),
            author: OPERATOR,
            request_id: request_id(),
            ..Default::default()
        };
        call!(self, Transfers::put_on_call, request).expect("the phones are valid");
    }

    /// Refers a person as red, and returns the referral.
    async fn refer_red(&self, person: &str) -> String {
        let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
        let request = v1::CreateReferralRequest {
            origin: self.country.facilities[0].clone(),
            need: Some(v1::Need { kind: Some(v1::need::Kind::Bed(bed)), ..Default::default() }),
            person: Uuid::parse_str(person).expect("a UUID").as_bytes().to_vec().into(),
            triage: v1::Triage::Red.into(),
            author: OPERATOR,
            request_id: request_id(),
            ..Default::default()
        };
        call!(self, Referrals::create_referral, request).expect("a valid referral").name
    }

    async fn referral(&self, name: &str) -> v1::Referral {
        let request = v1::GetReferralRequest { name: name.to_owned(), ..Default::default() };
        let response = call!(self, Referrals::get_referral, request).expect("the referral exists");
        response.referral.expect("a referral")
    }

    /// Waits until the sender sees texts in exactly these states.
    pub(super) async fn wait_for_texts(&self, referral: &str, expected: &[Status]) {
        eventually(&format!("the texts {expected:?}"), async || {
            let texts = self.referral(referral).await.coordination?.texts;
            texts.iter().map(v1::TransferText::status).eq(expected.iter().copied()).then_some(())
        })
        .await;
    }

    /// Opens a text's link twice, as a phone's preview and its owner do, and presses its button.
    pub(super) async fn acknowledge(&self, referral: &str, text: &str) {
        let token = link_token(text);
        for _ in 0..2 {
            let request = v1::GetAlertRequest { token: token.clone() };
            let alert = call!(self, Transfers::get_alert, request).expect("a valid link");
            assert_eq!(alert.state(), State::Pending);
        }

        let request = |token| v1::AcknowledgeAlertRequest {
            token,
            urgency: v1::Triage::Red.into(),
            patient_count: 1,
            request_id: request_id(),
            ..Default::default()
        };
        let mistyped = format!("{}{}", &token[..token.len() - 1], u8::from(token.ends_with('0')));
        call!(self, Transfers::acknowledge_alert, request(mistyped))
            .expect_err("a wrong signature");
        call!(self, Transfers::acknowledge_alert, request(token)).expect("a valid link");
        self.wait_for_acknowledgement(referral).await;
    }

    pub(super) async fn wait_for_acknowledgement(&self, referral: &str) {
        eventually("the acknowledgement", async || {
            let status = self.referral(referral).await.acknowledgement?.status();
            (status == v1::AcknowledgementStatus::Acknowledged).then_some(())
        })
        .await;
    }

    pub(super) async fn text_crew(&self, referral: &str) {
        let request = v1::PutCrewRequest {
            name: referral.to_owned(),
            number: CREW_PHONE.to_owned(),
            author: OPERATOR,
            request_id: request_id(),
            ..Default::default()
        };
        call!(self, Transfers::put_crew, request).expect("the patient has a bed");
    }

    pub(super) async fn redirect(&self, referral: &str, ward: String) {
        let request = v1::RedirectReferralRequest {
            name: referral.to_owned(),
            ward,
            author: OPERATOR,
            request_id: request_id(),
            ..Default::default()
        };
        call!(self, Referrals::redirect_referral, request).expect("the ward has a bed");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn failed_text_moves_on_and_the_crew_hears_of_a_redirect() {
    let clinic = ClinicFixture::start().await;
    let (referral, other_ward) = clinic.send_red_patient(&[UNKNOWN_PHONE, FIRST_PHONE]).await;

    let text = clinic.receivers.wait_for_sms(FIRST_PHONE, "Llega paciente rojo").await;
    clinic.wait_for_texts(&referral, &[Status::Failed, Status::Accepted]).await;
    clinic.acknowledge(&referral, &text).await;

    clinic.text_crew(&referral).await;
    let link = clinic.receivers.wait_for_sms(CREW_PHONE, "Unidad 1").await;
    clinic.redirect(&referral, other_ward).await;
    let change = clinic.receivers.wait_for_sms(CREW_PHONE, "CAMBIO DE DESTINO").await;
    assert!(change.contains("Unidad 2"), "{change}");
    assert_eq!(link_token(&change), link_token(&link));

    clinic.receivers.wait_for_sms(FIRST_PHONE, "YA NO va a Unidad 1").await;
    let request = v1::GetAlertRequest { token: link_token(&text) };
    let alert = call!(clinic, Transfers::get_alert, request).expect("a valid link");
    assert_eq!(alert.state(), State::NotComing);
    SecretScanner::for_strings("contact", &[CREW_PHONE[3..].to_owned(), link_token(&link)])
        .assert_absent_under(clinic.cluster.directory());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn next_leader_goes_on_to_the_next_phone_when_a_result_is_unknown() {
    let mut clinic = ClinicFixture::start().await;
    clinic.receivers.hangs.store(true, Ordering::Relaxed);
    let (referral, _) = clinic.send_red_patient(&[FIRST_PHONE, SECOND_PHONE]).await;
    let first = clinic.receivers.wait_for_sms(FIRST_PHONE, "Llega paciente rojo").await;

    let leader = clinic.cluster.leader().await;
    clinic.cluster.nodes[leader].kill();
    clinic.receivers.hangs.store(false, Ordering::Relaxed);
    clinic.wait_for_texts(&referral, &[Status::Unknown, Status::Accepted]).await;

    let requests = clinic.receivers.requests();
    let phones: Vec<_> = requests.iter().map(|body| &body["to"]).collect();
    assert_eq!(phones[..2], [FIRST_PHONE, SECOND_PHONE]);
    clinic.acknowledge(&referral, &first).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn three_hundred_red_cases_are_all_told_after_an_outage_of_three_minutes() {
    let clinic = ClinicFixture::start().await;
    let hospitals = SyntheticCountry::add_hospitals(&clinic.cluster.client(), 1, 10).await;
    for (nth, hospital) in hospitals.iter().enumerate() {
        clinic.list_phones(hospital, &[&format!("+52551111010{nth}")]).await;
    }

    clinic.receivers.is_down.store(true, Ordering::Relaxed);
    let mut referrals = Vec::new();
    for nth in 0..300 {
        let register = format!("person register --temporary foreigner:{}:P{nth}", clinic.clues);
        referrals.push(clinic.refer_red(&text(&clinic.run(&register).await["number"])).await);
    }
    tokio::time::sleep(Duration::from_secs(180)).await;
    assert!(clinic.receivers.requests().is_empty());

    clinic.receivers.is_down.store(false, Ordering::Relaxed);
    let recovered = Instant::now();
    for referral in &referrals {
        eventually(referral, async || {
            let texts = clinic.referral(referral).await.coordination?.texts;
            texts.iter().find(|text| text.status() == Status::Accepted).map(drop)
        })
        .await;
    }

    let sent = clinic.receivers.requests().len();
    println!("{sent} texts told of 300 cases within {:?}", recovered.elapsed());
    assert!(sent <= 3 * hospitals.len(), "{sent} texts flood {} phones", hospitals.len());
}
