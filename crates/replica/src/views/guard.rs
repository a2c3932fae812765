//! Keeps calls and streams from using an unloaded ledger.
//!
//! A follower has memory for only one ledger, so it frees the old one before it loads the leader's
//! checkpoint. It waits until raft has accepted that checkpoint, because until then another leader
//! may send entries for the old ledger.
//!
//! During the load, readers get a stand-in. It has the policy, accounts and revocations, which an
//! empty ledger would not enforce, but no patients' records. Calls must therefore run under a
//! `LedgerGuard`, and a background task that reads those records on a follower must check
//! `is_unloaded`.

use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;
use tokio::sync::watch;

/// Runs work only until this node unloads its ledger to install a checkpoint.
#[derive(Debug)]
pub struct LedgerGuard {
    /// An unseen change means that the ledger was unloaded.
    is_loading: watch::Receiver<bool>,
}

impl LedgerGuard {
    pub(super) fn new(mut is_loading: watch::Receiver<bool>) -> Self {
        if *is_loading.borrow_and_update() {
            is_loading.mark_changed();
        }
        Self { is_loading }
    }

    /// Returns whether the ledger has been complete ever since this guard was created.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        matches!(self.is_loading.has_changed(), Ok(false))
    }

    /// Returns the result of `work`. If the guard becomes invalid, it drops the work and the views
    /// that it holds, and returns `None`.
    pub async fn run<T>(&self, work: impl Future<Output = T>) -> Option<T> {
        let mut signal = self.is_loading.clone();
        let mut unloaded = pin!(signal.changed());
        let mut work = pin!(work);

        poll_fn(|context| {
            if !self.is_valid() {
                return Poll::Ready(None);
            }
            match work.as_mut().poll(context) {
                // Another thread may have unloaded the ledger during this poll.
                Poll::Ready(result) => Poll::Ready(self.is_valid().then_some(result)),
                // Most reads end in their first poll, and so never register for the signal.
                Poll::Pending => unloaded.as_mut().poll(context).map(|_| None),
            }
        })
        .await
    }
}
