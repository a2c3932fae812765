//! `cupo referral set-pathway`, and the question that leads to it.

use super::referral_name;
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::policy_service_client::PolicyServiceClient;
use api::v1::referral_service_client::ReferralServiceClient;
use calendar::Zone;
use clap::Args;
use client::{ClientError, LATEST};
use errors::LocalError;
use i18n::{localize, t};
use input::values::pathways::{check_onset_day, newly_suggested, parse_pathway};
use input::values::time::TimeInput;
use input::values::{self, time};
use output::tables;

/// Arguments of `cupo referral set-pathway`.
#[derive(Clone, Debug, Args)]
pub struct SetPathwayArgs {
    #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
        help = localize(t!("help-referral-referral-number")))]
    pub id: u64,
    #[arg(value_name = "PATHWAY", value_parser = parse_pathway, required_unless_present = "onset",
        help = localize(t!("pathway-help")))]
    pub pathway: Option<i32>,
    #[arg(long, value_name = "TIME", value_parser = time::parse_past_time,
        help = localize(t!("help-referral-set-pathway-time")))]
    pub onset: Option<TimeInput>,
}

pub(super) async fn send(
    context: &Context,
    args: &SetPathwayArgs,
    request_id: String,
) -> Result<v1::ReferralChangeResponse, CommandError> {
    let name = referral_name(args.id);
    let request = v1::GetReferralRequest { name: name.clone(), consistency: None };
    let found = request!(context, read, ReferralServiceClient::get_referral, request)?;
    let zone = found.referral.and_then(|referral| Zone::parse(&referral.time_zone).ok());

    let onset = args
        .onset
        .map(|typed| {
            let onset =
                zone.map_or_else(|| typed.resolve_near(None), |zone| typed.resolve_in(zone))?;
            check_onset_day(typed, onset, tables::now())
        })
        .transpose()
        .map_err(|error| LocalError::impossible(error.texts()))?;

    let request = v1::SetReferralPathwayRequest {
        name,
        pathway: args.pathway.unwrap_or(v1::Pathway::Unspecified.into()),
        onset_time: onset.and_then(api::time::timestamp),
        policy_version: None,
        author: context.session.author(),
        request_id,
    };
    Ok(request!(context, send, ReferralServiceClient::set_referral_pathway, request)?)
}

/// Asks about each pathway that a case's reason suggests, while its patient awaits a bed.
pub async fn ask_about_pathways(
    context: &Context,
    case: &str,
    reason: &str,
) -> Result<(), CommandError> {
    let request = v1::GetPolicyRequest::default();
    let policy = request!(context, read, PolicyServiceClient::get_policy, request)?.policy;
    let Some(policy) = policy else { return Ok(()) };

    for pathway in newly_suggested(reason, "", &policy.pathways) {
        if let Some(command) = activation_command(context, case, pathway).await? {
            let name = tables::pathways::pathway(pathway.into()).to_display_text(context.language);
            context.print_notice(t!("pathway-suggested-by-summary", name, command));
        }
    }
    Ok(())
}

/// Returns the command that applies a pathway to a case, unless it has it or awaits no bed. A bed
/// without a referral has no pathway, so it needs a new search.
async fn activation_command(
    context: &Context,
    case: &str,
    pathway: v1::Pathway,
) -> Result<Option<String>, CommandError> {
    let code = tables::pathways::pathway(pathway.into()).to_csv_field();
    let mut name = case.to_owned();
    if !matches!(case.resource(), Some(Name::Referral(_))) {
        let request = v1::GetBookingRequest { name, consistency: LATEST };
        let found = request!(context, read, BookingServiceClient::get_booking, request)?.commitment;
        let bed = found.ok_or(ClientError::IncompleteResponse { what: "commitment" })?;
        if bed.referral.is_empty() {
            let is_awaited = bed.slot_start_time.is_none()
                && matches!(
                    bed.status(),
                    v1::CommitmentStatus::Held | v1::CommitmentStatus::Booked
                );
            return Ok(is_awaited.then(|| format!("cupo place find --kind bed --pathway {code} …")));
        }
        name = bed.referral;
    }

    let request = v1::GetReferralRequest { name, consistency: LATEST };
    let found = request!(context, read, ReferralServiceClient::get_referral, request)?.referral;
    let referral = found.ok_or(ClientError::IncompleteResponse { what: "referral" })?;
    let applies = referral.stage() < v1::ReferralStage::Arrived
        && referral.need.is_some_and(|need| {
            matches!(need.kind, Some(v1::need::Kind::Bed(_))) && need.pathway() != pathway
        });
    Ok(applies.then(|| format!("cupo referral set-pathway {} {code}", referral.id)))
}
