//! Long visits, moves and teleconsultations.

use super::conditions::assert_versioned;
use super::http::{Caller, Response, edited, reference, text, url_of};
use super::world::{World, concept};
use serde_json::{Value, json};

const CLINIC: &str = "OCIMB900062";

/// Books a slot for a person, with further elements of the Appointment.
pub fn book(caller: &Caller, slot: &Value, person: &str, elements: Value) -> Response {
    let actor = json!({ "reference": format!("Patient/{person}") });
    let appointment = json!({
        "resourceType": "Appointment", "status": "pending", "slot": [reference(slot)],
        "participant": [{ "actor": actor, "status": "accepted" }],
    });
    caller.operation("book", &[("appointment-resource", edited(&appointment, elements))])
}

pub fn long_visit_is_booked_moved_and_cancelled_whole(world: &World) {
    world.open_clinic(CLINIC, "psychiatry");
    let desk = world.staff("desk:64", CLINIC);
    let (person, _) = world.citizen(92);
    let (neighbour, citizen) = world.citizen(93);
    let list = || desk.get(&format!("Slot?schedule={CLINIC}-visits")).matches();
    let busy = || {
        (0..).zip(list()).filter(|it| it.1["status"] != "free").map(|it| it.0).collect::<Vec<u8>>()
    };
    let slots = list();
    book(&desk, &slots[10], &neighbour, json!({})).only();
    let doctor = json!({ "actor": { "reference": "Practitioner/1" }, "status": "accepted" });
    for (elements, status, expected) in [
        (json!({ "minutesDuration": 60 }), 409, "TAKEN"),
        (json!({ "minutesDuration": 100 }), 422, "consecutive slots"),
        (json!({ "minutesDuration": "60" }), 400, "minutesDuration"),
        (json!({ "minutesDuration": 40, "end": slots[8]["end"] }), 422, "contradicts"),
        (json!({ "start": slots[7]["start"] }), 422, "contradicts"),
        (json!({ "slot": [reference(&slots[0]), reference(&slots[2])] }), 422, "consecutive slots"),
        (json!({ "specialty": [concept("specialty", "urology")] }), 422, "specialty"),
        (json!({ "participant": [doctor] }), 422, "participant[0]"),
        (json!({ "basedOn": [{ "reference": "ServiceRequest/1" }] }), 422, "basedOn"),
        (json!({ "requestedPeriod": [{ "end": "2020" }] }), 422, "requestedPeriod"),
        (json!({ "recurrenceTemplate": [{}] }), 422, "recurrenceTemplate"),
    ] {
        book(&desk, &slots[8], &person, elements).assert_error(status, expected);
    }
    assert_eq!(busy(), [10]);

    let keyed = desk.with("idempotency-key", "hour");
    let hour = book(&keyed, &slots[0], &person, json!({ "minutesDuration": 60 })).only();
    assert_eq!(book(&keyed, &slots[0], &person, json!({ "end": slots[2]["end"] })).only(), hour);
    assert_eq!(hour["end"], slots[2]["end"]);
    assert_eq!(busy(), [0, 1, 2, 10]);
    assert_eq!(desk.get(&format!("Appointment?patient={person}")).only(), hour);

    let at = |first: usize, last: usize| {
        edited(&hour, json!({ "start": slots[first]["start"], "end": slots[last]["end"] }))
    };
    desk.put_status(&at(8, 10), "booked").assert_error(409, "SIDE_CANNOT_FOLLOW");
    desk.put_status(&at(0, 3), "booked").assert_error(422, "length cannot be changed");
    desk.put_status(&at(2, 2), "cancelled").assert_error(422, "differs");
    citizen.put_status(&at(1, 3), "booked").assert_error(403, "forbidden");
    let versioned =
        world.at_node(&desk, 1).with("if-match", &assert_versioned(&desk, &hour, "cancelled"));
    let moved = versioned.put_status(&at(1, 3), "booked").ok();
    assert_eq!(desk.put_status(&at(1, 3), "booked").ok(), moved, "a retry moves nothing");
    versioned.put_status(&at(4, 6), "booked").assert_error(412, "If-Match");
    assert_eq!(busy(), [1, 2, 3, 10]);
    assert_eq!(desk.get(&url_of(&hour)).ok()["supportingInformation"][0], reference(&moved));

    let later = edited(&moved, json!({ "slot": [reference(&slots[5])] }));
    let later = desk.operation("book", &[("appointment-resource", later)]).only();
    assert_eq!(busy(), [5, 6, 7, 10]);
    desk.put_status(&later, "cancelled").ok();
    assert_eq!(busy(), [10]);
    teleconsultation_is_held_booked_and_moved(&citizen, &slots[0]);
}

pub fn cancellation_keeps_the_other_visit_of_a_group(world: &World) {
    const CLINIC: &str = "OCIMB900074";
    world.open_clinic(CLINIC, "geriatrics");
    let desk = world.staff("desk:65", CLINIC);
    let (person, _) = world.citizen(98);
    let slots = desk.get(&format!("/v1/facilities/{CLINIC}/services/visits/slots")).ok();
    let legs = [0, 4].map(|at| json!({ "candidates": [{ "name": slots["slots"][at]["name"] }] }));
    desk.post("/v1/bookings", &json!({ "legs": legs, "person": person })).ok();
    let booked = || desk.get(&format!("Appointment?patient={person}&status=booked"));
    let visits = booked().matches();

    desk.put_status(&visits[0], "cancelled").ok();

    assert_eq!(booked().only()["id"], visits[1]["id"]);
}

fn teleconsultation_is_held_booked_and_moved(citizen: &Caller, in_person: &Value) {
    let find = "Appointment/$find?specialty=psychiatry&visit-type=teleconsultation";
    let proposed = citizen.get(find).only();
    let held = citizen.operation("hold", &[("appointment-reference", reference(&proposed))]).only();
    let slots = |status| citizen.get(&format!("Slot?schedule={CLINIC}-video&status={status}"));
    assert_eq!(url_of(&slots("busy-tentative").only()), text(&held["slot"][0]["reference"]));
    let to = |slot: &Value| edited(&held, json!({ "slot": [reference(slot)] }));
    let free = &slots("free").matches()[2];
    citizen.put_status(&to(free), "booked").assert_error(422, "a hold cannot be moved");
    assert_eq!(citizen.put_status(&held, "booked").ok()["status"], "booked");
    citizen.put_status(&to(in_person), "booked").assert_error(422, "serviceType");
    assert_eq!(citizen.put_status(&to(free), "booked").ok()["start"], free["start"]);
    assert_eq!(slots("busy").only()["id"], free["id"]);
}
