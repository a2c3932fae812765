//! Calling patients in, closing a day, and turning messages on. Agenda 1 has six slots of 600 s
//! from second 1,000.

use crate::model::Ending::{Fulfilled, NoShow};
use crate::model::Status::{Arrived, Booked, Ended};
use crate::model::{Commitment, CommitmentId};
use crate::tests::script::Script;
use alloc::format;

#[track_caller]
fn check(table: &str) -> Script {
    super::practitioners::check(&format!(
        "0 o1 level 12 => ok
        0 f3 publish CARD start=1000 cols=6 => agenda 1
        {table}"
    ))
}

fn booking(script: &Script, id: u64) -> &Commitment {
    script.ledger.commitment(CommitmentId(id)).unwrap()
}

#[test]
fn two_doctors_cannot_call_the_same_patient() {
    let script = check(
        "1 f3 book 1-0 person=1 => granted 0 at 0
        2 f3 consult 0 Call => NotArrived
        3 f3 arrive 0 => ok
        4 d1 consult 0 Call => RoleMissing
        4 f3 consult 0 Call => ok
        5 f3 consult 0 Call => ok
        5 f4 consult 0 Call => AlreadyCalled
        6 f4 consult 0 TakeOver => ok
        7 f3 consult 0 Call => AlreadyCalled
        8 f4 consult 0 SendBack => ok
        9 f3 consult 0 Call => ok
        # Reopening a finished visit keeps its doctor.
        10 f3 fulfil 0 => ok
        11 f3 correct 0 end => ok",
    );
    assert_eq!(booking(&script, 0).consultation().map(|it| it.by.principal), Some(3));
}

#[test]
fn undone_arrival_forgets_the_call() {
    let script = check(
        "1 f3 book 1-0 person=1 => granted 0 at 0
        2 f3 arrive 0 => ok
        3 f3 consult 0 Call => ok
        4 f3 correct 0 arrival => ok
        5 f3 arrive 0 => ok",
    );
    assert_eq!(booking(&script, 0).consultation(), None);
}

#[test]
fn closing_a_day_records_every_outcome_and_can_be_undone() {
    let mut script = check(
        "1 f3 book 1-0 + 1-1 person=1 => granted 0 at 0,0
        1 f3 book 1-2 person=2 => granted 2 at 0
        1 f3 book 1-3 person=3 => granted 3 at 0
        1000 f3 arrive 0 => ok
        5000 f3 close-day CARD came=0,2 missed=3 => ok",
    );
    let statuses = |script: &Script| [0, 1, 2, 3].map(|id| booking(script, id).status);
    assert_eq!(statuses(&script), [Fulfilled, Fulfilled, Fulfilled, NoShow].map(Ended));

    script.lines("5001 f3 close-day OCIMB000023/card came=0,2 missed=3 undo=1 => ok");
    assert_eq!(statuses(&script), [Arrived, Arrived, Arrived, Booked]);
}

#[test]
fn late_stranded_and_future_patients_are_not_marked_absent() {
    let script = check(
        "1 f3 book 1-0 person=1 => granted 0 at 0
        1 f3 book 1-1 person=2 => granted 1 at 0
        1 f3 book 1-5 person=3 => granted 2 at 0
        1 f3 book 1-2 person=4 => granted 3 at 0
        2 f3 block 1 1 1 => ok
        2900 f3 arrive 0 => ok
        3000 f3 close-day CARD missed=0,1,2,3 => ok",
    );
    let statuses = [0, 1, 2, 3].map(|id| booking(&script, id).status);
    assert_eq!(statuses, [Arrived, Booked, Booked, Ended(NoShow)]);
}

#[test]
fn facility_changes_only_its_own_appointments() {
    check(
        "1 f3 book 1-0 person=1 silent=1 => granted 0 at 0
        1 o1 book OCIMB000011/icu => granted 1 at 0
        2000 f1 close-day OCIMB000011/icu missed=0 => NotYours
        2000 f1 close-day OCIMB000011/icu missed=1 => WrongKind
        2000 f3 close-day CARD missed=0,9 => UnknownCommitment
        2000 f1 messages OCIMB000011/icu of=0 => NotYours",
    );
}

#[test]
fn messages_are_set_for_a_whole_visit_or_import() {
    let script = check(
        "1 f3 book 1-0 + 1-1 person=1 silent=1 => granted 0 at 0,0
        1 f3 book 1-2 person=2 silent=1 import=7 => granted 2 at 0
        1 f3 book 1-3 person=3 silent=1 import=8 => granted 3 at 0
        2 f3 messages CARD of=1 import=7 => ok",
    );
    let silent = [0, 1, 2, 3].map(|id| booking(&script, id).visit_flags().silent);
    assert_eq!(silent, [false, false, false, true]);
    assert_eq!(booking(&script, 2).visit_flags().import, Some(7));
}

#[test]
fn moving_back_keeps_a_later_choice_of_messages() {
    let script = check(
        "1 f3 book 1-0 person=1 => granted 0 at 0
        2 f3 transfer 0 1-1 => granted 1 at 0
        3 f3 messages CARD of=1 off=1 => ok
        4 f3 transfer 1 1-0 => granted 2 at 0",
    );
    assert!(booking(&script, 2).visit_flags().silent);
}
