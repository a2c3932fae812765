//! The checkers. Each validates one invariant.

mod acknowledged;
mod capacity;
mod deadlines;
mod digests;
mod growth;
mod identity;
mod membership;
mod order;
mod permission;
mod referral;
mod refusals;
mod reports;
mod sameness;
mod time;
mod watchers;

use super::record::Notes;
use super::run::History;
use ledger::Event;
use replica::LogStatus;
use std::collections::BTreeMap;
use std::fmt;

/// The checker that found a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, clap::ValueEnum)]
pub enum Judge {
    /// The cluster bootstraps and loads the initial data.
    Founding,
    /// A node restarts from whatever a fault left on disk.
    Starts,
    /// No node diverges from the others or fails to apply an entry.
    Soundness,
    /// The cluster recovers soon after the faults end.
    Healing,
    /// All nodes have the same history and state.
    Sameness,
    /// No place is granted beyond its capacity.
    Capacity,
    /// A ward's reports never go backwards.
    Reports,
    /// Every acknowledged write took effect, and no rejected one did.
    Acknowledged,
    /// A request is rejected as taken only if there was no free capacity.
    Refusals,
    /// The log order is consistent with real time.
    Order,
    /// Each revision has one state digest.
    Digests,
    /// Watchers see every event exactly once.
    Watchers,
    /// The voters are exactly the existing nodes.
    Membership,
    /// The log's time follows the majority of clocks.
    Time,
    /// Nothing panics.
    Panics,
    /// No node exits without cause.
    Endings,
    /// Every hold expires at its deadline in log time.
    Deadlines,
    /// Neither the log nor the checkpoints grow without limit.
    Growth,
    /// No care crosses institutions without a legal basis.
    Permission,
    /// Each search has at most one acceptance, each referral at most one place, and every referral
    /// ends.
    Referral,
    /// No personal identifier appears on a disk or in a message.
    Identity,
    /// A healthy cluster serves every kind of request at every node.
    Service,
}

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The checker that found it.
    pub judge: Judge,
    /// A description of the violation.
    pub what: String,
}

impl fmt::Display for Judge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format!("{self:?}").to_lowercase())
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.judge, self.what)
    }
}

impl Judge {
    /// Creates a violation found by this checker.
    pub const fn finds(self, what: String) -> Violation {
        Violation { judge: self, what }
    }
}

/// The data collected after a run, in addition to the clients' history.
pub struct Evidence {
    /// Every node's journal.
    pub histories: Vec<History>,
    /// Each watcher's log: the events it saw, and the revision it reached.
    pub diaries: Vec<(Vec<Event>, u64)>,
    /// The places where a canary was found.
    pub leaks: Vec<String>,
    /// The IDs of the existing machines.
    pub machines: Vec<u64>,
    /// Each node's log status once the cluster was idle, before a checkpoint was requested. Empty
    /// if it never became idle.
    pub rested: BTreeMap<u64, LogStatus>,
    /// Whether the cluster recovered and became idle.
    pub healed: bool,
    /// Whether so many clocks were far ahead that the log's time may have followed them.
    pub misled: bool,
}

/// Runs all checkers and returns the violations.
pub fn judge(evidence: &Evidence, notes: &Notes) -> Vec<Violation> {
    // Check against the longest history, so that a lagging node is reported once and not for every
    // event it lacks.
    let longest = evidence.histories.iter().max_by_key(|history| history.revision);
    let Some(agreed) = longest else {
        let nobody = String::from("no node has a history");
        return vec![Judge::Sameness.finds(nobody)];
    };
    let judgements = [
        (Judge::Sameness, sameness::judge(&evidence.histories)),
        (Judge::Capacity, capacity::judge(&agreed.events)),
        (Judge::Reports, reports::judge(&agreed.events)),
        (Judge::Acknowledged, acknowledged::judge(&agreed.events, notes)),
        (Judge::Refusals, refusals::judge(&agreed.events, &notes.asked, evidence.misled)),
        (Judge::Order, order::judge(&notes.asked, &notes.seen)),
        (Judge::Digests, digests::judge(agreed, &notes.seen)),
        (Judge::Watchers, watchers::judge(agreed, &evidence.diaries, evidence.healed)),
        (Judge::Membership, membership::judge(evidence)),
        (Judge::Time, time::judge(&agreed.events, &notes.asked, evidence.misled)),
        (Judge::Deadlines, deadlines::judge(agreed)),
        (Judge::Growth, growth::judge(evidence)),
        (Judge::Permission, permission::judge(agreed)),
        (Judge::Referral, referral::judge(agreed, &notes.asked)),
        (Judge::Identity, identity::judge(agreed, &evidence.leaks)),
    ];
    let each = judgements.into_iter();
    each.flat_map(|(judge, found)| found.into_iter().map(move |what| judge.finds(what))).collect()
}
