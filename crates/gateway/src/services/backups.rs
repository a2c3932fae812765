//! The backup service: the progress and contents of continuous backups, and a restore's worklist.

use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::limits::{BACKUP_LAG_SECONDS_MAX, PAGE_SIZE_MAX};
use crate::pagination;
use crate::recovery;
use crate::state::GatewayState;
use api::time::timestamp;
use api::v1::backup_service_server::BackupService;
use api::v1::{self, ErrorReason};
use ledger::model::{Moment, Revision};
use replica::Consistency;
use std::sync::Arc;

/// The backup service.
pub(crate) struct BackupHandler(pub Arc<GatewayState>);

impl BackupService for BackupHandler {
    unary! {
        get_backup_status(&GetBackupStatusRequest) -> GetBackupStatusResponse = status;
        list_backups(&ListBackupsRequest) -> ListBackupsResponse = list;
        verify_backup(&VerifyBackupRequest) -> VerifyBackupResponse = verify;
        list_recovery_items(&ListRecoveryItemsRequest) -> ListRecoveryItemsResponse =
            recovery::list;
        settle_recovery_item(&SettleRecoveryItemRequest) -> ChangeResponse = recovery::settle;
        report_lost_booking(&ReportLostBookingRequest) -> ReportLostBookingResponse =
            recovery::report;
    }
}

async fn status(
    gateway: &GatewayState,
    _: &CallContext,
    _: &v1::GetBackupStatusRequest,
) -> Result<v1::GetBackupStatusResponse, ApiError> {
    let progress = gateway.settings.backup.as_ref().map(|progress| progress.borrow().clone());
    let enabled = progress.is_some();
    let progress = progress.unwrap_or_default();
    let stall = describe_stall(progress.complete_until, gateway.replica.clock().now());
    Ok(v1::GetBackupStatusResponse {
        enabled,
        uploader: progress.is_uploader,
        snapshot_time: progress.snapshot_time.and_then(timestamp),
        complete_until_time: progress.complete_until.and_then(timestamp),
        last_error: progress.last_error.or(stall).unwrap_or_default(),
        pending_history_revision: gateway.replica.pending_history().map(|revision| revision.0),
        revision: gateway.replica.with_latest_view(|view| view.revision().0),
    })
}

/// Describes a backup that has stopped advancing. An upload to a network file system that is down
/// blocks instead of failing, so the uploader has no error to report.
fn describe_stall(complete_until: Option<Moment>, now: Moment) -> Option<String> {
    let lag = now.seconds_since(complete_until?);
    (lag > BACKUP_LAG_SECONDS_MAX).then(|| format!("the backup is {lag} seconds behind"))
}

async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListBackupsRequest,
) -> Result<v1::ListBackupsResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let listing =
        gateway.settings.backup_listing.clone().ok_or(ErrorReason::BackupNotConfigured)?;
    let listed = spawn_blocking(move || listing.list());
    let listed = match tokio::time::timeout_at(call.deadline, listed).await {
        Ok(listed) => listed.map_err(|_| ErrorReason::Stopping)?,
        Err(elapsed) => Err(elapsed.to_string()),
    };
    let mut backups = listed
        .map_err(|problem| ApiError::lower_layer_failure(ErrorReason::BackupUnreadable, problem))?;
    // The token is the name of the previous page's last snapshot. Older snapshots sort before it.
    backups.retain(|backup| input.page_token.is_empty() || backup.name < input.page_token);
    let has_more = backups.len() > size;
    backups.truncate(size);
    let last = if has_more { backups.last() } else { None };
    let next_page_token = last.map(|last| last.name.clone()).unwrap_or_default();
    let revision = gateway.replica.with_latest_view(|view| view.revision().0);
    Ok(v1::ListBackupsResponse { backups, next_page_token, revision })
}

async fn verify(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::VerifyBackupRequest,
) -> Result<v1::VerifyBackupResponse, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let revision = Revision(input.revision);
    let equal = if revision >= view.revision() {
        (revision, input.digest) == (view.revision(), view.digest().0)
            && input.journal_head[..] == view.journal().head
    } else if view.restorations().last().is_some_and(|last| revision.next().0 < last.first) {
        // The journal continues across a restore, but such a backup has nothing written since.
        false
    } else {
        if !gateway.replica.sync_journal().await {
            return Err(ErrorReason::Stopping.into());
        }
        let journal = gateway.replica.journal_reader();
        let head = spawn_blocking(move || journal.head_at(revision.0))
            .await
            .map_err(|_| ErrorReason::Stopping)?;
        head.is_some_and(|head| input.journal_head[..] == head)
    };
    Ok(v1::VerifyBackupResponse { equal, revision: view.revision().0 })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backup_that_stops_advancing_is_reported() {
        let until = Moment::from_seconds(1_000);
        let after = |seconds| describe_stall(Some(until), until.plus_seconds(seconds));
        assert_eq!(after(BACKUP_LAG_SECONDS_MAX), None);
        assert_eq!(after(600).as_deref(), Some("the backup is 600 seconds behind"));
        assert_eq!(describe_stall(None, until), None);
    }
}
