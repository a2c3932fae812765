//! A referral's corrections through the CLI, and on its pages.

use super::network::{cli, ward_page};
use crate::fhir::http::{items, text};
use crate::fhir::world::{BURNS_HOSPITAL, CLINIC, World, now, time_text};
use serde_json::{Value, json};
use std::time::Duration;

/// Returns an emergency referral of `desk:7` that has a bed.
fn refer(world: &World) -> Value {
    cli(
        world,
        &format!("ward report {BURNS_HOSPITAL} burns --free 5 --occupied 5 --author operator:1"),
    )
    .expect_success();
    let request = json!({
        "origin": format!("facilities/{CLINIC}"), "person": world.citizen(1).0,
        "need": { "bed": { "area": "BED_AREA_BURNS" } }, "triage": "TRIAGE_RED",
    });
    world.staff("desk:7", CLINIC).post("/v1/referrals", &request).ok()
}

#[tokio::test]
async fn summary_asks_about_a_pathway_until_it_is_set() {
    let world = World::start().await;
    let referral = refer(&world);
    let run = |line: &str| {
        let output = cli(&world, &format!("{line} --author desk:7"));
        assert_eq!(output.code, Some(0), "{output:?}");
        output.err
    };
    let summarise = |case| run(&format!("person details summary {} --reason EVC", text(case)));

    let command = "referral set-pathway 0 stroke";
    for case in [&referral["name"], &referral["commitment"]] {
        let notices = summarise(case);
        assert!(notices.contains(command), "{notices}");
    }

    run(command);
    assert_eq!(summarise(&referral["name"]), "");
}

#[tokio::test]
async fn late_arrival_keeps_the_time_that_staff_give() {
    let world = World::start().await;
    let desk = world.staff("desk:7", CLINIC);
    let referral = refer(&world);
    let booking = text(&referral["commitment"]);
    // An arrival can neither precede its booking nor be in the future.
    let time = time_text(now() + 1);
    tokio::time::sleep(Duration::from_secs(1)).await;

    cli(&world, &format!("booking arrive {booking} --at {time} --author operator:1"))
        .expect_success();

    assert_eq!(desk.get(&format!("/v1/{booking}")).ok()["commitment"]["arriveTime"], time);
    let history = desk.get(&format!("/v1/{}/history", text(&referral["name"]))).ok();
    let is_shown = |event: &Value| event["referral"]["arriveTime"] == time;
    assert!(items(&history["events"]).iter().any(is_shown), "{history}");
    let slip = ward_page(&world.staff("facility:3", BURNS_HOSPITAL), "booking?id=0");
    assert!(slip.contains("Hora de llegada"), "{slip}");
}

#[tokio::test]
async fn wards_page_shows_a_correction_and_its_alert() {
    let world = World::start().await;
    let ward = world.staff("facility:3", BURNS_HOSPITAL);
    refer(&world);
    let shown = || {
        let page = ward_page(&ward, "referral?id=0");
        ["Solicitud corregida", "destino no tiene, o dejó de declarar, una"]
            .map(|words| page.contains(words))
    };
    assert_eq!(shown(), [false; 2]);

    cli(&world, "referral set-pathway 0 stroke --author desk:7").expect_success();

    // The page omits a history that is not indexed yet, but this call waits for it.
    ward.get("/v1/referrals/0/history").ok();
    assert_eq!(shown(), [true; 2]);
}
