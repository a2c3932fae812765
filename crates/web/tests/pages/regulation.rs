//! The regulator's console, on-call phones and the crew's link.

use crate::desk::send_emergency;
use crate::support::{FOREIGN, NEIGHBOUR, OWN, User, WARD, World};
use ledger::model::Role;
use serde_json::json;

/// Refers a patient from [`OWN`], and returns the referral's number.
fn refer(world: &World, serial: char, triage: &str, reason: &str) -> String {
    let patient = world.add_patient(serial, "Mario Ejemplo Luna");
    let request = json!({
        "origin": format!("facilities/{OWN}"), "person": patient.number, "triage": triage,
        "need": { "bed": { "area": "BED_AREA_GENERAL", "ageGroup": "AGE_GROUP_ADULT" } },
    });
    let created = world.call(Role::Desk, "referrals", Some(&request));
    let name = created["name"].as_str().expect("a name");
    let summary = json!({ "name": name, "summary": { "reason": reason } });
    world.call(Role::Desk, "patients:putSummary", Some(&summary));
    name.trim_start_matches("referrals/").to_owned()
}

/// Issues a crew's link at the desk, and opens it without a login.
fn open_crew_page(world: &World, desk: &mut User, id: &str) -> User {
    desk.open(&format!("referral?id={id}")).click("Enlace para la ambulancia");
    desk.fill("unit", "Ambulancia <07>").click("Crear el enlace").shows("escanee este código");
    let link = desk.page.by_id("crew-url").and_then(|it| it.attribute("href")).expect("a link");

    let mut crew = world.visitor("");
    crew.open(link);
    crew
}

#[test]
fn console_lists_cases_by_triage_and_names_a_patient_only_to_their_regulator() {
    let world = World::start();
    refer(&world, 'B', "TRIAGE_YELLOW", "Fractura");
    refer(&world, 'C', "TRIAGE_GREEN", "Control");
    let red = refer(&world, 'D', "TRIAGE_RED", "Infarto");
    let mut sara = world.regulator(71, "Dra. Sara Ejemplo");

    let text = sara.shows("Oaxaca, ahora").hides("Control").hides("Mario").text();
    assert!(text.find("Infarto").expect("listed") < text.find("Fractura").expect("listed"));
    sara.open(&format!("regulation?id={red}")).shows("aún no confirma").hides("Mario");
    sara.click("Tomar el caso").shows("Mario Ejemplo Luna");
    sara.click("Ver notas e historial").shows("Un regulador tomó el caso");

    let mut desk = world.staff(Role::Desk, OWN);
    desk.open(&format!("referral?id={red}")).shows("Dra. Sara Ejemplo regula este caso");
    assert_ne!(desk.open("regulation?state=OC").status, 200);

    let mut operator = world.staff(Role::Operator, OWN);
    operator.open("?state=OC").shows(&format!("Referencia {red}")).hides("Infarto").hides("Tomar");
}

#[test]
fn regulators_learn_of_each_other_and_hand_a_case_over() {
    let world = World::start();
    let id = refer(&world, 'B', "TRIAGE_RED", "Infarto");
    let mut sara = world.regulator(71, "Dra. Sara Ejemplo");
    let mut luis = world.regulator(72, "Dr. Luis Muestra");

    sara.click_in("cases", "Tomar");
    luis.click_in("cases", "Tomar").shows("se adelantó").shows("Dra. Sara Ejemplo tiene este caso");
    luis.click("Agregar").fill("text", "Niebla en la <sierra>").click("Agregar");

    sara.open("").shows("Niebla en la <sierra>").click("Entregar a Dr. Luis Muestra");
    sara.shows("que aún no lo toma").hides("Mario");
    luis.click("Sin tomar").shows("Falta que lo tome").click_in("cases", "Tomar").shows("Mario");
    assert_eq!(luis.query("id"), id);
    luis.click("Soltar el caso").shows("Nadie").hides("Mario");

    sara.click("Agregar").click("Quitar").hides("Niebla");
}

#[test]
fn regulator_records_a_call_and_redirects_and_the_crew_confirms() {
    let world = World::start();
    let id = refer(&world, 'B', "TRIAGE_RED", "Infarto");
    let mut desk = world.staff(Role::Desk, OWN);
    let mut crew = open_crew_page(&world, &mut desk, &id);
    crew.shows("Hospital Vecino").shows("Ambulancia <07>").hides("Mario").hides("Infarto");
    crew.click("Salimos").click("Todavía no salimos");
    assert_eq!(world.referral(&id)["journey"]["state"], "STATE_NOT_LEFT");
    crew.click("Salimos").click("Nos retrasamos").click("45 min");

    let mut sara = world.regulator(71, "Dra. Sara Ejemplo");
    sara.click_in("cases", "Tomar").shows("Avisó de un retraso").click("Anotar llamada");
    sara.click_in("CALL_PARTY_DESTINATION", "Dijo que no puede").shows("Destino en duda");
    desk.open(&format!("referral?id={id}")).shows("El destino dijo que no puede");
    desk.open("./").shows("El destino dijo que no puede");
    crew.open("").shows("quizá no pueda recibirlos");
    let mut stale = sara.clone();
    stale.click("Redirigir");
    sara.click("Redirigir").click("Enviar aquí Hospital Ajeno").shows("Cambio sin confirmar");
    desk.open(&format!("referral?id={id}")).shows("La ambulancia no ha confirmado");

    stale.click("Enviar aquí Hospital de Muestra").shows("no se aplicó tu cambio");

    // The crew's page still shows the first hospital.
    crew.click("Llegamos").shows("Cambio de destino").shows("Ya no vayan a Hospital Vecino");
    crew.click("Vamos al nuevo destino").shows("Hospital Ajeno").click("20 min");
    desk.open("").shows("Confirmó el nuevo destino").hides("no ha confirmado");

    sara.click("Anotar llamada").click_in("CALL_PARTY_DESTINATION", "Confirmó").shows("En camino");
    crew.click("Llegamos").click("Todavía no llegamos").click("Llegamos");
    sara.open("").shows("En la puerta");
    desk.open(&format!("referral?id={id}")).shows("Llegada En la puerta desde las");
    sara.clone().open(&format!("regulation-redirect?id={id}")).shows("ya está en la puerta");
    world.staff(Role::Facility, FOREIGN).shows("Ambulancia en la puerta");

    let booking = world.referral(&id)["commitment"].as_str().expect("a bed").to_owned();
    world.post(&format!("{booking}:recordArrival"), &json!({}));
    crew.open("").shows("El hospital ya recibió al paciente").hides("Llegamos");
    sara.open("").shows("ya no está abierto");
}

#[test]
fn desks_open_page_does_not_overwrite_a_regulators_redirect() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = send_emergency(&mut desk);
    desk.click("Cambiar de hospital");

    let mut sara = world.regulator(71, "Dra. Sara Ejemplo");
    sara.click_in("cases", "Tomar").click("Redirigir").click("Enviar aquí Hospital Ajeno");
    let redirected = world.referral(&id)["commitment"].clone();

    desk.click("Sí, enviar").shows("no se aplicó tu cambio").shows("Hospital Ajeno");
    assert_eq!(world.referral(&id)["commitment"], redirected);
}

#[test]
fn regulator_who_lost_a_case_sees_who_has_it() {
    let world = World::start();
    refer(&world, 'B', "TRIAGE_RED", "Infarto");
    let mut sara = world.regulator(71, "Dra. Sara Ejemplo");
    sara.click_in("cases", "Tomar").click("Redirigir");

    let mut luis = world.regulator(72, "Dr. Luis Muestra");
    luis.open("regulation?id=0").click("Tomarlo en su lugar");
    sara.click("Enviar aquí Hospital Ajeno").shows("Dr. Luis Muestra tiene este caso");
}

#[test]
fn stale_or_malformed_etag_changes_nothing() {
    let world = World::start();
    let id = refer(&world, 'B', "TRIAGE_RED", "Infarto");
    let triage = format!("referrals/{id}:triage");
    let seen = world.referral(&id)["etag"].clone();
    world.post(&triage, &json!({ "triage": "TRIAGE_ORANGE", "etag": seen }));

    for (etag, reason) in [(seen, "REFERRAL_MOVED"), (json!("ayer"), "etag")] {
        let request = json!({ "triage": "TRIAGE_YELLOW", "etag": etag });
        let error = world.request("POST", Role::Desk, &triage, Some(&request)).into_body();
        assert!(error.contains(reason), "{error}");
    }
    assert_eq!(world.referral(&id)["triage"], "TRIAGE_ORANGE");
}

#[test]
fn search_boxes_find_a_transfer_by_its_number() {
    let world = World::start();
    let id = refer(&world, 'B', "TRIAGE_RED", "Infarto");
    let users = [world.staff(Role::Desk, OWN), world.regulator(71, "Dra. Sara Ejemplo")];

    for mut user in users {
        for typed in ["", "Referencia ", "traslado #"] {
            user.open("/web/desk/").enter("card", &format!("{typed}{id}")).shows("Infarto");
            assert_eq!(user.query("id"), id, "{typed}");
        }
    }

    let mut ward = world.staff(Role::Facility, NEIGHBOUR);
    ward.open("find").enter("query", &format!("Referencia {id}")).shows("Infarto");
}

#[test]
fn crew_learns_that_a_transfer_was_called_off_and_a_revoked_link_ends() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let first = refer(&world, 'B', "TRIAGE_RED", "Infarto");
    let mut crew = open_crew_page(&world, &mut desk, &first);
    desk.click("Anular el enlace");
    crew.open("").shows("ya no sirve");

    let mut crew = open_crew_page(&world, &mut desk, &first);
    world.post(&format!("referrals/{first}:close"), &json!({ "reason": "CLOSE_REASON_IMPROVED" }));
    crew.open("").shows("Traslado cancelado").hides("Hospital Vecino");
    for path in ["/web/t/0-00", "/web/a/0-1-00", "/web/t/x"] {
        assert_eq!(crew.open(path).status, 404, "{path}");
    }
}

#[test]
fn board_shows_full_and_suspended_services() {
    let world = World::start();
    let bed = json!({ "area": "BED_AREA_INTENSIVE", "ageGroup": "AGE_GROUP_ADULT" });
    for (clues, free) in [(OWN, 3), (NEIGHBOUR, 0), (FOREIGN, 3)] {
        let service =
            json!({ "code": "icu", "kind": { "bed": bed }, "beds": 8, "confirmed": true });
        world.post(&format!("facilities/{clues}/services"), &json!({ "service": service }));
        let name = format!("facilities/{clues}/services/icu");
        let count = json!({ "name": name, "beds": { "free": free, "occupied": 8 - free } });
        world.post("capacities:report", &json!({ "counts": [count] }));
    }
    let suspension = json!({ "reason": "SUSPENSION_REASON_EQUIPMENT", "duration": "7200s" });
    world.post(&format!("facilities/{FOREIGN}:suspend"), &suspension);

    let mut sara = world.regulator(71, "Dra. Sara Ejemplo");
    sara.click("1 servicio suspendido").shows("UCI adultos 1 de 3");
    sara.shows("Abierto 3 libres").shows("Lleno").shows("Suspendido hasta");
}

#[test]
fn ward_orders_its_phones_and_keeps_a_colleagues_change() {
    let world = World::start();
    let mut nurse = world.staff(Role::Facility, NEIGHBOUR);
    nurse.open("on-call").shows("no tiene un proveedor de SMS");
    let mut colleague = nurse.clone();

    nurse.fill("label-0", "Urgencias").fill("number-0", "55 12").click("Guardar");
    nurse.shows("No se guardó").shows("diez dígitos");
    nurse.fill("number-0", "55 0000 0101").fill("label-1", "Piso").fill("number-1", "5500000102");
    nurse.fill("ward-1", &format!("facilities/{NEIGHBOUR}/services/{WARD}")).fill("order-1", "1");
    nurse.fill("entrance", "Rampa de la calle 14").click("Guardar");

    colleague.fill("label-0", "Otra").fill("number-0", "5500000103").click("Guardar");
    colleague.shows("acaba de cambiar").fill("remove-1", "1").click("Guardar");
    let stored = world.call(Role::Operator, &format!("facilities/{NEIGHBOUR}/onCall"), None);
    assert_eq!(stored["onCall"]["phones"].as_array().expect("a list").len(), 1);
    assert_eq!(stored["onCall"]["phones"][0]["number"], "+525500000102");

    let id = refer(&world, 'B', "TRIAGE_RED", "Infarto");
    open_crew_page(&world, &mut world.staff(Role::Desk, OWN), &id).shows("Rampa de la calle 14");
}
