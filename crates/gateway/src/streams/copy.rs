//! Streams this node's newest checkpoint to a client, as a backup.

use super::{Answer, destination, until_closing};
use crate::admission::Call;
use crate::errors::Complaint;
use crate::state::Edge;
use futures::{StreamExt, stream};
use ledger::model::{Extract, Revision, Text};
use ledger::operations::HandOut;
use replica::CheckpointCopy;
use std::sync::Arc;
use v1::copy_snapshot_response::Part;
use wire::v1;
use wire::v1::ErrorReason;

/// A checkpoint, as a stream of parts.
pub(crate) type SnapshotCopy = Answer<v1::CopySnapshotResponse>;

/// Opens the newest checkpoint. Each chunk is read when the connection can take it.
pub(crate) async fn open(
    edge: &Arc<Edge>,
    call: &Call,
    asked: &v1::CopySnapshotRequest,
) -> Result<SnapshotCopy, Complaint> {
    let permit = edge.admission.stream()?;
    let to = destination(edge, &asked.jurisdiction)?;
    let failed = |problem: String| Complaint::failed(ErrorReason::SnapshotFailed, problem);
    let newest = edge.replica.checkpoint_to_keep().await.map_err(failed)?;
    let copy = newest.ok_or_else(|| failed("this node has no checkpoint yet".to_owned()))?;
    let (first, last, to) = (Revision::ZERO, copy.revision(), Text::new(to.as_str()));
    let to = to.unwrap_or_default();
    edge.hand_out(call, None, HandOut { extract: Extract::Copy, first, last, to }).await?;
    let (copy, language) = (Arc::new(copy), call.language);
    let parts = stream::iter(0..=copy.chunk_count()).then(move |at| {
        let _as_long_as_the_stream = &permit;
        let copy = Arc::clone(&copy);
        async move {
            let read = tokio::task::spawn_blocking(move || part(&copy, at)).await;
            let part = read.unwrap_or(Err(ErrorReason::Stopping.into()));
            let part = Some(part.map_err(|complaint| complaint.status(language))?);
            Ok(v1::CopySnapshotResponse { part })
        }
    });
    Ok(until_closing(edge, call, parts))
}

/// Returns chunk `at`, or the end marker after the last chunk.
fn part(copy: &CheckpointCopy, at: usize) -> Result<Part, Complaint> {
    let Some(chunk) = copy.chunk(at) else {
        return Ok(Part::End(v1::SnapshotEnd {
            meta: copy.meta().to_vec().into(),
            revision: copy.revision().0,
            digest: format!("{:016x}", copy.digest().0),
        }));
    };
    let (name, content) =
        chunk.map_err(|error| Complaint::failed(ErrorReason::SnapshotFailed, error.to_string()))?;
    let remaining_count = copy.chunk_count().saturating_sub(at + 1) as u64;
    Ok(Part::Chunk(v1::SnapshotChunk {
        name: name.to_owned(),
        content: content.into(),
        remaining_count,
    }))
}
