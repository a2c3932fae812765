//! The soak test: three voters and a read replica under steady load, with one fault after another.
//! Every acknowledged booking must survive exactly once, and memory must stay within its allowance.

mod memory;
mod nemesis;
mod traffic;

use crate::support::scenario::{env_number, seed};
use crate::support::wait::WAIT_TIMEOUT;
use crate::support::{Desk, Load, SyntheticCountry, check_final_state};
use memory::MemoryLog;
use nemesis::{Fault, Nemesis};
use rand::SeedableRng;
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use std::time::Duration;
use tokio::time::Instant;
use traffic::Traffic;

/// The number of simulated booking desks. With several, the load continues while one desk waits for
/// a paused node.
const DESK_COUNT: u32 = 4;

/// The number of patients per clinic. A clinic has 896 places, so some are still free at the end.
const PATIENTS_PER_CLINIC: u32 = 1_000;

/// If faults are at least this many seconds apart, nodes use long election timeouts, so that a busy
/// machine does not trigger elections. Shorter intervals leave no time for such timeouts.
const SLOW_ELECTIONS_INTERVAL_SECONDS: u32 = 10;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: soak"]
async fn soak_loses_no_booking_and_bounds_its_memory() {
    // By default, each kind of fault occurs once.
    let interval: u32 = env_number("CUPO_SOAK_FAULT_SECONDS").unwrap_or(1);
    let round_seconds = interval * Fault::ALL.len() as u32;
    let seconds: u32 = env_number("CUPO_SOAK_SECONDS").unwrap_or(round_seconds);
    let rate: u32 = env_number("CUPO_SOAK_RATE").unwrap_or(20);
    assert!(interval > 0 && rate > 0, "CUPO_SOAK_FAULT_SECONDS and CUPO_SOAK_RATE must not be 0");
    assert!(seconds >= round_seconds, "CUPO_SOAK_SECONDS must be at least {round_seconds}");
    let seed = seed();
    let repro_command = format!(
        "CUPO_SEED={seed} CUPO_SOAK_SECONDS={seconds} CUPO_SOAK_FAULT_SECONDS={interval} \
         CUPO_SOAK_RATE={rate} .ci/nightly soak"
    );
    eprintln!("to reproduce: {repro_command}");

    let mut nemesis = Nemesis::start(seed, interval >= SLOW_ELECTIONS_INTERVAL_SECONDS).await;
    let clinics = 4 + seconds * rate / PATIENTS_PER_CLINIC;
    let country = SyntheticCountry::create(&nemesis.cluster.client(), clinics, 4).await;
    let desk = Desk::new(nemesis.cluster.client(), country, WAIT_TIMEOUT);
    let pause = Duration::from_secs(1) / rate;
    let load = Load::with_pause(&desk, DESK_COUNT.into(), seed, pause * DESK_COUNT);
    let traffic = Traffic::start(&desk, pause);

    let started = Instant::now();
    let mut memory = MemoryLog::default();
    let mut rng = StdRng::seed_from_u64(seed);
    let mut round = Vec::new();
    for number in 1..=seconds / interval {
        if round.is_empty() {
            round = Fault::ALL.to_vec();
            round.shuffle(&mut rng);
        }
        let fault = round.pop().expect("the round was just refilled");
        let node = nemesis.inject(fault, &mut rng, &traffic).await;
        nemesis.wait_until_healthy().await;
        traffic.wait_for_progress().await;
        nemesis.wait_for_backup().await;
        tokio::time::sleep_until(started + Duration::from_secs((number * interval).into())).await;
        let sample = memory.sample(&nemesis.cluster).await;
        eprintln!("{:>5} s  {sample}  {fault:?} of node {node}", started.elapsed().as_secs());
    }
    traffic.stop().await;
    check_final_state(&mut nemesis.cluster, &desk, load, &repro_command).await;
    memory.assert_growth_bounded();
}
