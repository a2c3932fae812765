//! What workers beside the leader share: they go through the state again and again, some of it at
//! a time, and propose what they find. What is lost on the way is found in the next round.

use crate::limits::PROPOSAL_TIMEOUT;
use crate::quarantine::Quarantine;
use crate::state::Edge;
use crate::workers::{blocking, report_proposal};
use ledger::model::Moment;
use ledger::{Act, Command, Outcome, View};
use replica::Role;
use std::sync::Arc;
use std::time::Duration;

/// Scans records from a cursor. Each record goes through the quarantine, so that a panic skips only
/// that record.
pub(crate) type Look<N> = fn(&View, N, Moment, &mut Quarantine) -> (Vec<Act>, N);

/// A worker that goes through records numbered by `N`.
pub(crate) struct Rounds<N> {
    /// Where it begins.
    pub first: N,
    /// Finds the due work and the next cursor.
    pub look: Look<N>,
    /// How long it rests after a look that changed nothing.
    pub idle: Duration,
    /// How long after one that did.
    pub busy: Duration,
}

impl<N: Copy + Send + 'static> Rounds<N> {
    /// Works until the node stops.
    pub async fn run(self, task: &'static str, edge: Arc<Edge>) {
        let Self { first: mut next, look, idle, busy } = self;
        let (mut closing, mut pause) = (edge.closing.clone(), idle);
        let mut quarantine = Quarantine::new(task, edge.replica.failures().clone());
        loop {
            tokio::select! {
                () = tokio::time::sleep(pause) => {}
                _ = closing.wait_for(|closing| *closing) => return,
            }
            pause = idle;
            if edge.replica.status().role != Role::Leader {
                continue;
            }
            let view = edge.replica.view();
            let now = edge.now(&view);
            let scan = move || (look(&view, next, now, &mut quarantine), quarantine);
            let found;
            ((found, next), quarantine) = blocking(scan).await;
            if found.is_empty() {
                continue;
            }
            let until = tokio::time::Instant::now() + PROPOSAL_TIMEOUT;
            let commands = found.into_iter().map(Command::natural).collect();
            match edge.replica.propose(commands, until).await {
                Ok(all) if all.iter().any(|one| matches!(one.outcome, Outcome::Done(_))) => {
                    pause = busy;
                }
                Ok(_) => {}
                Err(error) => report_proposal(&edge.replica, task, &error),
            }
        }
    }
}
