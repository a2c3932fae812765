//! Reception's queue of possible duplicates, its merges, and late or wrong CURPs.

use crate::support::{OWN, User, World};
use ledger::model::Role;
use serde_json::json;

const WHOLE: &str = "María Guadalupe Muestra Ejemplo";
const SHORT: &str = "Ma. Gpe. Muestra";
/// The CURP of a sample person named Rosa Muestra Ejemplo.
const ROSA: &str = "MUER850307MNESJS01";

/// Stores a patient without asking about duplicates, as an import does.
fn store(world: &World, name: &str, chart: &str) {
    let details = json!({ "fullName": name, "birthDate": "1985-03-07", "chartNumbers": [chart] });
    let request = json!({ "details": details, "allowDuplicate": true });
    world.call(Role::Facility, "patients:register", Some(&request));
}

fn open_patient<'a>(clerk: &'a mut User, query: &str) -> &'a mut User {
    clerk.open("/web/ward/find").enter("query", query).click("Abrir")
}

#[test]
fn merge_is_undone_and_a_later_visit_goes_to_its_patient() {
    let world = World::start();
    store(&world, SHORT, "19-0441");
    store(&world, WHOLE, "77");
    let mut clerk = world.staff(Role::Facility, OWN);

    clerk.open("/web/ward/duplicates").shows("1 posible duplicado").shows("Nombre abreviado");
    clerk.click("Son la misma persona").shows(&format!("Uniste los dos registros de {WHOLE}"));
    clerk.click("Deshacer").shows("La unión se deshizo");
    clerk
        .click("Posibles duplicados")
        .click("Son la misma persona")
        .shows("No hay nada por revisar");

    clerk.open("/web/ward/day").click("Día siguiente").click("Libre: 09:00");
    clerk.enter("query", "19-0441").shows("Exp. 77, 19-0441");
    let booking = clerk.click("Confirmar cita").query("changed");
    clerk.open("/web/ward/merges").click("Deshacer la unión").shows(&format!("Folio {booking}"));
    clerk.fill(&format!("owner-bookings-{booking}"), "duplicate").click("Deshacer la unión");

    open_patient(&mut clerk, "19-0441").shows(SHORT).shows("09:00");
    open_patient(&mut clerk, "exp 77").shows(WHOLE).hides("09:00");
}

#[test]
fn twins_stay_apart_until_the_answer_is_undone() {
    let world = World::start();
    store(&world, "Ana Sofía Ejemplo Muestra", "1");
    store(&world, "Ana Lucía Ejemplo Muestra", "2");
    let mut clerk = world.staff(Role::Facility, OWN);

    clerk.open("/web/ward/duplicates").shows("Podrían ser gemelos");
    clerk.click("Son personas distintas").shows("No hay nada por revisar");
    clerk.click("Deshacer").shows("1 posible duplicado");
}

#[test]
fn record_under_another_name_is_found_and_merged() {
    let world = World::start();
    store(&world, "Rosa Muestra", "1");
    store(&world, "Chayo Prueba Modelo", "2");
    let mut clerk = world.staff(Role::Facility, OWN);

    open_patient(&mut clerk, "rosa").click("Unir con otro registro").enter("query", "chayo");
    clerk.click("Comparar").shows("No parecen ser la misma persona");
    clerk.click("Son la misma persona").shows("Uniste los dos registros");
}

#[test]
fn doubtful_curp_is_confirmed_and_then_removed_with_a_desks_help() {
    let world = World::start();
    let mut clerk = world.staff(Role::Facility, OWN);
    let mut desk = world.staff(Role::Desk, OWN);
    clerk.open("/web/ward/find").enter("query", ROSA).fill("full_name", "Iker Prueba Ruiz");
    clerk.fill("consent", &i32::from(api::v1::Channel::Counter).to_string());

    clerk.click("Registrar").shows("podría ser de un familiar");
    clerk.fill("confirm_curp", "1").click("Registrar").hides("Sin CURP");
    clerk.click("Corregir datos").fill("replace_curp", "1").click("Guardar");
    clerk.shows("Falta que otra persona lo confirme");

    desk.open("/web/desk/").click("Revisar").shows("Quitar una CURP equivocada");
    desk.click("Confirmar").shows("El cambio quedó hecho");
    open_patient(&mut clerk, "iker").shows("Sin CURP");
}
