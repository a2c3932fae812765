//! Citizens' renewable sessions: starting, renewing, listing and revoking them.

use super::sign_in::citizen_sign_in;
use crate::access::{Assurance, has_lost_source, unauthenticated};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::free_text::encrypt;
use crate::limits::PAGE_SIZE_MAX;
use crate::messaging::sign_in_codes::commit;
use crate::pagination;
use crate::pagination::Page;
use crate::state::GatewayState;
use api::convert::request;
use api::free_text::reveal;
use api::v1::ErrorReason;
use api::{FieldError, Problem, names, time, v1};
use auth::{AuthError, Binding, Caller, CitizenLogin, CitizenSignIn, RequestTarget, SessionOrigin};
use i18n::t;
use ledger::limits::DEVICE_NAME_BYTES_MAX;
use ledger::model::{DeviceSession, PersonId, SessionGrant, SessionId, Text};
use ledger::operations::{RenewSession, RevokeSessions, StartSession};
use ledger::{Command, Operation, Outcome, Rejection, View};
use replica::Consistency;
use v1::sign_in_request::Proof;

/// The device on which a sign-in asks for a renewable session.
pub(super) struct Device {
    key: [u8; 32],
    name: Text<DEVICE_NAME_BYTES_MAX>,
    request: [u8; 16],
}

impl Device {
    /// Validates the request's device. Call it before the sign-in uses up its code.
    pub fn parse(
        input: &v1::SignInRequest,
        key: Option<Binding>,
    ) -> Result<Option<Self>, FieldError> {
        const FIELD: &str = "device_display_name";
        if input.device_display_name.is_empty() {
            return Ok(None);
        }

        if matches!(input.proof, Some(Proof::Credential(_))) {
            return Err(FieldError::inconsistent(FIELD, t!("api-device-at-counter")));
        }
        let Some(Binding::Key(key)) = key else {
            return Err(FieldError::inconsistent("dpop_jkt", t!("api-device-needs-key")));
        };
        let name = api::free_text::read(FIELD, input.device_display_name.trim())?;
        if name.is_empty() {
            return Err(FieldError::new(FIELD, Problem::Missing));
        }

        let request = request::parse_uuid("request_id", &input.request_id)?.to_be_bytes();
        Ok(Some(Self { key, name, request }))
    }
}

/// Starts a session for a citizen who has just signed in. Returns `None` if the cluster offers no
/// renewable sessions.
pub(super) async fn start(
    gateway: &GatewayState,
    call: &CallContext,
    citizens: &CitizenSignIn,
    login: &CitizenLogin,
    device: Device,
) -> Result<Option<v1::SignInResponse>, ApiError> {
    let lifetime_days = citizens.session_days();
    if lifetime_days == 0 {
        return Ok(None);
    }

    let grant = SessionGrant {
        person: login.person,
        login: login.author,
        verified: login.verified,
        vouched_by: login.vouched_by,
        phone: login.origin.phone(),
        key: device.key,
        device: device.name,
        request: device.request,
    };
    let start = Operation::StartSession(StartSession { grant, lifetime_days });
    let mut commands = [Command::without_request_id(start)];
    let keys = &gateway.settings.identity_keys;
    encrypt(&gateway.replica, keys, &mut commands, call.deadline).await?;
    let [Command { operation, .. }] = commands;

    let applied = commit(&gateway.replica, call, operation).await?;
    if let Outcome::Rejected(full @ Rejection::CatalogueFull { .. }) = applied.outcome {
        return Err(full.into());
    }

    // Any other rejection leaves no session. Its reason could tell a stranger of a death.
    let view =
        gateway.view_at_least(call, applied.revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let session = view
        .device_sessions_of(login.person, gateway.now(&view))
        .find(|it| it.grant.login == login.author && it.grant.key == device.key)
        .ok_or_else(ended)?;
    let first = issue_token(gateway, citizens, &view, session)?;
    Ok(Some(v1::SignInResponse {
        token: first.token,
        expire_time: first.expire_time,
        person: request::person_bytes(Some(login.person)),
        verified: login.verified,
        refresh_token: citizens.refresh_token(session.id),
        session: first.session,
    }))
}

/// Handles `RenewSession`, whose `proof` was sent to `target`.
pub(crate) async fn renew(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RenewSessionRequest,
    proof: Option<(&str, &RequestTarget)>,
) -> Result<v1::RenewSessionResponse, ApiError> {
    if input.refresh_token.is_empty() {
        return Err(FieldError::new("refresh_token", Problem::Missing).into());
    }
    let citizens = citizen_sign_in(gateway)?;
    let authenticator = gateway.settings.authenticator.as_ref().ok_or(AuthError::UnknownIssuer)?;
    let id = citizens.verify_refresh_token(&input.refresh_token)?;
    let (proof, target) = proof.ok_or(AuthError::BadProof)?;

    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let now = gateway.now(&view);
    let session = view.device_session(id, now).ok_or_else(ended)?;
    authenticator.check_renewal_proof(proof, target, &session.grant)?;

    // End such a session for good, so that it does not revive if its source returns.
    let is_lost = has_lost_source(session, &view, now);
    let lifetime_days = if is_lost { 0 } else { citizens.session_days() };
    let renew = Operation::RenewSession(RenewSession { session: id, lifetime_days });
    let applied = commit(&gateway.replica, call, renew).await?;

    let view =
        gateway.view_at_least(call, applied.revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let session = view.device_session(id, gateway.now(&view)).ok_or_else(ended)?;
    match applied.outcome {
        Outcome::Done(_) => issue_token(gateway, &citizens, &view, session),
        Outcome::Rejected(rejection) => Err(rejection.into()),
    }
}

fn ended() -> ApiError {
    unauthenticated("ended")
}

fn issue_token(
    gateway: &GatewayState,
    citizens: &CitizenSignIn,
    view: &View,
    session: &DeviceSession,
) -> Result<v1::RenewSessionResponse, ApiError> {
    let now = gateway.now(view);
    let (token, lifetime) = citizens.issue_session_token(session, now)?;
    Ok(v1::RenewSessionResponse {
        token,
        expire_time: time::timestamp(now.plus_seconds(lifetime.as_secs())),
        session: Some(message(gateway, view, session, Some(session.id))),
    })
}

fn message(
    gateway: &GatewayState,
    view: &View,
    session: &DeviceSession,
    current: Option<SessionId>,
) -> v1::Session {
    let grant = &session.grant;
    let method = match grant.phone {
        Some(_) => v1::SignInMethod::Code,
        None => v1::SignInMethod::LlaveMx,
    };
    v1::Session {
        name: names::numbered_name(session.id),
        device_display_name: reveal(gateway, view, Some(grant.person), &grant.device),
        create_time: time::timestamp(session.started),
        renew_time: time::timestamp(session.renewed),
        expire_time: time::timestamp(session.lifetime_end),
        sign_in_method: method.into(),
        verified: grant.verified,
        current: current == Some(session.id),
    }
}

/// Returns the caller and their own person. A representative does not reach a relative's devices,
/// nor a clerk those of the person at their counter.
fn owner(call: &CallContext) -> Result<(&Caller, PersonId), ApiError> {
    let caller = call.caller.authentication.caller().ok_or(ErrorReason::LoginMissing)?;
    if matches!(caller.origin, SessionOrigin::Counter { .. }) {
        Assurance::Counter.require(Assurance::Own)?;
    }
    Ok((caller, caller.person.ok_or(Rejection::PersonMissing)?))
}

pub(crate) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListSessionsRequest,
) -> Result<v1::ListSessionsResponse, ApiError> {
    let (caller, person) = owner(call)?;
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;

    let visible = view
        .device_sessions_of(person, gateway.now(&view))
        .filter(|session| call.caller.may_see(Some(session.grant.login)))
        .map(|session| (session.id.0, session))
        .collect();
    let page = Page::cut(visible, &input.page_token, 0, size, view.revision())?;

    let to_message = |session| message(gateway, &view, session, caller.session);
    Ok(v1::ListSessionsResponse {
        sessions: page.entries.into_iter().map(to_message).collect(),
        next_page_token: page.next_token,
        revision: view.revision().0,
    })
}

pub(crate) async fn revoke(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RevokeSessionRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = revocation(call, Some(names::numbered("name", &input.name)?))?;
    gateway.change_without_result(call, input, |_, _| Ok(operation.clone())).await
}

pub(crate) async fn revoke_all(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RevokeAllSessionsRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = revocation(call, None)?;
    gateway.change_without_result(call, input, |_, _| Ok(operation.clone())).await
}

fn revocation(call: &CallContext, session: Option<SessionId>) -> Result<Operation, ApiError> {
    let (caller, person) = owner(call)?;
    Ok(Operation::RevokeSessions(RevokeSessions { person, verified: caller.verified, session }))
}
