//! `simulations`: seeded tests of the ledger and of whole clusters, and capacity simulations.
//!
//! Start at [`simulations::commands`], which has one file per subcommand.

use clap::{Parser, Subcommand};
use std::process::ExitCode;
use tracing_subscriber::EnvFilter;

/// Runs seeded tests of the ledger and of whole clusters, and capacity simulations.
#[derive(Debug, Parser)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Compare the ledger with an independent, simple model
    Model(simulations::commands::model::Arguments),
    /// Check that every deliberate error in the model is detected, and show in which seed
    Mistakes(simulations::commands::mistakes::Arguments),
    /// Run whole clusters through crashes, partitions, disk corruption and clock skew
    Run(simulations::commands::run::Arguments),
    /// Rerun one seed of `run`, optionally with its trace
    Replay(simulations::commands::replay::Arguments),
    /// Check that every emergency reaches a phone, while SMS providers and leaders fail
    Alerts(simulations::commands::alerts::Arguments),
    /// Measure how long bookings are unavailable after the leader loses power
    Failover(simulations::commands::failover::Arguments),
    /// Check determinism: run each seed twice and compare the traces
    Meta(simulations::commands::meta::Arguments),
    /// Run mutation tests: every injected bug must be caught
    Mutants(simulations::commands::mutants::Arguments),
    /// Simulate days of patients, with and without exchange between institutions
    Drill(simulations::commands::drill::Arguments),
    /// Replay the hospital occupancy of 2020 and 2021, with and without exchange
    Occupancy(simulations::commands::occupancy::Arguments),
    /// Place many casualties in Mexico City's hospitals, nearest first and by queues
    Casualties(simulations::commands::casualties::Arguments),
    /// Run seeds until the mutant built into this binary is caught
    Hunt(simulations::commands::hunt::Arguments),
}

fn main() -> ExitCode {
    // Injected faults make nodes log constantly, so logging is off unless `RUST_LOG` is set.
    let filter = EnvFilter::try_from_default_env().unwrap_or_else(|_| EnvFilter::new("off"));
    tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr).init();
    match Arguments::parse().command {
        Command::Model(arguments) => simulations::commands::model::run(&arguments),
        Command::Mistakes(arguments) => simulations::commands::mistakes::run(&arguments),
        Command::Run(arguments) => simulations::commands::run::run(&arguments),
        Command::Replay(arguments) => simulations::commands::replay::run(&arguments),
        Command::Alerts(arguments) => simulations::commands::alerts::run(&arguments),
        Command::Failover(arguments) => simulations::commands::failover::run(&arguments),
        Command::Meta(arguments) => simulations::commands::meta::run(&arguments),
        Command::Mutants(arguments) => simulations::commands::mutants::run(&arguments),
        Command::Drill(arguments) => simulations::commands::drill::run(&arguments),
        Command::Occupancy(arguments) => simulations::commands::occupancy::run(&arguments),
        Command::Casualties(arguments) => simulations::commands::casualties::run(&arguments),
        Command::Hunt(arguments) => simulations::commands::hunt::run(&arguments),
    }
}
