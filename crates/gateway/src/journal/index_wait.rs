//! Waits for this node's history index, so that no response silently lacks recent events.

use crate::state::GatewayState;
use ledger::model::Revision;
use replica::history::{HistoryError, HistoryToken};
use std::time::Duration;

/// The maximum number of polls while waiting for the index. With [`INDEX_POLL_INTERVAL`], the wait
/// is two seconds in total.
const INDEX_POLLS_MAX: u32 = 400;
/// The interval between two polls while waiting for the history index to catch up.
const INDEX_POLL_INTERVAL: Duration = Duration::from_millis(5);

/// Waits briefly for the index to reach `revision`, and fails if it does not, because the result
/// would be incomplete. A later page needs only the revision of its `token`.
pub(crate) async fn require_index(
    gateway: &GatewayState,
    revision: Revision,
    token: Option<&HistoryToken>,
) -> Result<(), HistoryError> {
    let requested = token.map_or(revision, |token| token.revision().min(revision));
    wait_for_index(gateway, requested).await;
    let indexed = gateway.replica.history_revision().ok_or(HistoryError::NotReady)?;
    if indexed < requested {
        return Err(HistoryError::IndexBehind { revision: indexed.0, requested: requested.0 });
    }
    Ok(())
}

/// Waits briefly for the index to reach `revision`, so that a caller finds a booking just made. The
/// index follows the journal, which is written with a short delay, and opens shortly after the node
/// starts. A restored node opens it only after downloading its old journal, which takes too long.
pub(crate) async fn wait_for_index(gateway: &GatewayState, revision: Revision) {
    for _ in 0..INDEX_POLLS_MAX {
        let is_done = match gateway.replica.history_revision() {
            Some(indexed) => indexed >= revision,
            None => gateway.replica.pending_history().is_some(),
        };
        if is_done {
            return;
        }

        gateway.replica.hasten_journal(revision);
        gateway.replica.prioritize_indexing();
        tokio::time::sleep(INDEX_POLL_INTERVAL).await;
    }
}

/// Fails while a restored node downloads its old journal. Call it before journalling a read:
/// such a node fails at once, so a client's retries would record hundreds of reads of nothing.
pub(crate) fn require_whole_journal(gateway: &GatewayState) -> Result<(), HistoryError> {
    match gateway.replica.pending_history() {
        Some(_) => Err(HistoryError::JournalIncomplete),
        None => Ok(()),
    }
}
