//! Background work on the document store: key rotation and cleanup.

use crate::document_store::{DAY_SECONDS, DocumentStore, FileId, StoreResult};
use crate::limits::{REWRAP_BATCH, REWRAP_PAUSE, TRANSFER_SECONDS, UPLOAD_SWEEP_INTERVAL};
use crate::services::documents::DocumentHandler;
use crate::state::GatewayState;
use identity::{Binding, Keys};
use ledger::model::AttachmentId;
use ledger::operations::RewrapAttachment;
use ledger::{Operation, View};
use replica::{Consistency, Instant};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

impl DocumentHandler {
    /// The name of the worker in logs and status.
    pub const TASK_NAME: &'static str = "document-store";

    /// Maintains the document store, if there is one, while this node is the leader.
    pub async fn maintain_store(gateway: Arc<GatewayState>) {
        let Some(store) = &gateway.settings.documents else { return std::future::pending().await };
        tokio::join!(
            rewrap_keys(&gateway),
            sweep_uploads(&gateway, store),
            expire_files(&gateway, store)
        );
    }
}

async fn rewrap_keys(gateway: &GatewayState) {
    let mut cursor = 0;
    loop {
        sleep(REWRAP_PAUSE).await;
        if gateway.replica.runs_workers()
            && let Some(keys) = gateway.settings.identity_keys.get()
            && keys.versions().len() > 1
        {
            let operations = rewrap_batch(&keys, &gateway.replica.view(), &mut cursor);
            gateway.propose_for_worker(DocumentHandler::TASK_NAME, operations).await;
        }
    }
}

/// Returns the operations for the attachments from `cursor` on. After the last, it starts again.
fn rewrap_batch(keys: &Keys, view: &View, cursor: &mut u64) -> Vec<Operation> {
    let from = AttachmentId(std::mem::take(cursor));
    let mut operations = Vec::new();
    for (attachment, record) in view.attachments().iter_from(from).take(REWRAP_BATCH) {
        *cursor = attachment.0 + 1;
        if let Some(file) = &record.file
            && file.key.key_version() < keys.current_version()
            && let Some(secret) = keys.decrypt(Binding::FileKey(file.id), &file.key)
            && let Some(key) = keys.encrypt(Binding::FileKey(file.id), &secret)
        {
            operations.push(Operation::RewrapAttachment(RewrapAttachment { attachment, key }));
        }
    }
    operations
}

async fn sweep_uploads(gateway: &GatewayState, store: &Arc<DocumentStore>) {
    loop {
        sleep(UPLOAD_SWEEP_INTERVAL).await;
        let deadline = Instant::now() + gateway.settings.deadline_default;
        if gateway.replica.runs_workers()
            && let Ok(view) = gateway.replica.read(Consistency::Linearizable, deadline).await
        {
            report(gateway, store.run(move |store| sweep(store, &view)).await);
        }
    }
}

fn sweep(store: &DocumentStore, view: &View) -> StoreResult<()> {
    let files = view.attachments().iter().filter_map(|(_, it)| it.file.as_ref());
    end_uploads(store, files.map(|file| FileId(file.id)), view.moment().seconds())
}

/// Ends the uploads that can no longer be attached. It goes by the ledger's time, against which a
/// command's deadline is checked, so a wrong clock cannot make it delete a file too early.
fn end_uploads(
    store: &DocumentStore,
    attached: impl Iterator<Item = FileId>,
    ledger_seconds: u64,
) -> StoreResult<()> {
    // The margin covers a command that was proposed just before its token expired.
    let before = ledger_seconds.saturating_sub(TRANSFER_SECONDS + UPLOAD_SWEEP_INTERVAL.as_secs());
    let mut uploads: BTreeMap<_, _> =
        store.uploads_before(before)?.into_iter().map(|id| (id, false)).collect();
    if uploads.is_empty() {
        return Ok(());
    }
    for id in attached {
        uploads.entry(id).and_modify(|is_attached| *is_attached = true);
    }
    uploads.into_iter().try_for_each(|(id, is_attached)| store.end(id, is_attached))
}

async fn expire_files(gateway: &GatewayState, store: &Arc<DocumentStore>) {
    loop {
        // Yesterday's time leaves operators a day to undo a jump of the clocks.
        let seconds = gateway.replica.view().moment().seconds();
        sleep(Duration::from_secs(DAY_SECONDS)).await;
        if gateway.replica.runs_workers() {
            report(gateway, store.run(move |store| store.delete_expired(seconds)).await);
        }
    }
}

fn report(gateway: &GatewayState, result: StoreResult<()>) {
    if let Err(problem) = result {
        gateway.replica.failures().record(DocumentHandler::TASK_NAME, "", &problem.en);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sweep_deletes_only_uploads_that_can_never_be_attached() {
        let folder = tempfile::tempdir().unwrap();
        let store = DocumentStore::new(blobstore::Folder(folder.path().into()), 7);
        let last_attachable = DAY_SECONDS - TRANSFER_SECONDS - api::DEADLINE_MAX.as_secs();
        let ids = [1, 2, 3, 4, last_attachable].map(FileId::new);
        for id in ids {
            store.begin(id).unwrap();
            assert_eq!(store.write(id, 0, b"part"), Ok(true));
        }
        let [_abandoned, rejected, attached, lost_in_restore, recent] = ids;
        for id in [rejected, attached] {
            assert_eq!(store.freeze(id), Ok(true));
        }
        store.end(lost_in_restore, true).unwrap();

        end_uploads(&store, std::iter::once(attached), DAY_SECONDS).unwrap();
        let kept = ids.map(|id| store.read(id, 0).unwrap().is_some());
        assert_eq!(kept, [false, false, true, true, true]);
        assert_eq!(store.uploads_before(DAY_SECONDS), Ok(vec![recent]));
    }
}
