//! `cupo hold`.

use super::booking::change;
use super::place::take;
use super::place::take::{Fenced, HoldCreate, hold_seconds};
use super::{Context, Failure};
use clap::Subcommand;
use terminal::{Exit, say};

/// Holds.
#[derive(Debug, Subcommand)]
pub enum Hold {
    #[command(about = say([
        "Aparta el primer lugar que tenga cupo",
        "Hold the first place that has room",
    ]))]
    Create(HoldCreate),
    #[command(about = say(["Libera un apartado", "Release a hold"]))]
    Release(Fenced),
    #[command(about = say(["Prolonga un apartado", "Extend a hold"]))]
    Extend {
        /// Which.
        #[command(flatten)]
        hold: Fenced,
        #[arg(long, default_value_t = 300, value_name = "N",
            help = say([
                "Segundos desde ahora, de 5 a 7200; en total 7200 desde que se apartó",
                "Seconds from now, 5 to 7200; 7200 in all since it was held",
            ]), value_parser = hold_seconds())]
        seconds: u32,
    },
}

/// Answers a question about holds.
///
/// # Errors
/// Why it was not done.
pub async fn run(context: &Context, about: Hold) -> Result<Exit, Failure> {
    match about {
        Hold::Create(wanted) => take::hold(context, &wanted).await,
        Hold::Release(hold) => change::release(context, &hold).await,
        Hold::Extend { hold, seconds } => take::extend(context, &hold, seconds).await,
    }
}
