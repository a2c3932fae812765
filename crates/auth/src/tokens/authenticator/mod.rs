//! Token authentication.

use crate::limits::{FILE_RELOAD_INTERVAL, LEEWAY_SECONDS, TOKEN_BYTES_MAX};
use crate::tokens::accounts::StaffAccounts;
use crate::tokens::callers::{CallersConfig, TrustedIssuer};
use crate::tokens::claims::Claims;
use crate::tokens::cryptography::decode_unverified;
use crate::tokens::dpop::{Binding, DpopProof, ReplayCache, RequestTarget};
use crate::tokens::token_cache::VerifiedToken;
use crate::tokens::{cryptography, issuer_check};
use crate::{Caller, Certificate, CitizenSignIn, http_client};
use i18n::Texts;
use jsonwebtoken::errors::ErrorKind;
use jsonwebtoken::{Algorithm, Validation, decode, get_current_timestamp};
use ledger::model::{Author, SessionGrant};
use serde::Deserialize;
use serde_json::Value;
use sha2::{Digest, Sha256};
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use tokio::sync::watch;

/// The reason why a token is rejected. API errors identify the reason by the code that `as_str`
/// returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AuthError {
    /// The token is unparsable, lacks a required claim, or exceeds the size or lifetime limit.
    Malformed,
    /// The issuer is not trusted.
    UnknownIssuer,
    /// The issuer is trusted, but the key is unknown even after a refresh.
    UnknownKey,
    /// The signature algorithm is not allowed for this issuer.
    DisallowedAlgorithm,
    /// The signature is invalid.
    BadSignature,
    /// The token is not an access token; for example, it is an ID token.
    WrongTokenType,
    /// The audience is not this cluster.
    WrongAudience,
    /// The token has expired.
    Expired,
    /// The token is not yet valid.
    NotYetValid,
    /// The token is bound to a certificate that was not presented.
    CertificateMismatch,
    /// The token is bound to a key but has no DPoP proof signed with that key, or it has a DPoP
    /// proof but is not bound to a key.
    KeyMismatch,
    /// The DPoP proof is missing, incomplete or badly signed.
    BadProof,
    /// The DPoP proof is for another method, URL or token.
    RequestMismatch,
    /// The DPoP proof's timestamp is too far from the current time.
    StaleProof {
        /// The time with which it was compared, in Unix seconds.
        now: u64,
    },
    /// The DPoP proof was already used.
    Replayed,
    /// The cache that detects replayed DPoP proofs is full, so this proof cannot be recorded.
    TooManyProofs,
    /// The token grants no known role.
    NoRole,
    /// The facility, institution or person claim is invalid.
    BadClaim,
}

impl AuthError {
    /// Returns the lowerCamelCase code used in errors.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Malformed => "malformed",
            Self::UnknownIssuer => "unknownIssuer",
            Self::UnknownKey => "unknownKey",
            Self::DisallowedAlgorithm => "algorithm",
            Self::BadSignature => "forged",
            Self::WrongTokenType => "otherKind",
            Self::WrongAudience => "otherAudience",
            Self::Expired => "expired",
            Self::NotYetValid => "early",
            Self::CertificateMismatch => "otherCertificate",
            Self::KeyMismatch => "otherKey",
            Self::BadProof => "badProof",
            Self::RequestMismatch => "otherRequest",
            Self::StaleProof { .. } => "staleProof",
            Self::Replayed => "replayed",
            Self::TooManyProofs => "tooManyProofs",
            Self::NoRole => "noRole",
            Self::BadClaim => "badClaim",
        }
    }
}

/// Authenticates tokens against the trusted issuers. The `Default` value trusts no issuer.
#[derive(Debug)]
pub struct Authenticator {
    callers: watch::Receiver<Arc<CallersConfig>>,
    updates: watch::Sender<Arc<CallersConfig>>,
    replay_cache: Mutex<ReplayCache>,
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
struct IssuerClaim {
    iss: String,
}

impl Default for Authenticator {
    fn default() -> Self {
        let (updates, callers) = watch::channel(Arc::default());
        Self { callers, updates, replay_cache: Mutex::default() }
    }
}

impl Authenticator {
    /// Loads a node's `callers` file and reloads it when it changes. An invalid new version is
    /// logged and ignored.
    ///
    /// # Errors
    /// If the file, or a key file that it refers to, is invalid.
    pub fn open(file: &Path, cluster: &str) -> Result<Self, Texts<String>> {
        cryptography::install_provider();
        let text = http_client::read_text_file(file)?;
        let first = CallersConfig::open(&text, cluster, &CallersConfig::default())?;
        let (sender, callers) = watch::channel(Arc::new(first));
        let file = file.to_path_buf();
        let cluster = cluster.to_owned();
        let updates = sender.clone();
        let thread = thread::Builder::new().name("callers".to_owned());
        let spawned = thread.spawn(move || reload_loop(&file, &cluster, text, &sender));
        spawned.map_err(|error| i18n::io_error(&error))?;
        Ok(Self { callers, updates, replay_cache: Mutex::default() })
    }

    /// Reloads the `callers` file now, instead of at the next poll.
    ///
    /// # Errors
    /// Same as [`Authenticator::open`].
    pub fn reload(&self, file: &Path, cluster: &str) -> Result<(), Texts<String>> {
        let text = http_client::read_text_file(file)?;
        let current = self.callers.borrow().clone();
        self.updates.send_replace(Arc::new(CallersConfig::open(&text, cluster, &current)?));
        Ok(())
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
    ) -> Result<Caller, AuthError> {
        let VerifiedToken { caller, bound_to } = self.verify_cached(token).await?;
        let presented = certificate.map(|certificate| certificate.thumbprint);
        match bound_to {
            Some(Binding::Key(_)) => Err(AuthError::KeyMismatch),
            Some(Binding::Certificate(bound)) if presented != Some(bound) => {
                Err(AuthError::CertificateMismatch)
            }
            _ => Ok(caller),
        }
    }

    /// Authenticates a key-bound token with its DPoP proof for this request.
    ///
    /// # Errors
    /// The reason why the token or proof is rejected.
    pub async fn check_dpop(
        &self,
        token: &str,
        proof: &str,
        target: &RequestTarget,
    ) -> Result<Caller, AuthError> {
        let VerifiedToken { caller, bound_to } = self.verify_cached(token).await?;
        let proof = DpopProof::read(proof).filter(DpopProof::names_token);
        let proof = proof.ok_or(AuthError::BadProof)?;
        self.accept_proof(&proof, bound_to, Some(token), target, caller.author).map(|()| caller)
    }

    /// Checks that a request to renew a session comes from the holder of the session's key.
    ///
    /// # Errors
    /// The reason why the proof is rejected.
    pub fn check_renewal_proof(
        &self,
        proof: &str,
        target: &RequestTarget,
        grant: &SessionGrant,
    ) -> Result<(), AuthError> {
        let proof = DpopProof::read(proof).ok_or(AuthError::BadProof)?;
        self.accept_proof(&proof, Some(Binding::Key(grant.key)), None, target, grant.login)
    }

    fn accept_proof(
        &self,
        proof: &DpopProof,
        key: Option<Binding>,
        token: Option<&str>,
        target: &RequestTarget,
        login: Author,
    ) -> Result<(), AuthError> {
        if key != Some(proof.key) {
            return Err(AuthError::KeyMismatch);
        }
        if !proof.is_for(token, target) {
            return Err(AuthError::RequestMismatch);
        }

        let mut replay_cache = self.replay_cache.lock().unwrap_or_else(PoisonError::into_inner);
        replay_cache.insert(proof, login, get_current_timestamp())
    }

    async fn verify_cached(&self, token: &str) -> Result<VerifiedToken, AuthError> {
        if token.len() > TOKEN_BYTES_MAX {
            return Err(AuthError::Malformed);
        }
        let callers = self.callers.borrow().clone();
        let digest: [u8; 32] = Sha256::digest(token).into();
        let now = get_current_timestamp();
        match callers.token_cache.find(&digest, now) {
            Some(verified) => Ok(verified),
            None => callers.verify(token, digest, now).await,
        }
    }

    /// Checks that no issuer is configured in a way that would reject all of its tokens. Makes no
    /// network requests.
    ///
    /// # Errors
    /// Fails for the first setting that would cause every token of an issuer to be rejected.
    pub fn check_issuers(&self) -> Result<(), Texts<String>> {
        issuer_check::check_settings(&self.callers.borrow())
    }

    /// Fetches the keys of every remote issuer, and blocks until all have responded.
    ///
    /// # Errors
    /// Reports the first issuer whose keys cannot be fetched or used.
    pub fn check_remote_keys(&self) -> Result<(), Texts<String>> {
        let callers = self.callers.borrow().clone();
        issuer_check::check_remote_keys(&callers)
    }

    /// Returns the citizen sign-in service; `None` if it is not configured.
    #[must_use]
    pub fn citizen_sign_in(&self) -> Option<Arc<CitizenSignIn>> {
        self.callers.borrow().citizens.clone()
    }

    /// Returns the keys and settings of staff accounts; `None` if they are not configured.
    #[must_use]
    pub fn staff_accounts(&self) -> Option<Arc<StaffAccounts>> {
        self.callers.borrow().accounts.clone()
    }

    /// Returns whether localhost requests without credentials may claim any identity.
    #[must_use]
    pub fn trust_loopback(&self) -> bool {
        self.callers.borrow().trust_loopback
    }
}

impl CallersConfig {
    async fn verify(
        &self,
        token: &str,
        digest: [u8; 32],
        now: u64,
    ) -> Result<VerifiedToken, AuthError> {
        let (header, claim): (Header, IssuerClaim) =
            decode_unverified(token).ok_or(AuthError::Malformed)?;
        let trusted = self.issuers.iter().find(|(issuer, _)| issuer.issuer == claim.iss);
        let (issuer, keyring) = trusted.ok_or(AuthError::UnknownIssuer)?;
        let algorithm = header
            .alg
            .parse::<Algorithm>()
            .ok()
            .filter(|algorithm| issuer.algorithms.contains(algorithm))
            .ok_or(AuthError::DisallowedAlgorithm)?;
        if header.crit.is_some() || !issuer.accepts_type(header.typ.as_deref()) {
            // cupo supports no critical header extensions, so any token with a `crit` header is
            // rejected.
            return Err(AuthError::WrongTokenType);
        }
        let keys = keyring.keys_for(header.kid.as_deref(), algorithm).await;
        let mut validation = Validation::new(algorithm);
        validation.leeway = LEEWAY_SECONDS;
        validation.validate_nbf = true;
        validation.set_audience(&issuer.audiences);
        validation.set_issuer(&[&issuer.issuer]);
        validation.set_required_spec_claims(&["exp", "iss", "aud", "sub"]);
        let mut outcome = Err(AuthError::UnknownKey);
        for key in keys.matching(header.kid.as_deref(), algorithm) {
            outcome = decode::<Claims>(token, key, &validation)
                .map(|decoded| decoded.claims)
                .map_err(|error| to_auth_error(error.kind()));
            if outcome != Err(AuthError::BadSignature) {
                break;
            }
        }
        let verified = issuer.verified_token(&outcome?, now)?;
        self.token_cache.insert(digest, verified.clone(), (keyring.clone(), keys), now);
        Ok(verified)
    }
}

impl TrustedIssuer {
    /// Returns whether this `typ` header is accepted for the issuer's access tokens.
    fn accepts_type(&self, kind: Option<&str>) -> bool {
        let kind = kind.map(str::to_ascii_lowercase);
        let kind = kind.as_deref().map(|kind| kind.strip_prefix("application/").unwrap_or(kind));
        match kind {
            Some("at+jwt") => true,
            Some("jwt") | None => self.untyped,
            Some(_) => false,
        }
    }
}

fn to_auth_error(error: &ErrorKind) -> AuthError {
    match error {
        ErrorKind::InvalidSignature => AuthError::BadSignature,
        ErrorKind::ExpiredSignature => AuthError::Expired,
        ErrorKind::ImmatureSignature => AuthError::NotYetValid,
        ErrorKind::InvalidAudience => AuthError::WrongAudience,
        ErrorKind::MissingRequiredClaim(claim) if claim == "aud" => AuthError::WrongAudience,
        ErrorKind::InvalidAlgorithm | ErrorKind::UnsupportedAlgorithm => {
            AuthError::DisallowedAlgorithm
        }
        _ => AuthError::Malformed,
    }
}

/// Reloads the file periodically until all receivers are dropped.
fn reload_loop(
    file: &Path,
    cluster: &str,
    text: String,
    callers: &watch::Sender<Arc<CallersConfig>>,
) {
    let _guard = crate::supervision::PanicGuard("callers-reload");
    let mut previous = Ok(text);
    while !callers.is_closed() {
        thread::sleep(FILE_RELOAD_INTERVAL);
        let contents = http_client::read_text_file(file);
        if contents == previous {
            continue;
        }
        let current = callers.borrow().clone();
        match contents.clone().and_then(|text| CallersConfig::open(&text, cluster, &current)) {
            Ok(new) => {
                tracing::info!(file = %file.display(), "callers file reloaded");
                callers.send_replace(Arc::new(new));
            }
            Err(problem) => tracing::warn!(
                file = %file.display(), problem = problem.en,
                "failed to reload the callers file; keeping the previous configuration"
            ),
        }
        previous = contents;
    }
}

#[cfg(test)]
mod tests;
