//! The OpenID Connect client: browser sign-in with PKCE (RFC 7636), the device flow (RFC 8628) and
//! token refresh.

use crate::http_client::HttpClient;
use crate::limits::{DEVICE_CODE_TIMEOUT, POLL_INTERVAL, PROVIDER_ERROR_CHARACTERS_MAX};
use crate::{Pkce, Secret};
use i18n::{Texts, t};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::thread;
use std::time::{Duration, Instant};

/// A client of an institution's OpenID Connect provider. Its methods block, so a server must call
/// them on a blocking thread.
#[derive(Debug)]
pub struct Provider {
    web: HttpClient,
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

/// A device authorization response: the code that the user confirms in a browser on any machine.
#[derive(Debug, Deserialize)]
pub struct DeviceAuthorization {
    device_code: Secret,
    user_code: String,
    verification_uri: String,
    /// The verification URL with the code included, if the provider offers one.
    verification_uri_complete: Option<String>,
    expires_in: u64,
    interval: Option<u64>,
}

/// The tokens that a provider issues after sign-in.
#[derive(Debug, Deserialize)]
pub struct Tokens {
    /// The access token, presented to the cluster.
    #[serde(rename = "access_token")]
    pub access: Secret,
    /// The refresh token, exchanged for a new access token.
    #[serde(rename = "refresh_token")]
    pub refresh: Option<Secret>,
}

/// The reason why sign-in failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.texts().en)]
pub enum SignInError {
    /// The provider is unreachable or sent an unexpected response.
    Unavailable(Texts<String>),
    /// The provider does not support the device flow.
    NoDeviceFlow {
        /// The provider's issuer URL.
        issuer: String,
    },
    /// The provider has no `authorization_endpoint`.
    NoSignInPage {
        /// The provider's issuer URL.
        issuer: String,
    },
    /// The provider rejected the request.
    Rejected {
        /// The provider's issuer URL.
        issuer: String,
        /// The provider's error code and description.
        error: String,
    },
    /// The user did not confirm the code in time.
    Expired,
}

impl SignInError {
    /// Builds a rejection from a provider's `error` and `error_description` (RFC 6749), joined into
    /// one line of bounded length.
    #[must_use]
    pub fn rejected(issuer: &str, error: &str, description: &str) -> Self {
        let separator = if description.is_empty() { "" } else { ": " };
        let text = format!("{error}{separator}{description}");
        let line = strip_control_chars(&text.split_whitespace().collect::<Vec<_>>().join(" "));
        let error = line.chars().take(PROVIDER_ERROR_CHARACTERS_MAX).collect();
        Self::Rejected { issuer: issuer.to_owned(), error }
    }

    /// Returns the message in Spanish and English.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Unavailable(detail) => t!("auth-provider-unreachable", detail),
            Self::NoDeviceFlow { issuer } => t!("auth-device-code-unsupported", issuer),
            Self::NoSignInPage { issuer } => t!("auth-no-sign-in-page", issuer),
            Self::Rejected { issuer, error } => t!("auth-issuer-responded-error", issuer, error),
            Self::Expired => t!("auth-device-code-expired").into(),
        }
    }
}

#[derive(Deserialize)]
#[serde(untagged)]
enum ProviderResponse<T> {
    Refused { error: String, error_description: Option<String> },
    Given(T),
}

impl Provider {
    /// Discovers the endpoints of an issuer, for use with the client id `client`.
    ///
    /// # Errors
    /// If the provider does not respond, or reports a different issuer name.
    pub fn discover(issuer: &str, client: &str) -> Result<Self, SignInError> {
        let fetch = || {
            let web = HttpClient::new(None, issuer)?;
            let endpoints = web.discover(issuer)?;
            Ok(Self { web, endpoints, issuer: issuer.to_owned(), client: client.to_owned() })
        };
        fetch().map_err(SignInError::Unavailable)
    }

    /// Starts the device flow, in which the user confirms a code in a browser. Some providers need
    /// the target service (`resource`) in addition to the scope. PKCE is always sent: Keycloak can
    /// require it, and other providers must ignore it.
    ///
    /// # Errors
    /// If the provider rejects the request or does not support the device flow.
    pub fn start_device_flow(
        &self,
        scope: &str,
        resource: Option<&str>,
        pkce: &Pkce,
    ) -> Result<DeviceAuthorization, SignInError> {
        let address = self.endpoints.device_authorization_endpoint.as_deref();
        let unsupported = || SignInError::NoDeviceFlow { issuer: self.issuer.clone() };
        let address = address.ok_or_else(unsupported)?;
        let mut form = vec![("scope", scope)];
        form.extend(pkce.challenge());
        form.extend(resource.map(|resource| ("resource", resource)));
        self.unwrap_response(self.post_form(address, form)?)
    }

    /// Polls the provider until the user confirms the device code, and returns the tokens.
    ///
    /// # Errors
    /// If the request is rejected or not confirmed in time.
    pub fn await_tokens(
        &self,
        authorization: &DeviceAuthorization,
        pkce: &Pkce,
    ) -> Result<Tokens, SignInError> {
        let deadline =
            Instant::now() + Duration::from_secs(authorization.expires_in).min(DEVICE_CODE_TIMEOUT);
        let mut interval = authorization
            .interval
            .map_or(POLL_INTERVAL, Duration::from_secs)
            .clamp(Duration::from_secs(1), DEVICE_CODE_TIMEOUT);
        let kind = "urn:ietf:params:oauth:grant-type:device_code";
        let mut failure = SignInError::Expired;
        while Instant::now() + interval < deadline {
            thread::sleep(interval);
            let code = ("device_code", authorization.device_code.reveal());
            let form = vec![("grant_type", kind), code, ("code_verifier", pkce.verifier())];
            failure = SignInError::Expired;
            match self.post_form(&self.endpoints.token_endpoint, form) {
                Ok(ProviderResponse::Refused { error, .. }) if error == "authorization_pending" => {
                }
                Ok(ProviderResponse::Refused { error, .. }) if error == "slow_down" => {
                    interval += POLL_INTERVAL
                }
                Ok(ProviderResponse::Refused { error, .. }) if error == "expired_token" => break,
                Ok(response) => return self.unwrap_response(response),
                // Back off and retry if the provider is temporarily unavailable.
                Err(error) => (failure, interval) = (error, interval * 2),
            }
        }
        Err(failure)
    }

    /// Returns the URL of the provider's sign-in page.
    ///
    /// # Errors
    /// If the provider has no sign-in page.
    pub fn sign_in_url(&self) -> Result<&str, SignInError> {
        let page = self.endpoints.authorization_endpoint.as_deref();
        page.ok_or_else(|| SignInError::NoSignInPage { issuer: self.issuer.clone() })
    }

    /// Exchanges the authorization code that a browser brought to `redirect` for tokens.
    ///
    /// # Errors
    /// If the provider rejects it or does not respond.
    pub fn redeem_code(
        &self,
        [code, verifier, redirect]: [&str; 3],
        resource: Option<&str>,
    ) -> Result<Tokens, SignInError> {
        let mut form = vec![("grant_type", "authorization_code"), ("code", code)];
        form.extend([("code_verifier", verifier), ("redirect_uri", redirect)]);
        form.extend(resource.map(|resource| ("resource", resource)));
        self.unwrap_response(self.post_form(&self.endpoints.token_endpoint, form)?)
    }

    /// Exchanges a refresh token for new tokens.
    ///
    /// # Errors
    /// If the provider does not respond, or rejects the token so that the user must sign in again.
    pub fn refresh_tokens(&self, refresh: &str) -> Result<Tokens, SignInError> {
        let form = vec![("grant_type", "refresh_token"), ("refresh_token", refresh)];
        self.unwrap_response(self.post_form(&self.endpoints.token_endpoint, form)?)
    }

    /// Revokes a refresh token, if the provider supports that (RFC 7009).
    ///
    /// # Errors
    /// If the provider does not respond.
    pub fn revoke(&self, refresh: &str) -> Result<(), SignInError> {
        let Some(address) = &self.endpoints.revocation_endpoint else { return Ok(()) };
        let form = [("token", refresh), ("client_id", &self.client)];
        self.web.post(address, &form).map(drop).map_err(SignInError::Unavailable)
    }

    fn post_form<'a, T: DeserializeOwned>(
        &'a self,
        address: &str,
        mut form: Vec<(&'a str, &'a str)>,
    ) -> Result<ProviderResponse<T>, SignInError> {
        form.push(("client_id", &self.client));
        let text = self.web.post(address, &form).map_err(SignInError::Unavailable)?;
        // Discard the parser's error message, because it could contain a token.
        let unexpected = |_| SignInError::Unavailable(t!("auth-unexpected-response", address));
        serde_json::from_str(text.reveal()).map_err(unexpected)
    }

    fn unwrap_response<T>(&self, response: ProviderResponse<T>) -> Result<T, SignInError> {
        match response {
            ProviderResponse::Given(response) => Ok(response),
            ProviderResponse::Refused { error, error_description } => {
                let description = error_description.unwrap_or_default();
                Err(SignInError::rejected(&self.issuer, &error, &description))
            }
        }
    }
}

impl DeviceAuthorization {
    /// Returns the URL that the user must open.
    #[must_use]
    pub fn verification_url(&self) -> String {
        strip_control_chars(
            self.verification_uri_complete.as_ref().unwrap_or(&self.verification_uri),
        )
    }

    /// Returns the code that the user must enter.
    #[must_use]
    pub fn code(&self) -> String {
        strip_control_chars(&self.user_code)
    }
}

/// Removes control characters from untrusted text, so that it is safe to print.
fn strip_control_chars(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_control()).collect()
}
