//! Reception's agenda.

use crate::support::{OWN, Patient, User, World};
use api::v1::VisitType;
use ledger::model::Role;
use serde_json::{Value, json};

const PATIENT: &str = "Luis Muestra Vega";

/// Opens the form that books tomorrow's slot at this hour for a patient, whom the clerk registers
/// on their first visit.
pub fn open_booking_form(clerk: &mut User, hour: &str, patient: &Patient) {
    clerk.open("/web/ward/day").click("Día siguiente").click(&format!("Libre: {hour}"));
    clerk.enter("query", &patient.curp);
    if clerk.text().contains("Paciente nuevo") {
        clerk.fill("full_name", &patient.name).click("Registrar");
    }
}

fn summary(world: &World, id: &str) -> Value {
    let name = format!("bookings/{id}");
    let response = world.call(Role::Facility, "patients:get", Some(&json!({ "names": [name] })));
    response["patients"][&name]["summary"].clone()
}

#[test]
fn visit_type_is_stored_apart_from_the_note_and_follows_a_move() {
    let world = World::start();
    let patient = world.add_patient('B', PATIENT);
    let mut clerk = world.staff(Role::Facility, OWN);
    open_booking_form(&mut clerk, "09:00", &patient);
    clerk.fill("visit_type", &i32::from(VisitType::FirstVisit).to_string());
    let id = clerk.fill("note", "Trae estudios").click("Confirmar cita").query("changed");

    assert_eq!(summary(&world, &id)["visitType"], "VISIT_TYPE_FIRST_VISIT");
    assert_eq!(summary(&world, &id)["reason"], "Trae estudios");
    clerk.shows(&format!("{PATIENT} Primera vez")).hides("Trae estudios");

    clerk.click_in("day", PATIENT).shows("Motivo Primera vez: Trae estudios");
    clerk.click("Cambiar el día o la hora").click("Libre: 11:00").click("Confirmar el cambio");
    let in_english = format!("{}&lang=en", clerk.url);
    clerk.open(&in_english).shows(&format!("{PATIENT} First visit"));
}

#[test]
fn note_that_starts_like_a_type_is_not_one() {
    let world = World::start();
    let patient = world.add_patient('B', PATIENT);
    let mut clerk = world.staff(Role::Facility, OWN);
    open_booking_form(&mut clerk, "09:00", &patient);

    clerk.fill("note", "Resultados pendientes, no citar aún").click("Confirmar cita");
    clerk.shows("Cita agendada").hides("Resultados");
}

#[test]
fn visit_that_an_earlier_release_booked_keeps_its_type() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, OWN);
    open_booking_form(&mut clerk, "09:00", &world.add_patient('B', PATIENT));
    let id = clerk.click("Confirmar cita").query("changed");

    let summary = json!({ "reason": "Follow-up: trae estudios" });
    let request = json!({ "name": format!("bookings/{id}"), "summary": summary });
    world.call(Role::Facility, "patients:putSummary", Some(&request));
    clerk.open("").shows(&format!("{PATIENT} Seguimiento")).hides("trae estudios");
}

#[test]
fn second_receptionist_is_offered_to_overbook() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, OWN);
    let mut colleague = clerk.clone();
    open_booking_form(&mut clerk, "09:00", &world.add_patient('B', PATIENT));
    open_booking_form(&mut colleague, "09:00", &world.add_patient('C', "Noé Prueba Lara"));

    clerk.click("Confirmar cita").shows("Cita agendada");
    colleague.click("Confirmar cita").shows("Este horario está ocupado").shows("Como sobrecupo");
}

#[test]
fn second_visit_is_moved_instead_and_then_cancelled() {
    let world = World::start();
    let patient = world.add_patient('B', PATIENT);
    let mut clerk = world.staff(Role::Facility, OWN);
    open_booking_form(&mut clerk, "09:00", &patient);
    clerk.click("Confirmar cita");

    open_booking_form(&mut clerk, "12:00", &patient);
    clerk.click("Confirmar cita").shows("Ya tiene cita en este servicio");
    let id = clerk.click("Pasar esa cita").click("Confirmar el cambio").query("changed");

    clerk.click_in("day", PATIENT).click("Sí, cancelar").shows("Cita cancelada");
    assert_eq!(world.booking(&id)["status"], "COMMITMENT_STATUS_CANCELLED");
}

#[test]
fn unreadable_conflicts_and_requests_are_reported() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, OWN);

    for (method, part) in [
        ("GetOfflineStatus", "los registros sin internet por revisar"),
        ("ListOffers", "las solicitudes por responder"),
    ] {
        clerk.fail(Some(method)).open("day").shows(part).shows("Llegó sin cita");
    }
}
