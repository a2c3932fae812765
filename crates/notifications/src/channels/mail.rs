//! Sends short texts through an SMTP server, over TLS unless the server is on this machine.

use crate::OutgoingMessage;
use crate::channels::{Channel, DeliveryError, ProviderResponse};
use crate::limits::{MAIL_REPLY_CHARS_MAX, MAIL_TIMEOUT};
use auth::{Secret, http_client};
use http::Uri;
use i18n::t;
use ledger::model::Provider;
use lettre::message::SinglePart;
use lettre::message::header::{ContentTransferEncoding, ContentType, HeaderName, HeaderValue};
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{SmtpConnection, TlsParameters};
use lettre::transport::smtp::extension::ClientId;
use lettre::transport::smtp::{Error, commands};
use lettre::{Address, Message};
use rustls::pki_types::ServerName;

/// The maximum length of an address in bytes (RFC 5321, 4.5.3.1.3).
const MAILBOX_BYTES_MAX: usize = 254;

/// A blocking SMTP client that opens one connection for each message.
#[derive(Debug)]
pub struct SmtpClient {
    host: String,
    port: u16,
    security: TlsMode,
    /// The user name and the password.
    login: Option<(String, Secret)>,
    from: Address,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TlsMode {
    /// No TLS. This is allowed only for a server on localhost that needs no password.
    Plain,
    /// STARTTLS is required (RFC 3207).
    StartTls,
    /// TLS from the first byte (RFC 8314).
    Tls,
}

impl SmtpClient {
    /// Creates a client for the server at `smtp://HOST:PORT` or `smtps://HOST:PORT`, with optional
    /// credentials as `USER:PASSWORD`.
    ///
    /// # Errors
    /// Returns a message that says which argument is invalid, without quoting any argument's value.
    pub fn new(
        address: &str,
        credentials_text: Option<&str>,
        from: &str,
    ) -> Result<Self, i18n::Message> {
        let (host, port, mut security) =
            parse_server_address(address).ok_or(t!("auth-invalid-mail-server"))?;
        let parse = |credentials_text: &str| {
            let (user, password) = credentials_text.lines().next()?.split_once(':')?;
            Some((user.to_owned(), Secret::from(password.to_owned())))
        };
        let invalid_login = t!("auth-invalid-mail-secret");
        let credentials_text = credentials_text
            .map(|credentials_text| parse(credentials_text).ok_or(invalid_login))
            .transpose()?;
        if security == TlsMode::StartTls
            && credentials_text.is_none()
            && http_client::is_loopback(address)
        {
            security = TlsMode::Plain;
        }
        let from = from.parse().map_err(|_| t!("auth-invalid-mail-sender"))?;
        Ok(Self { host, port, security, login: credentials_text, from })
    }

    /// Whether the text is a bare mail address, as senders and recipients must be.
    #[must_use]
    pub fn is_mailbox(text: &str) -> bool {
        let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || ".-_+=@".contains(letter);
        text.len() <= MAILBOX_BYTES_MAX
            && text.chars().all(is_allowed)
            && text.parse::<Address>().is_ok()
    }

    /// Sends a text. Its `Message-ID` derives from `id`, so a retry has the same one.
    ///
    /// # Errors
    /// The server did not accept the message. The error includes the server's reply.
    pub fn send(&self, id: &str, to: &str, subject: &str, text: &str) -> Result<(), DeliveryError> {
        let invalid = |detail: String| DeliveryError::Rejected { detail };
        let to: Address = to.parse().map_err(|error| invalid(format!("{error}")))?;
        let message = self
            .build_message(id, &to, subject, text)
            .map_err(|error| invalid(error.to_string()))?;
        let mut connection = self.connect().map_err(|error| classify_session_error(&error))?;
        let sent = self.send_smtp_commands(&mut connection, to, &message);
        // Close the connection with QUIT. The server's reply to it does not affect the result of
        // the send.
        connection.abort();
        sent
    }

    fn build_message(
        &self,
        id: &str,
        to: &Address,
        subject: &str,
        text: &str,
    ) -> Result<Message, lettre::error::Error> {
        let automatic = HeaderName::new_from_ascii_str("Auto-Submitted");
        let body = SinglePart::builder()
            .header(ContentType::TEXT_PLAIN)
            .header(ContentTransferEncoding::Base64)
            .body(text.to_owned());
        Message::builder()
            .from(self.from.clone().into())
            .to(to.clone().into())
            .subject(subject)
            .message_id(Some(format!("<cupo-{id}@{}>", self.from.domain())))
            .raw_header(HeaderValue::new(automatic, "auto-generated".to_owned()))
            .singlepart(body)
    }

    /// Opens a connection, secures it and authenticates.
    fn connect(&self) -> Result<SmtpConnection, Error> {
        let hello = ClientId::Domain(self.from.domain().to_owned());
        let tls = || TlsParameters::new(self.host.clone());
        let implicit = (self.security == TlsMode::Tls).then(tls).transpose()?;
        let server = (self.host.as_str(), self.port);
        let timeout = Some(MAIL_TIMEOUT);
        let mut connection =
            SmtpConnection::connect(server, timeout, &hello, implicit.as_ref(), None)?;
        if self.security == TlsMode::StartTls {
            connection.starttls(&tls()?, &hello)?;
        }
        if let Some((user, password)) = &self.login {
            let credentials = Credentials::new(user.clone(), password.reveal().to_owned());
            connection.auth(&[Mechanism::Plain, Mechanism::Login], &credentials)?;
        }
        Ok(connection)
    }

    /// Sends the SMTP commands one by one, so that their failures can be told apart: a 550 reply to
    /// the sender address affects every message, but a 550 to the recipient affects only this
    /// message.
    fn send_smtp_commands(
        &self,
        connection: &mut SmtpConnection,
        to: Address,
        message: &Message,
    ) -> Result<(), DeliveryError> {
        let sender = commands::Mail::new(Some(self.from.clone()), Vec::new());
        connection.command(sender).map_err(|error| classify_session_error(&error))?;
        connection
            .command(commands::Rcpt::new(to, Vec::new()))
            .and_then(|_| connection.command(commands::Data))
            .and_then(|_| connection.message(&message.formatted()))
            .map(drop)
            .map_err(|error| classify_message_error(&error))
    }
}

impl Channel for SmtpClient {
    fn provider(&self) -> Provider {
        Provider::Smtp
    }

    fn submit(&self, message: &OutgoingMessage) -> ProviderResponse {
        let subject = match message.kind {
            OutgoingMessage::PICKUP => t!(message.language, "care-message-subject"),
            OutgoingMessage::RESULT => t!(message.language, "message-result-subject"),
            _ => t!(message.language, "cli-appointment"),
        };
        match self.send(&message.id, &message.to, subject, &message.text) {
            Ok(()) => ProviderResponse { result: Ok(()), text: String::new() },
            Err(error) => error.into(),
        }
    }
}

/// Classifies a failure that happened before the server saw the recipient.
fn classify_session_error(error: &Error) -> DeliveryError {
    let misconfigured = error.is_permanent() || error.is_client() || error.is_tls();
    DeliveryError::Unavailable { detail: error_detail(error), misconfigured, retry_after: None }
}

/// Classifies an SMTP failure in response to the recipient's address or the message content.
fn classify_message_error(error: &Error) -> DeliveryError {
    let detail = error_detail(error);
    match error.status().map(u16::from) {
        // There is no reply, the server is shutting down (421), or it requires authentication
        // (530). These affect every message.
        None | Some(421 | 530) => classify_session_error(error),
        Some(..500) => DeliveryError::Deferred { detail, misconfigured: false },
        // An enhanced status code 5.7.x is a policy refusal (RFC 3463), such as "relaying denied".
        // 5.3.x and 5.4.5 blame the mail system or its quota. The address may still be valid,
        // so retry later.
        Some(_) if [" 5.7.", " 5.3.", " 5.4.5"].iter().any(|code| detail.contains(code)) => {
            DeliveryError::Deferred { detail, misconfigured: true }
        }
        Some(_) => DeliveryError::Rejected { detail },
    }
}

/// The server's reply, or the cause of the failure, as one bounded line.
fn error_detail(error: &Error) -> String {
    let cause = std::error::Error::source(error).map_or(error.to_string(), ToString::to_string);
    let text = error.status().map_or(cause.clone(), |code| format!("SMTP {code} {cause}"));
    text.replace(char::is_control, " ").chars().take(MAIL_REPLY_CHARS_MAX).collect()
}

/// Parses the address of a server.
fn parse_server_address(address: &str) -> Option<(String, u16, TlsMode)> {
    let uri: Uri = address.parse().ok()?;
    let (default_port, security) = match uri.scheme_str()? {
        "smtp" => (25, TlsMode::StartTls),
        "smtps" => (465, TlsMode::Tls),
        _ => return None,
    };
    let port = match uri.authority()?.as_str().strip_prefix(uri.host()?)? {
        "" => default_port,
        rest => rest.strip_prefix(':')?.parse().ok()?,
    };
    let host = uri.host()?.trim_matches(['[', ']']);
    ServerName::try_from(host).ok().map(|_| (host.to_owned(), port, security))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;

    /// The addresses are only parsed; no connection is made.
    #[test]
    fn plaintext_mail_needs_localhost_and_no_password() {
        for (address, credentials_text, expected) in [
            ("smtp://localhost", None, Some((25, TlsMode::Plain))),
            ("smtp://[::1]:587", Some("ana:a:b\n"), Some((587, TlsMode::StartTls))),
            ("smtp://mail.example", None, Some((25, TlsMode::StartTls))),
            ("smtps://localhost", None, Some((465, TlsMode::Tls))),
            ("smtp://localhost", Some("ana"), None),
            ("smtp://ana:secret@mail.example", None, None),
            ("smtp://mail.example:99999", None, None),
            ("mail.example", None, None),
        ] {
            let mail = SmtpClient::new(address, credentials_text, "citas@mail.example").ok();
            assert_eq!(mail.map(|mail| (mail.port, mail.security)), expected, "{address}");
        }
        assert!(
            !["a", "a@", "a@b@c", "a@b\r\nDATA", "A <a@b>"].into_iter().any(SmtpClient::is_mailbox)
        );
    }

    /// Sends to a local server that gives `reply` to `command` and accepts everything else.
    fn send(
        command: &'static str,
        reply: &'static str,
        credentials_text: Option<&str>,
    ) -> DeliveryError {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let address = format!("smtp://{}", listener.local_addr().expect("a bound address"));
        let server = std::thread::spawn(move || {
            let stream = listener.accept().expect("a connection").0;
            write!(&stream, "220 ready\r\n").expect("the client is connected");
            for line in BufReader::new(&stream).lines().map_while(Result::ok) {
                assert!(!line.starts_with("AUTH"), "the password was sent without TLS");
                let reply = if line.starts_with(command) { reply } else { "250 ok" };
                write!(&stream, "{reply}\r\n").expect("the client is connected");
            }
        });
        let mail = SmtpClient::new(&address, credentials_text, "citas@mail.example")
            .expect("valid arguments");
        let failure = mail.send("7-48", "7@mail.example", "Cita", "Hola").expect_err(reply);
        server.join().expect("the server does not panic");
        failure
    }

    #[test]
    fn failures_are_classified_and_include_the_server_reply() {
        for (command, reply, expected) in [
            ("RCPT", "550 5.1.1 no such user", "rejected"),
            ("DATA", "554 content rejected", "rejected"),
            ("RCPT", "452 mailbox full", "deferred"),
            ("RCPT", "554 5.7.1 relaying denied", "deferred, misconfigured"),
            ("DATA", "550 5.4.5 sending quota exceeded", "deferred, misconfigured"),
            ("RCPT", "421 shutting down", "unavailable"),
            ("RCPT", "530 authentication required", "unavailable, misconfigured"),
            ("MAIL", "550 sender unknown", "unavailable, misconfigured"),
        ] {
            let failure = send(command, reply, None);
            let class = match failure {
                DeliveryError::Rejected { .. } | DeliveryError::OptedOut { .. } => "rejected",
                DeliveryError::Deferred { misconfigured: false, .. } => "deferred",
                DeliveryError::Deferred { .. } => "deferred, misconfigured",
                DeliveryError::Unavailable { misconfigured: false, .. } => "unavailable",
                DeliveryError::Unavailable { .. } => "unavailable, misconfigured",
            };
            assert_eq!((class, failure.detail()), (expected, &*format!("SMTP {reply}")));
        }
    }

    #[test]
    fn password_is_not_sent_to_a_server_without_starttls() {
        let failure = send("EHLO", "250-ready\r\n250 AUTH PLAIN LOGIN", Some("ana:secret"));
        assert!(matches!(failure, DeliveryError::Unavailable { misconfigured: true, .. }));
        assert!(failure.detail().contains("STARTTLS"), "{failure:?}");
    }
}
