//! Accepts invitations, and signs accounts in.
//!
//! Passwords and codes stop at this node. The log gets only encrypted credentials and time steps.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::people::accounts::staff_accounts;
use crate::state::GatewayState;
use api::convert::account::{account_message, parse_username};
use api::convert::request;
use api::v1::ErrorReason;
use api::{FieldError, Problem, time, v1};
use auth::accounts::{
    AuthenticatorKey, Credentials, HashError, InvitationSecret, Password, StaffAccounts,
};
use i18n::{Texts, t};
use ledger::model::{Account, AccountId, AccountStatus, Author, Revision, StaffMember};
use ledger::operations::{AcceptInvitation, RecordSignInFailure, SignIn};
use ledger::{Command, Operation, Outcome, Rejection, View};
use replica::Consistency;
use std::time::Duration;

pub(super) async fn get_invitation(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetInvitationRequest,
) -> Result<v1::GetInvitationResponse, ApiError> {
    let accounts = staff_accounts(gateway)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let (id, account) = find_invitation(gateway, &accounts, &view, &input.secret)?;
    let key = match input.authenticator_key.as_str() {
        "" => AuthenticatorKey::generate()?,
        key => parse_authenticator_key(key)?,
    };
    Ok(v1::GetInvitationResponse {
        account: Some(account_message(&view, id, account, gateway.now(&view))),
        authenticator_key: key.to_text(),
        authenticator_uri: key.to_uri(&account.profile.username),
        revision: view.revision().0,
    })
}

pub(super) async fn accept_invitation(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AcceptInvitationRequest,
) -> Result<v1::AccountSession, ApiError> {
    let accounts = staff_accounts(gateway)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let (id, account) = find_invitation(gateway, &accounts, &view, &input.secret)?;
    let authenticator = parse_authenticator_key(&input.authenticator_key)?;
    let password = Password::new(&input.password);
    let strength = password.check_strength(&account.profile.username);
    strength.map_err(|problem| malformed_field("password", problem))?;
    let step = authenticator
        .check(&input.code, gateway.clock.now().seconds())
        .ok_or_else(|| malformed_field("code", t!("account-first-code-wrong").into()))?;

    let credentials = Credentials { authenticator, password: accounts.hash(password).await? };
    let invitation = account.invitation;
    let secrets = accounts.encrypt(id, &credentials)?;
    let accept = AcceptInvitation { account: id, invitation, secrets, step };
    // Token issue times are whole seconds, so a token issued in the same second as a re-invitation
    // would count as revoked by it. Wait for the next second.
    if gateway.clock.now().seconds() <= account.sessions_ended.seconds() {
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
    let operation = Operation::AcceptInvitation(accept);
    start_session(gateway, call, &accounts, &view, (id, account), operation).await
}

/// Signs a staff account in. Every failure returns the same error after the same password hashing
/// work, so the response does not say whether the account exists or is locked, or which factor
/// was wrong. The threat model lists what a caller can still detect.
pub(super) async fn sign_in(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SignInToAccountRequest,
) -> Result<v1::AccountSession, ApiError> {
    let accounts = staff_accounts(gateway)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let now = gateway.now(&view);
    let username = parse_username("username", &input.username).ok();
    let found = username
        .and_then(|username| view.account_by_username(&username))
        .filter(|(_, account)| account.status(now) == AccountStatus::Active);
    let credentials = found.and_then(|(id, account)| decrypt(&accounts, id, account));
    let password = Password::new(&input.password);
    let hash = credentials.as_ref().map(|credentials| credentials.password.clone());
    let is_password_right = accounts.verify(password.clone(), hash).await?;
    let ((id, account), mut credentials) =
        found.zip(credentials).ok_or(Rejection::SignInRejected)?;

    let invitation = account.invitation;
    let step =
        match (is_password_right, credentials.authenticator.check(&input.code, now.seconds())) {
            (true, Some(step)) => step,
            (false, None) => return Err(Rejection::SignInRejected.into()),
            _ => {
                let failure = RecordSignInFailure { account: id, invitation };
                commit(gateway, call, None, Operation::RecordSignInFailure(failure)).await?;
                return Err(Rejection::SignInRejected.into());
            }
        };
    let mut secrets = None;
    if account.secrets.as_ref().is_some_and(|stored| accounts.needs_upgrade(stored, &credentials)) {
        credentials.password = accounts.hash(password).await?;
        secrets = Some(accounts.encrypt(id, &credentials)?);
    }
    let operation = Operation::SignIn(SignIn { account: id, invitation, step, secrets });
    start_session(gateway, call, &accounts, &view, (id, account), operation).await
}

/// Returns the account of a valid invitation.
fn find_invitation<'a>(
    gateway: &GatewayState,
    accounts: &StaffAccounts,
    view: &'a View,
    secret: &str,
) -> Result<(AccountId, &'a Account), Rejection> {
    let secret = InvitationSecret::parse(secret).ok_or(Rejection::InvitationInvalid)?;
    let is_valid = |account: &&Account| {
        accounts.verify_invitation(&secret, account.invitation)
            && account.status(gateway.now(view)) == AccountStatus::Invited
    };
    let account = view.account(secret.account).filter(is_valid);
    Ok((secret.account, account.ok_or(Rejection::InvitationInvalid)?))
}

fn decrypt(accounts: &StaffAccounts, id: AccountId, account: &Account) -> Option<Credentials> {
    let secrets = account.secrets.as_ref()?;
    let credentials = accounts.decrypt(id, secrets);
    if credentials.is_none() {
        tracing::warn!(
            login = %account.profile.login(id), key_version = secrets.key_version(),
            "cannot decrypt an account's credentials; restore the [accounts] key file or re-invite"
        );
    }
    credentials
}

/// Commits the operation that signs an account in, and returns the session.
async fn start_session(
    gateway: &GatewayState,
    call: &CallContext,
    accounts: &StaffAccounts,
    view: &View,
    (id, account): (AccountId, &Account),
    operation: Operation,
) -> Result<v1::AccountSession, ApiError> {
    let author = account.profile.login(id);
    let facility = view
        .facility(view.surviving_facility(account.profile.facility))
        .ok_or(Rejection::UnknownFacility)?;
    let name = view.display_name(StaffMember::Login { author }).map(|name| &name.text);
    // Issue the token before the commit, so that it predates any later revocation.
    let workplace = (facility.clues, facility.profile.institution);
    let (token, lifetime) = accounts.issue_token(author, workplace, name)?;
    let expire_time = time::timestamp(gateway.clock.now().plus_seconds(lifetime.as_secs()));
    let revision = commit(gateway, call, Some(author), operation).await?;
    // Wait until this node has applied the sign-in, so that the user's next call finds the account
    // active.
    gateway.view_at_least(call, revision).await;
    let login = Some(request::author_message(author));
    Ok(v1::AccountSession { token, expire_time, login, revision: revision.0 })
}

/// Commits a sign-in operation. It has no request ID, because the ledger would answer a replayed
/// request with the cached success instead of rejecting it.
async fn commit(
    gateway: &GatewayState,
    call: &CallContext,
    author: Option<Author>,
    operation: Operation,
) -> Result<Revision, ApiError> {
    let not_after = call.not_after;
    let command = Command { author, not_after, ..Command::without_request_id(operation) };
    let applied = gateway
        .replica
        .propose(vec![command], call.deadline)
        .await?
        .into_iter()
        .next()
        .ok_or(ErrorReason::OutcomeUnknown)?;
    match applied.outcome {
        Outcome::Done(_) => Ok(applied.revision),
        Outcome::Rejected(rejection) => Err(rejection.into()),
    }
}

fn parse_authenticator_key(text: &str) -> Result<AuthenticatorKey, FieldError> {
    AuthenticatorKey::parse(text).ok_or_else(|| {
        malformed_field("authenticator_key", t!("account-authenticator-key-format").into())
    })
}

fn malformed_field(field: &str, problem: Texts<String>) -> FieldError {
    FieldError::new(field, Problem::MalformedValue(problem))
}

impl From<HashError> for ApiError {
    fn from(error: HashError) -> Self {
        match error {
            HashError::Overloaded => ErrorReason::Overloaded.into(),
            HashError::Unavailable => ErrorReason::Stopping.into(),
        }
    }
}
