//! Which facilities list a person as their patient.

use super::details::{apply, encrypted_value};
use crate::limits::REGISTRATIONS_PER_PERSON_MAX;
use crate::model::{FacilityId, PersonDetails, PersonId, Registration};
use crate::operations::PutRegistration;
use crate::tests::check;
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::Script;
use crate::{Operation, Rejection};
use alloc::format;
use alloc::vec::Vec;
use core::num::NonZeroU128;

const PATIENT: PersonId = PersonId(NonZeroU128::MIN);
const CLINIC: FacilityId = FacilityId(3);

/// Person 1 has consented to care at a clinic that does not cover them.
fn script_at(level: u16) -> Script {
    check(&format!(
        "
        0 o1 level {level} => ok
        0 o1 facility OCIMB000031 card:slots => facility 3
        0 o1 facility OCIMB000042 card:slots => facility 4
        0 o1 publish OCIMB000031/card start=3600 step=3600 cols=9 => agenda 1
        0 o1 policy consent:all:all unaffiliated=IMS details=1 => policy 1
        0 - register 1 registered => person 1
        0 - register 2 registered => person 2
        0 c1 grant 1 named=1 until=9000 => consent 0
        "
    ))
}

fn put_copy(script: &mut Script, byte: u8) -> Result<(), Rejection> {
    let copy = Some(encrypted_value(byte));
    let put = PutRegistration {
        person: PATIENT,
        facility: CLINIC,
        copy,
        remove: false,
        revoke_links: false,
    };
    apply(script, Operation::PutRegistration(put))
}

fn patients(script: &Script) -> Vec<u128> {
    let facility = script.ledger.surviving_facility(CLINIC);
    script.ledger.registered_patients(facility).map(PersonId::key).collect()
}

#[test]
fn registration_follows_changes_to_its_person_and_facility() {
    let cases: [(&str, &[u128]); 9] = [
        ("1 d2 died 1", &[1]),
        ("1 o1 same 1 2", &[2]),
        ("1 o1 erase 1", &[]),
        ("1 c1 revoke 0 named=1", &[]),
        ("1 c1 grant 1 named=1 until=9000;2 c1 revoke 0 named=1", &[1]),
        ("1 o1 close-facility OCIMB000031", &[1]),
        ("1 o1 merge OCIMB000031 OCIMB000042", &[1]),
        ("86399 - tick", &[1]),
        ("86400 - tick", &[]),
    ];
    for (commands, expected) in cases {
        let mut script = script_at(11);
        put_copy(&mut script, 1).unwrap();
        for command in commands.split(';') {
            assert!(script.line(command).starts_with(char::is_lowercase), "{command}");
        }

        assert_eq!(patients(&script), expected, "{commands}");
        assert_eq!(script.ledger.details_count(), expected.len() as u64, "{commands}");
        assert_restore_round_trips(&script.ledger);
    }
}

#[test]
fn only_the_first_copy_needs_a_legal_basis() {
    let mut script = script_at(11);
    put_copy(&mut script, 1).unwrap();
    script.lines("9001 - tick => ok");
    put_copy(&mut script, 2).unwrap();

    script.line("9002 c1 revoke 0 named=1");
    assert!(matches!(put_copy(&mut script, 3), Err(Rejection::NeedsPermission { .. })));
}

#[test]
fn ended_booking_registers_its_patient_from_level_11() {
    for (level, expected) in [(10, 0), (11, 1)] {
        let mut script = script_at(level);
        script.lines(
            "
            1 o1 phone 1 111 => person 1
            1 d1 hold 1-0 person=1 for=60 => granted 0 at 0
            1 d1 release 0 => ok
            1 d1 book 1-0 person=1 => granted 1 at 0
            ",
        );
        assert!(patients(&script).is_empty());

        script.lines("2 d1 cancel 1 => ok");
        assert_eq!(patients(&script).len(), expected);
    }
}

#[test]
fn restore_does_not_revive_a_withdrawn_copy() {
    let mut script = script_at(11);
    put_copy(&mut script, 1).unwrap();
    let mut replayed = script.ledger.clone();
    let mut earlier = script.ledger.clone();
    let known = script.events.len();
    script.line("1 c1 revoke 0 named=1");

    assert!(replayed.replay(&script.events[known..], script.ledger.revision()).is_empty());
    for event in &script.events[known..] {
        earlier.reapply_withdrawal(event, &script.ledger, script.ledger.moment());
    }
    assert_eq!([replayed.details_count(), earlier.details_count()], [0, 0]);
}

#[test]
fn least_recently_used_facility_is_evicted() {
    let mut details = PersonDetails::default();
    for id in (0..REGISTRATIONS_PER_PERSON_MAX as u32).chain([0, 99]) {
        details.register(Registration { facility: FacilityId(id), copy: None });
    }
    assert_eq!(
        [0, 1, 99].map(|id| details.registration(FacilityId(id)).is_some()),
        [true, false, true]
    );
}
