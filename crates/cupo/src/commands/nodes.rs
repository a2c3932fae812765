//! Finds the nodes of a cluster and calls each of them, with or without a quorum.

use crate::commands::{CommandError, Context};
use api::v1::GetStatusResponse;
use client::{Attempt, ClientError};
use errors::LocalError;
use i18n::{Language, t};
use std::collections::BTreeMap;

/// The result of a call to one node.
pub(super) struct NodeResult<T> {
    pub node: u64,
    pub address: String,
    pub result: Result<T, ClientError>,
}

impl<T> NodeResult<T> {
    /// Describes why the call failed; empty if it succeeded.
    pub fn problem(&self, language: Language) -> String {
        let error = self.result.as_ref().err();
        error.map(|error| error.summary().into_language(language)).unwrap_or_default()
    }
}

/// Calls the nodes with these IDs, or all nodes if `selected` is empty.
///
/// # Errors
/// Fails if an ID is unknown, or if the call succeeds on no node.
pub(super) async fn call_each<T: api::Wire>(
    context: &Context,
    selected: &[u64],
    call: api::Call<T>,
) -> Result<Vec<NodeResult<T>>, CommandError> {
    let mut nodes = discover(context).await?;
    if let Some(node) = selected.iter().find(|node| !nodes.contains_key(node)) {
        let known = nodes.keys().map(u64::to_string).collect::<Vec<_>>().join(", ");
        return Err(LocalError::impossible(t!("debug-unknown-node", node = *node, known)).into());
    }
    nodes.retain(|node, _| selected.is_empty() || selected.contains(node));
    let session = context.session.with_servers(nodes.values().cloned().collect())?;
    let results = nodes.into_keys().zip(require_one_success(session.broadcast(call).await)?);
    Ok(results.map(|(node, (address, result))| NodeResult { node, address, result }).collect())
}

/// Returns the address of each node by ID. It covers all cluster members, and any other server in
/// `--cluster` that responds.
async fn discover(context: &Context) -> Result<BTreeMap<u64, String>, ClientError> {
    let responses = require_one_success(context.session.probe_all(Attempt::status).await)?;
    let responding: Vec<(String, GetStatusResponse)> = responses
        .into_iter()
        .filter_map(|(address, status)| Some((address, status.ok()?)))
        .collect();
    // A node that lags may list outdated members.
    let newest = responding.iter().max_by_key(|(_, status)| (status.ready, status.revision));
    let members = newest.iter().flat_map(|(_, status)| &status.members);
    let mut nodes: BTreeMap<_, _> =
        members.map(|member| (member.id, member.address.clone())).collect();
    nodes.extend(responding.into_iter().map(|(address, status)| (status.node_id, address)));
    Ok(nodes)
}

type ServerResults<T> = Vec<(String, Result<T, ClientError>)>;

/// Fails if every call failed. Reports a server's rejection if there is one, because that is more
/// informative than a missing response.
fn require_one_success<T>(results: ServerResults<T>) -> Result<ServerResults<T>, ClientError> {
    if results.iter().any(|(_, result)| result.is_ok()) {
        return Ok(results);
    }
    let errors = results.into_iter().filter_map(|(_, result)| result.err());
    errors.min_by_key(|error| error.reason().is_none()).map_or(Ok(Vec::new()), Err)
}
