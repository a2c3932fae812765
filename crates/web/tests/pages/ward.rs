//! A ward's beds and patients.

use crate::desk::send_emergency;
use crate::support::{FOREIGN, NEIGHBOUR, OWN, WARD, World};
use calendar::Zone;
use ledger::model::{Moment, Role};
use serde_json::json;
use std::time::UNIX_EPOCH;

/// Returns a hospital's available, occupied and dirty beds.
fn reported_beds(world: &World, clues: &str) -> [u64; 3] {
    let path = format!("facilities/{clues}/services/{WARD}/capacity");
    let ward = &world.call(Role::Operator, &path, None)["capacity"];
    // JSON omits a count of zero.
    [&ward["reportedAvailable"], &ward["beds"]["occupied"], &ward["beds"]["dirty"]]
        .map(|count| count.as_u64().unwrap_or(0))
}

#[test]
fn ward_admits_discharges_and_undoes_the_discharge() {
    let world = World::start();
    let id = send_emergency(&mut world.staff(Role::Desk, OWN));
    let mut ward = world.staff(Role::Facility, NEIGHBOUR);

    ward.shows(&format!("Referencia {id}")).shows("fractura <b>expuesta</b>").click("Llegó");
    ward.shows("Ocupadas 3 Reservadas 0 Limpieza 0 No usables 0 Libres 7");

    ward.open("patients").click("Registrar egreso").click("Egresó");
    ward.clone().open("/web/ward/").shows("Ocupadas 2 Reservadas 0 Limpieza 1");
    ward.click("Deshacer").open("/web/ward/").shows("Ocupadas 3 Reservadas 0 Limpieza 0");
}

#[test]
fn ward_dates_a_discharge() {
    let world = World::start();
    send_emergency(&mut world.staff(Role::Desk, OWN));
    let mut ward = world.staff(Role::Facility, NEIGHBOUR);
    ward.click("Llegó").open("patients").click("Registrar egreso").shows("El egreso fue antes");

    for impossible in ["2020-01-01T10:00", "2120-01-01T10:00"] {
        ward.enter("discharged", impossible).shows("entre la llegada del paciente");
        ward.open("patients").click("Registrar egreso");
    }

    let now = Moment::from_seconds(UNIX_EPOCH.elapsed().expect("the time").as_secs());
    let now = Zone::MEXICO_CITY.to_local(now);
    let minute = now.time.second_of_day() / 60;
    ward.enter("discharged", &format!("{}T{:02}:{:02}", now.date, minute / 60, minute % 60));
    ward.shows("Deshacer").open("/web/ward/").shows("Ocupadas 2 Reservadas 0 Limpieza 1");
}

#[test]
fn ward_sees_a_name_only_after_it_accepts() {
    let world = World::start();
    let patient = world.add_patient('B', "Luis Muestra Vega");
    let mut desk = world.staff(Role::Desk, OWN);
    desk.enter("card", &patient.curp).enter("need", "cama amarillo").click("Referir al paciente");
    let id = desk.query("id");

    let mut ward = world.staff(Role::Facility, NEIGHBOUR);
    ward.reload_until(&format!("Referencia {id}")).hides("Luis Muestra Vega");
    ward.click("Aceptar").shows("aceptada").shows("Luis Muestra Vega");
    assert_eq!(world.referral(&id)["stage"], "REFERRAL_STAGE_ACCEPTED");
}

#[test]
fn offer_to_another_institution_describes_only_an_unidentified_patient() {
    let world = World::start();
    let patient = world.add_patient('B', "Luis Muestra Vega");
    let name = format!("facilities/{NEIGHBOUR}/services/{WARD}");
    let count = json!({ "name": name, "beds": { "occupied": 10 } });
    world.post("capacities:report", &json!({ "counts": [count] }));

    let mut desk = world.staff(Role::Desk, OWN);
    desk.enter("card", &patient.curp).enter("need", "cama amarillo motivo: neumonía");
    let known = desk.click("Referir al paciente").query("id");
    desk.open("/web/desk/").click("Paciente sin identificar");
    desk.enter("need", "cama mujer 44 años amarillo motivo: fractura de cadera");
    let unknown = desk.click("Referir al paciente").query("id");

    let mut ward = world.staff(Role::Facility, FOREIGN);
    ward.reload_until(&format!("Referencia {known}"))
        .reload_until(&format!("Referencia {unknown}"));
    ward.shows("Mujer, 44 años").shows("fractura de cadera").hides("neumonía");
}

#[test]
fn return_to_another_institution_asks_for_consent() {
    for choices in [&["Reservar cama"][..], &["Medicina familiar", " de ", ":00"]] {
        let world = World::start();
        let patient = world.add_patient('B', "Luis Muestra Vega");
        let mut desk = world.staff(Role::Desk, FOREIGN);
        desk.enter("card", &patient.curp).enter("need", "cama hombre 67 años rojo");
        let id = desk.click_in("recommendation", "Enviar aquí").query("id");

        let mut ward = world.staff(Role::Facility, NEIGHBOUR);
        ward.click("Llegó").open("patients").click("Registrar egreso").click("Egresó");
        ward.open(&format!("referral-return?id={id}")).click(choices[0]);
        for choice in &choices[1..] {
            ward.click_in("slots", choice);
        }
        ward.shows("¿Autorizas que esa institución").click("El paciente acepta");
        ward.shows("Regresa a");
        assert_eq!(ward.query("id"), id);
        assert!(ward.url.starts_with("/web/ward/referral?"), "{}", ward.text());
    }
}

#[test]
fn adult_cannot_return_to_a_cot() {
    let world = World::start();
    let cots = format!("facilities/{OWN}/services/cots");
    let bed = json!({ "area": "BED_AREA_NEWBORN", "ageGroup": "AGE_GROUP_PAEDIATRIC" });
    let service = json!({ "code": "cots", "kind": { "bed": bed }, "beds": 4, "confirmed": true });
    world.post(&format!("facilities/{OWN}/services"), &json!({ "service": service }));
    world
        .post("capacities:report", &json!({ "counts": [{ "name": cots, "beds": { "free": 4 } }] }));
    let id = send_emergency(&mut world.staff(Role::Desk, OWN));

    let mut ward = world.staff(Role::Facility, NEIGHBOUR);
    ward.click("Llegó").open("patients").click("Registrar egreso").click("Egresó");
    let suitable = json!([format!("facilities/{OWN}/services/{WARD}")]);
    assert_eq!(world.referral(&id)["returnWards"], suitable);
    let assert_rejected = |path: String| {
        let body = json!({ "candidates": [{ "name": cots }] });
        let response = world.request("POST", Role::Operator, &path, Some(&body));
        assert_eq!(response.status(), 400, "{}", response.body());
        assert!(response.body().contains("another age"), "{}", response.body());
    };
    assert_rejected(format!("referrals/{id}:return"));

    ward.open(&format!("referral-return?id={id}"));
    assert_eq!(ward.text().matches("Reservar cama").count(), 1, "{}", ward.text());
    ward.click("Reservar cama").shows("Regresa a");
    let booking = world.referral(&id)["commitment"].take();
    assert_rejected(format!("{}:transfer", booking.as_str().expect("a booking")));
}

#[test]
fn invalid_bed_count_changes_nothing() {
    let world = World::start();
    let mut ward = world.staff(Role::Facility, OWN);

    ward.click("Contar de nuevo").enter("free", "muchas").shows("escribe un número");
    assert_eq!(reported_beds(&world, OWN), [8, 2, 0]);
    ward.fill("occupied", "4").enter("free", "6");
    assert_eq!(reported_beds(&world, OWN), [6, 4, 0]);
}

#[test]
fn report_from_an_outdated_page_is_rejected() {
    let world = World::start();
    let mut ward = world.staff(Role::Facility, OWN);
    let name = format!("facilities/{OWN}/services/{WARD}");
    let count = json!({ "name": name, "beds": { "free": 1, "occupied": 9 } });
    world.post("capacities:report", &json!({ "counts": [count] }));

    ward.click("Sin personal").shows("El conteo de camas acaba de cambiar");
    assert_eq!(reported_beds(&world, OWN), [1, 9, 0]);
}

#[test]
fn emergency_rate_must_be_from_1_to_255() {
    let world = World::start();
    let mut ward = world.staff(Role::Facility, OWN);
    ward.click("Fila de urgencias");

    for invalid in ["muchas", "0", "256"] {
        ward.enter("rate", invalid).shows("escribe un número entero de 1 a 255");
    }
    ward.enter("rate", "7").shows("a razón de 7 por hora");
    ward.enter("rate", "").shows("a razón de 12 por hora");
}
