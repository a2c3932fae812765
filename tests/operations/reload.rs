//! Tests reloading a node's configuration, by signal and by command.

use super::settings::{edit, start_load, wait_until};
use crate::support::node::Node;
use crate::support::{Cluster, check_final_state};
use rustix::process::Signal;
use serde_json::json;
use std::fs;
use std::io::Write;
use std::process::Command;
use tonic::Code;

pub(super) fn append(node: &Node, lines: &str) {
    let text = fs::read_to_string(&node.config).expect("the node's file exists");
    fs::write(&node.config, text + lines).expect("the file is writable");
}

async fn wait_for_log(node: &Node, text: &str) {
    wait_until(text, async || node.read_log().contains(text)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn reload_under_load_applies_everything_or_nothing() {
    let mut cluster = Cluster::start_without_policy().await;
    let (desk, load) = start_load(&cluster).await;
    append(&cluster.nodes[0], "log = \"warn,node=debug\"\nstop_seconds = 11\n");
    append(&cluster.nodes[1], "log = \"warn\"\nstop_secnds = 11\n");

    let rejected = cluster.cli(&["settings", "reload"]).await;
    assert_eq!(rejected.stderr_field("reason"), Some("SETTINGS_REJECTED"), "{}", rejected.err);
    assert!(rejected.err.contains("node 2") && rejected.err.contains("stop_secnds"));
    cluster.nodes[1].signal(Signal::HUP);
    wait_for_log(&cluster.nodes[1], "reload rejected").await;
    let status = cluster.cli(&["settings", "status"]).await;
    assert!(status.err.contains("node 2 rejected its last reload"), "{}", status.err);
    assert!(cluster.nodes.iter().all(|node| !node.read_log().contains("settings: reloaded")));

    edit(&cluster.nodes[1].config, "stop_secnds = 11", "");
    edit(&cluster.config_file(), "[consensus]", "[messages]\nreminder_hours = [24]\n[consensus]");
    let reloaded = cluster.cli(&["settings", "reload", "-o", "json"]).await.json();
    assert_eq!(reloaded[0]["applied"], json!(["messages.reminder_hours", "log"]));
    assert_eq!(reloaded[0]["restart_needed"], json!(["stop_seconds"]));
    assert_eq!(reloaded[2]["applied"], json!(["messages.reminder_hours"]));
    let again = cluster.cli(&["settings", "reload", "--node", "1", "-o", "json"]).await.json();
    assert_eq!((&again[0]["applied"], &again[1]), (&json!([]), &json!(null)));
    assert_eq!(again[0]["restart_needed"], json!(["stop_seconds"]));
    check_final_state(&mut cluster, &desk, load, "reload").await;

    // Only a node whose log filter was reloaded logs the steps of its shutdown.
    for (node, logs_debug) in cluster.nodes.iter_mut().zip([true, false]) {
        node.stop().await;
        assert_eq!(node.read_log().contains("client connections drained"), logs_debug);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sighup_does_not_kill_a_starting_node() {
    let mut cluster = Cluster::configure().await;
    let node = &mut cluster.nodes[0];
    let text = fs::read(&node.config).expect("the node's file exists");
    // Replace the node's configuration file with a named pipe, so that the node blocks early in
    // startup while reading it.
    let pipe = node.config.clone();
    let file = node.config.with_extension("new");
    fs::rename(&pipe, &file).expect("the directory is writable");
    assert!(Command::new("mkfifo").arg(&pipe).status().is_ok_and(|status| status.success()));
    node.start();
    let mut writer = fs::File::options().write(true).open(&pipe).expect("the node opens the pipe");
    node.signal(Signal::HUP);
    fs::rename(&file, &pipe).expect("the directory is writable");
    writer.write_all(&text).expect("the node is still reading");
    drop(writer);

    let client = cluster.client();
    wait_until("the node to serve", async || client.status(0).await.is_ok()).await;
    cluster.nodes[0].signal(Signal::HUP);
    wait_for_log(&cluster.nodes[0], "settings: reloaded").await;
    cluster.nodes[0].stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sighup_reloads_rate_limits_and_callers() {
    let mut cluster = Cluster::configure().await;
    let callers = cluster.directory().join("callers.toml");
    let client = cluster.client();
    fs::write(&callers, "").expect("the directory is writable");
    let node = &mut cluster.nodes[0];
    append(
        node,
        &format!("callers = {callers:?}\n[admission]\nanonymous_commands_per_second = 1\n"),
    );
    node.start();
    let code = async || client.status(0).await.map_or_else(|status| status.code(), |_| Code::Ok);
    let is_limited = async || {
        for _ in 0..50 {
            if code().await == Code::ResourceExhausted {
                return true;
            }
        }
        false
    };
    wait_until("the rate limit", &is_limited).await;

    edit(&node.config, "per_second = 1", "per_second = 1000");
    node.signal(Signal::HUP);
    wait_for_log(node, "admission.anonymous_commands_per_second").await;
    assert!(!is_limited().await);
    wait_until("a rejection", async || code().await == Code::Unauthenticated).await;
    fs::write(&callers, "trust_loopback = true").expect("the file is writable");
    node.signal(Signal::HUP);
    wait_until("the new callers file", async || code().await == Code::Ok).await;
}
