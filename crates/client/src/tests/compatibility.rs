//! Scripts depend on exit codes, so a released reason must keep its exit code.
//!
//! `CUPO_RELEASE=1` appends the current codes to the file that `tests/compatibility/release.sh`
//! records.

use super::permitted::is_permitted;
use api::v1::ErrorReason;
use std::collections::BTreeMap;
use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::Path;

#[test]
fn released_reasons_keep_their_exit_codes() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compatibility/commands.txt");
    let reasons = (0..1_000).filter_map(|number| ErrorReason::try_from(number).ok());
    let current: BTreeMap<&str, String> = reasons
        .map(|reason| {
            (
                api::reason::name(reason),
                api::reason::catalogue_entry(reason).exit.number().to_string(),
            )
        })
        .collect();
    if std::env::var_os("CUPO_RELEASE").is_some() {
        let mut released = OpenOptions::new().append(true).open(file).expect("commands.txt exists");
        for (reason, exit) in current {
            writeln!(released, "exit {exit} {reason}").expect("commands.txt is writable");
        }
        return;
    }
    let released = fs::read_to_string(file).expect("commands.txt is checked in");
    let released: Vec<_> =
        released.lines().filter_map(|line| line.strip_prefix("exit ")?.split_once(' ')).collect();
    assert!(released.len() > 100, "only {} reasons", released.len());
    for (exit, reason) in released.into_iter().filter(|(_, reason)| !is_permitted(reason)) {
        assert_eq!(current.get(reason).map(String::as_str), Some(exit), "{reason}");
    }
}
