//! The account service: staff accounts, their invitations and their sign-in.

mod list;
mod manage;
mod sign_in;

use crate::state::GatewayState;
use api::v1::account_service_server::AccountService;
use std::sync::Arc;

/// The account service.
pub(crate) struct AccountHandler(pub Arc<GatewayState>);

impl AccountService for AccountHandler {
    unary! {
        invite_accounts(&InviteAccountsRequest) -> InviteAccountsResponse = manage::invite;
        reinvite_account(&ReinviteAccountRequest) -> AccountResponse = manage::reinvite;
        revoke_account(&RevokeAccountRequest) -> AccountResponse = manage::revoke;
        set_account_job(&SetAccountJobRequest) -> AccountResponse = manage::set_job;
        set_account_permissions(&SetAccountPermissionsRequest) -> AccountResponse
            = manage::set_permissions;
        take_permission(&TakePermissionRequest) -> AccountResponse = manage::take_permission;
        end_taken_permission(&EndTakenPermissionRequest) -> AccountResponse
            = manage::end_permission;
        list_accounts(&ListAccountsRequest) -> ListAccountsResponse = list::list;
        get_invitation(&GetInvitationRequest) -> GetInvitationResponse = sign_in::get_invitation;
        accept_invitation(&AcceptInvitationRequest) -> AccountSession = sign_in::accept_invitation;
        sign_in_to_account(&SignInToAccountRequest) -> AccountSession = sign_in::sign_in;
    }
}
