//! A practitioner cannot be booked in two services at the same time. In these test tables, `CARD`
//! and `TELECONSULTATION` are two services of one facility.

use super::publishing::free_slots;
use crate::model::{AgendaId, Quota};
use crate::tests::script::Script;
use alloc::format;

/// Runs a test table at feature level 9. It first withdraws agenda 0, which the common setup
/// publishes.
#[track_caller]
pub fn check(table: &str) -> Script {
    let table = table.replace("TELE", "OCIMB000023/tele");
    super::publishing::check(&format!("0 o1 level 9 => ok\n0 f3 withdraw 0 => ok\n{table}"))
}

#[test]
fn practitioners_need_feature_level_nine() {
    super::publishing::check(
        "
        0 o1 level 8 => ok
        1 f3 hours CARD 10 staff=7 => UpgradeUnfinished
        ",
    );
}

#[test]
fn booking_makes_overlapping_slots_of_other_services_busy() {
    let mut script = check(
        "
        1 f3 hours CARD 10 11 staff=7 => ok
        1 f3 hours TELE 10 12 staff=7 length=5400 => ok
        2 d1 book 1-1 person=1 => granted 0 at 0
        2 d1 book 2-0 person=2 => PractitionerBusy
        2 d1 series TELE 10 12 person=2 => SeriesBroken
        ",
    );
    assert_eq!(free_slots(&script), [(10, 1), (12, 1)]);
    assert_eq!(script.line("3 d1 cancel 0"), "ok");
    assert_eq!(script.line("3 d1 hold 2-0 person=2"), "granted 1 at 0");
    assert_eq!(free_slots(&script), [(12, 1)]);
    assert_eq!(script.line("4 d1 correct 0 cancel"), "GivenAway");
    assert_eq!(script.line("63 d1 book 1-0 person=3"), "granted 2 at 0", "the hold expired");
}

#[test]
fn new_slots_are_busy_if_practitioner_is_booked_elsewhere() {
    check(
        "
        1 f3 hours CARD 10 178 staff=7 until=200 => ok
        2 d1 book 1-0 => granted 0 at 0
        2 d1 book 1-1 => granted 1 at 0
        3 f3 hours TELE 10 staff=7 => ok
        3 d1 book 2-0 => PractitionerBusy
        3600 - roll TELE 178 staff=7 until=200 => ok
        3600 d1 book 2-1 => PractitionerBusy
        ",
    );
}

#[test]
fn booking_can_move_to_its_own_practitioner_at_the_same_time() {
    check(
        "
        1 f3 hours CARD 10 staff=7 cap=2 => ok
        1 f3 hours TELE 10 staff=7 => ok
        2 d1 book 1-0 person=1 => granted 0 at 0
        2 d1 book 1-0 person=2 => granted 1 at 0
        3 d1 transfer 0 2-0 => PractitionerBusy
        4 d1 cancel 1 => ok
        4 d1 transfer 0 2-0 => granted 2 at 0
        5 d1 book 1-0 person=2 => PractitionerBusy
        ",
    );
}

#[test]
fn parallel_practitioners_have_their_own_slots_and_quotas() {
    let script = check(
        "
        1 f3 hours CARD 10 11 staff=7,8 quotas=10000 => ok
        1 f3 hours TELE 10 11 staff=8 => ok
        2 d1 book 1-1 person=1 => granted 0 at 0
        2 d1 book 3-1 person=2 => granted 1 at 0
        2 d1 book 2-1 person=3 => PractitionerBusy
        2 d1 book 2-0 person=3 => granted 2 at 0
        # Practitioner 8 has a slot at the same time, but it is not a substitute's.
        3 f3 hours CARD 10 11 staff=8 => WouldStrand
        ",
    );
    let agenda = |id| script.ledger.agenda(AgendaId(id)).unwrap();
    assert_eq!([1, 2].map(|id| agenda(id).practitioner(0)), [Some(7), Some(8)]);
    assert_eq!([1, 2].map(|id| agenda(id).quota(0)), [Some(Quota::WalkIn), None]);
}

#[test]
fn substitute_takes_over_booked_slots_unless_busy() {
    check(
        "
        1 f3 hours CARD 10 11 => ok
        1 f3 hours TELE 10 11 staff=8 => ok
        2 d1 book 1-0 => granted 0 at 0
        3 f3 hours CARD 10 11 staff=8 => ok
        3 d1 book 2-0 => PractitionerBusy
        4 f3 hours CARD 10 11 staff=7 => ok
        4 d1 book 2-0 => granted 1 at 0
        5 f3 hours CARD 10 11 staff=8 => WouldStrand
        ",
    );
}

#[test]
fn series_prefers_its_practitioner() {
    check(
        "
        1 f3 hours CARD 10 11 staff=7,8 => ok
        2 d1 series CARD 10 11 staff=8 => series 0 11
        3 d1 book 2-1 => Taken
        3 d1 book 1-1 => granted 2 at 0
        ",
    );
}
