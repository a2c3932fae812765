//! The checkers. Each validates one invariant.

mod acknowledged;
mod capacity;
mod deadlines;
mod digests;
mod diversion;
mod growth;
mod identity;
mod legal_basis;
mod medicines;
mod membership;
mod messages;
mod order;
mod referral;
mod rejections;
mod reports;
pub(super) mod restore;
mod sameness;
mod time;
mod watchers;

use super::inbox::SentMessage;
use super::record::ClientHistory;
use super::run::NodeHistory;
use ledger::Event;
use replica::LogStatus;
use std::collections::BTreeMap;
use std::fmt;

/// The checker that found a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, clap::ValueEnum)]
pub enum Checker {
    /// Checks that the cluster bootstraps and loads the initial data.
    Founding,
    /// Checks that a node can restart from whatever a fault left on its disk.
    Starts,
    /// Checks that no node diverges from the others or fails to apply an entry.
    Soundness,
    /// Checks that the cluster recovers soon after the faults end.
    Healing,
    /// Checks that all nodes have the same history and state.
    Sameness,
    /// Checks that no bed or slot is granted beyond its capacity.
    Capacity,
    /// Checks that an older ward report never replaces a newer one.
    Reports,
    /// Checks that every acknowledged write took effect, and that no rejected write did.
    Acknowledged,
    /// Checks that a request is rejected with `Taken` only if its slots had no free capacity.
    Refusals,
    /// Checks that the order of the log is consistent with the real-time order of client requests.
    Order,
    /// Checks that all reads of the same revision return the same state digest.
    Digests,
    /// Checks that watchers see every event exactly once.
    Watchers,
    /// Checks that the raft voters are exactly the nodes that still exist.
    Membership,
    /// Checks that log timestamps follow the majority of the nodes' clocks, not a single wrong one.
    Time,
    /// Checks that no task panics during the run.
    Panics,
    /// Checks that a node exits only because of an injected fault.
    Endings,
    /// Checks that every hold expires at its deadline, as measured by the log's timestamps.
    Deadlines,
    /// Checks that neither the log nor the checkpoints grow without limit.
    Growth,
    /// Checks that no patient is cared for by another institution without a legal basis, such as
    /// consent.
    Permission,
    /// Checks that each search for a place has at most one accepted offer, that each referral has
    /// at most one place, and that every referral ends.
    Referral,
    /// Checks that no line is supplied beyond its quantity, that no pack is promised twice, and
    /// that every reservation ends.
    Medicines,
    /// Checks that no referral is sent to a closed hospital or ward, or a suspended capability.
    Diversion,
    /// Checks that every suspension ends, and on time.
    Suspensions,
    /// Checks that a message to a patient agrees with the journal, is the same when it is resent,
    /// and counts as delivered only if it was received.
    Messages,
    /// Checks that no personal identifier appears on a disk or in a message.
    Identity,
    /// Checks that a healthy cluster serves every kind of request at every node.
    Service,
    /// Checks that a follower that was cut off does not unseat a healthy leader.
    Stability,
    /// Checks that a restore loses no booking silently, and that its worklist reaches zero.
    Restore,
}

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The checker that found the violation.
    pub checker: Checker,
    /// A description of the violation.
    pub message: String,
}

impl fmt::Display for Checker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format!("{self:?}").to_lowercase())
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.checker, self.message)
    }
}

impl Checker {
    /// Creates a violation found by this checker.
    pub const fn violation(self, message: String) -> Violation {
        Violation { checker: self, message }
    }
}

/// The data collected after a run, in addition to the clients' history.
pub struct RunEvidence {
    /// Every node's journal.
    pub histories: Vec<NodeHistory>,
    /// Each watcher's log: the events it saw, and the revision it reached.
    pub watch_logs: Vec<(Vec<Event>, u64)>,
    /// Where on a disk or in a message a canary was found. Canaries are the known names and CURPs
    /// that clients send to test for leaks.
    pub leaks: Vec<String>,
    /// The messages that patients received.
    pub messages: Vec<SentMessage>,
    /// The IDs of the machines that exist at the end of the run.
    pub machines: Vec<u64>,
    /// Each node's log status once the cluster was idle, before a checkpoint was requested. Empty
    /// if the cluster never became idle.
    pub idle_logs: BTreeMap<u64, LogStatus>,
    /// Whether the cluster recovered and became idle.
    pub healed: bool,
    /// Whether so many of the nodes' clocks were set far ahead that the log's timestamps may have
    /// followed those wrong clocks.
    pub clocks_skewed: bool,
}

/// Runs all checkers and returns the violations.
pub fn check(evidence: &RunEvidence, client_history: &ClientHistory) -> Vec<Violation> {
    // Use the longest journal as the committed history, so that a lagging node causes one violation
    // instead of one for every event that it lacks.
    let longest = evidence.histories.iter().max_by_key(|history| history.revision);
    let Some(committed) = longest else {
        let no_history = String::from("no node has a history");
        return vec![Checker::Sameness.violation(no_history)];
    };
    let results = [
        (Checker::Sameness, sameness::check(&evidence.histories)),
        (Checker::Capacity, capacity::check(&committed.events)),
        (Checker::Reports, reports::check(&committed.events)),
        (Checker::Acknowledged, acknowledged::check(&committed.events, client_history)),
        (
            Checker::Refusals,
            rejections::check(&committed.events, &client_history.requests, evidence.clocks_skewed),
        ),
        (Checker::Order, order::check(&client_history.requests, &client_history.reads)),
        (Checker::Digests, digests::check(committed, &client_history.reads)),
        (Checker::Watchers, watchers::check(committed, &evidence.watch_logs, evidence.healed)),
        (Checker::Membership, membership::check(evidence)),
        (
            Checker::Time,
            time::check(&committed.events, &client_history.requests, evidence.clocks_skewed),
        ),
        (Checker::Deadlines, deadlines::check(committed)),
        (Checker::Growth, growth::check(evidence)),
        (Checker::Permission, legal_basis::check(committed)),
        (Checker::Referral, referral::check(committed, &client_history.requests)),
        (Checker::Medicines, medicines::check(committed)),
        (Checker::Diversion, diversion::check_destinations(committed)),
        (Checker::Suspensions, diversion::check_endings(committed)),
        (Checker::Messages, messages::check(committed, &evidence.messages)),
        (Checker::Identity, identity::check(committed, &evidence.leaks)),
    ];
    let each = results.into_iter();
    each.flat_map(|(check, messages)| {
        messages.into_iter().map(move |message| check.violation(message))
    })
    .collect()
}
