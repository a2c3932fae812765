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
use terminal::{Exit, say};

/// Free places.
#[derive(Debug, Subcommand)]
pub enum Place {
    #[command(about = say([
        "Busca lugares, ordenados por tiempo de traslado, espera y ocupación",
        "Find places, ranked by travel time, wait and load",
    ]))]
    Find(Box<PlaceFind>),
    #[command(about = say([
        "Muestra los próximos días con lugares de un servicio, o las horas de un día",
        "Show the next days with room of a service, or the hours of one day",
    ]))]
    Slots(PlaceSlots),
    #[command(about = say([
        "Escribe una lista para imprimir de camas libres, para trabajar sin red",
        "Write a printable list of free beds, for work without a network",
    ]))]
    Sheet(PlaceSheet),
}

/// Answers a question about places.
///
/// # Errors
/// Why it was not done.
pub async fn run(context: &Context, about: Place) -> Result<Exit, Failure> {
    match about {
        Place::Find(wanted) => find::run(context, &wanted).await,
        Place::Slots(wanted) => slots::run(context, &wanted).await,
        Place::Sheet(wanted) => sheet::run(context, &wanted).await,
    }
}
