//! The family medicine clinic of the demo's hospital: named doctors, their patients, and the
//! studies that they order.

use super::patients::{citizen, new_patient, put_display_name, reference, today};
use super::staff::RECEPTIONIST;
use super::{facility_name, inbox, request_id};
use crate::bootstrap::{AGENDA_DAYS, check_outcomes};
use crate::error::DemoError;
use crate::people::{CITIZEN_CURP, DESK_AUTHOR, OPERATOR, child_curp, register};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::consent_service_client::ConsentServiceClient;
use api::v1::person_reference::Person as Identifier;
use api::v1::referral_service_client::ReferralServiceClient;
use api::v1::study_service_client::StudyServiceClient as Studies;
use bytes::Bytes;
use client::import::import_batch;
use client::{ClientError, Session, call};
use ledger::model::{ServiceKind, Specialty};
use ledger::operations::PutService;
use synthetic::Establishment;

pub(super) const SERVICE_CODE: &str = "family-medicine";
pub(super) const WALK_IN_CODE: &str = "general-practice";

/// Each doctor's staff number and name, and the hours at which their weekday shift starts and ends.
const DOCTORS: [(u32, &str, [u32; 2]); 4] = [
    (101, "Dra. Ana Ejemplo", [8, 12]),
    (102, "Dr. Luis Muestra", [9, 13]),
    (103, "Dra. Sofía Prueba", [14, 18]),
    (104, "Dr. Pablo Ejemplo", [16, 20]),
];

/// The same for a clinic that never closes, so that a demo is busy at any hour of any day.
const DOCTORS_AROUND_THE_CLOCK: [(u32, &str, [u32; 2]); 6] = [
    (101, "Dra. Ana Ejemplo", [7, 19]),
    (102, "Dr. Luis Muestra", [8, 20]),
    (103, "Dra. Sofía Prueba", [12, 24]),
    (104, "Dr. Pablo Ejemplo", [16, 24]),
    (105, "Dra. Nora Muestra", [0, 12]),
    (106, "Dr. Iván Prueba", [0, 8]),
];

/// The types and reasons of the sample visits.
const VISITS: [(v1::VisitType, &str); 5] = [
    (v1::VisitType::FollowUp, ""),
    (v1::VisitType::FirstVisit, ""),
    (v1::VisitType::Results, ""),
    (v1::VisitType::FollowUp, ""),
    (v1::VisitType::Unspecified, "Receta"),
];

/// The code and the kind of each study service.
const STUDIES: [(&str, v1::Specialty); 3] = [
    ("laboratory", v1::Specialty::Laboratory),
    ("x-ray", v1::Specialty::XRay),
    ("ct", v1::Specialty::Ct),
];

/// Adds the clinic to a hospital, and publishes its doctors' hours.
pub(crate) async fn open_clinic(
    session: &Session,
    hospital: &Establishment,
    never_closes: bool,
) -> Result<(), DemoError> {
    let mut record = hospital.record.clone();
    let facility = facility_name(hospital);
    for (code, specialty) in [(SERVICE_CODE, v1::Specialty::FamilyMedicine)].iter().chain(&STUDIES)
    {
        let kind = ServiceKind::Outpatient(Specialty(*specialty as u16));
        record.services.push(PutService::new(code, kind));
    }
    if never_closes {
        let kind = ServiceKind::Outpatient(Specialty(v1::Specialty::GeneralPractice as u16));
        record.services.push(PutService::new(WALK_IN_CODE, kind));
        let kind = ServiceKind::Outpatient(Specialty(inbox::SPECIALTY as u16));
        record.services.push(PutService::new(inbox::SERVICE_CODE, kind));
    }
    check_outcomes(&import_batch(session, &[&record], false).await?, &[])?;
    let request = v1::GetSchedulesRequest { parent: facility.clone(), consistency: None };
    let existing = session.read(call!(CapacityServiceClient::get_schedules, request)).await?;
    let service = format!("{facility}/services/{SERVICE_CODE}");
    // Keep the hours and names of an earlier demo on the same data, which the user may have
    // changed.
    if existing.schedules.iter().any(|schedule| schedule.service == service) {
        return Ok(());
    }

    let doctors: &[_] = if never_closes { &DOCTORS_AROUND_THE_CLOCK } else { &DOCTORS };
    let shifts: Vec<_> = doctors.iter().map(|(number, _, hours)| (*number, *hours)).collect();
    publish_hours(session, service, &shifts, never_closes).await?;
    let shifts = [(0, if never_closes { [0, 24] } else { [7, 13] })];
    for (code, _) in STUDIES {
        publish_hours(session, format!("{facility}/services/{code}"), &shifts, never_closes)
            .await?;
    }

    let request = v1::SetIntakeRequest {
        name: format!("{facility}/services/ct"),
        intake: Some(v1::Intake { order_required: Some(true), ..Default::default() }),
        author: Some(OPERATOR),
        request_id: request_id(),
        policy_version: None,
        expected_revision: None,
    };
    session.send(call!(ReferralServiceClient::set_intake, request)).await?;

    let request = v1::SetServicePreparationRequest {
        name: format!("{facility}/services/ct"),
        preparation: "Ayuno de 6 horas. Ven sin objetos de metal (ejemplo).".to_owned(),
        author: Some(OPERATOR),
        request_id: request_id(),
        policy_version: None,
    };
    session.send(call!(CatalogueServiceClient::set_service_preparation, request)).await?;

    let names = doctors.iter().zip(1..).map(|((number, name, _), room)| {
        let practitioner = format!("{facility}/practitioners/{number}");
        put_display_name(session, practitioner, name, format!("Consultorio {room}"))
    });
    futures::future::try_join_all(names).await?;
    Ok(())
}

/// Publishes a shift for each practitioner; number 0 is none in particular.
pub(super) async fn publish_hours(
    session: &Session,
    service: String,
    hours: &[(u32, [u32; 2])],
    never_closes: bool,
) -> Result<(), ClientError> {
    let last_day = if never_closes { v1::Weekday::Sunday } else { v1::Weekday::Friday };
    let shifts = hours.iter().map(|&(practitioner, [from, until])| v1::Shift {
        weekdays: (v1::Weekday::Monday as i32..=last_day as i32).collect(),
        on_holidays: never_closes,
        from_minute: from * 60,
        until_minute: until * 60,
        slot_minutes: 30,
        practitioner,
        ..Default::default()
    });
    let request = v1::PublishScheduleRequest {
        service,
        shifts: shifts.collect(),
        horizon_days: Some(AGENDA_DAYS.into()),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(CapacityServiceClient::publish_schedule, request)).await.map(drop)
}

/// Books a study of each kind for a sample patient, with a consultation after its result.
pub(super) async fn book_studies(
    counter: &Session,
    session: &Session,
    hospital: &Establishment,
) -> Result<(), ClientError> {
    let visit =
        v1::SlotNeed { specialty: v1::Specialty::FamilyMedicine.into(), ..Default::default() };
    let need = v1::Need {
        kind: Some(v1::need::Kind::Outpatient(visit)),
        near: Some(api::convert::place::position_message(hospital.record.profile.position)),
        ..Default::default()
    };
    for (_, specialty) in STUDIES {
        let person = reference(Identifier::Number(new_patient(session).await?));
        let request = v1::SearchStudySlotsRequest {
            specialty: specialty.into(),
            visit_need: Some(need.clone()),
            person: person.clone(),
            author: Some(DESK_AUTHOR),
            ..Default::default()
        };
        let found = session.read(call!(Studies::search_study_slots, request)).await?;
        let Some(pair) = found.options.into_iter().next() else { continue };
        let examination =
            if specialty == v1::Specialty::Laboratory { "Biometría hemática" } else { "Tórax" };
        let request = v1::BookStudyRequest {
            person,
            study_place: pair.study.unwrap_or_default().place,
            visit_place: pair.visit.unwrap_or_default().place,
            order: Some(v1::StudyOrder {
                examination: examination.to_owned(),
                reason: "Tos de tres semanas (ejemplo)".to_owned(),
            }),
            author: Some(RECEPTIONIST),
            request_id: request_id(),
            ..Default::default()
        };
        // A visitor may have taken a slot since it was found.
        drop(counter.send(call!(Studies::book_study, request)).await);
    }
    Ok(())
}

/// Books the demo's citizen and their child, unless an earlier demo on the same data did.
pub(super) async fn book_family(
    session: &Session,
    hospital: &Establishment,
) -> Result<(), ClientError> {
    let request = v1::GetPermissionsRequest {
        person: citizen(),
        institution_code: hospital.record.profile.institution.to_string(),
        author: Some(DESK_AUTHOR),
    };
    let record = session.read(call!(ConsentServiceClient::get_permissions, request)).await?;
    if !record.commitments.is_empty() {
        return Ok(());
    }

    for (curp, days) in [(CITIZEN_CURP.to_owned(), 5), (child_curp(today()), 8)] {
        let request = v1::ListSlotsRequest {
            parent: format!("{}/services/{SERVICE_CODE}", facility_name(hospital)),
            earliest_time: api::time::timestamp(output::tables::now().plus_seconds(days * 86_400)),
            practitioner: DOCTORS[1].0,
            page_size: 1,
            ..Default::default()
        };
        let slots = session.read(call!(CapacityServiceClient::list_slots, request)).await?.slots;
        let Some(slot) = slots.first() else { continue };
        let person = register(session, Identifier::Curp(curp)).await?;
        book(session, DESK_AUTHOR, Bytes::copy_from_slice(&person), slot.number).await;
    }
    Ok(())
}

pub(super) async fn book(session: &Session, author: v1::Author, person: Bytes, slot: u64) {
    let candidates = vec![v1::Place { place: Some(v1::place::Place::Number(slot)) }];
    let legs = vec![v1::Leg { candidates }];
    let (visit_type, reason) = VISITS[(slot % VISITS.len() as u64) as usize];
    let summary = Some(v1::CaseSummary {
        reason: reason.into(),
        visit_type: visit_type.into(),
        ..Default::default()
    });
    // A visitor may have taken the slot since it was listed.
    drop(send!(session, author, BookingServiceClient::book, BookRequest { legs, person, summary }));
}
