//! Visits that three institutions provide for each other, so that their statements have lines.

use super::patients::affiliate;
use super::{facility_name, request_id};
use crate::bootstrap::{check_outcomes, slot_number};
use crate::error::DemoError;
use crate::people::{OPERATOR, register_with_consent};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::capacity_service_client::CapacityServiceClient as Capacities;
use api::v1::person_reference::Person as Identifier;
use bytes::Bytes;
use client::import::import_batch;
use client::{ClientError, Session, call};
use futures::future::try_join_all;
use ledger::model::{Moment, ServiceKind, Specialty};
use ledger::operations::PutService;
use synthetic::Establishment;

const INSTITUTIONS: [&str; 3] = ["IST", "IMS", "IMB"];
const SERVICE_CODE: &str = "continuous-care";
const SLOT_SECONDS: u32 = 600;

/// The patients whom each of those institutions sends to each hospital.
const PATIENTS: [[usize; 3]; 3] = [[0, 4, 2], [7, 0, 3], [3, 1, 0]];

/// Picks the last hospital, out of the visitor's way, of their own institution and of two others.
pub(super) fn farthest_hospitals<'a>(
    by_distance: &[&'a Establishment],
    own: &str,
) -> Vec<&'a Establishment> {
    let last_of = |code: &str| {
        by_distance.iter().copied().rfind(|it| it.record.profile.institution.as_str() == code)
    };
    let others = INSTITUTIONS.into_iter().filter(|code| *code != own).filter_map(last_of);
    last_of(own).into_iter().chain(others).take(PATIENTS.len()).collect()
}

/// Has each hospital see patients of the other hospitals' institutions.
pub(super) async fn exchange_care(
    session: &Session,
    hospitals: &[&Establishment],
) -> Result<(), DemoError> {
    let mut slots = Vec::new();
    for hospital in hospitals {
        let mut record = hospital.record.clone();
        let kind = ServiceKind::Outpatient(Specialty(v1::Specialty::GeneralPractice as u16));
        record.services.push(PutService::new(SERVICE_CODE, kind));
        check_outcomes(&import_batch(session, &[&record], false).await?, &[])?;

        match publish_slot(session, hospital).await {
            // An earlier demo on the same data has just done this.
            Err(error) if error.reason() == Some(v1::ErrorReason::AgendaOverlaps) => return Ok(()),
            slot => slots.push(slot?),
        }
    }

    for (home, counts) in hospitals.iter().zip(PATIENTS) {
        let mut visits = Vec::new();
        for (slot, count) in slots.iter().zip(counts) {
            for _ in 0..count {
                visits
                    .push((*slot, Bytes::copy_from_slice(&register_with_consent(session).await?)));
            }
        }
        if visits.is_empty() {
            continue;
        }

        let people = visits.iter().map(|(_, person)| Identifier::Number(person.clone())).collect();
        affiliate(session, home, people).await?;
        try_join_all(visits.into_iter().map(|(slot, person)| attend(session, slot, person)))
            .await?;
    }
    Ok(())
}

async fn publish_slot(session: &Session, hospital: &Establishment) -> Result<u64, ClientError> {
    let start = output::tables::now().seconds() + u64::from(SLOT_SECONDS);
    let shape = Some(v1::AgendaShape {
        start_time: api::time::timestamp(Moment::from_seconds(start)),
        step_seconds: SLOT_SECONDS,
        length_seconds: SLOT_SECONDS,
        columns: 1,
        row_seconds: 86_400,
        rows: 1,
        capacity: 20,
    });
    let service = format!("{}/services/{SERVICE_CODE}", facility_name(hospital));
    let published = send!(
        session,
        OPERATOR,
        Capacities::publish_agenda,
        PublishAgendaRequest { service, shape }
    )?;
    Ok(slot_number(published.agenda, 0))
}

async fn attend(session: &Session, slot: u64, person: Bytes) -> Result<(), ClientError> {
    let candidates = vec![v1::Place { place: Some(v1::place::Place::Number(slot)) }];
    let legs = vec![v1::Leg { candidates }];
    let booked = send!(session, OPERATOR, Bookings::book, BookRequest { legs, person })?;

    for visit in booked.grants {
        let name = visit.name.clone();
        send!(session, OPERATOR, Bookings::record_arrival, RecordArrivalRequest { name })?;
        let name = visit.name;
        send!(session, OPERATOR, Bookings::record_fulfilment, RecordFulfilmentRequest { name })?;
    }
    Ok(())
}
