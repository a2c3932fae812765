//! What a restore does about a clinic's later closures. Slots are given as hours since the start of
//! the test, which is a midnight in the clinic's time.

use super::bookings::restore_with;
use super::changes::{KEEP, UNDO_CLOSURES, apply, dropped, edits, restored, restored_after};
use crate::Operation;
use crate::model::{
    AbsenceImport, AbsenceImports, AgendaShape, Closure, CommitmentId, Day, DroppedEntry, Holiday,
    Holidays, Institution, InstitutionCode, Moment, PlannedSlot, Practitioners, Prehashed,
    Schedule, Text,
};
use crate::operations::{PutInstitution, PutSchedule};
use crate::tests::check;
use crate::tests::schedules::publishing::free_slots;
use crate::tests::script::{START_SECONDS, Script};
use alloc::format;
use alloc::sync::Arc;
use alloc::vec::Vec;

const CLINIC: &str = "OCIMB000023/card";
const HOURS: &str = "0 f3 withdraw 0 => ok
    1 f3 hours OCIMB000023/card 10 34 58 staff=7,8 until=72 => ok";
const ALL: [(u64, u32); 6] = [(10, 7), (34, 7), (58, 7), (10, 8), (34, 8), (58, 8)];

fn hour(number: u64) -> Moment {
    Moment::from_seconds(START_SECONDS + number * 3_600)
}

fn second_day(practitioner: Option<u32>) -> Closure {
    let day = Day::from_moment(hour(34));
    Closure { first: day, last: day, from_minute: 0, until_minute: 0, practitioner }
}

fn schedule(script: &Script) -> Schedule {
    script.ledger.state().timetable_of(script.service(CLINIC)).unwrap().schedule.clone()
}

/// Publishes a schedule without the second day's slots of the `absent` practitioners.
fn publish(script: &mut Script, schedule: Schedule, absent: &[u32]) {
    let service = script.service(CLINIC);
    let mut timetable = script.ledger.state().timetable_of(service).unwrap().clone();
    timetable.schedule = schedule;
    let slots = ALL.into_iter().filter(|(at, who)| *at != 34 || !absent.contains(who));
    let shapes = slots.clone().flat_map(|(at, _)| {
        let slot = PlannedSlot { start: hour(at), end: hour(at + 1), capacity: 1 };
        AgendaShape::from_planned_slots([slot])
    });
    let numbers = slots.map(|(_, who)| who).collect();

    let put = PutSchedule {
        service,
        timetable: Arc::new(timetable),
        shapes: shapes.collect(),
        sessions: None,
        practitioners: Some(Practitioners { numbers }),
        allow_stranding: true,
    };
    apply(script, Operation::PutSchedule(put));
}

fn holiday() -> Holiday {
    let name = Text::new("Aniversario").unwrap();
    Holiday { day: second_day(None).first, name: name.clone(), source: name }
}

/// Replaces the holidays of the clinic's institution, and returns its code.
fn put_holidays(script: &mut Script, days: Vec<Holiday>) -> InstitutionCode {
    let facility = script.ledger.service(script.service(CLINIC)).unwrap().facility;
    let code = script.ledger.facility(facility).unwrap().profile.institution;
    let holidays = Some(Arc::new(Holidays { days }));
    let institution = Institution { holidays, ..script.ledger.state().institutions[&code].clone() };
    let put = PutInstitution { code, institution, expected: None };
    apply(script, Operation::PutInstitution(put));
    code
}

fn free_hours(script: &Script) -> Vec<u64> {
    free_slots(script).into_iter().map(|(hour, _)| hour).collect()
}

#[test]
fn closures_and_absences_stay_until_staff_remove_them() {
    let closed = |who| Schedule { closures: [second_day(who)].into(), ..Schedule::default() };
    let absences = [second_day(Some(7))].into();
    let import = AbsenceImport { practitioner: 7, absences, can_undo: true, replaced: Vec::new() };
    let imports = Some(Prehashed::new(AbsenceImports { list: [import].into() }));
    let before = format!("{HOURS}\n2 d1 book 2-0 => granted 0 at 0");

    for (later, absent, free) in [
        (closed(None), &[7, 8][..], &[10, 10, 58, 58][..]),
        (closed(Some(7)), &[7], &[10, 10, 34, 58, 58]),
        (Schedule { imports, ..Schedule::default() }, &[7], &[10, 10, 34, 58, 58]),
    ] {
        let close = |script: &mut Script| publish(script, later.clone(), absent);
        let mut script = restored_after(&before, close, KEEP);
        assert_eq!((schedule(&script), &free_hours(&script)[..]), (later.clone(), free));
        assert!(script.ledger.is_stranded(CommitmentId(0)));
        assert_eq!(dropped(&script.ledger), [""; 0]);

        publish(&mut script, Schedule::default(), &[]);
        assert!(!script.ledger.is_stranded(CommitmentId(0)));
        assert_eq!(free_hours(&script), [10, 10, 34, 58, 58]);

        let undone = restored_after(&before, close, UNDO_CLOSURES);
        assert_eq!(schedule(&undone), Schedule::default());
        assert!(!undone.ledger.is_stranded(CommitmentId(0)) && !dropped(&undone.ledger).is_empty());
    }
}

#[test]
fn holiday_stays_and_closes_only_the_clinics_that_were_recomputed() {
    for (is_recomputed, free) in [(true, &[10, 10, 58, 58][..]), (false, &[10, 10, 34, 34, 58, 58])]
    {
        let add_holiday = |script: &mut Script| {
            publish(script, Schedule::default(), &[]);
            put_holidays(script, [holiday()].into());
            if is_recomputed {
                publish(script, Schedule::default(), &[7, 8]);
            }
        };

        let script = restored_after(HOURS, add_holiday, KEEP);
        assert_eq!(script.ledger.state().holidays_of(script.service(CLINIC)).len(), 1);
        assert_eq!(free_hours(&script), free);
        assert_eq!(dropped(&script.ledger), [""; 0]);
    }
}

#[test]
fn blocked_time_stays_blocked_if_the_hours_were_published_again() {
    let before = "0 f3 withdraw 0 => ok\n1 f3 hours OCIMB000023/card 10 34 until=72 => ok";
    let shorter = "2 f3 hours OCIMB000023/card 10 34 length=900 until=72 => ok";
    for after in
        [format!("2 f3 block 2 0 1 => ok\n{shorter}"), format!("{shorter}\n2 f3 block 4 0 1 => ok")]
    {
        let mut script = restored(before, &after, KEEP);
        assert_eq!(free_hours(&script), [10], "{after}");
        assert!(dropped(&script.ledger).iter().all(|it| it.starts_with("Schedules")), "{after}");

        script.lines("3 f3 unblock 2 0 1 => ok");
        assert_eq!(free_hours(&script), [10, 34]);
    }
}

#[test]
fn appointment_that_dropped_hours_stranded_returns_with_its_hours() {
    let hours = "f3 hours OCIMB000023/card 10 34 until=72 => ok";
    let before = format!("0 f3 withdraw 0 => ok\n1 {hours}\n1 d1 book 2-0 => granted 0 at 0");
    let after = "2 f3 hours OCIMB000023/card 10 until=72 strand=1 => ok";
    let mut script = restored(&before, after, KEEP);
    assert!(script.ledger.is_stranded(CommitmentId(0)));

    script.lines(&format!("3 {hours}"));
    assert!(!script.ledger.is_stranded(CommitmentId(0)));
}

#[test]
fn dropped_hours_are_listed_for_each_clinic() {
    let after = "1 f3 hours OCIMB000023/card 10 => ok
        1 f3 hours OCIMB000023/tele 11 => ok";
    let script = restored("", after, KEEP);

    let items = script.ledger.recovery_items(None);
    let listed = items.iter().filter(|it| it.changes.is_some());
    let clinics: Vec<_> = listed.map(|it| format!("{}", it.service.as_ref().unwrap())).collect();
    assert_eq!(clinics, ["card", "tele"]);
}

#[test]
fn dropped_removals_of_an_absence_and_a_holiday_name_the_day_and_the_doctor() {
    let mut script = check(&format!("0 o1 level 12 => ok\n{HOURS}"));
    let closure = second_day(Some(7));
    publish(&mut script, Schedule { closures: [closure].into(), ..Schedule::default() }, &[7]);
    let institution = put_holidays(&mut script, [holiday()].into());
    let (earlier, count) = (script.ledger.clone(), script.events.len());
    put_holidays(&mut script, Vec::new());
    publish(&mut script, Schedule::default(), &[]);

    let ledger = restore_with(&earlier, &script.events[count..], Some(&script.ledger), KEEP);
    let expected = [
        (DroppedEntry::ClosureEntry { closure }, true),
        (DroppedEntry::HolidayEntry { institution, holiday: holiday() }, true),
    ];
    assert_eq!(edits(&ledger), expected);
    assert_eq!(dropped(&ledger).last().unwrap(), "Institutions operator:1 - 1");
}
