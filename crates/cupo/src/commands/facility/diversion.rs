//! `cupo facility capabilities`, `suspend`, `resume` and `suspensions`.

use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::occupancy_service_client::OccupancyServiceClient;
use api::v1::{GetFacilityRequest, GetOccupancyRequest, ResumeIntakeRequest, SuspendIntakeRequest};
use clap::Args;
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, choices};
use ledger::model::{Capability, Clues};
use output::tables::{self, diversion};
use std::time::Duration;

#[derive(Clone, Debug, Args)]
pub struct Target {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    clues: Clues,
    #[arg(value_name = "CODE", value_parser = clap::builder::NonEmptyStringValueParser::new(),
        help = localize(t!("diversion-help-ward")))]
    ward: Option<String>,
    #[arg(long, conflicts_with = "ward", value_name = "ct|catheterisation|…",
        value_parser = values::capabilities::parse_capability,
        help = localize(t!("diversion-help-capability")))]
    capability: Option<Capability>,
}

#[derive(Clone, Debug, Args)]
pub struct SuspendArgs {
    #[command(flatten)]
    target: Target,
    #[arg(long, value_parser = choices::suspension_reason,
        value_name = "saturation|equipment|staff|…", help = localize(t!("diversion-help-reason")))]
    reason: i32,
    #[arg(long = "for", value_parser = values::parse_suspension_duration, value_name = "DURATION",
        help = localize(t!("diversion-help-duration")))]
    duration: Duration,
}

/// Suspends a facility's intake, a ward or a capability.
pub async fn suspend(context: &Context, args: SuspendArgs) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = SuspendIntakeRequest {
        name: Name::Facility(args.target.clues.as_str()).to_string(),
        ward: args.target.ward.unwrap_or_default(),
        capability: args.target.capability.map(|it| it.to_string()).unwrap_or_default(),
        reason: args.reason,
        duration: args.duration.try_into().ok(),
        policy_version: None,
        author,
        request_id,
    };
    let response = request!(context, send, CatalogueServiceClient::suspend_intake, request)?;
    // The change has succeeded, so a failure of this read must not fail the command.
    let lookup = GetFacilityRequest { name: request.name.clone(), consistency: LATEST };
    let found = request!(context, read, CatalogueServiceClient::get_facility, lookup);
    let facility = found.ok().and_then(|it| it.facility).unwrap_or_default();
    let mut all = facility.suspensions.iter();
    if let Some(it) = all.find(|it| it.ward == request.ward && it.capability == request.capability)
    {
        let time =
            tables::time(it.end_time.as_ref(), &it.time_zone).to_display_text(context.language);
        let reason = diversion::reason(it.reason).to_display_text(context.language);
        context.print_notice(t!("diversion-until", time, reason));
    }
    context.print_changed(&request.name, response.revision)
}

/// Ends a suspension.
pub async fn resume(context: &Context, target: Target) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = ResumeIntakeRequest {
        name: Name::Facility(target.clues.as_str()).to_string(),
        ward: target.ward.unwrap_or_default(),
        capability: target.capability.map(|it| it.to_string()).unwrap_or_default(),
        policy_version: None,
        author,
        request_id,
    };
    let response = request!(context, send, CatalogueServiceClient::resume_intake, request)?;
    // The change has succeeded, so a failure of this read must not fail the command.
    if context.get_facility(target.clues).await.is_ok_and(|it| !it.suspensions.is_empty()) {
        context.print_notice(t!("diversion-others-remain", clues = target.clues.to_string()));
    }
    context.print_changed(&request.name, response.revision)
}

/// Prints a facility's capabilities, including the unknown ones.
pub async fn list_capabilities(context: &Context, clues: Clues) -> Result<Exit, CommandError> {
    let facility = context.get_facility(clues).await?;
    let language = context.language;
    let codes = diversion::capability_codes(&facility);
    context.print_all(&diversion::CAPABILITY, &codes, |code| {
        diversion::capability_row(&facility, code, language)
    })?;
    Ok(Exit::Success)
}

/// Prints the suspensions of a state or of the country.
pub async fn list_suspensions(
    context: &Context,
    state: Option<String>,
) -> Result<Exit, CommandError> {
    let request = GetOccupancyRequest {
        region: state.unwrap_or_default(),
        all_areas: true,
        consistency: LATEST,
        ..Default::default()
    };
    let response = request!(context, read, OccupancyServiceClient::get_occupancy, request)?;
    context.print_all(&diversion::SUSPENSION, &response.suspensions, diversion::suspension)?;
    Ok(Exit::Success)
}
