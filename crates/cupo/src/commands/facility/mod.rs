//! `cupo facility`.

pub(crate) mod change;
pub(crate) mod get;
pub(crate) mod import;
pub(crate) mod list;

use super::facility::change::{FacilityPart, NewService};
use super::facility::import::Import;
use super::facility::list::FacilityList;
use super::{Context, Failure, watch};
use crate::messages::Help;
use clap::Subcommand;
use client::records::now;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::Clues;
use terminal::{Exit, say};
use wire::v1::Intake;
use written::values::{self, choices};

/// The facilities.
#[derive(Debug, Subcommand)]
pub enum Facility {
    #[command(about = say([
        "Importa el catálogo CLUES como se publica (xlsx o CSV)",
        "Import the CLUES catalogue as published (xlsx or CSV)",
    ]))]
    Import(Import),
    #[command(about = say(["Lista los establecimientos", "List the facilities"]))]
    List(FacilityList),
    #[command(about = say([
        "Muestra un establecimiento y sus servicios",
        "Show a facility and its services",
    ]))]
    Get {
        #[arg(value_parser = values::clues, value_name = "CLUES", help = say(Help::Clues))]
        clues: Clues,
    },
    #[command(about = say([
        "Muestra los cambios de su disponibilidad",
        "Show changes of its free places",
    ]))]
    Watch {
        #[arg(value_parser = values::clues, value_name = "CLUES", help = say(Help::Clues))]
        clues: Clues,
        #[arg(long, value_name = "N", help = say(Help::AfterRevision))]
        after_revision: Option<u64>,
    },
    #[command(about = say([
        "Agrega una sala con camas, o un servicio de consulta o de teleconsulta",
        "Add a ward, or a service for visits or teleconsultations",
    ]))]
    Add(NewService),
    #[command(about = say([
        "Confirma cuántas camas tiene un servicio",
        "Confirm how many beds a service has",
    ]))]
    Confirm {
        #[arg(value_parser = values::clues, value_name = "CLUES", help = say(Help::Clues))]
        clues: Clues,
        #[arg(value_name = "CODE", help = say(Help::ServiceCode))]
        service: String,
        #[arg(long, value_name = "N", help = say(["Cuántas camas", "How many beds"]),
            value_parser = clap::value_parser!(u32).range(1..=i64::from(BEDS_PER_SERVICE_MAX)))]
        beds: u32,
    },
    #[command(about = say([
        "Une un registro duplicado con el que se conserva, que recibe sus claves",
        "Merge a duplicate into the record that stays, which takes over its codes",
    ]))]
    Merge {
        #[arg(value_parser = values::clues, value_name = "CLUES",
            help = say(["CLUES del registro duplicado", "CLUES of the duplicate"]))]
        duplicate: Clues,
        #[arg(long, value_parser = values::clues, value_name = "CLUES",
            help = say(["CLUES del registro que se conserva", "CLUES of the record that stays"]))]
        into: Clues,
    },
    #[command(about = say([
        "Cierra un establecimiento o un servicio, si no tiene reservas",
        "Close a facility or a service, if it has no bookings",
    ]))]
    Close(FacilityPart),
    #[command(about = say([
        "Reabre un establecimiento o un servicio",
        "Reopen a facility or a service",
    ]))]
    Reopen(FacilityPart),
    #[command(about = say(["Define a quién admite un servicio", "Set whom a service admits"]))]
    Intake {
        #[arg(value_parser = values::clues, value_name = "CLUES", help = say(Help::Clues))]
        clues: Clues,
        #[arg(value_name = "CODE", help = say(Help::ServiceCode))]
        service: String,
        #[arg(long, value_parser = choices::sex, value_name = "female|male",
            help = say(["Solo personas de este sexo", "Only people of this sex"]))]
        sex: Option<i32>,
        #[arg(long, default_value_t = 0, value_name = "N",
            help = say([
                "Camas reservadas para derechohabientes de su institución",
                "Beds reserved for its own institution's patients",
            ]), value_parser = clap::value_parser!(u32).range(0..=i64::from(BEDS_PER_SERVICE_MAX)))]
        reserved: u32,
        #[arg(long,
            help = say([
                "Acepta sin preguntar a quien cumple los criterios",
                "Accept suitable patients without asking",
            ]))]
        automatic: bool,
    },
}

/// Answers a question about facilities.
///
/// # Errors
/// Why it was not done.
pub async fn run(context: &Context, about: Facility) -> Result<Exit, Failure> {
    match about {
        Facility::Import(wanted) => import::run(context, &wanted, now()).await,
        Facility::List(wanted) => list::run(context, &wanted).await,
        Facility::Get { clues } => get::run(context, clues).await,
        Facility::Watch { clues, after_revision } => {
            watch::capacity(context, clues, after_revision).await
        }
        Facility::Add(new) => change::add(context, &new).await,
        Facility::Confirm { clues, service, beds } => {
            let part = FacilityPart { clues, service: Some(service) };
            change::confirm(context, &part, beds).await
        }
        Facility::Merge { duplicate, into } => change::merge(context, duplicate, into).await,
        Facility::Close(part) => change::close(context, &part).await,
        Facility::Reopen(part) => change::reopen(context, &part).await,
        Facility::Intake { clues, service, sex, reserved, automatic } => {
            let sex = sex.unwrap_or_default();
            let intake = Intake { sex, reserved_beds: reserved, automatic };
            change::intake(context, clues, &service, intake).await
        }
    }
}
