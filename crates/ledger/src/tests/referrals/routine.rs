//! Routine referrals: offers that last for days, another date, and a refusal that is taken back.

use super::lifecycle::event_names;
use crate::model::ReferralId;
use crate::tests::check;
use crate::tests::script::Script;

/// Another institution's patient, whose slot is held until second 300,000 while they are asked for
/// consent.
const OFFERED: &str = "
    0 o1 level 11 => ok
    0 o1 policy consent:all:all asking:hold:all unaffiliated=IMS routine=3 => policy 1
    0 - register 1 registered => person 1
    0 f3 publish OCIMB000023/card start=400000 step=3600 cols=3 => agenda 1
    0 f3 publish OCIMB000023/tele start=400000 => agenda 2
    1 d1 refer card triage=blue person=1 => referral 0 Searching round 0
    2 - offer 0 1-0 due=300000 => referral 0 Offered round 1 by 0
";

#[track_caller]
fn run(table: &str) -> Script {
    check(&[OFFERED, table].concat())
}

#[test]
fn offer_and_consent_request_last_for_days_without_escalation() {
    let script = run("
        299998 c1 answer 0 yes until=900000 => consent 0
        299999 f3 accept 0 1 => referral 0 Accepted round 2 by 0
    ");
    assert_eq!(event_names(&script, 0), "Requested Triaged Decided Offered Accepted");
}

#[test]
fn unanswered_offer_frees_its_slot_and_is_escalated() {
    let script = run("
        3 c1 answer 0 yes until=900000 => consent 0
        300000 - tick => ok
    ");
    assert!(event_names(&script, 0).contains("Offered OfferEnded Escalated"));
    assert_eq!(script.ledger.referral(ReferralId(0)).unwrap().commitment, None);
}

#[test]
fn offer_never_outlasts_the_start_of_its_slot() {
    let script = run("
        3 f3 refuse 0 1 => referral 0 Searching round 2
        4 - offer 0 0-2 round=2 widened=1 due=300000 => referral 0 Offered round 3 by 1
    ");
    let offer = script.ledger.referral(ReferralId(0)).unwrap().offers[1];
    assert_eq!(offer.deadline, script.ledger.slot_start_of(offer.place));
}

#[test]
fn another_slot_replaces_the_hold_or_changes_nothing() {
    let script = run("
        # This consent permits only one place.
        3 d1 answer 0 yes until=900000 via=counter witness=1 evidence=statement => consent 0
        4 f3 block 1 0 2 => ok
        5 f3 accept 0 1 => Blocked
        5 f3 accept 0 1 slot=1-1 => Blocked
        5 f3 accept 0 1 slot=2-0 => WrongKind
        6 f3 accept 0 1 slot=1-2 => referral 0 Accepted round 3 by 1
        6 f3 accept 0 1 slot=0-2 => OfferOver
    ");
    assert_eq!(event_names(&script, 0), "Requested Triaged Decided Offered Offered Accepted");
}

#[test]
fn date_beyond_the_consent_asks_the_patient_again() {
    run("
        3 c1 answer 0 yes until=400001 => consent 0
        299999 f3 accept 0 1 slot=1-1 => referral 0 Offered round 3 by 1
        300001 f3 accept 0 1 slot=1-2 => referral 0 Offered round 5 by 2
        390000 c1 answer 1 yes until=900000 => UnknownConsentRequest
        390000 c1 answer 2 yes until=900000 => consent 1
        407200 f3 arrive 2 => ok
    ");
}

#[test]
fn refusal_can_be_undone_until_another_service_accepts() {
    let mut script = run("
        3 f3 reconsider 0 1 => OfferOver
        3 f3 refuse 0 1 staff => referral 0 Searching round 2
        4 - offer 0 2-0 round=2 due=300000 => referral 0 Offered round 3 by 1
        5 f3 reconsider 0 1 slot=1-1 => referral 0 Offered round 5 by 2
        5 f3 accept 0 2 => OfferOver
    ");
    let service = script.ledger.service(script.service("OCIMB000023/card")).unwrap();
    assert_eq!(service.unreliability.count, 0);

    script.lines(
        "
        6 f3 refuse 0 1 => referral 0 Searching round 6
        7 - offer 0 2-0 round=6 due=300000 => referral 0 Offered round 7 by 3
        8 f3 accept 0 3 => referral 0 Offered round 8 by 3
        9 f3 reconsider 0 1 => OfferOver
        ",
    );
}

#[test]
fn only_an_urgent_level_ends_the_long_offer() {
    let script = run("
        3 d1 triage 0 triage=green => referral 0 Offered round 2 by 0
        2000 d1 triage 0 triage=yellow => referral 0 Searching round 4
        2001 - offer 0 1-0 round=4 due=300000 => referral 0 Offered round 5 by 1
    ");
    let offers = &script.ledger.referral(ReferralId(0)).unwrap().offers;
    assert!(offers[0].deadline.seconds_since(script.ledger.moment()) > 86_400);
    assert!(offers[1].deadline.seconds_since(script.ledger.moment()) <= 600);
}
