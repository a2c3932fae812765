//! When a patient gets a bed or dies, the referrals and holds that are no longer needed end.

use crate::model::{CommitmentId, Ending, ReferralId, Stage, Status};
use crate::tests::check;
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::Script;
use alloc::format;
use alloc::vec::Vec;

/// A patient with several referrals and holds for a bed, plus one referral and one hold for a
/// visit.
const SEVERAL_REFERRALS_SETUP: &str = "
    0 - register 1 registered => person 1
    0 - register 2 registered => person 2
    1 d1 refer icu triage=yellow person=1 => referral 0 Searching round 0
    1 d2 refer icu triage=green person=1 => referral 1 Searching round 0
    1 d3 refer card triage=green person=1 => referral 2 Searching round 0
    1 d4 refer icu triage=green person=2 => referral 3 Searching round 0
    2 - invite 0 OCIMB000011/icu => referral 0 Offered round 1
    2 d5 hold OCIMB000011/icu person=1 for=600 => granted 0 at 0
    2 d5 hold 0-0 person=1 for=600 => granted 1 at 0
    3 f2 book OCIMS000015/icu person=1 => granted 2 at 0
";

fn referral_stages(script: &Script) -> Vec<Stage> {
    script.ledger.referrals_from(ReferralId(0)).map(|(_, record)| record.stage).collect()
}

fn commitment_statuses<const N: usize>(script: &Script, ids: [u64; N]) -> [Option<Status>; N] {
    ids.map(|id| script.ledger.commitment(CommitmentId(id)).map(|record| record.status))
}

const RELEASED: Option<Status> = Some(Status::Ended(Ending::Released));

#[test]
fn arrival_in_a_bed_ends_other_bed_searches() {
    use Stage::{Closed, Offered, Searching};
    let elsewhere = Closed(crate::model::CloseReason::TakenElsewhere);
    let script =
        check(&format!("0 o1 level 2 => ok\n{SEVERAL_REFERRALS_SETUP}\n4 f2 arrive 2 => ok"));
    assert_eq!(referral_stages(&script), [elsewhere, elsewhere, Searching, Searching]);
    assert_eq!(commitment_statuses(&script, [0, 1]), [RELEASED, Some(Status::Held)]);
    // At the first feature level, the patient's arrival does not end their other referrals and
    // holds.
    let script = check(&format!("{SEVERAL_REFERRALS_SETUP}\n4 f2 arrive 2 => ok"));
    assert_eq!(referral_stages(&script), [Offered, Searching, Searching, Searching]);
    assert_eq!(commitment_statuses(&script, [0, 1]), [Some(Status::Held); 2]);
}

#[test]
fn direct_transfer_closes_the_matching_referral() {
    let script = check(
        "
        0 o1 level 2 => ok
        0 - register 1 registered => person 1
        1 f1 book OCIMB000011/icu person=1 => granted 0 at 0
        2 f1 arrive 0 => ok
        3 f1 refer icu from=OCIMB000011 triage=yellow person=1 => referral 0 Searching round 0
        3 f1 refer ward from=OCIMB000011 triage=yellow person=1 => referral 1 Searching round 0
        4 f1 transfer 0 OCIMS000015/icu => granted 1 at 0
        5 f2 accept 0 1 => ReferralClosed
        ",
    );
    assert_eq!(
        referral_stages(&script)[1],
        Stage::Searching,
        "a referral for other care must continue"
    );
}

/// Arriving in one bed cancels the bed booked elsewhere. A referral that led to the bed in which
/// the patient arrived stays open.
#[test]
fn arrival_cancels_a_bed_booked_elsewhere() {
    let script = check(
        "
        0 o1 level 2 => ok
        0 - register 1 registered => person 1
        1 d1 refer icu triage=yellow person=1 => referral 0 Searching round 0
        2 - offer 0 OCIMS000015/icu => referral 0 Offered round 1 by 0
        3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
        4 f1 book OCIMB000011/icu person=1 => granted 1 at 0
        5 f1 arrive 1 => ok
        6 d1 refer icu triage=yellow person=1 => referral 1 Searching round 0
        7 - offer 1 OCIMS000015/icu => referral 1 Offered round 1 by 2
        8 f2 accept 1 1 => referral 1 Accepted round 2 by 2
        9 f2 arrive 2 => ok
        ",
    );
    assert_eq!(referral_stages(&script)[1], Stage::Arrived);
    assert_eq!(commitment_statuses(&script, [0]), [Some(Status::Ended(Ending::Cancelled))]);
}

#[test]
fn death_closes_referrals_and_releases_holds() {
    let script = check(&format!(
        "0 o1 level 2 => ok\n{SEVERAL_REFERRALS_SETUP}\n4 d1 exit 0 died => referral 0 Closed(Died) round 2"
    ));
    let died = Stage::Closed(crate::model::CloseReason::Died);
    assert_eq!(referral_stages(&script), [died, died, died, Stage::Searching]);
    assert_eq!(commitment_statuses(&script, [0, 1]), [RELEASED; 2]);
}

#[test]
fn booking_for_a_dead_person_is_rejected() {
    let script = check(&format!(
        "0 o1 level 4 => ok\n{SEVERAL_REFERRALS_SETUP}\n4 d1 exit 0 died => referral 0 Closed(Died) round 2
        5 d1 book 0-1 person=1 => PersonDied
        5 d1 hold OCIMB000011/icu person=1 => PersonDied
        5 d1 refer icu triage=red person=1 => PersonDied
        5 f2 transfer 2 OCIMB000011/icu => PersonDied
        5 d1 book 0-1 person=2 => granted 3 at 0
        # The wrong person was recorded as dead: a correction with a reason allows booking again.
        6 c1 died 1 mistake=otra => RoleMissing
        6 d1 died 1 mistake= => ReasonMissing
        6 d1 died 1 mistake=otra => person 1
        6 d1 died 1 mistake=otra => person 1
        7 d1 book 0-0 person=1 => granted 4 at 0
        8 f1 died 2 => person 2
        8 f1 died 2 => person 2
        8 d1 hold OCIMB000011/icu person=2 => PersonDied
        8 d1 died 9 => UnknownPerson
        "
    ));
    let deaths = script
        .events
        .iter()
        .filter(|event| matches!(event.kind, crate::EventKind::PersonDied { mistake: None, .. }));
    assert_eq!(deaths.count(), 2);
    assert_restore_round_trips(&script.ledger);
}
