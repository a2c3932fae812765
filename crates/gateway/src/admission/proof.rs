//! Authenticates a call by its token or its connection's certificate.

use super::origin::Origin;
use crate::connections::Visitor;
use crate::errors::Complaint;
use crate::settings::Settings;
use auth::{Caller, Certificate, Certified, Target, Unproven};
use ledger::model::{Author, Moment, Role};
use std::sync::{Arc, OnceLock};
use tonic::codegen::http::HeaderMap;
use tonic::codegen::http::header::AUTHORIZATION;
use wire::v1::ErrorReason;

/// How a call is authenticated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Proof {
    /// Unauthenticated, from trusted localhost: the call may claim any identity.
    #[default]
    Word,
    /// Anonymous: no credentials were presented.
    Nothing,
    /// Authenticated by the connection's certificate.
    Certificate(Caller),
    /// Authenticated by a token.
    Token(Caller),
}

/// A request extension in which admission leaves the caller for code that runs outside of it.
pub(crate) type ProofSlot = Arc<OnceLock<Proof>>;

/// The error code for a token and a certificate that belong to different callers.
const OTHER_CALLER: &str = "otherCaller";
/// The error code for a revoked token.
pub(super) const ENDED: &str = "ended";

impl Proof {
    /// Returns the authenticated caller, if any.
    pub const fn caller(&self) -> Option<&Caller> {
        match self {
            Self::Word | Self::Nothing => None,
            Self::Certificate(caller) | Self::Token(caller) => Some(caller),
        }
    }

    /// Authenticates a call from its headers and connection. Presented credentials must be valid
    /// even if the method needs none, because the caller expects them to apply.
    pub async fn of(
        settings: &Settings,
        headers: &HeaderMap,
        visitor: Option<&Visitor>,
        origin: &Origin,
        target: Option<&Target>,
        now: Moment,
    ) -> Result<Self, Complaint> {
        let certificate = visitor.and_then(|visitor| visitor.certificate.as_deref());
        let certified =
            certificate.map(|shown| by_certificate(settings, shown, now)).transpose()?;
        let certified = certified.flatten();
        if let Some((token, proof)) = token(headers)? {
            // Without a `callers` file no issuer is trusted.
            let logins = settings.logins.as_deref().ok_or(Unproven::UnknownIssuer)?;
            let caller = match proof {
                Some(proof) => {
                    logins.check_possession(token, proof, target.ok_or(Unproven::BadProof)?).await?
                }
                None => logins.check(token, certificate).await?,
            };
            return Ok(Self::Token(agreed(caller, certified)?));
        }
        let trusts = settings.logins.as_ref().is_none_or(|logins| logins.trust_loopback());
        Ok(match certified {
            Some(caller) => Self::Certificate(caller),
            None if trusts && origin.is_here(settings.logins.is_none()) => Self::Word,
            None => Self::Nothing,
        })
    }
}

/// Returns a call's token and DPoP proof. An empty header counts as absent.
fn token(headers: &HeaderMap) -> Result<Option<(&str, Option<&str>)>, Unproven> {
    let mut given = headers.get_all(AUTHORIZATION).iter().filter(|given| !given.is_empty());
    let Some(first) = given.next() else { return Ok(None) };
    let (scheme, token) = first
        .to_str()
        .ok()
        .and_then(|text| text.split_once(' '))
        .filter(|_| given.next().is_none())
        .ok_or(Unproven::Malformed)?;
    let token = token.trim();
    if scheme.eq_ignore_ascii_case("bearer") && !token.is_empty() {
        Ok(Some((token, None)))
    } else if scheme.eq_ignore_ascii_case("dpop") {
        let mut proofs = headers.get_all("dpop").iter();
        let proof = proofs.next().filter(|_| proofs.next().is_none());
        let proof = proof.and_then(|proof| proof.to_str().ok()).ok_or(Unproven::BadProof)?;
        Ok(Some((token, Some(proof))))
    } else {
        Err(Unproven::Malformed)
    }
}

/// Returns the caller that a certificate identifies. A node's certificate identifies no caller.
fn by_certificate(
    settings: &Settings,
    shown: &Certificate,
    now: Moment,
) -> Result<Option<Caller>, Unproven> {
    let (cluster, author, facility) = match &shown.certified {
        Certified::Node { .. } => return Ok(None),
        Certified::Facility { cluster, clues } => {
            let principal = auth::principal("cupo", clues.as_str());
            (cluster, Author { principal, role: Role::Facility }, Some(*clues))
        }
        Certified::Author { cluster, author } => (cluster, *author, None),
    };
    let own = settings.attestation.as_ref().map(|own| &own.cluster);
    if own.is_some_and(|own| own != cluster) {
        return Err(Unproven::OtherAudience);
    }
    // A connection may outlive its certificate.
    if Moment::from_seconds(shown.until) <= now {
        return Err(Unproven::Expired);
    }
    let (institution, person, verified) = (None, None, true);
    let (issued, until) = (0, shown.until);
    Ok(Some(Caller { author, facility, institution, person, verified, issued, until }))
}

/// Combines a token with the connection's certificate. A facility's system may forward its staff's
/// tokens; otherwise both must identify the same caller.
fn agreed(token: Caller, certified: Option<Caller>) -> Result<Caller, Complaint> {
    let Some(certified) = certified else { return Ok(token) };
    let contradicts = match certified.facility {
        Some(facility) => token.facility.is_some_and(|other| other != facility),
        None => token.author != certified.author,
    };
    if contradicts {
        return Err(unproven(OTHER_CALLER));
    }
    // A facility token that specifies no facility or institution takes the certificate's facility.
    let is_placeless = token.author.role == Role::Facility && token.institution.is_none();
    Ok(Caller { facility: token.facility.or(certified.facility.filter(|_| is_placeless)), ..token })
}

/// Returns the authentication error with the given code.
pub(crate) fn unproven(why: &str) -> Complaint {
    Complaint::with(ErrorReason::LoginUnproven, &[("why", &why)])
}

impl From<Unproven> for Complaint {
    fn from(why: Unproven) -> Self {
        match why {
            Unproven::TooManyProofs => ErrorReason::Overloaded.into(),
            why => unproven(why.as_str()),
        }
    }
}
