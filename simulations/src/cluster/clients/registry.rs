//! The registry: registers another number of beds for a ward now and then, and in the end so many
//! that there is room.

use super::desk::Counter;
use crate::cluster::nation::{BEDS, FACILITIES, operator, ward};
use crate::cluster::tally::Fate;
use ledger::model::{Added, BedCount};
use ledger::operations::{ConfirmCapacity, Report};
use ledger::{Act, Command};
use rand::Rng;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, Replica};
use std::time::Duration;

/// How long it waits for an answer.
const PATIENCE: Duration = Duration::from_millis(800);

/// Registers one bed more or less than there were in the beginning, or as many, until then.
pub async fn register(counter: Counter, mut chance: ChaCha8Rng, until: Instant) {
    while Instant::now() < until {
        let pause = chance.random_range(1_000..=5_000);
        tokio::time::sleep(Duration::from_millis(pause)).await;
        let service = ward(chance.random_range(0..FACILITIES));
        let beds = chance.random_range(BEDS - 1..=BEDS + 1);
        let Some((node, replica)) = counter.mesh.somebody(&mut chance) else {
            continue;
        };
        let act = Act::ConfirmCapacity(ConfirmCapacity { service, beds });
        let command = Command { author: Some(operator()), ..Command::natural(act.clone()) };
        let answer = replica.propose(vec![command], Instant::now() + PATIENCE).await;
        counter.trace.line(format_args!("registry {service:?} {beds} at {node}: {answer:?}"));
        let fate = answer.map_or(Fate::Unknown, |applied| Fate::of(&applied[0].outcome));
        counter.mesh.tally.wrote(&act, fate);
    }
}

/// Beds that every ward is given in the end, beyond those it had.
const MORE: u32 = 3;
/// The number of a ward's last report: behind all that it said itself.
const LAST_WORD: u64 = 1 << 32;

/// Gives every ward more beds, and has it count all free that nobody was promised: whoever still
/// searches then must be offered one.
pub async fn make_room(replica: &Replica) {
    let view = replica.view();
    let mut commands = Vec::new();
    for service in (0..FACILITIES).map(ward) {
        let Some(state) = view.service(service).and_then(|known| known.ward.as_ref()) else {
            continue;
        };
        let live = u32::try_from(state.live.len()).unwrap_or(u32::MAX);
        let beds = live.max(BEDS) + MORE;
        let free = beds - live;
        let counted = BedCount { free, occupied: live, open: beds, ..BedCount::default() };
        let confirm = Act::ConfirmCapacity(ConfirmCapacity { service, beds });
        let report = Act::Report(Report {
            service,
            sequence: LAST_WORD,
            incarnation: 1,
            beds: counted,
            available: free,
            accounted_through: state.last_number,
            exceptions: Vec::new(),
            counted: Added(None),
        });
        let author = Some(operator());
        commands.push(Command { author, ..Command::natural(confirm) });
        commands.push(Command::natural(report));
    }
    // Without an answer there is room all the same, or as little as before.
    drop(replica.propose(commands, Instant::now() + 2 * PATIENCE).await);
}
