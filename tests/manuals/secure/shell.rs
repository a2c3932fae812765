//! A shell in which tests run an operator's commands. Each remote machine is simulated by a local
//! folder; see `stand-in.sh`.

use crate::support::machine::{CorePermit, reserve_core, unique_number};
use crate::support::program::{CommandOutput, cupo, isolated_command, root};
use std::fs::{self, File, Permissions};
use std::io::{Read, Write};
use std::net::TcpStream;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// The programs that `stand-in.sh` replaces.
const STUBBED_PROGRAMS: [&str; 9] =
    ["ssh", "scp", "sudo", "systemctl", "journalctl", "chown", "useradd", "usermod", "setpriv"];

/// How long a node may take to start.
const START_TIMEOUT: Duration = Duration::from_secs(60);

/// A shell session that remembers its variables and its directory. Dropping it kills every node.
pub struct Shell {
    folder: TempDir,
    /// The prefix of loopback addresses that only this session uses, so that the documented ports
    /// are free.
    network: String,
    background: Vec<Child>,
    /// The folder behind `$MACHINES/share`, if the machines have real users.
    share: Option<TempDir>,
    _permit: CorePermit,
}

impl Shell {
    /// Opens a session in an empty directory.
    pub async fn open() -> Self {
        let permit = reserve_core().await;
        let folder = tempfile::tempdir().expect("a temporary directory");
        let path = |name: &str| folder.path().join(name);
        for name in ["bin", "home", "machines"] {
            fs::create_dir(path(name)).expect("a new directory");
        }
        let script = root().join("tests/manuals/secure/stand-in.sh");
        for name in STUBBED_PROGRAMS {
            symlink(&script, path("bin").join(name)).expect("a new link");
        }
        symlink(cupo(&[]).get_program(), path("bin/cupo")).expect("a new link");
        fs::write(path("session"), "").expect("a new file");
        let [.., high, low] = unique_number().to_be_bytes();
        let network = format!("127.{}.{low}.", high.max(1));
        Self { folder, network, background: Vec::new(), share: None, _permit: permit }
    }

    /// Opens a session whose machines have their own users, which needs root. `$MACHINES/share` is
    /// an empty folder of root's on another file system, like a share that was just mounted.
    pub async fn open_with_real_users() -> Self {
        let mut shell = Self::open().await;
        shell.run_ok("unshare --mount true");
        let share = tempfile::tempdir_in("/dev/shm").expect("a temporary directory");
        let folder = shell.folder.path();
        for path in [folder, share.path()] {
            fs::set_permissions(path, Permissions::from_mode(0o755)).expect("the test owns it");
        }
        symlink(share.path(), folder.join("machines/share")).expect("a new link");
        fs::write(folder.join("bin/real-users"), "").expect("a new file");
        shell.share = Some(share);

        // Other users may be unable to enter the checkout.
        shell.run_ok(
            r#"link=$(command -v cupo) && binary=$(realpath "$link") && rm "$link" &&
            { ln "$binary" "$link" || cp "$binary" "$link"; }"#,
        );
        shell
    }

    /// Returns the operator's directory.
    pub fn home(&self) -> PathBuf {
        self.folder.path().join("home")
    }

    /// Runs a command line and waits for it. A line that ends with `&` runs in the background.
    pub fn run(&mut self, line: &str) -> CommandOutput {
        let line = line
            .replace("127.0.0.1:7", &format!("{}100:7", self.network))
            .replace("10.0.0.", &self.network);
        let Some(line) = line.strip_suffix(" &") else {
            let save = r#"{ export -p; printf 'cd %q\n' "$PWD"; } >"$SESSION""#;
            let script = format!("set -a\n{line}\nstatus=$?\n{save}\nexit $status");
            return self.bash(&script).output().expect("bash is installed").into();
        };
        let log = self.folder.path().join("background.log");
        let log = File::options().create(true).append(true).open(log).expect("a log");
        // `exec` replaces the shell, so that the kill reaches the program.
        let child = self.bash(&format!("exec {line}")).stdout(Stdio::null()).stderr(log).spawn();
        self.background.push(child.expect("bash is installed"));
        if let Some((directory, _)) = line.strip_prefix("env -C ").and_then(|l| l.split_once(' ')) {
            wait_until_serving(&self.home().join(directory).join("node.toml"));
        }
        CommandOutput { code: Some(0), out: String::new(), err: String::new() }
    }

    /// Runs a command line that must succeed, and returns its stdout.
    #[track_caller]
    pub fn run_ok(&mut self, line: &str) -> String {
        let CommandOutput { code, out, err } = self.run(line);
        assert_eq!(code, Some(0), "{line}\n{out}{err}");
        out
    }

    /// Runs a command line that must fail with this text on stdout or stderr.
    #[track_caller]
    pub fn run_expecting_error(&mut self, line: &str, expected: &str) {
        let CommandOutput { code, out, err } = self.run(line);
        let has_text = out.contains(expected) || err.contains(expected);
        assert!(code != Some(0) && has_text, "{line}: no {expected:?}\n{out}{err}");
    }

    fn bash(&self, script: &str) -> Command {
        let folder = self.folder.path();
        let path = std::env::var("PATH").unwrap_or_default();
        let mut bash = isolated_command(Path::new("bash"));
        bash.args(["-c", &format!(". \"$SESSION\"\n{script}")]);
        bash.env("PATH", format!("{}/bin:{path}", folder.display())).env("CUPO_LANG", "en");
        bash.env("SESSION", folder.join("session")).env("MACHINES", folder.join("machines"));
        bash.env("XDG_CONFIG_HOME", folder.join("contexts")).env("NO_PROXY", "*");
        bash.env("no_proxy", "*").current_dir(self.home()).stdin(Stdio::null());
        bash
    }
}

impl Drop for Shell {
    fn drop(&mut self) {
        for child in &mut self.background {
            // The program may have exited already.
            drop(child.kill());
            drop(child.wait());
        }
        let stop = r#"shopt -s nullglob
            for file in "$MACHINES"/*/run/*.active; do
              DESTDIR=${file%/run/*} systemctl stop --signal=KILL "$(basename "$file" .active)"
            done
            tail -n 15 /dev/null "$MACHINES"/*/run/*.log "$MACHINES"/../*.log"#;
        if let (Ok(logs), true) = (self.bash(stop).output(), std::thread::panicking()) {
            eprintln!("{}", String::from_utf8_lossy(&logs.stdout));
        }
    }
}

/// Waits until the node answers or rejects a request. It binds its port earlier than that.
fn wait_until_serving(node_file: &Path) {
    let text = fs::read_to_string(node_file).expect("the node's folder has node.toml");
    let settings: toml::Table = text.parse().expect("valid TOML");
    let address = settings["listen"].as_str().expect("an address");
    let deadline = Instant::now() + START_TIMEOUT;
    let mut stream = loop {
        match TcpStream::connect(address) {
            Ok(stream) => break stream,
            Err(error) => assert!(Instant::now() < deadline, "{address}: {error}"),
        }
        std::thread::sleep(Duration::from_millis(50));
    };
    stream.set_read_timeout(Some(START_TIMEOUT)).expect("a positive timeout");
    stream.write_all(b"GET /livez HTTP/1.0\r\n\r\n").expect("an open connection");
    drop(stream.read(&mut [0]));
}
