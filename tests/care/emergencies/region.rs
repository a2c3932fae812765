//! A cluster as `cupo setup` and `cupo cluster init` leave it, with a few sample hospitals.

use super::patient::Patient;
use crate::care::network::{act, facility, read};
use crate::fhir::http::{Caller, items, text};
use crate::fhir::world::{now, time_text};
use crate::support::client::Client;
use crate::support::machine::{CorePermit, first_free_port, reserve_core};
use crate::support::program::{CommandOutput, cupo, run};
use crate::support::wait_until;
use auth::ClientTls;
use serde_json::{Value, json};
use std::fmt::Write;
use std::fs;
use std::process::{Child, Stdio};
use tempfile::TempDir;

/// A small hospital that refers every patient. It has a general ward and a clinic.
pub const SENDER: &str = "DGIMB900020";

/// Its latitude and longitude.
pub const SENDER_POSITION: &str = "24.0,-104.6";

/// Each hospital's name, kilometres from the sender, capabilities and wards. Only the emergency
/// ward of `heart` is full.
const HOSPITALS: [(&str, u32, &str, &str); 8] = [
    ("rural", 4, "", "emergency"),
    ("scanner", 7, "ct", "emergency"),
    ("maternity", 9, "caesarean blood", "labour nicu"),
    ("general", 12, "ct thrombolysis blood", "emergency icu"),
    ("children", 16, "", "emergency icu"),
    ("trauma", 19, "ct trauma-surgery neurosurgery blood", "emergency icu burns"),
    ("heart", 30, "catheterisation thrombolysis", "emergency"),
    ("far", 400, CAPABILITIES, "emergency icu labour nicu burns"),
];

const CAPABILITIES: &str =
    "catheterisation thrombolysis ct trauma-surgery neurosurgery caesarean blood";

pub fn clues(hospital: &str) -> String {
    let index = HOSPITALS.iter().position(|(name, ..)| *name == hospital).expect(hospital);
    format!("DGIMB90003{index}")
}

/// Returns `hospital/ward` for a service's resource name.
pub fn short_name(service: &str) -> String {
    let (_, ward) = service.rsplit_once('/').expect(service);
    let hospital = HOSPITALS.iter().find(|(name, ..)| service.contains(&clues(name)));
    format!("{}/{ward}", hospital.map_or("sender", |(name, ..)| name))
}

pub struct Region {
    pub operator: Caller,
    /// The sender's desk.
    pub desk: Caller,
    /// The sender's doctors and nurses.
    pub ward: Caller,
    pub grpc: Client,
    node: Child,
    directory: TempDir,
    _core: CorePermit,
}

impl Drop for Region {
    fn drop(&mut self) {
        self.node.kill().and_then(|()| self.node.wait()).expect("the node stops");
    }
}

impl Region {
    pub async fn install() -> Self {
        let core = reserve_core().await;
        let directory = tempfile::tempdir().expect("a temporary directory");
        let port = first_free_port();
        let address = format!("127.0.0.1:{port}");
        let mut setup = cupo(&["setup", "sample", "--machine", &address, "--to"]);
        setup.arg(directory.path().join("sample"));
        run(setup).expect_success();

        // The default port for metrics may be another test's.
        let node = cupo(&["server", "run", "--config", "node.toml"])
            .current_dir(directory.path().join("sample/node-1"))
            .env("CUPO_NODE_METRICS_LISTEN", format!("127.0.0.1:{}", port + 1))
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("the binary starts");

        let authority = directory.path().join("sample/operator/certificates/authority.pem");
        let tls = ClientTls::new(Some(&authority), None).expect("the certificate is valid");
        let caller = Caller::over_tls(&address, &authority).with("accept-language", "en");
        let mut region = Self {
            operator: caller.clone(),
            desk: caller.clone(),
            ward: caller,
            grpc: Client::with_tls([address.as_str()].into_iter(), &tls),
            node,
            directory,
            _core: core,
        };
        wait_until("the node asks for a sign-in", async || {
            region.grpc.status(0).await.is_err_and(|it| it.code() == tonic::Code::Unauthenticated)
        })
        .await;
        region.cli(&["cluster", "init", "--timeout", "90s"]).expect_success();

        region.operator = region.login(&["operator:1"]);
        region.import_hospitals();
        region.desk = region.staff("desk:1", SENDER);
        region.ward = region.staff("facility:1", SENDER);
        region
    }

    /// Runs a command in the shell that `operator/env` prepares, with JSON output.
    pub fn cli(&self, arguments: &[&str]) -> CommandOutput {
        self.run_as_operator(&[&["-o", "json"], arguments].concat())
    }

    fn run_as_operator(&self, arguments: &[&str]) -> CommandOutput {
        let operator = self.directory.path().join("sample/operator");
        let mut command = cupo(arguments);
        command.current_dir(&operator).env("CUPO_LANG", "en");

        let script = fs::read_to_string(operator.join("env")).expect("the set-up wrote it");
        command.envs(script.lines().filter_map(|it| it.strip_prefix("export ")?.split_once('=')));
        run(command)
    }

    fn login(&self, subject: &[&str]) -> Caller {
        let issue = ["token", "issue", "--keys", "issuer.toml", "--for"];
        let token = self.run_as_operator(&[&issue, subject].concat()).expect_success();
        self.operator.with("authorization", &format!("Bearer {}", token.trim()))
    }

    pub fn staff(&self, login: &str, clues: &str) -> Caller {
        self.login(&[login, "--facility", clues, "--institution", "IMB"])
    }

    fn import_hospitals(&self) {
        let sender = format!("{SENDER},Centro de muestra,2,10005,{SENDER_POSITION},");
        let mut sheet = format!(
            "CLUES,Facility name,Level of care,Municipality code,Latitude,Longitude,Capabilities,\
             Service,Bed type,Beds,Age group,Ventilator,Specialty\n\
             {sender},general,general,60,,,\n\
             {sender},clinic,,,,,general-practice\n"
        );
        let mut counts = vec![bed_count(SENDER, "general", 60, 0)];
        for (name, kilometres, has, wards) in HOSPITALS {
            let declare = |it| if has.split(' ').any(|has| has == it) { "" } else { "no " };
            let declared = CAPABILITIES
                .split(' ')
                .map(|it| format!("{}{it}", declare(it)))
                .collect::<Vec<_>>()
                .join("; ");
            let latitude = 24.0 + f64::from(kilometres) / 111.0;
            let start =
                format!("{},Muestra {name},2,10005,{latitude},-104.6,{declared}", clues(name));

            let age = if name == "children" { "paediatric" } else { "adult" };
            let free = if name == "heart" { 0 } else { 4 };
            for ward in wards.split(' ') {
                let kind = match ward {
                    "icu" => format!("intensive,8,{age},yes"),
                    "nicu" => "neonatal-intensive,8,,yes".to_owned(),
                    _ if name == "rural" => format!("{ward},8,,"),
                    _ => format!("{ward},8,{age},"),
                };
                writeln!(sheet, "{start},{ward},{kind},").expect("a string grows");
                counts.push(bed_count(&clues(name), ward, free, 8 - free));
            }
        }

        let file = self.directory.path().join("sample/operator/region.csv");
        fs::write(file, sheet).expect("the directory is writable");
        self.cli(&["facility", "import", "region.csv"]).expect_success();
        self.operator.post("/v1/capacities:report", &json!({ "counts": counts })).ok();

        let shape = json!({
            "startTime": time_text((now() / 3_600 + 2) * 3_600), "stepSeconds": 600,
            "lengthSeconds": 600, "columns": 30, "rowSeconds": 86_400, "rows": 1, "capacity": 1,
        });
        let path = format!("/v1/facilities/{SENDER}/services/clinic/agendas");
        self.operator.post(&path, &json!({ "shape": shape })).ok();
    }

    /// Registers a new patient of the row's age, and returns their person ID.
    pub fn register(&self, patient: &Patient) -> String {
        let days = match patient.age_years() {
            _ if patient.has("newborn") => 2,
            years => i64::from(years.unwrap_or(50)) * 365 + 150,
        };
        let born = time_text(now() - days * 86_400);
        let details = json!({ "fullName": "Alex Ejemplo Muestra", "birthDate": born[..10] });
        let body = json!({ "details": details, "allowDuplicate": true });
        text(&self.ward.post("/v1/patients:register", &body).ok()["patient"]["person"]).to_owned()
    }

    /// Books a place of the sender for a patient, and returns the booking.
    pub fn book(&self, person: &str, place: &str) -> Value {
        let body = json!({ "person": person, "legs": [{ "candidates": [{ "name": place }] }] });
        self.ward.post("/v1/bookings", &body).ok()["grants"][0].take()
    }

    /// Withdraws the one referral that is open, if any, and returns it as it was.
    pub fn take_referral(&self) -> Option<Value> {
        let open = self.operator.get("/v1/referrals?consistency.linearizable=true").ok();
        let listed = match items(&open["referrals"]) {
            [] => return None,
            [only] => only,
            several => panic!("several referrals are open: {several:?}"),
        };

        let referral = read(&self.operator, listed).ok()["referral"].take();
        act(&self.operator, &referral, "close", &json!({ "reason": "CLOSE_REASON_WITHDRAWN" }))
            .ok();
        Some(referral)
    }
}

fn bed_count(clues: &str, ward: &str, free: u32, occupied: u32) -> Value {
    let name = format!("{}/services/{ward}", facility(clues));
    json!({ "name": name, "beds": { "free": free, "occupied": occupied } })
}
