//! A video visit, from its message to its room.

use super::clinic::{Clinic, PHONE, Sms};
use super::clinic_with_patient;
use crate::bookings::appointments::change_request;
use crate::world::{clock, hospital, reason, request_id};
use api::v1;
use api::v1::answer_link_request::Answer;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::Operation;
use ledger::operations::{Hold, HoldOrBook};
use serde_json::Value;

const CLUES: &str = "OCIMB000030";

/// Books a patient who lives in Tijuana for half hours from 11:00 in Mexico City, an hour from now.
async fn book_video_visit(slot_count: usize) -> (Clinic, Sms) {
    let (clinic, patient) = clinic_with_patient().await;
    let details =
        v1::PersonDetails { postcode: "22000".into(), phone: PHONE.into(), ..Default::default() };
    clinic.put_details(patient, details).await;
    let mut record = hospital(CLUES, 1);
    let kind = Some(v1::service_kind::Kind::Teleconsultation(8));
    record.services[1].kind = Some(v1::ServiceKind { kind });
    clinic.world.import(vec![record]).await;
    let parent = format!("facilities/{CLUES}/services/room");
    let shift = v1::Shift {
        weekdays: (1..=7).collect(),
        from_minute: 660,
        until_minute: 720,
        slot_minutes: 30,
        ..Default::default()
    };
    let schedule = change_request!(PublishScheduleRequest {
        service: parent.clone(),
        shifts: vec![shift],
        video_link: Some("https://video.example/{room}".into())
    });
    let mut capacity = clinic.world.capacity().await;
    capacity.publish_schedule(schedule).await.expect("publish the schedule");
    let slots = capacity
        .list_slots(v1::ListSlotsRequest { parent, ..Default::default() })
        .await
        .expect("list the slots")
        .into_inner()
        .slots;
    let single = |slot: &v1::Slot| {
        let place = api::names::place(&clinic.world.nodes[0].replica.view(), "place", &slot.name);
        Hold::with_defaults(vec![place.expect("a slot")], HoldOrBook::Book, Some(patient))
    };
    let items = slots[..slot_count].iter().flat_map(|slot| single(slot).items).collect();
    let hold = Hold { items, ..single(&slots[0]) };
    clinic.grant(Operation::Hold(hold)).await;
    let sms = clinic.take_sms(PHONE, "2027-02-09 at 09:00, Tijuana time").await;
    (clinic, sms)
}

async fn advance(clinic: &Clinic, minutes: u64) {
    clock::advance(minutes * 60);
    clinic.apply(Operation::Tick).await;
}

async fn linked_room(clinic: &Clinic, sms: &Sms) -> v1::Teleconsultation {
    let request = v1::GetLinkedBookingRequest { token: sms.link_token().expect("a link") };
    let response = clinic.messages().await.get_linked_booking(request).await;
    response.expect("open the link").into_inner().teleconsultation.expect("a video visit")
}

async fn answer(clinic: &Clinic, sms: &Sms, answer: Answer) -> tonic::Result<()> {
    let request = change_request!(AnswerLinkRequest {
        token: sms.link_token().expect("a link"),
        answer: answer.into()
    });
    clinic.messages().await.answer_link(request).await.map(drop)
}

async fn get_as_doctor(clinic: &Clinic, id: u64) -> v1::GetBookingResponse {
    let message = v1::GetBookingRequest { name: format!("bookings/{id}"), consistency: None };
    let mut request = tonic::Request::new(message);
    for (key, value) in [("x-cupo-author", "facility:1"), ("x-cupo-facility", CLUES)] {
        request.metadata_mut().insert(key, value.parse().expect("a valid header value"));
    }
    clinic.world.booking().await.get_booking(request).await.expect("get the booking").into_inner()
}

fn claims(room: &v1::Teleconsultation) -> Value {
    let (_, token) = room.video_link.split_once("?jwt=").expect("a token");
    let json = URL_SAFE_NO_PAD.decode(token.split('.').nth(1).expect("claims")).expect("base64");
    serde_json::from_slice(&json).expect("JSON")
}

#[tokio::test]
async fn link_leads_to_the_room_until_it_closes() {
    let (clinic, sms) = book_video_visit(1).await;
    let early = linked_room(&clinic, &sms).await;
    assert!(early.video_link.is_empty() && early.sides.is_empty(), "{early:?}");
    let error = answer(&clinic, &sms, Answer::Join).await.expect_err("the room is closed");
    assert_eq!(error.code(), tonic::Code::InvalidArgument);

    advance(&clinic, 100).await;
    assert!(linked_room(&clinic, &sms).await.video_link.starts_with("https://video.example/"));
    assert!(!get_as_doctor(&clinic, 0).await.commitment.expect("a booking").patient_waiting);
    let error = answer(&clinic, &sms, Answer::Cancel).await.expect_err("the visit has started");
    assert_eq!(reason(&error), "SLOT_BEGUN");
    answer(&clinic, &sms, Answer::Join).await.expect("join");
    assert!(get_as_doctor(&clinic, 0).await.commitment.expect("a booking").patient_waiting);
    answer(&clinic, &sms, Answer::Join).await.expect("join again after a dropped call");

    advance(&clinic, 51).await;
    assert_eq!(clinic.open_link(&sms).await, None);
}

#[tokio::test]
async fn each_participant_gets_their_own_token_for_the_visit() {
    let (clinic, sms) = book_video_visit(1).await;
    advance(&clinic, 50).await;
    let room = linked_room(&clinic, &sms).await;
    let patient = claims(&room);
    let doctor = claims(&get_as_doctor(&clinic, 0).await.teleconsultation.expect("a video visit"));
    assert_eq!(patient["room"], doctor["room"]);
    assert_eq!(patient["sub"], "video.example");
    assert_eq!(patient["exp"], room.close_time.expect("a time").seconds);
    assert_ne!(patient["context"]["user"]["id"], doctor["context"]["user"]["id"]);
    assert_eq!(patient["context"]["user"]["moderator"], "false");
    assert_eq!(doctor["context"]["user"]["moderator"], "true");
}

#[tokio::test]
async fn long_visit_has_one_room_for_all_its_slots() {
    let (clinic, sms) = book_video_visit(2).await;
    advance(&clinic, 50).await;
    answer(&clinic, &sms, Answer::Join).await.expect("join");
    let patient = claims(&linked_room(&clinic, &sms).await);

    for id in [0, 1] {
        let booking = get_as_doctor(&clinic, id).await;
        let doctor = claims(&booking.teleconsultation.expect("a video visit"));
        assert_eq!([&doctor["room"], &doctor["exp"]], [&patient["room"], &patient["exp"]]);
        assert!(booking.commitment.expect("a booking").patient_waiting);
    }

    advance(&clinic, 125).await;
    assert_eq!(claims(&linked_room(&clinic, &sms).await)["room"], patient["room"]);
}
