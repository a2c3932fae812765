//! Visits of a series that are booked when their days open. The horizon starts at hour 40.

use crate::model::{CommitmentId, Moment};
use crate::tests::script::{START_SECONDS, Script};
use alloc::format;
use alloc::vec::Vec;

#[track_caller]
fn check(table: &str) -> Script {
    super::practitioners::check(&format!(
        "0 o1 level 12 => ok
        0 - register 1 registered => person 1
        1 f3 hours CARD 10 11 34 35 staff=7 until=40 next=0 => ok
        {table}"
    ))
}

const SERIES: &str = "2 d1 series CARD 10 34 58 82 person=1 staff=7 later=1 => series 0 11";
const ROLL: &str = "f3 roll CARD 58 59 staff=7 until=60 next=0 => ok";

fn hour(start: Moment) -> u64 {
    (start.seconds() - START_SECONDS) / 3_600
}

/// Returns the hours of the series' booked, pending and unbooked visits.
fn visits(script: &Script) -> [Vec<u64>; 3] {
    let ledger = &script.ledger;
    let live = ledger.series_visits(CommitmentId(0)).filter(|(_, it)| it.status.is_live());
    let mut booked: Vec<_> = live.map(|(_, it)| hour(ledger.slot_start_of(it.place))).collect();
    booked.sort_unstable();

    let Some(series) = ledger.pending_series().get(0).filter(|it| it.cancelled.is_none()) else {
        return [booked, Vec::new(), Vec::new()];
    };
    let hours = |starts: &[Moment]| starts.iter().copied().map(hour).collect();
    [booked, hours(&series.starts), hours(&series.unbooked)]
}

#[test]
fn visits_are_booked_as_their_days_open() {
    assert_eq!(visits(&check(SERIES)), [&[10, 34][..], &[58, 82], &[]]);
    assert_eq!(visits(&check(&format!("{SERIES}\n3 {ROLL}"))), [&[10, 34, 58][..], &[82], &[]]);

    let script = check(&format!(
        "{SERIES}
        3 {ROLL}
        4 f3 roll CARD 82 staff=7 until=90 next=0 => ok
        # The visits belong to the desk that booked the series.
        5 d2 cancel 3 => NotYours"
    ));
    assert_eq!(visits(&script), [&[10, 34, 58, 82][..], &[], &[]]);
    assert_eq!(script.ledger.pending_series().count(), 0);
}

#[test]
fn only_staff_book_beyond_the_horizon_and_only_on_request() {
    check(
        "2 c1 series CARD 10 58 person=1 later=1 => RoleMissing
        2 d1 series CARD 10 58 person=1 => SeriesBroken
        # More than two years ahead.
        2 d1 series CARD 10 18000 person=1 later=1 => SeriesBroken",
    );
}

#[test]
fn day_off_leaves_one_visit_for_reception_and_books_the_rest() {
    let mut script = check(&format!("{SERIES}\n3 f3 roll CARD 82 staff=7 until=90 next=0 => ok"));
    assert_eq!(visits(&script), [&[10, 34, 82][..], &[], &[58]]);

    script.lines(
        "4 f3 cancel-pending 0 59 => NoPendingVisit
        4 f3 cancel-pending 0 58 => ok
        4 f3 cancel-pending 0 => NoPendingVisit",
    );
}

#[test]
fn older_series_gets_a_contested_slot() {
    let script = check(&format!(
        "{SERIES}
        2 d1 series CARD 11 58 person=2 later=1 => series 2 1
        3 {ROLL}"
    ));
    assert_eq!(visits(&script)[0], [10, 34, 58]);
    assert_eq!(script.ledger.pending_series().get(2).unwrap().unbooked.len(), 1);
}

#[test]
fn cancelling_one_visit_keeps_the_pending_ones() {
    let script = check(&format!("{SERIES}\n3 d1 cancel 1 => ok\n4 {ROLL}"));
    assert_eq!(visits(&script), [&[10, 58][..], &[82], &[]]);
}

#[test]
fn cancelled_series_books_nothing_until_that_is_undone() {
    let cancelled = format!("{SERIES}\n3 d1 cancel-series 1 => ok\n4 {ROLL}");
    assert_eq!(visits(&check(&cancelled)), [&[10][..], &[], &[]]);

    let undone = check(&format!("{cancelled}\n5 d1 correct 1 cancel => ok"));
    assert_eq!(visits(&undone), [&[10, 34, 58][..], &[82], &[]]);

    let expired = check(&format!("{cancelled}\n7300 - tick => ok"));
    assert_eq!(expired.ledger.pending_series().count(), 0);
}

#[test]
fn pending_visits_move_with_their_series() {
    let script = check(&format!("{SERIES}\n3 d1 move-series 0 1-1 => series 2 11\n4 {ROLL}"));
    assert_eq!(visits(&script), [&[11, 35, 59][..], &[83], &[]]);
}

#[test]
fn silent_series_stays_silent() {
    let script =
        check(&format!("2 f3 series CARD 10 58 person=1 later=1 silent=1 => series 0 1\n3 {ROLL}"));
    for id in [0, 1] {
        assert!(script.ledger.commitment(CommitmentId(id)).unwrap().visit_flags().silent);
    }
}

#[test]
fn death_suspends_pending_visits_until_it_is_undone() {
    let mut script = check(&format!("{SERIES}\n3 d2 died 1 => person 1\n4 {ROLL}"));
    assert_eq!(visits(&script)[0], [0; 0]);

    script.lines(
        "5 d3 died 1 mistake=namesake => restored 2 lost 0 and 0 referrals
        6 f3 roll OCIMB000023/card 82 staff=7 until=90 next=0 => ok",
    );
    assert_eq!(visits(&script), [&[10, 34, 58, 82][..], &[], &[]]);
}

#[test]
fn merged_patient_keeps_pending_visits_and_erasure_deletes_them() {
    let mut script = check(&format!("{SERIES}\n3 - register 2 registered => person 2"));
    assert!(!script.line("3 o1 same 1 2").starts_with(char::is_uppercase));
    script.lines(&format!("4 {}", ROLL.replace("CARD", "OCIMB000023/card")));
    assert_eq!(visits(&script), [&[10, 34, 58][..], &[82], &[]]);

    assert!(!script.line("5 o1 erase 2").starts_with(char::is_uppercase));
    assert_eq!(script.ledger.pending_series().count(), 0);
}

#[test]
fn second_series_is_rejected_only_on_request() {
    check(&format!(
        "{SERIES}
        3 d1 series CARD 11 35 person=1 later=1 only-visit=1 => SecondVisit
        3 d1 series CARD 11 35 person=1 later=1 => series 2 11"
    ));
}
