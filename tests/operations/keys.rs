//! Tests the rotation of identity keys on a running cluster.

use super::reload::append;
use super::settings::{assert_rejected, wait_until};
use crate::support::client::{is_final, request_id, with_deadline};
use crate::support::cluster::READY_TIMEOUT;
use crate::support::program::CommandOutput;
use crate::support::secrets::TestPerson;
use crate::support::{Client, Cluster, error_reason};
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::person_reference::Person;
use api::v1::{self, ErrorReason};
use bytes::Bytes;
use serde_json::{Value, json};
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;
use tonic::Status;

const INITIAL_KEY_FILE_TEXT: &str = "current = 1\n[[key]]\nversion = 1\n\
    secret = \"00112233445566778899aabbccddeeff102132435465768798a9bacbdcedfe0f\"\n";

/// The number of different CURPs (personal ID codes) that `TestPerson::new` can generate.
const PEOPLE_MAX: usize = 1_000;

/// Replaces a key file, as Kubernetes updates a secret.
fn write_keys(file: &Path, text: &str, mode: u32) {
    let temporary = file.with_extension("new");
    fs::write(&temporary, text).expect("the directory is writable");
    fs::set_permissions(&temporary, Permissions::from_mode(mode)).expect("the test owns the file");
    fs::rename(temporary, file).expect("the directory is writable");
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).expect("the key file exists")
}

fn node_key_file(cluster: &Cluster, index: usize) -> PathBuf {
    cluster.nodes[index].config.with_extension("keys")
}

fn operator_key_file(cluster: &Cluster) -> PathBuf {
    cluster.directory().join("identity.toml")
}

fn install_initial_keys(cluster: &Cluster, index: usize) {
    let file = node_key_file(cluster, index);
    write_keys(&file, INITIAL_KEY_FILE_TEXT, 0o600);
    append(
        &cluster.nodes[index],
        &format!("identity_keys = {file:?}\nlog = \"info,node=trace\"\n"),
    );
}

/// Starts a cluster in which each node, and the operator, has its own copy of the key file.
async fn start_cluster_with_key_files() -> Cluster {
    let mut cluster = Cluster::configure().await;
    (0..3).for_each(|index| install_initial_keys(&cluster, index));
    write_keys(&operator_key_file(&cluster), INITIAL_KEY_FILE_TEXT, 0o600);
    cluster.bootstrap_without_policy().await;
    cluster
}

async fn run_keys_command(cluster: &Cluster, command: &str, flags: &[&str]) -> CommandOutput {
    let file = operator_key_file(cluster).display().to_string();
    let arguments = ["keys", command, &file, "-o", "json", "--timeout", "30s"];
    cluster.cli(&[&arguments, flags].concat()).await
}

async fn status(cluster: &Cluster) -> Value {
    let out = cluster.cli(&["keys", "status", "-o", "json"]).await.out;
    serde_json::from_str(&out).unwrap_or_default()
}

async fn try_register(client: &Client, node: usize, number: usize) -> Result<Bytes, Status> {
    let person = Some(Person::Curp(TestPerson::new(number).curp));
    let request = v1::RegisterPersonRequest {
        person: Some(v1::PersonReference { person, ..Default::default() }),
        author: Some(v1::Author { principal: 1, role: v1::Role::Operator.into() }),
        request_id: request_id(),
        ..Default::default()
    };
    let mut people = PeopleServiceClient::new(client.channel(node));
    Ok(people.register_person(with_deadline(READY_TIMEOUT, request)).await?.into_inner().number)
}

/// Registers one CURP at three nodes at once, and returns the person that all of them found.
async fn register_at_all_nodes(client: &Client, number: usize) -> Bytes {
    let register = async |node| {
        let mut person = None;
        wait_until("a registration", async || {
            let result = try_register(client, node, number).await;
            let is_rejected = |status| error_reason(status).is_some_and(is_final);
            assert!(!result.as_ref().is_err_and(is_rejected), "{result:?}");
            person = result.ok();
            person.is_some()
        })
        .await;
        person.expect("the registration succeeded")
    };
    let (first, second, third) = tokio::join!(register(0), register(1), register(2));
    assert!(first == second && second == third, "CURP {number} belongs to two people");
    first
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn curp_resolves_to_same_person_during_key_rotation() {
    let cluster = start_cluster_with_key_files().await;
    let client = cluster.client();
    let count = AtomicUsize::new(0);
    let is_done = AtomicBool::new(false);
    let load = async {
        let mut people = Vec::new();
        while !is_done.load(Ordering::Relaxed) {
            // Alternately register a new CURP and a known one. Registering a known CURP replaces
            // its stored token with one made with the current key.
            if people.len() < PEOPLE_MAX {
                people.push(register_at_all_nodes(&client, people.len()).await);
            }
            let known = count.fetch_add(1, Ordering::Relaxed) / 2 % people.len();
            assert_eq!(register_at_all_nodes(&client, known).await, people[known]);
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        people
    };
    let rotate = async {
        for flags in [&[][..], &[], &["--to-version", "3"]] {
            let before = count.load(Ordering::Relaxed);
            wait_until("load", async || count.load(Ordering::Relaxed) > before + 5).await;
            run_keys_command(&cluster, "rotate", flags).await.expect_success();
        }
        is_done.store(true, Ordering::Relaxed);
    };
    let (people, ()) = tokio::join!(load, rotate);

    let rows = status(&cluster).await;
    assert_eq!((&rows[2]["current_on"], &rows[3]), (&json!([1, 2, 3]), &Value::Null), "{rows}");
    let in_use = run_keys_command(&cluster, "retire", &["--key-version", "2"]).await;
    assert_rejected(&in_use, "KEY_IN_USE", &format!("(people: {};", rows[1]["people"]));
    let current = run_keys_command(&cluster, "retire", &["--key-version", "3", "--force"]).await;
    assert_rejected(&current, "SETTINGS_REJECTED", "is the current one");
    let all_keys = read(&operator_key_file(&cluster));
    for (number, person) in people.iter().enumerate() {
        assert_eq!(register_at_all_nodes(&client, number).await, person);
    }
    for version in ["1", "2", "2"] {
        run_keys_command(&cluster, "retire", &["--key-version", version]).await.expect_success();
    }
    let rows = status(&cluster).await;
    assert_eq!((&rows[0]["people"], &rows[1]), (&json!(people.len()), &Value::Null), "{rows}");
    assert_eq!(register_at_all_nodes(&client, 0).await, people[0]);
    assert_eq!(read(&cluster.directory().join("identity.with-key-1.toml")), all_keys);
    for index in 0..3 {
        assert_eq!(read(&node_key_file(&cluster, index)), read(&operator_key_file(&cluster)));
    }
    assert_no_secret_is_stored(&cluster, &all_keys);
}

fn assert_no_secret_is_stored(cluster: &Cluster, key_file: &str) {
    let secrets: Vec<&str> = key_file.split('"').skip(1).step_by(2).collect();
    assert_eq!(secrets.len(), 3);
    let mut grep = std::process::Command::new("grep");
    grep.arg("-rlF").args(secrets.iter().flat_map(|secret| ["-e", secret]));
    grep.args(cluster.nodes.iter().flat_map(|node| [&node.data_dir, &node.log]));
    let found = CommandOutput::from(grep.output().expect("grep runs"));
    assert_eq!((found.code, found.out.as_str()), (Some(1), ""), "{}", found.err);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn rotation_copes_with_stopped_read_only_and_outdated_nodes() {
    let mut cluster = start_cluster_with_key_files().await;
    let client = cluster.client();
    let person = register_at_all_nodes(&client, 0).await;
    register_at_all_nodes(&client, 1).await;
    cluster.nodes[2].stop().await;
    assert_rejected(&run_keys_command(&cluster, "rotate", &[]).await, "MEMBER_NEEDED", "node 3");
    assert_eq!(read(&operator_key_file(&cluster)), INITIAL_KEY_FILE_TEXT);

    write_keys(&node_key_file(&cluster, 2), INITIAL_KEY_FILE_TEXT, 0o440);
    cluster.nodes[2].start();
    cluster.wait_until_ready().await;
    assert_rejected(
        &run_keys_command(&cluster, "rotate", &[]).await,
        "KEY_FILE_READ_ONLY",
        "node 3",
    );
    assert_eq!(read(&node_key_file(&cluster, 0)), INITIAL_KEY_FILE_TEXT);
    write_keys(&node_key_file(&cluster, 2), &read(&operator_key_file(&cluster)), 0o440);
    cluster.cli(&["settings", "reload"]).await.expect_success();
    let rows = status(&cluster).await;
    assert_eq!((&rows[0]["current_on"], &rows[1]["held_by"]), (&json!([1, 2, 3]), &json!([3])));
    assert_eq!(
        run_keys_command(&cluster, "rotate", &[]).await.json()[1]["current_on"],
        json!([1, 2, 3])
    );
    assert_eq!(register_at_all_nodes(&client, 0).await, person);

    // The old key file is rejected when a node reloads or joins. A node that restarts with that
    // file cannot use its keys.
    write_keys(&node_key_file(&cluster, 1), INITIAL_KEY_FILE_TEXT, 0o600);
    assert_rejected(&cluster.cli(&["settings", "reload"]).await, "SETTINGS_REJECTED", "key 2");
    let newcomer = cluster.add_node(4).address.clone();
    install_initial_keys(&cluster, 3);
    cluster.nodes[3].start();
    let all = cluster.client();
    wait_until("node 4 to serve", async || all.status(3).await.is_ok()).await;
    let joined = cluster.cli(&["cluster", "join", "--node", "4", "--address", &newcomer]).await;
    assert_rejected(&joined, "MEMBERSHIP_REFUSED", "identity key 2");
    cluster.nodes[3].kill();
    cluster.nodes[1].stop().await;
    cluster.nodes[1].start();
    wait_until("node 2 to reject CURPs", async || {
        let status = try_register(&client, 1, 0).await.expect_err("node 2 lacks key 2");
        error_reason(&status) == Some(ErrorReason::IdentityKeysOutdated)
    })
    .await;
    run_keys_command(&cluster, "rotate", &[]).await.expect_success();
    assert_eq!(register_at_all_nodes(&client, 0).await, person);

    write_keys(&node_key_file(&cluster, 2), &read(&operator_key_file(&cluster)), 0o600);
    assert_rejected(
        &run_keys_command(&cluster, "retire", &["--key-version", "1"]).await,
        "KEY_IN_USE",
        "(people: 1;",
    );
    let rows =
        run_keys_command(&cluster, "retire", &["--key-version", "1", "--force"]).await.json();
    assert_eq!((&rows[0]["held_by"], &rows[0]["people"]), (&json!([]), &json!(1)));
}
