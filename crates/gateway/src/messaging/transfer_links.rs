//! The signed links about a transfer. An on-call text's ends in `{referral}-{text}-{signature}`,
//! and a crew's in `{referral}-{signature}`. Every failure gives the same error, so that a guessed
//! token reveals nothing.

use crate::errors::ApiError;
use crate::state::GatewayState;
use identity::{Keys, TransferLink};
use ledger::model::{Crew, Journey, Referral, ReferralId, TextKind, TransferText};
use ledger::{Rejection, View};

/// The page behind an on-call text, and the crew's page.
pub const ALERT_PAGE: &str = "a";
pub const CREW_PAGE: &str = "t";

/// How long an on-call text's link works: one shift.
const ALERT_LINK_SECONDS: u64 = 12 * 3_600;

/// How long a crew can still read that their patient was received, or their transfer called off.
const ENDED_LINK_SECONDS: u64 = 3_600;

pub fn alert_token(keys: &Keys, id: ReferralId, text: u32) -> String {
    let signature = keys.sign_transfer_link(id, TransferLink::Alert(text));
    format!("{}-{text}-{}", id.0, hex::encode(signature))
}

pub fn crew_token(keys: &Keys, id: ReferralId, crew: &Crew) -> String {
    let signature = keys.sign_transfer_link(id, TransferLink::Crew(crew.link));
    format!("{}-{}", id.0, hex::encode(signature))
}

fn is_signed(gateway: &GatewayState, id: ReferralId, link: TransferLink, signature: &str) -> bool {
    let bytes = u128::from_str_radix(signature, 16).map(u128::to_be_bytes);
    let signature = bytes.as_ref().ok().and_then(|bytes| bytes.strip_prefix(&[0; 4]));
    let keys = gateway.settings.identity_keys.get();
    keys.zip(signature).is_some_and(|(keys, it)| keys.verify_transfer_link(id, link, it))
}

/// Verifies an on-call text's token, and returns its referral and the text.
pub(crate) fn resolve_alert<'a>(
    gateway: &GatewayState,
    view: &'a View,
    token: &str,
) -> Result<(ReferralId, &'a Referral, &'a TransferText), ApiError> {
    let verified = || {
        let (id, rest) = token.split_once('-')?;
        let (number, signature) = rest.split_once('-')?;
        let id = ReferralId(id.parse().ok()?);
        let number = number.parse().ok()?;
        let referral = view.referral(id)?;
        let text = referral.text(number)?;

        let is_valid = is_signed(gateway, id, TransferLink::Alert(number), signature)
            && text.topic.kind == TextKind::OnCall
            && view.is_still_on_call(text)
            && gateway.now(view).seconds_since(text.started) < ALERT_LINK_SECONDS;
        is_valid.then_some((id, referral, text))
    };
    Ok(verified().ok_or(Rejection::UnknownTransferLink)?)
}

/// Verifies a crew's token, and returns its referral and the crew.
pub(crate) fn resolve_crew<'a>(
    gateway: &GatewayState,
    view: &'a View,
    token: &str,
) -> Result<(ReferralId, &'a Referral, &'a Crew), ApiError> {
    let verified = || {
        let (id, signature) = token.split_once('-')?;
        let id = ReferralId(id.parse().ok()?);
        let referral = view.referral(id)?;
        let crew = referral.crew()?;

        let ended = match referral.journey() {
            Journey::Received { arrived, .. } => arrived,
            _ => crew.called_off.then_some(referral.since),
        };
        let has_just_ended =
            ended.is_some_and(|at| gateway.now(view).seconds_since(at) < ENDED_LINK_SECONDS);
        let is_valid = is_signed(gateway, id, TransferLink::Crew(crew.link), signature)
            && (referral.awaits_bed() || has_just_ended);
        is_valid.then_some((id, referral, crew))
    };
    Ok(verified().ok_or(Rejection::UnknownTransferLink)?)
}
