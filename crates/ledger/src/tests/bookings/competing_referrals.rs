//! A patient has at most one place of each kind, and a place that they already have for a less
//! urgent referral never blocks an emergency.

use crate::model::{CloseReason, CommitmentId, Ending, ReferralId, Stage, Status};
use crate::tests::check;
use crate::tests::referrals::lifecycle::event_names;
use alloc::format;

/// A patient with a held place for a non-urgent referral. The tests add an emergency referral.
const NON_URGENT_HOLD_SETUP: &str = "
    0 o1 policy consent:all:all emergency:all:all unaffiliated=IMB => policy 1
    0 - register 1 registered => person 1
    1 d1 refer icu triage=green person=1 => referral 0 Searching round 0
    1 - offer 0 OCIMB000011/icu => referral 0 Offered round 1 by 0
";

#[test]
fn emergency_releases_a_less_urgent_hold() {
    let script = check(&format!(
        "{NON_URGENT_HOLD_SETUP}
        2 d1 refer icu triage=red person=1 => referral 1 Searching round 0
        2 - notify 1 OCIMB000011/icu => referral 1 Accepted round 2 by 1
        # The other referral keeps searching, and waits for this one.
        2 - offer 0 OCIMB000011/icu round=2 => AlreadyHeld
        3 f1 arrive 1 => ok
        4 - offer 0 OCIMB000011/icu round=2 => referral 0 Offered round 3 by 2
        "
    ));
    assert_eq!(
        event_names(&script, 0),
        "Requested Triaged Decided Offered OfferEnded Decided Offered"
    );
    let hold = script.ledger.commitment(CommitmentId(0)).map(|hold| hold.status);
    assert_eq!(hold, Some(Status::Ended(Ending::Released)));
}

#[test]
fn emergency_ends_a_less_urgent_booking() {
    let script = check(&format!(
        "{NON_URGENT_HOLD_SETUP}
        2 f1 accept 0 1 => referral 0 Accepted round 2 by 0
        2 d1 refer icu triage=red person=1 => referral 1 Searching round 0
        2 - notify 1 OCIMB000011/icu => referral 1 Accepted round 2 by 1
        "
    ));
    assert_eq!(event_names(&script, 0), "Requested Triaged Decided Offered Accepted Reopened");
    assert_eq!(script.ledger.blocking_referral(ReferralId(0)), Some(ReferralId(1)));
    let booking = script.ledger.commitment(CommitmentId(0)).map(|booking| booking.status);
    assert_eq!(booking, Some(Status::Ended(Ending::Transferred)));
}

#[test]
fn overdue_emergency_referral_does_not_block_a_new_one() {
    let script = check(
        "
        0 o1 policy consent:all:all emergency:all:all unaffiliated=IMB => policy 1
        0 - register 1 registered => person 1
        1 d1 refer icu triage=red person=1 => referral 0 Searching round 0
        1 - notify 0 OCIMB000011/icu arrival=100 => referral 0 Accepted round 2 by 0
        100 d1 refer icu triage=red person=1 => referral 1 Searching round 0
        100 - notify 1 OCIMB000011/icu => AlreadyHeld
        101 - notify 1 OCIMB000011/icu => referral 1 Accepted round 2 by 1
        ",
    );
    let stage = script.ledger.referral(ReferralId(0)).map(|referral| referral.stage);
    assert_eq!(stage, Some(Stage::Closed(CloseReason::Expired)));
}
