//! Streams this node's newest checkpoint to a client, as a backup.

use super::{ResponseStream, parse_export_destination, until_shutdown};
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::v1;
use api::v1::ErrorReason;
use futures::{StreamExt, stream};
use ledger::model::{ExportKind, Revision, Text};
use ledger::operations::RecordExport;
use replica::CheckpointBackup;
use std::sync::Arc;
use v1::copy_snapshot_response::Part;

/// A checkpoint, as a stream of parts.
pub(crate) type SnapshotCopy = ResponseStream<v1::CopySnapshotResponse>;

/// Opens the newest checkpoint. Each chunk is read when the connection can take it.
pub(crate) async fn open(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::CopySnapshotRequest,
) -> Result<SnapshotCopy, ApiError> {
    let permit = gateway.admission.stream_permit()?;
    let to = parse_export_destination(gateway, &input.jurisdiction)?;
    let failed =
        |problem: String| ApiError::lower_layer_failure(ErrorReason::SnapshotFailed, problem);
    let newest = gateway.replica.backup_checkpoint().await.map_err(failed)?;
    let checkpoint = newest.ok_or_else(|| failed("this node has no checkpoint yet".to_owned()))?;
    let first = Revision::ZERO;
    let last = checkpoint.revision();
    let to = Text::new(to.as_str()).unwrap_or_default();
    gateway
        .record_export(call, None, RecordExport { kind: ExportKind::Backup, first, last, to })
        .await?;
    let checkpoint = Arc::new(checkpoint);
    let language = call.language;
    let parts = stream::iter(0..=checkpoint.chunk_count()).then(move |index| {
        let _permit = &permit;
        let checkpoint = Arc::clone(&checkpoint);
        async move {
            let read = spawn_blocking(move || read_checkpoint_part(&checkpoint, index)).await;
            let part = read.unwrap_or(Err(ErrorReason::Stopping.into()));
            let part = Some(part.map_err(|error| error.status(language))?);
            Ok(v1::CopySnapshotResponse { part })
        }
    });
    Ok(until_shutdown(gateway, call, parts))
}

/// Returns chunk `index`, or the end marker after the last chunk.
fn read_checkpoint_part(checkpoint: &CheckpointBackup, index: usize) -> Result<Part, ApiError> {
    let Some(chunk) = checkpoint.chunk(index) else {
        return Ok(Part::End(v1::SnapshotEnd {
            meta: checkpoint.meta().to_vec().into(),
            revision: checkpoint.revision().0,
            digest: format!("{:016x}", checkpoint.digest().0),
        }));
    };
    let (name, content) = chunk.map_err(|error| {
        ApiError::lower_layer_failure(ErrorReason::SnapshotFailed, error.to_string())
    })?;
    let remaining_count = checkpoint.chunk_count().saturating_sub(index + 1) as u64;
    Ok(Part::Chunk(v1::SnapshotChunk {
        name: name.to_owned(),
        content: content.into(),
        remaining_count,
    }))
}
