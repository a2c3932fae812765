//! A referral desk's cases and worklists.

use crate::support::{FOREIGN, NEIGHBOUR, OWN, User, World};
use ledger::model::Role;
use serde_json::json;

/// Sends an unidentified emergency to the recommended hospital, and returns the referral's ID.
pub fn send_emergency(desk: &mut User) -> String {
    desk.open("/web/desk/").click("Paciente sin identificar");
    desk.enter("need", "cama hombre 45 años rojo motivo: fractura <b>expuesta</b>");
    desk.click_in("recommendation", "Enviar aquí").shows("Cama reservada").query("id")
}

#[test]
fn desk_sends_an_emergency_and_closes_it() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = send_emergency(&mut desk);
    desk.shows("fractura <b>expuesta</b>");
    assert!(world.referral(&id)["offers"][0]["service"].to_string().contains(NEIGHBOUR));

    desk.click("Sale ahora").shows("En camino");
    desk.open("/web/desk/").click_in("list-pending", &format!("Referencia {id}"));
    desk.click("Cerrar la referencia").click("Fue a otra parte").shows("Cerrada");
    desk.open("/web/desk/").shows("Por trasladar o en camino 0");
}

/// Returns a note of 2,500 characters, which compresses too little to fit in one cookie.
fn longest_note() -> String {
    let start = "Señora de 61 años, en tto. por disnea de 3 años.\nSin fiebre. ";
    let letters = (0..).map(|at: u32| 0x4e00 + at.wrapping_mul(2_654_435_761) % 20_000);
    start.chars().chain(letters.filter_map(char::from_u32)).take(2_500).collect()
}

#[test]
fn pasted_note_reaches_the_receiver_whole_and_lists_show_its_start() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let note = longest_note();
    let on_one_line = note.replace('\n', " ");

    desk.click("Paciente sin identificar").enter("need", &format!("cama rojo {note}x"));
    desk.shows("El motivo admite hasta 2500").enter("need", &format!("cama rojo {note}"));
    let id = desk.shows("61 años").click_in("recommendation", "Enviar aquí").query("id");
    desk.shows(&on_one_line);
    world.staff(Role::Facility, NEIGHBOUR).reload_until(&on_one_line);
    desk.open("/web/desk/").shows("Sin fiebre.…").hides(&on_one_line);

    let corrected = on_one_line.replace("61 años", "62 años");
    desk.click_in("list-pending", &format!("Referencia {id}"));
    desk.fill("reason", &corrected).click("Enviar a la unidad que recibe").shows(&corrected);
    desk.fill("reason", &format!("{corrected}x")).click("Enviar a la unidad que recibe");
    desk.shows("2501 caracteres");
}

#[test]
fn repeat_with_a_lower_triage_says_so_and_offers_to_lower_it() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = send_emergency(&mut desk);

    desk.click("Cambiar de hospital");
    desk.enter("need", "cama hombre 45 años naranja").click("Sí, enviar");
    desk.shows("El triage sigue en rojo").click("Bajarlo a naranja").hides("El triage sigue");
    assert_eq!(world.referral(&id)["urgency"], "TRIAGE_ORANGE");
}

#[test]
fn lowered_emergency_asks_for_consent_to_another_institution() {
    for is_given in [true, false] {
        let world = World::start();
        let full = json!({ "free": 0, "occupied": 10 });
        let name = format!("facilities/{NEIGHBOUR}/services/general");
        world.post("capacities:report", &json!({ "counts": [{ "name": name, "beds": full }] }));
        let patient = world.add_patient('B', "Luis Muestra Vega");
        let mut desk = world.staff(Role::Desk, OWN);
        desk.enter("card", &patient.curp).enter("need", "cama hombre 67 años rojo");
        let id = desk.click_in("recommendation", "Enviar aquí").shows("como urgencia").query("id");
        let bed = world.referral(&id)["commitment"].clone();
        let mut ward = world.staff(Role::Facility, FOREIGN);
        ward.shows("Luis Muestra Vega");

        desk.click("Asignar el nivel de triage").click("Verde");
        desk.hides("como urgencia").shows("Falta que el paciente dé su consentimiento");
        ward.open("").hides("Luis Muestra Vega");

        if is_given {
            desk.click("El paciente acepta").shows("El paciente dio su consentimiento");
            ward.open("").shows("Luis Muestra Vega").click("Llegó");
            assert_eq!(world.referral(&id)["stage"], "REFERRAL_STAGE_ARRIVED");
        } else {
            desk.click("El paciente no acepta").hides("Ya no es una urgencia");
            assert_ne!(world.referral(&id)["commitment"], bed);
        }
    }
}

#[test]
fn mistaken_close_is_undone_with_its_bed() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = send_emergency(&mut desk);
    let bed = world.referral(&id)["commitment"].clone();

    desk.click("Sale ahora").click("Cerrar la referencia").click("Mejoró");
    desk.shows("Se cerró la referencia: mejoró").click("Deshacer");
    desk.shows("En camino").shows("fractura <b>expuesta</b>").hides("Deshacer");
    assert_eq!(world.referral(&id)["commitment"], bed);
}

#[test]
fn mistaken_close_is_undone_without_a_bed() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    desk.click("Paciente sin identificar").enter("need", "cama hombre 45 años amarillo");
    let id = desk.click("Referir al paciente").query("id");

    desk.click("Cerrar la referencia").click("Mejoró").click("Deshacer").hides("Cerrada");
    world.staff(Role::Facility, NEIGHBOUR).reload_until(&format!("Referencia {id}"));
}

#[test]
fn worklist_puts_a_red_patient_above_an_earlier_green_one() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    desk.click("Paciente sin identificar").enter("need", "cama hombre 30 años verde");
    let green = format!("Referencia {}", desk.click("Referir al paciente").query("id"));
    let red = format!("Referencia {}", send_emergency(&mut desk));

    let list = desk.open("/web/desk/").page.by_id("lists").expect("the lists").text();
    assert!(list.find(&red).expect("red") < list.find(&green).expect("green"), "{list}");
    desk.click_in("counts", "Buscando lugar").shows(&green).hides(&red);
    desk.click("Ver todos los pendientes").shows(&red);
}

#[test]
fn emergency_page_shows_the_desks_other_alerts() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = send_emergency(&mut desk);
    let terms = json!({ "reason": "SUSPENSION_REASON_STAFF", "duration": "3600s" });
    world.post(&format!("facilities/{NEIGHBOUR}:suspend"), &terms);
    desk.open("").hides("Revisar el destino (1)");

    desk.open("/web/desk/").click("Paciente sin identificar").enter("need", "cama adulto rojo");
    desk.shows("Recomendado").click_in("desk-alerts", "Revisar el destino (1)");
    desk.shows(&format!("Referencia {id}"));
}

#[test]
fn mistyped_curp_and_unknown_number_open_no_case() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);

    desk.enter("card", "XEXA400101HDFBBB02").shows("dígito");
    desk.enter("card", "referencia 999").shows("no tiene un caso con el número 999");
}

#[test]
fn unclear_triage_is_asked_and_not_guessed() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);

    desk.click("Paciente sin identificar").enter("need", "45 años fractura narnja");
    desk.shows("el triage nunca se adivina").hides("Enviar aquí");
}

#[test]
fn desk_records_a_death_and_undoes_it() {
    let world = World::start();
    let patient = world.add_patient('B', "José Ejemplo López");
    let mut desk = world.staff(Role::Desk, OWN);

    desk.enter("card", &patient.curp).click("Sus datos").click("Registrar o anular una defunción");
    desk.fill("checked", "1").click("Registrar la defunción").shows("Está registrada la defunción");
    desk.fill("mistake", "Era otra persona").click("Anular la defunción");
    desk.shows("Se anuló la defunción");
}

#[test]
fn unreadable_worklists_are_not_shown_as_empty() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    send_emergency(&mut desk);
    desk.open("/web/desk/").click("Paciente sin identificar");
    let counts = |desk: &User| desk.page.by_id("counts").expect("the sidebar").text();
    assert!(counts(&desk).contains("Por trasladar o en camino 1"), "{}", counts(&desk));

    desk.fail(Some("ListJustifications")).open("");
    desk.shows("no se pudo consultar: los pendientes de la mesa");
    assert!(counts(&desk).contains("Por trasladar o en camino ?"), "{}", counts(&desk));
    assert!(desk.page.all("title")[0].text().starts_with("Información incompleta"));

    desk.fail(None).open("").hides("no se pudo consultar");
}

#[test]
fn unreadable_referral_is_not_replaced_by_a_second_one() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);
    let id = send_emergency(&mut desk);
    desk.open("/web/desk/").click_in("list-recent", "").click("Cambiar de hospital");

    desk.fail(Some("GetReferral")).click("Sí, enviar");
    assert_eq!(desk.status, 503);
    assert_eq!(world.referral(&id)["offers"].as_array().map(Vec::len), Some(1));
}

#[test]
fn emergency_is_sent_while_the_patients_referrals_are_unreadable() {
    let world = World::start();
    let patient = world.add_patient('B', "José Ejemplo López");
    let mut desk = world.staff(Role::Desk, OWN);

    desk.fail(Some("ListReferrals")).enter("card", &patient.curp);
    desk.fail(None).enter("need", "cama rojo").shows("las referencias del paciente");
    desk.click_in("recommendation", "Enviar aquí").shows("Cama reservada");
}

#[test]
fn recommendation_names_an_intensive_care_bed_and_leads_by_the_times_shown() {
    let world = World::start();
    for (serial, latitude) in [(4, 17.0602), (5, 17.0877)] {
        let clues = format!("OCIMB90000{serial}");
        let bed = json!({ "area": "BED_AREA_INTENSIVE", "ageGroup": "AGE_GROUP_ADULT" });
        let facility = json!({
            "clues": clues, "institutionCode": "IMB", "displayName": format!("Muestra {serial}"),
            "level": "CARE_LEVEL_THIRD", "municipality": 20067, "timeZone": "America/Mexico_City",
            "position": { "latitude": latitude, "longitude": -96.70 },
            "capabilities": [{ "code": "catheterisation" }],
            "services": [{ "code": "uci", "kind": { "bed": bed }, "beds": 4, "confirmed": true }],
        });
        world.post("facilities:import", &json!({ "facilities": [facility] }));
        let beds = json!({ "free": 4 });
        let count = json!({ "name": format!("facilities/{clues}/services/uci"), "beds": beds });
        world.post("capacities:report", &json!({ "counts": [count] }));
    }

    let mut desk = world.staff(Role::Desk, OWN);
    desk.click("Paciente sin identificar").enter("need", "urgencias hombre 58 años rojo IAMCEST");
    desk.click("Sí, activar Código Infarto").reload_until("Muestra 5");
    desk.shows("Cama de cuidados intensivos").hides("otro tipo de paciente");
    desk.shows("Falta que un médico apruebe esta regla");

    let text = desk.text();
    let minutes_after = |label: &str| -> u32 {
        let (_, rest) = text.split_once(label).expect(label);
        rest.split_whitespace().next().and_then(|it| it.parse().ok()).expect(&text)
    };
    let best = minutes_after("Traslado") + minutes_after("Incluye");
    let (before, _) = text.split_once(" min aprox.").expect("the next option has a time");
    let next: u32 = before.rsplit(' ').next().and_then(|it| it.parse().ok()).expect(&text);
    assert_eq!(minutes_after("La siguiente opción tarda"), next - best, "{text}");
}
