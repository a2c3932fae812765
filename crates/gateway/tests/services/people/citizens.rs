//! Citizen sign-in, through Llave MX or at a counter.

use crate::callers::AuthenticatedNode;
use crate::people::registry::{by_curp, curp, register};
use crate::tokens::token_claims;
use crate::world::{reason, request_id};
use api::v1;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::consent_service_client::ConsentServiceClient;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use identity::{Credential, Day, Issuer, PublishedKey, PublishedKeys, RandomBytes, Verifier};
use ledger::model::{Moment, Role};
use std::io::{Read, Write};
use std::net::TcpListener;
use std::sync::Arc;
use std::time::SystemTime;
use tonic::Code;
use v1::sign_in_request::Proof;

/// Starts a local Llave MX mock that maps every code to one person, and returns its settings file.
pub fn start_llave_mx_mock(curp: &str, level: &str) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("bind a free port");
    let address = listener.local_addr().expect("the listener is bound");
    let profile = r#""nombre":"Ana","primerApellido":"Ejemplo","fechaNacimiento":"13/04/1940",
        "telVigente":"9511234567","correo":"not an address""#;
    let account = format!(r#""accessToken":"a","idUsuario":1,"curp":"{curp}","level":"{level}""#);
    let person = format!("{{{account},{profile}}}");
    std::thread::spawn(move || {
        while let Ok((mut stream, _)) = listener.accept() {
            let mut buffer = [0; 4_096];
            let _ = stream.read(&mut buffer);
            let head = format!("HTTP/1.1 200 OK\r\ncontent-length: {}\r\n", person.len());
            let _ = write!(stream, "{head}connection: close\r\n\r\n{person}");
            // Read the rest of the request first, because closing with unread input would reset the
            // connection.
            let _ = stream.shutdown(std::net::Shutdown::Write);
            let _ = std::io::copy(&mut stream, &mut std::io::sink());
        }
    });
    format!(
        "token = \"http://{address}/token\"\nperson = \"http://{address}/person\"\n\
         redirect = \"https://app.example/back\"\nclient = \"7\"\nsecret = \"s\"\nuser = \"u\"\n\
         password = \"p\"\n[fields]\nverified = \"level\"\nverified_as = \"full\"\n"
    )
}

/// Returns the day `ahead` days from now.
fn day_from_now(ahead: i32) -> Day {
    let now = SystemTime::UNIX_EPOCH.elapsed().expect("the clock is after 1970").as_secs();
    // Convert the ledger's day to the `identity` crate's `Day` by formatting and parsing the date,
    // as `cupo credential sign` does.
    let today = api::time::day_text(ledger::model::Day::from_moment(Moment::from_seconds(now)));
    Day(Day::parse(&today).expect("a date").0 + ahead)
}

fn signer(seed: u8) -> Issuer {
    Issuer::generate(&RandomBytes::new([seed; 32]))
}

/// Returns a verifier that trusts only the key of `signer(1)`.
pub fn verifier() -> Arc<Verifier> {
    let key =
        PublishedKey::from_issuer(&signer(1), day_from_now(-2), day_from_now(9), day_from_now(9))
            .expect("the dates are in order");
    Arc::new(Verifier::new(PublishedKeys::new(vec![key]).expect("a valid key set")))
}

/// Returns the text that scanning a credential yields, signed by `signer(signer_seed)`. Only seed 1
/// is trusted.
pub fn credential_code(signer_seed: u8, holder: uuid::Uuid, generation: u16) -> String {
    let person = api::convert::request::parse_person_id("", holder.as_bytes())
        .ok()
        .flatten()
        .expect("a number");
    let card =
        Credential { person, generation, issued: day_from_now(-1), expires: day_from_now(1) };
    signer(signer_seed).issue(card).expect("the dates are in order").to_text()
}

fn sign_in(proof: Proof) -> v1::SignInRequest {
    v1::SignInRequest { proof: Some(proof), request_id: request_id(), ..Default::default() }
}

#[tokio::test]
async fn only_a_verified_account_stores_its_profile() {
    for level in ["full", "basic"] {
        let node = AuthenticatedNode::with_llave_mx(&start_llave_mx_mock(
            &curp("XEXA400413MOCXXXA"),
            level,
        ))
        .await;
        let put = v1::PutPolicyRequest {
            policy: Some(v1::Policy { details_days: 90, ..crate::people::consent::policy() }),
            author: Some(crate::people::consent::OPERATOR),
            request_id: request_id(),
            policy_version: None,
        };
        node.world.policies().await.put_policy(put).await.expect("the policy is valid");
        let request = sign_in(Proof::LlaveMxCode("code".into()));
        let response = AccessServiceClient::new(node.connect_anonymously()).sign_in(request).await;
        let token = response.expect("the sign-in succeeds").into_inner().token;
        if level == "basic" {
            assert_eq!(node.world.nodes[0].replica.view().details_count(), 0);
            continue;
        }
        let person = by_curp(&curp("XEXA400413MOCXXXA"));
        let request = v1::GetPersonDetailsRequest { person, ..Default::default() };
        let response = DetailsServiceClient::new(node.with_token(&token))
            .get_person_details(request)
            .await
            .expect("she reads her own details");
        let expected = v1::PersonDetails {
            full_name: "Ana Ejemplo".into(),
            birth_date: "1940-04-13".into(),
            sex: v1::Sex::Female.into(),
            phone: "+529511234567".into(),
            ..Default::default()
        };
        assert_eq!(response.into_inner().details, Some(expected));
    }
}

#[tokio::test]
async fn signed_in_citizen_needs_a_verified_account_to_consent() {
    for (level, expected_error) in [("full", None), ("basic", Some("ACCOUNT_UNVERIFIED"))] {
        let node = AuthenticatedNode::with_llave_mx(&start_llave_mx_mock(
            &curp("XEXA400413MOCXXXA"),
            level,
        ))
        .await;
        let mut anonymous = AccessServiceClient::new(node.connect_anonymously());
        let page = v1::GetSignInPageRequest { state: "s 1".into() };
        let page = anonymous
            .get_sign_in_page(page)
            .await
            .expect("Llave MX is configured")
            .into_inner()
            .uri;
        assert!(page.ends_with("response_type=code&state=s%201"), "{page}");

        let code = || sign_in(Proof::LlaveMxCode("code".into()));
        let first =
            anonymous.sign_in(code()).await.expect("the first sign-in succeeds").into_inner();
        let again =
            anonymous.sign_in(code()).await.expect("the second sign-in succeeds").into_inner();
        assert_eq!((&first.person, first.verified), (&again.person, level == "full"));

        let mut own = AccessServiceClient::new(node.with_token(&first.token));
        let caller =
            own.get_caller(v1::GetCallerRequest {}).await.expect("the token is valid").into_inner();
        let role = caller.author.map(|author| author.role());
        assert_eq!((caller.person, role), (first.person, Some(v1::Role::Citizen)));

        let mut consents = ConsentServiceClient::new(node.with_token(&first.token));
        let grant = v1::GrantConsentRequest { request_id: request_id(), ..Default::default() };
        let error = consents.grant_consent(grant).await.expect_err("the request has no purpose");
        assert_eq!(reason(&error) == "ACCOUNT_UNVERIFIED", expected_error.is_some(), "{error:?}");

        let mut people = PeopleServiceClient::new(node.with_token(&first.token));
        let person = by_curp(&curp("XEXA400413MOCXXXA"));
        let record = people.get_person(v1::GetPersonRequest { person, ..Default::default() }).await;
        assert_eq!(record.err().map(|error| reason(&error)).as_deref(), expected_error);
    }
}

#[tokio::test]
async fn counter_sign_in_needs_staff_and_a_valid_credential() {
    let node = AuthenticatedNode::new().await;
    let person = by_curp(&curp("XEXA400413MOCXXXA"));
    let desk = token_claims(17, Role::Desk);
    let mut people = PeopleServiceClient::new(node.connect_with_claims(&desk));
    let request =
        v1::RegisterPersonRequest { author: None, ..register(&curp("XEXA400413MOCXXXA")) };
    people.register_person(request).await.expect("register the person");

    let present = || {
        let person = person.clone();
        let generation = 1;
        let code = String::new();
        sign_in(Proof::Credential(v1::ShownCredential { person, generation, code }))
    };
    let mut anonymous = AccessServiceClient::new(node.connect_anonymously());
    let error = anonymous.sign_in(present()).await.expect_err("the caller is not staff");
    assert_eq!((error.code(), &*reason(&error)), (Code::Unauthenticated, "LOGIN_MISSING"));
    let mut counter = AccessServiceClient::new(node.connect_with_claims(&desk));
    let error = counter.sign_in(present()).await.expect_err("the person has no credential");
    assert_eq!(&*reason(&error), "LOGIN_UNPROVEN");
    let code = sign_in(Proof::LlaveMxCode("code".into()));
    let error = anonymous.sign_in(code).await.expect_err("Llave MX is not configured");
    assert_eq!(&*reason(&error), "SIGN_IN_NOT_OFFERED");
}

#[tokio::test]
async fn signed_credential_signs_in_and_a_forged_one_does_not() {
    let node = AuthenticatedNode::new().await;
    let open_time = Some(crate::people::consent::from_now(-60));
    let cohorts = vec![v1::Cohort { born_from: 1900, born_through: 2100, open_time }];
    let put = v1::PutPolicyRequest {
        policy: Some(v1::Policy { cohorts, ..crate::people::consent::policy() }),
        author: Some(v1::Author { principal: 1, role: v1::Role::Operator.into() }),
        request_id: request_id(),
        ..Default::default()
    };
    node.world.policies().await.put_policy(put).await.expect("open enrolment to all cohorts");
    let holder = curp("XEXA400413MOCXXXA");
    let mut people =
        PeopleServiceClient::new(node.connect_with_claims(&token_claims(1, Role::Operator)));
    let request = v1::RegisterPersonRequest { author: None, ..register(&holder) };
    let number =
        people.register_person(request).await.expect("register the person").into_inner().number;
    let issue = v1::ChangeCredentialRequest {
        person: by_curp(&holder),
        change: v1::change_credential_request::Change::Issue.into(),
        request_id: request_id(),
        ..Default::default()
    };
    people.change_credential(issue).await.expect("issue the first credential");

    let person = uuid::Uuid::from_slice(&number).expect("a valid person id");
    let present = async |seed, generation| {
        let code = credential_code(seed, person, generation);
        let request =
            sign_in(Proof::Credential(v1::ShownCredential { code, ..Default::default() }));
        let mut counter =
            AccessServiceClient::new(node.connect_with_claims(&token_claims(17, Role::Desk)));
        counter
            .sign_in(request)
            .await
            .map(|done| done.into_inner().person)
            .map_err(|status| reason(&status))
    };
    assert_eq!(present(1, 1).await, Ok(number.clone()));
    assert_eq!(present(2, 1).await, Err("LOGIN_UNPROVEN".into()), "the signing key is not trusted");
    assert_eq!(present(1, 2).await, Err("LOGIN_UNPROVEN".into()), "generation 2 was never issued");
}
