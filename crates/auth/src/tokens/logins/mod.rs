//! Tokens: who issues them, and what they prove.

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

/// Why a token proves nothing. Its word (`as_str`) is what refusals name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unproven {
    /// It is no token, lacks what every token has, or is too long or holds for too long to be one.
    Malformed,
    /// Nobody whose tokens are taken issued it.
    UnknownIssuer,
    /// Its issuer is known and its key is not, even after its keys were asked for again.
    UnknownKey,
    /// It is not signed in one of the ways that its issuer uses.
    Algorithm,
    /// Its signature is wrong.
    Forged,
    /// It is another kind of token, as one that only says who signed in.
    OtherKind,
    /// It was issued for somebody else than this cluster.
    OtherAudience,
    /// It has expired.
    Expired,
    /// It does not hold yet.
    Early,
    /// It is bound to a certificate that was not presented.
    OtherCertificate,
    /// It is bound to a key that was not proven, or comes with a proof and is bound to none.
    OtherKey,
    /// The proof of its key is missing, incomplete or wrongly signed.
    BadProof,
    /// That proof is for another method, address or token.
    OtherRequest,
    /// That proof was not made about now.
    StaleProof,
    /// That proof was taken before.
    Replayed,
    /// There is no room to remember that proof.
    TooManyProofs,
    /// It gives no role that cupo knows.
    NoRole,
    /// A facility, institution or person that it names is none.
    BadClaim,
}

impl Unproven {
    /// The word for it in refusals: lower camel case.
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

/// Whose tokens are taken, and which were checked. Nobody's by default.
#[derive(Debug)]
pub struct Logins {
    callers: watch::Receiver<Arc<Callers>>,
    spent: Mutex<Spent>,
}

/// What a token says of itself before anything is checked.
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
    /// Reads the `callers` file of a node in this cluster, and again whenever it changes. A wrong
    /// new version is logged, and the old one stays.
    ///
    /// # Errors
    /// What is wrong with the file, or with a file of keys that it names.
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

    /// Who holds this token, if it was issued for this cluster and for whoever presents it: a token
    /// that is bound to a certificate is worth nothing without it.
    ///
    /// # Errors
    /// Why it proves nothing.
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

    /// The same of a token that is bound to a key, with the proof that was made for this request.
    ///
    /// # Errors
    /// Why they prove nothing.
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

    /// How citizens sign in at this node; `None` where they do not.
    #[must_use]
    pub fn citizens(&self) -> Option<Arc<Citizens>> {
        self.callers.borrow().citizens.clone()
    }

    /// Whether those on the same machine are taken at their word when they present nothing.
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
            // What it says must be understood is not.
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
    /// Whether an access token of this issuer may call itself so.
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

/// Reads the file again and again until nobody asks any more.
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
                tracing::info!(file = %file.display(), "whose tokens are taken has changed");
                callers.send_replace(Arc::new(new));
            }
            Err(problem) => tracing::warn!(
                file = %file.display(), problem = problem.en,
                "whose tokens are taken cannot be read; what was said before stays"
            ),
        }
        before = read;
    }
}

#[cfg(test)]
mod tests;
