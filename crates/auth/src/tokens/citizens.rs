//! How citizens sign in: by Llave MX, or at a counter. Either way they get a token of cupo's own.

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

/// How long a token from a counter or kiosk holds: whoever leaves forgets to sign out.
const AT_COUNTER: Duration = Duration::from_secs(10 * 60);

/// Bits of a citizen's number in the log, out of those that people's numbers have.
const AUTHOR_BITS: u32 = 52;

/// `[citizens]` of the `callers` file.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Settings {
    /// The key file of cupo's own issuer: this node signs with it.
    keys: PathBuf,
    /// How long a citizen stays signed in.
    #[serde(default = "hours")]
    hours: u64,
    /// Whom to trust for Llave MX's addresses (a PEM file); the system's authorities unless said.
    authorities: Option<PathBuf>,
    /// The file that says how to ask Llave MX, with its passwords.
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
    /// Questions to Llave MX that may be open at once.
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
            // The rest of the complaint could repeat a password.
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

    /// Where a citizen's browser signs in with Llave MX, and comes back to the app with a code and
    /// this `state`. `None` where that is not offered.
    #[must_use]
    pub fn page(&self, state: &str) -> Option<String> {
        self.llave_mx.as_ref().map(|both| both.0.page(state))
    }

    /// Whose code this is, by Llave MX.
    ///
    /// # Errors
    /// Why nobody signed in.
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

    /// A token for a person who signed in themself, and how long it holds. An account that nobody
    /// has verified is an author of its own: its CURP may be somebody else's.
    ///
    /// # Errors
    /// The issuer's.
    pub fn token(
        &self,
        person: PersonId,
        account: &Account,
        bound_to: Option<Binding>,
    ) -> Result<(String, Duration), IssuerError> {
        let own = principal(&account.number, &person.0.to_string()) - NAMED_ELSEWHERE;
        self.issue(person, Some(own).filter(|_| !account.verified), bound_to, self.lasts)
    }

    /// The same for somebody at a counter or kiosk, whose credential its staff have looked at.
    ///
    /// # Errors
    /// The issuer's.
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

    /// As whom the log names a citizen: by the first bits of their random number.
    #[must_use]
    pub const fn author(person: PersonId) -> Author {
        let principal = (person.0.get() >> (u128::BITS - AUTHOR_BITS)) as u64;
        Author { principal, role: Role::Citizen }
    }
}
