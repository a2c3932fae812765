//! A phone or e-mail address that an outsider adds serves only that institution's own calls.

use super::details::{get_details, phone, put_details, set_details_days};
use super::{ANA_CURP_PREFIX, PATIENT_HOSPITAL, Scenario};
use crate::callers::HOSPITAL;
use crate::messages::clinic::{Clinic, NEW_PHONE, PHONE, reference};
use crate::people::citizens::credential_code;
use crate::people::phone::sign_in;
use crate::world::{hospital, request_id};
use api::v1;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::sign_in_request::Proof;
use ledger::model::{PersonId, Role};

async fn enter_phone_at(clinic: &Clinic, clues: &str, person: PersonId) {
    let mut request = tonic::Request::new(v1::PutPersonDetailsRequest {
        person: reference(person),
        details: Some(v1::PersonDetails { language: "en".into(), ..phone(PHONE) }),
        author: Some(v1::Author { principal: 7, role: v1::Role::Desk.into() }),
        request_id: request_id(),
        ..Default::default()
    });
    for (header, value) in [("x-cupo-author", "desk:7"), ("x-cupo-facility", clues)] {
        request.metadata_mut().insert(header, value.parse().expect("plain text"));
    }
    let mut client = DetailsServiceClient::new(clinic.world.channel(0).await);
    client.put_person_details(request).await.expect("store the phone");
}

#[tokio::test]
async fn outsiders_phone_gets_nothing_until_the_own_clinic_enters_it() {
    let clinic = Clinic::start().await;
    // With this policy, the clinic's institution covers the unaffiliated.
    set_details_days(&clinic.world, 90).await;
    let elsewhere = "OCIST000010";
    clinic.world.put_institution("IST").await;
    let facility = v1::FacilityRecord { institution_code: "IST".into(), ..hospital(elsewhere, 1) };
    clinic.world.import(vec![facility]).await;
    let child = clinic.register().await;
    let guardian = clinic.register().await;
    clinic.grant_consent(child).await;
    clinic.represent(child, guardian).await;
    clinic.set_phone(guardian, NEW_PHONE).await;

    enter_phone_at(&clinic, elsewhere, child).await;
    clinic.book(child, &[1]).await;
    clinic.reserve_medicine(child).await;
    clinic.take_sms(NEW_PHONE, "/web/m/").await;
    clinic.take_sms(NEW_PHONE, "code").await;
    enter_phone_at(&clinic, elsewhere, child).await;
    clinic.wait_until_all_sent().await;
    assert!(clinic.inbox().iter().all(|sms| sms.to != PHONE), "{:?}", clinic.inbox());

    enter_phone_at(&clinic, HOSPITAL, child).await;
    let sms = clinic.take_sms(PHONE, "/web/m/").await;
    assert!(clinic.open_link(&sms).await.is_some());
}

#[tokio::test]
async fn outsiders_contacts_are_hidden_from_other_staff_until_verified() {
    let (scenario, mut handset) = Scenario::with_phone().await;
    scenario.consent().await;
    let covering = scenario.staff(30, Role::Desk, PATIENT_HOSPITAL);
    let email = format!("{}@example.org", "a".repeat(242));
    let contacts = v1::PersonDetails { email, ..phone(PHONE) };
    assert_eq!(put_details(&scenario.outsider(), contacts.clone()).await, "");
    assert_eq!(get_details(&scenario.outsider()).await, Ok(contacts.clone()));
    assert_eq!(get_details(&scenario.own).await, Ok(contacts));
    assert_eq!(get_details(&covering).await, Ok(v1::PersonDetails::default()));

    assert_eq!(handset.enrol(&scenario.own, ANA_CURP_PREFIX).await, Ok(()));
    assert_eq!(put_details(&scenario.outsider(), phone(PHONE)).await, "");
    let verified = v1::PersonDetails { phone_verified: true, ..phone(PHONE) };
    assert_eq!(get_details(&covering).await, Ok(verified));
}

#[tokio::test]
async fn session_at_an_outsiders_counter_cannot_redirect_messages() {
    let (scenario, _) = Scenario::with_phone().await;
    let covering = scenario.staff(30, Role::Desk, PATIENT_HOSPITAL);
    let code = credential_code(1, scenario.ana, 1);
    let card = Proof::Credential(v1::ShownCredential { code, ..Default::default() });
    let token = sign_in(&scenario.outsider(), card).await.expect("the card is genuine");
    let session = scenario.node.with_token(&token);
    assert_eq!(put_details(&session, phone(NEW_PHONE)).await, "");
    assert_eq!(get_details(&covering).await, Ok(v1::PersonDetails::default()));
    assert_eq!(put_details(&covering, phone(PHONE)).await, "");
    assert_eq!(put_details(&session, phone(NEW_PHONE)).await, "DETAIL_PROTECTED");
}
