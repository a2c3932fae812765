//! `cupo place`.

pub(crate) mod alternatives;
pub(crate) mod find;
pub(crate) mod sheet;
pub(crate) mod slots;
pub(crate) mod take;

use super::place::find::FindArgs;
use super::place::sheet::SheetArgs;
use super::place::slots::SlotsArgs;
use super::{CommandError, Context};
use clap::Subcommand;
use errors::Exit;
use i18n::{localize, t};

/// Subcommands for finding available places.
#[derive(Debug, Subcommand)]
pub enum PlaceCommand {
    #[command(about = localize(t!("help-place-find")))]
    Find(Box<FindArgs>),
    #[command(about = localize(t!("help-place-slots")))]
    Slots(SlotsArgs),
    #[command(about = localize(t!("help-place-sheet")))]
    Sheet(SheetArgs),
}

/// Runs `cupo place`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, command: PlaceCommand) -> Result<Exit, CommandError> {
    match command {
        PlaceCommand::Find(args) => find::run(context, &args).await,
        PlaceCommand::Slots(args) => slots::run(context, &args).await,
        PlaceCommand::Sheet(args) => sheet::run(context, &args).await,
    }
}
