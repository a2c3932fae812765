//! Who may write and read a referral's clinical notes.

use super::{PATIENT_HOSPITAL, Referrals, Scenario, outcome};
use crate::callers::{Connection, HOSPITAL};
use crate::world::request_id;
use api::convert::care::note::{fields, from_texts};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::details_service_client::DetailsServiceClient as Details;
use ledger::model::Role;

pub(super) async fn read(
    caller: &Connection,
    name: &str,
) -> Result<Vec<Option<v1::NoteContent>>, tonic::Code> {
    let request = v1::GetReferralNotesRequest { name: name.into(), author: None };
    let response = Details::new(caller.clone()).get_referral_notes(request).await;
    let notes = response.map_err(|status| status.code())?.into_inner().notes;
    Ok(notes.into_iter().map(|note| note.content).collect())
}

/// Refers the patient to another institution. Returns the referral, its desk and its ward.
async fn refer_emergency(
    scenario: &Scenario,
) -> (v1::ReferralChangeResponse, Connection, Connection) {
    let name = "bookings/0".to_owned();
    let cancel = v1::CancelBookingRequest { name, request_id: request_id(), ..Default::default() };
    Bookings::new(scenario.own.clone()).cancel_booking(cancel).await.expect("free her own bed");
    let desk = scenario.staff(18, Role::Desk, PATIENT_HOSPITAL);
    let ward = scenario.staff(20, Role::Facility, HOSPITAL);
    let request = v1::CreateReferralRequest {
        origin: format!("facilities/{PATIENT_HOSPITAL}"),
        person: scenario.patient_id(),
        triage: v1::Triage::Red.into(),
        preferred_ward: crate::world::ward(HOSPITAL),
        author: None,
        ..crate::referrals::create()
    };
    let created = Referrals::new(desk.clone()).create_referral(request).await;
    (created.expect("refer").into_inner(), desk, ward)
}

#[tokio::test]
async fn transfer_note_opens_only_to_a_party_with_a_legal_basis() {
    let scenario = Scenario::with_name().await;
    let (referral, desk, ward) = refer_emergency(&scenario).await;
    let name = referral.name;
    let content = Some(from_texts(|field| if field == "licence" { "123" } else { "infarto" }));
    let note = v1::AddReferralNoteRequest {
        name: name.clone(),
        kind: v1::NoteKind::Transfer.into(),
        content: content.clone(),
        request_id: request_id(),
        ..Default::default()
    };
    let by_ward = v1::AddReferralNoteRequest { request_id: request_id(), ..note.clone() };
    assert_eq!(outcome(Details::new(ward.clone()).add_referral_note(by_ward).await), "NOT_YOURS");
    for _ in 0..2 {
        assert_eq!(outcome(Details::new(desk.clone()).add_referral_note(note.clone()).await), "");
    }
    assert_eq!(read(&desk, &name).await, Ok(vec![content.clone()]), "a retry adds nothing");

    assert_eq!(read(&ward, &name).await, Ok(vec![content.clone()]), "the ward has an emergency");

    let triage = v1::TriageReferralRequest {
        name: name.clone(),
        triage: v1::Triage::Green.into(),
        request_id: request_id(),
        ..Default::default()
    };
    Referrals::new(desk).triage_referral(triage).await.expect("end the emergency");
    assert_eq!(read(&ward, &name).await, Ok(vec![None]));
    scenario.consent().await;
    assert_eq!(read(&ward, &name).await, Ok(vec![content]));

    scenario.node.world.hospital("OCIMB000022", 1).await;
    let bystander = scenario.staff(21, Role::Facility, "OCIMB000022");
    assert_eq!(read(&bystander, &name).await, Err(tonic::Code::PermissionDenied));
}

/// Writes a note, and returns its content.
pub(super) async fn write(
    writer: &Connection,
    name: &str,
    kind: v1::NoteKind,
) -> Option<v1::NoteContent> {
    let is_used = |name: &str| fields(kind).iter().any(|field| field.name == name);
    let content = Some(from_texts(|name| if is_used(name) { "123" } else { "" }));
    let note = v1::AddReferralNoteRequest {
        name: name.into(),
        kind: kind.into(),
        content: content.clone(),
        request_id: request_id(),
        ..Default::default()
    };
    assert_eq!(outcome(Details::new(writer.clone()).add_referral_note(note).await), "");
    content
}

async fn admit(ward: &Connection, booking: &str) {
    let name = booking.to_owned();
    let arrival = v1::RecordArrivalRequest { name, request_id: request_id(), ..Default::default() };
    Bookings::new(ward.clone()).record_arrival(arrival).await.expect("she arrives");
}

async fn discharge(ward: &Connection, booking: &str) {
    let name = booking.to_owned();
    let end = v1::RecordDischargeRequest { name, request_id: request_id(), ..Default::default() };
    Bookings::new(ward.clone()).record_discharge(end).await.expect("she is discharged");
}

#[tokio::test]
async fn coverage_alone_opens_no_note_of_another_institution() {
    let scenario = Scenario::with_name().await;
    let (referral, desk, ward) = refer_emergency(&scenario).await;
    let question = write(&ward, &referral.name, v1::NoteKind::Question).await;
    admit(&ward, &referral.commitment).await;
    discharge(&ward, &referral.commitment).await;
    let content = write(&ward, &referral.name, v1::NoteKind::CounterReferral).await;
    assert_eq!(read(&desk, &referral.name).await, Ok(vec![question.clone(), None]));

    let waiver = v1::ReturnReferralRequest {
        name: referral.name.clone(),
        reason: v1::ReturnReason::Declined.into(),
        request_id: request_id(),
        ..Default::default()
    };
    Referrals::new(desk.clone()).return_referral(waiver).await.expect("waive the return");
    assert_eq!(read(&desk, &referral.name).await, Ok(vec![None, None]));
    scenario.consent().await;
    assert_eq!(read(&desk, &referral.name).await, Ok(vec![question, content]));
}

#[tokio::test]
async fn origin_reads_the_counter_referral_during_the_return_visit() {
    let scenario = Scenario::with_name().await;
    let (referral, desk, ward) = refer_emergency(&scenario).await;
    admit(&ward, &referral.commitment).await;
    discharge(&ward, &referral.commitment).await;
    let content = write(&ward, &referral.name, v1::NoteKind::CounterReferral).await;
    let place = Some(v1::place::Place::Name(crate::world::ward(PATIENT_HOSPITAL)));
    let visit = v1::ReturnReferralRequest {
        name: referral.name.clone(),
        candidates: vec![v1::Place { place }],
        request_id: request_id(),
        ..Default::default()
    };
    let returned = Referrals::new(desk.clone()).return_referral(visit).await;
    let booking = returned.expect("book a bed at the origin").into_inner().commitment;
    let origin = scenario.staff(22, Role::Facility, PATIENT_HOSPITAL);
    admit(&origin, &booking).await;
    assert_eq!(read(&desk, &referral.name).await, Ok(vec![content]));
    discharge(&origin, &booking).await;
    assert_eq!(read(&desk, &referral.name).await, Ok(vec![None]));
}

#[tokio::test]
async fn receivers_emergency_opens_no_note_until_the_sender_confirms_it() {
    let scenario = Scenario::with_name().await;
    let (referral, desk, ward) = refer_emergency(&scenario).await;
    let content = write(&desk, &referral.name, v1::NoteKind::Transfer).await;
    let receiver = scenario.staff(21, Role::Facility, HOSPITAL);
    let next_shift = scenario.staff(22, Role::Desk, PATIENT_HOSPITAL);

    for (caller, level, expected) in [
        (&receiver, v1::Triage::Orange, &content),
        (&desk, v1::Triage::Yellow, &None),
        (&receiver, v1::Triage::Red, &None),
        (&receiver, v1::Triage::Orange, &None),
        (&next_shift, v1::Triage::Orange, &content),
    ] {
        let triage = v1::TriageReferralRequest {
            name: referral.name.clone(),
            triage: level.into(),
            request_id: request_id(),
            ..Default::default()
        };
        Referrals::new(caller.clone()).triage_referral(triage).await.expect("set the level");
        for reader in [&ward, &receiver] {
            assert_eq!(read(reader, &referral.name).await, Ok(vec![expected.clone()]), "{level:?}");
        }
    }
}
