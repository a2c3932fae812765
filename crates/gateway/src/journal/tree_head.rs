//! The journal's Merkle tree head, signed by this node.

use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::settings::SigningIdentity;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use audit::{Head, SignedHead};
use ledger::model::Revision;
use replica::history::{HistoryError, Tree, TreeHead};

/// The result of a Merkle tree query. The error means that the tree has not reached the requested
/// revision.
pub(crate) type TreeResult<T> = Result<T, ApiError>;

impl GatewayState {
    /// Reads the Merkle tree from disk on a blocking thread.
    pub(crate) async fn read_tree<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Tree<'_>) -> Result<T, HistoryError> + Send + 'static,
    ) -> Result<T, ApiError> {
        let replica = self.replica.clone();
        let read = spawn_blocking(move || replica.with_merkle_tree(read)).await;
        Ok(read.map_err(|_| ErrorReason::Stopping)??)
    }

    /// Returns this node's signing identity.
    pub(crate) fn signing_identity(&self) -> Result<&SigningIdentity, ApiError> {
        let identity = self.settings.attestation.as_ref();
        identity.ok_or_else(|| {
            ApiError::lower_layer_failure(
                ErrorReason::HistoryUnavailable,
                "this node has no signing key",
            )
        })
    }

    /// Signs a tree head.
    pub(crate) fn sign(&self, head: TreeHead) -> Result<SignedHead, ApiError> {
        let identity = self.signing_identity()?;
        Ok(identity.signer.sign(Head {
            cluster: identity.cluster.clone(),
            incarnation: self.replica.view().incarnation(),
            node: identity.node,
            jurisdiction: identity.jurisdiction,
            revision: head.revision.0,
            batches: head.batches,
            events: head.events,
            chain: head.chain_head,
            root: head.root,
            moment: head.moment.micros(),
        }))
    }
}

/// Returns the tree head at the end of the batch that contains a revision.
pub(crate) fn head_at(
    tree: &Tree<'_>,
    revision: Option<u64>,
) -> Result<TreeResult<TreeHead>, HistoryError> {
    let batches = match revision {
        None => Some(tree.size()),
        Some(0) => Some(0),
        Some(revision) => tree.leaf_containing(Revision(revision))?.map(|leaf| leaf.number + 1),
    };
    let head_found = match batches {
        Some(batches) => tree.head_at(batches)?,
        None => None,
    };
    match head_found {
        Some(head_found) => Ok(Ok(head_found)),
        None => revision_not_reached(tree).map(Err),
    }
}

/// Returns the error for a revision that the tree has not reached.
pub(crate) fn revision_not_reached(tree: &Tree<'_>) -> Result<ApiError, HistoryError> {
    let newest = tree.head_at(tree.size())?.map_or(Revision::ZERO, |head| head.revision);
    Ok(ApiError::revision_not_reached(newest))
}
