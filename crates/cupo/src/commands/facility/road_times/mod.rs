//! `cupo facility road-times`.

mod file;
mod osrm;

use crate::commands::{CommandError, Context};
use crate::limits::OSRM_HOSPITALS_MAX;
use api::convert::place;
use api::limits::PAGE_SIZE_MAX;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{CareLevel, ListFacilitiesRequest};
use clap::Args;
use client::LATEST;
use errors::{Exit, LocalError};
use file::RoadFile;
use i18n::{localize, t};
use ledger::model::{Level, Position};
use node::limits::TRAVEL_TIMES_MAX;
use osrm::Osrm;
use output::{Cell, progress, sheet};
use router::limits::SURVEY_HOSPITALS_DEFAULT;
use router::{RoadTime, plan_road_survey};
use std::path::PathBuf;

/// Arguments of `cupo facility road-times`.
#[derive(Clone, Debug, Args)]
pub struct RoadTimesArgs {
    #[arg(value_name = "CSV", help = localize(t!("roads-help-file")))]
    pub file: PathBuf,
    #[arg(long, value_name = "URL", help = localize(t!("roads-help-osrm")))]
    pub osrm: String,
    #[arg(long, value_name = "N", default_value_t = SURVEY_HOSPITALS_DEFAULT,
        value_parser = clap::value_parser!(u16).range(1..=OSRM_HOSPITALS_MAX),
        help = localize(t!("roads-help-hospitals")))]
    pub hospitals: u16,
}

/// The catalogue's trips by result, including those of earlier runs.
#[derive(Default)]
struct TripCounts {
    measured: u64,
    unreachable: u64,
    unknown: u64,
}

impl TripCounts {
    const fn record(&mut self, time: RoadTime) {
        match time {
            RoadTime::Seconds(_) => self.measured += 1,
            RoadTime::Unreachable => self.unreachable += 1,
            RoadTime::Unknown => self.unknown += 1,
        }
    }
}

sheet! {
    /// A table row that summarises the trips, of which this run wrote `added`.
    SUMMARY summary(counts: &TripCounts, added: usize) {
        "measured" t!("roads-column-measured") => Cell::Count(counts.measured);
        "unreachable" t!("roads-column-unreachable") => Cell::Count(counts.unreachable);
        "unknown" t!("roads-column-unknown") => Cell::Count(counts.unknown);
        "added" t!("roads-column-added") => Cell::Count(added as u64);
    }
}

/// Asks OSRM for the road times that the file lacks, and appends them.
///
/// # Errors
/// Fails if the cluster or OSRM does, or the file cannot be extended. Rows already written remain.
pub async fn run(context: &Context, args: &RoadTimesArgs) -> Result<Exit, CommandError> {
    let server = Osrm::new(&args.osrm)?;
    let mut survey = plan_road_survey(&open_facilities(context).await?, args.hospitals.into());
    if survey.iter().all(|trips| trips.to.is_empty()) {
        return Err(LocalError::impossible(t!("roads-no-trips")).into());
    }
    let (mut file, existing) = RoadFile::open(&args.file)?;
    let mut counts = TripCounts::default();
    for trips in &mut survey {
        for to in std::mem::take(&mut trips.to) {
            match existing.road(trips.from, to) {
                Some(time) => counts.record(time),
                None => trips.to.push(to),
            }
        }
    }
    survey.retain(|trips| !trips.to.is_empty());
    let missing: usize = survey.iter().map(|trips| trips.to.len()).sum();
    let rows = existing.len() + missing;
    if rows > TRAVEL_TIMES_MAX {
        let problem = t!("roads-too-many", rows, limit = TRAVEL_TIMES_MAX);
        return Err(LocalError::impossible(problem).into());
    }
    context.print_notice(t!("roads-starting", missing, existing = existing.len()));
    let bar = progress(missing as u64);
    for trips in &survey {
        let times = server.road_times(trips).await?;
        file.append(trips, &times)?;
        times.iter().for_each(|time| counts.record(*time));
        bar.inc(times.len() as u64);
    }
    bar.finish_and_clear();
    file.sync()?;
    context.print_record(&SUMMARY, &summary(&counts, missing))?;
    if counts.unknown + counts.unreachable > counts.measured {
        context.print_notice(t!("roads-poor-coverage").into());
    }
    context.print_notice(t!("roads-next-step", file = args.file.display()));
    Ok(Exit::Success)
}

async fn open_facilities(context: &Context) -> Result<Vec<(Position, Level)>, CommandError> {
    let request = ListFacilitiesRequest {
        page_size: PAGE_SIZE_MAX as i32,
        consistency: LATEST,
        ..Default::default()
    };
    let pages = client::pages!(CatalogueServiceClient::list_facilities, request);
    let facilities = pages.collect(&context.session, |page| page.facilities).await?;

    let located = facilities.iter().filter_map(|facility| {
        let level = match facility.level() {
            CareLevel::Third => Level::Third,
            CareLevel::Second => Level::Second,
            _ => Level::First,
        };
        Some((place::position("position", facility.position.as_ref()?).ok()?, level))
    });
    Ok(located.collect())
}
