//! Measures memory, searches, stock reports and bookings with the country's unfilled prescriptions:
//! 2.3 million live lines, and 10,000 pharmacies with 1,000 medicines each.
//!
//! Run `cargo bench -p router --bench pharmacies`. `LINE_COUNT` sets another number of lines. It
//! uses one core and no I/O.

use ledger::model::*;
use ledger::operations::*;
use ledger::{Command, Ledger, Operation, Outcome};
use router::{PharmacyQuery, ServiceIndex, find_pharmacies};
use std::num::{NonZeroU8, NonZeroU128};
use std::time::{Duration, Instant};
use synthetic::SeededRng;

const PHARMACIES: u32 = 10_000;
const STOCKED_PER_PHARMACY: u32 = 1_000;
/// The medicines that some pharmacies have.
const STOCKED: u32 = 2_500;
/// The medicines that no pharmacy has, which follow the others. Half of all lines wait for them.
const SHORT: u32 = 200;
const SLOTS: u16 = 360;
const BATCH: usize = 256;
const NOW: Moment = Moment::from_micros(1_800_000_000_000_000);

/// Applies operations, all of which must succeed.
fn apply(ledger: &mut Ledger, operations: impl IntoIterator<Item = Operation>) -> Vec<Outcome> {
    let author = Some(Author { principal: 1, role: Role::Operator });
    let command = |operation| Command { author, ..Command::without_request_id(operation) };
    let commands: Vec<Command> = operations.into_iter().map(command).collect();
    let applied = ledger.apply(NOW, &commands, &mut Vec::new());
    let outcomes: Vec<_> = applied.into_iter().map(|applied| applied.outcome).collect();
    assert_eq!(outcomes.iter().find(|it| matches!(it, Outcome::Rejected(_))), None);
    outcomes
}

fn institution(pharmacy: u32) -> InstitutionCode {
    InstitutionCode::parse(["IMS", "IMB"][pharmacy as usize % 2]).expect("a valid code")
}

/// A fifth of the pharmacies are in one city, 60 km across. The others are spread over the country.
fn position(pharmacy: u32) -> Position {
    let mut rng = SeededRng::new(pharmacy.into(), 1);
    let span = if pharmacy.is_multiple_of(5) { 550_000 } else { 12_000_000 };
    let mut offset = || rng.below(span) as i32 - span as i32 / 2;
    Position { latitude_e6: 21_000_000 + offset(), longitude_e6: -100_000_000 + offset() }
}

/// Returns a person of the institution of the pharmacy with this number, modulo their count.
fn person(number: u32) -> PersonId {
    let id = u128::from(number + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    PersonId(NonZeroU128::new(id).expect("the factor is odd"))
}

fn stocked(pharmacy: u32, nth: u32) -> MedicineId {
    MedicineId(((pharmacy * 7 + nth) % STOCKED) as u16)
}

/// Returns a ledger with the facilities, their slots and the people.
fn country(people: u32) -> Ledger {
    let mut ledger = Ledger::new(1);
    apply(&mut ledger, [Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST })]);
    for code in [institution(0), institution(1)] {
        let institution = Institution::with_name(Text::new("Sample").expect("short"));
        apply(
            &mut ledger,
            [Operation::PutInstitution(PutInstitution { code, institution, expected: None })],
        );
    }
    let shape = AgendaShape {
        start: NOW.plus_seconds(86_400),
        step_seconds: 1_200,
        length_seconds: 1_200,
        columns: 18,
        row_seconds: 86_400,
        rows: SLOTS / 18,
        capacity: 8,
    };
    for number in 0..PHARMACIES {
        let visits = PutService::new("visits", ServiceKind::Outpatient(Specialty(1)));
        let clues = format!("OC{}{number:05}0", institution(number));
        let mut facility = PutFacility::example(&clues, vec![visits]);
        facility.profile.position = position(number);
        let agenda = PublishAgenda { service: ServiceId(number), shape };
        apply(&mut ledger, [Operation::PutFacility(facility), Operation::PublishAgenda(agenda)]);
    }
    for (first, sequence) in (0..people).step_by(2 * BATCH).zip(1..) {
        let line = |number| AffiliationLine {
            person: person(number),
            link: Some(Link {
                version: NonZeroU8::MIN,
                token: person(number).0.get().to_be_bytes(),
            }),
            coverage: Coverage::Active,
            from: Day(7_000),
            until: Day::MAX,
        };
        for first in [first, first + 1] {
            let lines = (first..).step_by(2).take(BATCH).map(line).collect();
            let feed = FeedAffiliations { institution: institution(first), sequence, lines };
            apply(&mut ledger, [Operation::FeedAffiliations(feed)]);
        }
    }
    ledger
}

fn report(pharmacy: u32, extra: Option<MedicineId>) -> Operation {
    let medicines = (0..STOCKED_PER_PHARMACY).map(|nth| stocked(pharmacy, nth)).chain(extra);
    Operation::ReportStock(ReportStock {
        pharmacy: FacilityId(pharmacy),
        counted: StockCountCutoff::AtTime { time: NOW },
        rows: medicines.map(|medicine| StockRow { medicine, packs: 100 }).collect(),
        complete: true,
    })
}

/// Adds the catalogue, the stock, and one line for each person. Every other line is reserved.
fn add_medicines(ledger: &mut Ledger, lines: u32, rng: &mut SeededRng) {
    for number in 0..STOCKED + SHORT {
        let name = Text::new("Sample medicine 500 mg, pack of 30 tablets").expect("short");
        let medicines = vec![Medicine { clave: Clave(number.into()), name, group: 4 }];
        apply(ledger, [Operation::PutMedicines(PutMedicines { medicines })]);
    }
    (0..PHARMACIES).for_each(|pharmacy| drop(apply(ledger, [report(pharmacy, None)])));
    for number in 0..lines {
        let pharmacy = number % PHARMACIES;
        let is_stocked = rng.percent_chance(50);
        let medicine = if is_stocked {
            stocked(pharmacy, rng.below(STOCKED_PER_PHARMACY))
        } else {
            MedicineId((STOCKED + rng.below(SHORT)) as u16)
        };
        let enter = Operation::EnterLine(EnterLine {
            person: person(number),
            issuer: FacilityId(pharmacy),
            folio: Text::new(&format!("SAMPLE-{number:012}")).expect("short"),
            medicine,
            packs: 2,
            expires: NOW.plus_seconds(u64::from(1 + rng.below(30)) * 86_400),
        });
        let reserve = ReserveLine {
            line: LineId(u64::from(number) + 1),
            pharmacies: vec![FacilityId(pharmacy)],
        };
        apply(
            ledger,
            [enter].into_iter().chain(is_stocked.then_some(Operation::ReserveLine(reserve))),
        );
    }
}

/// Returns the time of a batch of bookings, which it then cancels.
fn book(ledger: &mut Ledger, people: u32, rng: &mut SeededRng) -> Duration {
    let first = rng.below(SLOTS.into()) as u16;
    let holds: Vec<_> = (first..)
        .take(BATCH)
        .map(|nth| {
            let number = rng.below(people);
            let index = nth % SLOTS;
            let slot = SlotId { agenda: AgendaId(number % PHARMACIES), index };
            Operation::Hold(Hold {
                items: [HoldItem::new([Place::Slot(slot)])].into(),
                terms: HoldOrBook::Book,
                arrival_seconds: 0,
                person: Some(person(number)),
                triage: None,
                request_consent: false,
                allow_conflict: Some(true),
                overcapacity: None,
                agreed: None,
                visit: None,
                summary: None,
            })
        })
        .collect();
    let (outcomes, elapsed) = timed(ledger, holds);
    let granted = outcomes.iter().filter_map(Outcome::granted);
    apply(ledger, granted.map(|it| Operation::Cancel(Cancel { commitment: it.first })));
    elapsed
}

/// Applies operations while a reader holds the previous state, as in a server.
fn timed(ledger: &mut Ledger, operations: Vec<Operation>) -> (Vec<Outcome>, Duration) {
    let published = ledger.clone();
    let started = Instant::now();
    let outcomes = apply(ledger, operations);
    drop(published);
    (outcomes, started.elapsed())
}

fn print_times(title: &str, mut times: Vec<Duration>) {
    times.sort_unstable();
    let [median, p99] = [50, 99].map(|percent| times[times.len() * percent / 100]);
    println!("{title}: median {median:.2?}, p99 {p99:.2?}");
}

fn resident_megabytes() -> usize {
    let statm = std::fs::read_to_string("/proc/self/statm").expect("the system is Linux");
    let pages = statm.split(' ').nth(1).and_then(|it| it.parse::<usize>().ok());
    pages.expect("the second field is the resident size") * 4_096 / 1_000_000
}

fn main() {
    let lines =
        std::env::var("LINE_COUNT").ok().and_then(|it| it.parse().ok()).unwrap_or(2_300_000);
    let mut without = country(lines);
    let mut rng = SeededRng::new(1, 0);
    let mut with = without.clone();
    let before = resident_megabytes();
    add_medicines(&mut with, lines, &mut rng);
    println!("{lines} lines and the stock: {} MB", resident_megabytes() - before);

    let index = ServiceIndex::default();
    let searches = [
        ("in the city", 5, 100_000, 0..STOCKED),
        ("in the city, for a medicine that none has", 5, 100_000, STOCKED..STOCKED + SHORT),
        ("nationwide", 1, 2_000_000, 0..STOCKED),
        ("nationwide, for a medicine that none has", 1, 2_000_000, STOCKED..STOCKED + SHORT),
    ];
    for (title, step, radius_metres, medicines) in searches {
        let search = |_| {
            let number = rng.below(lines / step) * step;
            let query = PharmacyQuery {
                medicine: MedicineId((medicines.start + rng.below(medicines.len() as u32)) as u16),
                person: Some(person(number)),
                near: position(number % PHARMACIES),
                radius_metres,
                limit: 8,
            };
            let started = Instant::now();
            assert_eq!(
                find_pharmacies(&index, &with, &query, NOW).is_empty(),
                medicines.start == STOCKED
            );
            started.elapsed()
        };
        print_times(&format!("search {title}"), (0..2_000).map(search).collect());
    }

    let mut loaded = Duration::ZERO;
    let mut empty = Duration::ZERO;
    for _ in 0..1_000 {
        loaded += book(&mut with, lines, &mut rng);
        empty += book(&mut without, lines, &mut rng);
    }
    println!("a booking takes {:.2} times as long as without them", loaded.div_duration_f64(empty));

    for (title, is_new) in [("the same stock", false), ("a short medicine", true)] {
        let time = |nth: u32| {
            let extra = is_new.then_some(MedicineId((STOCKED + nth % SHORT) as u16));
            timed(&mut with, vec![report(nth * 7, extra)]).1
        };
        print_times(&format!("complete report of {title}"), (0..1_000).map(time).collect());
    }
}
