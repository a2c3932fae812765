//! Measures schedule expansion on one core, from shifts to slots in the ledger. The cases are one
//! year for 31,000 facilities with 10 services each, and 30 million open slots to which one more
//! day of slots is added daily.
//!
//! Run `cargo bench -p calendar`. Add `-- 10` for a tenth of the size.

use calendar::Zone;
use calendar::schedule::{SlotLayout, sessions};
use ledger::model::*;
use ledger::operations::*;
use ledger::{Command, Ledger, Operation, Outcome};
use std::sync::Arc;
use std::time::{Duration, Instant};

const NOW: Moment = Moment::from_seconds(1_800_000_000);

/// Monday to Friday from 8:00 to 14:00, in slots of 20 minutes.
const WEEKDAY_MORNING_SHIFT: Shift = Shift {
    weekdays: 0b1_1111,
    from_minute: 480,
    until_minute: 840,
    slot_minutes: 20,
    buffer_minutes: 0,
    capacity: 1,
    every_weeks: 1,
    month_weeks: 0,
    first: Day(0),
    last: Day::MAX,
    on_holidays: false,
    quotas: None,
    practitioner: None,
};

fn apply(ledger: &mut Ledger, now: Moment, operation: Operation) {
    let author = Some(Author { principal: 1, role: Role::Operator });
    let applied = ledger.apply(
        now,
        &[Command { author, ..Command::without_request_id(operation) }],
        &mut vec![],
    );
    assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
}

fn resident_bytes() -> f64 {
    let statm = std::fs::read_to_string("/proc/self/statm").expect("/proc/self/statm is readable");
    statm.split(' ').nth(1).and_then(|pages| pages.parse::<f64>().ok()).expect("pages") * 4_096.0
}

/// Returns a ledger with `facilities` facilities of ten services each.
fn ledger_with(facilities: u32) -> Ledger {
    let mut ledger = Ledger::new(1);
    let code = InstitutionCode::parse("IMB").expect("valid institution code");
    let institution = Institution::with_name(Text::new("IMSS-Bienestar").expect("short"));
    apply(&mut ledger, NOW, Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }));
    apply(
        &mut ledger,
        NOW,
        Operation::PutInstitution(PutInstitution { code, institution, expected: None }),
    );
    for number in 0..facilities {
        let room = |n| PutService::new(&format!("room-{n}"), ServiceKind::Outpatient(Specialty(n)));
        let clinic =
            PutFacility::example(&format!("OCIMB{number:06}"), (1..=10).map(room).collect());
        apply(&mut ledger, NOW, Operation::PutFacility(clinic));
    }
    ledger
}

/// Returns the operation that publishes a service's schedule. If the service already has a
/// schedule, returns the operation that opens its next slots for booking instead.
fn next_operation(
    ledger: &Ledger,
    service: ServiceId,
    schedule: &Schedule,
    now: Moment,
) -> Operation {
    // One service in ten is in a zone with daylight saving.
    let border =
        if service.0.is_multiple_of(10) { Zone::parse("America/Tijuana").ok() } else { None };
    let calendar = border.unwrap_or(Zone::MEXICO_CITY).into();
    let quotas = |from, until| sessions(schedule, calendar, from, until).expect("sessions");
    if let Some(current) = ledger.service(service).and_then(|record| record.timetable.as_ref()) {
        let SlotLayout { horizon, shapes, .. } =
            SlotLayout::beyond_horizon(schedule, calendar, now, &current.horizon).expect("hours");
        let version = current.version;
        let sessions = quotas(current.horizon.until, horizon.until);
        return Operation::RollSchedule(RollSchedule {
            service,
            version,
            horizon,
            shapes,
            sessions,
            practitioners: Default::default(),
        });
    }
    let SlotLayout { horizon, shapes, .. } =
        SlotLayout::new(schedule, calendar, now, Moment::ZERO).expect("hours");
    let sessions = quotas(now, horizon.until);
    let timetable = Timetable { schedule: schedule.clone(), horizon, ..Timetable::default() };
    let timetable = Arc::new(timetable);
    Operation::PutSchedule(PutSchedule {
        service,
        timetable,
        shapes,
        sessions,
        practitioners: Default::default(),
        allow_stranding: false,
    })
}

/// Publishes the schedules, then opens new slots daily for `days` days. Returns the ledger so that
/// the caller keeps it allocated; otherwise the next measurement would reuse its memory.
fn measure(label: &str, facilities: u32, schedule: &Schedule, days: u64) -> Ledger {
    let mut ledger = ledger_with(facilities);
    let mut times = Vec::new();
    let before = resident_bytes();
    let mut now = NOW;
    for day in 0..=days {
        now = NOW.plus_seconds(day * 86_400);
        let started = Instant::now();
        for service in (0..facilities * 10).map(ServiceId) {
            let operation = next_operation(&ledger, service, schedule, now);
            apply(&mut ledger, now, operation);
        }
        times.push(started.elapsed());
    }
    let agendas = ledger.agendas_from(AgendaId(0));
    let open: u32 =
        agendas.map(|(_, agenda)| agenda.shape.slot_count_between(now, Moment::MAX)).sum();
    let bytes = (resident_bytes() - before) / f64::from(open);
    println!("{label}: {open} open slots at {bytes:.2} B each, published in {:.2?}", times[0]);
    if let Some(rolled) = times[1..].iter().sum::<Duration>().checked_div(days as u32) {
        println!("  each of {days} more days was released in {rolled:.2?}");
    }
    ledger
}

fn main() {
    let divisor: u32 = std::env::args().find_map(|argument| argument.parse().ok()).unwrap_or(1);
    let schedule_of =
        |shift, horizon_days| Schedule { shifts: vec![shift], horizon_days, ..Schedule::default() };
    let quotas = Some(Quotas { walk_in: 3, app: 6, ..Quotas::default() });
    let _ledgers = [
        measure("a year", 31_000 / divisor, &schedule_of(WEEKDAY_MORNING_SHIFT, 365), 0),
        measure("90 days", 2_700 / divisor, &schedule_of(WEEKDAY_MORNING_SHIFT, 90), 120),
        measure(
            "90 days with quotas",
            2_700 / divisor,
            &schedule_of(Shift { quotas, ..WEEKDAY_MORNING_SHIFT }, 90),
            120,
        ),
    ];
}
