//! `cupo referral acknowledge`, and the notice that suggests it.

use super::referral_name;
use crate::commands::{CommandError, Context};
use api::v1;
use api::v1::referral_service_client::ReferralServiceClient;
use clap::Args;
use errors::LocalError;
use i18n::{localize, t};
use input::values;

/// Arguments of `cupo referral acknowledge`.
#[derive(Clone, Debug, Args)]
pub struct AcknowledgeArgs {
    #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
        help = localize(t!("help-referral-referral-number")))]
    pub id: u64,
    #[arg(long, value_name = "PLACE", help = localize(t!("help-referral-acknowledge-ward")))]
    pub ward: Option<String>,
    #[arg(long, help = localize(t!("help-referral-acknowledge-by-telephone")))]
    pub by_telephone: bool,
}

async fn fetch(context: &Context, id: u64) -> Result<v1::Referral, CommandError> {
    let want = Some(v1::consistency::Want::Linearizable(true));
    let consistency = Some(v1::Consistency { want });
    let request = v1::GetReferralRequest { name: referral_name(id), consistency };
    let response = request!(context, read, ReferralServiceClient::get_referral, request)?;
    Ok(response.referral.unwrap_or_default())
}

pub(super) async fn send(
    context: &Context,
    args: &AcknowledgeArgs,
    request_id: String,
) -> Result<v1::ReferralChangeResponse, CommandError> {
    let id = args.id;
    let not_needed = || LocalError::impossible(t!("notice-referral-needs-no-acknowledgement", id));
    let ward = match &args.ward {
        Some(ward) => ward.clone(),
        None => fetch(context, id).await?.acknowledgement.ok_or_else(not_needed)?.ward,
    };
    let request = v1::AcknowledgeReferralRequest {
        name: referral_name(id),
        ward,
        by_telephone: args.by_telephone,
        author: context.session.author(),
        request_id,
        ..Default::default()
    };
    Ok(request!(context, send, ReferralServiceClient::acknowledge_referral, request)?)
}

/// Warns the sender if the ward has yet to acknowledge the patient.
pub(super) fn print_reminder(context: &Context, response: &v1::ReferralChangeResponse) {
    if response.unacknowledged {
        context.print_notice(t!("notice-referral-unacknowledged", id = response.id));
    }
}
