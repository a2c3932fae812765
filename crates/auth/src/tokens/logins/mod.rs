//! Token authentication.

use crate::limits::{FILE_INTERVAL, LEEWAY_SECONDS, TOKEN_BYTES_MAX};
use crate::tokens::callers::{Callers, Issuer};
use crate::tokens::claims::Claims;
use crate::tokens::cryptography::unchecked;
use crate::tokens::possession::{Binding, Possession, Spent, Target};
use crate::tokens::remembered::Proof;
use crate::tokens::{cryptography, issuer_check};
use crate::{Caller, Certificate, Citizens, http_client};
use i18n::Texts;
use jsonwebtoken::errors::ErrorKind;
use jsonwebtoken::{Algorithm, Validation, decode, get_current_timestamp};
use serde::Deserialize;
use serde_json::Value;
use sha2::{Digest, Sha256};
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use tokio::sync::watch;

/// The reason why a token is rejected. Errors report it by its `as_str` code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unproven {
    /// The token is unparsable, lacks a required claim, or exceeds the size or lifetime limit.
    Malformed,
    /// The issuer is not trusted.
    UnknownIssuer,
    /// The issuer is trusted, but the key is unknown even after a refresh.
    UnknownKey,
    /// The signature algorithm is not allowed for this issuer.
    Algorithm,
    /// The signature is invalid.
    Forged,
    /// It is not an access token; for example, it is an ID token.
    OtherKind,
    /// The audience is not this cluster.
    OtherAudience,
    /// The token has expired.
    Expired,
    /// The token is not yet valid.
    Early,
    /// The token is bound to a certificate that was not presented.
    OtherCertificate,
    /// The token is bound to a key without a matching DPoP proof, or has a proof but no binding.
    OtherKey,
    /// The DPoP proof is missing, incomplete or badly signed.
    BadProof,
    /// The DPoP proof is for another method, URL or token.
    OtherRequest,
    /// The DPoP proof's timestamp is too far from the current time.
    StaleProof,
    /// The DPoP proof was already used.
    Replayed,
    /// The replay cache has no capacity for the DPoP proof.
    TooManyProofs,
    /// The token grants no known role.
    NoRole,
    /// The facility, institution or person claim is invalid.
    BadClaim,
}

impl Unproven {
    /// Returns the lowerCamelCase code used in errors.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Malformed => "malformed",
            Self::UnknownIssuer => "unknownIssuer",
            Self::UnknownKey => "unknownKey",
            Self::Algorithm => "algorithm",
            Self::Forged => "forged",
            Self::OtherKind => "otherKind",
            Self::OtherAudience => "otherAudience",
            Self::Expired => "expired",
            Self::Early => "early",
            Self::OtherCertificate => "otherCertificate",
            Self::OtherKey => "otherKey",
            Self::BadProof => "badProof",
            Self::OtherRequest => "otherRequest",
            Self::StaleProof => "staleProof",
            Self::Replayed => "replayed",
            Self::TooManyProofs => "tooManyProofs",
            Self::NoRole => "noRole",
            Self::BadClaim => "badClaim",
        }
    }
}

/// Authenticates tokens against the trusted issuers. By default no issuer is trusted.
#[derive(Debug)]
pub struct Logins {
    callers: watch::Receiver<Arc<Callers>>,
    spent: Mutex<Spent>,
}

/// A token's unverified header.
#[derive(Deserialize)]
struct Header {
    alg: String,
    typ: Option<String>,
    kid: Option<String>,
    crit: Option<Value>,
}

#[derive(Deserialize)]
struct Claimed {
    iss: String,
}

impl Default for Logins {
    fn default() -> Self {
        Self { callers: watch::channel(Arc::default()).1, spent: Mutex::default() }
    }
}

impl Logins {
    /// Loads a node's `callers` file and reloads it when it changes. An invalid new version is
    /// logged and ignored.
    ///
    /// # Errors
    /// If the file, or a key file that it refers to, is invalid.
    pub fn open(file: &Path, cluster: &str) -> Result<Self, Texts<String>> {
        cryptography::install();
        let text = http_client::file(file)?;
        let first = Callers::open(&text, cluster, &Callers::default())?;
        let (sender, callers) = watch::channel(Arc::new(first));
        let (file, cluster) = (file.to_path_buf(), cluster.to_owned());
        let thread = thread::Builder::new().name("callers".to_owned());
        let kept = thread.spawn(move || keep(&file, &cluster, text, &sender));
        kept.map_err(|error| i18n::io_error(&error))?;
        Ok(Self { callers, spent: Mutex::default() })
    }

    /// Authenticates a bearer token issued for this cluster. A certificate-bound token is accepted
    /// only with its certificate.
    ///
    /// # Errors
    /// The reason why the token is rejected.
    pub async fn check(
        &self,
        token: &str,
        certificate: Option<&Certificate>,
    ) -> Result<Caller, Unproven> {
        let Proof { caller, bound_to } = self.proven(token).await?;
        let presented = certificate.map(|certificate| certificate.thumbprint);
        match bound_to {
            Some(Binding::Key(_)) => Err(Unproven::OtherKey),
            Some(Binding::Certificate(bound)) if presented != Some(bound) => {
                Err(Unproven::OtherCertificate)
            }
            _ => Ok(caller),
        }
    }

    /// Authenticates a key-bound token with its DPoP proof for this request.
    ///
    /// # Errors
    /// The reason why the token or proof is rejected.
    pub async fn check_possession(
        &self,
        token: &str,
        proof: &str,
        target: &Target,
    ) -> Result<Caller, Unproven> {
        let Proof { caller, bound_to } = self.proven(token).await?;
        let proof = Possession::read(proof).ok_or(Unproven::BadProof)?;
        if bound_to != Some(proof.key) {
            return Err(Unproven::OtherKey);
        }
        if !proof.is_for(token, target) {
            return Err(Unproven::OtherRequest);
        }
        let mut spent = self.spent.lock().unwrap_or_else(PoisonError::into_inner);
        spent.take(&proof, caller.author, get_current_timestamp()).map(|()| caller)
    }

    async fn proven(&self, token: &str) -> Result<Proof, Unproven> {
        if token.len() > TOKEN_BYTES_MAX {
            return Err(Unproven::Malformed);
        }
        let callers = self.callers.borrow().clone();
        let digest: [u8; 32] = Sha256::digest(token).into();
        let now = get_current_timestamp();
        match callers.remembered.find(&digest, now) {
            Some(proof) => Ok(proof),
            None => callers.prove(token, digest, now).await,
        }
    }

    /// Checks that every issuer's tokens can be accepted, without contacting any.
    ///
    /// # Errors
    /// The first setting with which every token of an issuer would be rejected.
    pub fn check_issuers(&self) -> Result<(), Texts<String>> {
        issuer_check::settings(&self.callers.borrow())
    }

    /// Fetches the keys of every remote issuer, and blocks until all have responded.
    ///
    /// # Errors
    /// The first issuer whose keys cannot be fetched or used.
    pub fn check_remote_keys(&self) -> Result<(), Texts<String>> {
        let callers = self.callers.borrow().clone();
        issuer_check::remote_keys(&callers)
    }

    /// Returns the citizen sign-in service; `None` if it is not configured.
    #[must_use]
    pub fn citizens(&self) -> Option<Arc<Citizens>> {
        self.callers.borrow().citizens.clone()
    }

    /// Returns whether localhost requests without credentials may claim any identity.
    #[must_use]
    pub fn trust_loopback(&self) -> bool {
        self.callers.borrow().trust_loopback
    }
}

impl Callers {
    async fn prove(&self, token: &str, digest: [u8; 32], now: u64) -> Result<Proof, Unproven> {
        let (header, claimed): (Header, Claimed) = unchecked(token).ok_or(Unproven::Malformed)?;
        let known = self.issuers.iter().find(|(issuer, _)| issuer.issuer == claimed.iss);
        let (issuer, keyring) = known.ok_or(Unproven::UnknownIssuer)?;
        let algorithm: Option<Algorithm> = header.alg.parse().ok();
        let algorithm = algorithm.filter(|one| issuer.algorithms.contains(one));
        let algorithm = algorithm.ok_or(Unproven::Algorithm)?;
        if header.crit.is_some() || !issuer.takes_kind(header.typ.as_deref()) {
            // No critical header extensions are supported.
            return Err(Unproven::OtherKind);
        }
        let keys = keyring.keys_for(header.kid.as_deref(), algorithm).await;
        let mut validation = Validation::new(algorithm);
        validation.leeway = LEEWAY_SECONDS;
        validation.validate_nbf = true;
        validation.set_audience(&issuer.audiences);
        validation.set_issuer(&[&issuer.issuer]);
        validation.set_required_spec_claims(&["exp", "iss", "aud", "sub"]);
        let mut outcome = Err(Unproven::UnknownKey);
        for key in keys.suiting(header.kid.as_deref(), algorithm) {
            outcome = decode::<Claims>(token, key, &validation)
                .map(|decoded| decoded.claims)
                .map_err(|error| reason(error.kind()));
            if outcome != Err(Unproven::Forged) {
                break;
            }
        }
        let proof = issuer.proof(&outcome?, now)?;
        self.remembered.keep(digest, proof.clone(), (keyring.clone(), keys), now);
        Ok(proof)
    }
}

impl Issuer {
    /// Returns whether this `typ` header is accepted for the issuer's access tokens.
    fn takes_kind(&self, kind: Option<&str>) -> bool {
        let kind = kind.map(str::to_ascii_lowercase);
        let kind = kind.as_deref().map(|kind| kind.strip_prefix("application/").unwrap_or(kind));
        match kind {
            Some("at+jwt") => true,
            Some("jwt") | None => self.untyped,
            Some(_) => false,
        }
    }
}

fn reason(error: &ErrorKind) -> Unproven {
    match error {
        ErrorKind::InvalidSignature => Unproven::Forged,
        ErrorKind::ExpiredSignature => Unproven::Expired,
        ErrorKind::ImmatureSignature => Unproven::Early,
        ErrorKind::InvalidAudience => Unproven::OtherAudience,
        ErrorKind::MissingRequiredClaim(claim) if claim == "aud" => Unproven::OtherAudience,
        ErrorKind::InvalidAlgorithm | ErrorKind::UnsupportedAlgorithm => Unproven::Algorithm,
        _ => Unproven::Malformed,
    }
}

/// Reloads the file periodically until all receivers are dropped.
fn keep(file: &Path, cluster: &str, text: String, callers: &watch::Sender<Arc<Callers>>) {
    let _guard = crate::supervision::Guard("callers-reload");
    let mut before = Ok(text);
    while !callers.is_closed() {
        thread::sleep(FILE_INTERVAL);
        let read = http_client::file(file);
        if read == before {
            continue;
        }
        let known = callers.borrow().clone();
        match read.clone().and_then(|text| Callers::open(&text, cluster, &known)) {
            Ok(new) => {
                tracing::info!(file = %file.display(), "callers file reloaded");
                callers.send_replace(Arc::new(new));
            }
            Err(problem) => tracing::warn!(
                file = %file.display(), problem = problem.en,
                "failed to reload the callers file; keeping the previous configuration"
            ),
        }
        before = read;
    }
}

#[cfg(test)]
mod tests;
