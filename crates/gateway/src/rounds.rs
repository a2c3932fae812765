//! What workers beside the leader share: they go through the state again and again, some of it at
//! a time, and propose what they find. What is lost on the way is found in the next round.

use crate::edge::Edge;
use crate::limits::PROPOSAL_TIMEOUT;
use ledger::words::Moment;
use ledger::{Act, Command, Outcome, View};
use replica::Role;
use std::sync::Arc;
use std::time::Duration;

/// A worker that goes through records numbered by `N`.
pub(crate) struct Rounds<N> {
    /// Where it begins.
    pub first: N,
    /// What is due from a record on, and where to go on.
    pub look: fn(&View, N, Moment) -> (Vec<Act>, N),
    /// How long it rests after a look that changed nothing.
    pub idle: Duration,
    /// How long after one that did.
    pub busy: Duration,
}

impl<N: Copy + Send + 'static> Rounds<N> {
    /// Works until the node stops.
    pub async fn run(self, edge: Arc<Edge>) {
        let Self { first: mut next, look, idle, busy } = self;
        let (mut closing, mut pause) = (edge.closing.clone(), idle);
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
            let looked = tokio::task::spawn_blocking(move || look(&view, next, now));
            let Ok((found, after)) = looked.await else { continue };
            next = after;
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
                Err(error) => tracing::debug!(%error, "what is due waits for the next round"),
            }
        }
    }
}
