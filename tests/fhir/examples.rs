//! Compares responses with the examples that HL7, IHE and SMART publish.

use super::http::{items, reference, text};
use super::publishing::lines;
use super::world::{CLINIC, NORTHERN_CLINIC, SLOTS, World, proposals, sample_patient};
use serde_json::Value;
use std::path::Path;

fn example(name: &str) -> Value {
    let folder =
        std::env::var_os("TEST_SHARED_DATA").expect("TEST_SHARED_DATA is set to the data folder");
    let file = std::fs::read_to_string(Path::new(&folder).join("exchange").join(name))
        .expect("the example exists");
    let first =
        if name.ends_with(".ndjson") { file.lines().next().unwrap_or_default() } else { &file };
    serde_json::from_str(first).expect("the example is JSON")
}

/// Asserts that `ours` has every field of `example`, with the same JSON type.
#[track_caller]
fn assert_has_fields(ours: &Value, example: &Value, except: &[&str]) {
    let fields = example.as_object().expect("the example is an object").iter();
    for (key, value) in fields.filter(|(key, _)| !except.contains(&key.as_str())) {
        assert_eq!(
            std::mem::discriminant(&ours[key]),
            std::mem::discriminant(value),
            "{key} in {ours}"
        );
    }
}

#[tokio::test]
#[ignore = "suite: published-data"]
async fn responses_have_the_shape_and_meaning_of_the_examples() {
    let world = World::start().await;
    let desk = world.staff("desk:1", CLINIC);
    let answer = example("ihe-find-answer.json");
    let optional = ["meta", "text", "appointmentType", "created"];
    let found = desk
        .get(&format!("Appointment/$find?specialty=urology&location-reference={CLINIC}&_count=3"));
    assert_eq!((&found.ok()["type"], found.matches().len()), (&answer["type"], 3));
    for (ours, entry) in found.matches().iter().zip(items(&answer["entry"])) {
        assert_eq!(ours["status"], entry["resource"]["status"]);
        assert_has_fields(ours, &entry["resource"], &optional);
    }
    let free = proposals(&desk, CLINIC, "urology");
    assert_eq!(free.len(), SLOTS, "a proposal holds nothing");

    let booked = example("ihe-appointment-booked.json");
    let ours = desk
        .operation(
            "book",
            &[
                ("appointment-reference", reference(&free[0])),
                ("patient-resource", sample_patient(1)),
            ],
        )
        .only();
    assert_eq!(ours["status"], booked["status"]);
    assert_has_fields(&ours, &booked, &optional);
    desk.operation("book", &[("appointment-resource", booked)])
        .assert_error(404, "no such Appointment");
    assert_eq!(
        desk.get(text(&ours["slot"][0]["reference"])).ok()["status"],
        example("fhir-slot-busy.json")["status"]
    );
    assert_eq!(proposals(&desk, CLINIC, "urology"), free[1..], "a busy slot is not offered");

    let manifest = desk.get("$bulk-publish").ok();
    let published = example("ssl-manifest.json");
    assert_has_fields(&manifest, &published, &[]);
    for (ours, file) in items(&manifest["output"]).iter().zip(items(&published["output"])).take(3) {
        assert_eq!(ours["type"], file["type"]);
        assert_has_fields(ours, file, &[]);
    }
    world.publish_agenda(NORTHERN_CLINIC, "dentistry", 1, 100);
    let slots = lines(&desk.get(&format!("bulk/Slot-{NORTHERN_CLINIC}.ndjson")));
    let window = example("ssl-slots.ndjson");
    assert_eq!(slots.len(), 1, "a window for 100 patients is one line");
    assert_has_fields(&slots[0], &window, &[]);
    for (index, extension) in items(&window["extension"]).iter().enumerate() {
        assert_eq!(slots[0]["extension"][index]["url"], extension["url"]);
    }
    assert_eq!(slots[0]["extension"][2], window["extension"][2]);
}
