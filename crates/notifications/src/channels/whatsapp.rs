//! Sends template messages through the WhatsApp Cloud API.

use super::channel::authenticate;
use super::http_api::{Endpoint, HttpResponse, interpret, misconfigured};
use super::{
    Callback, CallbackError, Channel, Credentials, DeliveryError, Inbound, InboundText,
    ProviderResponse,
};
use crate::OutgoingMessage;
use auth::Secret;
use i18n::{Language, Texts};
use ledger::model::{Provider, ReceiptStatus};
use ring::hmac;
use serde_json::{Value, json};

/// The errors that no repair removes: the recipient is in an experiment, is the sender, has no
/// WhatsApp, or gets no more messages of this kind.
const RECIPIENT_ERRORS: [u64; 5] = [130_472, 131_021, 131_026, 131_049, 131_050];

/// A client of the WhatsApp Cloud API.
#[derive(Debug)]
pub struct WhatsApp {
    endpoint: Endpoint,
    phone_number_id: String,
    authorization: Secret,
    app_secret: hmac::Key,
    verify_token: Secret,
}

impl WhatsApp {
    /// Creates a client that sends from the business phone number with this ID.
    ///
    /// # Errors
    /// If a credential is missing or weak.
    pub fn new(
        endpoint: Endpoint,
        phone_number_id: &str,
        credentials: Credentials<'_>,
    ) -> Result<Self, Texts<String>> {
        let token = credentials.get("access_token")?;
        let app_secret = credentials.get("app_secret")?;
        Ok(Self {
            endpoint: endpoint.join(&format!("{phone_number_id}/messages")),
            phone_number_id: phone_number_id.to_owned(),
            authorization: Secret::from(format!("Bearer {}", token.reveal())),
            app_secret: hmac::Key::new(hmac::HMAC_SHA256, app_secret.reveal().as_bytes()),
            verify_token: credentials.callback_secret("verify_token")?,
        })
    }

    fn signature(&self, body: &[u8]) -> String {
        let tag = hmac::sign(&self.app_secret, body);
        format!("sha256={}", hex::encode(tag))
    }
}

impl Channel for WhatsApp {
    fn provider(&self) -> Provider {
        Provider::WhatsApp
    }

    fn submit(&self, message: &OutgoingMessage) -> ProviderResponse {
        let request = self
            .endpoint
            .post()
            .content_type("application/json")
            .header("authorization", self.authorization.reveal());
        interpret(request.send(request_body(message).to_string()), check_response)
    }

    fn parse_callback(&self, callback: &Callback<'_>) -> Result<Vec<Inbound>, CallbackError> {
        if let Some(challenge) = callback.parameter("hub.challenge") {
            let token = callback.parameter("hub.verify_token").unwrap_or_default();
            authenticate(&token, self.verify_token.reveal())?;
            return Ok(vec![Inbound::Challenge(challenge)]);
        }
        authenticate(callback.header("x-hub-signature-256"), &self.signature(callback.body))?;
        let json: Value =
            serde_json::from_slice(callback.body).map_err(|_| CallbackError::Invalid("entry"))?;
        let mut inbound = Vec::new();
        for change in items(&json["entry"]).flat_map(|entry| items(&entry["changes"])) {
            let value = &change["value"];
            // An app receives the callbacks of all its numbers.
            if value["metadata"]["phone_number_id"] == self.phone_number_id {
                inbound.extend(items(&value["statuses"]).filter_map(parse_status));
                inbound.extend(items(&value["messages"]).filter_map(parse_text));
            }
        }
        Ok(inbound)
    }
}

fn request_body(message: &OutgoingMessage) -> Value {
    // Free text is allowed only in a conversation that the patient has started.
    let (kind, content) = if message.template.name.is_empty() {
        ("text", json!({ "body": message.text }))
    } else {
        ("template", template(message))
    };
    json!({
        "messaging_product": "whatsapp",
        "recipient_type": "individual",
        "to": message.to,
        "biz_opaque_callback_data": message.id,
        "type": kind,
        kind: content,
    })
}

fn template(message: &OutgoingMessage) -> Value {
    let values = message.template.parameters.iter();
    let parameters: Vec<_> = values.map(|text| json!({ "type": "text", "text": text })).collect();
    let mut components = vec![json!({ "type": "body", "parameters": parameters })];
    if message.kind == OutgoingMessage::CODE {
        // An authentication template repeats the code in its button.
        components.push(json!({
            "type": "button", "sub_type": "url", "index": "0", "parameters": [parameters.first()],
        }));
    }
    let code = if message.language == Language::En { "en" } else { "es_MX" };
    json!({ "name": message.template.name, "language": { "code": code }, "components": components })
}

/// Most errors have the status 400, so only their code tells them apart.
fn check_response(response: &HttpResponse) -> Result<(), DeliveryError> {
    let json = response.json();
    if response.status.is_success() && json["messages"][0]["id"].is_string() {
        return Ok(());
    }
    let Some(code) = json["error"]["code"].as_u64() else {
        return Err(response.provider_fault(format!("HTTP {}", response.status)));
    };
    let detail = format!("HTTP {}, error {code}", response.status);
    Err(match code {
        // A rate limit of the app, the account or the number.
        4 | 80_007 | 130_429 => response.throttled(detail),
        // A temporary error, maintenance, or too many messages to one recipient.
        1 | 2 | 131_000 | 131_016 | 131_056 | 131_057 => {
            DeliveryError::Deferred { detail, misconfigured: false }
        }
        // The template is missing, paused or has other parameters.
        132_000..=132_999 => DeliveryError::Deferred { detail, misconfigured: true },
        // The token, its permissions, the account or its payments.
        0 | 3 | 10 | 190 | 200..=299 | 368 | 131_005 | 131_031 | 131_042 => misconfigured(detail),
        // The sender's number is deleted, restricted or not registered.
        33 | 131_045 | 131_048 | 133_010 => misconfigured(detail),
        _ if RECIPIENT_ERRORS.contains(&code) => DeliveryError::Rejected { detail },
        _ => response.provider_fault(detail),
    })
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn parse_status(item: &Value) -> Option<Inbound> {
    let code = item["errors"][0]["code"].as_u64();
    let status = match item["status"].as_str()? {
        "delivered" | "read" => ReceiptStatus::Delivered,
        "failed" if code.is_some_and(|code| !RECIPIENT_ERRORS.contains(&code)) => {
            ReceiptStatus::ProviderFault
        }
        "failed" => ReceiptStatus::Undelivered,
        _ => return None,
    };
    let id = item["biz_opaque_callback_data"].as_str()?.to_owned();
    let code = code.map(|code| code.to_string()).unwrap_or_default();
    Some(Inbound::Receipt { id, status, code })
}

fn parse_text(item: &Value) -> Option<Inbound> {
    let text = match item["type"].as_str() {
        // Nobody sees these, so their sender must get the instructions, as for an unclear text.
        Some("audio" | "image" | "video" | "document") => "",
        _ => item["text"]["body"].as_str()?,
    };
    let from = format!("+{}", item["from"].as_str()?.trim_start_matches('+'));
    let text = InboundText::new(item["id"].as_str()?.to_owned(), from, text.to_owned());
    Some(Inbound::Text(text.written_at(item["timestamp"].as_str())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unpaid_account_is_not_the_recipients_fault() {
        let errors = json!([{ "code": 131_042 }]);
        let item = json!({ "status": "failed", "biz_opaque_callback_data": "7", "errors": errors });
        let Some(Inbound::Receipt { status, .. }) = parse_status(&item) else { panic!("{item}") };
        assert_eq!(status, ReceiptStatus::ProviderFault);
    }

    #[test]
    fn text_has_the_time_at_which_it_was_written() {
        let item = json!({ "id": "M1", "from": "52", "type": "audio", "timestamp": "1800000000" });
        let Some(Inbound::Text(text)) = parse_text(&item) else { panic!("not a text") };
        assert_eq!(text.written, Some(ledger::model::Moment::from_seconds(1_800_000_000)));
    }

    #[test]
    fn voice_note_is_an_unclear_answer_but_a_reaction_is_none() {
        let parse = |kind: &str| parse_text(&json!({ "id": "M1", "from": "52", "type": kind }));
        let unclear = Inbound::Text(InboundText::new("M1".into(), "+52".into(), String::new()));
        assert_eq!(parse("audio"), Some(unclear));
        assert_eq!(parse("reaction"), None);
    }
}
