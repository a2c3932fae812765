//! Citizen sign-in, through Llave MX or at a counter. Both yield a token from the built-in issuer.

use crate::Binding;
use crate::caller::{NAMED_ELSEWHERE, principal};
use crate::http_client::Web;
use crate::limits::SIGN_INS_MAX;
use crate::oidc::llave_mx::{Account, LlaveMx, NotSignedIn};
use crate::tls::files::secret_text;
use crate::tokens::issuer::{Issuer, IssuerError, Login};
use i18n::{Texts, t};
use ledger::model::{Author, PersonId, Role};
use serde::Deserialize;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;

/// The lifetime of a token issued at a counter or kiosk. It is short because people forget to sign
/// out.
const AT_COUNTER: Duration = Duration::from_secs(10 * 60);

/// The number of bits of a person id that form the citizen's principal number.
const AUTHOR_BITS: u32 = 52;

/// `[citizens]` of the `callers` file.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Settings {
    /// The key file of the built-in issuer, with which this node signs.
    keys: PathBuf,
    /// The lifetime of a citizen's session, in hours.
    #[serde(default = "hours")]
    hours: u64,
    /// A PEM file with the CAs to trust for Llave MX; by default, the system's.
    authorities: Option<PathBuf>,
    /// The file with the Llave MX settings and credentials.
    llave_mx: Option<PathBuf>,
}

const fn hours() -> u64 {
    12
}

/// Signs citizens in.
#[derive(Debug)]
pub struct Citizens {
    issuer: Issuer,
    lasts: Duration,
    llave_mx: Option<Arc<(LlaveMx, Web)>>,
    /// Limits concurrent requests to Llave MX.
    asking: Semaphore,
}

impl Citizens {
    pub(crate) fn open(settings: Settings) -> Result<Self, Texts<String>> {
        let issuer = Issuer::parse(&secret_text(&settings.keys).map_err(|error| error.texts())?);
        let issuer = issuer.map_err(|error| error.texts())?.for_citizens();
        if !(1..=24).contains(&settings.hours) {
            return Err(t!("auth-hours-must-1-24").into());
        }
        let llave_mx = settings.llave_mx.map(|file| {
            // The rest of the parser's message could contain a password.
            let wrong = |error: toml::de::Error| {
                let known = ["missing field", "unknown field"];
                let said = error.message().split(", expected").next().unwrap_or_default();
                let said =
                    if known.iter().any(|known| said.starts_with(known)) { said } else { "" };
                t!("auth-not-say-how", file = file.display(), said)
            };
            let llave_mx: LlaveMx =
                toml::from_str(&secret_text(&file).map_err(|error| error.texts())?)
                    .map_err(wrong)?;
            let web = Web::new(settings.authorities.as_deref(), &llave_mx.token)?;
            web.agent(&llave_mx.person)?;
            Ok::<_, Texts<String>>(Arc::new((llave_mx, web)))
        });
        let lasts = Duration::from_secs(settings.hours * 60 * 60);
        let asking = Semaphore::new(SIGN_INS_MAX);
        Ok(Self { issuer, lasts, llave_mx: llave_mx.transpose()?, asking })
    }

    /// The issuer that signs citizens' tokens.
    pub(crate) const fn issuer(&self) -> &Issuer {
        &self.issuer
    }

    /// Returns the Llave MX sign-in URL, which redirects back to the app with a code and this
    /// `state`. `None` if Llave MX is not configured.
    #[must_use]
    pub fn page(&self, state: &str) -> Option<String> {
        self.llave_mx.as_ref().map(|both| both.0.page(state))
    }

    /// Exchanges an authorization code for its Llave MX account.
    ///
    /// # Errors
    /// The reason why sign-in failed.
    pub async fn account(&self, code: String) -> Result<Account, NotSignedIn> {
        let llave_mx = self.llave_mx.clone().ok_or(NotSignedIn::NotOffered)?;
        let _turn = self.asking.try_acquire().map_err(|_| NotSignedIn::Silent)?;
        let asked = tokio::task::spawn_blocking(move || {
            let (llave_mx, web) = &*llave_mx;
            let agent = web.agent(&llave_mx.token).map_err(|_| NotSignedIn::Silent)?;
            llave_mx.sign_in(agent, &code)
        });
        asked.await.map_err(|_| NotSignedIn::Silent)?
    }

    /// Issues a token for a person who signed in online, and returns it with its lifetime. An
    /// unverified account gets a separate author, because its CURP may belong to another person.
    ///
    /// # Errors
    /// If the issuer fails.
    pub fn token(
        &self,
        person: PersonId,
        account: &Account,
        bound_to: Option<Binding>,
    ) -> Result<(String, Duration), IssuerError> {
        let own = principal(&account.number, &person.0.to_string()) - NAMED_ELSEWHERE;
        self.issue(person, Some(own).filter(|_| !account.verified), bound_to, self.lasts)
    }

    /// Issues a token for a person whose credential was checked by staff at a counter or kiosk.
    ///
    /// # Errors
    /// If the issuer fails.
    pub fn token_at_counter(
        &self,
        person: PersonId,
        bound_to: Option<Binding>,
    ) -> Result<(String, Duration), IssuerError> {
        self.issue(person, None, bound_to, AT_COUNTER)
    }

    fn issue(
        &self,
        person: PersonId,
        unverified: Option<u64>,
        bound_to: Option<Binding>,
        lasts: Duration,
    ) -> Result<(String, Duration), IssuerError> {
        let (facility, institution) = (None, None);
        let apart = unverified.map(|principal| Author { principal, role: Role::Citizen });
        let (author, person) = (apart.unwrap_or(Self::author(person)), Some(person));
        let verified = apart.is_none();
        let login = Login { author, facility, institution, person, verified, lasts, bound_to };
        Ok((self.issuer.issue(&login)?, lasts))
    }

    /// Returns a citizen's author in the log, formed from the leading bits of their random person
    /// id.
    #[must_use]
    pub const fn author(person: PersonId) -> Author {
        let principal = (person.0.get() >> (u128::BITS - AUTHOR_BITS)) as u64;
        Author { principal, role: Role::Citizen }
    }
}
