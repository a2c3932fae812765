//! The health reports that nodes exchange in gossip, so that any node can list all their problems.

use crate::member::NodeId;
use bytes::Bytes;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

/// The latest report of each node, including this one. Clones share the reports.
#[derive(Clone, Default)]
pub(crate) struct HealthReports(Arc<Mutex<BTreeMap<NodeId, Bytes>>>);

impl HealthReports {
    /// Replaces a node's report.
    pub fn set(&self, node: NodeId, report: Bytes) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).insert(node, report);
    }

    /// Returns a node's report, which is empty if it has sent none.
    pub fn get(&self, node: NodeId) -> Bytes {
        let reports = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        reports.get(&node).cloned().unwrap_or_default()
    }
}
