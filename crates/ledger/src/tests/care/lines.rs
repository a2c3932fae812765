//! Prescription lines and the stock behind them.

use alloc::format;

#[track_caller]
fn check(table: &str) {
    let table = format!(
        "
        0 o1 level 9 => ok
        0 - register 1 registered => person 1
        0 - feed IMB 1 1:active:0:never => fed 1 unknown 0
        0 o1 medicine => ok
        1 f1 enter-line HERE 2 folio=A-77 => recorded 1
        {table}
        "
    );
    crate::tests::check(&table.replace("HERE", "OCIMB000011"));
}

#[test]
fn closed_building_offers_no_packs() {
    check(
        "
        2 o1 level 11 => ok
        2 f1 suspend OCIMB000011 all building lasts=60 => ok
        3 f1 stock HERE 5 => ok
        4 f1 reserve-line HERE line=1 => NoStock
        62 f1 dispense HERE 2 => ok
        ",
    );
}

#[test]
fn packs_are_released_while_their_building_is_closed() {
    for closure in [
        "3 o1 level 11 => ok
        4 f1 suspend OCIMB000011 all building lasts=60 => ok",
        "3 o1 level 10 => ok
        4 f1 suspend OCIMB000011 all building lasts=60 => ok
        4 f1 dispense HERE 3 => TooManyPacks
        4 o1 level 11 => ok",
    ] {
        check(&format!(
            "2 f1 stock HERE 5 => ok
            {closure}
            5 f1 dispense HERE 2 => NotReserved
            6 f1 resume OCIMB000011 all => ok
            7 f1 dispense HERE 2 => ok"
        ));
    }
}

#[test]
fn another_spelling_is_the_same_line() {
    check(
        "
        2 o1 level 10 => ok
        3 f1 enter-line HERE 2 folio=A77 => LineExists
        4 f1 cancel-line line=1 => ok
        5 f1 enter-line HERE 2 folio=A/077 => recorded 1
        5 f1 enter-line HERE 2 folio=B77 => recorded 2
        ",
    );
}

#[test]
fn handover_cancels_a_duplicate_from_level_nine() {
    check(
        "
        1 f1 enter-line HERE 2 folio=A77 => recorded 2
        2 f1 stock HERE 9 => ok
        3 o1 level 10 => ok
        4 f1 dispense HERE 1 line=2 => ok
        5 f1 dispense HERE 1 line=1 => LineClosed
        6 f1 dispense HERE 1 line=2 => ok
        ",
    );
}

#[test]
fn duplicate_of_a_supplied_line_gets_no_packs() {
    check(
        "
        1 f1 enter-line HERE 2 folio=A77 => recorded 2
        2 f1 stock HERE 9 => ok
        3 f1 dispense HERE 2 line=1 => ok
        3 f1 enter-line HERE 2 folio=A077 => recorded 3
        4 o1 level 10 => ok
        5 f1 dispense HERE 1 line=2 => LineExists
        6 f1 release-line line=2 => ok
        7 f1 reserve-line HERE line=2 => LineExists
        7 f1 release-line line=3 => NotReserved
        ",
    );
}

#[test]
fn undone_handover_of_a_cancelled_line_serves_the_next() {
    check(
        "
        1 o1 level 10 => ok
        1 f1 enter-line HERE 1 folio=B1 => recorded 2
        2 f1 stock HERE 1 => ok
        3 f1 dispense HERE 1 line=1 => ok
        4 f1 cancel-line line=1 => ok
        5 f1 undo-dispense HERE line=1 => ok
        6 f1 dispense HERE 1 line=2 => ok
        ",
    );
}

#[test]
fn medicine_that_becomes_controlled_loses_its_reservations() {
    for (level, group, outcome) in [(9, 2, "ok"), (10, 5, "ok"), (10, 2, "NotReserved")] {
        let upgrade = if level == 10 { "o1 level 10" } else { "- tick" };
        check(&format!(
            "
            2 {upgrade} => ok
            2 f1 stock HERE 9 => ok
            3 o1 medicine group={group} => ok
            4 f1 release-line => {outcome}
            "
        ));
    }
}
