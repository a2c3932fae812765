//! Wrong identifications of casualties, and their deaths.

use crate::model::{BasisKind, CloseReason, CommitmentId, ConsentId, PersonId, ReferralId, Stage};
use crate::tests::check;
use crate::tests::script::Script;
use alloc::format;

const DIED: Stage = Stage::Closed(CloseReason::Died);

/// Casualty 11 has referral and booking 0. Person 1, whom IMS covers, has referral and booking 1.
const TWO_PATIENTS: &str = "
    0 o1 level 11 => ok
    0 o1 policy consent:all:all emergency:all:all unaffiliated=IMB => policy 1
    0 - register 1 registered => person 1
    0 - register 2 registered => person 2
    0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
    0 f2 report OCIMS000015/icu #2 total=2 free=2 through=0 => ok
    1 d1 incident new 11 office=OCIMB000023 => referral 0 Searching round 0
    2 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0
    2 d2 refer icu triage=red person=1 => referral 1 Searching round 0
    2 - notify 1 OCIMS000015/icu => referral 1 Accepted round 2 by 1
";

/// The casualty dies before or after being identified as person 1.
const DEATHS: [&str; 2] = [
    "3 d1 exit 0 died => referral 0 Closed(Died) round 2
    4 o1 identify 0 1 => person 1",
    "3 o1 identify 0 1 => person 1
    4 d1 exit 0 died => referral 0 Closed(Died) round 2",
];

fn run(table: &str) -> Script {
    check(&format!("{TWO_PATIENTS}{table}"))
}

fn person(number: u128) -> PersonId {
    PersonId(number.try_into().unwrap())
}

/// Returns the stages of the casualty's and the person's referrals.
fn stages(script: &Script) -> [Stage; 2] {
    [0, 1].map(|id| script.ledger.referral(ReferralId(id)).unwrap().stage)
}

/// Returns whether the casualty and the person are recorded as dead.
fn deaths(script: &Script) -> [bool; 2] {
    [11, 1].map(|id| script.ledger.person(person(id)).unwrap().1.has_died())
}

#[test]
fn undone_identification_leaves_each_patient_their_bed() {
    let script = run("3 o1 unidentify 0 => NothingToCorrect
        3 o1 identify 0 1 => person 1
        4 d1 transfer 0 OCIMS000015/icu => granted 2 at 0
        5 o1 unidentify 0 => person 11
        5 o1 unidentify 0 => NothingToCorrect
        6 f2 arrive 2 => ok
        7 o1 identify 0 2 => person 2");
    let ledger = &script.ledger;
    assert!(ledger.live_commitments_of_person(person(1)).eq([CommitmentId(1)]));
    assert!(ledger.live_commitments_of_person(person(2)).eq([CommitmentId(2)]));
    assert_eq!(ledger.commitment(CommitmentId(2)).unwrap().basis().unwrap().kind, BasisKind::Kept);
    assert_eq!(stages(&script), [Stage::Arrived, Stage::Accepted]);
}

#[test]
fn dead_casualty_stays_dead_when_the_person_turns_out_to_live() {
    for death in DEATHS {
        for undo in [
            "o1 unidentify 0 => restored 1 lost 0 and 0 referrals",
            "o1 died 1 mistake=namesake => restored 1 lost 0 and 1 referrals",
            "d2 alive 1 => restored 1 lost 0 and 1 referrals",
        ] {
            let script = run(&format!(
                "{death}
                5 {undo}
                6 f1 correct 0 cancel => PersonDied
                7 o1 identify 0 2 => person 2"
            ));
            assert_eq!(stages(&script), [DIED, Stage::Accepted]);
            assert_eq!(deaths(&script), [true, false]);
        }
    }
}

#[test]
fn death_undone_on_the_wristband_keeps_the_identity() {
    for death in DEATHS {
        let script = run(&format!(
            "2 c9 grant 1 => consent 0
            {death}
            5 d1 alive 0 => restored 2 lost 0 and 0 referrals
            6 d1 alive 0 => NothingToCorrect
            7 o1 unidentify 0 => person 11"
        ));
        assert_eq!(stages(&script), [Stage::Accepted; 2]);
        assert_eq!(deaths(&script), [false; 2]);
    }
}

#[test]
fn living_casualty_gets_the_bed_back_after_the_persons_death() {
    let script = run("3 o1 identify 0 1 => person 1
        4 d2 died 1 => person 1
        5 o1 unidentify 0 => restored 1 lost 0 and 0 referrals");
    assert_eq!(stages(&script), [Stage::Accepted, DIED]);
    assert_eq!(deaths(&script), [false, true]);
}

#[test]
fn death_recorded_by_the_treating_hospital_is_the_casualtys() {
    let script = run("3 f1 arrive 0 => ok
        3 o1 identify 0 1 => person 1
        4 f1 died 1 office=OCIMB000011 => person 1
        5 o1 unidentify 0 => restored 1 lost 0 and 0 referrals");
    assert_eq!(deaths(&script), [true, false]);
}

#[test]
fn undone_identification_keeps_the_persons_own_death() {
    let script = run(&format!(
        "2 d2 died 1 => person 1
        {}
        5 o1 unidentify 0 => person 11",
        DEATHS[0]
    ));
    assert_eq!(deaths(&script), [true; 2]);
}

#[test]
fn casualtys_bed_does_not_replace_the_persons() {
    let mut script = run("3 c9 grant 1 => consent 0
        3 o1 identify 0 1 => person 1");
    assert_eq!([0, 1].map(|id| script.ledger.referral_alert(ReferralId(id))), [None; 2]);

    script.lines("4 f1 arrive 0 => ok");
    assert_eq!(stages(&script), [Stage::Arrived, Stage::Accepted]);
}

#[test]
fn consent_returns_with_the_casualty() {
    let script = run("3 c9 grant 11 => consent 0
        4 o1 identify 0 1 => person 1
        5 o1 unidentify 0 => person 11
        6 f1 look 1 IMB => NeedsPermission");
    assert_eq!(script.ledger.consent(ConsentId(0)).unwrap().person, person(11));
}

#[test]
fn outsider_passes_no_consent_or_guardian_to_the_person() {
    let script = run("3 c9 grant 11 => consent 0
        3 d1 represent 2 11 helper 10 => person 11
        4 f1 identify 0 1 office=OCIMB000011 => person 1
        5 f1 look 1 IMB => NeedsPermission");
    assert_eq!(script.ledger.representatives(person(1), script.ledger.moment()), []);
}

#[test]
fn any_dead_unidentified_patient_leaves_a_living_persons_record() {
    run("3 - register 3 unidentified => person 3
        3 d1 book OCIMB000011/icu person=3 => granted 2 at 0
        4 d1 died 3 => person 3
        5 o1 same 3 2 => person 2
        6 o1 died 2 mistake=namesake => restored 0 lost 0 and 0 referrals
        7 f1 correct 2 cancel => PersonDied");
}

#[test]
fn treating_hospitals_prescriptions_leave_with_the_casualty() {
    let script = run("3 o1 medicine => ok
        3 c9 grant 1 => consent 0
        3 f1 arrive 0 => ok
        4 o1 identify 0 1 => person 1
        5 f1 enter-line OCIMB000011 1 folio=A1 => recorded 1
        5 f2 enter-line OCIMS000015 1 folio=B1 => recorded 2
        6 f1 discharge 0 => ok
        7 f1 enter-line OCIMB000011 1 folio=A2 => recorded 3
        8 f2 stock OCIMS000015 3 => ok
        9 o1 unidentify 0 => person 11");

    let lines = script.ledger.lines().iter();
    let owners = lines.map(|(_, line)| (line.person, line.reservation.is_some()));
    // Only the person is covered at the pharmacy that has the packs.
    let expected = [(person(11), false), (person(1), true), (person(11), false)];
    assert_eq!(owners.collect::<alloc::vec::Vec<_>>(), expected);
}

#[test]
fn replay_separates_the_patients() {
    for death in DEATHS {
        let mut base = run("");
        let script =
            run(&format!("{death}\n5 o1 unidentify 0 => restored 1 lost 0 and 0 referrals"));
        base.ledger.replay(&script.events[base.events.len()..], script.ledger.revision());
        assert_eq!(deaths(&base), [true, false]);
    }
}

#[test]
fn identification_from_before_the_upgrade_is_final() {
    check(&format!(
        "{}
        3 o1 identify 0 1 => person 1
        4 o1 unidentify 0 => UpgradeUnfinished
        5 o1 level 11 => ok
        6 o1 unidentify 0 => NothingToCorrect",
        TWO_PATIENTS.replace("level 11", "level 10")
    ));
}
