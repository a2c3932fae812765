//! A scenario of random faults that can be repeated from its seed.

use super::{Cluster, Desk, Load, SyntheticCountry, check_final_state};
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{RngExt, SeedableRng};
use std::fmt::Debug;
use std::str::FromStr;
use std::time::{Duration, Instant};

/// How long one request is retried: enough for the longest fault and an election, plus a margin.
const RETRY_TIMEOUT: Duration = Duration::from_secs(20);

/// A booking must succeed within this time after the last fault.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(10);

/// Minimum number of granted places before the final check.
const GRANTED_MIN: usize = 50;

/// Parses an environment variable. Returns `None` if it is not set.
#[track_caller]
pub fn env_number<T: FromStr>(variable: &str) -> Option<T> {
    let text = std::env::var(variable).ok()?;
    let parsed = text.parse().ok();
    assert!(parsed.is_some(), "{variable} must be a number, but is {text:?}");
    parsed
}

/// Returns `CUPO_SEED`, or a random seed if it is not set.
pub fn seed() -> u64 {
    env_number("CUPO_SEED").unwrap_or_else(|| u64::from(rand::random::<u32>()))
}

/// A sequence of faults between nodes, injected under load.
pub struct Scenario {
    /// The RNG seed.
    pub seed: u64,
    seconds: u64,
    /// The command that reproduces the scenario.
    repro_command: String,
}

impl Scenario {
    /// Creates a scenario that lasts `seconds`, or `CUPO_SECONDS` if set. `command` is the shell
    /// command that runs the test; it is printed with the seed so that a failure can be reproduced.
    pub fn generate(seconds: u64, command: &str) -> Self {
        let seed = seed();
        let seconds = env_number("CUPO_SECONDS").unwrap_or(seconds);
        let repro_command = format!("CUPO_SEED={seed} CUPO_SECONDS={seconds} {command}");
        eprintln!("to reproduce: {repro_command}");
        Self { seed, seconds, repro_command }
    }

    /// Injects faults one after another under load, calls `heal` to clear any remaining fault, and
    /// checks the history. Each of the `kinds` kinds of fault occurs once, in random order, before
    /// any kind repeats. `inject` must not return until its fault has lasted its full duration.
    pub async fn run_with_faults<F: Debug>(
        self,
        cluster: &mut Cluster,
        kinds: u8,
        mut inject: impl AsyncFnMut(u8, &mut StdRng) -> F,
        heal: impl FnOnce(),
    ) {
        let Self { seed, seconds, repro_command } = self;
        // Scale capacity with the duration, so that places are still free at the end.
        let clinics = 12 + u32::try_from(seconds).expect("the duration fits in u32") / 8;
        let country = SyntheticCountry::create(&cluster.client(), clinics, 4).await;
        let desk = Desk::new(cluster.client(), country, RETRY_TIMEOUT).with_registration();
        let load = Load::start(&desk, 8, seed);
        let mut rng = StdRng::seed_from_u64(seed);
        let deadline = Instant::now() + Duration::from_secs(seconds);
        let mut faults = 0;
        let mut remaining_kinds = Vec::new();
        while Instant::now() < deadline {
            if remaining_kinds.is_empty() {
                remaining_kinds = (0..kinds).collect();
                remaining_kinds.shuffle(&mut rng);
            }
            let kind = remaining_kinds.pop().expect("the list was just refilled");
            let before = desk.history.granted_count();
            let fault = inject(kind, &mut rng).await;
            faults += 1;
            eprintln!("{fault:?}: {} granted", desk.history.granted_count() - before);
        }
        heal();
        let healed = Instant::now();
        let before = desk.history.granted_count();
        while desk.history.granted_count() <= before {
            assert!(
                healed.elapsed() < RECOVERY_TIMEOUT,
                "{repro_command}: no booking succeeded after the faults were healed"
            );
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        eprintln!("{faults} faults; bookings resumed {:?} after the last", healed.elapsed());
        // Wait for at least `GRANTED_MIN` granted places, which a slow machine may not have reached
        // yet.
        desk.wait_for_grants_above(GRANTED_MIN).await;
        check_final_state(cluster, &desk, load, &repro_command).await;
    }
}

/// Picks two different nodes out of three.
pub fn random_node_pair(rng: &mut StdRng) -> (usize, usize) {
    let first = rng.random_range(0..3);
    (first, (first + rng.random_range(1..3)) % 3)
}
