//! Where the journal stands, as its tree says, and signed in this node's name.

use crate::errors::Complaint;
use crate::settings::Attestation;
use crate::state::Edge;
use audit::{Head, SignedHead};
use ledger::model::Revision;
use replica::history::{HistoryError, Standing, Tree};
use wire::v1::ErrorReason;

/// What the tree says, or why it does not go so far.
pub(crate) type OfTree<T> = Result<T, Complaint>;

impl Edge {
    /// Reads the tree, which lies on disk.
    pub(crate) async fn of_tree<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Tree<'_>) -> Result<T, HistoryError> + Send + 'static,
    ) -> Result<T, Complaint> {
        let replica = self.replica.clone();
        let read = tokio::task::spawn_blocking(move || replica.tree(read)).await;
        Ok(read.map_err(|_| ErrorReason::Stopping)??)
    }

    /// In whose name this node signs.
    pub(crate) fn attestation(&self) -> Result<&Attestation, Complaint> {
        let own = self.settings.attestation.as_ref();
        own.ok_or_else(|| {
            Complaint::failed(ErrorReason::HistoryUnavailable, "this node has no signing key")
        })
    }

    /// Signs where the journal stands.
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

/// Where the journal stands at the end of the batch that holds a revision.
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

/// A revision that the tree has not taken in.
pub(crate) fn ahead(tree: &Tree<'_>) -> Result<Complaint, HistoryError> {
    let newest = tree.standing(tree.size())?.map_or(Revision::ZERO, |at| at.revision);
    Ok(Complaint::ahead(newest))
}
