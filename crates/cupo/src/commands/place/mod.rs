//! `cupo place`.

pub(crate) mod find;
pub(crate) mod instead;
pub(crate) mod sheet;
pub(crate) mod slots;
pub(crate) mod take;

use super::place::find::PlaceFind;
use super::place::sheet::PlaceSheet;
use super::place::slots::PlaceSlots;
use super::{Context, Failure};
use clap::Subcommand;
use errors::Exit;
use i18n::say;
use i18n::t;

/// Subcommands for finding available places.
#[derive(Debug, Subcommand)]
pub enum Place {
    #[command(about = say(t!("help-place-find")))]
    Find(Box<PlaceFind>),
    #[command(about = say(t!("help-place-slots")))]
    Slots(PlaceSlots),
    #[command(about = say(t!("help-place-sheet")))]
    Sheet(PlaceSheet),
}

/// Runs `cupo place`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, about: Place) -> Result<Exit, Failure> {
    match about {
        Place::Find(wanted) => find::run(context, &wanted).await,
        Place::Slots(wanted) => slots::run(context, &wanted).await,
        Place::Sheet(wanted) => sheet::run(context, &wanted).await,
    }
}
