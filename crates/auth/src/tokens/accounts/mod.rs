//! Staff accounts: invitation links, passwords, authenticator codes, and the accounts' tokens.
//!
//! Start at [`StaffAccounts`]. It stores nothing: the ledger holds each account's encrypted
//! [`Credentials`], and decides whether a link or a code is still usable.

mod authenticator_key;
mod keys;
mod password;
#[cfg(test)]
mod tests;

pub use authenticator_key::AuthenticatorKey;
pub use keys::InvitationSecret;
pub use password::{Password, PasswordHash};

use crate::caller::{EXTERNAL_PRINCIPAL_MIN, derive_principal};
use crate::limits::{
    CONCURRENT_HASHES_MAX, PASSWORD_ITERATIONS, PASSWORD_ITERATIONS_DEFAULT, PENDING_HASHES_MAX,
};
use crate::tls::files::read_secret_text;
use crate::tokens::issuer::{BuiltInIssuer, IssuerError, TokenClaims, random_bytes};
use i18n::{Texts, t};
use keys::AccountKeys;
use ledger::limits::DISPLAY_NAME_BYTES_MAX;
use ledger::model::{AccountId, Author, Clues, Encrypted, InstitutionCode, Revision, Text};
use serde::Deserialize;
use std::num::NonZeroU32;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;

/// The lowest principal number (numeric caller ID) of a staff account. Manually assigned numbers
/// are far below it.
pub(crate) const ACCOUNT_PRINCIPAL_MIN: u64 = EXTERNAL_PRINCIPAL_MIN / 2;

/// The path of the web page that accepts an invitation.
pub const INVITATION_PATH: &str = "/web/invitation";

/// The `[accounts]` section of the `callers` file.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Settings {
    /// The key file that signs the accounts' tokens and encrypts their secrets.
    keys: PathBuf,
    /// The lifetime of a session, in hours.
    #[serde(default = "default_session_hours")]
    hours: u64,
    /// The web UI's address in invitation links.
    url: Option<String>,
    /// The number of PBKDF2 iterations for passwords.
    password_iterations: Option<u32>,
}

const fn default_session_hours() -> u64 {
    12
}

/// The secrets against which a sign-in is checked: the password hash and the authenticator key.
#[derive(Clone, Debug)]
pub struct Credentials {
    /// The TOTP key that the server shares with the holder's authenticator app.
    pub authenticator: AuthenticatorKey,
    /// The hash of the password.
    pub password: PasswordHash,
}

/// The reason why a password could not be hashed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HashError {
    /// Too many sign-ins are waiting.
    Overloaded,
    /// The random number generator failed, or the node is stopping.
    Unavailable,
}

/// The keys and settings of staff accounts.
#[derive(Debug)]
pub struct StaffAccounts {
    issuer: BuiltInIssuer,
    keys: AccountKeys,
    lifetime: Duration,
    url: String,
    iterations: NonZeroU32,
    pending_hashes: Semaphore,
    running_hashes: Arc<Semaphore>,
}

impl StaffAccounts {
    pub(crate) fn open(settings: Settings) -> Result<Self, Texts<String>> {
        let text = read_secret_text(&settings.keys).map_err(|error| error.texts())?;
        let issuer = BuiltInIssuer::parse(&text).map_err(|error| error.texts())?.for_accounts();
        if !(1..=24).contains(&settings.hours) {
            return Err(t!("auth-session-hours-out-of-range").into());
        }
        let iterations = settings.password_iterations.unwrap_or(PASSWORD_ITERATIONS_DEFAULT);
        let (min, max) = PASSWORD_ITERATIONS.into_inner();
        let iterations = NonZeroU32::new(iterations)
            .filter(|count| PASSWORD_ITERATIONS.contains(&count.get()))
            .ok_or_else(|| t!("account-iterations-out-of-range", min, max))?;
        let url = settings.url.as_deref().map(parse_origin).transpose()?.unwrap_or_default();
        Ok(Self {
            keys: AccountKeys::derive(&issuer),
            issuer,
            lifetime: Duration::from_secs(settings.hours * 60 * 60),
            url,
            iterations,
            pending_hashes: Semaphore::new(PENDING_HASHES_MAX),
            running_hashes: Arc::new(Semaphore::new(CONCURRENT_HASHES_MAX)),
        })
    }

    /// The issuer that signs the accounts' tokens.
    pub(crate) const fn issuer(&self) -> &BuiltInIssuer {
        &self.issuer
    }

    /// Derives a new account's ID from its username and the ID of the request that creates it. A
    /// counter is not used, because it could repeat an ID after the cluster is restored from a
    /// backup.
    #[must_use]
    pub fn new_account_id(request: u128, username: &str) -> AccountId {
        let hash = derive_principal(&request.to_string(), username);
        AccountId(ACCOUNT_PRINCIPAL_MIN + hash % ACCOUNT_PRINCIPAL_MIN)
    }

    /// Returns the link of an invitation: a URL, or only its path if no `url` is configured. The
    /// link's secret is recomputed from a key whenever it is needed, so it is never stored.
    #[must_use]
    pub fn invitation_link(&self, account: AccountId, invitation: Revision) -> String {
        let secret = self.keys.sign_invitation(account, invitation);
        format!("{}{INVITATION_PATH}?secret={}", self.url, secret.to_text())
    }

    /// Returns whether `secret`, taken from an invitation link, is valid for the invitation that
    /// was issued at revision `invitation`.
    #[must_use]
    pub fn verify_invitation(&self, secret: &InvitationSecret, invitation: Revision) -> bool {
        self.keys.verify_invitation(secret, invitation)
    }

    /// Encrypts an account's credentials with the newest key.
    ///
    /// # Errors
    /// If the random number generator fails.
    pub fn encrypt(&self, id: AccountId, plain: &Credentials) -> Result<Encrypted, IssuerError> {
        self.keys.encrypt(id, plain)
    }

    /// Decrypts an account's credentials; `None` if this node lacks the key that encrypted them.
    #[must_use]
    pub fn decrypt(&self, id: AccountId, secrets: &Encrypted) -> Option<Credentials> {
        self.keys.decrypt(id, secrets)
    }

    /// Whether stored credentials use an older key, or a hashing cost other than the current one.
    #[must_use]
    pub fn needs_upgrade(&self, secrets: &Encrypted, plain: &Credentials) -> bool {
        secrets.key_version() != self.keys.newest_version()
            || plain.password.iterations != self.iterations
    }

    /// Hashes a password with a new salt.
    ///
    /// # Errors
    /// If too many sign-ins are waiting.
    pub async fn hash(&self, password: Password) -> Result<PasswordHash, HashError> {
        let salt = random_bytes().map_err(|_| HashError::Unavailable)?;
        let iterations = self.iterations;
        self.run_blocking(move || PasswordHash::derive(&password, salt, iterations)).await
    }

    /// Checks a password against its stored hash. If there is no stored hash, does the same amount
    /// of work and returns `false`, so that the response time does not reveal which accounts exist.
    ///
    /// # Errors
    /// If too many sign-ins are waiting.
    pub async fn verify(
        &self,
        password: Password,
        hash: Option<PasswordHash>,
    ) -> Result<bool, HashError> {
        let hash = hash.unwrap_or_else(|| PasswordHash::unmatchable(self.iterations));
        self.run_blocking(move || hash.matches(&password)).await
    }

    async fn run_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, HashError> {
        let _pending = self.pending_hashes.try_acquire().map_err(|_| HashError::Overloaded)?;
        let running = self.running_hashes.clone().acquire_owned().await;
        // Move the semaphore permit into the hashing thread, because that thread keeps running even
        // if the caller disconnects.
        let task = tokio::task::spawn_blocking(move || {
            let _running = running;
            work()
        });
        task.await.map_err(|_| HashError::Unavailable)
    }

    /// Issues an access token that lasts for one session (a work shift), and returns it with its
    /// lifetime.
    ///
    /// # Errors
    /// If the issuer fails.
    pub fn issue_token(
        &self,
        author: Author,
        (facility, institution): (Clues, InstitutionCode),
        name: Option<&Text<DISPLAY_NAME_BYTES_MAX>>,
    ) -> Result<(String, Duration), IssuerError> {
        let claims = TokenClaims {
            author,
            facility: Some(facility),
            institution: Some(institution),
            person: None,
            verified: true,
            lifetime: self.lifetime,
            bound_to: None,
        };
        Ok((self.issuer.issue_with_name(&claims, name)?, self.lifetime))
    }
}

/// Validates the `url` setting, and returns it without a trailing slash.
fn parse_origin(url: &str) -> Result<String, Texts<String>> {
    let origin = url.trim_end_matches('/');
    let host = origin.strip_prefix("https://").filter(|host| !host.contains('@'));
    match host.map(str::parse::<http::uri::Authority>) {
        Some(Ok(_)) => Ok(origin.to_owned()),
        _ => Err(t!("account-url-must-be-origin").into()),
    }
}
