//! Benchmarks the register of people at the scale of a state or larger, and the cost of the
//! legal-basis check per booking.
//!
//! `cargo bench -p ledger --bench people` loads ten million people; set `CUPO_BENCH_PEOPLE=1000000`
//! for another number. It uses one core and no I/O.

use ledger::model::*;
use ledger::operations::*;
use ledger::{Command, Ledger, Operation, Outcome};
use std::hint::black_box;
use std::num::{NonZeroU8, NonZeroU128};
use std::time::{Duration, Instant};

const DEFAULT_PERSON_COUNT: u64 = 10_000_000;
const FEED_BATCH_LINES: u64 = 256;
const FACILITY_COUNT: u32 = 2_000;
const SLOTS: u32 = 360;
const CONSENT_COUNT: u64 = 100_000;
const COMMANDS_PER_BATCH: usize = 512;
const TIMING_ROUNDS: usize = 600;

struct PeopleBench {
    ledger: Ledger,
    millis: u64,
    people: u64,
    random: u64,
}

impl PeopleBench {
    fn new(people: u64) -> Self {
        let random = 0x9e37_79b9_7f4a_7c15;
        let mut register =
            Self { ledger: Ledger::new(1), millis: 1_800_000_000_000, people, random };
        let institutions = ["IMS", "IMB"].map(|code| {
            let name = Text::new(code).expect("short");
            Operation::PutInstitution(PutInstitution {
                code: institution(code),
                institution: Institution::with_name(name),
                expected: None,
            })
        });
        register.apply(institutions.into());
        register.apply((0..FACILITY_COUNT).map(facility).collect());
        let shape = AgendaShape {
            start: register.moment().plus_seconds(86_400),
            step_seconds: 1_200,
            length_seconds: 1_200,
            columns: 18,
            row_seconds: 86_400,
            rows: (SLOTS / 18) as u16,
            capacity: 8,
        };
        let publish = |n| Operation::PublishAgenda(PublishAgenda { service: ServiceId(n), shape });
        register.apply((0..FACILITY_COUNT).map(publish).collect());
        register
    }

    /// Registers all people through the affiliation feed (the coverage updates) of the institution
    /// IMSS.
    fn load(&mut self) {
        let before = resident_bytes();
        let started = Instant::now();
        for part in 0..self.people.div_ceil(FEED_BATCH_LINES) {
            let numbers = part * FEED_BATCH_LINES..((part + 1) * FEED_BATCH_LINES).min(self.people);
            let line = |n| AffiliationLine {
                person: person(n),
                link: Some(Link {
                    version: NonZeroU8::MIN,
                    token: pseudo_random(n, 2).to_be_bytes(),
                }),
                coverage: Coverage::Active,
                from: Day(7_000),
                until: Day::MAX,
            };
            let lines = numbers.map(line).collect();
            let institution = institution("IMS");
            let sequence = part + 1;
            let feed = FeedAffiliations { institution, sequence, lines };
            self.apply(vec![Operation::FeedAffiliations(feed)]);
        }
        let bytes = resident_bytes() - before;
        let seconds = started.elapsed().as_secs_f64();
        let people = self.ledger.people_count() as f64;
        println!(
            "{people} people in {seconds:.1} s ({:.0}/s): {:.1} B each; 120 million: {:.1} GB",
            people / seconds,
            bytes as f64 / people,
            bytes as f64 / people * 0.12
        );
    }

    /// Sets a policy and gives some people an unrestricted consent.
    fn grant_consents(&mut self) {
        let rule = |basis, actions| Rule {
            basis,
            actions,
            purposes: Purposes::BASE,
            from: Moment::ZERO,
            until: Moment::MAX,
        };
        let policy = Policy {
            source: Text::new("a bench").expect("short"),
            rules: vec![
                rule(BasisKind::Consent, Actions::ALL),
                rule(BasisKind::JudicialOrder, Actions::ALL),
                rule(BasisKind::Emergency, Actions(7)),
            ],
            unaffiliated: Some(institution("IMB")),
            person_required: Moment::MAX,
            emergency: Triage::Orange,
            answer_seconds: 900,
            decide_seconds: 86_400,
            default_disposition: Disposition::Release,
            justify_seconds: 86_400,
            order_roles: Roles(16),
            credential_days: 3_652,
            journal_days: JournalDays(0),
            capabilities: None,
            pathways: None,
            ended_consent_days: None,
            enforce_jobs: None,
            overdue_seconds: None,
            evidence: None,
            feeders: None,
            details_days: None,
            cohorts: Vec::new(),
            routing: Routing::standard(),
            referral: ReferralTimes::standard().into(),
        };
        self.apply(vec![Operation::PutPolicy(PutPolicy { replaces: None, policy })]);
        let before = resident_bytes();
        let until = self.moment().plus_seconds(90 * 86_400);
        let consents = CONSENT_COUNT.min(self.people);
        let grant = |n| {
            let scope = Scope {
                purposes: Purposes::BASE,
                institutions: Vec::new(),
                from: Moment::ZERO,
                until,
            };
            let channel = Channel::Counter;
            let witness = Some(1);
            Operation::GrantConsent(GrantConsent {
                person: person(n),
                scope,
                channel,
                witness,
                evidence: None,
            })
        };
        self.apply((0..consents).map(grant).collect());
        let bytes = (resident_bytes() - before) as f64 / consents as f64;
        println!("{consents} consents: {bytes:.1} B each");
    }

    fn apply(&mut self, operations: Vec<Operation>) -> Vec<Outcome> {
        let mut outcomes = Vec::new();
        for group in operations.chunks(COMMANDS_PER_BATCH) {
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

    const fn random(&mut self, below: u64) -> u64 {
        self.random ^= self.random >> 12;
        self.random ^= self.random << 25;
        self.random ^= self.random >> 27;
        self.random.wrapping_mul(0x2545_f491_4f6c_dd1d) % below
    }

    /// Times one batch of bookings, then cancels them. Even-numbered facilities belong to the
    /// institution IMSS.
    fn book(&mut self, kind: PatientKind) -> Duration {
        self.millis += 1;
        let mut hold = || {
            let half = self.random(u64::from(FACILITY_COUNT / 2)) as u32;
            let facility = 2 * half + u32::from(kind == PatientKind::ByConsent);
            let agenda = AgendaId(facility);
            let index = self.random(u64::from(SLOTS)) as u16;
            let number = match kind {
                PatientKind::Anonymous => None,
                PatientKind::OwnInstitution => Some(self.random(self.people)),
                PatientKind::ByConsent => Some(self.random(CONSENT_COUNT.min(self.people))),
            };
            command(Operation::Hold(Hold {
                items: [HoldItem::new([Place::Slot(SlotId { agenda, index })])].into(),
                terms: HoldOrBook::Book,
                arrival_seconds: 0,
                person: number.map(person),
                triage: None,
                request_consent: false,
                allow_conflict: None,
                overcapacity: None,
                agreed: None,
                visit: None,
                summary: None,
            }))
        };
        let commands: Vec<Command> = (0..COMMANDS_PER_BATCH).map(|_| hold()).collect();
        let moment = self.moment();
        let mut events = Vec::with_capacity(COMMANDS_PER_BATCH);
        // Keep a snapshot of the ledger alive, as readers do, so that the timing includes
        // copy-on-write and dropping the old nodes.
        let published = self.ledger.clone();
        let started = Instant::now();
        let applied = self.ledger.apply(moment, &commands, &mut events);
        drop(published);
        let elapsed = started.elapsed();
        let granted = applied.iter().filter_map(|applied| applied.outcome.granted());
        let cancel: Vec<Operation> = granted
            .map(|granted| Operation::Cancel(Cancel { commitment: granted.first }))
            .collect();
        assert_eq!(cancel.len(), COMMANDS_PER_BATCH, "{:?}", applied[0]);
        self.apply(cancel);
        elapsed
    }
}

/// Wraps an operation in a command by an operator, since cross-institution bookings need an
/// identified caller.
fn command(operation: Operation) -> Command {
    Command {
        author: Some(Author { principal: 1, role: Role::Operator }),
        ..Command::without_request_id(operation)
    }
}

/// The kind of patient in a batch of bookings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PatientKind {
    Anonymous,
    OwnInstitution,
    ByConsent,
}

fn institution(code: &str) -> InstitutionCode {
    InstitutionCode::parse(code).expect("the institution code is valid")
}

/// Returns a pseudo-random 128-bit number (SplitMix64, twice).
fn pseudo_random(number: u64, stream: u64) -> u128 {
    let mix = |seed: u64| {
        let mut z = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15).wrapping_add(stream);
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    };
    u128::from(mix(number + 1)) << 64 | u128::from(mix(!number))
}

fn person(number: u64) -> PersonId {
    PersonId(NonZeroU128::new(pseudo_random(number, 1)).expect("a pseudo-random ID is not zero"))
}

fn facility(number: u32) -> Operation {
    let code = if number.is_multiple_of(2) { "IMS" } else { "IMB" };
    let visits = PutService::new("family-medicine", ServiceKind::Outpatient(Specialty(1)));
    Operation::PutFacility(PutFacility::example(&format!("OC{code}{number:05}0"), vec![visits]))
}

/// Returns the process's resident memory, including allocator overhead.
fn resident_bytes() -> usize {
    let statm =
        std::fs::read_to_string("/proc/self/statm").expect("failed to read /proc/self/statm");
    let pages = statm.split(' ').nth(1).and_then(|n| n.parse::<usize>().ok());
    pages.expect("the second field of statm is the resident set size") * 4_096
}

fn main() {
    let people = std::env::var("CUPO_BENCH_PEOPLE").ok().and_then(|n| n.parse().ok());
    let mut register = PeopleBench::new(people.unwrap_or(DEFAULT_PERSON_COUNT));
    register.load();
    register.grant_consents();
    // Interleave the variants, so that machine noise affects them equally.
    let mut timings = [
        (PatientKind::Anonymous, 0.0),
        (PatientKind::OwnInstitution, 0.0),
        (PatientKind::ByConsent, 0.0),
    ];
    for _ in 0..TIMING_ROUNDS {
        for (kind, seconds) in &mut timings {
            *seconds += register.book(*kind).as_secs_f64();
        }
    }
    let commands = (TIMING_ROUNDS * COMMANDS_PER_BATCH) as f64;
    for (kind, seconds) in timings {
        let each = seconds / commands * 1e9;
        let ratio = seconds / timings[0].1;
        println!("booking for {kind:?}: {each:.0} ns each, {ratio:.2} times an anonymous booking");
    }
    let view = register.ledger.clone();
    let now = register.moment();
    let checks = 2_000_000;
    let started = Instant::now();
    for _ in 0..checks {
        let id = person(register.random(register.people));
        let code = institution("IMB");
        let result = view.legal_basis(id, code, Action::Disclose, Purpose::Availability, now);
        black_box(result).ok();
    }
    let each = started.elapsed().as_secs_f64() / f64::from(checks) * 1e9;
    println!("legal-basis check: {each:.0} ns each");
    assert_eq!(register.ledger.digest(), register.ledger.recomputed_digest());
}
