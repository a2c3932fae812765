//! A facility registers and finds its own patients, and learns nothing about anyone else.

use super::details::{get_details, phone, put_details, read_case_patient};
use super::{ANA_CURP_PREFIX, Bookings, Consents, PATIENT_HOSPITAL, Scenario, outcome};
use crate::callers::{Connection, HOSPITAL};
use crate::messages::clinic::{Clinic, NEW_PHONE, PHONE};
use crate::people::registry::curp;
use crate::world::{book, reason, request_id, ward};
use api::convert::request::parse_person_id;
use api::v1;
use api::v1::details_service_client::DetailsServiceClient as Details;
use ledger::model::Role;
use prost::bytes::Bytes;

const NAME: &str = "Luis Peña Muestra";
const CURP_PREFIX: &str = "XEXB400413HOCXXX0";

fn form(curp: &str, name: &str) -> v1::RegisterPatientRequest {
    v1::RegisterPatientRequest {
        curp: curp.into(),
        details: Some(v1::PersonDetails { full_name: name.into(), ..phone(PHONE) }),
        consent: v1::Channel::Counter.into(),
        request_id: request_id(),
        ..Default::default()
    }
}

pub(super) async fn submit(
    caller: &Connection,
    form: v1::RegisterPatientRequest,
) -> Result<v1::RegisterPatientResponse, String> {
    let response = Details::new(caller.clone()).register_patient(form).await;
    response.map(tonic::Response::into_inner).map_err(|status| reason(&status))
}

pub(super) async fn register(
    caller: &Connection,
    form: v1::RegisterPatientRequest,
) -> v1::PatientMatch {
    submit(caller, form).await.expect("register").patient.expect("no duplicate")
}

fn curps_birth_date() -> v1::PersonDetails {
    v1::PersonDetails { birth_date: "1940-04-13".into(), ..Default::default() }
}

pub(super) fn change(person: &Bytes) -> v1::UpdatePatientRequest {
    v1::UpdatePatientRequest {
        person: person.clone(),
        request_id: request_id(),
        ..Default::default()
    }
}

pub(super) async fn update(caller: &Connection, request: v1::UpdatePatientRequest) -> String {
    outcome(Details::new(caller.clone()).update_patient(request).await)
}

/// Returns the names of the patients that a search finds.
pub(super) async fn search(caller: &Connection, query: &str) -> Vec<String> {
    let request =
        v1::SearchPatientsRequest { query: query.into(), facility_only: true, author: None };
    let response = Details::new(caller.clone()).search_patients(request).await.expect("search");
    let matches = response.into_inner().matches.into_iter();
    matches.map(|found| found.details.expect("details").full_name).collect()
}

async fn complete_stay(caller: &Connection, name: &str) {
    let mut bookings = Bookings::new(caller.clone());
    let arrival = v1::RecordArrivalRequest {
        name: name.into(),
        request_id: request_id(),
        ..Default::default()
    };
    bookings.record_arrival(arrival).await.expect("arrive");
    let discharge = v1::RecordDischargeRequest {
        name: name.into(),
        request_id: request_id(),
        ..Default::default()
    };
    bookings.record_discharge(discharge).await.expect("discharge");
}

#[tokio::test]
async fn past_patient_is_found_whether_covered_or_not() {
    for (here, elsewhere) in [(HOSPITAL, PATIENT_HOSPITAL), (PATIENT_HOSPITAL, HOSPITAL)] {
        let scenario = Scenario::with_name().await;
        let clerk = scenario.staff(20, Role::Facility, here);
        let stranger = scenario.staff(21, Role::Facility, elsewhere);
        let curp = curp(CURP_PREFIX);
        let patient = register(&clerk, form(&curp, NAME)).await;
        assert_eq!(patient.covered, here == HOSPITAL);

        let booking = v1::BookRequest { person: patient.person, ..book(&ward(here)) };
        Bookings::new(clerk.clone()).book(booking).await.expect("book without papers");
        assert_eq!(read_case_patient(&clerk, "bookings/1").await.0.as_deref(), Some(NAME));
        complete_stay(&clerk, "bookings/1").await;

        for query in ["pena LUIS", "muetsra", "13/4/1940", PHONE, &curp, "folio 1"] {
            assert_eq!(search(&clerk, query).await, [NAME], "{here}: {query}");
            assert!(search(&stranger, query).await.is_empty(), "{elsewhere}: {query}");
        }
    }
}

#[tokio::test]
async fn completed_booking_alone_makes_a_past_patient() {
    let scenario = Scenario::with_name().await;
    let clerk = scenario.staff(20, Role::Facility, PATIENT_HOSPITAL);
    complete_stay(&clerk, "bookings/0").await;
    assert_eq!(search(&clerk, "nunez").await, ["Ana Núñez Ejemplo"]);
}

#[tokio::test]
async fn registering_a_stranger_opens_and_changes_nothing_of_theirs() {
    let scenario = Scenario::with_name().await;
    assert_eq!(put_details(&scenario.own, phone(NEW_PHONE)).await, "");
    let clerk = scenario.outsider();
    let patient = register(&clerk, form(&curp(ANA_CURP_PREFIX), "Eva Prueba")).await;
    let seen = patient.details.expect("details");
    assert_eq!([seen.full_name, seen.phone], ["Eva Prueba", PHONE]);
    assert_eq!(get_details(&clerk).await, Err("NEEDS_PERMISSION".into()));
    assert_eq!(read_case_patient(&clerk, "bookings/0").await, (None, None));
    for hidden in ["nunez", NEW_PHONE, "folio 0"] {
        assert!(search(&clerk, hidden).await.is_empty(), "{hidden}");
    }

    let details = Some(phone("9510000009"));
    assert_eq!(
        update(&clerk, v1::UpdatePatientRequest { details, ..change(&patient.person) }).await,
        ""
    );
    assert_eq!(search(&clerk, "951 000 0009").await, ["Eva Prueba"]);
    let own = get_details(&scenario.own).await.expect("her own details");
    assert_eq!([own.full_name, own.phone], ["Ana Núñez Ejemplo", NEW_PHONE]);

    let dispute =
        v1::DisputeConsentRequest { id: 1, request_id: request_id(), ..Default::default() };
    Consents::new(scenario.own.clone()).dispute_consent(dispute).await.expect("dispute");
    assert!(search(&clerk, "eva").await.is_empty());
    let profile = v1::GetPatientProfileRequest { person: patient.person, ..Default::default() };
    assert_eq!(outcome(Details::new(clerk).get_patient_profile(profile).await), "NEEDS_PERMISSION");
}

#[tokio::test]
async fn rejected_form_registers_nobody() {
    let scenario = Scenario::with_name().await;
    let clerk = scenario.staff(20, Role::Facility, PATIENT_HOSPITAL);
    let cases = [
        (
            v1::RegisterPatientRequest { consent: 0, ..form(&curp(CURP_PREFIX), NAME) },
            "NEEDS_PERMISSION",
        ),
        (v1::RegisterPatientRequest { consent: 1, ..form("", NAME) }, "INVALID_ARGUMENT"),
        (form("XEXB", NAME), "INVALID_ARGUMENT"),
        (form("", " "), "INVALID_ARGUMENT"),
    ];
    for (form, expected) in cases {
        assert_eq!(submit(&clerk, form).await, Err(expected.into()));
    }
    assert_eq!(scenario.node.world.nodes[0].replica.view().people_from(0).count(), 1);
}

#[tokio::test]
async fn duplicate_is_reported_and_merged_by_its_curp() {
    for clues in [HOSPITAL, PATIENT_HOSPITAL] {
        let scenario = Scenario::with_name().await;
        let clerk = scenario.staff(20, Role::Facility, clues);
        let colleague = scenario.staff(21, Role::Facility, clues);
        let first = form("", "Luis Peña Muetsra");
        let (patient, again) =
            tokio::join!(register(&clerk, first.clone()), register(&clerk, first));
        assert_eq!(patient, again, "a double click registers once");

        let second = form(&curp(CURP_PREFIX), NAME);
        let warning = submit(&clerk, second.clone()).await.expect("a warning");
        let duplicates = Vec::from_iter(warning.duplicates.into_iter().map(|it| it.person));
        assert_eq!((warning.patient, duplicates), (None, vec![again.person]));
        register(&clerk, v1::RegisterPatientRequest { allow_duplicate: true, ..second }).await;
        let repeated = submit(&clerk, form(&curp(CURP_PREFIX), "Luis Peña")).await;
        assert_eq!(repeated.expect("the same patient").kept_fields, ["full_name"]);

        let mistyped =
            || v1::UpdatePatientRequest { curp: curp(CURP_PREFIX), ..change(&patient.person) };
        assert_eq!(update(&clerk, mistyped()).await, "CURP_UNCONFIRMED");
        let undated = || v1::UpdatePatientRequest { confirm_curp: true, ..mistyped() };
        assert_eq!(update(&clerk, undated()).await, "INVALID_ARGUMENT");
        let identify =
            || v1::UpdatePatientRequest { details: Some(curps_birth_date()), ..undated() };
        assert_eq!(update(&clerk, identify()).await, "COLLEAGUE_NEEDED");
        assert_eq!(update(&colleague, identify()).await, "");
        assert_eq!(search(&clerk, "luis").await, [NAME]);
    }
}

#[tokio::test]
async fn registration_is_corrected_and_removed() {
    for clues in [HOSPITAL, PATIENT_HOSPITAL] {
        let scenario = Scenario::with_name().await;
        let clerk = scenario.staff(20, Role::Facility, clues);
        let colleague = scenario.staff(21, Role::Facility, clues);
        let person = register(&clerk, form("", "Otro Nombre")).await.person;
        assert_eq!(search(&clerk, "otro").await, ["Otro Nombre"]);

        let correction = || v1::UpdatePatientRequest {
            details: Some(v1::PersonDetails { full_name: NAME.into(), ..Default::default() }),
            clear: vec!["phone".into()],
            curp: curp(CURP_PREFIX),
            ..change(&person)
        };
        assert_eq!(update(&clerk, correction()).await, "COLLEAGUE_NEEDED");
        assert_eq!(search(&clerk, "luis").await, [NAME]);
        assert!(search(&clerk, PHONE).await.is_empty());
        assert_eq!(update(&colleague, correction()).await, "");
        assert_eq!(search(&clerk, &curp(CURP_PREFIX)).await, [NAME]);

        let removal = v1::UpdatePatientRequest { remove: true, ..change(&person) };
        assert_eq!(update(&clerk, removal).await, "");
        assert!(search(&clerk, "luis").await.is_empty());
    }
}

#[tokio::test]
async fn first_curp_cannot_give_a_stranger_a_phone() {
    let scenario = Scenario::with_name().await;
    let clerk = scenario.outsider();
    let person = register(&clerk, form("", NAME)).await.person;
    let merge = || v1::UpdatePatientRequest { curp: curp(ANA_CURP_PREFIX), ..change(&person) };
    assert_eq!(update(&clerk, merge()).await, "COLLEAGUE_NEEDED");
    assert_eq!(update(&scenario.staff(21, Role::Facility, HOSPITAL), merge()).await, "");

    let own = get_details(&scenario.own).await.expect("her own details");
    assert_eq!([own.full_name, own.phone], ["Ana Núñez Ejemplo", ""]);
}

#[tokio::test]
async fn curp_with_another_birth_date_is_rejected() {
    let scenario = Scenario::with_name().await;
    let clerk = scenario.outsider();
    let mut child = form("", NAME);
    child.details.as_mut().expect("details").birth_date = "2020-05-06".into();
    let as_parent = v1::RegisterPatientRequest { curp: curp(CURP_PREFIX), ..child.clone() };
    assert_eq!(submit(&clerk, as_parent).await, Err("INVALID_ARGUMENT".into()));

    let person = register(&clerk, child).await.person;
    let later = v1::UpdatePatientRequest { curp: curp(CURP_PREFIX), ..change(&person) };
    assert_eq!(update(&clerk, later).await, "INVALID_ARGUMENT");
}

#[tokio::test]
async fn copy_is_no_evidence_for_another_facility() {
    let (scenario, _) = Scenario::with_phone().await;
    scenario.node.world.hospital("OCIMB000022", 1).await;
    for (clues, name) in [(HOSPITAL, "Otro Nombre"), ("OCIMB000022", "Ana Ejemplo")] {
        register(&scenario.staff(20, Role::Facility, clues), form(&curp(ANA_CURP_PREFIX), name))
            .await;
    }

    let covering = scenario.staff(30, Role::Desk, PATIENT_HOSPITAL);
    let seen = get_details(&covering).await.expect("its own patient");
    assert_eq!([seen.full_name, seen.phone], ["", ""]);
}

#[tokio::test]
async fn curp_of_another_name_is_neither_registered_nor_merged() {
    for clues in [HOSPITAL, PATIENT_HOSPITAL] {
        let scenario = Scenario::with_name().await;
        let clerk = scenario.staff(20, Role::Facility, clues);
        register(&clerk, form(&curp(CURP_PREFIX), NAME)).await;
        let relative = form(&curp(CURP_PREFIX), "Rosa Peña Muestra");
        assert_eq!(submit(&clerk, relative).await, Err("INVALID_ARGUMENT".into()));

        let person = register(&clerk, form("", "Rosa Peña Muestra")).await.person;
        let details = Some(curps_birth_date());
        let merge =
            v1::UpdatePatientRequest { curp: curp(CURP_PREFIX), details, ..change(&person) };
        assert_eq!(update(&clerk, merge).await, "INVALID_ARGUMENT");
    }
}

fn as_receptionist<T>(clues: &str, message: T) -> tonic::Request<T> {
    let mut request = tonic::Request::new(message);
    for (header, value) in [("x-cupo-author", "facility:7"), ("x-cupo-facility", clues)] {
        request.metadata_mut().insert(header, value.parse().expect("plain text"));
    }
    request
}

#[tokio::test]
async fn copys_phone_hears_only_of_its_own_facilitys_visits() {
    let clinic = Clinic::start().await;
    let mut client = Details::new(clinic.world.channel(0).await);
    let at = |clues| as_receptionist(clues, form(&curp(CURP_PREFIX), NAME));
    let response = client.register_patient(at("OCIMB000020")).await.expect("register");
    let person = response.into_inner().patient.expect("no duplicate").person;
    let id = parse_person_id("person", &person).expect("an ID").expect("not empty");
    clinic.grant_consent(id).await;
    let booking = clinic.book(id, &[1, 2]).await;
    clinic.wait_until_all_sent().await;
    assert!(clinic.inbox().is_empty());

    client.register_patient(at(HOSPITAL)).await.expect("register");
    let sms = clinic.take_sms(PHONE, "/web/m/").await;
    assert!(clinic.open_link(&sms).await.is_some());

    let correction =
        v1::UpdatePatientRequest { details: Some(phone(NEW_PHONE)), ..change(&person) };
    client.update_patient(as_receptionist(HOSPITAL, correction)).await.expect("correct");
    clinic.take_sms(NEW_PHONE, "/web/m/").await;
    assert!(clinic.open_link(&sms).await.is_none());

    let request = v1::GetPatientProfileRequest { person, include_visits: true, author: None };
    let profile = client.get_patient_profile(as_receptionist(HOSPITAL, request)).await;
    let visits = profile.expect("a profile").into_inner().visits;
    assert_eq!(visits.iter().map(|visit| visit.id).collect::<Vec<_>>(), [booking.0]);
}
