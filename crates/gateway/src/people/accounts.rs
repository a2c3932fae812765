//! Who manages staff accounts, and with which keys.

use crate::access::{Authentication, CallerIdentity};
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use auth::accounts::StaffAccounts;
use ledger::View;
use ledger::model::{Author, FacilityId, Role};
use std::sync::Arc;

/// Returns this node's keys and settings for accounts.
pub(crate) fn staff_accounts(gateway: &GatewayState) -> Result<Arc<StaffAccounts>, ApiError> {
    let authenticator = gateway.settings.authenticator.as_ref();
    let accounts = authenticator.and_then(|authenticator| authenticator.staff_accounts());
    Ok(accounts.ok_or(ErrorReason::AccountsDisabled)?)
}

/// A caller who manages accounts.
#[derive(Clone, Copy)]
pub(crate) struct AccountManager {
    pub author: Author,
    /// The only facility whose accounts they manage; `None` for an operator.
    pub facility: Option<FacilityId>,
}

impl AccountManager {
    /// Returns the caller as a manager, if they are one.
    pub fn from_caller(caller: &CallerIdentity, view: &View) -> Option<Self> {
        let author = caller.author?;
        if author.role == Role::Operator {
            return Some(Self { author, facility: None });
        }
        // Any nurse may hold a token with the facility role. If that were enough to manage
        // accounts, the nurse could take over a colleague's account and keep using it after the
        // token expires.
        let is_token = matches!(caller.authentication, Authentication::Token(_));
        let works_at =
            caller.facility.filter(|_| !is_token).and_then(|clues| view.resolve_clues(&clues));
        Some(Self { author, facility: Some(view.managed_facility(author, works_at)?) })
    }
}
