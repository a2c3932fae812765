//! A scenario of random faults that can be repeated from its seed.

use super::{Cluster, Desk, Load, Nation, verdict};
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};
use std::fmt::Debug;
use std::str::FromStr;
use std::time::{Duration, Instant};

/// How long one request is retried: enough for the longest fault and an election, plus a margin.
const PATIENCE: Duration = Duration::from_secs(20);

/// A booking must succeed within this time after the last fault.
const RECOVERY: Duration = Duration::from_secs(10);

/// Minimum number of granted places before the final check.
const GIVEN_MIN: usize = 50;

/// Parses an environment variable. Returns `None` if it is not set.
#[track_caller]
pub fn said<T: FromStr>(variable: &str) -> Option<T> {
    let text = std::env::var(variable).ok()?;
    let read = text.parse().ok();
    assert!(read.is_some(), "{variable} must be a number, but is {text:?}");
    read
}

/// Returns `CUPO_SEED`, or a random seed if it is not set.
pub fn seed() -> u64 {
    said("CUPO_SEED").unwrap_or_else(|| u64::from(rand::random::<u32>()))
}

/// A sequence of faults between nodes, injected under load.
pub struct Story {
    /// The RNG seed.
    pub seed: u64,
    seconds: u64,
    /// The command that reproduces the scenario.
    name: String,
}

impl Story {
    /// Creates a scenario that lasts `seconds`, or `CUPO_SECONDS` if set. `command` is printed for
    /// reproducing it.
    pub fn drawn(seconds: u64, command: &str) -> Self {
        let (seed, seconds) = (seed(), said("CUPO_SECONDS").unwrap_or(seconds));
        let name = format!("CUPO_SEED={seed} CUPO_SECONDS={seconds} {command}");
        eprintln!("to reproduce: {name}");
        Self { seed, seconds, name }
    }

    /// Injects faults one after another under load, heals what remains, and checks the history.
    /// Every kind occurs once, in random order, before any repeats. `befall` must wait for the
    /// duration of its fault.
    pub async fn tell<F: Debug>(
        self,
        cluster: &mut Cluster,
        kinds: u8,
        mut befall: impl AsyncFnMut(u8, &mut StdRng) -> F,
        heal: impl FnOnce(),
    ) {
        let Self { seed, seconds, name } = self;
        // Scale capacity with the duration, so that places are still free at the end.
        let clinics = 12 + u32::try_from(seconds).expect("the duration fits in u32") / 8;
        let nation = Nation::found(&cluster.client(), clinics, 4).await;
        let desk = Desk::new(cluster.client(), nation, PATIENCE);
        let load = Load::start(&desk, 8, seed);
        let mut chance = StdRng::seed_from_u64(seed);
        let until = Instant::now() + Duration::from_secs(seconds);
        let (mut faults, mut left) = (0, Vec::new());
        while Instant::now() < until {
            if left.is_empty() {
                left = (0..kinds).collect();
                left.shuffle(&mut chance);
            }
            let kind = left.pop().expect("the list was just refilled");
            let before = desk.notes.given();
            let fault = befall(kind, &mut chance).await;
            faults += 1;
            eprintln!("{fault:?}: {} granted", desk.notes.given() - before);
        }
        heal();
        let healed = Instant::now();
        let booked = async |more_than: usize| {
            while desk.notes.given() <= more_than {
                assert!(
                    healed.elapsed() < RECOVERY,
                    "{name}: no booking succeeded after the faults were healed"
                );
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        booked(desk.notes.given()).await;
        eprintln!("{faults} faults; bookings resumed {:?} after the last", healed.elapsed());
        // A slow machine may not have made enough bookings yet.
        booked(GIVEN_MIN).await;
        verdict(cluster, &desk, load, &name).await;
    }
}

/// Picks two different nodes out of three.
pub fn two_of_three(chance: &mut StdRng) -> (usize, usize) {
    let one = chance.random_range(0..3);
    (one, (one + chance.random_range(1..3)) % 3)
}
