//! A year of hours for many services on one core: from shifts to slots, and into the ledger.
//!
//! `cargo bench -p calendar` makes a fiftieth of a nation of 31,000 facilities with 10 services.

use calendar::Zone;
use calendar::schedule::lay_out;
use ledger::acts::*;
use ledger::words::*;
use ledger::{Act, Command, Ledger, Outcome};
use std::sync::Arc;
use std::time::{Duration, Instant};

const FACILITIES: u32 = 620;
const NOW: Moment = Moment::from_seconds(1_800_000_000);

/// Monday to Friday from 8:00 to 14:00, in slots of 20 minutes.
const MORNINGS: Shift = Shift {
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
    quotas: Added(None),
    practitioner: Added(None),
};

fn apply(ledger: &mut Ledger, act: Act) {
    let author = Some(Author { principal: 1, role: Role::Operator });
    let applied = ledger.apply(NOW, &[Command { author, ..Command::natural(act) }], &mut vec![]);
    assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
}

fn resident_bytes() -> f64 {
    let statm = std::fs::read_to_string("/proc/self/statm").expect("Linux says what is resident");
    statm.split(' ').nth(1).and_then(|pages| pages.parse::<f64>().ok()).expect("pages") * 4_096.0
}

fn main() {
    let mut ledger = Ledger::new(1);
    let code = InstitutionCode::parse("IMB").expect("three letters");
    let institution = Institution::named(Text::new("IMSS-Bienestar").expect("short"));
    apply(&mut ledger, Act::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }));
    apply(&mut ledger, Act::PutInstitution(PutInstitution { code, institution }));
    for number in 0..FACILITIES {
        let room = |n| PutService::new(&format!("room-{n}"), ServiceKind::Outpatient(Specialty(n)));
        let clinic =
            PutFacility::example(&format!("OCIMB{number:06}"), (1..=10).map(room).collect());
        apply(&mut ledger, Act::PutFacility(clinic));
    }
    let (mut laying, mut slots) = (Duration::ZERO, 0);
    let (before, began) = (resident_bytes(), Instant::now());
    for service in (0..FACILITIES * 10).map(ServiceId) {
        let schedule =
            Schedule { shifts: vec![MORNINGS], horizon_days: 365, ..Schedule::default() };
        let asked = Instant::now();
        let (horizon, shapes) =
            lay_out(&schedule, Zone::CAPITAL.into(), NOW, Moment::ZERO).expect("hours");
        laying += asked.elapsed();
        slots += shapes.iter().map(AgendaShape::slots).sum::<u32>();
        let timetable = Arc::new(Timetable { schedule, horizon, ..Timetable::default() });
        let put = PutSchedule { service, timetable, shapes, sessions: Added(None), strands: false };
        apply(&mut ledger, Act::PutSchedule(put));
    }
    let (all, bytes) = (began.elapsed(), (resident_bytes() - before) / f64::from(slots));
    println!(
        "{slots} slots in {all:.2?}, of which {laying:.2?} by the calendar; {bytes:.1} B each"
    );
}
