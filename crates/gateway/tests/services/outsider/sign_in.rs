//! A clerk who gives a patient the clerk's own phone cannot read or consent as that patient.

use super::property::successful_reads;
use super::{
    ANA_CURP_PREFIX, Bookings, Consents, PATIENT_HOSPITAL, People, Scenario, counter_statement,
    feed, grant, outcome,
};
use crate::callers::Connection;
use crate::messages::clinic::NEW_PHONE;
use crate::people::citizens::credential_code;
use crate::people::consent::policy;
use crate::people::phone::{Phone, enter_code, put_phone, request_code, sign_in};
use crate::people::registry::{by_curp, curp};
use crate::tokens::{citizen, token_claims};
use crate::world::request_id;
use api::v1;
use api::v1::message_service_client::MessageServiceClient;
use api::v1::sign_in_request::Proof;
use ledger::model::Role;
use std::sync::Arc;

impl Scenario {
    /// Returns the setup with sign-in by code enabled, and the phone that gets all messages.
    pub(super) async fn with_phone() -> (Self, Phone) {
        let scenario = Self::new().await;
        scenario.put_policy_from(Some(1), v1::Policy { details_days: 90, ..policy() }).await;
        let phone = Phone::start().await;
        scenario.node.messenger.send_replace(Some(Arc::clone(&phone.messenger)));
        (scenario, phone)
    }

    pub(super) async fn sign_in_by_code(&self, phone: &mut Phone) -> Connection {
        let anonymous = self.node.connect_anonymously();
        let code = phone.sign_in_code(&anonymous, ANA_CURP_PREFIX).await;
        let token = enter_code(&anonymous, ANA_CURP_PREFIX, &code).await;
        self.node.with_token(&token.expect("the phone is verified"))
    }

    /// Requests Ana's sign-in code, and returns whether the cluster has issued any.
    pub(super) async fn issues_sign_in_code(&self) -> bool {
        assert_eq!(request_code(&self.node.connect_anonymously(), ANA_CURP_PREFIX).await, Ok(()));
        self.node.world.nodes[0].replica.view().sign_in_codes().count() > 0
    }
}

#[tokio::test]
async fn only_the_covering_institution_enrols_a_phone() {
    let (scenario, mut phone) = Scenario::with_phone().await;
    scenario.record_statement().await;
    let enrolled = phone.enrol(&scenario.outsider(), ANA_CURP_PREFIX).await;
    assert_eq!(enrolled, Err("NOT_YOUR_INSTITUTION".into()));
    assert!(!scenario.issues_sign_in_code().await);

    for principal in [20, 21] {
        let covering = scenario.staff(principal, Role::Desk, PATIENT_HOSPITAL);
        assert_eq!(phone.enrol(&covering, ANA_CURP_PREFIX).await, Ok(()));
    }
    assert!(scenario.issues_sign_in_code().await);
    let code = phone.next_code().await;
    let token = enter_code(&scenario.node.connect_anonymously(), ANA_CURP_PREFIX, &code).await;
    let ana = scenario.node.with_token(&token.expect("she signs in"));
    assert_eq!(successful_reads(&scenario, &ana).await.len(), 6);
}

#[tokio::test]
async fn one_covering_clerk_can_neither_read_nor_consent_by_phone() {
    let (scenario, mut phone) = Scenario::with_phone().await;
    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    let colleague = scenario.staff(21, Role::Desk, PATIENT_HOSPITAL);
    let code = credential_code(1, scenario.ana, 1);
    let card = Proof::Credential(v1::ShownCredential { code, ..Default::default() });
    let at_counter = scenario.node.with_token(&sign_in(&clerk, card).await.expect("sign her in"));
    assert_eq!(phone.enrol(&at_counter, ANA_CURP_PREFIX).await, Err("ONLY_THE_PERSON".into()));
    for (verifier, expected) in
        [(&clerk, "ACCOUNT_UNVERIFIED"), (&clerk, "ACCOUNT_UNVERIFIED"), (&colleague, "")]
    {
        assert_eq!(phone.enrol(verifier, ANA_CURP_PREFIX).await, Ok(()));
        let session = scenario.sign_in_by_code(&mut phone).await;
        let read = v1::GetBookingRequest { name: "bookings/0".into(), consistency: None };
        assert_eq!(outcome(Bookings::new(session.clone()).get_booking(read).await), expected);
        let in_app = Some(v1::Utterance { channel: v1::Channel::App.into(), witness: None });
        let granted = Consents::new(session).grant_consent(grant("IMB", in_app)).await;
        assert_eq!(outcome(granted), expected);
    }
}

#[tokio::test]
async fn replacing_a_proven_phone_limits_sign_in_again() {
    let (scenario, mut phone) = Scenario::with_phone().await;
    let read = || v1::GetBookingRequest { name: "bookings/0".into(), consistency: None };
    assert_eq!(phone.enrol(&scenario.own, ANA_CURP_PREFIX).await, Ok(()));
    let mut session = Bookings::new(scenario.sign_in_by_code(&mut phone).await);
    assert_eq!(outcome(session.get_booking(read()).await), "");

    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    assert_eq!(put_phone(&clerk, ANA_CURP_PREFIX, NEW_PHONE).await, Ok(()));
    assert_eq!(phone.enrol(&clerk, ANA_CURP_PREFIX).await, Ok(()));
    let mut session = Bookings::new(scenario.sign_in_by_code(&mut phone).await);
    assert_eq!(outcome(session.get_booking(read()).await), "ACCOUNT_UNVERIFIED");
}

#[tokio::test]
async fn consent_code_of_a_phones_sole_witness_is_their_statement() {
    let (scenario, mut phone) = Scenario::with_phone().await;
    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    assert_eq!(phone.enrol(&clerk, ANA_CURP_PREFIX).await, Ok(()));
    for (caller, expected) in
        [(clerk, v1::Evidence::StaffStatement), (scenario.outsider(), v1::Evidence::OneTimeCode)]
    {
        let send = v1::SendCodeRequest {
            person: by_curp(&curp(ANA_CURP_PREFIX)),
            code_use: v1::send_code_request::Use::Consent.into(),
            request_id: request_id(),
            ..Default::default()
        };
        MessageServiceClient::new(caller.clone()).send_code(send).await.expect("send a code");
        let one_time_code = phone.next_code().await;
        let request =
            v1::GrantConsentRequest { one_time_code, ..grant("IMB", counter_statement()) };
        let mut consents = Consents::new(caller);
        let id = consents.grant_consent(request).await.expect("grant").into_inner().id;
        let read = consents.get_consent(v1::GetConsentRequest { id }).await.expect("read it");
        assert_eq!(read.into_inner().consent.expect("a consent").evidence(), expected);
    }
}

#[tokio::test]
async fn session_at_an_outsiders_counter_cannot_enrol_a_phone() {
    let (scenario, mut phone) = Scenario::with_phone().await;
    let without_institution = scenario.node.connect_with_claims(&token_claims(21, Role::Desk));
    for clerk in [scenario.outsider(), without_institution] {
        let code = credential_code(1, scenario.ana, 1);
        let card = Proof::Credential(v1::ShownCredential { code, ..Default::default() });
        let token = sign_in(&clerk, card).await.expect("the card is genuine");
        let enrolled = phone.enrol(&scenario.node.with_token(&token), ANA_CURP_PREFIX).await;
        assert_eq!(enrolled, Err("ONLY_THE_PERSON".into()));
        assert!(!scenario.issues_sign_in_code().await);
    }
}

#[tokio::test]
async fn enrolled_phone_stops_working_when_coverage_moves() {
    const BETO: &str = "XEXB400413HOCXXXA";
    let (scenario, mut phone) = Scenario::with_phone().await;
    let node = &scenario.node;
    let anonymous = node.connect_anonymously();
    citizen(node, 9, BETO).await;
    assert_eq!(phone.enrol(&scenario.outsider(), BETO).await, Ok(()), "he is unaffiliated");
    assert_eq!(phone.enrol(&scenario.staff(19, Role::Desk, super::HOSPITAL), BETO).await, Ok(()));
    // Verifying the phone again in his name must not make it independent of the institution.
    let code = phone.sign_in_code(&anonymous, BETO).await;
    let token = enter_code(&anonymous, BETO, &code).await.expect("the phone is verified");
    assert_eq!(phone.enrol(&node.with_token(&token), BETO).await, Ok(()));
    let code = phone.sign_in_code(&anonymous, BETO).await;

    let operator = node.connect_with_claims(&token_claims(1, Role::Operator));
    People::new(operator).feed_affiliations(feed("IST", &curp(BETO))).await.expect("feed");
    assert_eq!(enter_code(&anonymous, BETO, &code).await, Err("CODE_WRONG".into()));
}

#[tokio::test]
async fn one_address_cannot_request_codes_without_limit() {
    let (scenario, _) = Scenario::with_phone().await;
    let anonymous = scenario.node.connect_anonymously();
    let mut replies = Vec::new();
    for _ in 0..70 {
        replies.push(request_code(&anonymous, ANA_CURP_PREFIX).await);
    }
    assert!(replies[..60].iter().all(Result::is_ok));
    assert!(replies.contains(&Err("RATE_LIMITED".into())));
}
