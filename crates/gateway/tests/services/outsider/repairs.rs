//! Reception keeps one record for each patient, and repairs its mistakes.

use super::patients::{change, register, search, submit, update};
use super::{ANA_CURP_PREFIX, PATIENT_HOSPITAL, People, Scenario, outcome};
use crate::authorization::wait_for_disclosure;
use crate::callers::{Connection, HOSPITAL};
use crate::people::registry::{by_curp, curp};
use crate::tokens::token_claims;
use crate::world::request_id;
use api::v1;
use api::v1::details_service_client::DetailsServiceClient as Details;
use api::v1::duplicate_service_client::DuplicateServiceClient as Duplicates;
use api::v1::patient_comparison::Reason;
use ledger::model::Role;
use prost::bytes::Bytes;

/// The CURPs of sample people, without their check digits.
const ROSA: &str = "MUER850307MNESJS0";
const IKER: &str = "PUMI190514HNERSKA";

fn form(name: &str, birth_date: &str) -> v1::RegisterPatientRequest {
    let details = v1::PersonDetails {
        full_name: name.into(),
        birth_date: birth_date.into(),
        ..Default::default()
    };
    v1::RegisterPatientRequest {
        details: Some(details),
        request_id: request_id(),
        ..Default::default()
    }
}

async fn insist(clerk: &Connection, name: &str, birth_date: &str, chart: &str) -> Bytes {
    let mut form = v1::RegisterPatientRequest { allow_duplicate: true, ..form(name, birth_date) };
    form.details.as_mut().expect("details").chart_numbers = vec![chart.into()];
    register(clerk, form).await.person
}

async fn queue(clerk: &Connection) -> Vec<v1::PatientPair> {
    let list =
        Duplicates::new(clerk.clone()).list_duplicates(v1::ListDuplicatesRequest::default()).await;
    list.expect("list").into_inner().pairs
}

async fn merge(clerk: &Connection, duplicate: &Bytes, into: &Bytes) -> String {
    let request = v1::MergePatientsRequest {
        duplicate: duplicate.clone(),
        into: into.clone(),
        request_id: request_id(),
        ..Default::default()
    };
    outcome(Duplicates::new(clerk.clone()).merge_patients(request).await)
}

async fn undo(clerk: &Connection, duplicate: &Bytes) -> String {
    let request = v1::UndoMergeRequest {
        duplicate: duplicate.clone(),
        request_id: request_id(),
        ..Default::default()
    };
    outcome(Duplicates::new(clerk.clone()).undo_merge(request).await)
}

/// Confirms the only request that the caller sees; `None` if they see none.
async fn confirm(caller: &Connection, curp_prefix: &str) -> Option<String> {
    let mut client = Duplicates::new(caller.clone());
    let list = client.list_identity_requests(v1::ListIdentityRequestsRequest::default()).await;
    let request = list.expect("list").into_inner().requests.pop()?;

    let answer = v1::AnswerIdentityRequestRequest {
        person: request.patient.expect("a patient").person,
        expire_time: request.expire_time,
        confirm: true,
        curp: curp(curp_prefix),
        request_id: request_id(),
        ..Default::default()
    };
    Some(outcome(client.answer_identity_request(answer).await))
}

#[tokio::test]
async fn duplicates_are_merged_with_both_charts_and_split_again() {
    for (here, elsewhere) in [(HOSPITAL, PATIENT_HOSPITAL), (PATIENT_HOSPITAL, HOSPITAL)] {
        let scenario = Scenario::with_name().await;
        let clerk = scenario.staff(20, Role::Facility, here);
        let stranger = scenario.staff(21, Role::Facility, elsewhere);
        let short = insist(&clerk, "Ma. Gpe. Muestra", "1985-03-07", "19-0441").await;
        let whole = insist(&clerk, "María Guadalupe Muestra Ejemplo", "1985-03-07", "0077").await;

        let [pair] = &queue(&clerk).await[..] else { panic!("one pair is listed") };
        assert_eq!(pair.survivor.as_ref().expect("a survivor").person, whole);
        assert_eq!(pair.comparison.expect("a comparison").reason(), Reason::ShorterName);
        assert_eq!(merge(&stranger, &short, &whole).await, "NOT_YOURS");
        for _ in 0..2 {
            assert_eq!(merge(&clerk, &short, &whole).await, "");
        }
        for chart in ["19 0441", "exp 77"] {
            assert_eq!(search(&clerk, chart).await, ["María Guadalupe Muestra Ejemplo"]);
        }
        assert!(queue(&clerk).await.is_empty());

        assert_eq!(undo(&stranger, &short).await, "MERGE_FINAL");
        assert_eq!(undo(&clerk, &short).await, "");
        assert_eq!(search(&clerk, "190441").await, ["Ma. Gpe. Muestra"]);
        assert_eq!(queue(&clerk).await.len(), 1);
    }
}

#[tokio::test]
async fn twins_are_asked_about_once() {
    let scenario = Scenario::with_name().await;
    let clerk = scenario.staff(20, Role::Facility, PATIENT_HOSPITAL);
    let brother = insist(&clerk, "José María Muestra Ejemplo", "2019-05-14", "").await;
    let sister = form("María José Muestra Ejemplo", "2019-05-14");

    let warning = submit(&clerk, sister.clone()).await.expect("a warning").duplicates;
    assert_eq!(warning[0].comparison.expect("a comparison").reason(), Reason::PossibleTwins);
    let different_from = vec![brother];
    register(
        &clerk,
        v1::RegisterPatientRequest { allow_duplicate: true, different_from, ..sister },
    )
    .await;

    assert!(queue(&clerk).await.is_empty());
}

#[tokio::test]
async fn death_that_prevents_removing_a_curp_is_journalled() {
    let scenario = Scenario::with_name().await;
    let rosa = v1::RegisterPatientRequest { curp: curp(ROSA), ..form("Rosa Muestra Ejemplo", "") };
    let rosa = register(&scenario.outsider(), rosa).await.person;
    let death = v1::RecordDeathRequest {
        person: by_curp(&curp(ROSA)),
        death_confirmed: Some(true),
        request_id: request_id(),
        ..Default::default()
    };
    let operator = scenario.node.connect_with_claims(&token_claims(1, Role::Operator));
    People::new(operator).record_death(death).await.expect("record her death");

    let colleague = scenario.staff(77, Role::Facility, HOSPITAL);
    let removal = v1::UpdatePatientRequest { replace_curp: true, ..change(&rosa) };
    assert_eq!(update(&colleague, removal).await, "PERSON_DIED");

    let rosa = uuid::Uuid::from_slice(&rosa).expect("a person ID");
    let read = wait_for_disclosure(&scenario.node.world, rosa, v1::Role::Facility).await;
    assert_eq!(read.author.map(|author| author.principal), Some(77));
}

#[tokio::test]
async fn boy_takes_his_mothers_curp_only_if_staff_insist_and_can_return_it() {
    let scenario = Scenario::with_name().await;
    let clerk = scenario.outsider();
    let boy = v1::RegisterPatientRequest { curp: curp(ROSA), ..form("Iker Prueba Muestra", "") };
    assert_eq!(submit(&clerk, boy.clone()).await, Err("CURP_UNCONFIRMED".into()));
    let boy =
        register(&clerk, v1::RegisterPatientRequest { confirm_curp: true, ..boy }).await.person;

    let correction = |details| v1::UpdatePatientRequest {
        curp: curp(IKER),
        replace_curp: true,
        details,
        ..change(&boy)
    };
    assert_eq!(update(&clerk, correction(None)).await, "INVALID_ARGUMENT");
    let own = v1::PersonDetails {
        birth_date: "2019-05-14".into(),
        sex: v1::Sex::Male.into(),
        ..Default::default()
    };
    assert_eq!(update(&clerk, correction(Some(own))).await, "COLLEAGUE_NEEDED");
    assert_eq!(confirm(&clerk, IKER).await.as_deref(), Some("COLLEAGUE_NEEDED"));
    assert_eq!(
        confirm(&scenario.staff(21, Role::Facility, HOSPITAL), IKER).await.as_deref(),
        Some("")
    );

    assert_eq!(search(&clerk, &curp(IKER)).await, ["Iker Prueba Muestra"]);
    let mother =
        v1::RegisterPatientRequest { curp: curp(ROSA), ..form("Rosa Muestra Ejemplo", "") };
    assert_ne!(register(&clerk, mother).await.person, boy);
}

#[tokio::test]
async fn lone_clerks_request_goes_to_a_desk_of_their_institution() {
    let scenario = Scenario::with_name().await;
    scenario.node.world.hospital("OCIMB000022", 1).await;
    let clerk = scenario.staff(20, Role::Facility, HOSPITAL);
    let patient = insist(&clerk, "Rosa Muestra Ejemplo", "1985-03-07", "5").await;
    let late = v1::UpdatePatientRequest { curp: curp(ROSA), ..change(&patient) };
    assert_eq!(update(&clerk, late).await, "COLLEAGUE_NEEDED");

    for (role, clues, expected) in [
        (Role::Desk, PATIENT_HOSPITAL, None),
        (Role::Facility, "OCIMB000022", None),
        (Role::Desk, "OCIMB000022", Some("")),
    ] {
        assert_eq!(
            confirm(&scenario.staff(30, role, clues), ROSA).await.as_deref(),
            expected,
            "{clues}"
        );
    }
    assert_eq!(search(&clerk, &curp(ROSA)).await, ["Rosa Muestra Ejemplo"]);
}

#[tokio::test]
async fn patient_sees_who_keeps_a_copy_and_removes_it() {
    let scenario = Scenario::with_name().await;
    let clerk = scenario.outsider();
    let consent = v1::Channel::Counter.into();
    register(
        &clerk,
        v1::RegisterPatientRequest {
            curp: curp(ANA_CURP_PREFIX),
            consent,
            ..form("Ana Ejemplo", "")
        },
    )
    .await;
    let person = by_curp(&curp(ANA_CURP_PREFIX));
    let list = v1::GetDetailsCopiesRequest { person: person.clone(), author: None };
    assert_eq!(
        outcome(Details::new(clerk.clone()).get_details_copies(list.clone()).await),
        "OTHER_ROLE"
    );

    let mut own = Details::new(scenario.own.clone());
    let keepers = own.get_details_copies(list.clone()).await.expect("list").into_inner().facilities;
    assert_eq!(keepers, [format!("facilities/{HOSPITAL}")]);
    let facility = keepers[0].clone();
    let removal = v1::RemoveDetailsCopyRequest {
        person,
        facility,
        request_id: request_id(),
        ..Default::default()
    };
    own.remove_details_copy(removal).await.expect("remove");

    assert!(own.get_details_copies(list).await.expect("list").into_inner().facilities.is_empty());
    assert!(search(&clerk, "ana").await.is_empty());
}
