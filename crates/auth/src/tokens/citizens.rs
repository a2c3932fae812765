//! Citizen sign-in: with a code sent to their phone, through Llave MX (the Mexican government's
//! citizen login), or in person at a counter. The built-in issuer signs the citizen's token.

use crate::caller::{EXTERNAL_PRINCIPAL_MIN, derive_principal};
use crate::http_client::HttpClient;
use crate::limits::CONCURRENT_SIGN_INS_MAX;
use crate::oidc::llave_mx::{Account, CitizenSignInError, LlaveMxSettings};
use crate::tls::files::read_secret_text;
use crate::tokens::issuer::{
    BuiltInIssuer, IssuerError, SESSION_CLAIM, TokenClaims, VOUCHED_BY_CLAIM, random_bytes,
};
use crate::tokens::refresh_token::RefreshKeys;
use crate::{AuthError, Binding, SessionOrigin};
use i18n::{Texts, t};
use ledger::limits::{SESSION_DAYS_MAX, SIGN_IN_CODES_MAX};
use ledger::model::{
    Author, DeviceSession, InstitutionCode, Moment, PersonId, PhoneAttestation, Role, SessionId,
};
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

/// The lifetime of a renewable session's access token. Each renewal is a command, and revocation
/// does not wait for the token to expire, so a shorter one would only add load.
const SESSION_TOKEN_LIFETIME: Duration = Duration::from_secs(60 * 60);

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
    /// The absolute lifetime of an app's renewable session, in days; 0 turns those sessions off.
    #[serde(default = "default_session_days")]
    session_days: u16,
}

const fn default_session_hours() -> u64 {
    12
}

const fn default_session_days() -> u16 {
    90
}

/// Who a sign-in showed a citizen to be.
#[derive(Clone, Copy, Debug)]
pub struct CitizenLogin {
    /// The person.
    pub person: PersonId,
    /// The login. An unverified account has one of its own, because the CURP (national person ID)
    /// or phone that it claims may belong to someone else.
    pub author: Author,
    /// Whether the account is verified.
    pub verified: bool,
    /// The institution on whose word the citizen is `person`.
    pub vouched_by: Option<InstitutionCode>,
    /// How they signed in.
    pub origin: SessionOrigin,
}

impl CitizenLogin {
    /// Returns the login of a person who signed in through Llave MX.
    #[must_use]
    pub fn online(person: PersonId, account: &Account) -> Self {
        let principal = derive_principal(&account.number, &person.0.to_string());
        Self::new(person, (!account.verified).then_some(principal), None, SessionOrigin::Provider)
    }

    /// Returns the login of a person whose health card staff checked at a counter or kiosk.
    #[must_use]
    pub fn at_counter(
        person: PersonId,
        vouched_by: Option<InstitutionCode>,
        origin: SessionOrigin,
    ) -> Self {
        Self::new(person, None, vouched_by, origin)
    }

    /// Returns the login of a person who entered their sign-in code. The account is unverified
    /// unless the phone proves their identity. Each of a person's phones has its own unverified
    /// account.
    #[must_use]
    pub fn by_code(
        person: PersonId,
        phone: PhoneAttestation,
        phone_hash: [u8; 16],
        origin: SessionOrigin,
    ) -> Self {
        let subject = format!("{} {}", person.0, u128::from_be_bytes(phone_hash));
        let principal = derive_principal("sign-in code", &subject);
        Self::new(person, (!phone.proves_identity).then_some(principal), phone.institution, origin)
    }

    /// `unverified` is the derived principal of an unverified account.
    fn new(
        person: PersonId,
        unverified: Option<u64>,
        vouched_by: Option<InstitutionCode>,
        origin: SessionOrigin,
    ) -> Self {
        let author = match unverified {
            Some(derived) => {
                Author { principal: derived - EXTERNAL_PRINCIPAL_MIN, role: Role::Citizen }
            }
            None => CitizenSignIn::citizen_author(person),
        };
        Self { person, author, verified: unverified.is_none(), vouched_by, origin }
    }
}

/// The service that signs citizens in, online or at a counter, and issues their tokens.
#[derive(Debug)]
pub struct CitizenSignIn {
    issuer: BuiltInIssuer,
    lifetime: Duration,
    codes_per_day: u32,
    session_days: u16,
    refresh_keys: RefreshKeys,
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
            return Err(t!("auth-session-hours-out-of-range").into());
        }
        let codes_per_day = settings.codes_per_day;
        if codes_per_day > SIGN_IN_CODES_MAX {
            return Err(t!("auth-codes-per-day-range", max = SIGN_IN_CODES_MAX));
        }
        if settings.session_days > SESSION_DAYS_MAX {
            return Err(t!("auth-session-days-range", max = SESSION_DAYS_MAX));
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
            refresh_keys: RefreshKeys::derive(&issuer),
            session_days: settings.session_days,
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

    /// Returns the absolute lifetime of a renewable session in days; 0 if there are none.
    #[must_use]
    pub const fn session_days(&self) -> u16 {
        self.session_days
    }

    /// Issues a token that cannot be renewed, and returns it with its lifetime.
    ///
    /// # Errors
    /// If the issuer fails.
    pub fn issue_token(
        &self,
        login: &CitizenLogin,
        bound_to: Option<Binding>,
    ) -> Result<(String, Duration), IssuerError> {
        let lifetime = match login.origin {
            SessionOrigin::Provider => self.lifetime,
            SessionOrigin::Phone { .. } => CODE_TOKEN_LIFETIME,
            SessionOrigin::Counter { .. } => COUNTER_TOKEN_LIFETIME,
        };
        self.issue(login, lifetime, bound_to, None)
    }

    /// Issues an access token of a renewable session, and returns it with its lifetime.
    ///
    /// # Errors
    /// If the issuer fails.
    pub fn issue_session_token(
        &self,
        session: &DeviceSession,
        now: Moment,
    ) -> Result<(String, Duration), IssuerError> {
        let grant = &session.grant;
        let login = CitizenLogin {
            person: grant.person,
            author: grant.login,
            verified: grant.verified,
            vouched_by: grant.vouched_by,
            origin: SessionOrigin::of_grant(grant),
        };
        let remaining = Duration::from_secs(session.expiry().seconds_since(now).max(1));
        let lifetime = remaining.min(SESSION_TOKEN_LIFETIME);
        self.issue(&login, lifetime, Some(Binding::Key(grant.key)), Some(session.id))
    }

    /// Returns a session's refresh token.
    #[must_use]
    pub fn refresh_token(&self, session: SessionId) -> String {
        self.refresh_keys.sign(session)
    }

    /// Returns the session of a refresh token, which may have ended.
    ///
    /// # Errors
    /// If none of the issuer's keys signed the token.
    pub fn verify_refresh_token(&self, token: &str) -> Result<SessionId, AuthError> {
        self.refresh_keys.verify(token).ok_or(AuthError::BadSignature)
    }

    fn issue(
        &self,
        login: &CitizenLogin,
        lifetime: Duration,
        bound_to: Option<Binding>,
        session: Option<SessionId>,
    ) -> Result<(String, Duration), IssuerError> {
        let claims = TokenClaims {
            author: login.author,
            facility: None,
            institution: None,
            person: Some(login.person),
            verified: login.verified,
            lifetime,
            bound_to,
        };
        let extra = vec![
            (VOUCHED_BY_CLAIM, login.vouched_by.map(|code| code.to_string())),
            (SessionOrigin::CLAIM, login.origin.to_claim()),
            (SESSION_CLAIM, session.map(|id| id.to_string())),
        ];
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
