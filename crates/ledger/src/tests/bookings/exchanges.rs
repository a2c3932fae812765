//! Atomically exchanging the beds of two patients in full wards.

use crate::EventKind;
use crate::model::{CommitmentId, Status};
use crate::tests::check;
use crate::tests::recovery::restoring::assert_restore_round_trips;

/// Two patients who occupy the last beds of two wards.
const FULL_WARDS_SETUP: &str = "
    0 o1 level 4 => ok
    0 - register 1 registered => person 1
    0 - register 2 registered => person 2
    1 f1 report OCIMB000011/icu #2 total=4 free=1 through=0 => ok
    1 d1 book OCIMB000011/icu person=1 => granted 0 at 0
    1 d1 book OCIMS000015/icu person=2 => granted 1 at 0
    2 f1 arrive 0 => ok
    2 f2 arrive 1 => ok
    3 f1 report OCIMB000011/icu #3 total=4 free=0 through=1 => ok
    3 d1 book OCIMB000011/icu => Taken
    3 d1 book OCIMS000015/icu => Taken
";

#[test]
fn patients_in_full_wards_exchange_beds_atomically() {
    let script = check(&alloc::format!(
        "{FULL_WARDS_SETUP}
        4 d1 exchange 0 1 => ok
        5 d1 book OCIMB000011/icu => Taken
        5 d1 book OCIMS000015/icu => Taken
        # The exchange can be reversed any number of times.
        6 d1 exchange 1 0 => ok
        7 d1 exchange 0 1 => ok
        # Each patient now vacates a bed in the other's original ward.
        8 f2 discharge 0 => ok
        9 d1 book OCIMB000011/icu => Taken
        9 d1 book OCIMS000015/icu => granted 2 at 0
        "
    ));
    let booking = script.ledger.commitment(CommitmentId(1)).expect("the booking exists");
    assert_eq!((booking.place, booking.status), (script.place("OCIMB000011/icu"), Status::Arrived));
    let exchanges = script.events.iter().filter_map(|event| match event.kind {
        EventKind::Exchanged { commitment, with, .. } => Some((commitment.0, with.0)),
        _ => None,
    });
    assert_eq!(exchanges.take(2).collect::<alloc::vec::Vec<_>>(), [(0, 1), (1, 0)]);
    assert_restore_round_trips(&script.ledger);
}

#[test]
fn exchange_is_rejected_if_either_patient_cannot_move() {
    check(&alloc::format!(
        "{FULL_WARDS_SETUP}
        4 d2 exchange 0 1 => NotYours
        4 d1 exchange 0 0 => SameWard
        4 d1 exchange 0 7 => UnknownCommitment
        4 d1 book 0-0 person=1 => granted 2 at 0
        4 d1 exchange 2 0 => WrongKind
        4 d1 book OCIMB000011/er person=1 => CapacityUnconfirmed
        5 o1 policy consent:all:all unaffiliated=IMB => policy 1
        # One patient may use their own institution's facility; the other may not leave theirs.
        5 d1 exchange 0 1 => NeedsPermission
        7 f2 discharge 1 => ok
        7 d1 exchange 0 1 => AlreadyEnded
        "
    ));
}

#[test]
fn exchange_requires_both_patients_to_have_arrived() {
    check(
        "
        0 o1 level 3 => ok
        0 d1 book OCIMB000011/icu => granted 0 at 0
        0 d1 book OCIMS000015/icu => granted 1 at 0
        1 f1 arrive 0 => ok
        1 d1 exchange 0 1 => UpgradeUnfinished
        1 o1 level 4 => ok
        1 d1 exchange 0 1 => NotArrived
        ",
    );
}
