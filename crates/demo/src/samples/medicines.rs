//! A few invented medicines, their stock, and prescriptions that wait for them.

use super::patients::{citizen, new_patient, reference};
use super::{facility_name, request_id};
use crate::people::{DESK_AUTHOR, OPERATOR};
use api::v1;
use api::v1::medicine_service_client::MedicineServiceClient as Medicines;
use api::v1::person_reference::Person as Identifier;
use client::{ClientError, Session, call};
use synthetic::Establishment;

/// Each medicine's description, its legal group, and its packs at the demo's hospital and at each
/// neighbour.
const MEDICINES: [(&str, u32, [u32; 2]); 5] = [
    ("Muestrina 500 mg, 30 tabletas (ejemplo)", 4, [40, 25]),
    ("Ejemplol 50 mg, 28 tabletas (ejemplo)", 4, [0, 12]),
    ("Insulina de muestra, frasco de 10 ml (ejemplo)", 4, [0, 0]),
    ("Pruebacilina 250 mg, 12 cápsulas (ejemplo)", 4, [6, 0]),
    ("Sedante de muestra 2 mg, 30 tabletas (ejemplo)", 2, [0, 0]),
];

/// The position of the medicine that no pharmacy has.
const OUT_OF_STOCK: usize = 2;

/// The patients who wait for that medicine: enough to be shown as a shortage.
const WAITING_PATIENTS: usize = 6;

/// Returns a key that is not in the national catalogue.
fn clave(position: usize) -> String {
    format!("999.000.000{}.00", position + 1)
}

/// Imports the medicines, reports stock, enters lines, and reserves one for the demo's citizen.
pub(super) async fn open_pharmacies(
    session: &Session,
    hospital: &Establishment,
    neighbours: &[&Establishment],
) -> Result<(), ClientError> {
    let medicines = MEDICINES.iter().enumerate().map(|(position, (description, group, _))| {
        let clave = clave(position);
        let description = (*description).to_owned();
        v1::Medicine { clave, description, group: *group, controlled: false }
    });
    let request = v1::ImportMedicinesRequest {
        medicines: medicines.collect(),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(Medicines::import_medicines, request)).await?;
    for pharmacy in [hospital].iter().chain(neighbours) {
        let counts = MEDICINES.iter().enumerate().map(|(position, (_, _, packs))| {
            let packs = packs[usize::from(*pharmacy != hospital)];
            v1::StockCount { clave: clave(position), packs }
        });
        let request = v1::ReportStockRequest {
            facility: facility_name(pharmacy),
            counts: counts.collect(),
            author: Some(OPERATOR),
            request_id: request_id(),
            ..Default::default()
        };
        session.send(call!(Medicines::report_stock, request)).await?;
    }
    for _ in 0..WAITING_PATIENTS {
        let person = reference(Identifier::Number(new_patient(session).await?));
        enter(session, hospital, person, OUT_OF_STOCK).await?;
    }
    let request = v1::ReserveLineRequest {
        name: enter(session, hospital, citizen(), 0).await?,
        pharmacies: vec![facility_name(hospital)],
        author: Some(DESK_AUTHOR),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(Medicines::reserve_line, request)).await.map(drop)
}

/// Enters a line of two packs, and returns its name.
async fn enter(
    session: &Session,
    hospital: &Establishment,
    person: Option<v1::PersonReference>,
    medicine: usize,
) -> Result<String, ClientError> {
    let request_id = request_id();
    let request = v1::EnterLineRequest {
        person,
        facility: facility_name(hospital),
        folio: format!("MUESTRA-{}", &request_id[request_id.len() - 6..]),
        clave: clave(medicine),
        packs: 2,
        author: Some(DESK_AUTHOR),
        request_id,
        ..Default::default()
    };
    let response = session.send(call!(Medicines::enter_line, request)).await?;
    Ok(response.line.unwrap_or_default().name)
}
