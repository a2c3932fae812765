//! Granting, requesting, revoking and expiry of consent.

use crate::EventKind;
use crate::model::{BasisKind, CommitmentId, InstitutionCode};
use crate::tests::check;
use crate::tests::script::Script;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Test setup in which person 1 is covered by the institution IMS, and the agenda belongs to
/// another institution, IMB.
const SETUP: &str = "
    0 o1 policy consent:all:all asking:hold:all => policy 1
    0 - register 1 registered => person 1
    0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
";

#[track_caller]
fn run_table_after_setup(table: &str) -> Script {
    check(&[SETUP, table].concat())
}

/// An anonymous caller may not book across institutions, because the patient must be able to see
/// who used their consent.
#[test]
fn anonymous_cross_institution_booking_is_rejected() {
    run_table_after_setup(
        "
        0 c1 grant 1 => consent 0
        0 - hold 0-0 person=1 => RoleMissing
        0 - book 0-0 person=1 => RoleMissing
        0 d1 hold 0-0 person=1 => granted 0 at 0
        0 - book OCIMS000015/icu person=1 => granted 1 at 0
        0 - transfer 1 0-1 => RoleMissing
        0 d1 transfer 1 0-1 => granted 2 at 0
    ",
    );
}

/// A disclosure without a legal basis is journalled, even for an anonymous caller.
#[test]
fn denied_disclosure_is_journalled() {
    let script = run_table_after_setup(
        "
        0 - look 9 IMB => UnknownPerson
        0 - look 1 => RoleMissing
        0 - look 1 IMS => RoleMissing
        0 d1 look 1 IMS => ok
        0 d1 look 1 => RoleMissing
        0 f1 look 1 => RoleMissing
        0 c1 look 1 => ok
        0 o1 look 1 => ok
        0 - look 1 IMB => NeedsPermission
        0 d1 look 1 IMB => NeedsPermission
        0 c1 grant 1 => consent 0
        0 - look 1 IMB => RoleMissing
        0 d1 look 1 IMB => ok
    ",
    );
    let denied = |event: &&crate::Event| matches!(event.kind, EventKind::Denied { .. });
    let authors = script.events.iter().filter(denied).map(|event| event.author.is_some());
    assert_eq!(authors.collect::<Vec<_>>(), [false, true]);
}

#[test]
fn counter_session_names_its_clerk_and_cannot_erase() {
    let script = run_table_after_setup(
        "
        0 o1 level 11 => ok
        0 c1 erase 1 named=1 clerk=7 => OnlyThePerson
        0 c1 grant 1 named=1 clerk=7 => consent 0
    ",
    );
    let author = script.events.last().and_then(|event| event.author).expect("an author");
    assert_eq!((author.role.as_str(), author.principal), ("desk", 7));
}

#[test]
fn consent_needs_own_credential_or_a_witness() {
    run_table_after_setup(
        "
        0 - grant 1 => RoleMissing
        0 d1 grant 1 => RoleMissing
        0 a1 grant 1 via=counter witness=3 => RoleMissing
        0 d1 grant 1 via=kiosk => RoleMissing
        0 d1 grant 1 via=counter => WitnessMissing
        0 c1 grant 1 via=telephone => WitnessMissing
        0 c1 grant 9 => UnknownPerson
        0 c1 grant 1 for=none => OutOfBounds Purposes
        0 c1 grant 1 from=5 until=5 => OutOfBounds ScopeTime
        9 c1 grant 1 until=9 => OutOfBounds ScopeTime
        9 c1 grant 1 at=XXX => UnknownInstitution
        9 c1 grant 1 at=IMB until=10 => consent 0
        9 d1 grant 1 via=paper witness=3 => consent 1
        9 c1 erase 1 => ok
        9 c1 grant 1 => PersonErased
    ",
    );
}

#[test]
fn consent_is_limited_by_purpose_institution_and_time() {
    let script = run_table_after_setup(
        "
        0 d1 hold 0-0 person=1 => NeedsPermission
        0 c1 grant 1 for=tele+documents => consent 0
        0 c1 grant 1 at=IMS => consent 1
        0 c1 grant 1 from=100 => consent 2
        0 d1 hold 0-0 person=1 => NeedsPermission
        # The consent must outlast the visit: the slot is at 3600.
        0 c1 grant 1 until=3600 => consent 3
        0 d1 hold 0-0 person=1 => PermissionTooShort
        # If no candidate can be granted, a legal rejection takes precedence.
        0 d1 hold OCIMB000023/tele|0-0 person=1 => PermissionTooShort
        0 d1 hold 0-0|OCIMS000015/icu person=1 for=5 => granted 0 at 1
        0 c1 grant 1 until=3601 => consent 4
        0 d1 hold 0-0 person=1 for=600 => granted 1 at 0
        100 d1 confirm 1 => ok
        # The newest consent that covers the booking is cited.
        100 c1 revoke 2 => kept 0 released 0 undecided 0
    ",
    );
    let denied = script.events.iter().find_map(|event| match event.kind {
        EventKind::Denied { person, action, institution, .. } => {
            Some((person, action, institution))
        }
        _ => None,
    });
    let (person, action, institution) = denied.expect("a denial was journalled");
    assert_eq!((person.key(), action), (1, crate::model::Action::Hold));
    assert_eq!(institution, InstitutionCode::parse("IMB"));
    let basis = script.ledger.commitment(CommitmentId(1)).and_then(|c| c.basis().copied());
    assert_eq!(basis.map(|b| (b.kind, b.reference)), Some((BasisKind::Consent, 4)));
}

#[test]
fn revocation_takes_effect_at_its_revision() {
    run_table_after_setup(
        "
        0 c1 grant 1 => consent 0
        0 d1 hold 0-0 person=1 for=600 => granted 0 at 0
        0 d1 book 0-1 person=1 => granted 1 at 0
        0 d1 revoke 0 => RoleMissing
        0 d1 revoke 0 via=counter => WitnessMissing
        0 c1 revoke 9 => UnknownConsent
        # The hold is released at once; the booking remains, as the patient chose.
        0 c1 revoke 0 bookings=keep => kept 1 released 1 undecided 0
        0 c1 revoke 0 => ConsentOver
        0 d1 confirm 0 => AlreadyEnded
        0 d1 book 0-0 person=1 => NeedsPermission
        0 c1 decide 1 release => NothingToDecide
        # A booking that was kept is valid for its visit only, and cannot be transferred.
        1 d1 transfer 1 0-2 => NeedsPermission
        2 f3 arrive 1 => ok
    ",
    );
    run_table_after_setup(
        "
        0 c1 grant 1 => consent 0
        0 c1 grant 1 until=3601 => consent 1
        0 d1 book 0-0 person=1 => granted 0 at 0
        # Another legal basis takes over the booking.
        0 c1 revoke 1 bookings=release => kept 1 released 0 undecided 0
        0 c1 revoke 0 bookings=release => kept 0 released 1 undecided 0
    ",
    );
    // One hold of the group is also covered by another consent, but the revocation still ends the
    // whole group.
    run_table_after_setup(
        "
        0 c1 grant 1 until=3601 => consent 0
        0 c1 grant 1 => consent 1
        0 d1 hold 0-0 + 0-1 person=1 => granted 0 at 0,0
        0 c1 revoke 1 => kept 0 released 2 undecided 0
    ",
    );
}

#[test]
fn undecided_booking_falls_back_to_policy_default() {
    let undecided = "
        0 c1 grant 1 => consent 0
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 c1 revoke 0 => kept 0 released 0 undecided 1
        1 f3 arrive 0 => NeedsPermission
    ";
    let cases = [
        "1 d1 decide 0 keep => RoleMissing
         1 d1 decide 0 keep via=counter => WitnessMissing
         1 c1 decide 9 keep => UnknownCommitment
         1 c1 decide 0 keep => kept 1 released 0 undecided 0
         2 c1 decide 0 keep => NothingToDecide
         600 f3 arrive 0 => ok",
        "1 c1 decide 0 release => kept 0 released 1 undecided 0
         1 c1 decide 0 release => NothingToDecide
         2 f3 arrive 0 => AlreadyEnded",
        "599 c1 decide 0 keep => kept 1 released 0 undecided 0",
        "600 c1 decide 0 keep => NothingToDecide
         600 f3 arrive 0 => AlreadyEnded",
        "599 o1 policy consent:all:all undecided=keep replaces=1 => policy 2
         600 c1 decide 0 keep => NothingToDecide
         600 f3 arrive 0 => ok",
        // A new consent before the deadline keeps the booking.
        "599 c1 grant 1 => consent 1
         600 f3 arrive 0 => ok",
        "1 c1 grant 1 => consent 1
         1 f3 arrive 0 => ok
         600 c1 decide 0 release => NothingToDecide",
        "1 d1 cancel 0 => ok
         600 c1 decide 0 keep => NothingToDecide",
    ];
    for case in cases {
        run_table_after_setup(&[undecided, case].concat());
    }
}

#[test]
fn consent_must_outlast_the_arrival_deadline() {
    run_table_after_setup(
        "
        # The default is four hours.
        0 c1 grant 1 until=14400 => consent 0
        0 d1 book OCIMB000011/icu person=1 => PermissionTooShort
        0 c1 grant 1 until=14401 => consent 1
        0 d1 hold OCIMB000011/icu person=1 for=600 => granted 0 at 0
        0 d1 book OCIMB000011/icu person=1 => granted 1 at 0
        1 d1 confirm 0 => PermissionTooShort
        1 d1 extend 0 for=60 => PermissionTooShort
        # A patient who arrives in time is admitted, and stays even if consent is withdrawn.
        14399 f1 arrive 1 => ok
        14400 c1 revoke 1 bookings=release => kept 1 released 0 undecided 0
        14401 f1 discharge 1 => ok
    ",
    );
}

#[test]
fn place_is_held_while_consent_is_requested() {
    let requested = "
        0 d1 book 0-0 person=1 ask=yes => NeedsPermission
        0 d1 hold 0-0 + 0-1 person=1 ask=yes for=600 => granted 0 at 0,0
        1 d1 confirm 0 => AwaitingAnswer
        1 d1 extend 0 => AwaitingAnswer
        1 d1 answer 0 no => RoleMissing
        1 d1 answer 0 no via=counter => WitnessMissing
        1 c1 answer 9 no => UnknownConsentRequest
        # The consent must cover the last visit, at 7200.
        1 c1 answer 0 yes until=7200 => OutOfBounds ScopeTime
    ";
    let cases = [
        "59 c1 answer 0 yes until=7201 => consent 0
         59 c1 answer 0 no => UnknownConsentRequest
         59 d1 confirm 1 => ok",
        "2 c1 answer 0 no => kept 0 released 2 undecided 0
         2 d1 confirm 0 => AlreadyEnded
         3 d1 hold 0-0 person=1 => NeedsPermission",
        // The holds expire with the consent request.
        "60 c1 answer 0 yes until=9000 => UnknownConsentRequest
         60 d1 confirm 0 => Expired",
        // The request stays open after the hold ends.
        "2 d1 release 0 => ok
         3 c1 answer 0 yes until=7201 => consent 0
         3 d1 book 0-0 person=1 => granted 2 at 0
         3 d1 book 0-2 person=1 => PermissionTooShort",
        // A consent given outside the request also permits the holds. Declining the request
        // afterwards has no effect on them.
        "2 c1 grant 1 => consent 0
         2 d1 extend 0 for=600 => granted 0 at 0,0
         3 c1 answer 0 no => kept 0 released 0 undecided 0
         500 d1 confirm 0 => ok",
        "2 c1 erase 1 => HasCommitments 2: 0,1
         60 c1 erase 1 => ok",
    ];
    for case in cases {
        run_table_after_setup(&[requested, case].concat());
    }
    // Without a duration, a hold lasts until the request's deadline, or five minutes if there is no
    // request.
    run_table_after_setup(
        "
        0 o1 policy asking:hold:all consent:all:all answer=900 replaces=1 => policy 2
        0 d1 hold 0-0 person=1 ask=yes for=0 => granted 0 at 0
        0 d1 hold OCIMS000015/icu person=1 ask=yes for=0 => granted 1 at 0
        300 d1 confirm 1 => Expired
        899 c1 answer 0 yes until=90000 => consent 0
        899 d1 confirm 0 => ok
    ",
    );
    // The patient's answer is accepted only if the consent lasts until the bed's arrival deadline,
    // even if the hold is confirmed at the last possible moment.
    run_table_after_setup(
        "
        0 o1 policy asking:hold:all consent:all:all answer=7200 replaces=1 => policy 2
        0 d1 hold OCIMB000011/icu person=1 ask=yes for=7200 => granted 0 at 0
        600 c1 answer 0 yes until=14401 => OutOfBounds ScopeTime
        600 c1 answer 0 yes until=21600 => OutOfBounds ScopeTime
        600 c1 answer 0 yes until=21601 => consent 0
        7199 d1 confirm 0 => ok
    ",
    );
    // A consent is not a sufficient basis unless the policy accepts it.
    run_table_after_setup(
        "
        0 o1 policy asking:hold:all consent:book:booking order:hold:all replaces=1 => policy 2
        0 d1 hold 0-0 + 0-1 person=1 ask=yes for=600 => granted 0 at 0,0
        0 f3 publish OCIMB000023/tele start=3600 step=3600 => agenda 1
        0 d1 hold OCIMS000015/icu + 1-0 person=1 ask=yes for=600 => granted 2 at 0,0
        0 c1 answer 0 yes until=90000 => consent 0
        0 d1 confirm 0 => AlreadyEnded
        0 - feed IMB 1 1:active:0:never => fed 1 unknown 0
        # If a legal basis is no longer needed, none is cited.
        0 c1 answer 1 yes until=90000 => consent 1
        0 d1 confirm 2 => ok
    ",
    );
    // A consent given in answer to a consent request covers only what that request asked for.
    run_table_after_setup(
        "
        0 d1 hold 0-0 person=1 ask=yes => granted 0 at 0
        0 c1 answer 0 yes until=90000 => consent 0
        0 d1 hold OCIMB000011/icu person=1 => granted 1 at 0
        0 d1 release 1 => ok
        0 - institution SSA => ok
        0 o1 facility OCSSA000018 icu:beds=4! => facility 3
        0 f4 report OCSSA000018/icu #1 total=4 free=2 through=0 => ok
        0 d1 hold OCSSA000018/icu person=1 => NeedsPermission
    ",
    );
}

/// Revoking a consent updates all commitments that depend on it in one command, so their number is
/// limited. That number must not exceed the limit after a transfer, a confirmation, or the
/// revocation of a different consent.
#[test]
fn dependents_of_one_consent_are_limited() {
    let mut table = String::from(
        "0 f3 publish OCIMB000023/card start=90000 step=3600 cols=4 cap=200 => agenda 1
         0 c1 grant 1 until=200000 => consent 0
         0 d1 book 1-0 person=1 => granted 0 at 0
         0 d1 book 1-0 person=1 => granted 1 at 0
         0 d1 hold 1-0 person=1 for=600 => granted 2 at 0
         0 c1 grant 1 until=200000 => consent 1\n",
    );
    for number in 0..256 {
        let slot = 1 + number / 200;
        table += &format!("0 d1 book 1-{slot} person=1 => granted {} at 0\n", number + 3);
    }
    table += "
         1 d1 book 1-3 person=1 => OutOfBounds PerBasis
         1 d1 transfer 0 1-3 => OutOfBounds PerBasis
         1 d1 confirm 2 => OutOfBounds PerBasis
         # A patient who arrives is admitted.
         1 f3 arrive 0 => ok
         1 c1 revoke 0 => kept 0 released 1 undecided 1
         2 d1 transfer 4 1-3 => granted 259 at 0
         2 d1 transfer 1 1-3 => OutOfBounds PerBasis
         3 d1 cancel 5 => ok
         3 d1 cancel 6 => ok
         3 d1 transfer 1 1-3 => granted 260 at 0
    ";
    run_table_after_setup(&table);
}

/// At a person's limit of pending consent requests, a request that no longer has a hold is evicted
/// to make room. The test reaches the limit by merging several people into one.
#[test]
fn consent_requests_without_holds_are_evicted() {
    let mut table = String::from(
        "0 f3 publish OCIMB000023/card start=90000 step=3600 cols=1 cap=200 => agenda 1
         0 f3 publish OCIMB000023/tele start=90000 step=3600 => agenda 2
         0 o1 capacity OCIMB000011/ward 9 => ok
         0 f1 report OCIMB000011/ward #1 total=9 free=9 through=0 => ok
         0 d1 hold 1-0 person=1 ask=yes for=30 => granted 0 at 0\n",
    );
    for number in 1..8 {
        let person = number + 1;
        table += &format!(
            "{number} - register {person} unidentified => person {person}
             {number} d1 hold 1-0 person={person} ask=yes for=30 => granted {number} at 0
             {number} - same {person} 1 => person 1\n"
        );
    }
    table += "
        8 d2 hold OCIMB000011/icu person=1 ask=yes => OutOfBounds ConsentRequests
        9 d1 release 3 => ok
        9 d1 release 4 => ok
        9 d2 hold OCIMB000011/icu person=1 ask=yes for=30 => granted 8 at 0
        9 d2 hold 2-0 person=1 ask=yes for=30 => granted 9 at 0
        9 d2 hold OCIMB000011/ward person=1 ask=yes for=30 => OutOfBounds ConsentRequests
        10 c1 answer 3 no => UnknownConsentRequest
        10 c1 answer 0 yes until=100000 => consent 0
        10 d1 confirm 0 => ok
    ";
    let script = run_table_after_setup(&table);
    let is_expiry =
        |event: &&crate::Event| matches!(event.kind, EventKind::ConsentRequestExpired { .. });
    assert_eq!(script.events.iter().filter(is_expiry).count(), 2);
}
