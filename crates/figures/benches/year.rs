//! Records a year of appointments of a large state, and times its report.

use figures::{Catalogue, Recorder, Scope, Site, Wait};
use ledger::model::*;
use ledger::{Event, EventKind};
use std::time::Instant;

const FACILITIES: u32 = 2_500;
const SPECIALTIES: u32 = 40;
const BOOKINGS_PER_DAY: u64 = 150_000;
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
        caller_facility: AddedField(None),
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
            sender: AddedField(None),
            agreed: AddedField(None),
            visit: AddedField(None),
            length_seconds: AddedField(None),
        },
    }
}

fn main() -> std::io::Result<()> {
    // `cargo test --all-targets` also runs this program, but without the flag.
    let is_measured = std::env::args().any(|argument| argument == "--bench");
    let daily = if is_measured { BOOKINGS_PER_DAY } else { 10 };
    let directory = tempfile::tempdir()?;
    let mut recorder = Recorder::open(Some(directory.path().into()))?;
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
    let totals = recorder.totals(&LargeState, &scope, FIRST..=LAST, LAST.start())?;
    assert_eq!(totals.wait(Wait::Appointment, None).count, bookings);
    println!("a year of {bookings} bookings: {:?}", started.elapsed());
    Ok(())
}
