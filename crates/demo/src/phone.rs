//! The demo's SMS gateway: a local HTTP server that receives the cluster's messages, and shows them
//! as the screen of a phone.

use super::layout::Layout;
use super::logins::{WEB_SETTINGS_FILE, write_private};
use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{self, IntoResponse};
use axum::routing::{get, post};
use futures::FutureExt;
use i18n::{Language, t};
use maud::{DOCTYPE, Html, html};
use std::collections::VecDeque;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::net::TcpListener;
use uuid::Uuid;

/// The number of messages that the screen keeps.
const MESSAGES_MAX: usize = 200;

const CONTENT_SECURITY_POLICY: &str =
    "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'";

/// A received message.
struct Sms {
    id: String,
    to: String,
    language: String,
    text: String,
}

/// The state of the server.
struct Inbox {
    /// The messages, newest first.
    messages: Mutex<VecDeque<Sms>>,
    /// The prefix of the cluster's URLs. Only text with this prefix is shown as a hyperlink.
    link_prefix: String,
    language: Language,
}

/// Starts the server for the rest of the process, and configures it as the cluster's SMS gateway.
/// Returns its address, to which the web UI also links.
///
/// # Errors
/// Returns any I/O error.
pub async fn start(layout: &Layout, language: Language) -> io::Result<SocketAddr> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let address = listener.local_addr()?;
    let public_url = format!("http://{}", layout.nodes()[0].address);
    // Hexadecimal digits are valid base64. The receiver does not check signatures, because it only
    // displays fictitious messages.
    let secret = layout.logins_directory().join("gateway.secret");
    write_private(&secret, &Uuid::now_v7().simple().to_string())?;
    let cluster = std::fs::read_to_string(layout.cluster_file())?;
    let settings = format!(
        "{cluster}\n[messages]\npublic_url = {public_url:?}\ngateway = \"http://{address}/sms\"\n\
         gateway_secret = {secret:?}\nquiet_hours = \"none\"\n"
    );
    std::fs::write(layout.cluster_file(), settings)?;
    let web_file = layout.logins_directory().join(WEB_SETTINGS_FILE);
    let web_settings = std::fs::read_to_string(&web_file)?;
    write_private(&web_file, &format!("trial_phone = \"http://{address}/\"\n{web_settings}"))?;
    let inbox = Inbox { messages: Mutex::default(), link_prefix: public_url + "/web/", language };
    let asset = |kind, text: &'static str| {
        get(move || async move { ([(header::CONTENT_TYPE, kind)], text) })
    };
    let routes = Router::new()
        .route("/", get(screen))
        .route("/sms", post(receive))
        .route("/phone.css", asset("text/css", include_str!("../assets/phone.css")))
        .route("/phone.js", asset("text/javascript", include_str!("../assets/phone.js")))
        .with_state(Arc::new(inbox));
    tokio::spawn(axum::serve(listener, routes).into_future().boxed());
    Ok(address)
}

async fn receive(State(inbox): State<Arc<Inbox>>, headers: HeaderMap, body: Bytes) -> StatusCode {
    // Require this header, because browsers do not let another site's page send it.
    if headers.contains_key("webhook-signature") && inbox.add(&body).is_some() {
        StatusCode::NO_CONTENT
    } else {
        StatusCode::BAD_REQUEST
    }
}

async fn screen(State(inbox): State<Arc<Inbox>>) -> impl IntoResponse {
    let headers = [
        (header::CONTENT_SECURITY_POLICY, CONTENT_SECURITY_POLICY),
        (header::CACHE_CONTROL, "no-store"),
    ];
    (headers, response::Html(inbox.render().into_string()))
}

impl Inbox {
    fn messages(&self) -> MutexGuard<'_, VecDeque<Sms>> {
        self.messages.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Stores a message, unless it was already received. Returns `None` if the body is invalid.
    fn add(&self, body: &[u8]) -> Option<()> {
        let body: serde_json::Value = serde_json::from_slice(body).ok()?;
        let field = |name: &str| body.get(name)?.as_str().map(str::to_owned);
        let id = field("id")?;
        let to = field("to")?;
        let language = field("language")?;
        let text = field("text")?;
        let mut messages = self.messages();
        if messages.iter().all(|known| known.id != id) {
            messages.push_front(Sms { id, to, language, text });
            messages.truncate(MESSAGES_MAX);
        }
        Some(())
    }

    fn render(&self) -> Html {
        let language = self.language;
        let messages = self.messages();
        html! {
            (DOCTYPE)
            html lang=(language.tag()) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    title { (t!(language, "message-phone-title")) }
                    link rel="stylesheet" href="/phone.css";
                    script type="module" src="/phone.js" {}
                }
                body { main {
                    h1 { (t!(language, "message-phone-title")) }
                    noscript { p { a href="/" { (t!(language, "web-refresh")) } } }
                    ul id="messages" tabindex="0" aria-label=(t!(language, "message-phone-title")) {
                        @if messages.is_empty() {
                            li id="empty" { (t!(language, "message-phone-empty")) }
                        }
                        @for sms in messages.iter() {
                            li id=(sms.id) {
                                small { (t!(language, "message-phone-to", to = sms.to)) }
                                p lang=(sms.language) { (self.linkify(&sms.text)) }
                            }
                        }
                    }
                } }
            }
        }
    }

    fn linkify(&self, text: &str) -> Html {
        html! {
            @for word in text.split_inclusive(' ') {
                @if word.starts_with(&self.link_prefix) {
                    a href=(word.trim_end()) { (word) }
                } @else {
                    (word)
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn screen_is_escaped_deduplicated_and_newest_first() {
        let link_prefix = "http://127.0.0.1:1/web/m/".to_owned();
        let inbox = Inbox { messages: Mutex::default(), link_prefix, language: Language::En };
        let link = "http://127.0.0.1:1/web/m/7-ab";
        for (id, text) in [("a", "<b>first</b> https://example.org"), ("b", link), ("b", link)] {
            let body = serde_json::json!({ "id": id, "to": "+52", "language": "es", "text": text });
            assert_eq!(inbox.add(body.to_string().as_bytes()), Some(()));
        }
        assert_eq!(inbox.add(b"{}"), None);
        let page = inbox.render().into_string();
        let (newest, oldest) = page.split_once("id=\"a\"").expect("the first message is shown");
        assert_eq!(newest.matches(&format!("<a href=\"{link}\">")).count(), 1, "{page}");
        assert!(oldest.contains("&lt;b&gt;first") && !oldest.contains("<a"), "{page}");
    }
}
