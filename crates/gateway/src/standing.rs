//! The journal's Merkle tree head, signed by this node.

use crate::errors::Complaint;
use crate::settings::Attestation;
use crate::state::Edge;
use audit::{Head, SignedHead};
use ledger::model::Revision;
use replica::history::{HistoryError, Standing, Tree};
use wire::v1::ErrorReason;

/// A result from the Merkle tree, or the error for a revision that it has not reached.
pub(crate) type OfTree<T> = Result<T, Complaint>;

impl Edge {
    /// Reads the Merkle tree from disk on a blocking thread.
    pub(crate) async fn of_tree<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Tree<'_>) -> Result<T, HistoryError> + Send + 'static,
    ) -> Result<T, Complaint> {
        let replica = self.replica.clone();
        let read = tokio::task::spawn_blocking(move || replica.tree(read)).await;
        Ok(read.map_err(|_| ErrorReason::Stopping)??)
    }

    /// Returns this node's signing identity.
    pub(crate) fn attestation(&self) -> Result<&Attestation, Complaint> {
        let own = self.settings.attestation.as_ref();
        own.ok_or_else(|| {
            Complaint::failed(ErrorReason::HistoryUnavailable, "this node has no signing key")
        })
    }

    /// Signs a tree head.
    pub(crate) fn sign(&self, at: Standing) -> Result<SignedHead, Complaint> {
        let own = self.attestation()?;
        Ok(own.signer.sign(Head {
            cluster: own.cluster.clone(),
            incarnation: self.replica.view().incarnation(),
            node: own.node,
            jurisdiction: own.jurisdiction,
            revision: at.revision.0,
            batches: at.batches,
            events: at.events,
            chain: at.chain,
            root: at.root,
            moment: at.moment.micros(),
        }))
    }
}

/// Returns the tree head at the end of the batch that contains a revision.
pub(crate) fn end_of(
    tree: &Tree<'_>,
    revision: Option<u64>,
) -> Result<OfTree<Standing>, HistoryError> {
    let batches = match revision {
        None => Some(tree.size()),
        Some(0) => Some(0),
        Some(revision) => tree.leaf_of(Revision(revision))?.map(|leaf| leaf.number + 1),
    };
    let standing = match batches {
        Some(batches) => tree.standing(batches)?,
        None => None,
    };
    match standing {
        Some(standing) => Ok(Ok(standing)),
        None => ahead(tree).map(Err),
    }
}

/// Returns the error for a revision that the tree has not reached.
pub(crate) fn ahead(tree: &Tree<'_>) -> Result<Complaint, HistoryError> {
    let newest = tree.standing(tree.size())?.map_or(Revision::ZERO, |at| at.revision);
    Ok(Complaint::ahead(newest))
}
