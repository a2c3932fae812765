//! `cupo referral set-pathway`, and the questions that lead to it.

use super::referral_name;
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::referral_service_client::ReferralServiceClient;
use calendar::Zone;
use clap::Args;
use client::{ClientError, LATEST};
use errors::LocalError;
use i18n::{localize, t};
use input::values::pathways::{check_onset_day, parse_pathway};
use input::values::time::TimeInput;
use input::values::{self, time};
use output::tables;

/// Arguments of `cupo referral set-pathway`.
#[derive(Clone, Debug, Args)]
pub struct SetPathwayArgs {
    #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
        help = localize(t!("help-referral-referral-number")))]
    pub id: u64,
    #[arg(value_name = "PATHWAY", value_parser = parse_pathway,
        required_unless_present_any = ["onset", "no_pathway"], help = localize(t!("pathway-help")))]
    pub pathway: Option<i32>,
    #[arg(long, value_name = "TIME", value_parser = time::parse_past_time,
        help = localize(t!("help-referral-set-pathway-time")))]
    pub onset: Option<TimeInput>,
    #[arg(long, conflicts_with_all = ["pathway", "onset"],
        help = localize(t!("pathway-help-decline")))]
    pub no_pathway: bool,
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
        no_pathway: args.no_pathway,
        policy_version: None,
        author: context.session.author(),
        request_id,
    };
    Ok(request!(context, send, ReferralServiceClient::set_referral_pathway, request)?)
}

/// Prints what staff have yet to answer about a new referral's pathway.
pub(super) fn print_questions(context: &Context, response: &v1::ReferralChangeResponse) {
    let id = response.id;
    // If none was assumed, the referral is not for an emergency, and cannot take a pathway.
    let corrected = (response.assumed_pathway != 0).then_some(id);
    for pathway in &response.suggested_pathways {
        if *pathway != response.assumed_pathway {
            print_suggestion(context, *pathway, corrected);
        }
    }
    if response.assumed_pathway != 0 {
        let label = || tables::pathways::pathway(response.assumed_pathway);
        let name = label().to_display_text(context.language);
        let code = label().to_csv_field();
        context.print_notice(t!("pathway-assumed-for-referral", name, id, code));
    }
    if response.needs_onset {
        context.print_notice(t!("pathway-onset-missing-for-referral", id));
    }
}

/// Asks about each pathway that a case's new summary suggests.
pub async fn ask_about_pathways(
    context: &Context,
    case: &str,
    suggested: &[i32],
) -> Result<(), CommandError> {
    if suggested.is_empty() {
        return Ok(());
    }

    let mut referral = case.to_owned();
    if !matches!(case.resource(), Some(Name::Referral(_))) {
        let request = v1::GetBookingRequest { name: referral, consistency: LATEST };
        let found = request!(context, read, BookingServiceClient::get_booking, request)?.commitment;
        referral = found.ok_or(ClientError::IncompleteResponse { what: "commitment" })?.referral;
    }
    for pathway in suggested {
        print_suggestion(context, *pathway, referral.number());
    }
    Ok(())
}

/// Prints the command that applies a pathway. Without a referral that can take it, the patient
/// needs a new search.
fn print_suggestion(context: &Context, pathway: i32, referral: Option<u64>) {
    let name = tables::pathways::pathway(pathway).to_display_text(context.language);
    let code = tables::pathways::pathway(pathway).to_csv_field();
    let command = match referral {
        Some(id) => format!("cupo referral set-pathway {id} {code}"),
        None => format!("cupo place find --kind bed --pathway {code} …"),
    };
    context.print_notice(t!("pathway-suggested-by-summary", name, command));
}
