//! Kills servers at random times under load.

use crate::support::story::{said, seed};
use crate::support::{Cluster, Desk, Load, Nation, verdict};
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};
use std::time::Duration;

/// Default number of kills. Set `CUPO_KILLS` for more.
const KILLS: u32 = 4;

/// How long one request is retried: enough for an election and a restart, plus a margin.
const PATIENCE: Duration = Duration::from_secs(20);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn acknowledged_writes_survive_random_kills_exactly_once() {
    let (seed, kills) = (seed(), said("CUPO_KILLS").unwrap_or(KILLS));
    let story = format!("CUPO_SEED={seed} CUPO_KILLS={kills} cargo test -p tests kill");
    eprintln!("to reproduce: {story}");
    let mut chance = StdRng::seed_from_u64(seed);

    let mut cluster = Cluster::start().await;
    // Scale capacity with the number of kills, so that places are still free at the end.
    let clinics = 12 + kills / 8;
    let nation = Nation::found(&cluster.client(), clinics, 4).await;
    let desk = Desk::new(cluster.client(), nation, PATIENCE);
    let load = Load::start(&desk, 8, seed);
    for kill in 1..=kills {
        let before = desk.notes.given();
        tokio::time::sleep(Duration::from_millis(chance.random_range(200..1_800))).await;
        let victim = chance.random_range(0..cluster.nodes.len());
        cluster.nodes[victim].kill();
        // The node may stay down for a while, or restart before the others notice.
        tokio::time::sleep(Duration::from_millis(chance.random_range(0..1_500))).await;
        cluster.nodes[victim].start();
        // Half of the time, the next kill comes before this node has caught up.
        if chance.random_bool(0.5) {
            cluster.ready().await;
        }
        eprintln!(
            "kill {kill}: node {}, {} places granted in this round",
            victim + 1,
            desk.notes.given() - before
        );
    }
    verdict(&mut cluster, &desk, load, &story).await;
    assert!(desk.notes.given() > 100, "{story}: too few bookings succeeded");
}
