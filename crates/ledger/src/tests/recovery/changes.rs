//! What a restore does about later changes other than bookings and withdrawals.

use super::bookings::restore_with;
use crate::limits::DROPPED_FACILITIES_MAX;
use crate::model::{
    AgendaId, Author, Capability, CapabilityHours, ChangeTopic, CommitmentId, DeclaredCapability,
    DroppedChanges, DroppedEntry, FacilityCapabilities, FacilityEdit, FacilityId, FacilityStatus,
    Moment, RecoveryAction, ServiceId, Sex, Status, Text, ZoneOffset,
};
use crate::operations::{EditFacility, SetBeds, SettleRecoveryItem};
use crate::tests::check;
use crate::tests::script::{START_SECONDS, Script};
use crate::{Command, LaterChanges, Ledger, Operation, UndoneChanges};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

pub(super) const KEEP: UndoneChanges = UndoneChanges { bookings: false, closures: false };
pub(super) const UNDO_CLOSURES: UndoneChanges = UndoneChanges { closures: true, ..KEEP };
const CLOSE_BUILDING: &str = "2 f3 suspend OCIMB000023 all building lasts=20000 => ok";

/// Runs `before` and `after`, and restores the state between them.
pub(super) fn restored(before: &str, after: &str, undo: UndoneChanges) -> Script {
    restored_after(before, |script| script.lines(after), undo)
}

/// Like [`restored`], for later changes that a table cannot express.
pub(super) fn restored_after(
    before: &str,
    after: impl FnOnce(&mut Script),
    undo: UndoneChanges,
) -> Script {
    let mut script = check(&format!("0 o1 level 12 => ok\n{before}"));
    let earlier = script.ledger.clone();
    let count = script.events.len();
    after(&mut script);

    script.ledger = restore_with(&earlier, &script.events[count..], Some(&script.ledger), undo);
    script
}

/// Describes the open items about dropped changes.
pub(super) fn dropped(ledger: &Ledger) -> Vec<String> {
    let open = ledger.recovery_items(None).into_iter().filter(|item| !item.dismissed);
    open.filter_map(|item| {
        let changes = item.changes.as_ref()?;
        let facility = item.facility.map_or(String::from("-"), |clues| clues.to_string());
        Some(format!("{:?} {} {facility} {}", changes.topic, changes.author?, changes.count))
    })
    .collect()
}

/// Returns the edits of all items, each with whether it is a removal.
pub(super) fn edits(ledger: &Ledger) -> Vec<(DroppedEntry, bool)> {
    let all = ledger.recovery_items(None).into_iter().filter_map(|item| item.changes.as_ref());
    all.flat_map(|it| &it.edits).map(|edit| (edit.entry.clone(), edit.is_removal)).collect()
}

fn suspension_ends(script: &Script, facility: u32) -> Vec<u64> {
    let suspensions = script.ledger.facility(FacilityId(facility)).unwrap().suspensions();
    suspensions.iter().map(|it| it.until.seconds() - START_SECONDS).collect()
}

fn is_blocked(script: &Script, slot: u16) -> bool {
    script.ledger.agenda(AgendaId(0)).unwrap().is_blocked(slot)
}

pub(super) fn apply(script: &mut Script, operation: Operation) {
    let author = Author::parse("operator:1");
    let command = Command { author, ..Command::without_request_id(operation) };
    script.ledger.apply(script.ledger.moment(), &[command], &mut script.events);
}

#[test]
fn closed_building_stays_closed_and_keeps_its_earlier_bookings() {
    let after = format!("1 d1 book 0-0 => granted 0 at 0\n{CLOSE_BUILDING}");
    let mut script = restored("", &after, KEEP);
    assert_eq!(suspension_ends(&script, 2), [20_002]);
    assert!(script.ledger.is_stranded(CommitmentId(0)) && is_blocked(&script, 1));
    assert_eq!(dropped(&script.ledger), [""; 0]);

    script.lines("3 f3 resume OCIMB000023 all => ok");
    assert!(!script.ledger.is_stranded(CommitmentId(0)) && !is_blocked(&script, 1));
}

#[test]
fn bed_that_was_booked_before_a_suspension_is_entered_again() {
    let after = "1 d1 book OCIMB000011/icu => granted 0 at 0
        2 f1 suspend OCIMB000011 all building lasts=600 => ok";
    let script = restored("", after, KEEP);
    assert_eq!(script.ledger.commitment(CommitmentId(0)).unwrap().status, Status::Booked);
    assert_eq!(suspension_ends(&script, 0), [602]);
}

#[test]
fn stricter_suspension_wins_and_a_lifted_one_is_listed() {
    let resume = "3 f3 resume OCIMB000023 all => ok";
    let shorter = format!("{resume}\n4 f3 suspend OCIMB000023 all building lasts=60 => ok");
    let longer = "4 f3 suspend OCIMB000023 all building lasts=30000 => ok";
    let ended = format!("{CLOSE_BUILDING}\n{resume}");

    for (before, after, ends, listed) in [
        (CLOSE_BUILDING, resume, &[20_002][..], &["Closures facility:3 OCIMB000023 1"][..]),
        (CLOSE_BUILDING, &shorter, &[20_002], &["Closures facility:3 OCIMB000023 2"]),
        (CLOSE_BUILDING, longer, &[30_004], &[]),
        ("", &ended, &[], &[]),
    ] {
        let script = restored(before, after, KEEP);
        assert_eq!(suspension_ends(&script, 2), ends, "{after}");
        assert_eq!(dropped(&script.ledger), listed, "{after}");
    }
}

#[test]
fn closures_stay_unless_they_are_the_mistake() {
    let after = "1 f3 block 0 1 1 => ok
        1 o1 close-facility OCIMS000015 => ok
        1 o1 close-service OCIMB000011/ward => ok
        2 f1 intake OCIMB000011/icu female=1 => ok
        2 f1 suspend OCIMB000011 all lasts=600 => ok";
    let restrictions = |script: &Script| {
        let ledger = &script.ledger;
        [
            is_blocked(script, 1),
            ledger.facility(FacilityId(1)).unwrap().status == FacilityStatus::Closed,
            ledger.state().require_open_service(ServiceId(1)).is_err(),
            ledger.service(ServiceId(0)).unwrap().intake.sex == Sex::Female,
            !suspension_ends(script, 0).is_empty(),
        ]
    };

    let kept = restored("", after, KEEP);
    assert_eq!((restrictions(&kept), dropped(&kept.ledger)), ([true; 5], Vec::new()));

    let undone = restored("", after, UNDO_CLOSURES);
    assert_eq!(restrictions(&undone), [false; 5]);
    let listed = [
        "Closures facility:1 OCIMB000011 1",
        "Closures operator:1 OCIMB000011 1",
        "Closures operator:1 OCIMS000015 1",
        "Closures facility:3 OCIMB000023 1",
        "Facilities facility:1 OCIMB000011 1",
    ];
    assert_eq!(dropped(&undone.ledger), listed);
}

#[test]
fn closure_that_a_revived_booking_prevents_is_listed() {
    let after = "2 d1 cancel 0 => ok\n3 o1 close-facility OCIMB000023 => ok";
    let undo = UndoneChanges { bookings: true, ..KEEP };
    let script = restored("1 d1 book 0-0 => granted 0 at 0", after, undo);
    assert_eq!(dropped(&script.ledger), ["Closures operator:1 OCIMB000023 1"]);
}

#[test]
fn lost_capability_stays_lost_and_a_new_one_is_listed() {
    let declare = |script: &mut Script, all: &[Capability]| {
        let declare =
            |&capability| DeclaredCapability { capability, is_absent: false, hours: Vec::new() };
        let declared = all.iter().map(declare).collect();
        let capabilities = Some(Arc::new(FacilityCapabilities { declared, offsets: Vec::new() }));
        let edit =
            FacilityEdit { telephone: None, address: None, capabilities, follow_catalogue: false };
        let edit = EditFacility { facility: FacilityId(0), edit, expected: None };
        apply(script, Operation::EditFacility(edit));
    };
    let all = [Capability::THROMBOLYSIS, Capability::NEUROSURGERY];

    let mut script = check("0 o1 level 12 => ok");
    declare(&mut script, &all[..1]);
    let (earlier, count) = (script.ledger.clone(), script.events.len());
    declare(&mut script, &all[1..]);

    let ledger = restore_with(&earlier, &script.events[count..], Some(&script.ledger), KEEP);
    let has = |ledger: &Ledger| {
        all.map(|it| ledger.facility(FacilityId(0)).unwrap().has_capability(it, ledger.moment()))
    };
    assert_eq!([has(&earlier), has(&ledger)], [[true, false], [false, false]]);
    assert_eq!(dropped(&ledger), ["Facilities operator:1 OCIMB000011 1"]);
}

#[test]
fn shorter_hours_of_a_capability_stay_and_longer_ones_are_listed() {
    let declare = |script: &mut Script, end_minute| {
        let hours = [CapabilityHours { weekday: 1, start_minute: 480, end_minute }].into();
        let declared = DeclaredCapability { capability: Capability::CT, is_absent: false, hours };
        let offsets = [ZoneOffset { since: Moment::ZERO, seconds: -6 * 3_600 }].into();
        let all = FacilityCapabilities { declared: [declared].into(), offsets };
        let capabilities = Some(Arc::new(all));
        let edit =
            FacilityEdit { telephone: None, address: None, capabilities, follow_catalogue: false };
        let edit = EditFacility { facility: FacilityId(0), edit, expected: None };
        apply(script, Operation::EditFacility(edit));
    };

    for (later, kept, listed) in [(840, 840, 0), (1_320, 1_200, 1)] {
        let mut script = check("0 o1 level 12 => ok");
        declare(&mut script, 1_200);
        let (earlier, count) = (script.ledger.clone(), script.events.len());
        declare(&mut script, later);

        let ledger = restore_with(&earlier, &script.events[count..], Some(&script.ledger), KEEP);
        let all = ledger.facility(FacilityId(0)).unwrap().profile.capabilities.clone().unwrap();
        assert_eq!((all.declared[0].hours[0].end_minute, dropped(&ledger).len()), (kept, listed));
    }
}

#[test]
fn required_order_stays() {
    let script = restored("", "1 f3 intake OCIMB000023/card ordered => ok", KEEP);
    let clinic = script.ledger.service(script.service("OCIMB000023/card")).unwrap();
    assert!(clinic.intake.requires_order());
    assert_eq!(dropped(&script.ledger), [""; 0]);
}

#[test]
fn fewer_beds_stay_and_more_are_listed() {
    let service = ServiceId(0);
    let beds =
        |it: &Script| it.ledger.service(service).unwrap().ward.as_ref().unwrap().confirmed_beds();
    let before = beds(&check(""));

    for (later, kept, listed) in [(before - 1, before - 1, 0), (before + 1, before, 1)] {
        let resize = Operation::SetBeds(SetBeds { service, beds: later, expected: None });
        let script = restored_after("", |script| apply(script, resize), KEEP);
        assert_eq!((beds(&script), dropped(&script.ledger).len()), (kept, listed));
    }
}

#[test]
fn longer_retention_stays_and_a_shorter_one_is_listed() {
    for (later, kept, listed) in [(400, 400, 0), (1, 30, 1)] {
        let script = restored(
            "0 o1 policy consent:all:all details=30 => policy 1",
            &format!("1 o1 policy consent:all:all details={later} replaces=1 => policy 2"),
            KEEP,
        );
        let days = script.ledger.policy().unwrap().1.details_days;
        assert_eq!((days, dropped(&script.ledger).len()), (Some(kept), listed));
    }
}

#[test]
fn partly_kept_policy_names_only_its_dropped_settings() {
    let script = restored(
        "0 o1 policy consent:all:all details=30 => policy 1",
        "1 o1 policy consent:all:all emergency:all:all details=400 replaces=1 => policy 2",
        KEEP,
    );
    let setting = Text::new("rules").unwrap();
    assert_eq!(edits(&script.ledger), [(DroppedEntry::SettingEntry { setting }, false)]);
}

#[test]
fn dropped_beds_retention_and_end_of_a_suspension_are_spelled_out() {
    let before = format!("0 o1 policy consent:all:all details=30 => policy 1\n{CLOSE_BUILDING}");
    let after = |script: &mut Script| {
        script.lines("3 f3 resume OCIMB000023 all => ok");
        script.lines("3 o1 policy consent:all:all details=7 replaces=1 => policy 2");
        let resize = SetBeds { service: ServiceId(0), beds: 90, expected: None };
        apply(script, Operation::SetBeds(resize));
    };
    let script = restored_after(&before, after, KEEP);

    let service = script.ledger.service(ServiceId(0)).unwrap().code.clone();
    let expected = [
        (DroppedEntry::SuspensionEntry { service: None }, true),
        (DroppedEntry::SettingEntry { setting: Text::new("details_days = 7").unwrap() }, false),
        (DroppedEntry::BedsEntry { service, beds: 90 }, false),
    ];
    assert_eq!(edits(&script.ledger), expected);
}

#[test]
fn suspension_that_only_a_wrong_clock_ended_stays() {
    let mut script = check("0 o1 level 12 => ok");
    let (mut ledger, count) = (script.ledger.clone(), script.events.len());
    script.lines(&format!("{CLOSE_BUILDING}\n900000 - tick => ok"));
    assert_eq!(suspension_ends(&script, 2), []);

    let changes = LaterChanges {
        latest: Some(&script.ledger),
        booking_events: &[],
        changes: &script.events[count..],
        unreplayed: &[],
        now: Moment::from_seconds(START_SECONDS + 100),
        undo: KEEP,
    };
    ledger.repeat_later_changes(changes, &mut |_, _| {});
    script.ledger = ledger;
    assert_eq!(suspension_ends(&script, 2), [20_002]);
}

#[test]
fn large_import_is_one_item_that_can_be_dismissed_and_reopened() {
    let lines = (0..=DROPPED_FACILITIES_MAX)
        .map(|n| format!("1 o1 facility OCIMB0001{n:02} card:slots => facility {}\n", n + 3));
    let mut script = restored("", &String::from_iter(lines), KEEP);
    assert_eq!(dropped(&script.ledger), ["Facilities operator:1 - 11"]);

    let items = script.ledger.recovery_items(None);
    let is_import = |changes: &DroppedChanges| changes.topic == ChangeTopic::Facilities;
    let subject =
        items.iter().find(|it| it.changes.as_ref().is_some_and(is_import)).unwrap().subject;
    for (action, open) in [(RecoveryAction::Dismiss, 0), (RecoveryAction::Reopen, 1)] {
        apply(&mut script, Operation::SettleRecoveryItem(SettleRecoveryItem { subject, action }));
        assert_eq!(dropped(&script.ledger).len(), open);
    }
}

#[test]
fn change_that_the_journal_cannot_replay_is_listed() {
    let mut script = check("0 o1 level 12 => ok");
    let (mut ledger, count) = (script.ledger.clone(), script.events.len());
    script.lines("1 o1 facility OCIMB000101 card:slots => facility 3");

    let unreplayed = ledger.replay(&script.events[count..], script.ledger.revision());
    let changes = LaterChanges {
        latest: None,
        booking_events: &[],
        changes: &[],
        unreplayed: &Vec::from_iter(unreplayed.into_iter().cloned()),
        now: Moment::MAX,
        undo: KEEP,
    };
    ledger.repeat_later_changes(changes, &mut |_, _| {});
    assert_eq!(dropped(&ledger), ["Facilities operator:1 - 1"]);
}
