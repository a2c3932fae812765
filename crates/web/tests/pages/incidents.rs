//! Incidents, as their coordinator and a receiving ward see them.

use crate::support::{FOREIGN, NEIGHBOUR, OWN, User, WARD, World};
use ledger::model::Role;
use serde_json::{Value, json};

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

/// Returns the IDs of the referrals that have a bed at [`NEIGHBOUR`].
fn sent_to_neighbour(world: &World, id: &str) -> Vec<String> {
    let mut all = patients(world, id);
    all.retain(|it| it["facility"] == format!("facilities/{NEIGHBOUR}"));
    let name = |it: &Value| it["referral"].as_str().expect("a name").replace("referrals/", "");
    all.iter().map(name).collect()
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

#[test]
fn added_patients_keep_the_incidents_pathway() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let trauma = (api::v1::Pathway::Trauma as i32).to_string();
    let id = open_incident(&mut desk, &[("yellow", "1"), ("deceased", "1"), ("pathway", &trauma)]);

    desk.fill("red", "1").click_in("add", "Agregar y asignar");
    desk.click("Agregar pacientes").fill("red", "1").click("Agregar y asignar");
    let added = &patients(&world, &id)[2..];
    assert!(added.len() == 2 && added.iter().all(|it| it["need"]["pathway"] == "PATHWAY_TRAUMA"));

    desk.fill("red", "1").fill("bed", "cama código mater").click_in("add", "Agregar y asignar");
    desk.shows("El texto de la cama sugiere");
}

#[test]
fn patients_of_one_hospital_depart_together() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = open_incident(&mut desk, &[("yellow", "5")]);
    let sent = sent_to_neighbour(&world, &id);
    assert!(sent.len() >= 3, "{sent:?}");

    desk.click("Registrar varias salidas").click("Hospital Vecino");
    desk.click("Salen los marcados").shows("Marca al menos una pulsera");
    desk.fill(&format!("p{}", sent[0]), "1").click("Salen los marcados");
    desk.shows("Se registró 1 salida");
    assert_eq!(world.referral(&sent[1])["stage"], "REFERRAL_STAGE_ACCEPTED");

    desk.click("Registrar varias salidas").click("Hospital Vecino");
    let ward = format!("facilities/{OWN}/services/{WARD}");
    world.post(&format!("referrals/{}:redirect", sent[1]), &json!({ "ward": ward }));
    desk.click("Salen todos").shows("Falta registrar la salida de");
    assert_eq!(world.referral(&sent[1])["stage"], "REFERRAL_STAGE_ACCEPTED");
    assert!(sent[2..].iter().all(|it| world.referral(it)["stage"] == "REFERRAL_STAGE_DEPARTED"));
}

#[test]
fn hospital_gives_back_the_patients_that_it_cannot_take() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = open_incident(&mut desk, &[("yellow", "5")]);
    let sent = sent_to_neighbour(&world, &id);

    let mut ward = world.staff(Role::Facility, NEIGHBOUR);
    ward.click("No podemos recibir a todos").fill("keep-0", "1");
    for referral in &sent[..2] {
        desk.click(&format!("Registrar salida {id}-00{}", referral.parse::<u32>().unwrap() + 1));
    }
    ward.click("Buscar otra cama a los demás").shows("1 paciente ya salió y conserva su cama");
    assert_eq!(sent_to_neighbour(&world, &id), sent[..2]);
    ward.shows("Vienen 2 pacientes").shows("sin cupo");
    let declined = world.referral(&sent[2]);
    ward.shows("Ya no vienen").shows(declined["wristband"].as_str().unwrap());
    assert!(world.referral(&sent[0])["alert"].is_null());

    desk.open("").reload_until("Revisar el destino");
    desk.fill("red", "9").fill("bed", "cama").click_in("add", "Agregar y asignar");
    assert_eq!(sent_to_neighbour(&world, &id), sent[..2]);
}

#[test]
fn hospital_that_keeps_every_patient_can_still_stop_further_ones() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = open_incident(&mut desk, &[("yellow", "2")]);
    let sent = sent_to_neighbour(&world, &id);

    let mut ward = world.staff(Role::Facility, NEIGHBOUR);
    ward.click("No podemos recibir a todos").click("Buscar otra cama").shows("sin cupo");

    desk.fill("red", "9").fill("bed", "cama").click_in("add", "Agregar y asignar");
    assert_eq!(sent_to_neighbour(&world, &id), sent);
}

#[test]
fn ward_finds_a_casualty_by_wristband_or_number() {
    let world = World::start();
    let id = open_incident(&mut world.staff(Role::Desk, OWN), &[("yellow", "2")]);
    let number = &sent_to_neighbour(&world, &id)[0];
    let referral = world.referral(number);
    let wristband = referral["wristband"].as_str().unwrap();

    for typed in [wristband, &format!("pulsera {wristband}"), number] {
        let mut ward = world.staff(Role::Facility, NEIGHBOUR);
        ward.open("find").enter("query", typed).click(&format!("Pulsera {wristband}"));
        assert_eq!(&ward.query("id"), number, "{typed}");
    }
    world.staff(Role::Facility, FOREIGN).open("find").enter("query", number).hides("Pulsera");
}

#[test]
fn regulator_sees_and_works_an_incident_of_their_state() {
    let world = World::start();
    let id = open_incident(&mut world.staff(Role::Desk, OWN), &[("yellow", "2")]);

    let mut sara = world.regulator(71, "Dra. Sara Ejemplo");
    sara.open(&format!("incident?id={id}")).shows(&format!("{id}-001"));
    sara.fill("red", "1").fill("bed", "cama").click_in("add", "Agregar y asignar");
    sara.shows(&format!("{id}-003")).click(&format!("Registrar salida {id}-001"));
    assert_eq!(world.referral("0")["stage"], "REFERRAL_STAGE_DEPARTED");
}

#[test]
fn patients_who_are_given_back_do_not_get_another_ward_of_that_hospital() {
    let world = World::start();
    let bed = json!({ "area": "BED_AREA_GENERAL", "ageGroup": "AGE_GROUP_ADULT" });
    let service = json!({ "code": "annex", "kind": { "bed": bed }, "beds": 8, "confirmed": true });
    world.post(&format!("facilities/{NEIGHBOUR}/services"), &json!({ "service": service }));
    let mut desk = world.staff(Role::Desk, OWN);
    let id = open_incident(&mut desk, &[("red", "2")]);
    assert!(!sent_to_neighbour(&world, &id).is_empty());
    let name = format!("facilities/{NEIGHBOUR}/services/annex");
    world
        .post("capacities:report", &json!({ "counts": [{ "name": name, "beds": { "free": 8 } }] }));

    let mut ward = world.staff(Role::Facility, NEIGHBOUR);
    ward.click("No podemos recibir a todos").fill("keep-0", "0").click("Buscar otra cama");

    desk.fill("red", "9").fill("bed", "cama").click_in("add", "Agregar y asignar");
    assert_eq!(sent_to_neighbour(&world, &id), Vec::<String>::new());
}
