//! `cupo facility`.

pub(crate) mod change;
pub(crate) mod get;
pub(crate) mod import;
pub(crate) mod list;

use super::facility::change::{FacilityPart, NewService};
use super::facility::import::Import;
use super::facility::list::FacilityList;
use super::{Context, Failure, watch};
use clap::Subcommand;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values::{self, choices};
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::Clues;
use output::tables::now;
use wire::v1::Intake;

/// Subcommands for facilities.
#[derive(Debug, Subcommand)]
pub enum Facility {
    #[command(about = say(t!("help-facility-import")))]
    Import(Import),
    #[command(about = say(t!("help-facility-list")))]
    List(FacilityList),
    #[command(about = say(t!("help-facility-get")))]
    Get {
        #[arg(value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-clues-present")))]
        clues: Clues,
    },
    #[command(about = say(t!("help-facility-watch")))]
    Watch {
        #[arg(value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-clues-present")))]
        clues: Clues,
        #[arg(long, value_name = "N", help = say(t!("help-revision-after")))]
        after_revision: Option<u64>,
    },
    #[command(about = say(t!("help-facility-add")))]
    Add(NewService),
    #[command(about = say(t!("help-facility-confirm")))]
    Confirm {
        #[arg(value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-clues-present")))]
        clues: Clues,
        #[arg(value_name = "CODE", help = say(t!("help-service-code")))]
        service: String,
        #[arg(long, value_name = "N", help = say(t!("help-facility-confirm-beds")),
            value_parser = clap::value_parser!(u32).range(1..=i64::from(BEDS_PER_SERVICE_MAX)))]
        beds: u32,
    },
    #[command(about = say(t!("help-facility-merge")))]
    Merge {
        #[arg(value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-merge-duplicate")))]
        duplicate: Clues,
        #[arg(long, value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-merge-into")))]
        into: Clues,
    },
    #[command(about = say(t!("help-facility-close")))]
    Close(FacilityPart),
    #[command(about = say(t!("help-facility-reopen")))]
    Reopen(FacilityPart),
    #[command(about = say(t!("help-facility-intake")))]
    Intake {
        #[arg(value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-clues-present")))]
        clues: Clues,
        #[arg(value_name = "CODE", help = say(t!("help-service-code")))]
        service: String,
        #[arg(long, value_parser = choices::sex, value_name = "female|male",
            help = say(t!("help-facility-intake-sex")))]
        sex: Option<i32>,
        #[arg(long, default_value_t = 0, value_name = "N",
            help = say(t!("help-facility-intake-reserved")),
            value_parser = clap::value_parser!(u32).range(0..=i64::from(BEDS_PER_SERVICE_MAX)))]
        reserved: u32,
        #[arg(long,
            help = say(t!("help-facility-intake-automatic")))]
        automatic: bool,
    },
}

/// Runs `cupo facility`.
///
/// # Errors
/// Returns the subcommand's failure.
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
