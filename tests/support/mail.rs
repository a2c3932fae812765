//! Mail servers that save each message that they accept as a file.

use super::machine::first_free_port;
use super::wait_until;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use std::fs;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command};
use tempfile::{NamedTempFile, TempDir};

/// The folder of the accepted messages, where aiosmtpd's maildir has them.
const INBOX: &str = "mail/new";

/// A mail server. Dropping it deletes its messages.
pub struct MailServer {
    /// The server's `smtp://` address.
    pub url: String,
    directory: TempDir,
    process: Option<Child>,
}

impl MailServer {
    /// Starts a server in this process. Its first `failures` connections get a temporary error.
    pub fn in_process(failures: usize) -> Self {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let path = directory.path().to_owned();
        fs::create_dir_all(path.join(INBOX)).expect("the directory is writable");

        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let url = format!("smtp://{}", listener.local_addr().expect("the listener is bound"));
        std::thread::spawn(move || {
            for (nth, stream) in listener.incoming().map_while(Result::ok).enumerate() {
                let path = path.clone();
                // The session fails if a test kills the sender.
                std::thread::spawn(move || serve_session(&stream, &path, nth < failures));
            }
        });
        Self { url, directory, process: None }
    }

    /// Starts the `aiosmtpd` program.
    pub async fn aiosmtpd() -> Self {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let address = format!("127.0.0.1:{}", first_free_port());
        let process = Command::new("aiosmtpd")
            .args(["-n", "-l", &address, "-c", "aiosmtpd.handlers.Mailbox"])
            .arg(directory.path().join("mail"))
            .spawn()
            .expect("aiosmtpd is installed");
        let server = Self { url: format!("smtp://{address}"), directory, process: Some(process) };

        wait_until("aiosmtpd listens", async || TcpStream::connect(&address).is_ok()).await;
        server
    }

    /// Returns each message's headers and decoded body, oldest first.
    pub fn messages(&self) -> Vec<String> {
        let mut files: Vec<_> = fs::read_dir(self.directory.path().join(INBOX))
            .expect("the inbox exists")
            .map(|file| file.expect("an entry").path())
            .collect();
        files.sort();

        let decode = |file| {
            let mail = fs::read_to_string(file).expect("a message is text");
            let (head, body) = mail.split_once("\n\n").expect("a message has a body");
            let body = STANDARD.decode(body.split_whitespace().collect::<String>());
            let body = String::from_utf8(body.expect("the body is base64"));
            format!("{head}\n\n{}", body.expect("the body is UTF-8"))
        };
        files.into_iter().map(decode).collect()
    }
}

impl Drop for MailServer {
    fn drop(&mut self) {
        if let Some(process) = &mut self.process {
            drop(process.kill());
            drop(process.wait());
        }
    }
}

fn serve_session(mut stream: &TcpStream, directory: &Path, fails: bool) -> io::Result<()> {
    let mut lines = BufReader::new(stream).lines();
    let mut reply = |text: &str| stream.write_all(format!("{text}\r\n").as_bytes());
    reply("220 ready")?;

    while let Some(line) = lines.next() {
        let response = match line?.get(..4) {
            Some("EHLO") => "250-localhost\r\n250 8BITMIME",
            Some("RCPT") if fails => "452 try later",
            Some("MAIL" | "RCPT") => "250 ok",
            Some("DATA") => {
                reply("354 continue")?;
                save_message(&mut lines, directory)?;
                "250 accepted"
            }
            Some("QUIT") => "221 closing",
            _ => "502 unknown command",
        };
        reply(response)?;
    }
    Ok(())
}

/// Moves a message to the inbox once it is complete.
fn save_message(
    lines: impl Iterator<Item = io::Result<String>>,
    directory: &Path,
) -> io::Result<()> {
    let mut file = NamedTempFile::new_in(directory)?;
    for line in lines {
        let line = line?;
        if line == "." {
            file.persist(directory.join(INBOX).join(uuid::Uuid::now_v7().to_string()))?;
            return Ok(());
        }
        writeln!(file, "{line}")?;
    }
    Err(io::ErrorKind::UnexpectedEof.into())
}
