//! Series, messages and referrals in a clinic's own portal.

use crate::agenda::open_booking_form;
use crate::support::{NEIGHBOUR, OWN, User, World};
use ledger::model::Role;
use serde_json::json;

const PATIENT: &str = "Luis Muestra Vega";

#[test]
fn series_beyond_the_horizon_is_listed_until_it_is_cancelled() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, OWN);
    open_booking_form(&mut clerk, "09:00", &world.add_patient('B', PATIENT));

    clerk.fill("weeks", "52").click("Confirmar cita").shows("Escribe el número de citas");
    clerk.fill("count", "2").click("Confirmar cita").shows("Otra se agenda al abrirse su día");

    clerk.open("day").click("Día siguiente").click_in("day", PATIENT).click("Ver al paciente");
    clerk.shows("Se agenda al abrirse el día").click("Cancelar estas citas pendientes");
    clerk.hides("Se agenda al abrirse el día").shows("09:00");
}

#[test]
fn messages_are_turned_on_for_an_import_and_off_for_a_visit() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, OWN);
    let date = clerk.open("day").click("Día siguiente").query("date");
    clerk.open("import?sheet=appointments");
    clerk.attach(&format!("Fecha,Hora,Paciente,Teléfono\n{date},08:00,Ana Muestra,2220000141"));
    clerk.click("Revisar los cambios").click("Agendar 1 cita");

    clerk.open("import?sheet=appointments").click("Activar mensajes").shows("Desactivar mensajes");
    clerk.open(&format!("day?date={date}")).click_in("day", "Ana Muestra");
    clerk.click("Desactivar mensajes").shows("Activar mensajes");

    let number = clerk.query("visit");
    let booking = world.booking(&number);
    assert_eq!(booking["silent"], true);
    clerk.click("Falta un médico").fill("absent", booking["service"].as_str().expect("a name"));
    clerk.click("Cerrar sus horarios").click("Sí, hacer el cambio");
    clerk.shows("Un paciente puede recibir un mensaje").click("Activar mensajes");
    clerk.hides("Un paciente puede recibir un mensaje");
    assert_ne!(world.booking(&number)["silent"], true);
}

#[test]
fn doctor_refers_to_an_emergency_room_and_withdraws_it() {
    let world = World::start();
    let mut doctor = world.staff(Role::Facility, OWN);
    open_booking_form(&mut doctor, "09:00", &world.add_patient('B', PATIENT));
    let id = doctor.click("Confirmar cita").query("changed");

    doctor.open("consultations").shows("Nadie está esperando");
    doctor.open(&format!("consultation?visit={id}")).click("Referir");
    doctor.fill("to", "emergency").fill("reason", "Fiebre alta").click("Enviar referencia");
    doctor.shows("requiere triage rojo").fill("triage", "2").click("Enviar referencia");

    let referral = doctor.query("referred");
    doctor.open(&format!("referral?id={referral}")).click("Retirar la referencia");
    assert_eq!(world.referral(&referral)["stage"], "REFERRAL_STAGE_CLOSED");
    doctor.click("Deshacer");
    assert_ne!(world.referral(&referral)["stage"], "REFERRAL_STAGE_CLOSED");
}

#[test]
fn doctor_answers_a_suggested_pathway_and_learns_the_hospital() {
    let world = World::start();
    let service = json!({
        "code": "room", "beds": 5, "confirmed": true,
        "kind": { "bed": { "area": "BED_AREA_EMERGENCY", "ageGroup": "AGE_GROUP_ADULT" } },
    });
    world.post(&format!("facilities/{NEIGHBOUR}/services"), &json!({ "service": service }));
    let name = format!("facilities/{NEIGHBOUR}/services/room");
    let count = json!({ "name": name, "beds": { "free": 5 } });
    world.post("capacities:report", &json!({ "counts": [count] }));
    let mut doctor = world.staff(Role::Facility, OWN);

    for (serial, name, hour, answer) in
        [('B', PATIENT, "09:00", "No, enviar"), ('C', "Mario Ejemplo Luna", "10:00", "Sí, activar")]
    {
        open_booking_form(&mut doctor, hour, &world.add_patient(serial, name));
        let id = doctor.click("Confirmar cita").query("changed");
        doctor.open(&format!("consultation?visit={id}")).click("Referir");
        doctor.fill("to", "emergency").fill("triage", "1").fill("reason", "Infarto en curso");
        doctor.click("Enviar referencia").shows("el motivo sugiere").click(answer);

        let referral = world.referral(&doctor.query("referred"));
        if serial == 'B' {
            doctor.shows("Tiene lugar en Hospital Vecino");
        }
        assert_eq!(referral["need"]["pathway"] == "PATHWAY_HEART_ATTACK", serial == 'C');
    }
}

#[test]
fn second_series_needs_a_confirmation_and_its_undo_keeps_the_consultation() {
    let world = World::start();
    let mut doctor = world.staff(Role::Facility, OWN);
    open_booking_form(&mut doctor, "09:00", &world.add_patient('B', PATIENT));
    let id = doctor.click("Confirmar cita").query("changed");

    doctor
        .open(&format!("consultation?visit={id}"))
        .click("Próxima cita o serie")
        .click("Otro día");
    doctor.click("Día siguiente").click("Libre: 11:00").fill("count", "2").fill("weeks", "52");
    doctor.click("Confirmar cita").shows("Ya tiene cita en este servicio");
    doctor.click("Agendar una segunda cita").shows("Otra se agenda al abrirse su día");

    doctor.click("Deshacer").shows("se canceló la serie").click("Volver a la consulta");
    doctor.shows(PATIENT);
}

#[test]
fn moved_series_lists_its_visits_and_moves_back() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, OWN);
    open_booking_form(&mut clerk, "09:00", &world.add_patient('B', PATIENT));
    clerk.fill("count", "2").fill("days", "lun-dom").click("Confirmar cita");

    clerk.open("day").click("Día siguiente").click_in("day", PATIENT).click("Cambiar el día");
    clerk.click("Libre: 11:00").fill("following", "1").click("Confirmar el cambio");
    let following = |clerk: &User| {
        let text = clerk.page.by_id("notice").expect("a notice").text();
        text.split_once("Las siguientes quedaron así").expect("they are listed").1.to_owned()
    };
    assert!(following(&clerk).contains("11:00"));

    clerk.click("Deshacer");
    assert!(following(&clerk).contains("9:00"));
}

#[test]
fn closing_the_day_leaves_a_waiting_patient_open_unless_they_left() {
    let world = World::start();
    let clinic = "OCIMB900004";
    world.add_hospital_at_noon(clinic);
    let mut clerk = world.staff(Role::Facility, clinic);
    let patient = world.add_patient('B', PATIENT);
    clerk.open("day").click("Llegó sin cita").enter("query", &patient.curp);
    if clerk.text().contains("Paciente nuevo") {
        clerk.fill("full_name", PATIENT).click("Registrar");
    }
    let id = clerk.click("Pasar a sala de espera").query("changed");
    let status = || world.booking(&id)["status"].clone();

    clerk.open("close-day").click("Cerrar el día");
    assert_eq!(status(), "COMMITMENT_STATUS_ARRIVED");

    clerk.fill(&format!("v{id}"), "left").click("Cerrar el día").shows("Se fueron sin consulta: 1");
    assert_eq!(status(), "COMMITMENT_STATUS_CANCELLED");
    clerk.click("Deshacer");
    assert_eq!(status(), "COMMITMENT_STATUS_ARRIVED");
}

const UNDO_HOURS: &str = "Deshacer un cambio de horario";
const CONFIRM_UNDO: &str = "Deshacer el cambio de horario";

#[test]
fn wrong_hours_are_undone_after_a_preview_and_the_undo_too() {
    let world = World::start();
    let mut manager = world.staff(Role::Facility, OWN);
    let schedule = format!("schedule?service=facilities/{OWN}/services/family");
    manager.open(&schedule).click("Cambiar este turno").fill("minutes", "45").click("Guardar");

    manager.shows("45 min").click(UNDO_HOURS).click("Deshacer");
    manager.shows("Consultorios que cambian de horario: 1").shows("citas de 60 min");
    manager.shows("Consultorios que abarca este cambio");
    manager.shows("Espacios que se abren").click(CONFIRM_UNDO).shows("60 min");
    manager.click(UNDO_HOURS).click("Rehacer").shows("¿Volver a aplicarlo?");
    manager.click("Rehacer el cambio de horario").shows("45 min");
}

#[test]
fn older_change_of_hours_is_undone_after_the_one_that_holds_it() {
    let world = World::start();
    let mut manager = world.staff(Role::Facility, OWN);
    let service = format!("service=facilities/{OWN}/services/family");
    for minutes in ["45", "30"] {
        manager.open(&format!("schedule?{service}")).click("Cambiar este turno");
        manager.fill("minutes", minutes).click("Guardar");
    }
    let changes = world.call(Role::Facility, &format!("changes?kind=KIND_HOURS&{service}"), None);
    let older = changes["changes"][1]["id"].as_str().expect("an ID");
    let older = format!("schedule-undo?{service}&change={older}");

    manager.open(&older).shows("El horario volvió a cambiar").click("Revisar ese cambio");
    manager.click(CONFIRM_UNDO).shows("45 min");
    manager.open(&older).click(CONFIRM_UNDO).shows("60 min");
}

#[test]
fn undo_of_hours_skips_a_newer_change_of_another_clinic() {
    let world = World::start();
    let services = format!("facilities/{OWN}/services");
    let mut manager = world.staff(Role::Facility, OWN);
    manager.open(&format!("schedule?service={services}/family")).click("Cambiar este turno");
    manager.fill("minutes", "45").click("Guardar");

    let service = json!({ "code": "annex", "kind": { "outpatient": "SPECIALTY_FAMILY_MEDICINE" } });
    world.post(&services, &json!({ "service": service }));
    world.post("changes:start", &json!({}));
    let shift = json!({ "weekdays": [1, 2, 3, 4, 5], "slotMinutes": 20, "practitioner": 2 });
    let schedule = json!({ "shifts": [shift], "horizonDays": 7 });
    world.post(&format!("{services}/annex/schedule:publish"), &schedule);

    manager.click(UNDO_HOURS).click("Deshacer").click(CONFIRM_UNDO).shows("60 min");
    manager.open(&format!("schedule?service={services}/annex")).shows("20 min");
}
