//! Starts the background tasks of a node's gateway.

use crate::admission::level_guard;
use crate::limits::READINESS_INTERVAL;
use crate::messaging;
use crate::node_status::health;
use crate::node_status::store_probes;
use crate::presence;
use crate::services::DocumentHandler;
use crate::state::GatewayState;
use crate::state::read_audit;
use futures::FutureExt;
use ledger::Operation;
use replica::{Instant, Role};
use std::sync::Arc;
use tokio::task::JoinSet;
use workers::restart_on_panic;

/// Starts the audit logging of reads and the leader's workers. Dropping the set aborts them.
pub(crate) fn start(gateway: &Arc<GatewayState>) -> JoinSet<()> {
    let mut tasks = JoinSet::new();
    tasks.spawn(
        run_supervised(gateway, level_guard::TASK_NAME, |gateway| {
            level_guard::raise_level(gateway.replica.clone())
        })
        .boxed(),
    );
    tasks.spawn(run_supervised(gateway, read_audit::TASK_NAME, flush_read_audit).boxed());
    tasks.spawn(run_supervised(gateway, presence::TASK_NAME, commit_presence).boxed());
    tasks.spawn(run_supervised(gateway, health::TASK_NAME, health::run_checks).boxed());
    tasks.spawn(run_supervised(gateway, store_probes::TASK_NAME, store_probes::run).boxed());
    tasks.spawn(run_supervised(gateway, messaging::TASK_NAME, messaging::run_worker).boxed());
    tasks.spawn(
        run_supervised(gateway, DocumentHandler::TASK_NAME, DocumentHandler::maintain_store)
            .boxed(),
    );
    tasks.spawn(
        run_supervised(gateway, crate::bed_monitor::TASK_NAME, |gateway| async move {
            let directory = gateway.settings.data_directory.as_deref();
            gateway.bed_monitor.sample_forever(&gateway.replica, &*gateway.clock, directory).await;
        })
        .boxed(),
    );
    tasks.spawn(
        run_supervised(gateway, crate::state::figure_feed::TASK_NAME, |gateway| async move {
            let directory = gateway.settings.data_directory.as_deref();
            gateway.figures.follow_forever(&gateway.replica, directory).await;
        })
        .boxed(),
    );
    if gateway.settings.runs_dispatcher {
        let node = gateway.worker_node();
        tasks.spawn(async move { workers::run(&node).await }.boxed());
    }
    tasks
}

/// Runs a task until it returns, and restarts it after each panic.
pub(crate) fn run_supervised<T, F>(
    gateway: &Arc<GatewayState>,
    name: &'static str,
    task: T,
) -> impl Future<Output = ()> + use<T, F>
where
    T: Fn(Arc<GatewayState>) -> F,
    F: Future<Output = ()>,
{
    let gateway = Arc::clone(gateway);
    restart_on_panic(gateway.replica.failures().clone(), name, move || task(Arc::clone(&gateway)))
}

/// Commits the facilities' presence reports. The leader also advances the ledger's time when a
/// facility goes silent in an idle cluster.
async fn commit_presence(gateway: Arc<GatewayState>) {
    loop {
        tokio::time::sleep(presence::COMMIT_INTERVAL).await;
        let mut operations = gateway.presence.take();
        if !gateway.accepts_requests() {
            continue;
        }

        if operations.is_empty()
            && gateway.replica.status().role == Role::Leader
            && presence::is_view_outdated(&gateway.replica.view(), gateway.clock.now())
        {
            operations.push(Operation::Tick);
        }
        gateway.propose_for_worker(presence::TASK_NAME, operations).await;
    }
}

/// Writes the queued audit records of reads to the journal whenever the cluster has a quorum.
async fn flush_read_audit(gateway: Arc<GatewayState>) {
    let deadline = || Instant::now() + gateway.settings.deadline_default;
    loop {
        tokio::time::sleep(READINESS_INTERVAL).await;
        while gateway.accepts_requests()
            && let Some(batch) = gateway.read_audit.take_batch(gateway.replica.failures())
        {
            if !gateway.read_audit.record(&gateway.replica, batch, deadline()).await {
                break;
            }
        }
    }
}
