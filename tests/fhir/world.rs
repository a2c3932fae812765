//! A cluster with sample facilities, and callers with tokens for each role.

use super::http::{Caller, text};
use crate::support::Cluster;
use crate::support::program::root;
use crate::support::secrets::TestPerson;
use crate::support::tokens::{citizen_claims, claims, staff_claims, token, write_callers_file};
use auth::TokenClaims;
use serde_json::{Value, json};
use std::fs;

pub const CURP: &str = "urn:oid:2.16.840.1.113883.4.629";
pub const CLUES: &str = "urn:oid:2.16.840.1.113883.4.631";
pub const CODE_SYSTEMS: &str = "https://cupo.mx/fhir/CodeSystem";

/// A clinic of IMSS-Bienestar, which covers everyone who has no other institution.
pub const CLINIC: &str = "OCIMB900001";
/// A clinic of IMSS, which covers none of the sample people.
pub const OTHER_CLINIC: &str = "OCIMS900002";
/// A hospital with two general wards and an intensive care unit, of ten beds each.
pub const HOSPITAL: &str = "OCIMB900003";
/// A hospital with a burns unit of ten beds.
pub const BURNS_HOSPITAL: &str = "OCIMB900004";
/// A clinic in another state, with no slots until a scenario publishes them.
pub const NORTHERN_CLINIC: &str = "BCIMB900005";

/// The number of slots of each service in [`CLINIC`] and [`OTHER_CLINIC`], for one patient each.
pub const SLOTS: usize = 6;

pub struct World {
    pub cluster: Cluster,
    pub operator: Caller,
}

impl World {
    /// Starts one node.
    pub async fn start() -> Self {
        Self::start_configured(Cluster::configure_one_node().await).await
    }

    /// Starts three nodes. Only the first publishes slots.
    pub async fn start_replicated() -> Self {
        let cluster = Cluster::configure().await;
        cluster.slow_down_elections(6);
        Self::start_configured(cluster).await
    }

    /// Like [`World::start`], for a cluster whose settings a test has changed.
    pub async fn start_configured(mut cluster: Cluster) -> Self {
        write_configuration(&cluster);
        cluster.bootstrap().await;

        // Apply the default policy as it is once all its dates have passed.
        let policy = fs::read_to_string(root().join("crates/input/src/policy/shipped.toml"))
            .expect("the default policy exists")
            .replace("\"2027-01-01T", "\"2020-01-01T");
        let pathways = fs::read_to_string(root().join("crates/input/src/policy/pathways.toml"));
        let policy = policy + &pathways.expect("the example pathways exist");
        let file = cluster.directory().join("policy.toml");
        fs::write(&file, policy).expect("the directory is writable");
        let file = file.to_str().expect("the path is UTF-8");
        cluster.cli(&["policy", "put", file, "--author", "operator:1"]).await.expect_success();

        let operator = Caller::new(&cluster.nodes[0].address).with("accept-language", "en");
        let mut world = Self { cluster, operator };
        world.operator = world.login(&claims("operator:1"));
        world.import_catalogue();
        world
    }

    /// Returns a caller who has a token with these claims.
    pub fn login(&self, claims: &TokenClaims) -> Caller {
        self.operator.with("authorization", &format!("Bearer {}", token(&self.cluster, claims)))
    }

    /// Returns a member of a facility's staff, such as `desk:1`.
    pub fn staff(&self, login: &str, facility: &str) -> Caller {
        self.login(&staff_claims(login, facility))
    }

    /// Registers a sample person, and returns their person ID and their login.
    pub fn citizen(&self, number: usize) -> (String, Caller) {
        let person = json!({ "person": { "curp": TestPerson::new(number).curp } });
        let id = text(&self.operator.post("/v1/people", &person).ok()["number"]).to_owned();
        let caller = self.login(&citizen_claims(number, &id));
        (id, caller)
    }

    /// Returns a caller without credentials. The nodes trust localhost, but not a forwarded call.
    pub fn anonymous(&self) -> Caller {
        self.operator.with("authorization", "").with("x-forwarded-for", "192.0.2.7")
    }

    fn import_catalogue(&self) {
        for code in ["IMB", "IMS"] {
            let body =
                json!({ "institution": { "displayName": format!("Institución de muestra {code}") } }).to_string();
            self.operator
                .send("PUT", &format!("/v1/institutions/{code}"), "application/json", &body)
                .ok();
        }
        let clinic = |code: &str| {
            let specialty = format!("SPECIALTY_{}", code.to_uppercase().replace('-', "_"));
            json!({ "code": code, "kind": { "outpatient": specialty } })
        };
        let ward = |code: &str, area: &str| {
            let bed = json!({ "area": format!("BED_AREA_{area}"), "censable": true });
            json!({ "code": code, "kind": { "bed": bed }, "beds": 10, "confirmed": true })
        };
        let specialties = ["general-practice", "cardiology", "dermatology", "urology", "neurology"];
        let facilities = [
            (CLINIC, specialties.map(clinic).to_vec()),
            (OTHER_CLINIC, vec![clinic("nephrology")]),
            (
                HOSPITAL,
                vec![ward("north", "GENERAL"), ward("south", "GENERAL"), ward("icu", "INTENSIVE")],
            ),
            (BURNS_HOSPITAL, vec![ward("burns", "BURNS")]),
            (NORTHERN_CLINIC, vec![clinic("paediatrics"), clinic("dentistry")]),
        ];
        let records = facilities.map(|(clues, services)| {
            let (latitude, longitude, municipality, zone) = match clues {
                NORTHERN_CLINIC => (32.5, -117.0, 2_004, "America/Tijuana"),
                _ => (17.06, -96.72, 20_067, "America/Mexico_City"),
            };
            json!({
                "clues": clues, "institutionCode": &clues[2..5], "level": "CARE_LEVEL_SECOND",
                "displayName": format!("Unidad de muestra {}", &clues[10..]),
                "position": { "latitude": latitude, "longitude": longitude },
                "municipality": municipality, "timeZone": zone, "services": services,
                "telephone": "555 010 0000", "address": "Calle de Muestra 1",
            })
        });
        self.operator.post("/v1/facilities:import", &json!({ "facilities": records })).ok();
        for specialty in specialties {
            self.publish_agenda(CLINIC, specialty, SLOTS, 1);
        }
        self.publish_agenda(OTHER_CLINIC, "nephrology", SLOTS, 1);
    }

    /// Adds a clinic whose services `visits` and `video` each have twelve slots of a specialty.
    pub fn open_clinic(&self, clues: &str, specialty: &str) {
        let specialty = format!("SPECIALTY_{}", specialty.to_uppercase());
        let facility = json!({
            "clues": clues, "institutionCode": "IMB", "level": "CARE_LEVEL_SECOND",
            "displayName": format!("Clínica de muestra {}", &clues[9..]),
            "position": { "latitude": 17.06, "longitude": -96.72 },
            "municipality": 20_067, "timeZone": "America/Mexico_City",
            "services": [
                { "code": "visits", "kind": { "outpatient": specialty } },
                { "code": "video", "kind": { "teleconsultation": specialty } },
            ],
        });
        self.operator.post("/v1/facilities:import", &json!({ "facilities": [facility] })).ok();
        self.publish_agenda(clues, "visits", 12, 1);
        self.publish_agenda(clues, "video", 12, 1);
    }

    /// Returns this caller at another node.
    pub fn at_node(&self, caller: &Caller, index: usize) -> Caller {
        Caller { address: self.cluster.nodes[index % 3].address.clone(), ..caller.clone() }
    }

    /// Publishes consecutive slots of 20 minutes, from 16:00 UTC in three days.
    pub fn publish_agenda(&self, facility: &str, service: &str, slots: usize, capacity: u32) {
        let start = time_text((now() / 86_400 + 3) * 86_400 + 16 * 3_600);
        let shape = json!({
            "startTime": start, "stepSeconds": 1_200, "lengthSeconds": 1_200, "columns": slots,
            "rowSeconds": 86_400, "rows": 1, "capacity": capacity,
        });
        let path = format!("/v1/facilities/{facility}/services/{service}/agendas");
        self.operator.post(&path, &json!({ "shape": shape })).ok();
    }
}

/// Adds a token issuer and the FHIR settings.
fn write_configuration(cluster: &Cluster) {
    let callers = write_callers_file(cluster.directory());
    for node in &cluster.nodes {
        let mut text = fs::read_to_string(&node.config).expect("the node's configuration exists");
        text += &format!("callers = {callers:?}\n");
        text += "log = \"info,gateway=debug,fhir=debug\"\n";
        if node.id == 1 {
            text +=
                &format!("[fhir]\nurl = \"http://{}/fhir\"\npublish_slots = true\n", node.address);
        }
        fs::write(&node.config, text).expect("the file is writable");
    }
}

/// Returns the seconds since 1970.
pub fn now() -> i64 {
    prost_types::Timestamp::from(std::time::SystemTime::now()).seconds
}

/// Formats seconds since 1970 in RFC 3339.
pub fn time_text(seconds: i64) -> String {
    prost_types::Timestamp { seconds, nanos: 0 }.to_string()
}

/// Returns a Patient that has only a sample person's CURP.
pub fn sample_patient(number: usize) -> Value {
    json!({ "resourceType": "Patient", "identifier": [{ "system": CURP, "value": TestPerson::new(number).curp }] })
}

/// Returns the proposals for a specialty at a facility.
pub fn proposals(caller: &Caller, facility: &str, specialty: &str) -> Vec<Value> {
    caller
        .get(&format!(
            "Appointment/$find?specialty={specialty}&location-reference=Location/{facility}"
        ))
        .matches()
}

/// Returns a CodeableConcept in one of cupo's code systems.
pub fn concept(system: &str, code: &str) -> Value {
    json!({ "coding": [{ "system": format!("{CODE_SYSTEMS}/{system}"), "code": code }] })
}
