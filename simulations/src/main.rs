//! `simulations`: tests the ledger and whole clusters from a seed, and simulates patients.
//!
//! Start at [`command`]: one file for each command.

use clap::{Parser, Subcommand};
use std::process::ExitCode;
use tracing_subscriber::EnvFilter;

/// Tests the ledger and whole clusters from a seed, and simulates patients.
#[derive(Debug, Parser)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Compare the ledger with an independent, simple model
    Model(simulations::commands::model::Arguments),
    /// Show that every error planted in the model is found, and in which seed
    Mistakes(simulations::commands::mistakes::Arguments),
    /// Run whole clusters through crashes, partitions, damaged disks and wrong clocks
    Run(simulations::commands::run::Arguments),
    /// Repeat one seed of `run`, with its trace if asked for
    Replay(simulations::commands::replay::Arguments),
    /// Measure how long no booking is possible after a leader loses its power
    Failover(simulations::commands::failover::Arguments),
    /// Run the same seeds twice: both traces must be equal, bit for bit
    Meta(simulations::commands::meta::Arguments),
    /// Plant every known bug, one after another: each must be caught
    Mutants(simulations::commands::mutants::Arguments),
    /// Simulate days of patients, with and without exchange between institutions
    Drill(simulations::commands::drill::Arguments),
    /// Replay the hospital occupancy of 2020 and 2021, with and without exchange
    Occupancy(simulations::commands::occupancy::Arguments),
    /// Look for the bug that was planted in this copy of the program
    Hunt(simulations::commands::hunt::Arguments),
}

fn main() -> ExitCode {
    // Nodes that are broken on purpose say so all the time: nobody hears it unless they ask.
    let filter = EnvFilter::try_from_default_env().unwrap_or_else(|_| EnvFilter::new("off"));
    tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr).init();
    match Arguments::parse().command {
        Command::Model(arguments) => simulations::commands::model::run(&arguments),
        Command::Mistakes(arguments) => simulations::commands::mistakes::run(&arguments),
        Command::Run(arguments) => simulations::commands::run::run(&arguments),
        Command::Replay(arguments) => simulations::commands::replay::run(&arguments),
        Command::Failover(arguments) => simulations::commands::failover::run(&arguments),
        Command::Meta(arguments) => simulations::commands::meta::run(&arguments),
        Command::Mutants(arguments) => simulations::commands::mutants::run(&arguments),
        Command::Drill(arguments) => simulations::commands::drill::run(&arguments),
        Command::Occupancy(arguments) => simulations::commands::occupancy::run(&arguments),
        Command::Hunt(arguments) => simulations::commands::hunt::run(&arguments),
    }
}
