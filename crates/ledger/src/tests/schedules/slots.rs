//! Agendas, slots and the lifecycle of an appointment.

use crate::model::{AgendaId, CommitmentId, Ending, Moment, Status};
use crate::tests::check;
use alloc::format;

#[test]
fn agendas_are_validated_and_cannot_overlap() {
    check(
        "
        1 f3 publish OCIMB000023/tele start=100 step=600 cols=0 => OutOfBounds Slots
        1 f3 publish OCIMB000023/tele start=100 step=600 cols=64 rows=65 row=86400 => OutOfBounds Slots
        1 f3 publish OCIMB000023/tele start=100 step=600 length=601 => OutOfBounds SlotLength
        1 f3 publish OCIMB000023/tele start=100 step=0 => OutOfBounds SlotLength
        1 f3 publish OCIMB000023/tele start=100 cols=10 rows=2 row=5999 => OutOfBounds RowLength
        1 f3 publish OCIMB000023/tele start=100 cap=0 => OutOfBounds SlotCapacity
        1 f3 publish OCIMB000023/tele start=100 cap=201 => OutOfBounds SlotCapacity
        1000 f3 publish OCIMB000023/tele start=100 => OutOfBounds AgendaTime
        1000 f3 publish OCIMB000023/tele start=63245201 => OutOfBounds AgendaTime
        1000 f1 publish OCIMB000011/icu start=2000 => WrongKind
        1000 f1 publish OCIMB000011/none start=2000 => UnknownService
        1000 f3 publish OCIMB000023/card start=7200 => AgendaOverlaps
        1000 f3 publish OCIMB000023/card start=14400 => agenda 1
        1000 f3 publish OCIMB000023/tele start=2000 cols=10 rows=20 => agenda 2
        1000 f3 publish OCIMB000023/tele start=8000 => agenda 3
        1000 f3 publish OCIMB000023/tele start=89000 => AgendaOverlaps
        # A single row has no next row, so its length is irrelevant.
        1000 f3 publish OCIMB000023/card start=20000 step=600 length=60 cols=3 row=0 => agenda 4
        1000 f3 publish OCIMB000023/card start=20300 step=60 => agenda 5
        1000 f3 publish OCIMB000023/card start=21200 step=60 => AgendaOverlaps
        1000 f3 publish OCIMB000023/card start=30000 step=600 length=60 cols=3 row=1 => agenda 6
        1000 f3 publish OCIMB000023/card start=30300 step=60 => agenda 7
        1000 f3 publish OCIMB000023/card start=31200 step=60 => AgendaOverlaps
        ",
    );
}

#[test]
fn slot_is_bookable_until_it_starts() {
    check(
        "
        0 f3 publish OCIMB000023/tele start=100 cap=2 => agenda 1
        1 d1 book 1-0 => granted 0 at 0
        1 d1 book 1-0 => granted 1 at 0
        1 d1 book 1-0 => Taken
        99 d1 cancel 0 => ok
        99 d1 book 1-0 => granted 2 at 0
        100 d1 cancel 2 => ok
        100 d1 book 1-0 => SlotBegun
        ",
    );
}

/// Searches rely on `earliest_opening` as a lower bound for a service's first free slot. If the
/// bound is too late, searches miss a free slot; if it is too early, they waste time scanning
/// clinics that are full.
#[test]
fn earliest_opening_tracks_the_first_free_slot() {
    #[track_caller]
    fn assert_earliest_opening(table: &str, expected: Option<u16>) {
        let published = "0 f3 publish OCIMB000023/tele start=1000 step=600 cols=3 => agenda 1\n";
        let ledger = check(&format!("{published}{table}")).ledger;
        let agenda = ledger.agenda(AgendaId(1)).unwrap();
        let expected = expected.map_or(Moment::MAX, |index| agenda.shape.slot_start(index));
        assert_eq!(ledger.earliest_opening(agenda.service), expected, "{table}");
    }
    let full = "1 d1 book 1-0 => granted 0 at 0\n1 d1 book 1-1 => granted 1 at 0\n";
    assert_earliest_opening("", Some(0));
    assert_earliest_opening(full, Some(2));
    assert_earliest_opening(&format!("{full}1 d1 book 1-2 => granted 2 at 0"), None);
    assert_earliest_opening(&format!("{full}2 d1 cancel 1 => ok"), Some(1));
    assert_earliest_opening("1 f3 block 1 0 2 => ok", Some(2));
    assert_earliest_opening("1 f3 block 1 0 2 => ok\n2 f3 unblock 1 1 1 => ok", Some(1));
    // The first slot has started without a booking.
    assert_earliest_opening("1200 d1 book 1-1 => granted 0 at 0", Some(2));
    assert_earliest_opening("9000 - register 1 registered => person 1", None);
}

#[test]
fn blocking_slots_keeps_existing_commitments() {
    check(
        "
        0 d1 book 0-1 => granted 0 at 0
        1 f3 block 0 0 2 => ok
        1 f3 block 0 2 2 => UnknownSlot
        1 f3 block 0 2 0 => UnknownSlot
        1 f3 block 9 0 1 => UnknownAgenda
        1 d1 book 0-0 => Blocked
        1 d1 book 0-0 over=outbreak => Blocked
        1 d1 book 0-0 | 0-2 => granted 1 at 1
        2 f3 unblock 0 0 1 => ok
        2 d1 book 0-0 => granted 2 at 0
        3 f3 withdraw 0 => HasCommitments 3: 0,1,2
        4 d1 cancel 0 => ok
        4 d1 cancel 1 => ok
        4 d1 cancel 2 => ok
        4 f3 withdraw 0 => ok
        4 f3 withdraw 0 => UnknownAgenda
        ",
    );
}

/// Recording an arrival or a visit under a mistyped ID must not end someone's appointment for next
/// month.
#[test]
fn arrival_long_before_the_appointment_is_rejected() {
    let script = check(
        "
        0 f3 publish OCIMB000023/tele start=2592000 cols=2 => agenda 1
        # Feature level 1 has no such limit.
        1 d1 book 1-1 => granted 0 at 0
        1 f3 arrive 0 => ok
        2 o1 level 2 => ok
        2 f3 fulfil 0 => TooEarly
        2 d1 book 1-0 => granted 1 at 0
        3 f3 fulfil 1 => TooEarly
        3 f3 arrive 1 => TooEarly
        3 d2 book 1-0 => Taken
        2462399 f3 arrive 1 => TooEarly
        2462400 f3 arrive 1 => ok
        2548801 f3 fulfil 1 => ok
        ",
    );
    let status = script.ledger.commitment(CommitmentId(0)).map(|c| c.status);
    assert_eq!(status, Some(Status::Arrived));
}

#[test]
fn second_place_in_the_same_slot_is_rejected() {
    check(
        "
        0 f3 publish OCIMB000023/tele start=7200 cols=2 cap=5 => agenda 1
        0 - register 1 registered => person 1
        0 - register 2 registered => person 2
        # Feature level 1 has no such rule.
        1 d1 book 1-0 person=1 => granted 0 at 0
        1 d1 book 1-0 person=1 => granted 1 at 0
        2 o1 level 2 => ok
        3 d2 book 1-0 person=1 => SlotTwice
        3 d2 hold 1-0 person=1 => SlotTwice
        3 d2 book 1-0 person=2 => granted 2 at 0
        3 d2 book 1-0 => granted 3 at 0
        3 d2 book 1-0 => granted 4 at 0
        3 d2 book 1-1 + 1-1 person=1 => SlotTwice
        4 d2 book 1-0 | 1-1 person=1 => granted 5 at 1
        5 d1 cancel 0 => ok
        5 d1 cancel 1 => ok
        6 d2 transfer 5 1-1 => SlotTwice
        6 d2 transfer 5 1-0 => granted 6 at 0
        # Merged persons count as one.
        7 o1 same 2 1 => person 1
        8 d2 cancel 6 => ok
        8 d2 book 1-0 person=1 => SlotTwice
        ",
    );
}

#[test]
fn visit_ends_as_fulfilled_no_show_or_unreported() {
    let script = check(
        "
        0 c1 book 0-0 => granted 0 at 0
        0 c2 book 0-1 => granted 1 at 0
        0 c3 book 0-2 => granted 2 at 0
        3599 f3 noshow 0 => SlotNotBegun
        3599 f3 fulfil 0 => NotArrived
        3599 f3 arrive 0 => ok
        3599 f3 discharge 0 => WrongKind
        5000 f3 fulfil 0 => ok
        7300 f3 noshow 1 => ok
        # Three days after the last slot, no outcome has been recorded.
        273599 f3 arrive 2 => ok
        273600 - tick => ok
        ",
    );
    let ending = |id| script.ledger.commitment(CommitmentId(id)).map(|c| c.status);
    assert_eq!(ending(2), Some(Status::Ended(Ending::Unreported)));
    assert_eq!(script.ledger.agenda_count(), 0, "a past agenda must be evicted");
}
