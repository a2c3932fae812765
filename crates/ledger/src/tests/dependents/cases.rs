//! Situations that one cell of the table cannot show: late undos, competing patients and
//! duplicates.

use super::record::Record;
use super::world::{expand, holding};
use crate::model::{FeatureLevel, ReferralId, Stage};
use crate::tests::script::Script;
use alloc::vec::Vec;

#[track_caller]
fn run_at(level: FeatureLevel, records: &[Record], table: &str) -> Script {
    let mut script = holding(level, records);
    script.lines(&expand(table));
    script
}

fn waiting_people(script: &Script) -> Vec<u128> {
    let service = script.ledger.service(script.service(&expand("HERE/card"))).unwrap();
    service.waiting_entries().iter().map(|entry| entry.person.key()).collect()
}

#[test]
fn death_undone_days_later_books_the_same_slots() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::Study],
        "
        2 d2 died 1 => person 1
        200000 d3 died 1 mistake=namesake => restored 2 lost 0 and 0 referrals
        200000 d3 died 1 mistake=again => person 1
        ",
    );
    assert_eq!(Record::Study.read(script.ledger.state()), "booked");
}

#[test]
fn evicted_referral_is_reported_as_lost() {
    run_at(
        FeatureLevel::NEWEST,
        &[Record::Referral],
        "
        2 d2 died 1 => person 1
        200000 d3 died 1 mistake=namesake => restored 1 lost 0 and 1 referrals
        ",
    );
}

#[test]
fn referral_whose_slot_was_taken_searches_and_is_escalated() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::Referral],
        "
        2 d2 died 1 => person 1
        3 d2 book 1-5 person=3 => granted 1 at 0
        4 d3 died 1 mistake=namesake => restored 0 lost 1 and 0 referrals
        ",
    );
    assert_eq!(Record::Referral.read(script.ledger.state()), "searching");
    assert!(script.ledger.referral(ReferralId(0)).unwrap().escalated.is_some());
}

#[test]
fn death_recorded_by_closing_a_referral_is_undone() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::Referral],
        "
        2 d1 exit 0 died => referral 0 Closed(Died) round 2
        9000 d3 died 1 mistake=namesake => restored 1 lost 0 and 0 referrals
        ",
    );
    assert_eq!(Record::Referral.read(script.ledger.state()), "booked");
}

#[test]
fn undone_death_regains_its_offered_slot_and_list_position() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::Booking, Record::WaitingEntry],
        "
        2 d2 join-list HERE/card person=3 until=200 => ok
        3 d2 died 1 => person 1
        4 d3 died 1 mistake=namesake => restored 1 lost 0 and 0 referrals
        5 d2 confirm 1 => AlreadyReleased
        ",
    );
    assert_eq!(waiting_people(&script), [1, 3]);
}

#[test]
fn undone_death_restores_nothing_without_a_legal_basis() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::Booking, Record::Line],
        "
        2 d2 died 1 => person 1
        3 c1 revoke 0 named=1 => kept 0 released 0 undecided 0
        4 d3 died 1 mistake=namesake => restored 0 lost 1 and 0 referrals
        ",
    );
    assert_eq!(Record::Line.read(script.ledger.state()), "waiting");
}

#[test]
fn undone_death_leaves_other_cancellations() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::Booking, Record::Line],
        "
        2 d1 cancel 0 => ok
        2 d1 cancel-line => ok
        2 d2 died 1 => person 1
        3 d3 died 1 mistake=namesake => restored 0 lost 0 and 0 referrals
        ",
    );
    assert_eq!(Record::Line.read(script.ledger.state()), "cancelled");
}

#[test]
fn merge_with_a_dead_record_cancels_until_it_is_undone() {
    run_at(
        FeatureLevel::NEWEST,
        &[Record::Booking],
        "
        2 d2 died 2 => person 2
        3 o1 same 1 2 => person 2
        4 d1 attend 0 => AlreadyCancelled
        5 d3 died 1 mistake=namesake => restored 1 lost 0 and 0 referrals
        ",
    );
}

#[test]
fn merge_keeps_the_older_of_two_waiting_entries() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::WaitingEntry],
        "
        2 d2 join-list HERE/card person=3 until=200 => ok
        3 d2 join-list HERE/card person=2 until=200 => ok
        4 o1 same 1 2 => person 2
        ",
    );
    assert_eq!(waiting_people(&script), [1, 3]);
}

#[test]
fn erasure_destroys_the_note_of_what_a_death_ended() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::Booking],
        "
        2 d2 died 1 => person 1
        3 o1 erase 1 => ok
        ",
    );
    assert!(script.ledger.state().clone().take_death_effects(super::world::PATIENT).is_empty());
}

#[test]
fn revocation_counts_released_packs() {
    run_at(
        FeatureLevel::NEWEST,
        &[Record::Line],
        "
        2 c1 revoke 0 named=1 => kept 0 released 1 undecided 0
        ",
    );
}

#[test]
fn closed_custodian_is_asked_only_after_it_reopens() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::Document],
        "
        2 o1 close-facility HERE => ok
        3 d1 request-document HOME => FacilityClosed
        4 o1 reopen-facility HERE => ok
        5 d1 request-document HOME => recorded 1
        ",
    );
    assert_eq!(Record::Document.read(script.ledger.state()), "owed");
}

#[test]
fn closing_a_service_ends_its_invitations() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[],
        "
        2 d1 refer card triage=green person=1 => referral 0 Searching round 0
        3 d1 invite 0 1-5 for=60 => referral 0 Offered round 1
        4 o1 close-service HERE/card => ok
        ",
    );
    assert_eq!(script.ledger.referral(ReferralId(0)).unwrap().stage, Stage::Searching);
}

#[test]
fn surviving_facility_continues_the_work_of_its_duplicate() {
    run_at(
        FeatureLevel::NEWEST,
        &[Record::Line, Record::Document],
        "
        2 o1 dispense HERE 1 => ok
        2 d1 refer card from=HERE triage=green person=1 => referral 0 Searching round 0
        3 o1 merge HERE OTHER => facility 4
        4 o1 undo-dispense OTHER => ok
        5 o1 dispense OTHER 3 => ok
        6 d2 publish-document OTHER => recorded 1
        7 d2 exit 0 withdrawn office=OTHER => referral 0 Closed(Withdrawn) round 0
        ",
    );
}

#[test]
fn level_9_keeps_its_rules() {
    let script = run_at(
        FeatureLevel(9),
        &[Record::Line, Record::WaitingEntry],
        "
        2 o1 close-facility HERE => ok
        3 o1 dispense HERE 1 => ok
        4 d2 died 1 => person 1
        5 d2 died 1 mistake=namesake => person 1
        ",
    );
    assert_eq!(Record::Line.read(script.ledger.state()), "cancelled");
}

#[test]
fn referral_that_reopens_after_a_merge_belongs_to_the_survivor() {
    let mut script = run_at(
        FeatureLevel::NEWEST,
        &[],
        "
        1 d1 refer icu from=HOME triage=red person=1 => referral 0 Searching round 0
        2 o1 died 1 => person 1
        3 o1 same 1 2 => person 2
        4 o1 died 2 mistake=namesake => restored 0 lost 0 and 0 referrals
        ",
    );
    let is_open = |script: &Script| script.ledger.referral(ReferralId(0)).unwrap().stage.is_open();
    assert!(is_open(&script));
    script.lines("5 o1 died 2 => person 2");
    assert!(!is_open(&script));
}

#[test]
fn undone_death_sends_no_ambulance_to_a_lost_ward() {
    let script = run_at(
        FeatureLevel::NEWEST,
        &[Record::Emergency],
        "
        2 d2 died 1 => person 1
        3 o1 count HERE/icu total=2 open=0 blocked=2 => ok
        4 d3 died 1 mistake=namesake => restored 0 lost 1 and 0 referrals
        ",
    );
    assert_eq!(Record::Emergency.read(script.ledger.state()), "searching");
}
