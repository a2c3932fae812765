//! Reception's queue of possible duplicates, its merges, and late or wrong CURPs.

use crate::support::{OWN, User, World};
use ledger::model::Role;
use serde_json::json;

const WHOLE: &str = "María Guadalupe Muestra Ejemplo";
const SHORT: &str = "Ma. Gpe. Muestra";
/// The CURP of a sample person named Rosa Muestra Ejemplo.
const ROSA: &str = "MUER850307MNESJS01";
const OTHER: &str = "EEMG560311MOCJSL01";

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
    clerk.click("Por revisar").click("Son la misma persona").shows("No hay nada por revisar");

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
    clerk.click("Corregir datos").fill("remove_curp", "1").click("Guardar");
    clerk.shows("Falta que otra persona confirme");

    desk.open("/web/desk/").click("Revisar").shows("Quitar una CURP equivocada");
    desk.click("Confirmar").shows("El cambio quedó hecho");
    open_patient(&mut clerk, "iker").shows("Sin CURP");
}

#[test]
fn stale_page_does_not_merge_what_a_colleague_kept_apart() {
    let world = World::start();
    store(&world, "Ana Sofía Ejemplo Muestra", "1");
    store(&world, "Ana Lucía Ejemplo Muestra", "2");
    let [mut first, mut second] = [(); 2].map(|()| world.staff(Role::Facility, OWN));
    first.open("/web/ward/duplicates");
    second.open("/web/ward/duplicates");

    first.click("Son personas distintas");

    second.click("Son la misma persona").shows("No se unieron").hides("Uniste");
}

#[test]
fn returning_patients_curp_is_requested_and_a_desk_reads_it_again() {
    let world = World::start();
    store(&world, "Rosa Muestra Ejemplo", "1");
    let mut clerk = world.staff(Role::Facility, OWN);
    let mut desk = world.staff(Role::Desk, OWN);

    clerk.open("/web/ward/find").enter("query", ROSA).fill("full_name", "Rosa Muestra Ejemplo");
    clerk.fill("consent", &i32::from(api::v1::Channel::Counter).to_string());
    clerk.click("Registrar").click("Es esta persona").shows("Falta que otra persona confirme");

    desk.open("/web/desk/").click("Revisar");
    desk.fill("curp", OTHER).click("Confirmar").shows("no coincide con la de la solicitud");
    desk.fill("curp", ROSA).click("Confirmar").shows("El cambio quedó hecho");
    open_patient(&mut clerk, "rosa").hides("Sin CURP").hides("Falta que otra persona confirme");
}

#[test]
fn late_curp_of_another_institutions_patient_asks_for_their_consent() {
    let world = World::start();
    world.call(Role::Operator, "people", Some(&json!({ "person": { "curp": ROSA } })));
    let line = json!({ "person": { "curp": ROSA }, "coverage": "COVERAGE_ACTIVE", "fromDate": "2020-01-01" });
    let feed = json!({ "sequence": 1, "lines": [line] });
    world.call(Role::Operator, "institutions/IMS/affiliations:feed", Some(&feed));
    store(&world, "Rosa Muestra Ejemplo", "1");
    let mut clerk = world.staff(Role::Facility, OWN);

    open_patient(&mut clerk, "rosa").click("Corregir datos").fill("curp", ROSA).click("Guardar");
    clerk.shows("no aparece como derechohabiente");
    clerk.fill("consent", &i32::from(api::v1::Channel::Counter).to_string()).click("Guardar");

    clerk.shows("Falta que otra persona confirme");
}
