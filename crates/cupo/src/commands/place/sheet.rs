//! `cupo place sheet`: a printable list of a region's beds, refreshed periodically as a fallback
//! for network or quorum outages.

use crate::commands::{CommandError, Context};
use api::v1;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use clap::Args;
use client::limits::PAGE_SIZE_MAX;
use errors::{Exit, Explain, Explanation};
use i18n::{Texts, localize, t};
use input::values;
use input::values::Location;
use output::documents::{Region, RegionalBedList};
use output::tables;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Arguments of `cupo place sheet`.
#[derive(Clone, Debug, Args)]
pub struct SheetArgs {
    #[arg(long = "state", value_name = "OC,PL,…", required = true, value_delimiter = ',',
        value_parser = values::parse_state,
        help = localize(t!("help-place-sheet-states")))]
    pub states: Vec<String>,
    #[arg(long, value_name = "LOCATION", value_parser = input::location::parse_location,
        allow_hyphen_values = true,
        help = localize(t!("help-place-sheet-near")))]
    pub near: Option<Location>,
    #[arg(long, value_name = "FILE.html",
        help = localize(t!("help-place-sheet-to")))]
    pub to: PathBuf,
    #[arg(long, value_name = "60s", value_parser = values::parse_duration,
        help = localize(t!("help-place-sheet-every")))]
    pub every: Option<Duration>,
}

/// An error in producing the printable list of a region's beds.
#[derive(Debug, thiserror::Error)]
pub enum SheetError {
    /// The file cannot be written.
    #[error("cannot write {file}: {error}")]
    WriteFailed {
        /// The file's path.
        file: String,
        /// The I/O error.
        error: std::io::Error,
    },
    /// A state has no facility with beds.
    #[error("no facility of {state} has beds")]
    NoBedsInState {
        /// The state's code.
        state: String,
    },
}

/// Writes the printable list of a region's beds and, with `--every`, refreshes it until stopped. If
/// a refresh fails, the previous file stays in place.
///
/// # Errors
/// Fails only if the first list cannot be written.
pub async fn run(context: &Context, args: &SheetArgs) -> Result<Exit, CommandError> {
    refresh(context, args).await?;
    let Some(interval) = args.every else { return Ok(Exit::Success) };
    let file = args.to.display().to_string();
    loop {
        tokio::time::sleep(interval).await;
        if let Err(error) = refresh(context, args).await {
            let cause = error.explain().description;
            context.print_notice(t!("notice-list-not-updated", file, why = cause));
        }
    }
}

async fn refresh(context: &Context, args: &SheetArgs) -> Result<(), CommandError> {
    let list = read(context, args).await?;
    write(&args.to, &list.html(context.language))
        .map_err(|error| SheetError::WriteFailed { file: args.to.display().to_string(), error })?;
    let file = args.to.display().to_string();
    let rows = list.ward_count();
    context.print_notice(t!("notice-wards-with-free-beds", file, rows));
    Ok(())
}

/// Replaces the file atomically, so that readers never see a partial list.
fn write(file: &Path, page: &str) -> std::io::Result<()> {
    let mut partial = file.as_os_str().to_owned();
    partial.push(".part");
    let mut out = std::fs::File::create(&partial)?;
    out.write_all(page.as_bytes())?;
    out.sync_all()?;
    std::fs::rename(&partial, file)
}

async fn read(context: &Context, args: &SheetArgs) -> Result<RegionalBedList, CommandError> {
    let near = args.near.map(|near| (near.latitude, near.longitude));
    let mut region = Region { states: args.states.clone(), near, ..Region::default() };
    for state in &args.states {
        fetch_facilities(context, state, &mut region).await?;
        fetch_wards(context, state, &mut region).await?;
    }
    Ok(region.bed_list(tables::now(), context.language))
}

async fn fetch_facilities(
    context: &Context,
    state: &str,
    region: &mut Region,
) -> Result<(), CommandError> {
    let request = v1::ListFacilitiesRequest {
        page_size: PAGE_SIZE_MAX,
        state: state.to_owned(),
        offers: v1::ServiceFilter::Bed.into(),
        consistency: Region::consistency(),
        ..Default::default()
    };
    let pages = client::pages!(CatalogueServiceClient::list_facilities, request);
    let facilities = pages.collect(&context.session, |page| page.facilities).await?;

    // An empty list would be misread as all hospitals being full.
    if facilities.is_empty() {
        return Err(SheetError::NoBedsInState { state: state.to_owned() }.into());
    }
    region.facilities.extend(facilities);
    Ok(())
}

async fn fetch_wards(
    context: &Context,
    state: &str,
    region: &mut Region,
) -> Result<(), CommandError> {
    let request = v1::ListCapacitiesRequest {
        parent: "facilities/-".to_owned(),
        page_size: PAGE_SIZE_MAX,
        state: state.to_owned(),
        consistency: Region::consistency(),
        ..Default::default()
    };
    let mut pages = client::pages!(CapacityServiceClient::list_capacities, request);
    while let Some(page) = pages.next(&context.session).await? {
        region.wards.extend(page.capacities);
        region.revision = Some(page.revision);
    }
    Ok(())
}

impl Explain for SheetError {
    fn explain(&self) -> Explanation {
        match self {
            Self::WriteFailed { file, error } => Explanation::new(
                Exit::Other,
                "SHEET_FILE",
                t!("cli-cannot-write", file),
                i18n::error_chain(error),
                t!("cli-cannot-write-remedy"),
            ),
            Self::NoBedsInState { state } => Explanation::new(
                Exit::NotFound,
                "SHEET_STATE",
                t!("cli-state-has-no-beds", state),
                Texts::default(),
                t!("cli-check-state-code"),
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn write_replaces_the_previous_list_atomically() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let file = directory.path().join("list.html");
        for page in ["a longer one", "short"] {
            write(&file, page).expect("the write succeeds");
            assert_eq!(std::fs::read_to_string(&file).expect("the file exists"), page);
        }
        assert_eq!(std::fs::read_dir(directory.path()).expect("the directory exists").count(), 1);
        assert!(write(&directory.path().join("nowhere/list.html"), "").is_err());
    }
}
