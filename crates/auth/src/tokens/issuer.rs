//! The built-in token issuer, for deployments without an identity provider.

use crate::Binding;
use crate::caller::EXTERNAL_PRINCIPAL_MIN;
use crate::limits::{BUILT_IN_KEYS_MAX, RESPONSE_BYTES_MAX, TOKEN_BYTES_MAX, TOKEN_SECONDS_MAX};
use crate::tokens::cryptography;
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use i18n::{Texts, t};
use jsonwebtoken::jwk::{Jwk, PublicKeyUse, ThumbprintHash};
use jsonwebtoken::{Algorithm, DecodingKey, EncodingKey, Header, get_current_timestamp};
use ledger::limits::DISPLAY_NAME_BYTES_MAX;
use ledger::model::{Author, Clues, InstitutionCode, PersonId, Text};
use ring::rand::{SecureRandom, SystemRandom};
use ring::signature::{Ed25519KeyPair, KeyPair};
use serde::Deserialize;
use serde_json::json;
use std::fmt;
use std::time::Duration;
use uuid::{Builder, Uuid};
use zeroize::{Zeroize, Zeroizing};

/// The size of a secret key in bytes.
const KEY_BYTES: usize = 32;

/// Signs tokens for one cluster. The newest key signs; older keys stay published while their tokens
/// may be valid.
pub struct BuiltInIssuer {
    cluster: String,
    /// The suffix of the issuer's name, if any. `/citizens` restricts the issuer to citizens'
    /// tokens, and `/accounts` to staff accounts' tokens.
    suffix: &'static str,
    /// The signing keys, newest first.
    keys: Vec<Key>,
}

struct Key {
    version: u8,
    secret: Zeroizing<[u8; KEY_BYTES]>,
}

/// The claims of a token to issue.
#[derive(Clone, Copy, Debug)]
pub struct TokenClaims {
    /// The holder's role and principal number (numeric caller ID). The number must be below 2⁵².
    pub author: Author,
    /// The holder's facility.
    pub facility: Option<Clues>,
    /// The holder's institution.
    pub institution: Option<InstitutionCode>,
    /// The holder's person id, for a citizen.
    pub person: Option<PersonId>,
    /// Whether the holder's identity was verified.
    pub verified: bool,
    /// The token's lifetime, in whole seconds and at most one day.
    pub lifetime: Duration,
    /// The certificate or key that must be presented with the token.
    pub bound_to: Option<Binding>,
}

/// An error in creating an issuer or a token. Messages never include secrets.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.texts().en)]
pub enum IssuerError {
    /// The file is not an issuer key file.
    Malformed {
        /// The number of the line with the error, starting at 1.
        line: usize,
    },
    /// There are too few or too many keys, or a key is invalid or duplicated.
    InvalidKeys,
    /// The newest key already has the highest possible version (255), so no key can be added.
    VersionsExhausted,
    /// The cluster name is invalid.
    InvalidClusterName,
    /// The lifetime is zero or too long.
    InvalidLifetime,
    /// The principal number is in the range reserved for external issuers.
    PrincipalTooLarge,
    /// The system's random number generator failed.
    NoRandomness,
}

impl IssuerError {
    /// Returns the message in Spanish and English.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Malformed { line } => t!("auth-issuer-file-syntax", line),
            Self::InvalidKeys => t!("auth-issuer-keys-invalid", own_keys_max = BUILT_IN_KEYS_MAX),
            Self::VersionsExhausted => t!("auth-version-255-last").into(),
            Self::InvalidClusterName => t!("auth-invalid-cluster-name").into(),
            Self::InvalidLifetime => {
                t!("auth-token-lifetime-out-of-range", hours = TOKEN_SECONDS_MAX / 3600)
            }
            Self::PrincipalTooLarge => {
                t!("auth-user-number-too-high", named_elsewhere = EXTERNAL_PRINCIPAL_MIN)
            }
            Self::NoRandomness => t!("auth-randomness-failed").into(),
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct IssuerKeyFile {
    cluster: String,
    key: Vec<SerializedKey>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SerializedKey {
    version: u8,
    secret: String,
}

impl Drop for SerializedKey {
    fn drop(&mut self) {
        self.secret.zeroize();
    }
}

impl BuiltInIssuer {
    /// Generates an issuer for the named cluster.
    ///
    /// # Errors
    /// If the name is invalid or the random number generator fails.
    pub fn generate(cluster: &str) -> Result<Self, IssuerError> {
        Self::from_keys(cluster.to_owned(), vec![Key::generate(1)?])
    }

    /// Parses a key file written by [`to_text`](Self::to_text).
    ///
    /// # Errors
    /// If the text is not a valid key file.
    pub fn parse(text: &str) -> Result<Self, IssuerError> {
        let line = |error: toml::de::Error| {
            let offset = error.span().map_or(0, |span| span.start.min(text.len()));
            let line = text.as_bytes()[..offset].iter().filter(|byte| **byte == b'\n').count() + 1;
            IssuerError::Malformed { line }
        };
        if text.len() > RESPONSE_BYTES_MAX {
            return Err(IssuerError::Malformed { line: 1 });
        }
        let file: IssuerKeyFile = toml::from_str(text).map_err(line)?;
        let keys: Option<Vec<Key>> = file.key.iter().map(Key::read).collect();
        Self::from_keys(file.cluster, keys.ok_or(IssuerError::InvalidKeys)?)
    }

    fn from_keys(cluster: String, mut keys: Vec<Key>) -> Result<Self, IssuerError> {
        let is_name = |letter: char| letter.is_ascii_alphanumeric() || "-_.".contains(letter);
        if !(1..=64).contains(&cluster.len()) || !cluster.chars().all(is_name) {
            return Err(IssuerError::InvalidClusterName);
        }
        keys.sort_by_key(|key| std::cmp::Reverse(key.version));
        let has_duplicate = keys.windows(2).any(|pair| pair[0].version == pair[1].version);
        let oldest = keys.last().map_or(0, |key| key.version);
        if has_duplicate || oldest == 0 || keys.len() > BUILT_IN_KEYS_MAX {
            return Err(IssuerError::InvalidKeys);
        }
        cryptography::install_provider();
        Ok(Self { cluster, suffix: "", keys })
    }

    /// Adds a new signing key, and drops the oldest keys beyond the limit.
    ///
    /// # Errors
    /// If version 255 was reached or the random number generator fails.
    pub fn rotated(mut self) -> Result<Self, IssuerError> {
        let newest = self.keys.first().map_or(0, |key| key.version);
        let version = newest.checked_add(1).ok_or(IssuerError::VersionsExhausted)?;
        self.keys.insert(0, Key::generate(version)?);
        self.keys.truncate(BUILT_IN_KEYS_MAX);
        Ok(self)
    }

    /// Returns the contents of the key file, which must be kept secret.
    #[must_use]
    pub fn to_text(&self) -> Zeroizing<String> {
        let mut text = Zeroizing::new(format!("cluster = \"{}\"\n", self.cluster));
        for Key { version, secret } in &self.keys {
            let secret = Zeroizing::new(STANDARD.encode(&secret[..]));
            text.push_str("\n[[key]]\nversion = ");
            text.push_str(&version.to_string());
            text.push_str("\nsecret = \"");
            text.push_str(&secret);
            text.push_str("\"\n");
        }
        text
    }

    /// Converts this issuer into the one that signs citizens' tokens, which has a different issuer
    /// name. Its private keys are stored on the servers, so to limit the damage of a leak, nodes
    /// accept it only for citizens' tokens.
    pub(crate) fn for_citizens(self) -> Self {
        Self { suffix: CITIZENS_SUFFIX, ..self }
    }

    /// Converts this issuer into the one that signs staff accounts' tokens. Its private keys are
    /// stored on the servers, so to limit the damage of a leak, nodes accept it only for staff
    /// accounts' tokens.
    pub(crate) fn for_accounts(self) -> Self {
        Self { suffix: ACCOUNTS_SUFFIX, ..self }
    }

    /// Returns the cluster's name, which is the audience of this issuer's tokens.
    pub(crate) fn cluster(&self) -> &str {
        &self.cluster
    }

    /// Returns the version and secret of each key, newest first.
    pub(crate) fn secrets(&self) -> impl Iterator<Item = (u8, &[u8])> {
        self.keys.iter().map(|key| (key.version, &key.secret[..]))
    }

    /// Returns the issuer's name, as listed in the `callers` file.
    #[must_use]
    pub fn name(&self) -> String {
        format!("{BUILT_IN_PREFIX}{}{}", self.cluster, self.suffix)
    }

    /// Returns the public keys as a JWK set (RFC 7517), for use in the `callers` file.
    #[must_use]
    pub fn public_keys(&self) -> String {
        let keys: Vec<Jwk> = self.keys.iter().filter_map(|key| key.public_jwk().ok()).collect();
        format!("{:#}\n", json!({ "keys": keys }))
    }

    /// Returns the key ID (`kid`) of the tokens that this issuer signs.
    pub(crate) fn key_id(&self) -> Option<String> {
        self.keys.first()?.public_jwk().ok()?.common.key_id
    }

    /// Issues a token that is valid from now.
    ///
    /// # Errors
    /// If the lifetime exceeds a day, the principal number is too large, or the random number
    /// generator fails.
    pub fn issue(&self, token_claims: &TokenClaims) -> Result<String, IssuerError> {
        self.issue_with_name(token_claims, None)
    }

    /// Issues a token that also carries its holder's name.
    ///
    /// # Errors
    /// Same as [`BuiltInIssuer::issue`].
    pub fn issue_with_name(
        &self,
        token_claims: &TokenClaims,
        name: Option<&Text<DISPLAY_NAME_BYTES_MAX>>,
    ) -> Result<String, IssuerError> {
        self.issue_with_claims(token_claims, vec![("name", name.map(ToString::to_string))])
    }

    /// Issues a token with those of the extra claims that have a value.
    pub(crate) fn issue_with_claims(
        &self,
        token_claims: &TokenClaims,
        extra_claims: Vec<(&str, Option<String>)>,
    ) -> Result<String, IssuerError> {
        let lifetime = token_claims.lifetime.as_secs();
        if !(1..=TOKEN_SECONDS_MAX).contains(&lifetime) {
            return Err(IssuerError::InvalidLifetime);
        }
        if token_claims.author.principal >= EXTERNAL_PRINCIPAL_MIN {
            return Err(IssuerError::PrincipalTooLarge);
        }
        let key = self.keys.first().ok_or(IssuerError::InvalidKeys)?;
        let mut header = Header::new(Algorithm::EdDSA);
        header.typ = Some("at+jwt".to_owned());
        header.kid = key.public_jwk()?.common.key_id;
        let now = get_current_timestamp();
        let mut claims = json!({
            "iss": self.name(),
            "aud": self.cluster,
            "sub": token_claims.author.to_string(),
            "client_id": "cupo",
            "iat": now,
            "exp": now + lifetime,
            "jti": Builder::from_random_bytes(random_bytes()?).into_uuid().to_string(),
        });
        let mut set_claim = |claim: &str, value: Option<String>| {
            if let Some(value) = value {
                claims[claim] = value.into();
            }
        };
        for (claim, value) in extra_claims {
            set_claim(claim, value);
        }
        set_claim("facility", token_claims.facility.map(|clues| clues.to_string()));
        set_claim("institution", token_claims.institution.map(|code| code.to_string()));
        set_claim(
            "person",
            token_claims.person.map(|person| Uuid::from_u128(person.0.get()).to_string()),
        );
        if !token_claims.verified {
            claims["verified"] = false.into();
        }
        if let Some(binding) = token_claims.bound_to {
            let (name, thumbprint) = match binding {
                Binding::Certificate(thumbprint) => ("x5t#S256", thumbprint),
                Binding::Key(thumbprint) => ("jkt", thumbprint),
            };
            claims["cnf"] = json!({ name: URL_SAFE_NO_PAD.encode(thumbprint) });
        }
        let secret = EncodingKey::from_ed_der(&key.secret[..]);
        let token = jsonwebtoken::encode(&header, &claims, &secret);
        token.map_err(|_| IssuerError::InvalidKeys).inspect(|token| {
            debug_assert!(
                token.len() < TOKEN_BYTES_MAX,
                "an issued token is within the size limit"
            );
        })
    }
}

impl Key {
    fn generate(version: u8) -> Result<Self, IssuerError> {
        Ok(Self { version, secret: Zeroizing::new(random_bytes()?) })
    }

    fn read(text: &SerializedKey) -> Option<Self> {
        let bytes = Zeroizing::new(STANDARD.decode(&text.secret).ok()?);
        let secret: Zeroizing<[u8; KEY_BYTES]> = Zeroizing::new(bytes[..].try_into().ok()?);
        // Reject a secret that is one repeated byte: it is a placeholder left over from a template.
        let looks_random = secret.iter().any(|byte| *byte != secret[0]);
        looks_random.then_some(Self { version: text.version, secret })
    }

    /// Returns the public key, with its thumbprint (RFC 7638) as key id.
    fn public_jwk(&self) -> Result<Jwk, IssuerError> {
        let pair = Ed25519KeyPair::from_seed_unchecked(&self.secret[..])
            .map_err(|_| IssuerError::InvalidKeys)?;
        let public = DecodingKey::from_ed_der(pair.public_key().as_ref());
        let build_jwk = || {
            let mut jwk = Jwk::from_decoding_key(&public, Some(Algorithm::EdDSA))?;
            jwk.common.key_id = Some(jwk.thumbprint(ThumbprintHash::SHA256)?);
            jwk.common.public_key_use = Some(PublicKeyUse::Signature);
            Ok(jwk)
        };
        build_jwk().map_err(|_: jsonwebtoken::errors::Error| IssuerError::InvalidKeys)
    }
}

impl fmt::Debug for BuiltInIssuer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let versions: Vec<u8> = self.keys.iter().map(|key| key.version).collect();
        write!(f, "Issuer({}, {versions:?}, …)", self.name())
    }
}

pub(crate) fn random_bytes<const BYTES: usize>() -> Result<[u8; BYTES], IssuerError> {
    let mut bytes = [0; BYTES];
    SystemRandom::new().fill(&mut bytes).map_err(|_| IssuerError::NoRandomness)?;
    Ok(bytes)
}

/// The prefix of the built-in issuer's name. The cluster name follows the prefix.
pub(crate) const BUILT_IN_PREFIX: &str = "cupo://";

/// The suffix in the name of the built-in issuer that signs only citizens' tokens.
pub(crate) const CITIZENS_SUFFIX: &str = "/citizens";

/// The suffix in the name of the built-in issuer that signs only staff accounts' tokens.
pub(crate) const ACCOUNTS_SUFFIX: &str = "/accounts";

/// The claim that holds `Caller::vouched_by`.
pub(crate) const VOUCHED_BY_CLAIM: &str = "cupo_vouched_by";

/// The claim that holds `Caller::session`. It is not `sid`, which identity providers use for their
/// own sessions.
pub(crate) const SESSION_CLAIM: &str = "cupo_session";
