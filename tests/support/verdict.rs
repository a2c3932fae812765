//! The final check of a fault scenario: stops the load and validates every node.

use super::observer::{Pages, judge, live};
use super::{Cluster, Desk, Load, desk};
use std::time::Duration;

/// Stops the load, waits for unconfirmed holds to expire, and compares the recorded history with
/// each node's state. Returns the records for further assertions.
///
/// Every failure message includes `story`, which names the scenario or the command that reproduces
/// it.
pub async fn verdict(cluster: &mut Cluster, desk: &Desk, load: Load, story: &str) -> Pages {
    cluster.ready().await;
    load.stop().await;
    tokio::time::sleep(Duration::from_secs(u64::from(desk::HOLD_SECONDS) + 1)).await;
    let pages = desk.notes.pages().clone();
    eprintln!(
        "{story}: {} requests, {} granted, transient errors {:?}, slowest {:?}",
        pages.told.len(),
        desk.notes.given(),
        pages.passing,
        pages.longest
    );
    assert_eq!(pages.unanswered, [""; 0], "{story}");
    let statuses = cluster.agreed().await;
    assert_eq!(statuses.len(), cluster.nodes.len(), "{story}");
    let mut answers = Vec::new();
    for at in 0..cluster.nodes.len() {
        let broken = judge(&desk.client, at, &desk.nation, &pages).await;
        assert!(broken.is_empty(), "{story}, node {}:\n{}", at + 1, broken.join("\n"));
        answers.push(live(&desk.client, at, &desk.nation).await);
    }
    assert!(
        answers.windows(2).all(|pair| pair[0] == pair[1]),
        "{story}: the nodes list different commitments"
    );
    pages
}
