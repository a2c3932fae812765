//! Tests changing the cluster-wide settings of a cluster that has data.

use crate::support::{Cluster, Nation};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn shared_settings_change_after_all_nodes_adopt_them() {
    let mut cluster = Cluster::start().await;
    let nation = Nation::found(&cluster.client(), 2, 1).await;
    let place = nation.slots().next().expect("the country has slots");
    let booked = cluster.ask(&["booking", "create", place, "-o", "json"]).await.json();
    let booked = booked.get(0).unwrap_or(&booked)["id"].to_string();
    let config = |cluster: &Cluster, at: usize| cluster.nodes[at].config.display().to_string();

    let running = cluster.ask(&["config", "adopt", "--config", &config(&cluster, 0)]).await;
    assert_eq!((running.code, running.told("reason")), (Some(5), Some("LOCKED")));
    for node in &mut cluster.nodes {
        node.stop().await;
    }
    let text = std::fs::read_to_string(cluster.file()).expect("the cluster file exists");
    let changed =
        text.replace("election_maximum_milliseconds = 400", "election_maximum_milliseconds = 500");
    assert_ne!(changed, text);
    std::fs::write(cluster.file(), changed).expect("the file is writable");

    let node = &mut cluster.nodes[0];
    node.start();
    assert!(!node.ended().await.success(), "the node started without adopting the new settings");
    assert!(node.last_words().contains("cupo config adopt"), "{}", node.last_words());
    for at in 0..cluster.nodes.len() {
        cluster.ask(&["config", "adopt", "--config", &config(&cluster, at)]).await.done();
        cluster.nodes[at].start();
    }
    cluster.ready().await;
    cluster.agreed().await;
    cluster.ask(&["booking", "get", &booked]).await.done();
}
