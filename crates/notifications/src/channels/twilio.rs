//! Sends SMS through Twilio's Messages resource, version 2010-04-01.

use super::channel::{authenticate, form_field};
use super::http_api::{Endpoint, HttpResponse, interpret, misconfigured};
use super::{
    Callback, CallbackError, Channel, Credentials, DeliveryError, Inbound, InboundText,
    ProviderResponse,
};
use crate::OutgoingMessage;
use crate::reply::Reply;
use auth::Secret;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use i18n::Texts;
use ledger::model::{Provider, ReceiptStatus};
use ring::hmac;

/// The error code for a recipient who has opted out.
const OPTED_OUT: u64 = 21_610;

/// A client of Twilio.
#[derive(Debug)]
pub struct Twilio {
    endpoint: Endpoint,
    from: String,
    callback_url: String,
    authorization: Secret,
    key: hmac::Key,
}

impl Twilio {
    /// Creates a client that sends from a number, a name or a messaging service.
    ///
    /// # Errors
    /// If a credential is missing.
    pub fn new(
        endpoint: Endpoint,
        from: &str,
        callback_url: String,
        credentials: Credentials<'_>,
    ) -> Result<Self, Texts<String>> {
        let account = credentials.get("account_sid")?;
        let token = credentials.get("auth_token")?;
        let login = STANDARD.encode(format!("{}:{}", account.reveal(), token.reveal()));
        Ok(Self {
            endpoint: endpoint
                .join(&format!("2010-04-01/Accounts/{}/Messages.json", account.reveal())),
            from: from.to_owned(),
            callback_url,
            authorization: Secret::from(format!("Basic {login}")),
            key: hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, token.reveal().as_bytes()),
        })
    }

    /// Signs the public URL, followed by each field's name and value in sorted order.
    fn signature(&self, url: &str, callback: &Callback<'_>) -> String {
        let separator = if callback.query.is_empty() { "" } else { "?" };
        let mut signed = format!("{url}{separator}{}", callback.query);
        let mut fields: Vec<_> = form_urlencoded::parse(callback.body).collect();
        fields.sort();
        signed.extend(fields.into_iter().flat_map(|(name, value)| [name, value]));
        STANDARD.encode(hmac::sign(&self.key, signed.as_bytes()))
    }
}

impl Channel for Twilio {
    fn provider(&self) -> Provider {
        Provider::Twilio
    }

    fn submit(&self, message: &OutgoingMessage) -> ProviderResponse {
        let is_service = self.from.starts_with("MG") && self.from.len() == 34;
        let receipt_url = format!("{}?id={}", self.callback_url, message.id);
        let validity = message.valid_seconds().map(|seconds| seconds.to_string());
        let mut form = vec![
            ("To", message.to.as_str()),
            (if is_service { "MessagingServiceSid" } else { "From" }, self.from.as_str()),
            ("Body", message.text.as_str()),
            ("StatusCallback", receipt_url.as_str()),
        ];
        form.extend(validity.as_deref().map(|seconds| ("ValidityPeriod", seconds)));
        let request = self.endpoint.post().header("authorization", self.authorization.reveal());
        interpret(request.send_form(form), check_response)
    }

    fn parse_callback(&self, callback: &Callback<'_>) -> Result<Vec<Inbound>, CallbackError> {
        let signature = callback.header("x-twilio-signature");
        let verify = |url: &str| authenticate(signature, &self.signature(url, callback));
        verify(&self.callback_url)
            .or_else(|error| verify(&toggle_port(&self.callback_url).ok_or(error)?))?;

        let field = |name: &'static str| {
            form_field(callback.body, name).ok_or(CallbackError::Invalid(name))
        };
        let Some(id) = callback.parameter("id") else {
            let text = InboundText::new(field("MessageSid")?, field("From")?, field("Body")?);
            // Only a messaging service with Advanced Opt-Out names the type of a keyword.
            let keyword = parse_keyword(field("OptOutType").as_ref().unwrap_or(&text.text));
            return Ok(vec![Inbound::Text(InboundText { keyword, ..text })]);
        };
        let code = field("ErrorCode").unwrap_or_default();
        let status = match field("MessageStatus")?.as_str() {
            "delivered" | "read" => ReceiptStatus::Delivered,
            "undelivered" | "failed" if !is_recipient_fault(&code) => ReceiptStatus::ProviderFault,
            "undelivered" | "failed" | "canceled" => ReceiptStatus::Undelivered,
            _ => return Ok(Vec::new()),
        };

        let mut items = Vec::new();
        if code.parse() == Ok(OPTED_OUT)
            && let Ok(phone) = field("To")
        {
            items.push(Inbound::OptedOut { id: id.clone(), phone });
        }
        items.push(Inbound::Receipt { id, status, code });
        Ok(items)
    }
}

/// Parses the words on which Twilio itself blocks or unblocks a phone, if they are a whole text.
fn parse_keyword(text: &str) -> Option<Reply> {
    match text.trim().to_lowercase().as_str() {
        "stop" | "stopall" | "unsubscribe" | "cancel" | "end" | "quit" | "revoke" | "optout" => {
            Some(Reply::OptOut)
        }
        "start" | "unstop" | "yes" => Some(Reply::OptIn),
        _ => None,
    }
}

/// Whether a receipt's code says that the phone is invalid, off, blocked, unknown or a landline,
/// or gives no reason.
fn is_recipient_fault(code: &str) -> bool {
    matches!(
        code.parse::<u64>(),
        Ok(21_211 | OPTED_OUT | 21_614 | 30_003..=30_006 | 30_008) | Err(_)
    )
}

/// Removes a URL's port, or adds the default one. Twilio signs either spelling.
fn toggle_port(url: &str) -> Option<String> {
    let uri: http::Uri = url.parse().ok()?;
    let scheme = uri.scheme_str()?;
    let port = match (uri.port_u16(), scheme) {
        (Some(_), _) => "",
        (None, "https") => ":443",
        (None, _) => ":80",
    };
    Some(format!("{scheme}://{}{port}{}", uri.host()?, uri.path()))
}

fn check_response(response: &HttpResponse) -> Result<(), DeliveryError> {
    let json = response.json();
    if response.status.is_success() && json["sid"].is_string() {
        return Ok(());
    }
    let code = json["code"].as_u64().unwrap_or_default();
    let detail = format!("HTTP {}, error {code}", response.status);
    Err(match code {
        // The credentials or the account is wrong.
        20_003 | 20_404 => misconfigured(detail),
        OPTED_OUT => DeliveryError::OptedOut { detail },
        // The recipient is invalid, a premium number or not a mobile phone.
        21_211 | 21_268 | 21_614 => DeliveryError::Rejected { detail },
        // The sender's queue is full.
        21_611 => response.throttled(detail),
        _ => response.provider_fault(detail),
    })
}
