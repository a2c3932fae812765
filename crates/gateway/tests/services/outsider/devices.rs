//! An app's renewable session works only with its device's key, and ends with its source.

#[path = "../../../../../tests/support/device_key.rs"]
mod device_key;

use super::property::successful_reads;
use super::{ANA_CURP_PREFIX, PATIENT_HOSPITAL, People, Scenario, feed, outcome};
use crate::callers::{AuthenticatedNode, Connection};
use crate::messages::clinic::NEW_PHONE;
use crate::people::citizens::start_llave_mx_mock;
use crate::people::phone::{Phone, enter_code, put_phone, request_code, sign_in};
use crate::people::registry::{by_curp, curp};
use crate::tokens::{citizen, token_claims};
use crate::world::{reason, request_id};
use api::v1;
use api::v1::access_service_client::AccessServiceClient as Access;
use api::v1::sign_in_request::Proof;
use auth::RequestTarget;
use device_key::DeviceKey;
use ledger::model::Role;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::http;
use tonic_types::StatusExt;
use tower::ServiceExt;
use tower::util::BoxCloneService;

/// A signed-in app.
#[derive(Clone)]
struct App {
    anonymous: Connection,
    key: DeviceKey,
    session: v1::SignInResponse,
}

impl App {
    async fn sign_in(node: &AuthenticatedNode, seed: u8, request: v1::SignInRequest) -> Self {
        let anonymous = node.connect_anonymously();
        let response = Access::new(anonymous.clone()).sign_in(request).await;
        let session = response.expect("sign in").into_inner();
        Self { anonymous, key: DeviceKey::new(seed), session }
    }

    /// Returns a connection that adds a new proof to each call.
    fn connect_with(&self, token: Option<String>) -> Connection {
        let key = self.key;
        let sign = move |mut request: http::Request<Body>| {
            let path = request.uri().path().to_owned();
            let proof = key.proof(&format!("https://cupo.example{path}"), token.as_deref());
            let headers = request.headers_mut();
            headers.insert("dpop", proof.parse().expect("plain text"));
            if let Some(token) = &token {
                headers.insert("authorization", format!("DPoP {token}").parse().expect("a token"));
            }

            let target =
                RequestTarget { method: http::Method::POST, host: "cupo.example".into(), path };
            request.extensions_mut().insert(target);
            request
        };
        BoxCloneService::new(self.anonymous.clone().map_request(sign))
    }

    fn connect(&self) -> Connection {
        self.connect_with(Some(self.session.token.clone()))
    }

    async fn renew_on(&mut self, connection: Connection) -> Result<(), Status> {
        let request = v1::RenewSessionRequest { refresh_token: self.session.refresh_token.clone() };
        let renewed = Access::new(connection).renew_session(request).await?;
        self.session.token = renewed.into_inner().token;
        Ok(())
    }

    /// Renews the session, and returns why that failed.
    async fn renew(&mut self) -> Result<(), String> {
        self.renew_on(self.connect_with(None)).await.map_err(|status| metadata(&status, "why"))
    }

    /// Asserts that neither of the app's tokens works.
    async fn assert_signed_out(&mut self) {
        let read = Access::new(self.connect()).get_caller(v1::GetCallerRequest {}).await;
        assert_eq!(metadata(&read.expect_err("the access token has ended"), "why"), "ended");
        assert_eq!(self.renew().await, Err("ended".into()));
    }

    fn name(&self) -> String {
        self.session.session.clone().expect("a session").name
    }
}

fn metadata(status: &Status, key: &str) -> String {
    assert_eq!(reason(status), "LOGIN_UNPROVEN", "{status}");
    status.get_details_error_info().expect("an ErrorInfo").metadata[key].clone()
}

fn device_request(seed: u8, proof: Proof) -> v1::SignInRequest {
    v1::SignInRequest {
        proof: Some(proof),
        dpop_jkt: DeviceKey::new(seed).thumbprint(),
        device_display_name: format!("Moto {seed}"),
        request_id: request_id(),
        ..Default::default()
    }
}

async fn code(node: &AuthenticatedNode, phone: &mut Phone, prefix: &str) -> Proof {
    let code = phone.sign_in_code(&node.connect_anonymously(), prefix).await;
    Proof::OneTimeCode(v1::EnteredCode { person: by_curp(&curp(prefix)), code })
}

impl Scenario {
    async fn with_own_phone() -> (Self, Phone) {
        let (scenario, mut phone) = Self::with_phone().await;
        assert_eq!(phone.enrol(&scenario.own, ANA_CURP_PREFIX).await, Ok(()));
        (scenario, phone)
    }

    async fn install_app(&self, phone: &mut Phone, seed: u8) -> App {
        let request = device_request(seed, code(&self.node, phone, ANA_CURP_PREFIX).await);
        App::sign_in(&self.node, seed, request).await
    }
}

/// Returns the name of each listed device, with a star for the caller's.
async fn devices(caller: Connection) -> Result<Vec<String>, String> {
    let listed = Access::new(caller).list_sessions(v1::ListSessionsRequest::default()).await;
    let sessions = listed.map_err(|status| reason(&status))?.into_inner().sessions;
    let label = |it: v1::Session| it.device_display_name + if it.current { "*" } else { "" };
    Ok(sessions.into_iter().map(label).collect())
}

async fn revoke(caller: Connection, name: String) -> String {
    let request = v1::RevokeSessionRequest { name, request_id: request_id(), ..Default::default() };
    outcome(Access::new(caller).revoke_session(request).await)
}

async fn revoke_all(caller: Connection) -> String {
    let request = v1::RevokeAllSessionsRequest { request_id: request_id(), ..Default::default() };
    outcome(Access::new(caller).revoke_all_sessions(request).await)
}

#[tokio::test]
async fn lost_responses_do_not_sign_the_person_out() {
    let (scenario, mut phone) = Scenario::with_own_phone().await;
    let request = device_request(1, code(&scenario.node, &mut phone, ANA_CURP_PREFIX).await);
    let mut app = App::sign_in(&scenario.node, 1, request.clone()).await;
    let retried = App::sign_in(&scenario.node, 1, request).await;
    assert_eq!(retried.session.refresh_token, app.session.refresh_token);

    let [mut one, mut other] = [app.clone(), app.clone()];
    assert_eq!(tokio::join!(one.renew(), other.renew()), (Ok(()), Ok(())));
    assert_eq!(devices(app.connect()).await, Ok(vec!["Moto 1*".into()]));

    assert_eq!(app.renew().await, Ok(()));
    assert_eq!(successful_reads(&scenario, &app.connect()).await.len(), 6);
}

#[tokio::test]
async fn tokens_are_useless_without_the_devices_key() {
    let (scenario, mut phone) = Scenario::with_own_phone().await;
    let mut app = scenario.install_app(&mut phone, 1).await;
    assert_eq!(app.renew().await, Ok(()));

    let mut copy = App { key: DeviceKey::new(2), ..app.clone() };
    assert_eq!(copy.renew().await, Err("otherKey".into()));
    let unproven = copy.renew_on(app.anonymous.clone()).await.expect_err("there is no proof");
    assert_eq!(metadata(&unproven, "why"), "badProof");
    let as_bearer = scenario.node.with_token(&app.session.token);
    assert_eq!(devices(as_bearer).await, Err("LOGIN_UNPROVEN".into()));
    let as_access_token = app.connect_with(Some(app.session.refresh_token.clone()));
    assert_eq!(devices(as_access_token).await, Err("LOGIN_UNPROVEN".into()));

    let mut altered = app.clone();
    altered.session.refresh_token.replace_range(..1, "B");
    assert_eq!(altered.renew().await, Err("forged".into()));
    assert_eq!(app.renew().await, Ok(()), "failed attempts do not end the session");
}

#[tokio::test]
async fn wrong_clock_gets_the_servers_time() {
    let (scenario, mut phone) = Scenario::with_own_phone().await;
    let mut app = scenario.install_app(&mut phone, 1).await;
    let server_time = async || {
        let mut access = Access::new(scenario.node.connect_anonymously());
        let caller = access.get_caller(v1::GetCallerRequest {}).await.expect("it is public");
        caller.into_inner().server_time.expect("the time").seconds
    };

    for error in [120, -86_400] {
        app.key.clock_error_seconds = error;
        let before = server_time().await;
        let status = app.renew_on(app.connect_with(None)).await.expect_err("the proof is stale");
        assert_eq!(metadata(&status, "why"), "staleProof");
        let told: prost_types::Timestamp = metadata(&status, "serverTime").parse().expect("a time");
        assert!((before..=server_time().await).contains(&told.seconds));
    }

    app.key.clock_error_seconds = 0;
    assert_eq!(app.renew().await, Ok(()));
}

#[tokio::test]
async fn person_signs_out_one_device_or_all() {
    let (scenario, mut phone) = Scenario::with_own_phone().await;
    let mut lost = scenario.install_app(&mut phone, 1).await;
    let mut kept = scenario.install_app(&mut phone, 2).await;
    let browser = scenario.sign_in_by_code(&mut phone).await;
    assert_eq!(devices(kept.connect()).await, Ok(vec!["Moto 1".into(), "Moto 2*".into()]));

    assert_eq!(revoke(kept.connect(), lost.name()).await, "");
    lost.assert_signed_out().await;
    assert_eq!(revoke(kept.connect(), lost.name()).await, "UNKNOWN_SESSION");
    assert_eq!(revoke(kept.connect(), "bookings/0".into()).await, "INVALID_ARGUMENT");
    assert_eq!(kept.renew().await, Ok(()));

    assert_eq!(revoke_all(kept.connect()).await, "");
    kept.assert_signed_out().await;
    assert_eq!(devices(browser).await, Err("LOGIN_UNPROVEN".into()));
    let again = scenario.install_app(&mut phone, 2).await;
    assert_eq!(devices(again.connect()).await, Ok(vec!["Moto 2*".into()]));
}

#[tokio::test]
async fn nobody_else_lists_or_revokes_a_persons_devices() {
    let (scenario, mut phone) = Scenario::with_own_phone().await;
    let mut app = scenario.install_app(&mut phone, 1).await;
    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    let card = v1::ShownCredential {
        person: by_curp(&curp(ANA_CURP_PREFIX)),
        generation: 1,
        code: String::new(),
    };
    let token = sign_in(&clerk, Proof::Credential(card)).await.expect("sign her in");

    for (caller, expected) in
        [(clerk, "OTHER_ROLE"), (scenario.node.with_token(&token), "ONLY_THE_PERSON")]
    {
        assert_eq!(devices(caller.clone()).await, Err(expected.into()));
        assert_eq!(revoke(caller.clone(), app.name()).await, expected);
        assert_eq!(revoke_all(caller).await, expected);
    }

    let (_, neighbour) = citizen(&scenario.node, 9, "XEXB400413HOCXXXA").await;
    assert_eq!(devices(neighbour.clone()).await, Ok(Vec::new()));
    assert_eq!(revoke(neighbour.clone(), app.name()).await, "UNKNOWN_SESSION");
    assert_eq!(revoke_all(neighbour).await, "");
    assert_eq!(app.renew().await, Ok(()));
}

#[tokio::test]
async fn new_number_ends_every_app_but_the_one_that_set_it() {
    let (scenario, mut phone) = Scenario::with_own_phone().await;
    let mut changer = scenario.install_app(&mut phone, 1).await;
    let mut other = scenario.install_app(&mut phone, 2).await;

    assert_eq!(put_phone(&changer.connect(), ANA_CURP_PREFIX, NEW_PHONE).await, Ok(()));
    other.assert_signed_out().await;
    assert_eq!(changer.renew().await, Ok(()));
    assert_eq!(phone.verify(&changer.connect(), ANA_CURP_PREFIX).await, Ok(()));

    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    assert_eq!(put_phone(&clerk, ANA_CURP_PREFIX, "+525500000099").await, Ok(()));
    changer.assert_signed_out().await;
}

#[tokio::test]
async fn renewal_stays_unverified_and_ends_when_coverage_moves() {
    const BETO: &str = "XEXB400413HOCXXXA";
    let (scenario, mut phone) = Scenario::with_phone().await;
    let node = &scenario.node;
    let (_, beto) = citizen(node, 9, BETO).await;
    assert_eq!(phone.enrol(&scenario.outsider(), BETO).await, Ok(()), "he is unaffiliated");
    let request = device_request(1, code(node, &mut phone, BETO).await);
    let mut app = App::sign_in(node, 1, request).await;

    assert_eq!(app.renew().await, Ok(()));
    let caller = Access::new(app.connect()).get_caller(v1::GetCallerRequest {}).await;
    assert!(!caller.expect("the token is valid").into_inner().verified);

    let operator = node.connect_with_claims(&token_claims(1, Role::Operator));
    People::new(operator).feed_affiliations(feed("IST", &curp(BETO))).await.expect("feed");
    app.assert_signed_out().await;
    assert_eq!(devices(beto).await, Ok(Vec::new()));
}

#[tokio::test]
async fn llave_mx_opens_a_renewable_session() {
    let settings = start_llave_mx_mock(&curp(ANA_CURP_PREFIX), "full");
    let node = AuthenticatedNode::with_llave_mx(&settings).await;
    let mut app = App::sign_in(&node, 1, device_request(1, Proof::LlaveMxCode("a".into()))).await;

    let session = app.session.session.clone().expect("a session");
    let seconds = |time: Option<prost_types::Timestamp>| time.expect("a time").seconds;
    assert_eq!(session.sign_in_method(), v1::SignInMethod::LlaveMx);
    assert_eq!(seconds(session.expire_time) - seconds(session.create_time), 90 * 86_400);
    assert_eq!(app.renew().await, Ok(()));

    let end = v1::EndLoginsRequest { request_id: request_id(), ..Default::default() };
    Access::new(app.connect()).end_logins(end).await.expect("revoke her tokens");
    app.assert_signed_out().await;
}

#[tokio::test]
async fn invalid_device_names_its_field_and_keeps_the_code() {
    let (scenario, mut phone) = Scenario::with_own_phone().await;
    let proof = code(&scenario.node, &mut phone, ANA_CURP_PREFIX).await;
    let valid = || device_request(1, proof.clone());
    let named = |name: &str| v1::SignInRequest { device_display_name: name.into(), ..valid() };

    let mut access = Access::new(scenario.staff(20, Role::Desk, PATIENT_HOSPITAL));
    for (request, field) in [
        (v1::SignInRequest { dpop_jkt: String::new(), ..valid() }, "dpop_jkt"),
        (named(&"x".repeat(61)), "device_display_name"),
        (named("  "), "device_display_name"),
        (named(&curp(ANA_CURP_PREFIX)), "device_display_name"),
        (device_request(1, Proof::Credential(Default::default())), "device_display_name"),
    ] {
        let status = access.sign_in(request).await.expect_err(field);
        let details = status.get_details_bad_request().expect("a BadRequest");
        assert_eq!(details.field_violations[0].field, field);
    }
    assert_eq!(App::sign_in(&scenario.node, 1, valid()).await.renew().await, Ok(()));
}

#[tokio::test]
async fn invalid_token_does_not_prevent_a_new_sign_in() {
    let (scenario, mut phone) = Scenario::with_own_phone().await;
    let revoked = scenario.sign_in_by_code(&mut phone).await;
    assert_eq!(revoke_all(revoked.clone()).await, "");

    for caller in [revoked, scenario.node.with_token("nonsense")] {
        assert_eq!(devices(caller.clone()).await, Err("LOGIN_UNPROVEN".into()));
        assert_eq!(request_code(&caller, ANA_CURP_PREFIX).await, Ok(()));
        let code = phone.next_code().await;
        assert!(enter_code(&caller, ANA_CURP_PREFIX, &code).await.is_ok());

        let at_counter = sign_in(&caller, Proof::Credential(Default::default())).await;
        assert_eq!(at_counter, Err("LOGIN_UNPROVEN".into()));
    }
}
