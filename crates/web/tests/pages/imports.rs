//! The sheets of services, appointments and stock.

use crate::support::{NEIGHBOUR, OWN, User, WARD, World};
use ledger::model::Role;
use serde_json::json;

const SERVICES: &str =
    "CLUES,Nombre de la unidad,Servicio,Tipo de cama,Camas,Grupo de edad,Especialidad";
const CLAVE: &str = "999.000.0001.00";

fn preview<'a>(user: &'a mut User, sheet: &str, lines: &[&str]) -> &'a mut User {
    user.open(&format!("import?sheet={sheet}"));
    user.attach(&lines.join("\n")).click("Revisar los cambios")
}

#[test]
fn services_change_only_after_the_preview_is_confirmed() {
    let world = World::start();
    let mut operator = world.staff(Role::Operator, OWN);
    let facility = || world.call(Role::Operator, &format!("facilities/{OWN}"), None).to_string();
    let ward = format!("{OWN},,{WARD},general,12,adultos,");
    let clinic = format!("{OWN},,Piel,,,,dermatología");

    preview(&mut operator, "services", &[SERVICES, &ward, &clinic]).shows("2 cambios");
    assert!(!facility().contains("services/piel"));
    operator.click("Confirmar e importar").shows("Cambiaron 2 servicios");
    assert!(facility().contains("services/piel"));
    preview(&mut operator, "services", &[SERVICES, &ward, &clinic]).shows("0 cambios");
}

#[test]
fn closed_service_is_skipped_and_another_kind_is_rejected() {
    let world = World::start();
    let mut operator = world.staff(Role::Operator, OWN);
    world.post(&format!("facilities/{OWN}/services/family:close"), &json!({}));

    let closed = format!("{OWN},,family,,,,medicina familiar");
    preview(&mut operator, "services", &[SERVICES, &closed]).shows("su fila no se importa");
    let other_kind = format!("{OWN},,{WARD},,,,dermatología");
    preview(&mut operator, "services", &[SERVICES, &other_kind]).hides("Confirmar e importar");
    operator.shows("con otro tipo");
}

#[test]
fn service_that_may_duplicate_another_is_reported() {
    let world = World::start();
    let mut manager = world.staff(Role::Facility, OWN);

    let row = format!("{OWN},,Piso 2,general,3,adultos,");
    preview(&mut manager, "services", &[SERVICES, &row]);
    manager.shows(&format!("«piso-2» se agregaría además de «{WARD}»"));
}

#[test]
fn staff_cannot_import_another_facility() {
    let world = World::start();
    let mut manager = world.staff(Role::Facility, OWN);

    let row = format!("{NEIGHBOUR},,Piso 2,general,3,,");
    preview(&mut manager, "services", &[SERVICES, &row]);
    manager.shows(&format!("no puede modificar la unidad {NEIGHBOUR}"));
}

#[test]
fn appointments_are_imported_with_their_type_and_undone() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, OWN);
    let date = clerk.open("day").click("Día siguiente").query("date");
    let row = format!("{date},08:00,Ana Muestra,Primera vez: dolor");

    preview(&mut clerk, "appointments", &["Fecha,Hora,Paciente,Motivo", &row]);
    clerk.click("Agendar 1 cita");
    clerk.open(&format!("day?date={date}")).shows("Ana Muestra Primera vez").hides("dolor");

    clerk.open("import?sheet=appointments").click("Deshacer la importación");
    clerk.click("Deshacer la importación").shows("Se deshizo la importación");
    clerk.open(&format!("day?date={date}")).hides("Ana Muestra");
}

#[test]
fn rows_are_booked_only_as_their_last_review_showed_them() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, OWN);
    let date = clerk.open("day").click("Día siguiente").query("date");
    let rows = ["08:00,Ana Muestra,", "09:00,Eva Muestra,NC", "13:00,Luis Muestra,SE CANCELÓ"];
    let rows = rows.map(|row| format!("{date},{row}")).join("\n");

    preview(&mut clerk, "appointments", &["Fecha,Hora,Paciente,Estatus", &rows]);
    clerk.shows("4 en el archivo 1 por agendar 1 canceladas 1 necesitan respuesta 1 no son citas");
    clerk.click("canceladas").shows("Luis Muestra").hides("Eva Muestra");

    clerk
        .fill("answer:note:nc", "book")
        .click("Agendar 1 cita")
        .shows("Aún no se agenda nada, porque");
    clerk.fill("answer:note:nc", "").click("Aplicar cambios").click("Agendar 1 cita");
    clerk.shows("Se importó 1 cita. 1 fila queda sin agendar");

    clerk
        .fill("answer:note:nc", "book")
        .click("Aplicar cambios")
        .shows("1 por agendar 1 repetidas");
    clerk.click("Agendar 1 cita").shows("Se importó 1 cita.").hides("sin agendar");
    clerk.open(&format!("day?date={date}")).shows("Ana Muestra").shows("Eva Muestra").hides("Luis");
}

#[test]
fn stock_preview_subtracts_handovers_as_the_report_does() {
    let world = World::start();
    let patient = world.add_patient('B', "Luis Muestra Vega");
    let pharmacy = format!("facilities/{OWN}");
    let call = |path: &str, body| world.call(Role::Facility, path, Some(&body));
    let medicine = json!({ "clave": CLAVE, "description": "Medicina de muestra", "group": 4 });
    world.post("medicines:import", &json!({ "medicines": [medicine] }));

    let mut pharmacist = world.staff(Role::Facility, OWN);
    let count = |pharmacist: &mut User, packs: u32, minutes_ago: &str| {
        pharmacist.open("import?sheet=stock").fill("minutes", minutes_ago);
        pharmacist.attach(&format!("Clave,Existencia\n{CLAVE},{packs}"));
        pharmacist.click("Revisar los cambios");
    };
    count(&mut pharmacist, 10, "20");
    pharmacist.click("Confirmar e importar");

    let person = json!({ "curp": patient.curp });
    let line = call(
        "lines:enter",
        json!({ "person": person, "folio": "M-1", "clave": CLAVE, "packs": 3 }),
    );
    let name = line["line"]["name"].as_str().expect("a name");
    call(&format!("{name}:reserve"), json!({ "pharmacies": [pharmacy] }));
    call(&format!("{name}:dispense"), json!({ "packs": 3, "collector": person }));

    count(&mut pharmacist, 30, "30");
    pharmacist.hides("Confirmar e importar");
    count(&mut pharmacist, 30, "10");
    pharmacist.shows("7 envases 27 envases").click("Confirmar e importar");
    assert_eq!(
        world.call(Role::Facility, &format!("{pharmacy}/stock"), None)["stock"][0]["packs"],
        27
    );
}

#[test]
fn staff_cannot_preview_the_stock_of_another_pharmacy() {
    let world = World::start();
    let medicine = json!({ "clave": CLAVE, "description": "Medicina de muestra", "group": 4 });
    world.post("medicines:import", &json!({ "medicines": [medicine] }));

    for (clues, status) in [(OWN, 200), (NEIGHBOUR, 403)] {
        let counts = [json!({ "clave": CLAVE, "packs": 5 })];
        let report = json!({ "facility": format!("facilities/{clues}"), "counts": counts });
        let body = json!({ "report": report });
        let response = world.request("POST", Role::Facility, "stock:preview", Some(&body));
        assert_eq!(response.status(), status, "{clues}: {}", response.body());
    }
}

#[test]
fn unknown_note_is_shown_and_a_missing_affiliation_is_explained() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, crate::support::FOREIGN);
    let date = clerk.open("day").click("Día siguiente").query("date");
    let curp = world.add_patient('B', "Luis Muestra Vega").curp;
    let stranger = format!("{date},08:00,Luis Muestra Vega,{curp},");
    let noted = format!("{date},09:00,Eva Muestra,,es sorda");

    preview(&mut clerk, "appointments", &["Fecha,Hora,Paciente,CURP,Notas", &stranger, &noted]);
    assert!(clerk.page.by_id("rows").expect("a table").text().contains("es sorda"));
    clerk.fill("answer:notes", "book").click("Aplicar cambios").click("Agendar 1 cita");
    clerk.shows("no borres la CURP").shows("1 fila queda sin agendar").hides("Responde aquí");
}
