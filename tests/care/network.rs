//! Three neighbouring facilities with pharmacies, and steps that the tests share.

use crate::fhir::http::{Caller, Response, text};
use crate::fhir::world::{World, now, time_text};
use crate::support::program::{CommandOutput, cupo, root, run};
use serde_json::{Value, json};
use std::fs;
use std::path::PathBuf;
use std::time::{Duration, SystemTime};

/// A clinic of the institution that covers the sample people. It has cardiology.
pub const HOME: &str = "OCIMB900011";
/// A hospital of the same institution, 11 km away. It has a scanner.
pub const OWN: &str = "OCIMB900012";
/// A hospital of another institution, 1 km away. It has a scanner.
pub const FOREIGN: &str = "OCIMS900013";

/// The keys of invented medicines. The last is controlled.
pub const CLAVES: [&str; 3] = ["999.000.7301.00", "999.000.7302.00", "999.000.7303.00"];

pub const DAY: i64 = 86_400;

pub fn facility(clues: &str) -> String {
    format!("facilities/{clues}")
}

/// Adds the facilities and the medicines. [`HOME`] has one slot every day from two days on, and
/// [`OWN`] has one in two hours and another five days later.
pub fn open(world: &World) {
    let records = [(HOME, 18.0, "cardiology"), (OWN, 18.1, "ct"), (FOREIGN, 18.01, "ct")];
    let records = records.map(|(clues, latitude, code)| {
        let kind = json!({ "outpatient": format!("SPECIALTY_{}", code.to_uppercase()) });
        json!({
            "clues": clues, "institutionCode": &clues[2..5], "level": "CARE_LEVEL_SECOND",
            "displayName": format!("Unidad de muestra {}", &clues[9..]),
            "position": { "latitude": latitude, "longitude": -96.0 }, "municipality": 20_067,
            "timeZone": "America/Mexico_City", "services": [{ "code": code, "kind": kind }],
        })
    });
    world.operator.post("/v1/facilities:import", &json!({ "facilities": records })).ok();
    let agendas = [
        (HOME, "cardiology", 2 * DAY, DAY, 12),
        (OWN, "ct", 0, 5 * DAY, 2),
        (FOREIGN, "ct", 0, DAY, 1),
    ];
    for (clues, code, first, step, rows) in agendas {
        publish_slots(world, clues, code, [first, step, rows]);
    }
    let medicines = [("Muestrina", 4), ("Ejemplol", 4), ("Sedante de muestra", 2)];
    let medicines = CLAVES.iter().zip(medicines).map(|(clave, (description, group))| {
        json!({ "clave": clave, "description": description, "group": group })
    });
    let body = json!({ "medicines": medicines.collect::<Vec<_>>() });
    world.operator.post("/v1/medicines:import", &body).ok();
}

/// Publishes `rows` slots, `step` seconds apart, from about two hours plus `first` seconds on.
pub fn publish_slots(world: &World, clues: &str, code: &str, [first, step, rows]: [i64; 3]) {
    let shape = json!({
        "startTime": time_text((now() / 3_600 + 2) * 3_600 + first), "stepSeconds": 1_200,
        "lengthSeconds": 1_200, "columns": 1, "rowSeconds": step, "rows": rows, "capacity": 1,
    });
    let path = format!("/v1/facilities/{clues}/services/{code}/agendas");
    world.operator.post(&path, &json!({ "shape": shape })).ok();
}

pub async fn start() -> World {
    let world = World::start().await;
    open(&world);
    world
}

/// Applies the default policy with prescriptions permitted across institutions from `year`.
pub fn permit_prescriptions_from(world: &World, year: u32) {
    let policy = fs::read_to_string(root().join("crates/input/src/policy/shipped.toml"))
        .expect("the default policy exists")
        .replace("\"2027-01-01T", "\"2020-01-01T");
    assert!(policy.contains("\"2028-01-01T"));
    let file =
        write(world, "policy.toml", &policy.replace("\"2028-01-01T", &format!("\"{year}-01-01T")));
    cli(world, &format!("policy put {} --author operator:1", file.display())).expect_success();
}

/// Records a citizen's own consent for every institution, and returns its number.
pub fn consent(citizen: &Caller, person: &str, purposes: &[&str]) -> String {
    let purposes: Vec<_> = purposes.iter().map(|it| format!("PURPOSE_{it}")).collect();
    let body = json!({
        "person": { "number": person },
        "scope": { "purposes": purposes, "untilTime": time_text(now() + 60 * DAY) },
        "given": { "channel": "CHANNEL_APP" },
    });
    citizen.post("/v1/consents", &body).ok()["id"].as_str().unwrap_or("0").to_owned()
}

pub fn revoke(citizen: &Caller, consent: &str) {
    let body = json!({ "bookings": "DISPOSAL_RELEASE", "given": { "channel": "CHANNEL_APP" } });
    citizen.post(&format!("/v1/consents/{consent}:revoke"), &body).ok();
}

/// Calls a method of a resource.
pub fn act(caller: &Caller, resource: &Value, method: &str, body: &Value) -> Response {
    caller.post(&format!("/v1/{}:{method}", text(&resource["name"])), body)
}

/// Reads the latest state of a resource.
pub fn read(caller: &Caller, resource: &Value) -> Response {
    caller.get(&format!("/v1/{}?consistency.linearizable=true", text(&resource["name"])))
}

/// Returns a caller who sends their token as the web UI's cookie.
pub fn browser(caller: &Caller) -> Caller {
    let token = caller.headers.iter().find_map(|(_, value)| value.strip_prefix("Bearer "));
    let cookie = format!("cupo_login={}", token.expect("the caller has a token"));
    caller.stranger().with("cookie", &cookie).with("origin", &caller.origin())
}

/// Returns the HTML of a page of the ward portal, in Spanish.
pub fn ward_page(caller: &Caller, page: &str) -> String {
    let response = browser(caller).get(&format!("/web/ward/{page}"));
    assert_eq!(response.status, 200, "{response:?}");
    response.text
}

#[track_caller]
pub fn assert_rejected(response: &Response, expected: &str) {
    assert!(
        (400..500).contains(&response.status) && response.text.contains(expected),
        "expected {expected}: {response:?}"
    );
}

/// Writes a file next to the cluster's.
pub fn write(world: &World, name: &str, contents: &str) -> PathBuf {
    let file = world.cluster.directory().join(name);
    fs::create_dir_all(file.parent().expect("a folder")).expect("the directory is writable");
    fs::write(&file, contents).expect("the directory is writable");
    // `cupo document sync` waits for a recent file to settle.
    let saved = SystemTime::now() - Duration::from_secs(3_600);
    fs::File::open(&file).and_then(|it| it.set_modified(saved)).expect("the file is ours");
    file
}

/// Runs a command line in the cluster's directory, with JSON output.
pub fn cli(world: &World, line: &str) -> CommandOutput {
    let mut command = cupo(&line.split(' ').collect::<Vec<_>>());
    command.args(["-o", "json"]).current_dir(world.cluster.directory());
    command.env("CUPO_LANG", "en").env("CUPO_CLUSTER", world.cluster.config_file());
    run(command)
}

/// Publishes a new envelope key, whose secret is in `CLUES.key`.
pub fn publish_key(world: &World, clues: &str) {
    cli(world, &format!("envelope key new --facility {clues} --to {clues}.key")).expect_success();
    cli(world, &format!("envelope key publish {clues}.key --author operator:1")).expect_success();
}

/// Runs `cupo document sync` on a facility's folder, which is named after its CLUES.
pub fn sync(world: &World, clues: &str) -> CommandOutput {
    write(world, &format!("{clues}/unrelated.txt"), "Otro archivo");
    let has_key = world.cluster.directory().join(format!("{clues}.key")).exists();
    let key = if has_key { format!(" --key {clues}.key") } else { String::new() };
    cli(world, &format!("document sync {clues} --facility {clues}{key} --author facility:1"))
}

/// Returns the contents of the documents that [`sync`] has saved for a facility.
pub fn received(world: &World, clues: &str) -> Vec<String> {
    let files = fs::read_dir(world.cluster.directory().join(clues).join("received"));
    let read = |file: fs::DirEntry| fs::read_to_string(file.path()).expect("the file is text");
    files.into_iter().flatten().flatten().map(read).collect()
}
