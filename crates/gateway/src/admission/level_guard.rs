//! Keeps a cluster below [`FeatureLevel::OLDEST_SERVED`] from serving its outdated rules, and
//! raises it to that level.

use crate::errors::ApiError;
use crate::limits::{LEVEL_RAISE_INTERVAL, LEVEL_RAISE_TIMEOUT};
use api::v1::ErrorReason;
use ledger::Rejection;
use ledger::model::FeatureLevel;
use replica::{Consistency, Instant, Replica};

/// The name of [`raise_level`] in logs and status.
pub(crate) const TASK_NAME: &str = "feature-level";

/// The methods that an operator needs to finish an upgrade, besides those that report the status.
pub(super) const UPGRADE_METHODS: [&str; 6] = [
    "/cupo.v1.ClusterService/ConfirmTime",
    "/cupo.v1.ClusterService/Initialize",
    "/cupo.v1.ClusterService/Join",
    "/cupo.v1.ClusterService/Remove",
    "/cupo.v1.ClusterService/Replace",
    "/cupo.v1.ClusterService/Upgrade",
];

/// Fails unless the cluster has reached a level that is served. A level is never lowered, so the
/// check cannot race with the call.
pub(crate) async fn check_level_is_served(
    replica: &Replica,
    deadline: Instant,
) -> Result<(), ApiError> {
    if replica.is_level_served() {
        return Ok(());
    }

    // This node may not have applied the raise yet.
    let view = Box::pin(replica.read(Consistency::Linearizable, deadline)).await;
    if view.or(Err(ErrorReason::NotReady))?.level() < FeatureLevel::OLDEST_SERVED {
        return Err(Rejection::UpgradeUnfinished { level: FeatureLevel::OLDEST_SERVED }.into());
    }
    Ok(())
}

/// Raises the level while this node is the leader, and returns once any leader has done so.
pub(crate) async fn raise_level(replica: Replica) {
    let mut last_error = None;
    while !replica.is_level_served() {
        // A leader waits one interval, in which `Initialize` raises a new cluster further.
        let was_leader = replica.is_leader();
        tokio::time::sleep(LEVEL_RAISE_INTERVAL).await;
        if !was_leader || !replica.is_leader() || replica.is_level_served() {
            continue;
        }

        match replica.raise_to_oldest_served(Instant::now() + LEVEL_RAISE_TIMEOUT).await {
            Ok(()) => tracing::info!(level = %FeatureLevel::OLDEST_SERVED, "feature level raised"),
            Err(error) if last_error.as_ref() == Some(&error) => {}
            Err(error) => {
                tracing::warn!(%error, "the cluster serves no clients until its level is raised");
                last_error = Some(error);
            }
        }
    }
}
