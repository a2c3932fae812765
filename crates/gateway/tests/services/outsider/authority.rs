//! One clerk cannot become the patient, and a former guardian keeps nothing.

use super::details::{get_details, put_details};
use super::{ANA_CURP_PREFIX, PATIENT_HOSPITAL, Scenario, feed, grant, outcome};
use crate::callers::Connection;
use crate::messages::clinic::PHONE;
use crate::people::phone::put_phone;
use crate::people::registry::{by_curp, curp};
use crate::tokens::{citizen, token_claims};
use crate::world::request_id;
use api::v1;
use api::v1::consent_service_client::ConsentServiceClient as Consents;
use api::v1::message_service_client::MessageServiceClient as Messages;
use api::v1::people_service_client::PeopleServiceClient as People;
use api::v1::send_code_request::Use;
use ledger::model::Role;

const GUARDIAN: &str = "XEXB400413HOCXXX0";

impl Scenario {
    fn own_clerk(&self, principal: u64) -> Connection {
        self.staff(principal, Role::Desk, PATIENT_HOSPITAL)
    }

    async fn add_confirmed_guardian(&self) {
        assert!(add_guardian(self.own_clerk(30)).await.unconfirmed);
        assert!(!add_guardian(self.own_clerk(31)).await.unconfirmed);
    }

    async fn remove_guardian(&self) {
        let request = v1::RemoveRepresentativeRequest {
            person: by_curp(&curp(ANA_CURP_PREFIX)),
            representative: by_curp(&curp(GUARDIAN)),
            request_id: request_id(),
            ..Default::default()
        };
        People::new(self.own_clerk(30)).remove_representative(request).await.expect("remove");
    }

    async fn try_send_code(&self, caller: &Connection, code_use: Use) -> String {
        let request = v1::SendCodeRequest {
            person: by_curp(&curp(ANA_CURP_PREFIX)),
            code_use: code_use.into(),
            request_id: request_id(),
            ..Default::default()
        };
        outcome(Messages::new(caller.clone()).send_code(self.with_patient(request)).await)
    }
}

async fn add_guardian(clerk: Connection) -> v1::PersonResponse {
    let request = v1::AddRepresentativeRequest {
        person: by_curp(&curp(ANA_CURP_PREFIX)),
        representative: by_curp(&curp(GUARDIAN)),
        kind: v1::RepresentationKind::Guardian.into(),
        request_id: request_id(),
        ..Default::default()
    };
    People::new(clerk).add_representative(request).await.expect("add a guardian").into_inner()
}

#[tokio::test]
async fn guardians_consent_opens_records_only_while_confirmed() {
    let (scenario, _) = Scenario::with_phone().await;
    let (_, guardian) = citizen(&scenario.node, 9, GUARDIAN).await;
    let outsider = scenario.outsider();
    let opened = async || {
        [
            scenario.try_read_history(&outsider).await.is_empty(),
            get_details(&outsider).await.is_ok(),
        ]
    };

    add_guardian(scenario.own_clerk(30)).await;
    add_guardian(scenario.staff(30, Role::Facility, PATIENT_HOSPITAL)).await;
    let in_app = Some(v1::Utterance { channel: v1::Channel::App.into(), witness: None });
    let request = scenario.with_patient(grant("IMB", in_app));
    Consents::new(guardian).grant_consent(request).await.expect("the guardian consents");
    assert_eq!(opened().await, [false; 2]);

    add_guardian(scenario.own_clerk(31)).await;
    assert_eq!(opened().await, [true; 2]);

    scenario.remove_guardian().await;
    assert_eq!(opened().await, [false; 2]);
}

#[tokio::test]
async fn merge_and_new_curp_wait_for_a_colleague() {
    let scenario = Scenario::new().await;
    let operator = scenario.node.connect_with_claims(&token_claims(1, Role::Operator));
    let cover = v1::FeedAffiliationsRequest { sequence: 2, ..feed("IMS", &curp(GUARDIAN)) };
    People::new(operator).feed_affiliations(cover).await.expect("cover the other record");

    for (principal, role, expected) in [
        (30, Role::Desk, "COLLEAGUE_NEEDED"),
        (30, Role::Facility, "COLLEAGUE_NEEDED"),
        (31, Role::Desk, ""),
    ] {
        let mut clerk = People::new(scenario.staff(principal, role, PATIENT_HOSPITAL));
        let link = v1::LinkPersonRequest {
            person: by_curp(&curp(ANA_CURP_PREFIX)),
            identifier: by_curp(&curp("XEXC400413HOCXXX0")),
            request_id: request_id(),
            ..Default::default()
        };
        assert_eq!(outcome(clerk.link_person(link).await), expected);

        let merge = v1::MergePersonsRequest {
            duplicate: by_curp(&curp(GUARDIAN)),
            into: by_curp(&curp(ANA_CURP_PREFIX)),
            request_id: request_id(),
            ..Default::default()
        };
        assert_eq!(outcome(clerk.merge_persons(merge).await), expected);
    }
}

#[tokio::test]
async fn contacts_that_a_guardian_entered_or_verified_end_with_them() {
    let (scenario, mut handset) = Scenario::with_phone().await;
    let (_, guardian) = citizen(&scenario.node, 9, GUARDIAN).await;
    let clerk = scenario.own_clerk(30);
    scenario.add_confirmed_guardian().await;
    let email = format!("{}@example.org", "a".repeat(242));
    let address = v1::PersonDetails { email, ..Default::default() };
    assert_eq!(put_details(&guardian, address.clone()).await, "");
    assert_eq!(put_details(&clerk, address.clone()).await, "");
    assert_eq!(get_details(&clerk).await, Ok(address));

    assert_eq!(put_phone(&clerk, ANA_CURP_PREFIX, PHONE).await, Ok(()));
    assert_eq!(scenario.try_send_code(&guardian, Use::ConfirmPhone).await, "");
    let confirm = scenario.with_patient(v1::ConfirmPhoneRequest {
        person: by_curp(&curp(ANA_CURP_PREFIX)),
        one_time_code: handset.next_code().await,
        request_id: request_id(),
        ..Default::default()
    });
    Messages::new(guardian).confirm_phone(confirm).await.expect("verify the phone");
    assert!(get_details(&clerk).await.expect("her details").phone_verified);

    scenario.remove_guardian().await;
    assert_eq!(scenario.try_send_code(&clerk, Use::Consent).await, "PHONE_UNVERIFIED");
    assert_eq!(get_details(&clerk).await, Ok(v1::PersonDetails::default()));

    assert_eq!(put_phone(&clerk, ANA_CURP_PREFIX, PHONE).await, Ok(()));
    assert_eq!(get_details(&clerk).await, Ok(super::details::phone(PHONE)));
}

#[tokio::test]
async fn guardians_own_phone_ends_with_them_although_staff_entered_it() {
    let (scenario, _) = Scenario::with_phone().await;
    let (_, guardian) = citizen(&scenario.node, 9, GUARDIAN).await;
    let clerk = scenario.own_clerk(30);
    assert_eq!(put_phone(&guardian, GUARDIAN, PHONE).await, Ok(()));

    for is_phone_first in [false, true] {
        if is_phone_first {
            assert_eq!(put_phone(&clerk, ANA_CURP_PREFIX, PHONE).await, Ok(()));
        }
        scenario.add_confirmed_guardian().await;
        assert_eq!(put_phone(&clerk, ANA_CURP_PREFIX, PHONE).await, Ok(()));

        scenario.remove_guardian().await;
        assert_eq!(scenario.try_send_code(&clerk, Use::ConfirmPhone).await, "PHONE_MISSING");
    }
}

#[tokio::test]
async fn one_person_in_two_roles_is_one_witness_of_a_phone() {
    let (scenario, mut handset) = Scenario::with_phone().await;
    for (principal, role, is_limited) in
        [(30, Role::Desk, true), (30, Role::Facility, true), (31, Role::Desk, false)]
    {
        let clerk = scenario.staff(principal, role, PATIENT_HOSPITAL);
        assert_eq!(handset.enrol(&clerk, ANA_CURP_PREFIX).await, Ok(()));
        assert_eq!(get_details(&clerk).await.map(|it| it.sign_in_limited), Ok(is_limited));
    }
}
