//! Entries made without a connection. Agenda 1 has three slots of 600 s from second 1,000.

use crate::limits::{OFFLINE_DEVICES_PER_FACILITY_MAX, OFFLINE_ENTRY_RETENTION_SECONDS};
use crate::model::{
    BedCount, CommitmentId, Ending, Moment, OfflineEntry, OfflineKind as Kind,
    OfflineProblem as Problem, Status, Text,
};
use crate::operations::{PutOfflineDevice, RecordOfflineEntry, SettleOfflineEntry};
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::{START_SECONDS, Script};
use crate::{Command, Operation, Outcome, Rejection};
use alloc::format;
use alloc::vec::Vec;

const CLINIC: &str = "OCIMB000023";
const HOSPITAL: &str = "OCIMB000011";
const DEVICE: u64 = 7;

const fn at(seconds: u64) -> Moment {
    Moment::from_seconds(START_SECONDS + seconds)
}

/// Books the three slots, and enables a device at the clinic and at the hospital.
fn setup() -> Script {
    let mut script = super::practitioners::check(
        "0 o1 level 11 => ok
        0 f3 publish CARD start=1000 cols=3 => agenda 1
        1 f3 book 1-0 person=1 => granted 0 at 0
        1 f3 book 1-1 person=2 => granted 1 at 0
        1 f3 book 1-2 person=3 => granted 2 at 0",
    );
    for facility in [CLINIC, HOSPITAL] {
        put_device(&mut script, facility, DEVICE, Some("Ventanilla")).unwrap();
    }
    script
}

/// Applies an operation as a clinic's clerk, at the ledger's time or at `seconds` if that is later.
fn apply(script: &mut Script, seconds: u64, operation: Operation) -> Result<(), Rejection> {
    let (moment, command) = script.parse_line(&format!("{seconds} f3 cancel 0 office={CLINIC}"));
    let moment = moment.max(script.ledger.moment());
    let command = Command { operation, ..command };

    let applied = script.ledger.apply(moment, &[command], &mut script.events);
    assert_eq!(script.ledger.find_violation(), None);
    assert_eq!(script.ledger.digest(), script.ledger.recomputed_digest());
    match applied[0].outcome.clone() {
        Outcome::Rejected(rejection) => Err(rejection),
        Outcome::Done(_) => Ok(()),
    }
}

fn put_device(
    script: &mut Script,
    facility: &str,
    device: u64,
    name: Option<&str>,
) -> Result<(), Rejection> {
    let facility = script.facility(facility);
    let name = name.map(|name| Text::new(name).unwrap());
    apply(script, 0, Operation::PutOfflineDevice(PutOfflineDevice { facility, device, name }))
}

fn entry(script: &Script, id: u64, kind: Kind, seconds: u64, booking: u64) -> RecordOfflineEntry {
    let entry = OfflineEntry {
        id,
        facility: script.facility(CLINIC),
        device: DEVICE,
        kind,
        time: at(seconds),
        booking: Some(CommitmentId(booking)),
        service: Some(script.service("OCIMB000023/card")),
        quantity: 0,
    };
    let note = Text::default();
    RecordOfflineEntry { entry, problem: None, person: None, note, slots: Vec::new(), beds: None }
}

fn walk_in(script: &Script, id: u64, person: &str) -> RecordOfflineEntry {
    let person = script.parse_line(&format!("0 f3 cancel 0 named={person}")).1.caller.person;
    let slots = [script.place("1-0")].into();
    RecordOfflineEntry { person, slots, ..entry(script, id, Kind::WalkIn, 1100, 0) }
}

fn count(script: &Script, id: u64, seconds: u64, free: u32) -> RecordOfflineEntry {
    let mut count = entry(script, id, Kind::BedCount, seconds, 0);
    count.entry.facility = script.facility(HOSPITAL);
    count.entry.service = Some(script.service("OCIMB000011/icu"));
    count.entry.quantity = free;
    count.beds = Some(BedCount { free, occupied: 4 - free, open: 4, ..BedCount::default() });
    count
}

/// Sends an entry, and returns why it is on the worklist.
fn send(script: &mut Script, seconds: u64, operation: &RecordOfflineEntry) -> Option<Problem> {
    apply(script, seconds, Operation::RecordOfflineEntry(operation.clone())).unwrap();
    script.ledger.offline_record(operation.entry.id).unwrap().problem
}

fn status(script: &Script, id: u64) -> (Status, Option<Moment>) {
    let booking = script.ledger.commitment(CommitmentId(id)).unwrap();
    (booking.status, booking.arrived())
}

fn worklist(script: &Script) -> Vec<u64> {
    script.ledger.offline_conflicts(script.facility(CLINIC)).map(|it| it.entry.id).collect()
}

#[test]
fn entries_are_applied_once_at_their_own_time() {
    let mut script = setup();
    let entries = [
        entry(&script, 1, Kind::Arrival, 900, 0),
        entry(&script, 2, Kind::NoShow, 1900, 1),
        walk_in(&script, 3, "4"),
    ];
    for entry in &entries {
        assert_eq!(send(&mut script, 2000, entry), None);
    }
    assert_eq!(status(&script, 0), (Status::Arrived, Some(at(900))));
    assert_eq!(status(&script, 1).0, Status::Ended(Ending::NoShow));
    assert_eq!(status(&script, 3), (Status::Arrived, Some(at(1100))));

    // A repetition after the request cache has forgotten it must not redo what staff have undone.
    let undo = crate::operations::Correct {
        commitment: CommitmentId(0),
        ended: None,
        reason: Text::new("error").unwrap(),
    };
    apply(&mut script, 2001, Operation::Correct(undo)).unwrap();
    apply(&mut script, 100_000, Operation::Tick).unwrap();
    let events = script.events.len();
    for entry in &entries {
        assert_eq!(send(&mut script, 100_000, entry), None);
    }
    assert_eq!(script.events.len(), events);
}

#[test]
fn entry_older_than_its_record_is_never_applied() {
    let mut script = setup();
    let old = count(&script, 1, 900, 4);
    assert_eq!(send(&mut script, 1000, &old), None);

    let later = 1001 + OFFLINE_ENTRY_RETENTION_SECONDS;
    apply(&mut script, later, Operation::Tick).unwrap();
    assert_eq!(script.ledger.offline_record(1), None);
    assert_eq!(send(&mut script, later, &old), Some(Problem::UnknownTime));
}

#[test]
fn attendance_that_contradicts_the_booking_is_a_conflict() {
    for (meanwhile, kind, expected) in [
        ("2 f3 cancel 0 => ok", Kind::Arrival, Some(Problem::Cancelled)),
        (
            "2 f3 cancel 1 => ok\n2 f3 transfer 0 1-1 => granted 3 at 0",
            Kind::Arrival,
            Some(Problem::Moved),
        ),
        ("1001 f3 noshow 0 => ok", Kind::Arrival, Some(Problem::MarkedAbsent)),
        ("1001 f3 noshow 0 => ok", Kind::NoShow, None),
        ("1001 f3 arrive 0 => ok", Kind::NoShow, Some(Problem::Arrived)),
        ("1001 f3 arrive 0 => ok", Kind::Arrival, None),
    ] {
        let mut script = setup();
        script.lines(meanwhile);
        let before = status(&script, 0);

        let entry = entry(&script, 1, kind, 1100, 0);
        assert_eq!(send(&mut script, 2000, &entry), expected, "{meanwhile}");
        assert_eq!(status(&script, 0), before);
        assert_eq!(worklist(&script).len(), usize::from(expected.is_some()));
    }
}

#[test]
fn entry_changes_only_its_own_facilitys_bookings() {
    let mut script = setup();
    let mut foreign = entry(&script, 1, Kind::Arrival, 900, 0);
    foreign.entry.facility = script.facility(HOSPITAL);

    assert_eq!(send(&mut script, 1000, &foreign), Some(Problem::Rejected));
    assert_eq!(status(&script, 0).0, Status::Booked);
}

#[test]
fn walk_in_with_another_visit_or_after_the_session_is_a_conflict() {
    let mut script = setup();
    let booked = walk_in(&script, 1, "3");
    let late = walk_in(&script, 2, "4");

    assert_eq!(send(&mut script, 1200, &booked), Some(Problem::OtherVisit));
    assert_eq!(send(&mut script, 20_000, &late), Some(Problem::NoRoom));
    assert_eq!(script.ledger.offline_record(2).unwrap().person, late.person);
}

#[test]
fn old_or_low_count_does_not_replace_the_wards() {
    let mut script = setup();
    script.lines(
        "500 d1 book OCIMB000011/icu person=5 => granted 3 at 0
        600 f1 arrive 3 => ok
        1000 f1 count OCIMB000011/icu total=4 free=1 => ok",
    );

    for (id, seconds, free, expected) in [
        (1, 999, 3, Some(Problem::NewerCount)),
        (2, 1500, 4, Some(Problem::CountTooLow)),
        (3, 1500, 2, None),
    ] {
        let count = count(&script, id, seconds, free);
        assert_eq!(send(&mut script, 2000, &count), expected);

        let service = script.ledger.service(script.service("OCIMB000011/icu")).unwrap();
        let counted = if expected.is_some() { 1000 } else { seconds };
        assert_eq!(service.ward.as_ref().unwrap().last_counted(), at(counted));
    }
}

#[test]
fn conflict_stays_until_settled_and_survives_a_restore() {
    let mut script = setup();
    let mut copy = script.ledger.clone();
    let first_event = script.events.len();
    put_device(&mut script, CLINIC, DEVICE, None).unwrap();
    let entry = entry(&script, 1, Kind::Arrival, 900, 0);
    assert_eq!(send(&mut script, 1000, &entry), Some(Problem::DeviceDisabled));

    assert_restore_round_trips(&script.ledger);
    copy.replay(&script.events[first_event..], script.ledger.revision());
    assert_eq!(copy.offline_record(1), script.ledger.offline_record(1));
    assert_eq!(copy.offline_device(script.facility(CLINIC), DEVICE), None);

    for (facility, reopen, outcome, expected) in [
        (HOSPITAL, false, Err(Rejection::UnknownOfflineConflict), &[1][..]),
        (CLINIC, false, Ok(()), &[]),
        (CLINIC, true, Ok(()), &[1]),
    ] {
        let settle = SettleOfflineEntry { facility: script.facility(facility), entry: 1, reopen };
        let later = 2 * OFFLINE_ENTRY_RETENTION_SECONDS;
        assert_eq!(apply(&mut script, later, Operation::SettleOfflineEntry(settle)), outcome);
        assert_eq!(worklist(&script), expected);
    }
}

#[test]
fn facility_has_a_limited_number_of_devices() {
    let mut script = setup();
    let max = OFFLINE_DEVICES_PER_FACILITY_MAX as u32;
    for device in 1..=max {
        put_device(&mut script, CLINIC, device.into(), Some("Equipo")).unwrap();
    }

    let extra = put_device(&mut script, CLINIC, 999, Some("Equipo"));
    assert_eq!(extra, Err(Rejection::TooManyDevices { max }));
}
