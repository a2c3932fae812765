//! Tests of bed count timestamps, and of manual counts, which do not say which commitments they
//! include.

use crate::tests::check;

#[test]
fn report_age_follows_its_count_time() {
    check(
        "
        1 f1 report OCIMB000011/icu #2 total=4 free=2 counted=1 => UpgradeUnfinished
        1 o1 level 3 => ok
        # A recount with unchanged numbers is fresh …
        7000 f1 report OCIMB000011/icu #2 total=4 free=2 counted=6900 => ok
        14100 d1 hold OCIMB000011/icu => granted 0 at 0
        # … but the same old count in a newer report is not.
        14100 f1 report OCIMB000011/icu #3 total=4 free=2 counted=6900 => ok
        14101 d1 hold OCIMB000011/icu => StaleFacility
        # Changed numbers also take their age from the count time.
        14102 f1 report OCIMB000011/icu #4 total=4 free=3 counted=6901 => ok
        14102 d1 hold OCIMB000011/icu => StaleFacility
        # Without a count time, a report is fresh if its numbers change.
        14103 f1 report OCIMB000011/icu #5 total=4 free=3 => ok
        14103 d1 hold OCIMB000011/icu => StaleFacility
        14103 f1 report OCIMB000011/icu #6 total=4 free=2 => ok
        14103 d1 hold OCIMB000011/icu => granted 1 at 0
        # A repeated count does not undo the freshness from a heartbeat.
        30000 f1 heartbeat OCIMB000011 => ok
        30001 f1 report OCIMB000011/icu #7 total=4 free=2 counted=14103 => ok
        30001 d1 hold OCIMB000011/icu => granted 2 at 0
        ",
    );
}

#[test]
fn future_or_outdated_count_time_is_rejected() {
    let script = check(
        "
        0 o1 level 3 => ok
        1000 f1 report OCIMB000011/icu #2 total=4 free=2 counted=1301 => CountedOutside
        # Clock skew: a count time in the future is capped at the report time.
        1000 f1 report OCIMB000011/icu #2 total=4 free=2 counted=1300 => ok
        1001 f1 report OCIMB000011/icu #3 total=4 free=2 counted=699 => CountedOutside
        1001 f1 count OCIMB000011/icu total=4 free=2 counted=699 => CountedOutside
        1001 f1 report OCIMB000011/icu #3 total=4 free=1 counted=700 => ok
        ",
    );
    let (_, service) =
        script.ledger.service_of(script.place("OCIMB000011/icu")).expect("the service exists");
    let last_heard = service
        .ward
        .as_ref()
        .map(|ward| ward.last_heard.seconds() - crate::tests::script::START_SECONDS);
    assert_eq!(last_heard, Some(700));
}

#[test]
fn older_count_never_replaces_a_newer_one() {
    check(
        "
        0 o1 level 12 => ok
        1000 f1 count OCIMB000011/icu total=4 free=0 counted=990 => ok
        1001 f1 count OCIMB000011/icu total=4 free=3 counted=989 => CountedOutside
        1001 f1 report OCIMB000011/icu #2 total=4 free=3 counted=750 => CountedOutside
        1001 f1 as-before OCIMB000011/icu counted=750 => CountedOutside
        1001 d1 hold OCIMB000011/icu => Taken
        # A count without a time is made now.
        1001 f1 count OCIMB000011/icu total=4 free=3 => ok
        1001 d1 hold OCIMB000011/icu => granted 0 at 0
        ",
    );
}

#[test]
fn counts_of_the_same_time_have_a_fixed_order() {
    check(
        "
        0 o1 level 12 => ok
        1 d1 book OCIMB000011/icu => granted 0 at 0
        100 f1 count OCIMB000011/icu total=4 free=2 counted=90 => ok
        100 f1 count OCIMB000011/icu total=4 free=3 counted=90 => CountedOutside
        100 f1 count OCIMB000011/icu total=4 free=1 counted=90 => ok
        100 d1 hold OCIMB000011/icu => Taken
        100 f1 report OCIMB000011/icu #2 total=4 free=1 through=1 counted=90 => ok
        100 f1 count OCIMB000011/icu total=4 free=0 counted=90 => CountedOutside
        # A copy of the report does not subtract the booking again.
        100 f1 count OCIMB000011/icu total=4 free=1 counted=90 => ok
        100 d1 hold OCIMB000011/icu => granted 1 at 0
        ",
    );
}

#[test]
fn fast_clock_neither_reorders_counts_nor_hides_a_full_ward() {
    check(
        "
        0 o1 level 12 => ok
        1000 f1 count OCIMB000011/icu total=4 free=2 counted=1200 => ok
        # The same clock's earlier count arrives late, before or after the time that it states.
        1010 f1 count OCIMB000011/icu total=4 free=3 counted=1100 => CountedOutside
        1150 f1 count OCIMB000011/icu total=4 free=3 counted=1100 => CountedOutside
        # Staff, whose clock is right, say that the ward is full.
        1160 f1 count OCIMB000011/icu total=4 free=0 counted=1160 => ok
        1170 f1 count OCIMB000011/icu total=4 free=2 counted=1165 => CountedOutside
        1170 d1 hold OCIMB000011/icu => Taken
        1201 f1 count OCIMB000011/icu total=4 free=2 counted=1201 => ok
        1201 d1 hold OCIMB000011/icu => granted 0 at 0
        ",
    );
}

#[test]
fn manual_count_includes_only_arrived_patients() {
    check(
        "
        0 o1 level 3 => ok
        1 d1 book OCIMB000011/icu => granted 0 at 0
        1 d1 book OCIMB000011/icu => granted 1 at 0
        9 f1 arrive 1 => ok
        # Three beds are empty, one of them reserved for a patient who has not arrived.
        10 f1 count OCIMB000011/icu total=4 free=3 => ok
        10 d1 hold OCIMB000011/icu + OCIMB000011/icu => granted 2 at 0,0
        10 d1 hold OCIMB000011/icu => Taken
        11 d1 release 2 => ok
        # At second 8 neither patient had arrived, so one of three empty beds is free.
        11 f1 count OCIMB000011/icu total=4 free=3 counted=8 => ok
        11 d1 hold OCIMB000011/icu => granted 4 at 0
        11 d1 hold OCIMB000011/icu => Taken
        12 f1 count OCIMB000011/icu total=4 free=3 available=4 => Inconsistent Available
        12 f1 count OCIMB000011/icu total=5 free=4 => claim over 4
        12 f1 count OCIMB000011/icu total=4 free=0 => overcommitted 2
        12 f3 count OCIMB000023/card total=4 free=4 => WrongKind
        # The ward's own system continues its report sequence where it left off.
        13 f1 report OCIMB000011/icu #1 total=4 free=4 => stale 1
        13 f1 report OCIMB000011/icu #2 total=4 free=4 => ok
        ",
    );
}

#[test]
fn unchanged_count_keeps_acknowledged_beds() {
    check(
        "
        0 o1 level 3 => ok
        1 f1 as-before OCIMB000011/ward => NeverReported
        1 d1 book OCIMB000011/icu => granted 0 at 0
        2 f1 arrive 0 => ok
        3 f1 count OCIMB000011/icu total=4 free=0 => ok
        4 f1 discharge 0 => ok
        5 f1 ack OCIMB000011/icu 1 => ok
        7300 f1 as-before OCIMB000011/icu => ok
        7300 d1 hold OCIMB000011/icu => granted 1 at 0
        7300 d1 hold OCIMB000011/icu => Taken
        # Only this ward was counted.
        7300 d1 hold OCIMS000015/icu => StaleFacility
        ",
    );
}
