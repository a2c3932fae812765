//! `cupo cluster confirm-time`: makes the cluster follow clocks that it found implausible.

use crate::commands::{CommandError, Context};
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{ConfirmTimeRequest, ConfirmTimeResponse};
use clap::Args;
use client::{CallKind, call};
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Moment;
use output::{sheet, tables};

/// The options of `cupo cluster confirm-time`.
#[derive(Debug, Args)]
pub struct ConfirmTimeArgs {
    // There is no default, because this machine's clock may be as wrong as the nodes'.
    #[arg(long, value_name = "TIME", value_parser = values::time::parse_moment,
        help = localize(t!("member-help-confirm-time-now")))]
    now: Moment,
}

sheet! {
    /// The outcome of a confirmation.
    CONFIRMED outcome(response: &ConfirmTimeResponse) {
        "cluster_time" t!("member-column-cluster-time") =>
            tables::moment(response.cluster_time.as_ref(), tables::NO_FACILITY);
    }
}

/// Confirms the time, and prints the cluster's time afterwards.
///
/// # Errors
/// Fails if the nodes' clocks show another time, or there is no quorum.
pub async fn run(context: &Context, args: ConfirmTimeArgs) -> Result<Exit, CommandError> {
    let request = ConfirmTimeRequest { current_time: api::time::timestamp(args.now) };
    let call = call!(ClusterServiceClient::confirm_time, request);
    let response = context.session.send_with_kind(CallKind::Membership, call).await?;
    context.print_record(&CONFIRMED, &outcome(&response))?;
    Ok(Exit::Success)
}
