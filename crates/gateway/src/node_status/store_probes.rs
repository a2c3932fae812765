//! Checks that this node can write backups and documents, at its start and from then on. A follower
//! uploads no backups, so it would otherwise find out only once it leads.

use crate::blocking::run_blocking;
use crate::limits::STORE_PROBE_INTERVAL;
use crate::state::GatewayState;
use std::pin::pin;
use std::sync::Arc;
use tokio::time::{sleep, timeout};

/// The name of the task in logs and status.
pub(crate) const TASK_NAME: &str = "store-probes";

/// Probes each configured store.
pub(crate) async fn run(gateway: Arc<GatewayState>) {
    let settings = &gateway.settings;
    tokio::join!(
        probe(&gateway, "backups", settings.backup_listing.as_ref(), |it, name| it
            .check_writable(name)),
        probe(&gateway, "documents", settings.documents.as_ref(), |it, name| it
            .check_writable(name)),
    );
}

async fn probe<S: ?Sized + Send + Sync + 'static>(
    gateway: &GatewayState,
    label: &'static str,
    store: Option<&Arc<S>>,
    check: fn(&S, &str) -> Result<(), String>,
) {
    let Some(store) = store else { return std::future::pending().await };
    let record = |result: Result<(), String>| {
        let previous = gateway.monitor.store_probes().insert(label, result.clone());
        match (result, previous) {
            (Err(error), None | Some(Ok(()))) => {
                tracing::warn!(store = label, error, "store is not writable");
            }
            (Ok(()), Some(Err(_))) => tracing::info!(store = label, "store is writable again"),
            _ => {}
        }
    };

    loop {
        let store = Arc::clone(store);
        let name = format!("node-{}", gateway.replica.status().node.0);
        let mut checking = pin!(run_blocking(move || check(&store, &name)));
        if let Ok(result) = timeout(STORE_PROBE_INTERVAL, &mut checking).await {
            record(result);
        } else {
            // Keep waiting, because each new probe of a hung mount would block another thread.
            record(Err(String::from("timed out")));
            record(checking.await);
        }
        sleep(STORE_PROBE_INTERVAL).await;
    }
}
