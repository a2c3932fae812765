//! Measures the thread CPU time of a nationwide search, with and without concurrent bookings and
//! reports. The cases are a common bed, a rare bed, and an appointment among 30 million open slots
//! with the next ten working days full. It also times the placement of an incident.
//!
//! Run `cargo bench -p router --bench rank`. `FACILITIES`, `SEARCHES_PER_BOOKING` and
//! `COMMANDS_PER_SECOND` set the size. The default rate is half of what a cluster commits per
//! second (`cargo bench -p replica --bench permission`).

mod incident;

use ledger::model::{
    AgeGroup, AgendaId, AgendaShape, Author, BedArea, BedCount, BedType, FeatureLevel, Horizon,
    Institution, InstitutionCode, Level, Moment, Need, NeedKind, Place, Position, Role, ServiceId,
    ServiceKind, Sex, SlotId, Specialty, Text, Timetable,
};
use ledger::operations::{
    Cancel, Hold, HoldItem, HoldOrBook, PutFacility, PutInstitution, PutSchedule, PutService,
    RaiseLevel, Report,
};
use ledger::{Command, Ledger, Operation};
use router::{Query, ServiceIndex, rank};
use rustix::time::{ClockId, clock_gettime};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

const SERVICES_PER_FACILITY: u32 = 8;
const OPERATIONS_PER_BATCH: usize = 64;
const CANDIDATES_PER_SEARCH: usize = 8;
/// The number of slots that each clinic has per day.
const SLOTS_PER_DAY: u16 = 15;
/// The number of five-day weeks for which each clinic publishes slots.
const PUBLISHED_WEEKS: u16 = 15;
/// How many of the first published weeks are fully booked.
const FULLY_BOOKED_WEEKS: u16 = 2;

fn main() {
    let facilities = env_number("FACILITIES", 31_000) as u32;
    let searches = env_number("SEARCHES", 20_000);
    let rate = env_number("COMMANDS_PER_SECOND", 25_000);
    let mut country = SyntheticCountry::new(facilities);
    let atlas = ServiceIndex::build(&country.ledger);
    let view = Mutex::new(Arc::new(country.ledger.clone()));
    println!(
        "{facilities} facilities of {SERVICES_PER_FACILITY} services; {searches} searches each"
    );
    print_timings("no concurrent writes", &atlas, &view, searches);
    incident::print_timings(&atlas, &country.ledger);
    let done = AtomicBool::new(false);
    let applied = AtomicU64::new(0);
    let started = Instant::now();
    std::thread::scope(|scope| {
        let worker = scope.spawn(|| country.run_writes(rate, &view, &done, &applied));
        print_timings("with concurrent bookings and reports", &atlas, &view, searches);
        done.store(true, Ordering::Relaxed);
        worker.join().expect("the worker does not panic");
    });
    let seconds = started.elapsed().as_secs_f64();
    println!("{:.0} commands/s were applied", applied.load(Ordering::Relaxed) as f64 / seconds);
    compare_with_widest_search(&atlas, &view);
}

fn env_number(name: &str, default: u64) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(default)
}

fn print_timings(load_label: &str, atlas: &ServiceIndex, view: &Mutex<Arc<Ledger>>, searches: u64) {
    let appointment = NeedKind::Slot {
        specialty: Specialty(1),
        remote: false,
        earliest: Moment::ZERO,
        latest: Moment::MAX,
    };
    let needs = [
        ("common", bed(BedArea::General)),
        ("rare", bed(BedArea::NeonatalIntensive)),
        ("appointment", appointment),
    ];
    for (need_label, need) in needs {
        println!("{load_label}, {need_label}: {}", search(atlas, view, need, searches));
    }
}

/// Times `searches` searches from random positions, each on the newest view.
fn search(
    atlas: &ServiceIndex,
    view: &Mutex<Arc<Ledger>>,
    need: NeedKind,
    searches: u64,
) -> String {
    let mut random = Random(7);
    // Reading the clock has a cost of its own. Subtract its minimum from each sample.
    let clock = (0..1_000)
        .map(|_| {
            let before = thread_time();
            thread_time() - before
        })
        .min()
        .unwrap_or_default();
    let mut nanos = Vec::with_capacity(searches as usize);
    let mut found = 0;
    for _ in 0..searches {
        let newest = Arc::clone(&view.lock().expect("the lock is not poisoned"));
        let query = query(need, random.position());
        let before = thread_time();
        let ranking = rank(atlas, &newest, &query, newest.moment());
        nanos.push((thread_time() - before).saturating_sub(clock).as_nanos());
        found += ranking.candidates.len();
    }
    nanos.sort_unstable();
    let at = |permille: usize| nanos[(nanos.len() - 1) * permille / 1_000] as f64 / 1_000.0;
    let mean = found as f64 / searches as f64;
    let clock = clock.as_nanos();
    format!(
        "p50 {:.1} us, p99 {:.1} us, {mean:.1} candidates on average ({clock} ns overhead \
         removed)",
        at(500),
        at(990)
    )
}

/// Prints how often a normal search picks the same best place as an exhaustive one, which asks for
/// the maximum number of candidates.
fn compare_with_widest_search(atlas: &ServiceIndex, view: &Mutex<Arc<Ledger>>) {
    let view = Arc::clone(&view.lock().expect("the lock is not poisoned"));
    let mut random = Random(11);
    let mut same = 0;
    let needs = 200;
    for number in 0..needs {
        let area = if number % 2 == 0 { BedArea::General } else { BedArea::NeonatalIntensive };
        let query = query(bed(area), random.position());
        let first = rank(atlas, &view, &query, view.moment()).candidates.first().copied();
        // Asking for the maximum number of candidates makes the search go as far as possible before
        // it stops early.
        let all = Query { limit: router::limits::CANDIDATES_MAX, ..query.clone() };
        let best = rank(atlas, &view, &all, view.moment()).candidates.first().copied();
        same += u32::from(first.map(|found| found.service) == best.map(|found| found.service));
    }
    println!(
        "same first choice as with {} candidates: {same} of {needs}",
        router::limits::CANDIDATES_MAX
    );
}

const fn bed(area: BedArea) -> NeedKind {
    NeedKind::Bed { area, age: AgeGroup::Any, isolation: false, ventilator: false }
}

fn query(kind: NeedKind, near: Position) -> Query {
    let need = Need {
        kind,
        near: Some(near),
        level: Level::Second,
        sex: Sex::Any,
        capabilities: None,
        pathway: None,
        onset: None,
        traits: None,
    };
    Query { count_exclusions: false, ..Query::new(need, CANDIDATES_PER_SEARCH) }
}

fn thread_time() -> Duration {
    let now = clock_gettime(ClockId::ThreadCPUTime);
    Duration::new(now.tv_sec as u64, now.tv_nsec as u32)
}

struct SyntheticCountry {
    ledger: Ledger,
    facilities: u32,
    micros: u64,
    random: Random,
    granted: Vec<ledger::model::CommitmentId>,
}

impl SyntheticCountry {
    fn new(facilities: u32) -> Self {
        let mut country = Self {
            ledger: Ledger::new(1),
            facilities,
            micros: 1_800_000_000_000_000,
            random: Random(3),
            granted: Vec::new(),
        };
        country.apply(vec![Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST })]);
        for code in ["IMS", "IST", "IMB"] {
            let code = InstitutionCode::parse(code).expect("valid institution code");
            let institution = Institution::with_name(Text::new(code.as_str()).expect("short"));
            country.apply(vec![Operation::PutInstitution(PutInstitution {
                code,
                institution,
                expected: None,
            })]);
        }
        for number in 0..facilities {
            let facility = country.facility(number);
            country.apply(vec![Operation::PutFacility(facility)]);
        }
        for service in 0..facilities * SERVICES_PER_FACILITY {
            let report = country.report(ServiceId(service));
            country.apply(vec![report]);
        }
        for clinic in 0..facilities {
            country.clinic(clinic);
        }
        country
    }

    /// Registers a clinic with a schedule. Clinics are numbered after all hospitals.
    fn clinic(&mut self, number: u32) {
        let kind = ServiceKind::Outpatient(Specialty(1));
        let mut put =
            PutFacility::example(&format!("MCIMS{number:05}0"), vec![PutService::new("gp", kind)]);
        put.profile.position = self.random.position();
        let row = |day: u16| AgendaShape {
            start: Moment::from_micros(self.micros).plus_seconds(u64::from(day + 1) * 86_400),
            step_seconds: 1_200,
            length_seconds: 1_200,
            columns: SLOTS_PER_DAY,
            row_seconds: 0,
            rows: 1,
            capacity: 1,
        };
        let shapes = (0..PUBLISHED_WEEKS * 7).filter(|day| day % 7 < 5).map(row).collect();
        let horizon = Horizon { until: Moment::MAX, ..Horizon::default() };
        let timetable = Arc::new(Timetable { horizon, ..Timetable::default() });
        let service = ServiceId(self.facilities * SERVICES_PER_FACILITY + number);
        let schedule = PutSchedule {
            practitioners: Default::default(),
            service,
            timetable,
            shapes,
            sessions: None,
            allow_stranding: false,
        };
        self.apply(vec![Operation::PutFacility(put), Operation::PutSchedule(schedule)]);
        for agenda in (5 * number..5 * number + 5).map(AgendaId) {
            let slot = |index| Place::Slot(SlotId { agenda, index });
            self.apply(
                (0..SLOTS_PER_DAY * FULLY_BOOKED_WEEKS)
                    .map(|index| Operation::Hold(book(slot(index))))
                    .collect(),
            );
        }
        assert_eq!(self.granted.len(), usize::from(5 * SLOTS_PER_DAY * FULLY_BOOKED_WEEKS));
        self.granted.clear();
    }

    fn facility(&mut self, number: u32) -> PutFacility {
        let institution = ["IMS", "IST", "IMB"][self.random.below(3) as usize];
        let areas = BedArea::ALL.into_iter().take(SERVICES_PER_FACILITY as usize).enumerate();
        let services = areas.map(|(at, area)| {
            let bed = BedType { censable: false, ..BedType::standard(area) };
            PutService::new(&format!("bed-{at}"), ServiceKind::Bed(bed)).with_beds(30)
        });
        let code = format!("DF{institution}{number:05}0");
        let mut put = PutFacility::example(&code, services.collect());
        put.profile.level = Level::from_number(1 + self.random.below(3) as u8).expect("1 to 3");
        put.profile.position = self.random.position();
        put.profile.municipality = 9_001;
        put
    }

    /// Returns a ward report with a random number of available beds. About a quarter of the wards
    /// get free beds, but only one in 2,000 wards of the last (rare) bed type. These shares match
    /// the PostGIS query that this benchmark is compared with.
    fn report(&mut self, service: ServiceId) -> Operation {
        let rare = service.0 % SERVICES_PER_FACILITY == SERVICES_PER_FACILITY - 1;
        let available = if rare {
            u32::from(self.random.below(2_000) == 0)
        } else {
            (self.random.below(31) as u32).saturating_sub(22)
        };
        self.micros += 1;
        Operation::Report(Report {
            service,
            sequence: self.micros,
            incarnation: 1,
            beds: BedCount { free: 30, open: 30, ..BedCount::default() },
            available,
            accounted_through: 0,
            exceptions: Vec::new(),
            counted: None,
            board: None,
        })
    }

    fn apply(&mut self, operations: Vec<Operation>) {
        self.micros += 1;
        let author = Some(Author { principal: 1, role: Role::Operator });
        let commands: Vec<_> = operations
            .into_iter()
            .map(|operation| Command { author, ..Command::without_request_id(operation) })
            .collect();
        let moment = Moment::from_micros(self.micros);
        let applied = self.ledger.apply(moment, &commands, &mut Vec::new());
        let granted = applied.iter().filter_map(|applied| applied.outcome.granted());
        self.granted.extend(granted.map(|granted| granted.first));
    }

    /// Applies bookings and reports in equal shares at a steady rate, and publishes the view after
    /// each batch.
    fn run_writes(
        &mut self,
        rate: u64,
        view: &Mutex<Arc<Ledger>>,
        done: &AtomicBool,
        applied: &AtomicU64,
    ) {
        let pause = Duration::from_secs_f64(OPERATIONS_PER_BATCH as f64 / rate as f64);
        let mut due = Instant::now();
        while !done.load(Ordering::Relaxed) {
            let mut operations = Vec::with_capacity(OPERATIONS_PER_BATCH);
            for commitment in self.granted.drain(..) {
                operations.push(Operation::Cancel(Cancel { commitment }));
            }
            while operations.len() < OPERATIONS_PER_BATCH {
                let all = u64::from(self.facilities * SERVICES_PER_FACILITY);
                let service = ServiceId(self.random.below(all) as u32);
                if operations.len() % 2 == 0 {
                    operations.push(self.report(service));
                } else {
                    operations.push(Operation::Hold(book(Place::Bed(service))));
                }
            }
            self.apply(operations);
            *view.lock().expect("the lock is not poisoned") = Arc::new(self.ledger.clone());
            applied.fetch_add(OPERATIONS_PER_BATCH as u64, Ordering::Relaxed);
            due += pause;
            std::thread::sleep(due.saturating_duration_since(Instant::now()));
        }
    }
}

fn book(place: Place) -> Hold {
    Hold {
        items: [HoldItem::new([place])].into(),
        terms: HoldOrBook::Book,
        arrival_seconds: 0,
        person: None,
        triage: None,
        request_consent: false,
        allow_conflict: None,
        overcapacity: None,
        agreed: None,
        visit: None,
        summary: None,
    }
}

/// A pseudo-random generator (Marsaglia's xorshift64*). It is deterministic, so every run uses the
/// same data.
struct Random(u64);

impl Random {
    const fn below(&mut self, bound: u64) -> u64 {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        self.0.wrapping_mul(0x2545_f491_4f6c_dd1d) % bound
    }

    /// Returns a random position in Mexico's bounding box.
    fn position(&mut self) -> Position {
        Position {
            latitude_e6: 15_000_000 + self.below(17_000_000) as i32,
            longitude_e6: -117_000_000 + self.below(30_000_000) as i32,
        }
    }
}
