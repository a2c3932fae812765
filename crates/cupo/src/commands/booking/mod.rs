//! `cupo booking`.

pub(crate) mod change;
pub(crate) mod compare;
pub(crate) mod get;
pub(crate) mod history;
pub(crate) mod keep;
pub(crate) mod list;
pub(crate) mod stranded;

use super::booking::change::BookingChange;
use super::booking::get::Booked;
use super::booking::keep::Keeping;
use super::booking::list::BookingList;
use super::place::take;
use super::place::take::{BookingPlaces, Taking};
use super::{Context, Failure};
use clap::Subcommand;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use ledger::model::Clues;
use std::path::PathBuf;

/// Subcommands for bookings.
#[derive(Debug, Subcommand)]
pub enum Booking {
    #[command(about = say(t!("help-booking-create")))]
    Create(Taking),
    #[command(about = say(t!("help-booking-get")))]
    Get(Booked),
    #[command(about = say(t!("help-booking-slip")))]
    Slip {
        #[command(flatten)]
        booked: Booked,
        #[arg(long, value_name = "FILE", help = say(t!("help-booking-slip-to")))]
        to: PathBuf,
    },
    #[command(about = say(t!("help-booking-list")))]
    List(BookingList),
    #[command(about = say(t!("help-booking-stranded")))]
    Stranded {
        #[arg(value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-clues-present")))]
        clues: Clues,
        #[arg(long = "move", help = say(t!("help-booking-stranded-moves")))]
        moves: bool,
    },
    #[command(about = say(t!("help-booking-history")))]
    History(Booked),
    #[command(about = say(t!("help-booking-compare")))]
    Compare {
        #[arg(value_name = "FILE",
            help = say(t!("help-booking-compare-file")))]
        file: PathBuf,
    },
    #[command(about = say(t!("help-booking-transfer")))]
    Transfer(BookingPlaces),
    /// Subcommands that change a booking's status.
    #[command(flatten)]
    Change(BookingChange),
    /// Subcommands for managing appointments.
    #[command(flatten)]
    Keep(Keeping),
}

/// Runs `cupo booking`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, about: Booking) -> Result<Exit, Failure> {
    match about {
        Booking::Keep(about) => keep::run(context, about).await,
        Booking::Create(taking) => take::book(context, &taking).await,
        Booking::Transfer(to) => take::transfer(context, &to).await,
        Booking::Get(booked) => get::run(context, &booked).await,
        Booking::Slip { booked, to } => get::slip(context, &booked, &to).await,
        Booking::Stranded { clues, moves: false } => stranded::run(context, clues).await,
        Booking::Stranded { clues, .. } => stranded::move_all(context, clues).await,
        Booking::History(booked) => history::of_one(context, &booked).await,
        Booking::List(whose) => list::run(context, &whose).await,
        Booking::Compare { file } => compare::run(context, &file).await,
        Booking::Change(change) => change::run(context, &change).await,
    }
}
