//! Runs the built binary as a user would.

use rustix::process::{Pid, Signal, WaitOptions, kill_process, waitpid};
use std::fs::{self, File};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output};
use std::sync::OnceLock;

/// The output and exit code of a command.
#[derive(Clone, Debug)]
pub struct CommandOutput {
    /// The exit code, or `None` if a signal killed the process.
    pub code: Option<i32>,
    /// Standard output.
    pub out: String,
    /// Standard error.
    pub err: String,
}

impl CommandOutput {
    /// Returns the value of a `title: value` line on stderr, such as `reason`.
    pub fn stderr_field(&self, title: &str) -> Option<&str> {
        let prefix = format!("{title}: ");
        self.err.lines().rev().find_map(|line| line.strip_prefix(&prefix))
    }

    /// Asserts that the command succeeded and returns its stdout.
    #[track_caller]
    pub fn expect_success(self) -> String {
        assert_eq!(self.code, Some(0), "{}{}", self.out, self.err);
        self.out
    }

    /// Asserts that the command succeeded and parses its stdout as JSON.
    #[track_caller]
    pub fn json(self) -> serde_json::Value {
        let out = self.expect_success();
        serde_json::from_str(&out).unwrap_or_else(|error| panic!("{error}: {out}"))
    }
}

impl From<Output> for CommandOutput {
    fn from(output: Output) -> Self {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        Self { code: output.status.code(), out: text(&output.stdout), err: text(&output.stderr) }
    }
}

/// Returns a command for the built binary with these arguments, isolated from the user's cupo and
/// locale settings.
pub fn cupo(arguments: &[&str]) -> Command {
    let mut command = isolated_command(program());
    command.args(arguments);
    command
}

/// Returns a command for any program, isolated from the user's cupo and locale settings.
pub fn isolated_command(program: &Path) -> Command {
    let mut command = Command::new(program);
    for (variable, _) in std::env::vars_os() {
        let name = variable.to_string_lossy();
        if name.starts_with("CUPO_") || name.starts_with("LC_") || name == "LANG" {
            command.env_remove(&variable);
        }
    }
    command.env("XDG_CONFIG_HOME", "/nowhere");
    command
}

/// Runs a command to completion.
pub fn run(mut command: Command) -> CommandOutput {
    command.output().expect("the program starts").into()
}

/// Sends a signal to a child process that has not been reaped. After `SIGSTOP`, waits until the
/// process has stopped.
pub fn send_signal(child: &Child, signal: Signal) {
    let pid = Pid::from_child(child);
    kill_process(pid, signal).expect("the child exists");

    // On a busy machine, a node's threads can still acknowledge a write after `kill` has returned.
    if signal == Signal::STOP {
        let changed = waitpid(Some(pid), WaitOptions::UNTRACED).expect("the child exists");
        assert!(changed.is_some_and(|(_, status)| status.stopped()), "the child exited");
    }
}

/// The commit of the last release.
pub const LAST_RELEASE: &str = "e9ff0ef";

/// Unpacks the binary of a release from `TEST_RELEASES` into a directory, and returns its path.
pub fn unpack_release(release: &str, into: &Path) -> PathBuf {
    let folder = std::env::var_os("TEST_RELEASES").expect("TEST_RELEASES is set");
    let packed = Path::new(&folder).join(release).join("cupo.xz");

    let program = into.join("released");
    let unpacked = File::create(&program).expect("the directory is writable");
    let status = Command::new("xz").arg("-dc").arg(&packed).stdout(unpacked).status();
    assert!(status.expect("xz is installed").success(), "cannot unpack {}", packed.display());
    fs::set_permissions(&program, fs::Permissions::from_mode(0o700))
        .expect("permissions can be set");
    program
}

/// Returns the workspace root.
pub fn root() -> PathBuf {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    folder.parent().expect("the package is inside the workspace").to_owned()
}

/// Returns the path of the built binary, and builds it if it is missing.
fn program() -> &'static Path {
    static PROGRAM: OnceLock<PathBuf> = OnceLock::new();
    PROGRAM.get_or_init(|| {
        let test_exe =
            std::env::current_exe().expect("the path of the test executable is available");
        let build = test_exe.ancestors().find(|folder| folder.ends_with("build"));
        let path =
            build.expect("tests are built under target/PROFILE/build").with_file_name("cupo");
        if !path.exists() {
            let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
            let built = Command::new(cargo)
                .args(["build", "-p", "cupo"])
                .current_dir(root())
                .status()
                .expect("cargo can be run");
            assert!(built.success(), "cargo build -p cupo failed");
        }
        path
    })
}
