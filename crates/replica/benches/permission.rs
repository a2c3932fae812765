//! Benchmarks the cost of checking a booking's legal basis, with commands going through consensus.
//! Two clusters with the same people and consents take turns making the same bookings; only one has
//! a policy, and so performs the check. This isolates the check's cost: comparing with anonymous
//! bookings would also remove the cost of storing and indexing the patient.
//!
//! `cargo bench -p replica --bench permission`; set `CUPO_BENCH_DIR` to choose the directory.

use ledger::model::{
    Actions, AgendaId, AgendaShape, Author, BasisKind, Channel, Coverage, Day, Disposition,
    Institution, InstitutionCode, JournalDays, Link, Moment, PersonId, Place, Policy, Purposes,
    ReferralTimes, RequestId, Role, Roles, Routing, Rule, Scope, ServiceId, ServiceKind, SlotId,
    Specialty, Text, Triage,
};
use ledger::operations::{
    AffiliationLine, FeedAffiliations, GrantConsent, Hold, HoldItem, HoldOrBook, PublishAgenda,
    PutFacility, PutInstitution, PutPolicy, PutService,
};
use ledger::{Command, Operation, Outcome};
use replica::{Instant, Replica};
use std::num::{NonZeroU8, NonZeroU128};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

mod three;

const FACILITY_COUNT: u32 = 2_000;
const SLOTS_PER_AGENDA: u64 = 360;
const PERSON_COUNT: u64 = 50_000;
const CONCURRENT_CALLERS: usize = 8;
const COMMANDS_PER_CALL: usize = 64;
/// Measured rounds, after one warm-up round.
const MEASURED_ROUNDS: usize = 4;
const ROUND_DURATION: Duration = Duration::from_secs(1);

fn main() {
    three::run(|clusters: [_; 2]| async move {
        for replicas in &clusters {
            bootstrap(&replicas[0]).await;
        }
        let [_, with_policy] = &clusters;
        apply_all(
            &with_policy[0],
            vec![Operation::PutPolicy(PutPolicy { replaces: None, policy: policy() })],
        )
        .await;
        for provider in [Provider::Own, Provider::ByConsent] {
            let mut sums = [Cost::default(); 2];
            for round in 0..=MEASURED_ROUNDS {
                // Alternate which cluster goes first.
                for index in [round % 2, (round + 1) % 2] {
                    let cost = run_round(&clusters[index], provider).await;
                    if round > 0 {
                        sums[index] = sums[index].plus(cost);
                    }
                }
            }
            let [without, with] = sums;
            println!(
                "{provider:?}: {:.0}/s without the check, {:.0}/s with it: {:.3}; {:.1} and \
                 {:.1} us of CPU each: {:.3}",
                without.rate(),
                with.rate(),
                with.rate() / without.rate(),
                without.cpu_micros(),
                with.cpu_micros(),
                without.cpu_micros() / with.cpu_micros(),
            );
        }
    });
}

/// The facilities at which the bookings are made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Provider {
    /// Facilities of the patients' own institution.
    Own,
    /// Facilities of another institution, where booking requires the patient's consent.
    ByConsent,
}

/// The measured cost of a number of bookings.
#[derive(Clone, Copy, Debug, Default)]
struct Cost {
    bookings: u64,
    time: Duration,
    /// CPU time of all threads, which is unaffected by other load on the machine.
    cpu_time: Duration,
}

impl Cost {
    fn plus(self, other: Self) -> Self {
        Self {
            bookings: self.bookings + other.bookings,
            time: self.time + other.time,
            cpu_time: self.cpu_time + other.cpu_time,
        }
    }

    fn rate(&self) -> f64 {
        self.bookings as f64 / self.time.as_secs_f64()
    }

    fn cpu_micros(&self) -> f64 {
        self.cpu_time.as_secs_f64() * 1e6 / self.bookings as f64
    }
}

/// Makes one measurement round's bookings at facilities of `provider`, and returns their cost.
async fn run_round(replicas: &[Replica], provider: Provider) -> Cost {
    wait_for_indexing(replicas).await;
    let done = Arc::new(AtomicU64::new(0));
    let started = Instant::now();
    let before = cpu_time();
    let mut tasks = Vec::new();
    for _ in 0..CONCURRENT_CALLERS {
        let node = replicas[0].clone();
        let done = Arc::clone(&done);
        tasks.push(tokio::spawn(async move {
            while started.elapsed() < ROUND_DURATION {
                let commands = (0..COMMANDS_PER_CALL).map(|_| command(booking(provider))).collect();
                let deadline = Instant::now() + Duration::from_secs(10);
                let applied =
                    node.propose(commands, deadline).await.expect("the proposal succeeds");
                let granted = applied.iter().filter(|result| result.outcome.granted().is_some());
                assert_eq!(granted.count(), COMMANDS_PER_CALL, "{:?}", applied[0]);
                done.fetch_add(COMMANDS_PER_CALL as u64, Ordering::Relaxed);
            }
        }));
    }
    for task in tasks {
        task.await.expect("the task does not panic");
    }
    let time = started.elapsed();
    let bookings = done.load(Ordering::Relaxed);
    let cost = Cost { bookings, time, cpu_time: cpu_time() - before };
    // Finish this round's background work before the next measurement.
    wait_for_indexing(replicas).await;
    cost
}

/// Waits until every replica has applied and indexed everything.
async fn wait_for_indexing(replicas: &[Replica]) {
    let revision = replicas[0].status().revision;
    while replicas.iter().any(|replica| replica.status().indexed_revision < Some(revision)) {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Returns the CPU time that this process has used.
fn cpu_time() -> Duration {
    let stat = std::fs::read_to_string("/proc/self/stat").expect("read /proc/self/stat");
    let after_name = stat.rsplit(')').next().expect("the process name is in parentheses");
    let used = after_name.split_whitespace().skip(11).take(2);
    let ticks: u64 = used.map(|ticks| ticks.parse::<u64>().expect("a number")).sum();
    Duration::from_millis(ticks * 10)
}

/// Returns a pseudo-random number (SplitMix64).
fn random() -> u64 {
    static STATE: AtomicU64 = AtomicU64::new(7);
    let mut z = STATE.fetch_add(0x9e37_79b9_7f4a_7c15, Ordering::Relaxed);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// Returns a booking for a random person at a random facility of `provider`. Even-numbered
/// facilities belong to the patients' own institution.
fn booking(provider: Provider) -> Operation {
    let half = random() % u64::from(FACILITY_COUNT / 2);
    let facility = 2 * half as u32 + u32::from(provider == Provider::ByConsent);
    let slot = SlotId { agenda: AgendaId(facility), index: (random() % SLOTS_PER_AGENDA) as u16 };
    Operation::Hold(Hold {
        items: [HoldItem::new([Place::Slot(slot)])].into(),
        terms: HoldOrBook::Book,
        arrival_seconds: 0,
        person: Some(person(random() % PERSON_COUNT)),
        triage: None,
        request_consent: false,
        allow_conflict: None,
        overcapacity: None,
        agreed: None,
        visit: None,
        summary: None,
    })
}

fn person(number: u64) -> PersonId {
    let spread = u128::from(number + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    PersonId(NonZeroU128::new(spread).expect("multiplying by an odd number cannot give zero"))
}

async fn bootstrap(node: &Replica) {
    let put = |code: &str| {
        let institution = Institution::with_name(text(code));
        Operation::PutInstitution(PutInstitution {
            code: institution_code(code),
            institution,
            expected: None,
        })
    };
    apply_all(node, vec![put("IMS"), put("IMB")]).await;
    apply_all(node, (0..FACILITY_COUNT).map(facility).collect()).await;
    let start = now().plus_seconds(86_400);
    let shape = AgendaShape {
        start,
        step_seconds: 1_200,
        length_seconds: 1_200,
        columns: 18,
        row_seconds: 86_400,
        rows: (SLOTS_PER_AGENDA / 18) as u16,
        capacity: 200,
    };
    let publish = |n| Operation::PublishAgenda(PublishAgenda { service: ServiceId(n), shape });
    apply_all(node, (0..FACILITY_COUNT).map(publish).collect()).await;
    let feed = |part: u64| {
        let line = |number| AffiliationLine {
            person: person(number),
            link: Some(Link {
                version: NonZeroU8::MIN,
                token: person(number).key().rotate_left(17).to_be_bytes(),
            }),
            coverage: Coverage::Active,
            from: Day(7_000),
            until: Day::MAX,
        };
        let lines = (part * 250..(part + 1) * 250).map(line).collect();
        let institution = institution_code("IMS");
        let sequence = part + 1;
        Operation::FeedAffiliations(FeedAffiliations { institution, sequence, lines })
    };
    apply_all(node, (0..PERSON_COUNT / 250).map(feed).collect()).await;
    // Grant a consent to every person. The bookings are spread over many people, so that no consent
    // exceeds its limit of bookings.
    let until = now().plus_seconds(365 * 86_400);
    let grant = |number| {
        let institutions = Vec::new();
        let scope = Scope { purposes: Purposes::BASE, institutions, from: Moment::ZERO, until };
        let channel = Channel::Counter;
        let witness = Some(1);
        Operation::GrantConsent(GrantConsent {
            person: person(number),
            scope,
            channel,
            witness,
            evidence: None,
        })
    };
    apply_all(node, (0..PERSON_COUNT).map(grant).collect()).await;
}

fn policy() -> Policy {
    let rule = |basis| Rule {
        basis,
        actions: Actions::ALL,
        purposes: Purposes::BASE,
        from: Moment::ZERO,
        until: Moment::MAX,
    };
    Policy {
        source: text("a bench"),
        rules: vec![rule(BasisKind::Consent), rule(BasisKind::JudicialOrder)],
        unaffiliated: Some(institution_code("IMB")),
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
    }
}

async fn apply_all(node: &Replica, operations: Vec<Operation>) {
    for group in operations.chunks(500) {
        let commands = group.iter().cloned().map(command).collect();
        let deadline = Instant::now() + Duration::from_secs(20);
        let applied = node.propose(commands, deadline).await.expect("the proposal succeeds");
        assert!(!matches!(applied[0].outcome, Outcome::Rejected(_)), "{:?}", applied[0]);
    }
}

fn command(operation: Operation) -> Command {
    static REQUESTS: AtomicU64 = AtomicU64::new(0);
    let number = REQUESTS.fetch_add(1, Ordering::Relaxed);
    let millis = u128::from(now().micros() / 1_000);
    let uuid = millis << 80 | 0x7 << 76 | 0b10 << 62 | u128::from(number);
    let author = Some(Author { principal: 1, role: Role::Operator });
    Command { request: RequestId::Unique(uuid), author, ..Command::without_request_id(operation) }
}

fn now() -> Moment {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).expect("the clock is after 1970");
    Moment::from_micros(since.as_micros() as u64)
}

fn institution_code(text: &str) -> InstitutionCode {
    InstitutionCode::parse(text).expect("three letters")
}

fn text<const MAX: usize>(text: &str) -> Text<MAX> {
    Text::new(text).expect("the text fits the limit")
}

fn facility(number: u32) -> Operation {
    let code = if number.is_multiple_of(2) { "IMS" } else { "IMB" };
    let visits = PutService::new("family-medicine", ServiceKind::Outpatient(Specialty(1)));
    Operation::PutFacility(PutFacility::example(&format!("OC{code}{number:06}"), vec![visits]))
}
