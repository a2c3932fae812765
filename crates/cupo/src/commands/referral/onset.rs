//! `cupo referral set-onset`.

use super::referral_name;
use crate::commands::{CommandError, Context};
use calendar::Zone;
use clap::Args;
use errors::LocalError;
use i18n::{localize, t};
use input::values::pathways::check_onset_day;
use input::values::time::TimeInput;
use input::values::{self, time};
use wire::v1;
use wire::v1::referral_service_client::ReferralServiceClient;

/// Arguments of `cupo referral set-onset`.
#[derive(Clone, Debug, Args)]
pub struct SetOnsetArgs {
    #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
        help = localize(t!("help-referral-referral-number")))]
    pub id: u64,
    #[arg(value_name = "TIME", value_parser = time::parse_past_time,
        help = localize(t!("help-referral-set-onset-time")))]
    pub onset: TimeInput,
}

pub(super) async fn send(
    context: &Context,
    args: &SetOnsetArgs,
    request_id: String,
) -> Result<v1::ReferralChangeResponse, CommandError> {
    let name = referral_name(args.id);
    let request = v1::GetReferralRequest { name: name.clone(), consistency: None };
    let found = request!(context, read, ReferralServiceClient::get_referral, request)?;
    let zone = found.referral.and_then(|referral| Zone::parse(&referral.time_zone).ok());

    let typed = args.onset;
    let onset = zone
        .map_or_else(|| typed.resolve_near(None), |zone| typed.resolve_in(zone))
        .and_then(|onset| check_onset_day(typed, onset, output::tables::now()))
        .map_err(|error| LocalError::impossible(error.texts()))?;

    let request = v1::SetReferralOnsetRequest {
        name,
        onset_time: wire::time::timestamp(onset),
        policy_version: None,
        author: context.session.author(),
        request_id,
    };
    Ok(request!(context, send, ReferralServiceClient::set_referral_onset, request)?)
}
