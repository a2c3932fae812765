//! Signing in once, in a browser (RFC 7636) or on a machine without one (RFC 8628), and staying
//! signed in.

use crate::http_client::Web;
use crate::limits::{CODE_PATIENCE, POLL_PAUSE, PROVIDER_ERROR_CHARACTERS_MAX};
use crate::{Pkce, Secret};
use i18n::{Texts, t};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::thread;
use std::time::{Duration, Instant};

/// An institution's OpenID Connect provider, asked by a program that it knows by name. It keeps
/// whoever calls it waiting: a server asks it on a thread that may block.
#[derive(Debug)]
pub struct Provider {
    web: Web,
    endpoints: Endpoints,
    issuer: String,
    client: String,
}

#[derive(Debug, Deserialize)]
struct Endpoints {
    token_endpoint: String,
    authorization_endpoint: Option<String>,
    device_authorization_endpoint: Option<String>,
    revocation_endpoint: Option<String>,
}

/// What a person is asked to do in a browser, on any machine.
#[derive(Debug, Deserialize)]
pub struct Invitation {
    device_code: Secret,
    user_code: String,
    verification_uri: String,
    /// The same with the code in it, where the provider offers that.
    verification_uri_complete: Option<String>,
    expires_in: u64,
    interval: Option<u64>,
}

/// What a provider gives to somebody who signed in.
#[derive(Debug, Deserialize)]
pub struct Tokens {
    /// What proves to a cluster who they are.
    #[serde(rename = "access_token")]
    pub access: Secret,
    /// What the provider gives another one for.
    #[serde(rename = "refresh_token")]
    pub refresh: Option<Secret>,
}

/// Why nobody is signed in.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.texts().en)]
pub enum SignInError {
    /// The provider cannot be asked, or answers something else.
    Unanswered(Texts<String>),
    /// The provider offers no sign-in from another machine.
    NoCodes {
        /// The provider.
        issuer: String,
    },
    /// The provider has no `authorization_endpoint`.
    NoPage {
        /// The provider.
        issuer: String,
    },
    /// The provider refused.
    Refused {
        /// The provider.
        issuer: String,
        /// Its word for it, and what it adds.
        error: String,
    },
    /// Nobody confirmed in time.
    Expired,
}

impl SignInError {
    /// A provider's `error` and `error_description` (RFC 6749), as one line of bounded length.
    #[must_use]
    pub fn refused(issuer: &str, error: &str, description: &str) -> Self {
        let separator = if description.is_empty() { "" } else { ": " };
        let text = format!("{error}{separator}{description}");
        let line = printable(&text.split_whitespace().collect::<Vec<_>>().join(" "));
        let error = line.chars().take(PROVIDER_ERROR_CHARACTERS_MAX).collect();
        Self::Refused { issuer: issuer.to_owned(), error }
    }

    /// In Spanish and in English.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Unanswered(detail) => t!("auth-provider-unreachable", detail),
            Self::NoCodes { issuer } => t!("auth-offers-no-sign-code", issuer),
            Self::NoPage { issuer } => t!("auth-offers-no-sign-page", issuer),
            Self::Refused { issuer, error } => t!("auth-issuer-says-error", issuer, error),
            Self::Expired => t!("auth-code-not-confirmed-time").into(),
        }
    }
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Answer<T> {
    Refused { error: String, error_description: Option<String> },
    Given(T),
}

impl Provider {
    /// Finds out where the provider of this name is asked, by a program that it knows as `client`.
    ///
    /// # Errors
    /// It does not answer, or calls itself otherwise.
    pub fn find(issuer: &str, client: &str) -> Result<Self, SignInError> {
        let found = || {
            let web = Web::new(None, issuer)?;
            let endpoints = web.discover(issuer)?;
            Ok(Self { web, endpoints, issuer: issuer.to_owned(), client: client.to_owned() })
        };
        found().map_err(SignInError::Unanswered)
    }

    /// Begins to sign somebody in: they confirm a code in a browser. The scope is the provider's
    /// word for what is asked for; some also want to be told for which service (`resource`).
    /// PKCE is always sent: Keycloak can require it, and other providers must ignore it.
    ///
    /// # Errors
    /// The provider refuses, or does not do that.
    pub fn invite(
        &self,
        scope: &str,
        resource: Option<&str>,
        pkce: &Pkce,
    ) -> Result<Invitation, SignInError> {
        let address = self.endpoints.device_authorization_endpoint.as_deref();
        let none = || SignInError::NoCodes { issuer: self.issuer.clone() };
        let address = address.ok_or_else(none)?;
        let mut form = vec![("scope", scope)];
        form.extend(pkce.challenge());
        form.extend(resource.map(|resource| ("resource", resource)));
        self.given(self.ask(address, form)?)
    }

    /// Waits until the code is confirmed, and gets the tokens.
    ///
    /// # Errors
    /// It was refused, or not confirmed in time.
    pub fn await_tokens(
        &self,
        invitation: &Invitation,
        pkce: &Pkce,
    ) -> Result<Tokens, SignInError> {
        let until = Instant::now() + Duration::from_secs(invitation.expires_in).min(CODE_PATIENCE);
        let pause = invitation.interval.map_or(POLL_PAUSE, Duration::from_secs);
        let mut pause = pause.clamp(Duration::from_secs(1), CODE_PATIENCE);
        let kind = "urn:ietf:params:oauth:grant-type:device_code";
        let mut failure = SignInError::Expired;
        while Instant::now() + pause < until {
            thread::sleep(pause);
            let code = ("device_code", invitation.device_code.reveal());
            let form = vec![("grant_type", kind), code, ("code_verifier", pkce.verifier())];
            failure = SignInError::Expired;
            match self.ask(&self.endpoints.token_endpoint, form) {
                Ok(Answer::Refused { error, .. }) if error == "authorization_pending" => {}
                Ok(Answer::Refused { error, .. }) if error == "slow_down" => pause += POLL_PAUSE,
                Ok(Answer::Refused { error, .. }) if error == "expired_token" => break,
                Ok(answer) => return self.given(answer),
                // A provider that is away for a moment is asked again, later.
                Err(error) => (failure, pause) = (error, pause * 2),
            }
        }
        Err(failure)
    }

    /// Where a browser signs in.
    ///
    /// # Errors
    /// The provider offers no such page.
    pub fn page(&self) -> Result<&str, SignInError> {
        let page = self.endpoints.authorization_endpoint.as_deref();
        page.ok_or_else(|| SignInError::NoPage { issuer: self.issuer.clone() })
    }

    /// The tokens for the code with which a browser came back to `redirect`.
    ///
    /// # Errors
    /// The provider refuses, or does not answer.
    pub fn redeem(
        &self,
        [code, verifier, redirect]: [&str; 3],
        resource: Option<&str>,
    ) -> Result<Tokens, SignInError> {
        let mut form = vec![("grant_type", "authorization_code"), ("code", code)];
        form.extend([("code_verifier", verifier), ("redirect_uri", redirect)]);
        form.extend(resource.map(|resource| ("resource", resource)));
        self.given(self.ask(&self.endpoints.token_endpoint, form)?)
    }

    /// New tokens for somebody who signed in before.
    ///
    /// # Errors
    /// The provider refuses, and they sign in again; or it does not answer.
    pub fn renew(&self, refresh: &str) -> Result<Tokens, SignInError> {
        let form = vec![("grant_type", "refresh_token"), ("refresh_token", refresh)];
        self.given(self.ask(&self.endpoints.token_endpoint, form)?)
    }

    /// Has the provider forget what it gives new tokens for, where it offers that (RFC 7009).
    ///
    /// # Errors
    /// It does not answer.
    pub fn forget(&self, refresh: &str) -> Result<(), SignInError> {
        let Some(address) = &self.endpoints.revocation_endpoint else { return Ok(()) };
        let form = [("token", refresh), ("client_id", &self.client)];
        self.web.post(address, &form).map(drop).map_err(SignInError::Unanswered)
    }

    fn ask<'a, T: DeserializeOwned>(
        &'a self,
        address: &str,
        mut form: Vec<(&'a str, &'a str)>,
    ) -> Result<Answer<T>, SignInError> {
        form.push(("client_id", &self.client));
        let text = self.web.post(address, &form).map_err(SignInError::Unanswered)?;
        // The parser's complaint could repeat a token.
        let strange = |_| SignInError::Unanswered(t!("auth-no-answer", address));
        serde_json::from_str(text.reveal()).map_err(strange)
    }

    fn given<T>(&self, answer: Answer<T>) -> Result<T, SignInError> {
        match answer {
            Answer::Given(answer) => Ok(answer),
            Answer::Refused { error, error_description } => {
                let description = error_description.unwrap_or_default();
                Err(SignInError::refused(&self.issuer, &error, &description))
            }
        }
    }
}

impl Invitation {
    /// Where they go.
    #[must_use]
    pub fn address(&self) -> String {
        printable(self.verification_uri_complete.as_ref().unwrap_or(&self.verification_uri))
    }

    /// What they type there.
    #[must_use]
    pub fn code(&self) -> String {
        printable(&self.user_code)
    }
}

/// What somebody else wrote, without what would move a terminal about.
fn printable(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_control()).collect()
}
