//! `cupo snapshot status` and `cupo snapshot list`: the state of continuous backups.

use super::error_text;
use crate::commands::nodes::call_each;
use crate::commands::{CommandError, Context};
use api::v1::backup_service_client::BackupServiceClient;
use api::v1::{Backup, GetBackupStatusRequest, GetBackupStatusResponse, ListBackupsRequest};
use client::call;
use configuration::NodeFlags;
use i18n::t;
use output::{Cell, sheet, tables};
use prost_types::Timestamp;
use std::path::Path;

sheet! {
    /// A server's upload progress, or the error that prevented reading it.
    STATUS status_row(address: &str, status: &GetBackupStatusResponse, problem: &str) {
        "address" t!("column-snapshot-address") => Cell::text(address);
        "uploader" t!("backup-column-uploader") => Cell::Flag(status.uploader);
        "snapshot_time" t!("backup-column-snapshot-time") => time_cell(status.snapshot_time);
        "complete_until_time" t!("backup-column-complete-until") =>
            time_cell(status.complete_until_time);
        "problem" t!("column-snapshot-problem") => Cell::text(problem);
        "pending_history_revision" t!("backup-column-pending-history") =>
            status.pending_history_revision.map_or(Cell::Empty, Cell::Number);
    }
}

sheet! {
    /// A table row for a snapshot in the backup storage.
    BACKUP backup_row(backup: &Backup) {
        "create_time" t!("backup-column-create-time") => time_cell(backup.create_time);
        "incarnation" t!("column-restored-incarnation") => Cell::Number(backup.incarnation);
        "revision" t!("column-snapshot-revision") => Cell::Number(backup.revision);
        "size_bytes" t!("backup-column-size") => Cell::Count(backup.size_bytes);
    }
}

pub(super) fn time_cell(time: Option<Timestamp>) -> Cell {
    tables::moment(time.as_ref(), tables::NO_FACILITY)
}

/// Prints each server's upload progress. Returns whether backups are working: some server has
/// uploaded a complete backup and reports no error.
pub(super) async fn status(context: &Context) -> Result<bool, CommandError> {
    let request = GetBackupStatusRequest {};
    // Call every member, because only the leader uploads and `--cluster` may not list it.
    let nodes = call_each(context, &[], call!(BackupServiceClient::get_backup_status, request));
    let responses: Vec<_> =
        nodes.await?.into_iter().map(|node| (node.address, node.result)).collect();
    let rows = responses.iter().map(|(address, response)| match response {
        Ok(status) if status.enabled => status_row(address, status, &status.last_error),
        Ok(status) => status_row(address, status, t!(context.language, "backup-not-configured")),
        Err(_) => status_row(address, &Default::default(), &error_text(context, response)),
    });
    context.print_table(&STATUS, &rows.collect::<Vec<_>>())?;
    let mut statuses = responses.iter().filter_map(|(_, response)| response.as_ref().ok());
    let is_working =
        statuses.any(|status| status.complete_until_time.is_some() && status.last_error.is_empty());
    if !is_working {
        context.print_notice(t!("backup-not-uploading").into());
    }
    Ok(is_working)
}

/// Prints the snapshots in the backup storage. With `config`, reads the storage directly using that
/// node's configuration; otherwise asks the cluster.
pub(super) async fn list(context: &Context, config: Option<&Path>) -> Result<(), CommandError> {
    let backups = match config {
        Some(file) => {
            node::backups::list(&configuration::read(file, None, &NodeFlags::default())?)?
        }
        None => list_from_cluster(context).await?,
    };
    context.print_all(&BACKUP, &backups, backup_row)?;
    context.print_list_footer(backups.len(), String::new());
    Ok(())
}

async fn list_from_cluster(context: &Context) -> Result<Vec<Backup>, CommandError> {
    let request = ListBackupsRequest { page_size: i32::MAX, page_token: String::new() };
    let pages = client::pages!(BackupServiceClient::list_backups, request);
    Ok(pages.collect(&context.session, |page| page.backups).await?)
}
