//! Tests of bed boards.

use crate::tests::check;
use crate::tests::script::Script;
use alloc::format;

const WITH_BOARD: &str = "
    1 o1 level 9 => ok
    2 f1 report OCIMB000011/icu #2 total=4 free=2 board=3 => ok
";

/// Returns the number of beds on the ICU's board.
fn board_size(script: &Script) -> Option<usize> {
    let ward = script.ledger.service(script.service("OCIMB000011/icu"))?.ward.as_ref()?;
    Some(ward.board.as_ref()?.beds.len())
}

#[test]
fn board_lasts_until_the_numbers_change() {
    for (line, expected) in [
        ("f1 heartbeat OCIMB000011 => ok", Some(3)),
        ("f1 as-before OCIMB000011/icu => ok", Some(3)),
        ("f1 report OCIMB000011/icu #3 total=4 free=2 => ok", Some(3)),
        ("f1 count OCIMB000011/icu total=4 free=2 => ok", Some(3)),
        ("d1 hold OCIMB000011/icu => granted 0 at 0", Some(3)),
        ("f1 report OCIMB000011/icu #3 total=4 free=2 board=512 => ok", Some(512)),
        ("f1 report OCIMB000011/icu #3 total=4 free=1 => ok", None),
        ("f1 count OCIMB000011/icu total=4 free=1 => ok", None),
        ("o1 close-service OCIMB000011/icu => ok", None),
    ] {
        assert_eq!(board_size(&check(&format!("{WITH_BOARD} 3 {line}"))), expected, "{line}");
    }
}

#[test]
fn board_changes_the_digest_but_no_event_or_availability() {
    let [small, large] = [1, 100].map(|beds| {
        check(&format!(
            "{WITH_BOARD}
            3 f1 report OCIMB000011/icu #3 total=4 free=1 board={beds} => ok
            4 d1 hold OCIMB000011/icu => granted 0 at 0"
        ))
    });
    assert_eq!(small.events, large.events);
    assert_ne!(small.ledger.digest(), large.ledger.digest());
}

#[test]
fn board_needs_level_9() {
    check(
        "
        1 o1 level 8 => ok
        2 f1 report OCIMB000011/icu #2 total=4 free=2 board=3 => UpgradeUnfinished
        ",
    );
}
