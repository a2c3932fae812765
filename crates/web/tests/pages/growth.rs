//! A facility's and a citizen's pages read as many records in a country ten times as large.

use crate::support::{OWN, User, World};
use ledger::model::Role;
use serde_json::json;
use std::ops::Range;

/// The referrals that each other hospital has sent.
const REFERRALS_PER_HOSPITAL: u32 = 3;

const WARD_PAGES: [&str; 13] = [
    "",
    "patients",
    "referrals",
    "inbox",
    "day",
    "day?view=list",
    "week",
    "calls",
    "duplicates",
    "hospital",
    "medicines",
    "studies",
    "report",
];

/// Registers a person, and returns their ID. `number` makes their CURP unique.
fn register_person(world: &World, number: u32) -> String {
    let curp = (0..10)
        .map(|check| format!("XEXA70{:02}{:02}HDFBBB0{check}", number % 12 + 1, number / 12 + 1))
        .find(|curp| identity::Curp::parse(curp).is_ok())
        .expect("one check digit is valid");
    let registered = world.post("people", &json!({ "person": { "curp": curp } }));
    registered["number"].as_str().expect("an ID").to_owned()
}

fn refer(world: &World, origin: &str, person: &str) {
    let need = json!({ "outpatient": { "specialty": "SPECIALTY_CARDIOLOGY" } });
    let origin = format!("facilities/{origin}");
    world.post("referrals", &json!({ "origin": origin, "person": person, "need": need }));
}

/// Adds hospitals in another state, each with referrals.
fn add_hospitals(world: &World, numbers: Range<u32>) {
    for number in numbers {
        let clues = format!("SRIMB8{number:05}");
        world.add_hospital(&clues, "Hospital Lejano de Muestra", 29.0);

        for index in 0..REFERRALS_PER_HOSPITAL {
            refer(world, &clues, &register_person(world, number * REFERRALS_PER_HOSPITAL + index));
        }
    }
}

/// Returns the records that each page and call reads.
fn count_visits(world: &World, [desk, ward, citizen]: &mut [User; 3]) -> Vec<(String, u64)> {
    let mut counts = Vec::new();
    let mut open = |user: &mut User, url: String| {
        let visits = world.count_visits(|| assert_eq!(user.open(&url).status, 200, "{url}"));
        counts.push((url, visits));
    };
    open(desk, "/web/desk/".to_owned());
    open(citizen, "/web/citizen/".to_owned());
    for page in WARD_PAGES {
        open(ward, format!("/web/ward/{page}"));
    }

    let search = || {
        ward.open("/web/ward/find").enter("query", "Mario Muestra").shows("Mario Muestra Ejemplo");
    };
    counts.push(("search".to_owned(), world.count_visits(search)));

    for path in [
        format!("referrals?origin=facilities/{OWN}"),
        format!("referrals?origin=facilities/{OWN}&stage=REFERRAL_STAGE_REQUESTED"),
        format!("facilities/{OWN}/capacities"),
        format!("facilities/{OWN}/bookings?outgoingAlerts=true"),
    ] {
        let visits = world.count_visits(|| drop(world.call(Role::Desk, &path, None)));
        counts.push((path, visits));
    }
    counts
}

#[test]
#[ignore = "suite: stress"]
fn pages_read_no_more_records_in_a_larger_country() {
    let world = World::start();
    let patient = world.add_patient('B', "Mario Muestra Ejemplo");
    refer(&world, OWN, &patient.number);
    let mut users =
        [world.staff(Role::Desk, OWN), world.staff(Role::Facility, OWN), world.citizen(&patient)];
    crate::desk::send_emergency(&mut users[0]);

    let small = count_visits(&world, &mut users);
    add_hospitals(&world, 0..27);
    let large = count_visits(&world, &mut users);

    assert!(small.iter().all(|(_, visits)| *visits > 0), "{small:?}");
    // A scan of the new hospitals alone would read 27 more records.
    let grown: Vec<_> =
        small.iter().zip(&large).filter(|(small, large)| large.1 > small.1 + 20).collect();
    assert!(grown.is_empty(), "{grown:#?}");
}
