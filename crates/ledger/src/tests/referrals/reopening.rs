//! Referrals whose close is undone.

use super::alerts::{BOOKED, DEPARTS, FLOOD, assert_referral};
use super::lifecycle::run_table_with_referrals;
use crate::model::{BedAlert, ReferralId, Stage};
use crate::tests::check;
use alloc::format;

#[test]
fn colleague_reopens_a_referral_with_its_bed_and_transport() {
    let script = check(&format!(
        "{BOOKED}
        {DEPARTS}
        3 d1 exit 0 improved => referral 0 Closed(Improved) round 2
        4 d1 unexit 0 => UpgradeUnfinished
        4 o1 level 12 => ok
        4 c1 unexit 0 => RoleMissing
        4 d9 unexit 0 office=OCIMS000015 => NotYours
        4 d9 unexit 0 office=OCIMB000023 => referral 0 Departed round 3 by 0
        5 d1 unexit 0 => NothingToCorrect"
    ));
    assert_referral(&script, 0, Stage::Departed, None);
}

#[test]
fn reopened_referral_searches_and_alerts_if_its_bed_is_gone() {
    let script = check(&format!(
        "{BOOKED}
        2 o1 level 12 => ok
        2 d1 exit 0 improved => referral 0 Closed(Improved) round 2
        {FLOOD} => ok
        4 d1 unexit 0 => referral 0 Searching round 3"
    ));
    assert_referral(&script, 0, Stage::Searching, Some(BedAlert::DestinationChanged));
}

#[test]
fn referral_without_a_bed_keeps_its_priority_for_two_hours() {
    let mut script = run_table_with_referrals("2 o1 level 12 => ok");
    let before = script.ledger.referral(ReferralId(0)).unwrap().queue_priority();

    script.lines(
        "3 d1 exit 0 improved => referral 0 Closed(Improved) round 0
        3 d1 exit 1 withdrawn => referral 1 Closed(Withdrawn) round 0
        7202 d1 unexit 0 => referral 0 Searching round 1
        7203 d1 unexit 1 => NothingToCorrect",
    );
    assert_referral(&script, 0, Stage::Searching, None);
    assert_eq!(script.ledger.referral(ReferralId(0)).unwrap().queue_priority(), before);
}

#[test]
fn referral_stays_closed_after_a_new_request_or_a_death() {
    check(&format!(
        "{BOOKED}
        2 o1 level 12 => ok
        2 d1 exit 0 improved => referral 0 Closed(Improved) round 2
        3 d1 refer icu triage=red person=1 from=OCIMB000023 => referral 1 Searching round 0
        4 d1 unexit 0 => ReferralPending
        5 d1 exit 1 died => referral 1 Closed(Died) round 0
        6 d1 unexit 0 => PersonDied
        6 d1 unexit 1 => NothingToCorrect"
    ));
}
