//! Checks the project's source conventions and dependency rules.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

/// Maximum line width.
const COLUMNS_MAX: usize = 100;
/// Maximum number of lines per file, excluding tests. Split longer files.
const FILE_LINES_MAX: usize = 600;
/// Maximum number of lines per function.
const FUNCTION_LINES_MAX: usize = 100;
/// Maximum number of lines in a crate's `lib.rs`.
const LIB_LINES_MAX: usize = 80;

/// Text that is banned from the sources, each with advice on what to do instead.
const BANNED_PATTERNS: [(&str, &str); 6] = [
    (concat!("TO", "DO"), "do it, or open an issue"),
    (concat!("FIX", "ME"), "fix it"),
    (concat!("\"SKIP", "PED"), "a test that returns early counts as passed; see tests/README.md"),
    (concat!("should_", "panic"), "assert the result that the caller gets"),
    (concat!("mod ut", "ils"), "name the module after its subject"),
    (concat!("mod com", "mon"), "name the module after its subject"),
];

#[test]
fn sources_follow_conventions() {
    let mut found = String::new();
    for path in sources() {
        let text = std::fs::read_to_string(&path).expect("a source file is UTF-8 text");
        let name = path.strip_prefix(root()).expect("the file is inside the workspace");
        for problem in find_violations(name, &text) {
            writeln!(found, "{}:{problem}", name.display())
                .expect("writing to a String cannot fail");
        }
    }
    assert!(found.is_empty(), "\n{found}");
}

/// An ignored test names its suite, as in `#[ignore = "suite: browser"]`. It would never run if no
/// CI script ran that suite.
#[test]
fn ignored_tests_name_a_suite_that_ci_runs() {
    let read = |name| std::fs::read_to_string(root().join(name)).expect("the script is readable");
    let scripts = [".ci/run", ".ci/nightly"].map(read).concat();
    let calls = scripts.split("run_suite ").skip(1);
    let suites: Vec<_> = calls
        .filter_map(|call| call.split([' ', ';', '\n']).next())
        .flat_map(|list| list.split(','))
        .collect();

    for path in sources().iter().filter(|path| !path.ends_with("tests/lint/tidy.rs")) {
        let text = std::fs::read_to_string(path).expect("a source file is UTF-8 text");
        let attributes = text.lines().map(str::trim).filter(|line| line.starts_with("#["));
        let ignores = |line: &&str| {
            line.starts_with("#[ignore")
                || line.starts_with("#[cfg_attr") && line.contains("ignore")
        };
        for line in attributes.filter(ignores) {
            let suite =
                line.strip_prefix("#[ignore = \"suite: ").and_then(|n| n.strip_suffix("\"]"));
            let known = suite.is_some_and(|suite| suites.contains(&suite));
            assert!(known, "{}: {line}: name a suite that CI runs", path.display());
        }
    }
}

#[test]
fn architecture_doc_lists_every_crate() {
    let architecture = std::fs::read_to_string(root().join("crates/ARCHITECTURE.md"))
        .expect("ARCHITECTURE.md is readable");
    for manifest in manifests() {
        let folder = manifest.parent().expect("a manifest has a parent directory");
        let name = folder.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let is_crate = folder.parent().is_some_and(|parent| parent.ends_with("crates"));
        let is_listed = architecture.contains(&format!("`{name}/src/"));
        assert!(!is_crate || is_listed, "{name} is missing from ARCHITECTURE.md");
    }
}

fn find_violations(path: &Path, text: &str) -> Vec<String> {
    let mut found = Vec::new();
    for (number, line) in text.lines().enumerate() {
        let number = number + 1;
        // Test files are exempt, so that data tables can keep one row per line.
        let in_tests_dir = path.components().any(|part| part.as_os_str() == "tests");
        if line.chars().count() > COLUMNS_MAX && !in_tests_dir {
            found.push(format!("{number}: more than {COLUMNS_MAX} columns"));
        }
        for (word, advice) in BANNED_PATTERNS {
            if line.contains(word) && !path.ends_with("tests/lint/tidy.rs") {
                found.push(format!("{number}: {word}: {advice}"));
            }
        }
    }
    if !text.starts_with("//!") && !path.ends_with("build.rs") && !text.starts_with("#!") {
        found.push("1: a file must begin with a module comment (//!)".to_string());
    }
    let is_test = path.to_str().is_some_and(|p| p.contains("test"));
    let non_test = non_test_lines(text);
    let lines_max = if path.ends_with("lib.rs") { LIB_LINES_MAX } else { FILE_LINES_MAX };
    if non_test > lines_max && !is_test {
        found.push(format!("1: {non_test} lines outside tests; at most {lines_max}"));
    }
    if !is_test {
        found.extend(long_functions(text));
    }
    found
}

/// Returns the number of lines before the inline test module. `mod tests;` declarations do not
/// count as its start.
pub(super) fn non_test_lines(text: &str) -> usize {
    let lines: Vec<&str> = text.lines().collect();
    let begins = |pair: &[&str]| {
        pair[0] == "#[cfg(test)]" && pair[1].starts_with("mod ") && pair[1].ends_with('{')
    };
    lines.windows(2).position(begins).unwrap_or(lines.len())
}

/// Returns a message for each function longer than `FUNCTION_LINES_MAX`.
fn long_functions(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut open: Option<(usize, usize)> = None;
    for (number, line) in text.lines().take(non_test_lines(text)).enumerate() {
        let indent = line.len() - line.trim_start().len();
        let head = line.trim_start();
        let begins =
            ["fn ", "pub fn ", "pub(crate) fn ", "pub(crate) fn ", "async fn ", "const fn "]
                .iter()
                .any(|start| head.starts_with(start))
                || (head.starts_with("pub") && head.contains(" fn "));
        if begins && open.is_none_or(|(_, outer)| indent <= outer) {
            open = Some((number, indent));
        }
        if let Some((first, _)) = open.filter(|(_, outer)| head == "}" && indent == *outer) {
            let lines = number - first + 1;
            if lines > FUNCTION_LINES_MAX {
                found.push(format!("{}: a function of {lines} lines", first + 1));
            }
            open = None;
        }
    }
    found
}

pub(super) fn sources() -> Vec<PathBuf> {
    files(&root(), &|path| path.extension().is_some_and(|extension| extension == "rs"))
}

pub(super) fn manifests() -> Vec<PathBuf> {
    let all = files(&root(), &|path| path.ends_with("Cargo.toml"));
    all.into_iter().filter(|path| *path != root().join("Cargo.toml")).collect()
}

fn files(folder: &Path, wanted: &dyn Fn(&Path) -> bool) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let entries = std::fs::read_dir(folder).expect("the directory is readable");
    for entry in entries {
        let path = entry.expect("the directory entry is readable").path();
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        if path.is_dir()
            && !["target", "generated", "node_modules"].contains(&name)
            && !name.starts_with('.')
        {
            found.extend(files(&path, wanted));
        } else if wanted(&path) {
            found.push(path);
        }
    }
    found.sort();
    found
}

pub(super) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .expect("the package is inside the workspace")
        .to_path_buf()
}
