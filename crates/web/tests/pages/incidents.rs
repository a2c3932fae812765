//! Incidents, as their coordinator and a receiving ward see them.

use crate::support::{NEIGHBOUR, OWN, User, World};
use ledger::model::Role;
use serde_json::Value;

/// Opens an incident with these fields, and returns its ID.
fn open_incident(desk: &mut User, fields: &[(&str, &str)]) -> String {
    desk.open("/web/desk/incident-add").fill("title", "Volcadura").fill("near", "17.10,-96.72");
    for (name, value) in fields {
        desk.fill(name, value);
    }
    desk.fill("bed", "cama").click("Agregar y asignar").query("id")
}

fn patients(world: &World, id: &str) -> Vec<Value> {
    let board = world.call(Role::Desk, &format!("incidents/{id}"), None);
    board["patients"].as_array().expect("patients").clone()
}

#[test]
fn dead_get_a_black_tag_and_no_bed() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = open_incident(&mut desk, &[("green", "1"), ("deceased", "2")]);

    desk.shows("Negro 0 0 0 2 2").shows(&format!("{id}-003 Negro")).hides("Rojo 0");
    assert!(patients(&world, &id)[1..].iter().all(|it| it["facility"].is_null()));
    world.staff(Role::Facility, NEIGHBOUR).hides("Enterado").hides("Ya no vienen");

    desk.click(&format!("{id}-003")).fill("mistake", "Respira").click("Anular la defunción");
    desk.shows("Rojo").hides("Negro");
}
