//! Quotas, bookings at the facility's own counter, overbooking, exchanged appointments and
//! teleconsultations.

use super::publishing::{self, free_slots};
use crate::model::{Attendance, CommitmentId, Ending, Modality};
use crate::tests::script::Script;
use alloc::format;

/// Runs a table with quotas enabled. `HERE` expands to the option that places the caller at the
/// clinic's own counter.
#[track_caller]
pub fn check(table: &str) -> Script {
    let table = table.replace("HERE", "office=OCIMB000023");
    publishing::check(&format!("0 o1 level 6 => ok\n{table}"))
}

#[test]
fn earlier_level_has_no_quota_features() {
    publishing::check(
        "
        1 f3 hours CARD 1 quotas=10000 => UpgradeUnfinished
        1 d1 book 0-1 => granted 0 at 0
        1 d1 book 0-2 => granted 1 at 0
        1 d1 modality 0 Telephone => UpgradeUnfinished
        1 d1 exchange 0 1 => WrongKind
        3600 f3 book 0-0 office=OCIMB000023 => SlotBegun
        ",
    );
}

#[test]
fn quotas_restrict_bookings_until_the_counter_opens() {
    check(
        "
        1 f3 hours CARD 10 11 12 13 14 15 cap=3 quotas=11111 => ok
        2 c1 book 1-0|1-1|1-4 HERE => OtherQuota
        2 d1 book 1-0|1-2|1-4 => OtherQuota
        2 c1 book 1-2 => granted 0 at 0
        2 c1 transfer 0 1-1 => OtherQuota
        2 d1 book 1-1 => granted 1 at 0
        2 d1 book 1-4 HERE => granted 2 at 0
        2 d1 series CARD 11 13 => SeriesBroken
        2 d1 series CARD 13 14 15 => series 3 111
        32399 d1 book 1-0|1-2 HERE => OtherQuota
        32400 d1 book 1-0 office=OCIMB000011 => OtherQuota
        32400 d1 book 1-0 + 1-2 HERE => granted 6 at 0,0
        32401 f3 hours CARD 10 11 12 13 14 15 cap=3 => ok
        32401 c1 book 1-0 => granted 8 at 0
        ",
    );
}

#[test]
fn walk_in_counter_can_book_unused_places_until_session_ends() {
    check(
        "
        7300 d1 book 0-0 => SlotBegun
        7300 d1 book 0-0 HERE => granted 0 at 0
        7300 f3 noshow 0 => ok
        7300 d1 book 0-0 HERE => granted 1 at 0
        7300 f3 arrive 1 => ok
        7400 f3 fulfil 1 => ok
        7400 d1 book 0-0 HERE => Taken
        14399 d1 book 0-1 HERE => granted 2 at 0
        14400 d1 book 0-2 HERE => SlotBegun
        ",
    );
}

#[test]
fn no_shows_allow_overbooking_up_to_declared_limit() {
    let hours =
        |limit| format!("3700 f3 hours CARD 10 11 12 13 cap=5 quotas=00000 overbook={limit}");
    let missed: alloc::string::String = (0..12)
        .map(|n| format!("3600 f3 book 0-0 HERE => granted {n} at 0\n3600 f3 noshow {n} => ok\n"))
        .collect();
    let after = |missed: &str, limit| check(&format!("{missed}{} => ok", hours(limit)));
    assert_eq!(free_slots(&after("", 20))[1..], [(10, 5), (11, 5), (12, 5), (13, 5)]);
    assert_eq!(free_slots(&after(&missed, 5))[1..], [(10, 5), (11, 5), (12, 5), (13, 6)]);
    let mut script = after(&missed, 20);
    assert_eq!(free_slots(&script)[1..], [(10, 5), (11, 6), (12, 5), (13, 6)]);
    for id in 12..18 {
        script.line("3800 c1 book 1-1");
        assert_eq!(script.ledger.commitment(CommitmentId(id)).unwrap().is_overcapacity(), id == 17);
    }
    assert_eq!(script.line("3800 c1 book 1-1"), "Taken");
}

#[test]
fn overbooking_rate_follows_recent_visits() {
    let mut attendance = Attendance { fulfilled: 0, no_shows: 900 };
    assert_eq!(attendance.overbooking_percent(u8::MAX), 20);
    (0..3_000).for_each(|_| attendance.record_ending(Ending::Fulfilled, 1));
    assert_eq!(attendance.overbooking_percent(20), 0);
}

#[test]
fn two_appointments_are_exchanged_atomically() {
    let script = check(
        "
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
        0 f3 publish OCIMB000023/tele start=3600 step=3600 cols=3 cap=1 => agenda 1
        0 c1 grant 1 named=1 until=8000 => consent 0
        1 d1 book 0-0 person=1 => granted 0 at 0
        1 d2 book 0-1 => granted 1 at 0
        1 d2 book 0-2 => granted 2 at 0
        1 d2 book 1-1 => granted 3 at 0
        2 d1 exchange 0 1 => NotYours
        2 f3 exchange 0 0 => NotExchangeable
        2 f3 exchange 0 3 => NotExchangeable
        2 f3 exchange 2 0 => PermissionTooShort
        2 f3 exchange 0 1 => granted 4 at 0,0
        3600 f3 exchange 4 5 => SlotBegun
        ",
    );
    let moved = script.ledger.commitment(CommitmentId(4)).unwrap();
    assert_eq!(moved.place, script.ledger.commitment(CommitmentId(1)).unwrap().place);
    assert!(moved.person.is_some() && moved.basis().is_some() && free_slots(&script).len() == 2);
}

#[test]
fn modality_change_to_in_person_needs_consent() {
    let script = check(
        "
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
        0 f3 publish OCIMB000023/tele start=3600 step=3600 cols=3 cap=1 => agenda 1
        1 d1 book 0-0 + 1-0 + 0-2 => granted 0 at 0,0,0
        1 d1 modality 2 Telephone => NotRemote
        1 c1 modality 0 Telephone => RoleMissing
        1 d1 modality 0 Telephone => ok
        2 c1 grant 1 named=1 for=tele => consent 0
        2 d1 book 1-1 person=1 => granted 3 at 0
        2 d1 modality 3 InPerson => NeedsPermission
        3 c1 grant 1 named=1 for=booking => consent 1
        3 d1 modality 3 InPerson => ok
        4 c1 revoke 1 named=1 => kept 0 released 0 undecided 1
        ",
    );
    let specialist = script.ledger.commitment(CommitmentId(1)).unwrap();
    assert_eq!(
        (specialist.modality(), script.ledger.live_commitment_count()),
        (Some(Modality::Telephone), 4)
    );
}

#[test]
fn blocked_slot_stays_blocked_across_schedule_changes() {
    let script = check(
        "
        1 f3 block 0 0 2 => ok
        2 f3 hours CARD 10 => ok
        3 f3 unblock 0 1 1 => ok
        3 d1 book 0-1 => Blocked
        4 f3 hours CARD 11 => ok
        5 f3 hours CARD 1 2 3 cap=2 => ok
        ",
    );
    assert_eq!(free_slots(&script), [(2, 2), (3, 2)]);
}

#[test]
fn revoked_consent_makes_waiting_entry_removable() {
    check(
        "
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
        1 c1 grant 1 named=1 => consent 0
        1 d1 join-list CARD person=1 => ok
        2 - leave-list CARD person=1 => NotYours
        3 c1 revoke 0 named=1 => kept 0 released 0 undecided 0
        3 - leave-list CARD person=1 => ok
        ",
    );
}

#[test]
fn moved_teleconsultation_keeps_its_modality() {
    let script = check(
        "
        0 f3 publish OCIMB000023/tele start=3600 step=3600 cols=3 cap=1 => agenda 1
        1 d1 book 1-0 => granted 0 at 0
        1 d1 modality 0 Telephone => ok
        1 d1 transfer 0 1-1 => granted 1 at 0
        ",
    );
    let moved = script.ledger.commitment(CommitmentId(1)).unwrap();
    assert_eq!(moved.modality(), Some(Modality::Telephone));
}
