//! Incidents and evacuations.

use crate::model::{
    BasisKind, CloseReason, CommitmentId, IncidentId, JustificationId, ReferralId, Stage,
};
use crate::tests::check;
use crate::tests::script::Script;
use alloc::format;

const OPENED: &str = "
    0 o1 level 10 => ok
    0 o1 policy consent:all:all emergency:all:all unaffiliated=IMB => policy 1
    0 - register 1 registered => person 1
    0 - register 2 registered => person 2
    1 d1 incident new 11 12 office=OCIMB000023 => referral 0 Searching round 0
";

#[test]
fn incident_covers_only_unidentified_patients() {
    let mut script = check(&format!(
        "{OPENED}
        2 f2 report OCIMS000015/icu #2 total=2 free=2 through=0 => ok
        2 - notify 0 OCIMS000015/icu => referral 0 Accepted round 2 by 0
        3 d1 identify 1 1 => person 1
        3 d1 identify 1 2 => AlreadyIdentified
        4 - notify 1 OCIMS000015/icu => NotAnEmergency"
    ));
    assert_eq!(script.ledger.justifications_from(JustificationId(0)).count(), 0);
    script.line("5 d1 triage 1 triage=red");
    script.lines("5 - notify 1 OCIMS000015/icu round=1 => referral 1 Accepted round 3 by 1");
    assert_eq!(script.ledger.justifications_from(JustificationId(0)).count(), 1);
}

#[test]
fn colleagues_add_only_new_people_for_one_day() {
    let script = check(&format!(
        "{OPENED}
        2 d1 incident 0 13 1 => PersonTaken
        2 d1 incident 0 13 13 => PersonTaken
        2 d1 incident 0 => IncidentLimit
        2 d1 incident 1 13 => UnknownIncident
        2 d2 incident 0 13 => NotYours
        2 d2 incident 0 13 office=OCIMB000023 => referral 2 Searching round 0
        86401 d1 incident 0 14 => IncidentLimit"
    ));
    let referrals = script.ledger.incident_referrals(IncidentId(0));
    assert!(referrals.map(|(_, it)| it.member.as_ref().unwrap().number).eq(1..=3));
}

#[test]
fn dead_casualty_gets_a_wristband_and_no_search() {
    check(&format!(
        "{OPENED}
        2 d1 incident 0 13 14 dead=13 => UpgradeUnfinished
        2 o1 level 12 => ok
        2 d1 incident 0 13 14 dead=13 => referral 2 Closed(Died) round 0
        3 d1 exit 3 withdrawn => referral 3 Closed(Withdrawn) round 0"
    ));
}

#[test]
fn evacuation_closes_intake_and_starts_once() {
    check(&format!(
        "{OPENED}
        2 d1 incident new 13 from=OCIMB000011 => RoleMissing
        2 o1 incident new 13 from=OCIMB000011 => referral 2 Searching round 0
        3 d1 incident new 14 => referral 3 Searching round 0
        3 f1 incident new 15 from=OCIMB000011 => AlreadyEvacuating
        4 - notify 0 OCIMB000011/icu => IntakeSuspended"
    ));
}

#[test]
fn identified_green_patient_keeps_the_bed_but_cannot_move_as_an_emergency() {
    check(&format!(
        "{OPENED}
        2 - notify 0 OCIMS000015/icu => referral 0 Accepted round 2 by 0
        2 - institution SSA => ok
        2 o1 facility OCSSA000018 icu:beds=4! => facility 3
        2 f4 report OCSSA000018/icu #1 total=4 free=2 through=0 => ok
        2 d1 transfer 0 OCSSA000018/icu => granted 1 at 0
        3 d1 identify 0 1 => person 1
        4 d1 transfer 1 OCSSA000018/icu => NeedsPermission
        5 f4 arrive 1 office=OCSSA000018 => ok"
    ));
}

#[test]
fn later_suspension_does_not_reopen_an_evacuated_hospital() {
    check(&format!(
        "{OPENED}
        2 o1 incident new 13 from=OCIMB000011 => referral 2 Searching round 0
        3 f1 suspend OCIMB000011 all saturated lasts=60 => AlreadySuspended
        3 f1 suspend OCIMB000011 all lasts=1 => AlreadySuspended
        5 - notify 0 OCIMB000011/icu => IntakeSuspended
        6 f1 resume OCIMB000011 all => ok
        7 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0"
    ));
}

#[test]
fn two_casualties_cannot_share_an_identity() {
    let mut script = check(&format!(
        "{OPENED}
        2 - same 11 12 => IdentityInUse
        2 d1 identify 0 1 => person 1
        2 d1 identify 1 1 => IdentityInUse
        2 - same 12 1 => IdentityInUse
        2 d1 identify 1 2 => person 2
        2 - same 1 2 => IdentityInUse"
    ));
    script.line("3 d1 exit 1 withdrawn");
    script.lines("3 - same 1 2 => person 2");
}

#[test]
fn admitted_casualty_gets_a_second_wristband_only_in_an_evacuation() {
    let mut script = identified_on_the_way(OPENED, "red");
    script.lines(
        "5 f1 arrive 0 => ok
        6 d1 incident new 13 => referral 2 Searching round 0
        6 o1 incident new 14 from=OCIMB000011 => referral 3 Searching round 0
        7 o1 identify 1 1 => IdentityInUse
        7 o1 identify 2 1 => IdentityInUse
        7 o1 identify 3 1 => person 1",
    );
}

#[test]
fn identification_never_records_a_living_casualty_as_dead() {
    check(&format!(
        "{OPENED}
        2 o1 died 1 => person 1
        3 d1 identify 0 1 => PersonDied
        3 d1 identify 0 2 => person 2
        4 o1 died 12 => person 12
        5 d1 identify 1 2 => PersonDied
        5 d1 identify 1 1 => person 1"
    ));
}

#[test]
fn undone_death_leaves_a_wristband_that_was_identified_afterwards() {
    let script = check(&format!(
        "{OPENED}
        2 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0
        2 d1 refer icu triage=red person=1 => referral 2 Searching round 0
        2 - notify 2 OCIMS000015/icu => referral 2 Accepted round 2 by 1
        3 o1 died 11 => person 11
        4 o1 identify 0 1 => person 1
        5 o1 died 1 mistake=namesake => restored 1 lost 1 and 1 referrals"
    ));
    let stage = |id| script.ledger.referral(ReferralId(id)).unwrap().stage;
    assert_eq!([stage(0), stage(2)], [Stage::Closed(CloseReason::Died), Stage::Accepted]);
}

#[test]
fn undone_death_restores_a_wristband_that_was_identified_before() {
    check(&format!(
        "{OPENED}
        2 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0
        3 o1 identify 0 1 => person 1
        4 o1 died 1 => person 1
        5 o1 died 1 mistake=namesake => restored 1 lost 0 and 0 referrals"
    ));
}

#[test]
fn misidentified_casualty_gets_and_keeps_a_bed() {
    let mut script = check(OPENED);
    script.line("2 d1 triage 0 triage=red");
    script.lines(
        "2 d1 identify 0 1 => person 1
        3 d1 refer icu triage=red person=1 => referral 2 Searching round 0
        3 - notify 2 OCIMB000011/icu => referral 2 Accepted round 2 by 0",
    );
    script.lines("4 - notify 0 OCIMS000015/icu round=1 => referral 0 Accepted round 3 by 1");
    script.lines("5 f1 arrive 0 => ok");
    let (_, casualty) = script.ledger.incident_referrals(IncidentId(0)).next().unwrap();
    assert_eq!(casualty.pending_booking(), Some(CommitmentId(1)));
}

/// Books a wristband patient at IMB, triages them, and identifies them as covered by IMS.
fn identified_on_the_way(opened: &str, triage: &str) -> Script {
    let mut script = check(opened);
    script.lines("2 - feed IMS 1 1:active:0:never => fed 1 unknown 0");
    script.lines("2 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0");
    script.line(&format!("3 d1 triage 0 triage={triage}"));
    script.lines("4 o1 identify 0 1 => person 1");
    script
}

#[test]
fn emergency_identified_on_the_way_is_admitted_and_must_be_justified() {
    for triage in ["red", "orange"] {
        let mut script = identified_on_the_way(OPENED, triage);
        script.lines("5 f1 arrive 0 => ok");
        script.lines("6 f1 correct 0 arrival => ok");
        script.lines("7 f1 arrive 0 => ok");
        script.lines("8 f1 look 1 IMB => NeedsPermission");

        let booking = script.ledger.commitment(CommitmentId(0)).unwrap();
        assert_eq!(booking.basis().map(|basis| basis.kind), Some(BasisKind::Emergency));
        let (_, referral) = script.ledger.incident_referrals(IncidentId(0)).next().unwrap();
        let owed = script.ledger.justifications_from(JustificationId(0));
        let expected = [(booking.person.unwrap(), referral.author)];
        assert!(owed.map(|(_, it)| (it.person, it.author)).eq(expected));
    }
}

#[test]
fn arrival_is_an_emergency_only_by_triage_and_policy() {
    let consent_only = OPENED.replace(" emergency:all:all", "");
    for (opened, triage) in [(OPENED, "yellow"), (consent_only.as_str(), "red")] {
        let mut script = identified_on_the_way(opened, triage);
        script.lines("5 f1 arrive 0 => NeedsPermission");
        assert_eq!(script.ledger.justifications_from(JustificationId(0)).count(), 0);
    }
}

#[test]
fn mild_casualty_identified_on_the_way_arrives_on_the_incidents_emergency() {
    for triage in ["yellow", "green"] {
        let mut script = identified_on_the_way(&OPENED.replace("level 10", "level 13"), triage);
        script.lines("5 f1 arrive 0 => ok");

        let booking = script.ledger.commitment(CommitmentId(0)).unwrap();
        assert_eq!(booking.basis().map(|basis| basis.kind), Some(BasisKind::Emergency));
        assert_eq!(script.ledger.justifications_from(JustificationId(0)).count(), 0);
        script.lines("6 f1 look 1 IMB => NeedsPermission");
    }
}

#[test]
fn regulator_adds_patients_to_an_incident_of_their_state_only() {
    for (centre, expected) in [("OCIMB000035", "referral 2"), ("PLIMB000035", "NotYours")] {
        let mut script = check(&OPENED.replace("level 10", "level 13"));
        script.line(&format!("2 o1 facility {centre}"));
        script.lines(&format!("2 o1 regulate {centre} => ok"));

        let outcome = script.line(&format!("3 d7 incident 0 13 office={centre}"));
        assert!(outcome.starts_with(expected), "{centre}: {outcome}");
    }
}
