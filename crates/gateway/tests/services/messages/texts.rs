//! Whom and what a message names, and how many messages a series gets.

use super::clinic::{Clinic, NEW_PHONE, PHONE, ROOM, in_days, text};
use super::clinic_with_patient;
use super::dependents::call_list;
use crate::world::{clock, hospital};
use api::v1;
use ledger::model::{AgendaShape, CommitmentId, Ending, Moment, PersonId};
use ledger::operations::{BookSeries, Cancel, CancelSeries, Correct, PublishAgenda};
use ledger::{Done, Operation};

/// Books six daily visits from 2027-02-15, and returns the first.
async fn book_series(clinic: &Clinic, person: PersonId) -> CommitmentId {
    let start = Moment::from_seconds(in_days(6).seconds());
    let shape = AgendaShape {
        start,
        step_seconds: 3_600,
        length_seconds: 3_600,
        columns: 1,
        row_seconds: 86_400,
        rows: 6,
        capacity: 1,
    };
    clinic.apply(Operation::PublishAgenda(PublishAgenda { service: ROOM, shape })).await;
    let series = BookSeries {
        service: ROOM,
        person: Some(person),
        starts: (0..6).map(|day| start.plus_seconds(day * 86_400)).collect(),
        best_effort: false,
        options: Default::default(),
        practitioner: None,
    };
    let Done::Series { first, .. } = clinic.apply(Operation::BookSeries(series)).await else {
        panic!("no series was booked")
    };
    clinic.take_sms(PHONE, "new appointment").await;
    first
}

#[tokio::test]
async fn cancelled_series_gets_one_message_for_each_number() {
    let (clinic, patient) = clinic_with_patient().await;
    let commitment = book_series(&clinic, patient).await;
    clinic.apply(Operation::CancelSeries(CancelSeries { commitment })).await;
    let words = "the 6 in the series from 2027-02-15";
    clinic.take_sms(PHONE, words).await;
    clinic.set_phone(patient, NEW_PHONE).await;
    clinic.take_sms(NEW_PHONE, words).await;
    clinic.wait_until_all_sent().await;
    assert!(clinic.inbox().is_empty(), "{:?}", clinic.inbox());
    assert_eq!(call_list(&clinic).await, []);

    let undo = Correct { commitment, ended: Some(Ending::Cancelled), reason: text("mistake") };
    clinic.apply(Operation::Correct(undo)).await;
    clinic.take_sms(NEW_PHONE, "going ahead").await;
}

#[tokio::test]
async fn corrected_number_learns_only_the_next_visit_of_a_series() {
    let (clinic, patient) = clinic_with_patient().await;
    let commitment = book_series(&clinic, patient).await;
    clinic.apply(Operation::Cancel(Cancel { commitment })).await;
    clinic.take_sms(PHONE, "was cancelled").await;
    clock::advance(60);
    clinic.set_phone(patient, NEW_PHONE).await;
    clinic.take_sms(NEW_PHONE, "was cancelled").await;
    clinic.take_sms(NEW_PHONE, "Your appointment is on 2027-02-16").await;
    clinic.wait_until_all_sent().await;
    assert!(clinic.inbox().is_empty(), "{:?}", clinic.inbox());
}

#[tokio::test]
async fn child_is_named_whichever_record_has_the_phone() {
    let (clinic, father) = clinic_with_patient().await;
    for phone in ["", PHONE] {
        let child = clinic.register().await;
        clinic.grant_consent(child).await;
        if phone.is_empty() {
            clinic.represent(child, father).await;
        }
        let details = v1::PersonDetails {
            full_name: "Sofía Ejemplo".into(),
            birth_date: "2020-05-01".into(),
            phone: phone.into(),
            ..Default::default()
        };
        clinic.put_details(child, details).await;
        clinic.book(child, &[1]).await;
        clinic.take_sms(PHONE, "Salud: Sofia has a new appointment").await;
    }
}

#[tokio::test]
async fn facility_is_named_unless_its_name_reveals_a_condition() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.book(patient, &[1]).await;
    clinic.take_sms(PHONE, "Place: Hospital General de Ejemplo").await;

    let exact = v1::Position { latitude: 17.061_23, longitude: -96.72 };
    let approximate = v1::Position { latitude: 17.06, ..exact };
    for (slot, position, is_given) in [(3, exact, true), (5, approximate, false)] {
        let display_name = "Centro de Salud Mental".to_owned();
        let position = Some(position);
        let record = v1::FacilityRecord { display_name, position, ..hospital("OCIMB000010", 1) };
        clinic.world.import(vec![record]).await;
        let patient = clinic.register().await;
        clinic.grant_consent(patient).await;
        clinic.set_phone(patient, PHONE).await;
        clinic.book(patient, &[slot]).await;

        let sms = clinic.take_sms(PHONE, "new appointment").await;
        assert!(sms.text.contains("Place: medical unit in "), "{}", sms.text);
        assert_eq!(sms.text.contains("GPS 17.06"), is_given, "{}", sms.text);
        assert!(!sms.text.contains("Mental"), "{}", sms.text);
    }
}

#[tokio::test]
async fn adults_who_share_a_phone_are_named() {
    let clinic = Clinic::start().await;
    for name in ["Gloria", "Pedro"] {
        let patient = clinic.register().await;
        clinic.grant_consent(patient).await;
        let full_name = format!("{name} Ejemplo");
        let details = v1::PersonDetails { full_name, phone: PHONE.into(), ..Default::default() };
        clinic.put_details(patient, details).await;
        clinic.book(patient, &[1]).await;
        clinic.take_sms(PHONE, &format!("{name} has a new appointment")).await;
    }
}
