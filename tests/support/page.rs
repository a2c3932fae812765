//! A terminal at which the commands of a page are typed as they stand there.
//!
//! It lies in a folder of its own with the examples of `cluster` in it. Only the ports are others: a
//! second test or a demo may have those of the page. And all machines are this one.

use super::cluster::{free_ports, turn};
use super::program::{Said, cupo, root};
use std::fs::{self, File};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use tempfile::TempDir;
use tokio::sync::MutexGuard;

/// The terminal. Servers that were begun at it end with it.
pub struct Terminal {
    folder: TempDir,
    port: u16,
    /// Lines that set the surroundings of those that follow.
    exports: Vec<String>,
    /// What runs in the background, with its line.
    servers: Vec<(String, Child)>,
    _turn: MutexGuard<'static, ()>,
}

impl Terminal {
    /// A terminal in a new folder, with nothing started.
    pub async fn open() -> Self {
        let turn = turn().await;
        let folder = tempfile::tempdir().expect("a temporary directory");
        let (exports, servers) = (vec!["export CUPO_LANG=en".to_owned()], Vec::new());
        let terminal = Self { folder, port: free_ports(), exports, servers, _turn: turn };
        for example in ["cluster/three", "cluster/machines"] {
            let own = terminal.folder().join(example);
            fs::create_dir_all(&own).expect("a new directory");
            for entry in fs::read_dir(root().join(example)).expect("it is in the project") {
                let file = entry.expect("an entry").path();
                let text = fs::read_to_string(&file).expect("a file of settings");
                let name = file.file_name().expect("a file has a name");
                fs::write(own.join(name), terminal.with_ports(&text)).expect("it can be written");
            }
        }
        terminal
    }

    /// The folder in which everything is typed.
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Where a node listens.
    pub fn address(&self, node: u16) -> String {
        format!("127.0.0.1:{}", self.port + node - 1)
    }

    fn with_ports(&self, text: &str) -> String {
        (0..8).fold(text.replace("10.0.0.", "127.0.0."), |text, nth| {
            text.replace(&format!(":{}", 7_401 + nth), &format!(":{}", self.port + nth))
        })
    }

    /// Types a line and waits for its end; what ends with `&` runs on.
    pub fn types(&mut self, line: &str) -> Said {
        let line = self.with_ports(line);
        if line.starts_with("export ") {
            self.exports.push(line);
            return Said { code: Some(0), out: String::new(), err: String::new() };
        }
        if let Some(server) = line.strip_suffix(" &") {
            // In the place of the shell, so that whoever ends it ends the server.
            let mut shell = self.shell(&format!("exec {server}"));
            let log = File::options().create(true).append(true).open(self.folder().join("log"));
            let log = log.expect("a log");
            shell.stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
            self.servers.push((line, shell.spawn().expect("a shell")));
            return Said { code: Some(0), out: String::new(), err: String::new() };
        }
        self.shell(&line).output().expect("a shell").into()
    }

    /// Types the commands of a section, one after the other; each must do what it says, but those
    /// before which the page announces a reason: they end with it.
    pub fn follows(&mut self, section: &Section) {
        for Typed { line, reason } in &section.lines {
            let said = self.types(line);
            match reason {
                None => assert_eq!(said.code, Some(0), "{line}\n{}{}", said.out, said.err),
                Some(reason) => {
                    assert_eq!(said.told("reason"), Some(reason.as_str()), "{line}\n{}", said.err);
                }
            }
        }
    }

    fn shell(&self, line: &str) -> Command {
        // `cupo` is the built program, without the surroundings of this test.
        let clean = cupo(&[]);
        let program = Path::new(clean.get_program()).parent().expect("it lies in a folder");
        let path = std::env::var("PATH").unwrap_or_default();
        let mut shell = Command::new("bash");
        for (variable, value) in clean.get_envs() {
            match value {
                Some(value) => shell.env(variable, value),
                None => shell.env_remove(variable),
            };
        }
        let script = format!("{}\n{line}", self.exports.join("\n"));
        shell.env("PATH", format!("{}:{path}", program.display())).current_dir(self.folder());
        shell.args(["-c", &script]);
        shell
    }

    /// The machine of a node is lost: its process at once, and its disk.
    pub fn lose(&mut self, node: u16) {
        self.end(node, "KILL");
        let data = self.folder().join(format!("data/three/node-{node}"));
        fs::remove_dir_all(data).expect("it had data");
    }

    /// Stops a node as planned.
    pub fn stop(&mut self, node: u16) {
        self.end(node, "TERM");
    }

    fn end(&mut self, node: u16, signal: &str) {
        let file = format!("node-{node}.toml");
        let at = self.servers.iter().position(|(line, _)| line.contains(&file));
        let (_, mut server) = self.servers.remove(at.expect("the node was started"));
        let process = server.id().to_string();
        let sent = Command::new("kill").arg(format!("-{signal}")).arg(process).status();
        assert!(sent.is_ok_and(|sent| sent.success()), "{signal} cannot be sent");
        server.wait().expect("a child can be waited for");
    }

    /// The end of what the servers wrote.
    pub fn log(&self) -> String {
        let all = fs::read_to_string(self.folder().join("log")).unwrap_or_default();
        let lines: Vec<&str> = all.lines().collect();
        lines[lines.len().saturating_sub(30)..].join("\n")
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        for (_, server) in &mut self.servers {
            // It may have ended by itself.
            drop(server.kill());
            drop(server.wait());
        }
        if std::thread::panicking() {
            eprintln!("{}", self.log());
        }
    }
}

/// A command as it stands on a page.
struct Typed {
    line: String,
    /// The reason with which it ends, where the page says so.
    reason: Option<String>,
}

/// The commands under a heading of a page.
pub struct Section {
    lines: Vec<Typed>,
}

impl Section {
    /// Reads the commands of a page in `cluster/docs/`, from this heading up to the next one.
    pub fn of_cluster_page(file: &str, heading: &str) -> Self {
        let page = fs::read_to_string(root().join("cluster/docs").join(file)).expect(file);
        let mut lines = page.lines().skip_while(|line| *line != heading).skip(1);
        let (mut typed, mut is_code, mut reason) = (Vec::new(), false, None);
        for line in lines.by_ref().take_while(|line| !line.starts_with('#')) {
            if line.starts_with("```") {
                is_code = !is_code;
            } else if let Some(command) = line.strip_prefix("$ ").filter(|_| is_code) {
                // `# …` says what it is for.
                let line = command.split("  #").next().unwrap_or(command).trim_end().to_owned();
                typed.push(Typed { line, reason: reason.take() });
            } else if let Some((_, rest)) = line.split_once("fails with `") {
                reason = rest.split_once('`').map(|(reason, _)| reason.to_owned());
            }
        }
        assert!(!typed.is_empty(), "the page has no commands under {heading:?}");
        Self { lines: typed }
    }
}
