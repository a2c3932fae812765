//! Second witnesses, and the authorities that end with their source.

use crate::model::{CommitmentId, ConsentId, Moment, PersonId, Status};
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::Script;
use alloc::format;

/// IMS covers person 1, and the agenda belongs to IMB.
#[track_caller]
fn run(level: u16, table: &str) -> Script {
    let script = crate::tests::check(&format!(
        "0 o1 level {level} => ok
        0 o1 policy consent:all:all details=30 => policy 1
        0 - register 1 registered => person 1
        0 - register 2 registered => person 2
        0 - register 3 registered => person 3
        0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
        {table}"
    ));
    assert_restore_round_trips(&script.ledger);
    script
}

fn person(number: u128) -> PersonId {
    PersonId(number.try_into().unwrap())
}

fn is_revoked(script: &Script, consent: u64) -> bool {
    script.ledger.consent(ConsentId(consent)).unwrap().revoked > Moment::ZERO
}

#[test]
fn confirmation_covers_what_two_people_stated() {
    let mut script = run(11, "");
    for (author, terms, is_confirmed) in [
        ("d1", "helper 10", false),
        ("f1", "helper 10", false),
        ("d2", "parent 10", false),
        ("d1", "parent 20", true),
        ("d1", "parent 10", true),
        ("d1", "parent 11", false),
        ("o1", "parent 30", true),
    ] {
        script.lines(&format!("0 {author} represent 2 1 {terms} => person 1"));
        let entry = script.ledger.representatives(person(1), script.ledger.moment())[0];
        assert_eq!(entry.is_confirmed(), is_confirmed, "{author} {terms}");
    }
}

#[test]
fn unconfirmed_parent_books_but_opens_no_records() {
    run(
        11,
        "0 d1 represent 2 1 parent 10 => person 1
        0 c2 grant 1 until=600000 named=1 agent=2 => consent 0
        0 c2 book 0-0 person=1 named=1 agent=2 => granted 0 at 0
        0 f1 look 1 IMB => NeedsPermission
        0 d2 represent 2 1 parent 10 => person 1
        0 f1 look 1 IMB => ok
        0 d1 represent 3 1 parent 10 => person 1
        0 c3 revoke 0 named=1 agent=3 => OnlyThePerson",
    );
}

#[test]
fn consent_ends_with_its_representative_and_the_booking_stays() {
    for (level, change, ends) in [
        (11, "d1 dismiss 2 1 => person 1", true),
        (11, "d1 represent 2 1 parent 2 => person 1", true),
        (11, "d1 represent 2 1 helper 10 => person 1", true),
        (11, "o1 erase 2 => ok", true),
        (11, "d1 represent 2 1 parent 20 => person 1", false),
        (11, "d1 dismiss 3 1 => person 1", false),
        (10, "d1 dismiss 2 1 => person 1", false),
    ] {
        let table = format!(
            "0 o1 represent 2 1 parent 10 => person 1
            0 o1 represent 3 1 parent 10 => person 1
            0 c2 grant 1 until=600000 named=1 agent=2 => consent 0
            0 c2 book 0-0 person=1 named=1 agent=2 => granted 0 at 0
            1 {change}"
        );
        let script = run(level, &table);

        assert_eq!(is_revoked(&script, 0), ends, "{change}");
        assert_eq!(script.ledger.commitment(CommitmentId(0)).unwrap().status, Status::Booked);
    }
}

#[test]
fn merge_and_new_curp_need_two_people_within_a_week() {
    run(
        11,
        "0 d1 same 1 2 => ok
        0 f1 same 1 2 => ok
        0 d2 same 1 3 => ok
        604800 d1 same 1 3 => ok
        604801 d2 same 1 3 => person 3
        604801 d1 link 2 7 curp => ok
        604801 d2 link 2 8 curp => ok
        604801 d1 link 2 8 curp => person 2
        604801 d1 unlink 2 8 => person 2
        604801 d1 link 2 8 curp => ok
        604801 o1 same 2 3 => person 3",
    );
}

#[test]
fn one_clerk_suffices_below_level_11() {
    let script = run(
        10,
        "0 d1 same 3 2 => person 2
        0 d1 represent 2 1 parent 10 => person 1
        0 o1 level 11 => ok",
    );
    assert!(script.ledger.representatives(person(1), script.ledger.moment())[0].is_confirmed());
}

#[test]
fn only_a_newborns_parent_outlasts_a_provisional_record() {
    for (status, change, parents) in [
        ("unidentified", "d1 same 4 1 office=OCIMS000015 => person 1", 0),
        ("unidentified", "o1 link 4 7 curp => person 4", 0),
        ("newborn", "o1 same 4 1 => person 1", 1),
        ("newborn", "o1 link 4 7 curp => person 4", 1),
    ] {
        let table = format!(
            "0 - register 4 {status} => person 4
            0 o1 represent 2 4 parent 10 => person 4
            0 o1 represent 3 4 helper 10 => person 4
            0 c2 grant 4 until=600000 named=4 agent=2 => consent 0
            0 c4 grant 4 named=4 => consent 1
            0 d1 phone 4 111 => person 4
            1 {change}"
        );
        let script = run(11, &table);
        let ledger = &script.ledger;

        assert_eq!(ledger.representatives(person(4), ledger.moment()).len(), parents, "{table}");
        assert_eq!([0, 1].map(|id| is_revoked(&script, id)), [parents == 0, true], "{table}");
        assert_eq!(ledger.details(person(4)), None);
        assert!(ledger.is_session_superseded(person(4), ledger.moment()));
        assert!(!ledger.is_session_superseded(person(1), ledger.moment()));
    }
}

#[test]
fn undone_death_does_not_revive_a_wristbands_representative() {
    run(
        11,
        "0 - register 4 unidentified => person 4
        0 d1 represent 2 4 parent 10 => person 4
        0 d1 died 2 => person 2
        1 d2 same 4 1 => person 1
        2 d1 died 2 mistake=namesake => restored 0 lost 0 and 0 referrals
        2 c2 grant 1 until=600000 named=1 agent=2 => NotRepresented",
    );
}
