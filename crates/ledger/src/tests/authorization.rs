//! Authorisation by role, and by the caller's relationship to the person or place.

use super::check;
use super::script::Script;
use crate::model::{CommitmentId, ExportKind, FacilityId, Feature, PersonId, Revision, Role, Text};
use crate::operations::{MergePersons, RecordExport};
use crate::{EventKind, Operation};
use alloc::vec::Vec;
use core::num::NonZeroU128;

/// Test setup in which persons 1 and 2 are covered by the institution IMS, and the agenda belongs
/// to another institution, IMB.
const SETUP: &str = "
    0 o1 level 3 => ok
    0 o1 policy consent:all:all asking:hold:all emergency:hold+book+receive:booking => policy 1
    0 - register 1 registered => person 1
    0 - register 2 registered => person 2
    0 - feed IMS 1 1:active:0:never 2:active:0:never => fed 2 unknown 0
";

#[track_caller]
fn run_table_after_setup(table: &str) -> Script {
    check(&[SETUP, table].concat())
}

/// Record IDs are sequential and guessable. So to submit a patient's decision, a caller who did not
/// create any of the affected commitments must also name the patient.
#[test]
fn id_alone_does_not_authorise_a_patients_decision() {
    run_table_after_setup(
        "
        0 d1 hold 0-0 person=1 ask=yes for=600 => granted 0 at 0
        1 d2 answer 0 no via=counter witness=2 => OtherPerson
        1 c9 answer 0 yes until=90000 => OtherPerson
        1 c9 answer 0 yes until=90000 named=2 => OtherPerson
        1 d2 answer 0 yes until=90000 via=counter witness=2 named=1 => consent 0
        2 d1 confirm 0 => ok
        3 c9 revoke 0 => OtherPerson
        3 d2 revoke 0 via=telephone witness=2 => OtherPerson
        3 c9 revoke 0 named=1 => kept 0 released 0 undecided 1
        4 d2 decide 0 release via=counter witness=2 => OtherPerson
        4 c9 decide 0 keep named=2 => OtherPerson
        4 d1 decide 0 keep via=counter witness=2 => kept 1 released 0 undecided 0
    ",
    );
    // The hold's author and operators may relay the answer without naming the person.
    run_table_after_setup(
        "
        0 d1 hold 0-0 person=1 ask=yes for=600 => granted 0 at 0
        0 d2 hold 0-1 person=2 ask=yes for=600 => granted 1 at 0
        1 d1 answer 0 yes until=90000 via=telephone witness=1 => consent 0
        1 o7 answer 1 no via=paper witness=2 => kept 0 released 1 undecided 0
    ",
    );
}

#[test]
fn only_the_person_or_an_operator_can_erase() {
    run_table_after_setup(
        "
        0 d1 erase 1 => RoleMissing
        0 f1 erase 1 named=1 => RoleMissing
        0 c9 erase 1 => OtherPerson
        0 c9 erase 1 named=2 => OtherPerson
        0 c9 same 2 1 => RoleMissing
        0 c9 erase 1 named=1 => ok
        0 o1 erase 2 => ok
    ",
    );
}

/// A patient can move and cancel what a desk booked, and the desk remains the booking's author.
#[test]
fn patient_moves_and_cancels_a_desk_booking() {
    let script = run_table_after_setup(
        "
        0 c9 grant 1 => consent 0
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 book OCIMS000015/icu => granted 1 at 0
        1 c9 cancel 0 => NotYours
        1 c9 cancel 0 named=2 => OtherPerson
        1 c9 cancel 1 named=1 => NotYours
        1 d2 cancel 0 named=1 => NotYours
        1 c9 transfer 0 0-1 named=1 => granted 2 at 0
        2 d1 transfer 2 0-2 => granted 3 at 0
        3 c9 cancel 3 named=1 => ok
    ",
    );
    let moved = script.ledger.commitment(CommitmentId(2)).and_then(|moved| moved.author);
    assert_eq!(moved.map(|author| (author.principal, author.role)), Some((1, Role::Desk)));
}

/// A mistyped ID must not mix up two patients' records.
#[test]
fn named_person_must_match_the_record() {
    run_table_after_setup(
        "
        0 c9 grant 1 => consent 0
        0 c9 grant 1 named=2 => OtherPerson
        0 d1 book 0-0 person=1 => granted 0 at 0
        1 d1 attach 0 named=2 => OtherPerson
        1 d1 attach 0 named=1 => ok
        2 - same 1 2 => person 2
        # The two persons have been merged by now.
        3 d1 attach 0 named=2 => ok
        3 f3 arrive 0 named=1 => ok
    ",
    );
}

/// A facility user whose command states where they work can act only on that facility's patients.
#[test]
fn facility_admits_only_its_own_patients() {
    let script = run_table_after_setup(
        "
        0 d1 book OCIMS000015/icu person=1 => granted 0 at 0
        1 f5 arrive 0 office=OCIMB000011 => NotYours
        1 f6 arrive 0 office=OCIMS000015 => ok
        2 f7 discharge 0 => ok
    ",
    );
    let arrived =
        script.events.iter().find(|event| matches!(event.kind, EventKind::Arrived { .. }));
    assert_eq!(arrived.map(|event| event.caller_facility), Some(Some(FacilityId(1))));
}

/// A read of personal data is recorded in the journal even if the caller is anonymous.
#[test]
fn recorded_read_is_journalled() {
    let script = run_table_after_setup(
        "
        0 d1 tell 9 => UnknownPerson
        0 - tell 1 => ok
        0 d1 tell 1 IMS office=OCIMS000015 => ok
    ",
    );
    let disclosures = script.events.iter().filter_map(|event| match event.kind {
        EventKind::Disclosed { institution, .. } => {
            Some((event.author.is_some(), event.caller_facility.is_some(), institution.is_some()))
        }
        _ => None,
    });
    assert_eq!(disclosures.collect::<Vec<_>>(), [(false, false, false), (true, true, true)]);
}

#[test]
fn bulk_export_requires_a_permitted_role() {
    let script = run_table_after_setup(
        "
        0 - export journal => RoleMissing
        0 d1 export journal => RoleMissing
        0 a1 export journal => ok
        0 c1 export copy => RoleMissing
        0 - export copy => ok
    ",
    );
    let exports = script.events.iter().filter_map(|event| match &event.kind {
        EventKind::Exported { kind, to, .. } => Some((*kind, &**to)),
        _ => None,
    });
    assert_eq!(
        exports.collect::<Vec<_>>(),
        [(ExportKind::Journal, "MX"), (ExportKind::Backup, "MX")]
    );
}

/// Until the feature level is raised, the ledger behaves as older binaries do: it skips the newer
/// checks and rejects the newer operations.
#[test]
fn lower_levels_skip_new_checks_and_operations() {
    check(
        "
        0 o1 level 2 => ok
        0 - register 1 registered => person 1
        0 a1 export journal => UpgradeUnfinished
        0 d1 book 0-0 person=1 named=1 => UpgradeUnfinished
        0 c1 same 1 1 => SamePerson
        0 d1 erase 1 => ok
    ",
    );
    let person = PersonId(NonZeroU128::MIN);
    let merge = Operation::MergePersons(MergePersons { duplicate: person, into: person });
    assert!(merge.roles(Feature::PlaceProtection.level()).has(Role::Citizen));
    assert!(!merge.roles(Feature::OwnershipChecks.level()).has(Role::Citizen));
    let first = Revision(1);
    let last = Revision(2);
    let to = Text::default();
    let export =
        Operation::RecordExport(RecordExport { kind: ExportKind::Events, first, last, to });
    assert_eq!(export.level(), Feature::OwnershipChecks.level());
}

/// The receiving doctor needs the transfer note, so an emergency permits reading that booking's
/// envelope, but no other data about the patient.
#[test]
fn emergency_basis_releases_only_its_bookings_envelope() {
    run_table_after_setup(
        "
        0 d1 book OCIMB000011/icu person=1 triage=red => granted 0 at 0
        0 d1 attach 0 => ok
        1 f1 open 0 => ok
        1 f1 look 1 IMB => NeedsPermission
        # There was no emergency, so the access that it granted ends.
        2 d1 justify 0 error => kept 0 released 0 undecided 1
        2 f1 open 0 => NeedsPermission
        2 d1 attach 0 => NeedsPermission
    ",
    );
}

/// If a booking lost its legal basis and the patient has not yet decided whether to keep it, an
/// arrival is rejected with that pending decision and its deadline.
#[test]
fn undecided_booking_is_rejected_as_awaiting_decision() {
    let mut script = run_table_after_setup(
        "
        0 c9 grant 1 => consent 0
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 c9 revoke 0 named=1 => kept 0 released 0 undecided 1
        1 f3 arrive 0 => AwaitingDecision
    ",
    );
    let denied = |script: &Script| {
        let denied = |event: &&crate::Event| matches!(event.kind, EventKind::Denied { .. });
        script.events.iter().filter(denied).count()
    };
    assert_eq!(denied(&script), 1, "the denied attempt must be journalled");
    assert_eq!(script.line("2 c9 decide 0 keep named=1"), "kept 1 released 0 undecided 0");
    assert_eq!(script.line("3 f3 arrive 0"), "ok");
}
