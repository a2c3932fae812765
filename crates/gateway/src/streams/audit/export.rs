//! An export of the journal: header, batches, signed heads, end.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::{EXPORT_PIECE_BYTES, JOURNAL_BATCHES_PER_STEP};
use crate::standing::{OfTree, ahead, end_of};
use crate::state::Edge;
use crate::streams::{Answer, destination, until_closing};
use audit::SignedHead;
use audit::export::{self, Base, Header};
use audit::limits::BATCHES_PER_HEAD;
use futures::{StreamExt, stream};
use ledger::model::{Extract, Revision, Text};
use ledger::operations::HandOut;
use replica::Leaves;
use replica::history::{HistoryError, Standing, Tree};
use std::sync::Arc;
use wire::v1;
use wire::v1::ErrorReason;

/// An export, as a stream of chunks.
pub(crate) type Export = Answer<v1::ExportResponse>;

/// Opens an export.
pub(crate) async fn open(
    edge: &Arc<Edge>,
    call: &Call,
    asked: v1::ExportRequest,
) -> Result<Export, Complaint> {
    let permit = edge.admission.stream()?;
    let to = destination(edge, &asked.jurisdiction)?;
    let (base, end) = edge.of_tree(move |tree| range(tree, &asked)).await??;
    let (first, last) = (Revision(base.revision + 1), end.revision);
    let country = Text::new(to.as_str()).unwrap_or_default();
    let what = HandOut { extract: Extract::Journal, first, last, to: country };
    edge.hand_out(call, None, what).await?;
    let own = edge.attestation()?;
    let header = Header {
        cluster: own.cluster.clone(),
        incarnation: edge.replica.view().incarnation(),
        node: own.node,
        from: own.jurisdiction,
        to,
        last: end.revision.0,
        key: own.signer.key(),
        base,
    };
    let language = call.language;
    let leaves = edge.replica.leaves(Revision(header.base.revision + 1));
    let (out, batches) = (export::begin(&header), 0);
    let exporter = Exporter { edge: Arc::clone(edge), header, leaves, out, batches, ended: false };
    let pieces = stream::unfold(Some(exporter), |exporter| async move {
        match exporter?.next().await {
            Ok(next) => next.map(|(piece, exporter)| (Ok(piece), Some(exporter))),
            Err(complaint) => Some((Err(complaint), None)),
        }
    });
    let pieces = pieces.map(move |piece| {
        let _as_long_as_the_stream = &permit;
        let content = piece.map_err(|complaint: Complaint| complaint.status(language))?;
        Ok(v1::ExportResponse { content: content.into() })
    });
    Ok(until_closing(edge, call, pieces))
}

/// Returns the tree state before the export's first batch and after its last.
fn range(
    tree: &Tree<'_>,
    asked: &v1::ExportRequest,
) -> Result<OfTree<(Base, Standing)>, HistoryError> {
    let end = match end_of(tree, Some(asked.last).filter(|last| *last > 0))? {
        Ok(end) => end,
        Err(complaint) => return Ok(Err(complaint)),
    };
    let first = if asked.first == 0 { tree.first() } else { Revision(asked.first) };
    let before = match tree.leaf_of(first)? {
        Some(leaf) if leaf.number < end.batches => leaf.number,
        _ => return ahead(tree).map(Err),
    };
    let (Some(at), Some(frontier)) = (tree.standing(before)?, tree.frontier(before)?) else {
        return ahead(tree).map(Err);
    };
    let base = Base {
        revision: at.revision.0,
        chain: at.chain,
        events: at.events,
        moment: at.moment.micros(),
        tree: frontier,
    };
    Ok(Ok((base, end)))
}

struct Exporter {
    edge: Arc<Edge>,
    header: Header,
    leaves: Leaves,
    /// Encoded bytes not yet sent.
    out: Vec<u8>,
    batches: u64,
    ended: bool,
}

impl Exporter {
    async fn next(mut self) -> Result<Option<(Vec<u8>, Self)>, Complaint> {
        while !self.ended && self.out.len() < EXPORT_PIECE_BYTES {
            let step = tokio::task::spawn_blocking(move || self.step().map(|()| self));
            self = step.await.map_err(|_| ErrorReason::Stopping)??;
        }
        if self.out.is_empty() {
            return Ok(None);
        }
        let rest = self.out.split_off(EXPORT_PIECE_BYTES.min(self.out.len()));
        let piece = std::mem::replace(&mut self.out, rest);
        Ok(Some((piece, self)))
    }

    /// Encodes some batches, and the trailer after the last one.
    fn step(&mut self) -> Result<(), Complaint> {
        for _ in 0..JOURNAL_BATCHES_PER_STEP {
            let Some(batch) = self.leaves.next() else {
                let problem = "the journal ends before the index does".to_owned();
                return Err(Complaint::failed(ErrorReason::HistoryUnavailable, problem));
            };
            let batch = batch?;
            let (first, last) = (batch.first().0, batch.last().0);
            export::batch(&mut self.out, first, last, batch.head(), batch.payload());
            self.batches += 1;
            let is_last = last >= self.header.last;
            if is_last || self.batches.is_multiple_of(BATCHES_PER_HEAD) {
                let head = self.sign(last)?;
                export::head(&mut self.out, &head);
            }
            if is_last {
                let signer = &self.edge.attestation()?.signer;
                export::end(&mut self.out, &self.header, self.batches, signer);
                self.ended = true;
                return Ok(());
            }
            if self.out.len() >= EXPORT_PIECE_BYTES {
                return Ok(());
            }
        }
        Ok(())
    }

    fn sign(&self, revision: u64) -> Result<SignedHead, Complaint> {
        let at = self.edge.replica.tree(|tree| end_of(tree, Some(revision)))??;
        self.edge.sign(at)
    }
}
