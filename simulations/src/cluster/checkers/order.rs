//! Checks the log order against real time: a write that started after another was acknowledged
//! comes later, a linearizable read includes everything acknowledged before it started, and weaker
//! reads meet their own guarantees.
//!
//! Together with the checkers of each revision's effects, this establishes linearizability. No
//! search for a legal order (Wing and Gong) is needed, because every response includes its
//! revision, so the order only has to be verified. That takes `n log n` for a history of any
//! length. If this order fails the check, the run fails even if another order would pass.

use crate::cluster::record::{Asked, Seen};
use replica::Consistency;

pub fn judge(asked: &[Asked], seen: &[Seen]) -> Vec<String> {
    let mut told: Vec<(u64, u64)> = asked
        .iter()
        .filter_map(|one| one.answer.as_ref())
        .map(|(at, a)| (*at, a.revision.0))
        .collect();
    told.sort_unstable();
    // For each acknowledgement, the highest revision acknowledged so far.
    let mut greatest = 0;
    let known: Vec<(u64, u64)> = told
        .into_iter()
        .map(|(at, revision)| {
            greatest = greatest.max(revision);
            (at, greatest)
        })
        .collect();
    let before = |begun: u64| {
        let count = known.partition_point(|(at, _)| *at < begun);
        count.checked_sub(1).map_or(0, |last| known[last].1)
    };
    let mut found = Vec::new();
    for one in asked {
        let Some((_, applied)) = &one.answer else { continue };
        let (revision, floor) = (applied.revision.0, before(one.begun));
        if revision <= floor {
            found.push(format!(
                "{:?} was sent after revision {floor} was acknowledged, but took effect at \
                 {revision}",
                one.act
            ));
        }
    }
    for one in seen {
        let (revision, floor) = (
            one.revision,
            match one.want {
                Consistency::Linearizable => before(one.begun),
                Consistency::AtLeast(wanted) => wanted.0,
                Consistency::Stale { age_max } => {
                    let age = u64::try_from(age_max.as_micros()).unwrap_or(u64::MAX);
                    before(one.begun.saturating_sub(age))
                }
            },
        );
        if revision < floor {
            found.push(format!(
                "node {} returned revision {revision} for a {:?} read that required at least \
                 {floor}",
                one.node, one.want
            ));
        }
    }
    found
}
