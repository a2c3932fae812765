//! `cupo facility regulate`.

use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::SetRegulationCentreRequest;
use api::v1::regulation_service_client::RegulationServiceClient;
use clap::Args;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;

/// Arguments of `cupo facility regulate`.
#[derive(Clone, Debug, Args)]
pub struct RegulateArgs {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    clues: Clues,
    #[arg(long, help = localize(t!("help-facility-regulate-end")))]
    end: bool,
}

/// Makes a facility a regulation centre, or ends that.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, args: &RegulateArgs) -> Result<Exit, CommandError> {
    let name = Name::Facility(args.clues.as_str()).to_string();
    let (author, request_id) = context.author_and_request_id();
    let request = SetRegulationCentreRequest {
        name: name.clone(),
        enabled: !args.end,
        policy_version: None,
        author,
        request_id,
    };
    let changed = request!(context, send, RegulationServiceClient::set_regulation_centre, request)?;

    let clues = args.clues.as_str();
    context.print_notice(if args.end {
        t!("regulation-centre-disabled", clues)
    } else {
        t!("regulation-centre-enabled", clues)
    });
    context.print_changed(&name, changed.revision)
}
