//! Maps the claims of a valid token to a caller.

use crate::caller::{EXTERNAL_PRINCIPAL_MIN, derive_principal};
use crate::limits::{ISSUE_TIME_BACKDATE_SECONDS, LEEWAY_SECONDS, TOKEN_SECONDS_MAX};
use crate::tokens::accounts::ACCOUNT_PRINCIPAL_MIN;
use crate::tokens::callers::TrustedIssuer;
use crate::tokens::issuer::{
    ACCOUNTS_SUFFIX, BUILT_IN_PREFIX, CITIZENS_SUFFIX, SESSION_CLAIM, VOUCHED_BY_CLAIM,
};
use crate::tokens::token_cache::VerifiedToken;
use crate::{AuthError, Binding, Caller, SessionOrigin};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::model::{AccountProfile, Author, Clues, InstitutionCode, PersonId, Role, SessionId};
use serde_json::{Map, Value};
use std::num::NonZeroU128;
use uuid::Uuid;

/// The claims of a token.
pub(crate) type Claims = Map<String, Value>;

/// Roles in order of precedence. If a token grants several roles, the caller gets the one listed
/// first here.
const ROLES_BY_PRECEDENCE: [Role; 5] =
    [Role::Operator, Role::Auditor, Role::Facility, Role::Desk, Role::Citizen];

/// Claims typical of access tokens. `ID_TOKEN_CLAIMS` lists those typical of ID tokens.
const ACCESS_TOKEN_CLAIMS: [&str; 2] = ["scope", "scp"];
const ID_TOKEN_CLAIMS: [&str; 4] = ["nonce", "at_hash", "c_hash", "s_hash"];

impl TrustedIssuer {
    /// Returns the caller of a token whose signature, audience and validity period have been
    /// checked.
    ///
    /// # Errors
    /// If a claim is missing or invalid.
    pub fn verified_token(&self, claims: &Claims, now: u64) -> Result<VerifiedToken, AuthError> {
        if self.untyped && !is_access_token(claims) {
            return Err(AuthError::WrongTokenType);
        }
        let (issued_at, expires_at) = validity_period(claims, now)?;
        let subject = claims.get("sub").and_then(Value::as_str).ok_or(AuthError::Malformed)?;
        let is_built_in = self.issuer.starts_with(BUILT_IN_PREFIX);
        let is_staff_account = is_built_in && self.issuer.ends_with(ACCOUNTS_SUFFIX);
        let author = if is_built_in {
            let author = Author::parse(subject)
                .filter(|author| author.principal < EXTERNAL_PRINCIPAL_MIN)
                .ok_or(AuthError::BadClaim)?;
            if self.issuer.ends_with(CITIZENS_SUFFIX) && author.role != Role::Citizen {
                return Err(AuthError::NoRole);
            }
            let is_account = AccountProfile::supports_role(author.role)
                && author.principal >= ACCOUNT_PRINCIPAL_MIN;
            if is_staff_account && !is_account {
                return Err(AuthError::NoRole);
            }
            author
        } else {
            let role = self.role(claims).ok_or(AuthError::NoRole)?;
            Author { principal: derive_principal(&self.issuer, subject), role }
        };
        let facility =
            optional_claim(claims, &self.claims.facility, |text| Clues::parse(text).ok())?;
        let institution = match self.institution {
            Some(code) => Some(code),
            None => optional_claim(claims, &self.claims.institution, InstitutionCode::parse)?,
        };
        let person = optional_claim(claims, &self.claims.person, parse_person_id)?;
        let verified = find_claim(claims, &self.claims.verified) != Some(&Value::Bool(false));
        let origin = optional_claim(claims, SessionOrigin::CLAIM, SessionOrigin::from_claim)?;
        let caller = Caller {
            author,
            facility,
            institution,
            person,
            verified,
            vouched_by: optional_claim(claims, VOUCHED_BY_CLAIM, InstitutionCode::parse)?,
            origin: origin.unwrap_or(SessionOrigin::Provider),
            session: optional_claim(claims, SESSION_CLAIM, |id| id.parse().ok().map(SessionId))?,
            is_staff_account,
            issued_at,
            expires_at,
        };
        Ok(VerifiedToken { caller, bound_to: parse_binding(claims)? })
    }

    fn role(&self, claims: &Claims) -> Option<Role> {
        let names = match find_claim(claims, &self.claims.role)? {
            Value::Array(values) => values.iter().filter_map(Value::as_str).collect(),
            value => vec![value.as_str()?],
        };
        let parse_role = |name: &&str| {
            if self.roles.is_empty() {
                Role::parse(name)
            } else {
                self.roles.get(*name).map(|name| name.0)
            }
        };
        let held: Vec<Role> = names.iter().filter_map(parse_role).collect();
        ROLES_BY_PRECEDENCE.into_iter().find(|role| held.contains(role))
    }
}

/// Returns whether the claims belong to an access token rather than an ID token. Some issuers state
/// the token type in a claim; for others it is inferred from which claims are present.
fn is_access_token(claims: &Claims) -> bool {
    match claims.get("typ").and_then(Value::as_str) {
        Some(kind) => kind.eq_ignore_ascii_case("bearer") || kind == "DPoP",
        None => {
            let has_any = |names: &[&str]| names.iter().any(|claim| claims.contains_key(*claim));
            (has_any(&ACCESS_TOKEN_CLAIMS) || is_app_only(claims)) && !has_any(&ID_TOKEN_CLAIMS)
        }
    }
}

/// Returns whether Microsoft Entra ID issued the token to an application, without a user. Such a
/// token has no scope. Unlike an ID token, it states how the client authenticated, in the claim
/// `azpacr` (v2.0) or `appidacr` (v1.0).
fn is_app_only(claims: &Claims) -> bool {
    let has = |claim| claims.contains_key(claim);
    let is_marked = claims.get("idtyp").is_some_and(|kind| kind == "app");
    is_marked || !has("scp") && (has("azpacr") || has("appidacr"))
}

/// Returns the issue and expiry times in Unix seconds.
fn validity_period(claims: &Claims, now: u64) -> Result<(u64, u64), AuthError> {
    // RFC 7519 allows fractions of a second.
    let time = |claim| {
        let value: &Value = claims.get(claim)?;
        value
            .as_u64()
            .or_else(|| value.as_f64().filter(|time| *time >= 0.0).map(|time| time as u64))
    };
    let issued_at = time("iat").ok_or(AuthError::Malformed)?;
    let expires_at = time("exp").ok_or(AuthError::Malformed)?;
    if issued_at > now + LEEWAY_SECONDS {
        return Err(AuthError::NotYetValid);
    }
    match expires_at.checked_sub(issued_at) {
        Some(0..=TOKEN_SECONDS_MAX) => Ok((issued_at, expires_at)),
        Some(lifetime)
            if lifetime <= TOKEN_SECONDS_MAX + ISSUE_TIME_BACKDATE_SECONDS
                && is_app_only(claims) =>
        {
            Ok((issued_at, expires_at))
        }
        _ => Err(AuthError::Malformed),
    }
}

/// Returns the certificate or key that the token is bound to (its `cnf` claim), if any. Any other
/// kind of binding is an error, because cupo could not enforce it.
fn parse_binding(claims: &Claims) -> Result<Option<Binding>, AuthError> {
    let Some(confirmation) = claims.get("cnf") else { return Ok(None) };
    let binding = match ["x5t#S256", "jkt"].map(|name| confirmation.get(name)?.as_str()) {
        [Some(hash), _] => {
            let bytes = URL_SAFE_NO_PAD.decode(hash).ok().and_then(|bytes| bytes.try_into().ok());
            bytes.map(Binding::Certificate).ok_or(AuthError::CertificateMismatch)
        }
        [None, Some(key)] => Binding::from_thumbprint(key).ok_or(AuthError::KeyMismatch),
        _ => Err(AuthError::WrongTokenType),
    };
    binding.map(Some)
}

fn parse_person_id(text: &str) -> Option<PersonId> {
    NonZeroU128::new(Uuid::parse_str(text).ok()?.as_u128()).map(PersonId)
}

/// Parses an optional claim.
fn optional_claim<T>(
    claims: &Claims,
    name: &str,
    parse: impl Fn(&str) -> Option<T>,
) -> Result<Option<T>, AuthError> {
    let text = match find_claim(claims, name) {
        None | Some(Value::Null) => return Ok(None),
        // Directory services return single values as one-element lists.
        Some(Value::Array(values)) if values.len() == 1 => values[0].as_str(),
        Some(value) => value.as_str(),
    };
    text.and_then(parse).map(Some).ok_or(AuthError::BadClaim)
}

/// Looks up a claim by its literal name, or else as a dotted path.
fn find_claim<'a>(claims: &'a Claims, name: &str) -> Option<&'a Value> {
    claims.get(name).or_else(|| {
        let mut parts = name.split('.');
        let first = claims.get(parts.next()?)?;
        parts.try_fold(first, |value, part| value.get(part))
    })
}
