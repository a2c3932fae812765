//! A facility's own patients, their merges, and the repair of a wrong merge or CURP.

use crate::EventKind;
use crate::model::{
    BasisKind, CommitmentId, ConsentId, DetailField, Encrypted, FacilityId, Moment, PersonId,
};
use crate::tests::check;
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::Script;
use alloc::format;
use alloc::vec::Vec;

const DAY: u64 = 86_400;

/// People 1 and 2 are patients of an IMB clinic, with only a name. IMS covers the unaffiliated.
#[track_caller]
pub(super) fn run(table: &str) -> Script {
    let table = table.replace("@clinic", "office=OCIMB000031");
    let script = check(&format!(
        "0 o1 level 12 => ok
        0 o1 facility OCIMB000031 card:slots => facility 3
        0 o1 publish OCIMB000031/card start=864000 step=86400 cols=9 => agenda 1
        0 o1 policy consent:all:all unaffiliated=IMS details=90 => policy 1
        0 f1 own-patient 1 3 => person 1
        0 f1 own-patient 2 3 => person 2
        0 f1 phone 1 111 => person 1
        0 f1 phone 2 222 => person 2
        0 f1 enrol 1 3 copy=one => person 1
        0 f1 enrol 2 3 copy=two => person 2
        {table}"
    ));
    assert_restore_round_trips(&script.ledger);
    script
}

pub(super) fn person(number: u128) -> PersonId {
    PersonId(number.try_into().unwrap())
}

pub(super) fn bookings(script: &Script, number: u128) -> Vec<u64> {
    let mut ids: Vec<_> =
        script.ledger.live_commitments_of_person(person(number)).map(|id| id.0).collect();
    ids.sort_unstable();
    ids
}

fn phone(script: &Script, number: u128) -> Option<Encrypted> {
    script.ledger.details(person(number))?.get(DetailField::Phone)
}

#[test]
fn own_patient_needs_no_consent_until_they_have_a_curp() {
    let script = run("1 f1 book 1-0 person=1 => granted 0 at 0
        2 o1 link 1 7 curp => person 1
        3 f1 book 1-1 person=1 another=1 => NeedsPermission");

    let basis = script.ledger.commitment(CommitmentId(0)).unwrap().basis();
    assert_eq!(basis.map(|it| it.kind), Some(BasisKind::Kept));
}

#[test]
fn own_patients_care_is_charged_to_nobody() {
    let script = run("1 f1 book 1-0 person=1 => granted 0 at 0
        864000 f1 arrive 0 => ok
        864600 f1 fulfil 0 => ok");

    let care = script.events.iter().find_map(|event| match &event.kind {
        EventKind::Ended { provided, .. } => Some(provided.as_ref()),
        _ => None,
    });
    assert_eq!(care, Some(None));
}

#[test]
fn one_clerk_merges_only_a_record_that_brings_no_authority() {
    for (before, outcome) in [
        ("0 - tick => ok", "person 1"),
        (
            "0 d1 grant 2 until=9000 via=counter witness=1 evidence=statement => consent 0",
            "person 1",
        ),
        ("0 c2 grant 2 named=2 until=9000 => consent 0", "ok"),
        ("0 o1 link 2 7 => person 2", "ok"),
        ("0 - register 3 registered => person 3\n0 o1 represent 3 2 parent 10 => person 2", "ok"),
        ("0 o1 link 1 7 => person 1", "ok"),
        ("0 o1 died 1 => person 1", "PersonDied"),
    ] {
        run(&format!("{before}\n1 f1 merge-patients 2 1 @clinic => {outcome}"));
    }
}

#[test]
fn undo_returns_what_each_had_and_assigns_what_came_later() {
    let script = run("1 f1 book 1-0 person=1 => granted 0 at 0
        1 f1 book 1-1 person=2 => granted 1 at 0
        2 f1 merge-patients 2 1 @clinic => person 1
        3 f1 book 1-2 person=1 another=1 => granted 2 at 0
        3 f1 book 1-3 person=1 another=1 => granted 3 at 0
        4 f1 unmerge 2 returned=b2 => RecordsUnassigned
        4 f1 unmerge 2 returned=b2+b3 kept=b3 => RecordsUnassigned
        4 f1 unmerge 2 returned=b0+b2 kept=b3 => person 2
        5 f1 unmerge 2 => MergeFinal");

    assert_eq!([bookings(&script, 1), bookings(&script, 2)], [[0, 3], [1, 2]]);
    assert_eq!(
        [phone(&script, 1), phone(&script, 2)],
        [b"111", b"222"].map(|it| Encrypted::new(it))
    );
    let copy = script.ledger.registrations_at(person(2), FacilityId(3)).next().unwrap();
    assert_eq!(copy.copy.as_ref().unwrap().bytes(), b"two");
}

#[test]
fn no_authority_crosses_to_the_other_patient() {
    let script = run("0 - register 3 registered => person 3
        0 - register 4 registered => person 4
        0 o1 represent 3 2 parent 99 => person 2
        0 c2 grant 2 named=2 until=900000 => consent 0
        1 o1 same 2 1 => person 1
        2 o1 represent 4 1 parent 99 => person 1
        2 c1 grant 1 named=1 until=900000 => consent 1
        2 f1 phone 1 333 => person 1
        3 o1 unmerge 2 => person 2");

    let ledger = &script.ledger;
    let now = ledger.moment();
    let representatives = |id| {
        Vec::from_iter(ledger.representatives(person(id), now).iter().map(|it| it.representative))
    };
    assert_eq!((representatives(1), representatives(2)), (Vec::new(), Vec::from([person(3)])));
    let [earlier, later] = [0, 1].map(|id| ledger.consent(ConsentId(id)).unwrap());
    assert_eq!((earlier.person, earlier.revoked, later.revoked), (person(2), Moment::ZERO, now));
    for id in [1, 2] {
        assert!(ledger.is_session_superseded(person(id), now));
        assert_eq!((ledger.links_revoked(person(id), now), phone(&script, id)), (Some(now), None));
    }
}

#[test]
fn curp_that_came_later_goes_to_the_chosen_patient() {
    for (answer, holder) in [("returned", 2), ("kept", 1)] {
        let script = run(&format!(
            "1 f1 merge-patients 2 1 @clinic => person 1
            2 o1 link 1 7 curp => person 1
            2 - feed IMS 1 1:active:0:never => fed 1 unknown 0
            3 f1 unmerge 2 => RecordsUnassigned
            3 f1 unmerge 2 {answer}=curp => person 2"
        ));

        let has_only_a_name = |id| script.ledger.person(person(id)).unwrap().1.has_only_a_name();
        assert!(!has_only_a_name(holder) && has_only_a_name(3 - holder), "{answer}");
    }
}

#[test]
fn merge_is_undone_in_order_while_alive_and_for_30_days() {
    let last = 30 * DAY;
    let merged_again = "2 - register 3 registered => person 3\n2 o1 same 1 3 => person 3";
    for (later, outcome) in [
        (format!("{last} - tick => ok"), "person 2"),
        (format!("{} - tick => ok", last + 1), "MergeFinal"),
        ("2 - register 3 registered => person 3\n2 o1 same 3 1 => person 1".into(), "LaterMerge"),
        (merged_again.into(), "LaterMerge"),
        (format!("{merged_again}\n2 o1 unmerge 1 => person 1"), "person 2"),
        ("2 o1 died 1 => person 1".into(), "PersonDied"),
        ("2 o1 erase 1 => ok".into(), "PersonErased"),
    ] {
        let mut script = run(&format!("1 f1 merge-patients 2 1 @clinic => person 1\n{later}"));
        let time = later.lines().last().unwrap().split(' ').next().unwrap();
        script.lines(&format!("{time} f1 unmerge 2 => {outcome}"));

        let is_remembered = script.ledger.merge_of(person(2)).is_some();
        assert_eq!(is_remembered, ["LaterMerge", "PersonDied"].contains(&outcome), "{later}");
    }
}

#[test]
fn removed_copy_does_not_return_with_an_undo() {
    let script = run("1 f1 merge-patients 2 1 @clinic => person 1
        2 c9 remove-copy 1 3 named=9 => OtherPerson
        2 c1 remove-copy 1 3 named=1 => person 1
        3 o1 unmerge 2 => person 2");

    assert_eq!(script.ledger.registered_patients(FacilityId(3)).count(), 0);
}

#[test]
fn different_people_are_remembered_through_a_merge() {
    let mut script = run("0 - register 3 registered => person 3
        1 f1 different 1 1 => SamePerson
        1 f1 different 1 2 => ok
        2 o1 same 2 3 => person 3");
    assert!(script.ledger.are_marked_different(person(3), person(1)));

    script.lines("3 f1 different 3 1 undo => ok");
    assert!(!script.ledger.are_marked_different(person(1), person(3)));
}

#[test]
fn wrong_curp_goes_back_to_its_holder_with_their_coverage() {
    let script = run("0 o1 link 1 7 => person 1
        0 - feed IMB 1 1:active:0:never => fed 1 unknown 0
        1 f1 book 1-0 person=1 => granted 0 at 0
        2 f1 replace-curp 1 link=8 holder=9 @clinic => ok
        2 f1 replace-curp 1 link=8 holder=9 @clinic => ok
        2 f2 decline-change 1 => ok
        3 f2 replace-curp 1 link=8 holder=9 @clinic => ok
        3 f1 replace-curp 1 link=8 holder=9 @clinic => person 1
        4 - register 5 registered link=7 => person 9
        4 - register 5 registered link=8 => person 1");

    let affiliations = |id| script.ledger.person(person(id)).unwrap().1.affiliations().count();
    assert_eq!([affiliations(1), affiliations(9)], [0, 1]);
    assert_eq!(bookings(&script, 1), [0]);
}

#[test]
fn curp_stays_if_its_holder_has_used_the_record() {
    run("0 o1 link 1 7 => person 1
        0 c1 grant 1 named=1 until=9000 => consent 0
        1 f1 replace-curp 1 holder=9 @clinic => RecordInUse
        1 f1 replace-curp 2 holder=9 @clinic => RecordInUse");
}
