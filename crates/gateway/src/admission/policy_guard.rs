//! Keeps a cluster without a policy from booking, because it would check no legal basis and know no
//! pathway.
//!
//! The gateway has this rule, since it also applies at feature level 12. A policy is never
//! removed, so the check cannot race with the commit.

use crate::errors::ApiError;
use api::v1::ErrorReason;
use ledger::{Command, Operation};
use replica::{Consistency, Instant, Replica};

/// Rejects commands that ask for a new place while the cluster has no policy.
pub(crate) async fn check_policy_exists(
    replica: &Replica,
    commands: &[Command],
    deadline: Instant,
) -> Result<(), ApiError> {
    if !commands.iter().any(|it| asks_for_place(&it.operation))
        || replica.with_latest_view(|view| view.policy().is_some())
    {
        return Ok(());
    }

    // This node may not have applied the first policy yet.
    let view = Box::pin(replica.read(Consistency::Linearizable, deadline)).await?;
    view.policy().map(drop).ok_or_else(|| ErrorReason::PolicyMissing.into())
}

/// Whether an operation asks for a new place. Existing bookings can still be moved and finished.
const fn asks_for_place(operation: &Operation) -> bool {
    matches!(
        operation,
        Operation::Hold(_)
            | Operation::BookSeries(_)
            | Operation::BookStudy(_)
            | Operation::JoinWaiting(_)
            | Operation::RequestReferral(_)
            | Operation::ReturnReferral(_)
            | Operation::AddIncidentPatients(_)
    )
}
