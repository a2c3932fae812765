//! How a patient's bookings and waiting-list entries affect each other.

use super::practitioners::check;
use crate::model::{CommitmentId, Ending, Moment, ServiceId, Status};
use crate::{EventKind, ScheduleEvent};
use alloc::format;
use alloc::vec::Vec;

#[test]
fn direct_booking_limits_waiting_offers_to_earlier_slots_until_cancelled() {
    check(
        "
        1 f3 hours CARD 10 11 12 => ok
        1 c1 join-list CARD person=1 => ok
        2 d1 book 1-1 person=1 => granted 0 at 0
        3 - offer-place 1-2 person=1 => NotWaiting
        4 d1 transfer 0 1-0 => granted 1 at 0
        4 - offer-place 1-1 person=1 => NotWaiting
        5 f3 block 1 0 1 => ok
        5 - offer-place 1-2 person=1 => granted 2 at 0
        6 c1 release 2 => ok
        6 d1 cancel 1 => ok
        7 - offer-place 1-1 person=1 => granted 3 at 0
        ",
    );
}

#[test]
fn only_suitable_local_days_and_hours_are_offered() {
    check(
        "
        # Locally, the slots are on Wednesday at 22:00 and 23:00, and on Thursday at 0:00.
        1 f3 hours CARD 4 5 6 => ok
        1 c1 join-list CARD person=1 days=4 => UpgradeUnfinished
        1 o1 level 11 => ok
        1 c1 join-list CARD person=1 days=4 after=23 => ok
        1 c2 join-list CARD person=2 => ok
        2 - offer-place 1-0 person=1 => NotWaiting
        2 - offer-place 1-2 person=1 => NotWaiting
        2 - offer-place 1-1 person=1 => granted 0 at 0
        # A change to Thursdays passes the offer to the next patient.
        3 c1 join-list CARD person=1 days=8 => ok
        4 c1 confirm 0 => AlreadyReleased
        4 c2 confirm 1 => ok
        5 - offer-place 1-0 person=1 => NotWaiting
        5 - offer-place 1-2 person=1 => granted 2 at 0
        ",
    );
}

#[test]
fn direct_booking_passes_a_later_offer_to_the_next_patient() {
    check(
        "
        1 f3 hours CARD 10 11 => ok
        1 c1 join-list CARD person=1 => ok
        1 c2 join-list CARD person=2 => ok
        2 - offer-place 1-1 person=1 => granted 0 at 0
        3 d1 book 1-0 person=1 => granted 1 at 0
        4 c1 confirm 0 => AlreadyReleased
        4 c2 confirm 2 => ok
        ",
    );
}

#[test]
fn booking_an_imminent_visit_series_or_group_ends_the_waiting_entry() {
    check(
        "
        1 f3 hours CARD 1 2 3 4 5 => ok
        1 c1 join-list CARD person=1 => ok
        1 c2 join-list CARD person=2 => ok
        1 c3 join-list CARD person=3 => ok
        2 d1 book 1-0 person=1 => granted 0 at 0
        2 d1 series CARD 3 person=2 => series 1 1
        2 d1 book 1-3 + 1-4 person=3 => granted 2 at 0,0
        3 c1 leave-list CARD person=1 => NotWaiting
        3 c2 leave-list CARD person=2 => NotWaiting
        3 c3 leave-list CARD person=3 => NotWaiting
        # Today's visit does not keep the patient from waiting for the next one.
        4 c1 join-list CARD person=1 => ok
        4 d1 cancel 1 => ok
        5 c1 confirm 4 => ok
        5 d1 attend 0 => ok
        ",
    );
}

#[test]
fn accepted_offer_replaces_the_later_booking() {
    let script = check(
        "
        1 f3 hours CARD 10 11 => ok
        1 d1 book 1-1 person=1 => granted 0 at 0
        2 d1 join-list CARD person=1 => ok
        2 c2 join-list CARD person=2 => ok
        3 - offer-place 1-0 person=1 => granted 1 at 0
        4 d1 confirm 1 => ok
        5 c2 confirm 2 => ok
        ",
    );
    let [old, new] = [0, 1].map(|id| script.ledger.commitment(CommitmentId(id)).unwrap());
    assert_eq!(old.status, Status::Ended(Ending::Transferred));
    assert_eq!(old.extras().successor, Some(CommitmentId(1)));
    assert_eq!(new.extras().transferred_from, Some(CommitmentId(0)));
}

#[test]
fn at_level_nine_offer_leaves_a_booking_that_the_caller_cannot_change() {
    check(
        "
        1 f3 hours CARD 10 11 => ok
        1 d1 book 1-1 person=1 => granted 0 at 0
        2 d2 join-list CARD person=1 => ok
        3 - offer-place 1-0 person=1 => granted 1 at 0
        4 d2 confirm 1 => ok
        5 d1 attend 0 => ok
        ",
    );
}

#[test]
fn offer_is_accepted_only_by_a_caller_who_may_replace_the_visit() {
    check(
        "
        0 o1 level 10 => ok
        1 f3 hours CARD 10 11 => ok
        1 d1 book 1-1 person=1 => granted 0 at 0
        2 d2 join-list CARD person=1 => ok
        3 - offer-place 1-0 person=1 => granted 1 at 0
        4 d2 confirm 1 => CannotReplace
        4 f3 confirm 1 => ok
        5 d1 attend 0 => AlreadyEnded
        ",
    );
}

#[test]
fn offer_ends_when_the_patient_no_longer_wants_its_time() {
    for change in [
        "d1 transfer 0 1-0 => granted 3 at 0",
        "f3 exchange 0 1 => granted 3 at 0,0",
        "d1 join-list CARD 13 person=1 => ok",
    ] {
        check(&format!(
            "
            0 o1 level 10 => ok
            1 f3 hours CARD 10 11 12 13 14 => ok
            1 d1 book 1-4 person=1 => granted 0 at 0
            1 d1 book 1-1 person=2 => granted 1 at 0
            2 d1 join-list CARD 11 person=1 => ok
            3 - offer-place 1-2 person=1 => granted 2 at 0
            4 {change}
            5 d1 confirm 2 => AlreadyReleased
            "
        ));
    }
}

#[test]
fn offer_of_closed_slot_is_withdrawn_and_not_counted_toward_limit() {
    let script = check(
        "
        1 f3 hours CARD 10 11 => ok
        1 c1 join-list CARD person=1 => ok
        2 - offer-place 1-0 person=1 => granted 0 at 0
        3 f3 block 1 0 1 => ok
        4 c1 confirm 0 => AlreadyReleased
        5 - offer-place 1-1 person=1 => granted 1 at 0
        6 f3 hours CARD 10 => ok
        7 c1 confirm 1 => AlreadyReleased
        ",
    );
    let service = script.ledger.service(script.service("OCIMB000023/card")).unwrap();
    assert_eq!(service.waiting_entries()[0].offered, []);
}

#[test]
fn third_visit_on_one_day_must_be_requested_explicitly() {
    check(
        "
        1 f3 hours CARD 1 2 3 4 5 17 => ok
        2 d1 book 1-0 + 1-1 person=1 => granted 0 at 0,0
        2 d1 book 1-2 person=1 => granted 2 at 0
        2 d1 book 1-3 person=1 => TooManyVisits
        2 d1 hold 1-3 person=1 => TooManyVisits
        2 d1 book 1-3 person=1 another=1 => granted 3 at 0
        2 d1 book 2-0 person=1 => granted 4 at 0
        ",
    );
}

#[test]
fn clinic_work_is_due_at_once_while_a_patient_waits() {
    let due_after = |table: &str| {
        let script = check(&format!("1 f3 hours CARD 10 11 => ok\n{table}"));
        let id = script.service("OCIMB000023/card");
        let timetable = script.ledger.service(id).and_then(|service| service.timetable.clone());
        let listed: Vec<_> = script.ledger.clinic_work_from(ServiceId(0)).collect();
        assert!(listed.iter().all(|(listed, _)| *listed == id), "{listed:?}");
        (listed.first().map(|(_, due)| *due), timetable.map(|timetable| timetable.horizon.next))
    };
    let join = "1 c1 join-list CARD person=1 => ok\n";
    assert_eq!(due_after(join).0, Some(Moment::ZERO));
    let (due, extension) = due_after(&format!("{join}2 c1 leave-list CARD person=1 => ok"));
    assert!(due > Some(Moment::ZERO) && due == extension, "{due:?} {extension:?}");
    assert_eq!(due_after("2 o1 close-service CARD => ok"), (None, None));
}

#[test]
fn journal_records_that_a_waiting_patient_has_a_visit() {
    for (level, person, expected) in [(11, 1, Some(true)), (11, 2, None), (10, 1, None)] {
        let script = check(&format!(
            "
            1 o1 level {level} => ok
            1 f3 hours CARD 10 11 => ok
            2 d1 book 1-1 person=1 => granted 0 at 0
            3 d1 join-list CARD person={person} => ok
            "
        ));
        let recorded = script.events.iter().find_map(|event| match event.kind {
            EventKind::Schedule(ScheduleEvent::Waiting { has_visit, .. }) => Some(has_visit),
            _ => None,
        });
        assert_eq!(recorded, Some(expected), "person {person} at level {level}");
    }
}

#[test]
fn postponed_slot_goes_to_the_next_patient_from_level_twelve() {
    for (level, offered_to) in [(11, 1), (12, 2)] {
        let script = check(&format!(
            "0 o1 level {level} => ok
            1 f3 hours CARD 10 34 until=99 => ok
            2 d1 book 1-0 person=1 => granted 0 at 0
            3 d1 join-list CARD person=1 until=99 => ok
            4 d1 join-list CARD person=2 until=99 => ok
            5 d1 transfer 0 2-0 => granted 1 at 0"
        ));
        let offer = script.ledger.commitment(CommitmentId(2)).unwrap();
        assert_eq!(offer.person.map(|person| person.key()), Some(offered_to));
    }
}

#[test]
fn postponed_slot_is_not_offered_later_but_others_are() {
    check(
        "0 o1 level 12 => ok
        1 f3 hours CARD 10 11 34 until=99 => ok
        2 d1 book 1-0 person=1 => granted 0 at 0
        3 d1 join-list CARD person=1 until=99 => ok
        5 d1 transfer 0 2-0 => granted 1 at 0
        9000 - offer-place 1-0 person=1 => NotWaiting
        9000 - offer-place 1-1 person=1 => granted 2 at 0",
    );
}
