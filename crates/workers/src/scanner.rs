//! The common loop of the leader's workers: they scan the state repeatedly in batches and propose
//! the operations that are due. If a proposal is lost, a later scan finds the same work again.

use crate::node::Node;
use crate::quarantine::Quarantine;
use ledger::model::Moment;
use ledger::{Command, Operation, Outcome, View};
use std::time::Duration;

/// Scans a batch of records from a cursor, and returns the operations that are due and the next
/// cursor. Each record must be processed through the `Quarantine`, so that a panic skips only that
/// record.
pub(crate) type ScanFn<N> = fn(&View, N, Moment, &mut Quarantine) -> (Vec<Operation>, N);

/// A worker that scans records with cursors of type `N`.
pub(crate) struct ScanWorker<N> {
    /// The position at which the first scan starts.
    pub initial_cursor: N,
    /// Finds the due work and the next cursor.
    pub scan_fn: ScanFn<N>,
    /// The delay after a scan that changed nothing.
    pub idle_delay: Duration,
    /// The delay after a scan that changed something.
    pub busy_delay: Duration,
}

impl<N: Copy + Send + 'static> ScanWorker<N> {
    /// Runs the worker until the node stops.
    pub async fn run(self, task: &'static str, node: &Node) {
        let Self { initial_cursor: mut next, scan_fn, idle_delay, busy_delay } = self;
        let mut closing = node.closing.clone();
        let mut pause = idle_delay;
        let mut quarantine = Quarantine::new(task, node.replica.failures().clone());
        loop {
            tokio::select! {
                () = tokio::time::sleep(pause) => {}
                _ = closing.wait_for(|closing| *closing) => return,
            }
            pause = idle_delay;
            if !node.replica.runs_workers() {
                continue;
            }
            let view = node.replica.view();
            let now = node.now(&view);
            let scan = move || (scan_fn(&view, next, now, &mut quarantine), quarantine);
            let operations;
            ((operations, next), quarantine) = node.executor.run(scan).await;
            if operations.is_empty() {
                continue;
            }
            let commands = operations.into_iter().map(Command::without_request_id).collect();
            let applied = node.propose(task, commands).await.unwrap_or_default();
            if applied.iter().any(|result| matches!(result.outcome, Outcome::Done(_))) {
                pause = busy_delay;
            }
        }
    }
}
