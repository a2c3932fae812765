//! Prescription lines, from the counter that lacks the medicine to the one that hands it over.

use super::network::{
    CLAVES, FOREIGN, HOME, OWN, act, assert_rejected, browser, cli, consent, facility,
    permit_prescriptions_from, read, revoke, start, ward_page, write,
};
use crate::fhir::http::{Caller, Response, items, text};
use crate::fhir::world::World;
use crate::support::secrets::SecretScanner;
use crate::support::wait::wait_until;
use api::v1;
use api::v1::medicine_service_client::MedicineServiceClient;
use serde_json::{Value, json};
use std::path::Path;

fn report(pharmacy: &Caller, packs: u32) -> Value {
    pharmacy
        .post("/v1/stock:report", &json!({ "counts": [{ "clave": CLAVES[0], "packs": packs }] }))
        .ok()
}

fn entry(person: &str, packs: u32) -> Value {
    json!({ "person": { "number": person }, "folio": "A-1", "clave": CLAVES[0], "packs": packs })
}

fn enter(counter: &Caller, person: &str, packs: u32) -> Value {
    let mut entry = entry(person, packs);
    entry["folio"] = person[24..].into();
    counter.post("/v1/lines:enter", &entry).ok()["line"].clone()
}

fn reserve(caller: &Caller, line: &Value, clues: &str) -> Response {
    act(caller, line, "reserve", &json!({ "pharmacies": [facility(clues)] }))
}

/// Returns each pharmacy that a search finds, with its denial.
fn search(caller: &Caller, line: &Value) -> Vec<String> {
    let body = json!({ "line": line["name"], "consistency": { "linearizable": true } });
    let found = caller.post("/v1/pharmacies:search", &body).ok();
    let describe = |it: &Value| {
        let denial = it["denial"].as_str().unwrap_or_default().replace("ERROR_REASON_", "");
        format!("{} {denial}", &text(&it["pharmacy"]["name"])[11..]).replace(" UNSPECIFIED", " ")
    };
    items(&found["pharmacies"]).iter().map(|it| describe(it).trim().to_owned()).collect()
}

fn status(caller: &Caller, line: &Value) -> String {
    text(&read(caller, line).ok()["line"]["status"]).replace("LINE_STATUS_", "")
}

fn counters(world: &World) -> [Caller; 3] {
    [("facility:1", HOME), ("facility:2", OWN), ("facility:3", FOREIGN)]
        .map(|(login, clues)| world.staff(login, clues))
}

#[tokio::test]
async fn line_is_collected_in_parts_and_never_beyond_its_quantity() {
    let world = start().await;
    let [home, own, foreign] = counters(&world);
    let (person, citizen) = world.citizen(1);
    let (helper, _) = world.citizen(2);
    let (stranger, neighbour) = world.citizen(3);
    report(&own, 2);
    let line = enter(&home, &person, 3);
    let reserved = reserve(&citizen, &line, OWN).ok()["line"].clone();
    assert_eq!((&reserved["reservation"]["packs"], &reserved["owedPacks"]), (&json!(2), &json!(3)));
    let code = text(&reserved["pickupCode"]);
    assert!(!read(&own, &line).text.contains(&format!("\"{code}\"")), "the pharmacy must ask");
    for outsider in [&foreign, &neighbour, &world.operator] {
        assert_eq!(read(outsider, &line).status, 403);
    }
    assert_eq!(world.operator.get(&format!("/v1/{}/stock", facility(OWN))).status, 403);

    let dispense = |by: &Caller, packs: u32, code: &str| {
        act(by, &line, "dispense", &json!({ "packs": packs, "pickupCode": code }))
    };
    let counted = prost_types::Timestamp::from(std::time::SystemTime::now()).to_string();
    let wrong = if code == "000000" { "000001" } else { "000000" };
    assert_rejected(&dispense(&own, 1, wrong), "PICKUP_CODE_WRONG");
    assert_rejected(&dispense(&home, 1, code), "NOT_RESERVED");
    assert_rejected(&dispense(&own, 3, code), "TOO_MANY_PACKS");
    let first = dispense(&own, 2, code).ok()["line"]["supplies"][0]["number"].clone();
    let undone = act(&own, &line, "undoDispense", &json!({ "number": first })).ok();
    assert_eq!(undone["line"]["owedPacks"], 3);
    assert_eq!(dispense(&own, 2, code).ok()["line"]["owedPacks"], 1);
    assert_eq!(status(&citizen, &line), "WAITING");

    // A count that predates the handover must not offer its two packs again.
    let counts = json!([{ "clave": CLAVES[0], "packs": 2 }]);
    let late =
        own.post("/v1/stock:report", &json!({ "counts": counts, "countTime": counted })).ok();
    assert_eq!(late["unaccounted"][0]["packs"], 2);
    assert_eq!(search(&citizen, &line), [""; 0]);
    report(&home, 5);
    wait_until("new stock is reserved", async || status(&citizen, &line) == "RESERVED").await;
    let collect = |collector: &str| {
        act(&home, &line, "dispense", &json!({ "packs": 1, "collector": { "number": collector } }))
    };
    assert_eq!(collect(&stranger).status, 403);
    let represent = format!("person represent --number {person} --by {helper} --as guardian");
    cli(&world, &format!("{represent} --author operator:1")).expect_success();
    assert_eq!(collect(&helper).ok()["line"]["status"], "LINE_STATUS_SUPPLIED");
    assert_rejected(&reserve(&citizen, &line, HOME), "LINE_CLOSED");
    assert_medicine_is_not_recorded(&world, &person);
}

/// Asserts that the journal has the person's handovers, and that neither it nor a log names the
/// medicine.
fn assert_medicine_is_not_recorded(world: &World, person: &str) {
    let secrets = [CLAVES[0].to_owned(), CLAVES[0].replace('.', ""), "Muestrina".to_owned()];
    let scanner = SecretScanner::for_strings("a medicine", &secrets);
    let events = cli(world, "audit tail --from 1 --author auditor:1").expect_success();
    assert!(events.contains(person) && events.contains("dispensed"), "{events}");
    assert_eq!(scanner.find(events.as_bytes()), None, "{events}");
    for node in &world.cluster.nodes {
        assert_eq!(scanner.find(node.read_log().as_bytes()), None);
    }
}

#[tokio::test]
async fn another_institution_supplies_only_from_its_date_and_with_consent() {
    let world = start().await;
    let [home, own, foreign] = counters(&world);
    let (person, citizen) = world.citizen(1);
    permit_prescriptions_from(&world, 2200);
    report(&own, 9);
    report(&foreign, 9);
    let line = enter(&home, &person, 2);
    assert_eq!(search(&home, &line), [OWN.to_owned(), format!("{FOREIGN} NOT_YET_LAWFUL")]);
    let early = consent(&citizen, &person, &["PRESCRIPTION"]);
    assert_rejected(&reserve(&home, &line, FOREIGN), "NOT_YET_LAWFUL");
    revoke(&citizen, &early);

    permit_prescriptions_from(&world, 2020);
    assert_rejected(&reserve(&home, &line, FOREIGN), "NEEDS_PERMISSION");
    let given = consent(&citizen, &person, &["PRESCRIPTION"]);
    assert_eq!(
        search(&home, &line),
        [OWN, FOREIGN],
        "the own institution is first, though farther"
    );
    let code = reserve(&home, &line, FOREIGN).ok()["line"]["pickupCode"].clone();
    assert_eq!(status(&foreign, &line), "RESERVED");

    revoke(&citizen, &given);
    assert_eq!(status(&citizen, &line), "WAITING");
    assert_eq!(
        act(&foreign, &line, "dispense", &json!({ "packs": 1, "pickupCode": code })).status,
        403
    );
}

#[tokio::test]
async fn pharmacy_can_undo_its_handover_after_a_revocation() {
    let world = start().await;
    let [home, _, foreign] = counters(&world);
    let (person, citizen) = world.citizen(1);
    permit_prescriptions_from(&world, 2020);
    report(&foreign, 9);
    let line = enter(&home, &person, 2);
    let given = consent(&citizen, &person, &["PRESCRIPTION"]);
    let code = reserve(&home, &line, FOREIGN).ok()["line"]["pickupCode"].clone();
    act(&foreign, &line, "dispense", &json!({ "packs": 1, "pickupCode": code })).ok();

    revoke(&citizen, &given);
    let number = read(&foreign, &line).ok()["line"]["supplies"][0]["number"].clone();
    let undone = act(&foreign, &line, "undoDispense", &json!({ "number": number })).ok();
    assert_eq!(undone["line"]["owedPacks"], 2);
    assert_eq!(read(&foreign, &line).status, 403);
}

#[tokio::test]
async fn streamed_stock_goes_to_the_oldest_lines_and_small_shortages_are_hidden() {
    let world = start().await;
    let home = world.staff("facility:1", HOME);
    let lines: Vec<Value> =
        (1..=6).map(|number| enter(&home, &world.citizen(number).0, 2)).collect();
    let shortages = || world.anonymous().get("/v1/shortages?consistency.linearizable=true").ok();
    let shortage = &shortages()["shortages"][0];
    assert_eq!([&shortage["state"], &shortage["lines"], &shortage["packs"]], [20, 6, 12]);

    let reports = [(2, 4), (1, 50)].map(|(sequence, packs)| v1::ReportStockRequest {
        facility: facility(OWN),
        counts: vec![v1::StockCount { clave: CLAVES[0].to_owned(), packs }],
        sequence,
        author: Some(v1::Author { principal: 2, role: v1::Role::Facility.into() }),
        request_id: uuid::Uuid::now_v7().to_string(),
        ..Default::default()
    });
    let address = format!("http://{}", world.operator.address);
    let mut client = MedicineServiceClient::connect(address).await.expect("the node listens");
    let stream = client.stream_stock(tokio_stream::iter(reports)).await;
    let mut responses = stream.expect("the stream opens").into_inner();
    for newest in [None, Some(2)] {
        let response = responses.message().await.expect("it is accepted").expect("a response");
        assert_eq!(response.newest_sequence, newest, "the late report is ignored");
    }
    let reserved = || lines.iter().map(|it| status(&home, it) == "RESERVED").collect::<Vec<_>>();
    assert_eq!(reserved(), [true, true, false, false, false, false]);
    assert_eq!(items(&shortages()["shortages"]), [] as [Value; 0], "four lines are suppressed");
    assert_rejected(&reserve(&home, &lines[5], OWN), "NO_STOCK");
    act(&home, &lines[0], "cancel", &json!({})).ok();
    wait_until("the packs pass on", async || {
        reserved() == [false, true, true, false, false, false]
    })
    .await;
}

#[tokio::test]
async fn merging_two_records_leaves_one_line_per_prescription() {
    let world = start().await;
    let [home, own, _] = counters(&world);
    let (person, _) = world.citizen(1);
    let (duplicate, _) = world.citizen(2);
    let enter = |person: &str| home.post("/v1/lines:enter", &entry(person, 2));
    let [older, begun] = [&person, &duplicate].map(|it| enter(it).ok()["line"].clone());
    report(&own, 4);
    let collector = json!({ "packs": 1, "collector": { "number": duplicate } });
    act(&own, &begun, "dispense", &collector).ok();

    let merge = format!("person merge --number {duplicate} --into {person} --author operator:1");
    cli(&world, &merge).expect_success();
    assert_eq!([status(&home, &older), status(&home, &begun)], ["CANCELLED", "RESERVED"]);
    assert_rejected(&enter(&person), "LINE_EXISTS");
}

#[tokio::test]
async fn bad_lines_and_tables_are_rejected_and_change_nothing() {
    let world = start().await;
    let home = world.staff("facility:1", HOME);
    let (person, citizen) = world.citizen(1);
    for (field, value, expected) in [
        ("clave", json!(CLAVES[2]), "article 226"),
        ("clave", json!("999.000.0000.00"), "UNKNOWN_MEDICINE"),
        ("clave", json!("104"), "twelve digits"),
        ("packs", json!(0), "packs"),
        ("packs", json!(100), "99"),
        ("folio", json!(" "), "folio"),
        ("folio", json!("9".repeat(33)), "32"),
        ("lastDate", json!("2020-01-01"), "90 days"),
        ("facility", json!(facility(OWN)), "PERMISSION_DENIED"),
    ] {
        let mut body = entry(&person, 1);
        body[field] = value;
        assert_rejected(&home.post("/v1/lines:enter", &body), expected);
    }
    assert_eq!(citizen.post("/v1/lines:enter", &entry(&person, 1)).status, 403);
    let lines =
        || citizen.post("/v1/lines:list", &json!({ "consistency": { "linearizable": true } })).ok();
    assert_eq!(items(&lines()["lines"]).len(), 0);
    home.post("/v1/lines:enter", &entry(&person, 1)).ok();
    assert_rejected(&home.post("/v1/lines:enter", &entry(&person, 2)), "LINE_EXISTS");

    let table = |file: &Path| {
        cli(
            &world,
            &format!("medicine report {} --facility {OWN} --author facility:2", file.display()),
        )
    };
    let output =
        table(&write(&world, "bad.csv", &format!("clave,packs\n{},5\n104,-1\n", CLAVES[0])));
    assert!(output.code != Some(0) && output.err.contains("line 3"), "{output:?}");
    assert_eq!(lines()["lines"][0]["status"], "LINE_STATUS_WAITING");
    let lots = format!("Clave;Existencia\n{0};5\n{0};2\n999.000.0000.00;1\n", CLAVES[0]);
    let output = table(&write(&world, "good.csv", &lots));
    assert!(output.code == Some(0) && output.err.contains("999.000.0000.00"), "{output:?}");
    let stock = cli(&world, &format!("medicine stock --facility {OWN} --author facility:2")).json();
    assert_eq!([&stock[0]["packs"], &stock[0]["reserved_packs"]], [7, 1]);
}

#[tokio::test]
async fn closed_pharmacy_says_so_and_its_patient_gets_a_call() {
    let world = start().await;
    let [home, own, _] = counters(&world);
    report(&own, 2);
    reserve(&home, &enter(&home, &world.citizen(1).0, 2), OWN).ok();
    let calls = ward_page(&home, "calls");
    assert!(
        calls.contains("Unidad de muestra 12, hasta") && !calls.contains("Muestrina"),
        "{calls}"
    );

    for (reason, is_closed) in [("SATURATION", false), ("BUILDING", true)] {
        let body = json!({ "reason": format!("SUSPENSION_REASON_{reason}"), "duration": "3600s" });
        own.post(&format!("/v1/{}:suspend", facility(OWN)), &body).ok();
        for page in ["medicines", "stock"] {
            assert_eq!(ward_page(&own, page).contains("su farmacia están cerrados"), is_closed);
        }
    }

    let calls = ward_page(&home, "calls");
    assert!(calls.contains("que no vaya por su medicamento"), "{calls}");
    let form = ["request", "name", "kind", "sequence", "reached"].map(|field| {
        let (_, rest) = calls.rsplit_once(&format!(r#"name="{field}" value=""#)).expect(field);
        format!("{field}={}", rest.split_once('"').expect("a closing quote").0)
    });
    let content_type = "application/x-www-form-urlencoded";
    browser(&home).send("POST", "/web/ward/calls", content_type, &form.join("&"));
    assert!(ward_page(&home, "calls").contains("No hay nadie por llamar"));
}
