//! `cupo booking`.

pub(crate) mod appointment;
pub(crate) mod change;
mod clinic;
pub(crate) mod compare;
pub(crate) mod get;
pub(crate) mod history;
pub(crate) mod import;
pub(crate) mod list;
mod resolve;
pub(crate) mod stranded;

use super::booking::appointment::AppointmentCommand;
use super::booking::change::BookingChange;
use super::booking::get::BookingArg;
use super::booking::import::ImportCommand;
use super::booking::list::BookingListArgs;
use super::place::take;
use super::place::take::{ReservationArgs, TransferArgs};
use super::{CommandError, Context};
use clap::Subcommand;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;
use std::path::PathBuf;
use uuid::Uuid;

/// Subcommands for bookings.
#[derive(Debug, Subcommand)]
pub enum BookingCommand {
    #[command(about = localize(t!("help-booking-create")))]
    Create(ReservationArgs),
    #[command(alias = "get", about = localize(t!("help-booking-get")))]
    Show(BookingArg),
    #[command(about = localize(t!("help-booking-slip")))]
    Slip {
        #[command(flatten)]
        booked: BookingArg,
        #[arg(long, value_name = "FILE", help = localize(t!("help-booking-slip-to")))]
        to: PathBuf,
    },
    #[command(about = localize(t!("help-booking-list")))]
    List(BookingListArgs),
    #[command(about = localize(t!("help-booking-stranded")))]
    Stranded {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[arg(long = "move", help = localize(t!("help-booking-stranded-moves")))]
        moves: bool,
    },
    #[command(about = localize(t!("help-booking-history")))]
    History(BookingArg),
    #[command(about = localize(t!("help-booking-compare")))]
    Compare {
        #[arg(value_name = "FILE",
            help = localize(t!("help-booking-compare-file")))]
        file: PathBuf,
    },
    #[command(about = localize(t!("help-booking-resolve")))]
    Resolve {
        #[arg(value_name = "UUID", help = localize(t!("help-booking-resolve-request")))]
        request: Uuid,
    },
    #[command(about = localize(t!("help-booking-transfer")))]
    Transfer(TransferArgs),
    /// Subcommands that change a booking's status.
    #[command(flatten)]
    Change(BookingChange),
    /// Subcommands for managing appointments.
    #[command(flatten)]
    Keep(AppointmentCommand),
    /// Subcommands for a facility's own appointments.
    #[command(flatten)]
    Clinic(clinic::ClinicCommand),
    /// Subcommands for importing appointments.
    #[command(flatten)]
    Import(ImportCommand),
}

/// Runs `cupo booking`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, command: BookingCommand) -> Result<Exit, CommandError> {
    match command {
        BookingCommand::Keep(command) => appointment::run(context, command).await,
        BookingCommand::Clinic(command) => clinic::run(context, command).await,
        BookingCommand::Import(command) => import::run(context, command).await,
        BookingCommand::Create(args) => take::book(context, &args).await,
        BookingCommand::Transfer(to) => take::transfer(context, &to).await,
        BookingCommand::Show(booked) => get::run(context, &booked).await,
        BookingCommand::Slip { booked, to } => get::write_slip(context, &booked, &to).await,
        BookingCommand::Stranded { clues, moves: false } => stranded::run(context, clues).await,
        BookingCommand::Stranded { clues, .. } => stranded::move_all(context, clues).await,
        BookingCommand::History(booked) => history::run(context, &booked).await,
        BookingCommand::List(args) => list::run(context, &args).await,
        BookingCommand::Compare { file } => compare::run(context, &file).await,
        BookingCommand::Resolve { request } => resolve::run(context, request).await,
        BookingCommand::Change(change) => change::run(context, &change).await,
    }
}
