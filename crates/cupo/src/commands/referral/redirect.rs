//! `cupo referral redirect`, and the notices that suggest it.

use super::referral_name;
use crate::commands::{CommandError, Context};
use api::v1;
use api::v1::referral_service_client::ReferralServiceClient;
use clap::Args;
use i18n::{localize, t};
use input::values;

/// Arguments of `cupo referral redirect`.
#[derive(Clone, Debug, Args)]
pub struct RedirectArgs {
    #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
        help = localize(t!("help-referral-referral-number")))]
    pub id: u64,
    #[arg(long, value_name = "PLACE", help = localize(t!("help-referral-redirect-ward")))]
    pub ward: String,
    #[arg(long, help = localize(t!("help-referral-redirect-overcapacity")))]
    pub overcapacity: bool,
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true,
        help = localize(t!("help-referral-etag")))]
    pub etag: String,
}

pub(super) async fn send(
    context: &Context,
    args: &RedirectArgs,
    request_id: String,
) -> Result<v1::ReferralChangeResponse, CommandError> {
    let request = v1::RedirectReferralRequest {
        name: referral_name(args.id),
        ward: args.ward.clone(),
        expected_tier: v1::TreatmentTier::Unspecified.into(),
        overcapacity: args.overcapacity,
        expected_commitment: None,
        etag: args.etag.clone(),
        policy_version: None,
        author: context.session.author(),
        request_id,
    };
    Ok(request!(context, send, ReferralServiceClient::redirect_referral, request)?)
}

/// Explains how to change the ward if it may not be the one that staff want.
pub(super) fn print_options(context: &Context, response: &v1::ReferralChangeResponse) {
    let id = response.id;
    if response.repeated {
        context.print_notice(t!("notice-referral-repeated", id));
    }
    if response.preferred_ward_refused {
        context.print_notice(t!("notice-referral-ward-refused", id));
    }
    if response.treatment.as_ref().is_some_and(|it| it.tier() != v1::TreatmentTier::Primary) {
        context.print_notice(t!("pathway-not-preferred", id));
    }
    if let Some(row) = &response.alternative {
        print_alternative(context, id, response.alert(), row);
    }
    if !response.own_ward.is_empty() {
        context.print_notice(t!("notice-referral-own-ward", id, ward = response.own_ward));
    }
}

/// Explains the destination's alert, and how to move the patient to the suggested ward.
pub(super) fn print_alternative(
    context: &Context,
    id: u64,
    alert: v1::BedAlert,
    row: &v1::DecisionRow,
) {
    let ward = &row.service;
    context.print_notice(match alert {
        v1::BedAlert::Suspended => t!("notice-referral-suspended", id, ward),
        v1::BedAlert::OutOfService | v1::BedAlert::NoBed => {
            t!("notice-referral-alternative", id, ward)
        }
        _ => t!("notice-referral-check-destination", id, ward),
    });
    if row.treatment.as_ref().is_some_and(|it| it.tier() != v1::TreatmentTier::Primary) {
        context.print_notice(t!("pathway-alternative-not-preferred").into());
    }
}
