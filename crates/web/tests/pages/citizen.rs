//! A citizen's appointments and details.

use crate::support::{User, World};

/// Opens the review of a slot on the last day shown, at the user's own clinic.
fn choose_slot(citizen: &mut User) {
    citizen.open("/web/citizen/").click("Agendar una cita").click("Medicina familiar");
    choose_last_day(citizen);
    citizen.click("10:00").shows("Revisa tu cita");
}

/// Chooses the last day shown, which is far enough ahead to change or cancel at any hour.
#[track_caller]
fn choose_last_day(user: &mut User) {
    let labels = user.page.all("button").into_iter().map(|button| button.text());
    let last = labels.rev().find(|label| label.ends_with("lugares"));
    user.click(&last.unwrap_or_else(|| panic!("no days in {}", user.text())));
}

#[test]
fn citizen_books_reschedules_and_cancels() {
    let world = World::start();
    let mut citizen = world.citizen(&world.add_patient('B', "José Ejemplo López"));
    choose_slot(&mut citizen);
    let first = citizen.click("Agendar esta cita").shows("Cita confirmada").query("id");
    citizen.click("Confirmar mi asistencia").shows("Ya confirmaste");

    citizen.click("Cambiar");
    choose_last_day(&mut citizen);
    citizen.click("11:00");
    let second = citizen.shows("Sustituye a tu cita").click("Agendar esta cita").query("id");
    assert_eq!(world.booking(&second)["transferredFrom"], format!("bookings/{first}"));
    citizen.open(&format!("booking?id={first}")).click("Ver la cita nueva");
    assert_eq!(citizen.query("id"), second);

    citizen.click("Cancelar la reserva").click("Sí, cancelar").shows("Reserva cancelada");
    assert_eq!(world.booking(&second)["status"], "COMMITMENT_STATUS_CANCELLED");
}

#[test]
fn form_submitted_twice_books_once() {
    let world = World::start();
    let mut citizen = world.citizen(&world.add_patient('B', "José Ejemplo López"));
    choose_slot(&mut citizen);
    let mut same_form = citizen.clone();

    let id = citizen.click("Agendar esta cita").query("id");
    assert_eq!(same_form.click("Agendar esta cita").query("id"), id);
}

#[test]
fn slot_that_another_patient_took_leads_to_other_slots() {
    let world = World::start();
    let mut first = world.citizen(&world.add_patient('B', "José Ejemplo López"));
    let mut second = world.citizen(&world.add_patient('C', "Luis Muestra Vega"));
    choose_slot(&mut first);
    second.open(&first.url);

    let id = first.click("Agendar esta cita").query("id");
    assert_eq!(second.click("Agendar esta cita").query("taken"), "1");
    for page in ["booking", "calendar", "cancel"] {
        assert_eq!(second.open(&format!("{page}?id={id}")).status, 403, "{page}");
    }
}

#[test]
fn invalid_detail_is_kept_for_correction() {
    let world = World::start();
    let mut citizen = world.citizen(&world.add_patient('B', "José Ejemplo López"));

    citizen.open("details").enter("phone", "55");
    assert_eq!(citizen.status, 400);
    assert_eq!(citizen.page.default_fields()["phone"], "55");

    citizen.enter("phone", "555 555 0100").open("details");
    assert!(citizen.page.default_fields()["phone"].ends_with("0100"));
}

#[test]
fn citizen_signs_out_one_device_and_then_all() {
    let world = World::start();
    let patient = world.add_patient('B', "José Ejemplo López");
    world.add_device(&patient, 1, "Moto de muestra");
    world.add_device(&patient, 2, "Tableta de muestra");
    world.add_device(&world.add_patient('C', "Luis Muestra Vega"), 3, "Celular ajeno");
    let mut citizen = world.citizen(&patient);
    citizen.open("profile").click("Mis dispositivos").shows("Moto de muestra").hides("ajeno");
    let mut other_tab = citizen.clone();

    for tab in [&mut citizen, &mut other_tab] {
        tab.click("Cerrar esta sesión: Tableta de muestra").shows("Cerramos la sesión");
        tab.hides("Tableta").shows("Moto de muestra");
    }

    citizen.click("Sí, cerrar todas").shows("Cerramos tu sesión en todos tus dispositivos");
    other_tab.open("devices").hides("Moto de muestra");
    assert!(other_tab.url.contains("sign-in"), "{}", other_tab.url);
}
