//! Attendance confirmation, waiting lists and series.

use super::publishing::check;
use crate::limits::{WAITING_ENTRIES_MAX, WAITING_OFFERS_MAX};
use crate::model::{CommitmentId, Moment};
use crate::tests::script::START_SECONDS;
use alloc::format;

#[test]
fn patient_confirms_attendance_unless_slot_is_blocked() {
    let script = check(
        "
        1 d1 book 0-0 person=1 => granted 0 at 0
        1 d1 book OCIMB000011/icu => granted 1 at 0
        2 d1 attend 1 => WrongKind
        2 c2 attend 0 named=2 => OtherPerson
        3 c7 attend 0 named=1 => ok
        4 d1 attend 0 => ok
        5 f3 block 0 0 1 => ok
        5 d1 attend 0 => Blocked
        3600 d1 attend 0 => SlotBegun
        ",
    );
    let extras = script.ledger.commitment(CommitmentId(0)).unwrap().extras();
    assert_eq!(extras.attendance_confirmed_at, Some(Moment::from_seconds(START_SECONDS + 3)));
}

#[test]
fn waiting_list_offer_lasts_an_hour_and_is_made_once() {
    check(
        "
        1 f3 hours CARD 2 10 11 => ok
        1 c1 join-list CARD person=1 until=2 => OutOfBounds WaitingTime
        1 c1 join-list CARD person=1 => ok
        1 c2 join-list CARD person=2 until=11 => ok
        # The slot is too early for one patient and too late for the other.
        2 - offer-place 0-1 person=1 => NotWaiting
        2 - offer-place 1-1 person=2 => NotWaiting
        2 - offer-place 1-0 person=1 => granted 0 at 0
        2 - offer-place 1-1 person=1 => NotWaiting
        3601 - offer-place 1-0 person=2 => Taken
        3602 - offer-place 1-0 person=1 => NotWaiting
        3602 - offer-place 1-0 person=2 => granted 1 at 0
        3603 c2 confirm 1 => ok
        3603 c2 leave-list CARD person=2 => NotWaiting
        3604 - offer-place 1-1 person=1 => granted 2 at 0
        3604 c2 leave-list CARD person=1 => NotYours
        3604 c1 leave-list CARD person=1 => ok
        3604 d1 book 1-1 => granted 3 at 0
        ",
    );
}

#[test]
fn waiting_list_and_offers_are_limited() {
    let mut script = check("1 f3 hours CARD 10 11 12 13 14 15 => ok");
    for person in 1..=WAITING_ENTRIES_MAX + 1 {
        let expected = if person > WAITING_ENTRIES_MAX { "OutOfBounds Waiters" } else { "ok" };
        assert_eq!(
            script.line(&format!("1 d1 join-list OCIMB000023/card person={person}")),
            expected
        );
    }
    let leave = "2 - leave-list OCIMB000023/card person=1";
    for offer in 0..WAITING_OFFERS_MAX {
        script.line(&format!("2 - offer-place 1-{offer} person=1"));
        assert_eq!(script.line(leave), "NotYours");
        assert_eq!(script.line(&format!("2 d1 release {offer}")), "ok");
    }
    assert_eq!(script.line("2 - offer-place 1-5 person=1"), "NotWaiting");
    assert_eq!(script.line(leave), "ok");
}

#[test]
fn cross_institution_waiting_and_series_need_consent() {
    check(
        "
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
        1 d1 join-list CARD person=1 => NeedsPermission
        1 d1 series CARD 1 2 person=1 some=1 => NeedsPermission
        2 c1 grant 1 named=1 => consent 0
        2 d1 join-list CARD person=1 => ok
        3 c1 revoke 0 named=1 => kept 0 released 0 undecided 0
        3 - offer-place 0-2 person=1 => NeedsPermission
        ",
    );
}

#[test]
fn series_is_atomic_unless_best_effort() {
    let script = check(
        "
        1 d1 book 0-1 => granted 0 at 0
        2 d1 series CARD person=1 => OutOfBounds Visits
        2 d1 series CARD 1 2 3 person=1 => SeriesBroken
        2 d1 series CARD 2 9 person=1 some=1 => SeriesBroken
        2 d1 series CARD 1 2 3 9 person=1 some=1 => series 1 101
        3 d1 cancel 1 => ok
        ",
    );
    assert_eq!(script.ledger.live_commitment_count(), 2);
}

#[test]
fn confirming_a_blocked_offer_keeps_the_waiting_entry() {
    check(
        "
        1 f3 hours CARD 2 10 11 => ok
        1 c1 join-list CARD person=1 => ok
        2 - offer-place 1-0 person=1 => granted 0 at 0
        3 f3 block 1 0 1 => ok
        4 c1 confirm 0 => ok
        5 - offer-place 1-1 person=1 => granted 1 at 0
        ",
    );
}
