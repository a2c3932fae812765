//! An HTTP client for identity providers, with size limits, timeouts and mandatory TLS except on
//! localhost.

use crate::Secret;
use crate::limits::{RESPONSE_BYTES_MAX, RESPONSE_TIMEOUT};
use crate::tls::crypto_provider;
use i18n::{Texts, t};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::net::IpAddr;
use std::path::Path;
use ureq::http::Uri;
use ureq::tls::{Certificate, PemItem, RootCerts, TlsConfig, parse_pem};
use ureq::{Agent, Body};

/// An HTTP client for one token issuer (identity provider). Its error messages never include
/// request data.
#[derive(Debug)]
pub struct HttpClient {
    agent: Agent,
    /// Whether the issuer is on localhost, where plaintext is safe.
    is_loopback: bool,
}

#[derive(Deserialize)]
struct Discovery<T> {
    issuer: String,
    #[serde(flatten)]
    offered: T,
}

impl HttpClient {
    /// Creates a client for `address` and for the URLs that its responses refer to. It trusts the
    /// CAs in the PEM file `authorities`, or the system's CAs if that is `None`.
    ///
    /// # Errors
    /// If the URL or the CA file is invalid.
    pub fn new(authorities: Option<&Path>, address: &str) -> Result<Self, Texts<String>> {
        Self::with_pool(authorities, address, None)
    }

    /// As [`Self::new`], but keeps up to `idle_connections` open for concurrent requests.
    ///
    /// # Errors
    /// If the URL or the CA file is invalid.
    pub fn with_pool(
        authorities: Option<&Path>,
        address: &str,
        idle_connections: Option<usize>,
    ) -> Result<Self, Texts<String>> {
        let is_loopback = is_loopback(address);
        check_secure_url(address, is_loopback)?;
        let roots =
            if address.starts_with("https:") { trusted_roots(authorities)? } else { Vec::new() };
        let tls = TlsConfig::builder()
            .root_certs(RootCerts::from(roots))
            .unversioned_rustls_crypto_provider(crypto_provider())
            .build();
        let mut config = Agent::config_builder()
            .tls_config(tls)
            .timeout_global(Some(RESPONSE_TIMEOUT))
            .max_redirects(0)
            .http_status_as_error(false);
        if let Some(count) = idle_connections {
            config = config.max_idle_connections(count).max_idle_connections_per_host(count);
        }
        if is_loopback {
            config = config.proxy(None);
        }
        Ok(Self { agent: config.build().new_agent(), is_loopback })
    }

    /// Returns the HTTP agent after checking that the URL is secure.
    ///
    /// # Errors
    /// If the URL is not HTTPS, unless both it and the issuer are on localhost.
    pub fn agent(&self, address: &str) -> Result<&Agent, Texts<String>> {
        check_secure_url(address, self.is_loopback).map(|()| &self.agent)
    }

    /// Fetches an issuer's OpenID Connect discovery document.
    ///
    /// # Errors
    /// If there is no valid document, or it names a different issuer.
    pub fn discover<T: DeserializeOwned>(&self, issuer: &str) -> Result<T, Texts<String>> {
        let path = "/.well-known/openid-configuration";
        let text = self.get(&format!("{}{path}", issuer.trim_end_matches('/')))?;
        let invalid =
            |error: serde_json::Error| t!("auth-invalid-discovery-document", issuer, error);
        let Discovery { issuer: name, offered } = serde_json::from_str(&text).map_err(invalid)?;
        if name == issuer {
            Ok(offered)
        } else {
            Err(t!("auth-issuer-name-mismatch", issuer, name))
        }
    }

    /// Fetches a URL.
    ///
    /// # Errors
    /// If the request fails or the status is not successful.
    pub fn get(&self, address: &str) -> Result<String, Texts<String>> {
        check_secure_url(address, self.is_loopback)?;
        let with_url =
            |error: ureq::Error| describe(&error).map(|error| format!("{address}: {error}"));
        let response = self.agent.get(address).call().map_err(with_url)?;
        let status = response.status();
        let text = read_body(response.into_body()).map_err(with_url)?;
        if status.is_success() { Ok(text) } else { Err(t!("auth-address-status", address, status)) }
    }

    /// Posts a form and returns the response body, whatever its status.
    ///
    /// # Errors
    /// If the request fails.
    pub fn post(&self, address: &str, form: &[(&str, &str)]) -> Result<Secret, Texts<String>> {
        check_secure_url(address, self.is_loopback)?;
        let with_url =
            |error: ureq::Error| describe(&error).map(|error| format!("{address}: {error}"));
        let request = self.agent.post(address).header("accept", "application/json");
        let response = request.send_form(form.iter().copied()).map_err(with_url)?;
        read_body(response.into_body()).map(Secret::from).map_err(with_url)
    }
}

/// Describes a failed request in every language.
pub fn describe(error: &ureq::Error) -> Texts<String> {
    match error {
        ureq::Error::Io(error) => i18n::io_error(error).map(|error| format!("io: {error}")),
        ureq::Error::Timeout(ureq::Timeout::Global) => t!("auth-timeout-global").into(),
        other => Texts::untranslated(other),
    }
}

fn file_error(path: &Path, error: &std::io::Error) -> Texts<String> {
    i18n::io_error(error).map(|error| format!("{}: {error}", path.display()))
}

fn read_body(mut body: Body) -> Result<String, ureq::Error> {
    body.with_config().limit(RESPONSE_BYTES_MAX as u64).read_to_string()
}

/// Rejects a URL whose traffic could be read or modified in transit.
fn check_secure_url(address: &str, allow_plaintext: bool) -> Result<(), Texts<String>> {
    let is_safe = address.starts_with("https://") || (allow_plaintext && is_loopback(address));
    if is_safe { Ok(()) } else { Err(t!("auth-https-url-required", address)) }
}

/// Returns whether the URL's host is the local machine.
pub fn is_loopback(address: &str) -> bool {
    let uri: Option<Uri> = address.parse().ok();
    uri.as_ref().and_then(Uri::host).is_some_and(|host| {
        let bare = host.trim_start_matches('[').trim_end_matches(']');
        host == "localhost" || bare.parse().is_ok_and(|address: IpAddr| address.is_loopback())
    })
}

fn trusted_roots(authorities: Option<&Path>) -> Result<Vec<Certificate<'static>>, Texts<String>> {
    let Some(file) = authorities else {
        let system_roots = rustls_native_certs::load_native_certs().certs;
        return Ok(system_roots
            .iter()
            .map(|certificate| Certificate::from_der(certificate).to_owned())
            .collect());
    };
    let text = std::fs::read(file).map_err(|error| file_error(file, &error))?;
    let certificates: Vec<_> = parse_pem(&text)
        .filter_map(|item| match item {
            Ok(PemItem::Certificate(certificate)) => Some(certificate),
            _ => None,
        })
        .collect();
    if certificates.is_empty() {
        Err(t!("auth-no-pem-certificate", file = file.display()))
    } else {
        Ok(certificates)
    }
}

/// Reads a small text file.
///
/// # Errors
/// If it is unreadable or too large.
pub(crate) fn read_text_file(path: &Path) -> Result<String, Texts<String>> {
    use std::io::Read;
    let mut text = String::new();
    let read = std::fs::File::open(path)
        .and_then(|file| file.take(RESPONSE_BYTES_MAX as u64 + 1).read_to_string(&mut text));
    match read {
        Ok(_) if text.len() <= RESPONSE_BYTES_MAX => Ok(text),
        Ok(_) => Err(t!(
            "auth-file-too-large",
            path = path.display(),
            answer_bytes_max = RESPONSE_BYTES_MAX
        )),
        Err(error) => Err(file_error(path, &error)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The URLs are only validated; no request is made.
    #[test]
    fn plaintext_url_is_allowed_only_on_localhost() {
        for (address, is_safe) in [
            ("https://login.example/keys", true),
            ("http://127.0.0.1:8080/keys", true),
            ("http://[::1]:8080/keys", true),
            ("http://localhost/keys", true),
            ("http://login.example/keys", false),
            ("http://127.0.0.1.login.example/keys", false),
            ("http://127.0.0.1@login.example/keys", false),
            ("keys.json", false),
        ] {
            assert_eq!(check_secure_url(address, true).is_ok(), is_safe, "{address}");
        }
        assert!(
            check_secure_url("http://127.0.0.1:8080/keys", false).is_err(),
            "a remote issuer cannot refer to a plaintext localhost URL"
        );
    }
}
