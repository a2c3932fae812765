//! Benchmarks `ledger.apply` at national scale (30,000 facilities, 10 million open slots, a million
//! live bookings), and measures the memory per open slot and live booking.
//!
//! Run `cargo bench -p ledger`. It uses one core and no I/O. `CUPO_BENCH_SCALE=0.1` runs at a tenth
//! of the size, to show how the cost grows.

use criterion::{Criterion, Throughput};
use ledger::model::*;
use ledger::operations::*;
use ledger::{Command, Ledger, Operation, Outcome};
use std::num::NonZeroU128;
use std::time::{Duration, Instant};

const FACILITY_COUNT: u32 = 30_000;
const OPEN_SLOT_COUNT: u64 = 10_000_000;
const LIVE_BOOKING_COUNT: u64 = 1_000_000;
const COMMANDS_PER_BATCH: usize = 512;

/// A synthetic country of clinics with agendas. Every eighth also has a ward.
struct SyntheticCountry {
    ledger: Ledger,
    agendas: u32,
    slots_per_agenda: u64,
    random: u64,
    millis: u64,
    request: u128,
}

impl SyntheticCountry {
    fn new(scale: f64) -> Self {
        let facilities = (f64::from(FACILITY_COUNT) * scale) as u32;
        let slots_per_agenda = OPEN_SLOT_COUNT / u64::from(FACILITY_COUNT);
        let mut country = Self {
            ledger: Ledger::new(1),
            agendas: facilities,
            slots_per_agenda,
            random: 0x9e37_79b9_7f4a_7c15,
            millis: 1_800_000_000_000,
            request: 0,
        };
        let code = InstitutionCode::parse("IMB").expect("the institution code is valid");
        let institution = Institution::with_name(Text::new("IMSS-Bienestar").expect("short"));
        country.apply(vec![Operation::PutInstitution(PutInstitution {
            code,
            institution,
            expected: None,
        })]);
        country.apply((0..facilities).map(facility).collect());
        let before = resident_bytes();
        let shape = AgendaShape {
            start: country.moment().plus_seconds(86_400),
            step_seconds: 1_200,
            length_seconds: 1_200,
            columns: 18,
            row_seconds: 86_400,
            rows: (slots_per_agenda / 18) as u16,
            capacity: 1,
        };
        country.slots_per_agenda = u64::from(shape.slot_count());
        let publish = |n| {
            Operation::PublishAgenda(PublishAgenda { service: ServiceId(service_of(n)), shape })
        };
        country.apply((0..facilities).map(publish).collect());
        let slots = country.slots_per_agenda * u64::from(facilities);
        report("open slot", resident_bytes() - before, slots);
        country
    }

    fn fill(&mut self, bookings: u64) {
        let before = resident_bytes();
        while self.ledger.live_commitment_count() < bookings {
            self.millis += 1;
            let commands: Vec<_> = (0..COMMANDS_PER_BATCH)
                .map(|_| Command::without_request_id(self.booking()))
                .collect();
            self.ledger.apply(self.moment(), &commands, &mut Vec::new());
        }
        report("live booking", resident_bytes() - before, self.ledger.live_commitment_count());
    }

    /// Applies operations without request IDs, so that the cache of request outcomes does not
    /// distort the memory measurements. That cache is bounded and reported separately.
    fn apply(&mut self, operations: Vec<Operation>) -> Vec<Outcome> {
        let mut outcomes = Vec::new();
        for group in operations.chunks(COMMANDS_PER_BATCH) {
            let author = Some(Author { principal: 1, role: Role::Operator });
            let command = |act| Command { author, ..Command::without_request_id(act) };
            let commands: Vec<_> = group.iter().cloned().map(command).collect();
            let applied = self.ledger.apply(self.moment(), &commands, &mut Vec::new());
            assert!(!matches!(applied[0].outcome, Outcome::Rejected(_)), "{:?}", applied[0]);
            outcomes.extend(applied.into_iter().map(|applied| applied.outcome));
        }
        outcomes
    }

    const fn moment(&self) -> Moment {
        Moment::from_micros(self.millis * 1_000)
    }

    /// Returns a pseudo-random number less than `below`, using xorshift64*. Any generator would do,
    /// as long as it is deterministic.
    const fn random(&mut self, below: u64) -> u64 {
        self.random ^= self.random >> 12;
        self.random ^= self.random << 25;
        self.random ^= self.random >> 27;
        self.random.wrapping_mul(0x2545_f491_4f6c_dd1d) % below
    }

    fn booking(&mut self) -> Operation {
        let agenda = AgendaId(self.random(u64::from(self.agendas)) as u32);
        let index = self.random(self.slots_per_agenda) as u16;
        let place = Place::Slot(SlotId { agenda, index });
        Operation::Hold(Hold {
            items: [HoldItem::new([place])].into(),
            terms: HoldOrBook::Book,
            arrival_seconds: 0,
            person: NonZeroU128::new(u128::from(self.random(u64::MAX)) << 64 | 1).map(PersonId),
            triage: None,
            request_consent: false,
            allow_conflict: None,
            overcapacity: None,
            agreed: None,
            visit: None,
            summary: None,
        })
    }

    /// Returns a batch of bookings with request IDs, as the gateway sends them.
    fn bookings(&mut self) -> Vec<Command> {
        self.millis += 1;
        (0..COMMANDS_PER_BATCH)
            .map(|_| {
                self.request += 1;
                let uuid = u128::from(self.millis) << 80 | 0x7 << 76 | 0b10 << 62 | self.request;
                let author = Some(Author { principal: 17, role: Role::Desk });
                let request = RequestId::Unique(uuid);
                Command { request, author, ..Command::without_request_id(self.booking()) }
            })
            .collect()
    }
}

const fn service_of(facility: u32) -> u32 {
    // Each facility has one appointment service, and every eighth also has a ward.
    facility + facility.div_ceil(8)
}

fn facility(number: u32) -> Operation {
    let mut services =
        vec![PutService::new("family-medicine", ServiceKind::Outpatient(Specialty(1)))];
    if number.is_multiple_of(8) {
        let beds = ServiceKind::Bed(BedType::standard(BedArea::General));
        services.push(PutService::new("general", beds).with_beds(100));
    }
    Operation::PutFacility(PutFacility::example(&format!("OCIMB{number:05}0"), services))
}

fn report(unit: &str, bytes: usize, count: u64) {
    println!("memory per {unit}: {:.1} B (n = {count})", bytes as f64 / count as f64);
}

/// Returns the process's resident memory, including allocator overhead.
fn resident_bytes() -> usize {
    let statm =
        std::fs::read_to_string("/proc/self/statm").expect("failed to read /proc/self/statm");
    let pages = statm.split(' ').nth(1).and_then(|n| n.parse::<usize>().ok());
    pages.expect("the second field of statm is the resident set size") * 4_096
}

/// Times one batch of bookings, then cancels them to keep the occupancy constant.
fn book_batch(country: &mut SyntheticCountry, views: bool) -> Duration {
    let commands = country.bookings();
    let moment = country.moment();
    let mut events = Vec::new();
    let view = views.then(|| country.ledger.clone());
    let started = Instant::now();
    let applied = country.ledger.apply(moment, &commands, &mut events);
    let elapsed = started.elapsed();
    drop(view);
    let granted: Vec<_> = applied.iter().filter_map(|applied| applied.outcome.granted()).collect();
    // One slot in ten is taken, so about one booking in ten is rejected.
    assert!(
        granted.len() > COMMANDS_PER_BATCH * 3 / 4,
        "most bookings should succeed: {:?}",
        applied[0]
    );
    let cancel = |commitment| Operation::Cancel(Cancel { commitment });
    country.apply(granted.into_iter().map(|granted| cancel(granted.first)).collect());
    elapsed
}

fn main() {
    let scale = std::env::var("CUPO_BENCH_SCALE").ok().and_then(|s| s.parse().ok()).unwrap_or(1.0);
    let mut criterion = Criterion::default().configure_from_args().sample_size(20);
    let mut country = SyntheticCountry::new(scale);
    country.fill((LIVE_BOOKING_COUNT as f64 * scale) as u64);
    let mut group = criterion.benchmark_group("apply");
    group.throughput(Throughput::Elements(COMMANDS_PER_BATCH as u64));
    for (name, views) in [("bookings", false), ("bookings, holding a view per batch", true)] {
        group.bench_function(name, |bencher| {
            bencher.iter_custom(|times| {
                (0..times).map(|_| book_batch(&mut country, views)).sum::<Duration>()
            });
        });
    }
    group.finish();
    let digest = Instant::now();
    assert_eq!(country.ledger.digest(), country.ledger.recomputed_digest());
    println!("recomputed the digest of all records in {:?}", digest.elapsed());
    criterion.final_summary();
}
