//! Citizen sign-in: with a code sent to their phone, through Llave MX (the Mexican government's
//! citizen login), or in person at a counter. The built-in issuer signs the citizen's token.

use crate::caller::{EXTERNAL_PRINCIPAL_MIN, derive_principal};
use crate::http_client::HttpClient;
use crate::limits::CONCURRENT_SIGN_INS_MAX;
use crate::oidc::llave_mx::{Account, CitizenSignInError, LlaveMxSettings};
use crate::tls::files::read_secret_text;
use crate::tokens::issuer::{
    BuiltInIssuer, IssuerError, TokenClaims, VOUCHED_BY_CLAIM, random_bytes,
};
use crate::{Binding, SessionOrigin};
use i18n::{Texts, t};
use ledger::limits::SIGN_IN_CODES_MAX;
use ledger::model::{Author, InstitutionCode, PersonId, PhoneAttestation, Role};
use serde::Deserialize;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;

/// The lifetime of a token issued at a counter or kiosk. It is short because people forget to sign
/// out.
const COUNTER_TOKEN_LIFETIME: Duration = Duration::from_secs(10 * 60);

/// The lifetime of a token issued for a code. It is short because families share phones.
const CODE_TOKEN_LIFETIME: Duration = Duration::from_secs(60 * 60);

/// How many leading bits of a person ID are used as the citizen's numeric user ID
/// (`Author::principal`).
const CITIZEN_PRINCIPAL_BITS: u32 = 52;

/// The `[citizens]` section of the `callers` file, which configures citizen sign-in.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Settings {
    /// The key file of the built-in issuer, with which this node signs.
    keys: PathBuf,
    /// The lifetime of a session through Llave MX, in hours.
    #[serde(default = "default_session_hours")]
    hours: u64,
    /// A PEM file with the CAs to trust for Llave MX; by default, the system's.
    authorities: Option<PathBuf>,
    /// The file with the Llave MX settings and credentials.
    llave_mx: Option<PathBuf>,
    /// The most sign-in codes that the whole cluster sends in 24 hours; 0 turns them off.
    #[serde(default)]
    codes_per_day: u32,
}

const fn default_session_hours() -> u64 {
    12
}

/// The service that signs citizens in, online or at a counter, and issues their tokens.
#[derive(Debug)]
pub struct CitizenSignIn {
    issuer: BuiltInIssuer,
    lifetime: Duration,
    codes_per_day: u32,
    llave_mx: Option<Arc<(LlaveMxSettings, HttpClient)>>,
    /// Limits concurrent requests to Llave MX.
    sign_in_permits: Semaphore,
}

impl CitizenSignIn {
    /// The length of a sign-in code. It is longer than the codes that patients read out to staff,
    /// because anyone can try to guess it.
    pub const CODE_DIGITS: usize = 8;

    pub(crate) fn open(settings: Settings) -> Result<Self, Texts<String>> {
        let issuer =
            BuiltInIssuer::parse(&read_secret_text(&settings.keys).map_err(|error| error.texts())?)
                .map_err(|error| error.texts())?
                .for_citizens();
        if !(1..=24).contains(&settings.hours) {
            return Err(t!("auth-hours-must-1-24").into());
        }
        let codes_per_day = settings.codes_per_day;
        if codes_per_day > SIGN_IN_CODES_MAX {
            return Err(t!("auth-codes-per-day-range", max = SIGN_IN_CODES_MAX));
        }
        let llave_mx = settings.llave_mx.map(|file| {
            // Keep only the part of the parser's message that names a field, because the rest could
            // contain a password.
            let redact_error = |error: toml::de::Error| {
                let safe_prefix = ["missing field", "unknown field"];
                let message = error.message().split(", expected").next().unwrap_or_default();
                let message =
                    if safe_prefix.iter().any(|safe_prefix| message.starts_with(safe_prefix)) {
                        message
                    } else {
                        ""
                    };
                t!("auth-invalid-llave-mx", file = file.display(), said = message)
            };
            let llave_mx: LlaveMxSettings =
                toml::from_str(&read_secret_text(&file).map_err(|error| error.texts())?)
                    .map_err(redact_error)?;
            let web = HttpClient::new(settings.authorities.as_deref(), &llave_mx.token)?;
            web.agent(&llave_mx.person)?;
            if let Some(url) = llave_mx.logout_url() {
                web.agent(&url)?;
            }
            Ok::<_, Texts<String>>(Arc::new((llave_mx, web)))
        });
        let lifetime = Duration::from_secs(settings.hours * 60 * 60);
        let sign_in_permits = Semaphore::new(CONCURRENT_SIGN_INS_MAX);
        Ok(Self {
            issuer,
            lifetime,
            codes_per_day,
            llave_mx: llave_mx.transpose()?,
            sign_in_permits,
        })
    }

    /// The issuer that signs citizens' tokens.
    pub(crate) const fn issuer(&self) -> &BuiltInIssuer {
        &self.issuer
    }

    /// Returns the Llave MX sign-in URL, which redirects back to the app with a code and this
    /// `state`. `None` if Llave MX is not configured.
    #[must_use]
    pub fn sign_in_url(&self, state: &str) -> Option<String> {
        self.llave_mx.as_ref().map(|client| client.0.sign_in_url(state))
    }

    /// Exchanges an authorization code for its Llave MX account.
    ///
    /// # Errors
    /// The reason why sign-in failed.
    pub async fn fetch_account(&self, code: String) -> Result<Account, CitizenSignInError> {
        let llave_mx = self.llave_mx.clone().ok_or(CitizenSignInError::NotConfigured)?;
        let _permit =
            self.sign_in_permits.try_acquire().map_err(|_| CitizenSignInError::Unavailable)?;
        let task = tokio::task::spawn_blocking(move || {
            let (llave_mx, web) = &*llave_mx;
            let agent = web.agent(&llave_mx.token).map_err(|_| CitizenSignInError::Unavailable)?;
            llave_mx.sign_in(agent, &code)
        });
        task.await.map_err(|_| CitizenSignInError::Unavailable)?
    }

    /// Issues a token for a person who signed in online, and returns it with its lifetime. If the
    /// account is unverified, the log records its actions under an ID of the account instead of the
    /// person's ID, because the CURP (national person ID) that it claims may belong to someone
    /// else.
    ///
    /// # Errors
    /// If the issuer fails.
    pub fn issue_online_token(
        &self,
        person: PersonId,
        account: &Account,
        bound_to: Option<Binding>,
    ) -> Result<(String, Duration), IssuerError> {
        let account_principal =
            derive_principal(&account.number, &person.0.to_string()) - EXTERNAL_PRINCIPAL_MIN;
        self.issue(
            person,
            (!account.verified).then_some(account_principal),
            None,
            SessionOrigin::Provider,
            bound_to,
        )
    }

    /// Issues a token for a person whose health card was checked by staff at a counter or kiosk.
    ///
    /// # Errors
    /// If the issuer fails.
    pub fn issue_counter_token(
        &self,
        person: PersonId,
        vouched_by: Option<InstitutionCode>,
        origin: SessionOrigin,
        bound_to: Option<Binding>,
    ) -> Result<(String, Duration), IssuerError> {
        self.issue(person, None, vouched_by, origin, bound_to)
    }

    /// Returns the cluster's daily budget of sign-in codes.
    #[must_use]
    pub const fn codes_per_day(&self) -> u32 {
        self.codes_per_day
    }

    /// Generates a random sign-in code.
    ///
    /// # Errors
    /// If the random number generator fails.
    pub fn generate_code() -> Result<String, IssuerError> {
        let digits = Self::CODE_DIGITS;
        let number = u64::from_be_bytes(random_bytes()?) % 10_u64.pow(digits as u32);
        Ok(format!("{number:0digits$}"))
    }

    /// Issues a token for a person who entered their sign-in code. The account is unverified unless
    /// the phone proves their identity. Each of a person's phones has its own unverified account.
    ///
    /// # Errors
    /// If the issuer fails.
    pub fn issue_code_token(
        &self,
        person: PersonId,
        phone: PhoneAttestation,
        phone_hash: [u8; 16],
        origin: SessionOrigin,
        bound_to: Option<Binding>,
    ) -> Result<(String, Duration), IssuerError> {
        let subject = format!("{} {}", person.0, u128::from_be_bytes(phone_hash));
        let account = derive_principal("sign-in code", &subject) - EXTERNAL_PRINCIPAL_MIN;
        let unverified = (!phone.proves_identity).then_some(account);
        self.issue(person, unverified, phone.institution, origin, bound_to)
    }

    fn issue(
        &self,
        person: PersonId,
        unverified: Option<u64>,
        vouched_by: Option<InstitutionCode>,
        origin: SessionOrigin,
        bound_to: Option<Binding>,
    ) -> Result<(String, Duration), IssuerError> {
        let lifetime = match origin {
            SessionOrigin::Provider => self.lifetime,
            SessionOrigin::Phone { .. } => CODE_TOKEN_LIFETIME,
            SessionOrigin::Counter { .. } => COUNTER_TOKEN_LIFETIME,
        };

        let facility = None;
        let institution = None;
        let unverified_author =
            unverified.map(|principal| Author { principal, role: Role::Citizen });
        let author = unverified_author.unwrap_or(Self::citizen_author(person));
        let person = Some(person);
        let verified = unverified_author.is_none();
        let claims =
            TokenClaims { author, facility, institution, person, verified, lifetime, bound_to };
        let vouched_by = vouched_by.map(|code| code.to_string());
        let extra = vec![(VOUCHED_BY_CLAIM, vouched_by), (SessionOrigin::CLAIM, origin.to_claim())];
        Ok((self.issuer.issue_with_claims(&claims, extra)?, lifetime))
    }

    /// Returns the author ID under which a citizen appears in the log. It is formed from the
    /// leading bits of their random person ID.
    #[must_use]
    pub const fn citizen_author(person: PersonId) -> Author {
        let principal = (person.0.get() >> (u128::BITS - CITIZEN_PRINCIPAL_BITS)) as u64;
        Author { principal, role: Role::Citizen }
    }
}
