//! `cupo occupancy`.

use super::options::fields::position;
use super::{CommandError, Context};
use api::names::Name;
use api::v1::occupancy_service_client::OccupancyServiceClient;
use api::v1::{GetOccupancyHistoryRequest, GetOccupancyRequest};
use clap::{Args, Subcommand, ValueEnum};
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, Location};
use ledger::model::Clues;
use output::tables::occupancy as tables;

/// Subcommands for bed occupancy.
#[derive(Debug, Subcommand)]
pub enum OccupancyCommand {
    #[command(about = localize(t!("occupancy-help-show")))]
    Show {
        #[command(flatten)]
        wards: WardFilter,
        #[arg(long, value_enum, value_name = "total|institution|area",
            hide_possible_values = true, help = localize(t!("occupancy-help-by")))]
        by: Option<Grouping>,
        #[arg(long, value_name = "LOCATION", value_parser = input::location::parse_location,
            allow_hyphen_values = true, conflicts_with = "by",
            help = localize(t!("occupancy-help-near")))]
        near: Option<Location>,
    },
    #[command(about = localize(t!("occupancy-help-history")))]
    History {
        #[command(flatten)]
        wards: WardFilter,
        #[arg(long, conflicts_with = "hospital", help = localize(t!("occupancy-help-recent")))]
        recent: bool,
    },
}

/// How `cupo occupancy show --by` groups its rows. Without `--by`, there is one row for each state
/// or hospital in the region.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Grouping {
    Total,
    Institution,
    Area,
}

/// The options that select wards.
#[derive(Debug, Args)]
pub struct WardFilter {
    #[arg(long, value_name = "OC", value_parser = values::parse_state,
        help = localize(t!("help-state-filter")))]
    state: Option<String>,
    #[arg(long = "facility", alias = "hospital",
        value_name = "CLUES", value_parser = values::parse_clues, conflicts_with = "state",
        help = localize(t!("occupancy-help-hospital")))]
    hospital: Option<Clues>,
    #[arg(long, value_name = "general|intensive|…", value_parser = values::parse_bed_area,
        help = localize(t!("occupancy-help-area")))]
    area: Option<i32>,
    #[arg(long, conflicts_with = "area", help = localize(t!("occupancy-help-all-areas")))]
    all_areas: bool,
}

impl WardFilter {
    fn region(&self) -> String {
        let hospital = self.hospital.map(|clues| Name::Facility(clues.as_str()).to_string());
        hospital.or_else(|| self.state.clone()).unwrap_or_default()
    }
}

/// Runs a subcommand.
///
/// # Errors
/// Fails if the call fails.
pub async fn run(context: &Context, command: OccupancyCommand) -> Result<Exit, CommandError> {
    match command {
        OccupancyCommand::Show { wards, by, near } => {
            let request = GetOccupancyRequest {
                area: wards.area.unwrap_or_default(),
                all_areas: wards.all_areas,
                region: wards.region(),
                near: near.map(position),
                consistency: None,
            };
            let found = request!(context, read, OccupancyServiceClient::get_occupancy, request)?;
            let regions = match by {
                Some(Grouping::Institution) => found.institutions,
                Some(Grouping::Area) => found.areas,
                None if near.is_some() || wards.state.is_some() => found.hospitals,
                None if wards.hospital.is_none() => found.states,
                None | Some(Grouping::Total) => Vec::from_iter(found.total),
            };
            context.print_all(&tables::REGION, &regions, tables::region)?;
        }
        OccupancyCommand::History { wards, recent } => {
            let request = GetOccupancyHistoryRequest {
                area: wards.area.unwrap_or_default(),
                all_areas: wards.all_areas,
                region: wards.region(),
                consistency: None,
            };
            let found =
                request!(context, read, OccupancyServiceClient::get_occupancy_history, request)?;
            let samples = if recent { found.recent } else { found.daily };
            context.print_all(&tables::SAMPLE, &samples, tables::sample)?;
        }
    }
    Ok(Exit::Success)
}
