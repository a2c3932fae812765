//! Checks the files in `cluster/monitoring` with Prometheus and its `promtool`.

use super::monitored_cluster::{self, http_request, spare_address};
use super::prometheus::{Prometheus, read_monitoring_file};
use crate::support::program::{root, run};
use crate::support::{Desk, Load, SyntheticCountry};
use serde_json::Value;
use std::fs::{self, File};
use std::process::Command;
use std::time::Duration;

fn promtool(arguments: &str) -> Command {
    let mut command = Command::new("promtool");
    command.args(arguments.split(' ')).current_dir(root().join("cluster/monitoring"));
    command
}

#[test]
#[ignore = "suite: integrations"]
fn configuration_and_rules_pass_promtool() {
    for arguments in ["check config prometheus.yml", "test rules alerts.test.yml"] {
        run(promtool(arguments)).expect_success();
    }
}

/// Returns the queries of the dashboard's panels, with Grafana's variables filled in.
fn dashboard_queries() -> Vec<String> {
    let dashboard: Value =
        serde_json::from_str(&read_monitoring_file("dashboard.json")).expect("JSON");
    let panels = dashboard["panels"].as_array().expect("a dashboard has panels");
    let targets = panels.iter().filter_map(|panel| panel["targets"].as_array()).flatten();
    let queries = targets.map(|target| target["expr"].as_str().expect("a target has a query"));
    queries.map(|query| query.replace("$job", "cupo").replace("$__rate_interval", "5m")).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn dead_node_fires_its_alert_and_every_dashboard_query_has_data() {
    let mut cluster = monitored_cluster::start().await;
    let prometheus = Prometheus::start(&cluster);
    let country = SyntheticCountry::create(&cluster.client(), 2, 2).await;
    let load = Load::start(&Desk::new(cluster.client(), country, Duration::from_secs(60)), 1, 1);
    prometheus.wait_for_data("count(cupo_raft_has_leader == 1) == 3").await;
    prometheus.wait_for_data("count(cupo_clock_skew_seconds) == 3").await;
    for condition in [
        "cupo_raft_members == 3",
        "cupo_memory_limit_bytes > process_resident_memory_bytes",
        "cupo_journal_index_lag_seconds < 300",
    ] {
        prometheus.wait_for_data(&format!("count({condition}) == 3")).await;
    }

    let leader = cluster.leader().await;
    let address = spare_address(&cluster, leader);
    let (_, metrics) =
        http_request(&address, "GET /metrics", "").await.expect("the leader responds");
    let file = cluster.directory().join("metrics.txt");
    fs::write(&file, metrics).expect("the directory is writable");
    let mut lint = promtool("check metrics");
    lint.stdin(File::open(file).expect("the file exists"));
    run(lint).expect_success();

    cluster.nodes[leader].kill();
    let summary = prometheus.wait_for_alert("CupoNodeDown", Some(&address)).await;
    assert_eq!(summary, format!("{address}: The node does not respond"));
    let queries = dashboard_queries();
    assert!(queries.len() > 30, "{queries:?}");
    for query in queries {
        // Query a time range, as a dashboard panel does. The range includes the time before the
        // node died, when there were still three clocks to compare.
        prometheus.wait_for_data(&format!("max_over_time(({query})[5m:1s])")).await;
    }
    load.stop().await;
}
