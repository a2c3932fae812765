//! Kills servers at random times under load.

use crate::support::scenario::{env_number, seed};
use crate::support::{Cluster, Desk, Load, SyntheticCountry, check_final_state};
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use std::time::Duration;

/// Default number of kills. Set `CUPO_KILLS` for more.
const DEFAULT_KILL_COUNT: u32 = 4;

/// How long one request is retried. Consecutive kills can keep two nodes down for many rounds, and
/// late in a long run a debug build then takes about ten seconds to restart.
const RETRY_TIMEOUT: Duration = Duration::from_secs(60);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn acknowledged_writes_survive_random_kills_exactly_once() {
    let seed = seed();
    let kills = env_number("CUPO_KILLS").unwrap_or(DEFAULT_KILL_COUNT);
    let repro_command = format!("CUPO_SEED={seed} CUPO_KILLS={kills} cargo test -p tests kill");
    eprintln!("to reproduce: {repro_command}");
    let mut rng = StdRng::seed_from_u64(seed);

    let mut cluster = Cluster::start().await;
    // Scale capacity with the number of kills, so that places are still free at the end.
    let clinics = 12 + kills / 8;
    let country = SyntheticCountry::create(&cluster.client(), clinics, 4).await;
    let desk = Desk::new(cluster.client(), country, RETRY_TIMEOUT).with_registration();
    let load = Load::start(&desk, 8, seed);
    for kill in 1..=kills {
        let before = desk.history.granted_count();
        tokio::time::sleep(Duration::from_millis(rng.random_range(200..1_800))).await;
        let victim = rng.random_range(0..cluster.nodes.len());
        cluster.nodes[victim].kill();
        // The node may stay down for a while, or restart before the others notice.
        tokio::time::sleep(Duration::from_millis(rng.random_range(0..1_500))).await;
        cluster.nodes[victim].start();
        // Half of the time, the next kill comes before this node has caught up.
        if rng.random_bool(0.5) {
            cluster.wait_until_ready().await;
        }
        eprintln!(
            "kill {kill}: node {}, {} places granted in this round",
            victim + 1,
            desk.history.granted_count() - before
        );
    }
    desk.wait_for_grants_above(100).await;
    check_final_state(&mut cluster, &desk, load, &repro_command).await;
}
