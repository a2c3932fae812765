//! Benchmarks consensus throughput in commands per second: three replicas in one process on real
//! disks, with every batch synced on a quorum.
//!
//! `cargo bench -p replica --bench propose`; set `CUPO_BENCH_DIR` to choose the directory.

use ledger::model::{Institution, InstitutionCode, RequestId, Text};
use ledger::operations::PutInstitution;
use ledger::{Command, Operation};
use replica::{Instant, Replica};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// How long each row of the result table is measured.
const CASE_DURATION: Duration = Duration::from_secs(4);

mod three;

fn main() {
    three::run(|[replicas]| async move {
        let [leader, follower, ..] = &replicas[..] else {
            unreachable!("the cluster has three replicas")
        };
        println!(
            "{:>9} {:>7} {:>5} {:>12} {:>9} {:>9}",
            "at", "callers", "batch", "commands/s", "p50", "p99"
        );
        for (at, node) in [("leader", leader), ("follower", follower)] {
            for (callers, batch) in
                [(1, 1), (64, 1), (256, 1), (1, 64), (8, 64), (16, 64), (4, 8_192)]
            {
                measure_throughput(at, node, callers, batch).await;
            }
        }
    });
}

async fn measure_throughput(at: &str, node: &Replica, callers: usize, batch: usize) {
    let done = Arc::new(AtomicU64::new(0));
    let started = Instant::now();
    let mut tasks = Vec::new();
    for _ in 0..callers {
        let node = node.clone();
        let done = done.clone();
        tasks.push(tokio::spawn(async move {
            let mut times = Vec::new();
            while started.elapsed() < CASE_DURATION {
                let commands = (0..batch).map(|_| command()).collect();
                let sent_at = Instant::now();
                let deadline = sent_at + Duration::from_secs(10);
                node.propose(commands, deadline).await.expect("the proposal succeeds");
                times.push(sent_at.elapsed());
                done.fetch_add(batch as u64, Ordering::Relaxed);
            }
            times
        }));
    }
    let mut times = Vec::new();
    for task in tasks {
        times.extend(task.await.expect("the task does not panic"));
    }
    times.sort_unstable();
    let rate = done.load(Ordering::Relaxed) as f64 / started.elapsed().as_secs_f64();
    let quantile = |part: f64| times[((times.len() - 1) as f64 * part) as usize];
    println!(
        "{at:>9} {callers:>7} {batch:>5} {rate:>12.0} {:>9.2?} {:>9.2?}",
        quantile(0.5),
        quantile(0.99)
    );
}

/// Returns a command that succeeds in any state.
fn command() -> Command {
    static REQUESTS: AtomicU64 = AtomicU64::new(0);
    let since = SystemTime::now().duration_since(UNIX_EPOCH).expect("the clock is after 1970");
    let number = REQUESTS.fetch_add(1, Ordering::Relaxed);
    let uuid = since.as_millis() << 80 | 0x7 << 76 | 0b10 << 62 | u128::from(number);
    let code = InstitutionCode::parse("IMS").expect("three letters");
    let name = Text::new("Instituto Mexicano del Seguro Social").expect("the text fits the limit");
    let operation = Operation::PutInstitution(PutInstitution {
        code,
        institution: Institution::with_name(name),
        expected: None,
    });
    Command { request: RequestId::Unique(uuid), ..Command::without_request_id(operation) }
}
