//! Records a year of appointments of a large state, and times its report and its comparison of
//! hospitals. Then does the same for the country's statements of a month.

use figures::{Catalogue, Comparison, Line, Recorder, Scope, Site, Wait};
use ledger::model::*;
use ledger::{Event, EventKind, ProvidedCare};
use std::time::Instant;

const FACILITIES: u32 = 2_500;
const SPECIALTIES: u32 = 40;
const BOOKINGS_PER_DAY: u64 = 150_000;
/// As if all of the country's visits were for another institution.
const PROVIDED_PER_DAY: u64 = 1_200_000;
const FIRST: Day = Day(9_000);
const LAST: Day = Day(9_364);

struct LargeState;

impl Catalogue for LargeState {
    fn site(&self, facility: FacilityId) -> Option<Site> {
        let code = ["IMS", "IMB", "IST", "SSA", "PMX"][facility.0 as usize % 5];
        Some(Site { state: Some(0), institution: InstitutionCode::parse(code)? })
    }

    fn locate(&self, service: ServiceId) -> Option<(FacilityId, Option<Specialty>)> {
        let specialty = Specialty((1 + service.0 % SPECIALTIES) as u16);
        Some((FacilityId(service.0 / SPECIALTIES), Some(specialty)))
    }

    fn services_of(&self, facility: FacilityId) -> Vec<ServiceId> {
        (0..SPECIALTIES).map(|index| ServiceId(facility.0 * SPECIALTIES + index)).collect()
    }

    fn is_remote(&self, _: ServiceId) -> bool {
        false
    }

    fn pathway_limit(&self, _: &Need) -> Option<u32> {
        None
    }

    fn is_emergency(&self, triage: Triage) -> bool {
        triage <= Triage::Orange
    }

    fn is_undone(&self, _: Revision) -> bool {
        false
    }
}

/// Spreads bookings evenly over services and waits, which is the worst case for the files' size.
fn booking(day: Day, number: u64) -> Event {
    let random = number.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    Event {
        revision: Revision(number),
        moment: day.start(),
        facility: None,
        author: None,
        caller_facility: None,
        policy: None,
        kind: EventKind::Granted {
            commitment: CommitmentId(number),
            place: Place::Slot(SlotId { agenda: AgendaId(0), index: 0 }),
            service: ServiceId((random >> 32) as u32 % (FACILITIES * SPECIALTIES)),
            number: 0,
            start: Day(day.0 + (random % 89) as u16).start(),
            group: GroupPosition { index: 0, count: 1 },
            booked: true,
            deadline: Moment::MAX,
            person: None,
            basis: None,
            transferred_from: None,
            overcapacity: false,
            reason: None,
            sender: None,
            agreed: None,
            visit: None,
            length_seconds: None,
        },
    }
}

fn main() -> std::io::Result<()> {
    // `cargo test --all-targets` also runs this program, but without the flag.
    let is_measured = std::env::args().any(|argument| argument == "--bench");
    let daily = if is_measured { BOOKINGS_PER_DAY } else { 10 };
    let directory = tempfile::tempdir()?;
    let mut recorder = Recorder::open(Some(directory.path().into()), |_, _| None)?;
    let mut bookings = 0;
    let started = Instant::now();
    for day in (FIRST.0..=LAST.0).map(Day) {
        for _ in 0..daily {
            bookings += 1;
            recorder.record(&LargeState, Revision(bookings), &[], &[booking(day, bookings)])?;
        }
    }
    println!("recording: {:?} per booking", started.elapsed() / bookings as u32);
    let mut bytes = 0;
    for entry in directory.path().read_dir()? {
        bytes += entry?.metadata()?.len();
    }
    println!("disk: {} bytes per booking", bytes / bookings);

    let started = Instant::now();
    let scope = Scope::Region { state: Some(0), institution: None };
    let totals = recorder.read(&LargeState, &scope, FIRST..=LAST, LAST.start()).totals()?;
    assert_eq!(totals.wait(Wait::Appointment, None).count, bookings);
    println!("a year of {bookings} bookings: {:?}", started.elapsed());

    for turn in ["first", "second"] {
        let started = Instant::now();
        let members = (0..FACILITIES).map(|id| (FacilityId(id), FacilityId(id)));
        let empty = Comparison::new(members.collect(), None);
        let days = Day(LAST.0 - 27)..=LAST;
        let reading = recorder.read(&LargeState, &empty.scope(), days, LAST.start());
        let hospitals = reading.compare(empty)?.hospitals.len();
        println!("four weeks of {hospitals} hospitals, {turn} time: {:?}", started.elapsed());
    }

    time_statements(if is_measured { PROVIDED_PER_DAY } else { 1 })
}

fn provided_visit(moment: Moment, number: u64) -> Event {
    let code = |index: u64| InstitutionCode::parse(["IMS", "IMB", "IST"][index as usize % 3]);
    let provider = code(number).expect("a code");
    let care = ProvidedCare {
        facility: FacilityId(0),
        provider,
        insurer: code(number + 1),
        start: moment,
        zone: None,
    };
    let kind = EventKind::Ended {
        commitment: CommitmentId(number),
        place: Place::Slot(SlotId { agenda: AgendaId(0), index: 0 }),
        number: 0,
        ending: Ending::Fulfilled,
        person: None,
        start: moment,
        provided: Some(care),
        time: None,
    };
    Event { moment, kind, ..booking(FIRST, number) }
}

fn time_statements(daily: u64) -> std::io::Result<()> {
    let directory = tempfile::tempdir()?;
    let mut recorder = Recorder::open(Some(directory.path().into()), |_, _| None)?;
    let month = FIRST..=Day(FIRST.0 + 29);
    let visits = 30 * daily;
    for number in 0..visits {
        let event = provided_visit(FIRST.start().plus_seconds(number * 86_400 / daily), number + 1);
        recorder.record(&LargeState, event.revision, &[], &[event])?;
    }

    let started = Instant::now();
    assert_eq!(recorder.care_totals(&month)?.values().map(|it| it.visits).sum::<u64>(), visits);
    println!("the totals of {visits} visits: {:?}", started.elapsed());

    let started = Instant::now();
    let mut next = Some([0; 4]);
    while let Some(from) = next {
        next = recorder.care_lines(&month, |_| true, from, 10_001)?.get(10_000).map(Line::key);
    }
    println!("all their pages: {:?}", started.elapsed());
    Ok(())
}
