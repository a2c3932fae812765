//! Series, messages and referrals in a clinic's own portal.

use crate::agenda::open_booking_form;
use crate::support::{OWN, World};
use ledger::model::Role;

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
    doctor.fill("to", "emergency").fill("reason", "Dolor de pecho").click("Enviar referencia");
    doctor.shows("elige el nivel rojo").fill("triage", "2").click("Enviar referencia");

    let referral = doctor.query("referred");
    doctor.open(&format!("referral?id={referral}")).click("Retirar la referencia");
    assert_eq!(world.referral(&referral)["stage"], "REFERRAL_STAGE_CLOSED");
    doctor.click("Deshacer");
    assert_ne!(world.referral(&referral)["stage"], "REFERRAL_STAGE_CLOSED");
}
