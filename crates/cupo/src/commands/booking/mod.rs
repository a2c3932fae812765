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
use crate::messages::Help;
use clap::Subcommand;
use ledger::model::Clues;
use std::path::PathBuf;
use terminal::{Exit, say};
use written::values;

/// Bookings.
#[derive(Debug, Subcommand)]
pub enum Booking {
    #[command(about = say([
        "Reserva el primer lugar que tenga cupo, sin apartarlo antes",
        "Book the first place that has room, without holding it first",
    ]))]
    Create(Taking),
    #[command(about = say(["Muestra una reserva", "Show a booking"]))]
    Get(Booked),
    #[command(about = say([
        "Escribe el comprobante para el paciente: folio, hora, domicilio, qué llevar",
        "Write the patient's slip: number, hour, address, what to bring",
    ]))]
    Slip {
        #[command(flatten)]
        booked: Booked,
        #[arg(long, value_name = "FILE", help = say(["El PDF que se escribe", "The PDF to write"]))]
        to: PathBuf,
    },
    #[command(about = say(["Lista reservas", "List bookings"]))]
    List(BookingList),
    #[command(about = say([
        "Lista las reservas cuyo horario se cerró, con el siguiente lugar para cada una",
        "List the bookings whose slots were closed, with the next place for each",
    ]))]
    Stranded {
        #[arg(value_parser = values::clues, value_name = "CLUES", help = say(Help::Clues))]
        clues: Clues,
        #[arg(long = "move", help = say([
            "Pasa cada una a su siguiente lugar en este establecimiento",
            "Move each of them to its next place at this facility",
        ]))]
        moves: bool,
    },
    #[command(about = say([
        "Muestra lo que pasó con una reserva",
        "Show what happened to a booking",
    ]))]
    History(Booked),
    #[command(about = say([
        "Busca en el clúster las reservas de tu propia lista, y muestra las que faltan",
        "Look up the bookings of your own list, and show those that are missing",
    ]))]
    Compare {
        #[arg(value_name = "FILE",
            help = say([
                "La lista, como la da booking list -o csv|json|ndjson; - es stdin. Basta una \
                 columna name, id o request_id",
                "The list, as booking list -o csv|json|ndjson prints it; - is stdin. One column \
                 name, id or request_id will do",
            ]))]
        file: PathBuf,
    },
    #[command(about = say([
        "Cambia una reserva a otro lugar, en un solo paso",
        "Move a booking to another place, in one step",
    ]))]
    Transfer(BookingPlaces),
    /// Change one.
    #[command(flatten)]
    Change(BookingChange),
    /// Keep appointments.
    #[command(flatten)]
    Keep(Keeping),
}

/// Answers a question about bookings.
///
/// # Errors
/// Why it was not done.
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
