//! The `callers` file, which lists the token issuers that a node trusts.

use crate::limits::ISSUERS_MAX;
use crate::tokens::accounts::{self, StaffAccounts};
use crate::tokens::citizens::{self, CitizenSignIn};
use crate::tokens::cryptography::ALGORITHMS;
use crate::tokens::issuer::{BUILT_IN_PREFIX, BuiltInIssuer};
use crate::tokens::keyring::{KeySource, Keyring};
use crate::tokens::token_cache::TokenCache;
use i18n::{Message, Texts, t};
use jsonwebtoken::Algorithm;
use ledger::model::{InstitutionCode, Role};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

/// The loaded `callers` file.
#[derive(Debug, Default)]
pub(crate) struct CallersConfig {
    /// Whether localhost requests without credentials may claim any identity.
    pub trust_loopback: bool,
    /// The trusted issuers and their keys.
    pub issuers: Vec<(TrustedIssuer, Arc<Keyring>)>,
    /// The citizen sign-in configuration.
    pub citizens: Option<Arc<CitizenSignIn>>,
    /// The configuration of staff accounts.
    pub accounts: Option<Arc<StaffAccounts>>,
    /// The cache of validated tokens.
    pub token_cache: TokenCache,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CallersFile {
    audience: Option<String>,
    #[serde(default)]
    trust_loopback: bool,
    #[serde(default)]
    issuer: Vec<TrustedIssuer>,
    citizens: Option<citizens::Settings>,
    accounts: Option<accounts::Settings>,
}

/// A trusted token issuer.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TrustedIssuer {
    /// The exact value of the `iss` claim.
    pub issuer: String,
    /// The accepted values of the `aud` claim. If the issuer's section sets none, this is the
    /// file's top-level `audience`, or else the cluster name.
    #[serde(default, rename = "audience", deserialize_with = "deserialize_audiences")]
    pub audiences: Vec<String>,
    keys: Option<String>,
    authorities: Option<PathBuf>,
    /// The accepted signature algorithms.
    #[serde(default = "every_algorithm")]
    pub algorithms: Vec<Algorithm>,
    /// Whether this issuer's access tokens lack the header `typ: at+jwt` (RFC 9068).
    #[serde(default)]
    pub untyped: bool,
    /// The institution that all users of this issuer belong to, if any.
    #[serde(default, deserialize_with = "deserialize_institution")]
    pub institution: Option<InstitutionCode>,
    /// The names of the claims in this issuer's tokens.
    #[serde(default)]
    pub claims: ClaimNames,
    /// Maps the issuer's role names to cupo's. If empty, the issuer uses cupo's names.
    #[serde(default)]
    pub roles: BTreeMap<String, RoleName>,
}

/// The names of the token claims from which the caller's attributes are read. A dotted name such as
/// `a.b` selects a nested field.
#[derive(Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct ClaimNames {
    pub role: String,
    pub facility: String,
    pub institution: String,
    pub person: String,
    /// The name of the claim whose value is `false` if a citizen's account is unverified.
    pub verified: String,
}

/// A role, deserialized from cupo's name for it.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct RoleName(pub Role);

impl Default for ClaimNames {
    fn default() -> Self {
        Self {
            role: "role".to_owned(),
            facility: "facility".to_owned(),
            institution: "institution".to_owned(),
            person: "person".to_owned(),
            verified: "verified".to_owned(),
        }
    }
}

impl TryFrom<String> for RoleName {
    type Error = &'static str;

    fn try_from(name: String) -> Result<Self, Self::Error> {
        Role::parse(&name).map(Self).ok_or_else(|| BAD_ROLE.into_language(i18n::Language::En))
    }
}

const BAD_ROLE: Message = t!("auth-invalid-role");
const BAD_INSTITUTION: Message = t!("auth-invalid-institution-code");
const BAD_AUDIENCE: Message = t!("auth-invalid-audience");

fn every_algorithm() -> Vec<Algorithm> {
    ALGORITHMS.to_vec()
}

fn deserialize_institution<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<InstitutionCode>, D::Error> {
    let code = InstitutionCode::parse(&String::deserialize(deserializer)?);
    code.map(Some)
        .ok_or_else(|| D::Error::custom(BAD_INSTITUTION.into_language(i18n::Language::En)))
}

fn deserialize_audiences<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Vec<String>, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Audiences {
        One(String),
        Several(Vec<String>),
    }
    let audiences = match Audiences::deserialize(deserializer) {
        Ok(Audiences::One(one)) => vec![one],
        Ok(Audiences::Several(several)) => several,
        Err(_) => Vec::new(),
    };
    if audiences.is_empty() || audiences.iter().any(String::is_empty) {
        return Err(D::Error::custom(BAD_AUDIENCE.into_language(i18n::Language::En)));
    }
    Ok(audiences)
}

impl CallersConfig {
    /// Parses a `callers` file for this cluster and starts loading each issuer's keys. Key sources
    /// already open in `previous` are reused.
    ///
    /// # Errors
    /// The problem and its location.
    pub fn open(text: &str, cluster: &str, previous: &Self) -> Result<Self, Texts<String>> {
        let file: CallersFile = i18n::from_toml(text, &[BAD_ROLE, BAD_INSTITUTION, BAD_AUDIENCE])?;
        let audience = file.audience.unwrap_or_else(|| cluster.to_owned());
        if file.issuer.len() > ISSUERS_MAX {
            return Err(t!("auth-too-many-issuers", issuers_max = ISSUERS_MAX));
        }
        let mut issuers: Vec<(TrustedIssuer, Arc<Keyring>)> = Vec::with_capacity(file.issuer.len());
        for mut issuer in file.issuer {
            if issuer.audiences.is_empty() {
                issuer.audiences.push(audience.clone());
            }
            let name = &issuer.issuer;
            let with_context = |problem: Texts<String>| {
                t!("auth-issuer-name-problem", name = format!("{name:?}"), problem)
            };
            if issuers.iter().any(|(other, _)| other.issuer == *name) {
                return Err(with_context(t!("auth-listed-twice").into()));
            }
            let source = issuer.key_source().map_err(with_context)?;
            let existing = previous.issuers.iter().map(|(_, existing)| existing);
            let keyring = match existing.into_iter().find(|existing| existing.source == source) {
                Some(existing) => existing.clone(),
                None => Arc::new(Keyring::open(source).map_err(with_context)?),
            };
            issuers.push((issuer, keyring));
        }
        let with_context =
            |problem: Texts<String>| problem.map(|problem| format!("[citizens]: {problem}"));
        let citizens =
            file.citizens.map(CitizenSignIn::open).transpose().map_err(with_context)?.map(Arc::new);
        let with_context =
            |problem: Texts<String>| problem.map(|problem| format!("[accounts]: {problem}"));
        let accounts =
            file.accounts.map(StaffAccounts::open).transpose().map_err(with_context)?.map(Arc::new);
        if let Some(issuer) = accounts.as_deref().map(StaffAccounts::issuer) {
            let keyring = Keyring::from_key_set(issuer.public_keys()).map_err(with_context)?;
            issuers.insert(0, (TrustedIssuer::for_own_tokens(issuer), Arc::new(keyring)));
        }
        let trust_loopback = file.trust_loopback;
        Ok(Self { trust_loopback, issuers, citizens, accounts, token_cache: TokenCache::default() })
    }
}

impl TrustedIssuer {
    /// Returns a trusted-issuer entry for `issuer`, so that this node accepts the tokens that it
    /// signs itself.
    fn for_own_tokens(issuer: &BuiltInIssuer) -> Self {
        Self {
            issuer: issuer.name(),
            audiences: vec![issuer.cluster().to_owned()],
            keys: None,
            authorities: None,
            algorithms: vec![Algorithm::EdDSA],
            untyped: false,
            institution: None,
            claims: ClaimNames::default(),
            roles: BTreeMap::new(),
        }
    }

    /// Returns whether this is cupo's built-in issuer. In its tokens, the `sub` claim is the user's
    /// numeric ID (principal number).
    pub fn is_built_in(&self) -> bool {
        self.issuer.starts_with(BUILT_IN_PREFIX)
    }

    /// Validates the issuer's section and returns the source of its keys.
    fn key_source(&self) -> Result<KeySource, Texts<String>> {
        let unsupported = self.algorithms.iter().find(|algorithm| !ALGORITHMS.contains(algorithm));
        if let Some(unsupported) = unsupported {
            return Err(t!(
                "auth-algorithm-unsupported",
                weak = format!("{unsupported:?}"),
                algorithms = format!("{ALGORITHMS:?}")
            ));
        }
        let authorities = self.authorities.clone();
        let source = match &self.keys {
            Some(address) if address.contains("://") => {
                KeySource::Address { address: address.clone(), authorities }
            }
            Some(file) => KeySource::File(file.into()),
            None if self.issuer.contains("://") && !self.is_built_in() => {
                KeySource::Discovery { issuer: self.issuer.clone(), authorities }
            }
            None => return Err(t!("auth-keys-source-missing").into()),
        };
        source.check()?;
        Ok(source)
    }
}
