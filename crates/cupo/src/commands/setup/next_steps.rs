//! The commands that the operator runs after `cupo setup`.

use super::backup::CREDENTIALS_FILE;
use super::folder::Folder;
use super::members::{Change, ClusterFile, Member};
use super::{Setup, sites};
use crate::commands::options::shell::quote;
use i18n::{Texts, t};

/// The smallest cluster that keeps a quorum when one node fails.
const FAULT_TOLERANT_NODES_MIN: usize = 3;

/// Returns the operator's next steps, or `None` if this run only refreshed the files in existing
/// nodes' folders.
pub(super) fn describe(
    folder: &Folder,
    args: &Setup,
    cluster: &ClusterFile,
    change: &Change,
) -> Option<Texts<String>> {
    if args.placed_machines().is_empty()
        && args.sites.leader_site.is_none()
        && args.files.is_empty()
        && args.remove.is_empty()
        && !args.renew
        && args.backup.backup_to.is_none()
        && args.documents.documents_to.is_none()
    {
        return None;
    }
    let path = |name: &str| quote(&folder.root().join(name).to_string_lossy());
    // The folder does not show whether the cluster was bootstrapped. Assume that it was not if the
    // command names every member and changes none.
    let is_repeat = change.added.is_empty() && args.remove.is_empty() && !args.renew;
    let is_first = change.is_new || (is_repeat && change.named.len() == cluster.members.len());
    let is_starting = |member: &&Member| {
        if change.added.is_empty() {
            change.named.contains(&member.node) && !args.renew
        } else {
            change.added.contains(&member.node)
        }
    };
    let starting: Vec<&Member> = cluster.members.iter().filter(is_starting).collect();
    let mut start = Vec::new();
    if cluster.members.iter().all(|member| member.address.is_loopback()) {
        start.extend(starting.iter().map(|member| {
            let directory = path(&format!("node-{}", member.node));
            format!("env -C {directory} cupo server run --config node.toml &")
        }));
    } else {
        start.push(path("deploy"));
    }
    let connect = vec![format!(". {}", path("operator/env"))];
    let commands = if is_first {
        let init = [
            "cupo cluster init",
            "cupo facility template hospitals.xlsx",
            "cupo facility import hospitals.xlsx",
        ];
        [start, connect, init.map(String::from).to_vec()].concat()
    } else {
        // Remove nodes before deploying, because deploying revokes their certificates, and the
        // cluster may still need those nodes for a quorum.
        let (removals, additions) = membership_commands(folder, &starting, &args.remove);
        [connect, removals, start, additions, vec!["cupo cluster status".to_owned()]].concat()
    };
    let mut paragraphs = vec![t!("setup-next-steps").into()];
    paragraphs.push(Texts::untranslated(format!("  {}", commands.join("\n  "))));
    if is_first {
        paragraphs.push(t!("setup-keep-a-copy", folder = path("operator")));
    }
    paragraphs.extend(backup_advice(folder, args, cluster, is_first));
    paragraphs.extend(sites::advice(cluster));
    if !is_first && !args.files.is_empty() {
        paragraphs.push(t!("setup-files-restart").into());
    }
    if cluster.members.len() < FAULT_TOLERANT_NODES_MIN {
        paragraphs.push(t!("setup-no-fault-tolerance", least = FAULT_TOLERANT_NODES_MIN));
    }
    Some(Texts::from_fn(|language| {
        String::from_iter(paragraphs.iter().map(|text| format!("\n{}\n", text.get(language))))
    }))
}

/// Returns the steps that the operator must still take before backups can run.
fn backup_advice(
    folder: &Folder,
    args: &Setup,
    cluster: &ClusterFile,
    is_first: bool,
) -> Vec<Texts<String>> {
    let to = cluster.backup_destination();
    let credentials = folder.operator_dir().join(CREDENTIALS_FILE);
    let mut advice = Vec::new();
    if args.backup.backup_to.is_none() {
        advice.extend((is_first && to.is_empty()).then(|| t!("setup-backup-off").into()));
        return advice;
    }
    if to.starts_with('/') {
        advice.push(t!("setup-backup-mount", folder = to));
    } else if !credentials.exists() {
        advice.push(t!("setup-backup-credentials", file = credentials.display()));
    }
    advice.extend((!is_first).then(|| t!("setup-backup-restart").into()));
    advice
}

/// Returns the commands that remove nodes, and those that add nodes. Where possible, a new and a
/// removed node are paired in one `cupo cluster replace`. That command rejects a reused address, so
/// nodes that share an address get a separate `remove` and `join`.
fn membership_commands(
    folder: &Folder,
    joining: &[&Member],
    removed: &[u64],
) -> (Vec<String>, Vec<String>) {
    let is_reused = |node: &u64| joining.iter().any(|new| folder.had_address(*node, &new.address));
    let (reused, others): (Vec<u64>, Vec<u64>) = removed.iter().copied().partition(is_reused);
    let mut others = others.into_iter();
    let mut additions = Vec::new();
    for Member { node, address, .. } in joining {
        let is_taken = reused.iter().any(|old| folder.had_address(*old, address));
        let dead = if is_taken { None } else { others.next() };
        let verb = dead.map_or("join".to_owned(), |dead| format!("replace --dead {dead}"));
        let address = quote(&address.to_string());
        additions.push(format!("cupo cluster {verb} --node {node} --address {address}"));
    }
    let leaving = reused.into_iter().chain(others);
    (leaving.map(|node| format!("cupo cluster remove --node {node}")).collect(), additions)
}
