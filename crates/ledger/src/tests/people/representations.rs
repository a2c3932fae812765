//! Acting on behalf of another person.

use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::Script;
use alloc::format;
use alloc::string::String;

/// Person 1 is covered by IMS, and person 2 represents them as a parent for ten days. The agenda
/// belongs to IMB.
const FAMILY_SETUP: &str = "
    0 o1 policy consent:all:all asking:hold:all => policy 1
    0 - register 1 registered => person 1
    0 - register 2 registered => person 2
    0 - register 3 registered => person 3
    0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
    0 o1 level 6 => ok
    0 d1 represent 2 1 parent 10 => person 1
";

#[track_caller]
fn run_table_with_family(table: &str) -> Script {
    crate::tests::check(&[FAMILY_SETUP, table].concat())
}

#[test]
fn parent_consents_and_books_while_representing() {
    let script = run_table_with_family(
        "
        0 c3 grant 1 until=600000 named=1 agent=3 => NotRepresented
        0 c2 grant 1 until=900000 named=1 agent=2 => OnlyThePerson
        0 c2 grant 1 until=600000 named=1 agent=2 => consent 0
        0 c2 book 0-0 person=1 named=1 agent=2 => granted 0 at 0
        0 c2 erase 1 named=1 agent=2 => OnlyThePerson
        0 c1 grant 2 until=600000 named=2 agent=1 => NotRepresented
        864000 c2 revoke 0 named=1 agent=2 => NotRepresented
    ",
    );
    assert_restore_round_trips(&script.ledger);
}

#[test]
fn helper_manages_bookings_but_cannot_consent() {
    run_table_with_family(
        "
        0 d1 represent 3 1 helper 10 => person 1
        0 c3 grant 1 until=600000 named=1 agent=3 => OnlyThePerson
        0 c1 grant 1 named=1 => consent 0
        0 c3 revoke 0 named=1 agent=3 => OnlyThePerson
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 c3 cancel 0 named=1 agent=3 => ok
    ",
    );
}

#[test]
fn staff_add_a_representation_and_either_party_ends_it() {
    run_table_with_family(
        "
        0 c3 represent 3 1 parent 10 named=3 => RoleMissing
        0 d1 represent 1 1 parent 10 => SamePerson
        0 d1 represent 3 1 parent 10 => person 1
        0 c3 dismiss 2 1 named=3 => OtherPerson
        0 c3 dismiss 2 1 named=1 agent=3 => OnlyThePerson
        0 c3 dismiss 3 1 named=3 => person 1
        0 c1 dismiss 2 1 named=1 => person 1
        0 d1 dismiss 2 1 => NotRepresented
        0 c2 grant 1 until=600000 named=1 agent=2 => NotRepresented
    ",
    );
}

#[test]
fn representation_survives_merge_but_not_death_or_erasure() {
    let script = run_table_with_family(
        "
        0 - register 4 newborn => person 4
        0 d1 represent 2 4 parent 10 => person 4
        0 d1 same 4 3 => person 3
        0 c2 grant 3 until=600000 named=3 agent=2 => consent 0
        0 d1 died 1 => person 1
        0 c2 grant 1 until=600000 named=1 agent=2 => NotRepresented
        0 o1 erase 2 => ok
    ",
    );
    assert!(script.ledger.people_from(0).all(|(_, record)| record.representatives().is_empty()));
}

#[test]
fn representation_duration_and_count_are_limited() {
    let person = |n| format!("0 - register {n} registered => person {n}\n");
    let child = |n| format!("{}0 d1 represent 2 {n} parent 10 => person {n}\n", person(n));
    let children: String = (10..25).map(child).collect();
    run_table_with_family(&format!(
        "{children}
        0 d1 represent 3 1 parent 0 => OutOfBounds RepresentationDays
        0 d1 represent 3 1 parent 6576 => OutOfBounds RepresentationDays
        0 d1 represent 2 3 helper 10 => OutOfBounds Representatives
        0 d1 represent 2 1 parent 6575 => person 1
        0 d1 represent 10 1 helper 10 => person 1
        0 d1 represent 11 1 helper 10 => person 1
        0 d1 represent 12 1 helper 10 => person 1
        0 d1 represent 13 1 helper 10 => OutOfBounds Representatives
        864000 d1 represent 13 1 helper 20 => person 1
    "
    ));
}

#[test]
fn desk_of_patients_institution_changes_booking_in_their_presence() {
    run_table_with_family(
        "
        0 d1 book OCIMS000015/icu person=1 => granted 0 at 0
        0 d2 cancel 0 office=OCIMS000015 => NotYours
        0 d2 cancel 0 office=OCIMB000011 named=1 => NotYours
        0 d2 cancel 0 office=OCIMS000015 named=1 => ok
    ",
    );
}
