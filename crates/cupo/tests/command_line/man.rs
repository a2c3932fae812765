//! `cupo man`.

use super::{cupo, text};
use std::fs;

#[test]
fn every_command_has_a_man_page_in_both_languages() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    for (language, heading) in [("en", ".SH OPTIONS\n"), ("es", ".SH OPCIONES\n")] {
        let directory = folder.path().join(language).join("man1");
        cupo().args(["--lang", language, "man"]).arg(&directory).assert().success();
        let read = |name: &str| {
            let page = fs::read_to_string(directory.join(format!("{name}.1"))).expect(name);
            page.replace("\\-", "-")
        };
        let mut pending = vec!["cupo".to_owned()];
        let mut count = 0;
        while let Some(name) = pending.pop() {
            let page = read(&name);
            assert!(page.contains(concat!("cupo ", env!("CARGO_PKG_VERSION"))), "{page}");
            assert_eq!(page.contains("\\fB--request-id"), name == "cupo", "{page}");
            let listed = page.lines().filter_map(|line| line.strip_suffix("(1)"));
            pending.extend(listed.filter(|line| !line.contains(' ')).map(str::to_owned));
            count += 1;
        }
        assert!(count > 100, "only {count} pages were found");
        let page = read("cupo-server-run");
        for expected in [heading, "cupo server run", "--config <FILE>", "cupo(1)"] {
            assert!(page.contains(expected), "{expected}: {page}");
        }
    }
}

#[test]
fn unwritable_man_directory_is_named_in_the_error() {
    let output = cupo().args(["man", "/dev/null/man1"]).output().expect("the binary runs");
    let stderr = text(&output.stderr);
    assert!(!output.status.success() && stderr.contains("/dev/null/man1"), "{stderr}");
}
