//! Sends webhooks signed according to Standard Webhooks, so that the receiver can authenticate
//! them.

use super::channel::authenticate;
use super::http_api::{Endpoint, interpret, unreachable_provider};
use super::{Callback, CallbackError, Channel, Inbound, InboundText, ProviderResponse};
use crate::OutgoingMessage;
use crate::limits::{WEBHOOK_AGE_SECONDS_MAX, WEBHOOK_SECRET_BYTES};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use i18n::{Texts, t};
use jsonwebtoken::get_current_timestamp;
use ledger::model::{Provider, ReceiptStatus};
use ring::hmac;
use serde::Serialize;
use std::time::{Duration, SystemTime};
use ureq::Body;
use ureq::http::{HeaderMap, Response, StatusCode};
use zeroize::Zeroizing;

/// A webhook endpoint. Sending blocks.
#[derive(Debug)]
pub struct Webhook {
    endpoint: Endpoint,
    key: hmac::Key,
}

/// Why a message was not delivered, and whether to retry. `detail` is the receiver's response or
/// the system's error. `misconfigured` means that a retry fails until an operator acts.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants share their fields")]
pub enum DeliveryError {
    /// The receiver will never accept this message.
    Rejected { detail: String },
    /// The recipient has told the provider to send no more messages.
    OptedOut { detail: String },
    /// The receiver may accept this message later, and can still accept other messages now.
    Deferred { detail: String, misconfigured: bool },
    /// The receiver cannot accept any message at the moment.
    Unavailable { detail: String, misconfigured: bool, retry_after: Option<Duration> },
}

impl DeliveryError {
    /// The receiver's response or the system's error.
    #[must_use]
    pub fn detail(&self) -> &str {
        let (Self::Rejected { detail }
        | Self::OptedOut { detail }
        | Self::Deferred { detail, .. }
        | Self::Unavailable { detail, .. }) = self;
        detail
    }
}

impl Webhook {
    /// Creates a webhook with a shared secret in base64, optionally prefixed with `whsec_`.
    ///
    /// # Errors
    /// Returns a message that says which argument is invalid, without quoting the address or the
    /// secret.
    pub fn new(address: &str, secret: &str) -> Result<Self, Texts<String>> {
        let Ok(endpoint) = Endpoint::new(address) else {
            return Err(t!("auth-webhook-needs-https").into());
        };
        let secret = secret.trim().trim_start_matches("whsec_");
        let secret = Zeroizing::new(STANDARD.decode(secret).unwrap_or_default());
        if !WEBHOOK_SECRET_BYTES.contains(&secret.len()) {
            let (min, max) = WEBHOOK_SECRET_BYTES.into_inner();
            let command = "openssl rand -base64 32";
            return Err(t!("auth-invalid-webhook-secret", least = min, most = max, make = command));
        }
        Ok(Self { endpoint, key: hmac::Key::new(hmac::HMAC_SHA256, &secret) })
    }

    /// Sends a JSON body under an id that stays the same across retries.
    ///
    /// # Errors
    /// If the receiver does not acknowledge it.
    pub fn send(&self, id: &str, body: &str) -> Result<(), DeliveryError> {
        let response = self.post(id, body).map_err(unreachable_provider)?;
        let status = response.status();
        if status.is_success() {
            return Ok(());
        }
        Err(classify(status, retry_after(response.headers()), format!("HTTP {status}")))
    }

    fn post(&self, id: &str, body: &str) -> Result<Response<Body>, ureq::Error> {
        let now = get_current_timestamp();
        self.endpoint
            .post()
            .content_type("application/json")
            .header("webhook-id", id)
            .header("webhook-timestamp", now)
            .header("webhook-signature", self.signature(id, now, body))
            .send(body)
    }

    fn signature(&self, id: &str, seconds: u64, body: &str) -> String {
        let tag = hmac::sign(&self.key, format!("{id}.{seconds}.{body}").as_bytes());
        format!("v1,{}", STANDARD.encode(tag))
    }
}

#[derive(Serialize)]
struct MessageBody<'a> {
    #[serde(flatten)]
    message: &'a OutgoingMessage,
    #[serde(skip_serializing_if = "Option::is_none")]
    valid_seconds: Option<u64>,
}

impl Channel for Webhook {
    fn provider(&self) -> Provider {
        Provider::Webhook
    }

    fn submit(&self, message: &OutgoingMessage) -> ProviderResponse {
        let body = MessageBody { message, valid_seconds: message.valid_seconds() };
        let body = serde_json::to_string(&body).expect("a message serialises to JSON");
        let sent = self.post(&message.id, &body);
        // The status alone accepts a message, even if the body is cut short.
        let is_accepted = sent.as_ref().is_ok_and(|response| response.status().is_success());
        let response = interpret(sent, |it| Err(it.error(format!("HTTP {}", it.status))));
        if is_accepted { ProviderResponse { result: Ok(()), ..response } } else { response }
    }

    fn parse_callback(&self, callback: &Callback<'_>) -> Result<Vec<Inbound>, CallbackError> {
        let id = callback.header("webhook-id");
        let seconds: u64 = callback.header("webhook-timestamp").parse().unwrap_or_default();
        let body = String::from_utf8_lossy(callback.body);
        let expected = self.signature(id, seconds, &body);
        let mut signatures = callback.header("webhook-signature").split(' ');
        if seconds.abs_diff(get_current_timestamp()) > WEBHOOK_AGE_SECONDS_MAX
            || !signatures.any(|signature| authenticate(signature, &expected).is_ok())
        {
            return Err(CallbackError::Unauthenticated);
        }
        let json: serde_json::Value = serde_json::from_str(&body).unwrap_or_default();
        let field = |name: &'static str| {
            json[name].as_str().map(str::to_owned).ok_or(CallbackError::Invalid(name))
        };
        if let Ok(from) = field("from") {
            let text = InboundText::new(id.to_owned(), from, field("text")?);
            let time = field("time").unwrap_or_else(|_| json["time"].to_string());
            return Ok(vec![Inbound::Text(text.written_at(Some(&time)))]);
        }
        let status = match field("status")?.as_str() {
            "delivered" => ReceiptStatus::Delivered,
            "undelivered" => ReceiptStatus::Undelivered,
            _ => return Err(CallbackError::Invalid("status")),
        };
        Ok(vec![Inbound::Receipt { id: field("id")?, status, code: String::new() }])
    }
}

pub(super) fn retry_after(headers: &HeaderMap) -> Option<Duration> {
    parse_retry_after(headers.get("retry-after")?.to_str().ok()?, SystemTime::now())
}

pub(super) fn classify(
    status: StatusCode,
    retry_after: Option<Duration>,
    detail: String,
) -> DeliveryError {
    let unavailable =
        |misconfigured, detail| DeliveryError::Unavailable { detail, misconfigured, retry_after };
    match status.as_u16() {
        // The webhook's URL or secret is wrong, or its bill is unpaid. In the Standard Webhooks
        // specification, 410 means that the whole endpoint is gone.
        300..=399 | 401 | 402 | 405 | 407 | 410 => unavailable(true, detail),
        _ if retry_after.is_some() => unavailable(false, detail),
        429 | 502 | 504 => unavailable(false, detail),
        // 403 and 404 can mean either that the receiver does not know this one person or that the
        // URL or signature is wrong, so defer only this message.
        403 | 404 => DeliveryError::Deferred { detail, misconfigured: true },
        408 | 425 | 500.. => DeliveryError::Deferred { detail, misconfigured: false },
        _ => DeliveryError::Rejected { detail },
    }
}

/// Parses `Retry-After`: seconds or an HTTP date (RFC 9110, 10.2.3).
fn parse_retry_after(value: &str, now: SystemTime) -> Option<Duration> {
    let date =
        || Some(httpdate::parse_http_date(value).ok()?.duration_since(now).unwrap_or_default());
    value.trim().parse().ok().map(Duration::from_secs).or_else(date)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// This URL is only validated; no request is made.
    const LOCAL_URL: &str = "http://127.0.0.1/";
    const SECRET: &str = "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYX";

    #[test]
    fn signature_matches_openssl() {
        let webhook = Webhook::new(LOCAL_URL, SECRET).expect("a valid URL and secret");
        let expected = "v1,1mER3A3A4JXdrJxZgEKlyDHhJ+iY5QDYCRJBbwPPTHg=";
        assert_eq!(webhook.signature("7-48", 1_800_000_000, "{}"), expected);
    }

    #[test]
    fn callback_needs_a_recent_signature_of_its_body() {
        let webhook = Webhook::new(LOCAL_URL, SECRET).expect("a valid URL and secret");
        let body = r#"{"id":"7-1","status":"delivered"}"#;
        for (age, signed, is_valid) in [(0, body, true), (900, body, false), (0, "{}", false)] {
            let seconds = get_current_timestamp() - age;
            let mut headers = HeaderMap::new();
            headers.insert("webhook-id", 1_u64.into());
            headers.insert("webhook-timestamp", seconds.into());
            headers.insert(
                "webhook-signature",
                webhook.signature("1", seconds, signed).parse().unwrap(),
            );
            let callback = Callback { query: "", headers: &headers, body: body.as_bytes() };
            assert_eq!(webhook.parse_callback(&callback).is_ok(), is_valid, "{age} {signed}");
        }
    }

    #[test]
    fn retry_after_is_seconds_or_a_date() {
        let now = httpdate::parse_http_date("Fri, 15 Jan 2027 08:00:00 GMT").expect("a date");
        for (value, expected) in [
            ("120", Some(120)),
            ("Fri, 15 Jan 2027 08:05:00 GMT", Some(300)),
            ("Fri, 15 Jan 2027 07:00:00 GMT", Some(0)),
            ("-1", None),
            ("soon", None),
        ] {
            assert_eq!(parse_retry_after(value, now), expected.map(Duration::from_secs), "{value}");
        }
    }

    #[test]
    fn status_decides_whether_and_what_to_retry() {
        use DeliveryError::{Deferred, Rejected, Unavailable};
        let of = |code, wait| {
            let status = StatusCode::from_u16(code).expect("a status");
            classify(status, wait, format!("HTTP {status}"))
        };
        let minute = Some(Duration::from_secs(60));
        assert_eq!(of(400, None), Rejected { detail: "HTTP 400 Bad Request".into() });
        assert!(matches!(of(404, None), Deferred { misconfigured: true, .. }));
        assert!(matches!(of(500, None), Deferred { misconfigured: false, .. }));
        assert!(matches!(of(402, None), Unavailable { misconfigured: true, .. }));
        assert!(matches!(of(410, None), Unavailable { misconfigured: true, .. }));
        assert!(matches!(of(429, None), Unavailable { misconfigured: false, .. }));
        assert!(matches!(
            of(503, minute),
            Unavailable { retry_after, .. } if retry_after == minute
        ));
    }

    #[test]
    fn insecure_url_or_weak_secret_is_rejected() {
        for (address, secret, expected) in [
            ("http://sms.example/", SECRET, "https://"),
            ("https://sms example/", SECRET, "https://"),
            (LOCAL_URL, "c2hvcnQ=", "24 to 64 bytes"),
            (LOCAL_URL, "no base64", "24 to 64 bytes"),
        ] {
            let message = Webhook::new(address, secret).expect_err("an argument is invalid").en;
            assert!(message.contains(expected), "{address}: {message}");
        }
    }
}
