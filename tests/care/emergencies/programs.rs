//! Sends a patient of the table through the CLI and each API. No program answers the question about
//! a pathway, unless the row states the answer.

use super::patient::Patient;
use super::region::{Region, SENDER, SENDER_POSITION};
use crate::care::network::facility;
use crate::fhir::http::text;
use crate::fhir::world::concept;
use crate::support::client::{error_reason, request_id, with_deadline};
use api::v1;
use api::v1::referral_service_client::ReferralServiceClient;
use serde_json::{Value, json};
use std::time::Duration;
use uuid::Uuid;

/// Runs a command with a patient's options, and returns all that it prints.
fn run_with_options(region: &Region, command: &str, patient: &Patient) -> String {
    let kind = if patient.option("area").is_some() { "bed" } else { "outpatient" };
    let options = patient.options.replace(' ', " --");
    let line = format!("{command} --kind {kind} --origin {SENDER} --{options} --reason");
    let arguments: Vec<_> = line.split(' ').chain([patient.reason]).collect();
    let output = region.cli(&arguments);
    output.out + &output.err
}

pub fn find_in_cli(region: &Region, patient: &Patient) -> Option<String> {
    Some(run_with_options(region, "place find", patient))
}

pub fn refer_in_cli(region: &Region, patient: &Patient) -> Option<String> {
    let command = format!("referral request --person {}", region.register(patient));
    Some(run_with_options(region, &command, patient))
}

pub fn open_incident_in_cli(region: &Region, patient: &Patient) -> Option<String> {
    let level = patient.option("triage").filter(|_| patient.gets_bed())?;
    let refusal = if patient.has("no-pathway") { " --no-pathway" } else { "" };
    let line = format!(
        "incident open Muestra --near {SENDER_POSITION} --reason life-in-danger \
         --{level} 1{refusal} --bed"
    );
    let output = region.cli(&line.split(' ').chain([patient.typed]).collect::<Vec<_>>());
    Some(output.out + &output.err)
}

pub fn refer_in_grpc(region: &Region, patient: &Patient) -> Option<String> {
    let person = Uuid::parse_str(&region.register(patient)).expect("a person ID");
    let message = v1::CreateReferralRequest {
        origin: facility(SENDER),
        person: person.as_bytes().to_vec().into(),
        need: Some(patient.need()),
        triage: patient.triage().into(),
        summary: Some(v1::CaseSummary { reason: patient.reason.into(), ..Default::default() }),
        request_id: request_id(),
        ..Default::default()
    };
    let mut request = with_deadline(Duration::from_secs(30), message);
    let (_, token) = region.desk.headers.iter().find(|(name, _)| name == "authorization")?;
    request.metadata_mut().insert("authorization", token.parse().expect("a token is ASCII"));

    let mut client = ReferralServiceClient::new(region.grpc.channel(0));
    let call = client.create_referral(request);
    let response = tokio::task::block_in_place(|| tokio::runtime::Handle::current().block_on(call));
    Some(match response {
        Ok(created) => created.into_inner().assumed_pathway().as_str_name().to_owned(),
        Err(status) => error_reason(&status).expect("a node answered").as_str_name().to_owned(),
    })
}

fn request_in_json(region: &Region, patient: &Patient) -> Value {
    json!({
        "origin": facility(SENDER), "person": region.register(patient),
        "need": patient.need_in_json(), "triage": patient.triage().as_str_name(),
        "summary": { "reason": patient.reason },
    })
}

pub fn refer_in_json(region: &Region, patient: &Patient) -> Option<String> {
    Some(region.desk.post("/v1/referrals", &request_in_json(region, patient)).text)
}

/// Previews the need, and searches for it.
pub fn search_in_json(region: &Region, patient: &Patient) -> Option<String> {
    let request = request_in_json(region, patient);
    let preview = region.desk.post("/v1/needs:assess", &request);
    let need = if preview.status == 200 { &preview.ok()["need"] } else { &request["need"] };

    let search = json!({ "need": need, "triage": request["triage"], "origin": request["origin"] });
    let found = region.desk.post("/v1/places:search", &search);
    assert_eq!(found.status, preview.status, "{found:?} {preview:?}");
    Some(found.text)
}

/// Opens an incident with one dead casualty, and adds the patient to it.
pub fn add_to_incident_in_json(region: &Region, patient: &Patient) -> Option<String> {
    if !patient.gets_bed() {
        return None;
    }
    let opening = json!({
        "title": "Muestra", "site": { "latitude": 24.0, "longitude": -104.6 },
        "justification": "JUSTIFICATION_REASON_LIFE_IN_DANGER", "deceasedCount": 1,
    });
    let opened = region.desk.post("/v1/incidents", &opening).ok();

    let group = json!({
        "count": 1, "triage": patient.triage().as_str_name(), "description": patient.typed,
        "need": { "noPathway": patient.has("no-pathway") },
    });
    let path = format!("/v1/{}:addPatients", text(&opened["incident"]["name"]));
    Some(region.desk.post(&path, &json!({ "groups": [group] })).text)
}

/// The search for a study takes the need of its consultation, and no triage level.
pub fn search_study_in_json(region: &Region, patient: &Patient) -> Option<String> {
    if patient.option("specialty").is_none() || patient.option("triage").is_some() {
        return None;
    }
    let request = json!({ "specialty": "SPECIALTY_CT", "visitNeed": patient.need_in_json() });
    Some(region.desk.post("/v1/studies:search", &request).text)
}

pub fn refer_in_fhir(region: &Region, patient: &Patient) -> Option<String> {
    let coded = |system| patient.option(system).map(|code| concept(system, code));
    let mut details: Vec<Value> = ["triage", "pathway"].into_iter().filter_map(coded).collect();
    let flags = ["newborn", "pregnant", "ventilator"].into_iter().filter(|it| patient.has(it));
    details.extend(flags.map(|code| concept("bed-attribute", code)));
    details.extend(patient.has("no-pathway").then(|| concept("pathway", "none")));

    let code = patient.option("area").map(|area| concept("bed-area", &area.replace('-', "_")));
    let request = json!({
        "resourceType": "ServiceRequest", "status": "active", "intent": "order",
        "code": code.or_else(|| coded("specialty")), "orderDetail": details,
        "reasonCode": [{ "text": patient.reason }],
        "subject": { "reference": format!("Patient/{}", region.register(patient)) },
        "requester": { "reference": format!("Organization/{SENDER}") },
    });
    Some(region.desk.post("ServiceRequest", &request).text)
}
