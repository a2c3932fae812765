//! Streams an export of the journal. It consists of a header, the event batches interleaved with
//! signed Merkle tree heads, and an end marker.

use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::journal::index_wait::require_index;
use crate::journal::tree_head::{TreeResult, head_at, revision_not_reached};
use crate::limits::{EXPORT_CHUNK_BYTES, JOURNAL_BATCHES_PER_STEP};
use crate::state::GatewayState;
use crate::streams::{ResponseStream, parse_export_destination, until_shutdown};
use api::v1;
use api::v1::ErrorReason;
use audit::SignedHead;
use audit::export::{self, BaseState, Header};
use audit::limits::BATCHES_PER_HEAD;
use futures::{StreamExt, stream};
use ledger::model::{ExportKind, Revision, Text};
use ledger::operations::RecordExport;
use replica::LeafBatches;
use replica::history::{HistoryError, Tree, TreeHead};
use std::sync::Arc;

/// An export, as a stream of chunks.
pub(crate) type Export = ResponseStream<v1::ExportResponse>;

/// Opens an export.
pub(crate) async fn open(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: v1::ExportRequest,
) -> Result<Export, ApiError> {
    let permit = gateway.admission.stream_permit()?;
    let to = parse_export_destination(gateway, &input.jurisdiction)?;
    if input.last == 0 {
        // The export ends where the index does, which is years ago during a rebuild.
        let latest = gateway.replica.with_latest_view(|view| view.revision());
        require_index(gateway, latest, None).await?;
    }
    let (base, end) = gateway.read_tree(move |tree| export_bounds(tree, &input)).await??;
    let first = Revision(base.revision + 1);
    let last = end.revision;
    let country = Text::new(to.as_str()).unwrap_or_default();
    let export = RecordExport { kind: ExportKind::Journal, first, last, to: country };
    gateway.record_export(call, None, export).await?;
    let identity = gateway.signing_identity()?;
    let header = Header {
        cluster: identity.cluster.clone(),
        incarnation: gateway.replica.view().incarnation(),
        node: identity.node,
        from: identity.jurisdiction,
        to,
        last_revision: end.revision.0,
        public_key: identity.signer.public_key(),
        base,
    };
    let language = call.language;
    let leaves = gateway.replica.journal_leaves(Revision(header.base.revision + 1));
    let unsent_bytes = export::encode_preamble(&header);
    let exporter = Exporter {
        gateway: Arc::clone(gateway),
        header,
        leaves,
        unsent_bytes,
        batches: 0,
        ended: false,
    };
    let chunks = stream::unfold(Some(exporter), |exporter| async move {
        match exporter?.next().await {
            Ok(next) => next.map(|(chunk, exporter)| (Ok(chunk), Some(exporter))),
            Err(error) => Some((Err(error), None)),
        }
    })
    .map(move |chunk| {
        let _permit = &permit;
        let content = chunk.map_err(|error: ApiError| error.status(language))?;
        Ok(v1::ExportResponse { content: content.into() })
    });
    Ok(until_shutdown(gateway, call, chunks))
}

/// Returns the tree state before the export's first batch and after its last.
fn export_bounds(
    tree: &Tree<'_>,
    input: &v1::ExportRequest,
) -> Result<TreeResult<(BaseState, TreeHead)>, HistoryError> {
    let end = match head_at(tree, Some(input.last).filter(|last| *last > 0))? {
        Ok(end) => end,
        Err(error) => return Ok(Err(error)),
    };
    let first = if input.first == 0 { tree.first_retained() } else { Revision(input.first) };
    let before = match tree.leaf_containing(first)? {
        Some(leaf) if leaf.number < end.batches => leaf.number,
        _ => return revision_not_reached(tree).map(Err),
    };
    let (Some(tree_head), Some(frontier)) = (tree.head_at(before)?, tree.frontier(before)?) else {
        return revision_not_reached(tree).map(Err);
    };
    let base = BaseState {
        revision: tree_head.revision.0,
        chain_head: tree_head.chain_head,
        event_count: tree_head.events,
        moment: tree_head.moment.micros(),
        tree: frontier,
    };
    Ok(Ok((base, end)))
}

struct Exporter {
    gateway: Arc<GatewayState>,
    header: Header,
    leaves: LeafBatches,
    /// Encoded bytes not yet sent.
    unsent_bytes: Vec<u8>,
    batches: u64,
    ended: bool,
}

impl Exporter {
    async fn next(mut self) -> Result<Option<(Vec<u8>, Self)>, ApiError> {
        while !self.ended && self.unsent_bytes.len() < EXPORT_CHUNK_BYTES {
            let step = spawn_blocking(move || self.encode_next_batches().map(|()| self));
            self = step.await.map_err(|_| ErrorReason::Stopping)??;
        }
        if self.unsent_bytes.is_empty() {
            return Ok(None);
        }
        let rest = self.unsent_bytes.split_off(EXPORT_CHUNK_BYTES.min(self.unsent_bytes.len()));
        let chunk = std::mem::replace(&mut self.unsent_bytes, rest);
        Ok(Some((chunk, self)))
    }

    /// Encodes up to `JOURNAL_BATCHES_PER_STEP` batches, and the export's trailer after its last
    /// batch.
    fn encode_next_batches(&mut self) -> Result<(), ApiError> {
        for _ in 0..JOURNAL_BATCHES_PER_STEP {
            let Some(batch) = self.leaves.next() else {
                let problem = "the journal ends before the index does".to_owned();
                return Err(ApiError::lower_layer_failure(
                    ErrorReason::HistoryUnavailable,
                    problem,
                ));
            };
            let batch = batch?;
            let first = batch.first().0;
            let last = batch.last().0;
            export::append_batch(
                &mut self.unsent_bytes,
                first,
                last,
                batch.head(),
                batch.payload(),
            );
            self.batches += 1;
            let is_last = last >= self.header.last_revision;
            if is_last || self.batches.is_multiple_of(BATCHES_PER_HEAD) {
                let head = self.sign(last)?;
                export::append_head(&mut self.unsent_bytes, &head);
            }
            if is_last {
                let signer = &self.gateway.signing_identity()?.signer;
                export::append_trailer(&mut self.unsent_bytes, &self.header, self.batches, signer);
                self.ended = true;
                return Ok(());
            }
            if self.unsent_bytes.len() >= EXPORT_CHUNK_BYTES {
                return Ok(());
            }
        }
        Ok(())
    }

    fn sign(&self, revision: u64) -> Result<SignedHead, ApiError> {
        let tree_head =
            self.gateway.replica.with_merkle_tree(|tree| head_at(tree, Some(revision)))??;
        self.gateway.sign(tree_head)
    }
}
