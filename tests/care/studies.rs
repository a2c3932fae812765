//! A study and the consultation that needs it, from the search to the result.

use super::network::{
    DAY, FOREIGN, HOME, OWN, act, assert_rejected, cli, consent, facility, publish_key,
    publish_slots, read, received, revoke, start, sync, write,
};
use crate::fhir::http::{Caller, Response, items, text};
use crate::fhir::world::World;
use crate::support::wait::wait_until;
use api::names::last_segment;
use serde_json::{Value, json};

fn pairs(caller: &Caller, mut search: Value) -> Vec<Value> {
    search["consistency"] = json!({ "linearizable": true });
    items(&caller.post("/v1/studies:search", &search).ok()["options"]).to_vec()
}

/// Returns the pairs of a scan and a cardiology consultation.
fn new_pairs(caller: &Caller, person: &str, result: &str) -> Vec<Value> {
    let near = json!({ "latitude": 18.0, "longitude": -96.0 });
    let visit = json!({ "specialty": "SPECIALTY_CARDIOLOGY" });
    let need = json!({ "outpatient": visit, "near": near, "radiusMetres": 30_000 });
    let search = json!({
        "specialty": "SPECIALTY_CT", "visitNeed": need, "person": { "number": person },
        "resultDuration": result,
    });
    pairs(caller, search)
}

fn book(caller: &Caller, person: &str, pair: &Value, mut more: Value) -> Response {
    more["person"] = json!({ "number": person });
    more["studyPlace"] = pair["study"]["place"].clone();
    more["visitPlace"] = pair["visit"]["place"].clone();
    caller.post("/v1/studies:book", &more)
}

fn status(caller: &Caller, study: &Value) -> String {
    text(&read(caller, study).ok()["study"]["status"]).replace("STUDY_STATUS_", "")
}

#[tokio::test]
async fn order_reaches_the_performer_and_preparation_reaches_the_patient() {
    let world = start().await;
    let desk = world.staff("desk:1", HOME);
    let scanner = world.staff("facility:2", OWN);
    let (person, citizen) = world.citizen(1);

    let service = json!({ "name": format!("{}/services/ct", facility(OWN)) });
    let prepare = |caller: &Caller, text: &str| {
        act(caller, &service, "setPreparation", &json!({ "preparation": text }))
    };
    assert_rejected(&prepare(&world.staff("facility:3", FOREIGN), "Nada"), "NOT_YOUR_FACILITY");
    assert_rejected(&prepare(&scanner, &"a".repeat(601)), "600");
    prepare(&scanner, "Ayuno.\r\nSin metal.").ok();

    let pair = &new_pairs(&desk, &person, "86400s")[0];
    let order = json!({ "examination": "Tórax", "reason": "Nódulo" });
    let terms = |order: &Value| json!({ "resultDuration": "86400s", "order": order });
    assert_rejected(&book(&citizen, &person, pair, terms(&order)), "ROLE_MISSING");
    assert_rejected(&book(&desk, &person, pair, terms(&json!({}))), "order.examination");
    let study = book(&desk, &person, pair, terms(&order)).ok()["study"].clone();

    let seen_by = |caller: &Caller| read(caller, &study).ok()["study"].clone();
    assert_eq!(seen_by(&citizen)["preparation"], "Ayuno. Sin metal.");
    for caller in [&desk, &scanner, &citizen] {
        assert_eq!(seen_by(caller)["order"], order);
    }
    assert_eq!(seen_by(&world.operator)["order"], Value::Null);

    // A correction keeps the slots, and new slots keep the order.
    let corrected = json!({ "examination": "Abdomen", "reason": "Dolor" });
    desk.post("/v1/studies:book", &json!({ "replaces": study["name"], "order": corrected })).ok();
    assert_eq!(seen_by(&scanner)["booking"]["name"], study["booking"]["name"]);
    let later = pairs(&desk, json!({ "study": study["name"] })).pop().expect("another pair");
    book(&desk, &person, &later, json!({ "replaces": study["name"] })).ok();
    assert_eq!(seen_by(&scanner)["order"], corrected);
}

#[tokio::test]
async fn both_slots_are_booked_or_neither_and_a_broken_scanner_gets_a_new_pair() {
    let world = start().await;
    let desk = world.staff("desk:1", HOME);
    let (person, citizen) = world.citizen(1);
    let (other, neighbour) = world.citizen(2);
    let day = json!({ "resultDuration": "86400s" });
    let found = new_pairs(&citizen, &person, "86400s");
    assert!(found.iter().all(|it| it["study"]["facility"] == facility(OWN)), "{found:?}");
    assert!(found.iter().all(|it| text(&it["readyTime"]) <= text(&it["visit"]["startTime"])));
    let slow = json!({ "resultDuration": "864000s" });
    assert_rejected(&book(&citizen, &person, &found[0], slow), "STUDY_TOO_LATE");
    let swapped = json!({ "study": found[0]["visit"], "visit": found[0]["study"] });
    assert_eq!(book(&citizen, &person, &swapped, day.clone()).status, 400);
    let study = book(&citizen, &person, &found[0], day.clone()).ok()["study"].clone();
    assert_eq!(read(&neighbour, &study).status, 403);

    // The scan is taken, so the free consultation must stay free.
    let mut late = new_pairs(&desk, &other, "86400s").remove(0);
    let free = std::mem::replace(&mut late["study"], found[0]["study"].clone());
    assert_rejected(&book(&desk, &other, &late, day), "TAKEN");
    let again = &new_pairs(&desk, &other, "86400s")[0];
    assert_eq!(
        [&again["study"]["place"], &again["visit"]["place"]],
        [&free["place"], &late["visit"]["place"]]
    );

    let scan = &found[0]["study"];
    let window = json!({
        "service": scan["service"], "startTime": scan["startTime"], "endTime": scan["endTime"],
        "blocked": true,
    });
    world.staff("facility:2", OWN).post("/v1/slots:block", &json!({ "window": window })).ok();
    assert_eq!(status(&desk, &study), "SLOT_CLOSED");
    for booking in [&study["booking"], &study["visit"]] {
        assert_eq!(read(&citizen, booking).ok()["commitment"]["studyNeedsRebooking"], true);
    }
    // A desk changes a booking that it did not make only while it names the patient.
    let desk = desk.with("x-cupo-person", &person);
    let offered = pairs(&desk, json!({ "study": study["name"] })).remove(0);
    let moved = book(&desk, &person, &offered, json!({ "replaces": study["name"] })).ok();
    assert_eq!(status(&citizen, &study), "BOOKED");
    assert_eq!(moved["study"]["booking"]["slotStartTime"], free["startTime"]);
    assert_ne!(
        read(&citizen, &study["visit"]).ok()["commitment"]["status"],
        study["visit"]["status"]
    );

    act(&citizen, &study, "cancel", &json!({})).ok();
    let visit = read(&citizen, &moved["study"]["visit"]).ok();
    assert_eq!(visit["commitment"]["status"], "COMMITMENT_STATUS_BOOKED");
    assert_eq!(status(&citizen, &study), "CANCELLED");
}

#[tokio::test]
async fn completed_study_gets_a_new_consultation_and_its_result_follows_it() {
    let world = start().await;
    let desk = world.staff("desk:1", HOME);
    let (person, citizen) = world.citizen(1);
    let search = "study find --study ct --specialty cardiology --near 18,-96 --result-within 4d";
    let found = cli(&world, &format!("{search} --person {person} --author desk:1")).json();
    let [scan, visit] = ["study_place", "visit_place"].map(|key| text(&found[0][key]));
    let terms = format!("--person {person} --result-within 4d --author desk:1");
    let study = cli(&world, &format!("study book {scan} {visit} {terms}")).json();
    let run = |line: String| cli(&world, &format!("{line} --author operator:1")).expect_success();
    for step in ["arrive", "fulfil"] {
        run(format!("booking {step} {}", text(&study["booking"])));
    }
    assert_eq!(status(&citizen, &study), "RESULT_OWED");

    run(format!("booking cancel {}", text(&study["visit"])));
    assert_eq!(status(&citizen, &study), "VISIT_MISSING");
    let replaces = json!({ "replaces": study["name"] });
    let early = json!({ "visit": new_pairs(&citizen, &person, "1s")[0]["visit"] });
    assert_rejected(&book(&citizen, &person, &early, replaces.clone()), "STUDY_TOO_LATE");
    let offered = pairs(&citizen, json!({ "study": study["name"] })).remove(0);
    let name = text(&study["name"]);
    let slot = text(&offered["visit"]["place"]);
    run(format!("study book {slot} --replaces {name}"));
    assert_eq!(status(&citizen, &study), "RESULT_OWED");

    publish_key(&world, HOME);
    write(&world, &format!("{OWN}/study-{}.txt", last_segment(name)), "Informe de muestra");
    sync(&world, OWN).expect_success();
    assert_eq!(status(&citizen, &study), "RESULT_READY");
    let current = read(&citizen, &study).ok()["study"].clone();
    let elsewhere = add_cardiology(&world, OWN);
    run(format!("booking transfer {} {elsewhere}", text(&current["visit"]["name"])));
    assert_eq!(status(&citizen, &study), "RESULT_OWED");
    assert_eq!(read(&desk, &json!({ "name": current["result"] })).status, 403);
    publish_key(&world, OWN);
    (0..2).for_each(|_| drop(sync(&world, OWN).expect_success()));
    assert_eq!(received(&world, OWN), ["Informe de muestra"]);
}

/// Gives a facility one slot for cardiology in 20 days, and returns it.
fn add_cardiology(world: &World, clues: &str) -> String {
    let add = format!("facility add {clues} cardiology --specialty cardiology --author operator:1");
    cli(world, &add).expect_success();
    publish_slots(world, clues, "cardiology", [20 * DAY, DAY, 1]);
    let path = format!("/v1/{}/services/cardiology/slots", facility(clues));
    let slots = world.operator.get(&format!("{path}?consistency.linearizable=true")).ok();
    text(&slots["slots"][0]["name"]).to_owned()
}

#[tokio::test]
async fn overdue_result_is_listed_and_crosses_institutions_only_with_consent() {
    let world = start().await;
    let desk = world.staff("desk:1", HOME);
    let (person, citizen) = world.citizen(1);
    consent(&citizen, &person, &["AVAILABILITY", "BOOKING"]);
    let found = new_pairs(&desk, &person, "1s");
    let pair = found.iter().find(|it| it["study"]["facility"] == facility(FOREIGN));
    let terms = json!({ "resultDuration": "1s" });
    let study = book(&desk, &person, pair.expect("it is offered"), terms).ok()["study"].clone();
    let scan = last_segment(text(&study["booking"]["name"]));
    for step in ["arrive", "fulfil"] {
        cli(&world, &format!("booking {step} {scan} --author facility:3")).expect_success();
    }
    assert_rejected(&act(&desk, &study, "cancel", &json!({})), "STUDY_COMPLETED");
    let overdue = json!({ "statuses": ["STUDY_STATUS_RESULT_OVERDUE"] });
    for staff in [&desk, &world.staff("facility:3", FOREIGN)] {
        let listed = || staff.post("/v1/studies:list", &overdue).ok();
        wait_until("it is overdue", async || listed()["studies"][0]["name"] == study["name"]).await;
    }

    publish_key(&world, HOME);
    let number = last_segment(text(&study["name"]));
    write(&world, &format!("{FOREIGN}/study-{number}.txt"), "Informe de muestra");
    sync(&world, FOREIGN).expect_success();
    assert_eq!(status(&desk, &study), "RESULT_OVERDUE", "a consent to book does not cover results");
    let given = consent(&citizen, &person, &["REFERRAL_DOCUMENTS"]);
    sync(&world, FOREIGN).expect_success();
    assert_eq!(status(&desk, &study), "RESULT_READY");
    sync(&world, HOME).expect_success();
    assert_eq!(received(&world, HOME), ["Informe de muestra"]);
    assert_eq!(status(&citizen, &study), "RESULT_RECEIVED");
    revoke(&citizen, &given);
    let request = json!({ "name": read(&desk, &study).ok()["study"]["result"] });
    assert_eq!(act(&desk, &request, "fetch", &json!({})).status / 100, 4);
}

#[tokio::test]
async fn late_result_is_announced_and_listed_as_stranded() {
    let world = start().await;
    let (person, citizen) = world.citizen(1);
    let early = new_pairs(&citizen, &person, "1s").remove(0);
    let pair = new_pairs(&citizen, &person, "345600s").remove(0);
    let terms = json!({ "resultDuration": "345600s" });
    let study = book(&citizen, &person, &pair, terms).ok()["study"].clone();
    assert_eq!(study["visit"]["studyEarliestStartTime"], pair["readyTime"]);
    let run = |line: String| cli(&world, &format!("{line} --author operator:1"));
    let visit = text(&study["visit"]["name"]);
    let moved = run(format!("booking transfer {visit} {}", text(&early["visit"]["place"])));
    assert!(moved.err.contains("cupo study find --replaces"), "{moved:?}");
    for clues in [HOME, OWN] {
        assert_eq!(run(format!("booking stranded {clues}")).json()[0]["study"], study["name"]);
    }
    let search = format!("study find --replaces {}", text(&study["name"]));
    let found = run(format!("{search} --specialty cardiology --near 18,-96")).json();
    assert_eq!(found[0]["visit_place"], pair["visit"]["place"]);
}

/// Completes a study at [`OWN`] for a consultation at [`HOME`], and returns it.
fn completed_study(world: &World) -> Value {
    let (person, citizen) = world.citizen(1);
    let pair = new_pairs(&citizen, &person, "86400s").remove(0);
    let terms = json!({ "resultDuration": "86400s" });
    let study = book(&citizen, &person, &pair, terms).ok()["study"].clone();
    for step in ["arrive", "fulfil"] {
        let scan = text(&study["booking"]["name"]);
        cli(world, &format!("booking {step} {scan} --author operator:1")).expect_success();
    }
    publish_key(world, HOME);
    read(&citizen, &study).ok()["study"].clone()
}

#[tokio::test]
async fn corrected_file_reaches_the_reader_as_a_correction() {
    let world = start().await;
    let study = completed_study(&world);
    let desk = world.staff("desk:1", HOME);
    let name = text(&study["result"]);
    let request = json!({ "name": name });
    let file = format!("{OWN}/study-{}.txt", last_segment(text(&study["name"])));
    let round = |contents| {
        write(&world, &file, contents);
        sync(&world, OWN).err + &sync(&world, HOME).err
    };
    let saved = |suffix| {
        let file = format!("{HOME}/received/request-{}{suffix}", last_segment(name));
        std::fs::read_to_string(world.cluster.directory().join(file)).unwrap_or_default()
    };
    round("Primera");
    assert!(!round("Primera").contains(name), "saving the same text again is no correction");
    act(&desk, &request, "close", &json!({})).ok();
    assert!(round("Segunda").contains("correction 1 saved"));
    assert_eq!(
        [".txt", ".txt.superseded", "-correction-1.txt"].map(saved),
        ["", "Primera", "Segunda"]
    );
    assert_eq!(read(&desk, &study).ok()["study"]["resultCorrection"], 1);

    // The folder must not overrule an answer that staff gave by hand.
    write(&world, "third.txt", "Tercera");
    let sent = cli(&world, &format!("document send {name} third.txt --author facility:1"));
    assert_eq!(sent.json()["correction"], 2);
    assert_rejected(&act(&desk, &request, "close", &json!({})), "CORRECTION_NOT_FETCHED");
    round("Segunda");
    assert_eq!(saved("-correction-2.txt"), "Tercera");
    act(&world.staff("facility:2", OWN), &request, "decline", &json!({})).ok();
    assert!(round("Segunda").contains("was not sent"));
    assert_eq!(saved("-correction-2.txt.superseded"), "Tercera");
    assert_eq!(read(&desk, &request).ok()["request"]["retracted"], true);
    // Only a file that is saved after the retraction replaces it.
    std::fs::write(world.cluster.directory().join(&file), "Cuarta").expect("the file is writable");
    for clues in [OWN, HOME] {
        sync(&world, clues).expect_success();
    }
    assert_eq!(saved("-correction-3.txt"), "Cuarta");

    write(&world, &file.replace(".txt", ".csv"), "Quinta");
    assert!(round("Cuarta").contains("keep only the right file"));
}

#[tokio::test]
async fn worklist_names_the_patient_only_to_its_facilities() {
    let world = start().await;
    let study = completed_study(&world);
    let (person, citizen) = world.citizen(1);
    consent(&citizen, &person, &["AVAILABILITY", "BOOKING"]);
    write(&world, "details", "full_name = Ana Ejemplo\nphone = 5500001234\n");
    let set = format!("person details set --person {person} --from details --author operator:1");
    cli(&world, &set).expect_success();
    let body = json!({ "names": [study["name"], study["result"]] });
    for (clues, count) in [(HOME, 2), (OWN, 2), (FOREIGN, 0)] {
        let found =
            world.staff("facility:2", clues).post("/v1/patients:get", &body).ok().to_string();
        assert_eq!(found.matches("Ana Ejemplo").count(), count, "{clues}");
        assert!(!found.contains("5500001234"));
    }
}
