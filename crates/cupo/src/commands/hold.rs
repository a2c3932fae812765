//! `cupo hold`.

use super::booking::change;
use super::place::take;
use super::place::take::{Fenced, HoldCreate, hold_seconds};
use super::{Context, Failure};
use clap::Subcommand;
use errors::Exit;
use i18n::say;
use i18n::t;

/// Subcommands for holds.
#[derive(Debug, Subcommand)]
pub enum Hold {
    #[command(about = say(t!("help-hold-create")))]
    Create(HoldCreate),
    #[command(about = say(t!("help-hold-release")))]
    Release(Fenced),
    #[command(about = say(t!("help-hold-extend")))]
    Extend {
        /// The hold to extend.
        #[command(flatten)]
        hold: Fenced,
        #[arg(long, default_value_t = 300, value_name = "N",
            help = say(t!("help-hold-extend-seconds")), value_parser = hold_seconds())]
        seconds: u32,
    },
}

/// Runs `cupo hold`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, about: Hold) -> Result<Exit, Failure> {
    match about {
        Hold::Create(wanted) => take::hold(context, &wanted).await,
        Hold::Release(hold) => change::release(context, &hold).await,
        Hold::Extend { hold, seconds } => take::extend(context, &hold, seconds).await,
    }
}
