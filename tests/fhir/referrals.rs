//! Referrals as ServiceRequest, and their offers as Task.

use super::beds::{ALL, report};
use super::http::{Caller, url_of};
use super::world::{BURNS_HOSPITAL, CLINIC, OTHER_CLINIC, World, concept, sample_patient};
use serde_json::{Value, json};
use std::time::{Duration, Instant};

fn burns_referral(person: usize) -> Value {
    json!({
        "resourceType": "ServiceRequest", "status": "active", "intent": "order",
        "code": concept("bed-area", "burns"),
        "orderDetail": [concept("triage", "green"), concept("bed-attribute", "adult")],
        "subject": { "identifier": sample_patient(person)["identifier"][0] },
        "requester": { "reference": format!("Organization/{CLINIC}") },
    })
}

pub fn wait_for_offer(ward: &Caller, facility: &str) -> Value {
    let deadline = Instant::now() + Duration::from_secs(20);
    loop {
        if let Some(task) = ward.get(&format!("Task?owner={facility}")).matches().pop() {
            return task;
        }
        assert!(Instant::now() < deadline, "the referral was not offered");
        std::thread::sleep(Duration::from_millis(100));
    }
}

pub fn referral_is_offered_answered_and_withdrawn(world: &World) {
    let desk = world.staff("desk:7", CLINIC);
    let ward = world.staff("facility:3", BURNS_HOSPITAL);
    ward.post("MeasureReport", &report(&format!("{BURNS_HOSPITAL}-burns"), 0, &[(ALL, [5, 5])]))
        .ok();
    for (key, value, status, expected) in [
        ("orderDetail", json!([{ "text": "Aislamiento" }]), 400, "bed-attribute"),
        ("code", concept("bed-area", "attic"), 400, "burns"),
        (
            "orderDetail",
            json!(["adult", "paediatric"].map(|it| concept("bed-attribute", it))),
            422,
            "exclude",
        ),
        ("occurrencePeriod", json!({ "start": "2099" }), 422, "occurrencePeriod"),
        ("status", json!("draft"), 400, "active"),
        ("subject", json!({ "display": "Persona de muestra" }), 400, "Patient/UUID"),
    ] {
        let mut invalid = burns_referral(50);
        invalid[key] = value;
        desk.post("ServiceRequest", &invalid).assert_error(status, expected);
    }
    let mut untriaged = burns_referral(50);
    untriaged["priority"] = json!("stat");
    untriaged["orderDetail"] = Value::Null;
    desk.post("ServiceRequest", &untriaged).assert_error(422, "triage level");

    let create =
        || desk.with("idempotency-key", "referral-1").post("ServiceRequest", &burns_referral(50));
    let referral = create().ok();
    assert_eq!((&referral["status"], &referral["priority"]), (&json!("active"), &json!("routine")));
    assert_eq!(create().ok()["id"], referral["id"], "a retry creates no second referral");
    assert_eq!(
        desk.get(&format!("ServiceRequest?requester={CLINIC}")).only()["id"],
        referral["id"]
    );
    world.staff("desk:8", OTHER_CLINIC).get(&url_of(&referral)).assert_error(403, "forbidden");

    let task = wait_for_offer(&ward, BURNS_HOSPITAL);
    assert_eq!(
        (&task["status"], &task["focus"]["reference"]),
        (&json!("requested"), &json!(url_of(&referral)))
    );
    assert!(!task.to_string().contains("Patient"), "an offer does not name the patient: {task}");
    desk.put_status(&task, "accepted").assert_error(403, "OTHER_ROLE");
    assert_eq!(ward.put_status(&task, "accepted").ok()["status"], "accepted");
    assert_eq!(
        desk.get(&format!("Task?focus={}", url_of(&referral))).only(),
        desk.get(&url_of(&task)).ok()
    );
    assert_eq!(desk.get(&url_of(&referral)).ok()["performer"][0], task["owner"]);
    assert_eq!(desk.put_status(&referral, "revoked").ok()["status"], "revoked");

    desk.post("ServiceRequest?allow-conflict=yes", &burns_referral(51)).assert_error(400, "true");
    desk.post("ServiceRequest?allow-conflict=true", &burns_referral(51)).ok();
    let mut task = wait_for_offer(&ward, BURNS_HOSPITAL);
    ward.put_status(&task, "rejected").assert_error(400, "no-staff");
    task["statusReason"] = concept("offer-refusal", "no-staff");
    assert_eq!(ward.put_status(&task, "rejected").ok()["status"], "rejected");
    assert_eq!(desk.get(&url_of(&task)).ok()["statusReason"]["coding"][0]["code"], "no-staff");
}

pub fn ward_acknowledges_an_emergency(world: &World) {
    let desk = world.staff("desk:7", CLINIC);
    let ward = world.staff("facility:3", BURNS_HOSPITAL);
    ward.post("MeasureReport", &report(&format!("{BURNS_HOSPITAL}-burns"), 0, &[(ALL, [5, 5])]))
        .ok();
    let mut request = burns_referral(59);
    request["orderDetail"][0] = concept("triage", "red");
    let referral = desk.post("ServiceRequest", &request).ok();
    let awaited = format!("Task?owner={BURNS_HOSPITAL}&_tag=unacknowledged");
    let task = ward.get(&awaited).only();
    assert_eq!((&task["status"], &task["priority"]), (&json!("accepted"), &json!("stat")));
    assert_eq!(task["meta"]["tag"][0]["code"], "unacknowledged");
    world.staff("facility:4", CLINIC).put_status(&task, "accepted").assert_error(403, "forbidden");

    assert_eq!(ward.put_status(&task, "accepted").ok()["status"], "accepted");
    assert!(ward.get(&awaited).matches().is_empty());
    assert_ne!(desk.get(&url_of(&referral)).ok()["note"], referral["note"]);
    desk.put_status(&referral, "revoked").ok();
}

pub fn referral_carries_its_pathway_and_capabilities(world: &World) {
    let desk = world.staff("desk:7", CLINIC);
    let ward = world.staff("facility:3", BURNS_HOSPITAL);
    ward.post("MeasureReport", &report(&format!("{BURNS_HOSPITAL}-burns"), 0, &[(ALL, [5, 5])]))
        .ok();
    let post = |pathway: &str, capability: &str| {
        let mut request = burns_referral(58);
        request["orderDetail"] = Value::Array(vec![
            concept("bed-attribute", "adult"),
            concept("triage", "red"),
            concept("pathway", pathway),
            concept("capability", capability),
        ]);
        desk.post("ServiceRequest", &request)
    };
    post("flu", "burns").assert_error(400, "heart-attack");
    post("trauma", "ecmo").assert_error(400, "catheterisation");
    let referral = post("trauma", "burns").ok();
    assert_eq!(referral["orderDetail"][2]["coding"][0]["code"], "female", "from the CURP");
    assert_eq!(referral["orderDetail"][3]["coding"][0]["code"], "trauma");
    assert_eq!(referral["orderDetail"][4]["coding"][0]["code"], "burns");
    assert_eq!(referral["extension"][1]["valueCoding"]["code"], "fallback");
    desk.put_status(&referral, "revoked").ok();
}
