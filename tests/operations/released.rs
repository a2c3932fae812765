//! Tests the upgrade steps for what earlier releases wrote outside their data directories.

use crate::support::cluster::READY_TIMEOUT;
use crate::support::program::{LAST_RELEASE, isolated_command, root, run, unpack_release};
use crate::support::{Cluster, Desk, Load, SyntheticCountry};
use std::fs;

const FIRST_RELEASE: &str = "1e63d4c";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: upgrade"]
async fn backup_of_the_first_release_restores() {
    assert_backup_restores(FIRST_RELEASE).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: upgrade"]
async fn backup_of_the_last_release_restores() {
    assert_backup_restores(LAST_RELEASE).await;
}

/// Lets a release take bookings and save a backup, which the current binary restores and serves.
async fn assert_backup_restores(release: &str) {
    let mut cluster = Cluster::configure_one_node().await;
    cluster.nodes[0].program = Some(unpack_release(release, cluster.directory()));
    cluster.bootstrap().await;
    let country = SyntheticCountry::create(&cluster.client(), 12, 4).await;
    let desk = Desk::new(cluster.client(), country, READY_TIMEOUT).with_registration();
    let load = Load::start(&desk, 1, 11);
    desk.wait_for_grants_above(20).await;
    load.stop().await;

    let backup = cluster.directory().join("backup");
    let mut save = cluster.nodes[0].command(&["snapshot", "save", "--author", "operator:1"]);
    save.arg("--to").arg(&backup).args(["--cluster", &cluster.nodes[0].address]);
    let before = cluster.client().status(0).await.expect("the node is running");
    run(save).expect_success();
    cluster.nodes[0].kill();
    fs::remove_dir_all(&cluster.nodes[0].data_dir).expect("the data directory exists");

    cluster.nodes[0].program = None;
    let settings = fs::read_to_string(cluster.config_file()).expect("the cluster file exists");
    let settings = settings.replace("incarnation = 1", "incarnation = 2");
    fs::write(cluster.config_file(), settings).expect("the file is writable");
    let mut restore = cluster.nodes[0].command(&["snapshot", "restore", "--accept-loss"]);
    restore.arg("--config").arg(&cluster.nodes[0].config).arg("--from").arg(&backup);
    run(restore).expect_success();
    cluster.nodes[0].start();
    cluster.wait_until_ready().await;

    let after = cluster.client().status(0).await.expect("the node is running");
    assert_eq!((after.level, after.facility_count), (after.known_level, before.facility_count));
    assert!(after.live_commitment_count > 0 && after.revision >= before.revision, "{after:?}");
    let verify = ["snapshot", "verify", "-o", "json", "--author", "operator:1"];
    assert_eq!(cluster.cli(&verify).await.json()[0]["equal"], true);
    cluster.cli(&["facility", "list"]).await.expect_success();
}

#[test]
#[ignore = "suite: upgrade"]
fn toml_translation_converts_to_fluent() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let released = unpack_release(LAST_RELEASE, directory.path());
    let toml = directory.path().join("nah.toml");
    let texts = "'Folio {}' = 'Amatl {} {x}'\nApartado = 'Tlapia'\n'No es un texto' = 'a'";
    fs::write(&toml, format!("tag = 'nah'\nname = 'Náhuatl'\n[texts]\n{texts}")).expect("writable");

    let mut command = isolated_command(&root().join("crates/web/translation_to_fluent.py"));
    command.arg(released).arg(toml);
    let output = run(command);

    assert!(output.err.contains("No es un texto"), "{output:?}");
    let fluent = output.expect_success();
    for expected in [
        "language-tag = nah",
        "language-name = Náhuatl",
        r#"web-auditor-booking-id = { "Amatl " }{ $id }{ " {x}" }"#,
        "word-commitment-status-held = Tlapia",
    ] {
        assert!(fluent.lines().any(|line| line == expected), "{fluent}");
    }
}
