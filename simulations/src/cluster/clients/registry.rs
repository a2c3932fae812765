//! A simulated facility registry. It occasionally changes a ward's confirmed beds, and finally adds
//! enough for free capacity.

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

/// Timeout of one request.
const PATIENCE: Duration = Duration::from_millis(800);

/// Until `until`, repeatedly confirms a ward's initial number of beds, plus or minus one.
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

/// Number of beds added to every ward at the end.
const MORE: u32 = 3;
/// Sequence number of the final report: higher than any that the ward sent itself.
const LAST_WORD: u64 = 1 << 32;

/// Adds beds to every ward and reports all uncommitted ones as free. Every referral that is still
/// searching must then get an offer.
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
    // If the proposal fails, capacity is either added or unchanged. Both are fine.
    drop(replica.propose(commands, Instant::now() + 2 * PATIENCE).await);
}
