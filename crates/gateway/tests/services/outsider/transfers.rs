//! Beds that a desk takes at another hospital without a referral.

use super::details::{read_case_patient, set_details_days};
use super::{PATIENT_HOSPITAL, Scenario, outcome};
use crate::callers::{Connection, HOSPITAL};
use crate::people::consent::from_now;
use crate::world::{World, book, request_id, ward};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::referral_service_client::ReferralServiceClient as Referrals;
use ledger::model::Role;

#[tokio::test]
async fn colleague_opens_an_agreed_transfer_with_its_time() {
    let scenario = Scenario::new().await;
    let mut desk = Bookings::new(scenario.staff(20, Role::Desk, PATIENT_HOSPITAL));
    let agreed =
        |agreed_time| v1::BookRequest { agreed_time, ..scenario.bed_request(v1::Triage::Red) };
    for seconds in [86_400, -31 * 86_400] {
        assert_eq!(outcome(desk.book(agreed(Some(from_now(seconds)))).await), "INVALID_ARGUMENT");
    }

    let time = Some(prost_types::Timestamp { nanos: 0, ..from_now(-3_600) });
    let mut booked = desk.book(agreed(time)).await.expect("enter the transfer").into_inner();
    let read = v1::GetBookingRequest { name: booked.grants.remove(0).name, consistency: None };
    let mut stranger = Bookings::new(scenario.staff(22, Role::Desk, "OCIMB000020"));
    assert_eq!(outcome(stranger.get_booking(read.clone()).await), "NOT_YOURS");

    let mut colleague = Bookings::new(scenario.staff(21, Role::Desk, PATIENT_HOSPITAL));
    let opened = colleague.get_booking(read).await.expect("open the transfer").into_inner();
    assert_eq!(opened.commitment.expect("the booking").agreed_time, time);
}

#[tokio::test]
async fn agreed_transfer_is_entered_once() {
    let world = World::new(1).await;
    world.hospital(HOSPITAL, 4).await;
    world.report(HOSPITAL, 1, 4).await;
    let mut desk = world.booking().await;
    let transfer = || v1::BookRequest {
        person: vec![7; 16].into(),
        triage: v1::Triage::Red.into(),
        agreed_time: Some(from_now(-60)),
        ..book(&ward(HOSPITAL))
    };

    let first = transfer();
    assert_eq!(outcome(desk.book(first.clone()).await), "");
    assert_eq!(outcome(desk.book(first).await), "", "a retry is not a second entry");
    assert_eq!(outcome(desk.book(transfer()).await), "HAS_ANOTHER");
}

#[tokio::test]
async fn booking_becomes_a_hold_only_without_consent() {
    let scenario = Scenario::new().await;
    let mut desk = Bookings::new(scenario.outsider());
    let asking = |triage| v1::BookRequest { ask_person: true, ..scenario.bed_request(triage) };

    let request = asking(v1::Triage::Green);
    let held = desk.book(request.clone()).await.expect("hold the bed").into_inner();
    assert_eq!(held.grants[0].name, "holds/1");
    assert_eq!(desk.book(request.clone()).await.expect("retry").into_inner(), held);
    assert_eq!(resolve(&mut desk, &request).await.commitment, Some(1));

    let booked = desk.book(asking(v1::Triage::Red)).await.expect("book the bed").into_inner();
    assert_eq!(booked.grants[0].name, "bookings/2");
}

#[tokio::test]
async fn summary_is_stored_with_its_booking_or_referral() {
    let scenario = Scenario::with_name().await;
    let sender = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    let mut desk = Bookings::new(sender.clone());
    let summary = Some(v1::CaseSummary {
        age_years: Some(70),
        sex: 1,
        reason: "infarto".into(),
        ..Default::default()
    });
    let request =
        || v1::BookRequest { summary: summary.clone(), ..scenario.bed_request(v1::Triage::Red) };

    let booked = desk.book(request()).await.expect("book the bed").into_inner();
    assert!(!booked.summary_omitted);
    let receiver = scenario.staff(30, Role::Facility, HOSPITAL);
    let colleague = scenario.staff(21, Role::Desk, PATIENT_HOSPITAL);
    for reader in [receiver, colleague] {
        assert_eq!(read_case_patient(&reader, &booked.grants[0].name).await.1, summary);
    }

    let referral = v1::CreateReferralRequest {
        person: scenario.patient_id(),
        need: Some(super::need()),
        summary: summary.clone(),
        another: true,
        request_id: request_id(),
        ..Default::default()
    };
    let created = Referrals::new(sender.clone()).create_referral(referral).await.expect("refer");
    assert_eq!(read_case_patient(&sender, &created.get_ref().name).await.1, summary);

    set_details_days(&scenario.node.world, 0).await;
    assert!(desk.book(request()).await.expect("the bed matters more").into_inner().summary_omitted);
}

async fn resolve(desk: &mut Bookings<Connection>, request: &v1::BookRequest) -> v1::Outcome {
    let request = v1::ResolveRequestRequest { id: request.request_id.clone() };
    let response = desk.resolve_request(request).await.expect("resolve the request");
    response.into_inner().outcome.expect("the outcome is set")
}

#[tokio::test]
async fn resolved_request_cannot_appear_later() {
    let scenario = Scenario::new().await;
    let mut desk = Bookings::new(scenario.outsider());
    let delayed = scenario.bed_request(v1::Triage::Red);
    assert_eq!(resolve(&mut desk, &delayed).await.reason(), v1::ErrorReason::TooLate);
    assert_eq!(outcome(desk.book(delayed.clone()).await), "REQUEST_REUSED");
    assert_eq!(resolve(&mut desk, &delayed).await.reason(), v1::ErrorReason::TooLate);

    let applied = scenario.bed_request(v1::Triage::Red);
    assert_eq!(outcome(desk.book(applied.clone()).await), "");
    assert_eq!(resolve(&mut desk, &applied).await.commitment, Some(1));
    assert_eq!(outcome(desk.book(applied).await), "", "a retry still gets its response");
}

#[tokio::test]
async fn repeated_emergency_keeps_only_its_senders_reason() {
    let scenario = Scenario::with_name().await;
    let sender = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    let outsider = scenario.outsider();
    for (caller, reason, expected) in
        [(&sender, "infarto", "infarto"), (&sender, "", "infarto"), (&outsider, "", "")]
    {
        let request = v1::CreateReferralRequest {
            person: scenario.patient_id(),
            need: crate::referrals::create().need,
            triage: v1::Triage::Red.into(),
            summary: Some(v1::CaseSummary {
                age_years: Some(70),
                sex: 1,
                reason: reason.into(),
                ..Default::default()
            }),
            request_id: request_id(),
            ..Default::default()
        };
        let created = Referrals::new(caller.clone()).create_referral(request).await.expect("refer");
        let (_, summary) = read_case_patient(caller, &created.get_ref().name).await;
        assert_eq!(summary.expect("the sender reads the summary").reason, expected);
    }
}
