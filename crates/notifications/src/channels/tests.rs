//! Tests the providers' clients against local mocks.

use super::channel::form_field;
use super::*;
use crate::reply::Reply;
use crate::{OutgoingMessage, WhatsAppTemplate};
use http::HeaderMap;
use i18n::Language;
use ledger::model::{Medium, Provider, ReceiptStatus};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::sync::mpsc::{Receiver, channel as queue};

const PHONE: &str = "+525512345678";
const KEY: &str = "0123456789abcdef01234567";
const CALLBACK_URL: &str = "https://citas.example/callback";
const TWILIO_ACCEPTS: &str = r#"{"sid": "SM1", "status": "queued"}"#;
const WHATSAPP_ACCEPTS: &str = r#"{"messages": [{"id": "wamid.1"}]}"#;
const WHATSAPP_CALLBACK: &str = r#"{"entry": [{"changes": [{"field": "messages", "value": {
    "metadata": {"phone_number_id": "42"},
    "statuses": [
        {"status": "sent", "biz_opaque_callback_data": "7-1"},
        {"status": "failed", "biz_opaque_callback_data": "7-1", "errors": [{"code": 131026}]}
    ],
    "messages": [{"id": "M1", "from": "525512345678", "type": "text", "text": {"body": "Sí 7"}}]
}}]}]}"#;

/// Returns a client of a server that always gives this response, and the heads and bodies of the
/// requests that it receives.
fn mock(provider: Provider, status: &str, body: &str) -> (Route, Receiver<(String, String)>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let endpoint = Endpoint::new(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
    let response = format!("HTTP/1.1 {status}\r\nconnection: close\r\n\r\n{body}");
    let (sender, requests) = queue();
    std::thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            let mut reader = BufReader::new(&stream);
            let lines = reader.by_ref().lines().map_while(Result::ok);
            let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
            let length = head.iter().find_map(|line| line.strip_prefix("content-length: "));
            let body = std::io::read_to_string(reader.take(length.unwrap().parse().unwrap()));
            drop(sender.send((head.join("\n"), body.unwrap())));
            (&stream).write_all(response.as_bytes()).unwrap();
        }
    });
    let file = format!(
        "username = cupo\npassword = word\ncallback_key = {KEY}\naccount_sid = AC1\n\
         auth_token = token\naccess_token = token\napp_secret = secret\nverify_token = {KEY}\n"
    );
    let credentials = Credentials(&file);
    let url = CALLBACK_URL.to_owned();
    let route = match provider {
        Provider::Kannel => Route::new(Kannel::new(endpoint, "42", url, credentials).unwrap(), 0),
        Provider::Twilio => Route::new(Twilio::new(endpoint, "42", url, credentials).unwrap(), 0),
        _ => Route::new(WhatsApp::new(endpoint, "42", credentials).unwrap(), 0),
    };
    (route, requests)
}

fn message(kind: &'static str) -> OutgoingMessage {
    OutgoingMessage {
        id: "7-1".into(),
        to: PHONE.into(),
        kind,
        language: Language::default(),
        text: "Cita mañana".into(),
        template: WhatsAppTemplate { name: "sample", parameters: vec!["123456".into()] },
    }
}

fn receive(route: &Route, query: &str, signature: &str, body: &str) -> Option<Vec<Inbound>> {
    let mut headers = HeaderMap::new();
    let is_twilio = route.provider() == Provider::Twilio;
    let name = if is_twilio { "x-twilio-signature" } else { "x-hub-signature-256" };
    headers.insert(name, signature.parse().unwrap());
    route.receive(&Callback { query, headers: &headers, body: body.as_bytes() }).ok()
}

fn undelivered(code: &str) -> Inbound {
    Inbound::Receipt { id: "7-1".into(), status: ReceiptStatus::Undelivered, code: code.into() }
}

fn reply() -> Inbound {
    Inbound::Text(InboundText::new("M1".into(), PHONE.into(), "Sí 7".into()))
}

#[test]
fn kannel_callbacks_need_the_signature_or_the_key() {
    let (route, requests) = mock(Provider::Kannel, "202 -", "0: Accepted for delivery");
    assert_eq!(route.submit(&message("reminder")).result, Ok(()));
    let (head, _) = requests.recv().unwrap();
    let query = head.lines().find_map(|line| line.split_once('?')).unwrap().1.replace("%d", "2");
    assert_eq!(receive(&route, &query, "", ""), Some(vec![undelivered("2")]));
    let expired = query.replace("status=2", "status=34");
    assert_eq!(receive(&route, &expired, "", ""), Some(vec![undelivered("34")]));
    assert_eq!(receive(&route, &query.replace("id=7", "id=8"), "", ""), None);
    let text = "id=M1&from=%2B525512345678&text=S%C3%AD+7";
    assert_eq!(receive(&route, &format!("{text}&key={KEY}"), "", ""), Some(vec![reply()]));
    assert_eq!(receive(&route, text, "", ""), None);
    assert_eq!(route.statistics().callbacks_rejected, 2);
}

/// Twilio's Python library computed the signatures.
#[test]
fn twilio_gets_a_form_and_signs_its_callbacks() {
    let (route, requests) = mock(Provider::Twilio, "201 -", TWILIO_ACCEPTS);
    assert_eq!(route.submit(&message("reminder")).result, Ok(()));
    let (head, body) = requests.recv().unwrap();
    assert!(head.starts_with("POST /2010-04-01/Accounts/AC1/Messages.json "), "{head}");
    assert!(head.contains("authorization: Basic QUMxOnRva2Vu"), "{head}");
    let fields = ["To", "From", "Body", "StatusCallback"]
        .map(|name| form_field(body.as_bytes(), name).unwrap());
    assert_eq!(fields, [PHONE, "42", "Cita mañana", "https://citas.example/callback?id=7-1"]);

    let receipt = "MessageStatus=undelivered&ErrorCode=30005";
    let signature = "bz3ViJ8AsxDsMQqMIOJjkFao/b4=";
    assert_eq!(receive(&route, "id=7-1", signature, receipt), Some(vec![undelivered("30005")]));
    assert_eq!(receive(&route, "id=8-1", signature, receipt), None);
    let text = "MessageSid=M1&From=%2B525512345678&Body=S%C3%AD+7";
    assert_eq!(receive(&route, "", "I9wKtCYtoCVJwgWLWyxMR5wmD78=", text), Some(vec![reply()]));
}

#[test]
fn whatsapp_gets_a_template_and_signs_its_callbacks() {
    let (route, requests) = mock(Provider::WhatsApp, "200 -", WHATSAPP_ACCEPTS);
    assert_eq!(route.submit(&message("code")).result, Ok(()));
    let (head, body) = requests.recv().unwrap();
    assert!(head.starts_with("POST /42/messages ") && head.contains("Bearer token"), "{head}");
    let parameters = json!([{ "type": "text", "text": "123456" }]);
    let expected = json!({
        "messaging_product": "whatsapp", "recipient_type": "individual", "to": PHONE,
        "biz_opaque_callback_data": "7-1", "type": "template",
        "template": { "name": "sample", "language": { "code": "es_MX" }, "components": [
            { "type": "body", "parameters": parameters },
            { "type": "button", "sub_type": "url", "index": "0", "parameters": parameters },
        ] },
    });
    assert_eq!(serde_json::from_str::<Value>(&body).unwrap(), expected);

    let signature = "sha256=49595e3b0a1c62c6d7c7738e912b0d3791652a4846dda15a2b6ee3080064f441";
    let expected = vec![undelivered("131026"), reply()];
    assert_eq!(receive(&route, "", signature, WHATSAPP_CALLBACK), Some(expected));
    assert_eq!(receive(&route, "", signature, "{}"), None);
    let query = format!("hub.challenge=9&hub.verify_token={KEY}");
    assert_eq!(receive(&route, &query, "", ""), Some(vec![Inbound::Challenge("9".into())]));
    assert_eq!(receive(&route, "hub.challenge=9", "", ""), None);
}

#[test]
fn errors_are_classified_and_reported_without_the_number() {
    for (provider, status, body, expected) in [
        (Provider::Kannel, "403 -", "Not routable. Do not try again.", "deferred"),
        (Provider::Kannel, "403 -", "Authorization failed for sendsms", "misconfigured"),
        (
            Provider::Kannel,
            "400 -",
            "+525512345678 denied by white- and/or black-lists",
            "rejected",
        ),
        (Provider::Kannel, "200 -", "Welcome", "misconfigured"),
        (Provider::Twilio, "400 -", r#"{"code": 21211, "message": "+525512345678"}"#, "rejected"),
        (Provider::Twilio, "400 -", r#"{"code": 21606}"#, "deferred"),
        (Provider::Kannel, "400 -", "Sender missing and no global set, rejected", "deferred"),
        (Provider::Twilio, "400 -", r#"{"code": 21660}"#, "deferred"),
        (Provider::WhatsApp, "400 -", r#"{"error": {"code": 100}}"#, "deferred"),
        (Provider::WhatsApp, "400 -", r#"{"error": {"code": 131026}}"#, "rejected"),
        (Provider::Twilio, "429 -", r#"{"code": 20429}"#, "throttled"),
        (Provider::Twilio, "200 -", "Welcome", "misconfigured"),
        (Provider::WhatsApp, "400 -", r#"{"error": {"code": 130429}}"#, "throttled"),
        (Provider::WhatsApp, "400 -", r#"{"error": {"code": 131056}}"#, "deferred"),
        (Provider::WhatsApp, "400 -", r#"{"error": {"code": 190}}"#, "misconfigured"),
        (Provider::WhatsApp, "400 -", r#"{"error": {"code": 131048}}"#, "misconfigured"),
        (Provider::WhatsApp, "400 -", r#"{"error": {"code": 131057}}"#, "deferred"),
    ] {
        let (route, _) = mock(provider, status, body);
        let response = route.submit(&message("reminder"));
        let class = match response.result.unwrap_err() {
            DeliveryError::Rejected { .. } => "rejected",
            DeliveryError::OptedOut { .. } => "opted out",
            DeliveryError::Deferred { .. } => "deferred",
            DeliveryError::Unavailable { misconfigured: true, .. } => "misconfigured",
            DeliveryError::Unavailable { retry_after: Some(_), .. } => "throttled",
            DeliveryError::Unavailable { .. } => "unavailable",
        };
        assert_eq!(class, expected, "{body}");
        assert!(response.text.ends_with(body));
        let statistics = route.statistics();
        let (count, detail) = statistics.consecutive_failures();
        assert!(count == 1 && !detail.contains(&PHONE[3..]), "{detail}");
    }
}

#[test]
fn next_provider_is_used_until_retry_after_has_passed() {
    let (first, throttled) = mock(Provider::WhatsApp, "429 -\r\nretry-after: 600", "");
    let (second, _) = mock(Provider::Twilio, "201 -", TWILIO_ACCEPTS);
    let providers = Providers { routes: vec![first, second], ..Providers::default() };
    let send = |kind, excluded| providers.send(Medium::Phone, &message(kind), excluded);
    assert_eq!(send("code", 0), Ok(Provider::Twilio));
    assert_eq!(throttled.try_iter().count(), 0, "codes prefer SMS");
    for _ in 0..3 {
        assert_eq!(send("reminder", 0), Ok(Provider::Twilio));
    }
    assert_eq!(throttled.try_iter().count(), 1);
    assert!(matches!(
        send("reminder", Provider::Twilio as u8),
        Err(DeliveryError::Deferred { .. })
    ));
    assert!(matches!(send("reminder", u8::MAX), Err(DeliveryError::Rejected { .. })));
}

#[test]
fn whatsapp_gets_free_text_only_as_an_answer() {
    let (route, _) = mock(Provider::WhatsApp, "200 -", WHATSAPP_ACCEPTS);
    let providers = Providers { routes: vec![route], ..Providers::default() };
    for (kind, is_sent) in [("code", false), ("reply", true)] {
        let message = OutgoingMessage { template: WhatsAppTemplate::default(), ..message(kind) };
        assert_eq!(providers.send(Medium::Phone, &message, 0).is_ok(), is_sent, "{kind}");
    }
}

/// Returns what a client with the `configured` URL makes of a form that was signed for another.
/// The form's fields must be sorted.
fn twilio_callback(configured: &str, signed: &str, form: &str) -> Option<Vec<Inbound>> {
    use base64::Engine;
    use ring::hmac;

    // The endpoint is only validated; no request is made.
    let endpoint = Endpoint::new("http://127.0.0.1/").unwrap();
    let credentials = Credentials("account_sid = AC1\nauth_token = token");
    let twilio = Twilio::new(endpoint, "42", configured.to_owned(), credentials).unwrap();

    let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, b"token");
    let tag = hmac::sign(&key, format!("{signed}{}", form.replace(['=', '&'], "")).as_bytes());
    let signature = base64::engine::general_purpose::STANDARD.encode(tag);
    let query = signed.split_once('?').map_or("", |(_, query)| query);
    receive(&Route::new(twilio, 0), query, &signature, form)
}

#[test]
fn twilio_may_sign_with_or_without_the_port() {
    let url = |port| format!("https://citas.example{port}/callback");
    for (configured, signed, is_valid) in
        [(":7401", ":7401", true), (":7401", "", true), ("", ":443", true), ("", ":7401", false)]
    {
        let parsed = twilio_callback(&url(configured), &url(signed), "Body=a&From=1&MessageSid=M");
        assert_eq!(parsed.is_some(), is_valid, "{configured} {signed}");
    }
}

#[test]
fn twilios_own_keywords_opt_out_and_in() {
    for (body, rest, expected) in [
        ("Unsubscribe", "", Some(Reply::OptOut)),
        ("BASTA", "&OptOutType=STOP", Some(Reply::OptOut)),
        ("UNSTOP", "", Some(Reply::OptIn)),
        ("CANCEL 7", "", None),
    ] {
        let form = format!("Body={body}&From=1&MessageSid=M{rest}");
        let items = twilio_callback(CALLBACK_URL, CALLBACK_URL, &form).unwrap();
        assert!(matches!(&items[0], Inbound::Text(text) if text.keyword == expected), "{body}");
    }
}

#[test]
fn twilio_receipt_tells_an_opt_out_from_a_suspended_account() {
    let receipt = |code| {
        let form = format!("ErrorCode={code}&MessageStatus=failed&To=1");
        twilio_callback(CALLBACK_URL, &format!("{CALLBACK_URL}?id=7-1"), &form).unwrap()
    };
    let opted_out = Inbound::OptedOut { id: "7-1".into(), phone: "1".into() };
    assert_eq!(receipt(21_610), [opted_out, undelivered("21610")]);
    assert!(matches!(
        receipt(30_002)[..],
        [Inbound::Receipt { status: ReceiptStatus::ProviderFault, .. }]
    ));
}

#[test]
fn phone_that_opted_out_with_twilio_gets_only_codes_and_transfers() {
    let (first, _) = mock(Provider::Twilio, "400 -", r#"{"code": 21610}"#);
    let (second, _) = mock(Provider::Kannel, "202 -", "0: Accepted for delivery");
    let providers = Providers { routes: vec![first, second], ..Providers::default() };
    let send = |kind| providers.send(Medium::Phone, &message(kind), 0);
    assert!(matches!(send("reminder"), Err(DeliveryError::OptedOut { .. })));
    assert_eq!(send("code"), Ok(Provider::Kannel));
    assert_eq!(send("transfer"), Ok(Provider::Kannel));
}

#[test]
fn transfer_expires_and_does_not_wait_in_kannels_queue() {
    let (first, queued) = mock(Provider::Kannel, "202 -", "3: Queued for later delivery");
    let (second, accepted) = mock(Provider::Twilio, "201 -", TWILIO_ACCEPTS);
    let providers = Providers { routes: vec![first, second], ..Providers::default() };
    let send = |kind| providers.send(Medium::Phone, &message(kind), 0);

    assert_eq!(send("reminder"), Ok(Provider::Kannel));
    assert!(!queued.recv().unwrap().0.contains("validity"));

    assert_eq!(send("transfer"), Ok(Provider::Twilio));
    assert!(queued.recv().unwrap().0.contains("x-kannel-validity: 2"));
    let form = accepted.recv().unwrap().1;
    assert_eq!(form_field(form.as_bytes(), "ValidityPeriod").unwrap(), "120");
}
