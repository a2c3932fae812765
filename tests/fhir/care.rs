//! Studies, prescription lines and document pointers.

use super::conditions::{
    assert_rejects, assert_versioned, create_once, create_twice, order_number,
};
use super::http::{edited, items, reference, text, url_of};
use super::world::{World, concept, sample_patient};
use crate::care::network::{self, CLAVES, HOME, OWN};
use serde_json::{Value, json};

fn organization(clues: &str) -> Value {
    json!({ "reference": format!("Organization/{clues}") })
}

fn packs(value: u32) -> Value {
    json!({ "value": value, "system": "http://unitsofmeasure.org", "code": "{package}" })
}

fn subject() -> Value {
    json!({ "identifier": sample_patient(80)["identifier"][0] })
}

pub fn studies_medicines_and_documents_are_written_and_found(world: &World) {
    network::open(world);
    let (person, _) = world.citizen(80);
    study_is_booked_and_cancelled(world, &person);
    line_is_reserved_and_dispensed(world, &person);
    pointer_is_published_and_removed(world, &person);
}

fn study_is_booked_and_cancelled(world: &World, person: &str) {
    let desk = world.staff("desk:30", HOME);
    let slots = |schedule: String| desk.get(&format!("Slot?schedule={schedule}")).matches();
    let scans = slots(format!("{OWN}-ct"));
    let visits = slots(format!("{HOME}-cardiology"));
    let body = |code: &str, slots: &[&Value]| {
        json!({
            "resourceType": "ServiceRequest", "status": "active", "intent": "order",
            "code": concept("specialty", code), "subject": subject(),
            "supportingInfo": slots.iter().map(|slot| reference(slot)).collect::<Vec<_>>(),
        })
    };
    let order = |code: &str, slots: &[&Value]| desk.post("ServiceRequest", &body(code, slots));
    order("ct", &[&scans[0]]).assert_error(400, "two references");
    order("mri", &[&scans[0], &visits[11]]).assert_error(400, "of the kind in code");
    assert!(order("ct", &[&scans[1], &visits[0]]).text.contains("STUDY_TOO_LATE"));
    let valid = edited(
        &body("ct", &[&scans[0], &visits[11]]),
        json!({ "orderDetail": [{ "text": "Tórax" }], "reasonCode": [{ "text": "Nódulo" }] }),
    );
    assert_rejects(
        &desk,
        &valid,
        json!({ "performer": [organization(HOME)], "orderDetail": [{}] }),
    );
    // The ledger remembers a rejection, which must not block the corrected order.
    let late =
        edited(&body("ct", &[&scans[1], &visits[0]]), json!({ "identifier": [order_number()] }));
    create_once(&desk, &late).assert_error(422, "STUDY_TOO_LATE");
    let study = create_twice(&desk, &valid);
    let other_kind = edited(&late, json!({ "code": concept("specialty", "mri") }));
    create_once(&desk, &other_kind).assert_error(412, "already created");
    assert_versioned(&desk, &study, "revoked");
    assert_eq!(study["performer"][0], organization(OWN));
    assert_eq!(study["orderDetail"], valid["orderDetail"]);
    assert_eq!(study["reasonCode"], valid["reasonCode"]);
    assert_eq!(desk.get(&format!("ServiceRequest?patient={person}")).only(), study);
    assert_eq!(desk.get(&url_of(&study)).ok(), study);
    assert_eq!(desk.put_status(&study, "revoked").ok()["status"], "revoked");
    let visit = desk.get(text(&study["supportingInfo"][1]["reference"])).ok();
    assert_eq!(visit["status"], "booked");
}

fn line_is_reserved_and_dispensed(world: &World, person: &str) {
    let home = world.staff("facility:31", HOME);
    let own = world.staff("facility:32", OWN);
    own.post("/v1/stock:report", &json!({ "counts": [{ "clave": CLAVES[1], "packs": 5 }] })).ok();
    let mut body = json!({
        "resourceType": "MedicationRequest", "status": "active", "intent": "order",
        "medicationCodeableConcept": concept("clave", CLAVES[1]), "subject": subject(),
        "requester": organization(HOME), "groupIdentifier": { "value": "F-77" },
        "dispenseRequest": { "quantity": { "value": 30, "code": "{tablet}" } },
    });
    home.post("MedicationRequest", &body).assert_error(400, "{package}");
    body["dispenseRequest"]["quantity"] = packs(4);
    for change in [
        json!({ "numberOfRepeatsAllowed": 2 }),
        json!({ "performer": organization(OWN) }),
        json!({ "validityPeriod": { "start": "2099" } }),
        json!({ "quantity": edited(&packs(2), json!({ "comparator": "<" })) }),
        json!({ "quantity": packs(500) }),
    ] {
        let order = edited(&body["dispenseRequest"], change);
        assert_rejects(&home, &body, json!({ "dispenseRequest": order }));
    }
    let mut line = create_twice(&home, &body);
    assert_versioned(&home, &line, "cancelled");
    line["dispenseRequest"]["performer"] = organization(OWN);
    let mut fewer = line.clone();
    fewer["dispenseRequest"]["quantity"] = packs(1);
    home.put_status(&fewer, "active").assert_error(400, "dispenseRequest.quantity differs");
    assert_eq!(home.put_status(&line, "active").ok()["dispenseRequest"], line["dispenseRequest"]);
    let seen = own.get(&format!("MedicationRequest?organization={OWN}")).only();
    assert_eq!((&seen["id"], &seen["identifier"]), (&line["id"], &Value::Null));

    let dispense = json!({
        "resourceType": "MedicationDispense", "status": "completed",
        "identifier": line["identifier"], "subject": line["subject"],
        "authorizingPrescription": [reference(&line)], "quantity": packs(1),
        "performer": [{ "actor": organization(OWN) }],
    });
    let other = json!({ "reference": format!("Patient/{}", world.citizen(81).0) });
    for (field, value) in
        [("subject", other), ("medicationCodeableConcept", concept("clave", CLAVES[0]))]
    {
        let mut wrong = dispense.clone();
        wrong[field] = value;
        own.post("MedicationDispense", &wrong).assert_error(400, &format!("{field} differs"));
    }
    let substituted = json!({ "wasSubstituted": true });
    assert_rejects(
        &own,
        &dispense,
        json!({ "substitution": substituted, "whenHandedOver": "2099" }),
    );
    let create = || own.with("idempotency-key", "pack-1").post("MedicationDispense", &dispense);
    let first = create().ok();
    assert_eq!(create().ok(), first, "a retry hands over nothing more");
    assert_eq!(home.get(&format!("MedicationDispense?patient={person}")).only(), first);
    assert_eq!(own.get(&url_of(&first)).ok(), first);
    create_twice(&own, &edited(&dispense, json!({ "quantity": packs(2) })));
    assert_eq!(home.put_status(&line, "cancelled").ok()["status"], "cancelled");
    world.operator.get(&url_of(&line)).assert_error(403, "OTHER_ROLE");
}

fn pointer_is_published_and_removed(world: &World, person: &str) {
    let home = world.staff("desk:30", HOME);
    let mut body = json!({
        "resourceType": "DocumentReference", "status": "current", "subject": subject(),
        "type": concept("document-kind", "summary"), "custodian": organization(HOME),
        "description": "Un diagnóstico",
        "content": [{ "attachment": { "creation": "2026-01-05" } }],
    });
    home.post("DocumentReference", &body).assert_error(400, "sha-256");
    body["identifier"] =
        json!([{ "system": "https://cupo.mx/fhir/sid/sha-256", "value": "ab".repeat(32) }]);
    let replaces = json!([{ "code": "replaces" }]);
    assert_rejects(&home, &body, json!({ "relatesTo": replaces, "docStatus": "entered-in-error" }));
    let pointer = create_twice(&home, &body);
    assert_versioned(&home, &pointer, "entered-in-error");
    assert_eq!(
        (&pointer["identifier"], &pointer["description"]),
        (&body["identifier"], &Value::Null)
    );
    let search = || home.get(&format!("DocumentReference?patient={person}"));
    assert_eq!(search().only(), home.get(&url_of(&pointer)).ok());
    assert!(items(&search().ok()["entry"])[1].to_string().contains("consent"));
    assert_eq!(home.put_status(&pointer, "entered-in-error").ok()["status"], "entered-in-error");
    assert_eq!(search().matches().len(), 0);
    // Neither a removed pointer nor another version of the document counts as existing.
    create_twice(&home, &body);
    body["identifier"][0]["value"] = "cd".repeat(32).into();
    create_twice(&home, &body);
}
