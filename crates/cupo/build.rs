//! Finds the commit that `cupo version` shows.
//!
//! It reads the repository's files, because `cargo install --git` works without a git program.
//! Outside a checkout, `SOURCE_COMMIT` names the commit; without it the commit is unknown.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

fn main() {
    println!("cargo::rerun-if-env-changed=SOURCE_COMMIT");
    // Look only at the workspace's own `.git`, not at parent directories, because the sources may
    // have been unpacked inside another repository.
    let root = Path::new("../..");
    let commit =
        env::var("SOURCE_COMMIT").ok().and_then(valid_commit_hash).or_else(|| head_commit(root));
    if let Some(commit) = commit {
        println!("cargo::rustc-env=BUILT_FROM_COMMIT={commit}");
    }
}

/// The commit that is checked out.
fn head_commit(root: &Path) -> Option<String> {
    let (own, shared) = git_directories(root)?;
    rerun_if_changed(&own.join("HEAD"));
    let head = read(&own.join("HEAD"))?;
    let Some(branch) = head.strip_prefix("ref: ") else { return valid_commit_hash(head) };
    if shared.join("reftable").is_dir() {
        [&own, &shared].iter().for_each(|directory| rerun_if_changed(&directory.join("reftable")));
        let output = Command::new("git").args(["rev-parse", "HEAD"]).current_dir(root).output();
        return valid_commit_hash(String::from_utf8(output.ok()?.stdout).ok()?);
    }
    let loose = shared.join(branch);
    if let Some(commit) = read(&loose) {
        rerun_if_changed(&loose);
        return valid_commit_hash(commit);
    }
    // The branch is only in `packed-refs`. The next commit creates its own file under `refs/heads`,
    // so watch that directory.
    rerun_if_changed(&shared.join("refs/heads"));
    let packed = read(&shared.join("packed-refs"))?;
    let mut lines = packed.lines().filter_map(|line| line.split_once(' '));
    lines
        .find(|(_, name)| *name == branch)
        .and_then(|(commit, _)| valid_commit_hash(commit.to_owned()))
}

/// Returns the checkout's own git directory and the shared one that holds the branches. They differ
/// in a linked worktree.
fn git_directories(root: &Path) -> Option<(PathBuf, PathBuf)> {
    let link = root.join(".git");
    let own = if link.is_dir() { link } else { root.join(read(&link)?.strip_prefix("gitdir: ")?) };
    let shared = own.join(read(&own.join("commondir")).unwrap_or_default());
    Some((own, shared))
}

/// Tells Cargo to rerun this script when `path` changes. A missing path is skipped, because Cargo
/// would then rerun the script on every build.
fn rerun_if_changed(path: &Path) {
    if path.exists() {
        println!("cargo::rerun-if-changed={}", path.display());
    }
}

fn read(file: &Path) -> Option<String> {
    fs::read_to_string(file).ok().map(|text| text.trim().to_owned())
}

/// The text, if it is a commit hash.
fn valid_commit_hash(text: String) -> Option<String> {
    let text = text.trim();
    let is_hash = text.len() >= 7 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_hash.then(|| text.to_owned())
}
