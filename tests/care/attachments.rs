//! Files in the document store, through the CLI, the JSON API and FHIR.

use super::network::{
    FOREIGN, HOME, OWN, act, assert_rejected, cli, consent, open, publish_key, received, revoke,
    sync, write,
};
use crate::faults::garage::{BUCKET, Garage, REGION};
use crate::fhir::http::{Caller, Response, items, text};
use crate::fhir::world::World;
use crate::support::Cluster;
use crate::support::secrets::SecretScanner;
use crate::support::wait::wait_until;
use api::names::last_segment;
use bytes::Bytes;
use serde_json::{Value, json};
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use tempfile::TempDir;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tonic::codegen::http::Request;

const FINDING: &str = "Hallazgo inventado de muestra";

fn pdf(bytes: usize) -> String {
    format!("%PDF-1.7\n{}", FINDING.repeat(bytes / FINDING.len()))
}

async fn start(settings: &str) -> World {
    let cluster = Cluster::configure_one_node().await;
    let text = fs::read_to_string(cluster.config_file()).expect("the cluster file exists");
    let text = format!("{text}\n[documents]\n{settings}\n");
    fs::write(cluster.config_file(), text).expect("the directory is writable");
    let world = World::start_configured(cluster).await;
    open(&world);
    world
}

async fn start_with_folder() -> (World, TempDir) {
    let folder = tempfile::tempdir().expect("a temporary directory");
    (start(&format!("to = {:?}", folder.path())).await, folder)
}

fn objects(store: &Path) -> Vec<PathBuf> {
    let list = |path: &Path| fs::read_dir(path).expect("a folder").flatten().map(|it| it.path());
    list(store).flat_map(|folder| list(&folder)).collect()
}

fn run(world: &World, line: &str) -> Value {
    cli(world, &format!("{line} --author facility:1")).json()
}

/// Completes a scan at [`OWN`] for a consultation at [`HOME`], and returns the study's name.
fn complete_study(world: &World, person: &str) -> String {
    let terms = format!("--person {person} --result-within 1d --author desk:1");
    let search = "study find --study ct --specialty cardiology --near 18,-96";
    let found = cli(world, &format!("{search} {terms}")).json();
    let [scan, visit] = ["study_place", "visit_place"].map(|key| text(&found[0][key]));
    let study = cli(world, &format!("study book {scan} {visit} {terms}")).json();
    for step in ["arrive", "fulfil"] {
        let booking = text(&study["booking"]);
        cli(world, &format!("booking {step} {booking} --author operator:1")).expect_success();
    }
    text(&study["name"]).to_owned()
}

fn post_result(caller: &Caller, study: &str, contents: &str) -> Response {
    let order = format!("ServiceRequest/study-{}", last_segment(study));
    caller.with("x-security-context", &order).send(
        "POST",
        "Binary?release=true",
        "text/html",
        contents,
    )
}

/// Sends half of a result over HTTP/1.1 and then HTTP/2, and drops each connection.
async fn assert_dropped_uploads_leave_nothing(caller: &Caller, study: &str, store: &Path) {
    let half = pdf(600_000);
    let caller = caller
        .with("x-security-context", &format!("ServiceRequest/study-{}", last_segment(study)))
        .with("content-type", "application/pdf")
        .with("content-length", "1200000");
    let address = caller.address.as_str();
    let mut head = format!("POST /fhir/Binary HTTP/1.1\r\nhost: {address}\r\n");
    let mut request = Request::post(format!("http://{address}/fhir/Binary"));
    for (name, value) in &caller.headers {
        head += &format!("{name}: {value}\r\n");
        request = request.header(name.as_str(), value.as_str());
    }

    let mut stream = TcpStream::connect(address).await.expect("the node listens");
    stream.write_all(format!("{head}\r\n{half}").as_bytes()).await.expect("the node reads");
    wait_until("a marker and a part are stored", async || objects(store).len() == 2).await;
    drop(stream);
    wait_until("the HTTP/1.1 upload is deleted", async || objects(store).is_empty()).await;

    let stream = TcpStream::connect(address).await.expect("the node listens");
    let (sender, connection) = h2::client::handshake(stream).await.expect("the handshake succeeds");
    let connection = tokio::spawn(connection);
    let mut sender = sender.ready().await.expect("a request can be sent");
    let request = request.body(()).expect("the headers are valid");
    let (_response, mut body) = sender.send_request(request, false).expect("the request is sent");
    body.send_data(Bytes::from(half), false).expect("the stream is open");
    wait_until("a marker and a part are stored", async || objects(store).len() == 2).await;
    connection.abort();
    wait_until("the HTTP/2 upload is deleted", async || objects(store).is_empty()).await;
}

fn download(caller: &Caller, file: &Value) -> Response {
    caller.get(&format!("Binary/{}", last_segment(text(&file["name"]))))
}

/// Returns the name of the study.
fn deliver_and_correct(world: &World) -> String {
    let (person, citizen) = world.citizen(1);
    let doctor = world.staff("desk:1", HOME);
    let laboratory = world.staff("facility:2", OWN);
    let study = complete_study(world, &person);
    let scan = pdf(5_000_000);
    write(world, "scan.pdf", &scan);
    let file = run(world, &format!("document attach {study} scan.pdf --facility {OWN}"));
    assert!(download(&doctor, &file).text == scan, "the doctor gets the same bytes");
    assert_eq!(download(&world.staff("desk:3", FOREIGN), &file).status, 403);
    assert_eq!(download(&citizen, &file).status, 404);
    assert_eq!(act(&doctor, &file, "release", &json!({})).status, 403);
    act(&laboratory, &file, "release", &json!({})).ok();
    assert!(download(&citizen, &file).text == scan, "the patient gets the same bytes");
    assert_eq!(download(&world.citizen(2).1, &file).status, 403);

    assert_eq!(post_result(&laboratory, &study, "<b>Corregido</b>").status, 201);
    assert_eq!(download(&citizen, &file).status, 404);
    let search = format!("DocumentReference?related=ServiceRequest/study-{}", last_segment(&study));
    let versions = citizen.get(&search).matches();
    assert_eq!(versions[0]["status"], "entered-in-error");
    assert_eq!(versions[1]["docStatus"], "amended");
    let url = text(&versions[1]["content"][0]["attachment"]["url"]);
    assert_eq!(doctor.get(url).header("content-type"), "text/plain; charset=utf-8");
    let resource = doctor.with("accept", "application/fhir+json").get(url).ok();
    assert_eq!(resource["data"], "PGI+Q29ycmVnaWRvPC9iPg==");
    study
}

/// Returns the FHIR responses about a delivered and corrected result.
pub async fn fhir_responses() -> Vec<String> {
    let (world, _folder) = start_with_folder().await;
    deliver_and_correct(&world);
    world.operator.received.lock().expect("no test panicked").clone()
}

#[tokio::test]
async fn result_reaches_its_doctor_and_patient_and_is_stored_encrypted() {
    let (world, folder) = start_with_folder().await;
    let study = deliver_and_correct(&world);

    publish_key(&world, HOME);
    write(&world, "note.txt", FINDING);
    let file = run(&world, &format!("document attach {study} note.txt --facility {OWN}"));
    assert_eq!(file["media_type"], "application/octet-stream");
    sync(&world, HOME).expect_success();
    assert_eq!(received(&world, HOME), [FINDING]);

    let scanner = SecretScanner::for_strings("the scan", &[FINDING.to_owned()]);
    assert!(scanner.assert_absent_under(folder.path()) > 0);
    assert!(scanner.assert_absent_under(world.cluster.nodes[0].data_dir.as_path()) > 0);
}

#[tokio::test]
#[ignore = "suite: integrations"]
async fn result_is_delivered_through_a_bucket() {
    let store = Garage::start();
    let mut key = tempfile::NamedTempFile::new().expect("a temporary file");
    key.write_all(store.credentials.as_bytes()).expect("the file is writable");
    let settings = format!(
        "to = 's3://{BUCKET}/files'\nregion = '{REGION}'\nendpoint = {:?}\ncredentials = {:?}",
        store.endpoint,
        key.path()
    );
    deliver_and_correct(&start(&settings).await);
}

#[tokio::test]
async fn failed_upload_leaves_nothing_and_a_lost_store_stops_no_booking() {
    let (world, folder) = start_with_folder().await;
    let laboratory = world.staff("facility:2", OWN);
    let study = complete_study(&world, &world.citizen(1).0);
    let large = pdf((25 << 20) + 100);
    for (contents, expected) in [("", "empty"), ("MZ\0", "not a PDF"), (&large, "25 MB")] {
        assert_rejected(&post_result(&laboratory, &study, contents), expected);
        assert_eq!(objects(folder.path()).len(), 0, "{expected}");
    }
    assert_dropped_uploads_leave_nothing(&laboratory, &study, folder.path()).await;
    let start = || laboratory.post("/v1/uploads:start", &json!({ "parent": study }));
    let mut part = start().ok();
    part["data"] = "JVBERi0=".into();
    let colleague = world.staff("facility:3", OWN);
    assert_rejected(&colleague.post("/v1/uploads:write", &part), "TRANSFER_EXPIRED");
    let token = laboratory.post("/v1/uploads:write", &part).ok();
    laboratory.post("/v1/uploads:cancel", &token).ok();
    assert_rejected(&laboratory.post("/v1/uploads:finish", &token), "TRANSFER_EXPIRED");
    assert_eq!(objects(folder.path()).len(), 0);

    let created = post_result(&laboratory, &study, &pdf(100));
    fs::write(&objects(folder.path())[0], [0; 100]).expect("the part is writable");
    assert_rejected(&laboratory.get(created.header("location")), "FILE_DAMAGED");
    drop(folder);
    assert!(start().text.contains("DOCUMENT_STORE_UNAVAILABLE"));
    wait_until("the log and the health check name the store", async || {
        world.cluster.nodes[0].read_log().contains("document-store")
            && cli(&world, "cluster health --author operator:1").out.contains("document-store")
    })
    .await;
    let slots = format!("/v1/facilities/{HOME}/services/cardiology/slots");
    let slots = world.operator.get(&slots).ok();
    let slot = items(&slots["slots"]).last().expect("a free slot");
    let person = world.citizen(2).0;
    let booking =
        json!({ "legs": [{ "candidates": [{ "name": slot["name"] }] }], "person": person });
    world.staff("desk:1", HOME).post("/v1/bookings", &booking).ok();
}

#[tokio::test]
async fn document_needs_consent_and_is_sealed_once_its_reader_has_a_key() {
    let (world, _folder) = start_with_folder().await;
    let (person, citizen) = world.citizen(1);
    let given = consent(&citizen, &person, &["RECORDS"]);
    let note = pdf(600_000);
    write(&world, "note.pdf", &note);
    write(&world, "other.pdf", &pdf(100));
    let terms = format!("--person {person} --facility {OWN} --kind discharge --day 2026-01-05");
    let document = run(&world, &format!("document publish note.pdf {terms}"));
    let reader = world.staff("desk:1", FOREIGN);
    let request =
        act(&reader, &document, "request", &json!({ "person": { "number": person } })).ok();
    let name = text(&request["request"]["name"]);
    let wrong = cli(&world, &format!("document send {name} other.pdf --author facility:1"));
    assert!(wrong.err.contains("hash differs"), "{wrong:?}");
    let deliver = |to: &str, key: &str| {
        run(&world, &format!("document send {name} note.pdf"));
        run(&world, &format!("document fetch {name} --to {to}{key}"));
        assert!(fs::read_to_string(world.cluster.directory().join(to)).is_ok_and(|it| it == note));
        run(&world, &format!("document attachments {name} --facility {FOREIGN}"))[0].clone()
    };
    assert_eq!(deliver("first.pdf", "")["media_type"], "application/pdf");
    publish_key(&world, FOREIGN);
    let unsealed =
        world.staff("facility:2", OWN).post("/v1/uploads:start", &json!({ "parent": name }));
    assert_rejected(&unsealed, "WRONG_ENVELOPE_KEY");
    let file = deliver("second.pdf", &format!(" --key {FOREIGN}.key"));
    assert_eq!(file["media_type"], "application/octet-stream");
    act(&reader, &file, "download", &json!({})).ok();
    revoke(&citizen, &given);
    assert_rejected(&act(&reader, &file, "download", &json!({})), "NEEDS_PERMISSION");
}

#[tokio::test]
async fn file_survives_key_rotation_and_a_restore() {
    let (mut world, _folder) = start_with_folder().await;
    let laboratory = world.staff("facility:2", OWN);
    let study = complete_study(&world, &world.citizen(1).0);
    let created = post_result(&laboratory, &study, &pdf(100));
    let directory = world.cluster.directory();
    fs::copy(directory.join("identity.toml"), directory.join("own.toml")).expect("a key file");
    let keys = |line: &str| cli(&world, &format!("keys {line} --author operator:1"));
    keys("rotate own.toml").expect_success();
    wait_until("the file's key to move", async || keys("status").json()[1]["people"] == 1).await;
    keys("retire own.toml --key-version 1 --force").expect_success();
    assert_eq!(laboratory.get(created.header("location")).text, pdf(100));

    restore_first_node(&mut world).await;
    assert_eq!(laboratory.get(created.header("location")).text, pdf(100));
}

/// Kills every node, and starts a new incarnation from the first one's data.
async fn restore_first_node(world: &mut World) {
    world.cluster.wait_until_converged().await;
    for node in &mut world.cluster.nodes {
        node.kill();
    }
    let node = &world.cluster.nodes[0];
    let lost = world.cluster.directory().join("lost");
    fs::rename(&node.data_dir, lost).expect("the directory is writable");
    let file = world.cluster.config_file();
    let settings = fs::read_to_string(&file)
        .expect("the cluster file exists")
        .replace("incarnation = 1", "incarnation = 2");
    fs::write(file, settings).expect("the file is writable");
    let config = node.config.display().to_string();
    let restore = format!("snapshot restore --config {config} --from lost --accept-loss");
    // The patient's CURP token still depends on the key that was retired by force.
    cli(world, &format!("{restore} --accept-other-keys")).expect_success();
    world.cluster.nodes[0].start();
    world.cluster.wait_until_ready().await;
}

#[tokio::test]
#[ignore = "suite: stress"]
async fn fifty_uploads_at_once_add_under_200_megabytes() {
    let (world, _folder) = start_with_folder().await;
    let study = complete_study(&world, &world.citizen(1).0);
    let staff: Vec<_> = (1..=50).map(|id| world.staff(&format!("facility:{id}"), OWN)).collect();
    let status = format!("/proc/{}/status", world.cluster.nodes[0].pid());
    let kilobytes = |field: &str| -> u64 {
        let status = fs::read_to_string(&status).expect("the node runs");
        let mut words = status.split_whitespace().skip_while(|word| *word != field);
        words.nth(1).and_then(|it| it.parse().ok()).expect("the field exists")
    };
    let before = kilobytes("VmRSS:");
    let scan = pdf(5_000_000);
    std::thread::scope(|scope| {
        for caller in &staff {
            scope.spawn(|| {
                // Each upload replaces the last, possibly before that one has responded.
                let response = post_result(caller, &study, &scan);
                assert!(
                    response.status == 201 || response.text.contains("UNKNOWN_ATTACHMENT"),
                    "{response:?}"
                );
            });
        }
    });
    let added = kilobytes("VmHWM:") - before;
    println!("fifty uploads added {added} kB");
    assert!(added < 200_000, "{added} kB");
}

#[tokio::test]
async fn latin1_result_is_served_with_its_bytes_and_charset() {
    let (world, _folder) = start_with_folder().await;
    let study = complete_study(&world, &world.citizen(1).0);
    fs::write(world.cluster.directory().join("a.txt"), b"5 \xb5g/l").expect("a writable folder");

    let file = run(&world, &format!("document attach {study} a.txt --facility {OWN}"));

    let doctor = world.staff("desk:1", HOME).with("accept", "application/fhir+json");
    let resource = download(&doctor, &file).ok();
    assert_eq!(resource["contentType"], "text/plain; charset=windows-1252");
    assert_eq!(resource["data"], "NSC1Zy9s");
}
