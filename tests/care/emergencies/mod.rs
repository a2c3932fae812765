//! Every interface gives each patient of `patients.tsv` the same ward or the same rejection, on a
//! cluster with default settings.

mod pages;
mod patient;
mod programs;
mod region;

use super::network::{facility, read};
use super::user::User;
use crate::fhir::http::{items, text};
use pages::{open_case, search_at_desk, send_as_recommended};
use patient::{Patient, value_name};
use prost_reflect::{DescriptorPool, Kind, MessageDescriptor};
use region::{Region, SENDER, clues, short_name};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// What an interface does with a patient.
#[derive(Clone, Copy, PartialEq)]
enum Role {
    /// Refers them, after it has asked staff about a suggested pathway.
    Page,
    /// Refers them without an answer.
    Program,
    /// Only finds their ward.
    Search,
}

/// Sends a patient, and returns the response; `None` if the interface cannot state that need.
type SendPatient = fn(&Region, &Patient) -> Option<String>;

/// Each interface, and the RPCs with a need that it calls.
const INTERFACES: [(&str, Role, SendPatient, &[&str]); 13] = [
    ("desk's page", Role::Page, pages::desk, &[]),
    ("doctor's page", Role::Page, pages::doctor, &[]),
    ("ward's page", Role::Page, pages::ward, &[]),
    ("incident's page", Role::Page, pages::incident, &[]),
    ("place find", Role::Search, programs::find_in_cli, &[]),
    ("referral request", Role::Program, programs::refer_in_cli, &[]),
    ("incident open", Role::Program, programs::open_incident_in_cli, &["CreateIncident"]),
    ("gRPC", Role::Program, programs::refer_in_grpc, &["CreateReferral"]),
    ("JSON referral", Role::Program, programs::refer_in_json, &["CreateReferral"]),
    ("JSON search", Role::Search, programs::search_in_json, &["AssessNeed", "SearchPlaces"]),
    ("JSON incident", Role::Program, programs::add_to_incident_in_json, &["AddIncidentPatients"]),
    ("JSON study", Role::Search, programs::search_study_in_json, &["SearchStudySlots"]),
    ("FHIR", Role::Program, programs::refer_in_fhir, &[]),
];

/// Each rejection, with the words in which pages report it.
const REJECTIONS: [(&str, &str); 2] = [
    ("NEEDS_BED", "no puede esperar una cita"),
    ("NOT_URGENT", "requiere triage rojo, naranja o amarillo"),
];

/// Returns the rejection in a response, or else the first ward that it names.
fn read_response(response: &str) -> Option<String> {
    let is_reported =
        |(name, words): &(&str, &str)| response.contains(name) || response.contains(words);
    if let Some((name, _)) = REJECTIONS.into_iter().find(is_reported) {
        return Some(name.to_owned());
    }
    let (_, rest) = response.split_once("\"place\":")?;
    Some(short_name(rest.split('"').nth(1)?))
}

fn booked_ward(referral: &Value) -> String {
    assert_eq!(referral["stage"], "REFERRAL_STAGE_ACCEPTED", "{referral}");
    short_name(text(&referral["offers"][0]["service"]))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
#[ignore = "suite: stress"]
async fn every_interface_gives_the_same_ward_or_rejection() {
    let region = Region::install().await;

    let mut differences = Vec::new();
    for (name, role, send, _) in INTERFACES {
        let mut count = 0;
        for patient in Patient::all() {
            let Some(response) = send(&region, &patient) else { continue };
            count += 1;

            let is_casualty = name.contains("incident");
            let ward = if is_casualty { patient.expected_in_incident() } else { patient.expected };
            let (found, expected) = match region.take_referral() {
                Some(referral) => {
                    (read_referral(&referral, &response), expected_referral(&patient, role, ward))
                }
                None if role == Role::Search || !patient.gets_bed() => {
                    (read_response(&response).unwrap_or(response), ward.to_owned())
                }
                None => (response, "a referral".to_owned()),
            };
            if found != expected {
                differences.push(format!("{name}: {}: not {expected}, but {found}", patient.typed));
            }
        }
        assert!(count > 0, "{name} took no patient");
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

/// Describes a referral's ward and pathway, and whether it and the response say that it is assumed.
fn read_referral(referral: &Value, response: &str) -> String {
    let need = &referral["need"];
    let pathway = need["pathway"].as_str().filter(|it| *it != "PATHWAY_UNSPECIFIED");
    let is_assumed = need["pathwayAssumed"] == true;
    format!(
        "{:?}",
        (booked_ward(referral), pathway, is_assumed, is_assumed && says_assumed(response))
    )
}

/// Returns what [`read_referral`] must give for a patient.
fn expected_referral(patient: &Patient, role: Role, ward: &str) -> String {
    let pathway = patient.pathway.map(|code| value_name("PATHWAY", code));
    let is_assumed = role == Role::Program && pathway.is_some() && patient.raises_question();
    format!("{:?}", (ward, pathway, is_assumed, is_assumed))
}

/// Whether a program's response says that its pathway was assumed.
fn says_assumed(response: &str) -> bool {
    [
        "cupo assumed it",
        "\"assumedPathway\":\"PATHWAY_",
        "\"pathwayAssumed\":true",
        "pathway-assumed",
    ]
    .iter()
    .any(|words| response.contains(words))
        || response.starts_with("PATHWAY_") && response != "PATHWAY_UNSPECIFIED"
}

/// Whether a message has a need, at any depth.
fn takes_need(message: &MessageDescriptor, seen: &mut BTreeSet<String>) -> bool {
    message.full_name() == "cupo.v1.Need"
        || seen.insert(message.full_name().to_owned())
            && message
                .fields()
                .any(|field| matches!(field.kind(), Kind::Message(it) if takes_need(&it, seen)))
}

#[test]
fn table_covers_every_rpc_that_takes_a_need() {
    let pool = DescriptorPool::decode(api::v1::FILE_DESCRIPTOR_SET).expect("valid descriptors");
    let with_need: BTreeSet<_> = pool
        .services()
        .flat_map(|service| service.methods().collect::<Vec<_>>())
        .filter(|rpc| takes_need(&rpc.input(), &mut BTreeSet::new()))
        .map(|rpc| rpc.name().to_owned())
        .collect();

    let covered = INTERFACES.iter().flat_map(|(.., rpcs)| *rpcs).map(|&name| name.to_owned());
    assert_eq!(covered.collect::<BTreeSet<_>>(), with_need, "add the RPC to INTERFACES");
}

#[tokio::test]
async fn both_hospitals_see_an_assumed_pathway_until_the_sender_answers() {
    let region = Region::install().await;
    let patient = Patient::all().next().expect("the table starts with a heart attack");
    let mut receiver = User::new(&region.staff("facility:2", &clues("heart")), "ward");
    let mut sender = User::new(&region.desk, "desk");

    for (answer, expected) in [(1, Some("PATHWAY_HEART_ATTACK")), (0, None)] {
        let created: Value =
            serde_json::from_str(&programs::refer_in_json(&region, &patient).unwrap()).unwrap();
        let id = text(&created["name"]).replace("referrals/", "id=");
        receiver.open("");
        receiver.assert_shows("Supuesto por el motivo");
        receiver.open(&format!("referral?{id}"));
        receiver.assert_shows("Confírmalo con quien envía");
        sender.open(&format!("referral?{id}"));
        sender.assert_shows("Confirmar Código Infarto");

        sender.submit("referral-pathway", &format!("{id}&pathway={answer}"));

        receiver.open(&format!("referral?{id}"));
        assert!(!receiver.page.contains("Supuesto por el motivo"));
        let referral = region.take_referral().unwrap();
        let pathway = referral["need"]["pathway"].as_str();
        assert_eq!(pathway.filter(|it| *it != "PATHWAY_UNSPECIFIED"), expected);
        assert_eq!(referral["commitment"], created["commitment"]);
    }

    // A heart attack is sent without its time, which the sender is then asked for.
    let (mut user, case) = open_case(&region, None);
    search_at_desk(&mut user, &case, "hombre 58 años código infarto hace 90 minutos rojo", true);
    user.assert_shows("Falta la hora");
    send_as_recommended(&mut user);
    user.assert_shows("Falta la hora");
    let (_, id) = user.url.split_once('?').unwrap();
    let id = id.to_owned();
    user.submit("referral-onset", &format!("{id}&onset=25:99"));
    user.assert_shows("aria-invalid");
    let diagnosed = crate::fhir::world::time_text(crate::fhir::world::now() - 1_800);
    user.submit("referral-onset", &format!("{id}&onset={diagnosed}"));
    assert!(!user.page.contains("Falta la hora"));
    assert_eq!(region.take_referral().unwrap()["need"]["onsetTime"], diagnosed);
}

#[tokio::test]
async fn repeated_referral_keeps_its_answer_and_its_clock() {
    let region = Region::install().await;
    let patient = Patient::all().next().expect("the table has an adult");
    let refer = |person: &str, reason: &str, is_declined: bool| {
        let request = json!({
            "origin": facility(SENDER), "person": person, "triage": "TRIAGE_RED",
            "need": { "bed": { "area": "BED_AREA_EMERGENCY" }, "noPathway": is_declined },
            "summary": { "reason": reason },
        });
        let created = region.desk.post("/v1/referrals", &request).ok();
        read(&region.desk, &created).ok()["referral"]["need"].take()
    };

    let person = region.register(&patient);
    let first = refer(&person, "EVC hace 2 horas", false);
    assert_eq!(first["pathwayAssumed"], true);
    assert_eq!(refer(&person, "", false), first);
    assert_eq!(refer(&person, "EVC hace 1 hora", false), first);

    assert_eq!(refer(&person, "EVC", true)["noPathway"], true);
    assert_eq!(refer(&person, "EVC", false)["noPathway"], true);
    assert_eq!(refer(&person, "EVC e IAMCEST", false)["pathway"], "PATHWAY_HEART_ATTACK");

    let referral = region.take_referral().expect("the last referral is open");
    assert_eq!(booked_ward(&referral), "heart/emergency");
}

#[tokio::test]
async fn patient_does_not_queue_behind_their_own_booking() {
    let region = Region::install().await;
    let patient = Patient::all().next().expect("the table has an adult");
    let mut request = json!({
        "origin": facility(SENDER), "person": region.register(&patient), "triage": "TRIAGE_RED",
        "need": { "bed": { "area": "BED_AREA_EMERGENCY" } },
    });
    region.desk.post("/v1/referrals", &request).ok();
    let waits = |request: &Value| {
        let found = region.desk.post("/v1/places:search", request).ok();
        let mut wards = items(&found["candidates"]).iter();
        let booked = wards.find(|it| short_name(text(&it["place"])) == "rural/emergency");
        booked.expect("the ward has more beds")["cost"]["waitSeconds"].as_u64() > Some(0)
    };

    assert!(!waits(&request));
    request["person"] = region.register(&patient).into();
    assert!(waits(&request));
}

#[tokio::test]
async fn yes_turns_a_doctors_appointment_into_an_emergency() {
    let region = Region::install().await;
    let patient = Patient {
        typed: "cardiología IAMCEST hombre 61 años",
        options: "specialty=cardiology age=61",
        reason: "IAMCEST",
        pathway: Some("heart-attack"),
        expected: "heart/emergency",
    };

    for send in [pages::doctor, pages::desk] {
        let page = send(&region, &patient);

        let referral = region.take_referral().unwrap_or_else(|| panic!("{page:?}"));
        assert_eq!(booked_ward(&referral), patient.expected);
        assert_eq!(referral["triage"], "TRIAGE_RED");
    }
}

#[tokio::test]
async fn corrected_summary_asks_only_about_a_new_pathway() {
    let region = Region::install().await;
    let options = "--kind bed --area emergency --age 60 --triage red";
    let person = region.register(&Patient::all().next().expect("the table has an adult"));
    let line = format!("referral request {options} --origin {SENDER} --person {person}");
    let created = region.cli(&line.split(' ').collect::<Vec<_>>()).json();

    for (reason, asked) in [
        ("dolor abdominal", None),
        ("infarto", Some("heart-attack")),
        ("infarto agudo", None),
        ("infarto y EVC", Some("stroke")),
    ] {
        let name = text(&created["name"]);
        let notices = region.cli(&["person", "details", "summary", name, "--reason", reason]).err;

        let commands: Vec<_> = notices.split("set-pathway 0 ").skip(1).collect();
        assert_eq!(commands.len(), usize::from(asked.is_some()), "{notices}");
        assert!(commands.iter().zip(asked).all(|(it, code)| it.starts_with(code)), "{notices}");
    }
}

/// Sends the patient to the recommended ward, and returns the referral.
fn send(region: &Region, user: &mut User) -> Value {
    send_as_recommended(user);
    let (_, id) = user.url.split_once("id=").expect(&user.page);
    let name = format!("referrals/{}", id.split_once('&').map_or(id, |(id, _)| id));
    read(&region.operator, &json!({ "name": name })).ok()["referral"].take()
}

#[tokio::test]
async fn stroke_that_turns_out_to_be_haemorrhagic_moves_to_neurosurgery() {
    let region = Region::install().await;
    let (mut user, case) = open_case(&region, None);
    search_at_desk(&mut user, &case, "EVC 66 años rojo", true);
    let first = send(&region, &mut user);
    assert_eq!(booked_ward(&first), "general/emergency");

    search_at_desk(&mut user, &case, "EVC hemorrágico 66 años rojo", false);
    user.assert_shows("Pierde su cama actual");
    let second = send(&region, &mut user);

    assert_eq!(booked_ward(&second), "trauma/emergency");
    assert_eq!(second["treatment"]["capabilities"], json!(["ct", "neurosurgery"]));
    assert_eq!(read(&region.operator, &first).ok()["referral"]["stage"], "REFERRAL_STAGE_CLOSED");

    search_at_desk(&mut user, &case, "UCI EVC hemorrágico 66 años rojo +código-cerebro", false);
    user.assert_shows("Pierde su cama actual");
    let third = send(&region, &mut user);
    assert_eq!(third["stage"], "REFERRAL_STAGE_ACCEPTED", "{third}");
    assert_eq!(read(&region.operator, &second).ok()["referral"]["stage"], "REFERRAL_STAGE_CLOSED");
}

#[tokio::test]
async fn typed_time_decides_whether_a_stroke_can_be_thrombolysed() {
    let region = Region::install().await;

    for (typed, tier, is_asked) in [
        ("EVC hace 1 hora 66 años rojo", "TREATMENT_TIER_PRIMARY", false),
        ("EVC hace 6 horas 66 años rojo", "TREATMENT_TIER_FALLBACK", false),
        ("EVC desde anoche 66 años rojo", "TREATMENT_TIER_PRIMARY", true),
    ] {
        let (mut user, case) = open_case(&region, None);
        search_at_desk(&mut user, &case, typed, true);
        assert_eq!(user.page.contains("menciona un tiempo"), is_asked, "{typed}");

        let referral = send(&region, &mut user);

        assert_eq!(referral["treatment"]["tier"], tier, "{typed}");
    }
}
