//! A citizen's session proves no more than what opened it, and ends with that.

use super::{
    ANA_CURP_PREFIX, Bookings, Consents, PATIENT_HOSPITAL, People, Referrals, Scenario, grant,
    outcome,
};
use crate::authorization::wait_for_disclosure;
use crate::callers::Connection;
use crate::messages::clinic::NEW_PHONE;
use crate::people::phone::{put_phone, sign_in};
use crate::people::registry::{by_curp, curp};
use crate::tokens::token_claims;
use crate::world::{book, reason, request_id, ward};
use api::v1;
use api::v1::access_service_client::AccessServiceClient as Access;
use api::v1::message_service_client::MessageServiceClient as Messages;
use api::v1::sign_in_request::Proof;
use ledger::model::Role;

fn ana() -> Option<v1::PersonReference> {
    by_curp(&curp(ANA_CURP_PREFIX))
}

async fn read_booking(caller: &Connection, name: &str) -> String {
    let read = v1::GetBookingRequest { name: name.into(), consistency: None };
    outcome(Bookings::new(caller.clone()).get_booking(read).await)
}

async fn free_her_bed(caller: &Connection) {
    let name = "bookings/0".to_owned();
    let cancel = v1::CancelBookingRequest { name, request_id: request_id(), ..Default::default() };
    Bookings::new(caller.clone()).cancel_booking(cancel).await.expect("cancel");
}

#[tokio::test]
async fn counter_session_only_books_and_is_its_clerks_word() {
    let (scenario, _) = Scenario::with_phone().await;
    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    let card = v1::ShownCredential { person: ana(), generation: 1, code: String::new() };
    let token = sign_in(&clerk, Proof::Credential(card)).await.expect("sign her in");
    let session = scenario.node.with_token(&token);
    free_her_bed(&session).await;
    Bookings::new(session.clone()).book(book(&ward(PATIENT_HOSPITAL))).await.expect("book");

    let erase =
        v1::ErasePersonRequest { person: ana(), request_id: request_id(), ..Default::default() };
    assert_eq!(outcome(People::new(session.clone()).erase_person(erase).await), "ONLY_THE_PERSON");
    assert_eq!(scenario.try_read_history(&session).await, "ONLY_THE_PERSON");

    let at_kiosk = Some(v1::Utterance { channel: v1::Channel::Kiosk.into(), witness: None });
    let granted = Consents::new(session.clone()).grant_consent(grant("IMB", at_kiosk)).await;
    let id = granted.expect("a consent to book").into_inner().id;
    assert_eq!(scenario.try_read_history(&scenario.outsider()).await, "NEEDS_PERMISSION");
    let sign = v1::CountersignConsentRequest { id, request_id: request_id(), ..Default::default() };
    assert_eq!(
        outcome(Consents::new(clerk.clone()).countersign_consent(sign).await),
        "SAME_OFFICER"
    );

    let end = v1::EndLoginsRequest { request_id: request_id(), ..Default::default() };
    Access::new(clerk).end_logins(end).await.expect("revoke the clerk's tokens");
    assert_eq!(read_booking(&session, "bookings/0").await, "LOGIN_UNPROVEN");
}

#[tokio::test]
async fn new_number_ends_every_session_but_the_one_that_set_it() {
    let (scenario, mut phone) = Scenario::with_phone().await;
    assert_eq!(phone.enrol(&scenario.own, ANA_CURP_PREFIX).await, Ok(()));
    let first = scenario.sign_in_by_code(&mut phone).await;
    let second = scenario.sign_in_by_code(&mut phone).await;

    assert_eq!(put_phone(&first, ANA_CURP_PREFIX, NEW_PHONE).await, Ok(()));
    assert_eq!(phone.verify(&first, ANA_CURP_PREFIX).await, Ok(()));
    assert_eq!(read_booking(&second, "bookings/0").await, "LOGIN_UNPROVEN");

    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    assert_eq!(put_phone(&clerk, ANA_CURP_PREFIX, "+525500000099").await, Ok(()));
    assert_eq!(read_booking(&first, "bookings/0").await, "LOGIN_UNPROVEN");
    assert_eq!(read_booking(&scenario.own, "bookings/0").await, "");
}

#[tokio::test]
async fn each_unproven_phone_has_its_own_account() {
    let (scenario, mut phone) = Scenario::with_phone().await;
    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    free_her_bed(&scenario.own).await;
    assert_eq!(phone.enrol(&clerk, ANA_CURP_PREFIX).await, Ok(()));
    let mut bookings = Bookings::new(scenario.sign_in_by_code(&mut phone).await);
    let booked = bookings.book(book(&ward(PATIENT_HOSPITAL))).await.expect("book").into_inner();
    let name = &booked.grants[0].name;
    assert_eq!(read_booking(&scenario.sign_in_by_code(&mut phone).await, name).await, "");

    assert_eq!(put_phone(&clerk, ANA_CURP_PREFIX, NEW_PHONE).await, Ok(()));
    assert_eq!(phone.verify(&clerk, ANA_CURP_PREFIX).await, Ok(()));
    let other = scenario.sign_in_by_code(&mut phone).await;
    assert_eq!(read_booking(&other, name).await, "ACCOUNT_UNVERIFIED");
}

#[tokio::test]
async fn errors_hide_coverage_and_journal_a_revealed_death() {
    use v1::send_code_request::Use;
    let (scenario, _) = Scenario::with_phone().await;
    let ward = scenario.staff(20, Role::Facility, PATIENT_HOSPITAL);
    assert_eq!(scenario.record_death(&ward).await, "");

    for (code_use, expected) in
        [(Use::ConfirmPhone, "NOT_YOUR_INSTITUTION"), (Use::Consent, "PHONE_UNVERIFIED")]
    {
        let send = v1::SendCodeRequest {
            person: ana(),
            code_use: code_use.into(),
            request_id: request_id(),
            ..Default::default()
        };
        let status = Messages::new(scenario.outsider()).send_code(send).await.expect_err(expected);
        assert_eq!(reason(&status), expected);
        assert!(!status.details().windows(3).any(|bytes| bytes == b"IMS"), "{status}");
    }

    let mut outsider = Bookings::new(scenario.outsider());
    let routine = outsider.book(scenario.bed_request(v1::Triage::Green)).await;
    assert_eq!(outcome(routine), "NEEDS_PERMISSION");
    let emergency = outsider.book(scenario.bed_request(v1::Triage::Red)).await;
    assert_eq!(outcome(emergency), "PERSON_DIED");
    wait_for_disclosure(&scenario.node.world, scenario.ana, v1::Role::Desk).await;
}

#[tokio::test]
async fn death_that_rejects_an_undo_is_journalled() {
    for name in ["bookings/0", "referrals/0"] {
        let (scenario, _) = Scenario::with_phone().await;
        let cancel = v1::CancelBookingRequest {
            name: "bookings/0".into(),
            request_id: request_id(),
            ..Default::default()
        };
        Bookings::new(scenario.own.clone()).cancel_booking(cancel).await.expect("cancel");
        let close = v1::CloseReferralRequest {
            name: "referrals/0".into(),
            reason: v1::CloseReason::Withdrawn.into(),
            request_id: request_id(),
            ..Default::default()
        };
        Referrals::new(scenario.own.clone()).close_referral(close).await.expect("withdraw");
        let operator = |id| scenario.node.connect_with_claims(&token_claims(id, Role::Operator));
        assert_eq!(scenario.record_death(&operator(1)).await, "");

        let (name, request_id) = (name.to_owned(), request_id());
        let undone = if name.starts_with("bookings/") {
            let correct = v1::CorrectBookingRequest {
                name,
                recorded: v1::CommitmentStatus::Cancelled.into(),
                reason: "sample".into(),
                request_id,
                ..Default::default()
            };
            outcome(Bookings::new(operator(77)).correct_booking(correct).await)
        } else {
            let reopen = v1::ReopenReferralRequest { name, request_id, ..Default::default() };
            outcome(Referrals::new(operator(77)).reopen_referral(reopen).await)
        };

        assert_eq!(undone, "PERSON_DIED");
        let world = &scenario.node.world;
        let read = wait_for_disclosure(world, scenario.ana, v1::Role::Operator).await;
        assert_eq!(read.author.map(|author| author.principal), Some(77));
    }
}

#[tokio::test]
async fn clash_that_an_outsider_learns_of_is_journalled() {
    let (scenario, _) = Scenario::with_phone().await;
    let legs = book(&ward(PATIENT_HOSPITAL)).legs;
    let second_bed =
        v1::BookRequest { legs, another: false, ..scenario.bed_request(v1::Triage::Green) };

    let booked = Bookings::new(scenario.outsider()).book(second_bed).await;

    assert_eq!(outcome(booked), "HAS_ANOTHER");
    wait_for_disclosure(&scenario.node.world, scenario.ana, v1::Role::Desk).await;
}
