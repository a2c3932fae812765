//! Ended appointments, `_id`, `_lastUpdated`, `_sort` and `_include`.

use super::http::{Caller, items, text, url_of};
use super::visits::book;
use super::world::{OTHER_CLINIC, World, now, time_text};
use crate::support::tokens::claims;
use serde_json::{Value, json};

const CLINIC: &str = "OCIMB900063";

fn included(caller: &Caller, search: &str) -> Vec<String> {
    let bundle = caller.get(search).ok();
    let entries = items(&bundle["entry"]).iter().filter(|it| it["search"]["mode"] == "include");
    entries.map(|entry| url_of(&entry["resource"])).collect()
}

pub fn appointments_are_found_sorted_and_included(world: &World) {
    world.open_clinic(CLINIC, "ophthalmology");
    let desk = world.staff("desk:65", CLINIC);
    let (person, citizen) = world.citizen(94);
    let slots = desk.get(&format!("Slot?schedule={CLINIC}-visits&_sort=-start")).matches();
    let long = book(&desk, &slots[9], &person, json!({ "minutesDuration": 30 })).only();
    let late = book(&desk, &slots[0], &person, json!({})).only();
    let cancelled = desk.put_status(&long, "cancelled").ok();
    let [long_id, late_id] = [&long, &late].map(|it| text(&it["id"]));
    let search = |query: &str| desk.all_pages(&format!("Appointment?{query}&_count=1"));
    let by_change = search(&format!("patient={person}&_sort=_lastUpdated"));
    let booked_at = text(&by_change[0]["meta"]["lastUpdated"]);
    let month = &text(&late["start"])[..7];
    for owner in [
        format!("patient={person}"),
        format!("location={CLINIC}&date={month}"),
        format!("_id={long_id},{late_id},999999"),
    ] {
        for (query, expected) in [
            ("_sort=date", vec![long_id, late_id]),
            ("_sort=-date", vec![late_id, long_id]),
            ("status=cancelled", vec![long_id]),
            ("status=booked", vec![late_id]),
            ("date=2020", vec![]),
            (&format!("_lastUpdated=gt{booked_at}"), vec![long_id]),
            (&format!("_lastUpdated=le{booked_at}"), vec![late_id]),
        ] {
            let found = search(&format!("{owner}&{query}"));
            let ids: Vec<&str> = found.iter().map(|it| text(&it["id"])).collect();
            assert_eq!(ids, expected, "{owner}&{query}");
        }
    }
    assert_eq!(search(&format!("patient={person}")), [late.clone(), cancelled]);
    let outsider = world.staff("desk:66", OTHER_CLINIC);
    for query in
        [format!("_id={long_id}"), format!("patient={person}"), format!("location={CLINIC}")]
    {
        outsider
            .get(&format!("Appointment?{query}&status=cancelled"))
            .assert_error(403, "forbidden");
    }
    let query = "_include=Slot:schedule&_include:iterate=Schedule:actor";
    assert_eq!(
        included(&world.anonymous(), &format!("Slot?schedule={CLINIC}-visits&{query}")),
        [format!("Schedule/{CLINIC}-visits"), format!("Location/{CLINIC}")]
    );
    includes_are_authorised_and_audited(world, &citizen, &person);
    desk.put_status(&late, "cancelled").ok();
    appointment_outlives_its_agenda(world, &long, &slots[0]);
}

fn includes_are_authorised_and_audited(world: &World, citizen: &Caller, person: &str) {
    let auditor = world.login(&claims("auditor:65"));
    let reads = || {
        let events = citizen.all_pages(&format!("AuditEvent?patient={person}"));
        events
            .iter()
            .filter(|it| it["agent"][0]["who"]["identifier"]["value"] == "auditor:65")
            .count()
    };
    let search = format!("Appointment?patient={person}&status=cancelled");
    auditor.get(&search).only();
    assert_eq!(reads(), 1);
    let patient = included(&auditor, &format!("{search}&_include=Appointment:patient"));
    assert_eq!(patient, [format!("Patient/{person}")]);
    assert_eq!(reads(), 3, "the search and the included patient are both recorded");

    // A consent to book at another institution does not open the person's record to it.
    let scope = json!({
        "purposes": ["PURPOSE_BOOKING"], "institutionCodes": ["IMS"],
        "untilTime": time_text(now() + 30 * 86_400),
    });
    let consent = json!({
        "person": { "number": person }, "scope": scope, "given": { "channel": "CHANNEL_APP" },
    });
    citizen.post("/v1/consents", &consent).ok();
    let slots = citizen.get(&format!("Slot?schedule={OTHER_CLINIC}-nephrology")).matches();
    let booked = book(citizen, &slots[0], person, json!({})).only();
    let host = world.staff("desk:66", OTHER_CLINIC);
    let search = format!("Appointment?_id={}&_include=Appointment:actor", text(&booked["id"]));
    assert_eq!(
        included(&host, &search),
        [
            format!("Location/{OTHER_CLINIC}"),
            format!("HealthcareService/{OTHER_CLINIC}-nephrology")
        ]
    );
    assert!(host.get(&search).text.contains("you may not read them"));
}

/// Without its agenda, an appointment is rebuilt from its events, as an evicted one is.
fn appointment_outlives_its_agenda(world: &World, appointment: &Value, slot: &Value) {
    let agenda = text(&slot["id"]).split('-').nth(1).expect("the ID has an agenda");
    world.operator.post(&format!("/v1/agendas/{agenda}:withdraw"), &json!({})).ok();
    let colleague = world.staff("desk:67", CLINIC);
    let found = colleague.get(&format!("Appointment?location={CLINIC}&status=cancelled")).matches();
    assert_eq!(found.len(), 2, "the long visit is listed once");
    assert_eq!(found[0]["start"], appointment["start"]);
    assert_eq!(found[0]["specialty"], appointment["specialty"]);
    assert_eq!(colleague.get(&url_of(appointment)).ok(), found[0]);
    assert_eq!(colleague.put_status(appointment, "cancelled").ok(), found[0]);
}
