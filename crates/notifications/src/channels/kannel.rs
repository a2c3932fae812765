//! Sends SMS through the `sendsms` interface of Kannel's smsbox.

use super::channel::authenticate;
use super::http_api::{Endpoint, HttpResponse, interpret, misconfigured};
use super::{
    Callback, CallbackError, Channel, Credentials, DeliveryError, Inbound, InboundText,
    ProviderResponse,
};
use crate::OutgoingMessage;
use crate::text::is_gsm7;
use auth::Secret;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use i18n::Texts;
use ledger::model::{Provider, ReceiptStatus};
use ring::hmac;

/// The receipts to request: delivered (1), undelivered (2) and rejected by the carrier (16).
const RECEIPT_MASK: &str = "19";

/// The priority with which a message overtakes those in Kannel's own queue.
const HIGHEST_PRIORITY: &str = "3";

/// A client of Kannel.
#[derive(Debug)]
pub struct Kannel {
    endpoint: Endpoint,
    from: String,
    callback_url: String,
    username: Secret,
    password: Secret,
    callback_key: Secret,
}

impl Kannel {
    /// Creates a client that sends from the number or name `from`.
    ///
    /// # Errors
    /// If a credential is missing or weak.
    pub fn new(
        endpoint: Endpoint,
        from: &str,
        callback_url: String,
        credentials: Credentials<'_>,
    ) -> Result<Self, Texts<String>> {
        Ok(Self {
            endpoint,
            from: from.to_owned(),
            callback_url,
            username: credentials.get("username")?,
            password: credentials.get("password")?,
            callback_key: credentials.callback_secret("callback_key")?,
        })
    }

    /// Kannel signs nothing, so each receipt's URL carries a signature of its message's ID.
    fn signature(&self, id: &str) -> String {
        let key = hmac::Key::new(hmac::HMAC_SHA256, self.callback_key.reveal().as_bytes());
        URL_SAFE_NO_PAD.encode(hmac::sign(&key, id.as_bytes()))
    }
}

impl Channel for Kannel {
    fn provider(&self) -> Provider {
        Provider::Kannel
    }

    fn submit(&self, message: &OutgoingMessage) -> ProviderResponse {
        let id = &message.id;
        let receipt_url =
            format!("{}?id={id}&signature={}&status=%d", self.callback_url, self.signature(id));
        // A POST keeps the password and the text out of the access logs of proxies.
        let request = self
            .endpoint
            .post()
            .content_type("text/plain; charset=UTF-8")
            .header("x-kannel-username", self.username.reveal())
            .header("x-kannel-password", self.password.reveal())
            .header("x-kannel-from", self.from.as_str())
            .header("x-kannel-to", message.to.as_str())
            // Without UCS-2, Kannel replaces each character outside GSM-7 with a question mark.
            .header("x-kannel-coding", if is_gsm7(&message.text) { "0" } else { "2" })
            .header("x-kannel-dlr-mask", RECEIPT_MASK)
            .header("x-kannel-dlr-url", receipt_url);
        let Some(seconds) = message.valid_seconds() else {
            return interpret(request.send(message.text.as_str()), check_response);
        };

        let request = request
            .header("x-kannel-priority", HIGHEST_PRIORITY)
            .header("x-kannel-validity", seconds.div_ceil(60));
        interpret(request.send(message.text.as_str()), check_urgent_response)
    }

    fn parse_callback(&self, callback: &Callback<'_>) -> Result<Vec<Inbound>, CallbackError> {
        let field =
            |name: &'static str| callback.parameter(name).ok_or(CallbackError::Invalid(name));
        let Some(signature) = callback.parameter("signature") else {
            authenticate(&field("key").unwrap_or_default(), self.callback_key.reveal())?;
            let text = InboundText::new(field("id")?, field("from")?, field("text")?);
            return Ok(vec![Inbound::Text(text.written_at(callback.parameter("time").as_deref()))]);
        };
        let id = field("id")?;
        authenticate(&signature, &self.signature(&id))?;
        let code = field("status")?;
        let status = match code.as_str() {
            "1" => ReceiptStatus::Delivered,
            // An expired message has the status 34: expired (32) and undelivered (2).
            "2" | "32" | "34" => ReceiptStatus::Undelivered,
            // The carrier refused it, as it does with every message once the credit runs out.
            "16" => ReceiptStatus::ProviderFault,
            _ => return Ok(Vec::new()),
        };
        Ok(vec![Inbound::Receipt { id, status, code }])
    }
}

/// Kannel queues a message while its carrier is unreachable, which an urgent one cannot wait for.
fn check_urgent_response(response: &HttpResponse) -> Result<(), DeliveryError> {
    check_response(response)?;
    if response.body.starts_with("3: Queued") {
        let detail = format!("HTTP {} {:.100}", response.status, response.body);
        return Err(DeliveryError::Deferred { detail, misconfigured: false });
    }
    Ok(())
}

fn check_response(response: &HttpResponse) -> Result<(), DeliveryError> {
    let detail = format!("HTTP {} {:.100}", response.status, response.body);
    match response.status.as_u16() {
        202 => Ok(()),
        // The number is on a black list, or missing from a white list.
        400 if response.body.contains("denied by") => Err(DeliveryError::Rejected { detail }),
        // Either no carrier takes this number, or its carrier is stopped or has refused the login.
        403 if response.body.starts_with("Not routable") => {
            Err(DeliveryError::Deferred { detail, misconfigured: true })
        }
        403 | 404 => Err(misconfigured(detail)),
        // Its queue is full.
        503 => Err(response.throttled(detail)),
        _ => Err(response.provider_fault(detail)),
    }
}
