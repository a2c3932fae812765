//! Tests changing the cluster-wide settings of a cluster that has data.

use crate::support::{Cluster, SyntheticCountry};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn shared_settings_change_after_all_nodes_adopt_them() {
    let mut cluster = Cluster::start().await;
    let country = SyntheticCountry::create(&cluster.client(), 2, 1).await;
    let place = country.slots().next().expect("the country has slots");
    let booked = cluster.cli(&["booking", "create", place, "-o", "json"]).await.json();
    let booked = booked.get(0).unwrap_or(&booked)["id"].to_string();
    let config =
        |cluster: &Cluster, index: usize| cluster.nodes[index].config.display().to_string();

    let running = cluster.cli(&["config", "adopt", "--config", &config(&cluster, 0)]).await;
    assert_eq!((running.code, running.stderr_field("reason")), (Some(5), Some("LOCKED")));
    for node in &mut cluster.nodes {
        node.stop().await;
    }
    let text = std::fs::read_to_string(cluster.config_file()).expect("the cluster file exists");
    let changed =
        text.replace("election_maximum_milliseconds = 400", "election_maximum_milliseconds = 500");
    assert_ne!(changed, text);
    std::fs::write(cluster.config_file(), changed).expect("the file is writable");

    let node = &mut cluster.nodes[0];
    node.start();
    assert!(
        !node.wait_for_exit().await.success(),
        "the node started without adopting the new settings"
    );
    assert!(node.log_tail().contains("cupo config adopt"), "{}", node.log_tail());
    for index in 0..cluster.nodes.len() {
        cluster
            .cli(&["config", "adopt", "--config", &config(&cluster, index)])
            .await
            .expect_success();
        cluster.nodes[index].start();
    }
    cluster.wait_until_ready().await;
    cluster.wait_until_converged().await;
    cluster.cli(&["booking", "get", &booked]).await.expect_success();
}
