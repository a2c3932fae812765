//! What a restore does about later bookings. [`check_reconciliation`] runs for every test table, by
//! restoring to each of its lines.

use crate::limits::RECOVERY_ITEM_SECONDS;
use crate::model::{
    Author, CommitmentId, Ending, Moment, RecoveryAction, RecoveryReason, RecoverySubject,
    ReferralId, Role, Status,
};
use crate::operations::{ReportLostBooking, SettleRecoveryItem};
use crate::tests::check;
use crate::tests::script::{START_SECONDS, Script};
use crate::{Command, Event, LaterChanges, Ledger, Operation, Outcome, Rejection, UndoneChanges};
use RecoveryAction::{Cancel, Dismiss, Enter, Reopen};
use RecoveryReason::{NoPlace, PatientUnknown, PlaceTaken, Rebooked, ReportDue, Revived, Undone};
use alloc::vec::Vec;

/// Restores `earlier` as a node does. `latest` is `None` if only the events survive.
pub(super) fn restore_with(
    earlier: &Ledger,
    events: &[Event],
    latest: Option<&Ledger>,
    undo: UndoneChanges,
) -> Ledger {
    let newest = latest.unwrap_or(earlier);
    let mut ledger = earlier.clone();
    let first = newest.highest_id() + 1_000_000;
    ledger.begin_incarnation(newest.incarnation() + 1, first, newest.moment());
    ledger.adopt_newest_level();

    let select = |is_needed: fn(&Event) -> bool| {
        Vec::from_iter(events.iter().filter(|it| is_needed(it)).cloned())
    };
    let changes = LaterChanges {
        latest,
        booking_events: &select(LaterChanges::is_about_booking),
        changes: &select(LaterChanges::is_change),
        unreplayed: &[],
        now: Moment::MAX,
        undo,
    };
    ledger.repeat_later_changes(changes, &mut |_, _| {});
    assert_eq!(ledger.find_violation(), None, "{undo:?}");
    ledger
}

fn restore(earlier: &Ledger, events: &[Event], latest: Option<&Ledger>, undo: bool) -> Ledger {
    restore_with(earlier, events, latest, UndoneChanges { bookings: undo, closures: false })
}

const fn about(number: u64) -> RecoverySubject {
    RecoverySubject::AboutBooking { commitment: CommitmentId(number) }
}

/// Checks that every booking which is in force in only one of the two states is on the worklist.
pub fn check_reconciliation(earlier: &Ledger, events: &[Event], latest: &Ledger) {
    let is_booked = |ledger: &Ledger, number| {
        let booking = ledger.commitment(CommitmentId(number));
        booking.is_some_and(|it| matches!(it.status, Status::Booked | Status::Arrived))
    };

    if !events.iter().any(LaterChanges::is_about_booking) {
        return;
    }

    // Checking one mode for each line keeps the tables fast.
    let undo = earlier.revision().0.is_multiple_of(4);
    let restored = restore(earlier, events, Some(latest), undo);
    let both = [latest, &restored].map(|it| it.state().commitments.iter_from(0));
    for (number, _) in both.into_iter().flatten() {
        let item = restored.recovery_record(about(number));
        let agrees = is_booked(latest, number) == is_booked(&restored, number);
        assert!(agrees || item.is_some_and(|it| it.reason.is_some()), "{number}, undo: {undo}");
    }
}

/// Runs `before` and `after`, and restores the state between them.
fn restored(before: &str, after: &str, undo: bool) -> Script {
    let mut script = check(before);
    let earlier = script.ledger.clone();
    let count = script.events.len();
    script.lines(after);

    script.ledger = restore(&earlier, &script.events[count..], Some(&script.ledger), undo);
    script
}

/// Restores the state after `before`, without any knowledge of later changes.
fn restored_blindly(before: &str) -> Script {
    let mut script = check(before);
    script.ledger = restore(&script.ledger, &[], None, false);
    script
}

/// Returns the open items about bookings.
fn open(script: &Script) -> Vec<(u64, RecoveryReason)> {
    let items = script.ledger.recovery_items(None).into_iter().filter(|item| !item.dismissed);
    let bookings = items.filter_map(|item| match item.subject {
        RecoverySubject::AboutBooking { commitment } => Some((commitment.0, item.reason?)),
        _ => None,
    });
    bookings.collect()
}

fn status(script: &Script, number: u64) -> Option<Status> {
    script.ledger.commitment(CommitmentId(number)).map(|booking| booking.status)
}

fn apply(script: &mut Script, seconds: u64, operation: Operation) -> Result<(), Rejection> {
    let author = Some(Author { principal: 1, role: Role::Facility });
    let command = Command { author, ..Command::without_request_id(operation) };
    let moment = Moment::from_seconds(START_SECONDS + seconds);
    let applied = script.ledger.apply(moment, &[command], &mut script.events).remove(0);

    assert_eq!(script.ledger.find_violation(), None);
    match applied.outcome {
        Outcome::Rejected(rejection) => Err(rejection),
        Outcome::Done(_) => Ok(()),
    }
}

fn settle(script: &mut Script, number: u64, action: RecoveryAction) -> Result<(), Rejection> {
    let settle = SettleRecoveryItem { subject: about(number), action };
    apply(script, 100, Operation::SettleRecoveryItem(settle))
}

/// Reports a booking of the first agenda's slot `index`.
fn report(script: &mut Script, number: u64, index: u64, ended: bool) -> Result<(), Rejection> {
    let service = script.ledger.service_of(script.place("0-0")).unwrap().0;
    let start = Some(Moment::from_seconds(START_SECONDS + 3_600 * (index + 1)));
    let commitment = CommitmentId(number);
    let report = ReportLostBooking { commitment, service, start, practitioner: None, ended };
    apply(script, 100, Operation::ReportLostBooking(report))
}

const ONE_BOOKING: &str = "
    0 - register 1 registered => person 1
    1 d1 book 0-0 person=1 => granted 0 at 0
";
const MOVE_AND_BOOK: &str = "
    2 d1 transfer 0 0-1 => granted 1 at 0
    3 - register 2 registered => person 2
    3 d1 book 0-0 person=2 => granted 2 at 0
";

#[test]
fn later_moves_and_bookings_are_repeated_with_their_patients() {
    let script = restored(ONE_BOOKING, MOVE_AND_BOOK, false);
    assert_eq!(status(&script, 0), Some(Status::Ended(Ending::Transferred)));
    assert_eq!([status(&script, 1), status(&script, 2)], [Some(Status::Booked); 2]);

    let patient = script.ledger.commitment(CommitmentId(2)).unwrap().person.unwrap();
    assert!(script.ledger.person(patient).is_ok());
    assert_eq!(open(&script), []);
}

#[test]
fn undone_changes_are_listed_until_staff_settle_them() {
    let mut script = restored(ONE_BOOKING, MOVE_AND_BOOK, true);
    assert_eq!(open(&script), [(0, Revived), (1, Undone), (2, Undone)]);
    assert_eq!(settle(&mut script, 2, Enter), Err(Rejection::Taken));
    assert_eq!(settle(&mut script, 0, Enter), Err(Rejection::WrongKind));

    assert_eq!(settle(&mut script, 1, Enter), Ok(()));
    assert_eq!(status(&script, 0), Some(Status::Ended(Ending::Transferred)));
    assert_eq!(settle(&mut script, 1, Enter), Err(Rejection::NotOnWorklist));

    assert_eq!(settle(&mut script, 2, Dismiss), Ok(()));
    assert_eq!(open(&script), []);
    assert_eq!(settle(&mut script, 2, Reopen), Ok(()));
    assert_eq!(settle(&mut script, 2, Cancel), Ok(()));
    assert!(script.ledger.commitment(CommitmentId(2)).unwrap().cancelled_visit().is_some());
    assert_eq!(open(&script), []);
}

#[test]
fn cancelling_an_undone_move_leaves_the_original_booking() {
    let mut script = restored(ONE_BOOKING, "2 d1 transfer 0 0-1 => granted 1 at 0", true);
    assert_eq!(settle(&mut script, 1, Cancel), Ok(()));

    assert_eq!([status(&script, 0), status(&script, 1)], [Some(Status::Booked), None]);
    assert_eq!(open(&script), [(0, Revived)]);
}

#[test]
fn slot_that_was_closed_later_stays_closed_or_is_listed() {
    let closure = "2 f1 block 0 0 1 => ok";
    let script = restored(ONE_BOOKING, closure, false);
    assert!(script.ledger.is_stranded(CommitmentId(0)));

    assert_eq!(open(&restored(ONE_BOOKING, closure, true)), [(0, Revived)]);
}

#[test]
fn lost_booking_is_not_entered_beside_its_replacement() {
    let before = "0 - register 1 registered => person 1";
    let mut script = restored(before, "1 d1 book 0-0 person=1 => granted 0 at 0", true);
    script.line("100 d1 book 0-2 person=1");

    let result = settle(&mut script, 0, Enter);
    assert!(matches!(result, Err(Rejection::SecondVisit { .. })), "{result:?}");
    assert_eq!(crate::state::reentry::reason_for(&result.unwrap_err()), Rebooked);
    assert_eq!(open(&script), [(0, Undone)]);
}

#[test]
fn item_ends_with_a_death_a_new_booking_or_its_time() {
    for line in ["100 o1 died 1", "100 d1 book 0-0 person=1", "3600 - tick"] {
        let before = "0 - register 1 registered => person 1";
        let mut script = restored(before, "1 d1 book 0-0 person=1 => granted 0 at 0", true);
        assert_eq!(open(&script), [(0, Undone)]);

        script.line(line);
        assert_eq!(open(&script), [], "{line}");
    }
}

#[test]
fn second_restore_keeps_what_the_first_one_listed() {
    let mut script = check(ONE_BOOKING);
    let earlier = script.ledger.clone();
    let count = script.events.len();
    script.lines(MOVE_AND_BOOK);
    script.ledger = restore(&earlier, &script.events[count..], Some(&script.ledger), true);
    assert_eq!(settle(&mut script, 1, Dismiss), Ok(()));

    script.ledger = restore(&earlier, &script.events[count..], Some(&script.ledger), false);
    assert_eq!(status(&script, 0), Some(Status::Booked));
    assert_eq!(open(&script), [(0, Revived), (2, Undone)]);
}

#[test]
fn reported_booking_takes_its_slot_once_or_is_listed() {
    let mut script = restored_blindly(ONE_BOOKING);
    for (number, index) in [(5, 1), (5, 1), (6, 0), (7, 9)] {
        assert_eq!(report(&mut script, number, index, false), Ok(()));
    }
    assert_eq!(status(&script, 5), Some(Status::Booked));
    assert_eq!(open(&script), [(5, PatientUnknown), (6, PlaceTaken), (7, NoPlace)]);
    assert_eq!(report(&mut script, u64::MAX, 2, false), Err(Rejection::NotOnWorklist));

    assert_eq!(report(&mut script, 0, 0, true), Ok(()));
    assert_eq!(open(&script)[0], (0, Revived));
    assert_eq!(status(&script, 0), Some(Status::Booked));
}

#[test]
fn report_does_not_bring_back_a_cancelled_booking() {
    let later = "2 d1 book 0-1 => granted 1 at 0\n3 d1 cancel 1 => ok";
    let mut script = restored(ONE_BOOKING, later, false);
    assert_eq!(report(&mut script, 1, 1, false), Ok(()));
    assert_eq!((status(&script, 1), open(&script)), (None, Vec::new()));
}

#[test]
fn silent_ward_stays_listed_until_it_reports() {
    let mut script = restored_blindly("");
    let wards = |script: &Script| {
        let items = script.ledger.recovery_items(None);
        items.iter().filter(|item| item.reason == Some(ReportDue)).count()
    };
    assert_eq!(wards(&script), 2);

    let later = 2 * RECOVERY_ITEM_SECONDS;
    script.line(&alloc::format!("{later} - tick"));
    assert_eq!(wards(&script), 2);
    let line = alloc::format!(
        "{later} f1 report OCIMB000011/icu #2 total=4 free=1 through=0 incarnation=8"
    );
    script.line(&line);
    assert_eq!(wards(&script), 1);
}

#[test]
fn referral_that_the_journal_placed_does_not_search_for_a_second_bed() {
    let referral = ReferralId(0);
    let subject = RecoverySubject::AboutReferral { referral };

    for (last_line, is_searching) in [("", false), ("4 d1 cancel 0 => ok", true)] {
        let mut script = check("1 d1 refer icu triage=green => referral 0 Searching round 0");
        let mut replayed = script.ledger.clone();
        let count = script.events.len();
        script.lines("2 - offer 0 OCIMS000015/icu => referral 0 Offered round 1 by 0");
        script.lines("3 f2 accept 0 1 => referral 0 Accepted round 2 by 0");
        script.lines(last_line);

        let events = &script.events[count..];
        replayed.replay(events, script.ledger.revision());
        assert!(replayed.state().referrals.find_open(referral).is_ok());
        script.ledger = restore(&replayed, events, None, false);

        assert_eq!(script.ledger.state().referrals.find_open(referral).is_ok(), is_searching);
        assert_eq!(script.ledger.open_recovery_item(subject).is_none(), is_searching);
        assert_eq!(status(&script, 0) == Some(Status::Booked), !is_searching);
    }
}
