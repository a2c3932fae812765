//! `cupo facility queue`.

use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::referral_service_client::ReferralServiceClient;
use api::v1::{GetEmergencyQueueRequest, SetEmergencyRateRequest};
use clap::Args;
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;
use output::tables;

/// Arguments of `cupo facility queue`.
#[derive(Clone, Debug, Args)]
pub struct QueueArgs {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    clues: Clues,
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..),
        help = localize(t!("help-facility-queue-per-hour")))]
    per_hour: Option<u8>,
    #[arg(long, conflicts_with = "per_hour",
        help = localize(t!("help-facility-queue-default-rate")))]
    default_rate: bool,
}

/// Changes a hospital's emergency rate if asked to, and prints its queue.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub async fn run(context: &Context, args: &QueueArgs) -> Result<Exit, CommandError> {
    let name = Name::Facility(args.clues.as_str()).to_string();
    if args.per_hour.is_some() || args.default_rate {
        let (author, request_id) = context.author_and_request_id();
        let request = SetEmergencyRateRequest {
            name: name.clone(),
            emergencies_per_hour: args.per_hour.map(u32::from),
            policy_version: None,
            author,
            request_id,
        };
        request!(context, send, ReferralServiceClient::set_emergency_rate, request)?;
    }
    let request = GetEmergencyQueueRequest { parent: name, consistency: LATEST };
    let queue = request!(context, read, ReferralServiceClient::get_emergency_queue, request)?;
    context.print_record(&tables::EMERGENCY_QUEUE, &tables::emergency_queue(&queue))?;
    Ok(Exit::Success)
}
