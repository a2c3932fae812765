//! A token issuer for a test cluster.

use super::Cluster;
use super::program::{cupo, run};
use std::fs;
use std::path::{Path, PathBuf};

/// Creates a token issuer, and a `callers` file that trusts it and localhost.
pub fn write_callers_file(directory: &Path) -> PathBuf {
    token_command(directory, "keys new three --to issuer.toml");
    let keys = directory.join("keys.json");
    let callers = directory.join("callers.toml");
    fs::write(&keys, token_command(directory, "keys publish issuer.toml")).expect("it is writable");
    let text =
        format!("trust_loopback = true\n[[issuer]]\nissuer = \"cupo://three\"\nkeys = {keys:?}\n");
    fs::write(&callers, text).expect("the directory is writable");
    callers
}

/// Returns a token for a login such as `operator:1`. `login` may also include further command-line
/// options.
pub fn token(cluster: &Cluster, login: &str) -> String {
    let arguments = format!("issue --keys issuer.toml --for {login}");
    token_command(cluster.directory(), &arguments).trim().to_owned()
}

fn token_command(directory: &Path, arguments: &str) -> String {
    let mut command = cupo(&["token"]);
    command.args(arguments.split(' ')).current_dir(directory);
    run(command).expect_success()
}
