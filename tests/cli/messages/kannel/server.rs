//! Real Kannel on loopback, with its `fakesmsc` as the carrier and the phones.

use crate::support::receivers::eventually;
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::PermissionsExt;
use std::process::{Child, Command, Stdio};
use tempfile::TempDir;

const CALLBACK_KEY: &str = "0123456789abcdef01234567";
const SHORT_CODE: &str = "12345";

pub struct Kannel {
    directory: TempDir,
    processes: Vec<Child>,
    /// The `[messages]` table that points a cluster at this server.
    pub settings: String,
}

impl Kannel {
    /// Starts a server that sends receipts and replies to the node at this address.
    pub async fn start(node: &str) -> Self {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let listeners = [(); 4].map(|()| TcpListener::bind("127.0.0.1:0").expect("a free port"));
        let [admin, boxes, carrier, send] =
            listeners.map(|it| it.local_addr().expect("an address").port().to_string());
        let config = include_str!("kannel.conf")
            .replace("ADMIN_PORT", &admin)
            .replace("BOX_PORT", &boxes)
            .replace("CARRIER_PORT", &carrier)
            .replace("SEND_PORT", &send)
            .replace("NODE", node)
            .replace("CALLBACK_KEY", CALLBACK_KEY);
        fs::write(directory.path().join("kannel.conf"), config).expect("the file is writable");
        let file = directory.path().join("credentials");
        let credentials =
            format!("username = cupo\npassword = sample\ncallback_key = {CALLBACK_KEY}");
        fs::write(&file, credentials).expect("the file is writable");
        fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).expect("a private file");
        let settings = format!(
            "\n[messages]\npublic_url = \"https://citas.example\"\nproviders = [\"kannel\"]\n\
             callback_url = \"http://{node}\"\ninvite_replies = true\nquiet_hours = \"none\"\n\
             kannel_url = \"http://127.0.0.1:{send}/cgi-bin/sendsms\"\n\
             kannel_from = \"{SHORT_CODE}\"\nkannel_credentials = {file:?}\nreminder_hours = []\n"
        );
        let mut kannel = Self { directory, processes: Vec::new(), settings };
        kannel.spawn("bearerbox", &["kannel.conf"]);
        kannel.wait_for_log("bearerbox", "Start-up done").await;
        kannel.spawn("smsbox", &["kannel.conf"]);
        kannel.wait_for_log("smsbox", "Connected to bearerbox").await;
        kannel.spawn("fakesmsc", &["-H", "127.0.0.1", "-r", &carrier]);
        kannel.wait_for_log("bearerbox", "Fakesmsc client connected").await;
        eventually("sendsms", async || TcpStream::connect(format!("127.0.0.1:{send}")).ok()).await;
        kannel
    }

    fn spawn(&mut self, program: &str, arguments: &[&str]) {
        let log = fs::File::create(self.directory.path().join(program)).expect("a log file");
        let mut command = Command::new(program);
        command
            .args(arguments)
            .current_dir(self.directory.path())
            .stdin(Stdio::piped())
            .stderr(log);
        self.processes.push(command.spawn().expect("Kannel is installed"));
    }

    fn log(&self, program: &str) -> String {
        let bytes = fs::read(self.directory.path().join(program)).expect("the log exists");
        String::from_utf8_lossy(&bytes).into_owned()
    }

    async fn wait_for_log(&self, program: &str, words: &str) {
        eventually(words, async || self.log(program).contains(words).then_some(())).await;
    }

    /// Sends a text from a phone.
    pub fn reply(&self, from: &str, text: &str) {
        let input = self.processes.last().and_then(|carrier| carrier.stdin.as_ref());
        let line = format!("{from} {SHORT_CODE} text {text}\n");
        input.expect("a pipe").write_all(line.as_bytes()).expect("fakesmsc runs");
    }

    /// Waits until a phone has a text that `matches`, and returns it.
    pub async fn wait_for_sms(&self, to: &str, matches: impl Fn(&str) -> bool) -> String {
        eventually("an SMS", async || self.inbox(to).into_iter().find(|text| matches(text))).await
    }

    /// Returns a phone's complete texts. Each must be in GSM-7, and in at most two segments.
    pub fn inbox(&self, to: &str) -> Vec<String> {
        let log = self.log("fakesmsc");
        let prefix = format!(": <{SHORT_CODE} {to} ");
        let mut texts = Vec::new();
        let mut halves = BTreeMap::<&str, [String; 2]>::new();
        for line in log.lines().filter_map(|line| line.split_once(&prefix)?.1.strip_suffix('>')) {
            if let Some(text) = line.strip_prefix("text ") {
                texts.push(text.to_owned());
                continue;
            }
            let (header, data) = line.split_once(" data ").expect(line);
            // The header ends with the number of segments and this one's position.
            let (reference, position) = header.split_at(header.len() - 6);
            let index = ["%02%01", "%02%02"].iter().position(|it| *it == position).expect(line);
            let decoded = form_urlencoded::parse(data.as_bytes()).next().expect(line).0;
            halves.entry(reference).or_default()[index] = decoded.into_owned();
        }
        let complete = halves.into_values().filter(|parts| !parts.contains(&String::new()));
        texts.extend(complete.map(|parts| parts.concat()));
        texts
    }
}

impl Drop for Kannel {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let log = fs::read_to_string(self.directory.path().join("fakesmsc"));
            eprintln!("{}", log.unwrap_or_default());
        }
        for process in &mut self.processes {
            drop((process.kill(), process.wait()));
        }
    }
}
