//! `cupo facility`.

pub(crate) mod change;
pub(crate) mod diversion;
mod edit;
pub(crate) mod get;
pub(crate) mod import;
pub(crate) mod list;
mod queue;
mod regulate;
mod road_times;
mod template;

use super::facility::change::{FacilityOrService, NewService};
use super::facility::import::Import;
use super::facility::list::FacilityListArgs;
use super::{CommandError, Context, watch};
use api::v1::Intake;
use clap::Subcommand;
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, choices};
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::Clues;
use output::tables::now;
use std::path::PathBuf;

/// Subcommands for facilities.
#[derive(Debug, Subcommand)]
pub enum FacilityCommand {
    #[command(about = localize(t!("help-facility-import")))]
    Import(Import),
    #[command(about = localize(t!("setup-help-template")))]
    Template {
        #[arg(value_name = "FILE", help = localize(t!("setup-help-template-file")))]
        file: PathBuf,
    },
    #[command(about = localize(t!("help-facility-list")))]
    List(FacilityListArgs),
    #[command(about = localize(t!("roads-help")))]
    RoadTimes(road_times::RoadTimesArgs),
    #[command(alias = "get", about = localize(t!("help-facility-get")))]
    Show {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
    },
    #[command(about = localize(t!("help-facility-watch")))]
    Watch {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[arg(long, value_name = "N", help = localize(t!("help-start-after-revision")))]
        after_revision: Option<u64>,
    },
    #[command(about = localize(t!("help-facility-add")))]
    Add(NewService),
    #[command(about = localize(t!("help-facility-edit")))]
    Edit(edit::EditArgs),
    #[command(about = localize(t!("help-facility-resize")))]
    Resize(edit::ResizeArgs),
    #[command(about = localize(t!("help-facility-confirm")))]
    Confirm {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[arg(value_name = "CODE", help = localize(t!("help-service-code")))]
        service: String,
        #[arg(long, value_name = "N", help = localize(t!("help-facility-confirm-beds")),
            value_parser = clap::value_parser!(u32).range(1..=i64::from(BEDS_PER_SERVICE_MAX)))]
        beds: u32,
    },
    #[command(about = localize(t!("help-facility-merge")))]
    Merge {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-merge-duplicate")))]
        duplicate: Clues,
        #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-merge-into")))]
        into: Clues,
        #[arg(long, help = localize(t!("change-help-dry-run")))]
        dry_run: bool,
    },
    #[command(about = localize(t!("diversion-help-capabilities")))]
    Capabilities {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
    },
    #[command(about = localize(t!("diversion-help-suspend")))]
    Suspend(diversion::SuspendArgs),
    #[command(about = localize(t!("diversion-help-resume")))]
    Resume(diversion::Target),
    #[command(about = localize(t!("diversion-help-suspensions")))]
    Suspensions {
        #[arg(long, value_parser = values::parse_state, value_name = "STATE",
            help = localize(t!("diversion-help-state")))]
        state: Option<String>,
    },
    #[command(about = localize(t!("help-facility-close")))]
    Close {
        /// The facility or service.
        #[command(flatten)]
        target: FacilityOrService,
        #[arg(long, help = localize(t!("change-help-dry-run")))]
        dry_run: bool,
    },
    #[command(about = localize(t!("help-facility-reopen")))]
    Reopen(FacilityOrService),
    #[command(about = localize(t!("help-facility-queue")))]
    Queue(queue::QueueArgs),
    #[command(about = localize(t!("help-facility-regulate")))]
    Regulate(regulate::RegulateArgs),
    #[command(about = localize(t!("care-help-preparation")))]
    Preparation {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[arg(value_name = "CODE", help = localize(t!("help-service-code")))]
        service: String,
        #[arg(value_name = "TEXT", help = localize(t!("care-help-preparation-text")))]
        text: String,
    },
    #[command(about = localize(t!("help-facility-intake")))]
    Intake {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[arg(value_name = "CODE", help = localize(t!("help-service-code")))]
        service: String,
        #[arg(long, value_parser = choices::sex, value_name = "female|male",
            help = localize(t!("help-facility-intake-sex")))]
        sex: Option<i32>,
        #[arg(long, default_value_t = 0, value_name = "N",
            help = localize(t!("help-facility-intake-reserved")),
            value_parser = clap::value_parser!(u32).range(0..=i64::from(BEDS_PER_SERVICE_MAX)))]
        reserved: u32,
        #[arg(long,
            help = localize(t!("help-facility-intake-automatic")))]
        automatic: bool,
        #[arg(long, help = localize(t!("help-facility-intake-order-required")))]
        order_required: bool,
        #[arg(long, conflicts_with = "order_required",
            help = localize(t!("help-facility-intake-order-optional")))]
        order_optional: bool,
        #[arg(long, value_name = "N", help = localize(t!("help-expected-revision")))]
        expected_revision: Option<u64>,
    },
}

/// Runs `cupo facility`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, command: FacilityCommand) -> Result<Exit, CommandError> {
    match command {
        FacilityCommand::Import(args) => import::run(context, &args, now()).await,
        FacilityCommand::Template { file } => template::run(&file),
        FacilityCommand::List(args) => list::run(context, &args).await,
        FacilityCommand::RoadTimes(args) => road_times::run(context, &args).await,
        FacilityCommand::Show { clues } => get::run(context, clues).await,
        FacilityCommand::Watch { clues, after_revision } => {
            watch::capacity(context, clues, after_revision).await
        }
        FacilityCommand::Add(new) => change::add(context, &new).await,
        FacilityCommand::Edit(args) => edit::run(context, args).await,
        FacilityCommand::Resize(args) => edit::resize(context, &args).await,
        FacilityCommand::Confirm { clues, service, beds } => {
            let target = FacilityOrService { clues, service: Some(service) };
            change::confirm_beds(context, &target, beds).await
        }
        FacilityCommand::Merge { duplicate, into, dry_run } => {
            change::merge(context, duplicate, into, dry_run).await
        }
        FacilityCommand::Capabilities { clues } => {
            diversion::list_capabilities(context, clues).await
        }
        FacilityCommand::Suspend(args) => diversion::suspend(context, args).await,
        FacilityCommand::Resume(target) => diversion::resume(context, target).await,
        FacilityCommand::Suspensions { state } => diversion::list_suspensions(context, state).await,
        FacilityCommand::Close { target, dry_run } => {
            change::close(context, &target, dry_run).await
        }
        FacilityCommand::Reopen(target) => change::reopen(context, &target).await,
        FacilityCommand::Queue(args) => queue::run(context, &args).await,
        FacilityCommand::Regulate(args) => regulate::run(context, &args).await,
        FacilityCommand::Preparation { clues, service, text } => {
            change::set_preparation(context, clues, &service, text).await
        }
        FacilityCommand::Intake {
            clues,
            service,
            sex,
            reserved,
            automatic,
            order_required,
            order_optional,
            expected_revision,
        } => {
            let order_required = (order_required || order_optional).then_some(order_required);
            let sex = sex.unwrap_or_default();
            let intake = Intake { sex, reserved_beds: reserved, automatic, order_required };
            change::set_intake(context, clues, &service, intake, expected_revision).await
        }
    }
}
