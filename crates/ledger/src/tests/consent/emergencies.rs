//! Emergency care: one policy rule enables it, and the caller must justify it.

use crate::model::{BasisKind, CommitmentId, JustificationId, PersonId, ReferralId, Status};
use crate::tests::check;
use alloc::format;
use alloc::vec::Vec;
use core::num::NonZeroU128;

const SETUP: &str = "
    0 o1 policy emergency:hold+book+receive:booking => policy 1
    0 - register 1 registered => person 1
    0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
";

/// An appointment more than a day away needs consent, whatever its triage level.
#[test]
fn emergency_basis_does_not_cover_later_appointments() {
    let table = "
        0 f3 publish OCIMB000023/card start=86400 step=3600 cols=2 cap=1 => agenda 1
        0 d1 book 1-1 person=1 triage=red => NeedsPermission
        0 d1 hold 1-1 person=1 triage=red => NeedsPermission
        0 d1 book 1-0 person=1 triage=red => granted 0 at 0
        0 d1 transfer 0 1-1 => NeedsPermission
        3600 d1 transfer 0 1-1 => granted 1 at 0
    ";
    check(&[SETUP, table].concat());
}

#[test]
fn emergency_needs_an_author_and_a_later_justification() {
    let script = check(
        &[
            SETUP,
            "
        0 d1 hold OCIMB000011/icu person=1 triage=yellow => NeedsPermission
        0 d1 hold OCIMB000011/icu person=1 => NeedsPermission
        0 - hold OCIMB000011/icu person=1 triage=red => NeedsPermission
        0 d1 hold OCIMB000011/icu person=1 triage=orange => granted 0 at 0
        0 d1 book OCIMB000011/icu person=1 triage=red => granted 1 at 0
        # No justification is owed at the patient's own institution.
        0 d1 book OCIMS000015/icu person=1 triage=red => granted 2 at 0
        1 d1 confirm 0 => ok
        # An emergency extends to another place, but never to a record.
        1 d1 attach 0 => NeedsPermission
        1 d1 transfer 0 0-0 => granted 3 at 0
        1 f1 arrive 1 => ok
        1 - justify 0 => RoleMissing
        1 d1 justify 9 => UnknownJustification
        1 d1 justify 0 => ok
        1 d1 justify 0 => UnknownJustification
        599 d1 tick => ok
    ",
        ]
        .concat(),
    );
    let pending = |script: &crate::tests::script::Script| {
        let pending = script.ledger.justifications_from(JustificationId(0));
        pending.map(|(id, pending)| (id.0, pending.overdue)).collect::<Vec<_>>()
    };
    assert_eq!(pending(&script), [(1, false)]);
    let mut script = script;
    assert_eq!(script.line("600 d1 tick"), "ok");
    assert_eq!(pending(&script), [(1, true)]);
    // An overdue justification is still accepted.
    assert_eq!(script.line("900 d1 justify 1"), "ok");
    assert_eq!(pending(&script), []);
}

/// Commitments that depend on an emergency declared in error lose their basis, as after a revoked
/// consent.
#[test]
fn emergency_declared_in_error_is_no_legal_basis() {
    let mistaken = "
        0 o1 policy emergency:hold+book+receive:booking consent:all:all replaces=1 => policy 2
        0 d1 book OCIMB000011/icu person=1 triage=red => granted 0 at 0
    ";
    let cases = [
        // The patient is asked whether to keep the booking, and keeps it.
        "1 d1 justify 0 error => kept 0 released 0 undecided 1
         1 d1 justify 0 => UnknownJustification
         2 f1 arrive 0 => NeedsPermission
         2 d1 transfer 0 0-0 => NeedsPermission
         3 c1 decide 0 keep => kept 1 released 0 undecided 0
         4 f1 arrive 0 => ok",
        // The patient does not answer, so the policy decides.
        "1 d1 justify 0 error => kept 0 released 0 undecided 1
         601 f1 arrive 0 => AlreadyEnded",
        // A consent replaces the emergency as the legal basis, whether it already exists or is
        // given before the decision deadline.
        "1 c1 grant 1 => consent 0
         2 d1 justify 0 error => kept 1 released 0 undecided 0
         3 f1 arrive 0 => ok",
        "1 d1 justify 0 error => kept 0 released 0 undecided 1
         2 c1 grant 1 => consent 0
         601 f1 arrive 0 => ok",
        // If the booking was transferred, the new booking also loses the emergency as its basis.
        "1 d1 transfer 0 0-0 => granted 1 at 0
         2 d1 justify 0 error => kept 0 released 0 undecided 1
         3 f3 arrive 1 => NeedsPermission",
        // A hold is released immediately, and an arrived patient stays.
        "1 d1 hold 0-0 + 0-1 person=1 triage=red for=600 => granted 1 at 0,0
         2 d1 justify 1 error => kept 0 released 2 undecided 0
         2 d1 confirm 1 => AlreadyEnded
         3 f1 arrive 0 => ok
         4 d1 justify 0 error => kept 1 released 0 undecided 0
         5 f1 discharge 0 => ok",
        // A patient who has arrived cannot be transferred to a third institution on the basis of
        // the emergency that was declared in error.
        "1 f1 arrive 0 => ok
         1 - institution SSA => ok
         1 o1 facility OCSSA000018 icu:beds=4! => facility 3
         1 f4 report OCSSA000018/icu #1 total=4 free=2 through=0 => ok
         2 d1 justify 0 error => kept 1 released 0 undecided 0
         3 f1 transfer 0 OCSSA000018/icu => NeedsPermission
         3 c1 grant 1 => consent 0
         4 f1 transfer 0 OCSSA000018/icu => granted 1 at 0",
    ];
    for case in cases {
        check(&[SETUP, mistaken, case].concat());
    }
}

/// A booking that awaits the patient's decision is listed for that patient, whichever of their IDs
/// it was made with.
#[test]
fn undecided_booking_is_listed_after_a_merge() {
    let table = "
        0 - register 2 registered => person 2
        0 d1 book OCIMB000011/icu person=1 triage=red => granted 0 at 0
        1 d1 justify 0 error => kept 0 released 0 undecided 1
        2 - same 1 2 => person 2
    ";
    let mut script = check(&[SETUP, table].concat());
    let person = PersonId(NonZeroU128::new(2).expect("the ID is not zero"));
    assert_eq!(script.ledger.undecided_bookings_of(person).collect::<Vec<_>>(), [CommitmentId(0)]);
    assert_eq!(script.line("3 c1 decide 0 release"), "kept 0 released 1 undecided 0");
    assert_eq!(script.ledger.undecided_bookings_of(person).count(), 0);
}

#[test]
fn policy_can_disable_the_emergency_basis() {
    check(
        &[
            SETUP,
            "
        0 d1 hold OCIMB000011/icu person=1 triage=red for=600 => granted 0 at 0
        0 d1 book OCIMB000011/icu person=1 triage=red => granted 1 at 0
        1 o1 policy replaces=1 => policy 2
        1 d1 hold 0-0 person=1 triage=red => NeedsPermission
        1 d1 confirm 0 => NeedsPermission
        1 f1 arrive 1 => NeedsPermission
        2 o1 policy emergency:all:all emergency=red replaces=2 => policy 3
        2 d1 hold 0-0 person=1 triage=orange => NeedsPermission
        2 d1 hold 0-0 person=1 triage=red => granted 2 at 0
        2 f1 arrive 1 => ok
        # An emergency does not disclose a record, even if a rule permits it.
        2 d1 attach 1 => NeedsPermission
    ",
        ]
        .concat(),
    );
}

#[test]
fn return_after_an_emergency_needs_another_basis() {
    let table = "
        1 d1 refer icu person=1 triage=red from=OCIMB000023 => referral 0 Searching round 0
        2 - notify 0 OCIMS000015/icu => referral 0 Accepted round 2 by 0
        3 f2 arrive 0 => ok
        4 f2 discharge 0 => ok
        5 f2 return 0 0-0 => NeedsPermission
        5 o1 policy consent:book:booking replaces=1 => policy 2
        5 c1 grant 1 => consent 0
        6 f2 return 0 0-0 => referral 0 Returned round 2 by 1
    ";
    check(&[SETUP, table].concat());
}

#[test]
fn lowered_referral_needs_another_basis_until_its_patient_leaves() {
    const LOWER: &str = "3 d1 triage 0 triage=green => referral 0 Accepted round 3 by 0";
    let (emergency, consent) = (Some(BasisKind::Emergency), Some(BasisKind::Consent));
    for (level, steps, expected) in [
        (13, format!("{LOWER}\n4 f1 arrive 0 => AwaitingDecision"), None),
        (13, format!("{LOWER}\n4 d1 transfer 0 OCIMB000011/icu => NeedsPermission"), None),
        (13, format!("{LOWER}\n4 c1 grant 1 => consent 0"), consent),
        (13, format!("2 c1 grant 1 => consent 0\n{LOWER}"), consent),
        (12, LOWER.into(), emergency),
        (13, LOWER.replace("green", "orange"), emergency),
        (
            13,
            format!("{LOWER}\n4 d1 triage 0 triage=red => referral 0 Accepted round 4 by 0"),
            emergency,
        ),
        (
            13,
            format!(
                "2 d1 advance 0 departed expected=900 => referral 0 Departed round 2 by 0\n{}",
                LOWER.replace("Accepted", "Departed")
            ),
            emergency,
        ),
    ] {
        let script = check(&format!(
            "0 o1 level {level} => ok {SETUP}
            0 o1 policy emergency:hold+book+receive:booking consent:all:all replaces=1 => policy 2
            1 d1 refer icu person=1 triage=red => referral 0 Searching round 0
            1 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0
            {steps}"
        ));

        let bed = script.ledger.commitment(CommitmentId(0)).unwrap();
        let offer = script.ledger.referral(ReferralId(0)).unwrap().acceptance().unwrap();
        assert_eq!(bed.status, Status::Booked, "{steps}");
        assert_eq!(bed.effective_basis().map(|basis| basis.kind), expected, "{steps}");
        assert_eq!(offer.basis.map(|basis| basis.kind), expected, "{steps}");
    }
}
