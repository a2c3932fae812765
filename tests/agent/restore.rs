//! A cluster that is restored from a backup which lacks the latest appointments.

use super::appointments::{expect, send, slots};
use super::hospital::Hospital;
use crate::support::wait::wait_until;
use std::fs;

/// Destroys the node's data, and restores it from the manual backup in `copies`.
async fn restore(hospital: &mut Hospital, copies: &str) {
    let cluster = &mut hospital.cluster;
    cluster.nodes[0].kill();
    fs::remove_dir_all(&cluster.nodes[0].data_dir).expect("the directory is writable");
    let text = fs::read_to_string(cluster.config_file())
        .expect("the cluster file exists")
        .replace("incarnation = 1", "incarnation = 2");
    fs::write(cluster.config_file(), text).expect("the file is writable");

    let config = cluster.nodes[0].config.display().to_string();
    let restore = ["snapshot", "restore", "--config", &config, "--from", copies, "--accept-loss"];
    cluster.cli(&restore).await.expect_success();
    cluster.nodes[0].start();
    cluster.wait_until_ready().await;
}

async fn worklist(hospital: &Hospital) -> String {
    let list = ["snapshot", "worklist", "--author", "operator:1", "-o", "csv"];
    hospital.cluster.cli(&list).await.expect_success()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn restore_cancels_nothing_in_the_hospitals_system() {
    let mut hospital = Hospital::start(1).await;
    let names: Vec<_> = slots(&hospital).await.into_iter().map(|slot| slot.name).collect();
    let revived = hospital.book(&names[0], &[]).await;
    hospital.receive().await;
    let copies = hospital.cluster.directory().join("copies").display().to_string();
    let save = ["snapshot", "save", "--to", &copies, "--author", "operator:1"];
    hospital.cluster.cli(&save).await.expect_success();

    send(&hospital, "S12", "|own", 1, 30).await;
    send(&hospital, "S23", "|block", 5, 15).await;
    let lost = hospital.book(&names[3], &[]).await;
    hospital.receive().await;
    hospital.cli(&format!("booking cancel {revived}")).await.expect_success();
    hospital.receive().await;
    expect(&hospital, "01110x").await;

    restore(&mut hospital, &copies).await;
    expect(&hospital, "11110x").await;
    let items = [format!("bookings/{revived},revived"), format!("bookings/{lost},patient-unknown")];
    let are_listed = async || {
        let list = worklist(&hospital).await;
        items.iter().all(|item| list.contains(item))
    };
    wait_until("both bookings are listed", are_listed).await;

    // Notices keep their order, so none came between these.
    let notice = hospital.receive().await;
    assert!(notice.contains("|SIU^S12^") && notice.contains(&format!("CUPO-{revived}|")));
    for id in [lost, revived] {
        hospital.cli(&format!("booking cancel {id}")).await.expect_success();
        let notice = hospital.receive().await;
        assert!(notice.contains("|SIU^S15^") && notice.contains(&format!("CUPO-{id}|")));
    }
    expect(&hospital, "01100x").await;
    assert!(!worklist(&hospital).await.contains("bookings/"));
}
