//! `cupo referral set-pathway`.

use super::referral_name;
use crate::commands::{CommandError, Context};
use calendar::Zone;
use clap::Args;
use errors::LocalError;
use i18n::{localize, t};
use input::values::pathways::{check_onset_day, parse_pathway};
use input::values::time::TimeInput;
use input::values::{self, time};
use wire::v1;
use wire::v1::referral_service_client::ReferralServiceClient;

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

    let onset = args.onset.map(|typed| {
        let onset = zone.map_or_else(|| typed.resolve_near(None), |zone| typed.resolve_in(zone))?;
        check_onset_day(typed, onset, output::tables::now())
    });
    let onset = onset.transpose().map_err(|error| LocalError::impossible(error.texts()))?;

    let request = v1::SetReferralPathwayRequest {
        name,
        pathway: args.pathway.unwrap_or(v1::Pathway::Unspecified.into()),
        onset_time: onset.and_then(wire::time::timestamp),
        policy_version: None,
        author: context.session.author(),
        request_id,
    };
    Ok(request!(context, send, ReferralServiceClient::set_referral_pathway, request)?)
}
