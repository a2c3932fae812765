//! Patient details and case summaries: retention, erasure, merges and replay.

use crate::model::*;
use crate::operations::{PutDetails, PutPolicy, PutSummary, RegisterPerson, VerifyPhone};
use crate::tests::check;
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::Script;
use crate::{Command, Operation, Outcome, Rejection};
use alloc::vec;
use alloc::vec::Vec;
use core::num::NonZeroU128;

const BOOKING: Case = Case::OfCommitment { commitment: CommitmentId(0) };

/// Returns a test ledger whose policy keeps patient details for a day, and two people with stored
/// phone numbers. The first person also has a bed with a case summary.
fn script_with_stored_details() -> (Script, [PersonId; 2]) {
    let mut script = check(
        "
        0 o1 policy consent:all:all unaffiliated=IMB => policy 1
        0 - register 1 registered => person 1
        0 - register 2 registered => person 2
        0 d1 book OCIMB000011/icu person=1 => granted 0 at 0
        0 f1 arrive 0 => ok
        ",
    );
    script.ledger.set_level_for_test(FeatureLevel::NEWEST);
    let first = script.ledger.commitment(CommitmentId(0)).unwrap().person.unwrap();
    let (second, _) = script.ledger.people_from(0).find(|(id, _)| *id != first).unwrap();
    set_retention(&mut script, Some(1));
    for person in [first, second] {
        apply(&mut script, put_phone(person, 1)).unwrap();
    }
    let summary = PutSummary {
        case: BOOKING,
        value: Some(encrypted_value(9)),
        age: None,
        whole: Sealed::new(&[1; 900]),
    };
    apply(&mut script, Operation::PutSummary(summary)).unwrap();
    (script, [first, second])
}

pub(crate) fn encrypted_value(byte: u8) -> Encrypted {
    Encrypted::new(&[1, byte]).unwrap()
}

fn put_phone(person: PersonId, byte: u8) -> Operation {
    let set = vec![Detail { field: DetailField::Phone, value: encrypted_value(byte) }];
    Operation::PutDetails(PutDetails {
        person,
        set,
        clear: Vec::new(),
        add_only: Vec::new(),
        age: None,
    })
}

pub(crate) fn apply(script: &mut Script, operation: Operation) -> Result<(), Rejection> {
    let author = Some(Author { principal: 1, role: Role::Operator });
    let command = Command { author, ..Command::without_request_id(operation) };
    match script
        .ledger
        .apply(script.ledger.moment(), &[command], &mut script.events)
        .remove(0)
        .outcome
    {
        Outcome::Done(_) => Ok(()),
        Outcome::Rejected(rejection) => Err(rejection),
    }
}

pub(crate) fn set_retention(script: &mut Script, days: Option<u16>) {
    let (version, policy) = script.ledger.policy().unwrap();
    let policy = Policy { details_days: days, ..policy.clone() };
    apply(script, Operation::PutPolicy(PutPolicy { replaces: Some(version), policy })).unwrap();
}

#[test]
fn details_are_kept_while_active_and_for_the_retention_period() {
    let (mut script, people) = script_with_stored_details();
    for (line, kept, has_summary) in [
        ("86399 - tick", [true, true], true),
        ("86400 - tick", [true, false], true),
        ("200000 f1 discharge 0", [true, false], true),
        ("286399 - tick", [true, false], false),
        ("286400 - tick", [false, false], false),
    ] {
        assert_eq!(script.line(line), "ok");
        assert_eq!(people.map(|person| script.ledger.details(person).is_some()), kept, "{line}");
        assert_eq!(script.ledger.case_summary(BOOKING).is_some(), has_summary, "{line}");
        assert_eq!(script.ledger.unsaved_reason_count(), usize::from(has_summary), "{line}");
    }
}

#[test]
fn policy_without_details_hides_them_and_destroys_them_in_a_week() {
    let (mut script, [person, _]) = script_with_stored_details();
    set_retention(&mut script, None);
    assert_eq!((script.ledger.details(person), script.ledger.case_summary(BOOKING)), (None, None));
    assert_eq!(apply(&mut script, put_phone(person, 2)), Err(Rejection::DetailsDisabled));
    script.lines("604799 - tick => ok");
    assert_eq!((script.ledger.details_count(), script.ledger.all_case_summaries().count()), (1, 1));

    let mut undone = Script { ledger: script.ledger.clone(), events: Vec::new() };
    undone.lines("604799 o1 undo 0 => ok\n604800 - tick => ok");
    assert!(
        undone.ledger.details(person).is_some() && undone.ledger.case_summary(BOOKING).is_some()
    );

    assert_eq!(script.ledger.next_timer_deadline(), Some(script.ledger.moment().plus_seconds(1)));
    script.lines("604800 - tick => ok");
    assert_eq!((script.ledger.details_count(), script.ledger.all_case_summaries().count()), (0, 0));
}

#[test]
fn shorter_retention_of_details_waits_a_week_from_level_eleven() {
    for (level, last_kept) in [(FeatureLevel(10), 86_399), (FeatureLevel::NEWEST, 604_799)] {
        let (mut script, [_, inactive]) = script_with_stored_details();
        script.ledger.set_level_for_test(level);
        set_retention(&mut script, Some(400));
        set_retention(&mut script, Some(1));
        for seconds in [last_kept, last_kept + 1] {
            script.line(&alloc::format!("{seconds} - tick"));
            assert_eq!(script.ledger.details(inactive).is_some(), seconds == last_kept);
        }
    }
}

#[test]
fn erasure_destroys_details_and_summaries_of_merged_records() {
    let (mut script, _) = script_with_stored_details();
    assert_eq!(script.line("1 o1 same 1 2"), "person 2");
    assert_eq!(script.ledger.details_count(), 1);
    assert_eq!(script.line("2 o1 erase 2"), "ok");
    assert_eq!((script.ledger.details_count(), script.ledger.all_case_summaries().count()), (0, 0));
}

#[test]
fn long_reason_follows_its_summary() {
    let (mut script, _) = script_with_stored_details();
    let stored = |script: &Script| {
        assert_eq!(script.ledger.find_violation(), None);
        assert_eq!(script.ledger.all_long_reasons().count(), script.ledger.unsaved_reason_count());
        let reasons = script.ledger.all_long_reasons();
        Vec::from_iter(reasons.map(|stub| script.ledger.long_reason(stub).bytes()[0]))
    };
    let put = |byte: u8| {
        let whole = Sealed::new(&[byte; 900]);
        let value = Some(encrypted_value(byte));
        Operation::PutSummary(PutSummary { case: BOOKING, value, age: None, whole })
    };

    for byte in [1, 2] {
        apply(&mut script, put(byte)).unwrap();
        assert_eq!(stored(&script), [byte]);
    }
    script.lines("1 o1 same 1 2 => person 2");
    assert_eq!(stored(&script), [2]);
    script.lines("2 o1 erase 2 => ok");
    assert!(stored(&script).is_empty());

    script.ledger.set_level_for_test(FeatureLevel(12));
    let level = FeatureLevel(13);
    assert_eq!(apply(&mut script, put(3)), Err(Rejection::UpgradeUnfinished { level }));
}

#[test]
fn only_a_different_phone_clears_its_verification() {
    let (mut script, [person, _]) = script_with_stored_details();
    let verify = |byte| {
        Operation::VerifyPhone(VerifyPhone {
            person,
            phone: encrypted_value(byte),
            attestation: None,
        })
    };
    assert_eq!(apply(&mut script, verify(2)), Err(Rejection::PhoneChanged));
    for (operation, is_verified) in
        [(verify(1), true), (put_phone(person, 1), true), (put_phone(person, 2), false)]
    {
        apply(&mut script, operation).unwrap();
        assert_eq!(script.ledger.details(person).unwrap().phone_verified, is_verified);
    }
}

#[test]
fn replay_reports_a_lost_change_and_drops_the_outdated_value() {
    let (mut script, [person, other]) = script_with_stored_details();
    let mut restored = script.ledger.clone();
    let known = script.events.len();
    apply(&mut script, put_phone(person, 2)).unwrap();
    assert_eq!(restored.replay(&script.events[known..], script.ledger.revision()).len(), 1);
    assert_eq!([person, other].map(|person| restored.details(person).is_some()), [false, true]);
}

#[test]
fn more_details_than_one_batch_are_restored_and_expire() {
    let (mut script, _) = script_with_stored_details();
    for number in 1..=8_200 {
        let person = PersonId(NonZeroU128::new(u128::MAX / 8_209 * number).unwrap());
        let register = RegisterPerson { person, status: PersonStatus::Unidentified, link: None };
        apply(&mut script, Operation::RegisterPerson(register)).unwrap();
        apply(&mut script, put_phone(person, 1)).unwrap();
    }
    assert_restore_round_trips(&script.ledger);
}
