//! The common loop of the leader's workers: they scan the state repeatedly in batches and propose
//! what they find. A lost proposal is found again in the next round.

use crate::node::Node;
use crate::quarantine::Quarantine;
use ledger::model::Moment;
use ledger::{Act, Command, Outcome, View};
use std::time::Duration;

/// Scans records from a cursor. Each record goes through the quarantine, so that a panic skips only
/// that record.
pub(crate) type Look<N> = fn(&View, N, Moment, &mut Quarantine) -> (Vec<Act>, N);

/// A worker that scans records with cursors of type `N`.
pub(crate) struct Rounds<N> {
    /// The initial cursor.
    pub first: N,
    /// Finds the due work and the next cursor.
    pub look: Look<N>,
    /// The delay after a scan that changed nothing.
    pub idle: Duration,
    /// The delay after a scan that changed something.
    pub busy: Duration,
}

impl<N: Copy + Send + 'static> Rounds<N> {
    /// Runs the worker until the node stops.
    pub async fn run(self, task: &'static str, node: &Node) {
        let Self { first: mut next, look, idle, busy } = self;
        let (mut closing, mut pause) = (node.closing.clone(), idle);
        let mut quarantine = Quarantine::new(task, node.replica.failures().clone());
        loop {
            tokio::select! {
                () = tokio::time::sleep(pause) => {}
                _ = closing.wait_for(|closing| *closing) => return,
            }
            pause = idle;
            if !node.is_leader() {
                continue;
            }
            let view = node.replica.view();
            let now = node.now(&view);
            let scan = move || (look(&view, next, now, &mut quarantine), quarantine);
            let found;
            ((found, next), quarantine) = node.executor.run(scan).await;
            if found.is_empty() {
                continue;
            }
            let commands = found.into_iter().map(Command::natural).collect();
            let applied = node.propose(task, commands).await.unwrap_or_default();
            if applied.iter().any(|one| matches!(one.outcome, Outcome::Done(_))) {
                pause = busy;
            }
        }
    }
}
