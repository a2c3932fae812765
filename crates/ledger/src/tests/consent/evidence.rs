//! The evidence behind a consent: staff statements, countersignatures and disputes.

use crate::model::ConsentId;
use crate::tests::check;
use crate::tests::script::Script;
use alloc::vec::Vec;

/// Person 1 is covered by the institution IMS; agenda 0 belongs to another institution, IMB.
const SETUP: &str = "
    0 o1 level 9 => ok
    0 o1 policy consent:all:all asking:hold:all => policy 1
    0 - register 1 registered => person 1
    0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
";

/// Runs a test table after `SETUP`. `STATEMENT` in the table expands to the options for a consent
/// whose only evidence is a staff member's statement.
#[track_caller]
fn run_table_after_setup(table: &str) -> Script {
    check(&[SETUP, table].concat().replace("STATEMENT", "via=counter witness=1 evidence=statement"))
}

#[test]
fn lone_staff_statement_permits_one_booking_but_no_disclosure() {
    run_table_after_setup(
        "
        0 d1 grant 1 STATEMENT => consent 0
        0 d1 look 1 IMB => NeedsPermission
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 book 0-1 person=1 => NeedsPermission
        0 d1 attach 0 => NeedsPermission
        0 d1 transfer 0 0-1 => granted 1 at 0
        0 d1 cancel 1 => ok
        0 d1 book 0-0 person=1 => granted 2 at 0
        3600 f3 arrive 2 => ok
        3600 f3 fulfil 2 => ok
        3600 d1 book 0-2 person=1 => NeedsPermission
    ",
    );
}

#[test]
fn staff_attested_consent_covers_all_holds_of_its_request() {
    run_table_after_setup(
        "
        0 d1 hold 0-0+0-1 person=1 ask=1 => granted 0 at 0,0
        0 d1 answer 0 yes until=100000 STATEMENT => consent 0
        0 d1 confirm 0 => ok
        0 d1 book 0-2 person=1 => NeedsPermission
    ",
    );
}

#[test]
fn staff_attested_consent_covers_a_visit_series() {
    run_table_after_setup(
        "
        0 d1 grant 1 STATEMENT => consent 0
        0 d1 series OCIMB000023/card 1 2 person=1 => series 0 11
    ",
    );
}

#[test]
fn own_credential_or_countersignature_permits_disclosure() {
    for grant in
        ["c1 grant 1 evidence=account", "d1 grant 1 via=counter witness=1 evidence=credential"]
    {
        run_table_after_setup(&alloc::format!("0 {grant} => consent 0\n0 d1 look 1 IMB => ok"));
    }
    run_table_after_setup(
        "
        0 d1 grant 1 STATEMENT => consent 0
        0 d1 countersign-consent 0 => SameOfficer
        0 f1 countersign-consent 0 => SameOfficer
        0 c2 countersign-consent 0 => RoleMissing
        0 d2 countersign-consent 1 => UnknownConsent
        0 d1 look 1 IMB => NeedsPermission
        0 d2 countersign-consent 0 => ok
        0 d1 look 1 IMB => ok
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 book 0-1 person=1 => granted 1 at 0
    ",
    );
}

#[test]
fn policy_sets_the_evidence_for_each_purpose() {
    run_table_after_setup(
        "
        0 o1 policy consent:all:all replaces=1 statement=none countersigned=booking => policy 2
        0 d1 grant 1 STATEMENT => consent 0
        0 d1 book 0-0 person=1 => NeedsPermission
        0 d2 countersign-consent 0 => ok
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 look 1 IMB => NeedsPermission
    ",
    );
}

#[test]
fn dispute_withdraws_the_consent_and_waits_for_an_auditor() {
    let mut script = run_table_after_setup(
        "
        0 d1 grant 1 STATEMENT => consent 0
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 a1 close-dispute 0 => UnknownConsent
        0 c2 dispute-consent 0 named=2 => OtherPerson
        0 c1 dispute-consent 0 named=1 bookings=release => kept 0 released 1 undecided 0
        0 d1 book 0-0 person=1 => NeedsPermission
        0 d2 countersign-consent 0 => ConsentOver
        0 o1 close-dispute 0 => RoleMissing
    ",
    );
    let open = |script: &Script| script.ledger.disputed_consents(ConsentId(0)).collect::<Vec<_>>();
    assert_eq!(open(&script), [ConsentId(0)]);
    assert_eq!(script.line("0 a1 close-dispute 0"), "ok");
    script.line("0 c1 dispute-consent 0 named=1");
    assert_eq!(open(&script), [], "a second report must not reopen the dispute");
}

#[test]
fn consent_that_staff_revoked_can_still_be_disputed() {
    let script = run_table_after_setup(
        "
        0 d1 grant 1 STATEMENT => consent 0
        0 d1 revoke 0 via=counter witness=1 named=1 => kept 0 released 0 undecided 0
        0 c1 dispute-consent 0 named=1 => kept 0 released 0 undecided 0
    ",
    );
    assert_eq!(script.ledger.disputed_consents(ConsentId(0)).count(), 1);
}

#[test]
fn staff_attested_consents_do_not_evict_the_persons_own() {
    let mut script = run_table_after_setup("0 c1 grant 1 evidence=account => consent 0");
    for _ in 0..2 * crate::limits::CONSENTS_PER_PERSON_MAX {
        script.line("0 d1 grant 1 via=counter witness=1 evidence=statement");
    }
    assert!(script.ledger.consent(ConsentId(0)).is_some());
    assert!(script.line("0 c1 grant 1 evidence=account").starts_with("consent"));
}

#[test]
fn consent_evidence_needs_feature_level_nine() {
    check(
        "
        0 o1 level 8 => ok
        0 - register 1 registered => person 1
        0 c1 grant 1 evidence=account => UpgradeUnfinished
    ",
    );
}
