//! Invites, re-invites and revokes accounts, and sets their jobs and permissions.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::ACCOUNTS_PER_CALL_MAX;
use crate::people::accounts::{AccountManager, staff_accounts};
use crate::state::GatewayState;
use api::convert::account::{
    account_message, parse_holder_name, parse_job, parse_role, parse_username,
};
use api::convert::request;
use api::v1::ErrorReason;
use api::validate::{check_count, parse_enum};
use api::{FieldError, MutatingRequest, Problem, names, v1};
use auth::accounts::StaffAccounts;
use i18n::t;
use ledger::model::{
    AccountProfile, AccountStatus, Permission, PermissionReason, Permissions, Revision, Username,
};
use ledger::operations::{
    EndTakenPermission, InviteAccount, ReinviteAccount, RevokeAccount, SetAccountJob,
    SetAccountPermissions, TakePermission,
};
use ledger::{Command, Operation, Outcome, Rejection, View};
use replica::Consistency;
use std::collections::BTreeSet;
use std::sync::Arc;

impl AccountManager {
    /// Parses and checks one account of a request.
    fn parse_account(
        self,
        view: &View,
        request: u128,
        (index, input): (usize, &v1::NewAccount),
    ) -> Result<InviteAccount, ApiError> {
        let field = |name| format!("accounts[{index}].{name}");
        let missing = |name| FieldError::new(&field(name), Problem::Missing);
        let username = parse_username(&field("username"), &input.username)?;
        let name = parse_holder_name(&field("display_name"), &input.display_name)?;
        let own_role = self.facility.map(|_| self.author.role);
        let role = parse_role(&field("role"), input.role)?.or(own_role);
        let facility = match input.facility.as_str() {
            "" => self.facility.ok_or_else(|| missing("facility"))?,
            facility => names::facility(view, &field("facility"), facility)?,
        };
        let job = parse_job(&field("job"), input.job)?;
        let invite = InviteAccount {
            account: StaffAccounts::new_account_id(request, &username),
            profile: AccountProfile {
                role: role.ok_or_else(|| missing("role"))?,
                username,
                facility,
                manager: input.manager,
                job,
            },
            name,
        };
        view.check_invitation(&invite, self.author, self.facility)
            .map_err(|rejection| account_error(&invite.profile.username, rejection))?;
        Ok(invite)
    }
}

/// Converts a rejection to an API error that includes the username, because one request can list
/// many accounts.
fn account_error(username: &Username, rejection: Rejection) -> ApiError {
    let reason = match rejection {
        Rejection::UsernameTaken => ErrorReason::UsernameTaken,
        Rejection::NotAccountManager => ErrorReason::NotAccountManager,
        other => return other.into(),
    };
    ApiError::with_metadata(reason, &[("username", username)])
}

/// Returns the caller as an account manager, with the latest view. Fails if the caller may not
/// manage accounts.
async fn require_manager(
    gateway: &GatewayState,
    call: &CallContext,
) -> Result<(AccountManager, Arc<View>), ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    // This node may have admitted the call before it learned that the caller was revoked.
    call.caller.check_credentials(&view, gateway.now(&view))?;
    let manager = AccountManager::from_caller(&call.caller, &view);
    Ok((manager.ok_or(Rejection::NotAccountManager)?, view))
}

pub(super) async fn invite(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::InviteAccountsRequest,
) -> Result<v1::InviteAccountsResponse, ApiError> {
    let accounts = staff_accounts(gateway)?;
    let call = &call.with_author(input.author.as_ref())?;
    let request = request::parse_uuid("request_id", &input.request_id)?;
    check_count("accounts", input.accounts.len(), ACCOUNTS_PER_CALL_MAX)?;
    let (manager, view) = require_manager(gateway, call).await?;
    let template = Command {
        not_after: call.not_after,
        author: Some(manager.author),
        caller: gateway.caller_context(call)?,
        policy: request::expected_policy_version(input.policy_version),
        ..Command::without_request_id(Operation::Tick)
    };
    let mut commands = Vec::new();
    let mut usernames = Vec::new();
    let mut seen = BTreeSet::new();
    for (index, account) in input.accounts.iter().enumerate() {
        let invite = manager.parse_account(&view, request, (index, account))?;
        let username = invite.profile.username.clone();
        if !seen.insert(username.clone()) {
            let texts = t!("account-username-repeated", username);
            return Err(
                FieldError::inconsistent(&format!("accounts[{index}].username"), texts).into()
            );
        }
        usernames.push(username);
        commands.push(Command { operation: Operation::InviteAccount(invite), ..template.clone() });
    }

    let mut revision = view.revision();
    let results = gateway.propose(&call.caller, commands, call.deadline).await?;
    for (applied, username) in results.into_iter().zip(&usernames) {
        let applied = applied?;
        if let Outcome::Rejected(rejection) = applied.outcome {
            return Err(account_error(username, rejection));
        }
        revision = revision.max(applied.revision);
    }
    let view = gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let describe = |username| describe(gateway, &view, username, Some((&*accounts, manager)));
    let accounts = usernames.iter().map(describe).collect::<Result<_, _>>()?;
    Ok(v1::InviteAccountsResponse { accounts, revision: revision.0 })
}

pub(super) async fn reinvite(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReinviteAccountRequest,
) -> Result<v1::AccountResponse, ApiError> {
    let accounts = staff_accounts(gateway)?;
    let call = &call.with_author(input.author.as_ref())?;
    let username = parse_username("username", &input.username)?;
    let role = parse_role("role", input.role)?;
    let (manager, _) = require_manager(gateway, call).await?;
    let reinvite = ReinviteAccount { username: username.clone(), role, manager: input.manager };
    let operation = |_: &View, _: &_| Ok(Operation::ReinviteAccount(reinvite.clone()));
    let revision = gateway.change(call, input, operation).await?.revision;
    respond(gateway, call, revision, &username, Some((&*accounts, manager))).await
}

pub(super) async fn revoke(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RevokeAccountRequest,
) -> Result<v1::AccountResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let username = parse_username("username", &input.username)?;
    let revoke = RevokeAccount { username: username.clone() };
    change_account(gateway, call, input, &username, Operation::RevokeAccount(revoke)).await
}

pub(super) async fn set_job(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SetAccountJobRequest,
) -> Result<v1::AccountResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let username = parse_username("username", &input.username)?;
    let change = SetAccountJob { username: username.clone(), job: parse_job("job", input.job)? };
    change_account(gateway, call, input, &username, Operation::SetAccountJob(change)).await
}

pub(super) async fn set_permissions(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SetAccountPermissionsRequest,
) -> Result<v1::AccountResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let username = parse_username("username", &input.username)?;
    let parse = |number: &i32| parse_enum("permissions", *number, Permission::from_number);
    let listed = input.permissions.iter().map(parse).collect::<Result<Permissions, _>>()?;
    if input.defaults && !input.permissions.is_empty() {
        let texts = t!("account-permissions-with-defaults");
        return Err(FieldError::inconsistent("permissions", texts).into());
    }

    let permissions = if input.defaults { None } else { Some(listed) };
    let change = SetAccountPermissions { username: username.clone(), permissions };
    change_account(gateway, call, input, &username, Operation::SetAccountPermissions(change)).await
}

pub(super) async fn take_permission(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::TakePermissionRequest,
) -> Result<v1::AccountResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let take = TakePermission {
        permission: parse_enum("permission", input.permission, Permission::from_number)?,
        reason: parse_enum("reason", input.reason, PermissionReason::from_number)?,
    };

    let operation = |_: &View, _: &_| Ok(Operation::TakePermission(take.clone()));
    let revision = gateway.change(call, input, operation).await?.revision;

    let view = gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let account = call
        .caller
        .author
        .and_then(|login| view.account_by_login(login))
        .ok_or(Rejection::UnknownAccount)?;
    respond(gateway, call, revision, &account.profile.username, None).await
}

pub(super) async fn end_permission(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::EndTakenPermissionRequest,
) -> Result<v1::AccountResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let username = parse_username("username", &input.username)?;
    let permission = parse_enum("permission", input.permission, Permission::from_number)?;
    let end = EndTakenPermission { username: username.clone(), permission };
    change_account(gateway, call, input, &username, Operation::EndTakenPermission(end)).await
}

/// Applies a manager's change to an account, and responds with the account.
async fn change_account<T: MutatingRequest + Sync>(
    gateway: &GatewayState,
    call: &CallContext,
    input: &T,
    username: &Username,
    operation: Operation,
) -> Result<v1::AccountResponse, ApiError> {
    require_manager(gateway, call).await?;

    let revision = gateway.change(call, input, |_, _| Ok(operation.clone())).await?.revision;
    respond(gateway, call, revision, username, None).await
}

/// The keys that invitation links are derived from, and the manager who asks for a link; `None` if
/// the response needs no link.
type LinkRequest<'a> = Option<(&'a StaffAccounts, AccountManager)>;

async fn respond(
    gateway: &GatewayState,
    call: &CallContext,
    revision: Revision,
    username: &Username,
    link_request: LinkRequest<'_>,
) -> Result<v1::AccountResponse, ApiError> {
    let view = gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let account = Some(describe(gateway, &view, username, link_request)?);
    Ok(v1::AccountResponse { account, revision: revision.0 })
}

/// Converts an account to its API message. The invitation link is included only for the manager who
/// issued the invitation, because the ledger relies on knowing who could have accepted it.
fn describe(
    gateway: &GatewayState,
    view: &View,
    username: &Username,
    link_request: LinkRequest<'_>,
) -> Result<v1::Account, ApiError> {
    let (id, account) = view.account_by_username(username).ok_or(Rejection::UnknownAccount)?;
    let now = gateway.now(view);
    let mut message = account_message(view, id, account, now);
    if let Some((accounts, manager)) = link_request
        && account.status(now) == AccountStatus::Invited
        && account.inviter() == Some(manager.author)
    {
        message.invitation_link = accounts.invitation_link(id, account.invitation);
    }
    Ok(message)
}
