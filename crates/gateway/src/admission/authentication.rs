//! Authenticates a call by its token or its connection's certificate.

use super::origin::Origin;
use crate::access::{Authentication, unauthenticated};
use crate::connections::ConnectionInfo;
use crate::errors::ApiError;
use crate::settings::Settings;
use api::time;
use api::v1::ErrorReason;
use auth::{AuthError, Caller, Certificate, RequestTarget, SessionOrigin, Subject};
use ledger::model::{Author, Moment, Role};
use std::fmt::Display;
use std::sync::{Arc, OnceLock};
use tonic::codegen::http::HeaderMap;
use tonic::codegen::http::header::AUTHORIZATION;

/// A request extension in which admission stores how the call was authenticated, so that code
/// outside the admission layer can read it. A call whose slot is already filled is not
/// authenticated again.
pub(crate) type AuthenticationSlot = Arc<OnceLock<Authentication>>;

/// The error code for a token and a certificate that belong to different callers.
const CALLER_MISMATCH_CODE: &str = "otherCaller";

impl Authentication {
    /// Authenticates a call from its headers and connection. If the call presents a token or
    /// certificate, it must be valid even if the method needs no authentication, because the caller
    /// expects to be served under that identity. Admission excepts the methods that sign in.
    pub async fn authenticate(
        settings: &Settings,
        headers: &HeaderMap,
        connection: Option<&ConnectionInfo>,
        origin: &Origin,
        target: Option<&RequestTarget>,
        now: Moment,
    ) -> Result<Self, ApiError> {
        let certificate = connection.and_then(|connection| connection.certificate.as_deref());
        let certificate_caller = certificate
            .map(|certificate| caller_from_certificate(settings, certificate, now))
            .transpose()?
            .flatten();
        if let Some((token, proof)) = token_and_proof(headers)? {
            // Without a `callers` file no issuer is trusted.
            let authenticator =
                settings.authenticator.as_deref().ok_or(AuthError::UnknownIssuer)?;
            let caller = match proof {
                Some(proof) => {
                    authenticator
                        .check_dpop(token, proof, target.ok_or(AuthError::BadProof)?)
                        .await?
                }
                None => authenticator.check(token, certificate).await?,
            };
            return Ok(Self::Token(combine_credentials(caller, certificate_caller)?));
        }
        let trusts_loopback = settings
            .authenticator
            .as_ref()
            .is_none_or(|authenticator| authenticator.trust_loopback());
        Ok(match certificate_caller {
            Some(caller) => Self::Certificate(caller),
            None if trusts_loopback && origin.is_local(settings.authenticator.is_none()) => {
                Self::TrustedLoopback
            }
            None => Self::Anonymous,
        })
    }
}

/// Returns a call's token and DPoP proof. An empty header counts as absent.
fn token_and_proof(headers: &HeaderMap) -> Result<Option<(&str, Option<&str>)>, AuthError> {
    let mut values = headers.get_all(AUTHORIZATION).iter().filter(|values| !values.is_empty());
    let Some(first) = values.next() else { return Ok(None) };
    let (scheme, token) =
        first.to_str().ok().and_then(|text| text.split_once(' ')).ok_or(AuthError::Malformed)?;
    if values.next().is_some() {
        return Err(AuthError::Malformed);
    }
    let token = token.trim();
    if scheme.eq_ignore_ascii_case("bearer") && !token.is_empty() {
        Ok(Some((token, None)))
    } else if scheme.eq_ignore_ascii_case("dpop") {
        Ok(Some((token, Some(dpop_proof(headers).ok_or(AuthError::BadProof)?))))
    } else {
        Err(AuthError::Malformed)
    }
}

/// Returns a call's DPoP proof, if it has exactly one.
pub(crate) fn dpop_proof(headers: &HeaderMap) -> Option<&str> {
    let mut proofs = headers.get_all("dpop").iter();
    let (Some(proof), None) = (proofs.next(), proofs.next()) else { return None };
    proof.to_str().ok()
}

/// Returns the caller that a certificate identifies. A node's certificate identifies no caller.
fn caller_from_certificate(
    settings: &Settings,
    certificate: &Certificate,
    now: Moment,
) -> Result<Option<Caller>, AuthError> {
    let (cluster, author, facility) = match &certificate.subject {
        Subject::Node { .. } => return Ok(None),
        Subject::Facility { cluster, clues } => {
            let principal = auth::derive_principal("cupo", clues.as_str());
            (cluster, Author { principal, role: Role::Facility }, Some(*clues))
        }
        Subject::Author { cluster, author } => (cluster, *author, None),
    };
    let local = settings.attestation.as_ref().map(|local| &local.cluster);
    if local.is_some_and(|local| local != cluster) {
        return Err(AuthError::WrongAudience);
    }
    // Check the expiry on every call, because a connection may outlive its certificate.
    if Moment::from_seconds(certificate.expires_at) <= now {
        return Err(AuthError::Expired);
    }
    Ok(Some(Caller {
        author,
        facility,
        institution: None,
        person: None,
        verified: true,
        vouched_by: None,
        origin: SessionOrigin::Provider,
        session: None,
        is_staff_account: false,
        issued_at: 0,
        expires_at: certificate.expires_at,
    }))
}

/// Combines a token with the connection's certificate. A facility's system may forward its staff's
/// tokens over its own certificate. In all other cases, the token and the certificate must identify
/// the same caller.
fn combine_credentials(
    token: Caller,
    certificate_caller: Option<Caller>,
) -> Result<Caller, ApiError> {
    let Some(certificate_caller) = certificate_caller else { return Ok(token) };
    let contradicts = match certificate_caller.facility {
        Some(facility) => token.facility.is_some_and(|other| other != facility),
        None => token.author != certificate_caller.author,
    };
    if contradicts {
        return Err(unauthenticated(CALLER_MISMATCH_CODE));
    }
    // If a token with the `Facility` role names neither a facility nor an institution, use the
    // facility from the certificate.
    let lacks_scope = token.author.role == Role::Facility && token.institution.is_none();
    let fallback = if lacks_scope { certificate_caller.facility } else { None };
    Ok(Caller { facility: token.facility.or(fallback), ..token })
}

impl From<AuthError> for ApiError {
    fn from(reason: AuthError) -> Self {
        match reason {
            AuthError::TooManyProofs => ErrorReason::Overloaded.into(),
            AuthError::StaleProof { now } => {
                let now = time::text(Moment::from_seconds(now));
                let facts: [(&str, &dyn Display); 2] =
                    [("why", &reason.as_str()), ("serverTime", &now)];
                Self::with_metadata(ErrorReason::LoginUnproven, &facts)
            }
            reason => unauthenticated(reason.as_str()),
        }
    }
}
