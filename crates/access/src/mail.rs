//! Short texts to a mail server (SMTP, RFC 5321), under TLS wherever others could listen.

use crate::limits::{ANSWER_BYTES_MAX, MAIL_PATIENCE};
use crate::{Secret, Undelivered, tls, web};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http::Uri;
use rustls::pki_types::ServerName;
use rustls::{ClientConfig, ClientConnection, RootCertStore, StreamOwned};
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::sync::Arc;
use std::time::SystemTime;

/// Bytes that make one line of base64 (RFC 2045, 6.8).
const LINE_BYTES: usize = 57;

/// Bytes of an address (RFC 5321, 4.5.3.1.3).
const MAILBOX_BYTES_MAX: usize = 254;

/// A server that takes mail. It keeps whoever calls it waiting: it is for commands.
#[derive(Debug)]
pub struct Mail {
    host: ServerName<'static>,
    port: u16,
    /// None on this machine, unless there is a password.
    tls: Option<Arc<ClientConfig>>,
    /// Whether it greets before TLS begins (RFC 3207).
    greets_first: bool,
    /// The command that signs in (RFC 4954).
    login: Option<Secret>,
    from: String,
}

impl Mail {
    /// The server at `smtp://HOST:PORT` or `smtps://HOST:PORT`, with a login as `USER:PASSWORD`.
    ///
    /// # Errors
    /// What is wrong with either, in Spanish and in English. Neither is repeated.
    pub fn new(address: &str, login: Option<&str>, from: &str) -> Result<Self, [&'static str; 2]> {
        let (host, port, greets_first) = server(address).ok_or([
            "un servidor de correo es smtp://HOST:PUERTO o smtps://HOST:PUERTO, sin contraseña",
            "a mail server is smtp://HOST:PORT or smtps://HOST:PORT, without a password",
        ])?;
        let command = |login: &str| {
            let (user, password) = login.lines().next()?.split_once(':')?;
            Some(format!("AUTH PLAIN {}", STANDARD.encode(format!("\0{user}\0{password}"))).into())
        };
        let wrong = [
            "el secreto del correo es una línea USUARIO:CONTRASEÑA",
            "the secret for mail is one line USER:PASSWORD",
        ];
        let login: Option<Secret> = login.map(|login| command(login).ok_or(wrong)).transpose()?;
        let is_plain = greets_first && login.is_none() && web::is_here(address);
        Ok(Self {
            host,
            port,
            tls: (!is_plain).then(trusting),
            greets_first,
            login,
            from: from.into(),
        })
    }

    /// Whether this is an address and nothing else. Senders and recipients must be.
    #[must_use]
    pub fn is_mailbox(text: &str) -> bool {
        let fits = |letter: char| letter.is_ascii_alphanumeric() || ".-_+=".contains(letter);
        let is_part = |part: &str| !part.is_empty() && part.chars().all(fits);
        text.len() <= MAILBOX_BYTES_MAX
            && text.split_once('@').is_some_and(|(name, domain)| is_part(name) && is_part(domain))
    }

    /// Sends a text under an id that stays the same when it is sent again. The subject is ASCII.
    ///
    /// # Errors
    /// The server did not say that it has it.
    pub fn send(&self, id: &str, to: &str, subject: &str, text: &str) -> Result<(), Undelivered> {
        let mut server = self.open().map_err(|why| match why {
            // That is about no one message, and a wrong password is not tried for each.
            Undelivered::Refused(code) => Undelivered::Silent(format!("SMTP {code}")),
            silent => silent,
        })?;
        let (from, domain) = (&self.from, self.domain());
        let date = httpdate::fmt_http_date(SystemTime::now()).replace("GMT", "+0000");
        let lines = text.as_bytes().chunks(LINE_BYTES).map(|line| STANDARD.encode(line) + "\r\n");
        let body: String = lines.collect();
        let message = format!(
            "From: {from}\r\nTo: {to}\r\nSubject: {subject}\r\nDate: {date}\r\n\
             Message-ID: <cupo-{id}@{domain}>\r\nAuto-Submitted: auto-generated\r\n\
             MIME-Version: 1.0\r\nContent-Type: text/plain; charset=utf-8\r\n\
             Content-Transfer-Encoding: base64\r\n\r\n{body}."
        );
        say(&mut server, &format!("RCPT TO:<{to}>"), DONE)?;
        say(&mut server, "DATA", GO_ON)?;
        say(&mut server, &message, DONE)?;
        // It has the message, however it takes its leave.
        say(&mut server, "QUIT", DONE).or(Ok(()))
    }

    fn domain(&self) -> &str {
        self.from.rsplit('@').next().unwrap_or_default()
    }

    /// A connection on which the recipient is next.
    fn open(&self) -> Result<Box<dyn Connection>, Undelivered> {
        let hello = format!("EHLO {}", self.domain());
        let mut server: Box<dyn Connection> = Box::new(self.connect()?);
        if self.greets_first {
            hear(&mut server, DONE)?;
            say(&mut server, &hello, DONE)?;
        }
        if let Some(tls) = &self.tls {
            if self.greets_first {
                say(&mut server, "STARTTLS", DONE)?;
            }
            let secured = ClientConnection::new(tls.clone(), self.host.clone());
            server = Box::new(StreamOwned::new(secured.map_err(io::Error::other)?, server));
            if !self.greets_first {
                hear(&mut server, DONE)?;
            }
            say(&mut server, &hello, DONE)?;
        }
        if let Some(login) = &self.login {
            say(&mut server, login.reveal(), DONE)?;
        }
        say(&mut server, &format!("MAIL FROM:<{}>", self.from), DONE)?;
        Ok(server)
    }

    fn connect(&self) -> io::Result<TcpStream> {
        let mut stream = Err(io::Error::from(io::ErrorKind::HostUnreachable));
        for address in (&*self.host.to_str(), self.port).to_socket_addrs()? {
            stream = stream.or_else(|_| TcpStream::connect_timeout(&address, MAIL_PATIENCE));
        }
        let stream = stream?;
        stream.set_read_timeout(Some(MAIL_PATIENCE))?;
        stream.set_write_timeout(Some(MAIL_PATIENCE))?;
        Ok(stream)
    }
}

/// Host and port of an address, and whether the server greets before TLS.
fn server(address: &str) -> Option<(ServerName<'static>, u16, bool)> {
    let uri: Uri = address.parse().ok()?;
    let (usual, greets_first) = match uri.scheme_str()? {
        "smtp" => (25, true),
        "smtps" => (465, false),
        _ => return None,
    };
    let port = match uri.authority()?.as_str().strip_prefix(uri.host()?)? {
        "" => usual,
        rest => rest.strip_prefix(':')?.parse().ok()?,
    };
    Some((uri.host()?.trim_matches(['[', ']']).to_owned().try_into().ok()?, port, greets_first))
}

/// TLS that trusts what the system trusts.
fn trusting() -> Arc<ClientConfig> {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    let tls = ClientConfig::builder_with_provider(tls::provider());
    let tls = tls.with_safe_default_protocol_versions().expect("ring has both versions");
    Arc::new(tls.with_root_certificates(roots).with_no_client_auth())
}

trait Connection: Read + Write {}

impl<T: Read + Write> Connection for T {}

/// First digits of replies.
const DONE: u16 = 2;
const GO_ON: u16 = 3;

fn say(server: &mut impl Connection, line: &str, expected: u16) -> Result<(), Undelivered> {
    server.write_all(format!("{line}\r\n").as_bytes())?;
    server.flush()?;
    hear(server, expected)
}

/// Reads one reply. What came behind it is dropped, so nothing plain passes for a reply under TLS.
fn hear(server: &mut impl Read, expected: u16) -> Result<(), Undelivered> {
    let mut lines = BufReader::new(server.take(ANSWER_BYTES_MAX as u64)).split(b'\n');
    let last = lines.find(|line| !line.as_ref().is_ok_and(|line| line.get(3) == Some(&b'-')));
    let code = last.transpose()?.and_then(|line| str::from_utf8(line.get(..3)?).ok()?.parse().ok());
    let code: u16 = code.ok_or_else(|| io::Error::other("no answer in SMTP"))?;
    if code / 100 == expected { Ok(()) } else { Err(Undelivered::Refused(code)) }
}

impl From<io::Error> for Undelivered {
    fn from(error: io::Error) -> Self {
        Self::Silent(error.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Addresses are judged here and never asked.
    #[test]
    fn mail_is_plain_only_on_this_machine_and_without_a_password() {
        for (address, login, expected) in [
            ("smtp://localhost", None, Some((25, false))),
            ("smtp://[::1]:587", Some("ana:a:b\n"), Some((587, true))),
            ("smtp://mail.example", None, Some((25, true))),
            ("smtps://localhost", None, Some((465, true))),
            ("smtp://localhost", Some("ana"), None),
            ("smtp://ana:secret@mail.example", None, None),
            ("smtp://mail.example:99999", None, None),
            ("mail.example", None, None),
        ] {
            let mail = Mail::new(address, login, "citas@mail.example").ok();
            assert_eq!(mail.map(|mail| (mail.port, mail.tls.is_some())), expected, "{address}");
        }
        assert!(!["a", "a@", "a@b@c", "a@b\r\nDATA", "A <a@b>"].into_iter().any(Mail::is_mailbox));
    }
}
