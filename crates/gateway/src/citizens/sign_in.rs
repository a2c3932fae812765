//! Citizen sign-in: with a code, through Llave MX, or at a counter or kiosk.
//!
//! Only the pseudonymous tokens of the CURP are retained. The profile of a verified Llave MX
//! account is stored as the person's encrypted details.

use super::sessions;
use crate::access::{
    Authentication, CallerIdentity, Resource, decide, methods, permissions, unauthenticated,
};
use crate::admission::CallContext;
use crate::details::sources::store_from_account;
use crate::errors::ApiError;
use crate::identify::{IdentifierTokens, PersonRef, parse_reference};
use crate::messaging::sign_in_codes;
use crate::state::GatewayState;
use api::convert::request;
use api::v1::ErrorReason;
use api::{FieldError, Problem, time, v1};
use auth::{
    Binding, Caller, CitizenLogin, CitizenSignIn, CitizenSignInError, IssuerError, SessionOrigin,
};
use i18n::t;
use identity::{PresentationTime, SignedCredential};
use ledger::model::{Day, InstitutionCode, Moment, PersonId, Purpose, Role};
use ledger::operations::RegisterPerson;
use ledger::{Done, Operation, Rejection, View};
use std::sync::Arc;
use v1::person_reference::Person;
use v1::sign_in_request::Proof as Shown;

/// The maximum length, in characters, of the OAuth `state` parameter that an app passes through
/// sign-in.
const OAUTH_STATE_CHARS_MAX: usize = 256;

/// The name under which failures of Llave MX appear in logs and status.
const LLAVE_MX_TASK_NAME: &str = "llave-mx";

/// Stands for the institution of staff whose login names none. It covers no patient.
const UNKNOWN_INSTITUTION: &str = "XXX";

/// Returns the sign-in URL.
pub(crate) fn get_page(
    gateway: &GatewayState,
    input: &v1::GetSignInPageRequest,
) -> Result<v1::GetSignInPageResponse, ApiError> {
    let length = input.state.chars().count();
    if !(1..=OAUTH_STATE_CHARS_MAX).contains(&length) {
        let actual = length as i64;
        let max = OAUTH_STATE_CHARS_MAX as i64;
        return Err(FieldError::new("state", Problem::OutOfRange { actual, min: 1, max }).into());
    }
    let uri =
        citizen_sign_in(gateway)?.sign_in_url(&input.state).ok_or(ErrorReason::SignInNotOffered)?;
    Ok(v1::GetSignInPageResponse { uri })
}

/// Signs a citizen in.
pub(crate) async fn sign_in(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SignInRequest,
) -> Result<v1::SignInResponse, ApiError> {
    let citizens = citizen_sign_in(gateway)?;
    let key = Binding::from_thumbprint(&input.dpop_jkt);
    if key.is_none() && !input.dpop_jkt.is_empty() {
        return Err(FieldError::inconsistent("dpop_jkt", t!("api-invalid-key-thumbprint")).into());
    }
    let device = sessions::Device::parse(input, key)?;

    let login = authenticate(gateway, call, &citizens, input).await?;
    if let Some(device) = device
        && let Some(response) = sessions::start(gateway, call, &citizens, &login, device).await?
    {
        return Ok(response);
    }

    let (token, lifetime) = citizens.issue_token(&login, key)?;
    let until = gateway.clock.now().seconds() + lifetime.as_secs();
    Ok(v1::SignInResponse {
        token,
        expire_time: time::timestamp(Moment::from_seconds(until)),
        person: request::person_bytes(Some(login.person)),
        verified: login.verified,
        refresh_token: String::new(),
        session: None,
    })
}

/// Checks the request's proof of identity.
async fn authenticate(
    gateway: &GatewayState,
    call: &CallContext,
    citizens: &CitizenSignIn,
    input: &v1::SignInRequest,
) -> Result<CitizenLogin, ApiError> {
    match &input.proof {
        None => Err(FieldError::new("proof", Problem::Missing).into()),
        Some(Shown::LlaveMxCode(code)) => {
            let account = citizens.fetch_account(code.clone()).await;
            if matches!(account, Err(CitizenSignInError::ClientRejected)) {
                let problem = "Llave MX rejected the app; check client, secret, user and password";
                gateway.replica.failures().record(
                    LLAVE_MX_TASK_NAME,
                    "citizens.llave_mx",
                    &problem,
                );
            }
            let account = account?;
            let curp = account.curp.as_str();
            let verified = account.verified;
            let person = find_or_register(gateway, call, input, curp, verified);
            let person = gateway.while_key_is_stable(call, person).await?;
            // An unverified account may have been opened with another person's CURP.
            if verified {
                let call = call.with_caller(citizen_identity(person, verified, call.not_after));
                store_from_account(gateway, &call, person, &account.profile).await;
            }
            Ok(CitizenLogin::online(person, &account))
        }
        Some(Shown::OneTimeCode(entered)) => {
            let sign_in_codes::Redeemed { person, attestation, phone_hash, origin } =
                sign_in_codes::redeem(gateway, call, entered, &input.request_id).await?;
            let verified = attestation.proves_identity;
            let call = call.with_caller(citizen_identity(person, verified, call.not_after));
            gateway.record_disclosure_async(&call, [person], None, Purpose::Booking);
            Ok(CitizenLogin::by_code(person, attestation, phone_hash, origin))
        }
        Some(Shown::Credential(credential_input)) => {
            let (person, origin) =
                sign_in_at_counter(gateway, call, input, credential_input).await?;
            Ok(CitizenLogin::at_counter(person, counter_institution(gateway, call), origin))
        }
    }
}

pub(super) fn citizen_sign_in(gateway: &GatewayState) -> Result<Arc<CitizenSignIn>, ApiError> {
    let authenticator = gateway.settings.authenticator.as_ref();
    Ok(authenticator
        .and_then(|authenticator| authenticator.citizen_sign_in())
        .ok_or(ErrorReason::SignInNotOffered)?)
}

/// Returns the person with this CURP, self-registering them if necessary.
async fn find_or_register(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SignInRequest,
    curp: &str,
    verified: bool,
) -> Result<PersonId, ApiError> {
    let reference =
        v1::PersonReference { person: Some(Person::Curp(curp.to_owned())), ..Default::default() };
    let keys = &gateway.settings.identity_keys;
    let PersonRef::IdentifierTokens(identity) = parse_reference(keys, "person", Some(&reference))?
    else {
        return Err(Rejection::UnknownPerson.into());
    };
    if let Some(person) = gateway.replica.with_latest_view(|view| identity.find(view)) {
        return Ok(person);
    }
    let request = request::parse_uuid("request_id", &input.request_id)?;
    let person = gateway.replica.with_latest_view(|view| identity.person_id(view, request));
    let call = call.with_caller(citizen_identity(person, verified, call.not_after));
    let operation =
        |view: &View, _: &v1::SignInRequest| Ok(register_operation(&identity, view, request));
    match gateway.change(&call, input, operation).await?.done {
        Done::Person(person) => Ok(person),
        _ => Err(ErrorReason::OutcomeUnknown.into()),
    }
}

fn register_operation(identity: &IdentifierTokens, view: &View, request: u128) -> Operation {
    let person = identity.person_id(view, request);
    let link = Some(identity.token_to_link(view));
    Operation::RegisterPerson(RegisterPerson { person, status: identity.status, link })
}

/// Returns the caller context of a citizen who has just authenticated.
fn citizen_identity(person: PersonId, verified: bool, until: Moment) -> CallerIdentity {
    let author = CitizenSignIn::citizen_author(person);
    let person = Some(person);
    let caller = Caller {
        author,
        facility: None,
        institution: None,
        person,
        verified,
        vouched_by: None,
        origin: SessionOrigin::Provider,
        session: None,
        is_staff_account: false,
        issued_at: 0,
        expires_at: until.seconds(),
    };
    CallerIdentity {
        author: Some(author),
        person,
        authentication: Authentication::Token(caller),
        ..CallerIdentity::default()
    }
}

/// Signs a person in at a counter: returns the holder of the credential (health card) shown to
/// staff, and records the sign-in in the audit log.
async fn sign_in_at_counter(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SignInRequest,
    credential_input: &v1::ShownCredential,
) -> Result<(PersonId, SessionOrigin), ApiError> {
    let call = call.with_author(input.author.as_ref())?;
    let is_staff = |role| matches!(role, Role::Desk | Role::Facility | Role::Operator);
    let staff = call
        .caller
        .author
        .filter(|author| is_staff(author.role))
        .ok_or(ErrorReason::LoginMissing)?;
    let view = gateway.read(&call, None).await?;
    permissions::check(&view, Some(staff), gateway.now(&view), methods::BOOKING)?;

    let person = if credential_input.code.is_empty() {
        let keys = &gateway.settings.identity_keys;
        let subject = parse_reference(keys, "credential.person", credential_input.person.as_ref())?;
        let person = subject.find("credential.person", &view)?;
        decide(&call.caller.restricted(), &view, gateway.now(&view), &Resource::Record(person))?;
        credential_holder(
            &view,
            person,
            u16::try_from(credential_input.generation).unwrap_or_default(),
            gateway.now(&view),
        )?
    } else {
        scanned_card_holder(gateway, &view, &credential_input.code)?
    };
    gateway.record_disclosure_async(&call, [person], None, Purpose::Booking);

    let scanned = !credential_input.code.is_empty();
    Ok((person, SessionOrigin::Counter { clerk: staff, facility: call.caller.facility, scanned }))
}

/// Returns the institution that vouches for a sign-in at a counter. An operator acts for the whole
/// country, and so for no institution.
fn counter_institution(gateway: &GatewayState, call: &CallContext) -> Option<InstitutionCode> {
    if call.caller.authenticated_author()?.role == Role::Operator {
        return None;
    }
    let own = gateway.replica.with_latest_view(|view| call.caller.own_institution(view));
    own.or_else(|| InstitutionCode::parse(UNKNOWN_INSTITUTION))
}

/// Returns the person's current ID if their credential (health card) with this generation number is
/// valid today.
fn credential_holder(
    view: &View,
    id: PersonId,
    generation: u16,
    now: Moment,
) -> Result<PersonId, ApiError> {
    let (id, person) = view.person(id)?;
    person
        .is_credential_valid(generation, Day::from_moment(now))
        .then_some(id)
        .ok_or_else(|| unauthenticated("credential"))
}

/// Returns the holder of a scanned credential, if it is genuine and has not been replaced or
/// revoked.
pub(crate) fn scanned_card_holder(
    gateway: &GatewayState,
    view: &View,
    code: &str,
) -> Result<PersonId, ApiError> {
    let now = gateway.now(view);
    let verifier =
        gateway.settings.credential_verifier.as_ref().ok_or(ErrorReason::SignInNotOffered)?;
    let presented =
        PresentationTime { day: Day::from_moment(now).into(), at_seconds: now.seconds() };
    let card = SignedCredential::from_text(code).map_err(|_| unauthenticated("credential"))?;
    let claims =
        verifier.verify(&card, presented).map_err(|_| unauthenticated("credential"))?.credential;
    credential_holder(view, claims.person, claims.generation, now)
}

impl From<CitizenSignInError> for ApiError {
    fn from(error: CitizenSignInError) -> Self {
        match error {
            CitizenSignInError::NotConfigured => ErrorReason::SignInNotOffered.into(),
            CitizenSignInError::Unavailable => ErrorReason::SignInSilent.into(),
            CitizenSignInError::ClientRejected => ErrorReason::SignInMisconfigured.into(),
            CitizenSignInError::InvalidCode => unauthenticated("code"),
            CitizenSignInError::NoCurp => unauthenticated("noCurp"),
        }
    }
}

impl From<IssuerError> for ApiError {
    fn from(error: IssuerError) -> Self {
        tracing::error!(%error, "failed to issue a token or key");
        ErrorReason::SignInNotOffered.into()
    }
}
