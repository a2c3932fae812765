//! Every interface sends each patient of `emergencies.tsv` to the same, right ward.

use super::network::{act, cli, facility, read, write};
use super::user::User;
use crate::fhir::http::{Caller, text};
use crate::fhir::world::{World, concept};
use serde_json::{Value, json};
use std::fmt::Write;
use uuid::Uuid;

/// A clinic without beds, which refers every patient.
const SENDER: &str = "DGIMB900020";

/// Each hospital's name, kilometres from the sender, capabilities and wards. Only the emergency
/// ward of `heart` is full.
const HOSPITALS: [(&str, u32, &str, &str); 7] = [
    ("rural", 4, "", "emergency"),
    ("maternity", 9, "caesarean blood", "labour nicu"),
    ("general", 12, "ct thrombolysis blood", "emergency icu"),
    ("children", 16, "", "emergency icu"),
    ("trauma", 19, "ct trauma-surgery neurosurgery blood", "emergency icu burns"),
    ("heart", 30, "catheterisation thrombolysis", "emergency"),
    ("far", 400, CAPABILITIES, "emergency icu labour nicu burns"),
];

const CAPABILITIES: &str =
    "catheterisation thrombolysis ct trauma-surgery neurosurgery caesarean blood";

/// A row of the table.
struct Patient {
    typed: &'static str,
    options: &'static str,
}

impl Patient {
    fn option(&self, name: &str) -> Option<&str> {
        self.options.split(' ').find_map(|it| it.strip_prefix(name)?.strip_prefix('='))
    }

    fn has(&self, flag: &str) -> bool {
        self.options.split(' ').any(|it| it == flag)
    }

    fn arguments(&self) -> String {
        format!("--kind bed --origin {SENDER} --{}", self.options.replace(' ', " --"))
    }
}

fn clues(hospital: &str) -> String {
    let index = HOSPITALS.iter().position(|(name, ..)| *name == hospital).expect(hospital);
    format!("DGIMB90003{index}")
}

fn import_region(world: &World) {
    let mut sheet = format!(
        "CLUES,Facility name,Level of care,Municipality code,Latitude,Longitude,Capabilities,\
         Service,Bed type,Beds,Age group,Ventilator\n\
         {SENDER},Centro de muestra,1,10005,24.0,-104.6,,,,,,\n"
    );
    for (name, kilometres, has, wards) in HOSPITALS {
        let declare = |it| if has.split(' ').any(|has| has == it) { "" } else { "no " };
        let declared = CAPABILITIES
            .split(' ')
            .map(|it| format!("{}{it}", declare(it)))
            .collect::<Vec<_>>()
            .join("; ");
        let latitude = 24.0 + f64::from(kilometres) / 111.0;
        let start = format!("{},Muestra {name},2,10005,{latitude},-104.6,{declared}", clues(name));

        let age = if name == "children" { "paediatric" } else { "adult" };
        for ward in wards.split(' ') {
            let kind = match ward {
                "icu" => format!("intensive,8,{age},yes"),
                "nicu" => "neonatal-intensive,8,,yes".to_owned(),
                _ if name == "rural" => format!("{ward},8,,"),
                _ => format!("{ward},8,{age},"),
            };
            writeln!(sheet, "{start},{ward},{kind}").expect("a string grows");
        }
    }
    write(world, "region.csv", &sheet);
    cli(world, "facility import region.csv --author operator:1").expect_success();

    for (name, .., wards) in HOSPITALS {
        let free = if name == "heart" { 0 } else { 4 };
        for ward in wards.split(' ') {
            let name = format!("{}/services/{ward}", facility(&clues(name)));
            let count = json!({ "name": name, "beds": { "free": free, "occupied": 8 - free } });
            world.operator.post("/v1/capacities:report", &json!({ "counts": [count] })).ok();
        }
    }
}

/// Returns the ward that a referral has booked, and withdraws the referral.
fn booked_ward(world: &World, name: &str) -> String {
    let referral = read(&world.operator, &json!({ "name": name })).ok()["referral"].take();
    act(&world.operator, &referral, "close", &json!({ "reason": "CLOSE_REASON_WITHDRAWN" })).ok();

    assert_eq!(referral["stage"], "REFERRAL_STAGE_ACCEPTED", "{referral}");
    text(&referral["offers"][0]["service"]).to_owned()
}

fn unidentified_person(desk: &Caller) -> String {
    let label = Uuid::now_v7().simple().to_string();
    let temporary = json!({ "kind": "STANDING_UNIDENTIFIED", "clues": SENDER, "label": label });
    let person = desk.post("/v1/people", &json!({ "person": { "temporary": temporary } })).ok();
    text(&person["number"]).to_owned()
}

fn search_in_cli(world: &World, patient: &Patient) -> String {
    let line = format!("place find {} --author operator:1", patient.arguments());
    text(&cli(world, &line).json()[0]["place"]).to_owned()
}

fn refer_in_cli(world: &World, desk: &Caller, patient: &Patient) -> String {
    let person = unidentified_person(desk);
    let line = format!("referral request {} --person {person}", patient.arguments());
    let created = cli(world, &format!("{line} --author desk:1")).json();
    booked_ward(world, text(&created["name"]))
}

fn refer_in_fhir(world: &World, desk: &Caller, patient: &Patient) -> String {
    let coded = |system| patient.option(system).map(|code| concept(system, code));
    let mut details: Vec<Value> = ["triage", "pathway"].into_iter().filter_map(coded).collect();
    let flags = ["newborn", "pregnant", "ventilator"].into_iter().filter(|it| patient.has(it));
    let years = patient.option("age").map(|years| years.parse::<u32>().expect(years));
    let group = years.map(|years| if years < 18 { "paediatric" } else { "adult" });
    details.extend(flags.chain(group).map(|code| concept("bed-attribute", code)));

    // Without an age in years, a cot for a paediatric patient means a newborn.
    let area = patient.option("area").expect("each row has an area").replace("neonatal-", "");
    let request = json!({
        "resourceType": "ServiceRequest", "status": "active", "intent": "order",
        "code": concept("bed-area", &area), "orderDetail": details,
        "subject": { "reference": format!("Patient/{}", unidentified_person(desk)) },
        "requester": { "reference": format!("Organization/{SENDER}") },
    });
    let created = desk.post("ServiceRequest", &request).ok();
    booked_ward(world, &format!("referrals/{}", text(&created["id"])))
}

fn open_case(desk: &Caller) -> (User, String) {
    let mut user = User::new(desk, "desk");
    user.submit("", "unknown=1");
    let case = user.first_value("case");
    (user, case)
}

/// Searches for a need, and accepts the suggested pathway if it has one.
fn search_at_desk(user: &mut User, case: &str, typed: &str, has_pathway: bool) {
    let need: String = form_urlencoded::byte_serialize(typed.as_bytes()).collect();
    let form = format!("case={case}&need={need}");
    user.submit("case", &form);

    if has_pathway {
        user.assert_shows("Sí, activar");
        user.submit("case", &format!("{form}&pathway={}", user.first_value("pathway")));
    }
    user.assert_shows("Recomendado");
}

fn type_at_desk(desk: &Caller, patient: &Patient) -> String {
    let (mut user, case) = open_case(desk);
    search_at_desk(&mut user, &case, patient.typed, patient.option("pathway").is_some());
    user.first_value("place")
}

/// Sends the patient to the recommended ward, and returns the referral.
fn send_as_recommended(world: &World, user: &mut User) -> Value {
    let (_, query) = user.url.split_once('?').expect("the URL names the case");
    let form = format!("{query}&place={}&now=1", user.first_value("place"));
    user.submit("keep", &form);

    let (_, id) = user.url.split_once("id=").expect(&user.page);
    let name = format!("referrals/{}", id.split_once('&').map_or(id, |(id, _)| id));
    read(&world.operator, &json!({ "name": name })).ok()["referral"].take()
}

#[tokio::test]
async fn every_interface_chooses_the_right_ward() {
    let world = World::start().await;
    import_region(&world);
    let desk = world.staff("desk:1", SENDER);

    for row in include_str!("emergencies.tsv").lines().filter(|row| !row.starts_with('#')) {
        let [typed, options, ward] = row.split('\t').collect::<Vec<_>>().try_into().expect(row);
        let patient = Patient { typed, options };
        let (hospital, ward) = ward.split_once('/').expect(row);
        let expected = format!("{}/services/{ward}", facility(&clues(hospital)));

        assert_eq!(search_in_cli(&world, &patient), expected, "search: {typed}");
        assert_eq!(refer_in_cli(&world, &desk, &patient), expected, "referral: {typed}");
        assert_eq!(refer_in_fhir(&world, &desk, &patient), expected, "FHIR: {typed}");
        assert_eq!(type_at_desk(&desk, &patient), expected, "page: {typed}");
    }
}

#[tokio::test]
async fn stroke_that_turns_out_to_be_haemorrhagic_moves_to_neurosurgery() {
    let world = World::start().await;
    import_region(&world);
    let (mut user, case) = open_case(&world.staff("desk:1", SENDER));
    search_at_desk(&mut user, &case, "EVC 66 años rojo", true);
    let first = send_as_recommended(&world, &mut user);
    assert!(text(&first["offers"][0]["service"]).contains(&clues("general")), "{first}");

    search_at_desk(&mut user, &case, "EVC hemorrágico 66 años rojo", false);
    user.assert_shows("Pierde su cama actual");
    let second = send_as_recommended(&world, &mut user);

    assert!(text(&second["offers"][0]["service"]).contains(&clues("trauma")), "{second}");
    assert_eq!(second["treatment"]["capabilities"], json!(["ct", "neurosurgery"]));
    assert_eq!(read(&world.operator, &first).ok()["referral"]["stage"], "REFERRAL_STAGE_CLOSED");

    search_at_desk(&mut user, &case, "UCI EVC hemorrágico 66 años rojo +código-cerebro", false);
    user.assert_shows("Pierde su cama actual");
    let third = send_as_recommended(&world, &mut user);
    assert_eq!(third["stage"], "REFERRAL_STAGE_ACCEPTED", "{third}");
    assert_eq!(read(&world.operator, &second).ok()["referral"]["stage"], "REFERRAL_STAGE_CLOSED");
}

#[tokio::test]
async fn typed_time_decides_whether_a_stroke_can_be_thrombolysed() {
    let world = World::start().await;
    import_region(&world);
    let desk = world.staff("desk:1", SENDER);

    for (typed, tier, is_asked) in [
        ("EVC hace 1 hora 66 años rojo", "TREATMENT_TIER_PRIMARY", false),
        ("EVC hace 6 horas 66 años rojo", "TREATMENT_TIER_FALLBACK", false),
        ("EVC desde anoche 66 años rojo", "TREATMENT_TIER_PRIMARY", true),
    ] {
        let (mut user, case) = open_case(&desk);
        search_at_desk(&mut user, &case, typed, true);
        assert_eq!(user.page.contains("menciona un tiempo"), is_asked, "{typed}");

        let referral = send_as_recommended(&world, &mut user);

        assert_eq!(referral["treatment"]["tier"], tier, "{typed}");
    }
}
