//! Where a patient is, and changes by staff who saw an earlier state.

use super::night::{CASE, at, night, night_at_level};
use crate::model::{FacilityId, IncidentId, Journey, ReferralId, Stage};
use crate::operations::{CasualtyGroup, DeclineCasualties};
use crate::tests::script::Script;
use crate::{Command, Operation};
use alloc::format;
use alloc::string::String;
use alloc::vec;

const LINKED: &str = "2 d1 crew-link 0 mobile => ok";
const DEPARTED: &str = "2 d1 crew-link 0 mobile => ok
    3 d0 crew 0 departed minutes=20 bed=0 => ok";

fn journey(script: &Script) -> Journey {
    script.ledger.referral(CASE).unwrap().journey()
}

fn stage(script: &Script, id: u64) -> Stage {
    script.ledger.referral(ReferralId(id)).unwrap().stage
}

#[test]
fn journey_keeps_each_time_and_an_undo_returns_to_the_step_before() {
    let mut script = night(DEPARTED);
    let [departed, since, arrived] = [3, 4, 5].map(|seconds| at(&script, seconds));
    let ward = script.service("OCIMB000011/icu");
    let at_door = Journey::AtDoor { departed: Some(departed), since, ward };
    let received = Journey::Received {
        departed: Some(departed),
        at_door: Some(since),
        arrived: Some(arrived),
    };

    for (line, expected) in [
        ("4 d0 crew 0 at-door bed=0", at_door),
        ("5 f1 arrive 0", received),
        ("6 f1 correct 0 arrival", at_door),
        ("7 d0 crew 0 not-at-door bed=0", Journey::OnTheWay { departed }),
        ("8 d0 crew 0 not-departed bed=0", Journey::NotLeft),
    ] {
        script.lines(&format!("{line} => ok"));
        assert_eq!(journey(&script), expected, "{line}");
    }
    assert_eq!(stage(&script, 0), Stage::Accepted);
}

#[test]
fn ambulance_at_the_door_keeps_its_bed_when_the_ward_closes_its_beds() {
    let mut script = night(LINKED);
    script.lines("3 d0 crew 0 at-door bed=0 => ok");
    let bed = script.ledger.referral(CASE).unwrap().expected_bed();
    script.line("4 f1 count OCIMB000011/icu total=4 open=0 blocked=4");
    script.line("600 - tick");

    assert_eq!(script.ledger.referral(CASE).unwrap().expected_bed(), bed);
    assert_eq!(journey(&script).at_door_since(), Some(at(&script, 3)));
}

#[test]
fn redirect_keeps_the_departure_and_leaves_the_door() {
    let mut script = night(DEPARTED);
    script.lines("4 d0 crew 0 at-door bed=0 => ok");
    script.line("9 d1 redirect 0 OCIMS000015/icu");
    assert_eq!(journey(&script), Journey::OnTheWay { departed: at(&script, 3) });
}

#[test]
fn journey_of_level_12_goes_on_after_the_upgrade() {
    let mut script = night_at_level(12, DEPARTED);
    script.lines("4 d0 crew 0 at-door bed=0 => ok");
    let before = journey(&script);
    assert_eq!(before.at_door_since(), Some(at(&script, 4)));

    script.lines("5 o1 level 13 => ok");
    assert_eq!(journey(&script), before);
    script.lines("6 d0 crew 0 not-at-door bed=0 => ok");
    assert_eq!(journey(&script), Journey::OnTheWay { departed: at(&script, 3) });
}

#[test]
fn change_with_an_outdated_etag_is_rejected() {
    let changes =
        ["d1 redirect 0 OCIMS000015/icu", "d1 triage 0 triage=orange", "d0 crew 0 at-door bed=0"];
    for change in changes {
        let mut script = night(LINKED);
        let seen = script.ledger.referral(CASE).unwrap().etag();
        script.line(&format!("3 {change}"));
        let changed = script.ledger.referral(CASE).unwrap().clone();

        for stale in ["triage 0 triage=yellow", "redirect 0 OCIMB000011/er"] {
            let outcome = script.line(&format!("4 d1 {stale} etag={seen}"));
            assert!(outcome.starts_with("ReferralMoved"), "{change}, {stale}: {outcome}");
        }
        assert_eq!(script.ledger.referral(CASE), Some(&changed));

        let outcome = script.line(&format!("5 d1 triage 0 triage=red etag={}", changed.etag()));
        assert!(outcome.starts_with("referral 0"), "{change}: {outcome}");
    }
}

#[test]
fn acknowledgement_and_departure_do_not_make_a_page_stale() {
    let mut script = night(LINKED);
    let seen = script.ledger.referral(CASE).unwrap().etag();
    script.line("3 f1 seen 0 OCIMB000011/icu");
    script.lines("4 d0 crew 0 departed minutes=20 bed=0 => ok");
    assert_eq!(script.ledger.referral(CASE).unwrap().etag(), seen);
}

/// Referrals 1 to 3 are casualties bound for the red patient's ward, and the last has left.
fn casualties() -> Script {
    let mut script = night("2 f1 report OCIMB000011/icu #2 total=4 free=4 through=0 => ok");
    script.line("3 d1 incident new 11 12 13 office=OCIMB000023");
    for id in 1..=3 {
        script.line(&format!("3 - notify {id} OCIMB000011/icu"));
    }
    script.line("4 d1 advance 3 departed expected=900");
    script
}

fn decline(script: &mut Script, facility: FacilityId, kept: u32, suspend: bool) -> String {
    let groups = vec![CasualtyGroup { referrals: [0, 1, 2, 3].map(ReferralId).into(), kept }];
    let operation = DeclineCasualties { incident: IncidentId(1), facility, groups, suspend };
    let (now, by_ward) = script.parse_line("5 f1 tick");
    script.apply(now, Command { operation: Operation::DeclineCasualties(operation), ..by_ward })
}

#[test]
fn hospital_declines_the_casualties_who_have_not_left_beyond_its_number() {
    use Stage::{Accepted, Departed, Searching};
    for (kept, expected) in [
        (0, [Accepted, Searching, Searching, Departed]),
        (2, [Accepted, Accepted, Searching, Departed]),
        (3, [Accepted, Accepted, Accepted, Departed]),
    ] {
        let mut script = casualties();
        let hospital = script.facility("OCIMB000011");
        assert_eq!(decline(&mut script, hospital, kept, true), "ok");
        assert_eq!([0, 1, 2, 3].map(|id| stage(&script, id)), expected);

        let ward = script.service("OCIMB000011/icu");
        assert!(script.ledger.facility(hospital).unwrap().is_ward_suspended(ward));
    }
}

#[test]
fn hospital_cannot_decline_the_casualties_of_another() {
    let mut script = casualties();
    let other = script.facility("OCIMS000015");
    assert_eq!(decline(&mut script, other, 0, true), "ok");
    assert_eq!([0, 1, 2].map(|id| stage(&script, id)), [Stage::Accepted; 3]);
}
