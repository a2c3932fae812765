//! The receivers of the cluster's messages: a mail server, and an SMS gateway.

use super::mail::MailServer;
use serde_json::Value;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::PermissionsExt;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// A phone number that the gateway rejects.
pub const UNKNOWN_PHONE: &str = "+525500000000";

/// Waits until `find` returns a value.
pub async fn eventually<T>(what: &str, find: impl AsyncFn() -> Option<T>) -> T {
    let deadline = Instant::now() + Duration::from_secs(120);
    loop {
        if let Some(found) = find().await {
            return found;
        }
        assert!(Instant::now() < deadline, "timed out waiting for {what}");
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

/// A mail server and a fake SMS gateway. Both keep the messages that they receive.
pub struct MessageReceivers {
    _directory: TempDir,
    mail_server: MailServer,
    /// The `[messages]` table for `cluster.toml` that points the cluster at this mail server and
    /// gateway.
    pub settings: String,
    /// While this is set, the gateway reads requests but does not answer them.
    pub hangs: Arc<AtomicBool>,
    /// While this is set, the gateway closes each connection unread.
    pub is_down: Arc<AtomicBool>,
    requests: Arc<Mutex<Vec<Value>>>,
}

impl MessageReceivers {
    pub fn start(mail_server: MailServer) -> Self {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let gateway = listener.local_addr().expect("the listener is bound");
        let smtp = &mail_server.url;
        let secret = directory.path().join("secret");
        fs::write(&secret, "AAECAwQFBgcICQoLDA0ODxAREhMUFRYX\n").expect("the file is writable");
        fs::set_permissions(&secret, fs::Permissions::from_mode(0o600)).expect("a private file");
        let settings = format!(
            "\n[messages]\npublic_url = \"https://citas.example\"\nsmtp = \"{smtp}\"\n\
             mail_from = \"citas@clinic.example\"\ngateway = \"http://{gateway}/\"\n\
             gateway_secret = {secret:?}\nquiet_hours = \"none\"\nreminder_hours = []\n"
        );
        let hangs = Arc::<AtomicBool>::default();
        let requests = Arc::<Mutex<Vec<Value>>>::default();
        let shared = (Arc::clone(&hangs), Arc::clone(&requests));
        let is_down = Arc::<AtomicBool>::default();
        let refuses = Arc::clone(&is_down);
        std::thread::spawn(move || {
            let streams = listener.incoming().map_while(Result::ok);
            for stream in streams.filter(|_| !refuses.load(Ordering::Relaxed)) {
                let (hangs, requests) = shared.clone();
                std::thread::spawn(move || handle_gateway_request(&stream, &hangs, &requests));
            }
        });
        Self { _directory: directory, mail_server, settings, hangs, is_down, requests }
    }

    /// Returns the bodies that the gateway received, oldest first.
    pub fn requests(&self) -> Vec<Value> {
        self.requests.lock().expect("no thread panicked").clone()
    }

    /// Waits until an SMS that contains `words` is sent to the phone number `to`, and returns its
    /// text.
    pub async fn wait_for_sms(&self, to: &str, words: &str) -> String {
        let text = |body: &Value| body["text"].as_str().map(str::to_owned);
        eventually(words, async || {
            let requests = self.requests();
            let texts = requests.iter().filter(|body| body["to"] == to).filter_map(text);
            texts.rev().find(|text| text.contains(words))
        })
        .await
    }

    /// Waits for an e-mail that contains all the `parts`, and returns its headers followed by its
    /// decoded body.
    pub async fn wait_for_mail(&self, parts: &[&str]) -> String {
        eventually(&parts.join(", "), async || {
            let mut mails = self.mail_server.messages().into_iter();
            mails.find(|mail| parts.iter().all(|part| mail.contains(part)))
        })
        .await
    }
}

impl Drop for MessageReceivers {
    fn drop(&mut self) {
        self.hangs.store(false, Ordering::Relaxed);
    }
}

/// Handles one HTTP request to the fake SMS gateway. Returns `None` if the request is invalid or
/// incomplete, as happens when the sending node is killed.
fn handle_gateway_request(
    mut stream: &TcpStream,
    hangs: &AtomicBool,
    requests: &Mutex<Vec<Value>>,
) -> Option<()> {
    let mut reader = BufReader::new(stream);
    let lines = reader.by_ref().lines().map_while(Result::ok);
    let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
    let header = |name| head.iter().find_map(|line| line.strip_prefix(name));
    let length = header("content-length: ")?.parse().ok()?;
    let body: Value = serde_json::from_reader(reader.take(length)).ok()?;
    header("webhook-signature: ").and(header("webhook-id: ")).filter(|id| body["id"] == *id)?;
    let status = if body["to"] == UNKNOWN_PHONE { 422 } else { 204 };
    requests.lock().ok()?.push(body);
    while hangs.load(Ordering::Relaxed) {
        std::thread::sleep(Duration::from_millis(50));
    }
    write!(stream, "HTTP/1.1 {status} -\r\ncontent-length: 0\r\nconnection: close\r\n\r\n").ok()
}
