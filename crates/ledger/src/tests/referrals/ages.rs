//! Ages that staff correct while a patient awaits a bed.

use super::alerts::assert_referral;
use crate::model::AgeGroup::{Adult, Any, Paediatric};
use crate::model::BedAlert::Unsuitable;
use crate::model::*;
use crate::operations::{PutDetails, PutSummary};
use crate::tests::check;
use crate::tests::people::details::{apply, encrypted_value, set_retention};
use crate::tests::script::Script;
use crate::{Operation, Rejection};
use alloc::{format, vec};

const REFERRAL: Case = Case::OfReferral { referral: ReferralId(0) };
const BED: Case = Case::OfCommitment { commitment: CommitmentId(0) };
const REFER: &str = "1 d1 refer icu triage=red person=1 => referral 0 Searching round 0";
const NOTIFY: &str = "1 - notify 0 OCIMB000035/icu => referral 0 Accepted round 2 by 0";

/// Runs `lines` after adding a hospital whose ICU admits only adults.
fn with_adult_ward(level: u8, lines: &str) -> Script {
    let mut script = check(&format!(
        "0 o1 level {level} => ok
        0 o1 policy consent:all:all unaffiliated=IMB => policy 1
        0 - register 1 registered => person 1
        0 o1 facility OCIMB000035 icu:adult-beds=9! => facility 3
        0 f4 report OCIMB000035/icu #1 total=9 free=9 through=0 => ok"
    ));
    set_retention(&mut script, Some(1));
    script.lines(lines);
    script
}

fn put_summary(script: &mut Script, case: Case, age: AgeGroup) -> Result<(), Rejection> {
    let value = Some(encrypted_value(1));
    apply(script, Operation::PutSummary(PutSummary { case, value, age: Some(age), whole: None }))
}

fn put_birth_date(script: &mut Script, byte: u8, age: AgeGroup) {
    let (person, _) = script.ledger.people_from(0).next().unwrap();
    let set = vec![Detail { field: DetailField::BirthDate, value: encrypted_value(byte) }];
    let age = Some(age);
    let put = PutDetails { person, set, clear: vec![], add_only: vec![], age };
    apply(script, Operation::PutDetails(put)).unwrap();
}

fn needed_age(script: &Script) -> AgeGroup {
    let need = script.ledger.referral(ReferralId(0)).unwrap().need;
    let NeedKind::Bed { age, .. } = need.kind else { unreachable!() };
    age
}

#[test]
fn booked_referral_alerts_until_the_age_suits_again() {
    for case in [REFERRAL, BED] {
        let mut script = with_adult_ward(11, &format!("{REFER}\n{NOTIFY}"));
        put_summary(&mut script, case, Paediatric).unwrap();
        assert_referral(&script, 0, Stage::Accepted, Some(Unsuitable));

        put_summary(&mut script, case, Adult).unwrap();
        assert_referral(&script, 0, Stage::Accepted, None);
    }
}

#[test]
fn offer_for_the_former_age_ends_and_frees_its_bed() {
    let offer = "1 - offer 0 OCIMB000035/icu => referral 0 Offered round 1 by 0";
    let mut script = with_adult_ward(11, &format!("{}\n{offer}", REFER.replace("red", "yellow")));
    put_summary(&mut script, REFERRAL, Paediatric).unwrap();

    assert_referral(&script, 0, Stage::Searching, None);
    assert_eq!(needed_age(&script), Paediatric);
    assert!(!script.ledger.commitment(CommitmentId(0)).unwrap().status.is_live());
}

#[test]
fn need_stays_for_an_adult_or_after_the_arrival() {
    for (arrival, age) in [("", Adult), ("2 f4 arrive 0 => ok", Paediatric)] {
        let mut script = with_adult_ward(11, &format!("{REFER}\n{NOTIFY}\n{arrival}"));
        put_summary(&mut script, REFERRAL, age).unwrap();
        assert_eq!(needed_age(&script), Any);
    }
}

#[test]
fn only_a_changed_birth_date_corrects_a_referral() {
    let mut script = with_adult_ward(11, "");
    put_birth_date(&mut script, 1, Paediatric);
    script.lines(REFER);

    put_birth_date(&mut script, 1, Paediatric);
    assert_eq!(needed_age(&script), Any);
    put_birth_date(&mut script, 2, Paediatric);
    assert_eq!(needed_age(&script), Paediatric);
}

#[test]
fn direct_bed_alerts_and_stops_no_referral() {
    let mut script = with_adult_ward(11, "1 d1 book OCIMB000035/icu person=1 => granted 0 at 0");
    put_birth_date(&mut script, 1, Paediatric);
    assert_eq!(script.ledger.bed_alert(CommitmentId(0)), Some(Unsuitable));
    script.lines(REFER);

    put_summary(&mut script, BED, Adult).unwrap();
    assert_eq!(script.ledger.bed_alert(CommitmentId(0)), None);
}

#[test]
fn correction_needs_level_eleven() {
    let mut script = with_adult_ward(10, REFER);
    let level = FeatureLevel(11);
    let result = put_summary(&mut script, REFERRAL, Paediatric);
    assert_eq!(result, Err(Rejection::UpgradeUnfinished { level }));
}
